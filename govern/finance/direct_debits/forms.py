"""Shapes of what is typed on the pages of direct debits."""

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, RadioField, StringField
from wtforms.validators import InputRequired, Length, Optional

from govern.finance.direct_debits.rules.bank_file import VERSIONS
from govern.finance.dues.forms.fields import LONG
from govern.services.cluster.forms import DayToCome
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

SCHEMES = [SelectChoice("CORE", _l("CORE")), SelectChoice("B2B", _l("B2B, between businesses"))]


class MandateForm(FlaskForm):
    member = StringField(_l("Member"), [InputRequired(_l("Enter the member's name or code."))])
    scheme = RadioField(_l("Scheme"), choices=SCHEMES, default="CORE", validators=[Required()])
    iban = StringField(_l("IBAN"), [Required(), Length(max=LONG)])
    bic = StringField(_l("BIC"), [Length(max=LONG)])
    holder = StringField(_l("Account holder"), [Length(max=70)])
    signed_on = DateField(_l("Signed on"), [Required()])
    collected_before_on = DateField(_l("Last collection before you started using Govern"), [Optional()])
    reference = StringField(_l("Mandate reference"), [Length(max=35)])
    one_off = BooleanField(_l("One-off collection"))


class LastCollectionForm(EditForm):
    collected_before_on = DateField(_l("Last collection before you started using Govern"), [Optional()])


class BicForm(EditForm):
    bic = StringField(_l("BIC"), [Required(), Length(max=LONG)])


class BatchForm(FlaskForm):
    scheme = RadioField(_l("Scheme"), choices=SCHEMES, default="CORE", validators=[Required()])
    collect_on = DayToCome(_l("Collection date"), [Required()])
    version = RadioField(
        _l("File"),
        choices=[SelectChoice(version, version) for version in VERSIONS],
        default=VERSIONS[0],
        validators=[Required()],
    )


class DayForm(FlaskForm):
    on = DateField(_l("Date"), [Required()])


class RefusalForm(DayForm):
    reason = StringField(_l("Reason"), [InputRequired(_l("Enter the reason given by the bank.")), Length(max=LONG)])


class ReturnForm(RefusalForm):
    charges = StringField(_l("Bank charges"))
    pass_on = BooleanField(_l("Pass the charges on to the member"))

"""The forms on which the figures that dues depend on are declared and queried."""

from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.finance.dues.forms.fields import LONG
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import Required


class UnitsForm(FlaskForm):
    year = IntegerField(_l("Year"), [Required(), NumberRange(1900, 2200)])
    unit = SelectField(_l("Billing unit"))
    value = StringField(_l("Figure"), [InputRequired(_l("Enter the figure, such as 120.")), Length(max=LONG)])
    valid_from = DateField(_l("Applies from"), [Optional()])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class EvidenceForm(FlaskForm):
    valid_from = DateField(_l("Applies from"), [Optional()])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class QueryForm(FlaskForm):
    remark = TextAreaField(_l("Question"), [Required(), Length(max=LONG)])

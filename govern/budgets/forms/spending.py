"""The forms for orders and costs."""

from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from wtforms import SelectField, StringField
from wtforms.validators import Length

from govern.finance.ledger.forms.books import LONG
from govern.kernel.messages import pgettext
from govern.web.base_form import FlaskForm
from govern.web.forms import EditForm, Required

PROOF_NAMES: dict[str, str | LazyString] = {
    "invoice": pgettext("tax invoice", "Supplier's invoice"),
    "payment": _l("Proof of payment"),
    "advert": _l("Copy of the advert"),
}


class OrderForm(FlaskForm):
    what = StringField(_l("Description"), [Required(), Length(max=LONG)])
    supplier = StringField(_l("Supplier"), [Required(), Length(max=LONG)])
    amount = StringField(_l("Amount"), [Required(), Length(max=40)])


class CostForm(EditForm):
    use = SelectField(_l("Budget line"), [Required()], validate_choice=False)
    supplier = StringField(_l("Supplier"), [Length(max=LONG)])
    invoice = StringField(pgettext("tax invoice", "Invoice number"), [Length(max=LONG)])

"""Shape of what is sent about orders, costs, limits and payers."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import BooleanField, IntegerField, SelectField, StringField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange

from govern.budgets.rules.limits import name_of_kind
from govern.budgets.rules.spending import PROOFS, USUAL
from govern.finance.ledger.forms import LONG
from govern.web.forms import CheckboxList, EditForm, Required

PROOF_NAMES = {"invoice": _l("Invoice"), "payment": _l("Proof of payment"), "advert": _l("The advert itself")}


class OrderForm(FlaskForm):
    """What is ordered, from whom, for how much."""

    what = StringField(_l("What"), [Required(), Length(max=LONG)])
    supplier = StringField(_l("Supplier"), [Required(), Length(max=LONG)])
    amount = StringField(_l("Amount"), [Required(), Length(max=40)])


class CostForm(EditForm):
    """What a cost was for."""

    use = SelectField(_l("Budget line"), [Required()], validate_choice=False)
    supplier = StringField(_l("Supplier"), [Length(max=LONG)])
    invoice = StringField(_l("Number of the invoice"), [Length(max=LONG)])


# --- A limit of an agreement.

LONGEST = 200
SHORT = 40
YEARS = (2000, 2999)


class LimitForm(FlaskForm):
    """What a department may pay. Made by ``offer``."""

    payer = SelectField(_l("Who pays"), coerce=int)
    on_total = SelectField(
        _l("Measured on"),
        choices=[SelectChoice("", _l("each line")), SelectChoice("1", _l("all lines together"))],
    )
    cost = SelectField(_l("Kind of cost"), default="")
    new_cost = StringField(_l("Or a new kind of cost"), [Length(max=SHORT)])
    share = StringField(_l("At most this share"), [Length(max=SHORT)])
    ceiling = StringField(_l("At most this amount"), [Length(max=SHORT)])
    document = StringField(_l("Document"), [InputRequired(_l("Name the agreement or decision.")), Length(max=LONGEST)])
    proofs = CheckboxList(
        _l("Papers it asks for"),
        choices=[SelectChoice(key, PROOF_NAMES[key]) for key in PROOFS],
        default=sorted(USUAL),
    )
    from_year = IntegerField(_l("From the budget of"), [Required(), NumberRange(*YEARS)])

    def offer(self, departments: Sequence[tuple[int, str]], kinds: Sequence[str]) -> "LimitForm":
        """Fill the lists; 0 stands for all public payers together."""
        self.cost.choices = [
            SelectChoice("", _("Every kind")),
            *(SelectChoice(each, str(name_of_kind(each))) for each in kinds),
        ]
        self.payer.choices = [
            SelectChoice(0, _l("All public payers together")),
            *(SelectChoice(key, name) for key, name in departments),
        ]
        return self


class PayerForm(FlaskForm):
    """Somebody who pays shares and is no department."""

    name = StringField(_l("Name"), [Required(), Length(max=LONGEST)])
    public = BooleanField(_l("Its money is public money"))

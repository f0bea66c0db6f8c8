"""The forms for payers and their limits."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, IntegerField, SelectField, StringField
from wtforms.validators import InputRequired, Length, NumberRange

from govern.budgets.forms.spending import PROOF_NAMES
from govern.budgets.rules.limits import name_of_kind
from govern.budgets.rules.spending import PROOFS, USUAL
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import CheckboxList, Required

LONGEST = 200
SHORT = 40
YEARS = (2000, 2999)


class LimitForm(FlaskForm):
    """What a department may pay. Made by ``offer``."""

    payer = SelectField(_l("Funder"), coerce=int)
    on_total = SelectField(
        _l("Limit applies to"),
        choices=[SelectChoice("", _l("each line")), SelectChoice("1", _l("all lines combined"))],
    )
    cost = SelectField(_l("Type of expense"), default="")
    new_cost = StringField(_l("Or a new type of expense"), [Length(max=SHORT)])
    share = StringField(_l("Maximum share"), [Length(max=SHORT)])
    ceiling = StringField(_l("Maximum amount"), [Length(max=SHORT)])
    document = StringField(
        _l("Document"),
        [InputRequired(_l("Enter the agreement or decision that sets this limit.")), Length(max=LONGEST)],
    )
    proofs = CheckboxList(
        _l("Required documents"),
        choices=[SelectChoice(key, PROOF_NAMES[key]) for key in PROOFS],
        default=sorted(USUAL),
    )
    from_year = IntegerField(_l("First budget year it applies to"), [Required(), NumberRange(*YEARS)])

    def offer(self, departments: Sequence[tuple[int, str]], kinds: Sequence[str]) -> LimitForm:
        """Fill the lists; 0 stands for all public payers together."""
        self.cost.choices = [
            SelectChoice("", _("All types")),
            *(SelectChoice(kind, str(name_of_kind(kind))) for kind in kinds),
        ]
        self.payer.choices = [
            SelectChoice(0, _l("All public funders combined")),
            *(SelectChoice(key, name) for key, name in departments),
        ]
        return self


class PayerForm(FlaskForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONGEST)])
    public = BooleanField(_l("This funder provides public money"))

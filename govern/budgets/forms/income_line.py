"""The form in which one row of a budget's income is amended."""

from flask_babel import lazy_gettext as _l
from wtforms import StringField
from wtforms.validators import Length

from govern.budgets.rules.income import Income, Source, write_income
from govern.voting.votes.forms.motions import PassageForm
from govern.web.amounts import minor_typed
from govern.web.forms import CheckboxList, text_value


class IncomeLineForm(PassageForm):
    """``stated`` is the row as it is: one source, or else the payers whose shares come on top of the income."""

    template = "budgets/income_amendment.html"
    source = StringField(_l("Source of income"), [Length(max=200)])
    amount = StringField(_l("Amount"), description=_l("Leave empty to delete this source of income."))
    included = CheckboxList(_l("Funders whose contributions are included in this income"))
    on_top = CheckboxList(_l("Funders whose contributions are not included in this income"))
    stated: Income
    currency: str

    def written(self) -> str:
        if self.stated.on_top:
            income = Income((), frozenset(self.on_top.data or ()))
        elif text_value(self.amount):
            name = " ".join(text_value(self.source).split())
            minor = minor_typed(text_value(self.amount), self.currency)
            income = Income((Source(name, minor, frozenset(self.included.data or ())),))
        else:
            return ""
        return write_income("", income, self.currency).strip()

"""The income with which the form of a draft is filled in."""

from flask_babel import gettext as _
from flask_login import current_user

from govern.budgets.forms.drafting import Drafting
from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.income import sheet_income
from govern.budgets.queries.income import find_adopted_income, find_dues
from govern.budgets.rules.income import Income, Source, split_income
from govern.budgets.rules.sheets import Reading
from govern.kernel import messages
from govern.services.cluster.queries import in_cluster_language


def begin_income(drafting: Drafting, form: DraftForm) -> None:
    """Fill in the income that holds without a sheet: that of the saved draft, the adopted one, or else a proposal."""
    income = find_stored_income(drafting)
    if income is None and drafting.motion is None and not drafting.objections:
        income, form.income_hint = _propose_income(drafting)
    form.fill_in_income(income, current_user.cluster.currency, drafting.lowered)


def _propose_income(drafting: Drafting) -> tuple[Income | None, str]:
    """Return last year's income or else the dues, and a sentence on where it comes from."""
    last_year = drafting.year - 1
    if not drafting.plan and (income := find_adopted_income(last_year)):
        return income, _(
            "The income below has been copied from the %(year)s budget. Check each amount.", year=str(last_year)
        )
    if dues := find_dues(drafting.year):
        income = Income((Source(in_cluster_language(messages.gettext("Membership dues")), dues.minor),))
        return income, _("These are the dues for %(year)s. Add any other income.", year=str(dues.year))
    return None, ""


def find_stored_income(drafting: Drafting) -> Income | None:
    if drafting.motion:
        return split_income(drafting.motion.text, current_user.cluster.currency).income
    return find_adopted_income(drafting.year)


def follow_income(drafting: Drafting, form: DraftForm, reading: Reading) -> None:
    """Let the expected income follow the sheet as it is read now, unless the treasurer typed one."""
    if form.has_typed_income:
        return
    if reading.is_stopped or not reading.earned:
        begin_income(drafting, form)
    else:
        income, lowered = sheet_income(reading.earned, drafting.columns)
        form.fill_in_income(income, current_user.cluster.currency, lowered)

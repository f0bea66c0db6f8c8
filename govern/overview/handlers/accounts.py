"""What a decision on the annual accounts does: they then say who approved them, for as long as it stands."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import String, cast

from govern.finance.ledger.rules.chart import AccountKind
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.overview.models import ClosedYear
from govern.overview.queries.accounts import read_figures, read_heading
from govern.overview.queries.approvals import NEEDS_APPROVAL, find_code_to_approve
from govern.people.bodies.models import Body
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.matters import Drafts, MatterKind, Wording, has_subject, select_waiting
from govern.voting.votes.queries.rule_choice import propose_rule
from govern.voting.votes.rules.subjects import ACCOUNTS, SubjectDraft


def is_on_accounts(subjects: Sequence[SubjectDraft]) -> bool:
    return any(subject.kind == ACCOUNTS for subject in subjects)


def propose_accounts(actor: Actor, year: int) -> Vote:
    """Prepare the assembly's vote on the accounts of a closed year."""
    rule = propose_rule("ordinary", today_here())
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    return prepare_vote(actor, _move(actor, year), rule)


def _title(year: str) -> str:
    return _("Approval of the annual accounts for %(year)s", year=year)


def _get_code(year: int) -> str:
    code = find_code_to_approve(year)
    if code is None:
        raise RuleBrokenError(_("These accounts are not waiting for approval."))
    return code


def _describe(year: int) -> Wording:
    _get_code(year)
    heading = read_heading(year, today_here())
    balances = read_figures(heading).balances
    income = -sum(account.balance for account in balances if account.kind is AccountKind.INCOME)
    spent = sum(account.balance for account in balances if account.kind is AccountKind.EXPENSE)
    text = _(
        "The annual accounts for %(year)s are approved. They show income of %(income)s and expenditure of %(spent)s.",
        year=str(year),
        income=Money(income, heading.currency),
        spent=Money(spent, heading.currency),
    )
    return Wording(in_cluster_language(_title(str(year))), in_cluster_language(text))


def _move(actor: Actor, year: int) -> Motion:
    wording = _describe(year)
    name = in_cluster_language(_("Annual accounts for %(year)s", year=str(year)))
    subject = SubjectDraft(ACCOUNTS, _get_code(year), name)
    return draft_motion(actor, title=wording.title, text=wording.text, mover="", subjects=[subject])


def _find(_vote: Vote, subjects: Sequence[SubjectDraft]) -> int | None:
    return next((int(subject.code.partition(".")[0]) for subject in subjects if subject.kind == ACCOUNTS), None)


def _check(year: int, _body: Body, day: date) -> None:
    if day.year <= year:
        raise RuleBrokenError(_("The accounts of a year can only be approved after it has ended. Check the date."))


# The approval is read from the register (queries/approvals.py), so there is nothing to carry out or to undo.
ANNUAL_ACCOUNTS = MatterKind(
    is_about=has_subject(ACCOUNTS),
    drafts=Drafts(
        purpose=lambda _year: ACCOUNTS,
        describe=_describe,
        move=_move,
        find=_find,
        # Accounts cannot be discarded like a draft, so a reminder on Home could never be got rid of.
        waiting=select_waiting(ClosedYear.year, cast(ClosedYear.year, String), ACCOUNTS).where(NEEDS_APPROVAL),
        title=_title,
        take_back=lambda _actor, _year: None,
        check=_check,
        release=lambda _actor, _year: None,
    ),
)

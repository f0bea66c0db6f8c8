"""A decision on paper puts the draft of a budget in force."""

from sqlalchemy import select

from govern.budgets.actions.drafts import enter_lines
from govern.budgets.models import Booking, Budget, Order
from govern.budgets.queries.limits import check_subjects
from govern.budgets.queries.motions import lines_of, list_undecided
from govern.budgets.queries.plans import LAST_DECLARED_FIRST
from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.paper_decisions.signals import DraftKind, Wording
from govern.voting.votes.models import Decision, Motion, PaperDecision, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.queries.votes import get_motion, lock_motion, votes_of


def _describe(motion_id: int) -> Wording:
    budget = fetch(Budget, motion_id)
    if any(vote.opens_at or not vote.withdrawn_at for vote in votes_of(motion_id)):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    motion = get_motion(budget.motion_id)
    return Wording(motion.title, motion.text)


def _find_last_decision(entry: PaperDecision) -> Decision | None:
    """Return the decision that last set lines of the same year's budget."""
    year = fetch(Budget, entry.draft_id).year
    of_year = select(Decision).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id).where(Budget.year == year)
    return db.session.scalar(of_year.where(took_effect()).order_by(*LAST_DECLARED_FIRST).limit(1))


def _check(entry: PaperDecision) -> None:
    motion = lock_motion(entry.draft_id)
    check_not_older(entry.decided_on, _find_last_decision(entry))
    # The past is recorded as it was. Since then, paper must be no way around the limits of a fund.
    if not entry.paper_vote.earlier:
        check_subjects(motion, lines_of(motion.id), ())


def _adopt(_actor: Actor, entry: PaperDecision) -> Motion:
    """Return the draft, which is a motion already. Its lines count as soon as it has a decision."""
    return get_motion(entry.draft_id)


def _check_undo(entry: PaperDecision) -> None:
    # A change of a budget holds only the lines that differ from those before it.
    last = _find_last_decision(entry)
    if last is not None and last.id != entry.decision_id:
        raise RuleBrokenError(
            _("You cannot undo this, because decision %(number)s covers the same year.", number=last.number)
        )
    year = fetch(Budget, entry.draft_id).year
    if any(motion.vote_id for motion in list_undecided(year)):
        raise RuleBrokenError(_("You cannot undo this, because a change to this budget has been put to the vote."))
    codes = [line.code for line in lines_of(entry.draft_id)]
    for use in (Booking, Order):
        if code := db.session.scalar(select(use.line).where(use.year == year, use.line.in_(codes)).limit(1)):
            raise RuleBrokenError(
                _(
                    "You cannot undo this because money has already been committed or spent on budget line %(code)s.",
                    code=code,
                )
            )


BUDGET_DRAFT = DraftKind(
    purpose="budget", describe=_describe, check=_check, adopt=_adopt, check_undo=_check_undo, decided_now=enter_lines
)

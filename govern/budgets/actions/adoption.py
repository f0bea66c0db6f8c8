"""What a decision on a budget does. Its lines count for as long as the decision stands in the register."""

from datetime import date

from sqlalchemy import exists, select

from govern.budgets.actions.drafts import enter_lines
from govern.budgets.models import Booking, Budget, Order
from govern.budgets.queries.limits import check_subjects
from govern.budgets.queries.motions import lines_of, list_undecided, year_of
from govern.budgets.queries.plans import LAST_DECLARED_FIRST
from govern.budgets.queries.reviewers import check_grants_reviewed
from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.links import Link, link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.cluster.queries import get_set_up_day
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.matters import Drafts, MatterKind, Wording, has_subject, select_waiting
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.queries.votes import get_motion, lock_motion, votes_of
from govern.voting.votes.rules.figures import BUDGET_LINE

_HAS_VOTE = exists().where(Vote.motion_id == Motion.id, Vote.opens_at.is_not(None) | Vote.withdrawn_at.is_(None))
_WAITING = select_waiting(Motion.id, Motion.title, "budget", Motion.created_at).where(
    Motion.id.in_(select(Budget.motion_id)), ~_HAS_VOTE
)


def _describe(motion_id: int) -> Wording:
    budget = fetch(Budget, motion_id)
    if any(vote.opens_at or not vote.withdrawn_at for vote in votes_of(motion_id)):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    motion = get_motion(budget.motion_id)
    return Wording(motion.title, motion.text)


def _link(motion_id: int) -> Link:
    return link_to("budgets.draft", year=fetch(Budget, motion_id).year)


def _find_last_decision(year: int) -> Decision | None:
    """Return the decision that last set lines of a year's budget."""
    of_year = select(Decision).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id).where(Budget.year == year)
    return db.session.scalar(of_year.where(took_effect()).order_by(*LAST_DECLARED_FIRST).limit(1))


def _check(motion_id: int, _body: Body, day: date) -> None:
    motion = get_motion(motion_id)
    check_not_older(day, _find_last_decision(year_of(motion)))
    # The past is recorded as it was. Since then, no way of deciding gets around a fund's limits or a review.
    if day >= get_set_up_day():
        lines = lines_of(motion_id)
        check_subjects(motion, lines, ())
        check_grants_reviewed(motion, lines)


def _check_unused(motion_id: int, decision: Decision) -> None:
    year = year_of(get_motion(motion_id))
    # A change of a budget holds only the lines that differ from those before it.
    last = _find_last_decision(year)
    if last is not None and last.id != decision.id:
        raise RuleBrokenError(
            _("You cannot undo this, because decision %(number)s covers the same year.", number=last.number)
        )
    if any(motion.vote_id for motion in list_undecided(year)):
        raise RuleBrokenError(_("You cannot undo this, because a change to this budget has been put to the vote."))
    codes = [line.code for line in lines_of(motion_id)]
    for use in (Booking, Order):
        if code := db.session.scalar(select(use.line).where(use.year == year, use.line.in_(codes)).limit(1)):
            raise RuleBrokenError(
                _(
                    "You cannot undo this because money has already been committed or spent on budget line %(code)s.",
                    code=code,
                )
            )


BUDGET = MatterKind(
    is_about=has_subject(BUDGET_LINE),
    carry_out=enter_lines,
    binds_members=True,
    needs_notice=True,
    drafts=Drafts(
        purpose=lambda _motion_id: "budget",
        describe=_describe,
        # The draft is a motion already.
        move=lambda _actor, motion_id: lock_motion(motion_id),
        find=lambda vote, _subjects: vote.motion_id,
        waiting=_WAITING,
        link=_link,
        check=_check,
        check_unused=_check_unused,
        release=lambda _actor, _motion_id: None,
    ),
)

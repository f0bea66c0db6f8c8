"""Saving the draft of a budget, and entering the lines that were decided."""

from collections.abc import Sequence

from sqlalchemy import select

from govern.budgets.mails import tell_overspent
from govern.budgets.models import Budget
from govern.budgets.queries.income import list_doubted_payers, list_unchecked_years
from govern.budgets.queries.limits import breaches_of
from govern.budgets.queries.motions import year_of
from govern.budgets.queries.objections import list_objections
from govern.budgets.queries.plans import list_lines, read_years
from govern.budgets.queries.spending import list_usage
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.voting.votes.actions.motions import REVISED, draft_motion, revise_motion
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.matters import Settlement
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft


def save_draft(  # noqa: PLR0913 - the fields of a motion
    actor: Actor,
    year: int,
    draft: Motion | None,
    *,
    text: str,
    mover: str,
    subjects: Sequence[SubjectDraft],
    title: str = "",
    after_vote_id: int | None = None,
) -> Motion:
    """Keep the draft of a year's budget as it is, also where it breaks a limit: then it is not put to the vote.

    Each version says why it took the place of the one before. ``after_vote_id``: the vote whose objections it answers.
    """
    if draft is None:
        contested = _find_contested_motion(year, subjects, after_vote_id)
        title = title or in_cluster_language(_("Budget %(year)s", year=year))
        draft = draft_motion(actor, title=title, text=text, mover=mover, subjects=subjects, follows=contested)
        db.session.add(Budget(motion_id=draft.id, year=year))
        db.session.flush()
        return draft
    # The year is stored, so that a new title cannot move the draft to another one.
    db.session.merge(Budget(motion_id=draft.id, year=year))
    currency = get_cluster().currency
    refused = " ".join(
        in_cluster_language(breach.say(currency)) for breach in breaches_of(draft, subjects_of(draft.id))
    )
    reason: str = REVISED
    if refused:
        reason = in_cluster_language(_("The previous version was rejected. %(why)s", why=refused))
    return revise_motion(
        actor, draft, title=title or draft.title, text=text, mover=mover, subjects=subjects, reason=reason
    )


def _find_contested_motion(year: int, subjects: Sequence[SubjectDraft], vote_id: int | None) -> Motion | None:
    """Return the motion that a draft takes up again, so that a department finds its objection beside the new line."""
    codes = {subject.code for subject in subjects if subject.kind == BUDGET_LINE}
    for objection in reversed(list_objections(year)):
        if objection.review.subject_code in codes and vote_id in {None, objection.vote_id}:
            return get_motion(get_vote(objection.vote_id).motion_id)
    return None


def keep_year(_decision: Decision, vote: Vote, subjects: Sequence[SubjectDraft]) -> None:
    """Store the year of lines on which advice was given, so that the next draft of that year begins with them."""
    if any(subject.kind == BUDGET_LINE for subject in subjects):
        year = year_of(db.session.get_one(Motion, vote.motion_id))
        db.session.merge(Budget(motion_id=vote.motion_id, year=year))


def enter_lines(settlement: Settlement) -> None:
    """Enter a decision on budget lines in the budget of its year, and report a line that it cuts below its use."""
    decision = settlement.decision
    vote = settlement.vote
    codes = {subject.code for subject in settlement.subjects if subject.kind == BUDGET_LINE}
    year = year_of(db.session.get_one(Motion, vote.motion_id))
    budget = db.session.merge(Budget(motion_id=vote.motion_id, year=year))
    budget.income_checked = not list_doubted_payers(year)
    earlier_lines = read_years({year}, today_here(), reviewed=False, before=vote.motion_id)[year]
    before = {line.code: line for line in earlier_lines if line.code in codes}
    if not decision.takes_effect or not before:
        return
    changed = [line for line in list_lines(year, today_here()) if line.code in before]
    usage = list_usage(year, changed)
    for line in changed:
        old = before[line.code]
        if usage[line.code].over and line.minor < old.minor:
            # A payer whose share was just struck out is told too.
            tell_overspent(f"{decision.id}-{line.code}", year, line, usage[line.code], payers=old.shares)


def confirm_income(actor: Actor, year: int) -> None:
    """Note that the adopted income of a year holds no grant that is also among the shares. Its words stay."""
    if year not in list_unchecked_years():
        return
    decided = select(Vote.motion_id).join(Decision, Decision.vote_id == Vote.id)
    for budget in db.session.scalars(select(Budget).where(Budget.year == year, Budget.motion_id.in_(decided))):
        budget.income_checked = True
    record(actor, "budget.income_checked", "budget", year, after={"year": year})

"""The dossier of a decision: everything that the record knows about it, as far as a reader may see it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.models import ItemDecision
from govern.meetings.queries.decided import find_decided, select_standing_replacement
from govern.meetings.queries.document import is_decision_reworded
from govern.meetings.queries.lists import items_of_vote
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.reviews.queries.letters import Reservation, read_with_reservations
from govern.reviews.queries.reviews import ReviewLine
from govern.reviews.rules.effects import Effect
from govern.tasks.models import Task
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.lists import list_rows
from govern.tasks.queries.tasks import tasks_from
from govern.tasks.rules import may_read_tasks
from govern.voting.votes.models import Decision, Motion, RegisterAct
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.dossiers import DossierContents, read_dossier_contents
from govern.voting.votes.queries.motions import RelatedDecision, list_chain
from govern.voting.votes.queries.notes import Notes, list_notes
from govern.voting.votes.queries.recounts import Corrected, corrected_of, with_corrections
from govern.voting.votes.queries.register import ActLine, acts_of
from govern.voting.votes.queries.votes import VoteDetail, select_details
from govern.voting.votes.rules.access import may_see_roll

LINES_SHOWN = 100
"""How many electors the page of a decision lists. The whole roll has a page of its own."""


@dataclass(frozen=True, slots=True)
class Dossier:
    """One decision with what led to it and what followed."""

    detail: VoteDetail
    decision: Decision
    papers: DossierContents
    effect: Effect
    reviews: Sequence[ReviewLine]
    reservations: Sequence[Reservation]
    """Everybody may see that these exist; only readers of the review get their words."""
    items: Sequence[Any]
    """The agenda items under which it was voted on, with their minutes."""
    tasks: Sequence[Any]
    hidden: bool
    """The reader has a conflict of interest, and sees only the title, the grounds and the result with its count."""
    state: DecisionState
    decided: ItemDecision | None = None
    """The line of the minutes from which it comes."""
    is_reworded: bool = False
    """Its paragraph in the minutes was changed afterwards."""


@dataclass(frozen=True, slots=True)
class DeclaredVote:
    """The vote that led to a decision, with what the head of its page shows."""

    detail: VoteDetail
    acts: Sequence[ActLine]
    notes: Notes
    """Who had a conflict of interest, and who voted by proxy."""
    chain: Sequence[RelatedDecision]
    corrected: Corrected | None
    """Set where today's way of counting gives another result."""
    replaces: str | None
    replaced_by: str | None
    """Where minutes were corrected: the number of the decision before it, and of the one that stands in its place."""


def get_decision_head(number: str) -> DeclaredVote:
    """Return the vote that led to the decision with this number, and its notes; or raise NotFoundError."""
    # Most decisions have neither, which saves their page two statements.
    later = aliased(Motion)
    has_chain = Motion.follows_id.is_not(None) | exists().where(later.follows_id == Motion.id)
    has_acts = exists().where((RegisterAct.decision_id == Decision.id) | (RegisterAct.by_id == Decision.id))
    statement = with_corrections(select_details()).add_columns(has_chain.label("has_chain"), has_acts.label("has_acts"))
    replaces = select(ItemDecision.replaces_number).where(ItemDecision.decision_id == Decision.id)
    replaced_by = select_standing_replacement(number)
    statement = statement.add_columns(replaces.label("replaces"), replaced_by.label("replaced_by"))
    statement = statement.where(Decision.number == number, Decision.numbered)
    row = db.session.execute(statement).one_or_none()
    if row is None:
        raise NotFoundError
    detail = VoteDetail.of(row)
    notes_by_vote = list_notes([detail.vote.id])
    return DeclaredVote(
        detail=detail,
        notes=notes_by_vote[detail.vote.id],
        chain=list_chain(detail.motion) if row.has_chain else [],
        corrected=corrected_of(row),
        replaces=row.replaces,
        replaced_by=row.replaced_by,
        acts=acts_of(decision_of(detail).id) if row.has_acts else (),
    )


def get_counted_head(number: str) -> DeclaredVote:
    """Return the same, but only where Govern counted the votes: it vouches for no other result."""
    head = get_decision_head(number)
    if head.detail.vote.recorded:
        raise NotFoundError
    return head


def get_declared_vote(number: str) -> VoteDetail:
    """Return the vote in Govern that led to the decision with this number, or raise NotFoundError."""
    return get_counted_head(number).detail


def decision_of(detail: VoteDetail) -> Decision:
    """Return the decision of a vote; NotFoundError while its result is not declared."""
    if detail.decision is None:
        raise NotFoundError
    return detail.decision


def load_dossier(
    actor: Actor,
    detail: VoteDetail,
    today: date,
    *,
    electors: int = LINES_SHOWN,
    official: bool = False,
) -> Dossier:
    """Return what ``actor`` may see of a declared decision, with at most ``electors`` lines of the roll.

    An ``official`` dossier is for an export, and quotes minutes only once they are approved.
    """
    decision = decision_of(detail)
    barred = barred_for(actor, detail.vote)
    has_conflict = barred.hides(decision.vote_id)
    if not may_see_roll(actor, detail):
        electors = 0
    papers = read_dossier_contents(actor, detail, decision, electors=electors)
    state, effect = states_on([decision], today)[decision.id]
    reviews, reservations = read_with_reservations([decision.number])
    dossier = Dossier(
        detail=detail,
        decision=decision,
        papers=papers,
        effect=effect,
        reviews=(),
        reservations=reservations,
        items=(),
        tasks=(),
        hidden=has_conflict,
        state=state,
    )
    if has_conflict:
        # Whoever was kept out of the matter learns its result, and nothing of its substance.
        return replace(dossier, papers=replace(papers, subjects=(), versions=(), motion_id=None, annulment=None))

    reader_of_drafts = None if official else actor
    items = items_of_vote(decision.vote_id, reader_of_drafts, barred)
    tasks = _readable_among(actor, tasks_behind(decision, reviews, items))
    decided = find_decided(decision.id) if decision.stated else None
    return replace(
        dossier,
        decided=decided,
        is_reworded=decided is not None and is_decision_reworded(decided),
        reviews=reviews,
        items=items,
        tasks=tasks,
    )


def tasks_behind(decision: Decision, reviews: Sequence[ReviewLine], items: Sequence[Any]) -> Sequence[Any]:
    """Return the tasks that came from the decision, its vote, its reviews or its agenda items."""
    sources: dict[str, list[int]] = {
        "decision": [decision.id],
        "vote": [decision.vote_id],
        "review": [line.review.id for line in reviews],
        "agenda_item": [item.item_id for item in items],
    }
    return tasks_from(sources)


def _readable_among(actor: Actor, tasks: Sequence[Any]) -> Sequence[Any]:
    if not tasks or not may_read_tasks(actor):
        return ()
    task_ids = [row.Task.id for row in tasks]
    return list_rows(Task.id.in_(task_ids), is_readable_by(actor))

"""Everything the record knows about one decision."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.queries.lists import items_of_vote
from govern.overview.rules.register import DecisionState, state_of
from govern.reviews.queries import ReviewLine, lines_of
from govern.reviews.rules import Effect, SubjectEffect, effect_of, worst
from govern.tasks.models import Task
from govern.tasks.queries import list_readable, tasks_from
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.chains import Step, list_chain
from govern.voting.votes.queries.dossiers import Papers, read_papers
from govern.voting.votes.queries.notes import Notes, list_notes
from govern.voting.votes.queries.papers import barred_for
from govern.voting.votes.queries.records import VoteDetail, sheet_statement
from govern.voting.votes.queries.recounts import Corrected, corrected_of, with_corrections
from govern.voting.votes.queries.register import ActLine, acts_of
from govern.voting.votes.rules.access import may_see_roll
from govern.voting.votes.rules.register import standing_act

LINES_SHOWN = 100
"""Electors on the page of a decision; the whole roll has a page of its own."""


@dataclass(frozen=True, slots=True)
class Dossier:
    """One decision with what led to it and what followed.

    ``hidden``: the reader has a conflict of interest. It sees title, grounds and the result with its count and state,
    and none of the papers: text, subjects, discussion, reviews, tasks, minutes, entries of the register.
    """

    sheet: VoteDetail
    decision: Decision
    papers: Papers
    effect: Effect
    reviews: Sequence[ReviewLine]
    items: Sequence[Any]
    tasks: Sequence[Any]
    hidden: bool
    state: DecisionState
    acts: Sequence[ActLine]


@dataclass(frozen=True, slots=True)
class Declared:
    """The vote that led to a decision, with who was recused and who voted by proxy.

    ``corrected``: where today's count gives another result.
    """

    sheet: VoteDetail
    notes: Notes
    chain: Sequence[Step]
    corrected: Corrected | None


def get_declared(number: str) -> Declared:
    """The vote that led to decision ``number`` with what stands at its head, or NotFoundError."""
    statement = with_corrections(sheet_statement()).where(Decision.number == number)
    found = db.session.execute(statement).one_or_none()
    if found is None:
        raise NotFoundError
    sheet = VoteDetail.of(found)
    return Declared(sheet, list_notes([sheet.vote.id])[sheet.vote.id], list_chain(sheet.motion), corrected_of(found))


def get_declared_sheet(number: str) -> VoteDetail:
    """The vote that led to decision ``number`` with what stands at its head, or NotFoundError."""
    return get_declared(number).sheet


def decision_of(sheet: VoteDetail) -> Decision:
    """What was decided by the vote, or NotFoundError."""
    if sheet.decision is None:
        raise NotFoundError
    return sheet.decision


def load_dossier(
    actor: Actor, sheet: VoteDetail, today: date, *, electors: int = LINES_SHOWN, official: bool = False
) -> Dossier:
    """What ``actor`` may see of a declared decision.

    ``official``: with the text of approved minutes alone, as an export holds them.
    """
    decision, barred = decision_of(sheet), barred_for(actor, sheet.vote)
    hidden = barred.hides(decision.vote_id)
    papers = read_papers(actor, sheet, decision, electors=electors if may_see_roll(actor, sheet) else 0)
    reviews, items = lines_of(decision.id), items_of_vote(decision.vote_id, None if official else actor, barred)
    effect, acts = _effect(reviews, len(papers.subjects)), acts_of(decision.id)
    own = standing_act((line.act for line in acts if line.act.decision_id == decision.id), today)
    found = Dossier(
        sheet=sheet,
        decision=decision,
        papers=papers,
        effect=effect,
        reviews=reviews,
        items=items,
        tasks=_readable(actor, tasks_behind(decision, reviews, items)),
        hidden=hidden,
        state=state_of(
            decision.outcome,
            annulled=papers.annulment is not None,
            act=own.kind if own else None,
            effect=effect.overall.state,
        ),
        acts=acts,
    )
    return _without_papers(found) if hidden else found


def _without_papers(dossier: Dossier) -> Dossier:
    papers = replace(dossier.papers, subjects=(), versions=(), motion_id=None, annulment=None)
    return replace(dossier, papers=papers, reviews=(), items=(), tasks=(), acts=())


def tasks_behind(decision: Decision, reviews: Sequence[ReviewLine], items: Sequence[Any]) -> Sequence[Any]:
    """Tasks that came from the decision or its vote, from its reviews, and from agenda items that embed the vote."""
    sources: dict[str, list[int]] = {
        "decision": [decision.id],
        "vote": [decision.vote_id],
        "review": [line.review.id for line in reviews],
        "agenda_item": [item.item_id for item in items],
    }
    return tasks_from(sources)


def _readable(actor: Actor, tasks: Sequence[Any]) -> Sequence[Any]:
    return list_readable(actor, Task.id.in_([row.Task.id for row in tasks])) if tasks else ()


def _effect(reviews: Sequence[ReviewLine], total: int) -> Effect:
    """The same reading as reviews.queries.states_of, from what was read already."""
    parts: dict[str, list[SubjectEffect]] = {}
    for line in reviews:
        parts.setdefault(line.review.subject_code, []).append(effect_of(line.review, line.state))
    return Effect({code: worst(found) for code, found in parts.items()}, total)

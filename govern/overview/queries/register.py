"""The register of decisions with the state of each, as its reader may search it."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.overview.queries.search import readable
from govern.overview.rules.register import BY_ACT, BY_REVIEW, DecisionState, state_of
from govern.reviews.queries import effect_is, states_of
from govern.reviews.rules import Effect
from govern.services.search.queries import DOCUMENT, hits
from govern.services.search.rules import words_of
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.papers import Barred, barred_for
from govern.voting.votes.queries.recounts import with_corrections
from govern.voting.votes.queries.register import (
    Mark,
    RegisterFilter,
    is_annulled,
    list_newest,
    marks_of,
    numbered_like,
    register_statement,
    stands,
    untouched,
    without_effect,
)
from govern.voting.votes.rules.register import may_manage_register


def register(
    actor: Actor, chosen: RegisterFilter, *, text: str, state: DecisionState | None, day: date
) -> Select[*tuple[Any, ...]]:
    """The register cut down, newest first: Decision, body_name, motion_id, mover, closed.

    ``text`` is looked for in numbers, titles, decided texts and minutes that the actor may read.
    """
    barred = barred_for(actor)
    statement = register_statement(chosen).add_columns(Decision.vote_id.in_(barred.closed).label("closed"))
    if chosen.outcome or state is not None:
        statement = statement.where(Decision.vote_id.not_in(barred.closed))
    if chosen.subject or chosen.department_id is not None:
        # What a decision touches is a paper of it: a search must not tell what its page hides.
        statement = statement.where(Decision.vote_id.not_in(barred.votes))
    if text:
        statement = statement.where(or_(numbered_like(text), _about(actor, barred, text)))
    if may_manage_register(actor):
        statement = with_corrections(statement)
    return statement if state is None else statement.where(_in_state(state, day))


def _about(actor: Actor, barred: Barred, text: str) -> ColumnElement[bool]:
    words = words_of(text)
    if not words:
        return numbered_like(text)
    hit = hits(words)
    found = select(DOCUMENT.vote_id).join(hit, hit.c.document_id == DOCUMENT.id).where(or_(*readable(actor, barred)))
    return Decision.vote_id.in_(found)


def _in_state(state: DecisionState, day: date) -> ColumnElement[bool]:
    """rules.state_of as a condition."""
    if state is DecisionState.ANNULLED:
        return is_annulled()
    if state is DecisionState.NONE:
        return without_effect()
    for kind, found in BY_ACT.items():
        if found is state:
            return stands(kind, day)
    effect = next(effect for effect, found in BY_REVIEW.items() if found is state)
    return untouched(day) & effect_is(effect, Decision.id)


def list_register(statement: Select[Any]) -> Sequence[Row[Any]]:
    """The rows of one page of the register."""
    return db.session.execute(statement).all()


def states_on(decisions: Sequence[Decision], day: date) -> Mapping[int, tuple[DecisionState, Effect]]:
    """The state of each decision on ``day``, and what reviews leave of it."""
    return _states(decisions, marks_of([decision.id for decision in decisions], day))


def newest(
    actor: Actor, limit: int, day: date
) -> tuple[Sequence[Row[Any]], Mapping[int, tuple[DecisionState, Effect]]]:
    """The newest decisions (Decision, body_name, closed) with their states."""
    rows, marks = list_newest(actor, limit, day)
    return rows, _states([row.Decision for row in rows], marks)


def _states(decisions: Sequence[Decision], marks: Mapping[int, Mark]) -> Mapping[int, tuple[DecisionState, Effect]]:
    effects = states_of([decision.id for decision in decisions])
    return {
        decision.id: (
            state_of(
                decision.outcome,
                annulled=marks[decision.id].annulled,
                act=act.kind if (act := marks[decision.id].act) else None,
                effect=effects[decision.id].overall.state,
            ),
            effects[decision.id],
        )
        for decision in decisions
    }

"""The register of decisions with the state of each, filtered to what its reader may know."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, or_, select

from govern.kernel.actor import Actor
from govern.overview.queries.corrected_titles import hits_with_corrections
from govern.overview.queries.search import readable_texts
from govern.overview.rules.decision_state import BY_REVIEW, DecisionState, decision_state_of
from govern.reviews.queries.effects import effect_is, states_of
from govern.reviews.rules.effects import Effect
from govern.services.search.queries import DOCUMENT
from govern.services.search.rules import words_of
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, barred_by_role, barred_in_all
from govern.voting.votes.queries.decisions import RegisterFilter, list_newest, numbered_like, register_statement
from govern.voting.votes.queries.recounts import with_corrections
from govern.voting.votes.queries.register import (
    ActLine,
    acts_of,
    has_act_in_force,
    has_later_edition,
    is_annulled,
    is_in_force,
    statuses_of,
    without_effect,
)
from govern.voting.votes.queries.votes import find_annulment
from govern.voting.votes.rules.decisions import ActKind, may_manage_register


def select_register(
    actor: Actor, chosen: RegisterFilter, *, text: str, state: DecisionState | None, day: date
) -> Select[*tuple[Any, ...]]:
    """Select the decisions that match the filters, with the columns Decision, body_name, motion_id, mover, closed.

    ``text`` is looked for in numbers, and in the titles, texts and minutes that the actor may read.
    """
    by_role = barred_by_role(actor)
    barred = barred_in_all(by_role)
    is_closed = Decision.vote_id.in_(barred.closed)
    statement = register_statement(chosen).add_columns(is_closed.label("closed"))
    # A filter must not give away what the page of a decision hides from this reader. Of a closed decision that is
    # its result, and with a conflict of interest also what the decision is about.
    if chosen.outcome or state is not None:
        statement = statement.where(Decision.vote_id.not_in(barred.closed))
    if chosen.subject or chosen.department_id is not None:
        statement = statement.where(Decision.vote_id.not_in(barred.votes))
    if text:
        statement = statement.where(or_(numbered_like(text), _mentions(by_role, text)))
    if may_manage_register(actor):
        statement = with_corrections(statement)
    if state is not None:
        statement = statement.where(_in_state(state, day))
    return statement


def _mentions(by_role: Mapping[Actor, Barred], text: str) -> ColumnElement[bool]:
    """Return the condition that a text of the decision which the actor may read contains these words."""
    words = words_of(text)
    if not words:
        return numbered_like(text)
    hit = hits_with_corrections(words)
    vote_ids = select(DOCUMENT.vote_id).join(hit, hit.c.document_id == DOCUMENT.id).where(or_(*readable_texts(by_role)))
    return Decision.vote_id.in_(vote_ids)


def _in_state(state: DecisionState, day: date) -> ColumnElement[bool]:
    """Return the condition that a decision is in this state. It is ``decision_state_of`` for the database."""
    on_any_day = {
        DecisionState.ANNULLED: is_annulled(),
        DecisionState.STEP: Vote.amends_id.is_not(None) & ~is_annulled(),
        DecisionState.ADVICE: Decision.advisory & ~is_annulled(),
        DecisionState.NONE: without_effect(),
    }
    if state in on_any_day:
        return on_any_day[state]
    if state is DecisionState.RESCINDED:
        return has_act_in_force(ActKind.RESCINDED, day)
    is_outdated = has_later_edition(day)
    if state is DecisionState.SUPERSEDED:
        is_revoked = has_act_in_force(ActKind.RESCINDED, day)
        return has_act_in_force(ActKind.SUPERSEDED, day) | (is_outdated & ~is_revoked & ~is_annulled())
    if state is DecisionState.STAYED:
        return has_act_in_force(ActKind.STAYED, day) & ~is_outdated
    effect = next(effect for effect, state_after_review in BY_REVIEW.items() if state_after_review is state)
    return is_in_force(day) & ~is_outdated & effect_is(effect, Decision.id)


def states_on(decisions: Sequence[Decision], day: date) -> Mapping[int, tuple[DecisionState, Effect]]:
    """Return, by the id of each decision, its state on ``day`` and how much of it the reviews have let into force."""
    decision_ids = [decision.id for decision in decisions]
    statuses = statuses_of(decision_ids, day)
    effects = states_of(decision_ids)
    states = {}
    for decision in decisions:
        status = statuses[decision.id]
        effect = effects[decision.id]
        state = decision_state_of(
            decision.outcome,
            annulled=status.annulled,
            act=status.kind,
            effect=effect.overall.state,
            amends=status.amends,
            advisory=decision.advisory,
        )
        states[decision.id] = (state, effect)
    return states


def list_newest_with_states(
    actor: Actor, limit: int, day: date
) -> tuple[Sequence[Row[*tuple[Any, ...]]], Mapping[int, tuple[DecisionState, Effect]]]:
    """Return the newest rows of the register (Decision, body_name, closed), and the state of each."""
    rows = list_newest(actor, limit)
    return rows, states_on([row.Decision for row in rows], day)


def export_register_entries(decision: Decision) -> dict[str, object]:
    """Return what became of the decision since, as a bundle holds it: its annulment and the register's entries."""
    acts = [_export_act(line) for line in acts_of(decision.id)]
    annulment = find_annulment(decision.id)
    corrections = {"count_corrections": decision.count_corrections} if decision.corrected_counts else {}
    if annulment is None:
        return {"annulment": None, "acts": acts, **corrections}
    exported_annulment = {
        "annulled_at": annulment.annulled_at,
        "annulled_by": annulment.annulled_by,
        "reason": annulment.reason,
        "effects": annulment.effects.splitlines(),
    }
    return {"annulment": exported_annulment, "acts": acts, **corrections}


def _export_act(line: ActLine) -> dict[str, object]:
    return {
        "id": line.act.id,
        "decision": line.number,
        "kind": line.act.kind,
        "by": line.by_number,
        "ends": line.act.ends_id,
        "effective_on": line.act.effective_on,
        "ends_on": line.act.ends_on,
        "reason": line.act.reason,
        "recorded_at": line.act.recorded_at,
        "recorded_by": line.act.recorded_by,
    }

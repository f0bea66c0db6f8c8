"""What decisions may be used for now, given their reviews."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy import ColumnElement, Select, SQLColumnExpression, and_, bindparam, exists, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel import clock
from govern.reviews.models import Review, Suspension
from govern.reviews.queries.register import Show, is_in_view
from govern.reviews.queries.reviews import IS_PAUSED
from govern.reviews.rules.clock import state_when
from govern.reviews.rules.effects import Effect, EffectState, SubjectEffect, effect_of, worst
from govern.voting.votes.queries.subjects import count_subjects


def states_of(decision_ids: Collection[int]) -> Mapping[int, Effect]:
    """Return, by id, what each of these decisions may be used for now. One without reviews is effective."""
    if not decision_ids:
        return {}
    now = clock.now()
    # Several departments may review one subject, so each subject's code has a list of effects.
    effects: dict[int, dict[str, list[SubjectEffect]]] = {decision_id: {} for decision_id in decision_ids}
    subject_counts: dict[int, int] = {}
    rows = db.session.execute(_select_reviews(), {"decision_ids": list(effects)})
    for review, suspension, paused, subject_count in rows:
        subject_counts[review.decision_id] = subject_count
        state = state_when(review, paused=paused, now=now)
        effect = replace(effect_of(review, state), first_at=review.effective_at)
        if suspension is not None:
            effect = replace(effect, suspensions=((suspension.from_at, suspension.lifted_at),))
        effects[review.decision_id].setdefault(review.subject_code, []).append(effect)
    states = {}
    for decision_id, by_code in effects.items():
        subjects = {code: _combine(of_subject) for code, of_subject in by_code.items()}
        states[decision_id] = Effect(subjects, subject_counts.get(decision_id, 0))
    return states


@build_once
def _select_reviews() -> Select[*tuple[Any, ...]]:
    return (
        select(Review, Suspension, IS_PAUSED, count_subjects(Review.decision_id))
        .outerjoin(Suspension, Suspension.review_id == Review.id)
        .where(Review.decision_id.in_(bindparam("decision_ids", expanding=True)))
        .order_by(Review.id, Suspension.id)
    )


def _combine(effects: Sequence[SubjectEffect]) -> SubjectEffect:
    """Return what all departments together make of one subject. Each of its lines stores the same first instant."""
    suspensions = tuple(period for effect in effects for period in effect.suspensions)
    return replace(worst(effects), first_at=effects[0].first_at, suspensions=suspensions)


def effect_is(state: EffectState, decision_id: SQLColumnExpression[int]) -> ColumnElement[bool]:
    """Return the SQL condition that the reviews of a decision, taken together as ``worst`` does, give this state."""
    objected = exists().where(Review.decision_id == decision_id, is_in_view(Show.OBJECTED))
    running = exists().where(Review.decision_id == decision_id, is_in_view(Show.RUNNING))
    if state is EffectState.OBJECTED:
        return objected
    if state is EffectState.UNDER_REVIEW:
        return and_(~objected, running)
    return and_(~objected, ~running)

"""What decisions may be used for now, given their reviews."""

from collections.abc import Collection, Mapping

from sqlalchemy import ColumnElement, SQLColumnExpression, and_, exists, select

from govern.extensions import db
from govern.kernel import clock
from govern.reviews.models import Review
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
    statement = (
        select(Review, IS_PAUSED, count_subjects(Review.decision_id))
        .where(Review.decision_id.in_(effects))
        .order_by(Review.id)
    )
    for review, paused, subject_count in db.session.execute(statement):
        subject_counts[review.decision_id] = subject_count
        state = state_when(review, paused=paused, now=now)
        effects[review.decision_id].setdefault(review.subject_code, []).append(effect_of(review, state))
    states = {}
    for decision_id, by_code in effects.items():
        subjects = {code: worst(of_subject) for code, of_subject in by_code.items()}
        states[decision_id] = Effect(subjects, subject_counts.get(decision_id, 0))
    return states


def effect_is(state: EffectState, decision_id: SQLColumnExpression[int]) -> ColumnElement[bool]:
    """Return the SQL condition that the reviews of a decision, taken together as ``worst`` does, give this state."""
    objected = exists().where(Review.decision_id == decision_id, is_in_view(Show.OBJECTED))
    running = exists().where(Review.decision_id == decision_id, is_in_view(Show.RUNNING))
    if state is EffectState.OBJECTED:
        return objected
    if state is EffectState.UNDER_REVIEW:
        return and_(~objected, running)
    return and_(~objected, ~running)

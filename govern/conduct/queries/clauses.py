"""The clauses that a complaint can be about, and what the member had promised on the day."""

from datetime import date

from sqlalchemy import select

from govern.conduct.models import Case
from govern.conduct.rules.rulings import Promise
from govern.extensions import db
from govern.kernel.clock import end_of_day
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.models import Answer
from govern.standards.queries.questions import Question, get_catalogue
from govern.standards.rules.commitments import Asked, Choice, State, sort_by_state

_PROMISES = {
    State.KEPT: Promise.KEPT,
    State.EXCEPTION: Promise.EXCEPTION,
    State.EXEMPT: Promise.EXCEPTION,
    State.DISSENT: Promise.DISSENT,
}


def list_clauses(case: Case) -> dict[str, tuple[Question, bool]]:
    """By "edition/code": what bound the member on the day of the event (True), then what has come since (False)."""
    then, now = (_asked(day, case.member.category.code) for day in (case.happened_on, today_here()))
    known = {each.key for each in then}
    found = [(each, True) for each in then] + [(each, False) for each in now if each.key not in known]
    return {f"{each.held.edition.id}/{each.clause.code}": (each, in_force) for each, in_force in found}


def _asked(day: date, category: str) -> list[Question]:
    return [each for asking in get_catalogue(day).current for each in asking.of(category)]


def promise_of(case: Case, question: Question) -> Promise:
    """By the member's last answer until the end of that day: a later one changes nothing."""
    standard_id, day, keys = question.held.standard.id, case.happened_on, frozenset({question.key})
    own = Answer.member_id == case.member_id, Answer.standard_id == standard_id, Answer.words_hash == question.key
    given = select(Answer).where(*own, Answer.given_at < end_of_day(day, get_cluster().zone))
    answer = db.session.scalar(given.order_by(Answer.id.desc()).limit(1))
    if answer is None:
        return Promise.OPEN
    objections = {} if answer.choice is Choice.KEPT else {question.key: answer}
    states = sort_by_state(Asked(standard_id, keys, frozenset(), frozenset()), keys, objections, (), day)
    return next((promise for state, promise in _PROMISES.items() if states.get(state)), Promise.OPEN)

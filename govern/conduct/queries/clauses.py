"""The clauses that a complaint can be about, and what the member had promised."""

from datetime import date

from sqlalchemy import select

from govern.conduct.models import Case
from govern.conduct.rules.terms import Promise
from govern.extensions import db
from govern.kernel.clock import end_of_day
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.models import Answer
from govern.standards.queries.questions import Question, get_catalogue
from govern.standards.rules.commitments import Choice, RequiredKeys, sort_by_state
from govern.standards.rules.commitments import State as Commitment

_PROMISES = {
    Commitment.KEPT: Promise.KEPT,
    Commitment.EXCEPTION: Promise.EXCEPTION,
    Commitment.EXEMPT: Promise.EXCEPTION,
    Commitment.DISSENT: Promise.DISSENT,
}


def list_clauses(case: Case) -> dict[str, tuple[Question, bool]]:
    """Return the clauses for the member by "edition/code", each with whether it was in force on the day of the event.

    Later clauses are offered too, because a member that claimed to comply with one can be held to it.
    """
    category = case.member.category.code
    then = _questions_for(case.happened_on, category)
    known = {question.key for question in then}
    since = [question for question in _questions_for(today_here(), category) if question.key not in known]
    clauses = {}
    for question in then + since:
        clauses[f"{question.adopted.edition.id}/{question.clause.code}"] = (question, question.key in known)
    return clauses


def _questions_for(day: date, category: str) -> list[Question]:
    return [each for asking in get_catalogue(day).current for each in asking.of(category)]


def promise_of(case: Case, question: Question) -> Promise:
    """Return what the member had said about the clause by the day of the event. A later answer changes nothing."""
    standard_id = question.adopted.standard.id
    day = case.happened_on
    keys = frozenset({question.key})
    given = select(Answer).where(
        Answer.member_id == case.member_id,
        Answer.standard_id == standard_id,
        Answer.words_hash == question.key,
        Answer.given_at < end_of_day(day, get_cluster().zone),
    )
    answer = db.session.scalar(given.order_by(Answer.id.desc()).limit(1))
    if answer is None:
        return Promise.OPEN
    # Judge the one answer as the member's own page does, so that both say the same of it.
    objections = {} if answer.choice is Choice.KEPT else {question.key: answer}
    states = sort_by_state(RequiredKeys(standard_id, keys), keys, objections, (), day)
    # The answer is now in one of the states, and that gives the promise.
    return next((promise for state, promise in _PROMISES.items() if states.get(state)), Promise.OPEN)

"""Remind departments before their silence counts as consent, and the secretariat of questions that hold a clock."""

from collections import defaultdict
from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.reviews import queries, rules
from govern.reviews.actions import mails
from govern.reviews.rules import is_due, is_reply_due
from govern.services.cluster.queries import find_cluster
from govern.services.jobs.actions import do_each


def remind_departments() -> int:
    """Remind of the clocks whose time for it has come; returns how many mails were written for. For the worker.

    What a department has to answer about one decision until one day stands in one mail.
    """
    cluster, now = find_cluster(), clock.now()
    if cluster is None:
        return 0
    together: defaultdict[object, list[int]] = defaultdict(list)
    for review in queries.list_running():
        if is_due(review, now, cluster.zone):
            together[review.decision_id, review.department_id, review.ends_at].append(review.id)
    due = {keys[0]: keys for keys in together.values()}
    asked = [pause.review_id for pause in queries.list_asked()]
    return do_each("review to remind of", due, lambda key: _remind(due[key], cluster.zone)) + do_each(
        "question to remind of", asked, lambda key: _remind_to_reply(key, cluster.zone)
    )


def _remind(keys: Sequence[int], zone: str) -> None:
    # Read again behind the lock: it may have been answered, or reminded of by another worker.
    now = clock.now()
    for key in keys:
        review = queries.lock_review(key)
        if rules.state_of(review, queries.pauses_of(key), now) is rules.ReviewState.RUNNING and is_due(
            review, now, zone
        ):
            review.reminded_at = now
    db.session.flush()
    lines = [line for line in map(queries.get_line, keys) if line.review.reminded_at == now]
    if lines:
        mails.call_to_answer(lines, again=True)


def _remind_to_reply(key: int, zone: str) -> None:
    review, now = queries.lock_review(key), clock.now()
    pause = queries.pauses_of(key)[-1]
    waits = pause.answered_at is None and review.answer is None and review.withdrawn_at is None
    if waits and pause.due_on and is_reply_due(pause.due_on, review.reminded_at or pause.asked_at, now, zone):
        review.reminded_at = now
        db.session.flush()
        mails.asked(queries.get_line(key), pause, again=True)

"""Which members no email has reached that asked them to answer clauses, or to confirm an agreement."""

from collections.abc import Collection, Mapping
from datetime import date

from sqlalchemy import ColumnElement, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import day_here
from govern.services.notifications.queries import list_tellings, list_untold
from govern.standards.models import Answer, Waiting
from govern.standards.rules.commitments import ANSWER_PERIOD


def answers_topic(member_id: int, due_on: date) -> str:
    return f"answers:{member_id}:{due_on}"


def agreement_topic(evidence_id: int) -> str:
    return f"agreement:{evidence_id}"


def _list_untold(topics: Collection[str], *, is_final: bool) -> set[str]:
    """Return the topics whose member was not reached. One without a record says nothing, and is not among them."""
    now = clock.now()
    untold = set()
    for topic, tellings in list_tellings(topics).items():
        for telling in tellings:
            if telling.is_unreached(now) or (is_final and telling.told_at is None):
                untold.add(topic)
    return untold


def list_unreached(due_days: Mapping[int, date], *, is_final: bool = False) -> set[int]:
    """Return those of these members that nothing has told of the answers that are due on their day.

    ``is_final``: an email that is still on its way has not reached them either.
    """
    if not due_days:
        return set()
    topics = {answers_topic(member_id, due_on): member_id for member_id, due_on in due_days.items()}
    unreached = {topics[topic] for topic in _list_untold(topics, is_final=is_final)}
    if not unreached:
        return unreached
    last_answers = select(Answer.member_id, func.max(Answer.given_at)).where(Answer.member_id.in_(unreached))
    for member_id, given_at in db.session.execute(last_answers.group_by(Answer.member_id)):
        # A member that has answered a part has heard of it in another way.
        if day_here(given_at) >= due_days[member_id] - ANSWER_PERIOD:
            unreached.remove(member_id)
    return unreached


def list_due_days(*wanted: ColumnElement[bool]) -> dict[int, date]:
    """Return, by member id, when the first of its missing answers is due. ``wanted`` are conditions on ``Waiting``."""
    statement = select(Waiting.member_id, func.min(Waiting.due_on)).where(*wanted).group_by(Waiting.member_id)
    return {member_id: due_on for member_id, due_on in db.session.execute(statement)}  # noqa: C416 - rows, not pairs


def is_partner_unreached(evidence_id: int) -> bool:
    """Return whether the request to confirm an agreement has not reached its other side."""
    return bool(list_untold(agreement_topic(evidence_id)))

"""Which members no email has reached that asked them to answer clauses, or to confirm an agreement."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from operator import attrgetter

from sqlalchemy import ColumnElement, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.services.notifications.models import NoticeParty
from govern.services.notifications.queries import list_tellings, list_untold
from govern.services.notifications.rules.notices import party_of
from govern.standards.models import Answer, Waiting

ANSWERS = "answers:"


def answers_topic(member_id: int, due_on: date) -> str:
    return f"{ANSWERS}{member_id}:{due_on}"


def agreement_topic(evidence_id: int) -> str:
    return f"agreement:{evidence_id}"


def list_unreached(member_ids: Collection[int], *, is_final: bool = False) -> set[int]:
    """Return those of these members that the last request for answers has not reached, nor any email since.

    ``is_final``: an email that is still on its way has not reached them either. Without a record nobody is among them.
    """
    if not member_ids:
        return set()
    now = clock.now()
    parties = {party_of(member_id, None): member_id for member_id in member_ids}
    topics = select(NoticeParty.topic).where(NoticeParty.topic.startswith(ANSWERS), NoticeParty.party.in_(parties))
    by_member = defaultdict(list)
    for tellings in list_tellings(db.session.scalars(topics).all()).values():
        for telling in tellings:
            by_member[parties[telling.party]].append(telling)
    asked_at = {}
    for member_id, tellings in by_member.items():
        last = max(tellings, key=attrgetter("owed_since"))
        was_told = any(telling.told_at and telling.told_at >= last.owed_since for telling in tellings)
        if not was_told and (last.is_unreached(now) or (is_final and last.told_at is None)):
            asked_at[member_id] = last.owed_since
    if not asked_at:
        return set()
    # A member that has answered a part in Govern since then has seen all that waits. One that wrote a letter has not.
    last_answers = select(Answer.member_id, func.max(Answer.given_at)).where(
        Answer.member_id.in_(asked_at), Answer.letter_id.is_(None)
    )
    answers = db.session.execute(last_answers.group_by(Answer.member_id))
    return asked_at.keys() - {member_id for member_id, given_at in answers if given_at >= asked_at[member_id]}


def list_due_days(*wanted: ColumnElement[bool]) -> dict[int, date]:
    """Return, by member id, when the first of its missing answers is due. ``wanted`` are conditions on ``Waiting``."""
    statement = select(Waiting.member_id, func.min(Waiting.due_on)).where(*wanted).group_by(Waiting.member_id)
    return dict(db.session.execute(statement).all())


def is_partner_unreached(evidence_id: int) -> bool:
    """Return whether the request to confirm an agreement has not reached its other side."""
    return bool(list_untold(agreement_topic(evidence_id)))

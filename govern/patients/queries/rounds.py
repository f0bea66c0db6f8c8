"""Rounds, whom they ask, and who has answered. Nothing here reads a figure."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import and_, select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.patients.models import PatientAnswer, PatientNote, PatientRound
from govern.patients.rules.rounds import Question
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.notifications.queries import list_untold
from govern.services.notifications.rules.notices import party_of


class AskedMember(NamedTuple):
    """A member that a round asks, or that answered before it left or changed its category."""

    member_id: int
    name: str
    category_id: int
    answered_at: datetime | None


def get_round(year: int) -> PatientRound:
    return fetch(PatientRound, year)


def get_round_with_result(year: int) -> PatientRound:
    patient_round = get_round(year)
    if patient_round.result_at is None:
        raise NotFoundError
    return patient_round


def list_rounds() -> Sequence[PatientRound]:
    """Return all rounds, the earliest year first."""
    return db.session.scalars(select(PatientRound).order_by(PatientRound.year)).all()


def list_strikes() -> dict[int, PatientNote]:
    """Return for each year that is struck out the note that did it."""
    notes = db.session.scalars(select(PatientNote).filter_by(strikes=True, undone_on=None))
    return {note.year: note for note in notes}


def list_asked(year: int, question: Question, today: date) -> list[AskedMember]:
    categories = question.patient_categories | question.night_categories
    # Who joins or leaves after the last day changes nothing about who was asked.
    day = min(today, question.closes_on)
    is_asked = and_(Member.category_id.in_(categories), on_the_roll(day))
    its_answer = and_(PatientAnswer.member_id == Member.id, PatientAnswer.year == year)
    statement = (
        select(Member.id, Member.name, Member.category_id, PatientAnswer.answered_at)
        .outerjoin(PatientAnswer, its_answer)
        .where(is_asked | PatientAnswer.answered_at.is_not(None))
        .order_by(Folded(Member.name))
    )
    return [AskedMember(*row) for row in db.session.execute(statement)]


def list_members_by_category(today: date) -> defaultdict[int, list[int]]:
    """Return the ids of today's members."""
    members = defaultdict(list)
    for member_id, category_id in db.session.execute(select(Member.id, Member.category_id).where(on_the_roll(today))):
        members[category_id].append(member_id)
    return members


def has_answers(year: int) -> bool:
    return db.session.scalar(select(PatientAnswer.member_id).filter_by(year=year).limit(1)) is not None


def round_topic(patient_round: PatientRound) -> str:
    """Name the request for figures. A year that is withdrawn and asked about again is another request."""
    return f"patients:{patient_round.year}:{patient_round.opened_at:%Y%m%d%H%M%S%f}"


def list_untold_ids(patient_round: PatientRound, asked: Sequence[AskedMember]) -> set[int]:
    """Return the ids of those members whom no request for figures has reached."""
    untold = {telling.party for telling in list_untold(round_topic(patient_round))}
    return {member.member_id for member in asked if party_of(member.member_id, None) in untold}

"""The figures of single members. Pages reach them only through ``find_own_figures``."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from govern.database import Folded
from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor
from govern.kernel.canonical import digest
from govern.kernel.findings import Finding
from govern.patients.models import PatientAnswer, PatientRound
from govern.patients.rules.figures import Figures
from govern.people.accounts.queries.people import list_holders
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.tasks.rules import answers_for


class Duty(NamedTuple):
    """What a round asks of one member."""

    patients: bool
    nights: bool


class Predecessor(NamedTuple):
    name: str
    has_answered: bool


def list_staff_ids(today: date) -> set[int]:
    return {user.id for user in list_holders(STAFF_ROLES, today)}


def find_own_member_id(actor: Actor, today: date) -> int | None:
    """Return the member whose figures the actor may give and read.

    Somebody of the secretariat has none, even when acting for a member: otherwise it could appoint its own people
    to each member in turn.
    """
    member_id = answers_for(actor).member_id
    if member_id is None or actor.user_id in list_staff_ids(today):
        return None
    return member_id


def find_own_figures(actor: Actor, today: date) -> dict[int, Figures]:
    """Return by year what the actor's member answered."""
    member_id = find_own_member_id(actor, today)
    if member_id is None:
        return {}
    answers = db.session.scalars(select(PatientAnswer).filter_by(member_id=member_id))
    return {answer.year: Figures.from_text(answer.figures) for answer in answers}


def list_years_lacking_markets(years: Collection[int]) -> set[int]:
    """Return those of these years in which somebody with patients gave no markets.

    Never tell who, or how many: the fall of a market since the year before would then be that member's figure.
    """
    if not years:
        return set()
    answers = select(PatientAnswer.year, PatientAnswer.figures).where(PatientAnswer.year.in_(years))
    return {year for year, figures in db.session.execute(answers) if Figures.from_text(figures).lacks_markets}


def duty_of(patient_round: PatientRound, member_id: int) -> Duty:
    """Return what the member is asked. What it answered before its category changed, it can still correct."""
    question = patient_round.question
    category_id = db.session.get_one(Member, member_id).category_id
    answer = db.session.get(PatientAnswer, (patient_round.year, member_id))
    given = Figures.from_text(answer.figures) if answer else Figures()
    return Duty(
        patients=category_id in question.patient_categories or given.patients is not None,
        nights=category_id in question.night_categories or given.nights is not None,
    )


def list_predecessors(year: int, member_id: int, today: date) -> Sequence[Predecessor]:
    """Return the members that were merged into this one, so that their patients are counted exactly once."""
    absorbed_ids = [absorbed_id for absorbed_id, heir_id in list_heirs(today).items() if heir_id == member_id]
    if not absorbed_ids:
        return []
    answered = set(db.session.scalars(select(PatientAnswer.member_id).filter_by(year=year)))
    absorbed = db.session.scalars(select(Member).where(Member.id.in_(absorbed_ids)).order_by(Folded(Member.name)))
    predecessors = []
    for member in absorbed:
        existed_that_year = member.left_on is None or member.left_on.year >= year
        if existed_that_year:
            predecessors.append(Predecessor(member.name, member.id in answered))
    return predecessors


def fingerprint_of(figures: str, salt: str) -> str:
    return digest([salt, figures])


def check_answers() -> Finding:
    """Compare each answer with the fingerprint that the log certifies."""
    answers = db.session.scalars(select(PatientAnswer)).all()
    faults = []
    for answer in answers:
        if fingerprint_of(answer.figures, answer.salt) != answer.fingerprint:
            faults.append(f"The patient figures of member {answer.member_id} for {answer.year} were altered.")
    return Finding("answers with patient figures", len(answers), faults)

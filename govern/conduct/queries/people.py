"""Who is in a case as what, and who has a conflict of interest in it."""

from collections.abc import Sequence
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, String, and_, cast, exists, func, or_, select
from sqlalchemy import case as first_of
from sqlalchemy.orm import aliased

from govern.conduct.models import Case, Sitter
from govern.conduct.rules.procedure import Side
from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import agreed_on, valid_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import Interest
from govern.people.interests.queries import holds_on
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.tasks.rules import ANSWERING_ROLES

_POST, _SEAT, _OWN, _ACCUSED = aliased(Appointment), aliased(Seat), aliased(Member), aliased(Member)


def _members_of(user_id: Any, day: date) -> Select[Any]:
    """The members for which the person acts, or holds a seat."""
    whose = func.coalesce(_POST.member_id, _SEAT.member_id)
    posts = select(whose).select_from(_POST).outerjoin(_SEAT, _SEAT.id == _POST.seat_id)
    held = posts.where(_POST.user_id == user_id, agreed_on(day, _POST), whose.is_not(None))
    return held.correlate_except(_POST, _SEAT)


def has_conflict(user_id: Any, day: date) -> ColumnElement[bool]:
    """Condition on Case: the person acts for a party or in the member's category, or an interest ties it to a party."""
    own, parties = _members_of(user_id, day), (Case.member_id, Case.complainant_id)
    close = or_(_OWN.category_id == _ACCUSED.category_id, _OWN.id == Case.complainant_id)
    competes = exists().where(_OWN.id.in_(own), _ACCUSED.id == Case.member_id, close)
    to_party = and_(or_(Interest.user_id == user_id, Interest.member_id.in_(own)), Interest.with_member_id.in_(parties))
    of_party = and_(Interest.member_id.in_(parties), Interest.with_member_id.in_(own))
    declared = exists().where(holds_on(day), or_(to_party, of_party))
    return or_(competes.correlate_except(_OWN, _ACCUSED), declared.correlate_except(Interest))


def _answering(member_id: Any, day: date) -> Select[int]:
    """Who answers for a member; also after it has left, so that it can defend itself and appeal."""
    own = Appointment.member_id == member_id, Appointment.role.in_(ANSWERING_ROLES)
    return select(Appointment.user_id).where(*own, agreed_on(day)).correlate(None)


def side_of(actor: Actor) -> ColumnElement[str]:
    """On Case: as what the actor reads it; NULL where it may not know of it. A sitter reads in any of its roles."""
    day, ways = today_here(), list[tuple[ColumnElement[bool], Any]]()
    if (own := actor.pays_for) is not None:
        answers = _answering(own, day).where(Appointment.user_id == actor.user_id).exists()
        ways.append((and_(Case.member_id == own, Case.told, answers), Side.MEMBER.value))
        ways.append((and_(Case.complainant_id == own, answers), Side.COMPLAINANT.value))
    sits = select(cast(Sitter.side, String)).where(*sitting(actor)).limit(1).scalar_subquery()
    inside = func.coalesce(sits, Side.OFFICE.value) if actor.is_staff else sits
    return first_of(*ways, (~has_conflict(actor.user_id, day), inside))


def sitting(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    """Conditions on Sitter and Case: the actor is on a bench of the case."""
    return Sitter.case_id == Case.id, Sitter.user_id == actor.user_id, Sitter.side != Side.OFFICE, ~Sitter.out


class Person(NamedTuple):
    """Somebody as a case sees it. ``independent``: it acts for no member."""

    user: User
    conflict: bool
    independent: bool
    is_staff: bool


def list_people(case: Case, wanted: ColumnElement[bool]) -> list[Person]:
    """The people with an account who fulfil the condition, by key."""
    statement = _select_people(today_here()).join(Case, Case.id == case.id).where(wanted)
    return [Person(*row) for row in db.session.execute(statement)]


@lru_cache(maxsize=2)  # composing it takes longer than the database does with it
def _select_people(day: date) -> Select[*tuple[Any, ...]]:
    told = has_conflict(User.id, day), ~_members_of(User.id, day).exists(), User.id.in_(_staff(day))
    return select(User, *told).where(User.active).order_by(User.id)


def _staff(day: date) -> Select[int]:
    return select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), agreed_on(day)).correlate(None)


def list_bench(case: Case, side: Side | None) -> list[tuple[Sitter, Person]]:
    """Who sits and still can, the chair first: the independent one who was appointed first."""
    sitters = [each for each in case.sitters if each.side is side and not each.out]
    if not sitters:
        return []
    people = {each.user.id: each for each in list_people(case, User.id.in_([one.user_id for one in sitters]))}
    able = [(one, person) for one in sitters if (person := people.get(one.user_id)) and not person.conflict]
    return sorted(able, key=lambda pair: not pair[1].independent)


def list_seat_holders(case: Case, side: Side) -> list[Person]:
    """Who holds a seat in a body of this bench's kind, its chair first."""
    kind = BodyKind.PANEL if side is Side.PANEL else BodyKind.APPEAL
    seated = select(Appointment.user_id).join(Seat, Seat.id == Appointment.seat_id).join(Body, Body.id == Seat.body_id)
    seated = seated.where(Body.kind == kind, valid_on(today_here())).order_by(Seat.is_chair.desc(), Seat.position)
    keys = list(db.session.scalars(seated))
    return sorted(list_people(case, User.id.in_(keys)), key=lambda person: keys.index(person.user.id))


def list_readers(case: Case, side: Side) -> Sequence[User]:
    """The people with an account who read the case as this side."""
    day = today_here()
    if side is Side.OFFICE:
        return [each.user for each in list_people(case, User.id.in_(_staff(day))) if not each.conflict]
    if side in {Side.PANEL, Side.APPEAL}:
        return [person.user for _sitter, person in list_bench(case, side)]
    member_id = member_of(case, side)
    if member_id is None:
        return []
    return db.session.scalars(select(User).where(User.id.in_(_answering(member_id, day)), User.active)).all()


def member_of(case: Case, side: Side) -> int | None:
    """The member that reads the case as this side."""
    return {Side.MEMBER: case.member_id if case.told else None, Side.COMPLAINANT: case.complainant_id}.get(side)


def list_names(case: Case) -> list[str]:
    """Everybody who wrote or sat in the case, or ever acted for a party."""
    acted = select(Appointment.user_id).where(Appointment.member_id.in_([case.member_id, case.complainant_id or 0]))
    involved = or_(User.id.in_(acted), User.id.in_([each.user_id for each in case.sitters]))
    return [case.name, *db.session.scalars(select(User.name).where(involved))]

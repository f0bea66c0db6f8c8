"""The people of a case: who has a conflict of interest, who sits, and who reads it as which side."""

from collections.abc import Sequence
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, String, and_, cast, exists, func, or_, select
from sqlalchemy import case as first_of
from sqlalchemy.orm import aliased

from govern.conduct.models import Case, Sitter
from govern.conduct.rules.terms import PARTIES, Side
from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import agreed_on, valid_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import Interest
from govern.people.interests.ownership import select_sisters
from govern.people.interests.queries import holds_on
from govern.people.members.models import Member, Succession
from govern.people.members.queries.mergers import absorbed_by, list_heirs, select_heirs
from govern.services.cluster.queries import today_here
from govern.tasks.mails.readers import Reader, readers_for_member
from govern.tasks.rules import ANSWERING_ROLES

_POST = aliased(Appointment)
_SEAT = aliased(Seat)
_OWN = aliased(Member)
_ACCUSED = aliased(Member)
_LINKED = aliased(Case)
_PERSON = aliased(User)
_HEIRS = select_heirs(date.max).cte()
"""A merger ties its members from when it is recorded, also before its day."""


def _members_of(user_id: Any, day: date) -> Select[Any]:
    """Select the members that a person acts for on that day, directly or on a seat that belongs to one."""
    whose = func.coalesce(_POST.member_id, _SEAT.member_id)
    posts = select(whose).select_from(_POST).outerjoin(_SEAT, _SEAT.id == _POST.seat_id)
    held = posts.where(_POST.user_id == user_id, agreed_on(day, _POST), whose.is_not(None))
    return held.correlate_except(_POST, _SEAT)


def _heir_of(member_id: Any) -> ColumnElement[Any]:
    """Return, as a column, the member that this one ends up in by mergers, or else itself."""
    heir = select(_HEIRS.c.heir_id).where(_HEIRS.c.member_id == member_id).correlate_except(_HEIRS)
    return func.coalesce(heir.scalar_subquery(), member_id)


def _same_matter() -> ColumnElement[bool]:
    return or_(_LINKED.id == Case.id, _LINKED.matter == Case.matter)


def has_conflict(user_id: Any, day: date) -> ColumnElement[bool]:
    """Return the condition on Case that the person is too close to it to handle or judge it.

    They are if they act for a party or for a competitor of the accused, or if an interest is declared with a party.
    Members that merge count as one, and the parties of a linked case count as parties. They also are if they act for
    a member with the same owner as a party, or have declared an interest of their own in one.
    """
    acted_for = _members_of(user_id, day)
    own_members = acted_for.with_only_columns(_heir_of(acted_for.selected_columns[0]))
    parties = (_heir_of(_LINKED.member_id), _heir_of(_LINKED.complainant_id))
    is_party = or_(*(party.in_(own_members) for party in parties))

    # Members of one category compete, and a successor carries on the business of those that it has absorbed.
    absorbed = select(_HEIRS.c.member_id).correlate_except(_HEIRS)
    accused = _heir_of(Case.member_id)
    competes = exists().where(
        or_(_OWN.id.in_(own_members), _OWN.id.in_(absorbed.where(_HEIRS.c.heir_id.in_(own_members)))),
        or_(_ACCUSED.id == accused, _ACCUSED.id.in_(absorbed.where(_HEIRS.c.heir_id == accused))),
        _OWN.category_id == _ACCUSED.category_id,
    )

    # A declared interest counts whichever side has declared it.
    holder = _heir_of(Interest.member_id)
    counterparty = _heir_of(Interest.with_member_id)
    is_own_interest = or_(Interest.user_id == user_id, holder.in_(own_members))
    in_a_party = and_(is_own_interest, counterparty.in_(parties))
    of_a_party = and_(holder.in_(parties), counterparty.in_(own_members))
    declared = exists().where(holds_on(day), or_(in_a_party, of_a_party)).correlate_except(Interest)

    sisters = select_sisters(day)
    close_to = select(Interest.with_member_id).where(Interest.user_id == user_id, holds_on(day))
    of_a_sister = exists().where(
        sisters.c.member_id.in_((_LINKED.member_id, _LINKED.complainant_id)),
        or_(sisters.c.sister_id.in_(acted_for), sisters.c.sister_id.in_(close_to.correlate_except(Interest))),
    )
    tied = exists().where(_same_matter(), or_(is_party, declared, of_a_sister.correlate_except(sisters)))
    return or_(competes.correlate_except(_OWN, _ACCUSED), tied.correlate_except(_LINKED))


def _has_complained(user_id: Any) -> ColumnElement[bool]:
    """Return the condition on Case that it, or a linked case, came from this person's e-mail address."""
    same_address = func.lower(_LINKED.email) == func.lower(_PERSON.email)
    return exists().where(_same_matter(), _PERSON.id == user_id, same_address).correlate_except(_LINKED, _PERSON)


@lru_cache(maxsize=2)
def _keeps_place(day: date) -> ColumnElement[bool]:
    """Return the condition on Sitter that they were not taken off, and that the seat they came by has not ended."""
    for_this_bench = or_(
        and_(Sitter.side == Side.PANEL, Body.kind == BodyKind.PANEL),
        and_(Sitter.side == Side.APPEAL, Body.kind == BodyKind.APPEAL),
    )
    seats = select(_POST.id).join(_SEAT, _SEAT.id == _POST.seat_id).join(Body, Body.id == _SEAT.body_id)
    seats = seats.where(_POST.user_id == Sitter.user_id, for_this_bench).correlate(Sitter)
    # Older cases do not say who is a stand-in. There it is whoever never held such a seat.
    needs_no_seat = func.coalesce(Sitter.stand_in, ~seats.exists())
    return and_(~Sitter.out, or_(needs_no_seat, seats.where(valid_on(day, _POST)).exists()))


def _select_answering(member_id: Any, day: date) -> Select[int]:
    """Select the people who answer for a member. They still do after it has left, so that it can defend itself."""
    own = Appointment.member_id == member_id, Appointment.role.in_(ANSWERING_ROLES)
    return select(Appointment.user_id).where(*own, agreed_on(day)).correlate(None)


def side_of(actor: Actor) -> ColumnElement[str]:
    """Return, as a column on Case, the side as which the actor reads it; NULL if they may not know of the case."""
    return _side_on(actor, today_here())


@lru_cache(maxsize=32)  # composing it takes longer than the database does with it
def _side_on(actor: Actor, today: date) -> ColumnElement[str]:
    # The first condition that holds gives the side.
    sides: list[tuple[ColumnElement[bool], Any]] = []
    member_id = actor.pays_for
    if member_id is not None:
        answers = _select_answering(member_id, today).where(Appointment.user_id == actor.user_id).exists()
        # After a merger the successor's people answer, and nobody else can accept a ruling for it.
        is_absorbed = exists().where(Succession.from_id == member_id, Succession.on <= today)
        absorbed = absorbed_by(member_id, today)
        is_accused = or_(Case.member_id == member_id, Case.member_id.in_(absorbed))
        complains = or_(Case.complainant_id == member_id, Case.complainant_id.in_(absorbed))
        # The member learns of a complaint only once it is admitted.
        sides.append((and_(is_accused, Case.told, answers, ~is_absorbed), Side.MEMBER.value))
        sides.append((and_(complains, answers, ~is_absorbed), Side.COMPLAINANT.value))

    # A sitter reads the case in any of their roles. Sitters and staff lose it as soon as they have a conflict.
    sits = *sitting(actor), _keeps_place(today), ~_has_complained(actor.user_id)
    inside: ColumnElement[Any] = select(cast(Sitter.side, String)).where(*sits).limit(1).scalar_subquery()
    if actor.is_staff:
        inside = func.coalesce(inside, Side.OFFICE.value)
    sides.append((~has_conflict(actor.user_id, today), inside))
    return first_of(*sides)


def sitting(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    """Conditions on Sitter and Case: the actor is on a bench of the case."""
    return Sitter.case_id == Case.id, Sitter.user_id == actor.user_id, Sitter.side != Side.OFFICE, ~Sitter.out


class Person(NamedTuple):
    """A person in relation to one case. They are ``independent`` if they act for no member."""

    user: User
    conflict: bool
    independent: bool
    is_staff: bool
    has_complained: bool
    keeps_place: bool


def list_people(case: Case, wanted: ColumnElement[bool]) -> list[Person]:
    """The people with an account who fulfil the condition, by key."""
    statement = _select_people(today_here()).join(Case, Case.id == case.id).where(wanted)
    return [Person(*row) for row in db.session.execute(statement)]


@lru_cache(maxsize=2)  # composing it takes longer than the database does with it
def _select_people(day: date) -> Select[*tuple[Any, ...]]:
    sat = exists().where(Sitter.case_id == Case.id, Sitter.user_id == User.id).correlate_except(Sitter)
    # Whoever came to this case for a member does not become independent when that role ends.
    independent = and_(~_members_of(User.id, day).exists(), ~sat.where(Sitter.of_member.is_(True)))
    keeps_place = sat.where(Sitter.side != Side.OFFICE, _keeps_place(day))
    told = has_conflict(User.id, day), independent, User.id.in_(_staff(day)), _has_complained(User.id), keeps_place
    return select(User, *told).select_from(User).where(User.active).order_by(User.id)


def _staff(day: date) -> Select[int]:
    return select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), agreed_on(day)).correlate(None)


def list_bench(case: Case, side: Side | None) -> list[tuple[Sitter, Person]]:
    """Return who sits on this panel and still can. The chair, the first independent one appointed, comes first."""
    sitters = [sitter for sitter in case.sitters if sitter.side is side and not sitter.out]
    if not sitters:
        return []
    user_ids = [sitter.user_id for sitter in sitters]
    people = {person.user.id: person for person in list_people(case, User.id.in_(user_ids))}
    independent = []
    of_members = []
    for sitter in sitters:
        person = people.get(sitter.user_id)
        # Since the appointment an account may have been closed, a seat may have ended, or a conflict arisen.
        if person is None or person.conflict or person.has_complained or not person.keeps_place:
            continue
        if person.independent:
            independent.append((sitter, person))
        else:
            of_members.append((sitter, person))
    # Only one may act for a member. Whoever began to do so after the appointment gives way.
    of_members.sort(key=lambda pair: not pair[0].of_member)
    return independent + of_members[:1]


def list_seat_holders(case: Case, side: Side) -> list[Person]:
    """Return the people who can be proposed for this panel: the seat holders of bodies of its kind, chairs first."""
    kind = BodyKind.PANEL if side is Side.PANEL else BodyKind.APPEAL
    seated = select(Appointment.user_id).join(Seat, Seat.id == Appointment.seat_id).join(Body, Body.id == Seat.body_id)
    seated = seated.where(Body.kind == kind, valid_on(today_here())).order_by(Seat.is_chair.desc(), Seat.position)
    keys = list(db.session.scalars(seated))
    return sorted(list_people(case, User.id.in_(keys)), key=lambda person: keys.index(person.user.id))


def list_readers(case: Case, side: Side) -> Sequence[User]:
    """Return the people with an account who read the case as this side."""
    day = today_here()
    if side is Side.OFFICE:
        return [each.user for each in list_people(case, User.id.in_(_staff(day))) if not each.conflict]
    if side in {Side.PANEL, Side.APPEAL}:
        return [person.user for _sitter, person in list_bench(case, side)]
    member_id = member_of(case, side)
    if member_id is None:
        return []
    return db.session.scalars(select(User).where(User.id.in_(_select_answering(member_id, day)), User.active)).all()


def list_invited(case: Case, side: Side) -> list[Reader]:
    """Return who would read the case for this party's member once they accept their invitation."""
    member_id = member_of(case, side)
    if member_id is None:
        return []
    return [reader for reader in readers_for_member(member_id).values() if reader.invitation]


def has_address(case: Case, side: Side) -> bool:
    """Return whether an email can be written to this party."""
    if side is Side.COMPLAINANT and case.email:
        return True
    return bool(list_readers(case, side) or list_invited(case, side))


def member_of(case: Case, side: Side) -> int | None:
    """Return the member that is this side today, after any merger. The accused is none until it may read it."""
    if side not in PARTIES:
        return None
    heirs = list_heirs(today_here())
    accused = heirs.get(case.member_id, case.member_id) if case.told else None
    if side is Side.MEMBER:
        return accused
    if case.complainant_id is None:
        return None
    complainant = heirs.get(case.complainant_id, case.complainant_id)
    # Where the parties have become one, its people read the case as the accused.
    return None if complainant == accused else complainant


def list_names(case: Case) -> list[str]:
    """Return the names that a public report must not hold.

    These are the complainant, everybody who worked on or judged the case, and everybody who ever acted for a party.
    """
    # The complainant may be no member, and no member has the key 0.
    acted = select(Appointment.user_id).where(
        Appointment.member_id.in_([case.member_id, case.party.id, case.complainant_id or 0])
    )
    involved = or_(User.id.in_(acted), User.id.in_([sitter.user_id for sitter in case.sitters]))
    return [case.name, *db.session.scalars(select(User.name).where(involved))]

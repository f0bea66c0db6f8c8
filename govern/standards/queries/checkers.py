"""Who checks evidence and requests: the secretariat and whoever is named, but nobody for a competitor or a sister."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, Select, and_, exists, false, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.database import Folded
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import valid_on
from govern.people.bodies.models import Seat
from govern.people.interests.ownership import select_sisters
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Evidence, EvidenceClause, MemberLetter, Standard
from govern.standards.queries.commitments import Party
from govern.standards.queries.evidence import in_effect, is_newest
from govern.standards.rules.access import (
    may_answer_clauses,
    may_confirm_agreement,
    may_end_evidence,
    may_read_all_answers,
)
from govern.standards.rules.commitments import REQUESTS, Proof
from govern.tasks.rules import answers_for


def _select_too_close(actor: Actor) -> Select[int]:
    """Select the members that share a category or an owner with one for which the person acts or holds a seat."""
    today = today_here()
    post = aliased(Appointment)
    own_member = aliased(Member)
    other = aliased(Member)
    own_ids = (
        select(func.coalesce(post.member_id, Seat.member_id))
        .select_from(post)
        .outerjoin(Seat, Seat.id == post.seat_id)
        .where(post.user_id == actor.user_id, valid_on(today, post))
    )
    categories = select(own_member.category_id).where(own_member.id.in_(own_ids))
    sisters = select_sisters(today)
    sister_ids = select(sisters.c.sister_id).where(sisters.c.member_id.in_(own_ids))
    return select(other.id).where(or_(other.category_id.in_(categories), other.id.in_(sister_ids)))


def _select_checked_standards(actor: Actor) -> Select[int]:
    """Select the standards that the actor checks: all for the secretariat, and for a seat those it is named for."""
    if actor.is_staff:
        return select(Standard.id)
    if actor.capacity is Capacity.SEAT:
        return select(Standard.id).where(Standard.checker_id == actor.user_id)
    return select(Standard.id).where(false())


def checks_evidence(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that the actor checks every standard that evidence serves, and is close to no side."""
    serves_other_standard = exists().where(
        EvidenceClause.evidence_id == Evidence.id, EvidenceClause.standard_id.not_in(_select_checked_standards(actor))
    )
    other_side = func.coalesce(Evidence.partner_id, Evidence.member_id)
    too_close = _select_too_close(actor)
    return and_(
        ~serves_other_standard,
        Evidence.member_id.not_in(too_close),
        other_side.not_in(too_close),
    )


def checks_request(actor: Actor) -> ColumnElement[bool]:
    """Return the SQL condition that an answer is a request for the actor to decide, and still the member's latest."""
    return and_(
        Answer.choice.in_(REQUESTS),
        Answer.standard_id.in_(_select_checked_standards(actor)),
        Answer.member_id.not_in(_select_too_close(actor)),
        is_newest(),
    )


def unchecked_evidence(actor: Actor, day: date) -> ColumnElement[bool]:
    """Return the SQL condition that evidence awaits the actor's verdict."""
    confirmed = or_(Evidence.partner_id.is_(None), Evidence.confirmed_at.is_not(None))
    return and_(Evidence.verdict.is_(None), in_effect(day), confirmed, checks_evidence(actor))


def unchecked_requests(actor: Actor, day: date) -> ColumnElement[bool]:
    """Return the SQL condition that a request for an exception or exemption awaits the actor's verdict."""
    return and_(Answer.verdict.is_(None), func.coalesce(Answer.until, day) >= day, checks_request(actor))


def list_unchecked(actor: Actor, day: date, most: int) -> tuple[Sequence[Evidence], Sequence[Answer]]:
    """Return the oldest evidence and requests that await the actor's verdict, at ``most`` so many of each."""
    pieces = select(Evidence).where(unchecked_evidence(actor, day)).options(joinedload(Evidence.member))
    requests = select(Answer).where(unchecked_requests(actor, day))
    requests = requests.options(joinedload(Answer.member), joinedload(Answer.standard))
    return (
        db.session.scalars(pieces.order_by(Evidence.id).limit(most)).all(),
        db.session.scalars(requests.order_by(Answer.id).limit(most)).all(),
    )


def list_possible_checkers(day: date) -> Sequence[User]:
    seated = select(Appointment.user_id).where(Appointment.seat_id.is_not(None), valid_on(day))
    return db.session.scalars(select(User).where(User.id.in_(seated)).order_by(Folded(User.name), User.id)).all()


def may_see_checks(actor: Actor) -> bool:
    """The secretariat, and whoever holds a seat and is named as checker of a standard, may see what to check."""
    return actor.is_staff or (actor.capacity is Capacity.SEAT and has_rows(_select_checked_standards(actor)))


def may_check_evidence(actor: Actor, proof: Proof) -> bool:
    """The secretariat and the standard's checker may accept or return evidence, except of their category or group."""
    return may_see_checks(actor) and has_rows(
        select(Evidence.id).where(Evidence.id == proof.id, checks_evidence(actor))
    )


def may_check_request(actor: Actor, answer: Answer) -> bool:
    """The secretariat and the standard's checker may decide on exceptions, except for their category or group."""
    return may_see_checks(actor) and has_rows(select(Answer.id).where(Answer.id == answer.id, checks_request(actor)))


def list_too_close(actor: Actor) -> set[int]:
    """Return the ids of the members that the person may neither check nor enter letters for."""
    return set(db.session.scalars(_select_too_close(actor)))


def may_enter_letters(actor: Actor, *member_ids: int | None) -> bool:
    """The secretariat may enter the letters of members that it may check."""
    return actor.is_staff and list_too_close(actor).isdisjoint(member_ids)


def may_give_answers(actor: Actor, member: Party) -> bool:
    """Voting representatives, deputies and administrators of a member, and the secretariat from the letter of a member
    that it
    can check, may say what the member keeps, and prove it."""
    return may_answer_clauses(actor, member) or may_enter_letters(actor, member.id)


def may_give_confirmation(actor: Actor, proof: Proof) -> bool:
    """Voting representatives, deputies and administrators of the other member, and the secretariat from that member's
    letter if it
    can check both sides, may confirm an agreement."""
    if proof.partner_id is None:
        return False
    return may_confirm_agreement(actor, proof) or may_enter_letters(actor, proof.member_id, proof.partner_id)


def may_correct_letter(actor: Actor, letter: MemberLetter) -> bool:
    """The secretariat may undo the entry of a member's letter, except for its own category or group."""
    return may_enter_letters(actor, letter.member_id)


def may_read_files(actor: Actor, proof: Proof) -> bool:
    """Files of evidence are for the member that added it, the secretariat, auditors and whoever checks it."""
    return (
        may_read_all_answers(actor)
        or answers_for(actor).member_id == proof.member_id
        or may_check_evidence(actor, proof)
    )


def may_read_evidence(actor: Actor, proof: Proof) -> bool:
    """Voting representatives, deputies and administrators of both sides, the secretariat, auditors and whoever checks
    it may read
    what proves a clause."""
    return may_end_evidence(actor, proof) or may_read_files(actor, proof)

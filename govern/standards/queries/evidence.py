"""What members handed in to prove that they keep clauses, and who may read and check it."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from functools import cache, lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, case, exists, false, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.database import Folded
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import NotFoundError
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import has_left, valid_on
from govern.people.bodies.models import Seat
from govern.people.members.models import Licence, Member
from govern.people.members.queries.membership import status_on
from govern.people.members.queries.register import LICENCES
from govern.people.members.rules import MemberStatus
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Evidence, EvidenceClause, Standard
from govern.standards.queries.questions import Catalogue, get_catalogue
from govern.standards.rules.commitments import REQUESTS, Proof, may_end, reads_states
from govern.tasks.rules import answers_for


def get_proof(evidence_id: int) -> Proof:
    """The piece of evidence, or NotFoundError."""
    found = list_proofs(get_catalogue(today_here()), Evidence.id == evidence_id)
    if not found:
        raise NotFoundError
    return found[0]


def lock_evidence(evidence_id: int) -> Evidence:
    """The row, kept from others until we are done, or NotFoundError."""
    found = db.session.scalar(select(Evidence).where(Evidence.id == evidence_id).with_for_update())
    if found is None:
        raise NotFoundError
    return found


def concerns(*member_ids: int) -> ColumnElement[bool]:
    """Condition: one of these members handed the evidence in, or is the other side of the agreement."""
    return or_(Evidence.member_id.in_(member_ids), Evidence.partner_id.in_(member_ids))


def serves(standard_id: int) -> ColumnElement[bool]:
    """Condition: the evidence was handed in for a clause of this standard."""
    named = aliased(EvidenceClause)
    return exists().where(named.evidence_id == Evidence.id, named.standard_id == standard_id)


def out_of_network(day: date) -> Select[int]:
    """Members on whom no agreement can rest: they have left, are suspended, or their last licence has ended."""
    own = exists().where(Licence.member_id == Member.id)
    valid = own.where(func.coalesce(Licence.valid_from, day) <= day, func.coalesce(Licence.valid_to, day) >= day)
    unlicensed = and_(own.where(Licence.valid_to < day), ~valid)
    out = or_(has_left(Member.id, day), status_on(day) == MemberStatus.SUSPENDED, unlicensed)
    return select(Member.id).where(out).correlate(None)


def in_effect(day: date) -> ColumnElement[bool]:
    """Condition: nobody has ended the evidence, and its last day has not passed; a licence may have been renewed."""
    running = or_(Evidence.licence_id.is_not(None), func.coalesce(Evidence.covers_to, day) >= day)
    return and_(Evidence.ended_at.is_(None), running)


_SAME = aliased(EvidenceClause)
_EDITION = (
    select(_SAME.edition_id)
    .where(_SAME.evidence_id == EvidenceClause.evidence_id, _SAME.standard_id == EvidenceClause.standard_id)
    .limit(1)
    .scalar_subquery()
)
"""A piece names the clauses of a standard in one edition, so one row tells which; the codes come from the index."""


def list_proofs(catalogue: Catalogue, *wanted: ColumnElement[bool]) -> list[Proof]:
    """The evidence that fulfils these conditions, the oldest first. A licence has days of its own."""
    named = EvidenceClause.evidence_id, EvidenceClause.standard_id
    codes = select(*named, _EDITION, func.aggregate_strings(EvidenceClause.code, "\n"))
    codes = codes.where(EvidenceClause.evidence_id.in_(select(Evidence.id).where(*wanted))).group_by(*named)
    keys_of = cache(catalogue.keys_of)  # many hand in evidence for the same clauses
    served: defaultdict[int, dict[int, frozenset[str]]] = defaultdict(dict)
    for evidence_id, standard_id, edition_id, joined in db.session.execute(codes):
        served[evidence_id][standard_id] = keys_of(standard_id, edition_id, joined)
    rows = db.session.execute(_select_proofs(catalogue.day).where(*wanted))
    return [Proof._make((*row, served[row[0]])) for row in rows]


@lru_cache(maxsize=2)
def _select_proofs(day: date) -> Select[*tuple[Any, ...]]:
    """The fields of ``Proof`` in their order, but for the last one."""
    owner, partner, out = aliased(Member), aliased(Member), out_of_network(day).cte("out_of_network")
    agreed, licensed = Evidence.partner_id.is_not(None), Evidence.licence_id.is_not(None)
    return (
        select(Evidence.id, Evidence.member_id, owner.name, Evidence.title)
        .add_columns(
            func.coalesce(LICENCES.c.valid_from, Evidence.covers_from),
            case((licensed, LICENCES.c.valid_to), else_=Evidence.covers_to),
            licensed,
            Evidence.partner_id,
            func.coalesce(partner.name, ""),
            or_(~agreed, Evidence.confirmed_at.is_not(None)),
            Evidence.ended_at.is_not(None),
            and_(agreed, or_(Evidence.member_id.in_(select(out)), Evidence.partner_id.in_(select(out)))),
            Evidence.verdict,
        )
        .join(owner, owner.id == Evidence.member_id)
        .outerjoin(partner, partner.id == Evidence.partner_id)
        .outerjoin(LICENCES, LICENCES.c.id == Evidence.licence_id)
        .order_by(Evidence.id)
    )


# --- Who checks: the secretariat and whom the committee has named, but nobody for a competitor or their own member.


def _rivals(actor: Actor) -> Select[int]:
    """The members of every category in which the person acts for somebody, or holds somebody's seat."""
    post, own, rival = aliased(Appointment), aliased(Member), aliased(Member)
    categories = (
        select(own.category_id)
        .select_from(post)
        .outerjoin(Seat, Seat.id == post.seat_id)
        .join(own, own.id == func.coalesce(post.member_id, Seat.member_id))
        .where(post.user_id == actor.user_id, valid_on(today_here(), post))
    )
    return select(rival.id).where(rival.category_id.in_(categories))


def _standards_of(actor: Actor) -> Select[int]:
    named = Standard.checker_id == actor.user_id if actor.capacity is Capacity.SEAT else false()
    return select(Standard.id) if actor.is_staff else select(Standard.id).where(named)


def checks_evidence(actor: Actor) -> ColumnElement[bool]:
    """Condition on Evidence: the actor checks every standard that it serves, and competes with neither side."""
    foreign = exists().where(
        EvidenceClause.evidence_id == Evidence.id, EvidenceClause.standard_id.not_in(_standards_of(actor))
    )
    sides = Evidence.member_id, func.coalesce(Evidence.partner_id, Evidence.member_id)
    return and_(~foreign, *(side.not_in(_rivals(actor)) for side in sides))


def checks_request(actor: Actor) -> ColumnElement[bool]:
    """Condition on Answer: it is a request that the actor decides, and the member has not answered since."""
    theirs = Answer.standard_id.in_(_standards_of(actor)), Answer.member_id.not_in(_rivals(actor))
    return and_(Answer.choice.in_(REQUESTS), *theirs, is_newest())


def is_newest() -> ColumnElement[bool]:
    """Condition on Answer: the member gave no later one to the same question."""
    later = aliased(Answer)
    same = later.member_id == Answer.member_id, later.standard_id == Answer.standard_id
    return ~exists().where(*same, later.words_hash == Answer.words_hash, later.id > Answer.id)


def unchecked_evidence(actor: Actor, day: date) -> ColumnElement[bool]:
    """Condition on Evidence: it waits for the actor's verdict."""
    confirmed = or_(Evidence.partner_id.is_(None), Evidence.confirmed_at.is_not(None))
    return and_(Evidence.verdict.is_(None), in_effect(day), confirmed, checks_evidence(actor))


def unchecked_requests(actor: Actor, day: date) -> ColumnElement[bool]:
    """Condition on Answer: it waits for the actor's verdict."""
    return and_(Answer.verdict.is_(None), func.coalesce(Answer.until, day) >= day, checks_request(actor))


def list_unchecked(actor: Actor, day: date, most: int) -> tuple[Sequence[Evidence], Sequence[Answer]]:
    """The oldest evidence and requests that wait for the actor."""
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


def _found(statement: Select[Any]) -> bool:
    return db.session.scalar(statement.limit(1)) is not None


def may_check(actor: Actor) -> bool:
    """The secretariat, and whoever holds a seat and is named as checker of a standard, may see what waits for them."""
    return actor.is_staff or (actor.capacity is Capacity.SEAT and _found(_standards_of(actor)))


def may_check_evidence(actor: Actor, proof: Proof) -> bool:
    """The secretariat and the standard's checker may accept or return evidence, except of their own category."""
    return may_check(actor) and _found(select(Evidence.id).where(Evidence.id == proof.id, checks_evidence(actor)))


def may_check_request(actor: Actor, answer: Answer) -> bool:
    """The secretariat and the standard's checker may decide on exceptions, except for their own category."""
    return may_check(actor) and _found(select(Answer.id).where(Answer.id == answer.id, checks_request(actor)))


def may_read_files(actor: Actor, proof: Proof) -> bool:
    """Files of evidence are for the member that added it, the secretariat, auditors and whoever checks it."""
    return reads_states(actor) or answers_for(actor).member_id == proof.member_id or may_check_evidence(actor, proof)


def may_read_evidence(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of both sides, the secretariat, auditors and whoever checks it may read
    what proves a clause."""
    return may_end(actor, proof) or may_read_files(actor, proof)

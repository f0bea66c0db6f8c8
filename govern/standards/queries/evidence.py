"""What members handed in to prove that they comply with clauses."""

from collections import defaultdict
from datetime import date
from functools import cache, lru_cache
from typing import Any

from sqlalchemy import ColumnElement, Select, SQLColumnExpression, and_, case, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Category, Licence, Member
from govern.people.members.queries.licences import LICENCES
from govern.people.members.queries.membership import status_on
from govern.people.members.queries.register import on_the_roll
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from govern.standards.models import Answer, Evidence, EvidenceClause
from govern.standards.queries.questions import Catalogue, get_catalogue
from govern.standards.rules.commitments import Proof


def get_proof(evidence_id: int) -> Proof:
    """Return the piece of evidence, or raise NotFoundError."""
    found = list_proofs(get_catalogue(today_here()), Evidence.id == evidence_id)
    if not found:
        raise NotFoundError
    return found[0]


def lock_evidence(evidence_id: int) -> Evidence:
    """Return the evidence, locked until this transaction ends, or raise NotFoundError."""
    found = db.session.scalar(select(Evidence).where(Evidence.id == evidence_id).with_for_update())
    if found is None:
        raise NotFoundError
    return found


def concerns(*member_ids: int) -> ColumnElement[bool]:
    """Return the SQL condition that one of these members handed evidence in, or is the other side of it."""
    return or_(Evidence.member_id.in_(member_ids), Evidence.partner_id.in_(member_ids))


def is_same_as(proof: Proof) -> ColumnElement[bool]:
    """Return the SQL condition that a row is this evidence, as it was first handed in or was offered again."""
    is_related = or_(Evidence.id == proof.original_id, Evidence.original_id == proof.original_id)
    return and_(Evidence.member_id == proof.member_id, is_related)


def serves(standard_id: int) -> ColumnElement[bool]:
    """Return the SQL condition that evidence was handed in for a clause of this standard."""
    named = aliased(EvidenceClause)
    return exists().where(named.evidence_id == Evidence.id, named.standard_id == standard_id)


def out_of_network(day: date) -> Select[int]:
    """Select the members on whom no agreement can rest: they have left, are suspended, or have lost their licence."""
    has_licence = exists().where(Licence.member_id == Member.id)
    has_valid_licence = has_licence.where(
        func.coalesce(Licence.valid_from, day) <= day, func.coalesce(Licence.valid_to, day) >= day
    )
    # A member that never had a licence is not out: only one whose last licence has ended.
    lost_licence = and_(has_licence.where(Licence.valid_to < day), ~has_valid_licence)
    # For a member without a recorded status the condition can be NULL, which NOT would leave NULL.
    is_off_the_roll = on_the_roll(day).is_not(True)
    is_out = or_(is_off_the_roll, status_on(day) == MemberStatus.SUSPENDED, lost_licence)
    return select(Member.id).where(is_out).correlate(None)


def in_effect(day: date) -> ColumnElement[bool]:
    """Return the SQL condition that evidence is not ended or past its last day. A licence may have been renewed."""
    running = or_(Evidence.licence_id.is_not(None), func.coalesce(Evidence.covers_to, day) >= day)
    return and_(Evidence.ended_at.is_(None), running, func.coalesce(_ENDS_ON, day) >= day)


def _earlier(one: SQLColumnExpression[Any], other: SQLColumnExpression[Any]) -> ColumnElement[Any]:
    """Return the earlier of two days in SQL, where NULL stands for no end."""
    return case((other < one, other), else_=func.coalesce(one, other))


_ENDS_ON = _earlier(Evidence.member_ends_on, Evidence.partner_ends_on)


_SAME = aliased(EvidenceClause)
_EDITION = (
    select(_SAME.edition_id)
    .where(_SAME.evidence_id == EvidenceClause.evidence_id, _SAME.standard_id == EvidenceClause.standard_id)
    .limit(1)
    .scalar_subquery()
)
"""A piece names the clauses of a standard in one edition, so one row tells which; the codes come from the index."""


def list_proofs(catalogue: Catalogue, *wanted: ColumnElement[bool]) -> list[Proof]:
    """Return the evidence that meets these conditions, oldest first, each with the questions that it serves."""
    group = (EvidenceClause.evidence_id, EvidenceClause.standard_id)
    codes_by_standard = (
        select(*group, _EDITION, func.aggregate_strings(EvidenceClause.code, "\n"))
        .where(EvidenceClause.evidence_id.in_(select(Evidence.id).where(*wanted)))
        .group_by(*group)
    )
    # Many members hand in evidence for the same clauses.
    keys_of = cache(catalogue.keys_of)
    served: defaultdict[int, dict[int, frozenset[str]]] = defaultdict(dict)
    asked = {each.adopted.standard.id: {question.key for question in each.questions} for each in catalogue.current}
    in_use = set()
    for evidence_id, standard_id, edition_id, codes in db.session.execute(codes_by_standard):
        served[evidence_id][standard_id] = keys_of(standard_id, edition_id, codes)
        if not served[evidence_id][standard_id].isdisjoint(asked.get(standard_id, ())):
            in_use.add(evidence_id)
    rows = db.session.execute(_select_proofs(catalogue.day).where(*wanted))
    return [Proof._make((*row, served[row.id], row.id not in in_use)) for row in rows]


@lru_cache(maxsize=2)
def _select_proofs(day: date) -> Select[*tuple[Any, ...]]:
    """Select the fields of ``Proof`` in their order, except the last two."""
    owner = aliased(Member)
    partner = aliased(Member)
    owner_category = aliased(Category)
    partner_category = aliased(Category)
    out = out_of_network(day).cte()
    is_agreement = Evidence.partner_id.is_not(None)
    is_licence = Evidence.licence_id.is_not(None)
    # A licence counts for its own days, so that renewing it renews the evidence.
    first_day = func.coalesce(LICENCES.c.valid_from, Evidence.covers_from)
    last_day = case((is_licence, LICENCES.c.valid_to), else_=Evidence.covers_to)
    is_confirmed = or_(~is_agreement, Evidence.confirmed_at.is_not(None))
    one_side_is_out = or_(Evidence.member_id.in_(select(out)), Evidence.partner_id.in_(select(out)))
    return (
        select(Evidence.id, Evidence.member_id, owner.name, Evidence.title)
        .add_columns(
            first_day,
            _earlier(last_day, _ENDS_ON),
            is_licence,
            Evidence.partner_id,
            func.coalesce(partner.name, ""),
            is_confirmed,
            Evidence.ended_at.is_not(None),
            and_(is_agreement, one_side_is_out),
            Evidence.verdict,
            owner_category.code,
            func.coalesce(partner_category.code, ""),
            func.coalesce(Evidence.original_id, Evidence.id),
            or_(Evidence.letter_id.is_not(None), Evidence.confirmation_letter_id.is_not(None)),
        )
        .join(owner, owner.id == Evidence.member_id)
        .outerjoin(partner, partner.id == Evidence.partner_id)
        .join(owner_category, owner_category.id == owner.category_id)
        .outerjoin(partner_category, partner_category.id == partner.category_id)
        .outerjoin(LICENCES, LICENCES.c.id == Evidence.licence_id)
        .order_by(Evidence.id)
    )


def is_newest() -> ColumnElement[bool]:
    """Return the SQL condition that an answer is the member's latest to its question."""
    later = aliased(Answer)
    return ~exists().where(
        later.member_id == Answer.member_id,
        later.standard_id == Answer.standard_id,
        later.words_hash == Answer.words_hash,
        later.id > Answer.id,
    )

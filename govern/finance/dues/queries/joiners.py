"""New members: who is billed before it is on the roll, and who may owe a joining fee."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, exists, false, or_, select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Assessment, EarlierBilling
from govern.finance.dues.queries.payers import describe_payers
from govern.finance.dues.rules.assessment import Computation, compute_joining_fee, has_joining_fee
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.rules.claims import DUES, JOINING
from govern.kernel.errors import InputError
from govern.people.members.models import ImportChange, Member, StatusChange
from govern.people.members.queries.payers import belongs_in, list_payers_where
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import day_here, select_set_up_time, today_here


@dataclass(frozen=True, slots=True)
class Billable:
    """Everybody whom a year bills, by code. ``admitted``: the ids of those that become members by paying."""

    payers: Sequence[engine.Payer]
    admitted: frozenset[int]
    undated: frozenset[int]
    """The ids of the admitted that have no day of joining yet. They are charged from today."""


def list_billable(year: int) -> Billable:
    """Return the members of ``year``, and those that are admitted and get their first bill in it."""
    today = today_here()
    rows = list_payers_where(year, or_(belongs_in(year), _is_admitted_for(year, today)))
    admitted = frozenset(row.id for row in rows if row.status is MemberStatus.ADMITTED)
    undated = frozenset(row.id for row in rows if row.id in admitted and row.joined_on is None)
    payers = []
    for payer in describe_payers(rows, year):
        payers.append(replace(payer, joined_on=today) if payer.member_id in undated else payer)
    return Billable(payers, admitted, undated)


def _is_admitted_for(year: int, today: date) -> ColumnElement[bool]:
    """Condition: the member is admitted, and ``year`` is its ``first_year_of``."""
    if year < today.year:
        return false()
    joins_then: ColumnElement[bool] = Member.joined_on.between(date(year, 1, 1), date(year, 12, 31))
    if year == today.year:
        joins_then = Member.joined_on.is_(None) | (Member.joined_on <= date(year, 12, 31))
    # One that has not paid last year's first bill is asked for no further one until it has.
    has_other_bill = exists().where(Invoice.member_id == Member.id, Invoice.fiscal_year < year, _is_live_first_bill())
    return (Member.status == MemberStatus.ADMITTED) & joins_then & ~has_other_bill


def _is_live_first_bill() -> ColumnElement[bool]:
    return Invoice.kind.in_((DUES, JOINING)) & never_cancelled()


def list_admitted_for_nothing(year: int) -> Sequence[Member]:
    """Return the admitted members whose dues for ``year`` are 0, and that were never billed a joining fee."""
    is_spared = exists().where(Assessment.member_id == Member.id, Assessment.year == year, Assessment.amount_minor == 0)
    is_charged = exists().where(Invoice.member_id == Member.id, _is_live_first_bill())
    # The register may say already that it becomes active, or withdraws, on a later day.
    changes_later = exists().where(StatusChange.member_id == Member.id, StatusChange.valid_from > today_here())
    statement = select(Member).where(Member.status == MemberStatus.ADMITTED, is_spared, ~is_charged, ~changes_later)
    return db.session.scalars(statement.order_by(Member.code)).all()


def list_charged_for_joining() -> set[int]:
    """Return the ids of the members that have a joining fee, of any year, that is not cancelled."""
    return set(db.session.scalars(select(Invoice.member_id).where(Invoice.kind == JOINING, never_cancelled())))


@dataclass(frozen=True, slots=True)
class JoiningFee:
    """A joining fee that can be charged. ``is_proposed``: it is, unless the secretariat says otherwise."""

    payer: engine.Payer
    computation: Computation
    is_proposed: bool


def list_joining_fees(document: engine.Tariff, billable: Billable, year: int) -> tuple[list[JoiningFee], list[str]]:
    """Return the joining fees that have not been charged, and a fault for each proposed one that has no amount."""
    new = {}
    for payer in billable.payers:
        # Who joined at the end of the year before may not have been billed for that year at all.
        is_recent = payer.joined_on is not None and payer.joined_on.year >= year - 1
        if is_recent or payer.member_id in billable.admitted:
            new[payer.member_id] = payer
    if not new or not has_joining_fee(document):
        return [], []

    fees = []
    faults = []
    for row in _list_uncharged(list(new)):
        payer = new[row.id]
        is_admitted = row.id in billable.admitted
        is_proposed = not row.was_billed and (is_admitted or not _was_moved_in(row))
        joins_in_year = payer.joined_on is not None and payer.joined_on.year == year
        if not (is_proposed or is_admitted or joins_in_year):
            continue
        try:
            computation = compute_joining_fee(document, payer, year, billable.payers)
        except InputError as error:
            if is_proposed:
                faults += [f"{payer.who}: {fault}" for fault in error.faults[:1]]
            continue
        if computation.amount_minor:
            fees.append(JoiningFee(payer, computation, is_proposed))
    return fees, faults


def _list_uncharged(member_ids: Sequence[int]) -> Sequence[Any]:
    """Return those of these members that have no joining fee, with what tells whether they are really new."""
    is_charged = exists().where(Invoice.member_id == Member.id, Invoice.kind == JOINING, never_cancelled())
    was_billed = or_(
        exists().where(Invoice.member_id == Member.id, Invoice.kind.in_((DUES, JOINING))),
        exists().where(EarlierBilling.member_id == Member.id),
        exists().where(Assessment.member_id == Member.id, Assessment.amount_minor == 0),
    )
    imported = select(ImportChange.object_id).where(ImportChange.object_kind == "member", ImportChange.before == "")
    statement = select(
        Member.id,
        Member.joined_on,
        was_billed.label("was_billed"),
        Member.id.in_(imported).label("was_imported"),
        select_set_up_time().scalar_subquery().label("set_up_at"),
    )
    return db.session.execute(statement.where(Member.id.in_(member_ids), ~is_charged).order_by(Member.code)).all()


def _was_moved_in(row: Any) -> bool:
    """Return whether a member came from a list, or joined before Govern. It may have paid its joining fee there."""
    joined_before = row.set_up_at is not None and row.joined_on < day_here(row.set_up_at)
    return bool(row.was_imported or joined_before)

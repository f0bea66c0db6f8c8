"""What dues ask of people: to be paid, to be answered, to be sent."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Date, Select, and_, exists, func, literal, or_, select, union_all

from govern.extensions import db
from govern.finance.dues.models import Assessment, OpenItem, Tariff
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.queries.declarations import needs_of_reliefs
from govern.finance.dues.rules import may_manage_dues
from govern.finance.dues.rules.declarations import may_approve_relief
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import live_on
from govern.finance.invoices.rules import DUES
from govern.kernel.actor import Actor, Role
from govern.pending import select_item
from govern.people.members.models import Member
from govern.people.members.queries.membership import belongs_in
from govern.people.members.rules import MemberStatus
from govern.services.cluster.queries import today_here

DECEMBER = 12


def pending_items(actor: Actor) -> Select[Any] | None:
    """What the actor's member has to pay next (title: minor units), for the people who see to paying.

    For who may answer them: what members ask for, and reliefs that wait for a second person. For the secretariat also
    a year that is not billed (kind "year", from December on) and members admitted but never billed ("joiner").
    """
    today = today_here()
    if may_manage_dues(actor):
        years = [today.year, today.year + 1] if today.month == DECEMBER else [today.year]
        parts = [needs_of_reliefs(actor), _joiners(today), *(_year(year) for year in years)]
        return select(union_all(*parts).subquery("dues_needs"))
    if may_approve_relief(actor):
        return needs_of_reliefs(actor)
    if actor.left_id is None and (actor.member_id is None or not actor.has(Role.DUES_CONTACT, Role.DELEGATE)):
        return None
    return _next_payment(today, actor.pays_for)


def _next_payment(today: date, member_id: int | None) -> Select[Any]:
    """Select ``Standing.next_minor`` with its invoice and its day; no row when nothing is to pay."""
    to_pay = (OpenItem.member_id == member_id, open_on(today), OpenItem.to_pay_minor > 0)
    oldest = (
        select(OpenItem.invoice_id, OpenItem.due_on).where(*to_pay).order_by(OpenItem.due_on, OpenItem.instalment_id)
    )
    first = oldest.limit(1).subquery()
    total = select(func.sum(OpenItem.to_pay_minor)).where(
        *to_pay, or_(OpenItem.due_on < today, OpenItem.due_on == first.c.due_on)
    )
    need = select_item("invoice", Invoice.id, total.scalar_subquery(), Invoice.text, due_on=first.c.due_on)
    return need.join_from(first, Invoice, Invoice.id == first.c.invoice_id)


def waiting_for(year: int) -> ColumnElement[bool]:
    """Condition: the member belongs in ``year``, is not spared its dues, and no invoice ever asked it for them."""
    spared = exists().where(Assessment.member_id == Member.id, Assessment.year == year, Assessment.amount_minor == 0)
    # Not correlated: SQLite would walk the invoices of the year once for each member.
    billed = select(Invoice.member_id).where(Invoice.fiscal_year == year, Invoice.kind == DUES).correlate(None)
    return and_(belongs_in(year), ~spared, Member.id.not_in(billed))


def is_unbilled(year: int) -> ColumnElement[bool]:
    """Condition: a tariff asks members for dues in ``year``, and no invoice ever has, cancelled ones included."""
    return and_(exists(Member.id).where(waiting_for(year)), exists().where(Tariff.from_year <= year))


def first_unbilled(today: date) -> int:
    """The year whose invoices come next: this one while members are not billed for it, else the next one."""
    return today.year if db.session.scalar(select(is_unbilled(today.year))) else today.year + 1


def _year(year: int) -> Select[Any]:
    begins = literal(date(year, 1, 1), Date)
    return select_item("year", literal(year), str(year), due_on=begins).where(is_unbilled(year))


def _joiners(today: date) -> Select[Any]:
    billed = exists().where(Invoice.member_id == Member.id, live_on(today))
    return select_item("joiner", Member.id, Member.name, Member.code).where(
        Member.status == MemberStatus.ADMITTED, ~billed
    )

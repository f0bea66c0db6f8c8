"""What dues ask of people: to be paid, to be answered, to be sent."""

from datetime import date
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Date,
    Select,
    String,
    and_,
    cast,
    exists,
    func,
    literal,
    null,
    or_,
    select,
    union_all,
)

from govern.database import Instant
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff
from govern.finance.dues.queries.invoices import asked_on
from govern.finance.dues.queries.requests import needs_of_reliefs
from govern.finance.dues.rules import may_manage_dues
from govern.finance.dues.rules.declarations import may_approve_relief
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import live_on
from govern.finance.invoices.rules import DUES
from govern.kernel.actor import Actor, Role
from govern.people.members.models import Member
from govern.people.members.queries.membership import belongs_in
from govern.people.members.rules import MemberStatus
from govern.services.cluster.queries import today_here

DECEMBER = 12


def pending_items(actor: Actor) -> Select[Any] | None:
    """Open invoices of the actor's member (title: what to pay next, in minor units), for the people who see to paying.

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
    asked = _next_payments(today, Invoice.member_id == actor.pays_for)
    return _need("invoice", Invoice.id, asked.c.minor, Invoice.text, asked.c.due_on).join(
        asked, asked.c.invoice_id == Invoice.id
    )


def _next_payments(today: date, *where: ColumnElement[bool]) -> Any:
    """Subquery: for each open invoice what to pay next, all that is late included, and its first due day."""
    part = asked_on(today, *where)
    first = func.min(part.c.due_on).over(partition_by=part.c.invoice_id).label("first")
    each = select(part.c.invoice_id, part.c.due_on, part.c.open_minor, first).subquery("each_part")
    return (
        select(each.c.invoice_id, func.sum(each.c.open_minor).label("minor"), func.min(each.c.due_on).label("due_on"))
        .where(or_(each.c.due_on == each.c.first, each.c.due_on < today))
        .group_by(each.c.invoice_id)
        .subquery("asked")
    )


def _need(kind: str, key: Any, title: Any, detail: Any, due_on: Any) -> Select[Any]:
    return select(
        cast(literal(kind), String).label("kind"),
        key.label("object_id"),
        cast(title, String).label("title"),
        cast(detail, String).label("detail"),
        cast(null(), Instant).label("due_at"),
        due_on.label("due_on"),
    )


def _billed(*where: ColumnElement[bool]) -> ColumnElement[bool]:
    """Condition: the member has an invoice of this kind."""
    return exists().where(Invoice.member_id == Member.id, *where).correlate(Member)


def waiting_for(year: int) -> ColumnElement[bool]:
    """Condition: the member belongs in ``year``, is not spared its dues, and no invoice ever asked it for them."""
    spared = exists().where(Assessment.member_id == Member.id, Assessment.year == year, Assessment.amount_minor == 0)
    return and_(belongs_in(year), ~spared, ~_billed(Invoice.fiscal_year == year, Invoice.kind == DUES))


def is_unbilled(year: int) -> ColumnElement[bool]:
    """Condition: a tariff asks members for dues in ``year``, and no invoice ever has, cancelled ones included."""
    return and_(exists(Member.id).where(waiting_for(year)), exists().where(Tariff.from_year <= year))


def first_unbilled(today: date) -> int:
    """The year whose invoices come next: this one while members are not billed for it, else the next one."""
    return today.year if db.session.scalar(select(is_unbilled(today.year))) else today.year + 1


def _year(year: int) -> Select[Any]:
    begins = literal(date(year, 1, 1), Date)
    return _need("year", literal(year), literal(str(year)), literal(""), begins).where(is_unbilled(year))


def _joiners(today: date) -> Select[Any]:
    return _need("joiner", Member.id, Member.name, Member.code, cast(null(), Date)).where(
        Member.status == MemberStatus.ADMITTED, ~_billed(live_on(today))
    )

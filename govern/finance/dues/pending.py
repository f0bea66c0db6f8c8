"""To-do items about dues: a payment to make, invoices to send, and figures and requests to answer."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any

from sqlalchemy import Select, exists, func, select

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.finance.dues.models import DuesRequest, UnitDeclaration, YearToCorrect
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.unbilled import DECEMBER, is_unbilled
from govern.finance.dues.queries.unsent import IS_UNDELIVERED, count_undelivered
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.declarations import DeclarationState
from govern.finance.dues.second_person import RELIEF
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import live_on
from govern.finance.invoices.rules.claims import DUES
from govern.kernel.actor import Actor, Role
from govern.kernel.currency import Money
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems, Timing
from govern.people.accounts.queries.validity import has_left
from govern.people.members.models import Member
from govern.people.members.rules.periods import first_year_of
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import day_here, select_set_up_time

PAYMENT = PendingKind(name="invoice", menu_entry="dues", icon="wallet", action=_("How to pay"))
DIRECT_DEBIT = PendingKind(name="collected", menu_entry="dues", icon="wallet", action=_("See the invoice"))
UNBILLED_YEAR = PendingKind(name="year", menu_entry="dues", icon="receipt-text", action=_("View"))
UNSENT = PendingKind(name="unsent_bills", menu_entry="dues", icon="mail", action=_("View"))
DIFFERING = PendingKind(name="differing_bills", menu_entry="dues", icon="receipt-text", action=_("View"))
DECLARED = PendingKind(name="declared_figures", menu_entry="dues", icon="list-checks", action=_("View"))
FIRST_INVOICE = PendingKind(
    name="joiner",
    menu_entry="dues",
    icon="receipt-text",
    action=_("Create invoice"),
    headline_for_many=lambda num: ngettext(
        "%(num)s new member needs a first invoice", "%(num)s new members need a first invoice", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the to-do items about dues: for the office what it must bill, for a member what it must pay."""
    if may_manage_dues(actor):
        yield from _first_invoices(today)
        yield from _unbilled_years(today)
    elif actor.left_id is not None:
        # A member that has left still owes what it owed.
        yield from _next_payment(actor.left_id, today)
    elif actor.member_id is not None and actor.has(Role.DUES_CONTACT, Role.DELEGATE):
        yield from _next_payment(actor.member_id, today)


def _next_payment(member_id: int, today: date) -> Iterator[PendingItem]:
    """Yield the to-do item for a member's next payment, with the same amount as its invoices and mails ask for."""
    payment = ask_account(member_id, today).payment
    if payment is None:
        return
    amount = Money(payment.minor, payment.invoice.currency)
    link = link_to("dues.mine")
    detail = payment.invoice.title
    if payment.debit is not None:
        headline = _("We will collect %(amount)s by direct debit", amount=amount)
        yield PendingItem(DIRECT_DEBIT, headline, link, detail, due_on=payment.due_on)
        return
    pay_by = payment.due_on
    if payment.offer is not None:
        # The discount is already taken off the amount, which is therefore right only until the offer ends.
        pay_by = payment.offer.until_on
    headline = _("Pay %(amount)s", amount=amount)
    yield PendingItem(PAYMENT, headline, link, detail, due_on=pay_by, timing=Timing.PAY_BY)


def _list_requests(_actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the members' requests for relief, which the secretariat turns into proposals or declines."""
    for request in fetch_rows(_select_open_requests(today)):
        headline = _("Concession or write-off for %(name)s", name=request.name)
        yield PendingItem(RELIEF.todo, headline, link_to("dues.reliefs"), detail=request.reason)


_IS_OPEN = DuesRequest.closed_at.is_(None) & DuesRequest.relief_id.is_(None)
MEMBERS_REQUESTS = RareItems(lambda actor: actor.is_staff, exists().where(_IS_OPEN), _list_requests)


@build_once
def _select_open_requests(today: date) -> Select[*tuple[Any, ...]]:
    """Select the members' requests for relief that the secretariat has neither taken up nor declined."""
    return (
        select(Member.name, DuesRequest.reason)
        .join_from(DuesRequest, DuesRequest.member)
        .where(_IS_OPEN)
        # A member asks in order to get its vote back. Once it has left, its request is only on the page of reliefs.
        .where(~has_left(DuesRequest.member_id, today))
        .order_by(DuesRequest.id)
    )


def _first_invoices(today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for each newly admitted member that has no invoice yet."""
    for member in fetch_rows(_select_never_billed(today)):
        yield PendingItem(
            FIRST_INVOICE,
            headline=_("First invoice for %(name)s", name=member.name),
            link=link_to("dues.year", year_id=first_year_of(member.joined_on, today)),
            detail=member.code,
        )


@build_once
def _select_never_billed(today: date) -> Select[*tuple[Any, ...]]:
    """Select the members that are admitted and have no valid invoice, and so cannot pay and become active."""
    has_invoice = exists().where(Invoice.member_id == Member.id, live_on(today))
    return (
        select(Member.name, Member.code, Member.joined_on)
        .where(Member.status == MemberStatus.ADMITTED, ~has_invoice)
        .order_by(Member.id)
    )


def _unbilled_years(today: date) -> Iterator[PendingItem]:
    """Yield a to-do item if members have not been invoiced for this year or, in December, for the next."""
    years = [today.year]
    if today.month == DECEMBER:
        years.append(today.year + 1)
    for year in years:
        [(unbilled, set_up_at, has_bills)] = fetch_rows(_select_is_unbilled(year))
        if unbilled:
            new_year = date(year, 1, 1)
            # Nobody is late for a day that had passed when the cluster was set up, or when a further member joined.
            is_due = set_up_at and day_here(set_up_at) <= new_year and not has_bills
            yield PendingItem(
                UNBILLED_YEAR,
                headline=_("Send the invoices for %(year)s", year=year),
                link=link_to("dues.year", year_id=year),
                due_on=new_year if is_due else None,
            )


@build_once
def _select_is_unbilled(year: int) -> Select[bool, datetime, bool]:
    has_bills = exists().where(Invoice.fiscal_year == year, Invoice.kind == DUES)
    return select(is_unbilled(year), select_set_up_time().scalar_subquery(), has_bills)


def _list_unsent(_actor: Actor, today: date) -> Iterator[PendingItem]:
    if count := count_undelivered(today):
        headline = ngettext("%(num)s invoice has not been sent", "%(num)s invoices have not been sent", count)
        yield PendingItem(UNSENT, headline, link_to("dues.unsent"))


def _list_years_to_correct(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for year in db.session.scalars(select(YearToCorrect.year).order_by(YearToCorrect.year)):
        headline = _("Invoices for %(year)s differ from the fee scale", year=year)
        yield PendingItem(DIFFERING, headline, link_to("dues.differences", year_id=year))


_IS_DECLARED = UnitDeclaration.state == DeclarationState.DECLARED


def _list_declared(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    if count := db.session.scalar(select(func.count()).where(_IS_DECLARED)):
        headline = ngettext(
            "Check %(num)s declaration of billing units", "Check %(num)s declarations of billing units", count
        )
        yield PendingItem(DECLARED, headline, link_to("dues.units"))


DECLARED_FIGURES = RareItems(may_manage_dues, exists().where(_IS_DECLARED), _list_declared)
UNSENT_BILLS = RareItems(may_manage_dues, exists().where(IS_UNDELIVERED), _list_unsent)
DIFFERING_BILLS = RareItems(may_manage_dues, select(YearToCorrect).exists(), _list_years_to_correct)

"""To-do items about dues: a payment to make, invoices to send, and requests for relief to answer."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any

from sqlalchemy import Executable, Select, bindparam, exists, false, select, true, union_all

from govern.database.statements import build_once, fetch_rows
from govern.finance.dues.models import DuesRequest, Relief
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.unbilled import DECEMBER, is_unbilled
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.rules.declarations import may_approve_relief
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import live_on
from govern.kernel.actor import Actor, Role
from govern.kernel.currency import Money
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, Timing
from govern.people.accounts.queries.validity import has_left
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import day_here, select_set_up_time

PAYMENT = PendingKind(name="invoice", menu_entry="dues", icon="wallet", action=_("See how to pay"))
DIRECT_DEBIT = PendingKind(name="collected", menu_entry="dues", icon="wallet", action=_("See the invoice"))
UNBILLED_YEAR = PendingKind(name="year", menu_entry="dues", icon="receipt-text", action=_("View them"))
FIRST_INVOICE = PendingKind(
    name="joiner",
    menu_entry="dues",
    icon="receipt-text",
    action=_("Create invoice"),
    headline_for_many=lambda num: ngettext(
        "%(num)s new member needs a first invoice", "%(num)s new members need a first invoice", num
    ),
)
RELIEF = PendingKind(
    name="relief",
    menu_entry="dues",
    icon="handshake",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext(
        "%(num)s relief or write-off to decide on", "%(num)s reliefs or write-offs to decide on", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the to-do items about dues: for the office what it must answer or bill, for a member what it must pay."""
    if may_manage_dues(actor):
        yield from _reliefs(actor, today)
        yield from _first_invoices(today)
        yield from _unbilled_years(today)
    elif may_approve_relief(actor):
        yield from _reliefs(actor, today)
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


def _reliefs(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for each relief or write-off that waits for the actor's answer."""
    for relief in fetch_rows(_select_to_answer(today, is_staff=actor.is_staff), user_id=actor.user_id):
        yield PendingItem(
            RELIEF,
            headline=_("Relief or write-off for %(name)s", name=relief.name),
            link=link_to("dues.reliefs"),
            detail=relief.reason,
        )


@build_once
def _select_to_answer(today: date, *, is_staff: bool) -> Executable:
    """Select the proposed reliefs and, for the secretariat, the members' requests after them."""
    if not is_staff:
        return _select_proposed_reliefs().order_by(Relief.id)
    # A member's request first goes to the secretariat, which turns it into a proposal or declines it.
    return union_all(_select_proposed_reliefs(), _select_open_requests(today)).order_by("is_request", "id")


def _select_proposed_reliefs() -> Select[*tuple[Any, ...]]:
    """Select the reliefs that wait for a second person's approval, and that the user (``user_id``) could give."""
    # It takes two people, so whoever proposed a relief is not asked to approve it.
    proposed_by_another = Relief.proposed_by_id != bindparam("user_id")
    return (
        select(Member.name, Relief.reason, Relief.id.label("id"), false().label("is_request"))
        .join_from(Relief, Relief.member)
        .where(Relief.approved_at.is_(None), Relief.refused_at.is_(None), proposed_by_another)
    )


def _select_open_requests(today: date) -> Select[*tuple[Any, ...]]:
    """Select the members' requests for relief that the secretariat has neither taken up nor declined."""
    return (
        select(Member.name, DuesRequest.reason, DuesRequest.id, true())
        .join_from(DuesRequest, DuesRequest.member)
        .where(DuesRequest.closed_at.is_(None), DuesRequest.relief_id.is_(None))
        # A member asks in order to get its vote back. Once it has left, its request is only on the page of reliefs.
        .where(~has_left(DuesRequest.member_id, today))
    )


def _first_invoices(today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for each newly admitted member that has no invoice yet."""
    for member in fetch_rows(_select_never_billed(today)):
        yield PendingItem(
            FIRST_INVOICE,
            headline=_("First invoice for %(name)s", name=member.name),
            link=link_to("dues.joiner", member_id=member.id),
            detail=member.code,
        )


@build_once
def _select_never_billed(today: date) -> Select[*tuple[Any, ...]]:
    """Select the members that are admitted and have no valid invoice, and so cannot pay and become active."""
    has_invoice = exists().where(Invoice.member_id == Member.id, live_on(today))
    return (
        select(Member.id, Member.name, Member.code)
        .where(Member.status == MemberStatus.ADMITTED, ~has_invoice)
        .order_by(Member.id)
    )


def _unbilled_years(today: date) -> Iterator[PendingItem]:
    """Yield a to-do item if members have not been invoiced for this year or, in December, for the next."""
    years = [today.year]
    if today.month == DECEMBER:
        years.append(today.year + 1)
    for year in years:
        [(unbilled, set_up_at)] = fetch_rows(_select_is_unbilled(year))
        if unbilled:
            new_year = date(year, 1, 1)
            yield PendingItem(
                UNBILLED_YEAR,
                headline=_("Send the invoices for %(year)s", year=year),
                link=link_to("dues.year", year_id=year),
                # Nobody is late for a day that had passed when the cluster was set up.
                due_on=new_year if set_up_at and day_here(set_up_at) <= new_year else None,
            )


@build_once
def _select_is_unbilled(year: int) -> Select[bool, datetime]:
    return select(is_unbilled(year), select_set_up_time().scalar_subquery())

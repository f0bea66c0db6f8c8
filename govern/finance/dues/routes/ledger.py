"""The dues ledger of the secretariat, and the page on which a member sees what it owes and why."""

from datetime import date
from typing import Any

from flask import request
from werkzeug.wrappers import Response

from govern.finance.dues import rules, signals
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.early import find_offer
from govern.finance.dues.queries.invoices import InvoiceFilter, InvoiceRow, list_invoices, list_payments
from govern.finance.dues.queries.overview import open_figures, year_figures
from govern.finance.dues.queries.tariffs import find_share
from govern.finance.dues.queries.years import list_fiscal_years
from govern.finance.dues.routes import bp
from govern.finance.dues.rules.declarations import may_declare_units
from govern.finance.dues.rules.standing import Standing
from govern.finance.invoices.handlers import payment_code
from govern.finance.invoices.queries.billing import sender_on
from govern.finance.invoices.rules import lines_of, payment_address, reference_of
from govern.people.members.queries.register import get_card, list_categories
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE, cut, read_cursor


def chosen_filter(usual: InvoiceFilter) -> InvoiceFilter:
    """What the address asks for; ``usual``: what a bare one asks for."""
    if not request.args:
        return usual
    wanted = request.args.get("year", "")
    return InvoiceFilter(
        view=request.args.get("show", ""),
        year=int(wanted) if wanted.isascii() and wanted.isdigit() else None,
        text=request.args.get("q", "").strip(),
        category=request.args.get("category", ""),
    )


@bp.get("/")
@allow(rules.may_read_ledger)
def index() -> Response:
    """What is open, the oldest due day first, or the invoices of a year, with the figures."""
    today, chosen = today_here(), chosen_filter(InvoiceFilter("open"))
    side = "after" if "after" in request.args else "before"
    cursor = read_cursor(side, int, date.fromisoformat, between="_")
    backwards = side == "after" and cursor is not None
    rows = list_invoices(actor(), chosen, on=today, cursor=cursor, backwards=backwards, limit=PAGE_SIZE + 1)
    return page(
        "dues/index.html",
        fragment="list",
        found=cut(rows, backwards=backwards, key="cursor"),
        chosen=chosen,
        today=today,
        figures=open_figures(today),
        of_year=year_figures(chosen.year, today) if chosen.year else None,
        years=list_fiscal_years(),
        categories=list_categories(),
        more=[link for link in signals.dues_links.send() if link],
        currency=get_cluster().currency,
        keeps=rules.may_manage_dues(actor()),
    )


def next_payment(standing: Standing, invoices: list[InvoiceRow], today: date) -> dict[str, Any] | None:
    """What to pay next, to which account, with which reference, and the code a bank's app reads; None: nothing."""
    first = next((row for row in invoices if row.id == standing.next_invoice_id), None)
    if first is None:
        return None
    minor, sender, reference = standing.next_minor, sender_on(today), reference_of(first.number)
    offer = None if standing.overdue_minor or first.to_pay_minor < first.open_minor else find_offer(first.id, today)
    if offer is not None and offer[1] < first.open_minor:
        minor = first.open_minor - offer[1]
    asked = (sender, reference, minor, first.currency)
    return {
        "invoice": first,
        "minor": minor,
        "sender": sender,
        "reference": reference,
        "code": payment_code(*asked),
        "link": payment_address(*asked),
        "offer": offer,
    }


@bp.get("/mine")
@allow(rules.may_read_own_dues)
def mine() -> Response:
    """What our organisation owes and why, its invoices, its payments, its standing and the way out."""
    today, member_id = today_here(), actor().pays_for or 0
    share, standing = find_share(member_id, today.year), standing_of(member_id, today)
    invoices = list_invoices(actor(), InvoiceFilter(member_id=member_id), on=today)
    return page(
        "dues/mine.html",
        card=get_card(member_id),
        today=today,
        standing=standing,
        invoices=invoices,
        payment=next_payment(standing, invoices, today),
        payments=list_payments(actor(), member_id),
        share=share,
        lines=lines_of(share.assessment.computation) if share else [],
        currency=get_cluster().currency,
        declares=may_declare_units(actor()),
        left=actor().left_id is not None,
    )

"""The pages on which periods are closed and reopened."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response
from wtforms import Form

from govern.finance.ledger.actions.grants import book_deferrals
from govern.finance.ledger.actions.periods import ask_reopening, close_period, keep_closed, reopen_period
from govern.finance.ledger.forms.books import AskForm, CloseForm, balances_form
from govern.finance.ledger.models import Closing
from govern.finance.ledger.queries.grants import check_grants
from govern.finance.ledger.queries.periods import (
    begin_of_open,
    closed_through,
    closing_points,
    compare_balances,
    get_closing,
    list_closings,
    list_uncompared,
)
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.routes.spans import day_of, name_of_period
from govern.finance.ledger.rules.access import may_manage_books, may_read_books
from govern.finance.ledger.rules.grants import Deferral
from govern.finance.ledger.rules.periods import ClosingPoint, check_closing, last_end, list_year_ends
from govern.finance.ledger.second_person import describe_reopening
from govern.kernel.errors import InputError
from govern.second_person import describe_ending
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.web.access import actor, allow
from govern.web.amounts import balance_typed
from govern.web.forms import accepted, attempt, date_value, flash_message, run_and_flash, text_value
from govern.web.pages import page


class Checklist(NamedTuple):
    """The points before a closing, the fields for real balances that no statement gives, and the entries on offer."""

    points: Sequence[ClosingPoint]
    balances: Form
    deferrals: Sequence[Deferral] = ()
    ticked: Sequence[Deferral] = ()


def _build_checklist(begin: date, last_on: date | None, ticks: Sequence[str] | None) -> Checklist:
    """Return the checklist from the first open day, with a point for each real balance that was typed.

    ``ticks``: the keys of the entries for unspent grants that are ticked; None for all.
    """
    if last_on is None:
        return Checklist([], Form())
    points = closing_points(last_on)
    accounts = list_uncompared(points)
    balances = balances_form(accounts, request.form)
    currency = get_cluster().currency
    real = {}
    for account, field in zip(accounts, balances, strict=True):
        if typed := text_value(field):
            try:
                real[account] = balance_typed(typed, currency)
            except InputError as wrong:
                field.errors = list(wrong.faults)
    given = {account.code for account in real}
    points = [point for point in points if point.lacking_account not in given]
    points += compare_balances(real, last_on, currency)
    deferrals, points_of_grants = check_grants(list_year_ends(begin, min(last_on, today_here())), ticks)
    ticked = [deferral for deferral in deferrals if ticks is None or deferral.key in ticks]
    return Checklist([*points, *points_of_grants], balances, deferrals, ticked)


def _closings_page(form: CloseForm, checklist: Checklist) -> Response:
    """Show the closed periods of the books, and the checklist for closing up to the day in the ``form``."""
    last_on = form.last_on.data
    closings = list_closings()
    through = max((closing.last_on for closing in closings if closing.reopened_at is None), default=None)
    return page(
        "ledger/closings.html",
        form=form,
        last_on=last_on,
        name=name_of_period(last_on, through) if last_on else "",
        points=checklist.points,
        balances=checklist.balances,
        deferrals=checklist.deferrals,
        ticked=checklist.ticked,
        currency=get_cluster().currency,
        closings=closings,
        through=through,
        manages=may_manage_books(actor()),
        reopenings={closing.id: describe_reopening(closing) for closing in closings if closing.asked_at},
    )


@bp.get("/closings")
@allow(may_read_books)
def closings() -> Response:
    """Closed periods, and what stands before closing the next: up to the day the address names, or the last end."""
    today = today_here()
    begin = begin_of_open() or today
    last_on = day_of("last_on", last_end(today, begin))
    # Those who only read have no boxes to tick, so the checklist tells them what is unspent.
    ticks = None if may_manage_books(actor()) else ()
    return _closings_page(CloseForm(formdata=None, last_on=last_on), _build_checklist(begin, last_on, ticks))


@bp.post("/closings")
@allow(may_manage_books)
def close() -> Response:
    """Close the period up to the day typed; where something does not agree there, show it and ask once more."""
    form = CloseForm()
    checklist = _build_checklist(begin_of_open() or today_here(), form.last_on.data, request.form.getlist("grant"))
    if form.validate_on_submit() and (closing := attempt(form, lambda: _close(form, checklist))):
        # When a whole year is closed, the message links to its accounts as a PDF.
        ended = closing.last_on if closing.last_on == date(closing.last_on.year, 12, 31) else None
        paper = url_for("overview.accounts_pdf", year_id=ended.year) if ended else None
        message = _("%(name)s has been closed.", name=closing.name)
        flash_message(message, href=paper, href_text=_("Printable annual accounts"))
        return redirect(url_for("ledger.closings"), code=303)
    return _closings_page(form, checklist)


def _close(form: CloseForm, checklist: Checklist) -> Closing:
    """Close the books up to the day in the validated form, and return the closing."""
    last_on = date_value(form.last_on)
    through = closed_through()
    today = today_here()
    points = checklist.points
    if faults := [fault for field in checklist.balances for fault in field.errors]:
        raise InputError(faults)
    # What forbids the closing is refused first. Lesser failures of the checklist only ask for a second press.
    check_closing(points, last_on, today, through)
    form.ask_once(points)
    book_deferrals(actor(), checklist.ticked)
    # The name is stored, so it is in the cluster's language.
    with translated_for():
        name = name_of_period(last_on, through)
    remarks = text_value(form.remarks)
    return close_period(actor(), name=name, last_on=last_on, today=today, points=points, remarks=remarks)


@bp.get("/closings/<int:closing_id>/reopen")
@allow(may_manage_books, closing=get_closing)
def ask_reopen(closing: Closing) -> Response:
    return page("ledger/reopen.html", form=AskForm(formdata=None), closing=closing)


@bp.post("/closings/<int:closing_id>/ask")
@allow(may_manage_books, closing=get_closing)
def ask_reopen_create(closing: Closing) -> Response:
    """Ask, with a reason, for a closed period to be reopened. It stays closed until another person does that."""
    form = AskForm()
    if form.validate_on_submit() and accepted(
        form, lambda: ask_reopening(actor(), closing, reason=text_value(form.reason))
    ):
        flash_message(_("A second person must now approve this."), kind="info")
        return redirect(url_for("ledger.closings"), code=303)
    return page("ledger/reopen.html", form=form, closing=closing)


@bp.post("/closings/<int:closing_id>/reopen")
@allow(may_manage_books, closing=get_closing)
def reopen(closing: Closing) -> Response:
    run_and_flash(
        lambda: reopen_period(actor(), closing), _("%(name)s has been reopened.", name=closing.name), kind="warn"
    )
    return redirect(url_for("ledger.closings"), code=303)


@bp.post("/closings/<int:closing_id>/keep")
@allow(may_manage_books, closing=get_closing)
def refuse_reopening(closing: Closing) -> Response:
    run_and_flash(lambda: keep_closed(actor(), closing), describe_ending(actor(), closing.asked_by_id))
    return redirect(url_for("ledger.closings"), code=303)

"""Periods: the checklist, closing, and reopening by two persons."""

from datetime import date

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger import actions, rules
from govern.finance.ledger.forms import AskForm, CloseForm
from govern.finance.ledger.models import Closing
from govern.finance.ledger.queries.closing import (
    begin_of_open,
    closed_through,
    closing_points,
    get_closing,
    list_closings,
)
from govern.finance.ledger.routes import bp
from govern.finance.ledger.routes.reports import day_of
from govern.finance.ledger.routes.words import name_of_period
from govern.services.cluster.queries import today_here, translated_for
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, date_value, flash_message, run_and_flash, text_value
from govern.web.pages import page


def _page(form: CloseForm) -> Response:
    last_on, closings = form.last_on.data, list_closings()
    through = max((one.last_on for one in closings if one.reopened_at is None), default=None)
    return page(
        "ledger/closings.html",
        form=form,
        last_on=last_on,
        name=name_of_period(last_on, through) if last_on else "",
        points=closing_points(last_on) if last_on else [],
        closings=closings,
        through=through,
        keeps=rules.may_manage_books(actor()),
        me=actor().user_id,
    )


@bp.get("/closings")
@allow(rules.may_read_books)
def closings() -> Response:
    """Closed periods, and what stands before closing the next: up to the day the address names, or the last end."""
    form, today = CloseForm(formdata=None), today_here()
    form.last_on.data = day_of("last_on", rules.last_end(today, begin_of_open() or today))
    return _page(form)


@bp.post("/closings")
@allow(rules.may_manage_books)
def close() -> Response:
    """Close the period up to the day typed; where something does not agree there, show it and ask once more."""
    form = CloseForm()
    if form.validate_on_submit() and (made := attempt(form, lambda: _close(form))):
        ended = made.last_on if made.last_on == date(made.last_on.year, 12, 31) else None
        paper = url_for("overview.accounts_pdf", year_id=ended.year) if ended else None
        told = _("%(name)s is closed.", name=made.name)
        flash_message(told, href=paper, href_text=_("The year on paper"))
        return redirect(url_for("ledger.closings"), code=303)
    return _page(form)


def _close(form: CloseForm) -> Closing:
    last_on, through, today = date_value(form.last_on), closed_through(), today_here()
    points = closing_points(last_on)
    rules.check_closing(points, last_on, today, through)
    form.ask_once(points)
    with translated_for():
        name = name_of_period(last_on, through)
    remarks = text_value(form.remarks)
    return actions.close_period(actor(), name=name, last_on=last_on, today=today, points=points, remarks=remarks)


@bp.get("/closings/<int:closing_id>/reopen")
@allow(rules.may_manage_books, closing=get_closing)
def ask_reopen(closing: Closing) -> Response:
    return page("ledger/reopen.html", form=AskForm(formdata=None), closing=closing)


@bp.post("/closings/<int:closing_id>/ask")
@allow(rules.may_manage_books, closing=get_closing)
def ask_reopen_create(closing: Closing) -> Response:
    """Ask for it; it stays closed until another person reopens it."""
    form, key = AskForm(), closing.id
    if form.validate_on_submit() and accepted(
        form, lambda: actions.ask_reopening(actor(), closing, reason=text_value(form.reason))
    ):
        flash_message(_("Another person has to reopen it now."), kind="info")
        return redirect(url_for("ledger.closings"), code=303)
    return page("ledger/reopen.html", form=form, closing=get_closing(key))


@bp.post("/closings/<int:closing_id>/reopen")
@allow(rules.may_manage_books, closing=get_closing)
def reopen(closing: Closing) -> Response:
    run_and_flash(
        lambda: actions.reopen_period(actor(), closing), _("%(name)s is open again.", name=closing.name), kind="warn"
    )
    return redirect(url_for("ledger.closings"), code=303)

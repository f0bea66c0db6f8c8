"""The pages of batches: preparing, sending, withdrawing and booking one."""

from collections.abc import Callable
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.direct_debits.actions import batches, outcomes
from govern.finance.direct_debits.actions.batches import check_current, prepare_batch
from govern.finance.direct_debits.forms import BatchForm, DayForm
from govern.finance.direct_debits.models import DebitBatch
from govern.finance.direct_debits.queries.batches import (
    batch_topic,
    for_one_file,
    get_batch,
    list_batches,
    list_changed,
    list_collectable,
    list_debits,
    list_due_days,
)
from govern.finance.direct_debits.queries.mandates import is_possible
from govern.finance.direct_debits.queries.payment_method import find_failures
from govern.finance.direct_debits.routes.blueprint import bp
from govern.finance.direct_debits.rules.batches import hand_in_days, propose_collection_day
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.services.cluster.queries import get_cluster, today_here, uses
from govern.services.cluster.rules.settings import Extra
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.services.notifications.queries import list_untold
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, date_value, flash_message, submitted
from govern.web.pages import page


def link() -> dict[str, str] | None:
    """Return the way here from the dues ledger, where direct debit is used and can work."""
    if not (is_possible() and uses(Extra.DIRECT_DEBITS)):
        return None
    return {"label": _("Direct debits"), "href": url_for("direct_debits.debits"), "icon": "stamp"}


@bp.get("/debits")
@allow(may_read_ledger)
def debits() -> Response:
    return page("direct_debits/debits.html", rows=list_batches(), manages=may_manage_dues(actor()))


@bp.route("/debits/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_batch() -> Response:
    """Show what would be collected with the values in the address, and prepare the batch when the form is sent."""
    if "preview" in request.form:
        values: dict[str, Any] = {name: request.form.get(name, "") for name in ("scheme", "collect_on", "version")}
        return redirect(url_for("direct_debits.new_batch", **values), code=303)
    if request.method == "POST":
        form = BatchForm()
    else:
        form = _form_from_address()
    if form.validate_on_submit() and (batch := attempt(form, lambda: _prepare(form))):
        flash_message(_("Batch %(message)s is ready. Members will get an email.", message=batch.message))
        return redirect(url_for("direct_debits.batch", batch_id=batch.id), code=303)
    # The preview is also drawn beside a form with errors, so it needs values that work.
    scheme = Scheme.CORE
    if form.scheme.data in {known.value for known in Scheme} and form.collect_on.data is not None:
        scheme = Scheme(form.scheme.data)
    due = list_collectable(scheme, form.collect_on.data or today_here(), today_here())
    in_file = for_one_file(due)
    acceptable = [item for item in due if not item.refused]
    # One line a member, however many of its instalments are due.
    refused = {item.member.id: item for item in due if item.refused}
    return page(
        "direct_debits/new_batch.html",
        form=form,
        found=in_file,
        failures=find_failures(),
        later=len(acceptable) - len(in_file),
        refused=refused.values(),
        currency=get_cluster().currency,
    )


def _form_from_address() -> BatchForm:
    """Return the form with the values in the address, and defaults for those that are missing."""
    form = BatchForm(formdata=request.args, meta={"csrf": False})
    form.scheme.data = form.scheme.data or Scheme.CORE.value
    if form.collect_on.data is None:
        scheme = Scheme.B2B if form.scheme.data == Scheme.B2B else Scheme.CORE
        form.collect_on.data = propose_collection_day(list_due_days(scheme, today_here()), today_here())
    form.version.data = form.version.data or form.version.default
    return form


def _prepare(form: BatchForm) -> DebitBatch:
    scheme = Scheme(form.scheme.data)
    day = date_value(form.collect_on)
    return prepare_batch(actor(), scheme=scheme, collect_on=day, version=form.version.data)


@bp.get("/debits/<int:batch_id>")
@allow(may_read_ledger, batch=get_batch)
def batch(batch: DebitBatch) -> Response:
    day = today_here()
    if batch.sent_on is not None:
        # The money came on the day of collection, however late somebody books it.
        day = min(day, batch.collect_on)
    return _batch_page(batch, DayForm(formdata=None, on=day))


def _batch_page(batch: DebitBatch, form: DayForm) -> Response:
    is_to_come = batch.withdrawn_on is None and today_here() <= batch.collect_on
    return page(
        "direct_debits/batch.html",
        untold=list_untold(batch_topic(batch.id)) if is_to_come else [],
        form=form,
        batch=batch,
        hand_in=hand_in_days(batch.collect_on),
        rows=list_debits(batch),
        changed=list_changed(batch, today_here()),
        today=today_here(),
        manages=may_manage_dues(actor()),
    )


@bp.get("/debits/<int:batch_id>/file")
@allow(may_manage_dues, batch=get_batch)
def batch_file(batch: DebitBatch) -> Response:
    check_current(batch)
    return send_file(get_file(batch.file_id))


def _change_state(batch: DebitBatch, act: Callable[..., None], done: str) -> Response:
    """Run an action on a batch with the day that was typed, and show the batch again."""
    form = DayForm()
    if submitted(form, lambda: act(actor(), batch, on=date_value(form.on)), done):
        return redirect(url_for("direct_debits.batch", batch_id=batch.id), code=303)
    return _batch_page(batch, form)


@bp.post("/debits/<int:batch_id>/send")
@allow(may_manage_dues, batch=get_batch)
def send_batch(batch: DebitBatch) -> Response:
    return _change_state(batch, batches.send_batch, _("Marked as sent."))


@bp.post("/debits/<int:batch_id>/withdraw")
@allow(may_manage_dues, batch=get_batch)
def withdraw_batch(batch: DebitBatch) -> Response:
    return _change_state(
        batch,
        batches.withdraw_batch,
        _("The batch has been withdrawn. You can collect its instalments in another batch."),
    )


@bp.post("/debits/<int:batch_id>/remake")
@allow(may_manage_dues, batch=get_batch)
def remake_batch(batch: DebitBatch) -> Response:
    """Replace a batch that is out of date, and go to the new one if anything is left to collect."""
    form = PlainForm()
    new = None
    if form.validate_on_submit():
        new = attempt(form, lambda: batches.remake_batch(actor(), batch))
    if new is not None:
        flash_message(_("Batch %(message)s is ready. Members will get an email.", message=new.message))
        return redirect(url_for("direct_debits.batch", batch_id=new.id), code=303)
    if form.form_errors:
        flash_message(form.form_errors[0], kind="warn")
    else:
        flash_message(_("There is nothing left to collect. The batch has been withdrawn."), kind="warn")
    return redirect(url_for("direct_debits.batch", batch_id=batch.id), code=303)


@bp.post("/debits/<int:batch_id>/book")
@allow(may_manage_dues, batch=get_batch)
def book_batch(batch: DebitBatch) -> Response:
    """Book a batch by hand, where its credit is not matched from a statement."""
    done = _("Every debit has been recorded as a payment.")
    if any(debit.ended_on for debit in list_debits(batch)):
        done = _("The debits have been recorded as payments, except those that the bank refused or returned.")
    return _change_state(batch, outcomes.book_batch, done)

"""The pages of what departments promised."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger.actions import promises as actions
from govern.finance.ledger.actions import promises as promises_actions
from govern.finance.ledger.actions.chart import open_grant_fund
from govern.finance.ledger.actions.promises import note_delivery, record_promise
from govern.finance.ledger.forms.books import DeliveryForm, EditPromiseForm, PromiseForm
from govern.finance.ledger.models import Promise
from govern.finance.ledger.queries.chart import list_funds
from govern.finance.ledger.queries.promises import get_promise, list_promises
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.rules.access import may_manage_books, may_read_promises
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.forms import date_value, editing, prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page


def _promises_page(form: PromiseForm) -> Response:
    """Show what departments have promised and paid, and for those who keep the books the ``form`` to add a promise."""
    manages = may_manage_books(actor())
    if manages:
        form.offer(list_payers(), list_funds(usable=True))
    return page(
        "ledger/promises.html",
        form=form,
        rows=list_promises(actor(), today_here()),
        currency=get_cluster().currency,
        manages=manages,
        own=actor().department_id is not None,
    )


@bp.get("/promises")
@allow(may_read_promises)
def promises() -> Response:
    return _promises_page(PromiseForm(formdata=None))


@bp.post("/promises")
@allow(may_manage_books)
def create_promise() -> Response:
    form = PromiseForm()
    if submitted(
        form, lambda: _record(form), _("The grant has been recorded. The board and the department can see it.")
    ):
        return redirect(url_for("ledger.promises"), code=303)
    return _promises_page(form)


def _record(form: PromiseForm) -> list[Promise]:
    """Record a department's promise from the validated form, one row for each instalment."""
    department_id = int(form.department.data)
    return record_promise(
        actor(),
        department_id=department_id,
        fund=text_value(form.fund) or open_grant_fund(actor(), department_id),
        what=text_value(form.what),
        document=text_value(form.document),
        parts=form.read_parts(get_cluster().currency),
    )


@bp.route("/promises/<int:promise_id>/deliver", methods=["GET", "POST"])
@allow(may_manage_books, promise=get_promise)
def deliver(promise: Promise) -> Response:
    """Mark a department's promised help in kind as received, with the document that shows it."""
    form = prefilled(DeliveryForm, on=today_here())

    def act() -> None:
        note_delivery(actor(), promise, on=date_value(form.on), proof=text_value(form.reason), today=today_here())

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("ledger.promises"), code=303)
    return page("ledger/deliver.html", form=form, promise=promise)


@bp.post("/promises/<int:promise_id>/undo")
@allow(may_manage_books, promise=get_promise)
def undo_delivery(promise: Promise) -> Response:
    run_and_flash(lambda: promises_actions.undo_delivery(actor(), promise), _("Saved."))
    return redirect(url_for("ledger.promises"), code=303)


@bp.route("/promises/<int:promise_id>/edit", methods=["GET", "POST"])
@allow(may_manage_books, promise=get_promise)
def edit_promise(promise: Promise) -> Response:
    form = editing(EditPromiseForm, obj=promise)
    back = url_for(".promises")
    if submitted(form, lambda: actions.change_promise(actor(), promise, **form.values()), _("Saved.")):
        return redirect(back, code=303)
    delete_href = url_for(".delete_promise", promise_id=promise.id)
    return page("layouts/edit.html", form=form, name=promise.what, back=back, delete_href=delete_href)


@bp.route("/promises/<int:promise_id>/delete", methods=["GET", "POST"])
@allow(may_manage_books, promise=get_promise)
def delete_promise(promise: Promise) -> Response:
    return deletion_page(
        actions.deletion_of_promise(promise),
        lambda: actions.delete_promise(actor(), promise),
        back=url_for(".promises"),
        ways_on=[(_("Edit"), url_for(".edit_promise", promise_id=promise.id))],
    )

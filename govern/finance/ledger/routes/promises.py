"""What departments promised to give, beside what came: for the board, the liaisons and who keeps the books."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.ledger import actions, rules
from govern.finance.ledger.actions import note_delivery, record_promise
from govern.finance.ledger.forms import PromiseForm, ReasonForm
from govern.finance.ledger.models import Promise
from govern.finance.ledger.queries.balances import list_funds
from govern.finance.ledger.queries.promises import get_promise, list_promises
from govern.finance.ledger.routes import bp
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page


def _page(form: PromiseForm) -> Response:
    keeps = rules.may_manage_books(actor())
    if keeps:
        form.offer(list_payers(), list_funds(usable=True))
    return page(
        "ledger/promises.html",
        form=form,
        rows=list_promises(actor(), today_here()),
        today=today_here(),
        currency=get_cluster().currency,
        keeps=keeps,
        own=actor().department_id is not None,
    )


@bp.get("/promises")
@allow(rules.may_read_promises)
def promises() -> Response:
    return _page(PromiseForm(formdata=None))


@bp.post("/promises")
@allow(rules.may_manage_books)
def create_promise() -> Response:
    form = PromiseForm()
    if form.validate_on_submit() and attempt(form, lambda: _record(form)):
        flash_message(_("The promise is recorded. The board and the department see it."))
        return redirect(url_for("ledger.promises"), code=303)
    return _page(form)


def _record(form: PromiseForm) -> list[Promise]:
    return record_promise(
        actor(),
        department_id=int(form.department.data),
        fund=text_value(form.fund),
        what=text_value(form.what),
        document=text_value(form.document),
        parts=form.read_parts(get_cluster().currency),
    )


@bp.route("/promises/<int:promise_id>/deliver", methods=["GET", "POST"])
@allow(rules.may_manage_books, promise=get_promise)
def deliver(promise: Promise) -> Response:
    form = prefilled(ReasonForm, on=today_here())
    if submitted(
        form,
        lambda: note_delivery(
            actor(), promise, on=date_value(form.on), proof=text_value(form.reason), today=today_here()
        ),
        _("Saved."),
    ):
        return redirect(url_for("ledger.promises"), code=303)
    return page("ledger/deliver.html", form=form, promise=promise)


@bp.post("/promises/<int:promise_id>/undo")
@allow(rules.may_manage_books, promise=get_promise)
def undo_delivery(promise: Promise) -> Response:
    run_and_flash(lambda: actions.undo_delivery(actor(), promise), _("Saved."))
    return redirect(url_for("ledger.promises"), code=303)

"""Direct debit: mandates, batches for the bank, what came back."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.direct_debits import actions, queries
from govern.finance.direct_debits.forms import BatchForm, DayForm, MandateForm, RefusalForm, ReturnForm
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.rules import MANDATE, NOTICE, Scheme, hand_in_days
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.rules import may_manage_dues, may_read_ledger
from govern.finance.invoices.queries.payers import get_payer
from govern.finance.ledger.forms import ReasonForm
from govern.people.members.queries.register import get_card, list_names
from govern.services.cluster.queries import get_cluster, today_here, uses
from govern.services.cluster.rules import Extra
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, accepted, attempt, date_value, flash_message, prefilled, submitted, text_value
from govern.web.pages import page

bp = Blueprint("direct_debits", __name__, url_prefix="/dues")


def link() -> dict[str, str] | None:
    """Return the way here from the dues ledger, where direct debit is used and can work."""
    if not (queries.is_possible() and uses(Extra.DIRECT_DEBITS)):
        return None
    return {"label": _("Direct debits"), "href": url_for("direct_debits.debits"), "icon": "stamp"}


@bp.get("/mandates")
@allow(may_read_ledger)
def mandates() -> Response:
    rows, manages = queries.list_mandates(today_here()), may_manage_dues(actor())
    return page("direct_debits/mandates.html", rows=rows, manages=manages, taken=MANDATE.fullmatch)


@bp.route("/mandates/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_mandate() -> Response:
    form = prefilled(MandateForm, member=request.args.get("member", ""))

    def act() -> Mandate:
        return actions.add_mandate(
            actor(),
            get_payer(text_value(form.member)),
            scheme=Scheme(form.scheme.data),
            iban=text_value(form.iban),
            bic=text_value(form.bic),
            holder=text_value(form.holder),
            signed_on=date_value(form.signed_on),
            reference=text_value(form.reference),
            one_off=bool(form.one_off.data),
        )

    if form.validate_on_submit() and (made := attempt(form, act)):
        flash_message(_("Mandate %(reference)s is recorded.", reference=made.reference))
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/new_mandate.html", form=form, members=list_names())


@bp.route("/mandates/<int:mandate_id>/end", methods=["GET", "POST"])
@allow(may_manage_dues, mandate=queries.get_mandate)
def end_mandate(mandate: Mandate) -> Response:
    form = prefilled(ReasonForm, on=today_here())
    if submitted(
        form,
        lambda: actions.end_mandate(actor(), mandate, on=date_value(form.on), reason=text_value(form.reason)),
        _("Direct debit mandate ended"),
    ):
        return redirect(url_for("direct_debits.mandates"), code=303)
    return page("direct_debits/end_mandate.html", form=form, mandate=mandate, card=get_card(mandate.member_id))


@bp.post("/mandates/<int:mandate_id>/reference")
@allow(may_manage_dues, mandate=queries.get_mandate)
def renew_reference(mandate: Mandate) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: actions.renew_reference(actor(), mandate)):
        flash_message(_("The new reference of the mandate is %(text)s.", text=mandate.reference))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("direct_debits.mandates"), code=303)


@bp.get("/debits")
@allow(may_read_ledger)
def debits() -> Response:
    return page("direct_debits/debits.html", rows=queries.list_batches(), manages=may_manage_dues(actor()))


@bp.route("/debits/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_batch() -> Response:
    """Show what would be collected with the values in the address; sent, prepare the batch."""
    if "preview" in request.form:
        asked: dict[str, Any] = {name: request.form.get(name, "") for name in ("scheme", "collect_on", "version")}
        return redirect(url_for("direct_debits.new_batch", **asked), code=303)
    form = BatchForm() if request.method == "POST" else _asked_batch()
    if form.validate_on_submit() and (batch := attempt(form, lambda: _prepare(form))):
        flash_message(_("Batch %(message)s is ready. Members get an e-mail.", message=batch.message))
        return redirect(url_for("direct_debits.batch", batch_id=batch.id), code=303)
    known = form.scheme.data in {scheme.value for scheme in Scheme} and form.collect_on.data is not None
    scheme, day = Scheme(form.scheme.data) if known else Scheme.CORE, form.collect_on.data or today_here()
    due = queries.list_collectable(scheme, day, today_here())
    found = queries.for_one_file(due)
    return page(
        "direct_debits/new_batch.html",
        form=form,
        found=found,
        failures=queries.find_failures(),
        later=sum(not one.refused for one in due) - len(found),
        # One line a member, however many of its instalments are due.
        refused={one.member.id: one for one in due if one.refused}.values(),
        currency=get_cluster().currency,
    )


def _asked_batch() -> BatchForm:
    form = BatchForm(formdata=request.args, meta={"csrf": False})
    form.scheme.data = form.scheme.data or Scheme.CORE.value
    form.collect_on.data = form.collect_on.data or today_here() + NOTICE + timedelta(days=1)
    form.version.data = form.version.data or form.version.default
    return form


def _prepare(form: BatchForm) -> DebitBatch:
    scheme, day = Scheme(form.scheme.data), date_value(form.collect_on)
    return actions.prepare_batch(actor(), scheme=scheme, collect_on=day, version=form.version.data)


@bp.get("/debits/<int:batch_id>")
@allow(may_read_ledger, batch=queries.get_batch)
def batch(batch: DebitBatch) -> Response:
    return _show(batch, DayForm(formdata=None, on=today_here()))


def _show(batch: DebitBatch, form: DayForm) -> Response:
    return page(
        "direct_debits/batch.html",
        form=form,
        batch=batch,
        hand_in=hand_in_days(batch.collect_on),
        rows=queries.list_debits(batch),
        changed=queries.list_changed(batch, today_here()),
        today=today_here(),
        manages=may_manage_dues(actor()),
    )


@bp.get("/debits/<int:batch_id>/file")
@allow(may_manage_dues, batch=queries.get_batch)
def batch_file(batch: DebitBatch) -> Response:
    actions.check_current(batch)
    return send_file(get_file(batch.file_id))


def _moved(batch: DebitBatch, act: Callable[..., None], told: str) -> Response:
    form = DayForm()
    if submitted(form, lambda: act(actor(), batch, on=date_value(form.on)), told):
        return redirect(url_for("direct_debits.batch", batch_id=batch.id), code=303)
    return _show(batch, form)


@bp.post("/debits/<int:batch_id>/send")
@allow(may_manage_dues, batch=queries.get_batch)
def send_batch(batch: DebitBatch) -> Response:
    """It went to the bank."""
    return _moved(batch, actions.send_batch, _("Marked as sent."))


@bp.post("/debits/<int:batch_id>/withdraw")
@allow(may_manage_dues, batch=queries.get_batch)
def withdraw_batch(batch: DebitBatch) -> Response:
    return _moved(
        batch, actions.withdraw_batch, _("The batch is withdrawn. You can collect its instalments with another one.")
    )


@bp.post("/debits/<int:batch_id>/remake")
@allow(may_manage_dues, batch=queries.get_batch)
def remake_batch(batch: DebitBatch) -> Response:
    form = PlainForm()
    made = attempt(form, lambda: actions.remake_batch(actor(), batch)) if form.validate_on_submit() else None
    if made is not None:
        flash_message(_("Batch %(message)s is ready. Members get an e-mail.", message=made.message))
    else:
        flash_message(
            next(iter(form.form_errors), _("Nothing is left to collect. The batch is withdrawn.")), kind="warn"
        )
    return redirect(url_for("direct_debits.batch", batch_id=(made or batch).id), code=303)


@bp.post("/debits/<int:batch_id>/book")
@allow(may_manage_dues, batch=queries.get_batch)
def book_batch(batch: DebitBatch) -> Response:
    told = _("Every debit is booked as a payment.")
    if any(debit.ended_on for debit in queries.list_debits(batch)):
        told = _("The debits are booked as payments, except those that the bank refused or returned.")
    return _moved(batch, actions.book_batch, told)


@bp.route("/debits/returned/<int:debit_id>", methods=["GET", "POST"])
@allow(may_manage_dues, debit=queries.get_debit)
def return_debit(debit: Debit) -> Response:
    form = prefilled(ReturnForm, on=today_here())

    def act() -> None:
        actions.return_debit(
            actor(),
            debit,
            on=date_value(form.on),
            reason=text_value(form.reason),
            charges_minor=read_amount(text_value(form.charges), get_cluster().currency) or 0,
            pass_on=bool(form.pass_on.data),
        )

    if submitted(form, act, _("The payment is taken back; what it paid is owed again.")):
        return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)
    invoice, card = debit.invoice, get_card(debit.mandate.member_id)
    effect = Forecast([card.member.id], today_here()).of_money(card.member.id, -debit.amount_minor)
    return page("direct_debits/return_debit.html", form=form, debit=debit, invoice=invoice, card=card, effect=effect)


@bp.route("/debits/refused/<int:debit_id>", methods=["GET", "POST"])
@allow(may_manage_dues, debit=queries.get_debit)
def refuse_debit(debit: Debit) -> Response:
    form = prefilled(RefusalForm, on=today_here())

    def act() -> None:
        actions.refuse_debit(actor(), debit, on=date_value(form.on), reason=text_value(form.reason))

    if submitted(form, act, _("The debit is marked as refused. The member has to pay the amount.")):
        return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)
    member_id = debit.mandate.member_id
    effect = Forecast([member_id], today_here()).of_refused_debit(member_id, debit.amount_minor)
    return page("direct_debits/refuse_debit.html", form=form, debit=debit, effect=effect)


@bp.post("/debits/refused/<int:debit_id>/undo")
@allow(may_manage_dues, debit=queries.get_debit)
def undo_refusal(debit: Debit) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: actions.undo_refusal(actor(), debit)):
        flash_message(_("The debit waits for the bank again."))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("direct_debits.batch", batch_id=debit.batch_id), code=303)

"""The pages of what was spent: a line with its orders, a cost with its proofs, a payment on a line on hold."""

from collections.abc import Sequence
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.budgets.actions import costs as costs_actions
from govern.budgets.actions import orders
from govern.budgets.actions.costs import note_held
from govern.budgets.forms.spending import PROOF_NAMES, CostForm, OrderForm
from govern.budgets.models import Booking, Order
from govern.budgets.queries import spending
from govern.budgets.queries.notices import HeldPayment, find_notice, get_held
from govern.budgets.queries.objections import reservations_on
from govern.budgets.queries.plans import explain_hold, read_years
from govern.budgets.queries.spending import Place
from govern.budgets.queries.statements import Proof, get_proof, is_in_statement
from govern.budgets.routes.blueprint import bp
from govern.budgets.rules.access import may_manage_budgets, may_read_held
from govern.budgets.rules.spending import PROOFS, proof_key
from govern.finance.ledger.forms.books import offer_use
from govern.finance.ledger.rules.access import may_read_books
from govern.finance.ledger.rules.entries import Use
from govern.kernel.messages import pgettext
from govern.reviews.routes.reservations import show_reservations
from govern.services.attachments.queries import list_papers, papers_of
from govern.services.attachments.rules.places import Holder
from govern.services.cluster.queries import get_cluster, today_here
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, editing, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page


@bp.get("/lines/<string:line_id>")
@allow(may_read_books, line=spending.get_place)
def line(line: Place) -> Response:
    """Show what is planned, ordered, spent and left of a line, with every order and cost."""
    return _line_page(line, OrderForm(formdata=None))


def _line_page(place: Place, form: OrderForm) -> Response:
    return page(
        "budgets/line.html",
        form=form,
        place=place,
        usage=spending.list_usage(place.year, [place.line])[place.line.code],
        orders=spending.list_orders(place.year, place.line.code),
        costs=spending.list_costs(place),
        twice=spending.find_twice(),
        reservations=show_reservations(reservations_on([place.line])),
        held=explain_hold(place.line),
        is_over=place.year < today_here().year,
        currency=get_cluster().currency,
        manages=may_manage_budgets(actor()),
    )


@bp.post("/lines/<string:line_id>/orders")
@allow(may_manage_budgets, line=spending.get_place)
def place_order(line: Place) -> Response:
    form = OrderForm()
    if submitted(
        form,
        lambda: _order(line, form),
        pgettext("tax invoice", "The order has been recorded. Select it when you record the supplier's invoice."),
    ):
        return redirect(url_for(".line", line_id=line.id), code=303)
    return _line_page(spending.get_place(line.id), form)


def _order(place: Place, form: OrderForm) -> Order:
    minor = read_amount(text_value(form.amount), get_cluster().currency) or 0
    return orders.place_order(
        actor(), place, what=text_value(form.what), supplier=text_value(form.supplier), minor=minor
    )


@bp.post("/orders/<int:order_id>/end")
@allow(may_manage_budgets, order=spending.get_order)
def end_order(order: Order) -> Response:
    place = f"{order.year}-{order.line}"
    run_and_flash(
        lambda: orders.end_order(actor(), order),
        pgettext(
            "tax invoice", "The order has been closed. Any amount the supplier has not charged is available again."
        ),
    )
    return redirect(url_for(".line", line_id=place), code=303)


@bp.get("/costs/<int:cost_id>")
@allow(may_read_books, cost=spending.get_cost)
def cost(cost: Row[Any]) -> Response:
    return _cost_page(cost, _cost_form(cost.Booking))


def _cost_form(booking: Booking | None) -> CostForm:
    """Return the form for a cost, with its order chosen where it has one, or else its line."""
    if booking is None:
        return editing(CostForm)
    return editing(CostForm, obj=booking, use=spending.use_of(booking).key)


def _cost_page(cost: Row[Any], form: CostForm) -> Response:
    """Show a cost with its proofs and warnings, and the lines that it can be assigned to."""
    manages = may_manage_budgets(actor())
    keys = {proof: proof_key(cost.id, proof) for proof in PROOFS}
    papers = list_papers("proof", list(keys.values()))
    proofs = [(PROOF_NAMES[proof], key, papers.get(key, [])) for proof, key in keys.items()]
    lines = spending.offer_lines() if manages else []
    form.use.choices = offer_use(lines)
    warnings = _warnings([cost]) if cost.Booking else []
    return page("budgets/cost.html", form=form, cost=cost, manages=manages, proofs=proofs, warnings=warnings)


def list_warnings(entry_id: int) -> list[tuple[str, str]]:
    """Return what is amiss with the costs of an entry, as (sentence, path of the line)."""
    return _warnings(spending.list_costs_in(entry_id))


def _warnings(costs: Sequence[Row[Any]]) -> list[tuple[str, str]]:
    """Return (sentence, path of the line) for bills booked twice, conditions, objections and lines over budget."""
    # A refund or a reversal only mends things.
    costs = [cost for cost in costs if cost.minor > 0]
    if not costs:
        return []
    twice = spending.find_twice()
    years = read_years({cost.Booking.year for cost in costs}, today_here())
    usage_by_year = {year: spending.list_usage(year, lines) for year, lines in years.items()}
    warnings: list[tuple[str, str]] = []
    for cost in costs:
        booking = cost.Booking
        usage = usage_by_year[booking.year].get(booking.line)
        if usage is None:
            continue
        path = url_for("budgets.line", line_id=f"{booking.year}-{booking.line}")
        if cost.id in twice:
            sentence = pgettext(
                "tax invoice",
                "Invoice %(number)s has been recorded twice. If it is the same invoice, reverse one entry.",
                number=booking.invoice,
            )
            warnings.append((sentence, path))
        own_line = [line for line in years[booking.year] if line.code == booking.line]
        for shown in show_reservations(reservations_on(own_line)):
            quoted = f" “{shown.words}”" if shown.words else ""
            warnings.append((f"{shown.headline}.{quoted}", path))
        if usage.over:
            over = formats.current().money(usage.over, cost.currency)
            warnings.append((_("Line %(code)s is %(amount)s over budget.", code=booking.line, amount=over), path))
    return list(dict.fromkeys(warnings))


@bp.post("/costs/<int:cost_id>")
@allow(may_manage_budgets, cost=spending.get_cost)
def assign_cost(cost: Row[Any]) -> Response:
    form = _cost_form(cost.Booking)
    key = cost.id
    use = Use(text_value(form.use), text_value(form.supplier), text_value(form.invoice))
    if submitted(form, lambda: costs_actions.assign_cost(actor(), key, use), _("Expense assigned to a budget line")):
        return redirect(url_for(".cost", cost_id=key), code=303)
    return _cost_page(spending.get_cost(key), form)


@bp.route("/held/<int:cost_id>", methods=["GET", "POST"])
@allow(may_read_held, cost=get_held)
def held(cost: HeldPayment) -> Response:
    """Show a payment on a line that was not free; once it is noted, it leaves home."""
    notice = find_notice(actor(), cost.cost.id)
    if not PlainForm().validate_on_submit():
        return page("budgets/held.html", held=cost, waits=notice is not None)
    if notice is not None:
        note_held(actor(), notice)
        flash_message(_("Saved."))
    return redirect(url_for("overview.home"), code=303)


def _why_fixed(proof: Proof) -> str:
    """Return why the paper of a proof can no longer be removed, or ""."""
    if is_in_statement(proof.cost.id) and papers_of("proof", proof_key(proof.cost.id, proof.kind)):
        return str(
            _(
                "You cannot remove this supporting document because it is part of a statement to a government "
                "department."
            )
        )
    return ""


PROOF_HOLDER = Holder(
    find=get_proof,
    lock=get_proof,
    may_read=lambda actor, _proof: may_read_books(actor),
    may_add=lambda actor, _proof: may_manage_budgets(actor),
    why_fixed=_why_fixed,
    name=lambda proof: str(proof.cost.text),
    href=lambda proof: url_for("budgets.cost", cost_id=proof.cost.id),
    booked_on=lambda proof: proof.cost.booked_on,
)
"""Papers that prove a cost, as govern.services.attachments asks about them."""

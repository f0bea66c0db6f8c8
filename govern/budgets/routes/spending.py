"""A line with its orders and costs, what a cost was for, and payments on held lines."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.budgets import actions, rules
from govern.budgets.actions import why_held
from govern.budgets.forms import PROOF_NAMES, CostForm, OrderForm
from govern.budgets.models import Booking, Order
from govern.budgets.queries import spending as queries
from govern.budgets.queries.held import Held, find_notice, get_held
from govern.budgets.queries.spending import Place
from govern.budgets.routes import bp
from govern.budgets.rules import PROOFS, may_read_held, proof_key
from govern.finance.ledger.forms import offer_use
from govern.finance.ledger.rules import Use, may_read_books
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import get_cluster
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, attempt, flash_message, run_and_flash, text_value
from govern.web.pages import page


@bp.get("/lines/<string:line_id>")
@allow(may_read_books, line=queries.get_place)
def line(line: Place) -> Response:
    """Planned, ordered, spent and left, with every order and cost."""
    return _line(line, OrderForm(formdata=None))


def _line(place: Place, form: OrderForm) -> Response:
    return page(
        "budgets/line.html",
        form=form,
        place=place,
        usage=queries.list_usage(place.year, [place.line])[place.line.code],
        orders=queries.list_orders(place.year, place.line.code),
        costs=queries.list_costs(place),
        held=why_held(place.line),
        currency=get_cluster().currency,
        manages=rules.may_manage(actor()),
    )


@bp.post("/lines/<string:line_id>/orders")
@allow(rules.may_manage, line=queries.get_place)
def place_order(line: Place) -> Response:
    """Record an order on it."""
    form = OrderForm()
    if form.validate_on_submit() and attempt(form, lambda: _order(line, form)):
        flash_message(_("The order is recorded. Choose it when you book the bill."))
        return redirect(url_for(".line", line_id=line.id), code=303)
    return _line(queries.get_place(line.id), form)


def _order(place: Place, form: OrderForm) -> Order:
    minor = read_amount(text_value(form.amount), get_cluster().currency) or 0
    return actions.place_order(
        actor(), place, what=text_value(form.what), supplier=text_value(form.supplier), minor=minor
    )


@bp.post("/orders/<int:order_id>/end")
@allow(rules.may_manage, order=queries.get_order)
def end_order(order: Order) -> Response:
    """What nobody billed of it is free again."""
    place = f"{order.year}-{order.line}"
    run_and_flash(
        lambda: actions.end_order(actor(), order), _("The order is closed. Money that was not billed is free again.")
    )
    return redirect(url_for(".line", line_id=place), code=303)


@bp.get("/costs/<int:cost_id>")
@allow(may_read_books, cost=queries.get_cost)
def cost(cost: Row[Any]) -> Response:
    """What a cost was for."""
    if not (booking := cost.Booking):
        return _cost(cost, CostForm(formdata=None))
    line, order = f"{queries.LINE}:{booking.year}-{booking.line}", f"{queries.ORDER}:{booking.order_id}"
    return _cost(cost, CostForm(formdata=None, obj=booking, use=order if booking.order_id else line))


def _cost(cost: Row[Any], form: CostForm) -> Response:
    manages, keys = rules.may_manage(actor()), {proof: proof_key(cost.id, proof) for proof in PROOFS}
    papers = list_papers("proof", list(keys.values()))
    proofs = [(PROOF_NAMES[proof], key, papers.get(key, [])) for proof, key in keys.items()]
    form.use.choices = offer_use(queries.offer_lines() if manages else [])
    return page("budgets/cost.html", form=form, cost=cost, manages=manages, proofs=proofs)


@bp.post("/costs/<int:cost_id>")
@allow(rules.may_manage, cost=queries.get_cost)
def assign_cost(cost: Row[Any]) -> Response:
    """Give it a line, or another one."""
    form, key = CostForm(), cost.id
    if form.validate_on_submit() and attempt(form, lambda: _assign(key, form)):
        flash_message(_("The cost belongs to this line now."))
        return redirect(url_for(".cost", cost_id=key), code=303)
    return _cost(queries.get_cost(key), form)


def _assign(leg_id: int, form: CostForm) -> Booking:
    use = Use(text_value(form.use), text_value(form.supplier), text_value(form.invoice))
    return actions.assign_cost(actor(), leg_id, use)


@bp.get("/held/<int:cost_id>")
@allow(may_read_held, cost=get_held)
def held(cost: Held) -> Response:
    """A payment on a line that was not free."""
    return page("budgets/held.html", held=cost, waits=find_notice(actor(), cost.cost.id) is not None)


@bp.post("/held/<int:cost_id>")
@allow(may_read_held, cost=get_held)
def note_held(cost: Held) -> Response:
    """It is known now, and leaves home."""
    notice = find_notice(actor(), cost.cost.id)
    if PlainForm().validate_on_submit() and notice is not None:
        actions.note_held(actor(), notice)
        flash_message(_("Saved."))
    return redirect(url_for("overview.home"), code=303)

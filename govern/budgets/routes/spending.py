"""What was spent: orders, costs, payments on held lines, and the statements of departments."""

from collections.abc import Sequence
from datetime import date
from json import loads
from typing import Any

from flask import make_response, redirect, request, url_for
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.budgets import actions, rules
from govern.budgets.actions import send_statement, why_held
from govern.budgets.forms import PROOF_NAMES, CostForm, OrderForm
from govern.budgets.models import Booking, Order, Statement
from govern.budgets.queries import spending
from govern.budgets.queries.plans import read_years
from govern.budgets.queries.spending import Held, Place, find_notice, get_held
from govern.budgets.queries.statements import (
    Account,
    get_account,
    get_proof,
    get_statement,
    list_claims,
    list_corrections,
    was_told,
)
from govern.budgets.routes import bp
from govern.budgets.rules import may_read_account, may_read_held
from govern.budgets.rules.spending import PROOFS, proof_key
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.ledger.forms import offer_use
from govern.finance.ledger.rules import Use, may_read_books
from govern.services.attachments.queries import list_papers, papers_of
from govern.services.attachments.rules import Holder
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.forms import PlainForm, editing, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.pdf import Attachment, Document, render_document, render_print

# --- A line with its orders and costs, what a cost was for, and payments on held lines.


@bp.get("/lines/<string:line_id>")
@allow(may_read_books, line=spending.get_place)
def line(line: Place) -> Response:
    """Planned, ordered, spent and left, with every order and cost."""
    return _line(line, OrderForm(formdata=None))


def _line(place: Place, form: OrderForm) -> Response:
    return page(
        "budgets/line.html",
        form=form,
        place=place,
        usage=spending.list_usage(place.year, [place.line])[place.line.code],
        orders=spending.list_orders(place.year, place.line.code),
        costs=spending.list_costs(place),
        twice=spending.find_twice(),
        held=why_held(place.line),
        is_over=place.year < today_here().year,
        currency=get_cluster().currency,
        manages=rules.may_manage(actor()),
    )


@bp.post("/lines/<string:line_id>/orders")
@allow(rules.may_manage, line=spending.get_place)
def place_order(line: Place) -> Response:
    form = OrderForm()
    if submitted(form, lambda: _order(line, form), _("The order is recorded. Choose it when you book the bill.")):
        return redirect(url_for(".line", line_id=line.id), code=303)
    return _line(spending.get_place(line.id), form)


def _order(place: Place, form: OrderForm) -> Order:
    minor = read_amount(text_value(form.amount), get_cluster().currency) or 0
    return actions.place_order(
        actor(), place, what=text_value(form.what), supplier=text_value(form.supplier), minor=minor
    )


@bp.post("/orders/<int:order_id>/end")
@allow(rules.may_manage, order=spending.get_order)
def end_order(order: Order) -> Response:
    """What nobody billed of it is free again."""
    place = f"{order.year}-{order.line}"
    run_and_flash(
        lambda: actions.end_order(actor(), order), _("The order is closed. Money that was not billed is free again.")
    )
    return redirect(url_for(".line", line_id=place), code=303)


@bp.get("/costs/<int:cost_id>")
@allow(may_read_books, cost=spending.get_cost)
def cost(cost: Row[Any]) -> Response:
    return _cost(cost, _cost_form(cost.Booking))


def _cost_form(booking: Booking | None) -> CostForm:
    if booking is None:
        return editing(CostForm)
    line, order = f"{spending.LINE}:{booking.year}-{booking.line}", f"{spending.ORDER}:{booking.order_id}"
    return editing(CostForm, obj=booking, use=order if booking.order_id else line)


def _cost(cost: Row[Any], form: CostForm) -> Response:
    manages, keys = rules.may_manage(actor()), {proof: proof_key(cost.id, proof) for proof in PROOFS}
    papers = list_papers("proof", list(keys.values()))
    proofs = [(PROOF_NAMES[proof], key, papers.get(key, [])) for proof, key in keys.items()]
    form.use.choices = offer_use(spending.offer_lines() if manages else [])
    warnings = _warnings([cost] if cost.Booking else [])
    return page("budgets/cost.html", form=form, cost=cost, manages=manages, proofs=proofs, warnings=warnings)


def list_warnings(entry_id: int) -> list[tuple[str, str]]:
    """What is amiss with the costs of an entry, as (sentence, path of the line)."""
    return _warnings(spending.list_costs_in(entry_id))


def _warnings(costs: Sequence[Row[Any]]) -> list[tuple[str, str]]:
    if not (costs := [each for each in costs if each.minor > 0]):
        return []
    twice, found = spending.find_twice(), []
    years = read_years({each.Booking.year for each in costs}, today_here())
    usage = {year: spending.list_usage(year, lines) for year, lines in years.items()}
    for each in costs:
        year, code = each.Booking.year, each.Booking.line
        if (used := usage[year].get(code)) is None:
            continue
        path = url_for("budgets.line", line_id=f"{year}-{code}")
        if each.id in twice:
            said = _(
                "The invoice %(number)s is booked twice. If it is the same bill, reverse one entry.",
                number=each.Booking.invoice,
            )
            found.append((said, path))
        if used.over:
            over = formats.current().money(used.over, each.currency)
            found.append((_("The line %(code)s is %(amount)s over budget.", code=code, amount=over), path))
    return list(dict.fromkeys(found))


@bp.post("/costs/<int:cost_id>")
@allow(rules.may_manage, cost=spending.get_cost)
def assign_cost(cost: Row[Any]) -> Response:
    form, key = _cost_form(cost.Booking), cost.id
    use = Use(text_value(form.use), text_value(form.supplier), text_value(form.invoice))
    if submitted(form, lambda: actions.assign_cost(actor(), key, use), _("The cost belongs to this line now.")):
        return redirect(url_for(".cost", cost_id=key), code=303)
    return _cost(spending.get_cost(key), form)


@bp.route("/held/<int:cost_id>", methods=["GET", "POST"])
@allow(may_read_held, cost=get_held)
def held(cost: Held) -> Response:
    """Show a payment on a line that was not free; once it is noted, it leaves home."""
    notice = find_notice(actor(), cost.cost.id)
    if not PlainForm().validate_on_submit():
        return page("budgets/held.html", held=cost, waits=notice is not None)
    if notice is not None:
        actions.note_held(actor(), notice)
        flash_message(_("Saved."))
    return redirect(url_for("overview.home"), code=303)


# --- What a department has used, owes and paid.

TEMPLATE = "budgets/statement.html"


@bp.get("/departments/<int:department_id>")
@allow(may_read_account, department=get_account)
def account(department: Account) -> Response:
    """Agreed, paid, used and owed, with every statement."""
    manages = rules.may_manage(actor())
    return page("budgets/account.html", account=department, manages=manages, currency=get_cluster().currency)


@bp.get("/departments/<int:department_id>/next")
@allow(rules.may_manage)
def next_statement(department_id: int) -> Response:
    """The costs the department was not told of yet; those that are in doubt are left out."""
    return _next(department_id, PlainForm(formdata=None))


def _next(department_id: int, form: PlainForm) -> Response:
    return page(
        "budgets/next_statement.html",
        form=form,
        claims=list_claims(department_id, today_here()),
        corrections=list_corrections(department_id),
        department_id=department_id,
        names=PROOF_NAMES,
        currency=get_cluster().currency,
    )


@bp.post("/departments/<int:department_id>/next")
@allow(rules.may_manage, department=get_department_by_id)
def send(department: Department) -> Response:
    form, key = PlainForm(), department.id
    chosen = {int(cost) for cost in request.form.getlist("cost") if cost.isdecimal()}
    done = _("The statement is sent. Costs you left out are proposed again next time.")
    if submitted(form, lambda: send_statement(actor(), key, until=today_here(), chosen=chosen), done):
        return redirect(url_for(".account", department_id=key), code=303)
    return _next(key, form)


def _context(statement: Statement) -> dict[str, Any]:
    cluster = get_cluster()
    context = {"told": loads(statement.content), "sender": sender_on(statement.to_on), "statement": statement}
    context |= {"names": PROOF_NAMES, "read_day": date.fromisoformat}
    return context | {"language": cluster.locale, "currency": cluster.currency}


@bp.get("/statements/<int:statement_id>")
@allow(may_read_account, statement=get_statement)
def statement(statement: Statement) -> Response:
    """The statement as it was sent, to be read and printed."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(statement)))


@bp.get("/statements/<int:statement_id>/pdf")
@allow(may_read_account, statement=get_statement)
def statement_pdf(statement: Statement) -> Response:
    context = _context(statement)
    files = [get_file(key) for key in sorted({key for cost in context["told"]["costs"] for key in cost["files"]})]
    proofs = [Attachment(f"{file.id}-{file.name}", content_of(file), file.name, "Supplement") for file in files]
    document = Document(render_document(TEMPLATE, **context), proofs)
    return send_pdf(document, f"statement-{statement.id}", url_for(".statement", statement_id=statement.id))


def _why_fixed(found: Any) -> str:
    fixed = was_told(found[0].id) and papers_of("proof", proof_key(found[0].id, found[1]))
    return _("This proof is part of a statement to a department. It cannot be removed.") if fixed else ""


PROOF_HOLDER = Holder(
    find=get_proof,
    lock=get_proof,
    reads=lambda actor, _found: may_read_books(actor),
    adds=lambda actor, _found: rules.may_manage(actor),
    fixed=_why_fixed,
    name=lambda found: str(found[0].text),
    href=lambda found: url_for("budgets.cost", cost_id=found[0].id),
)
"""Papers that prove a cost, as govern.services.attachments asks about them."""

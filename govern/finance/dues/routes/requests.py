"""The way back for a member in arrears: pay, ask for instalments, or ask for relief; and the secretariat's answer."""

from functools import partial

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.actions import declarations, requests
from govern.finance.dues.forms import DeclineForm, PlanRequestForm, ReliefRequestForm
from govern.finance.dues.models import DuesRequest
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.declarations import find_last, find_waiting, get_request
from govern.finance.dues.queries.invoices import InvoiceFilter, list_invoices
from govern.finance.dues.routes import bp
from govern.finance.dues.routes.ledger import next_payment
from govern.finance.dues.rules.declarations import WAITING, ReliefKind, may_ask_relief
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.forms import (
    PlainForm,
    attempt,
    date_value,
    flash_message,
    int_value,
    run_and_flash,
    submitted,
    text_value,
)
from govern.web.pages import page


@bp.get("/restore")
@allow(rules.may_restore_vote)
def restore() -> Response:
    plan = PlanRequestForm(formdata=None)
    return _restore_page(plan, ReliefRequestForm(formdata=None), plan)


def _restore_page(plan: PlanRequestForm, relief: ReliefRequestForm, shown: FlaskForm) -> Response:
    who, today, currency = actor(), today_here(), get_cluster().currency
    member_id = who.member_id or 0
    standing = standing_of(member_id, today)
    invoices = list_invoices(who, InvoiceFilter(member_id=member_id), on=today)
    last = find_last(member_id)
    return page(
        "dues/restore.html",
        form=shown,
        plan=plan.show(standing.overdue_minor, currency, today),
        relief=relief.show(standing, currency, today),
        standing=standing,
        payment=next_payment(standing, invoices, today),
        last=last,
        waits=last is not None and last[1] in WAITING,
        asks=may_ask_relief(who),
    )


def _asked(made: DuesRequest | None) -> Response | None:
    if made is None:
        return None
    flash_message(_("Your request is with the secretariat. You get the answer by e-mail."))
    return redirect(url_for("dues.restore"), code=303)


@bp.post("/restore/plan")
@allow(may_ask_relief)
def ask_plan() -> Response:
    form = PlanRequestForm().show(0, get_cluster().currency, today_here())
    made = attempt(form, lambda: _ask_plan(form)) if form.validate_on_submit() else None
    return _asked(made) or _restore_page(form, ReliefRequestForm(formdata=None), form)


def _ask_plan(form: PlanRequestForm) -> DuesRequest:
    return requests.ask_relief(
        actor(),
        get_member(actor().member_id or 0),
        kind=ReliefKind.PLAN,
        parts=int_value(form.parts),
        valid_from=date_value(form.first_on),
        reason=text_value(form.why),
        today=today_here(),
    )


@bp.post("/restore/relief")
@allow(may_ask_relief)
def ask_relief() -> Response:
    today = today_here()
    form = ReliefRequestForm().show(standing_of(actor().member_id or 0, today), get_cluster().currency, today)
    made = attempt(form, lambda: _ask_relief(form)) if form.validate_on_submit() else None
    return _asked(made) or _restore_page(PlanRequestForm(formdata=None), form, form)


def _ask_relief(form: ReliefRequestForm) -> DuesRequest:
    return requests.ask_relief(
        actor(),
        get_member(actor().member_id or 0),
        kind=ReliefKind.WAIVER,
        percent=int_value(form.percent),
        valid_from=today_here(),
        valid_to=date_value(form.valid_to),
        reason=text_value(form.reason),
        today=today_here(),
    )


@bp.post("/restore/withdraw")
@allow(may_ask_relief)
def withdraw_request() -> Response:
    waiting = find_waiting(actor().member_id or 0)
    if PlainForm().validate_on_submit() and waiting is not None:
        requests.withdraw_request(actor(), waiting)
        flash_message(_("Your request is withdrawn."))
    return redirect(url_for("dues.restore"), code=303)


@bp.post("/requests/<int:asked_id>/propose")
@allow(rules.may_manage_dues, asked=get_request)
def take_up(asked: DuesRequest) -> Response:
    """The first of two persons is for it."""
    act = partial(declarations.take_up, actor(), asked, get_member(asked.member_id))
    run_and_flash(act, _("A second person has to approve the relief."))
    return redirect(url_for("dues.reliefs"), code=303)


@bp.route("/requests/<int:asked_id>/decline", methods=["GET", "POST"])
@allow(rules.may_manage_dues, asked=get_request)
def decline(asked: DuesRequest) -> Response:
    form = DeclineForm()
    if submitted(
        form,
        lambda: requests.decline_request(actor(), asked, remark=text_value(form.remark)),
        _("The request is declined. The member gets your reason by e-mail."),
    ):
        return redirect(url_for("dues.reliefs"), code=303)
    return page("dues/decline.html", form=form, found=asked, member=get_member(asked.member_id))

"""Declared figures and their approval; reliefs and instalments, from the request to the second person."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.finance.dues import rules
from govern.finance.dues.actions import declarations as actions
from govern.finance.dues.actions import requests
from govern.finance.dues.forms import (
    RELIEF_KINDS,
    DeclineForm,
    PlanRequestForm,
    QueryForm,
    RecordUnitsForm,
    ReliefForm,
    ReliefRequestForm,
    UnitsForm,
)
from govern.finance.dues.models import DuesRequest, Relief, UnitDeclaration
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.accounts import list_granted, standing_of
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.declarations import find_last, find_waiting, get_request, list_requests
from govern.finance.dues.queries.forecast import Effect, Forecast
from govern.finance.dues.queries.pending import first_unbilled
from govern.finance.dues.routes import bp
from govern.finance.dues.rules.declarations import (
    AT_ASSESSMENT,
    WAITING,
    ReliefKind,
    may_approve_relief,
    may_ask_relief,
    may_declare_units,
)
from govern.finance.invoices.queries.payers import get_payer
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member, list_names
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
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
from govern.web.years import asked_year

ASKED = _l("Your request is with the secretariat. You get the answer by e-mail.")


@bp.get("/units")
@allow(rules.may_read_units)
def units() -> Response:
    """What was declared: a member sees its own, the secretariat everybody's."""
    form_class = RecordUnitsForm if rules.may_manage_dues(actor()) else UnitsForm
    return _units_page(_offered(form_class(formdata=None)), QueryForm(formdata=None))


def _offered(form: UnitsForm) -> UnitsForm:
    """Offer the figures of the first year that is not billed; a new form names that year."""
    who, coming = actor(), first_unbilled(today_here())
    form.year.data = form.year.data if isinstance(form.year.data, int) else coming
    names: list[tuple[str, str]] = []
    if rules.may_manage_dues(who):
        names = queries.list_asked(coming)
    elif who.member_id is not None:
        names = queries.list_declarable(who.member_id, coming)
    form.unit.choices = [SelectChoice(*one) for one in names]
    return form


def _units_page(form: UnitsForm, query: QueryForm) -> Response:
    who = actor()
    manages, declares = rules.may_manage_dues(who), may_declare_units(who)
    year = asked_year()
    return page(
        "dues/units.html",
        form=form,
        query=query,
        rows=queries.list_declarations(who, year),
        declares=declares,
        manages=manages,
        members=list_names() if manages else [],
        year=year,
    )


@bp.post("/units")
@allow(may_declare_units)
def declare_units() -> Response:
    form = _offered(UnitsForm())
    if form.validate_on_submit() and attempt(form, lambda: _declare(form, get_member(actor().member_id or 0))):
        flash_message(_("The secretariat checks the figure."))
        return redirect(url_for("dues.units"), code=303)
    return _units_page(form, QueryForm(formdata=None))


@bp.post("/units/record")
@allow(rules.may_manage_dues)
def record_units() -> Response:
    """Record what the secretariat knows of a member; it bills at once."""
    form = RecordUnitsForm()
    _offered(form)
    if submitted(form, lambda: _declare(form, get_payer(text_value(form.member))), _("Saved.")):
        return redirect(url_for("dues.units"), code=303)
    return _units_page(form, QueryForm(formdata=None))


def _declare(form: UnitsForm, member: Member) -> UnitDeclaration:
    said = {"unit": text_value(form.unit), "value": text_value(form.value), "evidence": text_value(form.evidence)}
    action = actions.record_figure if rules.may_manage_dues(actor()) else actions.declare_units
    return action(actor(), member, year=int_value(form.year), on=today_here(), **said)


@bp.post("/units/<int:declaration_id>/approve")
@allow(rules.may_manage_dues, declaration=queries.get_declaration)
def approve_units(declaration: UnitDeclaration) -> Response:
    run_and_flash(lambda: actions.approve_units(actor(), declaration, on=today_here()), _("Declared figure approved"))
    return redirect(url_for("dues.units"), code=303)


@bp.post("/units/<int:declaration_id>/query")
@allow(rules.may_manage_dues, declaration=queries.get_declaration)
def query_units(declaration: UnitDeclaration) -> Response:
    form = QueryForm()
    if submitted(
        form,
        lambda: actions.query_units(actor(), declaration, remark=text_value(form.remark), on=today_here()),
        _("The question is sent to the member."),
    ):
        return redirect(url_for("dues.units"), code=303)
    return _units_page(_offered(RecordUnitsForm(formdata=None)), form)


@bp.get("/reliefs")
@allow(rules.may_read_ledger)
def reliefs() -> Response:
    """Reliefs: those that wait for a second person, those that hold, those that ended."""
    return _reliefs_page(ReliefForm(formdata=None))


def _reliefs_page(form: ReliefForm) -> Response:
    who, cluster, year = actor(), get_cluster(), asked_year()
    movements = list_granted()
    rows = queries.list_reliefs(year)
    return page(
        "dues/reliefs.html",
        form=form,
        rows=rows,
        effects=_effects(rows) if may_approve_relief(who) else {},
        year=year,
        members=list_names(),
        asked=list_requests(),
        kinds=RELIEF_KINDS,
        fixed={one.relief_id: -one.amount_minor for one in movements if one.last_on},
        undone={one.relief_id for one in movements} - {one.relief_id for one in movements if not one.counter},
        today=today_here(),
        currency=cluster.currency,
        manages=rules.may_manage_dues(who),
        approves=may_approve_relief(who),
        user_id=who.user_id,
    )


def _effects(rows: Sequence[Any]) -> dict[int, Effect]:
    """Return by waiting relief what its approval would do; none for one that only lowers a later invoice."""
    waiting = []
    for relief, plan, *_rest in rows:
        if relief.approved_at is None and relief.refused_at is None and relief.kind not in AT_ASSESSMENT:
            waiting.append((relief, plan))
    if not waiting:
        return {}
    forecast = Forecast({relief.member_id for relief, _plan in waiting}, today_here())
    return {relief.id: forecast.of_relief(relief, plan) for relief, plan in waiting}


@bp.post("/reliefs")
@allow(rules.may_manage_dues)
def propose_relief() -> Response:
    form = ReliefForm()
    if submitted(form, lambda: _propose(form), _("A second person has to approve the relief.")):
        return redirect(url_for("dues.reliefs"), code=303)
    return _reliefs_page(form)


def _propose(form: ReliefForm) -> Relief:
    return actions.propose_relief(
        actor(),
        get_payer(text_value(form.member)),
        kind=ReliefKind(text_value(form.kind)),
        percent=form.percent.data or 0,
        amount_minor=read_amount(text_value(form.amount), get_cluster().currency) or 0,
        valid_from=date_value(form.valid_from),
        valid_to=date_value(form.valid_to),
        reason=text_value(form.reason),
    )


@bp.post("/reliefs/<int:relief_id>/approve")
@allow(may_approve_relief, relief=queries.get_relief)
def approve_relief(relief: Relief) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and attempt(form, lambda: actions.approve_relief(actor(), relief)):
        late = queries.find_invoice_before(relief)
        if late is None:
            gone = relief.kind is ReliefKind.WRITE_OFF
            flash_message(_("The debt is written off.") if gone else _("The relief is in force."))
        else:
            flash_message(
                _("The relief is in force. Invoice %(number)s was issued without it.", number=late.number),
                kind="warn",
                href=url_for("dues.cancel", invoice_id=late.id) if rules.may_manage_dues(actor()) else None,
                href_text=_("Cancel it and issue it again"),
            )
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("dues.reliefs"), code=303)


@bp.post("/reliefs/<int:relief_id>/refuse")
@allow(may_approve_relief, relief=queries.get_relief)
def refuse_relief(relief: Relief) -> Response:
    if PlainForm().validate_on_submit():
        actions.refuse_relief(actor(), relief)
        flash_message(_("Relief refused"))
    return redirect(url_for("dues.reliefs"), code=303)


@bp.get("/restore")
@allow(rules.may_restore_vote)
def restore() -> Response:
    plan = PlanRequestForm(formdata=None)
    return _restore_page(plan, ReliefRequestForm(formdata=None), plan)


def _restore_page(plan: PlanRequestForm, relief: ReliefRequestForm, shown: FlaskForm) -> Response:
    who, today, currency = actor(), today_here(), get_cluster().currency
    member_id = who.member_id or 0
    standing = standing_of(member_id, today)
    last = find_last(member_id)
    return page(
        "dues/restore.html",
        form=shown,
        plan=plan.show(standing.overdue_minor, currency, today),
        relief=relief.show(standing, currency, today),
        standing=standing,
        payment=ask_account(member_id, today).payment,
        asked=last,
        waits=last is not None and last.state in WAITING,
        asks=may_ask_relief(who),
    )


@bp.post("/restore/plan")
@allow(may_ask_relief)
def ask_plan() -> Response:
    form = PlanRequestForm().show(0, get_cluster().currency, today_here())
    if submitted(form, lambda: _ask_plan(form), str(ASKED)):
        return redirect(url_for("dues.restore"), code=303)
    return _restore_page(form, ReliefRequestForm(formdata=None), form)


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
    if submitted(form, lambda: _ask_relief(form), str(ASKED)):
        return redirect(url_for("dues.restore"), code=303)
    return _restore_page(PlanRequestForm(formdata=None), form, form)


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
    act = partial(actions.take_up, actor(), asked, asked.member)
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
    return page("dues/decline.html", form=form, found=asked, member=asked.member)

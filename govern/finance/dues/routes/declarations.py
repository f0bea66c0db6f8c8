"""Declared figures and their approval; reliefs and instalments, from the request to the second person."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.finance.dues.actions import declarations as actions
from govern.finance.dues.actions import requests
from govern.finance.dues.actions.figures import check_whole_year
from govern.finance.dues.forms.declarations import QueryForm, UnitsForm
from govern.finance.dues.forms.figures import read_declared
from govern.finance.dues.forms.reliefs import RELIEF_KINDS, DeclineForm, PlanRequestForm, ReliefForm, ReliefRequestForm
from govern.finance.dues.models import DuesRequest, Relief, UnitDeclaration
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.accounts import list_granted, standing_of
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.declarations import find_last, find_waiting, get_request, list_requests
from govern.finance.dues.queries.figures import label_of_row, list_figures, with_separators
from govern.finance.dues.queries.forecast import Effect, Forecast
from govern.finance.dues.queries.grid import asks_from_when
from govern.finance.dues.queries.payers import find_payer
from govern.finance.dues.queries.reductions import list_requested, reduction_of
from govern.finance.dues.queries.tariffs import is_by_periods
from govern.finance.dues.queries.unbilled import first_unbilled
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.figures import warn_of_differences
from govern.finance.dues.routes.reductions import point_out_credit_note
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger, may_read_units, may_restore_vote
from govern.finance.dues.rules.declarations import (
    AT_ASSESSMENT,
    WAITING,
    ReliefKind,
    may_approve_relief,
    may_ask_relief,
    may_declare_units,
)
from govern.finance.dues.rules.reductions import CAUSE_NAMES
from govern.finance.dues.second_person import describe_reliefs
from govern.finance.invoices.queries.payers import get_payer
from govern.people.members.queries.register import get_member, list_names
from govern.second_person import describe_ending
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import read_amount
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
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

ASKED = _l("Your request has been sent to the secretariat. You will get the answer by email.")


def _own_member_id() -> int:
    """Return the member that the actor acts for. The access rules of these views admit nobody without one."""
    return actor().member_id or 0


@bp.get("/units")
@allow(may_read_units)
def units() -> Response:
    """What was declared: a member sees its own, the secretariat everybody's."""
    form = UnitsForm(formdata=None, year=request.args.get("year", type=int))
    return _units_page(_offered(form), QueryForm(formdata=None))


def _offered(form: UnitsForm) -> UnitsForm:
    """Fill a member's form for declaring a figure with what its dues rest on in the first unbilled year."""
    who = actor()
    form.unit.choices = []
    if may_declare_units(who):
        coming = first_unbilled(today_here())
        form.year.data = form.year.data if isinstance(form.year.data, int) else coming
        form.unit.choices = [SelectChoice(*name) for name in queries.list_declarable(_own_member_id(), coming)]
    return form


def _units_page(form: UnitsForm, query: QueryForm) -> Response:
    """Show the declared figures that dues depend on, with the ``form`` to declare one and that to ``query`` one."""
    who = actor()
    manages = may_manage_dues(who)
    declares = may_declare_units(who)
    year = asked_year()
    return page(
        "dues/units.html",
        form=form,
        query=query,
        rows=list_figures(who, year, request.args.get("member", "")),
        with_separators=with_separators,
        declares=declares,
        asks_day=declares and asks_from_when(today_here().year, today_here()),
        manages=manages,
        label_of_row=label_of_row,
        year=year,
    )


@bp.post("/units")
@allow(may_declare_units)
def declare_units() -> Response:
    """Let a member declare a figure that its dues rest on, for the secretariat to approve."""
    form = _offered(UnitsForm())

    def act() -> UnitDeclaration:
        year = int_value(form.year)
        unit = text_value(form.unit)
        if form.valid_from.data is None and find_payer(_own_member_id(), year).facts.get(unit):
            check_whole_year(year, today_here())
        return actions.declare_units(
            actor(),
            get_member(_own_member_id()),
            year=year,
            unit=unit,
            value=read_declared(text_value(form.value), unit, year),
            evidence=text_value(form.evidence),
            on=today_here(),
            valid_from=form.valid_from.data if is_by_periods(year) else None,
        )

    if form.validate_on_submit() and attempt(form, act):
        flash_message(_("The secretariat will check the figure."))
        return redirect(url_for("dues.units"), code=303)
    return _units_page(form, QueryForm(formdata=None))


@bp.post("/units/<int:declaration_id>/approve")
@allow(may_manage_dues, declaration=queries.get_declaration)
def approve_units(declaration: UnitDeclaration) -> Response:
    run_and_flash(lambda: actions.approve_units(actor(), declaration, on=today_here()), _("Billing units approved"))
    warn_of_differences(declaration.year)
    return redirect(url_for("dues.units"), code=303)


@bp.post("/units/<int:declaration_id>/query")
@allow(may_manage_dues, declaration=queries.get_declaration)
def query_units(declaration: UnitDeclaration) -> Response:
    """Send a declared figure back to the member with the secretariat's question."""
    form = QueryForm()
    if submitted(
        form,
        lambda: actions.query_units(actor(), declaration, remark=text_value(form.remark), on=today_here()),
        _("Saved. The member will see your question next to the figure it declared, but will not get an email."),
    ):
        return redirect(url_for("dues.units"), code=303)
    return _units_page(_offered(UnitsForm(formdata=None)), query=form)


@bp.get("/reliefs")
@allow(may_read_ledger)
def reliefs() -> Response:
    """Reliefs: those that wait for a second person, those that hold, those that ended."""
    return _reliefs_page(ReliefForm(formdata=None))


def _reliefs_page(form: ReliefForm) -> Response:
    """Show the reliefs and the members' open requests, with the ``form`` that proposes a relief."""
    who = actor()
    cluster = get_cluster()
    year = asked_year()
    movements = list_granted()
    rows = queries.list_reliefs(year)
    unanswered = [row.Relief for row in rows if row.Relief.approved_at is None and row.Relief.refused_at is None]
    return page(
        "dues/reliefs.html",
        form=form,
        rows=rows,
        effects=_effects(rows) if may_approve_relief(who) else {},
        year=year,
        members=list_names(),
        asked=list_requests(),
        kinds=RELIEF_KINDS,
        # By relief: the sum that a deferral has fixed, and whether all of its movements were taken back.
        fixed={movement.relief_id: -movement.amount_minor for movement in movements if movement.last_on},
        undone={movement.relief_id for movement in movements}
        - {movement.relief_id for movement in movements if not movement.counter},
        today=today_here(),
        currency=cluster.currency,
        manages=may_manage_dues(who),
        approves=may_approve_relief(who),
        awaiting=describe_reliefs(unanswered),
        requested=list_requested([row.Relief.id for row in rows]),
        causes=CAUSE_NAMES,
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
@allow(may_manage_dues)
def propose_relief() -> Response:
    """Propose a relief for a member, which a second person must approve."""
    form = ReliefForm()
    if submitted(form, lambda: _propose(form), _("A second person has to approve the concession.")):
        return redirect(url_for("dues.reliefs"), code=303)
    return _reliefs_page(form)


def _propose(form: ReliefForm) -> Relief:
    """Propose the relief that the validated form describes; a second person must then approve it."""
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
    """Approve a relief as the second person. Warn if an invoice was issued without it, which it does not lower."""
    form = PlainForm()
    if form.validate_on_submit() and attempt(form, lambda: actions.approve_relief(actor(), relief)):
        earlier_invoice = queries.find_invoice_before(relief)
        if relief.kind is ReliefKind.WRITE_OFF:
            flash_message(_("The debt has been reduced."))
            point_out_credit_note(reduction_of(relief))
        elif earlier_invoice is None:
            flash_message(_("The concession is now in effect."))
        else:
            flash_message(
                _(
                    "The concession is now in effect. Invoice %(number)s was issued earlier and does not include it.",
                    number=earlier_invoice.number,
                ),
                kind="warn",
                href=url_for("dues.correct", invoice_id=earlier_invoice.id) if may_manage_dues(actor()) else None,
                href_text=_("Correct"),
            )
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("dues.reliefs"), code=303)


@bp.post("/reliefs/<int:relief_id>/refuse")
@allow(may_approve_relief, relief=queries.get_relief)
def refuse_relief(relief: Relief) -> Response:
    """Refuse a proposed relief. If the member had asked for it, it is told by mail."""
    run_and_flash(lambda: actions.refuse_relief(actor(), relief), describe_ending(actor(), relief.proposed_by_id))
    return redirect(url_for("dues.reliefs"), code=303)


@bp.get("/restore")
@allow(may_restore_vote)
def restore() -> Response:
    plan = PlanRequestForm(formdata=None)
    return _restore_page(plan=plan, relief=ReliefRequestForm(formdata=None), shown=plan)


def _restore_page(plan: PlanRequestForm, relief: ReliefRequestForm, shown: FlaskForm) -> Response:
    """Show a member how it gets a suspended vote back: by paying, or by asking for instalments or a deferral.

    ``shown`` is the one of the two forms whose errors the page reports.
    """
    who = actor()
    today = today_here()
    currency = get_cluster().currency
    member_id = _own_member_id()
    standing = standing_of(member_id, today)
    last = find_last(member_id)
    return page(
        "dues/restore.html",
        form=shown,
        plan=plan.fill_choices(standing.overdue_minor, currency, today),
        relief=relief.fill_choices(standing, currency, today),
        standing=standing,
        payment=ask_account(member_id, today).payment,
        asked=last,
        waits=last is not None and last.state in WAITING,
        asks=may_ask_relief(who),
    )


@bp.post("/restore/plan")
@allow(may_ask_relief)
def ask_plan() -> Response:
    """Take a member's request to pay its late dues in monthly instalments."""
    # Validating needs only the choices, not their amounts. A page that is shown again fills those in.
    form = PlanRequestForm().fill_choices(late_minor=0, currency=get_cluster().currency, today=today_here())
    if submitted(form, lambda: _ask_plan(form), str(ASKED)):
        return redirect(url_for("dues.restore"), code=303)
    return _restore_page(plan=form, relief=ReliefRequestForm(formdata=None), shown=form)


def _ask_plan(form: PlanRequestForm) -> DuesRequest:
    """Store the request of the actor's member for monthly instalments, from the validated form."""
    return requests.ask_relief(
        actor(),
        get_member(_own_member_id()),
        kind=ReliefKind.PLAN,
        parts=int_value(form.parts),
        valid_from=date_value(form.first_on),
        reason=text_value(form.why),
        today=today_here(),
    )


@bp.post("/restore/relief")
@allow(may_ask_relief)
def ask_relief() -> Response:
    """Take a member's request to defer a share of what it owes, so that it gets its vote back."""
    today = today_here()
    form = ReliefRequestForm().fill_choices(standing_of(_own_member_id(), today), get_cluster().currency, today)
    if submitted(form, lambda: _ask_relief(form), str(ASKED)):
        return redirect(url_for("dues.restore"), code=303)
    return _restore_page(plan=PlanRequestForm(formdata=None), relief=form, shown=form)


def _ask_relief(form: ReliefRequestForm) -> DuesRequest:
    """Store the request of the actor's member for a deferral (a waiver) from today, from the validated form."""
    return requests.ask_relief(
        actor(),
        get_member(_own_member_id()),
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
    """Withdraw the member's request for instalments or relief, if one still waits for its answer."""
    waiting = find_waiting(_own_member_id())
    if PlainForm().validate_on_submit() and waiting is not None:
        requests.withdraw_request(actor(), waiting)
        flash_message(_("Request withdrawn"))
    return redirect(url_for("dues.restore"), code=303)


@bp.post("/requests/<int:asked_id>/propose")
@allow(may_manage_dues, asked=get_request)
def take_up(asked: DuesRequest) -> Response:
    """The first of two persons is for it."""
    act = partial(actions.take_up, actor(), asked, asked.member)
    run_and_flash(act, _("A second person has to approve the concession."))
    return redirect(url_for("dues.reliefs"), code=303)


@bp.route("/requests/<int:asked_id>/decline", methods=["GET", "POST"])
@allow(may_manage_dues, asked=get_request)
def decline(asked: DuesRequest) -> Response:
    """Decline a member's request for instalments or relief, with a reason that it gets by mail."""
    form = DeclineForm()
    if submitted(
        form,
        lambda: requests.decline_request(actor(), asked, remark=text_value(form.remark)),
        _("The request has been declined. The member will get your reason by email."),
    ):
        return redirect(url_for("dues.reliefs"), code=303)
    return page("dues/decline.html", form=form, found=asked, member=asked.member)

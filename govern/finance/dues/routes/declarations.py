"""Declared figures and their approval; reliefs and their second person."""

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.finance.dues import rules
from govern.finance.dues.actions import declarations as actions
from govern.finance.dues.forms import QueryForm, RecordUnitsForm, ReliefForm, UnitsForm
from govern.finance.dues.models import Relief, UnitDeclaration
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.accounts import list_granted
from govern.finance.dues.queries.declarations import list_requests
from govern.finance.dues.queries.pending import first_unbilled
from govern.finance.dues.routes import bp
from govern.finance.dues.rules.declarations import ReliefKind, may_approve_relief, may_declare_units
from govern.finance.invoices.queries.payers import get_payer
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member, list_names
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed
from govern.web.forms import PlainForm, accepted, attempt, date_value, flash_message, int_value, text_value
from govern.web.pages import page
from govern.web.years import asked_year

KINDS = {
    ReliefKind.REDUCTION: _l("Less dues"),
    ReliefKind.ZERO: _l("No dues"),
    ReliefKind.IN_KIND: _l("Contribution in kind"),
    ReliefKind.WAIVER: _l("Deferral: pay later"),
    ReliefKind.HOLD: _l("Vote in spite of late dues"),
    ReliefKind.PLAN: _l("Monthly parts"),
    ReliefKind.WRITE_OFF: _l("Write-off"),
}
PROPOSED = tuple(kind for kind in KINDS if kind not in (ReliefKind.PLAN, ReliefKind.WRITE_OFF))
"""Monthly parts begin with a request of the member, a write-off on its statement."""


@bp.get("/units")
@allow(rules.may_read_units)
def units() -> Response:
    """What was declared: a member sees its own, the secretariat everybody's."""
    return _units_page(_offered(_form_of()(formdata=None)), QueryForm(formdata=None))


def _form_of() -> type[UnitsForm]:
    return RecordUnitsForm if rules.may_manage_dues(actor()) else UnitsForm


def _offered(form: UnitsForm) -> UnitsForm:
    """What may be declared for the year of the form, the first that is not billed when it is new."""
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
    keeps, declares = rules.may_manage_dues(who), may_declare_units(who)
    year = asked_year()
    return page(
        "dues/units.html",
        form=form,
        query=query,
        rows=queries.list_declarations(who, year),
        declares=declares,
        keeps=keeps,
        members=list_names() if keeps else [],
        year=year,
    )


@bp.post("/units")
@allow(may_declare_units)
def declare_units() -> Response:
    """Declare a figure; it bills once it is approved."""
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
    if form.validate_on_submit() and attempt(form, lambda: _declare(form, get_payer(text_value(form.member)))):
        flash_message(_("Saved."))
        return redirect(url_for("dues.units"), code=303)
    return _units_page(form, QueryForm(formdata=None))


def _declare(form: UnitsForm, member: Member) -> UnitDeclaration:
    said = {"unit": text_value(form.unit), "value": text_value(form.value), "evidence": text_value(form.evidence)}
    action = actions.record_figure if rules.may_manage_dues(actor()) else actions.declare_units
    return action(actor(), member, year=int_value(form.year), on=today_here(), **said)


@bp.post("/units/<int:declaration_id>/approve")
@allow(rules.may_manage_dues, declaration=queries.get_declaration)
def approve_units(declaration: UnitDeclaration) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and attempt(
        form, lambda: actions.approve_units(actor(), declaration, on=today_here())
    ):
        flash_message(_("Declared figure approved"))
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")
    return redirect(url_for("dues.units"), code=303)


@bp.post("/units/<int:declaration_id>/query")
@allow(rules.may_manage_dues, declaration=queries.get_declaration)
def query_units(declaration: UnitDeclaration) -> Response:
    form = QueryForm()
    if form.validate_on_submit() and accepted(
        form, lambda: actions.query_units(actor(), declaration, remark=text_value(form.remark), on=today_here())
    ):
        flash_message(_("The question is sent to the member."))
        return redirect(url_for("dues.units"), code=303)
    return _units_page(_offered(RecordUnitsForm(formdata=None)), form)


@bp.get("/reliefs")
@allow(rules.may_read_ledger)
def reliefs() -> Response:
    """Reliefs: those that wait for a second person, those that hold, those that ended."""
    return _reliefs_page(_relief_form(ReliefForm(formdata=None)))


def _relief_form(form: ReliefForm) -> ReliefForm:
    form.kind.choices = [SelectChoice(kind.value, text) for kind, text in KINDS.items() if kind in PROPOSED]
    return form


def _reliefs_page(form: ReliefForm) -> Response:
    who, cluster, year = actor(), get_cluster(), asked_year()
    movements = list_granted()
    return page(
        "dues/reliefs.html",
        form=form,
        rows=queries.list_reliefs(year),
        year=year,
        members=list_names(),
        asked=list_requests(),
        kinds=KINDS,
        fixed={one.relief_id: -one.amount_minor for one in movements if one.last_on},
        undone={one.relief_id for one in movements} - {one.relief_id for one in movements if not one.counter},
        today=today_here(),
        currency=cluster.currency,
        keeps=rules.may_manage_dues(who),
        approves=may_approve_relief(who),
        user_id=who.user_id,
    )


@bp.post("/reliefs")
@allow(rules.may_manage_dues)
def propose_relief() -> Response:
    """Propose a relief; a second person approves it."""
    form = _relief_form(ReliefForm())
    if form.validate_on_submit() and attempt(form, lambda: _propose(form)):
        flash_message(_("A second person has to approve the relief."))
        return redirect(url_for("dues.reliefs"), code=303)
    return _reliefs_page(form)


def _propose(form: ReliefForm) -> Relief:
    return actions.propose_relief(
        actor(),
        get_payer(text_value(form.member)),
        kind=ReliefKind(text_value(form.kind)),
        percent=form.percent.data or 0,
        amount_minor=minor_typed(text_value(form.amount), get_cluster().currency) if text_value(form.amount) else 0,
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

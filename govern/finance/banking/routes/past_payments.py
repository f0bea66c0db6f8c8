"""The pages that record past payments from a table."""

import json
from collections.abc import Mapping, Sequence

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.finance.banking.actions import past as actions
from govern.finance.banking.forms.statements import PAST_FIELDS, PastForm, RecordForm
from govern.finance.banking.models import PastImport
from govern.finance.banking.queries.past import get_past_import, list_past_imports, plan_of, sum_recovered
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.rules.access import may_manage_bank
from govern.finance.banking.rules.past import HEADINGS, PastPlan, understood
from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.services.cluster.queries import get_cluster, today_here, written_here
from govern.tables.headings import columns_by
from govern.tables.sheet import read_sheet
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.columns import columns_page, save_chosen_columns
from govern.web.forms import PlainForm, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ROWS_SHOWN = 200


def _redirect_to_past_import(run: PastImport) -> Response:
    return redirect(url_for("banking.show_past", run_id=run.id), code=303)


@bp.route("/past-payments", methods=["GET", "POST"])
@allow(may_manage_bank)
@reads_first
def past_imports() -> Response:
    form = PastForm()
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload_past(form))):
        return _redirect_to_past_import(run)
    return page("banking/past_imports.html", form=form, runs=list_past_imports())


def _upload_past(form: PastForm) -> PastImport:
    name = secure_filename(form.file.data.filename or "") or "payments"
    return actions.upload_past(actor(), file_name=name, content=form.file.data.read())


@bp.get("/past-payments/<int:run_id>")
@allow(may_manage_bank, run=get_past_import)
def show_past(run: PastImport) -> Response:
    """Show what a table would record, or the result once it is recorded."""
    return _past_page(run, RecordForm(formdata=None))


def _past_page(run: PastImport, form: RecordForm) -> Response:
    """Show what a waiting table would record, or what an import has recorded and refused."""
    plan: PastPlan | None = None
    if run.content is not None:
        given = json.loads(run.mapping)
        try:
            plan = plan_of(run.content, given, today=today_here())
        except InputError as unclear:  # the columns cannot be told: somebody has to say which is which
            return _past_columns_page(run, unclear.faults)
    currency = get_cluster().currency
    refused = [{"row": row, "field": field, "why": why} for row, field, why in unpacked(json.loads(run.refused_rows))]
    return page(
        "banking/past_import.html", form=form, run=run, plan=plan, refused=refused, currency=currency, most=ROWS_SHOWN
    )


@bp.route("/past-payments/<int:run_id>/columns", methods=["GET", "POST"])
@allow(may_manage_bank, run=get_past_import)
@reads_first
def past_columns(run: PastImport) -> Response:
    """Let a person say what the columns of a table of past payments hold."""
    form = PlainForm()

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        if not run.content:
            return ()
        return read_sheet(run.content, understood, written_here(written)).headers

    def keep(given: Mapping[str, str], name: str) -> None:
        actions.map_past(actor(), run, given, name=name)

    if save_chosen_columns(form, keep, headers):
        return _redirect_to_past_import(run)
    return _past_columns_page(run, [], form)


def _past_columns_page(run: PastImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _redirect_to_past_import(run)
    given = json.loads(run.mapping)
    sheet = read_sheet(run.content, understood, written_here(given))
    return columns_page(
        form or PlainForm(formdata=None),
        sheet,
        columns_by(sheet.headers, HEADINGS, given),
        given,
        fields=PAST_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Payments"), url_for("banking.index")), (_("Past payments"), url_for("banking.past_imports"))],
        action=url_for("banking.past_columns", run_id=run.id),
        back=url_for("banking.past_imports"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/past-payments/<int:run_id>/record")
@allow(may_manage_bank, run=get_past_import)
@reads_first
def record_past(run: PastImport) -> Response:
    """Record the payments of a table, and say how much of them went to debts that were written off."""
    form = RecordForm()
    plan = None
    if form.validate_on_submit():
        plan = attempt(form, lambda: _record(run, form))
    if plan is None:
        return _past_page(run, form)
    flash_message(ngettext("%(num)s payment recorded.", "%(num)s payments recorded.", len(plan.created)))
    if recovered := sum_recovered(run):
        amount = formats.current().money(recovered, get_cluster().currency)
        flash_message(
            _("Of the total, %(amount)s has gone towards debts that had been written off.", amount=amount), kind="info"
        )
    return _redirect_to_past_import(run)


def _record(run: PastImport, form: RecordForm) -> PastPlan:
    today = today_here()
    try:
        return actions.record_past(
            actor(), run, today=today, into=form.account.data, skip_refused=bool(form.skip_refused.data)
        )
    except InputError as refused:  # the page names every row below; above it the number is enough
        message = ngettext(
            "%(num)s row has an error. Correct the file, or continue without this row.",
            "%(num)s rows have errors. Correct the file, or continue without these rows.",
            len(refused.faults),
        )
        raise InputError(message) from None


@bp.post("/past-payments/<int:run_id>/discard")
@allow(may_manage_bank, run=get_past_import)
def discard_past(run: PastImport) -> Response:
    form = RecordForm()
    if submitted(
        form, lambda: actions.discard_past(actor(), run), _("The import has been cancelled. Nothing was changed.")
    ):
        return redirect(url_for("banking.past_imports"), code=303)
    return _past_page(run, form)


@bp.route("/past-payments/<int:run_id>/undo", methods=["GET", "POST"])
@allow(may_manage_bank, run=get_past_import)
def undo_past(run: PastImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.undo_past(actor(), run), _("The import has been undone.")):
        return _redirect_to_past_import(run)
    return page("banking/past_undo.html", form=form, run=run)

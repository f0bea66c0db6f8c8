"""Past payments from a table: upload, say which column is what, check, record, undo."""

import json
from collections.abc import Mapping, Sequence

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.finance.banking import rules
from govern.finance.banking.actions import past as actions
from govern.finance.banking.forms import PAST_FIELDS, PastForm, RecordForm
from govern.finance.banking.models import PastImport
from govern.finance.banking.queries import past as queries
from govern.finance.banking.routes import bp
from govern.finance.banking.rules.past import HEADINGS, PastPlan, understood
from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.services.cluster.queries import get_cluster, today_here, written_here
from govern.tables.headings import columns_by
from govern.tables.sheet import read_sheet
from govern.web.access import actor, allow
from govern.web.columns import columns_kept, columns_page
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ROWS_SHOWN = 200


def _at(run: PastImport) -> Response:
    return redirect(url_for("banking.show_past", run_id=run.id), code=303)


@bp.route("/past-payments", methods=["GET", "POST"])
@allow(rules.may_manage_bank)
@reads_first
def past_imports() -> Response:
    form = PastForm()
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload(form))):
        return _at(run)
    return page("banking/past_imports.html", form=form, runs=queries.list_past_imports())


def _upload(form: PastForm) -> PastImport:
    name = secure_filename(form.file.data.filename or "") or "payments"
    return actions.upload_past(actor(), file_name=name, content=form.file.data.read())


@bp.get("/past-payments/<int:run_id>")
@allow(rules.may_manage_bank, run=queries.get_past_import)
def show_past(run: PastImport) -> Response:
    """The check before, the result after."""
    return _past_page(run, RecordForm(formdata=None))


def _past_page(run: PastImport, form: RecordForm) -> Response:
    plan: PastPlan | None = None
    if run.content is not None:
        try:
            plan = queries.plan_of(run.content, json.loads(run.mapping), today=today_here())
        except InputError as unclear:  # the columns cannot be told: somebody has to say which is which
            return _columns_page(run, unclear.faults)
    currency = get_cluster().currency
    refused = [{"row": row, "field": field, "why": why} for row, field, why in unpacked(json.loads(run.refused_rows))]
    return page(
        "banking/past_import.html", form=form, run=run, plan=plan, refused=refused, currency=currency, most=ROWS_SHOWN
    )


@bp.route("/past-payments/<int:run_id>/columns", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=queries.get_past_import)
@reads_first
def past_columns(run: PastImport) -> Response:
    form, key = PlainForm(), run.id

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        return read_sheet(run.content, understood, written_here(written)).headers if run.content else ()

    if columns_kept(
        form, lambda given, name: actions.map_past(actor(), queries.get_past_import(key), given, name=name), headers
    ):
        return _at(queries.get_past_import(key))
    return _columns_page(queries.get_past_import(key), [], form)


def _columns_page(run: PastImport, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _at(run)
    given = json.loads(run.mapping)
    sheet = read_sheet(run.content, understood, written_here(given))
    return columns_page(
        form or PlainForm(formdata=None),
        sheet,
        columns_by(sheet.headers, HEADINGS, given),
        given,
        fields=PAST_FIELDS,
        file_name=run.file_name,
        crumbs=[(_("Bank"), url_for("banking.index")), (_("Past payments"), url_for("banking.past_imports"))],
        action=url_for("banking.past_columns", run_id=run.id),
        back=url_for("banking.past_imports"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/past-payments/<int:run_id>/record")
@allow(rules.may_manage_bank, run=queries.get_past_import)
@reads_first
def record_past(run: PastImport) -> Response:
    form, key = RecordForm(), run.id
    plan = attempt(form, lambda: _record(run, form)) if form.validate_on_submit() else None
    if plan is None:
        return _past_page(queries.get_past_import(key), form)
    flash_message(ngettext("%(num)s payment recorded.", "%(num)s payments recorded.", len(plan.created)))
    return _at(run)


def _record(run: PastImport, form: RecordForm) -> PastPlan:
    today = today_here()
    try:
        return actions.record_past(actor(), run, today=today, skip_refused=bool(form.skip_refused.data))
    except InputError as refused:  # the page names every row below; above it the number is enough
        message = ngettext(
            "%(num)s row has an error. Correct the table, or go on without this row.",
            "%(num)s errors. Correct the table, or go on without these rows.",
            len(refused.faults),
        )
        raise InputError(message) from None


@bp.post("/past-payments/<int:run_id>/discard")
@allow(rules.may_manage_bank, run=queries.get_past_import)
def discard_past(run: PastImport) -> Response:
    form, key = RecordForm(), run.id
    if form.validate_on_submit() and accepted(form, lambda: actions.discard_past(actor(), run)):
        flash_message(_("The import is cancelled. Nothing was changed."))
        return redirect(url_for("banking.past_imports"), code=303)
    return _past_page(queries.get_past_import(key), form)


@bp.route("/past-payments/<int:run_id>/undo", methods=["GET", "POST"])
@allow(rules.may_manage_bank, run=queries.get_past_import)
def undo_past(run: PastImport) -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.undo_past(actor(), run), _("The import is undone.")):
        return _at(run)
    return page("banking/past_undo.html", form=form, run=run)

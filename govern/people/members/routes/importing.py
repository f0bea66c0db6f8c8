"""Importing members in the browser: upload, check, apply, undo."""

import json
from collections.abc import Mapping, Sequence

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.utils import secure_filename
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.kernel.messages import unpacked
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.actions.importing import (
    apply_import,
    discard_import,
    hand_to_worker,
    map_columns,
    read_import,
    upload_import,
)
from govern.people.members.forms.importing import FIELD_NAMES, ApplyForm, UploadForm
from govern.people.members.forms.representatives import ROLE_NAMES
from govern.people.members.models import ImportRun
from govern.people.members.queries.imports import find_progress, get_run, list_runs, plan_of
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.import_columns import columns_of, understood
from govern.people.members.rules.import_plan import Plan, RowFault
from govern.people.members.signals import dues_reader
from govern.services.cluster.queries import today_here, written_here
from govern.services.cluster.signals import next_setup_page
from govern.tables.days import WHICH_ORDER
from govern.tables.sheet import read_sheet
from govern.web.access import actor, allow
from govern.web.columns import columns_page, save_chosen_columns
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ROWS_SHOWN = 200
MOST_AT_ONCE = 2000
"""Rows written while the browser waits; a longer file is the worker's."""


def _at(run: ImportRun) -> Response:
    return redirect(url_for("members.show_import", run_id=run.id), code=303)


@bp.route("/imports", methods=["GET", "POST"])
@allow(may_manage_members)
@reads_first
def imports() -> Response:
    form = UploadForm()
    if form.validate_on_submit() and (run := attempt(form, lambda: _upload(form))):
        return _at(run)
    return page("members/imports.html", form=form, runs=list_runs())


def _upload(form: UploadForm) -> ImportRun:
    name = secure_filename(form.file.data.filename or "") or "members"
    content = form.file.data.read()
    return upload_import(actor(), file_name=name, content=content, given={}, today=today_here())


@bp.get("/imports/<int:run_id>")
@allow(may_manage_members, run=get_run)
def show_import(run: ImportRun) -> Response:
    """Show the check of a file before it is applied, and the result afterwards."""
    return _import_page(run, ApplyForm(formdata=None))


def _import_page(run: ImportRun, form: ApplyForm) -> Response:
    """Show what a waiting file would do, how far the worker is with it, or what it has done."""
    plan: Plan | None = None
    progress = find_progress(run.id)
    worker_is_at_it = progress is not None and not progress.finished
    if run.content is not None and not worker_is_at_it:
        try:
            plan = plan_of(run.content, json.loads(run.mapping), today=today_here())
        except InputError as unclear:  # the columns cannot be told apart: somebody has to say which is which
            return _columns_page(run, unclear.faults)
        if plan.needs_date_order and not form.errors:
            return _columns_page(run, [WHICH_ORDER])
    likenesses = {}
    if plan is not None:
        form.ask_about_duplicates(plan, ROWS_SHOWN)
        likenesses = {str(row): likeness.text for row, likeness in plan.duplicates.items()}
        refused = plan.refused
    else:
        refused = [RowFault(row, field, why) for row, field, why in unpacked(json.loads(run.refused_rows))]
    return page(
        "members/import.html",
        form=form,
        run=run,
        plan=plan,
        refused=refused,
        likenesses=likenesses,
        most=ROWS_SHOWN,
        progress=progress,
        names=FIELD_NAMES,
        role_names=ROLE_NAMES,
    )


@bp.route("/imports/<int:run_id>/columns", methods=["GET", "POST"])
@allow(may_manage_members, run=get_run)
@reads_first
def columns(run: ImportRun) -> Response:
    """Let the secretariat say which column of the file holds which field."""
    form = PlainForm()

    def save(given: Mapping[str, str], name: str) -> None:
        map_columns(actor(), run, given, name=name)

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        if not run.content:
            return ()
        return read_sheet(run.content, understood, written_here(written)).headers

    if save_chosen_columns(form, save, headers):
        return _at(run)
    return _columns_page(run, [], form)


def _columns_page(run: ImportRun, unclear: Sequence[str], form: PlainForm | None = None) -> Response:
    if run.content is None:
        return _at(run)
    given = json.loads(run.mapping)
    sheet = read_import(run)
    return columns_page(
        form or PlainForm(formdata=None),
        sheet,
        columns_of(sheet, given),
        given,
        fields=FIELD_NAMES,
        file_name=run.file_name,
        crumbs=[(_("Members"), url_for("members.index")), (_("Import"), url_for("members.imports"))],
        action=url_for("members.columns", run_id=run.id),
        back=url_for("members.imports"),
        unclear=unclear,
        keeps=True,
    )


@bp.post("/imports/<int:run_id>/apply")
@allow(may_manage_members, run=get_run)
@reads_first
def apply(run: ImportRun) -> Response:
    """Write the whole file, or nothing and say why. A large file is handed to the worker."""
    form = ApplyForm()
    if not form.validate_on_submit():
        return _import_page(run, form)
    rows = len(read_import(run).rows) if run.content else 0
    if rows > MOST_AT_ONCE:
        skip_refused = bool(form.skip_refused.data)
        leave_out = form.leave_out.data or ()
        if accepted(
            form, lambda: hand_to_worker(actor(), run, rows=rows, skip_refused=skip_refused, leave_out=leave_out)
        ):
            return _at(run)
        return _import_page(run, form)

    plan = attempt(form, lambda: _apply(run, form))
    if plan is None:
        return _import_page(run, form)
    for year in sorted({figure.year for change in plan.changed for figure in change.figures}):
        dues_reader.get().warn_of_differences(year)
    count = len(plan.created) + len(plan.changed)
    message = ngettext("%(num)s member imported.", "%(num)s members imported.", count)
    # Rows that were refused must be seen before going on.
    if not plan.refused and (next_page := next_setup_page.get()("members")):
        flash_message(message, href=_at(run).location, href_text=_("View the imported records"))
        return redirect(next_page, code=303)
    if plan.people:
        flash_message(message, href=url_for("members.invitations"), href_text=_("Invite people"))
    else:
        flash_message(message)
    return _at(run)


def _apply(run: ImportRun, form: ApplyForm) -> Plan:
    """Apply the file; where rows are refused, raise one InputError with their number."""
    today = today_here()
    leave_out = form.leave_out.data or ()
    try:
        return apply_import(actor(), run, today=today, skip_refused=bool(form.skip_refused.data), leave_out=leave_out)
    except InputError as refused:  # the page names every row below; above it the number is enough
        count = len(refused.faults)
        message = ngettext(
            "%(num)s row has an error. Correct the file, or continue without this row.",
            "%(num)s rows have errors. Correct the file, or continue without these rows.",
            count,
        )
        raise InputError(message) from None


@bp.post("/imports/<int:run_id>/discard")
@allow(may_manage_members, run=get_run)
def discard(run: ImportRun) -> Response:
    if PlainForm().validate_on_submit():
        discard_import(actor(), run)
        flash_message(_("The import has been cancelled. Nothing was changed."))
    return redirect(url_for("members.imports"), code=303)


@bp.route("/imports/<int:run_id>/undo", methods=["GET", "POST"])
@allow(may_manage_members, run=get_run)
def undo(run: ImportRun) -> Response:
    form = PlainForm()
    if submitted(form, lambda: undo_import(actor(), run), _("The import has been undone.")):
        return _at(run)
    return page("members/undo.html", form=form, run=run)

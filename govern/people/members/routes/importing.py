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
from govern.people.members import rules
from govern.people.members.actions.importing import (
    apply_import,
    discard_import,
    hand_to_worker,
    map_columns,
    read_import,
    undo_import,
    upload_import,
)
from govern.people.members.forms import FIELD_NAMES, ROLE_NAMES, ApplyForm, UploadForm
from govern.people.members.models import ImportRun
from govern.people.members.queries.imports import find_progress, get_run, list_runs, plan_of
from govern.people.members.routes import bp
from govern.people.members.rules.importing import Plan, Refused, columns_of, understood
from govern.services.cluster.queries import today_here, written_here
from govern.tables.sheet import read_sheet
from govern.web.access import actor, allow
from govern.web.columns import columns_kept, columns_page
from govern.web.forms import PlainForm, accepted, attempt, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ROWS_SHOWN = 200
MOST_AT_ONCE = 2000
"""Rows written while the browser waits; a longer file is the worker's."""


def _at(run: ImportRun) -> Response:
    return redirect(url_for("members.show_import", run_id=run.id), code=303)


@bp.route("/imports", methods=["GET", "POST"])
@allow(rules.may_manage_members)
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
@allow(rules.may_manage_members, run=get_run)
def show_import(run: ImportRun) -> Response:
    """The check before, the result after."""
    return _import_page(run, ApplyForm(formdata=None))


def _import_page(run: ImportRun, form: ApplyForm) -> Response:
    plan: Plan | None = None
    progress = find_progress(run.id)
    if run.content is not None and (progress is None or progress.finished):
        try:
            plan = plan_of(run.content, json.loads(run.mapping), today=today_here())
        except InputError as unclear:  # the columns cannot be told: somebody has to say which is which
            return _columns_page(run, unclear.faults)
    return page(
        "members/import.html",
        form=form,
        run=run,
        plan=plan,
        refused=plan.refused if plan else [Refused(*one) for one in unpacked(json.loads(run.refused_rows))],
        most=ROWS_SHOWN,
        progress=progress,
        names=FIELD_NAMES,
        role_names=ROLE_NAMES,
    )


@bp.route("/imports/<int:run_id>/columns", methods=["GET", "POST"])
@allow(rules.may_manage_members, run=get_run)
@reads_first
def columns(run: ImportRun) -> Response:
    form = PlainForm()

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        return read_sheet(run.content, understood, written_here(written)).headers if run.content else ()

    if columns_kept(form, lambda given, name: map_columns(actor(), run, given, name=name), headers):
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
@allow(rules.may_manage_members, run=get_run)
@reads_first
def apply(run: ImportRun) -> Response:
    """Write it all, or nothing and say why; a large file is written by the worker."""
    form = ApplyForm()
    if not form.validate_on_submit():
        return _import_page(run, form)
    rows = len(read_import(run).rows) if run.content else 0
    if rows > MOST_AT_ONCE:
        skip = bool(form.skip_refused.data)
        if accepted(form, lambda: hand_to_worker(actor(), run, rows=rows, skip_refused=skip)):
            return _at(run)
        return _import_page(run, form)
    plan = attempt(form, lambda: _apply(run, form))
    if plan is None:
        return _import_page(run, form)
    count = len(plan.created) + len(plan.changed)
    way = {"href": url_for("members.invitations"), "href_text": _("Invite people")} if plan.people else {}
    flash_message(ngettext("%(num)s member imported.", "%(num)s members imported.", count), **way)
    return _at(run)


def _apply(run: ImportRun, form: ApplyForm) -> Plan:
    today = today_here()
    try:
        return apply_import(actor(), run, today=today, skip_refused=bool(form.skip_refused.data))
    except InputError as refused:  # the page names every row below; above it the number is enough
        count = len(refused.faults)
        message = ngettext(
            "%(num)s row has an error. Correct the file, or continue without this row.",
            "%(num)s rows have errors. Correct the file, or continue without these rows.",
            count,
        )
        raise InputError(message) from None


@bp.post("/imports/<int:run_id>/discard")
@allow(rules.may_manage_members, run=get_run)
def discard(run: ImportRun) -> Response:
    if PlainForm().validate_on_submit():
        discard_import(actor(), run)
        flash_message(_("The import is cancelled. Nothing was changed."))
    return redirect(url_for("members.imports"), code=303)


@bp.route("/imports/<int:run_id>/undo", methods=["GET", "POST"])
@allow(rules.may_manage_members, run=get_run)
def undo(run: ImportRun) -> Response:
    form = PlainForm()
    if submitted(form, lambda: undo_import(actor(), run), _("The import is undone.")):
        return _at(run)
    return page("members/undo.html", form=form, run=run)

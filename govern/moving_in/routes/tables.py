"""The import of any kind of table: upload, columns, preview, import, undo."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, StepMissingError
from govern.kernel.links import link_to
from govern.kernel.texts import printable
from govern.moving_in import actions, queries
from govern.moving_in.forms import ImportForm
from govern.moving_in.models import TableImport
from govern.moving_in.queries import Upload, get_kind, get_upload
from govern.moving_in.routes.blueprint import bp
from govern.moving_in.rules.access import may_import_table
from govern.moving_in.signals import TableKind
from govern.people.members.forms.importing import UploadForm
from govern.services.cluster.routes.setting_up import to_next_step
from govern.services.cluster.rules.settings import Past
from govern.services.files.routes import send_table
from govern.services.files.rules.uploads import LONGEST_NAME
from govern.tables.sheet import Sheet
from govern.web.access import actor, allow
from govern.web.columns import columns_page, save_chosen_columns
from govern.web.forms import PlainForm, accepted, attempt, flash_message, run_and_flash, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first

ROWS_SHOWN = 200


@bp.route("/tables/<kind_id>", methods=["GET", "POST"])
@allow(may_import_table, kind=get_kind)
@reads_first
def table(kind: TableKind[Any]) -> Response:
    """Take a file, and show the columns and the earlier imports of its kind."""
    form = UploadForm()

    def act() -> TableImport:
        name = printable(form.file.data.filename)[-LONGEST_NAME:]
        return actions.upload_table(kind, file_name=name, content=form.file.data.read())

    if form.validate_on_submit() and (run := attempt(form, act)):
        return redirect(_address_of(run), code=303)
    return page("moving_in/table.html", form=form, kind=kind, runs=queries.list_imported(kind.key))


@bp.get("/tables/<kind_id>/template")
@allow(may_import_table, kind=get_kind)
def template(kind: TableKind[Any]) -> Response:
    return send_table(kind.key, kind.head, [])


@bp.route("/imports/<int:upload_id>", methods=["GET", "POST"])
@allow(may_import_table, upload=get_upload)
@reads_first
def show(upload: Upload) -> Response:
    """Show what a file would bring in, and import it; afterwards show what became of it."""
    run = upload.run
    kind = upload.kind
    form_class = kind.form or ImportForm
    form = form_class()

    def answer() -> None:
        if "answered" in request.form:
            actions.answer_proposals(actor(), upload, request.form)

    def act() -> None:
        answer()
        try:
            actions.import_table(actor(), upload, form.data, skip_faulty=form.skip_faulty.data)
        except StepMissingError as missing:
            # The page of the missing step leads back to this import.
            missing.link = link_to(missing.link.endpoint, **missing.link.values, upload=run.id)
            raise

    if "as_election" in request.form:
        if form.validate_on_submit() and accepted(form, answer):
            return redirect(url_for("paper_votes.new", kind="election", draft=run.id), code=303)
    elif form.validate_on_submit() and accepted(form, act):
        done = ngettext("%(num)s row imported.", "%(num)s rows imported.", run.row_count)
        if kind.next_address and (next_address := kind.next_address(run)):
            flash_message(done)
            return redirect(next_address, code=303)
        flash_message(done, href=url_for(kind.list_page), href_text=_("View the imported records"))
        return to_next_step(Past.MOVING_IN, url_for("moving_in.index"))
    if run.content is None:
        return page("moving_in/imported.html", form=form, run=run, kind=kind, crumbs=_crumbs(kind))
    return _preview_page(upload, form)


def _preview_page(upload: Upload, form: ImportForm) -> Response:
    sheet = queries.read_upload(upload)
    try:
        plan = queries.plan_upload(actor(), upload, sheet)
    except InputError as unclear:
        return _columns_page(upload, sheet, PlainForm(formdata=None), unclear.faults)
    taken = queries.find_columns(upload, sheet)
    ignored = [heading for place, heading in enumerate(sheet.headers) if place not in taken]
    usual = [column for column in upload.kind.columns if not column.rare]
    filled = [column for column in usual if any(line.values[column.key] for line in plan.lines)]
    return page(
        "moving_in/preview.html",
        form=form,
        upload_form=UploadForm(formdata=None),
        run=upload.run,
        kind=upload.kind,
        crumbs=_crumbs(upload.kind),
        plan=plan,
        columns=filled,
        ignored=ignored,
        left_out=sheet.left_out,
        most=ROWS_SHOWN,
    )


@bp.route("/imports/<int:upload_id>/columns", methods=["GET", "POST"])
@allow(may_import_table, upload=get_upload)
@reads_first
def columns(upload: Upload) -> Response:
    form = PlainForm()

    def save(given: Mapping[str, str], _name: str) -> None:
        actions.map_columns(upload, given)

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        return queries.read_table(upload.kind, queries.waiting_content(upload.run), written).headers

    if upload.run.content is None or save_chosen_columns(form, save, headers):
        return redirect(_address_of(upload.run), code=303)
    return _columns_page(upload, queries.read_upload(upload), form, [])


def _columns_page(upload: Upload, sheet: Sheet, form: PlainForm, unclear: Sequence[str]) -> Response:
    return columns_page(
        form,
        sheet,
        queries.find_columns(upload, sheet),
        upload.run.given,
        fields=upload.kind.labels,
        file_name=upload.run.file_name,
        crumbs=_crumbs(upload.kind),
        action=url_for("moving_in.columns", upload_id=upload.run.id),
        back=url_for("moving_in.table", kind_id=upload.kind.key),
        unclear=unclear,
        has_file=True,
    )


@bp.post("/imports/<int:upload_id>/cancel")
@allow(may_import_table, upload=get_upload)
def cancel(upload: Upload) -> Response:
    run_and_flash(lambda: actions.cancel_import(upload.run), _("The import has been cancelled. Nothing was changed."))
    return redirect(url_for("moving_in.table", kind_id=upload.kind.key), code=303)


@bp.route("/imports/<int:upload_id>/undo", methods=["GET", "POST"])
@allow(may_import_table, upload=get_upload)
def undo(upload: Upload) -> Response:
    run = upload.run
    kind = upload.kind
    if kind.undo_address and run.imported_at and (elsewhere := kind.undo_address(run)):
        return redirect(elsewhere, code=303)
    form = PlainForm()
    back = url_for("moving_in.table", kind_id=kind.key)
    if submitted(form, lambda: actions.undo_import(actor(), upload), _("The import has been undone.")):
        return redirect(back, code=303)
    return page("moving_in/undo.html", form=form, run=run, text=kind.undo_text, crumbs=_crumbs(kind), back=back)


def _address_of(run: TableImport) -> str:
    return url_for("moving_in.show", upload_id=run.id)


def _crumbs(kind: TableKind[Any]) -> list[tuple[str, str]]:
    return [
        (_("Import records"), url_for("moving_in.index")),
        (kind.title, url_for("moving_in.table", kind_id=kind.key)),
    ]

"""The pages of every import of a table: upload and history, columns, preview, result, undo."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.texts import printable
from govern.moving_in.forms import ImportForm, UploadForm
from govern.moving_in.importers.base import ROWS_SHOWN, Import, Importer
from govern.moving_in.importers.lookup import get_import, get_importer
from govern.moving_in.queries import FINISHED
from govern.moving_in.routes.blueprint import bp
from govern.moving_in.rules.access import may_import_table
from govern.moving_in.rules.remarks import group_by_cause
from govern.services.files.routes import send_table
from govern.services.files.rules.uploads import LONGEST_NAME
from govern.tables.sheet import Sheet
from govern.web.access import allow
from govern.web.columns import columns_page, save_chosen_columns
from govern.web.forms import PlainForm, attempt, run_and_flash, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.route("/tables/<kind_id>", methods=["GET", "POST"])
@allow(may_import_table, kind=get_importer)
@reads_first
def table(kind: Importer[Any]) -> Response:
    """Take a file, and show the columns and the earlier imports of its kind."""
    form = UploadForm()

    def act() -> Import:
        name = printable(form.file.data.filename)[-LONGEST_NAME:]
        return Import(kind.upload(name, form.file.data.read()), kind)

    if form.validate_on_submit() and (upload := attempt(form, act)):
        return redirect(_address_of(upload), code=303)
    return page("moving_in/table.html", form=form, kind=kind, runs=kind.list_runs())


@bp.get("/tables/<kind_id>/template")
@allow(may_import_table, kind=get_importer)
def template(kind: Importer[Any]) -> Response:
    return send_table(kind.key, kind.head, [])


@bp.route("/imports/<upload_id>", methods=["GET", "POST"])
@allow(may_import_table, upload=get_import)
@reads_first
def show(upload: Import) -> Response:
    """Show what a file would bring in, and import it; afterwards show what became of it."""
    run = upload.run
    importer = upload.importer
    form = importer.form()
    if form.validate_on_submit() and (next_page := attempt(form, lambda: importer.import_rows(run, form))):
        return next_page
    progress = importer.find_progress(run)
    if run.content is not None and progress is None:
        return _preview_page(upload, form)
    return page(
        "moving_in/imported.html",
        form=form,
        progress=progress,
        figures=importer.list_figures(run),
        faults=group_by_cause(importer.list_skipped(run)),
        **_about(upload),
    )


def _preview_page(upload: Import, form: ImportForm) -> Response:
    sheet = _read_table(upload, upload.run.given)
    try:
        preview = upload.importer.preview(upload.run, sheet, form)
    except InputError as unclear:
        return _columns_page(upload, sheet, PlainForm(formdata=None), unclear.faults)
    usual = [column for column in upload.importer.columns if not column.rare]
    filled = [column for column in usual if any(line.values.get(column.key) for line in preview.lines)]
    return page(
        "moving_in/preview.html",
        form=form,
        upload_form=UploadForm(formdata=None),
        preview=preview,
        faults=group_by_cause(preview.faults),
        left_out=group_by_cause(preview.left_out),
        warnings=group_by_cause(preview.warnings),
        columns=filled,
        **_about(upload),
        **preview.context,
    )


@bp.route("/imports/<upload_id>/columns", methods=["GET", "POST"])
@allow(may_import_table, upload=get_import)
@reads_first
def columns(upload: Import) -> Response:
    form = PlainForm()

    def save(given: Mapping[str, str], layout_name: str) -> None:
        upload.importer.map_columns(upload.run, given, layout_name)

    def headers(written: Mapping[str, str]) -> Sequence[str]:
        return _read_table(upload, written).headers

    if upload.run.content is None or save_chosen_columns(form, save, headers):
        return redirect(_address_of(upload), code=303)
    return _columns_page(upload, _read_table(upload, upload.run.given), form, [])


def _columns_page(upload: Import, sheet: Sheet, form: PlainForm, unclear: Sequence[str]) -> Response:
    importer = upload.importer
    return columns_page(
        form,
        sheet,
        importer.find_columns(upload.run, sheet),
        upload.run.given,
        fields=importer.labels,
        file_name=upload.run.file_name,
        crumbs=_crumbs(importer),
        action=url_for("moving_in.columns", upload_id=upload.key),
        back=url_for("moving_in.table", kind_id=importer.key),
        unclear=unclear,
        keeps=importer.saves_layouts,
        has_file=True,
    )


@bp.post("/imports/<upload_id>/cancel")
@allow(may_import_table, upload=get_import)
def cancel(upload: Import) -> Response:
    run_and_flash(lambda: upload.importer.cancel(upload.run), _("The import has been cancelled. Nothing was changed."))
    return redirect(url_for("moving_in.table", kind_id=upload.importer.key), code=303)


@bp.route("/imports/<upload_id>/undo", methods=["GET", "POST"])
@allow(may_import_table, upload=get_import)
def undo(upload: Import) -> Response:
    run = upload.run
    importer = upload.importer
    if elsewhere := importer.find_undo_page(run):
        return redirect(elsewhere, code=303)
    form = PlainForm()
    back = url_for("moving_in.table", kind_id=importer.key)
    if submitted(form, lambda: importer.undo(run), _("The import has been undone.")):
        return redirect(back, code=303)
    return page("moving_in/undo.html", form=form, paragraphs=importer.describe_undo(run), back=back, **_about(upload))


def _read_table(upload: Import, given: Mapping[str, str]) -> Sheet:
    if upload.run.content is None:
        raise RuleBrokenError(FINISHED)
    return upload.importer.read_table(upload.run.content, given)


def _about(upload: Import) -> dict[str, Any]:
    """Return what each page of one import shows of it."""
    importer = upload.importer
    return {"run": upload.run, "key": upload.key, "kind": importer, "crumbs": _crumbs(importer), "most": ROWS_SHOWN}


def _address_of(upload: Import) -> str:
    return url_for("moving_in.show", upload_id=upload.key)


def _crumbs(importer: Importer[Any]) -> list[tuple[str, str]]:
    return [
        (_("Import records"), url_for("moving_in.index")),
        (importer.title, url_for("moving_in.table", kind_id=importer.key)),
    ]

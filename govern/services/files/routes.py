"""Progress of what is being made, its download, and the answer that hands out any file safely."""

from collections.abc import Iterable, Sequence
from urllib.parse import quote

from flask import Blueprint, make_response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.services.files import actions, queries, rules
from govern.services.files.models import ExportJob, StoredFile
from govern.services.files.rules import ExportState
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, flash_message
from govern.web.pages import page, wants_fragment
from govern.web.pdf import Document, PdfMissingError, render
from govern.web.sheets import XLSX, Cell, csv_file, xlsx_file

bp = Blueprint("files", __name__, url_prefix="/makings")
NO_PDF = "no-pdf"


def wants_workbook() -> bool:
    """Whether a table is asked for as a workbook (``?file=xlsx``) rather than as CSV.

    Addresses kept from before say ``?as=xlsx``; that name is now the one of a role.
    """
    return "xlsx" in {request.args.get("file"), request.args.get("as")}


def send(name: str, media_type: str, content: bytes, *, inline: bool = False) -> Response:
    """Answer with a file: its type is believed as it is, and it is kept by no cache and saved under ``name``.

    ``inline``: let the browser show it, where that cannot run anything (PDF, PNG, JPEG).
    """
    response = make_response(content)
    response.mimetype = media_type
    how = "inline" if inline and media_type in rules.SHOWN_INLINE else "attachment"
    plain = name.encode("ascii", "replace").decode().replace('"', "").replace("\\", "")
    response.headers["Content-Disposition"] = f"{how}; filename=\"{plain}\"; filename*=UTF-8''{quote(name)}"
    response.headers["X-Content-Type-Options"] = "nosniff"
    if how == "attachment":  # a browser's own PDF viewer does not run in a sandbox
        response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    response.headers["Cache-Control"] = "private, no-store"
    return response


def send_table(name: str, head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> Response:
    """Answer with a table for spreadsheets: CSV, or a workbook (``?file=xlsx``)."""
    if wants_workbook():
        return send(f"{name}.xlsx", XLSX, xlsx_file(name, head, rows))
    return send(f"{name}.csv", rules.CSV, csv_file(head, rows))


def send_pdf(document: Document, name: str, instead: str) -> Response:
    """The PDF of ``document``, or, where the server cannot make any, the page to print at ``instead``."""
    try:
        return send(f"{name}.pdf", rules.PDF, render(document), inline=True)
    except PdfMissingError:
        return redirect(f"{instead}{'&' if '?' in instead else '?'}why={NO_PDF}", code=303)


def why_no_pdf() -> str:
    """What the page to print says to who asked for a PDF and was sent there."""
    return _("This server cannot make PDF files. Print this page instead.") if request.args.get("why") == NO_PDF else ""


def send_file(file: StoredFile, *, inline: bool = False) -> Response:
    """Answer with a stored file; the area it belongs to has decided that the reader may have it."""
    return send(file.name, file.media_type, queries.content_of(file), inline=inline)


@bp.get("/<int:export_id>")
@allow(rules.may_read_export, export=queries.get_export)
def show(export: ExportJob) -> Response:
    """How far it is; the block asks for itself again while it runs, and goes back where nothing is to be fetched."""
    answer = page("files/show.html", fragment="progress", export=export, form=PlainForm(formdata=None))
    if export.state is ExportState.FINISHED and export.file_id is None and wants_fragment():
        flash_message(_("%(title)s: done.", title=export.title))
        answer.headers["HX-Redirect"] = export.back
    return answer


@bp.post("/<int:export_id>/cancel")
@allow(rules.may_read_export, export=queries.get_export)
def cancel(export: ExportJob) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: actions.cancel_export(actor(), export)):
        flash_message(_("Stopped. What is done already stays."), kind="info")
        return redirect(url_for("files.show", export_id=export.id), code=303)
    return page("files/show.html", export=queries.get_export(export.id), form=form)


@bp.get("/<int:export_id>/file")
@allow(rules.may_read_export, export=queries.get_export)
def download(export: ExportJob) -> Response:
    if export.file_id is None:
        raise NotFoundError
    return send_file(queries.get_file(export.file_id))

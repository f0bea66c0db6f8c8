"""Progress of what is being made, its download, and the answer that hands out any file safely."""

from collections.abc import Callable, Iterable, Sequence
from typing import IO, cast
from urllib.parse import quote

from flask import Blueprint, make_response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response
from werkzeug.wsgi import wrap_file

from govern.kernel.errors import NotFoundError
from govern.services.files import queries
from govern.services.files.actions.downloads import open_download
from govern.services.files.actions.exports import cancel_export
from govern.services.files.models import ExportJob, StoredFile
from govern.services.files.rules.exports import ExportState, may_read_export
from govern.services.files.rules.uploads import CSV, PDF, SHOWN_INLINE
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, flash_message
from govern.web.pages import page
from govern.web.pdf import Document, PdfMissingError, render
from govern.web.sheets import XLSX, Cell, csv_file, xlsx_file
from govern.web.shell import wants_fragment

bp = Blueprint("files", __name__, url_prefix="/makings")
NO_PDF = "no-pdf"


def wants_workbook() -> bool:
    """Tell whether a table is asked for as a workbook (``?file=xlsx``) rather than as CSV.

    Old bookmarks say ``?as=xlsx``, although that parameter otherwise names a role.
    """
    return "xlsx" in {request.args.get("file"), request.args.get("as")}


def send(name: str, media_type: str, content: bytes, *, inline: bool = False) -> Response:
    """Answer with a file that is saved under ``name``, whose type no browser guesses and which no cache keeps.

    ``inline``: let the browser show it, where that cannot run anything (PDF, PNG, JPEG).
    """
    return _as_file(make_response(content), name, media_type, inline=inline)


def _as_file(response: Response, name: str, media_type: str, *, inline: bool) -> Response:
    response.mimetype = media_type
    is_shown = inline and media_type in SHOWN_INLINE
    disposition = "inline" if is_shown else "attachment"
    # A number from paper, such as 7/2019, must not name a folder.
    name = name.replace("/", "-")
    # The name is given twice: in ASCII for old programs, and whole for all others (RFC 6266).
    ascii_name = name.encode("ascii", "replace").decode().replace('"', "").replace("\\", "")
    response.headers["Content-Disposition"] = (
        f"{disposition}; filename=\"{ascii_name}\"; filename*=UTF-8''{quote(name)}"
    )
    response.headers["X-Content-Type-Options"] = "nosniff"
    if not is_shown:  # a browser's own PDF viewer does not run in a sandbox
        response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    response.headers["Cache-Control"] = "private, no-store"
    return response


def send_table(name: str, head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> Response:
    """Answer with a table for spreadsheets: CSV, or a workbook (``?file=xlsx``)."""
    if wants_workbook():
        return send(f"{name}.xlsx", XLSX, xlsx_file(name, head, rows))
    return send(f"{name}.csv", CSV, csv_file(head, rows))


def send_pdf(document: Document, name: str, instead: str) -> Response:
    """Answer with the PDF of ``document`` or, where the server cannot make any, lead to the page ``instead``."""
    return send_made_pdf(lambda: render(document), name, instead)


def send_made_pdf(make: Callable[[], bytes], name: str, instead: str) -> Response:
    """Answer as ``send_pdf`` does, with a PDF that takes more than one step to make."""
    try:
        return send(f"{name}.pdf", PDF, make(), inline=True)
    except PdfMissingError:
        separator = "&" if "?" in instead else "?"
        return redirect(f"{instead}{separator}why={NO_PDF}", code=303)


def why_no_pdf() -> str:
    """Return the notice for a reader who asked for a PDF and was led to the page to print; "" for any other."""
    if request.args.get("why") != NO_PDF:
        return ""
    return str(_("This server cannot create PDF files. Print this page instead."))


def send_file(file: StoredFile, *, inline: bool = False) -> Response:
    """Answer with a stored file; the area it belongs to has decided that the reader may have it."""
    download = open_download(file)
    if download is None:
        return send(file.name, file.media_type, queries.content_of(file), inline=inline)
    response = Response(wrap_file(request.environ, cast("IO[bytes]", download)), direct_passthrough=True)
    response.content_length = download.size
    return _as_file(response, file.name, file.media_type, inline=inline)


@bp.get("/<int:export_id>")
@allow(may_read_export, export=queries.get_export)
def show(export: ExportJob) -> Response:
    """Show how far an export is. The block reloads itself, and leads back once an export without a file is done."""
    answer = page("files/show.html", fragment="progress", export=export, form=PlainForm(formdata=None))
    if export.state is ExportState.FINISHED and export.file_id is None and wants_fragment():
        flash_message(_("%(title)s: done.", title=export.title))
        answer.headers["HX-Redirect"] = export.back
    return answer


@bp.post("/<int:export_id>/cancel")
@allow(may_read_export, export=queries.get_export)
def cancel(export: ExportJob) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: cancel_export(actor(), export)):
        flash_message(_("Stopped. Anything already done has been kept."), kind="info")
        return redirect(url_for("files.show", export_id=export.id), code=303)
    return page("files/show.html", export=queries.get_export(export.id), form=form)


@bp.get("/<int:export_id>/file")
@allow(may_read_export, export=queries.get_export)
def download(export: ExportJob) -> Response:
    if export.file_id is None:
        raise NotFoundError
    return send_file(queries.get_file(export.file_id))

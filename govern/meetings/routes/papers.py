"""Minutes and extracts to take away: as a page to print, as a PDF, and as a file to verify."""

from collections.abc import Collection
from datetime import datetime

import structlog
from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import GovernError, NotAllowedError, RuleBrokenError
from govern.kernel.zips import pack
from govern.meetings.models import Meeting
from govern.meetings.queries.approval import SigningCase, awaits_signers
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.minutes import Minutes, get_minutes
from govern.meetings.queries.seal import is_altered, parts_of
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.documents import get_extract_copy, get_minutes_copy
from govern.meetings.rules.access import may_read_minutes
from govern.meetings.rules.approval import TIME_TO_SIGN, find_chair, may_upload_signed_minutes
from govern.meetings.rules.seal import EXTRACT_DOCUMENT, EXTRACT_FILE, extract_of
from govern.services.audit.keys import signing_key
from govern.services.audit.rules.heads import public_bytes
from govern.services.documents.handlers.signatures import seal_selection
from govern.services.documents.queries.signatures import find_seal, list_signed_files
from govern.services.documents.routes.copies import send_copy, send_print
from govern.services.documents.rules.signatures import is_installed
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.transaction import reads_first

log = structlog.get_logger()


@bp.get("/<int:meeting_id>/minutes/print")
@allow(may_read_minutes, meeting=get_meeting)
def print_minutes(meeting: Meeting) -> Response:
    return send_print(get_minutes_copy(get_minutes(actor(), meeting)))


@bp.get("/<int:meeting_id>/minutes.pdf")
@allow(may_read_minutes, meeting=get_meeting)
def minutes_pdf(meeting: Meeting) -> Response:
    copy = get_minutes_copy(get_minutes(actor(), meeting))
    return send_copy(copy, url_for(".print_minutes", meeting_id=meeting.id))


@bp.get("/<int:meeting_id>/minutes/extract")
@allow(may_read_minutes, meeting=get_meeting)
def extract(meeting: Meeting) -> Response:
    """Hand out an extract of approved minutes, or show the page on which its items are chosen.

    The address gives the numbers of the items (``item``) and the ``form``: "pdf", "print", "sign", or "file" for a
    signed archive that can be verified against the minutes' hash.
    """
    wanted = request.args.get("form")
    chosen = chosen_items()
    found = get_minutes(actor(), meeting)
    # Minutes without sealed facts are not approved, or were sealed in a format that has no extracts.
    if not wanted or not chosen or meeting.sealed_facts is None:
        return _choose_items(found, lacks_items=bool(wanted))
    check_extract(found, chosen)
    if wanted == "file":
        return _file_to_verify(found, chosen)
    if wanted == "sign":
        return redirect(url_for(".signatures", meeting_id=meeting.id, item=chosen), code=303)
    copy = get_extract_copy(found, chosen)
    if wanted == "print":
        return send_print(copy)
    # A server that cannot make PDFs leads to the page to print instead.
    return send_copy(copy, url_for(".extract", meeting_id=meeting.id, item=chosen, form="print"))


@bp.post("/<int:meeting_id>/minutes/extract")
@allow(may_read_minutes, meeting=get_meeting)
@reads_first
def seal_extract(meeting: Meeting) -> Response:
    """Put the cluster's seal on the PDF of the chosen items, and lead on to the extract."""
    wanted = request.form.get("form", "pdf")
    chosen = chosen_items()
    address = url_for(".extract", meeting_id=meeting.id, item=chosen, form=wanted)
    if wanted == "file" or not chosen or meeting.sealed_facts is None or awaits_signers(meeting):
        return redirect(address, code=303)
    found = get_minutes(actor(), meeting)
    check_extract(found, chosen)
    try:
        seal_selection(get_extract_copy(found, chosen))
    except GovernError as error:
        # The reason can name the address of the time-stamp service, which is not for every reader.
        log.warning("extract not sealed", meeting=meeting.id, error=type(error).__name__)
        return _choose_items(found, lacks_items=False, unsealed_href=address)
    return redirect(address, code=303)


def chosen_items() -> list[int]:
    """Return the numbers of the items that the address or the form asks for."""
    return sorted(set(request.values.getlist("item", type=int)))


def _choose_items(found: Minutes, *, lacks_items: bool, unsealed_href: str = "") -> Response:
    """Show the page on which the items of an extract are chosen, with the signed extracts that the reader may read.

    ``lacks_items`` says that an extract was asked for and could not be made, so the page asks for a choice.
    ``unsealed_href`` leads to an extract that could not be sealed.
    """
    meeting = found.meeting
    lines = [line for line in found.lines if not line.hidden]
    readable = {str(line.item.position) for line in lines}
    signed_extracts = []
    for file in list_signed_files(EXTRACT_DOCUMENT, meeting.id):
        # The numbers of the items that this signed extract holds.
        items = file.selection.split(",")
        if not file.is_seal and readable.issuperset(items) and items not in signed_extracts:
            signed_extracts.append(items)
    return page(
        "meetings/extract.html",
        meeting=meeting,
        lines=lines,
        lacks_items=lacks_items,
        unsealed_href=unsealed_href,
        seal_waits_until=find_seal_deadline(meeting),
        signed_extracts=signed_extracts,
        may_upload=is_installed() and may_upload(found),
    )


def find_seal_deadline(meeting: Meeting) -> datetime | None:
    """Return until when the cluster's seal waits for the signers; None if it does not wait, or there is no seal."""
    if meeting.approved_at is None or find_seal() is None or not awaits_signers(meeting):
        return None
    return meeting.approved_at + TIME_TO_SIGN


def may_upload(found: Minutes) -> bool:
    """Answer ``may_upload_signed`` for a page, without asking the database who signs."""
    presided = find_chair(found.attendance)
    case = SigningCase(found.meeting, presided.user_id if presided else None)
    return may_upload_signed_minutes(actor(), case)


def check_extract(found: Minutes, chosen: Collection[int]) -> None:
    """Refuse an extract of items that are hidden from the reader, and of minutes that fail their fingerprint."""
    if not set(chosen) <= {line.item.position for line in found.lines if not line.hidden}:
        raise NotAllowedError(_("An extract can contain only items that you have permission to read in full."))
    if is_altered(found):
        raise RuleBrokenError(_("This text was changed after it was approved. Do not rely on it."))


def _file_to_verify(found: Minutes, chosen: Collection[int]) -> Response:
    """Send an extract as a ZIP file that can be verified without the rest of the minutes.

    It holds the chosen items, the hashes of all other parts, and this installation's signature over both.
    """
    content = canonical_bytes(extract_of(parts_of(found), chosen))
    key = signing_key()
    signature = canonical_bytes({"public_key": public_bytes(key).hex(), "signature": key.sign(content).hex()})
    response = Response(pack({EXTRACT_FILE: content, "signature.json": signature}), mimetype="application/zip")
    response.headers["Content-Disposition"] = f"attachment; filename=extract-{found.meeting.id}.zip"
    return response

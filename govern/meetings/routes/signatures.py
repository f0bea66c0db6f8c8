"""Electronic signatures on approved minutes, or on the extract of the items that the address names (``item``)."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.meetings.actions.approval import sign
from govern.meetings.models import Meeting
from govern.meetings.queries.approval import SigningCase, get_signing
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.minutes import get_minutes
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.documents import get_extract_copy, get_minutes_copy
from govern.meetings.routes.papers import check_extract, chosen_items, find_seal_deadline
from govern.meetings.rules.access import may_read_minutes
from govern.meetings.rules.approval import may_sign_minutes, may_upload_signed_minutes
from govern.services.documents.actions.signatures import withdraw_upload
from govern.services.documents.forms import SignedFileForm
from govern.services.documents.handlers.signatures import accept_upload
from govern.services.documents.queries.signatures import list_versions
from govern.services.documents.rules.signatures import NOT_INSTALLED, is_installed
from govern.services.documents.rules.wording import Copy
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file
from govern.services.files.rules.uploads import PDF, check_upload
from govern.web.access import actor, allow
from govern.web.forms import flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import reads_first


@bp.get("/<int:meeting_id>/minutes/signatures")
@allow(may_read_minutes, meeting=get_meeting)
def signatures(meeting: Meeting) -> Response:
    """Who has sealed and signed the PDF; for the chair and the secretariat also how to add a signature."""
    return _show(meeting, _get_whole_copy(meeting), SignedFileForm(formdata=None))


@bp.post("/<int:meeting_id>/minutes/signatures")
@allow(may_upload_signed_minutes, meeting=get_signing)
@reads_first
def upload_signed(meeting: SigningCase) -> Response:
    return _upload(meeting.meeting)


def _upload(meeting: Meeting) -> Response:
    """Take an electronically signed PDF of the minutes or of an extract, which readers download from then on."""
    copy = _get_whole_copy(meeting)
    form = SignedFileForm()

    def act() -> None:
        upload = check_upload(form.file.data.filename or "", form.file.data.read(), allowed={PDF})
        accept_upload(actor(), copy, upload.content)
        # If whoever presided uploads the whole minutes, that also counts as pressing "Sign the minutes".
        if _signs_in_govern(meeting, copy):
            sign(actor(), meeting)

    if submitted(form, act, _("The signed PDF has been saved. It is now the file that readers download.")):
        return _back_to_signatures(meeting)
    return _show(meeting, copy, form)


@bp.post("/<int:meeting_id>/minutes/signatures/withdrawal")
@allow(may_upload_signed_minutes, meeting=get_signing)
def withdraw_signed(meeting: SigningCase) -> Response:
    """Withdraw an uploaded signed PDF (``file``) of the minutes or of an extract."""
    withdraw_upload(actor(), _get_whole_copy(meeting.meeting), request.form.get("file", 0, type=int))
    flash_message(_("The signed PDF has been withdrawn. Copies that people have downloaded will keep the signature."))
    return _back_to_signatures(meeting.meeting)


@bp.get("/<int:meeting_id>/minutes/signatures/earlier.pdf")
@allow(may_read_minutes, meeting=get_meeting)
def earlier_signed(meeting: Meeting) -> Response:
    """Send the minutes as they were signed when they had so many ``corrections``: addenda and annulments."""
    corrections = request.args.get("corrections", type=int)
    versions = [each for each in list_versions(_get_whole_copy(meeting)) if each.corrections == corrections]
    if not versions:
        raise NotFoundError
    return send_file(get_file(versions[-1].file_id), inline=True)


def _get_whole_copy(meeting: Meeting) -> Copy:
    """Return the document that is signed: the approved minutes, or the extract of the items in the address.

    Raise NotAllowedError unless the reader may read every item in it, because nothing can be left out of a signed PDF.
    """
    if meeting.approved_at is None:
        raise RuleBrokenError(_("Minutes can be signed once they are approved."))
    found = get_minutes(actor(), meeting)
    chosen = chosen_items()
    if chosen:
        # Minutes that were sealed in the first format have no extracts.
        if meeting.sealed_facts is None:
            raise NotFoundError
        check_extract(found, chosen)
        return get_extract_copy(found, chosen)
    copy = get_minutes_copy(found)
    if copy.incomplete:
        raise NotAllowedError(
            _("The signed PDF contains an item that you do not have permission to read. Use an extract instead.")
        )
    return copy


def _signs_in_govern(meeting: Meeting, copy: Copy) -> bool:
    """Whether the upload also stands for pressing "Sign the minutes"; the form says so."""
    if copy.selection or meeting.signed_at is not None:
        return False
    return may_sign_minutes(actor(), get_signing(meeting.id))


def _show(meeting: Meeting, copy: Copy, form: SignedFileForm) -> Response:
    """Show who has signed the PDF of the minutes or of an extract, with the form for uploading a signed one."""
    items = chosen_items()
    pdf_href = url_for(".minutes_pdf", meeting_id=meeting.id)
    if items:
        pdf_href = url_for(".extract", meeting_id=meeting.id, item=items, form="pdf")
    versions = list_versions(copy)
    uploads = [version for version in versions if not version.is_seal]
    may_upload = may_upload_signed_minutes(actor(), get_signing(meeting.id))
    return page(
        "meetings/signatures.html",
        form=form,
        meeting=meeting,
        items=items,
        pdf_href=pdf_href,
        seal_waits_until=find_seal_deadline(meeting),
        # A file that was signed before a later addendum or annulment is out of date, and is listed apart.
        current=[version for version in versions if version.corrections == copy.corrections],
        earlier=[version for version in versions if version.corrections != copy.corrections],
        last_upload=uploads[-1] if uploads and may_upload else None,
        may_upload=may_upload,
        signs_in_govern=_signs_in_govern(meeting, copy),
        not_installed="" if is_installed() else NOT_INSTALLED,
    )


def _back_to_signatures(meeting: Meeting) -> Response:
    return redirect(url_for(".signatures", meeting_id=meeting.id, item=chosen_items()), code=303)

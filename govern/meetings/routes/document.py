"""Uploading, reading and removing the secretary's documents, and what remains of those that were taken apart."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.extensions import db
from govern.kernel import messages
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.writing import MEGABYTE
from govern.meetings.actions.decided_corrections import follow_minutes
from govern.meetings.actions.document import add_document, read_document, remove_document
from govern.meetings.actions.minutes import write_other_text
from govern.meetings.forms.document import DocumentForm, OtherTextForm
from govern.meetings.models import Meeting, MinutesDocument, MinutesUpload
from govern.meetings.queries.access import wholly_readable_minutes
from govern.meetings.queries.document import (
    get_minutes_document,
    list_minutes_documents,
    list_page_files,
    may_download_minutes_document,
    may_read_minutes_document,
)
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.sample import find_sample_minutes
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.document import LONGEST_DOCUMENT, MOST_PDF_PAGES
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_unapproved
from govern.services.attachments.actions import Upload
from govern.services.attachments.rules.places import Holder
from govern.services.files.routes import send_file
from govern.texts.files import LARGEST_DOCUMENT
from govern.voting.votes.queries.access import barred_for
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, editing, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


def _reads_original(reader: Actor, meeting: Meeting) -> bool:
    readable = wholly_readable_minutes(reader, barred_for(reader)).where(Meeting.id == meeting.id)
    return db.session.scalar(readable) is not None


def _why_fixed(meeting: Meeting) -> str:
    if meeting.minutes_state is MinutesState.APPROVED:
        return messages.gettext(
            "The minutes have been approved. The documents form part of the minutes and can no longer be changed."
        )
    return ""


ORIGINALS = Holder(
    find=get_meeting,
    lock=lambda key: db.session.get_one(Meeting, key, with_for_update=True, populate_existing=True),
    may_read=_reads_original,
    may_add=may_manage_meetings,
    why_fixed=_why_fixed,
    name=lambda meeting: str(meeting.shown_title),
    href=lambda meeting: url_for("meetings.minutes", meeting_id=meeting.id),
)


@bp.route("/<int:meeting_id>/minutes/upload", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
@reads_first
def upload_minutes(meeting: Meeting) -> Response:
    """Take a document. With ``waiting`` it is the one that an earlier release left in its preview.

    With ``sample`` it is the demo's file.
    """
    form = DocumentForm()
    meeting_id = meeting.id
    waiting = db.session.get(MinutesUpload, meeting_id)
    sample = find_sample_minutes(meeting_id)

    def act() -> None:
        if sample and "sample" in request.form:
            read = read_document(Upload("Board minutes.docx", sample.read_bytes()), "")
        elif waiting is None or "waiting" not in request.form:
            read = form.read()
        elif waiting.content is None:
            read = read_document(None, waiting.text)
        else:
            read = read_document(Upload(waiting.file_name, waiting.content), "")
        start_writing()
        add_document(actor(), get_meeting(meeting_id), read)

    if form.validate_on_submit() and accepted(form, act):
        return redirect(url_for(".preview_minutes", meeting_id=meeting_id), code=303)
    if not form.errors:
        check_unapproved(meeting.state, meeting.minutes_state)
    return page("meetings/upload_minutes.html", form=form, meeting=meeting, waiting=waiting, has_sample=bool(sample))


@bp.app_template_global()
def minutes_file_limits() -> str:
    return str(
        _(
            "Use a Word, OpenDocument, PDF or text file of up to %(size)s MB and %(characters)s characters. "
            "A PDF can have up to %(pages)s pages.",
            size=LARGEST_DOCUMENT // MEGABYTE,
            pages=MOST_PDF_PAGES,
            characters=formats.current().number(LONGEST_DOCUMENT),
        )
    )


@bp.get("/documents/<int:document_id>")
@allow(may_read_minutes_document, document=get_minutes_document)
def show_document(document: MinutesDocument) -> Response:
    """Show one version by itself."""
    versions = [each for each in list_minutes_documents(document.meeting) if each.item_id == document.item_id]
    is_replaced = any(each.id > document.id and each.sent_at for each in versions)
    return page(
        "meetings/document.html",
        document=document,
        meeting=document.meeting,
        is_replaced=is_replaced,
        may_manage=may_manage_meetings(actor()),
    )


@bp.get("/documents/<int:document_id>/file")
@allow(may_download_minutes_document, document=get_minutes_document)
def download_document(document: MinutesDocument) -> Response:
    return send_file(document.file)


@bp.get("/documents/<int:document_id>/page")
@allow(may_read_minutes_document, document=get_minutes_document)
def document_page(document: MinutesDocument) -> Response:
    """Send the picture ``?number=``: a page of a PDF, or one that is embedded in another document."""
    pages = dict(enumerate(list_page_files(document), 1))
    picture = pages.get(request.args.get("number", 1, type=int))
    if picture is None:
        raise NotFoundError
    return send_file(picture, inline=True)


@bp.route("/documents/<int:document_id>/remove", methods=["GET", "POST"], endpoint="remove_document")
@allow(may_manage_meetings, document=get_minutes_document)
def remove(document: MinutesDocument) -> Response:
    form = PlainForm()
    meeting = document.meeting

    def act() -> None:
        remove_document(actor(), document)
        follow_minutes(actor(), meeting)

    if submitted(form, act, _("Removed.")):
        endpoint = ".minutes" if meeting.approved_at else ".preview_minutes"
        return redirect(url_for(endpoint, meeting_id=meeting.id), code=303)
    return page("meetings/remove_document.html", form=form, document=document, meeting=meeting)


@bp.route("/<int:meeting_id>/minutes/other", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def edit_other_text(meeting: Meeting) -> Response:
    form = editing(OtherTextForm, obj=meeting)
    if submitted(form, lambda: write_other_text(actor(), meeting, text_value(form.other_text)), _("Saved.")):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    if not form.errors:
        check_unapproved(meeting.state, meeting.minutes_state)
    return page("meetings/edit_other_text.html", form=form, meeting=meeting)

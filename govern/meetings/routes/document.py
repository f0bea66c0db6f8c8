"""Uploading or pasting minutes, their preview, and what remains of the document beside the items."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.extensions import db
from govern.kernel import messages
from govern.kernel.actor import Actor
from govern.meetings.actions import document
from govern.meetings.forms.document import DECISION, TASK, DocumentForm, MarkFields, OtherTextForm, PreviewForm
from govern.meetings.models import Meeting, MinutesUpload
from govern.meetings.queries.access import wholly_readable_minutes
from govern.meetings.queries.decided import select_items_with_entries
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.document import lay_out
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_minutable, check_unapproved
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules.places import Holder
from govern.voting.votes.queries.access import barred_for
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, submitted, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first


def _reads_original(reader: Actor, meeting: Meeting) -> bool:
    readable = wholly_readable_minutes(reader, barred_for(reader)).where(Meeting.id == meeting.id)
    return db.session.scalar(readable) is not None


def _why_fixed(meeting: Meeting) -> str:
    if meeting.minutes_state is MinutesState.APPROVED:
        return messages.gettext("The minutes have been approved, and the documents form part of them.")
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
    form = DocumentForm()
    meeting_id = meeting.id

    def act() -> None:
        files = uploads([form.file.data])
        upload = document.read_document(files[0] if files else None, text_value(form.text))
        start_writing()
        document.hold_for_preview(get_meeting(meeting_id), upload)

    if form.validate_on_submit() and accepted(form, act):
        return redirect(url_for(".preview_minutes", meeting_id=meeting_id), code=303)
    if not form.errors:
        check_minutable(meeting.state, meeting.minutes_state)
    return page(
        "meetings/upload_minutes.html", form=form, meeting=meeting, waiting=db.session.get(MinutesUpload, meeting_id)
    )


@bp.route("/<int:meeting_id>/minutes/preview", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def preview_minutes(meeting: Meeting) -> Response:
    """Show the document against the agenda, and take it in. With ``edited``, change its text instead."""
    upload = db.session.get(MinutesUpload, meeting.id)
    if upload is None:
        return redirect(url_for(".upload_minutes", meeting_id=meeting.id), code=303)
    if request.method == "GET" and wants_fragment():
        return _show_mark_fields(meeting, upload)
    form = PreviewForm(meeting, upload)
    if "edited" in request.form:
        if accepted(form, lambda: document.edit_upload(upload, request.form["edited"])):
            return redirect(url_for(".preview_minutes", meeting_id=meeting.id), code=303)
    elif submitted(
        form,
        lambda: document.take_in(actor(), meeting, upload, form.sections, form.to_choices()),
        _("The minutes have been saved as a draft."),
    ):
        return redirect(url_for(".circulate", meeting_id=meeting.id), code=303)
    return page(
        "meetings/preview_minutes.html",
        form=form,
        meeting=meeting,
        upload=upload,
        mark_fields=form.mark_fields,
        has_entries=bool(db.session.scalar(select_items_with_entries(meeting.id).limit(1))),
    )


def _show_mark_fields(meeting: Meeting, upload: MinutesUpload) -> Response:
    """Send the fields for the paragraph that was just marked. All at once would list every member many times."""
    fields = MarkFields(meeting)
    decision = None
    task = None
    for section in lay_out(upload.text, []):
        for paragraph in section.paragraphs:
            marked_as = request.args.get(f"mark{paragraph.index}")
            if marked_as == DECISION:
                decision = fields.for_decision(paragraph)
            elif marked_as == TASK:
                task = fields.for_task(paragraph)
    return page("meetings/mark_fields.html", fragment="fields", decision=decision, task=task, mark_fields=fields)


@bp.route("/<int:meeting_id>/minutes/other", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def edit_other_text(meeting: Meeting) -> Response:
    form = editing(OtherTextForm, obj=meeting)
    if submitted(form, lambda: document.write_other_text(actor(), meeting, text_value(form.other_text)), _("Saved.")):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    if not form.errors:
        check_unapproved(meeting.state, meeting.minutes_state)
    return page("meetings/edit_other_text.html", form=form, meeting=meeting)

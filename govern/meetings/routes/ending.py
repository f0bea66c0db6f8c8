"""The end of minutes: approved, signed, on paper, added to."""

from dataclasses import replace
from typing import Any

from flask import Response, make_response, redirect, request, url_for
from flask_babel import force_locale
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response as Answer

from govern.finance.invoices.queries.billing import sender_on
from govern.meetings.actions import ending as ending_actions
from govern.meetings.forms import AddendumForm
from govern.meetings.queries.ending import SigningCase, get_signing, list_deciding
from govern.meetings.queries.minutes import count_unanswered
from govern.meetings.queries.sheets import MeetingDetail, get_meeting, get_sheet
from govern.meetings.routes import bp, words
from govern.meetings.routes.minutes import document_of, show_minutes
from govern.meetings.rules import ending
from govern.meetings.rules.access import may_approve, may_manage, may_read_minutes
from govern.meetings.rules.course import MinutesState
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.documents import render_document, render_print
from govern.web.forms import PlainForm, attempt, flash_message
from govern.web.pages import page
from govern.web.pdf import Document

TEMPLATE = "meetings/paper.html"


@bp.get("/<int:meeting_id>/approve")
@allow(may_approve, meeting=get_sheet)
def ask_approve(meeting: MeetingDetail) -> Response:
    """What approving means, before it is done."""
    return _ask_approve(meeting, PlainForm())


@bp.post("/<int:meeting_id>/approve")
@allow(may_approve, meeting=get_sheet)
def approve(meeting: MeetingDetail) -> Answer:
    """Fix the minutes for good: by silence, or because the meeting ``decided_in`` approved them."""
    form, key = PlainForm(), request.form.get("decided_in", type=int)
    decided_in = get_meeting(key) if key else None
    if form.validate_on_submit():
        attempt(form, lambda: ending_actions.approve(actor(), meeting.meeting, decided_in=decided_in))
    if form.errors:
        return _ask_approve(meeting, form)
    told = _("The minutes are approved and can no longer be changed.")
    back = url_for(".minutes", meeting_id=meeting.id)
    if decided_in is None or decided_in.minutes_state is not MinutesState.DRAFT or not may_manage(actor()):
        flash_message(told)
        return redirect(back, code=303)
    flash_message(told, href=back, href_text=_("Read them"))
    return redirect(url_for(".edit_minutes", meeting_id=decided_in.id), code=303)


@bp.post("/<int:meeting_id>/signature")
@allow(ending.may_sign, meeting=get_signing)
def sign(meeting: SigningCase) -> Answer:
    """Put one's name under the minutes of the meeting one presided over."""
    ending_actions.sign(actor(), meeting.sheet.meeting)
    flash_message(_("You signed the minutes."))
    return redirect(url_for(".minutes", meeting_id=meeting.sheet.id), code=303)


@bp.post("/<int:meeting_id>/addenda")
@allow(may_approve, meeting=get_sheet)
def add_to_minutes(meeting: MeetingDetail) -> Answer:
    """Write down beside the sealed minutes what they lack."""
    form = AddendumForm()
    if form.validate_on_submit():
        attempt(form, lambda: ending_actions.add_to_minutes(actor(), meeting.meeting, form.text.data or ""))
    if form.errors:
        return show_minutes(meeting, form)
    flash_message(_("Your addition is saved below the minutes."))
    return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="addenda"), code=303)


@bp.get("/<int:meeting_id>/minutes/print")
@allow(may_read_minutes, meeting=get_sheet)
def print_minutes(meeting: MeetingDetail) -> Response:
    """The minutes as a document to be printed, at every stage."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_on_paper(meeting)))


@bp.get("/<int:meeting_id>/minutes.pdf")
@allow(may_read_minutes, meeting=get_sheet)
def minutes_pdf(meeting: MeetingDetail) -> Answer:
    """The same as PDF."""
    instead = url_for(".print_minutes", meeting_id=meeting.id)
    return send_pdf(Document(render_document(TEMPLATE, **_on_paper(meeting))), f"minutes-{meeting.id}", instead)


def _on_paper(meeting: MeetingDetail) -> dict[str, Any]:
    language = get_cluster().locale
    with force_locale(language):
        return document_of(meeting) | {
            "sender": replace(sender_on(today_here()), iban=""),
            "language": language,
            "on_paper": True,
        }


def _ask_approve(meeting: MeetingDetail, form: FlaskForm) -> Response:
    return page(
        "meetings/approve.html",
        form=form,
        meeting=meeting,
        window=words.window_of(meeting),
        unanswered=count_unanswered(meeting.id),
        deciding=list_deciding(meeting.meeting),
    )

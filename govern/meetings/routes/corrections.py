"""Asking for corrections to circulated minutes, and answering them."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions import corrections, revisions
from govern.meetings.actions.decided_corrections import follow_minutes
from govern.meetings.forms.minutes import (
    THE_DOCUMENT,
    YES,
    AnswerForm,
    CorrectedMinuteForm,
    CorrectionForm,
    ListAnswerForm,
    ListChangeForm,
)
from govern.meetings.models import AgendaItem, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.document import latest_by_item, list_minutes_documents
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.minutes import get_correction, get_minutes
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.labels import name_corrected_part
from govern.meetings.routes.minutes import show_minutes
from govern.meetings.rules.access import may_ask_correction, may_manage_meetings
from govern.meetings.rules.corrections import CHANGED_SINCE
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import text_mark
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, run_and_flash, submitted, text_value
from govern.web.pages import page


@bp.post("/<int:meeting_id>/corrections")
@allow(may_ask_correction, meeting=get_meeting)
def ask_correction(meeting: Meeting) -> Response:
    """Take a request to correct the circulated minutes: their document, a readable item, or the attendance."""
    found = get_minutes(actor(), meeting)
    items = {line.item.id: line.item for line in found.lines if not line.hidden}
    form = CorrectionForm()
    whole = [(THE_DOCUMENT, "")] if found.document else []
    form.offer([*whole, *((item.id, item.title) for item in items.values())])

    if form.validate_on_submit():
        # The choices for the attendance and the document are no item's key, and give None.
        item = items.get(form.item.data)
        is_untyped = found.document is not None and item is not None and not item.minute
        of_document = form.item.data == THE_DOCUMENT or is_untyped
        attempt(
            form,
            lambda: corrections.ask_correction(
                actor(), meeting, text=form.text.data or "", item=item, of_document=of_document
            ),
        )
    if form.errors:
        return show_minutes(meeting, form)
    flash_message(_("Your correction has been sent to the secretariat. The answer will appear on this page."))
    return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="corrections"), code=303)


@bp.route("/corrections/<int:correction_id>/answer", methods=["GET", "POST"])
@allow(may_manage_meetings, correction=get_correction)
def answer_correction(correction: Correction) -> Response:
    """Let the secretariat accept a correction to the minutes and carry it out, or refuse it with a reason."""
    form = _answer_form(correction)

    def act() -> None:
        corrections.answer_correction(
            actor(),
            correction,
            accepted=form.accepted.data == YES,
            answer=form.answer.data or "",
            new_text=form.new_text.data or "",
            # The hash of the text that the page showed, by which a change made since is noticed.
            seen_mark=form.written_on.data or "",
            change=form.change if isinstance(form, ListAnswerForm) else None,
        )
        follow_minutes(actor(), correction.meeting)

    if submitted(form, act, _("The correction request has been answered. The person who made it will get an email.")):
        return redirect(url_for(".minutes", meeting_id=correction.meeting.id, _anchor="corrections"), code=303)
    return _show_answer(correction, form)


@bp.route("/<int:meeting_id>/attendance/correction", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def correct_attendance(meeting: Meeting) -> Response:
    """Let the secretariat put its own slip in a circulated attendance list right. ``?person=`` names the line."""
    minutes_url = url_for(".minutes", meeting_id=meeting.id, _anchor="corrections")
    if request.method == "GET" and meeting.minutes_state is not MinutesState.CIRCULATED:
        return redirect(minutes_url, code=303)
    form = prefilled(ListChangeForm, person=request.args.get("person", -1, type=int))
    form.offer(list_attendance(meeting.id))
    if submitted(form, lambda: corrections.correct_attendance(actor(), meeting, form.change), _("Saved.")):
        return redirect(minutes_url, code=303)
    return page("meetings/correct_attendance.html", form=form, meeting=meeting)


@bp.route("/items/<int:agenda_item_id>/correction", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def correct_minute(agenda_item: AgendaItem) -> Response:
    """Let the secretariat correct the typed text of circulated minutes."""
    item = agenda_item
    minutes_url = url_for(".minutes", meeting_id=item.meeting_id, _anchor="corrections")
    if request.method == "GET" and item.minutes_state is not MinutesState.CIRCULATED:
        return redirect(minutes_url, code=303)
    form = editing(CorrectedMinuteForm, obj=item)

    def act() -> None:
        corrections.correct_minute(actor(), item, text_value(form.minute))
        follow_minutes(actor(), item.meeting)

    if submitted(form, act, _("The minutes have been corrected.")):
        return redirect(minutes_url, code=303)
    return page("meetings/correct_minute.html", form=form, item=item)


@bp.post("/<int:meeting_id>/corrections/sending")
@allow(may_manage_meetings, meeting=get_meeting)
def send_corrections(meeting: Meeting) -> Response:
    run_and_flash(lambda: revisions.send_corrections(actor(), meeting), _("Corrections to the minutes sent"))
    return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)


def _answer_form(correction: Correction) -> AnswerForm:
    """Return the form that answers a correction: with the item's text to edit, or with the attendance list."""
    if correction.item is not None:
        text = correction.item.minute
        # The hidden ``written_on`` is a hash of that text, by which a change made meanwhile is noticed.
        return prefilled(AnswerForm, new_text=text, written_on=text_mark(text))
    if correction.of_document:
        return AnswerForm()
    form = ListAnswerForm()
    form.offer(list_attendance(correction.meeting.id))
    return form


def _show_answer(correction: Correction, form: AnswerForm) -> Response:
    """Show the form for the answer. If the item changed meanwhile, say so, and let the next sending replace it.

    The hidden field ``written_on`` holds the hash of the item's text as the page last showed it.
    """
    if correction.item is not None and form.written_on.data != text_mark(correction.item.minute):
        form.written_on.data = text_mark(correction.item.minute)
        form.form_errors = [*(error for error in form.form_errors if error != CHANGED_SINCE), CHANGED_SINCE]
    return page(
        "meetings/answer.html",
        form=form,
        correction=correction,
        meeting=correction.meeting,
        part=name_corrected_part(correction, correction.item),
        upload_href=_upload_href(correction),
    )


def _upload_href(correction: Correction) -> str:
    """Return where the document that a correction is about gets a new version: an item's own, or the main one."""
    if correction.item_id and correction.item_id in latest_by_item(list_minutes_documents(correction.meeting)):
        return url_for(".item_conflicts", agenda_item_id=correction.item_id)
    return url_for(".upload_minutes", meeting_id=correction.meeting_id)

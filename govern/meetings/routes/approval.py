"""Approving and signing minutes, and adding to them afterwards."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.meetings.actions import approval as approval_actions
from govern.meetings.forms.minutes import AddendumForm
from govern.meetings.models import Meeting
from govern.meetings.queries.approval import SigningCase, count_unanswered, get_signing, list_deciding
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.reach import minutes_topic
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.minutes import show_minutes
from govern.meetings.rules import approval
from govern.meetings.rules.access import may_ask_correction, may_manage_meetings, may_oversee_meeting
from govern.meetings.rules.lifecycle import MinutesState
from govern.services.notifications.queries import list_untold
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, flash_message, run_and_flash, submitted
from govern.web.pages import page

AWAITS_CONFIRMATION = _l(
    "The approved minutes have been corrected. They will be sealed once the chair of the meeting confirms them."
)


@bp.route("/<int:meeting_id>/approve", methods=["GET", "POST"])
@allow(may_oversee_meeting, meeting=get_meeting)
def approve(meeting: Meeting) -> Response:
    """Approve the minutes for good: by silence, or because a later meeting (``decided_in``) approved them."""
    form = PlainForm()
    deciding_id = request.form.get("decided_in", type=int)
    decided_in = get_meeting(deciding_id) if deciding_id else None
    if not (
        form.validate_on_submit()
        and accepted(form, lambda: approval_actions.approve(actor(), meeting, decided_in=decided_in))
    ):
        return page(
            "meetings/approve.html",
            form=form,
            meeting=meeting,
            may_manage=may_manage_meetings(actor()),
            deciding=list_deciding(meeting),
            window=labels.window_of(meeting),
            untold=list_untold(minutes_topic(meeting.id)),
            unanswered=count_unanswered(meeting.id),
        )
    message = _("The minutes have been approved and can no longer be changed.")
    if meeting.approved_at is None:
        message = str(AWAITS_CONFIRMATION)
    minutes_href = url_for(".minutes", meeting_id=meeting.id)
    if decided_in is None or decided_in.minutes_state is not MinutesState.DRAFT or not may_manage_meetings(actor()):
        flash_message(message)
        return redirect(minutes_href, code=303)
    # The secretariat is writing the minutes of the approving meeting, so it is led back there.
    flash_message(message, href=minutes_href, href_text=_("Read"))
    return redirect(url_for(".edit_minutes", meeting_id=decided_in.id), code=303)


@bp.post("/<int:meeting_id>/approve/confirmation")
@allow(may_ask_correction, meeting=get_meeting)
def confirm_corrected(meeting: Meeting) -> Response:
    """Confirm that corrected minutes say what the later meeting approved, which seals them."""
    done = _("The minutes have been approved and can no longer be changed.")
    run_and_flash(lambda: approval_actions.confirm_corrected(actor(), meeting, request.form.get("seen", "")), done)
    return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)


@bp.post("/<int:meeting_id>/signature")
@allow(approval.may_sign_minutes, meeting=get_signing)
def sign(meeting: SigningCase) -> Response:
    """Sign the approved minutes. The loaded ``meeting`` is a pair of the meeting and whoever may sign them."""
    approval_actions.sign(actor(), meeting.meeting)
    flash_message(_("Minutes signed"))
    return redirect(url_for(".minutes", meeting_id=meeting.meeting.id), code=303)


@bp.post("/<int:meeting_id>/writers-signature")
@allow(approval.may_sign_as_writer, meeting=get_signing)
def sign_as_writer(meeting: SigningCase) -> Response:
    approval_actions.sign_as_writer(actor(), meeting.meeting)
    flash_message(_("Minutes signed"))
    return redirect(url_for(".minutes", meeting_id=meeting.meeting.id), code=303)


@bp.post("/<int:meeting_id>/addenda")
@allow(may_oversee_meeting, meeting=get_meeting)
def add_to_minutes(meeting: Meeting) -> Response:
    """Write down beside the sealed minutes what they lack."""
    items = {line.item.id: line.item for line in list_item_lines(actor(), meeting.id) if not line.hidden}
    form = AddendumForm()
    form.offer([(item.id, item.title) for item in items.values()])

    def act() -> None:
        approval_actions.add_to_minutes(actor(), meeting, form.text.data or "", item=items.get(form.item.data))

    if submitted(form, act, _("Your addendum has been added below the minutes.")):
        return redirect(url_for(".minutes", meeting_id=meeting.id, _anchor="addenda"), code=303)
    return show_minutes(meeting, form)

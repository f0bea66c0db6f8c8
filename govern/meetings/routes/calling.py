"""Calling and cancelling a meeting, circulating its minutes: the steps that are checked first."""

from collections.abc import Iterator, Sequence

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.kernel import clock
from govern.meetings.actions.calling import call_meeting, cancel_meeting
from govern.meetings.forms import CallForm, ReasonForm
from govern.meetings.models import AgendaItem
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.sheets import MeetingDetail, get_sheet, list_items
from govern.meetings.routes import bp
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.course import Participant
from govern.meetings.rules.planning import check_prepared, notice_days
from govern.meetings.rules.topics import held_words
from govern.people.bodies.queries import get_body_by_id
from govern.web.access import actor, allow
from govern.web.forms import submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/call", methods=["GET", "POST"])
@allow(may_manage, meeting=get_sheet)
def call(meeting: MeetingDetail) -> Response | Redirect:
    """Show who gets the notice and how much notice it gives; then fix the agenda and send it."""
    form = CallForm()
    if not form.is_submitted():
        check_prepared(meeting.state)
    if submitted(
        form,
        lambda: call_meeting(actor(), meeting.meeting, short_notice=form.short_notice.data or ""),
        _("The meeting is called. Everybody invited gets the notice."),
    ):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    zone = current_user.cluster.zone
    today, meets_on = clock.today(zone), clock.local_day(meeting.meeting.starts_at, zone)
    given, asked = notice_days(meeting.body_kind, today, meets_on)
    items = list_items(meeting.id)
    participants = list_participants(actor(), get_body_by_id(meeting.body_id), max(today, meets_on))
    return page(
        "meetings/call.html",
        form=form,
        meeting=meeting,
        given=given,
        asked=asked,
        items=items,
        participants=participants,
        faults=list(_faults(meeting, items, participants)),
    )


@bp.route("/<int:meeting_id>/cancel", methods=["GET", "POST"])
@allow(may_manage, meeting=get_sheet)
def cancel(meeting: MeetingDetail) -> Response | Redirect:
    """Cancel a meeting."""
    form = ReasonForm()
    if submitted(
        form,
        lambda: cancel_meeting(actor(), meeting.meeting, reason=form.reason.data or ""),
        _("The meeting is cancelled."),
    ):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    return page("meetings/cancel.html", form=form, meeting=meeting)


def _faults(
    meeting: MeetingDetail, items: Sequence[AgendaItem], participants: Sequence[Participant]
) -> Iterator[tuple[str, str]]:
    """What has to be done before the notice, and where."""
    if not items:
        yield _("The agenda is empty. Add an item."), url_for(".new_item", meeting_id=meeting.id)
    for item in items:
        if not item.purpose.strip():
            text = _("Say what item %(number)s is for.", number=item.position)
            yield text, url_for(".edit_item", agenda_item_id=item.id)
        if held_words(item):
            text = _("Item %(number)s needs a release.", number=item.position)
            yield text, url_for(".release", agenda_item_id=item.id)
    if not participants:
        text = _("Nobody can be invited yet: nobody belongs to this body, or has accepted the invitation.")
        yield text, url_for("bodies.show", body_id=meeting.body_id)

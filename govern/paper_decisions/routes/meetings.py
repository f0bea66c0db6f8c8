"""The page on which the chair confirms the decisions in the minutes of a meeting."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.meetings.actions.approval import confirm_corrected
from govern.meetings.actions.decided import ask_to_confirm_minutes
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.access import readable_items
from govern.meetings.queries.attendance import list_with_movements
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.decided_corrections import list_own_corrections
from govern.meetings.queries.elected import NOBODY_UNELECTED
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.reach import reach_of_meeting
from govern.meetings.rules.access import may_check_decisions, may_oversee_meeting, may_release_items
from govern.meetings.rules.competition import blocking_sentences
from govern.paper_decisions.actions.meetings import confirm_decisions
from govern.paper_decisions.routes.blueprint import meetings_bp
from govern.paper_decisions.routes.confirming import go_on_in_office
from govern.voting.bylaws.rules.purposes import find_named_purpose
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.reach import describe_notice_counts
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import attempt, flash_message
from govern.web.pages import page


@meetings_bp.route("/<int:meeting_id>/decisions", methods=["GET", "POST"])
@allow(may_check_decisions, meeting=get_meeting)
def confirm(meeting: Meeting) -> Response:
    """Confirm decisions. With ``minutes``, the mark of minutes approved as corrected, the same press seals those."""
    form = FlaskForm()
    minutes_href = url_for("meetings.minutes", meeting_id=meeting.id)
    if request.method == "GET" and _confirms_with_minutes(meeting):
        return redirect(minutes_href, code=303)

    def act() -> Response:
        seen = request.form.get("seen", "").split()
        seen_lists = request.form.get("seen_lists", "").split()
        unanswered = confirm_decisions(actor(), meeting, seen, request.form.getlist("same"), seen_lists)
        if "minutes" in request.form:
            confirm_corrected(actor(), meeting, request.form["minutes"])
        ask_to_confirm_minutes(actor(), meeting)
        if unanswered:
            listed = ", ".join(unanswered)
            said = _(
                "Decisions still awaiting your response: %(numbers)s. The others have been confirmed.", numbers=listed
            )
            flash_message(said, kind="warn")
            return go_on_in_office(url_for(".confirm", meeting_id=meeting.id))
        flash_message(_describe_confirmation())
        return go_on_in_office(minutes_href if meeting.corrected_for_id else url_for("overview.decisions"))

    if form.validate_on_submit() and (answer := attempt(form, act)):
        return answer

    items = readable_items(actor(), barred_for(actor())).where(AgendaItem.meeting_id == meeting.id)
    readable = set(db.session.scalars(items))
    waiting = [each for each in list_waiting_decisions(meeting) if each.checked.decided.item_id in readable]
    own = [each for each in waiting if each.waits_for(actor().user_id)]
    oversees = may_oversee_meeting(actor(), meeting)
    return page(
        "paper_decisions/meeting.html",
        form=form,
        meeting=meeting,
        # Being asked to confirm opens no other part of the draft.
        waiting=waiting if oversees else own,
        own=own,
        readable=readable,
        notice_missed=describe_notice_counts(reach_of_meeting(meeting).counts, is_final=True),
        somebody_left=any(line.out_since for line in list_with_movements(meeting.id)),
        oversees=oversees,
        nobody_unelected=str(NOBODY_UNELECTED),
        may_release=may_release_items(actor()),
        blocking_sentences=blocking_sentences,
        find_named_purpose=find_named_purpose,
    )


def _confirms_with_minutes(meeting: Meeting) -> bool:
    """Return whether the minutes were approved as corrected, and only corrections for the reader wait in them.

    The page of the minutes then has those, so that one press can confirm both.
    """
    if meeting.corrected_for_id is None or meeting.approved_at is not None:
        return False
    written = list_decided(meeting.id)
    own = list_own_corrections(actor(), written)
    return 0 < len(own) == sum(decided.decision is None for decided in written)


def _describe_confirmation() -> str:
    message: str = _("Confirmed and added to the register.")
    if "minutes" in request.form:
        message = _("The minutes have been approved and can no longer be changed.")
    elif "same" in request.form:
        message = _("Saved.")
    return message

"""Whom to invite while nobody can confirm a decision of a meeting, or minutes that were approved as corrected."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.confirmers import WaitingDecision, list_approval_confirmers
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.rules.access import may_manage_meetings
from govern.pending import PendingItem, RareItems
from govern.people.accounts.queries.missing import MissingPerson, describe_missing

CHAIR_OR_VOTER = _("Invite the chair, or a voter who attended the meeting and did not write up the decision")
UNELECTED_VOTER = _("Invite a voter who attended the meeting and was not elected")
VOTER_AT_APPROVAL = _("Invite a voter who attended the meeting that approved the minutes")

_CORRECTIONS_WAIT = Meeting.corrected_for_id.is_not(None) & Meeting.approved_at.is_(None)


def find_missing_confirmer(waiting: WaitingDecision) -> MissingPerson | None:
    """Return whom to invite, if a person is all that the decision lacks."""
    if waiting.confirmers or waiting.obstacle:
        return None
    unaccepted = [confirmer.user for confirmer in waiting.unaccepted]
    if not waiting.checked.decided.is_election:
        return describe_missing(CHAIR_OR_VOTER, unaccepted)
    # Only somebody who came confirms an election, so no invitation helps while the attendance list is empty.
    return describe_missing(UNELECTED_VOTER, unaccepted) if waiting.checked.attended else None


def describe_missing_approver(meeting: Meeting, deciding: Meeting) -> MissingPerson:
    """Say whom to invite, for corrected minutes that nobody can confirm."""
    unaccepted = list_approval_confirmers(meeting, deciding, once_accepted=True)
    return describe_missing(VOTER_AT_APPROVAL, [confirmer.user for confirmer in unaccepted])


def _list_unconfirmable_minutes(_actor: Actor, today: date) -> Iterator[PendingItem]:
    # Once the time for corrections is over, the secretariat approves the minutes without anybody else.
    statement = select(Meeting).where(_CORRECTIONS_WAIT, Meeting.corrections_until >= today).order_by(Meeting.id)
    for meeting in db.session.scalars(statement).all():
        deciding = get_meeting(meeting.corrected_for_id or 0)
        if list_approval_confirmers(meeting, deciding):
            continue
        request = _("Minutes: %(title)s", title=meeting.shown_title)
        link = link_to("meetings.minutes", meeting_id=meeting.id)
        yield describe_missing_approver(meeting, deciding).to_item(request, link)


UNCONFIRMABLE_MINUTES = RareItems(may_manage_meetings, exists().where(_CORRECTIONS_WAIT), _list_unconfirmable_minutes)

"""Locking a meeting until the transaction ends, and checking that its state allows the change."""

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_minutable, check_unapproved
from govern.meetings.rules.planning import check_prepared


def lock_minutable(meeting: Meeting) -> None:
    """Lock and reload the meeting, and refuse unless its minutes are being written."""
    db.session.refresh(meeting, with_for_update=True)
    check_minutable(meeting.state, meeting.minutes_state)


def lock_prepared(meeting: Meeting) -> None:
    """Lock and reload the meeting, and refuse if it has been called meanwhile."""
    db.session.refresh(meeting, with_for_update=True)
    check_prepared(meeting.state)


def lock_unapproved(meeting: Meeting) -> None:
    """Lock and reload the meeting, and refuse unless its minutes are being written or corrected."""
    db.session.refresh(meeting, with_for_update=True)
    check_unapproved(meeting.state, meeting.minutes_state)


def lock_unsealed(meeting: Meeting) -> None:
    """Like ``lock_unapproved``, but it also lets a meeting through that is still to come."""
    db.session.refresh(meeting, with_for_update=True)
    if meeting.minutes_state is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved and can no longer be changed."))

"""When minutes can be approved, who signs them, and what can be added afterwards."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, timedelta
from typing import Protocol

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.access import chairs_meeting, may_oversee_meeting, may_read_minutes
from govern.meetings.rules.lifecycle import CAME, Duty, MeetingHead, MinutesState, Presence

TIME_TO_SIGN = timedelta(days=14)
"""How long after the approval the cluster's seal waits for the chair and the writer."""


def check_approving(
    minutes: MinutesState, *, until: date | None, today: date | None, unanswered: int, undeclared: Sequence[int]
) -> None:
    """Refuse the approval while a correction is unanswered, a vote undeclared, or corrections are still possible.

    Silence approves only after the day ``until``. A later meeting may approve at any time; then ``today`` is None.
    ``undeclared`` are numbers of items.
    """
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved and can no longer be changed."))
    if minutes is not MinutesState.CIRCULATED or until is None:
        raise RuleBrokenError(_("Circulate the minutes before you approve them."))
    if unanswered:
        raise RuleBrokenError(
            _("Answer the correction requests first (%(unanswered)s still unanswered).", unanswered=unanswered)
        )
    if undeclared:
        raise RuleBrokenError(_("Declare the results first. Items with an open vote: %(items)s.", items=undeclared))
    if today is not None and today <= until:
        raise RuleBrokenError(_("Without a meeting, the minutes can be approved only after %(day)s.", day=until))


class Attendee(Protocol):
    """The facts of a line of the attendance list that say who presided."""

    duty: Duty | None
    seat_id: int | None
    user_id: int | None
    presence: Presence


class DatedMeeting(Protocol):
    """Which body met, and when."""

    body_id: int
    starts_at: datetime


class Signing(Protocol):
    """A meeting with the account of who presided over it, None where nobody is noted."""

    @property
    def meeting(self) -> MeetingHead:
        """The meeting."""

    @property
    def signatory(self) -> int | None:
        """The account of that person."""

    @property
    def writer_id(self) -> int | None:
        """The account of whoever wrote the minutes."""


def find_chair[Line: Attendee](lines: Iterable[Line]) -> Line | None:
    """Return the line of whoever presided: the person noted as chair, or else the first seat holder who came.

    The list is in the order of the seats. The result is None where nobody is noted and no seat holder came.
    """
    listed = list(lines)
    for line in listed:
        if line.duty is Duty.CHAIR:
            return line
    for line in listed:
        if line.seat_id and line.presence in CAME:
            return line
    return None


def may_sign_minutes(actor: Actor, signing: Signing) -> bool:
    """Whoever presided over a meeting may sign its minutes (any chair of the body, if that person is not known)."""
    if signing.signatory is not None:
        return actor.user_id == signing.signatory
    return chairs_meeting(actor, signing.meeting)


def may_sign_as_writer(actor: Actor, signing: Signing) -> bool:
    """Whoever wrote the minutes of a meeting may sign them beside its chair."""
    return actor.user_id == signing.writer_id and may_read_minutes(actor, signing.meeting)


def may_upload_signed_minutes(actor: Actor, signing: Signing) -> bool:
    """The secretariat, chairs and whoever presided may upload and withdraw a signed PDF of minutes or an extract."""
    if may_oversee_meeting(actor, signing.meeting):
        return True
    return may_sign_minutes(actor, signing) and may_read_minutes(actor, signing.meeting)


def check_signing(minutes: MinutesState, signed_at: datetime | None) -> None:
    """Refuse a signature on minutes that are not approved, or are signed already."""
    if minutes is not MinutesState.APPROVED:
        raise RuleBrokenError(_("Minutes can be signed once they are approved."))
    if signed_at is not None:
        raise RuleBrokenError(_("The minutes have already been signed."))


def check_addendum(minutes: MinutesState, text: str) -> None:
    """Refuse an empty addendum, and one to minutes that are not sealed yet and can still be corrected."""
    if minutes is not MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have not been approved yet. Correct them instead of adding an addendum."))
    if not text.strip():
        raise RuleBrokenError(_("Enter the text to be added."))


def check_deciding(minuted: DatedMeeting, deciding: DatedMeeting, now: datetime) -> None:
    """Refuse to let a meeting approve minutes unless it is a later meeting of the same body, and has begun."""
    if minuted.body_id != deciding.body_id or deciding.starts_at <= minuted.starts_at:
        raise RuleBrokenError(_("Choose a later meeting of the same governing body."))
    if deciding.starts_at > now:
        raise RuleBrokenError(_("That meeting has not begun yet."))

"""Substitutes: holders of a seat without a vote who took the place of an absent voter for a whole meeting."""

from collections.abc import Mapping

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import find_replaced
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.rules.lifecycle import CAME, MinutesState
from govern.services.audit.actions import record


def record_substitutes(actor: Actor, meeting: Meeting, replaced: Mapping[Attendance, Attendance | None]) -> None:
    """Record for whom each of the body's substitutes stood in, if for anybody."""
    lock_unapproved(meeting)
    holders = [holder for holder in replaced.values() if holder]
    for substitute, holder in replaced.items():
        if holder and holders.count(holder) > 1:
            raise InputError(_("Only one person can stand in for %(name)s.", name=holder.name))
        if holder is not find_replaced(substitute):
            _change(actor, meeting, substitute, holder)


def _change(actor: Actor, meeting: Meeting, substitute: Attendance, holder: Attendance | None) -> None:
    if holder is None:
        what = _("Attended without a vote: %(names)s.", names=substitute.name)
    elif substitute.presence in CAME and holder.presence not in CAME:
        what = _("%(name)s stood in for %(holder)s.", name=substitute.name, holder=holder.name)
    else:
        raise InputError(
            _(
                "%(name)s can only stand in if they are present and %(holder)s is absent.",
                name=substitute.name,
                holder=holder.name,
            )
        )
    if any(not decided.annulled_at for decided in list_decided(meeting.id, ~IS_DRAFT)):
        raise RuleBrokenError(
            _(
                "Decisions have already been confirmed using the current list of voters. "
                "Undo those decisions before you change who stood in for whom."
            )
        )

    before = {"attendance": substitute.id, "instead_of": substitute.instead_of}
    substitute.instead_of = holder.id if holder else None
    refresh_open_pages(meeting)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        add_own_correction(actor, meeting, what)
    after = {"attendance": substitute.id, "instead_of": substitute.instead_of}
    record(actor, "attendance.recorded", "meeting", meeting.id, before=before, after=after)

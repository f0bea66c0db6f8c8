"""The emails about a conflict of interest in an agenda item. They name the item and quote nothing of it."""

from collections.abc import Sequence

from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _
from govern.meetings.models import ItemConflict, Meeting
from govern.meetings.queries.attendance import list_minutes_recipients
from govern.meetings.queries.confirmers import list_chairs_of
from govern.meetings.queries.conflicts import conflicts_of_meeting
from govern.meetings.queries.next_agenda import meeting_day_text
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user, list_holders
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Part, Quote


def send_all_entered(meeting: Meeting) -> None:
    """Tell of the conflicts that were entered before the meeting was called."""
    for conflicts in conflicts_of_meeting(meeting.id).values():
        for conflict in conflicts:
            send_entered(conflict)


def send_entered(conflict: ItemConflict) -> None:
    text = [
        _("The secretariat has recorded a conflict of interest for %(name)s in this item.", name=conflict.name),
        _(
            "You will only see the item's title and result. If there is no conflict of interest, you can object, "
            "and the chair will decide."
        ),
    ]
    _tell_party(conflict, "entered", text)


def send_withdrawn(conflict: ItemConflict) -> None:
    _tell_party(conflict, "withdrawn", [_describe_end(conflict)])


def send_ruling(conflict: ItemConflict) -> None:
    ruling = _describe_end(conflict) if conflict.lifted else _("The conflict of interest still applies.")
    # The key holds a hash of the ruling, so that a changed one is mailed again.
    mark = digest([conflict.lifted, conflict.ruling])[:12]
    _tell_party(conflict, f"ruled:{mark}", [ruling, Quote(conflict.ruling, _("Reason for the ruling"))])


def _describe_end(conflict: ItemConflict) -> str:
    return _("%(name)s is no longer recorded as having a conflict of interest in this item.", name=conflict.name)


def send_objection(conflict: ItemConflict) -> None:
    """Ask the body's chair for a ruling. The secretariat hears too, because it can record one."""
    today = today_here()
    text: list[Part] = [
        _("%(name)s disputes this conflict of interest. The chair must decide.", name=conflict.name),
        Quote(conflict.objection),
    ]
    for user in list_holders({Role.SECRETARIAT}, today):
        _send(conflict, "objection", user, Capacity.STAFF, text)
    for user, role in list_chairs_of(conflict.item.meeting):
        _send(conflict, "objection", user, role.capacity_key, text)


def _tell_party(conflict: ItemConflict, event: str, text: Sequence[Part]) -> None:
    """Write to those it covers who belong to the body. The others may not know of the meeting."""
    meeting = conflict.item.meeting
    if not meeting.called:
        return
    for person in list_minutes_recipients(meeting):
        is_of_member = conflict.member_id is not None and person.member_id == conflict.member_id
        if is_of_member or person.user_id == conflict.user_id:
            _send(conflict, event, get_user(person.user_id), person.role, text)


def _send(conflict: ItemConflict, event: str, reader: User, role: str, text: Sequence[Part]) -> None:
    item = conflict.item
    with translated_for(reader):
        facts = [
            Fact(_("Meeting"), item.meeting.shown_title, wraps=True),
            Fact(_("Date"), meeting_day_text(item.meeting)),
            Fact(_("Agenda item"), item.shown_title, wraps=True),
        ]
        queue_mail(
            key=f"item-conflict:{conflict.id}:{conflict.at.timestamp()}:{event}:{reader.id}",
            to=reader.email,
            subject=_("Conflict of interest: %(title)s", title=item.meeting.shown_title),
            text=[*text, Facts(facts)],
            button=(_("See the item"), link(f"/meetings/items/{item.id}/conflicts", role)),
            user_id=reader.id,
        )

"""Writing and circulating minutes. Every text that was typed is kept, and nobody overwrites another's unseen."""

from collections.abc import Sequence

from sqlalchemy import delete, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.agreed import announce_tasks
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.locks import lock_minutable
from govern.meetings.actions.paragraph_ties import tie_to_typed_text
from govern.meetings.models import AgendaItem, Meeting, MinutesUpload, MinuteVersion
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.document import check_documents_sent
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.corrections import last_day_for_corrections
from govern.meetings.rules.lifecycle import MinutesState, Presence
from govern.meetings.rules.minutes import check_circulating, check_unapproved, text_mark
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


def write_minute(actor: Actor, item: AgendaItem, text: str, *, seen: str | None = None) -> None:
    """Store what was said and agreed under an item.

    ``seen`` is the ``text_mark`` of the text that the writer had before them. Raise RuleBrokenError if somebody else
    has written since, or the minutes have gone out; the caller then saves the typed text with ``keep_text``.
    """
    lock_minutable(item.meeting)
    db.session.refresh(item)
    text = text.strip()
    if text == item.minute:
        return
    if seen is not None and seen != text_mark(item.minute):
        raise RuleBrokenError(
            _("Somebody else has changed this text since you opened the page. Both versions have been saved.")
        )
    # The text that is about to be replaced must not be lost, even if no version holds it.
    _keep_present_text(item)
    tie_to_typed_text(item, text)
    before = item.minute
    item.minute = text
    db.session.flush()
    # The page saves while somebody types. Only a save that begins a new version is logged.
    if keep_text(actor, item, text):
        record(actor, "minute.written", "agenda_item", item.id, before={"minute": before}, after={"minute": text})


def keep_text(actor: Actor, item: AgendaItem, text: str) -> bool:
    """Keep a text among the item's versions. Return False if it only continues the writer's last version.

    The page saves while somebody types, and each of those saves must not make a version and a log entry.
    """
    text = text.strip()
    last = _last_of(actor, item)
    # An emptied text needs no version, but is a change for the caller to log.
    if not text:
        return True
    if last is not None and text.startswith(last.text):
        last.text = text
        last.at = clock.now()
        db.session.flush()
        return False
    db.session.add(MinuteVersion(item_id=item.id, text=text, by=actor.signature, at=clock.now()))
    db.session.flush()
    return True


def _last_of(actor: Actor, item: AgendaItem) -> MinuteVersion | None:
    """Return the item's latest version if the actor wrote it, otherwise None."""
    statement = select(MinuteVersion).where(MinuteVersion.item_id == item.id).order_by(MinuteVersion.id.desc()).limit(1)
    last = db.session.scalar(statement)
    return last if last is not None and last.by == actor.signature else None


def _keep_present_text(item: AgendaItem) -> None:
    """Keep the item's present text as a version without an author, if no version holds it yet."""
    held = select(MinuteVersion.id).where(MinuteVersion.item_id == item.id, MinuteVersion.text == item.minute)
    if item.minute and db.session.scalar(held.limit(1)) is None:
        db.session.add(MinuteVersion(item_id=item.id, text=item.minute, by="", at=clock.now()))
        db.session.flush()


def circulate(actor: Actor, meeting: Meeting, *, approved: Sequence[Meeting] = ()) -> None:
    """Send the minutes to the people of the body, who can ask for corrections until they are approved.

    The same email tells them of the earlier minutes that were ``approved`` just now.
    """
    db.session.refresh(meeting, with_for_update=True)
    # Refuse while the meeting runs, or a person's attendance is not accounted for.
    check_complete(meeting)
    items = list_items(meeting.id)
    today = today_here()
    meeting.minutes_state = MinutesState.CIRCULATED
    meeting.circulated_at = clock.now()
    meeting.corrections_until = last_day_for_corrections(today)
    # The page says so before: unless the attendance list names a writer, it is whoever sends them out.
    meeting.writer_id = actor.user_id
    db.session.flush()
    lines = list_item_lines(actor, meeting.id)
    recipients = mails.get_recipients(meeting)
    mails.send_circulated(meeting, recipients, lines, approved)
    told = {reader.user_id for reader in recipients.accepted}
    announce_tasks(actor, meeting, told, {invitation.id for invitation in recipients.invited})
    ask_to_confirm(meeting)
    forget_upload(meeting)
    after = {"corrections_until": meeting.corrections_until, "minutes": {str(i.position): i.minute for i in items}}
    record(actor, "minutes.circulated", "meeting", meeting.id, after=after)


def check_complete(meeting: Meeting) -> None:
    """Refuse minutes that cannot go out yet."""
    if not meeting.has_document and not list_items(meeting.id):
        raise RuleBrokenError(_("These minutes have no items yet. Upload the minutes first."))
    check_documents_sent(meeting)
    unmarked = [line.name for line in list_attendance(meeting.id) if line.presence is Presence.INVITED]
    check_circulating(meeting, clock.now(), unmarked)


def forget_upload(meeting: Meeting) -> None:
    db.session.execute(delete(MinutesUpload).where(MinutesUpload.meeting_id == meeting.id))


def write_other_text(actor: Actor, meeting: Meeting, text: str) -> None:
    """Store the text that belongs to no item. A change to circulated minutes is dated in the text itself."""
    db.session.refresh(meeting, with_for_update=True)
    check_unapproved(meeting.state, meeting.minutes_state)
    before = meeting.other_text
    text = text.replace("\r\n", "\n").strip()
    if text == before:
        return
    if meeting.minutes_state is MinutesState.CIRCULATED:
        text += "\n\n" + in_cluster_language(_("This text was corrected on %(day)s.", day=today_here()))
        # Not every reader may read this text, so its words are not listed.
        add_own_correction(actor, meeting, _("The secretariat has corrected the text."), of_document=True)
    meeting.other_text = text
    db.session.flush()
    record(actor, "minute.written", "meeting", meeting.id, before={"minute": before}, after={"minute": text})

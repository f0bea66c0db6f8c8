"""Writing the minutes, item by item: every text that was typed is kept, and nobody overwrites another one unseen."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, MinuteVersion
from govern.meetings.queries.sheets import get_meeting
from govern.meetings.rules.course import state_of
from govern.meetings.rules.minutes import check_minutable, text_mark
from govern.services.audit.actions import record


def write_minute(actor: Actor, item: AgendaItem, text: str, *, seen: str | None = None) -> None:
    """What was said and agreed under an item.

    ``seen``: mark (rules.text_mark) of the text that the writer had before them. RuleBrokenError when another one
    stands there by now, or the minutes are no longer written; ``keep_text`` then saves what was typed.
    """
    meeting = get_meeting(item.meeting_id)
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    check_minutable(state_of(meeting, clock.now()), meeting.minutes_state)
    text = text.strip()
    if text == item.minute:
        return
    if seen is not None and seen != text_mark(item.minute):
        raise RuleBrokenError(
            _("Somebody else has changed this text since you opened the page. Both versions are saved.")
        )
    _keep_unknown(item)
    before, item.minute = item.minute, text
    db.session.flush()
    if keep_text(actor, item, text):
        record(actor, "minute.written", "agenda_item", item.id, before={"minute": before}, after={"minute": text})


def keep_text(actor: Actor, item: AgendaItem, text: str) -> bool:
    """Keep a text among the item's versions; False when it only goes on with the writer's last one."""
    text, last = text.strip(), _last_of(actor, item)
    if not text:
        return True
    if last is not None and text.startswith(last.text):
        last.text, last.at = text, clock.now()
        db.session.flush()
        return False
    db.session.add(MinuteVersion(item_id=item.id, text=text, by=actor.signature, at=clock.now()))
    db.session.flush()
    return True


def _last_of(actor: Actor, item: AgendaItem) -> MinuteVersion | None:
    statement = select(MinuteVersion).where(MinuteVersion.item_id == item.id).order_by(MinuteVersion.id.desc()).limit(1)
    last = db.session.scalar(statement)
    return last if last is not None and last.by == actor.signature else None


def _keep_unknown(item: AgendaItem) -> None:
    """The text that stands, where no version holds it yet."""
    held = select(MinuteVersion.id).where(MinuteVersion.item_id == item.id, MinuteVersion.text == item.minute)
    if item.minute and db.session.scalar(held.limit(1)) is None:
        db.session.add(MinuteVersion(item_id=item.id, text=item.minute, by="", at=clock.now()))
        db.session.flush()

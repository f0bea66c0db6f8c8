"""Changing an agenda item by item."""

from sqlalchemy import delete, exists, select, update

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.competition import reset_competition_release
from govern.meetings.actions.item_votes import align_confidentiality, attach_vote, source_label, take_votes_off
from govern.meetings.actions.locks import lock_prepared, lock_unapproved
from govern.meetings.actions.revisions import note_revision, withhold_main_document
from govern.meetings.models import UNLISTED, AgendaItem, DocumentTask, ItemConflict, Meeting, MinuteVersion, Proposal
from govern.meetings.queries.decided import decided_by_item, select_items_with_entries
from govern.meetings.queries.document import list_minutes_documents
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.objections import objections_of
from govern.meetings.queries.votes import is_confidential, list_votes
from govern.meetings.rules.competition import blocking_words
from govern.meetings.rules.document import read_closed_title
from govern.meetings.rules.lifecycle import ItemKind, MinutesState, Outcome
from govern.meetings.rules.planning import check_late_item
from govern.meetings.rules.voting import check_decidable
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.actions import forget_place
from govern.services.attachments.queries import papers_of
from govern.services.audit.actions import record
from govern.services.deletions.actions import retire_keys
from govern.tasks.actions.tasks import relabel_tasks


def add_item(  # noqa: PLR0913 - the fields of an item
    actor: Actor,
    meeting: Meeting,
    *,
    title: str,
    kind: ItemKind,
    purpose: str = "",
    minutes_planned: int = 10,
    vote_id: int | None = None,
    agreed_by: str | None = None,
    confidential: bool = False,
) -> AgendaItem:
    """Add an item at the end of the agenda, perhaps with its first vote.

    Once the meeting has begun, ``agreed_by`` must say who agreed to take up an item that was not in the notice.
    """
    if agreed_by is None:
        lock_prepared(meeting)
    else:
        db.session.refresh(meeting, with_for_update=True)
        check_late_item(meeting.state, meeting.minutes_state, agreed_by)
    item = AgendaItem(
        meeting_id=meeting.id,
        position=len(list_items(meeting.id)) + 1,
        title=title.strip(),
        purpose=purpose.strip(),
        kind=kind,
        minutes_planned=minutes_planned,
        agreed_by=(agreed_by or "").strip(),
        confidential=confidential,
    )
    # An item that mentions prices or customers of competitors is on hold until somebody releases it.
    item.held = bool(blocking_words(item))
    db.session.add(item)
    db.session.flush()
    after = _item_values(item) | {"meeting": meeting.id} | ({"agreed_by": item.agreed_by} if agreed_by else {})
    record(actor, "agenda_item.added", "agenda_item", item.id, after=after)
    if vote_id is not None:
        attach_vote(actor, item, vote_id)
    return item


def add_minuted_item(actor: Actor, meeting: Meeting, heading: str) -> AgendaItem:
    """Add an item that only the minutes know. As in an agenda, "(closed)" after its title closes it."""
    lock_unapproved(meeting)
    title, is_closed = read_closed_title(heading)
    item = AgendaItem(
        meeting_id=meeting.id,
        position=len(list_items(meeting.id)) + 1,
        title=title,
        purpose="",
        kind=ItemKind.DISCUSSION,
        confidential=is_closed,
        # Govern knows no notice of a meeting that was recorded afterwards.
        unannounced=not meeting.recorded,
    )
    item.held = bool(blocking_words(item))
    db.session.add(item)
    db.session.flush()
    note_revision(actor, meeting)
    if is_closed and meeting.body_kind is BodyKind.ASSEMBLY:
        withhold_main_document(meeting)
    record(actor, "agenda_item.added", "agenda_item", item.id, after=_item_values(item) | {"meeting": meeting.id})
    return item


def find_or_add_unlisted_item(meeting: Meeting) -> AgendaItem:
    """Return the source of the tasks that belong to no item. The caller has locked the meeting."""
    item = db.session.scalar(select(AgendaItem).filter_by(meeting_id=meeting.id, position=UNLISTED))
    if item is None:
        item = AgendaItem(meeting_id=meeting.id, position=UNLISTED, title="", kind=ItemKind.INFORMATION)
        db.session.add(item)
        db.session.flush()
    return item


def change_item(  # noqa: PLR0913 - the fields of an item
    actor: Actor,
    item: AgendaItem,
    *,
    title: str,
    kind: ItemKind,
    purpose: str,
    minutes_planned: int,
    confidential: bool | None = None,
) -> None:
    """Change an agenda item, which is possible until the meeting is called.

    ``confidential`` says whether only the body that meets may read the item and its votes; None leaves that as it is.
    """
    lock_prepared(item.meeting)
    if list_votes(item):
        # An item with a vote must keep a title that names its subject, so not "Any other business".
        check_decidable(title)
    before = _item_values(item)
    item.title = title.strip()
    item.purpose = purpose.strip()
    item.kind = kind
    if (item.title, item.purpose) != (before["title"], before["purpose"]):
        # Words about competitors' prices or customers need a release, and an earlier one covered only the old words.
        reset_competition_release(item)
    # A confidential vote keeps its item confidential, unless the user has expressly switched that off.
    made_public = confidential is False and is_confidential(item)
    item.minutes_planned = minutes_planned
    if confidential is not None:
        item.confidential = confidential
    align_confidentiality(actor, item, made_public=made_public)
    record(actor, "agenda_item.changed", "agenda_item", item.id, before=before, after=_item_values(item))


def move_item(actor: Actor, item: AgendaItem, *, up: bool) -> None:
    """Change places with the item before or after; nothing happens at the ends."""
    lock_prepared(item.meeting)
    items = list(list_items(item.meeting_id))
    index = items.index(item)
    target = index - 1 if up else index + 1
    if not 0 <= target < len(items):
        return
    other = items[target]
    own_place = item.position
    other_place = other.position
    # Two items never hold one place, not even for a moment: the moved one steps aside first.
    for moved, place in ((item, 0), (other, own_place), (item, other_place)):
        moved.position = place
        db.session.flush()
    before = {"position": own_place}
    after = {"position": other_place}
    record(actor, "agenda_item.moved", "agenda_item", item.id, before=before, after=after)


def remove_item(actor: Actor, item: AgendaItem) -> None:
    """Take an item off the agenda; those behind it move up. After the call, only a spare one can go."""
    db.session.refresh(item.meeting, with_for_update=True)
    if db.session.scalar(select(exists().where(DocumentTask.item_id == item.id))):
        raise RuleBrokenError(_("You cannot delete this item because a task was assigned under it."))
    if is_spare_item(item):
        db.session.execute(delete(MinuteVersion).where(MinuteVersion.item_id == item.id))
        # A cancelled task may still name it as its source.
        retire_keys(db.metadata.tables[AgendaItem.__tablename__], AgendaItem.id == item.id)
    else:
        lock_prepared(item.meeting)
    before = _item_values(item) | {"meeting": item.meeting_id}
    behind = [other for other in list_items(item.meeting_id) if other.position > item.position]
    item_id = item.id
    delete_item(item)
    for other in behind:
        other.position -= 1
        # One at a time, because the database refuses two items at the same position.
        db.session.flush()
        relabel_tasks(SOURCE, other.id, source_label(other))
    record(actor, "agenda_item.removed", "agenda_item", item_id, before=before)


def is_spare_item(item: AgendaItem) -> bool:
    """Return whether an item of draft minutes was in no notice, and holds nothing."""
    if item.minutes_state is not MinutesState.DRAFT or not (item.meeting.recorded or item.is_late):
        return False
    if any(document.item_id == item.id for document in list_minutes_documents(item.meeting)):
        return False
    has_entries = item.id in set(db.session.scalars(select_items_with_entries(item.meeting_id)))
    return not (
        item.minute or has_entries or list_votes(item) or papers_of(SOURCE, item.id) or objections_of([item.id])
    )


def delete_item(item: AgendaItem) -> None:
    """Delete the item and keep its votes. Refuse while it has papers, which nobody would find any more."""
    if papers_of("agenda_item", item.id):
        raise RuleBrokenError(
            _("“%(title)s” has documents attached. Remove them before you remove the item.", title=item.title)
        )
    # Earlier versions of its papers go too: the item's key may be reused, and must come without them.
    forget_place("agenda_item", item.id)
    take_votes_off(item)
    db.session.execute(delete(ItemConflict).where(ItemConflict.item_id == item.id))
    # A proposal that had become this item waits for the secretariat's answer again.
    unanswered = {"item_id": None, "answered_at": None}
    db.session.execute(update(Proposal).where(Proposal.item_id == item.id).values(**unanswered))
    db.session.delete(item)
    db.session.flush()


def _item_values(item: AgendaItem) -> dict[str, object]:
    """Return the fields of an item as the audit log records them before and after a change."""
    return {
        "position": item.position,
        "title": item.title,
        "purpose": item.purpose,
        "kind": item.kind,
        "minutes_planned": item.minutes_planned,
        "closed": item.confidential,
    }


def note_outcome(actor: Actor, item: AgendaItem, outcome: Outcome | None) -> None:
    """Note that the meeting did not reach the item, or (None) that it did after all.

    The next agenda takes up what was not reached.
    """
    lock_unapproved(item.meeting)
    db.session.refresh(item)
    if item.outcome is outcome:
        return
    # Minutes or an opened vote prove that the item was reached, so the page that was sent is out of date.
    if outcome is Outcome.NOT_REACHED and _was_reached(item):
        raise RuleBrokenError(
            _(
                "Item %(position)s has already been discussed: it has minutes or a vote. Reload the page.",
                position=item.position,
            )
        )
    before = item.outcome
    item.outcome = outcome
    note_revision(actor, item.meeting)
    db.session.flush()
    record(actor, "agenda_item.outcome", "agenda_item", item.id, before={"outcome": before}, after={"outcome": outcome})


def _was_reached(item: AgendaItem) -> bool:
    has_voted = any(vote.opens_at for vote in list_votes(item))
    return bool(item.minute) or has_voted or item.id in decided_by_item(item.meeting_id)

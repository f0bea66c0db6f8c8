"""Planning a meeting and its agenda, until it is called."""

from datetime import datetime

from sqlalchemy import update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.guard import hold_again
from govern.meetings.models import AgendaItem, Meeting, Proposal
from govern.meetings.queries.next_agenda import is_confidential
from govern.meetings.queries.sheets import get_meeting, list_items
from govern.meetings.queries.voting import is_embedded
from govern.meetings.rules.course import ItemKind, MinutesState, Mode, state_of
from govern.meetings.rules.planning import check_late_item, check_period, check_prepared
from govern.meetings.rules.topics import check_released, check_subject, held_words
from govern.people.bodies.models import Body
from govern.services.attachments.actions import forget_place
from govern.services.attachments.queries import papers_of
from govern.services.audit.actions import record
from govern.voting.votes.actions.opening import follow, set_confidential
from govern.voting.votes.queries.records import get_vote


def plan_meeting(  # noqa: PLR0913 - the fields of a meeting
    actor: Actor,
    body: Body,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str = "",
    mode: Mode = Mode.HYBRID,
) -> Meeting:
    """A meeting with an empty agenda that nobody has been invited to yet; instants in UTC."""
    check_period(starts_at, ends_at)
    meeting = Meeting(
        body_id=body.id,
        title=title.strip(),
        place=place.strip(),
        mode=mode,
        starts_at=starts_at,
        ends_at=ends_at,
        created_at=clock.now(),
    )
    db.session.add(meeting)
    db.session.flush()
    record(actor, "meeting.planned", "meeting", meeting.id, after=_values(meeting) | {"body": body.code})
    return meeting


def change_meeting(  # noqa: PLR0913 - the fields of a meeting
    actor: Actor,
    meeting: Meeting,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    mode: Mode,
) -> Meeting:
    """Another title, time or place, until the meeting is called."""
    lock_prepared(meeting)
    check_period(starts_at, ends_at)
    before = _values(meeting)
    meeting.title, meeting.place, meeting.mode = title.strip(), place.strip(), mode
    meeting.starts_at, meeting.ends_at = starts_at, ends_at
    db.session.flush()
    record(actor, "meeting.changed", "meeting", meeting.id, before=before, after=_values(meeting))
    return meeting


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
    """An item at the end of the agenda. ``vote_id``: the vote a decision item embeds.

    ``agreed_by``: who agreed to take a late item, once the meeting has begun.
    """
    if agreed_by is None:
        lock_prepared(meeting)
    else:
        db.session.refresh(meeting, with_for_update=True)
        check_late_item(state_of(meeting, clock.now()), meeting.minutes_state, agreed_by)
    check_subject(title)
    _check_vote(meeting, kind, vote_id)
    item = AgendaItem(
        meeting_id=meeting.id,
        position=len(list_items(meeting.id)) + 1,
        title=title.strip(),
        purpose=purpose.strip(),
        kind=kind,
        minutes_planned=minutes_planned,
        vote_id=vote_id,
        agreed_by=(agreed_by or "").strip(),
        confidential=confidential,
    )
    item.held = bool(held_words(item))
    db.session.add(item)
    db.session.flush()
    join_vote(actor, item)
    after = _item_values(item) | {"meeting": meeting.id} | ({"agreed_by": item.agreed_by} if agreed_by else {})
    record(actor, "agenda_item.added", "agenda_item", item.id, after=after)
    return item


def change_item(  # noqa: PLR0913 - the fields of an item
    actor: Actor,
    item: AgendaItem,
    *,
    title: str,
    kind: ItemKind,
    purpose: str,
    minutes_planned: int,
    vote_id: int | None,
    confidential: bool | None = None,
) -> AgendaItem:
    """Other words, time, vote or readers (None: the same), until the meeting is called."""
    meeting = get_meeting(item.meeting_id)
    lock_prepared(meeting)
    check_subject(title)
    _check_vote(meeting, kind, vote_id, item)
    before = _item_values(item)
    item.title, item.purpose, item.kind = title.strip(), purpose.strip(), kind
    if (item.title, item.purpose) != (before["title"], before["purpose"]):
        hold_again(item)
    reopened = confidential is False and item.vote_id == vote_id and is_confidential(item)
    item.minutes_planned = minutes_planned
    item.confidential = item.confidential if confidential is None else confidential
    set_vote(item, vote_id)
    join_vote(actor, item, reopened=reopened)
    record(actor, "agenda_item.changed", "agenda_item", item.id, before=before, after=_item_values(item))
    return item


def attach_vote(actor: Actor, item: AgendaItem, vote_id: int) -> None:
    """Embed a vote in a decision item of a called meeting, once: votes are often prepared after the call."""
    meeting = get_meeting(item.meeting_id)
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    if meeting.minutes_state is not MinutesState.DRAFT or meeting.cancelled_at is not None:
        raise RuleBrokenError(_("The agenda and the minutes can no longer be changed."))
    if item.vote_id is not None:
        raise RuleBrokenError(_("This item already has a vote."))
    check_released([item])
    _check_vote(meeting, item.kind, vote_id, item)
    set_vote(item, vote_id)
    join_vote(actor, item)
    record(actor, "agenda_item.vote_attached", "agenda_item", item.id, after={"vote": vote_id})


def set_vote(item: AgendaItem, vote_id: int | None) -> None:
    """Put another vote on the item, or none; whoever an opened one kept from the matter stays so."""
    if item.vote_id is not None and item.vote_id != vote_id and get_vote(item.vote_id).opens_at is not None:
        item.earlier_vote_id = item.vote_id
    item.vote_id = vote_id


def join_vote(actor: Actor, item: AgendaItem, *, reopened: bool = False) -> None:
    """Give an item and its vote the same readers: one that is closed closes the other, unless ``reopened``."""
    if item.vote_id is not None:
        vote = get_vote(item.vote_id)
        item.confidential = not reopened and (item.confidential or vote.confidential)
        set_confidential(actor, vote, confidential=item.confidential)
        if item.earlier_vote_id is not None:
            follow(vote, item.earlier_vote_id)
    db.session.flush()


def move_item(actor: Actor, item: AgendaItem, *, up: bool) -> None:
    """Change places with the item before or after; nothing happens at the ends."""
    lock_prepared(get_meeting(item.meeting_id))
    items = list(list_items(item.meeting_id))
    index = items.index(item)
    target = index - 1 if up else index + 1
    if not 0 <= target < len(items):
        return
    other = items[target]
    own_place, other_place = item.position, other.position
    # Two items never hold one place, not even for a moment: the moved one steps aside first.
    for moved, place in ((item, 0), (other, own_place), (item, other_place)):
        moved.position = place
        db.session.flush()
    before, after = {"position": own_place}, {"position": other_place}
    record(actor, "agenda_item.moved", "agenda_item", item.id, before=before, after=after)


def remove_item(actor: Actor, item: AgendaItem) -> None:
    """Take an item off the agenda; those behind it move up."""
    lock_prepared(get_meeting(item.meeting_id))
    before = _item_values(item) | {"meeting": item.meeting_id}
    behind = [other for other in list_items(item.meeting_id) if other.position > item.position]
    item_id = item.id
    check_removable(item)
    free_proposal(item)
    db.session.delete(item)
    db.session.flush()
    for other in behind:
        other.position -= 1
        db.session.flush()
    record(actor, "agenda_item.removed", "agenda_item", item_id, before=before)


def check_removable(item: AgendaItem) -> None:
    """RuleBrokenError while papers hang on the item: nobody would find them any more."""
    if papers_of("agenda_item", item.id):
        raise RuleBrokenError(_("“%(title)s” has papers. Remove them before you remove the item.", title=item.title))
    forget_place("agenda_item", item.id)


def free_proposal(item: AgendaItem) -> None:
    """What somebody proposed waits again when it is taken off the agenda."""
    waits = {"item_id": None, "answered_at": None}
    db.session.execute(update(Proposal).where(Proposal.item_id == item.id).values(**waits))


def lock_prepared(meeting: Meeting) -> None:
    """The meeting as it is now, kept from others until we are done; RuleBrokenError once it is called."""
    db.session.refresh(meeting, with_for_update=True)
    check_prepared(state_of(meeting, clock.now()))


def _check_vote(meeting: Meeting, kind: ItemKind, vote_id: int | None, item: AgendaItem | None = None) -> None:
    if vote_id is None:
        return
    if kind is not ItemKind.DECISION:
        raise InputError(_("Only a decision item can have a vote. Choose “Decision”, or leave the vote out."))
    if get_vote(vote_id).body_id != meeting.body_id:
        raise RuleBrokenError(_("This vote belongs to another body. Choose a vote of the body that is meeting."))
    if is_embedded(vote_id, item.id if item else None):
        raise RuleBrokenError(_("This vote belongs to another agenda item. Choose another vote."))


def _values(meeting: Meeting) -> dict[str, object]:
    return {
        "title": meeting.title,
        "place": meeting.place,
        "mode": meeting.mode,
        "starts_at": meeting.starts_at,
        "ends_at": meeting.ends_at,
    }


def _item_values(item: AgendaItem) -> dict[str, object]:
    return {
        "position": item.position,
        "title": item.title,
        "purpose": item.purpose,
        "kind": item.kind,
        "minutes_planned": item.minutes_planned,
        "vote": item.vote_id,
        "closed": item.confidential,
    }

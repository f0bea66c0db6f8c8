"""Papers of agenda items: who reads them, and until when they change."""

from typing import NamedTuple

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem
from govern.meetings.queries.lists import readable_items
from govern.meetings.queries.sheets import ItemSheet, get_item_sheet
from govern.meetings.rules.course import MeetingState, MinutesState
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.papers import barred_for
from govern.voting.votes.queries.records import get_vote, lock_vote


class ItemPlace(NamedTuple):
    """An agenda item with the vote that it embeds."""

    line: ItemSheet
    vote: Vote | None


def find_item(item_id: int) -> ItemPlace:
    """The item, or NotFoundError."""
    found = get_item_sheet(item_id)
    return ItemPlace(found, get_vote(found.item.vote_id) if found.item.vote_id is not None else None)


def lock_item(item_id: int) -> ItemPlace:
    """The same while nobody else opens its vote or approves its minutes."""
    found = get_item_sheet(item_id)
    vote = lock_vote(found.item.vote_id) if found.item.vote_id is not None else None
    db.session.refresh(found.sheet.meeting, with_for_update=True)
    return ItemPlace(found, vote)


def reads_papers(actor: Actor, item: ItemPlace) -> bool:
    """Whoever may read the item."""
    found = readable_items(actor, barred_for(actor)).where(AgendaItem.id == item.line.item.id)
    return db.session.scalar(found) is not None


def why_fixed(item: ItemPlace) -> str:
    """Why the papers of the item do not change any more, "" while they may."""
    if item.line.minutes_state is MinutesState.APPROVED:
        return _("The minutes are approved, and the papers belong to them.")
    if item.line.state is MeetingState.CANCELLED:
        return _("The meeting is cancelled.")
    if item.vote is not None and item.vote.opens_at is not None:
        return _("The vote on this item is open, and the papers belong to it.")
    return ""

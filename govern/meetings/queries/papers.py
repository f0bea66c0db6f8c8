"""Who reads the papers of an agenda item, and until when they can change."""

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem
from govern.meetings.queries.access import readable_items
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.lifecycle import MeetingState, MinutesState
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.votes import lock_vote


def lock_item(item_id: int) -> AgendaItem:
    """Return the item while nobody else opens its vote or approves its minutes."""
    item = get_item(item_id)
    for vote in list_votes(item):
        lock_vote(vote.id)
    db.session.refresh(item.meeting, with_for_update=True)
    return item


def may_read_papers(actor: Actor, item: AgendaItem) -> bool:
    """Return whether the actor may read the papers of the item, which is whoever may read the item in full."""
    found = readable_items(actor, barred_for(actor)).where(AgendaItem.id == item.id)
    return db.session.scalar(found) is not None


def why_fixed(item: AgendaItem) -> str:
    """Return the reason why the item's papers can no longer change, or "" while they can."""
    if item.meeting.minutes_state is MinutesState.APPROVED:
        return str(
            _("The minutes have been approved. The documents form part of the minutes and can no longer be changed.")
        )
    if item.meeting.state is MeetingState.CANCELLED:
        return str(_("The meeting has been cancelled."))
    if any(vote.opens_at is not None for vote in list_votes(item)):
        return str(
            _("The vote on this item has opened. The documents form part of the vote and can no longer be changed.")
        )
    return ""

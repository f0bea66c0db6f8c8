"""Put votes under agenda items, and keep them there in order."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemVote
from govern.meetings.queries.agenda import is_confidential
from govern.meetings.queries.meetings import SOURCE
from govern.meetings.queries.votes import find_link, is_repeatable, is_taken, list_votes
from govern.meetings.rules.lifecycle import MinutesState, Outcome, check_decidable
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.tasks.actions import relabel_tasks
from govern.voting.votes.actions.lifecycle import follow, repeat_vote, set_confidential
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import guarded_votes
from govern.voting.votes.queries.votes import get_motion, get_vote, get_vote_detail
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def attach_vote(actor: Actor, item: AgendaItem, vote_id: int) -> None:
    """Put a vote of the body behind those that the item holds, until the minutes are circulated."""
    _lock(item)
    check_decidable(item.title)
    vote = get_vote(vote_id)
    if vote.body_id != item.body_id:
        raise RuleBrokenError(_("This vote belongs to another body. Choose a vote of the body that is meeting."))
    if is_taken(vote_id) or vote in list_votes(item):
        raise RuleBrokenError(_("This vote belongs to another agenda item. Choose another vote."))
    if item.earlier_vote_id is not None:
        follow(vote, item.earlier_vote_id)
    link_vote(actor, item, vote)


def detach_vote(actor: Actor, item: AgendaItem, vote_id: int) -> None:
    """Take a vote off the item; one that opened while people met belongs to their minutes."""
    _lock(item)
    link, vote = find_link(vote_id), get_vote(vote_id)
    if link is None or link.item_id != item.id:
        raise RuleBrokenError(_("This vote does not stand under this item. Reload the page."))
    if vote.opens_at is not None:
        raise RuleBrokenError(_("This vote has opened, so it stays under its item."))
    db.session.delete(link)
    db.session.flush()
    record(actor, "agenda_item.vote_detached", "agenda_item", item.id, before={"vote": vote_id})


def take_votes_off(item: AgendaItem) -> None:
    """Before the item is deleted."""
    for link in _links(item):
        db.session.delete(link)
    db.session.flush()


def link_vote(actor: Actor, item: AgendaItem, vote: Vote, position: int | None = None) -> None:
    """Put the vote at this place under the item, or last; an item that held it before holds it no more."""
    if (before := find_link(vote.id)) is not None:
        if before.item_id == item.id:
            return
        before.moved = True
    links = _links(item)
    position = position or max((link.position for link in links), default=0) + 1
    for link in links:
        link.position += link.position >= position
    db.session.add(ItemVote(item_id=item.id, vote_id=vote.id, position=position))
    db.session.flush()
    share_readers(actor, item)
    record(actor, "agenda_item.vote_attached", "agenda_item", item.id, after={"vote": vote.id})


def follow_matter(actor: Actor, vote: Vote, earlier: Vote) -> None:
    """Keep a new vote with the one it follows, wherever it was prepared.

    An amendment stands before its motion and a repeat behind the first try; one withdrawn gives its place to the same
    words.
    """
    link = find_link(earlier.id)
    if link is None or link.item.meeting.is_over or vote.body_id != earlier.body_id:
        return
    state = state_of(earlier, clock.now())
    link_vote(actor, link.item, vote, link.position + (state is not VoteState.PREPARED))
    same = get_motion(vote.motion_id).text == get_motion(earlier.motion_id).text
    if state is VoteState.WITHDRAWN and same and not earlier.inquorate:
        db.session.delete(link)
        db.session.flush()


def note_withdrawal(vote: Vote) -> None:
    """Phones hear that a vote is gone. One on an amendment leaves its item, as does the run-off of a miscount."""
    link = find_link(vote.id)
    if link is None or link.item.meeting.minutes_state is not MinutesState.DRAFT:
        return
    link.item.meeting.changes += 1
    first = get_vote(vote.follows_id) if vote.follows_id else None
    if first and (state_of(first, clock.now()) is VoteState.PREPARED or (first.annulled_at and not vote.opens_at)):
        db.session.delete(link)


def carry_votes(actor: Actor, was: AgendaItem, item: AgendaItem) -> None:
    """Bring to the next agenda the votes that wait, and the same vote again for each that decided nothing."""
    left_whole = was.meeting.cancelled_at is not None or was.outcome is Outcome.NOT_REACHED
    for vote in list_votes(was):
        if is_repeatable(vote):
            link_vote(actor, item, repeat_vote(actor, get_vote_detail(vote.id)))
        elif (state := state_of(vote, clock.now())) is VoteState.PREPARED or (
            left_whole and state is not VoteState.WITHDRAWN
        ):
            link_vote(actor, item, vote)
            if item.earlier_vote_id == vote.id:
                item.earlier_vote_id = was.earlier_vote_id


def matter_of(item: AgendaItem) -> int | None:
    """The vote whose conflicts of interest an item on the same matter keeps: the last that has any, else the last."""
    keys = [vote.id for vote in list_votes(item)]
    guarded = set(db.session.scalars(guarded_votes().where(Vote.id.in_(keys)))) if keys else set()
    return next((key for key in reversed(keys) if key in guarded), keys[-1] if keys else item.earlier_vote_id)


def share_readers(actor: Actor, item: AgendaItem, *, reopened: bool = False) -> None:
    """Give an item and its votes the same readers: one that is closed closes the others, unless ``reopened``."""
    if votes := list_votes(item):
        item.confidential = not reopened and (item.confidential or any(vote.confidential for vote in votes))
    for vote in votes:
        set_confidential(actor, vote, confidential=item.confidential)
    db.session.flush()
    if item.confidential:
        relabel_tasks(SOURCE, item.id, source_label(item))


def hide_item_from_tasks(vote: Vote) -> None:
    """Take the title of its agenda item out of the tasks given there, when a vote is closed to others."""
    for link in db.session.scalars(select(ItemVote).where(ItemVote.vote_id == vote.id)).all():
        relabel_tasks(SOURCE, link.item_id, source_label(link.item))


def source_label(item: AgendaItem) -> str:
    """Name the item as the owner of a task may know it, who need not belong to the body."""
    title = in_cluster_language(_("Closed item")) if is_confidential(item) else item.title
    return f"{item.meeting.title}, {item.position}. {title}"


def _links(item: AgendaItem) -> list[ItemVote]:
    return list(db.session.scalars(select(ItemVote).where(ItemVote.item_id == item.id)))


def _lock(item: AgendaItem) -> None:
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    if meeting.minutes_state is not MinutesState.DRAFT or meeting.cancelled_at is not None:
        raise RuleBrokenError(_("The agenda and the minutes can no longer be changed."))

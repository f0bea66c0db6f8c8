"""Put votes under agenda items, and keep them there in order."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.titles import correct_vote_title
from govern.meetings.models import AgendaItem, ItemVote
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.votes import (
    find_link,
    is_confidential,
    is_repeatable,
    is_taken,
    list_votes,
    was_attached_afterwards,
)
from govern.meetings.rules.lifecycle import MinutesState, Outcome
from govern.meetings.rules.voting import check_decidable
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.tasks.actions.tasks import relabel_tasks
from govern.voting.votes.actions.preparing import follow, set_confidential
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import guarded_votes
from govern.voting.votes.queries.votes import get_motion, get_vote, get_vote_detail
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def attach_vote(actor: Actor, item: AgendaItem, vote_id: int) -> None:
    """Put a vote of the body behind those that the item holds, until the minutes are circulated."""
    _lock(item)
    # Nothing can be decided under a title like "Any other business".
    check_decidable(item.title)
    vote = get_vote(vote_id)
    if vote.body_id != item.body_id:
        raise RuleBrokenError(
            _("This vote belongs to another governing body. Choose one that belongs to the body holding this meeting.")
        )
    if is_taken(vote_id) or vote in list_votes(item):
        raise RuleBrokenError(_("This vote belongs to another agenda item. Choose another vote."))
    # The item continues an earlier matter, so the vote inherits the conflicts of interest of that one.
    if item.earlier_vote_id is not None:
        follow(vote, item.earlier_vote_id)
    link_vote(actor, item, vote)


def detach_vote(actor: Actor, item: AgendaItem, vote_id: int) -> None:
    """Take a vote off the item; one that opened while people met belongs to their minutes."""
    _lock(item)
    link = find_link(vote_id)
    vote = get_vote(vote_id)
    if link is None or link.item_id != item.id:
        raise RuleBrokenError(_("This vote is not part of this item. Reload the page."))
    if vote.opens_at is not None:
        raise RuleBrokenError(_("You cannot remove this vote from its agenda item because voting has opened."))
    _unlink(actor, link)


def release_vote(actor: Actor, item: AgendaItem, vote: Vote) -> None:
    """Take a vote off the item whose decision on it is deleted, unless it was on the agenda beforehand.

    Otherwise the minutes would say that a vote was not held, where only the wrong one was chosen.
    """
    link = find_link(vote.id)
    if link is None or link.item_id != item.id or vote.opens_at is not None:
        return
    if was_attached_afterwards(item, vote.id):
        _unlink(actor, link)


def _unlink(actor: Actor, link: ItemVote) -> None:
    db.session.delete(link)
    db.session.flush()
    record(actor, "agenda_item.vote_detached", "agenda_item", link.item_id, before={"vote": link.vote_id})


def take_votes_off(item: AgendaItem) -> None:
    """Unlink all votes from an item that is about to be deleted. The votes themselves stay."""
    for link in _links(item):
        db.session.delete(link)
    db.session.flush()


def link_vote(actor: Actor, item: AgendaItem, vote: Vote, position: int | None = None) -> None:
    """Put the vote under the item at this position, or last. An item that held it before holds it no longer."""
    earlier_link = find_link(vote.id)
    if earlier_link is not None:
        if earlier_link.item_id == item.id:
            return
        # The link is kept, so that the earlier minutes can still say that a vote was not held.
        earlier_link.moved = True
    links = _links(item)
    if not position:
        position = max((link.position for link in links), default=0) + 1
    for link in links:
        if link.position >= position:
            link.position += 1
    db.session.add(ItemVote(item_id=item.id, vote_id=vote.id, position=position))
    db.session.flush()
    align_confidentiality(actor, item)
    record(actor, "agenda_item.vote_attached", "agenda_item", item.id, after={"vote": vote.id})
    # A motion from the agenda has the words of the notice, so it has the same typo.
    if item.corrected_title and get_motion(vote.motion_id).shown_title == item.title:
        correct_vote_title(actor, vote, item.corrected_title)


def follow_matter(actor: Actor, vote: Vote, earlier: Vote) -> None:
    """Put a new vote under the same agenda item as the ``earlier`` one that it amends or repeats."""
    link = find_link(earlier.id)
    if earlier.amends_id is not None and (link is None or link.item.meeting.is_over):
        # The first try at an amendment was held elsewhere, and the second goes where its motion is now.
        earlier = get_vote(earlier.amends_id)
        link = find_link(earlier.id)
    # There is nothing to join unless the earlier vote is on the agenda of a meeting of this body that is not over.
    if link is None or link.item.meeting.is_over or vote.body_id != earlier.body_id:
        return
    state = state_of(earlier, clock.now())
    if state is VoteState.PREPARED:
        # An amendment is decided before its motion.
        position = link.position
    else:
        position = link.position + 1
    link_vote(actor, link.item, vote, position)

    # A withdrawn vote gives way to a repeat of the same words. One that lacked its quorum belongs in the minutes.
    same_words = get_motion(vote.motion_id).text == get_motion(earlier.motion_id).text
    if state is VoteState.WITHDRAWN and same_words and not earlier.inquorate:
        db.session.delete(link)
        db.session.flush()


def note_withdrawal(vote: Vote) -> None:
    """Let the meeting's open pages know that a vote was withdrawn, and unlink it if it has lost its point."""
    link = find_link(vote.id)
    if link is None or link.item.meeting.minutes_state is not MinutesState.DRAFT:
        return
    # Open pages poll this counter, and reload when it rises.
    link.item.meeting.changes += 1
    if not vote.follows_id:
        return
    earlier = get_vote(vote.follows_id)
    # A vote that follows one still waiting was an amendment to it. One that follows an annulled result and never opened
    # was its run-off. Neither is needed any more, while any other withdrawn vote stays to be repeated.
    was_amendment = state_of(earlier, clock.now()) is VoteState.PREPARED
    was_run_off_of_miscount = earlier.annulled_at and not vote.opens_at
    if was_amendment or was_run_off_of_miscount:
        db.session.delete(link)


def carry_votes(actor: Actor, old_item: AgendaItem, item: AgendaItem) -> None:
    """Bring the waiting votes of an item to the next agenda, and a repeat of each one that decided nothing."""
    never_dealt_with = old_item.meeting.cancelled_at is not None or old_item.outcome is Outcome.NOT_REACHED
    for vote in list_votes(old_item):
        if is_repeatable(vote):
            link_vote(actor, item, repeat_vote(actor, get_vote_detail(vote.id)))
            continue
        state = state_of(vote, clock.now())
        if state is VoteState.PREPARED or (never_dealt_with and state is not VoteState.WITHDRAWN):
            link_vote(actor, item, vote)
            # A vote that is now the item's own cannot also be the one before it.
            if item.earlier_vote_id == vote.id:
                item.earlier_vote_id = old_item.earlier_vote_id


def matter_of(item: AgendaItem) -> int | None:
    """Return the key of the vote whose conflicts of interest a later item on the same matter inherits.

    That is the item's last vote which somebody may not read, or else simply its last.
    """
    vote_ids = [vote.id for vote in list_votes(item)]
    if not vote_ids:
        return item.earlier_vote_id
    guarded = set(db.session.scalars(guarded_votes().where(Vote.id.in_(vote_ids))))
    for vote_id in reversed(vote_ids):
        if vote_id in guarded:
            return vote_id
    return vote_ids[-1]


def align_confidentiality(actor: Actor, item: AgendaItem, *, made_public: bool = False) -> None:
    """Make an agenda item and its votes equally confidential: if one of them is, all become so.

    ``made_public`` says that the user has just switched that off for the item; then its votes follow.
    """
    if votes := list_votes(item):
        item.confidential = not made_public and (item.confidential or any(vote.confidential for vote in votes))
    for vote in votes:
        set_confidential(actor, vote, confidential=item.confidential)
    db.session.flush()
    if item.confidential:
        # Its tasks carry the item's title to owners outside the body.
        relabel_tasks(SOURCE, item.id, source_label(item))


def hide_item_from_tasks(vote: Vote) -> None:
    """Take the title of its agenda item out of the tasks given there, when a vote is closed to others."""
    for link in db.session.scalars(select(ItemVote).where(ItemVote.vote_id == vote.id)).all():
        relabel_tasks(SOURCE, link.item_id, source_label(link.item))


def source_label(item: AgendaItem) -> str:
    """Name the item as the owner of a task may know it, who need not belong to the body."""
    if not item.is_listed:
        return item.meeting.shown_title
    title = in_cluster_language(_("Confidential item")) if is_confidential(item) else item.shown_title
    return f"{item.meeting.shown_title}, {item.number_label}{title}"


def _links(item: AgendaItem) -> list[ItemVote]:
    return list(db.session.scalars(select(ItemVote).where(ItemVote.item_id == item.id)))


def _lock(item: AgendaItem) -> None:
    """Lock the item's meeting, and refuse if it is cancelled or its minutes have gone out."""
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    if meeting.minutes_state is not MinutesState.DRAFT or meeting.cancelled_at is not None:
        raise RuleBrokenError(_("The agenda and the minutes can no longer be changed."))

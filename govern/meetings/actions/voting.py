"""Decide in the room: take up an item, open a vote under it, close when the chair says so; the second call."""

from collections.abc import Mapping
from typing import NamedTuple

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.actions.competition import release_item
from govern.meetings.actions.item_votes import align_confidentiality, link_vote
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.notice import agenda_given_at, words_given_at
from govern.meetings.queries.votes import find_open_vote, find_undecided, is_repeatable, list_meeting_votes, list_votes
from govern.meetings.rules.voting import check_voting, is_agenda_wording, may_count_again
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import in_cluster_language
from govern.voting.bylaws.models import RuleProfile
from govern.voting.elections.actions.casting import enter_count
from govern.voting.elections.actions.nominations import answer_nomination, withdraw_candidate
from govern.voting.elections.models import ContestOption
from govern.voting.elections.rules.contests import Standing
from govern.voting.elections.rules.room_counts import RoomCount
from govern.voting.secret_ballots.queries.boxes import get_key_ring
from govern.voting.votes import signals
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote, set_secret
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.actions.room import close_in_room, open_in_room
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.documents import find_last_document_change
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote, get_vote_detail, lock_vote, terms_of_vote
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteKind, VoteState, state_of
from govern.voting.votes.rules.room import InMeeting, Numbers

CHANGED = _("The votes on this item have changed. Reload the page to see them.")


class FloorMotion(NamedTuple):
    """A motion that is first worded in the meeting, with its rule. If ``confidential``, it closes the item too."""

    title: str
    text: str
    profile: RuleProfile
    confidential: bool = False


def take_up(item: AgendaItem) -> None:
    """Move the meeting on to this item, which the projector and the secretary's page then show."""
    item.meeting.current_item_id = item.id
    refresh_open_pages(item.meeting)


def put_to_vote(  # noqa: PLR0913 - what is said when a vote opens
    actor: Actor,
    item: AgendaItem,
    room: Room,
    question: FloorMotion | Vote,
    recusals: Mapping[str, str] | None = None,
    *,
    release: str = "",
    miscount: str = "",
    waives_notice: bool = False,
) -> Vote:
    """Open a vote in the room and return it: on a new motion, a prepared vote, or the repeat of one that has ended.

    ``recusals`` maps the name or code of an elector to the ground. ``release`` is the reason why competitors may vote
    on these words. ``miscount`` is the reason why a result that was just declared is annulled and counted again.

    ``room`` says how people vote: by a show of hands, on phones or on paper.
    """
    meeting = _lock_for_voting(item)
    # The item is reached now, whatever was noted before.
    note_outcome(actor, item, outcome=None)
    if isinstance(question, FloorMotion):
        vote = _draft_vote(actor, item, question)
    else:
        vote = _vote_to_open(actor, item, question, miscount)
    if release.strip():
        release_item(actor, item, reason=release)

    just_prepared = vote is not question
    if just_prepared and room is Room.PHONES and _lacks_key(vote):
        # The key holders of a secret vote must set their passphrases first, so it stays prepared.
        return vote

    since_start = None
    if meeting.second_call_at:
        # A rule grants its second call only so long after the start.
        since_start = clock.now() - meeting.starts_at
    if _is_covered_by_call(item, vote):
        called_at = agenda_given_at(meeting)
    else:
        called_at = words_given_at(meeting, vote.announced_at)
    held = InMeeting(room, since_start, waives_notice, meeting.reconvened)
    open_in_room(actor, vote, held, called_at=called_at, recusals=recusals)
    take_up(item)
    return vote


def prepare_secret(actor: Actor, item: AgendaItem, motion: FloorMotion) -> Vote:
    """Prepare a secret ballot on a new motion. It cannot open at once, because it needs its key holders."""
    _lock_for_voting(item)
    vote = _draft_vote(actor, item, motion)
    set_secret(actor, vote, secret=True)
    refresh_open_pages(item.meeting)
    return vote


def _lacks_key(vote: Vote) -> bool:
    """Return whether the vote is secret, and its key holders are not named or not ready."""
    ring = get_key_ring(vote.id)
    is_secret = terms_of_vote(ring.detail).secrecy == "secret"
    return is_secret and (not ring.holders or bool(ring.unready))


def _is_covered_by_call(item: AgendaItem, vote: Vote) -> bool:
    """Return whether the call gave notice of a vote through its agenda item.

    A vote that was prepared before the call has its own notice, until its words change.
    """
    if item.is_late:
        # It was added in the meeting.
        return False
    if vote.amends_id is not None:
        # Whoever has notice of a motion must expect it to be amended. The motion itself is checked when it opens.
        return True
    motion = get_motion(vote.motion_id)
    if find_last_document_change(motion.id) is not None:
        # The words of the agenda say nothing of a document that has come, changed or gone since.
        return False
    # An agenda names no options or candidates, and no subjects such as a tariff.
    has_only_words = vote.kind is VoteKind.MOTION and not subjects_of(motion.id)
    return has_only_words and is_agenda_wording(item.title, item.purpose, motion.title, motion.text)


def prepare_amendment(actor: Actor, item: AgendaItem, vote: Vote, number: int) -> Vote:
    """Prepare the vote on amendment ``number`` to the motion of ``vote``; it goes before that vote under the item."""
    _lock_for_voting(item)
    amendments = signals.amendments.find()
    # Amendments are an optional feature. Without it, or without the vote, the page that was sent is out of date.
    if amendments is None or vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    return amendments.prepare(actor, vote.id, number)


def close_vote(  # noqa: PLR0913 - the ways to count
    actor: Actor,
    item: AgendaItem,
    vote: Vote,
    *,
    hands: Mapping[int, Choice | None] | None = None,
    numbers: Numbers | None = None,
    counted: RoomCount | None = None,
) -> Decision | None:
    """Close the vote, count it with those in the room, and return the decision, or None if there was no quorum.

    Pass ``hands`` by key of the elector (None for no hand), or only ``numbers``, or for an election what was
    ``counted``.
    """
    db.session.refresh(item.meeting, with_for_update=True)  # nobody comes or goes while we count
    # The vote has left the item since the page was shown.
    if vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    refresh_open_pages(item.meeting)
    if counted is not None:
        enter_count(actor, vote, counted)
    return close_in_room(actor, vote, hands=hands, numbers=numbers)


def stop_vote(actor: Actor, item: AgendaItem, vote: Vote) -> None:
    """Withdraw a vote that is open in the room."""
    db.session.refresh(item.meeting, with_for_update=True)
    if vote not in list_votes(item) or vote.room is None:
        raise RuleBrokenError(CHANGED)
    withdraw_vote(actor, vote)


def stand_down(actor: Actor, option: ContestOption) -> None:
    """Take a candidate out of an election: off the ballot before it opens; afterwards their marks elect nobody."""
    if lock_vote(option.vote_id).opens_at is None:
        answer_nomination(actor, option, Standing.DECLINED)
    else:
        withdraw_candidate(actor, option)


def _lock_for_voting(item: AgendaItem) -> Meeting:
    """Lock and return the meeting, and refuse unless a vote can be opened under the item now."""
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    check_voting(meeting, item, clock.now())
    check_none_open(meeting)
    return meeting


def check_none_open(meeting: Meeting) -> None:
    if (running := find_open_vote(meeting.id)) is not None:
        raise RuleBrokenError(
            _("The vote on item %(item)s is open. Close it or withdraw it first.", item=running.AgendaItem.position)
        )


def _draft_vote(actor: Actor, item: AgendaItem, proposal: FloorMotion) -> Vote:
    """Prepare a vote on a motion from the floor, and put it under the item."""
    if proposal.profile.body_id != item.body_id:
        raise RuleBrokenError(_("Choose a voting rule that applies to the governing body holding this meeting."))
    motion = draft_motion(actor, title=proposal.title, text=proposal.text, mover="", subjects=())
    # It inherits the conflicts of interest of an undecided vote on the same matter, so that rewording a motion does not
    # let a recused member back in.
    vote = prepare_vote(actor, motion, proposal.profile, at_once=True, follows=find_undecided(item))
    link_vote(actor, item, vote)
    item.confidential |= proposal.confidential
    align_confidentiality(actor, item)
    return vote


def _vote_to_open(actor: Actor, item: AgendaItem, vote: Vote, miscount: str) -> Vote:
    """Return the vote itself if it is still prepared. Otherwise prepare its repeat, annulling a miscounted result.

    ``miscount`` is the reason that is recorded with the annulment.
    """
    if vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    state = state_of(lock_vote(vote.id), clock.now())
    if state is VoteState.PREPARED:
        return vote

    detail = get_vote_detail(vote.id)
    if state is VoteState.WITHDRAWN:
        # It has been repeated already, so the page that was sent is out of date.
        if not is_repeatable(vote):
            raise RuleBrokenError(CHANGED)
        return repeat_vote(actor, detail)

    # The room may count again only a declared result that people counted and from which the meeting has not moved on,
    # and never the admission of a member.
    admits_member = any(subject.kind == SUBJECT for subject in subjects_of(vote.motion_id))
    meeting_votes = [row.Vote for row in list_meeting_votes(item.meeting_id)]
    if detail.decision is None or admits_member or not may_count_again(vote, meeting_votes):
        raise RuleBrokenError(
            _("This vote cannot be repeated here. The result can only be annulled as set out in the voting rule.")
        )
    if miscount.strip():
        # The certificate quotes a rule that may allow no annulment, so it must say why this one is different.
        miscount = in_cluster_language(
            _("The votes were miscounted at the meeting and have been recounted: %(why)s", why=miscount.strip())
        )
    annul(actor, detail.decision, reason=miscount, miscounted=True)
    if vote.amends_id is not None and vote.amendment_id is not None:
        return prepare_amendment(actor, item, get_vote(vote.amends_id), vote.amendment_id)
    return repeat_vote(actor, detail)

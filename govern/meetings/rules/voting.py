"""When an agenda item can be put to the vote or counted again, and which words are proposed for it."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.competition import GuardedItem, blocking_words, names_no_subject
from govern.meetings.rules.lifecycle import MeetingTimes, MinutesState, is_running
from govern.voting.votes.rules.lifecycle import Room

SUB_ITEM = re.compile(r"^\d{1,2}\.\d{1,2}[.)]?\s+(\S.*)$", re.MULTILINE)


class CountedVote(Protocol):
    """The facts of a vote that decide whether it can be counted again.

    ``amends_id`` is the vote on the motion that it amends.
    """

    id: int
    room: Room | None
    secret: bool
    amends_id: int | None
    opens_at: datetime | None
    declared_at: datetime | None
    annulled_at: datetime | None


def check_decidable(title: str) -> None:
    """Refuse a vote under a title like "Any other business": whoever stayed away could not know of it."""
    if names_no_subject(title):
        raise RuleBrokenError(
            _(
                "Nothing can be decided under “%(title)s”. Add an agenda item whose title says what is to be decided.",
                title=title,
            )
        )


def check_voting(meeting: MeetingTimes, item: GuardedItem, now: datetime) -> None:
    """Refuse a vote unless the meeting is running, the item names its subject, and it needs no release."""
    if not is_running(meeting, now):
        raise RuleBrokenError(
            _(
                "You can vote here only while the meeting is in progress. "
                "Draft the vote under Votes, then add it to this item."
            )
        )
    check_decidable(item.title)
    if blocking_words(item):
        raise RuleBrokenError(_("This item needs competition law clearance first, and a reason must be given."))


def may_count_again(vote: CountedVote, others: Sequence[CountedVote]) -> bool:
    """Return whether a declared result may be repeated as a miscount. ``others`` are the votes held beside it."""
    counted_by_people = vote.room in {Room.HANDS, Room.NUMBERS, Room.PAPER}
    if not counted_by_people or vote.declared_at is None or vote.annulled_at is not None:
        return False
    if vote.amends_id is not None:
        return any(other.id == vote.amends_id and other.opens_at is None for other in others)
    # Not once the meeting has moved on to the next vote.
    return not any(other.opens_at is not None and other.opens_at > vote.declared_at for other in others)


def may_correct_count(meeting: MeetingTimes, vote: CountedVote) -> bool:
    """Return whether a slip in what was typed of a declared result may still be corrected."""
    stands = vote.declared_at is not None and vote.annulled_at is None
    # Sealed ballots all came from phones.
    return stands and vote.room is not None and not vote.secret and meeting.minutes_state is not MinutesState.APPROVED


def propose_wording(title: str, purpose: str, decided: int) -> tuple[str, str]:
    """Propose title and text for the next vote under an item of which ``decided`` votes are done.

    Where the item's purpose has numbered parts ("2.1", "2.2"), each vote takes the next part. Otherwise the first
    vote takes the words of the item, and later ones start empty.
    """
    parts = SUB_ITEM.findall(purpose)
    if decided < len(parts):
        return parts[decided], parts[decided]
    if decided:
        return "", ""
    return title, purpose or title


def is_agenda_wording(title: str, purpose: str, motion_title: str, motion_text: str) -> bool:
    """Return whether a motion says only what an agenda item says, in its title, its purpose or a numbered part."""
    on_agenda = [words.split() for words in (title, purpose, *SUB_ITEM.findall(purpose))]
    return motion_title.split() in on_agenda and motion_text.split() in on_agenda

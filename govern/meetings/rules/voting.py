"""When an agenda item can be put to the vote, and a vote be repeated. Pure."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.competition import Examined, held_words, names_no_subject
from govern.meetings.rules.lifecycle import Running, runs
from govern.voting.votes.rules.lifecycle import Room

SUB_ITEM = re.compile(r"^\d{1,2}\.\d{1,2}[.)]?\s+(\S.*)$", re.MULTILINE)
PURPOSES = {
    "statutes": re.compile(r"\b(statutes|by-?laws|articles of association|estatutos|statuts|satzung)", re.IGNORECASE),
    "budget": re.compile(r"\b(budget|orçamento|presupuesto|haushalt)\b", re.IGNORECASE),
}


class Held(Protocol):
    """What of a vote says whether its hands can be counted again."""

    @property
    def id(self) -> int:
        """Its key."""

    @property
    def room(self) -> Room | None:
        """How it was held in a meeting."""

    @property
    def follows_id(self) -> int | None:
        """The vote that it amends or repeats."""

    @property
    def opens_at(self) -> datetime | None:
        """When it opened."""

    @property
    def declared_at(self) -> datetime | None:
        """When its result was declared."""

    @property
    def annulled_at(self) -> datetime | None:
        """When that was annulled."""


def check_decidable(title: str) -> None:
    """Nothing is decided under "Any other business": whoever stayed away could not know of it."""
    if names_no_subject(title):
        raise RuleBrokenError(
            _("Nothing can be decided under “%(title)s”. Give the matter an item that names it.", title=title)
        )


def check_voting(meeting: Running, item: Examined, now: datetime) -> None:
    """RuleBrokenError, saying what to do, where the item cannot be put to the vote now."""
    if not runs(meeting, now):
        raise RuleBrokenError(
            _(
                "You can vote here only while the meeting is running. Prepare the vote under Voting, then add it "
                "to this item."
            )
        )
    check_decidable(item.title)
    if held_words(item):
        raise RuleBrokenError(_("This item needs a release first, with a reason."))


def may_count_again(vote: Held, others: Sequence[Held]) -> bool:
    """A miscounted show of hands is repeated before another vote opens; an amendment has changed its motion by then."""
    if (
        vote.room not in {Room.HANDS, Room.NUMBERS, Room.PAPER}
        or vote.declared_at is None
        or vote.annulled_at is not None
    ):
        return False
    amends = any(other.id == vote.follows_id and other.opens_at is None for other in others)
    return not amends and not any(other.opens_at and other.opens_at > vote.declared_at for other in others)


def next_words(title: str, purpose: str, held: int) -> tuple[str, str]:
    """Title and text proposed for a vote after ``held`` others: "2.2" of an item that has such parts, or its own."""
    parts = SUB_ITEM.findall(purpose)
    if held < len(parts):
        return parts[held], parts[held]
    return ("", "") if held else (title, purpose or title)


def purpose_named(title: str) -> str | None:
    """The purpose of rules that a title speaks of, where a body usually has a rule of its own for it."""
    return next((purpose for purpose, words in PURPOSES.items() if words.search(title)), None)

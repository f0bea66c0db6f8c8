"""What a letter can say, what it must contain, and what it does to a line."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.reviews.rules.clock import OPEN, Ground, ReviewState

PROPOSAL_DAYS = 14
"""Calendar days within which somebody must propose how to meet an objection."""
REPLY_DAYS = 21
"""Calendar days within which the secretariat answers a question. No rule ends the wait: it is reminded."""
LETTER_PLACE = "review_letter"
"""What the file of a letter is attached to."""


class LetterKind(StrEnum):
    AGREES = "agrees"
    CONDITIONS = "conditions"
    OBJECTS = "objects"
    ASKS = "asks"
    REPLIES = "replies"


ANSWERS = frozenset({LetterKind.AGREES, LetterKind.CONDITIONS, LetterKind.OBJECTS})


class LetterEffect(StrEnum):
    """What a letter did to one line."""

    AGREED = "agreed"
    BLOCKED = "blocked"
    SUSPENDED = "suspended"
    LIFTED = "lifted"
    PAUSED = "paused"
    NOTED = "noted"
    """It stands, and left the line's state as it was."""
    OVERTAKEN = "overtaken"
    """A later letter had already answered."""
    WAITS = "waits"
    REFUSED = "refused"
    UNDONE = "undone"


HOLDING = frozenset({LetterEffect.BLOCKED, LetterEffect.SUSPENDED})
DECIDING = HOLDING | {LetterEffect.AGREED, LetterEffect.LIFTED}
COUNTED = DECIDING | {LetterEffect.NOTED}


@dataclass(frozen=True, slots=True)
class LetterDraft:
    """A letter as it was typed. ``line_ids`` are the ticked lines; ``dated_on`` is for one that is entered."""

    kind: LetterKind
    text: str = ""
    line_ids: Collection[int] = ()
    reference: str = ""
    ground: Ground | None = None
    dated_on: date | None = None
    leaves_others: bool = False
    """It says nothing about the lines that are not ticked."""


WORDS_NEEDED = {
    LetterKind.CONDITIONS: _("Enter the conditions."),
    LetterKind.OBJECTS: _("Say what would resolve the objection."),
    LetterKind.ASKS: _("Enter the question."),
    LetterKind.REPLIES: _("Enter your reply."),
}


def check_words(draft: LetterDraft) -> None:
    if draft.kind in WORDS_NEEDED and not draft.text.strip():
        raise InputError(WORDS_NEEDED[draft.kind])


def refuse_conflict(code: str, others: Sequence[str]) -> RuleBrokenError:
    """Return the refusal for a liaison with a conflict of interest in a subject, naming ``others`` who can answer."""
    if not others:
        return RuleBrokenError(
            _("You have a conflict of interest in %(code)s. Ask for another liaison to be appointed.", code=code)
        )
    return RuleBrokenError(
        _("You have a conflict of interest in %(code)s. %(names)s can answer instead.", code=code, names=others)
    )


def effect_of_objection(*, is_in_time: bool, has_taken_effect: bool) -> LetterEffect:
    if not is_in_time:
        return LetterEffect.NOTED
    return LetterEffect.SUSPENDED if has_taken_effect else LetterEffect.BLOCKED


def effect_of_agreement(state: ReviewState, *, is_in_time: bool) -> LetterEffect:
    if state is ReviewState.OBJECTED:
        return LetterEffect.LIFTED
    # A department whose letter was in the post did answer in time.
    if state in OPEN or (state is ReviewState.DEEMED and is_in_time):
        return LetterEffect.AGREED
    return LetterEffect.NOTED

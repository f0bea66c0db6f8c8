"""How other packages let a decision on paper put their drafts in force."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from govern.hooks import KeyedSlot, Signal
from govern.kernel.actor import Actor
from govern.services.attachments.models import Attachment
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.votes.models import Decision, Motion, PaperDecision, Vote
from govern.voting.votes.rules.subjects import SubjectDraft


class Wording(NamedTuple):
    """What the second person compares with the minutes."""

    title: str
    text: str


@dataclass(frozen=True, slots=True)
class DraftKind:
    """A kind of draft that a decision on paper can put in force. Each function may raise RuleBrokenError."""

    purpose: str
    """That of the voting rule which says how long departments may review it."""
    describe: Callable[[int], Wording]
    """Words the draft with this id, and refuses one that is not ready or no longer a draft."""
    check: Callable[[PaperDecision], None]
    """Refuses an entry that would replace what was decided after it."""
    adopt: Callable[[Actor, PaperDecision], Motion]
    """Puts the draft in force, and returns the motion that says so."""
    check_undo: Callable[[PaperDecision], None]
    """Refuses if something rests on what the entry put in force."""
    undo: Callable[[Actor, PaperDecision], None] = lambda _actor, _entry: None
    """Takes it out of force, where removing the decision from the register is not enough."""
    decided_now: Callable[[Decision, Vote, RuleProfile, Sequence[SubjectDraft]], None] = lambda *_declared: None
    """Hears of a decision that is not an earlier one, as it would of a declared vote."""
    outcome: str = "adopted"
    find_document: Callable[[int, str], Attachment | None] = lambda _draft_id, _text: None
    """Returns the file that this text of a draft adopts, for the second person to read."""
    list_elected: Callable[[int], frozenset[int]] = lambda _draft_id: frozenset()
    """Returns the accounts that this draft would put in office. None of them confirms it."""


draft_kinds: KeyedSlot[str, DraftKind] = KeyedSlot()
"""Every kind of draft, by the name that entries store."""
taken_back: Signal[[Actor, PaperVote], None] = Signal()
"""A paper vote was dropped before its confirmation, or undone after it."""

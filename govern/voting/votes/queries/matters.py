"""Matters: what a decision can adopt beyond its words, such as a standard, a fee scale or an admission.

Each kind says once, in a ``MatterKind``, what its adoption does and what undoing that does. A vote that Govern counted,
a decision in the minutes and a decision on paper all call that, through ``actions.matters``.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, SQLColumnExpression, String, cast, exists, literal, null, or_, select

from govern.database import Instant
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.links import Link, link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.attachments.models import Attachment
from govern.voting.votes import signals
from govern.voting.votes.models import Decision, Motion, Subject, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of
from govern.voting.votes.rules.subjects import SubjectDraft

PREPARED = "vote"
"""Stands in the place of a kind's name for a matter that has its vote already. Its id is then that of the vote."""


class MatterKey(NamedTuple):
    """Names a draft by its kind and its id, or a prepared vote."""

    kind: str
    id: int

    def __str__(self) -> str:
        return f"{self.kind}-{self.id}"


class Wording(NamedTuple):
    """The words of the motion that adopts a draft."""

    title: str
    text: str


@dataclass(frozen=True, slots=True)
class Settlement:
    """A decision that binds, whatever its outcome. ``day`` is the first on which it can have an effect."""

    decision: Decision
    vote: Vote
    subjects: Sequence[SubjectDraft]
    day: date


@dataclass(frozen=True, slots=True, kw_only=True)
class Drafts:
    """How a draft of one kind comes before a body. The functions take its id, and may raise RuleBrokenError."""

    purpose: Callable[[int], str]
    """Says which voting rule applies; see ``rule_choice.find_rule_for_matter``."""
    describe: Callable[[int], Wording]
    """Words the draft, and refuses one that is not ready or no longer a draft."""
    move: Callable[[Actor, int], Motion]
    """Makes it a motion with those words."""
    find: Callable[[Vote, Sequence[SubjectDraft]], int | None]
    """Returns the id of the draft behind a vote of this kind, unless its motion was typed."""
    waiting: Select[*tuple[Any, ...]] | None = None
    """Selects those that have no vote yet; see ``select_waiting``."""
    title: Callable[[str], str] = str
    """Words the name of a waiting draft as something to decide."""
    link: Callable[[int], Link] = lambda _draft_id: link_to("votes.index")
    """The page of a waiting draft, to which Home leads."""
    note_vote: Callable[[Actor, int, Vote], None] = lambda _actor, _draft_id, _vote: None
    """Tells the draft which vote decides it."""
    take_back: Callable[[Actor, int], None] | None = None
    """Makes it a draft without a motion again, before a vote that was prepared by mistake is deleted.

    Without this the vote stays, because deleting it would delete the draft.
    """
    check: Callable[[int, Body, date], None] = lambda _draft_id, _body, _day: None
    """Refuses an adoption that is recorded for this body and day, above all one that would replace a newer decision."""
    check_unused: Callable[[int, Decision], None] = lambda _draft_id, _decision: None
    """Refuses to undo an adoption on paper, which has no time limit, once something rests on it."""
    release: Callable[[Actor, int], None] | None = None
    """Makes it a draft again when its record is removed. Without this the decision stays, as an annulled one."""
    is_election: bool = False
    find_document: Callable[[int, str], Attachment | None] = lambda _draft_id, _text: None
    """Returns the file that this text of a draft adopts, for the second person to read."""
    list_elected: Callable[[int], frozenset[int]] = lambda _draft_id: frozenset()
    """Returns the accounts that this draft would put in office. None of them confirms it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MatterKind:
    """What a decision on one kind of matter does."""

    is_about: Callable[[Vote, Sequence[SubjectDraft]], bool]
    """Tells whether a vote, with these subjects, is on such a matter."""
    carry_out: Callable[[Settlement], None] = lambda _settlement: None
    """Gives the result its effect. It refuses nothing that ``Drafts.check`` has let pass."""
    undo: Callable[[Actor, Decision], Sequence[str]] = lambda _actor, _decision: ()
    """Takes that effect back, and returns a sentence for each thing that it did."""
    binds_members: bool = False
    """Every member must follow it, so all are told, and it cannot be confidential."""
    is_personal: bool = False
    """It is about one organisation, whose competitors may not read it."""
    needs_notice: bool = False
    """It cannot be adopted under an item that was not announced."""
    drafts: Drafts | None = None


def has_subject(kind: str) -> Callable[[Vote, Sequence[SubjectDraft]], bool]:
    """Return the ``is_about`` of the matters whose motions have a subject of this kind."""
    return lambda _vote, subjects: any(subject.kind == kind for subject in subjects)


def list_kinds(vote: Vote, subjects: Sequence[SubjectDraft]) -> list[MatterKind]:
    """Return the kinds of matter that a vote is on: none for an ordinary motion, and seldom more than one."""
    return [kind for kind in signals.matter_kinds.all().values() if kind.is_about(vote, subjects)]


def list_drafts(vote: Vote, subjects: Sequence[SubjectDraft]) -> list[tuple[Drafts, int]]:
    """Return each draft that a vote is on, as its kind's functions and its id."""
    found = []
    for kind in list_kinds(vote, subjects):
        if kind.drafts and (draft_id := kind.drafts.find(vote, subjects)):
            found.append((kind.drafts, draft_id))
    return found


def get_drafts(name: str) -> Drafts:
    """Return how drafts of the kind with this name come before a body, or raise NotFoundError."""
    kind = signals.matter_kinds.find(name)
    if kind is None or kind.drafts is None:
        raise NotFoundError
    return kind.drafts


def check_recordable(vote: Vote) -> None:
    """Refuse a vote whose outcome cannot be recorded from minutes, as Govern's own or as a decision on paper."""
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already been opened or withdrawn."))
    amendments = signals.amendments.find()
    has_amendments = amendments is not None and vote.id in amendments.proposed_at([vote.id])
    if vote.kind is not VoteKind.MOTION or has_amendments:
        raise RuleBrokenError(_("Amendments must be put to a vote in Govern. For an election, enter who was elected."))


def select_waiting(
    draft_id: SQLColumnExpression[int],
    name: SQLColumnExpression[str],
    purpose: str | ColumnElement[str],
    made_at: SQLColumnExpression[datetime] | None = None,
) -> Select[*tuple[Any, ...]]:
    """Begin a kind's ``waiting``. All have these columns, so that one statement can ask for every kind.

    Without ``made_at`` Home does not remind anybody of the draft.
    """
    return select(
        draft_id.label("id"),
        name.label("name"),
        (literal(purpose, String) if isinstance(purpose, str) else purpose).label("purpose"),
        (cast(null(), Instant) if made_at is None else made_at).label("made_at"),
    )


def is_moved(subject_kind: str, code: SQLColumnExpression[str]) -> ColumnElement[bool]:
    """Return the condition that a vote on this subject is under way, or has adopted or rejected it."""
    has_settled = exists().where(
        Decision.vote_id == Vote.id, Decision.outcome.in_(["adopted", "rejected"]), ~Decision.advisory
    )
    return exists().where(
        Subject.kind == subject_kind,
        Subject.code == code,
        Vote.motion_id == Subject.motion_id,
        ~in_state(VoteState.WITHDRAWN),
        Vote.annulled_at.is_(None),
        or_(Vote.declared_at.is_(None), has_settled),
    )

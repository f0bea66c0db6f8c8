"""Discussion of a motion before its vote: who speaks, until when, what becomes of comments and amendments. Pure.

No vote opens before every comment has an answer; late ones are kept for the next review. Of amendments that change the
same words, what goes furthest is decided first.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from itertools import combinations
from typing import Protocol, TypeVar

from govern import texts
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import VoteHead, may_declare, may_see, takes_part
from govern.voting.votes.rules.lifecycle import VoteState, last_day

EDIT_MINUTES = 15
LONGEST_COMMENT = 10_000
LONGEST_REASON = 2000
MOST_GRACE = 60
GONE = _(
    "This clause was changed or deleted while you wrote. Copy your text, and choose the clause in the discussion again."
)


class Disposition(StrEnum):
    ACCEPTED = "accepted"
    PARTLY = "partly"
    REJECTED = "rejected"
    NOTED = "noted"


class AmendmentState(StrEnum):
    """Where an amendment stands. ``voting``: put to a vote of its own."""

    PROPOSED = "proposed"
    VOTING = "voting"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"
    FALLEN = "fallen"


UNDECIDED = frozenset({AmendmentState.PROPOSED, AmendmentState.VOTING})


class Head(VoteHead, Protocol):
    """A vote as its discussion sees it."""

    @property
    def mover(self) -> str:
        """Who moved the motion."""

    def is_moved_by(self, body_id: int | None) -> bool:
        """Whether this body did."""

    def hides_from(self, actor: Actor) -> bool:
        """Whether ``actor`` is recused and sees no papers."""


class Spoken(Protocol):
    """A comment, as far as its rules go: who wrote it, and when first."""

    user_id: int
    written_at: datetime


class Proposed(Protocol):
    """An amendment, as far as its rules go; ``distance``: how far it goes from the text."""

    id: int
    user_id: int
    clause_key: str
    old_text: str
    new_text: str
    distance: int
    state: AmendmentState


P = TypeVar("P", bound=Proposed)


def may_read_discussion(actor: Actor, head: Head) -> bool:
    """Those who take part in a vote, and everybody once it has closed, may read its discussion, unless recused."""
    if head.hides_from(actor):
        return False
    return (head.announced and takes_part(actor, head)) or may_see(actor, head)


def may_comment(actor: Actor, head: Head) -> bool:
    """Delegates, deputies, holders of seats, liaisons and the secretariat may comment until the vote closes."""
    speaks = actor.is_staff or actor.capacity is Capacity.LIAISON or actor.has(*VOTING_ROLES)
    return speaks and may_read_discussion(actor, head) and head.state in {VoteState.PREPARED, VoteState.OPEN}


def may_amend(actor: Actor, head: Head) -> bool:
    """Delegates, deputies, holders of seats and the secretariat may propose other words until the vote opens."""
    votes = actor.is_staff or actor.has(*VOTING_ROLES)
    return votes and may_comment(actor, head) and head.state is VoteState.PREPARED


def may_settle(actor: Actor, head: Head) -> bool:
    """The secretariat may answer comments and prepare votes on amendments until the vote opens."""
    return actor.is_staff and head.state is VoteState.PREPARED


def may_order(actor: Actor, head: Head) -> bool:
    """The secretariat and chairs may say which amendment goes furthest, until the vote opens."""
    return may_declare(actor, head) and not head.hides_from(actor) and head.state is VoteState.PREPARED


def may_accept(actor: Actor, head: Head) -> bool:
    """The mover, its chair where a body moved, and the secretariat may take an amendment over until the vote opens."""
    if head.state is not VoteState.PREPARED or head.hides_from(actor):
        return False
    moved = actor.label != "" and actor.label.casefold() == head.mover.strip().casefold()
    return actor.is_staff or moved or (actor.has(Role.CHAIR) and head.is_moved_by(actor.body_id))


def may_edit_comment(actor: Actor, comment: Spoken, now: datetime) -> bool:
    """Its author, for a quarter of an hour; the earlier words stay on record."""
    return comment.user_id == actor.user_id and now < comment.written_at + timedelta(minutes=EDIT_MINUTES)


def may_withdraw_amendment(actor: Actor, amendment: Proposed) -> bool:
    """Its author or the secretariat, as long as it is not decided or put to the vote."""
    return amendment.state is AmendmentState.PROPOSED and (actor.is_staff or amendment.user_id == actor.user_id)


@dataclass(frozen=True, slots=True)
class Window:
    """Until when comments count. ``closes_at``: the first instant that is too late; None = until the vote opens.

    ``grace_at``: the same for a liaison.
    """

    closes_at: datetime | None
    grace_at: datetime | None


def window_of(
    announced_at: datetime | None, terms: Terms, zone: str, *, later: datetime | None = None, grace_days: int = 0
) -> Window:
    """The end of the last day of the rule's consultation in ``zone``, the day of the notice being its first.

    ``later``: an end set by hand; the rule's own holds where it is later. ``grace_days``: more days for liaisons.
    """
    ends = [] if later is None else [later]
    if announced_at is not None and terms.consultation_days:
        first = clock.local_day(announced_at, zone)
        ends.append(clock.end_of_day(first + timedelta(days=terms.consultation_days - 1), zone))
    if not ends:
        return Window(None, None)
    end = max(ends)
    last = last_day(end, zone)
    return Window(end, max(end, clock.end_of_day(last + timedelta(days=grace_days), zone)) if grace_days else end)


def is_late(actor: Actor, state: VoteState, window: Window, now: datetime) -> bool:
    """Whether a comment written now is kept for the next review: too late, or the vote has opened."""
    end = window.grace_at if actor.capacity is Capacity.LIAISON else window.closes_at
    return state is not VoteState.PREPARED or (end is not None and now >= end)


def check_comment(state: VoteState, words: str, *, announced: bool) -> None:
    """There are words, and something to speak on."""
    if state is VoteState.PREPARED and not announced:
        raise RuleBrokenError(_("The discussion begins when notice of the vote is given."))
    if state not in {VoteState.PREPARED, VoteState.OPEN}:
        raise RuleBrokenError(_("The discussion of this vote has ended."))
    if not words.strip():
        raise InputError(_("Write your comment."))
    if len(words) > LONGEST_COMMENT:
        raise InputError(_("Shorten the comment to %(longest_comment)s characters.", longest_comment=LONGEST_COMMENT))


def check_disposition(disposition: Disposition, reason: str) -> None:
    """Whoever wrote learns what became of it: all but a plain acceptance needs the reason."""
    if disposition is not Disposition.ACCEPTED and not reason.strip():
        raise InputError(_("Give the reason."))


def check_change(old: str, new: str) -> None:
    if texts.tidy(old) == texts.tidy(new):
        raise InputError(_("You have not changed the text. Change it, or write a comment instead."))


def check_ready(*, open_until: datetime | None, unanswered: int, undecided: int) -> None:
    """A vote opens behind its discussion; RuleBrokenError with all that is missing. ``open_until``: for comments."""
    missing: list[str] = []
    if open_until is not None:
        missing.append(_("Comments are open until %(until)s.", until=open_until))
    if unanswered:
        missing.append(
            ngettext(
                "%(num)s comment has no answer yet. Answer it first.",
                "%(num)s comments have no answer yet. Answer them first.",
                unanswered,
            )
        )
    if undecided:
        missing.append(
            ngettext("%(num)s amendment is not decided yet.", "%(num)s amendments are not decided yet.", undecided)
        )
    if missing:
        raise RuleBrokenError(_("The vote cannot open yet."), *missing)


def conflicts(amendments: Sequence[Proposed]) -> dict[int, list[int]]:
    """Amendment -> those undecided ones that change the same words of the same clause."""
    found: dict[int, list[int]] = {each.id: [] for each in amendments}
    for one, two in combinations([each for each in amendments if each.state in UNDECIDED], 2):
        if collides(one, two):
            found[one.id].append(two.id)
            found[two.id].append(one.id)
    return found


def collides(one: Proposed, two: Proposed) -> bool:
    same = one.clause_key == two.clause_key
    return same and (one.old_text != two.old_text or _both(one.old_text, one.new_text, two.new_text) is None)


def furthest_first(amendments: Iterable[P]) -> list[P]:
    """The order in which they are voted: what goes furthest first, the earlier one of two that go equally far."""
    return sorted(amendments, key=lambda each: (-each.distance, each.id))


def check_author(actor: Actor, comment: Spoken, now: datetime) -> None:
    """RuleBrokenError, saying why, for whoever may not change a comment."""
    if comment.user_id != actor.user_id:
        raise RuleBrokenError(_("Only its author can change a comment."))
    if not may_edit_comment(actor, comment, now):
        raise RuleBrokenError(
            _(
                "You can change a comment for %(edit_minutes)s minutes only. Add a reply instead.",
                edit_minutes=EDIT_MINUTES,
            )
        )


def check_turn(amendment: Proposed, others: Iterable[Proposed]) -> None:
    """What goes further is decided first, where both change the same words; RuleBrokenError naming it."""
    rivals = [each for each in others if each.state in UNDECIDED and collides(each, amendment)]
    first = furthest_first([amendment, *rivals])[0]
    if first.id != amendment.id:
        raise RuleBrokenError(
            _("Amendment %(id)s changes more of the same words. It must be decided first.", id=str(first.id))
        )


def check_undecided(amendment: Proposed) -> None:
    """What is decided stays so."""
    if amendment.state is not AmendmentState.PROPOSED:
        raise RuleBrokenError(_("This amendment has already been decided or withdrawn."))


def carried(amendment: Proposed, now_reads: str) -> str | None:
    """The amendment's words on a clause that reads otherwise by now; None where its own words were changed."""
    return _both(amendment.old_text, now_reads, amendment.new_text)


def _both(base: str, first: str, second: str) -> str | None:
    """Two changes of a clause together; None where they touch the same words.

    A clause with a code and a line of figures change as a whole: merged they would say, or sum up to, what nobody
    proposed.
    """
    is_whole = figures.is_line(base) or texts.is_coded(base)
    if is_whole and texts.hash_of(first) not in {texts.hash_of(base), texts.hash_of(second)}:
        return None
    return texts.carry(base, first, second)

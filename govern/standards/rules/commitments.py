"""What members say to clauses. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.rules.clauses import Clause
from govern.tasks.rules import answers_for

WARNED = timedelta(days=30)
"""So long before its last day the member hears that a proof or an exception ends."""
ANSWERED_IN, NAMED = timedelta(days=90), timedelta(days=14)
"""So long a member has to answer once a clause is in force; so long after the reminder the board hears of it."""


class Choice(StrEnum):
    """What a member answers to a clause."""

    KEPT = "kept"
    EXCEPTION = "exception"
    DISSENT = "dissent"


class State(StrEnum):
    """Where a member stands with a clause; derived from its answers, its proofs and the day."""

    OPEN = "open"
    CHANGED = "changed"
    ENDED = "ended"
    PROVEN = "proven"
    KEPT = "kept"
    UNPROVEN = "unproven"
    EXCEPTION = "exception"
    DISSENT = "dissent"


WAITING = frozenset({State.OPEN, State.CHANGED, State.ENDED})
"""No answer counts: none was given, the words changed since, or an exception has ended."""


class Told(StrEnum):
    """All that other members and liaisons are told."""

    KEEPS = "keeps"
    NOT_YET = "not_yet"
    NONE = "none"


@dataclass(frozen=True, slots=True)
class Proof:
    """What proves clauses from ``first`` to ``last`` (None: without end).

    ``licensed``: by a licence of the register; ``partner``: the member that confirms it, "" where nobody has to.
    ``ended``: one of both sides has ended it, or the partner said no. ``serves``: standards and codes of the clauses.
    """

    id: int
    member_id: int
    owner: str
    title: str
    first: date
    last: date | None
    licensed: bool = False
    partner_id: int | None = None
    partner: str = ""
    confirmed: bool = True
    ended: bool = False
    serves: frozenset[tuple[int, str]] = frozenset()

    def counts_on(self, day: date) -> bool:
        """Whether it proves anything on this day."""
        return self.confirmed and not self.ended and self.first <= day and (self.last is None or day <= self.last)


def proves(clause: Clause, proofs: Iterable[Proof], day: date) -> bool:
    """Whether one of ``proofs`` counts; an agreement is proven by nobody but the other side of it."""
    return any(each.counts_on(day) and (bool(each.partner) or not clause.partner) for each in proofs)


def last_proof(clause: Clause, proofs: Sequence[Proof], day: date) -> Proof | None:
    """The one after whose last day nothing proves the clause any more; None while there is no such day."""
    found = [each for each in proofs if proves(clause, [each], day)]
    last = max(found, key=lambda each: each.last or date.max, default=None)
    if last is None or last.last is None or proves(clause, proofs, last.last + timedelta(days=1)):
        return None
    return last


def state_of(clause: Clause, choice: Choice, until: date | None, proofs: Iterable[Proof], day: date) -> State:
    """Where a member stands that answered so to these words."""
    if choice is not Choice.KEPT:
        return State.ENDED if until is not None and until < day else State(choice.value)
    if proves(clause, proofs, day):
        return State.PROVEN
    return State.UNPROVEN if clause.proof else State.KEPT


def told_of(clause: Clause, state: State) -> Told:
    """What others hear. Whoever says that it has an agreement has none until the other side says so too."""
    if state in WAITING:
        return Told.NONE
    kept = state in {State.PROVEN, State.KEPT} or (state is State.UNPROVEN and not clause.partner)
    return Told.KEEPS if kept else Told.NOT_YET


def check_answer(choice: Choice, until: date | None, reason: str, today: date) -> None:
    """InputError where an exception has no end to come, or where a reason is missing."""
    faults: list[str] = []
    if choice is Choice.EXCEPTION and (until is None or until <= today):
        faults.append(_("Choose a last day after today."))
    if choice is not Choice.KEPT and not reason.strip():
        faults.append(_("Say why. Only the secretariat and the auditor read it."))
    if faults:
        raise InputError(faults)


def may_answer(actor: Actor, member: object) -> bool:
    """Delegates, deputies and administrators of a member may say what it keeps, and prove it."""
    return answers_for(actor).member_id == getattr(member, "id", 0)


def reads_states(actor: Actor) -> bool:
    """The secretariat and auditors read all answers, with their reasons and proofs."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_read_answers(actor: Actor, member: object) -> bool:
    """Delegates, deputies and administrators of a member, the secretariat and auditors may read what it answered to
    the clauses, with its reasons and proofs."""
    return reads_states(actor) or may_answer(actor, member)


def may_read_agreement(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of both sides, the secretariat and auditors may read what proves a
    clause."""
    return reads_states(actor) or may_end(actor, proof)


def may_read_proof(actor: Actor, proof: Proof) -> bool:
    """Its files are for nobody but the member that added it, the secretariat and auditors."""
    return reads_states(actor) or answers_for(actor).member_id == proof.member_id


def may_confirm(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of the other member may confirm an agreement."""
    return proof.partner_id is not None and answers_for(actor).member_id == proof.partner_id


def may_end(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of both sides may end an agreement, and those of a member its proofs."""
    return answers_for(actor).member_id == proof.member_id or may_confirm(actor, proof)


def may_compare(actor: Actor, *_: object) -> bool:
    """Everybody but observers may see which members keep a clause; only the secretariat and auditors see more."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_see_network(actor: Actor, *_: object) -> bool:
    """Representatives of members, holders of seats, the secretariat, the treasurer and auditors may see who has an
    agreement with whom."""
    return may_compare(actor) and actor.capacity is not Capacity.LIAISON

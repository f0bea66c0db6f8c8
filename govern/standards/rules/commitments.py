"""What a member says to a clause, what proves it, and what others are told of both. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from enum import StrEnum
from typing import NamedTuple, Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tasks.rules import answers_for

WARNED = timedelta(days=30)
"""So long before its last day the member hears that a proof or an exception ends."""
ANSWERED_IN, NAMED = timedelta(days=90), timedelta(days=14)
"""So long a member has to answer once a clause is in force; so long after the reminder the board hears of it."""


class Choice(StrEnum):
    """What a member answers to a clause. An exception and "does not apply to us" count once they are granted."""

    KEPT = "kept"
    EXCEPTION = "exception"
    EXEMPT = "exempt"
    DISSENT = "dissent"


REQUESTS = (Choice.EXCEPTION, Choice.EXEMPT)


class Verdict(StrEnum):
    """What the checker says to evidence or to a request."""

    ACCEPTED = "accepted"
    RETURNED = "returned"


class State(StrEnum):
    """Where a member stands with a clause; derived from its answers, its proofs and the day."""

    OPEN = "open"
    ENDED = "ended"
    REFUSED = "refused"
    SHOWN = "shown"
    SUBMITTED = "submitted"
    KEPT = "kept"
    UNPROVEN = "unproven"
    NO_PARTNER = "no_partner"
    REQUESTED = "requested"
    EXCEPTION = "exception"
    EXEMPT = "exempt"
    DISSENT = "dissent"


WAITING = frozenset({State.OPEN, State.ENDED, State.REFUSED})
"""No answer counts: none was given to this question, an exception has ended, or a request was refused."""


class Told(StrEnum):
    """All that other members and liaisons are told."""

    SHOWN = "shown"
    SAYS_SO = "says_so"
    NOT_YET = "not_yet"
    EXEMPT = "exempt"


TOLD = (
    dict.fromkeys(State, Told.NOT_YET)
    | dict.fromkeys((State.SUBMITTED, State.KEPT, State.UNPROVEN), Told.SAYS_SO)
    | {State.SHOWN: Told.SHOWN, State.EXEMPT: Told.EXEMPT}
)


class Proof(NamedTuple):
    """What proves clauses from ``first`` to ``last`` (None: without end).

    ``licensed``: by a licence of the register; ``partner``: the member that confirms it, "" where nobody has to.
    ``ended``: one of both sides has ended it, or the partner said no. ``lapsed``: one side of the agreement is out of
    the network. ``serves``: the keys of the questions, by standard.
    """

    id: int
    member_id: int
    owner: str
    title: str
    first: date
    last: date | None
    licensed: bool
    partner_id: int | None
    partner: str
    confirmed: bool
    ended: bool
    lapsed: bool
    verdict: Verdict | None
    serves: Mapping[int, frozenset[str]]

    def counts_on(self, day: date) -> bool:
        """Whether it covers this day and nothing speaks against it; it shows something only once it is accepted."""
        stands = self.confirmed and not (self.ended or self.lapsed or self.verdict is Verdict.RETURNED)
        return stands and self.first <= day <= (self.last or day)


class Asked(NamedTuple):
    """The keys of what a standard asks of one category: all, those with a proof, those with an agreement."""

    standard_id: int
    keys: frozenset[str]
    with_proof: frozenset[str]
    with_partner: frozenset[str]

    def proven_by(self, proofs: Iterable[Proof]) -> set[str]:
        """The keys that ``proofs`` serve; an agreement is proven by nobody but the other side of it."""
        found: set[str] = set()
        for proof in proofs:
            served = proof.serves[self.standard_id]
            found |= served if proof.partner else served - self.with_partner
        return found


class Objection(Protocol):
    """An answer that is not "we comply"."""

    @property
    def choice(self) -> Choice: ...

    @property
    def until(self) -> date | None: ...

    @property
    def verdict(self) -> Verdict | None: ...


def sort_by_state(
    asked: Asked, kept: frozenset[str], objections: Mapping[str, Objection], proofs: Sequence[Proof], day: date
) -> dict[State, set[str]]:
    """Sort what is asked of one member by where it stands on ``day``.

    ``kept``: the keys to which it ever said "we comply"; ``objections``: those to which it last said something else.
    """
    found: defaultdict[State, set[str]] = defaultdict(set)
    for key in objections.keys() & asked.keys:
        found[_state_of(objections[key], day)].add(key)
    left = set(asked.keys).difference(objections)
    counting = [proof for proof in proofs if proof.counts_on(day)]
    for state, keys in (
        (State.OPEN, left - kept),
        (State.SHOWN, asked.proven_by(proof for proof in counting if proof.verdict)),
        (State.SUBMITTED, asked.proven_by(proof for proof in counting if not proof.verdict)),
        (State.NO_PARTNER, asked.with_partner),
        (State.UNPROVEN, asked.with_proof),
        (State.KEPT, asked.keys),
    ):
        found[state] = left & keys
        left -= found[state]
    return found


def _state_of(answer: Objection, day: date) -> State:
    if answer.choice is Choice.DISSENT:
        return State.DISSENT
    if answer.verdict is Verdict.RETURNED:
        return State.REFUSED
    if answer.until is not None and answer.until < day:
        return State.ENDED
    return State(answer.choice.value) if answer.verdict else State.REQUESTED


def last_proof(proofs: Sequence[Proof], day: date) -> Proof | None:
    """The one after whose last day none of ``proofs`` counts any more; None while there is no such day."""
    last = max((each for each in proofs if each.counts_on(day)), key=lambda each: each.last or date.max, default=None)
    if last is None or last.last is None or any(each.counts_on(last.last + timedelta(days=1)) for each in proofs):
        return None
    return last


def check_answer(choice: Choice, until: date | None, reason: str, today: date) -> None:
    """InputError where an exception has no end to come, or where a reason is missing."""
    faults: list[str] = []
    if choice is Choice.EXCEPTION and (until is None or until <= today):
        faults.append(_("Choose a day after today."))
    if choice is not Choice.KEPT and not reason.strip():
        faults.append(_("Say why. Other members do not read it."))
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

"""What a member answers to a clause, what proves it, and what others are told of both. Pure."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from enum import StrEnum
from typing import NamedTuple, Protocol

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.rules.clauses import Clause

WARNING_PERIOD = timedelta(days=30)
"""So long before its last day the member hears that a proof or an exception ends."""
ANSWER_PERIOD = timedelta(days=90)
"""How long a member has to answer once a clause is in force."""
GAP_INTERVAL = timedelta(days=30)
"""So often a member is reminded of an agreement that it lacks."""
BOARD_DELAY = timedelta(days=14)
"""How long after the reminder the board hears of a member that has not answered."""


class Choice(StrEnum):
    """What a member answers to a clause. An exception and "does not apply to us" count once they are granted."""

    KEPT = "kept"
    EXCEPTION = "exception"
    EXEMPT = "exempt"
    DISSENT = "dissent"


CHOICE_NAMES = {
    Choice.KEPT: _("We comply"),
    Choice.EXCEPTION: _("We need an exception"),
    Choice.EXEMPT: _("This does not apply to us"),
    Choice.DISSENT: _("We do not agree"),
}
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


class PublicState(StrEnum):
    """All that other members and liaisons learn of a member's state with a clause."""

    SHOWN = "shown"
    SAYS_SO = "says_so"
    NOT_YET = "not_yet"
    EXEMPT = "exempt"


PUBLIC_STATES = (
    dict.fromkeys(State, PublicState.NOT_YET)
    | dict.fromkeys((State.SUBMITTED, State.KEPT, State.UNPROVEN), PublicState.SAYS_SO)
    | {State.SHOWN: PublicState.SHOWN, State.EXEMPT: PublicState.EXEMPT}
)


class Proof(NamedTuple):
    """What proves clauses from ``first`` to ``last`` (None: without end).

    ``licensed``: by a licence of the register; ``partner``: the member that confirms it, "" where nobody has to.
    ``ended``: one of both sides has ended it, or the partner said no. ``lapsed``: one side of the agreement is out of
    the network. ``serves``: the keys of the questions, by standard. ``outdated``: none of them is asked any more.
    ``original_id``: the same for all rows of evidence that was offered again. ``is_entered``: it, or its
    confirmation, came by letter.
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
    owner_category: str
    partner_category: str
    original_id: int
    is_entered: bool
    serves: Mapping[int, frozenset[str]]
    outdated: bool

    def counts_on(self, day: date) -> bool:
        """Return whether it covers this day and nothing speaks against it. It need not be accepted yet."""
        stands = self.confirmed and not (self.ended or self.lapsed or self.verdict is Verdict.RETURNED)
        return stands and self.first <= day <= (self.last or day)

    def counts_from(self, day: date) -> bool:
        """Return whether it counts on this day, or will when it begins."""
        return self.counts_on(max(day, self.first))

    def fits(self, clause: Clause, category: str) -> bool:
        """Return whether it is the kind of proof that the clause asks of its side with this category."""
        if not clause.partner:
            return True
        # Papers cannot prove an agreement: only its other side can, by confirming it.
        if self.partner_id is None:
            return False
        other_category = self.partner_category if category == self.owner_category else self.owner_category
        return clause.accepts_partner(other_category)

    def other_side(self, member_id: int) -> int | None:
        """Return the id of the member's partner in this agreement. Either of them may have handed it in."""
        return self.partner_id if member_id == self.member_id else self.member_id

    def name_of_other_side(self, member_id: int) -> str:
        return self.partner if member_id == self.member_id else self.owner


class RequiredKeys(NamedTuple):
    """The keys of the questions that a standard asks of one category: all, those needing proof, and an agreement."""

    standard_id: int
    keys: frozenset[str]
    with_proof: frozenset[str] = frozenset()
    with_partner: Sequence[tuple[str, Clause]] = ()
    category: str = ""

    def proven_by(self, proofs: Sequence[Proof]) -> set[str]:
        """Return the keys of the questions that these proofs serve."""
        proven: set[str] = set()
        for proof in proofs:
            proven |= proof.serves[self.standard_id]
        for key, clause in self.with_partner:
            if not any(key in proof.serves[self.standard_id] and proof.fits(clause, self.category) for proof in proofs):
                proven.discard(key)
        return proven


class Objection(Protocol):
    """An answer that is not "we comply"."""

    @property
    def choice(self) -> Choice: ...

    @property
    def until(self) -> date | None: ...

    @property
    def verdict(self) -> Verdict | None: ...


def sort_by_state(
    required: RequiredKeys,
    complies_with: frozenset[str],
    objections: Mapping[str, Objection],
    proofs: Sequence[Proof],
    day: date,
) -> dict[State, set[str]]:
    """Sort the keys of the questions that a member must answer by their state on ``day``.

    ``complies_with`` are the keys to which it ever said "we comply", and ``objections`` those to which its last answer
    was another one.
    """
    by_state: defaultdict[State, set[str]] = defaultdict(set)
    for key in objections.keys() & required.keys:
        by_state[_state_of(objections[key], day)].add(key)
    remaining = set(required.keys).difference(objections)
    counting = [proof for proof in proofs if proof.counts_on(day)]
    # Each remaining key gets the first of these states that fits it. Evidence counts for nothing without an answer.
    for state, keys in (
        (State.OPEN, remaining - complies_with),
        (State.SHOWN, required.proven_by([proof for proof in counting if proof.verdict])),
        (State.SUBMITTED, required.proven_by(counting)),
        (State.NO_PARTNER, {key for key, _clause in required.with_partner}),
        (State.UNPROVEN, required.with_proof),
        (State.KEPT, required.keys),
    ):
        by_state[state] = remaining & keys
        remaining -= by_state[state]
    return by_state


def _state_of(answer: Objection, day: date) -> State:
    """Return the state on ``day`` of a dissent, or of a request for an exception or an exemption."""
    if answer.choice is Choice.DISSENT:
        return State.DISSENT
    if answer.verdict is Verdict.RETURNED:
        return State.REFUSED
    if answer.until is not None and answer.until < day:
        return State.ENDED
    if not answer.verdict:
        return State.REQUESTED
    return State(answer.choice.value)


def last_proof(proofs: Sequence[Proof], day: date) -> Proof | None:
    """Return the proof after whose last day none counts, or None if none counts on ``day`` or one never ends."""
    counting = [proof for proof in proofs if proof.counts_on(day)]
    longest = max(counting, key=lambda proof: proof.last or date.max, default=None)
    if longest is None or longest.last is None or longest.last == date.max:
        return None
    # The member may have handed in the next one already, such as next year's policy.
    day_after = longest.last + timedelta(days=1)
    if any(proof.counts_on(day_after) for proof in proofs):
        return last_proof(proofs, day_after)
    return longest


def check_answer(choice: Choice, until: date | None, reason: str, today: date) -> None:
    """Refuse an exception without a last day in the future, and any answer but "we comply" without a reason."""
    faults: list[str] = []
    if choice is Choice.EXCEPTION and (until is None or until <= today):
        faults.append(_("Choose a date after today."))
    if choice is not Choice.KEPT and not reason.strip():
        faults.append(_("Give a reason. Other members will not see it."))
    if faults:
        raise InputError(faults)

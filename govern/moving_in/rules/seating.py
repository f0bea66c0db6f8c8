"""Find the body and the seat that a row of offices means, and plan those that do not exist yet."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date
from itertools import product

from govern.kernel.messages import gettext as _
from govern.moving_in.rules.plans import Answer, CellError, Proposal, in_column
from govern.moving_in.rules.rows import Row, find_meaning, read_yes_or_no
from govern.people.bodies.rules import BodyKind, SeatFacts, SeatKind, check_seat, free_number, propose_facts
from govern.tables.headings import key_of

LARGEST_NUMBER = 1000
MAY_STAY = _(
    "If somebody is still in office after their last day, add the column “Stays until replaced” and enter yes."
)


@dataclass(frozen=True, slots=True)
class Tenure:
    """Who has an office on which days. ``last`` is ``date.max`` without an end; ``members``: whom they act for.

    ``stays_after``: the day on which the term runs out, if they then keep the seat until somebody follows.
    """

    name: str
    first: date
    last: date
    members: frozenset[int] = frozenset()
    stays_after: date | None = None
    user_id: int | None = None
    is_past: bool = False

    def overlaps(self, other: Tenure) -> bool:
        return self.shares_days(other) and not self.gives_way_to(other)

    def shares_days(self, other: Tenure) -> bool:
        # Lists often name the day of the election as the last of one holder and the first of the next.
        return self.first < other.last and other.first < self.last

    def gives_way_to(self, other: Tenure) -> bool:
        """Tell whether this holder was only staying on when the other, who is or will be in office, began."""
        has_run_out = self.stays_after is not None and self.stays_after <= other.first
        return has_run_out and self.first < other.first and not other.is_past


@dataclass(slots=True, eq=False)
class PlannedSeat:
    """A seat with its holders so far. ``id`` is None until it is stored."""

    position: int
    label: str
    facts: SeatFacts
    member_id: int | None = None
    id: int | None = None
    tenures: list[Tenure] = field(default_factory=list)
    carries_treasurer: bool = False

    def find_holder(self, tenure: Tenure) -> Tenure | None:
        return next((other for other in self.tenures if other.overlaps(tenure)), None)

    def find_previous(self, tenure: Tenure) -> Tenure | None:
        earlier = [other for other in self.tenures if other.first < tenure.first]
        return max(earlier, key=lambda other: other.first, default=None)


@dataclass(slots=True, eq=False)
class PlannedBody:
    """A body with its seats. ``id`` is None until it is stored."""

    name: str
    kind: BodyKind
    code: str = ""
    term_months: int = 0
    stays: bool = True
    most_seats: int = 0
    id: int | None = None
    seats: list[PlannedSeat] = field(default_factory=list)
    has_chair_row: bool = False
    """Whether a row of the table plainly names its chair."""

    @property
    def is_blank(self) -> bool:
        """Whether nobody has set up its seats yet, so that the table says which it has."""
        return all(seat.id is None for seat in self.seats)


def read_number(row: Row, column: str) -> int:
    """Return the whole number in a cell, or 0 for an empty one."""
    text = row[column] or "0"
    if not text.isdecimal() or int(text) > LARGEST_NUMBER:
        raise CellError(column, _("Enter a whole number up to %(most)s.", most=LARGEST_NUMBER))
    return int(text)


def read_answer(row: Row, column: str) -> bool | None:
    """Return whether a cell says yes, or None for an empty one."""
    if not row[column]:
        return None
    with in_column(column):
        return read_yes_or_no(row[column])


def choose_body(row: Row, bodies: list[PlannedBody]) -> PlannedBody:
    """Return the body that the row names, or a new one."""
    key = key_of(row["body"])
    named = [body for body in bodies if body.code and key_of(body.code) == key]
    named = named or [body for body in bodies if key_of(body.name) == key]
    if len(named) > 1:
        raise CellError("body", _("Several governing bodies have this name. Use the code."))
    if named:
        return named[0]
    words = key_of(row["body_kind"] or row["body"]).split()
    kinds = {BodyKind(kind) for word in words if (kind := find_meaning(word, "body_kinds"))}
    if whole := find_meaning(" ".join(words), "body_kinds"):
        kinds = {BodyKind(whole)}
    # A second board is more likely another name for the first, and its chair would preside over the assembly.
    is_second_board = BodyKind.BOARD in kinds and any(body.kind is BodyKind.BOARD for body in bodies)
    if len(kinds) != 1 or (is_second_board and not row["body_kind"]):
        why = _(
            "There is no governing body called %(name)s. Correct the name, or fill in “Kind of body”.", name=row["body"]
        )
        raise CellError("body", f"{why} {_('The kind of body can be “board”, “committee”, “panel” or “appeal”.')}")
    return PlannedBody(row["body"], kinds.pop())


def list_named_seats(row: Row, body: PlannedBody) -> list[PlannedSeat]:
    """Return the seats that the row can mean. Several may have one name, such as "Member"."""
    position = read_number(row, "position")
    named = [seat for seat in body.seats if key_of(seat.label) == key_of(row["office"])]
    return [seat for seat in named if position in {0, seat.position}]


def choose_seat(row: Row, body: PlannedBody, tenure: Tenure, *, is_past: bool) -> PlannedSeat:
    """Return a seat of that name which is free on those days, or a new one."""
    named = list_named_seats(row, body)
    position = read_number(row, "position")
    is_chair = read_answer(row, "chair")
    fitting = [seat for seat in named if is_chair in {None, seat.facts.is_chair}]
    if not is_past:
        fitting = [seat for seat in fitting if not seat.facts.abolished]
    free = [seat for seat in fitting if seat.find_holder(tenure) is None]
    # A first list names people who sit side by side, even if the term of one has run out.
    if body.is_blank and not position:
        free = [seat for seat in free if not any(other.shares_days(tenure) for other in seat.tenures)]
    if free:
        return min(free, key=lambda seat: _rank_free_seat(seat, tenure))
    # The body was larger then. One more seat would be vacant today, and count towards the quorum.
    if is_past and len(fitting) > 1:
        return fitting[0]
    if fitting and (is_past or position or fitting[0].facts.is_chair or not body.is_blank):
        holders = _names_of_holders(fitting, tenure)
        why = _(
            "The seat is held by %(names)s for part of this period. "
            "If their term should end earlier, first correct its dates on the governing body's page.",
            names=holders,
        )
        if is_past:
            why = _("The seat is held by %(names)s for part of this period.", names=holders)
            raise CellError("first_day", f"{why} {MAY_STAY}")
        raise CellError("first_day", why)
    if not body.is_blank and not position:
        labels = list(dict.fromkeys(seat.label for seat in body.seats))
        why = _(
            "%(body)s has these seats: %(seats)s. Use one of these names in the file. "
            "Fill in “Seat number” only if you want to add another seat.",
            body=body.name,
            seats=labels,
        )
        raise CellError("office", why)
    return _plan_seat(row, body, is_past=is_past)


def _rank_free_seat(seat: PlannedSeat, tenure: Tenure) -> tuple[bool, bool]:
    """Order seats so that nobody is put out needlessly: the person's own first, then those that are vacant."""
    previous = seat.find_previous(tenure)
    is_own = previous is not None and key_of(previous.name) == key_of(tenure.name)
    is_vacant = previous is None or previous.stays_after is None
    return not is_own, not is_vacant


def _names_of_holders(seats: Iterable[PlannedSeat], tenure: Tenure) -> list[str]:
    holders = [seat.find_holder(tenure) or seat.find_previous(tenure) for seat in seats]
    return [holder.name for holder in holders if holder]


def _plan_seat(row: Row, body: PlannedBody, *, is_past: bool) -> PlannedSeat:
    taken = {seat.position for seat in body.seats}
    position = read_number(row, "position") or free_number(taken)
    if position in taken:
        why = _(
            "Seat %(position)s already exists. The next free number is %(number)s.",
            position=position,
            number=free_number(taken),
        )
        raise CellError("position", why)
    has_chair = any(other.facts.is_chair for other in body.seats)
    facts = _read_facts(row, has_chair=has_chair or body.has_chair_row)
    if read_answer(row, "votes") is None and is_past and not facts.is_chair:
        why = _("Nobody currently holds this seat. Enter yes if it is vacant, or no if it has been abolished.")
        raise CellError("votes", f"{why} {MAY_STAY}")
    with in_column("office"):
        check_seat(body.kind, votes=facts.votes, is_chair=facts.is_chair, has_chair=has_chair)
    return PlannedSeat(position, row["office"], facts)


def names_chair(row: Row) -> bool:
    """Tell whether a row is plainly the chair's. A title such as "Programme Chair" leaves that open."""
    if row["chair"]:
        return find_meaning(row["chair"], "yes_or_no") == "yes"
    return find_meaning(row["office"], "seat_names") == "chair"


def _read_facts(row: Row, *, has_chair: bool) -> SeatFacts:
    """Return what the cells say of a new seat and, where they are empty, what its name proposes."""
    kind, votes, _abolished = propose_facts(row["office"], has_chair=has_chair or read_answer(row, "chair") is False)
    is_office = read_answer(row, "other_office")
    if names_chair(row):
        kind = SeatKind.CHAIR
    elif is_office is not None:
        kind = SeatKind.OFFICE if is_office else SeatKind.ORDINARY
    stated_vote = read_answer(row, "votes")
    return SeatFacts(kind, votes if stated_vote is None else stated_vote)


def propose_seat(row: Row, seat: PlannedSeat) -> Proposal:
    """Offer every kind of seat for a row that adds one."""
    answers = {}
    for kind, votes in product(SeatKind, [True, False]):
        facts = SeatFacts(kind, votes)
        if facts.is_chair and not votes:
            continue
        said = {"chair": facts.is_chair, "other_office": kind is SeatKind.OFFICE, "votes": votes}
        cells = {column: "yes" if is_so else "no" for column, is_so in said.items()}
        answers[_answer_key(facts)] = Answer(facts.words, cells)
    return Proposal(row.number, f"{seat.label} ({row['name']})", answers, _answer_key(seat.facts))


def _answer_key(facts: SeatFacts) -> str:
    return facts.kind.value if facts.votes else f"{facts.kind.value}-no-vote"

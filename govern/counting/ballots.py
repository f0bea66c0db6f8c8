"""Ranked, approval and score ballots, collapsed to one pile for each distinct paper, and their JSON form.

Format `govern-ballots/1`. Options are numbers inside the engine: their place in `options`.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import partial
from math import lcm
from typing import Any
from unicodedata import normalize

from govern.counting.document import Node
from govern.counting.errors import Faults, refuse
from govern.counting.numbers import NumberFormatError, kind_of, parse_number, shorten
from govern.counting.pb import Budget, read_amount
from govern.counting.rankings import Papers, Rankings, Weight, letter_of, marks_of, ranking_of
from govern.counting.versions import FIRST, NOW

FORMAT = "govern-ballots/1"
MOST_OPTIONS = 10_000
LARGEST_DENOMINATOR = 10**30
DESCRIPTIVE = ("title", "note", "source")
KINDS = ("ranking", "approve", "scores")
CONDITIONS = ("majority", "repeat_tie", "for_and_against", "limits", "withdrawn", "counted")
MAJORITIES = ("valid", "all")
PLAIN = frozenset({int, str})

Marks = tuple[int, ...]
Scores = tuple[tuple[int, Weight], ...]


@dataclass(frozen=True, slots=True)
class Reserved:
    """`seats` that only these options may fill."""

    seats: int
    options: frozenset[int]


@dataclass(frozen=True, slots=True)
class Limit:
    """At most `seats` of these options can be elected: they act for the organisation `name`."""

    name: str
    seats: int
    options: frozenset[int]


@dataclass(frozen=True, slots=True)
class Counted:
    """Hands or papers that were added up in the room. `valid`: those that are not blank; `marks`: by option."""

    marks: Mapping[int, int] = field(default_factory=dict)
    valid: int = 0
    blank: int = 0
    invalid: int = 0
    tellers: tuple[str, ...] = ()


@dataclass(slots=True)
class Ballots:
    """An election read whole. `seats` None: the file does not say. `tie_order`: the published lot, first wins.

    `budget` and `costs` (by option): projects in minor units, for equal shares. `version`: by which count.
    `majority`: of which ballots more than half are needed, "" for none. `repeat_tie`: a tie leads to a further ballot,
    not to the lot. `for_and_against`: one option stands, and `against` is the weight of the ballots that reject it.
    """

    file: str
    options: tuple[str, ...]
    seats: int | None = None
    title: str = ""
    reserved: tuple[Reserved, ...] = ()
    tie_order: tuple[int, ...] = ()
    withdrawn: frozenset[int] = frozenset()
    budget: int | None = None
    costs: tuple[int, ...] = ()
    rankings: Rankings = field(default_factory=Rankings)
    approvals: Papers[Marks] = field(default_factory=Papers)
    scores: Papers[Scores] = field(default_factory=Papers)
    version: int = NOW
    majority: str = ""
    repeat_tie: bool = False
    for_and_against: bool = False
    against: Weight = 0
    limits: tuple[Limit, ...] = ()
    counted: Counted | None = None

    @property
    def standing(self) -> tuple[int, ...]:
        """The options that have not been withdrawn, in the order of the file."""
        return tuple(option for option in range(len(self.options)) if option not in self.withdrawn)

    def names(self, options: Iterable[int]) -> list[str]:
        return [self.options[option] for option in options]

    def total(self) -> Fraction:
        papers: tuple[Papers[Any], ...] = (self.rankings, self.approvals, self.scores)
        counted = self.counted.valid + self.counted.blank if self.counted else 0
        return Fraction(sum(sum(each.weights.values()) for each in papers) + self.against + counted)

    def blank(self) -> Fraction:
        empty = self.rankings.weights.get("", 0) + self.approvals.weights.get((), 0) + self.scores.weights.get((), 0)
        return Fraction(empty + (self.counted.blank if self.counted else 0))

    def without(self, options: Iterable[int]) -> Ballots:
        """Return a copy of the election in which these options have withdrawn as well.

        They are struck from every ranked paper, so that it counts for its next choice.
        """
        withdrawn = self.withdrawn.union(options)
        # Papers are texts with one letter for each option. If none names a withdrawn option, they can be shared.
        if not any(letter_of(option) in paper for option in withdrawn for paper in self.rankings.weights):
            return replace(self, withdrawn=withdrawn)
        rankings = Rankings()
        # The position in the file goes along, so that a later fault can still name its paper.
        for paper, weight, position_in_file in self.rankings.piles():
            ranks = ([option for option in rank if option not in withdrawn] for rank in ranking_of(paper))
            rankings.add(marks_of([rank for rank in ranks if rank]), weight, position_in_file)
        return replace(self, withdrawn=withdrawn, rankings=rankings)


def parse_ballots(data: dict[str, Any], file: str = "ballots.json", version: int = NOW) -> Ballots:
    """Read the JSON object of a ballots file; raise `CountingError` with every fault.

    `version` is that of the counting rules, so that an old result can be recounted as it was declared. Version 1 took
    option names for different that differ only in how an accent is encoded; later ones refuse them as doubles.
    """
    faults = Faults(file)
    node = Node(data, "", faults)
    node.choice("format", (FORMAT,))
    # A file of another format would only give a flood of further faults.
    faults.check()
    known = ("format", "seats", "options", "reserved", "tie_order", "budget", "costs", "ballots")
    node.only((*known, *CONDITIONS, *DESCRIPTIVE))
    options = _options(node, str if version == FIRST else partial(normalize, "NFC"))
    numbers = {name: number for number, name in enumerate(options)}
    ballots = Ballots(
        file=file,
        options=options,
        seats=node.whole("seats") if "seats" in data else None,
        title=node.title(),
        tie_order=_named(node.items("tie_order", []), numbers, "tie_order", faults),
        version=version,
    )
    ballots.reserved = tuple(_reserved(inner, numbers) for inner in node.nodes("reserved", []))
    if "budget" in data or "costs" in data:
        ballots.budget, ballots.costs = _money(node, options)
    _read_conditions(node, ballots, numbers)
    reader = _Papers(ballots, numbers, faults)
    # `read_plain` takes the ordinary papers quickly. Only the others get here, to be checked field by field.
    for inner in node.nodes("ballots", plain=reader.read_plain):
        reader.read(inner)
    faults.check()
    return ballots


def _options(node: Node, normalise: Callable[[str], str]) -> tuple[str, ...]:
    """Read the names of the options, noting a wrong number of them, unfit names and doubles.

    `normalise` gives the form in which two names are compared.
    """
    listed = node.items("options")
    if "options" in node.data and not 1 <= len(listed) <= MOST_OPTIONS:
        node.note("options", f"holds {len(listed)} options", f"Give 1 to {MOST_OPTIONS}.")
        # Nothing else in the file can be checked without usable options.
        node.faults.check()
    first_number_of: dict[str, int] = {}
    for number, written in enumerate(listed):
        place = f"options[{number}]"
        # An element of a list has no key, so it is wrapped in an object to be checked like any other name.
        name = Node({place: written}, "", node.faults).name(place)
        before = first_number_of.setdefault(normalise(name), number) if name else number
        if before != number:
            same = "is already" if listed[before] == name else "looks the same as"
            node.faults.add(place, f"{shorten(name)} {same} options[{before}]", "Give each option its own name.")
    return tuple(str(name) for name in listed)


def _named(names: Sequence[Any], numbers: Mapping[str, int], where: str, faults: Faults) -> Marks:
    """Return the numbers of a list of option names, noting unknown and repeated ones.

    `numbers` gives the number of each option by its name; `where` is the list's path in the file, for the faults.
    """
    # A dict, because the order of the list is kept.
    found: dict[int, None] = {}
    for index, name in enumerate(names):
        number = _number_of(name, numbers) if type(name) is str else None
        if number is None:
            shown = shorten(name) if isinstance(name, str) else kind_of(name)
            faults.add(f"{where}[{index}]", f"is {shown}, which is not an option", "Use a name from options.")
        elif number in found:
            faults.add(f"{where}[{index}]", f"{shorten(name)} stands there twice", "Name each option once.")
        else:
            found[number] = None
    return tuple(found)


def _number_of(name: str, numbers: Mapping[str, int]) -> int | None:
    """Return the option of this name, also where one sign was written as a letter and an accent, or the other way."""
    if name in numbers or name.isascii():
        return numbers.get(name)
    alike = normalize("NFC", name)
    return next((number for known, number in numbers.items() if normalize("NFC", known) == alike), None)


def _reserved(node: Node, numbers: Mapping[str, int]) -> Reserved:
    node.only(("seats", "options"))
    options = _named(node.items("options"), numbers, f"{node.where}.options", node.faults)
    return Reserved(node.whole("seats"), frozenset(options))


def _read_conditions(node: Node, ballots: Ballots, numbers: Mapping[str, int]) -> None:
    """Read the optional conditions of an election from its file into `ballots`, noting every fault.

    They are the majority needed, whether a tie is voted on again, a vote for and against a single option, withdrawn
    options, limits of seats for one organisation, and totals that were counted in the room.
    """
    ballots.majority = node.choice("majority", MAJORITIES, "")
    ballots.repeat_tie = node.flag("repeat_tie", default=False)
    ballots.for_and_against = node.flag("for_and_against", default=False)
    if ballots.for_and_against and len(ballots.options) != 1:
        node.note("for_and_against", f"is asked of {len(ballots.options)} options", "Use it where one option stands.")
    ballots.withdrawn = frozenset(_named(node.items("withdrawn", []), numbers, "withdrawn", node.faults))
    if ballots.withdrawn and not ballots.standing:
        node.note("withdrawn", "names every option", "Leave at least one.")
    ballots.limits = tuple(_limit(inner, numbers) for inner in node.nodes("limits", []))
    if inner := node.inner("counted", None):
        ballots.counted = _counted(inner, numbers)


def _limit(node: Node, numbers: Mapping[str, int]) -> Limit:
    node.only(("name", "seats", "options"))
    options = _named(node.items("options"), numbers, f"{node.where}.options", node.faults)
    return Limit(node.name("name"), node.whole("seats", least=0), frozenset(options))


def _counted(node: Node, numbers: Mapping[str, int]) -> Counted:
    """Read the totals that tellers counted in the room, by hand or on paper, noting every fault.

    `numbers` gives the number of each option by its name.
    """
    node.only(("marks", "valid", "blank", "invalid", "tellers"))
    valid = node.whole("valid", least=0)
    marks: dict[int, int] = {}
    if inner := node.inner("marks"):
        for name in inner.data:
            number = _number_of(name, numbers)
            mark_count = inner.whole(name, least=0)
            if number is None:
                inner.note(name, "is not an option", "Use a name from options.")
            elif mark_count > valid:
                inner.note(name, f"has {mark_count} marks on {valid} valid ballots", "Count again.")
            else:
                marks[number] = mark_count
    # Elements of a list have no keys, so they are wrapped in an object to be checked like any other name.
    tellers_by_path = {f"tellers[{at}]": name for at, name in enumerate(node.items("tellers", []))}
    tellers = tuple(Node(tellers_by_path, node.where, node.faults).name(place) for place in tellers_by_path)
    blank = node.whole("blank", 0, least=0)
    invalid = node.whole("invalid", 0, least=0)
    return Counted(marks=marks, valid=valid, blank=blank, invalid=invalid, tellers=tellers)


def _money(node: Node, options: tuple[str, ...]) -> tuple[int, tuple[int, ...]]:
    """Read the budget and each option's cost for a participatory budget, in minor units (cents), noting every fault."""
    inner = node.inner("costs")
    costs = inner.data if inner else {}
    for name in costs:
        if name not in options:
            node.note("costs", f"names {shorten(name)}, which is not an option", "Use a name from options.")
    if "budget" not in node.data:
        node.note("budget", "is missing", "Add it.")
        return 0, ()
    costs_by_path = {f"costs.{shorten(name)}": costs.get(name) for name in options}
    budget = _minor(node.data["budget"], "budget", node.faults)
    return budget, tuple(_minor(value, where, node.faults) for where, value in costs_by_path.items())


def _minor(value: object, where: str, faults: Faults) -> int:
    """Read an amount of money, written as an integer or a text, in minor units; after a fault at `where`, return 0."""
    if type(value) not in PLAIN:
        wrong = "is missing" if value is None else f"is {kind_of(value)}, not an amount"
        faults.add(where, wrong, 'Write 1500 or "1500.50".')
        return 0
    return read_amount(str(value), where, faults)


def budget_of(ballots: Ballots) -> Budget:
    """Convert an election into the participatory budget that the method of equal shares counts.

    That method gives each voter a share of the money, so a weight counts as so many voters and must be whole.
    """
    if ballots.budget is None:
        raise refuse(ballots.file, "budget", "is missing", "Equal shares needs a budget, and costs of the options.")
    budget = Budget(ballots.file, ballots.title, ballots.budget, ballots.options, ballots.costs)
    faults = Faults(ballots.file)
    for marks, weight, position_in_file in ballots.approvals.piles():
        if weight.denominator != 1:
            faults.add(
                ballots.approvals.told(position_in_file),
                f"comes to {weight} papers",
                "Equal shares counts whole papers.",
            )
        budget.votes[marks] = weight.numerator
    faults.check()
    return budget


class _Papers:
    """Reads the papers; nearly all are plain and are not looked at twice."""

    def __init__(self, ballots: Ballots, numbers: Mapping[str, int], faults: Faults) -> None:
        """Prepare to read papers into `ballots`. `numbers` gives the number of each option by its name."""
        self.ballots = ballots
        self.numbers = numbers
        self.faults = faults
        self.letters = {name: letter_of(number) for name, number in numbers.items()}
        # The common denominator of all fractions so far, and the index of the paper that is being read.
        self.common = 1
        self.place = 0
        # Values that have passed the full check, so that later papers with the same ones can skip it: the total
        # weight by (count, weight), and (option, score) by (name, written score).
        self.weights: dict[tuple[object, object], Weight] = {}
        self.scored: dict[tuple[str, object], tuple[int, Weight]] = {}

    def read_plain(self, paper: Any, place: int) -> bool:
        """Add an ordinary paper to the ballots without the full check, which is too slow for a million of them.

        Return False if anything about it is unusual; the caller then gives it to `read`, which reports faults. `place`
        is the paper's index in the file.
        """
        self.place = place
        if type(paper) is not dict:
            return False
        kind = next((kind for kind in KINDS if kind in paper), "")
        # Beside its marks a plain paper has at most a count and a weight.
        plain_fields = 1
        if "count" in paper:
            plain_fields += 1
        if "weight" in paper:
            plain_fields += 1
        if not kind or len(paper) > plain_fields:
            return False
        count = paper.get("count", 1)
        written_weight = paper.get("weight", 1)
        marked = paper[kind]
        if type(count) not in PLAIN or type(written_weight) not in PLAIN:
            return False
        # Only a count and weight that ``read`` has accepted before are known to be without a fault.
        weight = self.weights.get((count, written_weight))
        if weight is None:
            return False
        if kind == "ranking":
            return self._rank_plain(marked, weight)
        if kind == "approve":
            return self._approve_plain(marked, weight)
        return self._score_plain(marked, weight)

    def _rank_plain(self, ranks: Any, weight: Weight) -> bool:
        """Add a ranked paper by the fast path, if it has one known option in each rank and none twice.

        Otherwise return False, and the full check reads it.
        """
        if type(ranks) is not list or (ranks and (set(map(type, ranks)) != {list} or set(map(len, ranks)) != {1})):
            return False
        names = [name for (name,) in ranks]
        if not self._are_known(names):
            return False
        # A ranking is stored as a text with one letter for each option.
        self.ballots.rankings.add("".join(map(self.letters.__getitem__, names)), weight, self.place)
        return True

    def _approve_plain(self, names: Any, weight: Weight) -> bool:
        if type(names) is not list or not self._are_known(names):
            return False
        self.ballots.approvals.add(tuple(sorted(map(self.numbers.__getitem__, names))), weight, self.place)
        return True

    def _score_plain(self, scores: Any, weight: Weight) -> bool:
        """Add a score paper by the fast path, if each of its (name, score) pairs has passed the full check before.

        Otherwise return False, and the full check reads it.
        """
        if type(scores) is not dict or not set(map(type, scores.values())) <= PLAIN:
            return False
        found = [self.scored[item] for item in scores.items() if item in self.scored]
        if len(found) < len(scores):
            return False
        self.ballots.scores.add(tuple(sorted(found)), weight, self.place)
        return True

    def _are_known(self, names: list[Any]) -> bool:
        """Return whether these are options, each once."""
        return set(map(type, names)) <= {str} and len(self.numbers.keys() & names) == len(names)

    def read(self, node: Node) -> None:
        """Check one paper of the file field by field, noting every fault, and add it to the pile of its kind."""
        # Where a single option stands, a paper can also reject it.
        if self.ballots.for_and_against and "against" in node.data:
            node.only(("count", "weight", "against"))
            if not _named(node.items("against"), self.numbers, f"{node.where}.against", self.faults):
                node.note("against", "names nobody", "Name the option, or write a blank ballot with approve.")
            self.ballots.against += self._weight(node)
            return
        node.only(("count", "weight", *KINDS))
        kinds = [key for key in KINDS if key in node.data]
        if len(kinds) != 1:
            wrong = " and ".join(kinds) or "no ranking, approve or scores"
            self.faults.add(node.where, f"has {wrong}", "Give exactly one of ranking, approve and scores.")
            return
        weight = self._weight(node)
        if kinds[0] == "ranking":
            self.ballots.rankings.add(self._ranking(node), weight, self.place)
        elif kinds[0] == "approve":
            marks = _named(node.items("approve"), self.numbers, f"{node.where}.approve", self.faults)
            self.ballots.approvals.add(tuple(sorted(marks)), weight, self.place)
        else:
            self.ballots.scores.add(self._scores(node), weight, self.place)

    def _weight(self, node: Node) -> Weight:
        """Return what a paper's entry weighs in all: its `count` times its `weight`, both 1 by default."""
        faults_before = len(self.faults.found)
        count = node.whole("count") if "count" in node.data else 1
        weight = node.number("weight", Fraction(1))
        # It is no number, and that fault is noted already.
        if weight is None:
            return 0
        if weight <= 0:
            node.note("weight", f"is {weight}", "Give a weight above 0.")
        # Refuse a file whose fractions have so many different denominators that their sums would grow without bound.
        self._keep_common(weight, node.where)
        total = whole_if_possible(Fraction(weight * count))
        # Remember a pair without a fault, so that later papers with the same one can take the fast path.
        if len(self.faults.found) == faults_before:
            self.weights[node.data.get("count", 1), node.data.get("weight", 1)] = total
        return total

    def _keep_common(self, number: Fraction, where: str) -> None:
        """Stop where the sums of fractions would grow without bound."""
        self.common = lcm(self.common, number.denominator)
        if self.common > LARGEST_DENOMINATOR:
            self.faults.add(where, "makes the fractions of this file too unlike", "Use fewer different denominators.")
            self.faults.check()

    def _ranking(self, node: Node) -> str:
        """Read a paper's ranking, a list of ranks with the names in each; note empty ranks and repeated options.

        Return it in the compact form in which rankings are stored: a text with one letter for each option.
        """
        ranks: list[Marks] = []
        seen: set[int] = set()
        for index, names in enumerate(node.items("ranking")):
            where = f"{node.where}.ranking[{index}]"
            if not isinstance(names, list) or not names:
                wrong = "is an empty rank" if names == [] else f"is {kind_of(names)}, not a list"
                self.faults.add(where, wrong, 'Write each rank as a list of names: [["A"], ["B", "C"]].')
                continue
            rank = _named(names, self.numbers, where, self.faults)
            for number in seen.intersection(rank):
                self.faults.add(where, f"{shorten(self.ballots.options[number])} is ranked twice", "Rank it once.")
            seen.update(rank)
            ranks.append(rank)
        return marks_of(ranks)

    def _scores(self, node: Node) -> Scores:
        """Read a paper's scores as sorted (option, score) pairs, noting unknown options and unfit scores."""
        inner = node.inner("scores")
        found: list[tuple[int, Weight]] = []
        for name, value in (inner.data if inner else {}).items():
            number = _number_of(name, self.numbers)
            where = f"{node.where}.scores.{shorten(name)}"
            if number is None:
                self.faults.add(where, "is not an option", "Use a name from options.")
                continue
            try:
                score = parse_number(value)
            except NumberFormatError as error:
                self.faults.add(where, str(error), 'Use an integer or a text such as "5/2".')
                continue
            # Refuse a file whose fractions have so many different denominators that their sums would grow without
            # bound.
            self._keep_common(score, where)
            if score < 0:
                self.faults.add(where, f"is {score}", "Give a score from 0 on.")
            else:
                # Remember a pair without a fault, so that later papers with the same one can take the fast path.
                self.scored[name, value] = (number, whole_if_possible(score))
            found.append((number, whole_if_possible(score)))
        return tuple(sorted(found))


def whole_if_possible(number: Fraction) -> Weight:
    return number.numerator if number.denominator == 1 else number

"""Ranked papers, small enough that a million different ones are counted in memory.

A paper is a text (its *marks*): one character for each option, the first choice first, `EQUAL` between options of one
rank. Texts are compared, kept and cut by the interpreter itself, which lists of numbers are not.
"""

from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator
from fractions import Fraction

Ranking = tuple[tuple[int, ...], ...]
# Integers where the weights are whole, which is much faster than fractions.
Weight = int | Fraction
# Orders without equal ranks, by the weight of each of them.
Bundle = dict[int, list[str]]

EQUAL = "\0"


def letter_of(option: int) -> str:
    return chr(option + 1)


def option_of(mark: str) -> int:
    return ord(mark) - 1


def marks_of(ranking: Iterable[Iterable[int]]) -> str:
    """Return ranks of options as marks; the order inside a rank does not matter."""
    return "".join([EQUAL.join(sorted(map(letter_of, rank))) for rank in ranking])


def ranking_of(marks: str) -> Ranking:
    """Decode a stored ranked paper into its ranks, the first choice first, each a tuple of option numbers.

    `marks` has one character for each option, and `EQUAL` between options that share a rank.
    """
    if EQUAL not in marks:
        return tuple([(option_of(mark),) for mark in marks])
    ranks: list[list[int]] = []
    before = ""
    for mark in marks:
        if before == EQUAL:
            ranks[-1].append(option_of(mark))
        elif mark != EQUAL:
            ranks.append([option_of(mark)])
        before = mark
    return tuple(map(tuple, ranks))


class Papers[Marked]:
    """All papers of one kind: how much weight is marked alike, and where the first such paper stands in the file."""

    __slots__ = ("_place_pattern", "_places", "weights")

    def __init__(self, told: str = "ballots[{}]") -> None:
        """Start without papers; `told` says where the paper of a place stands."""
        self.weights: dict[Marked, Weight] = {}
        self._places = array("Q")
        self._place_pattern = told

    def add(self, marks: Marked, weight: Weight, place: int) -> None:
        """Add `weight` to the pile of papers with these marks.

        `place` is the paper's position in the file. Only that of a pile's first paper is kept, for error messages.
        """
        before = self.weights.get(marks)
        if before is None:
            self.weights[marks] = weight
            self._places.append(place)
        else:
            self.weights[marks] = before + weight

    def piles(self) -> Iterator[tuple[Marked, Weight, int]]:
        """Yield marks, weight and the place of the first paper."""
        for (marks, weight), place in zip(self.weights.items(), self._places, strict=True):
            yield marks, weight, place

    def told(self, place: int) -> str:
        """Return where the paper of `place` stands, for a message."""
        return self._place_pattern.format(place)

    def has_parts(self) -> bool:
        return Fraction in set(map(type, self.weights.values()))


class Rankings(Papers[str]):
    """Ranked papers."""

    __slots__ = ()

    def has_equals(self) -> bool:
        return EQUAL in "".join(self.weights)


def bundle_of(papers: dict[str, int]) -> Bundle:
    """Group ranked papers by their weight, so that a pile can be weighed by counting its papers.

    `papers` maps each ranking, a text with one letter for each option, to its weight. The blank one ("") is left out.
    """
    bundle: Bundle = defaultdict(list)
    for order, weight in papers.items():
        bundle[weight].append(order)
    if "" in papers:
        bundle[papers[""]].remove("")
    return bundle


def deal(bundle: Bundle, gone: str) -> dict[str, Bundle]:
    """Sort ranked papers into piles by their first choice that is still in the count.

    A paper is a text with one letter for each option, and `gone` has the letters of those no longer in the count. The
    piles are by letter, with "" for papers that have no choice left; like `bundle`, each groups its papers by weight.
    """
    dealt: dict[str, Bundle] = {}
    for weight, orders in bundle.items():
        found: dict[str, list[str]] = defaultdict(list)
        for order in orders:
            found[order.lstrip(gone)[:1]].append(order)
        for first, alike in found.items():
            dealt.setdefault(first, {})[weight] = alike
    return dealt


def size_of(bundle: Bundle) -> int:
    """Return the weight of all its orders."""
    return sum(weight * len(orders) for weight, orders in bundle.items())

"""Ties: settled by the published order, shown to be without effect, or left open. Never by chance, never silently."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

from govern.kernel.messages import gettext as _

EXCLUDED = _("is excluded")
MOST_RUNS = 200
WORK = 2_000_000


def runs_for(papers: int) -> int:
    """Return how many counts of that many distinct papers are worth making to see whether a tie matters."""
    return max(2, min(MOST_RUNS, WORK // (papers + 1)))


class OpenTieError(Exception):
    """Raised inside a count where a tie is settled by nothing; the count stops there and reports it."""

    def __init__(self, tied: tuple[int, ...]) -> None:
        """Keep the tied options in the order of the file."""
        super().__init__(tied)
        self.tied = tied


@dataclass(frozen=True, slots=True)
class Outcome:
    """What a count yields: winners in order, tied sets left open, sentences and the method's own figures."""

    winners: tuple[int, ...]
    ties: tuple[tuple[int, ...], ...]
    steps: tuple[str, ...]
    figures: dict[str, object]


@dataclass(slots=True)
class Lot:
    """Settles the ties of one run. `tried`: the answers under trial for ties that the order does not settle."""

    names: Sequence[str]
    order: tuple[int, ...] = ()
    tried: tuple[int, ...] = ()
    steps: list[str] = field(default_factory=list)
    _next: int = 0

    def covers(self, tied: Iterable[int]) -> bool:
        """Return whether the published order names all of `tied`."""
        return set(tied) <= set(self.order)

    def first(self, tied: Sequence[int], what: str) -> int:
        """Return who of `tied` wins the tie; `what` ends the sentence, e.g. ``is elected``."""
        return self._settle(tied, what, 0)

    def last(self, tied: Sequence[int], what: str) -> int:
        """Return who of `tied` loses the tie; `what` ends the sentence, e.g. ``is excluded``."""
        return self._settle(tied, what, -1)

    def _settle(self, tied: Sequence[int], what: str, place: int) -> int:
        """Choose one of the `tied` options, and add a sentence that ends in `what`, such as "is excluded".

        If the published tie order names them all, it decides: `place` 0 takes its first, -1 its last. Otherwise raise
        `OpenTieError`, unless this run is a trial in which `settle` has preset the answer (`tried`).
        """
        if len(tied) == 1:
            return tied[0]
        tied_names = joined([self.names[option] for option in tied])
        if self.covers(tied):
            chosen = sorted(tied, key=self.order.index)[place]
            self.steps.append(
                _(
                    "Tie between %(names)s: by the tie order %(name)s %(what)s.",
                    names=tied_names,
                    name=self.names[chosen],
                    what=what,
                )
            )
            return chosen
        if self._next == len(self.tried):
            self.steps.append(
                _(
                    "Tie between %(names)s: neither the method nor a tie order decides. The count stops here.",
                    names=tied_names,
                )
            )
            raise OpenTieError(tuple(sorted(tied)))
        # The sentences of a trial are shown only if every answer elects the same options, so this one is true.
        chosen = self.tried[self._next]
        self._next += 1
        self.steps.append(
            _(
                "Tie between %(names)s: it does not change who is elected. In the order of the file %(name)s %(what)s.",
                names=tied_names,
                name=self.names[chosen],
                what=what,
            )
        )
        return chosen


def joined(names: Sequence[str]) -> str:
    """Return names one after the other, apart even where a comma stands in one."""
    if any("," in name for name in names):
        return "; ".join(names)
    return ", ".join(names)


class _TooManyRunsError(Exception):
    """There are more ways to settle the ties than are worth trying."""


def settle(
    run: Callable[[Lot], Outcome], names: Sequence[str], order: tuple[int, ...], runs: int = MOST_RUNS
) -> Outcome:
    """Run a count; where it stops at a tie, go on only if every way to settle that tie elects the same options.

    `run` counts with a fresh `Lot` and returns the partial outcome, with `ties`, where the lot leaves a tie open. At
    most `runs` counts are made; when that does not suffice, the count stops at its first open tie.
    """
    left = runs

    def explore(tried: tuple[int, ...]) -> tuple[frozenset[frozenset[int]], Outcome]:
        nonlocal left
        if left == 0:
            raise _TooManyRunsError
        left -= 1
        outcome = run(Lot(names, order, tried))
        if not outcome.ties:
            return frozenset([frozenset(outcome.winners)]), outcome
        # `tried` are the answers preset for the ties so far. Each option of the new tie is tried as the next.
        branches = [explore((*tried, option)) for option in outcome.ties[0]]
        possible = frozenset().union(*(reached for reached, _ in branches))
        if all(reached == possible for reached, _ in branches):
            # The tie changes nothing, so the count goes on as the first option in the file would settle it.
            _winners, first_branch = branches[0]
            return possible, first_branch
        return possible, outcome

    # Most counts meet no open tie, and one run is enough.
    first = run(Lot(names, order))
    if not first.ties:
        return first
    try:
        _possible, outcome = explore(())
    except _TooManyRunsError:
        return first
    return outcome

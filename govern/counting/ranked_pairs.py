"""Ranked pairs: duels are locked from the strongest on, unless a duel would close a circle with stronger ones.

Strength is the winner's votes, then the fewer votes against; or the margin. Where duels are equally strong and compete,
the tie order settles which is locked first; without one every order is tried, and every option that wins in one of them
is a possible winner.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby, permutations

from govern.counting.ballots import Ballots
from govern.counting.collecting import collector_paused
from govern.counting.condorcet import (
    Duel,
    Pair,
    Strength,
    compare_pairs,
    complete_order,
    decide,
    duels,
    table,
    tell_ranking,
)
from govern.counting.errors import refuse
from govern.counting.numbers import readable
from govern.counting.result import CountResult, electable, named, one_seat
from govern.kernel.messages import gettext as _

MOST_WAYS = 5_000
_BY_LOT = _("Equally strong duels would close a circle, so they are locked by the tie order.")


@dataclass(frozen=True, slots=True)
class _Locked:
    """Locked duels, and for each option the set (as bits) of options it is thereby ahead of, directly or by others."""

    pairs: frozenset[Pair]
    ahead: tuple[int, ...]

    def is_ahead(self, option: int, other: int) -> bool:
        return bool(self.ahead[option] >> other & 1)

    def allows(self, pair: Pair) -> bool:
        """Return whether the duel can be locked without closing a circle."""
        winner, loser = pair
        return not self.ahead[loser] >> winner & 1

    def lock(self, pair: Pair) -> _Locked:
        """Return the state of ranked pairs with this duel (winner, loser) locked as well.

        `ahead[option]` is a bit set of all options that this one is ahead of, directly or through others.
        """
        winner, loser = pair
        gained = self.ahead[loser] | 1 << loser
        ahead = list(self.ahead)
        # The winner, and everybody ahead of it, is now ahead of the loser and of everybody behind it.
        for option, behind in enumerate(ahead):
            if option == winner or behind >> winner & 1:
                ahead[option] = behind | gained
        return _Locked(self.pairs | {pair}, tuple(ahead))

    def lock_all(self, pairs: Iterable[Pair]) -> _Locked:
        """Return the state with these duels locked in order, skipping each that would close a circle."""
        state = self
        for pair in pairs:
            if state.allows(pair):
                state = state.lock(pair)
        return state


@collector_paused()
def count_ranked_pairs(ballots: Ballots, seats: int, strength: Strength = "winning") -> CountResult:
    """Count one seat by ranked pairs: the one winner, or every possible one.

    Duels between two options are locked from the strongest down, unless one would close a circle. Where the order of
    equally strong duels matters and the tie order does not settle it, every way is followed.
    """
    one_seat(ballots, seats, "ranked-pairs")
    prefer = compare_pairs(ballots, "ranked-pairs")
    ordered = sorted(duels(prefer), key=lambda duel: duel.strength(strength), reverse=True)
    # At first there is one way, in which nothing is locked and nobody is ahead of anybody.
    ways = {_Locked(pairs=frozenset(), ahead=(0,) * len(ballots.options))}
    steps: list[str] = []
    for _strength, level in groupby(ordered, key=lambda duel: duel.strength(strength)):
        equal = list(level)
        ways = {after for before in ways for after in _lock_level(before, equal, ballots, steps)}
        if len(ways) > MOST_WAYS:
            raise _too_many(ballots)
        steps += [_say(duel, ways, ballots) for duel in equal]
    certain = frozenset.intersection(*(way.pairs for way in ways))
    locked = [(duel.winner, duel.loser) for duel in ordered if (duel.winner, duel.loser) in certain]
    figures: dict[str, object] = {
        "pairwise": table(ballots, prefer),
        "locked": [ballots.names(pair) for pair in locked],
    }
    orders = {complete_order(ballots.standing, _pairs(way, ballots)) for way in ways}
    possible = tuple(option for option in ballots.standing if any(_unbeaten(way, option) for way in ways))
    # Nobody is elected if no paper ranks any option. A full ranking is given only if all ways agree on it.
    if not electable(ballots):
        possible = ()
    elif len(orders) == 1:
        tell_ranking(ballots, orders.pop(), figures, steps)
    return named("ranked-pairs", seats, ballots.options, decide(ballots, possible, figures, steps), ballots.version)


def _too_many(ballots: Ballots) -> Exception:
    return refuse(ballots.file, "", "holds too many equal duels to try every order", "Give a tie order.")


def _lock_level(state: _Locked, equal: Sequence[Duel], ballots: Ballots, steps: list[str]) -> set[_Locked]:
    """Return every state that locking duels of one strength, in any order, can lead to.

    If the published tie order names everybody concerned, it gives the order, and there is one state.
    """
    pairs = [(duel.winner, duel.loser) for duel in equal if state.allows((duel.winner, duel.loser))]
    # The order matters only for duels that would be part of a circle if all of them were locked.
    together = _lock_regardless(state, pairs)
    free = [pair for pair in pairs if together.allows(pair)]
    contested = [pair for pair in pairs if not together.allows(pair)]
    state = state.lock_all(free)
    order = {option: place for place, option in enumerate(ballots.tie_order)}
    if not all(winner in order and loser in order for winner, loser in contested):
        return _every_way(state, contested, ballots)

    def by_tie_order(pair: Pair) -> tuple[int, int]:
        # First the duels of the option that the lot puts first; among them, the one against the option put last.
        winner, loser = pair
        return order[winner], -order[loser]

    if contested and _BY_LOT not in steps:
        steps.append(_BY_LOT)
    return {state.lock_all(sorted(contested, key=by_tie_order))}


def _lock_regardless(state: _Locked, pairs: Sequence[Pair]) -> _Locked:
    """Lock all of `pairs`, whether they close circles or not."""
    for pair in pairs:
        state = state.lock(pair)
    return state


def _every_way(start: _Locked, contested: Sequence[Pair], ballots: Ballots) -> set[_Locked]:
    """Return every final state that locking these equally strong duels can reach, in whichever order they are taken.

    A state is final when each remaining duel would close a circle. Refuse the count if there are too many to try.
    """
    found: set[_Locked] = set()
    seen = {start}
    pending = [start]
    while pending:
        state = pending.pop()
        further = {state.lock(pair) for pair in contested if pair not in state.pairs and state.allows(pair)}
        if not further:
            found.add(state)
        pending += further - seen
        seen |= further
        if len(seen) > MOST_WAYS:
            raise _too_many(ballots)
    return found


def _say(duel: Duel, ways: set[_Locked], ballots: Ballots) -> str:
    """Say how a duel of ranked pairs went and whether it was locked.

    `ways` are the states that the possible orders of equally strong duels lead to; it may be locked in only some.
    """
    locked = sum((duel.winner, duel.loser) in way.pairs for way in ways)
    if locked == len(ways):
        verdict = _("locked")
    elif locked:
        verdict = _("as strong as others that contradict it, so both ways are followed")
    else:
        verdict = _("left out, because it contradicts stronger ones")
    names = ballots.options
    return _(
        "%(winner)s over %(loser)s, %(votes)s to %(against)s: %(verdict)s.",
        winner=names[duel.winner],
        loser=names[duel.loser],
        votes=readable(duel.votes),
        against=readable(duel.against),
        verdict=verdict,
    )


def _unbeaten(way: _Locked, option: int) -> bool:
    return not any(behind >> option & 1 for behind in way.ahead)


def _pairs(way: _Locked, ballots: Ballots) -> set[Pair]:
    """Return every pair of standing options in which the first is ahead of the second."""
    return {pair for pair in permutations(ballots.standing, 2) if way.is_ahead(*pair)}

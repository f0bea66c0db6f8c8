"""Plurality, approval and score: the highest totals win, with seats that only some options may fill.

Where the file asks for a majority, or for a tie to be repeated, the count also says what the further ballot is.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from govern.counting.ballots import Ballots, Reserved
from govern.counting.errors import Faults, refuse
from govern.counting.limits import Limits, tell_passed_over
from govern.counting.numbers import exact, readable
from govern.counting.phrases import many
from govern.counting.rankings import Weight, ranking_of
from govern.counting.result import CountResult, named, only_papers, tell_vacant, totals_by_name
from govern.counting.ties import Outcome, joined
from govern.counting.versions import FIRST
from govern.kernel.messages import gettext as _


def count_plurality(ballots: Ballots, seats: int) -> CountResult:
    """Count by plurality: each paper gives one vote, and the most votes win the seats.

    A ranked paper counts for its first choice, an approval paper for its only mark. Several are a fault.
    """
    only_papers(ballots, "plurality", "ranking/approve")
    faults = Faults(ballots.file)
    totals = _starting_totals(ballots)
    for paper, weight, position_in_file in ballots.rankings.piles():
        first = next(iter(ranking_of(paper)), ())
        _one_mark(totals, first, weight, ballots.rankings.told(position_in_file), faults)
    for marks, weight, position_in_file in ballots.approvals.piles():
        _one_mark(totals, marks, weight, ballots.approvals.told(position_in_file), faults)
    # Totals that tellers counted in the room cannot hold more marks than papers either.
    if ballots.counted and (marked := sum(ballots.counted.marks.values())) > ballots.counted.valid:
        faults.add(
            "counted", f"has {marked} marks on {ballots.counted.valid} valid ballots", "Plurality reads one each."
        )
    faults.check()
    return _seat("plurality", ballots, totals, seats, unit="votes")


def count_approval(ballots: Ballots, seats: int) -> CountResult:
    """Count a mark for every option a paper approves."""
    return _seat("approval", ballots, _marks(ballots, "approval"), seats, "marks")


def count_for_and_against(ballots: Ballots, seats: int, method: str) -> CountResult:
    """Count the ballots on the one option that stands, which is the same by every method."""
    return _seat(method, ballots, _marks(ballots, method), seats, "votes")


def _marks(ballots: Ballots, method: str) -> dict[int, Weight]:
    """Return the weight of the approval papers that mark each option, with what was counted in the room.

    `method` is named in the refusal of papers of another kind.
    """
    only_papers(ballots, method, "approve")
    totals = _starting_totals(ballots)
    for marks, weight in ballots.approvals.weights.items():
        for option in marks:
            # A mark for a withdrawn option counts for nobody.
            if option in totals:
                totals[option] += weight
    return totals


def count_score(ballots: Ballots, seats: int) -> CountResult:
    """Count by score: the highest sums of points win the seats.

    An option that a paper does not score gets 0 from it.
    """
    only_papers(ballots, "score", "scores")
    if ballots.reserved:
        raise refuse(
            ballots.file, "reserved", "is not counted by score", "Use approval or plurality for reserved seats."
        )
    totals = _starting_totals(ballots)
    for scores, weight in ballots.scores.weights.items():
        for option, score in scores:
            # Points for a withdrawn option count for nobody.
            if option in totals:
                totals[option] += score * weight
    return _seat("score", ballots, totals, seats, unit="points")


def _starting_totals(ballots: Ballots) -> dict[int, Weight]:
    """Return the totals before any ballot is read: nothing, or what was counted in the room."""
    marks = ballots.counted.marks if ballots.counted else {}
    return {option: marks.get(option, 0) for option in ballots.standing}


def _one_mark(totals: dict[int, Weight], marks: tuple[int, ...], weight: Weight, where: str, faults: Faults) -> None:
    if len(marks) > 1:
        faults.add(where, f"marks {len(marks)} options first", "Plurality reads one single option on each ballot.")
    elif marks and marks[0] in totals:
        totals[marks[0]] += weight


class _Seats:
    """Which options can sit together: each needs a seat of its own that it may fill."""

    def __init__(self, seats: int, reserved: tuple[Reserved, ...], options: Iterable[int]) -> None:
        """Divide the seats into places: one for the open seats, and one for each set of reserved seats.

        `room` is the number of seats in each place, `may` the places that each option may fill, `sitting` who is in
        each.
        """
        # Place 0 holds the seats anybody may fill; an option tries its reserved places first.
        self.room = [seats - sum(each.seats for each in reserved), *(each.seats for each in reserved)]
        self.may = {
            option: [*(n for n, each in enumerate(reserved, 1) if option in each.options), 0] for option in options
        }
        self.sitting: list[list[int]] = [[] for _ in self.room]

    def fits(self, options: Sequence[int]) -> bool:
        """Return whether all of `options` can sit beside those sitting already."""
        before = [list(place) for place in self.sitting]
        fits = all(self.sit(option) for option in options)
        self.sitting = before
        return fits

    def most(self, options: Sequence[int]) -> list[int]:
        """Return as many of `options`, the earlier first, as can sit beside those sitting already."""
        before = [list(place) for place in self.sitting]
        found = [option for option in options if self.sit(option)]
        self.sitting = before
        return found

    def sit(self, option: int) -> bool:
        """Give `option` a seat, moving others between the seats they may fill; return whether there was one."""
        return self._find(option, set())

    def _find(self, option: int, tried: set[int]) -> bool:
        """Seat `option` in a place that it may fill, moving others if need be; return whether that worked.

        A place is a set of seats, open or reserved. This is the augmenting path of bipartite matching, and `tried`
        keeps it from visiting a place twice.
        """
        for place in self.may[option]:
            if place in tried:
                continue
            tried.add(place)
            here = self.sitting[place]
            if len(here) < self.room[place]:
                here.append(option)
                return True
            # The place is full, but one of those in it may be able to move to another.
            for other in here:
                if self._find(other, tried):
                    here.remove(other)
                    here.append(option)
                    return True
        return False

    def tied_sets(self, level: Sequence[int], seated: Sequence[int]) -> list[list[int]]:
        """Find out which of the options with the same total (`level`) are really tied, where some seats are reserved.

        Split `level` into sets whose members compete with each other for seats; a set of one is certain.

        `seated` are those of `level` that sit if the earlier go first. Two options compete when one could sit in the
        other's place without a third having to leave.
        """
        sets = {option: {option} for option in level}
        for option in level:
            if option in seated:
                continue
            for other in seated:
                rest = [each for each in seated if each != other]
                if self.fits([*rest, option]) and sets[option] is not sets[other]:
                    sets[option] |= sets[other]
                    for each in sets[option]:
                        sets[each] = sets[option]
        # Options that compete share one set object, so each set is taken once by its identity.
        unique = {id(found): found for found in sets.values()}
        return sorted(sorted(found) for found in unique.values())


@dataclass(slots=True)
class _Level:
    """The options of one total: who is seated for certain, who competes openly, and what is said about it."""

    won: list[int]
    ties: list[tuple[int, ...]]
    steps: list[str]
    passed: list[int]


def _seat_level(places: _Seats, level: Sequence[int], ballots: Ballots, reached: str) -> _Level:
    """Seat the options that share one total, and settle or report a tie where not all of them fit.

    `places` are the seats, open and reserved, and get the winners. `reached` is the total in words, for the sentences.
    """
    able = [option for option in level if places.fits([option])]
    seated = places.most(able)
    found = _Level(won=[], ties=[], steps=[], passed=[])
    if len(seated) == len(able):
        found.won = _by_order(able, ballots.tie_order)
    else:
        for tied in places.tied_sets(able, seated):
            _settle(places, tied, found, ballots, reached)
    # The seats that an open tie competes for are taken too, so that no lower total can fill them.
    sitting = list(found.won)
    for open_tie in found.ties:
        sitting += places.most(open_tie)
    for option in sitting:
        places.sit(option)
    return found


def _seat_within(places: _Seats, limits: Limits, level: Sequence[int], ballots: Ballots, reached: str) -> _Level:
    """Seat the options that share one total (`level`), within the limit of seats for each organisation.

    `places` and `limits` are updated. `reached` is the total in words, for the sentences.
    """
    able = [option for option in _by_order(level, ballots.tie_order) if places.fits([option])]
    admitted, refused = limits.admit(able)
    found = _seat_level(places, sorted(admitted), ballots, reached)
    limits.take(option for place in places.sitting for option in place if option in admitted)
    # `rivals` are the colleagues with the same total who took the last seats of the option's organisation.
    for option, rivals in refused.items():
        tied = {option, *rivals}
        if rivals and not tied <= set(ballots.tie_order):
            # The tie order does not choose among them, so none is elected. Open ties that overlap become one.
            joining = [each for each in found.ties if tied.intersection(each)]
            found.ties = [each for each in found.ties if each not in joining] + [tuple(sorted(tied.union(*joining)))]
            found.won = [each for each in found.won if each not in tied]
            names = joined(ballots.names(sorted(tied)))
            found.steps.append(_("Tie between %(names)s, who cannot all sit for their organisation.", names=names))
        elif not rivals or tied.intersection(found.won):
            # Its organisation was full already, or the tie order gave the seat to a colleague.
            found.passed.append(option)
            if rivals:
                found.steps.append(
                    _(
                        "Tie between %(names)s, who cannot all sit for their organisation: it is settled by the tie "
                        "order.",
                        names=joined(ballots.names(sorted(tied))),
                    )
                )
    if found.passed:
        found.steps.append(tell_passed_over(ballots.names(found.passed)))
    return found


def _settle(places: _Seats, tied: list[int], found: _Level, ballots: Ballots, reached: str) -> None:
    """Give the seats that ``tied`` compete for by the published tie order, or note the tie as open in ``found``.

    The order decides only if it names all of them. ``reached`` is their common total in words, for the sentence.
    """
    if len(tied) == 1:
        found.won.extend(tied)
        return
    winners = places.most(_by_order(tied, ballots.tie_order))
    figures = {"names": joined(ballots.names(tied)), "reached": reached, "seats": len(winners)}
    if set(tied) <= set(ballots.tie_order):
        found.won.extend(winners)
        found.steps.append(
            _(
                "Tie between %(names)s with %(reached)s. Seats: %(seats)s. By the tie order elected: %(winners)s.",
                winners=joined(ballots.names(winners)),
                **figures,
            )
        )
    else:
        found.ties.append(tuple(tied))
        found.steps.append(
            _(
                "Tie between %(names)s with %(reached)s. Seats: %(seats)s. Neither the method nor a tie order decides.",
                **figures,
            )
        )


def _by_order(options: Sequence[int], order: tuple[int, ...]) -> list[int]:
    place = {option: number for number, option in enumerate(order)}
    return sorted(options, key=lambda option: (place.get(option, len(place)), option))


def _seat(method: str, ballots: Ballots, sums: dict[int, Weight], seats: int, unit: str) -> CountResult:
    """Fill the seats from the highest total down, within reserved seats and limits, and say what stays open.

    This is the common end of plurality, approval and score. `sums` are the totals by option, and `unit` is what the
    sentences call them. A further ballot is named where a required majority was missed or a tie is to be repeated.
    """
    totals = {option: Fraction(total) for option, total in sums.items()}
    _check_reserved(ballots, seats)
    if ballots.repeat_tie:
        # The by-law puts a tie to the vote once more before the lot, so the tie order must not settle it now.
        ballots = replace(ballots, tie_order=())
    places = _Seats(seats, ballots.reserved, totals)
    limits = Limits(ballots.limits)
    base = _majority_base(ballots)
    passed_over: list[int] = []
    winners: list[int] = []
    ties: list[tuple[int, ...]] = []
    steps: list[str] = [_("Ballots: %(papers)s. Seats: %(seats)s.", papers=readable(ballots.total()), seats=seats)]
    figures = {"totals": totals_by_name(ballots.options, totals)} | _tell_ballots(ballots, totals, steps)
    for total in sorted(set(totals.values()), reverse=True):
        reached = many(total, unit)
        level = [option for option, each in totals.items() if each == total]
        # Nobody is elected without a vote; only the first version of the count filled seats that way.
        if total == 0 and ballots.version != FIRST:
            steps.append(_("%(names)s: %(reached)s. Not elected.", names=joined(ballots.names(level)), reached=reached))
            break
        # The election asks for more than half of `base` ballots.
        if base and 2 * total <= base:
            steps.append(_("%(names)s: %(reached)s. Not elected.", names=joined(ballots.names(level)), reached=reached))
            continue
        found = _seat_within(places, limits, level, ballots, reached)
        passed_over += found.passed
        steps += [_describe_level(ballots, level, found.won, reached), *found.steps]
        winners += found.won
        ties += found.ties
    if passed_over:
        figures["passed_over"] = ballots.names(passed_over)
    tied = {option for each in ties for option in each}
    others = {option: totals[option] for option in sorted(totals.keys() - tied - set(winners))}
    run_off = []
    if ballots.majority and not ballots.for_and_against:
        run_off = _list_run_off(places, limits, others)
    if run_off or (tied and ballots.repeat_tie):
        left = seats - len(winners)
        names = ballots.names(sorted(tied.union(run_off)))
        figures["further"] = {"for": "majority" if run_off else "tie", "seats": left, "options": names}
        steps.append(_("A further ballot follows: %(names)s. Seats: %(seats)s.", names=joined(names), seats=left))
    else:
        tell_vacant(seats - sum(len(place) for place in places.sitting), steps)
    outcome = Outcome(tuple(winners), tuple(ties), tuple(steps), figures)
    return named(method, seats, ballots.options, outcome, ballots.version)


def _majority_base(ballots: Ballots) -> Fraction:
    """Return the ballots of which an option needs more than half, 0 where the highest totals win without that."""
    if ballots.majority == "all":
        return ballots.total()
    if ballots.majority or ballots.for_and_against:
        return ballots.total() - ballots.blank()
    return Fraction(0)


def _tell_ballots(ballots: Ballots, totals: dict[int, Fraction], steps: list[str]) -> dict[str, object]:
    """Say what the totals are measured against and who added them up; return the same as figures."""
    figures: dict[str, object] = {}
    valid = ballots.total() - ballots.blank()
    counted = ballots.counted
    if counted or ballots.majority or ballots.for_and_against:
        invalid = counted.invalid if counted else 0
        figures["ballots"] = {"valid": exact(valid), "blank": exact(ballots.blank()), "invalid": str(invalid)}
    if counted and counted.invalid:
        # The first step names only the ballots that take part in the count, which is fewer than were in the box.
        cast = readable(ballots.total() + counted.invalid)
        steps.append(_("Left out as invalid: %(invalid)s. Cast in all: %(cast)s.", invalid=counted.invalid, cast=cast))
    if counted and counted.tellers:
        figures["tellers"] = list(counted.tellers)
        steps.append(_("Counted on paper by %(names)s.", names=joined(counted.tellers)))
    if ballots.for_and_against:
        against = valid - sum(totals.values())
        figures["against"] = exact(against)
        steps.append(_("Against: %(votes)s.", votes=readable(against)))
    if base := _majority_base(ballots):
        figures["half_of"] = exact(base)
        steps.append(_("Needed: more than half of %(base)s.", base=readable(base)))
    return figures


def _list_run_off(places: _Seats, limits: Limits, totals: dict[int, Fraction]) -> list[int]:
    """Return who would be in a run-off: two for each open seat, and whoever has as much as one of them.

    `totals` are the votes of the options not elected so far. Only those count for whom a seat is left in `places`, and
    whose organisation is within its `limits`.
    """
    able = [option for option in totals if limits.has_room(option) and places.fits([option])]
    able.sort(key=lambda option: -totals[option])
    admitted, _refused = limits.admit(able)
    first = places.most(admitted)
    second = places.most([option for option in able if option not in first])
    reached = {totals[option] for option in (*first, *second)}
    return [option for option in able if totals[option] in reached]


def _describe_level(ballots: Ballots, level: Sequence[int], won: Sequence[int], reached: str) -> str:
    """Say what the options with one total (`level`) `reached`, and which of them `won` a seat."""
    figures = {"names": joined(ballots.names(level)), "reached": reached, "won": joined(ballots.names(won))}
    if not won:
        return _("%(names)s: %(reached)s.", **figures)
    if len(won) == len(level):
        return _("%(names)s: %(reached)s. Elected.", **figures)
    return _("%(names)s: %(reached)s. Elected: %(won)s.", **figures)


def _check_reserved(ballots: Ballots, seats: int) -> None:
    reserved = sum(each.seats for each in ballots.reserved)
    if reserved > seats:
        wrong = f"asks for {reserved} seats, but there are {seats}"
        raise refuse(ballots.file, "reserved", wrong, "Reserve at most as many seats as there are.")

"""The command `govern count` without its wiring: a file, a method and options in; exit status and texts out."""

import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Protocol

from govern.counting.ballots import Ballots, budget_of, parse_ballots
from govern.counting.blt import read_blt
from govern.counting.collecting import collector_paused
from govern.counting.condorcet import count_schulze
from govern.counting.document import MISREAD, read_bytes
from govern.counting.electors import parse_groups
from govern.counting.errors import CountingError, Faults, refuse
from govern.counting.irv import count_irv
from govern.counting.limits import count_within_limits
from govern.counting.motion import count_motion_groups
from govern.counting.motion_results import MotionResult
from govern.counting.numbers import shorten
from govern.counting.pb import Budget, read_pb
from govern.counting.pieces import read_json
from govern.counting.ranked_pairs import count_ranked_pairs
from govern.counting.result import CountResult, only_papers
from govern.counting.shares import Utility, count_equal_shares
from govern.counting.single import count_approval, count_for_and_against, count_plurality, count_score
from govern.counting.stv_meek import count_stv_meek
from govern.counting.stv_scottish import count_stv_scottish
from govern.counting.ties import joined
from govern.counting.versions import NOW

DONE = 0
REFUSED = 1
WRONG_USAGE = 2


class Result(Protocol):
    """What every count yields."""

    @property
    def steps(self) -> tuple[str, ...]:
        """The arithmetic in sentences."""

    def to_dict(self) -> dict[str, object]:
        """Return the public result object."""


@dataclass(frozen=True, slots=True)
class Options:
    """The command's options as given; None where one was not."""

    seats: int | None = None
    tie_order: list[str] | None = None
    strength: str = "winning"
    utility: str = "cost"
    completion: str = "none"


COUNTERS: dict[str, Callable[[Ballots, int], CountResult]] = {
    "plurality": count_plurality,
    "approval": count_approval,
    "score": count_score,
    "irv": count_irv,
    "stv-scottish": count_stv_scottish,
    "stv-meek": count_stv_meek,
}
PAIRED = {"schulze": count_schulze, "ranked-pairs": count_ranked_pairs}
DEFAULTS = Options()
# Score says so itself, beside what else is wrong with its papers.
KNOWS_RESERVED = ("plurality", "approval", "score")
MARKING = ("plurality", "approval")
METHODS = ("motion", *COUNTERS, *PAIRED, "equal-shares")
CHOICES = {"strength": ("winning", "margin"), "utility": ("cost", "count"), "completion": ("none", "add1")}


def run(  # noqa: PLR0913 - the options of the public command, one to one
    file: str,
    method: str,
    *,
    seats: int | None = None,
    tie_order: list[str] | None = None,
    strength: str = "winning",
    utility: str = "cost",
    completion: str = "none",
    as_json: bool = False,
) -> tuple[int, str, str]:
    """Count `file` by `method`; return exit status (0 done, 1 refused, 2 wrong usage), standard output and error texts.

    Every fault of the input is one line of the error text; nothing is then on standard output.
    """
    options = Options(seats, tie_order, strength, utility, completion)
    wrong = _wrong_usage(method, options)
    if wrong:
        return WRONG_USAGE, "", f"{wrong}\n"
    try:
        result = count_file(file, method, options)
    except CountingError as error:
        return REFUSED, "", f"{error}\n"
    if as_json:
        return DONE, f"{json.dumps(result.to_dict())}\n", ""
    return DONE, f"{_as_text(result)}\n", ""


@collector_paused()
def count_file(file: str, method: str, options: Options) -> Result:
    """Read one file and count it by `method`; raise `CountingError` with every fault.

    The file's ending gives its format: Govern's own .json, .pb for a participatory budget, or .blt for rankings.
    """
    if method == "motion":
        return _count_motion(file)
    if file.lower().endswith(".json"):
        ballots = parse_ballots(read_json(file, "ballots"), file)
    else:
        # Read first, so that a missing file is reported as missing and not as one of the wrong kind.
        data = read_bytes(file)
        _expect(file, method, (".pb", ".json") if method == "equal-shares" else (".json", ".blt"))
        if method == "equal-shares":
            budget = read_pb(data, file)
            return _shares(budget, _tie_order(options.tie_order or [], budget.projects, file), options)
        ballots = read_blt(data, file)
    # What the command line gives goes before what the file says.
    if options.tie_order is not None:
        ballots.tie_order = _tie_order(options.tie_order, ballots.options, file)
    return count_ballots(ballots, method, options.seats or ballots.seats or 1, options)


def _count_motion(file: str) -> MotionResult:
    """Read a motion's rule and electors from a JSON file and count it; raise `CountingError` with every fault."""
    if not file.lower().endswith(".json"):
        # This only refuses. A missing file is to be reported as missing, and not as one of the wrong kind.
        read_bytes(file)
        _expect(file, "motion", (".json",))
    # The list of electors can be huge, so it is read from the file piece by piece.
    rule, groups = parse_groups(read_json(file, "electors"), file)
    try:
        return count_motion_groups(rule, groups)
    except CountingError as error:
        # The count does not know the file, so its name is added to each fault here.
        raise CountingError([replace(fault, file=file) for fault in error.faults]) from error


def count_ballots(ballots: Ballots, method: str, seats: int, options: Options = DEFAULTS) -> CountResult:
    """Count ballots already read, by any method but `motion`; raise `CountingError` with every fault."""
    # A yes or no to a single option is counted the same way by every method.
    if ballots.for_and_against and method != "equal-shares":
        return count_for_and_against(ballots, seats, method)
    _check_conditions(ballots, method)
    if method == "equal-shares":
        only_papers(ballots, method, "approve")
        return _shares(budget_of(ballots), ballots.tie_order, options, ballots.version)
    if ballots.reserved and method not in KNOWS_RESERVED:
        wrong = f"is not counted by {method}"
        raise refuse(ballots.file, "reserved", wrong, "Use approval or plurality for reserved seats.")

    def count(standing: Ballots) -> CountResult:
        if method in PAIRED:
            return PAIRED[method](standing, seats, "margin" if options.strength == "margin" else "winning")
        return COUNTERS[method](standing, seats)

    if method in KNOWS_RESERVED:
        # These methods apply the limits of seats themselves, while they fill the seats.
        # `without` strikes the options that the file has withdrawn from the rankings; there are no further ones.
        return count(ballots.without(()))
    # The others know no limit of seats for one organisation, and are repeated without whoever exceeds it.
    return count_within_limits(ballots, count)


def _check_conditions(ballots: Ballots, method: str) -> None:
    """Refuse conditions in the file that `method` cannot apply, rather than count as if they were not there."""
    unsupported: dict[str, object] = {}
    if method not in MARKING:
        unsupported |= {"majority": ballots.majority, "repeat_tie": ballots.repeat_tie, "counted": ballots.counted}
    if method == "equal-shares":
        unsupported |= {
            "for_and_against": ballots.for_and_against,
            "limits": ballots.limits,
            "withdrawn": ballots.withdrawn,
        }
    faults = Faults(ballots.file)
    for key, value in unsupported.items():
        if value:
            faults.add(key, f"is not counted by {method}", "Use approval or plurality.")
    faults.check()


def _shares(budget: Budget, order: tuple[int, ...], options: Options, version: int = NOW) -> CountResult:
    utility: Utility = "count" if options.utility == "count" else "cost"
    return count_equal_shares(budget, order, utility, "add1" if options.completion == "add1" else "none", version)


def _wrong_usage(method: str, options: Options) -> str:
    """Return what is wrong with the method and options given on the command line, or "" if nothing is."""
    if method not in METHODS:
        return f"There is no method {shorten(method)}. Use one of {', '.join(METHODS)}."
    if options.seats is not None and options.seats < 1:
        return f"--seats is {options.seats}. Give a number from 1 on."
    for name, choices in CHOICES.items():
        if getattr(options, name) not in choices:
            return f"--{name} is {shorten(getattr(options, name))}. Use one of {', '.join(choices)}."
    if method == "motion" and (options.seats is not None or options.tie_order is not None):
        return "A motion has no --seats and no --tie-order; its rule says what a tie means."
    if method == "equal-shares" and options.seats is not None:
        return "Equal shares has no --seats; the budget says how much is selected."
    return ""


def _expect(file: str, method: str, endings: tuple[str, ...]) -> None:
    if not file.lower().endswith(endings):
        raise refuse(file, "", f"is not a file that {method} counts", f"Use {' or '.join(endings)}.")


def _tie_order(given: list[str], options: tuple[str, ...], file: str) -> tuple[int, ...]:
    """Return the options named by ``--tie-order A,B,C``; a name may itself hold commas.

    `given` is that argument split at every comma. Raise `CountingError` for unknown or repeated names.
    """
    faults = Faults(file)
    numbers = {name: number for number, name in enumerate(options)}
    found: dict[int, None] = {}
    parts = list(given)
    while parts:
        name, used = _longest_name(parts, numbers)
        del parts[:used]
        if name not in numbers:
            faults.add("--tie-order", f"{shorten(name)} is not an option", "Name the options as in the file.")
        elif numbers[name] in found:
            faults.add("--tie-order", f"{shorten(name)} stands there twice", "Name each option once.")
        else:
            found[numbers[name]] = None
    faults.check()
    return tuple(found)


def _longest_name(parts: list[str], numbers: dict[str, int]) -> tuple[str, int]:
    """Return the option named at the start of a list that was split at commas, and how many parts its name takes.

    A name may itself hold commas, so the longest match wins. Without any, return the first part for the error message.
    """
    for used in range(len(parts), 0, -1):
        name = ",".join(parts[:used]).strip()
        if name in numbers:
            return name, used
    return parts[0].strip(), 1


def _as_text(result: Result) -> str:
    """Return a result as the command prints it: the steps of the count, then winners and open ties."""
    lines = [str(step) for step in result.steps]
    if isinstance(result, CountResult):
        lines.append(f"Winners: {joined(result.winners) or 'none'}.")
        lines += [f"Open tie: {joined(tied)}." for tied in result.ties]
    # Names from wrongly encoded files may hold control characters, which must not reach the terminal.
    return "\n".join(lines).translate(dict.fromkeys(map(ord, MISREAD), "\ufffd"))

"""A budget at a glance: its largest lines, and its largest changes from the year before. Pure."""

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from govern.budgets.rules.groups import split_title
from govern.budgets.rules.limits import Costed, total
from govern.budgets.rules.revisions import match_lines

LARGEST = 4
"""So many fit the first screen of a phone, with the rest of the budget and the changes."""
CHANGES = 3


class Compared(NamedTuple):
    """A line or a group in minor units, beside the year before. A new one had 0 ``before``, a dropped one has 0 now."""

    title: str
    minor: int
    before: int

    @property
    def change(self) -> int:
        return self.minor - self.before


class Unpaired(NamedTuple):
    """A line that a sheet has renamed is in both lists, and nothing stored says which of them are one."""

    new: list[Compared]
    dropped: list[Compared]


def compare_lines(lines: Sequence[Costed], earlier: Sequence[Costed]) -> list[Compared]:
    """Return each line beside the one that it continues, and then the earlier lines that none continues."""
    continued = match_lines(lines, earlier)
    compared = []
    for line in lines:
        before = total(continued[line.code]) if line.code in continued else 0
        compared.append(Compared(line.title, total(line), before))
    kept_codes = {line.code for line in continued.values()}
    return compared + [Compared(line.title, 0, total(line)) for line in earlier if line.code not in kept_codes]


def list_largest(lines: Sequence[Compared]) -> list[Compared]:
    """Return the largest lines or, of a budget in groups, groups. A last row without a title holds all the rest."""
    rows = _sum_groups(lines) or lines
    by_size = sorted((row for row in rows if row.minor > 0), key=lambda row: -row.minor)
    # One more is named rather than called "other".
    shown = by_size if len(by_size) == LARGEST + 1 else by_size[:LARGEST]
    rest = Compared(
        title="",
        minor=sum(line.minor for line in lines) - sum(row.minor for row in shown),
        before=sum(line.before for line in lines) - sum(row.before for row in shown),
    )
    if find_unpaired(lines):
        # It would hold the old amounts of renamed lines, and look like a cut.
        rest = rest._replace(before=0)
    return [*shown, rest] if rest.minor or rest.before else shown


def _sum_groups(lines: Sequence[Compared]) -> list[Compared]:
    """Return the sums of the groups, or nothing unless there are several and they hold most of the money."""
    now = Counter[str]()
    before = Counter[str]()
    for line in lines:
        group = split_title(line.title).group
        now[group] += line.minor
        before[group] += line.before
    named = [group for group, minor in now.items() if group and minor]
    if len(named) <= 1 or now[""] > sum(now[group] for group in named):
        return []
    return [Compared(group, now[group], before[group]) for group in named]


def list_changes(lines: Sequence[Compared]) -> list[Compared]:
    """Return the lines that rise or fall most. New and dropped ones count, unless they may be renamed ones."""
    changed = [line for line in lines if line.change]
    if find_unpaired(lines):
        changed = [line for line in changed if line.minor and line.before]
    return sorted(changed, key=lambda line: -abs(line.change))[:CHANGES]


def find_unpaired(lines: Sequence[Compared]) -> Unpaired | None:
    """Return the new and the dropped lines, largest first, if there are both."""
    by_size = sorted(lines, key=lambda line: -abs(line.change))
    new = [line for line in by_size if line.minor and not line.before]
    dropped = [line for line in by_size if line.before and not line.minor]
    return Unpaired(new, dropped) if new and dropped else None

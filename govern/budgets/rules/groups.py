"""The groups of a budget's lines. Pure.

A line carries its group at the head of its title. So the group is voted on and fingerprinted with the line, and stands
beside it wherever the line is named: in a review, an order or a statement.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from govern.budgets.rules.limits import Costed, total

BETWEEN = " \N{SINGLE RIGHT-POINTING ANGLE QUOTATION MARK} "


class Title(NamedTuple):
    """A line's title in its two parts. ``group`` is "" for a line that has none."""

    group: str
    name: str


def split_title(title: str) -> Title:
    group, between, name = title.partition(BETWEEN)
    return Title(group, name) if between else Title("", title)


def join_title(*parts: str) -> str:
    return BETWEEN.join(part for part in parts if part)


@dataclass(frozen=True, slots=True)
class LineGroup[Line: Costed]:
    """The lines of one group. ``name`` is "" for those that have none."""

    name: str
    lines: list[Line]

    @property
    def minor(self) -> int:
        return sum(total(line) for line in self.lines)

    @property
    def own_minor(self) -> int:
        return sum(line.own_minor for line in self.lines)

    def share_of(self, payer_id: int) -> int:
        return sum(line.shares.get(payer_id, 0) for line in self.lines)


def group_lines[Line: Costed](lines: Iterable[Line]) -> list[LineGroup[Line]]:
    """Return the groups in the order of their first lines, and last the lines that have none."""
    groups: dict[str, LineGroup[Line]] = {}
    for line in lines:
        name = split_title(line.title).group
        groups.setdefault(name, LineGroup(name, [])).lines.append(line)
    return sorted(groups.values(), key=lambda group: not group.name)

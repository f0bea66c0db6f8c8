"""What a preview says about single rows, gathered by cause."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from govern.kernel.messages import Message


class Remark(NamedTuple):
    """``column`` is a key, or "" for the whole row. ``name`` says whose row it is, where the file tells."""

    row: int
    column: str
    why: str
    name: str = ""


@dataclass(slots=True)
class Cause:
    """The remarks on one column that differ at most in the values they quote, by their words."""

    column: str
    by_text: dict[str, list[Remark]] = field(default_factory=dict)

    @property
    def count(self) -> int:
        return sum(map(len, self.by_text.values()))


def group_by_cause(remarks: Iterable[Remark]) -> list[Cause]:
    """Return the causes, the rarest first: one odd row is easily missed below a remark on every row."""
    causes: dict[tuple[str, str], Cause] = {}
    for remark in sorted(remarks, key=lambda remark: remark.row):
        pattern = remark.why.one if isinstance(remark.why, Message) else remark.why
        cause = causes.setdefault((remark.column, pattern), Cause(remark.column))
        cause.by_text.setdefault(remark.why, []).append(remark)
    return sorted(causes.values(), key=lambda cause: cause.count)

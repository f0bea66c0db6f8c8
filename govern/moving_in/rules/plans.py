"""What an import would do with each row of a table."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from govern.kernel.errors import GovernError
from govern.kernel.messages import gettext as _
from govern.moving_in.rules.rows import Fault, Row
from govern.tables.headings import key_of

KNOWN = _("Already in Govern")
REPEATED = _("This row duplicates an earlier one. Delete one of the two rows.")


class CellError(GovernError):
    """A row cannot be imported because of what one of its columns holds."""

    def __init__(self, column: str, why: str) -> None:
        super().__init__(why)
        self.column = column


@contextmanager
def in_column(column: str) -> Iterator[None]:
    """Put a refusal inside the block down to this column."""
    try:
        yield
    except GovernError as error:
        raise CellError(column, str(error)) from error


@dataclass(frozen=True, slots=True)
class Line:
    """A row as the preview shows it."""

    number: int
    values: Mapping[str, Any]
    remark: str


class Answer(NamedTuple):
    """One way to read a row, in words and as the cells that would say so."""

    words: str
    cells: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Proposal:
    """A reading of a row that the preview shows, and lets a person change. ``chosen`` is a key of ``answers``."""

    row: int
    label: str
    answers: Mapping[str, Answer]
    chosen: str

    @property
    def field_name(self) -> str:
        return f"row-{self.row}"


@dataclass(slots=True)
class Plan[Item]:
    """``items`` are what gets stored. ``notes`` stand above the button, such as who will be able to read the rows."""

    items: list[Item] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    skipped: dict[str, list[int]] = field(default_factory=dict)
    faults: list[Fault] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    proposals: list[Proposal] = field(default_factory=list)

    def add(self, row: Row, item: Item, remark: str = "", **shown: Any) -> None:
        """Plan to store a row. ``shown`` has, by column, what a cell was understood as, such as a member's name."""
        self.items.append(item)
        self.lines.append(Line(row.number, {**row.values, **shown}, remark))

    def skip(self, row: Row, why: str = KNOWN) -> None:
        """Leave out a row that has no fault."""
        self.skipped.setdefault(why, []).append(row.number)

    @contextmanager
    def checking(self, row: Row) -> Iterator[None]:
        """Note a ``CellError`` inside the block as the fault of this row, and go on."""
        try:
            yield
        except CellError as error:
            self.faults.append(Fault(row.number, error.column, str(error)))


def member_id_in(row: Row, members: Mapping[str, int]) -> int:
    """Return the member that the column "member" names. ``members`` comes from ``index_by_code_and_name``."""
    member_id = members.get(key_of(row["member"]))
    if member_id is None:
        why = _(
            "Govern cannot tell which member '%(name)s' refers to: there is either no match or more than one. "
            "Use the member's code from the register.",
            name=row["member"],
        )
        raise CellError("member", why)
    return member_id

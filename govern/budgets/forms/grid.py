"""The grid in which budget lines are typed: a row for each line, a column for each payer, all as it was typed."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import count
from typing import Any

from flask_babel import gettext as _

from govern.budgets.rules.columns import OWN, is_dash
from govern.budgets.rules.limits import kind_of, name_of_kind
from govern.budgets.rules.sheets import SheetLine
from govern.kernel.currency import grouped
from govern.kernel.errors import InputError
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.tables.headings import key_of
from govern.voting.votes.forms import LONGEST_TITLE
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.web.amounts import read_amounts

WORDS = ("code", "title", "cost")
SPARE_ROWS = 3
_CODE = re.compile(r"\w[\w.-]{0,19}")
"""Of a sheet's codes those are kept that fit into an address."""
Row = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Grid:
    """``payers``: column -> name, the own share first; ``lines``: what was understood; ``faults`` by row and column."""

    payers: Mapping[str, str]
    kinds: Sequence[str]
    rows: Sequence[Row]
    lines: Sequence[SubjectDraft] = ()
    faults: Mapping[tuple[int, str], str] = field(default_factory=dict)
    sums: Mapping[str, int] = field(default_factory=dict)

    def check(self) -> Sequence[SubjectDraft]:
        """The lines; InputError with the place of everything that is wrong."""
        if self.faults:
            raise InputError(
                [_("Row %(row)s: %(fault)s", row=at, fault=said) for (at, _key), said in self.faults.items()]
            )
        return self.lines

    @property
    def height(self) -> int:
        """Rows to show: some are left empty."""
        return max((at for at, row in enumerate(self.rows, 1) if any(row.values())), default=0) + SPARE_ROWS

    @property
    def unsorted(self) -> list[SubjectDraft]:
        """The lines whose kind of cost is not in the list."""
        return [line for line in self.lines if line.cost and kind_of(line.cost, self.kinds) not in self.kinds]

    def choices(self, cost: str) -> list[tuple[str, str]]:
        """The list of kinds for a row; the row keeps its own spelling, also of a kind that is not in it."""
        own = kind_of(cost, self.kinds)
        found = [("", "\N{EN DASH}"), *((cost if kind == own else kind, name_of_kind(kind)) for kind in self.kinds)]
        return found if not cost or own in self.kinds else [*found, (cost, f"{cost} (?)")]


def column_of(payer_id: int) -> str:
    return f"share-{payer_id}"


def payers_of(payers: Sequence[Department], lines: Iterable[Any] = ()) -> dict[str, str]:
    """The columns of amounts; a payer that has ended has one only where it shares one of ``lines``."""
    sharing = {key for line in lines for key in line.shares}
    found = {column_of(each.id): each.name for each in payers if each.ended_on is None or each.id in sharing}
    return {OWN: _("Own share") if found else _("Amount")} | found


def typed_rows(form: Any, payers: Mapping[str, str]) -> list[Row]:
    """The rows of the page, empty ones too: their numbers stay. A payer that is newer than the page has nothing."""
    columns = {name: form.getlist(name) for name in (*WORDS, *payers)}
    return [
        {name: cells[at].strip() if at < len(cells) else "" for name, cells in columns.items()}
        for at in range(len(columns["title"]))
    ]


def written_rows(lines: Iterable[Any], currency: str) -> list[Row]:
    """Lines as the grid shows them."""
    return [
        {"code": line.code, "title": line.title, "cost": line.cost}
        | {OWN: grouped(line.own_minor, currency) if line.own_minor or not line.shares else ""}
        | {column_of(key): grouped(minor, currency) for key, minor in line.shares.items()}
        for line in lines
    ]


def sheet_rows(lines: Sequence[SheetLine], known: Sequence[Any], kinds: Sequence[str], currency: str) -> list[Row]:
    """The lines of a sheet. One without a code of its own takes that of the ``known`` line with its title."""
    by_title, codes = {key_of(line.title): line.code for line in known}, Counter(line.code for line in lines)
    taken, rows = set(codes), list[Row]()
    for line in lines:
        code = line.code
        if codes[code] > 1 or not _CODE.fullmatch(code):
            code = by_title.get(key_of(line.title), "")
            code = "" if code in taken else code
            taken.add(code)
        amounts = {column: grouped(minor, currency) for column, minor in line.shares.items()}
        rows.append({"code": code, "title": line.title, "cost": kind_of(line.cost.replace(";", ","), kinds)} | amounts)
    return rows


def read_grid(
    rows: Sequence[Row], payers: Mapping[str, str], kinds: Sequence[str], taken: Collection[str], decimal: str = ""
) -> Grid:
    """What the rows say, with all sums. A new line gets the first code that neither they nor ``taken`` have."""
    currency = get_cluster().currency
    cells = {(at, key): row.get(key, "") for at, row in enumerate(rows, 1) for key in payers}
    amounts, faults = read_amounts(
        {at: "0" if is_dash(cell) else cell for at, cell in cells.items()}, currency, decimal
    )
    faults = {place: f"{payers[place[1]]}: {said}" for place, said in faults.items()}
    used = {*taken, *(row.get("code", "") for row in rows)}
    free = (code for number in count(1) if (code := f"L{number}") not in used)
    lines, sums = [], Counter[str]()
    for at, row in enumerate(rows, 1):
        paid = {key: amounts.get((at, key), 0) for key in payers}
        sums.update({f"total-{key}": minor for key, minor in paid.items()} | {f"sum-{at}": sum(paid.values())})
        code, title, cost = (" ".join(row.get(name, "").split()) for name in WORDS)
        has_amount = any(cells[at, key] for key in payers)
        if not title and not has_amount:
            continue
        if not 0 < len(title) <= LONGEST_TITLE:
            faults[at, "title"] = _("Give a title of at most %(most)s characters.", most=LONGEST_TITLE)
        elif not has_amount:
            faults[at, OWN] = _("Say who pays how much.")
        shares = {int(key.removeprefix("share-")): minor for key, minor in paid.items() if key != OWN and minor}
        lines.append(SubjectDraft(BUDGET_LINE, code or next(free), title, paid[OWN], shares, cost))
    sums["total"] = sum(sums[f"total-{key}"] for key in payers)
    return Grid(payers, kinds, rows, lines, faults, sums)

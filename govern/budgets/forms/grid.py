"""The grid in which lines are typed: a row for each line, a column for each payer."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Any

from flask_babel import gettext as _

from govern.budgets.forms.lowered import follow_cell, write_cell
from govern.budgets.rules import marks
from govern.budgets.rules.columns import OWN, is_dash
from govern.budgets.rules.groups import LineGroup, group_lines, join_title, split_title
from govern.budgets.rules.limits import Costed, kind_of, name_of_kind, total
from govern.budgets.rules.lowered import Lowered, deductions_of, join_parts
from govern.budgets.rules.marks import Question, ask
from govern.budgets.rules.revisions import recognise
from govern.budgets.rules.sheets import Reading, SheetLine
from govern.budgets.rules.spending import part_of
from govern.kernel.errors import InputError
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.forms.motions import LONGEST_TITLE
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web import formats
from govern.web.amounts import read_amounts

WORDS = ("code", "group", "title", "cost")
BEGAN = "began"
"""The hidden cell with a row's own share and its total before anything was typed, in minor units."""
LOWERED = "lowered"
"""The hidden cell with the negative rows that have lowered a line."""
TOTALS = "totals"
KEEP = "keep"
CHANGE = "change"
"""The question about lines whose shares were changed while their own share was not, and its answers."""
SPARE_ROWS = 3
_CODE = re.compile(r"\w[\w.-]{0,19}")
"""Of a sheet's codes those are kept that fit into an address."""
Row = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Grid:
    """``payers``: column -> name, the own share first; ``lines``: what was understood; ``faults`` by row and column.

    ``lowered``: the negative rows in the lines. ``retyped``: the names of those over which another amount was typed.
    """

    payers: Mapping[str, str]
    kinds: Sequence[str]
    rows: Sequence[Row]
    lines: Sequence[SubjectDraft] = ()
    faults: Mapping[tuple[int, str], str] = field(default_factory=dict)
    sums: Mapping[str, int] = field(default_factory=dict)
    question: Question | None = None
    lowered: Sequence[Lowered] = ()
    retyped: Sequence[str] = ()

    def check(self) -> Sequence[SubjectDraft]:
        """Return the lines, or raise InputError with the row of everything that is wrong."""
        if self.faults:
            raise InputError(
                [_("Row %(row)s: %(fault)s", row=number, fault=fault) for (number, _key), fault in self.faults.items()]
            )
        if self.question and not self.question.answer:
            raise InputError(self.question.text)
        return self.lines

    @property
    def height(self) -> int:
        """Return how many rows to show, with some empty ones at the end."""
        filled = [number for number, row in enumerate(self.rows, 1) if any(row.values())]
        return max(filled, default=0) + SPARE_ROWS

    @property
    def groups(self) -> list[LineGroup[SubjectDraft]]:
        """Return the named groups of the lines."""
        return [group for group in group_lines(self.lines) if group.name]

    @property
    def unsorted(self) -> list[SubjectDraft]:
        """Return the lines whose kind of cost is not in the list."""
        return [line for line in self.lines if line.cost and kind_of(line.cost, self.kinds) not in self.kinds]

    def choices(self, cost: str) -> list[tuple[str, str]]:
        """Return (value, label) of the kinds of cost for a row that has ``cost``."""
        own_kind = kind_of(cost, self.kinds)
        choices = [("", "\N{EN DASH}")]
        for kind in self.kinds:
            # The row keeps its own spelling. Otherwise saving would count an untouched line as changed.
            value = cost if kind == own_kind else kind
            choices.append((value, name_of_kind(kind)))
        if cost and own_kind not in self.kinds:
            choices.append((cost, f"{cost} (?)"))
        return choices


def column_of(payer_id: int) -> str:
    return f"share-{payer_id}"


def payers_of(payers: Sequence[Department], lines: Iterable[Any] = ()) -> dict[str, str]:
    """Return the heading of each column of amounts. A payer that has ended has one only if it shares a line."""
    sharing: set[int] = set()
    for line in lines:
        sharing.update(line.shares)
    columns = {column_of(payer.id): payer.name for payer in payers if payer.ended_on is None or payer.id in sharing}
    if not columns:
        return {OWN: _("Amount")}
    return {OWN: _("Cluster's contribution")} | columns


def typed_rows(form: Any, payers: Mapping[str, str]) -> list[Row]:
    """Return the rows that the page sent, the empty ones too, so that their numbers stay."""
    columns = {name: form.getlist(name) for name in (*WORDS, BEGAN, LOWERED, *payers)}
    rows: list[Row] = []
    for place in range(len(columns["title"])):
        row = {}
        for name, cells in columns.items():
            # A payer that was added after the page was drawn has no cells.
            row[name] = cells[place].strip() if place < len(cells) else ""
        rows.append(row)
    return rows


def written_rows(lines: Iterable[Any], currency: str, lowered: Sequence[Lowered] = ()) -> list[Row]:
    """Return stored lines as rows of the grid."""
    rows: list[Row] = []
    for line in lines:
        group, title = split_title(line.title)
        row = {"code": line.code, "group": group, "title": title, "cost": line.cost, OWN: ""}
        row[BEGAN] = f"{line.own_minor} {total(line)}"
        row[LOWERED] = write_cell(total(line), deductions_of(lowered, marks.COST, line.code))
        # A row without any amount is refused, so a line that gets nothing shows a 0.
        if line.own_minor or not line.shares:
            row[OWN] = formats.current().amount(line.own_minor, currency)
        for payer_id, minor in line.shares.items():
            row[column_of(payer_id)] = formats.current().amount(minor, currency)
        rows.append(row)
    return rows


def sheet_rows(lines: Sequence[SheetLine], known: Sequence[Any], kinds: Sequence[str], currency: str) -> list[Row]:
    """Return the lines of a sheet as rows of the grid."""
    continued = recognise(lines, known)
    uses_of_code = Counter(line.code for line in lines)
    taken = set(uses_of_code)
    rows: list[Row] = []
    for line in lines:
        group, title = split_title(line.title)
        earlier = continued.get(line.row)
        code = line.code
        if uses_of_code[code] > 1 or not _CODE.fullmatch(code):
            # A line without a usable code continues the known line of its title, with its orders and costs.
            code = earlier.code if earlier else ""
            if code in taken:
                code = ""
            taken.add(code)
        amounts = {column: formats.current().amount(minor, currency) for column, minor in line.shares.items()}
        words = {"code": code, "group": shortened(group), "title": shortened(title)}
        cost = kind_of(line.cost.replace(";", ","), kinds)
        if earlier and not cost:
            cost = earlier.cost
        began = f"{line.shares.get(OWN, 0)} {sum(line.shares.values())}"
        lowered = write_cell(sum(line.shares.values()), join_parts(part for _role, part in line.deductions))
        rows.append(words | {"cost": cost, BEGAN: began, LOWERED: lowered} | amounts)
    return rows


def keep_shares(
    reading: Reading, stored: Sequence[Costed], typed: Sequence[Costed], last_year: Sequence[Costed] = ()
) -> list[SheetLine]:
    """Return the lines of a sheet with the shares that they have had of payers for which it has no column."""
    roles = {column.role for column in reading.columns}
    if OWN in roles:
        # The sheet says who pays all of each line.
        return list(reading.lines)
    # A saved draft may be of other lines altogether. Last year's codes say nothing beside its own.
    uncoded = [replace(line, code="") for line in reading.lines]
    as_stored = recognise(uncoded, last_year) | recognise(reading.lines, stored)
    as_typed = recognise(reading.lines, typed)
    lines = []
    for line in reading.lines:
        earlier = as_typed.get(line.row)
        # With another amount the grid may hold a wrong reading of this sheet, which has cut the shares.
        if earlier is None or total(earlier) != sum(line.shares.values()):
            earlier = as_stored.get(line.row, earlier)
        lines.append(_with_shares_of(earlier, line, roles) if earlier else line)
    return lines


def _with_shares_of(earlier: Costed, line: SheetLine, in_sheet: Collection[str]) -> SheetLine:
    """Give a line its earlier shares. A cut lowers them in proportion; a rise is the cluster's to pay."""
    shares = Counter(line.shares)
    for payer_id, minor in earlier.shares.items():
        kept = min(part_of(shares.total(), total(earlier), minor), shares[OWN])
        if kept and column_of(payer_id) not in in_sheet:
            shares[column_of(payer_id)] = kept
            shares[OWN] -= kept
    return replace(line, shares=dict(shares))


def shortened(title: str) -> str:
    """Return as much of a title as a line can have."""
    if len(title) <= LONGEST_TITLE:
        return title
    return title[: LONGEST_TITLE - 1].rstrip() + "\N{HORIZONTAL ELLIPSIS}"


def list_shortened(lines: Sequence[SheetLine]) -> list[int]:
    """Return the rows of a sheet whose title or group is too long to be taken whole."""
    return [line.row for line in lines if max(map(len, split_title(line.title))) > LONGEST_TITLE]


def read_typed_grid(
    form: Any, payers: Mapping[str, str], kinds: Sequence[str], taken: Collection[str], rows: Sequence[Row] = ()
) -> Grid:
    """Read the grid that a page sent. Ask whether a share that was typed beside an untouched own share comes out of it.

    Until that is answered the sums take it that it does, and nothing can be saved. ``rows`` replace those sent.
    """
    typed = read_grid(rows or typed_rows(form, payers), payers, kinds, taken)
    kept = read_grid(typed.rows, payers, kinds, taken, keeps_totals=True)
    names = [split_title(line.title).name for line in typed.lines if line not in kept.lines]
    if not names:
        return typed
    currency = get_cluster().currency
    money = formats.current().money
    text = _(
        "You changed a funder's share of %(names)s, but not the cluster's contribution. Should the cluster's "
        "contribution be adjusted to keep the total the same?",
        names=", ".join(names),
    )
    options = {
        KEEP: _("Yes: the total stays at %(amount)s", amount=money(kept.sums["total"], currency)),
        CHANGE: _("No: the total becomes %(amount)s", amount=money(typed.sums["total"], currency)),
    }
    question = ask(TOTALS, text, options, form)
    return replace(typed if question.answer == CHANGE else kept, question=question)


def _own_share_within_total(row: Row, paid: Mapping[str, int]) -> int:
    """Return the own share that keeps a row's total, unless another was typed or the cluster paid nothing of it."""
    began = re.fullmatch(r"(?P<own>\d{1,15}) (?P<total>\d{1,15})", row.get(BEGAN, ""))
    if began is None or not paid[OWN] or int(began["own"]) != paid[OWN]:
        return paid[OWN]
    of_payers = sum(paid.values()) - paid[OWN]
    return max(0, int(began["total"]) - of_payers)


def read_grid(  # noqa: PLR0913 - the rows, and how to read them
    rows: Sequence[Row],
    payers: Mapping[str, str],
    kinds: Sequence[str],
    taken: Collection[str],
    decimal: str = "",
    *,
    keeps_totals: bool = False,
) -> Grid:
    """Read the rows into lines, with their faults and sums. A new line gets the first code that is not ``taken``."""
    cells = {}
    for number, row in enumerate(rows, 1):
        for column in payers:
            cell = row.get(column, "")
            cells[number, column] = "0" if is_dash(cell) else cell
    # All amounts are read together, because one of them may show which sign the others use for decimals.
    amounts, unreadable = read_amounts(cells, get_cluster().currency, decimal)
    faults = {(number, column): f"{payers[column]}: {fault}" for (number, column), fault in unreadable.items()}
    used_codes = {*taken, *(row.get("code", "") for row in rows)}
    free_codes = (f"L{number}" for number in count(1) if f"L{number}" not in used_codes)
    lines = []
    lowered = []
    retyped = []
    # The keys of the sums are the ids of the cells that show them.
    sums = Counter[str]()
    for number, row in enumerate(rows, 1):
        paid = {column: amounts.get((number, column), 0) for column in payers}
        if keeps_totals:
            paid[OWN] = _own_share_within_total(row, paid)
        for column, minor in paid.items():
            sums[f"total-{column}"] += minor
        sums[f"sum-{number}"] = sum(paid.values())
        code, group, title, cost = (" ".join(row.get(name, "").split()) for name in WORDS)
        has_amount = any(cells[number, column] for column in payers)
        if not title and not has_amount:
            continue
        if not title or max(len(title), len(group)) > LONGEST_TITLE:
            faults[number, "title"] = _("Enter a title of up to %(most)s characters.", most=LONGEST_TITLE)
        elif not has_amount:
            faults[number, OWN] = _("Enter how much each funder pays.")
        own_minor = paid.pop(OWN)
        shares = {int(column.removeprefix("share-")): minor for column, minor in paid.items() if minor}
        full_title = join_title(group, title)
        line = SubjectDraft(BUDGET_LINE, code or next(free_codes), full_title, own_minor, shares, cost)
        lines.append(line)
        kept, lost = follow_cell(row.get(LOWERED, ""), marks.COST, line.code, total(line))
        lowered += kept
        retyped += lost
    sums["total"] = sum(sums[f"total-{column}"] for column in payers)
    return Grid(
        payers=payers, kinds=kinds, rows=rows, lines=lines, faults=faults, sums=sums, lowered=lowered, retyped=retyped
    )

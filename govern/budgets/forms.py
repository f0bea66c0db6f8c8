"""Shape of what is sent about budgets, orders, costs, limits and payers."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import count
from typing import Any

from flask import request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField
from wtforms import BooleanField, HiddenField, IntegerField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange

from govern.budgets.rules.columns import OWN, is_dash
from govern.budgets.rules.limits import kind_of, name_of_kind
from govern.budgets.rules.sheets import SheetLine
from govern.budgets.rules.spending import PROOFS, USUAL
from govern.finance.ledger.forms import LONG
from govern.kernel.canonical import digest
from govern.kernel.currency import grouped
from govern.kernel.errors import InputError
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.tables.headings import key_of
from govern.voting.votes.forms import LONGEST_TEXT, LONGEST_TITLE
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.web.amounts import read_amounts
from govern.web.forms import CheckboxList, EditForm, Required, text_value

PROOF_NAMES = {"invoice": _l("Invoice"), "payment": _l("Proof of payment"), "advert": _l("The advert itself")}


class OrderForm(FlaskForm):
    what = StringField(_l("What"), [Required(), Length(max=LONG)])
    supplier = StringField(_l("Supplier"), [Required(), Length(max=LONG)])
    amount = StringField(_l("Amount"), [Required(), Length(max=40)])


class CostForm(EditForm):
    use = SelectField(_l("Budget line"), [Required()], validate_choice=False)
    supplier = StringField(_l("Supplier"), [Length(max=LONG)])
    invoice = StringField(_l("Number of the invoice"), [Length(max=LONG)])


# --- A limit of an agreement.

LONGEST = 200
SHORT = 40
YEARS = (2000, 2999)


class LimitForm(FlaskForm):
    """What a department may pay. Made by ``offer``."""

    payer = SelectField(_l("Who pays"), coerce=int)
    on_total = SelectField(
        _l("Measured on"),
        choices=[SelectChoice("", _l("each line")), SelectChoice("1", _l("all lines together"))],
    )
    cost = SelectField(_l("Kind of cost"), default="")
    new_cost = StringField(_l("Or a new kind of cost"), [Length(max=SHORT)])
    share = StringField(_l("At most this share"), [Length(max=SHORT)])
    ceiling = StringField(_l("At most this amount"), [Length(max=SHORT)])
    document = StringField(_l("Document"), [InputRequired(_l("Name the agreement or decision.")), Length(max=LONGEST)])
    proofs = CheckboxList(
        _l("Papers it asks for"),
        choices=[SelectChoice(key, PROOF_NAMES[key]) for key in PROOFS],
        default=sorted(USUAL),
    )
    from_year = IntegerField(_l("From the budget of"), [Required(), NumberRange(*YEARS)])

    def offer(self, departments: Sequence[tuple[int, str]], kinds: Sequence[str]) -> "LimitForm":
        """Fill the lists; 0 stands for all public payers together."""
        self.cost.choices = [
            SelectChoice("", _("Every kind")),
            *(SelectChoice(each, str(name_of_kind(each))) for each in kinds),
        ]
        self.payer.choices = [
            SelectChoice(0, _l("All public payers together")),
            *(SelectChoice(key, name) for key, name in departments),
        ]
        return self


class PayerForm(FlaskForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONGEST)])
    public = BooleanField(_l("Its money is public money"))


class DraftForm(EditForm):
    """``taken``: a fingerprint of the sheet whose lines stand in the grid; any other is read before it is saved."""

    question = StringField(_l("Question"), [Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Text above the lines"), [Required(), Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), [Length(max=LONGEST_TITLE)])
    file = FileField(_l("A CSV or XLSX file"))
    cells = TextAreaField(_l("Or paste the cells"))
    taken = HiddenField()
    profile = SelectField(_l("Rule"), default="")

    @cached_property
    def workbook(self) -> dict[str, str]:
        """The cells of each sheet of the last file by name, where it had several; the page keeps them."""
        sent = zip(request.form.getlist("sheet-name"), request.form.getlist("sheet-cells"), strict=False)
        return {} if self.file.data else dict(sent)

    @property
    def sheet(self) -> str:
        """The name of the one that stands in ``cells``; "" where somebody changed them."""
        words = text_value(self.cells).split()
        return next((name for name, cells in self.workbook.items() if words and cells.split() == words), "")

    def offer(self, rules: Sequence[tuple[str, str]]) -> "DraftForm":
        self.profile.choices = [SelectChoice("", _l("Choose a rule")), *(SelectChoice(*rule) for rule in rules)]
        return self

    def chosen(self) -> dict[str, str]:
        """Return the roles that were given to the columns of the sheet; none for a new one."""
        sent = {} if self.file.data or "sheet" in request.form else request.form
        return {key: role for key, role in sent.items() if key.startswith("column-")}

    def fingerprint(self, roles: dict[str, str]) -> str:
        return digest([text_value(self.cells).replace("\r\n", "\n"), roles])

    def new_sheet(self) -> bytes | None:
        """Return the file or the cells that were sent and do not stand in the grid yet."""
        if self.file.data:
            return bytes(self.file.data.read())
        if cells := self.workbook.get(request.form.get("sheet", "")):
            return cells.encode()
        is_new = "read" in request.form or self.taken.data != self.fingerprint(self.chosen())
        return (self.cells.data or "").encode() if text_value(self.cells) and is_new else None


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

"""Shape of what is sent about budgets."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField
from wtforms import IntegerField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange

from govern.budgets.queries import BUDGET_LINE
from govern.budgets.rules import PROOFS, USUAL
from govern.finance.ledger.forms import LONG
from govern.kernel.currency import grouped
from govern.kernel.errors import InputError
from govern.tables.headings import key_of, understood_by, words_of
from govern.tables.sheet import SUMS, ZIP, read_sheet
from govern.voting.votes.forms import LONGEST_TEXT, LONGEST_TITLE
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.web.amounts import read_amounts
from govern.web.forms import CheckboxList, EditForm

# --- What stands beside the grid of a draft.


class DraftForm(EditForm):
    """Words of the motion, a sheet in the place of the grid, and the rule to vote by."""

    text = TextAreaField(_l("Text above the lines"), [InputRequired(_l("Write the text.")), Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), [Length(max=LONGEST_TITLE)])
    cells = TextAreaField(_l("Paste from a spreadsheet"), [Length(max=LONGEST_TEXT)])
    file = FileField(_l("Or a CSV or XLSX file"))
    profile = SelectField(_l("Put it to the vote"))

    def offer(self, rules: Sequence[tuple[str, str]]) -> "DraftForm":
        """Fill the list of rules (code, name)."""
        self.profile.choices = [SelectChoice("", _l("Not yet")), *(SelectChoice(key, name) for key, name in rules)]
        return self

    def sheet(self) -> bytes:
        """The cells or the file that were sent, b"" without any; they stand in the grid from now on."""
        sent = self.file.data.read() if self.file.data else (self.cells.data or "").strip("\r\n").encode()
        self.cells.data = ""
        return bytes(sent)


# --- The grid of a draft: a row for each line, a column for each payer, all as it was typed.

WORDS = ("code", "title", "cost")
OWN = "own"
SPARE_ROWS = 3
Row = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Grid:
    """``payers``: column -> name, the own share first; ``lines``: what was understood; ``faults`` by row and column."""

    payers: Mapping[str, str]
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
        if not self.lines:
            raise InputError(_("Write at least one line."))
        return self.lines

    @property
    def height(self) -> int:
        """Rows to show: some are left empty."""
        return max((at for at, row in enumerate(self.rows, 1) if any(row.values())), default=0) + SPARE_ROWS


def payers_of(departments: Sequence[Any]) -> dict[str, str]:
    """The columns of amounts."""
    return {OWN: _("Own share")} | {f"share-{each.id}": each.name for each in departments}


def typed_rows(form: Any, payers: Mapping[str, str]) -> list[Row]:
    """The rows of the page, empty ones too: their numbers stay."""
    columns = [form.getlist(name) for name in (*WORDS, *payers)]
    return [dict(zip((*WORDS, *payers), map(str.strip, cells), strict=True)) for cells in zip(*columns, strict=False)]


def written_rows(lines: Sequence[Any], currency: str) -> list[Row]:
    """Lines as the grid shows them."""
    return [
        {"code": line.code, "title": line.title, "cost": line.cost}
        | {OWN: grouped(line.own_minor, currency) if line.own_minor else ""}
        | {f"share-{key}": grouped(minor, currency) for key, minor in line.shares.items()}
        for line in lines
    ]


def sheet_rows(content: bytes, departments: Sequence[Any]) -> list[Row]:
    """The rows of a CSV or XLSX file, or of cells copied from a spreadsheet; sums in it are left out.

    InputError for a column that nobody knows, and for two that mean the same: money would be lost.
    """
    labels = {"code": _("Code"), "title": _("Title"), "cost": _("Kind of cost")} | payers_of(departments)
    known = {name: {label, *words_of("budget").get(name, ())} for name, label in labels.items()}
    for each in departments:
        known[f"share-{each.id}"].add(each.code)
    sheet = read_sheet(content, understood_by(known))
    fields = {key_of(word): name for name, words in known.items() for word in words}
    names = [fields.get(key_of(heading)) for heading in sheet.headers]
    filled = [at for at, _heading in enumerate(sheet.headers) if any(cells[at] != "" for _row, cells in sheet.rows)]
    columns: dict[str | None, list[str]] = {}
    for at in filled:
        columns.setdefault(names[at], []).append(sheet.headers[at])
    if lost := [heading for heading in columns.pop(None, []) if heading.casefold() not in SUMS]:
        told = {"lost": ", ".join(lost), "all": ", ".join(labels.values())}
        raise InputError(_("Rename or delete these columns: %(lost)s. Columns can be: %(all)s.", **told))
    if same := next((headings for headings in columns.values() if len(headings) > 1), None):
        raise InputError(_("These columns mean the same: %(same)s. Keep one of them.", same=", ".join(same)))
    return [{name: str(cells[at]) for at in filled if (name := names[at])} for _row, cells in sheet.rows]


def decimal_in(content: bytes) -> str:
    """The decimal sign of a spreadsheet, which is always a dot; "" where the amounts must tell."""
    return "." if content.startswith(ZIP) else ""


def read_grid(rows: Sequence[Row], payers: Mapping[str, str], currency: str, decimal: str = "") -> Grid:
    """What the rows say, with all sums."""
    cells = {(at, key): row.get(key, "") for at, row in enumerate(rows, 1) for key in payers}
    amounts, faults = read_amounts(cells, currency, decimal)
    faults = {place: f"{payers[place[1]]}: {said}" for place, said in faults.items()}
    lines, sums = [], Counter[str]()
    for at, row in enumerate(rows, 1):
        paid = {key: amounts.get((at, key), 0) for key in payers}
        sums.update({f"total-{key}": minor for key, minor in paid.items()} | {f"sum-{at}": sum(paid.values())})
        if not any(row.values()):
            continue
        if not (row.get("code") and row.get("title")):
            faults[at, "code"] = _("Give a code and a title.")
        elif not any(paid.values()) and not any(place[0] == at for place in faults):
            faults[at, OWN] = _("Say who pays how much.")
        shares = {int(key.removeprefix("share-")): minor for key, minor in paid.items() if key != OWN and minor}
        code, title, cost = (" ".join(row.get(name, "").split()) for name in WORDS)
        lines.append(SubjectDraft(BUDGET_LINE, code, title, paid[OWN], shares, cost))
    sums["total"] = sum(sums[f"total-{key}"] for key in payers)
    return Grid(payers, rows, lines, faults, sums)


# --- Shapes of an order, and of what a cost was for.

PROOF_NAMES = {"invoice": _l("Invoice"), "payment": _l("Proof of payment"), "advert": _l("The advert itself")}


class OrderForm(FlaskForm):
    """What is ordered, from whom, for how much."""

    what = StringField(_l("What"), [InputRequired(_l("Say what is ordered.")), Length(max=LONG)])
    supplier = StringField(_l("Supplier"), [InputRequired(_l("Name the supplier.")), Length(max=LONG)])
    amount = StringField(_l("Amount"), [InputRequired(_l("Type the amount.")), Length(max=40)])


class CostForm(EditForm):
    """What a cost was for."""

    use = SelectField(_l("Budget line"), [InputRequired(_l("Choose the line."))], validate_choice=False)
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
    cost = StringField(_l("Kind of cost"), [Length(max=SHORT)])
    share = StringField(_l("At most this share"), [Length(max=SHORT)])
    ceiling = StringField(_l("At most this amount"), [Length(max=SHORT)])
    document = StringField(_l("Document"), [InputRequired(_l("Name the agreement or decision.")), Length(max=LONGEST)])
    proofs = CheckboxList(
        _l("Papers it asks for"),
        choices=[SelectChoice(key, PROOF_NAMES[key]) for key in PROOFS],
        default=sorted(USUAL),
    )
    from_year = IntegerField(_l("From the budget of"), [InputRequired(_l("Give the year.")), NumberRange(*YEARS)])

    def offer(self, departments: Sequence[tuple[int, str]]) -> "LimitForm":
        """Fill the list; 0 stands for all departments together."""
        self.payer.choices = [
            SelectChoice(0, _l("All departments together")),
            *(SelectChoice(key, name) for key, name in departments),
        ]
        return self

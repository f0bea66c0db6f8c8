"""The form around the draft of a budget: its motion, and a sheet to read its lines from."""

from collections.abc import Mapping, Sequence
from functools import cached_property

from flask import request
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from werkzeug.datastructures import MultiDict
from wtforms import HiddenField, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.budgets.forms.income import Entered, typed_income, written_income
from govern.budgets.rules.income import Income
from govern.budgets.rules.lowered import Lowered
from govern.budgets.rules.marks import Marks
from govern.budgets.rules.sheet_files import as_text
from govern.kernel.canonical import digest
from govern.voting.votes.forms.motions import LONGEST_TEXT, LONGEST_TITLE
from govern.web.forms import EditForm, Required, choices_to_pick, text_value

ANSWER = "answer-"
"""How the name of a field begins that answers a question about the sheet."""


class DraftForm(EditForm):
    """``taken``: a fingerprint of the sheet whose lines stand in the grid; any other is read before it is saved.

    ``marked``: a fingerprint of the cells whose rows the page shows to be marked.
    ``filled_in``: the income that the page wrote into its rows; any other was typed.
    ``replaced``: the lines with unsaved shares that a sheet has taken the place of.
    ``written``: marks of the rows as the sheet gave them; any other was typed.
    """

    question = StringField(_l("Question"), [Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Introductory text"), [Required(), Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), [Length(max=LONGEST_TITLE)])
    file = FileField(_l("CSV, Excel or ODS file"))
    cells = TextAreaField(_l("Or paste the cells"))
    taken = HiddenField()
    marked = HiddenField()
    filled_in = HiddenField()
    replaced = HiddenField()
    written = HiddenField()
    # A draft is saved without a rule, and the page of a prepared vote does not ask for one.
    profile = SelectField(_l("Rule"), [Optional()], default="")
    income_hint = ""
    has_waiting_sheet = False
    lost_edits: Sequence[str] = ()

    @classmethod
    def restore(cls, fields: Mapping[str, list[str]]) -> DraftForm:
        """Return the form as if these fields had just been sent."""
        sent: MultiDict[str, str] = MultiDict(fields)
        form = cls(formdata=sent)
        form.sent = sent
        return form

    @cached_property
    def sent(self) -> MultiDict[str, str]:
        return request.form

    def to_restore(self, chosen: Marks) -> dict[str, list[str]]:
        """Return the fields from which the sheet in ``cells`` is read again, with these marks."""
        passing = (ANSWER, "row-", "column-", "sheet", "csrf_token")
        fields = {name: values for name, values in self.sent.lists() if not name.startswith(passing)}
        fields |= {ANSWER + key: [value] for key, value in chosen.items()}
        fields |= {"sheet-name": list(self.workbook), "sheet-cells": list(self.workbook.values())}
        return fields | {"cells": [self.cells.data or ""], "marked": [self.fingerprint({})]}

    @cached_property
    def workbook(self) -> dict[str, str]:
        """Return the cells of each sheet of the last file by name, where it had several. The page carries them."""
        if self.file.data:
            return {}
        return dict(zip(self.sent.getlist("sheet-name"), self.sent.getlist("sheet-cells"), strict=False))

    @property
    def sheets(self) -> list[str]:
        """Return the names of the sheets that are in ``cells``, as far as nobody has changed them."""
        words = " ".join(text_value(self.cells).split())
        return [
            name for name, cells in self.workbook.items() if cells and f" {' '.join(cells.split())} " in f" {words} "
        ]

    def offer(self, rules: Sequence[tuple[str, str]]) -> DraftForm:
        self.profile.choices = choices_to_pick(_l("Choose a rule"), rules)
        return self

    def chosen(self) -> dict[str, str]:
        """Return what a person said of the columns and rows of the sheet, and the answers to its questions."""
        if self.file.data or "sheet" in self.sent:
            # The marks on the page are those of the sheet before.
            return {}
        return self.marks_of_cells()

    def marks_of_cells(self) -> dict[str, str]:
        chosen = {key: value for key, value in self.sent.items() if key.startswith("column-") and value}
        if self.marked.data != self.fingerprint({}):
            # In cells that were changed, a number may mean another row.
            return chosen
        chosen |= {key: value for key, value in self.sent.items() if key.startswith("row-") and value}
        for key, value in self.sent.items():
            if key.startswith(ANSWER) and value:
                chosen[key.removeprefix(ANSWER)] = value
        return chosen

    def fingerprint(self, chosen: Marks) -> str:
        # Empty lines at the top count, because they move every row.
        cells = (self.cells.data or "").replace("\r\n", "\n").rstrip()
        return digest([cells, dict(chosen)])

    @cached_property
    def entered(self) -> Entered:
        return typed_income(self.sent)

    @property
    def has_typed_income(self) -> bool:
        return self.entered.mark != text_value(self.filled_in)

    def fill_in_income(self, income: Income | None, currency: str, lowered: Sequence[Lowered]) -> None:
        """Replace the rows of income. Answers about grants stay, and hold as far as their rows do."""
        written = written_income(income, currency, lowered)
        given = {key: answer for key, answer in self.entered.answers.items() if answer}
        self.entered = Entered(written.rows, {**written.answers, **given})
        self.filled_in.data = written.mark

    def new_sheet(self) -> bytes | None:
        """Return the file or the cells that were sent and are not in the grid yet, or None."""
        if self.file.data:
            return bytes(self.file.data.read())
        if cells := self.workbook.get(self.sent.get("sheet", "")):
            return cells.encode()
        added = self.sent.get("sheet-added", "")
        if cells := self.workbook.get(added):
            # It goes below, so that the rows that are marked keep their numbers. Its name may say "Income".
            above = (self.cells.data or "").rstrip("\r\n")
            return f"{above}\n{as_text([(1, [added])])}{cells}".encode()
        # Cells or marks that were changed are read again even on "Save", which would otherwise lose them silently.
        is_new = "read" in self.sent or self.taken.data != self.fingerprint(self.chosen())
        if is_new and text_value(self.cells):
            return (self.cells.data or "").encode()
        return None

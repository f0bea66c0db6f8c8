"""What stands beside the grid of a draft: the words of the motion, a sheet, and the rule to vote by."""

from collections.abc import Sequence
from functools import cached_property

from flask import request
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import HiddenField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import Length

from govern.kernel.canonical import digest
from govern.voting.votes.forms import LONGEST_TEXT, LONGEST_TITLE
from govern.web.forms import EditForm, Required, text_value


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
        """Fill the list of rules (code, name)."""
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

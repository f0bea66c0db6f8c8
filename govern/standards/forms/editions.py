"""The forms for a standard, and for the whole text of an edition."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import IntegerField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.kernel.errors import InputError
from govern.services.cluster.queries import country_here
from govern.services.files.rules.uploads import TEXT, type_of
from govern.standards.actions.documents import NewDocument, read_checklist
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.document import wants_checklist
from govern.standards.rules.reading import LONGEST, Reading, read_standard
from govern.texts.asides import Brought
from govern.texts.files import read_file, read_text_file
from govern.voting.votes.actions.main_document import read_main_document
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, text_value

MOST_MONTHS = 60


class StandardForm(EditForm):
    title = StringField(_l("Name"), [Required(), Length(max=200)])
    body = SelectField(_l("Other people who can edit the draft"), default="")
    reviewers = CheckboxList(_l("Departments that review every edition"))
    review_on = DateField(_l("Review date"), [Optional()])


class TextFields:
    """A whole text as its authors have it."""

    file = FileField(_l("File"))
    text = TextAreaField(_l("Or paste the text"))

    def read(self, replaced: str = "") -> NewDocument | Reading | None:
        """Return the file or the pasted text, or None without either. Refuse what cannot be read.

        ``replaced`` is the text in whose place it comes, which says how members are to answer a document.
        """
        if not self.file.data and not text_value(self.text):
            return None
        if self.file.data and text_value(self.text):
            raise InputError(_("Choose a file or paste the text, not both."))
        if not self.file.data:
            return _read_typed(self.text.data or "")
        content = self.file.data.read()
        if _is_in_notation(content):
            return _read_typed(read_file(content, LONGEST, country_here()))

        read = read_main_document(self.file.data.filename, content)
        # A scan has no clauses to read. Its page says that members answer once, and what that ends.
        if wants_checklist(replaced) and read.reading.layout.pieces:
            return NewDocument(read, read_checklist(read.file))
        return NewDocument(read)


def _read_typed(brought: Brought | str) -> Reading:
    reading = read_standard(brought)
    reading.check()
    return reading


def _is_in_notation(content: bytes) -> bool:
    """Return whether a file holds clauses as Govern exports them. That is no document for people to read."""
    if type_of(content, ".txt") != TEXT:
        return False
    return bool(read_clauses(read_text_file(content, country_here())))


class NewStandardForm(StandardForm, TextFields):
    title = StringField(_l("Name"), [Length(max=200)], description=_l("You can also enter the name on the next page."))
    code = StringField(_l("Code"), description=_l("For example, CARE. You cannot change the code later."))


class EditionForm(EditForm, TextFields):
    label = StringField(_l("Edition"), [InputRequired(_l("Give the edition a number, such as 1.1."))])
    from_on = DateField(
        _l("In force from"),
        [Optional()],
        description=_l("If you leave this blank, the edition will come into force as soon as it is adopted."),
    )
    months = IntegerField(_l("Or enter the number of months after adoption"), [Optional(), NumberRange(1, MOST_MONTHS)])

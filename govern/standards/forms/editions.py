"""The forms for a standard, and for the whole text of an edition."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import IntegerField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.kernel.errors import InputError
from govern.services.cluster.queries import country_here
from govern.standards.rules.reading import LONGEST, Reading, read_standard
from govern.texts.files import read_file
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, text_value

MOST_MONTHS = 60


class StandardForm(EditForm):
    title = StringField(_l("Name"), [Required(), Length(max=200)])
    body = SelectField(_l("Who else can draft it"), default="")
    reviewers = CheckboxList(_l("Departments that review every edition"))
    review_on = DateField(_l("Review date"), [Optional()])


class TextFields:
    """A whole text as its authors have it."""

    file = FileField(
        _l("File"),
        description=_l(
            "Word, PDF, Markdown or plain text. An address hidden behind a link in Word or PDF is not kept."
        ),
    )
    text = TextAreaField(_l("Or paste the text"))

    def read(self) -> Reading | None:
        """Return what the file or the pasted text proposes, or None without either. Refuse what cannot be read."""
        if not self.file.data and not text_value(self.text):
            return None
        if self.file.data and text_value(self.text):
            raise InputError(_("Choose a file or paste the text, not both."))
        if self.file.data:
            reading = read_standard(read_file(self.file.data.read(), LONGEST, country_here()))
        else:
            reading = read_standard(self.text.data or "")
        reading.check()
        return reading


class NewStandardForm(StandardForm, TextFields):
    title = StringField(_l("Name"), [Length(max=200)], description=_l("You can also enter it on the next page."))
    code = StringField(_l("Code"), description=_l("For example CARE. It cannot be changed later."))


class EditionForm(EditForm, TextFields):
    label = StringField(_l("Edition"), [InputRequired(_l("Give the edition a number, such as 1.1."))])
    from_on = DateField(
        _l("In force from"),
        [Optional()],
        description=_l("If left empty, the edition comes into force as soon as it is adopted."),
    )
    months = IntegerField(_l("Or months after adoption"), [Optional(), NumberRange(1, MOST_MONTHS)])

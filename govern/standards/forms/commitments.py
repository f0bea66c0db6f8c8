"""The forms for answers to clauses, for evidence, and for checking both."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, MultipleFileField
from wtforms import BooleanField, HiddenField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional

from govern.services.attachments.actions import Upload
from govern.services.attachments.forms import ask_about_unseen, uploads
from govern.services.attachments.rules.uploads import LARGEST, LONGEST_TITLE
from govern.services.cluster.forms import DayToCome
from govern.services.notifications.forms import EnteredLetterForm
from govern.standards.actions.letters import GivenLetter
from govern.standards.rules.commitments import CHOICE_NAMES, Verdict
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, text_value

LONGEST = 2000


class AnswerForm(EditForm):
    """What the member does with the clause whose words were shown: ``words`` is the key of the question."""

    words = HiddenField()
    choice = RadioField(
        _l("Your answer"),
        choices=[SelectChoice(choice.value, name) for choice, name in CHOICE_NAMES.items()],
        validators=[InputRequired(_l("Choose an answer."))],
    )
    until = DayToCome(_l("Last day of the exception"), validators=[Optional()])
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST)])


class LetterForm(EnteredLetterForm):
    """What the secretariat adds to a member's form. ``earlier_letter`` is 0 for a new letter."""

    largest = LARGEST

    earlier_letter = SelectField(_l("The member's letter"), coerce=int, default=0)
    scan = FileField(_l("Scan of the letter"))

    def to_letter(self, scans: Sequence[Upload]) -> GivenLetter:
        return GivenLetter(self.dated_on.data, scans, self.earlier_letter.data or None)


class EnteredAnswerForm(AnswerForm, LetterForm):
    """An answer to one clause, from a letter."""


class EnteredComplianceForm(LetterForm):
    """The clauses that a letter complies with, and those for which it offers the earlier evidence ``again``."""

    clauses = CheckboxList(_l("We comply"), validate_choice=False)
    again = CheckboxList(_l("We comply, using the same evidence"), validate_choice=False)


class VerdictForm(FlaskForm):
    """What a checker says; ``verdict`` is the button that was pressed."""

    verdict = SelectField(choices=[SelectChoice(choice.value, choice.value) for choice in Verdict], coerce=Verdict)
    note = TextAreaField(_l("Note to the member"), validators=[Length(max=LONGEST)])


class EndingForm(FlaskForm):
    last_day = DateField(_l("Last day"), [Optional()], description=_l("Leave this blank to end the agreement now."))


class CheckerForm(EditForm):
    """Who checks beside the secretariat; 0 for nobody."""

    checker_id = SelectField(
        _l("Checker"),
        coerce=int,
        description=_l(
            "Choose somebody who has a seat on a governing body. They cannot check any member that has the same "
            "category or owner as their own organisation."
        ),
    )


class EvidenceForm(FlaskForm):
    """``source``: "papers", "licence-3" or "member-9"; ``clauses``: standards and codes, such as "2-C-07"."""

    source = SelectField(_l("Evidence"), validators=[Required()])
    title = StringField(_l("Description"), [Required(), Length(max=LONGEST_TITLE)])
    covers_from = DateField(_l("Valid from"), [Required()])
    covers_to = DateField(_l("Last day"), [Optional()])
    files = MultipleFileField(_l("Files"), [ask_about_unseen])
    clauses = CheckboxList(_l("Evidence for"))

    def offer(self, sources: Mapping[str, str], clauses: Mapping[str, str]) -> None:
        self.source.choices = [SelectChoice(key, name) for key, name in sources.items()]
        self.clauses.offer(clauses)

    @property
    def given(self) -> dict[str, Any]:
        """The arguments for ``add_evidence``, except the questions."""
        kind, _dash, key = str(self.source.data).partition("-")
        return {
            "title": text_value(self.title),
            "covers_from": self.covers_from.data,
            "covers_to": self.covers_to.data,
            "licence_id": int(key) if kind == "licence" else None,
            "partner_id": int(key) if kind == "member" else None,
            "files": uploads(self.files.data or []),
        }


class EnteredEvidenceForm(EvidenceForm, LetterForm):
    """Evidence, from a letter."""

    complies = BooleanField(
        _l("The letter also says that the member complies with these clauses"),
        description=_l(
            "Evidence only counts for a clause that the member has responded to. Existing answers will not be changed."
        ),
    )

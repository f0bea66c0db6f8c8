"""The forms for answers to clauses, for evidence, and for checking both."""

from collections.abc import Mapping
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import MultipleFileField
from wtforms import HiddenField, RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, Optional

from govern.services.attachments.forms import uploads
from govern.services.attachments.rules.uploads import LONGEST_TITLE
from govern.services.cluster.forms import DayToCome
from govern.standards.rules.commitments import Choice, Verdict
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, text_value

LONGEST = 2000


class AnswerForm(EditForm):
    """What the member does with the clause whose words were shown: ``words`` is the key of the question."""

    words = HiddenField()
    choice = RadioField(
        _l("Your answer"),
        choices=[
            SelectChoice(Choice.KEPT.value, _l("We comply")),
            SelectChoice(Choice.EXCEPTION.value, _l("We need an exception")),
            SelectChoice(Choice.EXEMPT.value, _l("It does not apply to us")),
            SelectChoice(Choice.DISSENT.value, _l("We do not agree")),
        ],
        validators=[InputRequired(_l("Choose an answer."))],
    )
    until = DayToCome(_l("Last day of the exception"), validators=[Optional()])
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST)])


class VerdictForm(FlaskForm):
    """What a checker says; ``verdict`` is the button that was pressed."""

    verdict = SelectField(choices=[SelectChoice(choice.value, choice.value) for choice in Verdict], coerce=Verdict)
    note = TextAreaField(_l("Note to the member"), validators=[Length(max=LONGEST)])


class EndingForm(FlaskForm):
    last_day = DateField(_l("Last day"), [Optional()], description=_l("Leave it empty to end the agreement now."))


class CheckerForm(EditForm):
    """Who checks beside the secretariat; 0 for nobody."""

    checker_id = SelectField(
        _l("Checker"),
        coerce=int,
        description=_l(
            "Somebody who holds a seat. Nobody can check members in their own category or with the same owner."
        ),
    )


class EvidenceForm(FlaskForm):
    """``source``: "papers", "licence-3" or "member-9"; ``clauses``: standards and codes, such as "2-C-07"."""

    source = SelectField(_l("Proof"), validators=[Required()])
    title = StringField(_l("What it is"), [Required(), Length(max=LONGEST_TITLE)])
    covers_from = DateField(_l("Valid from"), [Required()])
    covers_to = DateField(_l("Last day"), [Optional()])
    files = MultipleFileField(_l("Files"))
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

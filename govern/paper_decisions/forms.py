"""The forms for a decision that was taken on paper."""

from dataclasses import replace

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import BooleanField, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.paper_decisions.rules import LONGEST_NUMBER, LONGEST_TEXT, LONGEST_TITLE, NewDecision
from govern.people.bodies.queries import list_bodies
from govern.services.attachments.forms import ask_about_unseen
from govern.voting.votes.forms.competition import CompetitionForm
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required, choices_to_pick, date_value, text_value


def _list_body_choices() -> list[SelectChoice]:
    return choices_to_pick(_l("Choose"), [(str(body.id), body.name) for body in list_bodies()])


class AdoptionForm(CompetitionForm):
    """For a decision whose words are those of the draft that it puts in force."""

    body = SelectField(_l("Decided by"), [Required()], choices=_list_body_choices)
    decided_on = DateField(_l("Date of the decision"), [Required()])
    number = StringField(_l("Number"), [Optional(), Length(max=LONGEST_NUMBER)])
    document = FileField(_l("Minutes or other document"), [ask_about_unseen])

    def decision(self) -> NewDecision:
        number = " ".join(text_value(self.number).split())
        return NewDecision(body_id=int(self.body.data), decided_on=date_value(self.decided_on), number=number)


class DecisionForm(AdoptionForm):
    title = StringField(_l("Title"), [Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Text of the decision"), [Optional(), Length(max=LONGEST_TEXT)])
    rejected = BooleanField(_l("The proposal was rejected"))
    confidential = BooleanField(_l("Confidential"))

    def __init__(self) -> None:
        super().__init__()
        if self.rejected.data:
            # The register must be able to show that the members turned down a price floor.
            self.competition.validators = []

    def decision(self) -> NewDecision:
        return replace(
            super().decision(),
            title=" ".join(text_value(self.title).split()),
            text=text_value(self.text).replace("\r\n", "\n"),
            outcome="rejected" if self.rejected.data else "adopted",
            confidential=bool(self.confidential.data),
        )


class UndoForm(FlaskForm):
    reason = StringField(_l("Reason"), [Length(max=LONGEST_TITLE)])

"""The forms for a decision that was taken on paper."""

from collections.abc import Mapping

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import BooleanField, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.meetings.forms.matters import MatterForm
from govern.paper_decisions.rules import LONGEST_NUMBER, LONGEST_TEXT, LONGEST_TITLE, NewDecision
from govern.people.bodies.queries import list_bodies
from govern.services.attachments.forms import ask_about_unseen
from govern.voting.votes.forms.competition import CompetitionForm
from govern.voting.votes.queries.matters import MatterKey
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required, choices_to_pick, date_value, text_value


def _list_body_choices() -> list[SelectChoice]:
    return choices_to_pick(_l("Choose"), [(str(body.id), body.name) for body in list_bodies()])


class DecisionForm(CompetitionForm, MatterForm):
    body = SelectField(_l("Decided by"), [Required()], choices=_list_body_choices)
    decided_on = DateField(_l("Date of the decision"), [Required()])
    number = StringField(_l("Number"), [Optional(), Length(max=LONGEST_NUMBER)])
    title = StringField(_l("Title"), [Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Text of the decision"), [Optional(), Length(max=LONGEST_TEXT)])
    rejected = BooleanField(_l("The proposal was rejected"))
    confidential = BooleanField(_l("Confidential"))
    document = FileField(_l("Minutes or other document"), [ask_about_unseen])

    def __init__(self, matters: Mapping[MatterKey, str], chosen: MatterKey | None) -> None:
        super().__init__()
        self.offer_matters(matters, chosen or "")
        if self.chosen_matter:
            self.title.validators = [Optional()]
        if self.rejected.data:
            # The register must be able to show that the members turned down a price floor.
            self.competition.validators = []

    def decision(self) -> NewDecision:
        kind, draft_id = self.chosen_matter or ("", 0)
        return NewDecision(
            body_id=int(self.body.data),
            decided_on=date_value(self.decided_on),
            number=" ".join(text_value(self.number).split()),
            title=" ".join(text_value(self.title).split()),
            text=text_value(self.text).replace("\r\n", "\n"),
            outcome="rejected" if self.rejected.data else "adopted",
            confidential=bool(self.confidential.data),
            draft_kind=kind,
            draft_id=draft_id,
        )


class UndoForm(FlaskForm):
    reason = StringField(_l("Reason"), [Length(max=LONGEST_TITLE)])

"""Shape of what is sent about reviews."""

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from werkzeug.datastructures import MultiDict
from wtforms import RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, Optional

from govern.kernel.actor import Actor
from govern.kernel.messages import pgettext
from govern.people.accounts.forms import LONGEST_NAME, WhoseForm, an_email
from govern.reviews.queries.register import ReviewFilter, Show
from govern.reviews.rules.access import acts_as_liaison
from govern.reviews.rules.clock import Answer, Ground, ReviewState
from govern.services.cluster.forms import DayToCome
from govern.web.forms import EditForm, Required
from govern.web.years import asked_year

LONGEST = 4000
ASK = "ask"
GROUNDS = {
    Ground.PUBLIC_MONEY: _l("Eligibility for public funding"),
    Ground.LICENCE_LAW: _l("Licensing law"),
    Ground.COMPETITION_LAW: _l("Competition law"),
    Ground.EQUAL_ACCESS: _l("Equal access"),
    Ground.PROCEDURE: _l("Procedure"),
}

ANSWERS = [
    SelectChoice(Answer.NO_OBJECTION.value, _l("No objection")),
    SelectChoice(ASK, _l("Ask a question")),
    SelectChoice(Answer.OBJECTED.value, _l("Object")),
]


class AnswerForm(EditForm):
    """What a department says; nothing is chosen beforehand. An objection also needs ground and remedy (a by-law)."""

    answer = RadioField(
        _l("Your answer"),
        choices=ANSWERS,
        validators=[InputRequired(_l("Choose “No objection”, “Ask a question” or “Object”."))],
    )
    remark = TextAreaField(_l("Remark or question"), validators=[Length(max=LONGEST)])
    ground = SelectField(
        _l("Legal ground"),
        default="",
        choices=[
            SelectChoice("", _l("Choose a legal ground")),
            *(SelectChoice(ground.value, label) for ground, label in GROUNDS.items()),
        ],
    )
    remedy = TextAreaField(_l("What would remove the objection"), validators=[Length(max=LONGEST)])

    def offer(self, state: ReviewState) -> "AnswerForm":
        """Leave out the choice of asking a question unless the clock is running."""
        if state is not ReviewState.RUNNING:
            self.remark.label.text = _l("Remark")
            self.answer.choices = [choice for choice in ANSWERS if choice.value != ASK]
        return self

    @property
    def chosen_ground(self) -> Ground | None:
        return Ground(self.ground.data) if self.ground.data else None


class ReplyForm(FlaskForm):
    reply = TextAreaField(pgettext("noun", "Reply"), validators=[Length(max=LONGEST)])


def review_filter(args: "MultiDict[str, str]", actor: Actor) -> ReviewFilter:
    """Return the filter that the URL of the register asks for. An unknown view shows everything."""
    show = Show.RUNNING
    department_id = None
    if acts_as_liaison(actor):
        # Its own running reviews are listed above the register, so that opens on all those of its department.
        show = Show.ALL
        department_id = actor.department_id
    if "show" in args:
        show = args.get("show", Show.ALL, type=Show)
    if "department" in args:
        department_id = args.get("department", type=int)
    return ReviewFilter(show=show, department_id=department_id, q=args.get("q", "").strip(), year=asked_year())


class DeputyForm(WhoseForm):
    name = StringField(_l("Full name"), [Required(), Length(max=LONGEST_NAME)])
    email = StringField(_l("Email address"), [Required(), an_email])
    document = StringField(_l("Appointment document"), [Required(), Length(max=300)])
    valid_from = DayToCome(_l("First day"), [Required()])
    valid_to = DayToCome(_l("Last day"), [Optional()])

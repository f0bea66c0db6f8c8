"""Shape of what is sent about reviews."""

from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from flask_wtf.file import FileField
from werkzeug.datastructures import MultiDict
from wtforms import BooleanField, IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional

from govern.kernel.actor import Actor
from govern.people.accounts.forms import LONGEST_NAME, WhoseForm, a_usable_address
from govern.reviews.queries.register import ReviewFilter, Show
from govern.reviews.queries.wording import GROUNDS, KINDS
from govern.reviews.rules.access import acts_as_liaison
from govern.reviews.rules.clock import Ground
from govern.reviews.rules.letters import ANSWERS, LetterDraft, LetterKind
from govern.services.attachments.forms import ask_about_unseen
from govern.services.cluster.forms import DayToCome
from govern.services.notifications.forms import EnteredLetterForm
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, Required, text_value
from govern.web.years import asked_year

LONGEST = 4000
LONGEST_REFERENCE = 200
GROUND_CHOICES = [
    SelectChoice("", _l("Choose the legal grounds")),
    *(SelectChoice(ground.value, LazyString(str, label)) for ground, label in GROUNDS.items()),
]


class LetterForm(EnteredLetterForm):
    """A letter of either side. Nothing is chosen beforehand, and the rules say which fields its kind needs."""

    kind = RadioField(
        _l("What does the letter say?"),
        choices=[SelectChoice(kind.value, label) for kind, label in KINDS.items()],
        validators=[InputRequired(_l("Choose what the letter says."))],
    )
    lines = CheckboxList(_l("Which lines is the letter about?"))
    leaves_others = BooleanField(_l("The letter does not approve the other lines: leave them unchanged"))
    text = TextAreaField(_l("Text"), [Length(max=LONGEST)])
    ground = SelectField(_l("Legal grounds"), default="", choices=GROUND_CHOICES)
    reference = StringField(_l("Reference"), [Length(max=LONGEST_REFERENCE)])
    file = FileField(_l("File"), [ask_about_unseen])
    letters_seen = IntegerField(validators=[Optional()])

    def offer_kinds_of_department(self) -> None:
        """Leave out the secretariat's reply, which has a button of its own."""
        kinds = [kind for kind in LetterKind if kind is not LetterKind.REPLIES]
        self.kind.choices = [SelectChoice(kind.value, str(KINDS[kind])) for kind in kinds]

    def draft(self) -> LetterDraft:
        kind = LetterKind(self.kind.data)
        return LetterDraft(
            kind,
            text=text_value(self.text),
            line_ids=[int(key) for key in self.lines.data or ()],
            reference=text_value(self.reference),
            ground=Ground(self.ground.data) if self.ground.data else None,
            dated_on=self.dated_on.data,
            leaves_others=bool(self.leaves_others.data and self.lines.data) and kind in ANSWERS,
        )


class ExtensionForm(FlaskForm):
    last_day = DateField(_l("New review deadline"), [Required()])


def review_filter(args: MultiDict[str, str], actor: Actor) -> ReviewFilter:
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
    email = StringField(_l("Email address"), [Required(), a_usable_address])
    document = StringField(_l("Appointment document"), [Required(), Length(max=300)])
    valid_from = DayToCome(_l("Start date"), [Required()])
    valid_to = DayToCome(_l("Last day"), [Optional()])

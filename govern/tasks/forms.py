"""Shape of what is sent about tasks."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple, cast

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.datastructures import MultiDict
from wtforms import BooleanField, Field, RadioField, SelectField, SelectMultipleField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.database import fetch
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.forms import DayToCome
from govern.services.cluster.queries import today_here
from govern.tasks.models import TaskDraft
from govern.tasks.queries.goals import list_budget_lines
from govern.tasks.queries.lists import TaskFilter
from govern.tasks.queries.owners import Person, list_other_owners, list_owners, list_people, name_of
from govern.tasks.queries.shared import list_circles
from govern.tasks.queries.tasks import Show
from govern.tasks.rules import (
    SECRETARIAT,
    Aim,
    Owner,
    Share,
    Terms,
    answers_for,
    chaired_body_id,
    is_circle,
    may_give_tasks,
)
from govern.web.access import LARGEST_KEY
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, text_value
from govern.web.paging import read_cursor
from govern.web.years import asked_year

LONGEST = 2000
LONGEST_TITLE = 300
MOST_TICKS = 20
"""The people of a larger body are chosen from a list."""
REPEATS = {0: _l("Does not repeat"), 1: _l("Every month"), 3: _l("Every quarter"), 12: _l("Every year")}
"""By the months between two occurrences."""


def allow_no_date(field: Field) -> None:
    """Let the due date stay empty, which means "by the next meeting"."""
    field.validators = [Optional()]
    field.flags.required = False
    field.description = _("Leave this empty if the task is due by the next meeting.")


class NoteForm(FlaskForm):
    """A remark or reason in free words; whether it is needed depends on the action."""

    note = TextAreaField(_l("Note"), validators=[Length(max=LONGEST)])


class CancelForm(NoteForm):
    """Why nobody has to do it; what was given by mistake needs no other reason."""

    mistake = BooleanField(_l("The task was created by mistake"))


def share_named(text: str) -> Share:
    """Return who a value of the form names: an owner as in ``owner_named``, or one of its people as in "body:2/9"."""
    owner, _slash, person = text.partition("/")
    return Share(owner_named(owner), int(person) if person else None)


def key_of_share(share: Share) -> str:
    if share.person_id is None:
        return key_of(share.owner)
    return f"{key_of(share.owner)}/{share.person_id}"


def owner_named(text: str) -> Owner:
    """Return the owner that a value of the form names: "0", "7", "body:2" or "department:1"."""
    kind, _colon, key = text.rpartition(":")
    if key == "0":
        return SECRETARIAT
    if kind == "body":
        return Owner(body_id=int(key))
    if kind == "department":
        return Owner(department_id=int(key))
    return Owner(member_id=int(key))


def key_of(owner: Owner) -> str:
    """Return the value by which the form names an owner. ``owner_named`` reads it back."""
    if owner.body_id is not None:
        return f"body:{owner.body_id}"
    if owner.department_id is not None:
        return f"department:{owner.department_id}"
    return str(owner.member_id or 0)


class LongerForm(FlaskForm):
    until = DayToCome(_l("Requested due date"), validators=[Required()])
    note = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST)])


class TaskForm(FlaskForm):
    """A task, on a page of its own or under an item of the minutes. ``share_named`` reads the value of ``owner``."""

    owner = SelectField(_l("Owner"))
    due_on = DayToCome(_l("Due"), validators=[Required()], may_pass=True)
    title = StringField(_l("Task description"), validators=[Required(), Length(max=LONGEST_TITLE)])
    detail = TextAreaField(_l("Details"), validators=[Length(max=LONGEST)])

    @property
    def chosen(self) -> Owner:
        return share_named(self.owner.data).owner

    @property
    def draft(self) -> TaskDraft:
        typed = {name: self[name].data for name in TaskDraft.__annotations__ if name in self}
        return cast("TaskDraft", typed | self.chosen._asdict())

    @property
    def further_fields(self) -> list[Field]:
        """The fields of the draft that pages give no place of their own."""
        placed = {"title", "detail", "due_on"}
        return [self[name] for name in TaskDraft.__annotations__ if name in self and name not in placed]


class Offer(NamedTuple):
    """What a form that gives a task offers: circles and single owners as (value, name), and people to name.

    ``body``: the one in whose meeting the task is given.
    """

    circles: Sequence[tuple[str, str]]
    owners: Sequence[tuple[int | str, str]]
    people: Sequence[Person]
    body: Body | None = None


def offer_to(actor: Actor) -> Offer:
    """Return to whom the actor can give a task: the secretariat to anybody, a chair within its body."""
    today = today_here()
    body_id = chaired_body_id(actor)
    if body_id is None:
        owners: list[tuple[int | str, str]] = [("0", _("Secretariat")), *list_owners(today), *list_other_owners()]
        return _with_people(list_circles(today), owners)
    own_circle = [circle for circle in list_circles(today) if circle[0] == f"seats:{body_id}"]
    return _with_people(own_circle, [(f"body:{body_id}", name_of(Owner(body_id=body_id)))])


def offer_in_meeting(body_id: int, body_name: str) -> Offer:
    """Return who can be given a task in the minutes of a body: of the bodies, only that one."""
    today = today_here()
    circles = [(key, name) for key, name in list_circles(today) if key == f"seats:{body_id}" or "seats:" not in key]
    offer = _with_people(circles, [("0", _("Secretariat")), (f"body:{body_id}", body_name), *list_owners(today)])
    return offer._replace(body=fetch(Body, body_id))


def offer_within(owner: Owner) -> Offer:
    """Return one organisation and its people."""
    return _with_people((), [(key_of(owner), name_of(owner))])


def _with_people(circles: Sequence[tuple[str, str]], owners: Sequence[tuple[int | str, str]]) -> Offer:
    offered = {owner_named(str(key)) for key, _name in owners}
    people = []
    for person in list_people(today_here()):
        if own := {owner: name for owner, name in person.owners.items() if owner in offered}:
            people.append(person._replace(owners=own))
    return Offer(circles, owners, people)


def list_choices(offer: Offer) -> list[SelectChoice]:
    """Return the one list in which an owner is chosen. A person is in it once for each organisation they act for."""
    choices = []
    for person in offer.people:
        for owner, name in person.owners.items():
            label = f"{person.name} ({name or _('Secretariat')})"
            choices.append(SelectChoice(key_of_share(Share(owner, person.id)), label, optgroup=_("People")))
    choices += [SelectChoice(str(key), name, optgroup=_("Organisations")) for key, name in offer.owners]
    choices += [SelectChoice(key, name, optgroup=_("Several owners")) for key, name in offer.circles]
    return choices


def _list_to_tick(people: Sequence[Person], body: Body) -> list[Person]:
    """Return the people of the body, unless they are too many, and then those of the secretariat."""
    of_body = []
    of_secretariat = []
    for person in people:
        is_of_assembly = body.kind is BodyKind.ASSEMBLY and any(owner.member_id for owner in person.owners)
        if SECRETARIAT in person.owners:
            of_secretariat.append(person)
        elif is_of_assembly or Owner(body_id=body.id) in person.owners:
            of_body.append(person)
    if len(of_body) > MOST_TICKS:
        return []
    return [*of_body, *of_secretariat]


class GivingForm(TaskForm):
    """A new task, which may be for a whole circle, name people, and repeat."""

    people = SelectMultipleField(_l("Person responsible"), coerce=int)
    outsider = StringField(_l("Somebody who is not a Govern user"), validators=[Length(max=LONGEST_TITLE)])
    months = SelectField(
        _l("Repeat"), choices=[SelectChoice(str(key), name) for key, name in REPEATS.items()], default="0"
    )

    offered: Sequence[Person] = ()
    to_tick: Sequence[Person] = ()
    owners: Sequence[Owner] = ()

    def fill(self, offer: Offer) -> None:
        """Fill the lists. The first organisation is chosen, so that nobody writes to all members by oversight."""
        # In the minutes, people are ticked beside this list.
        self.owner.choices = list_choices(offer if offer.body is None else offer._replace(people=()))
        if self.owner.data is None and self.owner.raw_data is None:
            self.owner.data = str(offer.owners[0][0])
        self.offered = offer.people
        self.owners = [owner_named(str(key)) for key, _name in offer.owners]
        self.people.choices = [SelectChoice(person.id, person.name) for person in offer.people]
        if offer.body is not None:
            self.to_tick = _list_to_tick(offer.people, offer.body)
            allow_no_date(self.due_on)

    @staticmethod
    def label_of(person: Person) -> str:
        owners = ", ".join(name or _("Secretariat") for name in person.owners.values())
        return f"{person.name} ({owners})"

    @property
    def named(self) -> list[Person]:
        """Whoever is ticked in ``people``."""
        return [person for person in self.offered if person.id in (self.people.data or ())]

    @property
    def chosen(self) -> Owner:
        """The single owner. A shared task names none."""
        named = self.named
        if is_circle(self.owner.data) or len(named) > 1:
            return Owner()
        return self._owner_for(named[0]) if named else super().chosen

    def _owner_for(self, person: Person) -> Owner:
        """Return the chosen owner or, if that was left at the secretariat, the first that the person acts for."""
        if self.owner.data == key_of(SECRETARIAT) or is_circle(self.owner.data):
            return next(offered for offered in self.owners if offered in person.owners)
        return share_named(self.owner.data).owner

    @property
    def terms(self) -> Terms:
        circle = self.owner.data if is_circle(self.owner.data) else ""
        terms = Terms(circle, months=int(self.months.data), outsider=" ".join(text_value(self.outsider).split()))
        named = self.named
        if not named and not circle:
            return terms._replace(person_id=share_named(self.owner.data).person_id)
        if len(named) == 1:
            return terms._replace(person_id=named[0].id)
        return terms._replace(people=tuple(Share(self._owner_for(person), person.id) for person in named))


class EditTaskForm(EditForm):
    """What can be changed in a task. The page leaves out the fields that do not apply to it."""

    title = StringField(_l("Task description"), validators=[Required(), Length(max=LONGEST_TITLE)])
    detail = TextAreaField(_l("Details"), validators=[Length(max=LONGEST)])
    due_on = DayToCome(_l("Due"), validators=[Required()], may_pass=True)
    owner = SelectField(_l("Owner"))
    minutes = BooleanField(_l("Correct the minutes too"))
    months = SelectField(_l("Repeat"), choices=[SelectChoice(str(key), name) for key, name in REPEATS.items()])
    reach = RadioField(
        _l("Apply changes to"),
        choices=[SelectChoice("one", _l("Only this task")), SelectChoice("onward", _l("This task and all later ones"))],
        default="one",
    )


class AimFields(FlaskForm):
    """What a goal has beyond a task."""

    title = StringField(_l("Goal"), validators=[Required(), Length(max=LONGEST_TITLE)])
    measure = StringField(_l("How it is measured"), validators=[Required(), Length(max=LONGEST)])
    target = StringField(_l("Target"), validators=[Length(max=LONGEST_TITLE)])
    judge = SelectField(_l("Assessor"), validators=[Required()])
    budget_line = SelectField(_l("Budget line"), default="")

    def offer_lines(self, named: str = "") -> None:
        """Offer the budget lines of last year, this year and the next, and the one that the goal has ``named``."""
        year = today_here().year
        self.budget_line.choices = {"": ""} | list_budget_lines([named], (year - 1, year, year + 1))

    @property
    def aim(self) -> Aim:
        judge = owner_named(self.judge.data)
        return Aim(text_value(self.measure), text_value(self.target), judge, text_value(self.budget_line))


class GoalForm(AimFields, TaskForm):
    """A goal: a task with a measure and a judge who is not its owner."""

    owner = SelectField(_l("Owner"), validators=[Required()])

    def fill(self, offer: Offer) -> None:
        """Fill the lists; nobody is chosen beforehand."""
        self.owner.choices = [SelectChoice("", _("Choose the owner")), *list_choices(offer._replace(circles=()))]
        judges = [SelectChoice(str(key), name) for key, name in offer.owners]
        self.judge.choices = [SelectChoice("", _l("Choose the assessor")), *judges]
        self.offer_lines()


class EditGoalForm(AimFields, EditTaskForm):
    def offer(self, stored: Aim) -> None:
        """Fill the lists. The present judge stays on offer even if it has left."""
        judges = {"0": _("Secretariat")}
        judges |= {str(key): name for key, name in (*list_owners(today_here()), *list_other_owners())}
        judges.setdefault(key_of(stored.judge), name_of(stored.judge))
        self.judge.choices = judges
        self.offer_lines(stored.budget_line)


def task_filter(args: MultiDict[str, str], actor: Actor) -> TaskFilter:
    """Return the filter that the URL of the list asks for. By default it shows what the reader has to look after."""
    # Those who give tasks look after all of them. Somebody who answers for nobody, such as an auditor, has none.
    gives_tasks = any(may_give_tasks(role) for role in actor.each_role)
    opens_on_own = not gives_tasks and any(answers_for(role) != SECRETARIAT for role in actor.each_role)
    owner = args.get("owner", "mine" if opens_on_own else "all")
    return TaskFilter(
        mine=owner == "mine",
        show=args.get("show", Show.TO_DO, type=Show),
        q=args.get("q", "").strip(),
        after=read_cursor("after", date.fromisoformat),
        past_needs="rest" in args,
        year=asked_year(),
        owner=args.get("of", type=_read_owner),
        meeting_id=args.get("meeting", type=_read_key),
    )


def _read_key(text: str) -> int:
    """Return a key out of an address, never beyond what the database can compare with."""
    return max(-1, min(int(text), LARGEST_KEY))


def _read_owner(text: str) -> Owner:
    kind, colon, key = text.rpartition(":")
    return owner_named(f"{kind}{colon}{_read_key(key)}")

"""Shape of what is sent about tasks."""

from collections.abc import Sequence
from datetime import date
from typing import cast

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from werkzeug.datastructures import MultiDict
from wtforms import BooleanField, Field, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import Length

from govern.kernel.actor import Actor
from govern.services.cluster.forms import DayToCome
from govern.tasks.models import TaskDraft
from govern.tasks.queries import Show, TaskFilter
from govern.tasks.rules import SECRETARIAT, Owner, answers_for
from govern.web.forms import EditForm, Required
from govern.web.paging import read_cursor
from govern.web.years import asked_year

LONGEST = 2000
LONGEST_TITLE = 300


class NoteForm(FlaskForm):
    """A remark or reason in free words; whether it is needed depends on the action."""

    note = TextAreaField(_l("Note"), validators=[Length(max=LONGEST)])


class CancelForm(NoteForm):
    """Why nobody has to do it; what was given by mistake needs no other reason."""

    mistake = BooleanField(_l("The task was a mistake"))


class OwnerForm(FlaskForm):
    """Who owns a task ("0" the secretariat, "7" a member, "body:2", "department:1"), and by when it is due."""

    owner = SelectField(_l("Owner"))
    due_on = DayToCome(_l("Due"), validators=[Required()], may_pass=True)

    def offer(self, owners: Sequence[tuple[int | str, str]]) -> None:
        """Fill the list of owners: the secretariat first."""
        self.owner.choices = [
            SelectChoice("0", _l("Secretariat")),
            *(SelectChoice(str(key), name) for key, name in owners),
        ]

    @property
    def chosen(self) -> Owner:
        return owner_named(self.owner.data)


def owner_named(text: str) -> Owner:
    kind, _colon, key = text.rpartition(":")
    return Owner(**{f"{kind or 'member'}_id": int(key)}) if key != "0" else SECRETARIAT


def key_of(owner: Owner) -> str:
    if owner.body_id is not None:
        return f"body:{owner.body_id}"
    return f"department:{owner.department_id}" if owner.department_id is not None else str(owner.member_id or 0)


class LongerForm(FlaskForm):
    until = DayToCome(_l("I need until"), validators=[Required()])
    note = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST)])


class ReassignForm(OwnerForm, EditForm):
    note = TextAreaField(_l("Note to the new owner"), validators=[Length(max=LONGEST)])


class TaskForm(OwnerForm, EditForm):
    """A task, on a page of its own or under an item of the minutes; there it also corrects title, owner and day."""

    title = StringField(_l("What has to be done"), validators=[Required(), Length(max=LONGEST_TITLE)])
    detail = TextAreaField(_l("Details"), validators=[Length(max=LONGEST)])

    @property
    def draft(self) -> TaskDraft:
        typed = {name: self[name].data for name in TaskDraft.__annotations__ if name in self}
        return cast("TaskDraft", typed | self.chosen._asdict())

    @property
    def further_fields(self) -> list[Field]:
        """The fields of the draft that pages give no place of their own."""
        placed = {"title", "detail", "due_on"}
        return [self[name] for name in TaskDraft.__annotations__ if name in self and name not in placed]


class GoalForm(TaskForm):
    """A goal: a task with a measure and a judge who is not its owner."""

    title = StringField(_l("Goal"), validators=[Required(), Length(max=LONGEST_TITLE)])
    measure = StringField(
        _l("Measured by"),
        validators=[Required(), Length(max=LONGEST)],
    )
    owner = SelectField(_l("Owner"), validators=[Required()])
    judge = SelectField(_l("Judge"), validators=[Required()])

    def offer(self, owners: Sequence[tuple[int | str, str]]) -> None:
        """Fill both lists; nobody is chosen beforehand, and the secretariat owns no goal."""
        named = [SelectChoice(str(key), name) for key, name in owners]
        self.owner.choices = [SelectChoice("", _l("Choose the owner")), *named]
        self.judge.choices = [SelectChoice("", _l("Choose the judge")), SelectChoice("0", _l("Secretariat")), *named]


def task_filter(args: "MultiDict[str, str]", actor: Actor) -> TaskFilter:
    """What the list's address asks for; unknown values fall back to what the present capacity has to do."""
    owner = args.get("owner", "mine" if actor.is_staff or answers_for(actor) != SECRETARIAT else "all")
    show = args.get("show", Show.TO_DO.value)
    return TaskFilter(
        mine=owner == "mine",
        show=Show(show) if show in {item.value for item in Show} else Show.TO_DO,
        q=args.get("q", "").strip(),
        after=read_cursor("after", date.fromisoformat),
        year=asked_year(),
    )

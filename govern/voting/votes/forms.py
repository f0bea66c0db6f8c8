"""Shape of what is sent about motions, rules and votes."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Protocol

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import lazy_gettext as lazy
from flask_wtf import FlaskForm
from wtforms import (
    BooleanField,
    FieldList,
    Form,
    FormField,
    HiddenField,
    RadioField,
    SelectField,
    SelectMultipleField,
    StringField,
    TextAreaField,
    TimeField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import Length, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from govern.kernel import clock
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.services.cluster.forms import DayToCome
from govern.voting.bylaws.rules.roll import LONGEST_RESOLUTION
from govern.voting.votes.rules.ballots import LONGEST_STATEMENT
from govern.voting.votes.rules.lifecycle import Choice, SubjectDraft
from govern.web.amounts import minor_typed
from govern.web.forms import EditForm, Required, sent_or

SPARE_ROWS = 2
LONGEST_TITLE = 200
LONGEST_TEXT = 100_000
LONGEST_CODE = 40
KINDS = {
    "standard": _l("Standard"),
    "admission": _l("Admission"),
    "other": _l("Something else"),
}
CHOICES = {Choice.YES: _l("For"), Choice.NO: _l("Against"), Choice.ABSTAIN: _l("Abstain")}


class Department(Protocol):
    """A department as the form offers it."""

    id: int
    name: str


class MarksForm(FlaskForm):
    """What stands beside the marks of any ballot."""

    mandate = StringField(_l("Number of your organisation's resolution"), validators=[Length(max=LONGEST_RESOLUTION)])

    def ask_again(self, known: str | None) -> None:
        """Say that the number is missing, where one is asked for. ``known``: the one given before."""
        if known == "" and not (self.mandate.data or "").strip():
            self.mandate.errors = [_("Enter the number of the member's resolution.")]


class BallotForm(MarksForm):
    choice = RadioField(_l("Your vote"), choices=[SelectChoice(c.value, text) for c, text in CHOICES.items()])
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_STATEMENT)])


def read_choice(text: str | None) -> Choice | None:
    return Choice(text) if text in set(Choice) else None


class SubjectRow(Form):
    """One thing a motion touches. Added where it is made: the share of each department, and ``reviewers`` to tick.

    Whoever pays a share of it, or is ticked, reviews it. Budget lines are written in the draft of their budget.
    """

    kind = SelectField(_l("Kind"), choices=[SelectChoice(key, text) for key, text in KINDS.items()], default="other")
    code = StringField(_l("Code"), validators=[Length(max=LONGEST_CODE)])
    title = StringField(_l("Title"), validators=[Length(max=LONGEST_TITLE)])
    own = StringField(_l("Own share"))

    @property
    def is_blank(self) -> bool:
        return not any(field.data for field in self if field.short_name not in {"kind", "reviewers"})


class MotionForm(EditForm):
    """A motion and the rule it is put to the vote under. Made by ``motion_form``."""

    title = StringField(_l("Question"), validators=[Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Text to be decided"), validators=[Required(), Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), validators=[Length(max=LONGEST_TITLE)])
    profile = SelectField(_l("Rule"), validators=[Required()])
    confidential = BooleanField(_l("Closed to others"))
    follows = HiddenField()
    part = HiddenField()
    closes_on = DayToCome(_l("Last day of voting"), validators=[Optional()])
    subjects: "FieldList[Any]"

    @property
    def has_subjects(self) -> bool:
        return "subjects" in self and not all(row.form.is_blank for row in self.subjects)

    @property
    def is_special(self) -> bool:
        """Whether something stands in the fields that are folded away."""
        return bool(self.mover.data or self.confidential.data or self.has_subjects)

    def drafts(self, currency: str) -> list[SubjectDraft]:
        """The rows that were filled in; InputError naming the row for an amount that is none."""
        faults: list[str] = []
        found = [
            _draft(row.form, at, currency, faults)
            for at, row in enumerate(self.subjects.entries, 1)
            if not row.form.is_blank
        ]
        if faults:
            raise InputError(faults)
        return found


def _draft(row: SubjectRow, at: int, currency: str, faults: list[str]) -> SubjectDraft:
    def minor(text: str | None) -> int:
        try:
            return minor_typed(text or "0", currency)
        except InputError as refused:
            faults.extend(_("Subject %(row)s: %(fault)s", row=at, fault=fault) for fault in refused.faults)
            return 0

    shares = {
        int(field.short_name.removeprefix("share_")): minor(field.data)
        for field in row
        if field.short_name.startswith("share_") and field.data and field.data.strip()
    }
    shares = dict.fromkeys(row["reviewers"].data or (), 0) | shares
    code, title = (row.code.data or "").strip(), (row.title.data or "").strip()
    return SubjectDraft(row.kind.data, code, title, minor(row.own.data), shares)


def motion_form(
    departments: Sequence[Department],
    profiles: Sequence[tuple[str, str]],
    data: Mapping[str, Any] | None = None,
    reviewers: Sequence[int] = (),
) -> MotionForm:
    """The form with the rules on offer (code, name), an amount for each department in every row, and spare rows.

    ``reviewers``: the departments that are ticked in spare rows.
    """
    rows = len(data.get("subjects", ())) if data else 0
    asked: dict[str, Any] = {f"share_{department.id}": StringField(department.name) for department in departments}
    asked["reviewers"] = SelectMultipleField(
        _l("Reviewed by"),
        coerce=int,
        choices=[SelectChoice(department.id, department.name) for department in departments],
        default=list(reviewers),
        widget=ListWidget(),
        option_widget=CheckboxInput(),
    )
    row = type("SubjectRowHere", (SubjectRow,), asked)
    subjects: FieldList[Any] = FieldList(FormField(row), min_entries=rows + SPARE_ROWS)
    form: MotionForm = type("MotionFormHere", (MotionForm,), {"subjects": subjects})(**sent_or(data))
    # Nothing is chosen beforehand: the wrong rule is noticed too late to be changed.
    form.profile.choices = [SelectChoice("", _l("Choose a rule")), *(SelectChoice(key, text) for key, text in profiles)]
    return form


def subject_data(drafts: Sequence[SubjectDraft], currency: str) -> list[dict[str, Any]]:
    return [
        {
            "kind": draft.kind,
            "code": draft.code,
            "title": draft.title,
            "reviewers": list(draft.shares),
        }
        | {"own": major_text(draft.own_minor, currency) if draft.own_minor else ""}
        | {f"share_{key}": major_text(minor, currency) for key, minor in draft.shares.items() if minor}
        for draft in drafts
    ]


class RecusingForm(FlaskForm):
    recusals = TextAreaField(_l("Conflict of interest"), validators=[Length(max=LONGEST_TEXT)])

    def recused(self) -> dict[str, str]:
        """Code or name of an elector to ground, from lines such as "M17 supplier" and "Lake Hospital: supplier"."""
        found = {}
        for line in filter(None, map(str.strip, (self.recusals.data or "").splitlines())):
            who, colon, ground = line.partition(":")
            if not colon:
                who, _blank, ground = line.partition(" ")
            found[who.rstrip(" ,")] = ground.strip()
        return found


class ClosingForm(FlaskForm):
    closes_on = DayToCome(_l("Last day of voting"), validators=[Required()])
    closes_at = TimeField(_l("Closing time"), validators=[Optional()])

    def closing(self, zone: str) -> datetime:
        """The first instant that is too late: the time given, or 24:00 of the day."""
        day = self.closes_on.data
        if day is None:
            raise InputError(_("Give the last day of voting."))
        return clock.at_local(day, self.closes_at.data, zone) if self.closes_at.data else clock.end_of_day(day, zone)


class OpeningForm(ClosingForm, RecusingForm):
    """When a vote closes, and who is recused."""


class ReasonForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=2000)])


# --- Shape of what is sent while a vote runs: notice and extension.


class NoticeForm(FlaskForm):
    expires_on = DayToCome(_l("Must have opened by"), validators=[Optional()])

    def expiry(self, zone: str) -> datetime | None:
        return clock.end_of_day(self.expires_on.data, zone) if self.expires_on.data else None


class ExtensionForm(ClosingForm, ReasonForm):
    closes_on = DayToCome(_l("New last day"), validators=[Required()])


# --- Shape of what is sent about recusals.


class ContestForm(FlaskForm):
    code = HiddenField()
    reason = TextAreaField(lazy("Why the reason is wrong"), validators=[Required()])


class RulingForm(FlaskForm):
    code = HiddenField()
    lifted = RadioField(
        lazy("Ruling"),
        choices=[SelectChoice("stands", lazy("It may not vote")), SelectChoice("lifted", lazy("It may vote"))],
        validators=[Required()],
    )
    reason = TextAreaField(lazy("Reason for the ruling"), validators=[Required(), Length(max=2000)])


class PassageForm(FlaskForm):
    """One passage of a text in fields of its own, which ``template`` draws from ``passage_form``."""

    template = ""

    def written(self) -> str:
        """Return the passage as it is stored, "" where it is deleted; InputError for what cannot be."""
        raise NotImplementedError

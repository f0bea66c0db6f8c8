"""The form of a motion and its subjects."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Protocol

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import (
    BooleanField,
    FieldList,
    Form,
    FormField,
    HiddenField,
    SelectField,
    SelectMultipleField,
    StringField,
    TextAreaField,
)
from wtforms.validators import Length, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from govern.kernel.errors import InputError
from govern.services.cluster.forms import DayToCome
from govern.voting.votes.rules.main_document import MainDocument
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, choices_to_pick, sent_or, text_value

SPARE_ROWS = 2
LONGEST_TITLE = 200
LONGEST_TEXT = 100_000
LONGEST_CODE = 40
KINDS = {
    "standard": _l("Standard"),
    "admission": _l("Admission"),
    "other": _l("Something else"),
}


class Department(Protocol):
    """A department as the form offers it."""

    id: int
    name: str


class SubjectRow(Form):
    """One thing a motion touches. Added where it is made: the share of each department, and ``reviewers`` to tick.

    Whoever pays a share of it, or is ticked, reviews it. Budget lines are written in the draft of their budget.
    """

    kind = SelectField(_l("Type"), choices=[SelectChoice(key, text) for key, text in KINDS.items()], default="other")
    code = StringField(_l("Code"), validators=[Length(max=LONGEST_CODE)])
    title = StringField(_l("Title"), validators=[Length(max=LONGEST_TITLE)])
    own = StringField(_l("Cluster's contribution"))

    @property
    def is_blank(self) -> bool:
        return not any(field.data for field in self if field.short_name not in {"kind", "reviewers"})


class MotionForm(EditForm):
    """A motion and the rule it is put to the vote under. Made by ``motion_form``."""

    title = StringField(_l("Question"), validators=[Required(), Length(max=LONGEST_TITLE)])
    file = FileField(_l("Document to be voted on"))
    text = TextAreaField(_l("Text to be voted on"), validators=[Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), validators=[Length(max=LONGEST_TITLE)])
    profile = SelectField(_l("Rule"), validators=[Required()])
    concerned = SelectField(_l("Member concerned"), validators=[Optional()])
    confidential = BooleanField(_l("Confidential"))
    follows = HiddenField()
    part = HiddenField()
    doubted = HiddenField()
    closes_on = DayToCome(_l("Last day of voting"), validators=[Optional()])
    subjects: FieldList[Any]
    document: MainDocument | None = None
    """The one that the motion keeps unless another file is chosen."""

    def validate_text(self, field: TextAreaField) -> None:
        if not self.file.data and self.document is None:
            Required()(self, field)

    @property
    def has_subjects(self) -> bool:
        return "subjects" in self and bool(self._list_meant_rows())

    def _list_meant_rows(self) -> list[tuple[int, SubjectRow]]:
        """Return, with their numbers, the rows that are filled in, or without which a reviewer would be lost."""
        rows = [entry.form for entry in self.subjects]
        reviewing: set[int] = set()
        for row in rows:
            if not row.is_blank:
                reviewing.update(row["reviewers"].data or ())
        meant = []
        for number, row in enumerate(rows, 1):
            # Some departments come ticked in the spare rows.
            ticked = set(row["reviewers"].data or ()) - set(row["reviewers"].default)
            if not row.is_blank or ticked - reviewing:
                meant.append((number, row))
        return meant

    @property
    def is_special(self) -> bool:
        """Whether something stands in the fields that are folded away."""
        names_member = "concerned" in self and self.concerned.data
        is_closed = "confidential" in self and self.confidential.data
        return bool(self.mover.data or names_member or is_closed or self.has_subjects)

    def offer_members(self, members: Iterable[tuple[int, str]], stored_id: int | None) -> None:
        """Fill the choice of the member concerned, with the stored one chosen until another is sent."""
        choices = [SelectChoice(str(key), name) for key, name in members]
        self.concerned.choices = [SelectChoice("", _("None")), *choices]
        if not self.concerned.raw_data:
            self.concerned.data = str(stored_id or "")

    @property
    def concerned_member_id(self) -> int | None:
        chosen = text_value(self.concerned) if "concerned" in self else ""
        return int(chosen) if chosen else None

    def drafts(self, currency: str) -> list[SubjectDraft]:
        """The rows that were filled in; InputError naming the row for an amount that is none."""
        faults: list[str] = []
        found = [_draft(row, at, currency, faults) for at, row in self._list_meant_rows()]
        if faults:
            raise InputError(faults)
        return found


def _draft(row: SubjectRow, at: int, currency: str, faults: list[str]) -> SubjectDraft:
    """Turn row number ``at`` of the motion's form into a subject with its amounts in minor units.

    An amount that cannot be read is added to ``faults`` and counts as 0, so that all rows are checked at once.
    """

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
    # A department that is ticked and pays nothing gets a share of 0, which puts the subject before it for review.
    shares = dict.fromkeys(row["reviewers"].data or (), 0) | shares
    code = (row.code.data or "").strip()
    title = (row.title.data or "").strip()
    return SubjectDraft(row.kind.data, code, title, minor(row.own.data), shares)


def motion_form(
    departments: Sequence[Department],
    profiles: Sequence[tuple[str, str]],
    data: Mapping[str, Any] | None = None,
    reviewers: Sequence[int] = (),
) -> MotionForm:
    """Build the form of a motion, with an amount field for each department in every row of subjects.

    ``profiles`` are the voting rules on offer, as (code, name). ``data`` fills the form unless it was sent.
    ``reviewers`` are the departments that are ticked in the spare rows.
    """
    rows = len(data.get("subjects", ())) if data else 0
    department_fields: dict[str, Any] = {
        f"share_{department.id}": StringField(department.name) for department in departments
    }
    department_fields["reviewers"] = SelectMultipleField(
        _l("Reviewed by"),
        coerce=int,
        choices=[SelectChoice(department.id, department.name) for department in departments],
        default=list(reviewers),
        widget=ListWidget(),
        option_widget=CheckboxInput(),
    )
    # WTForms takes its fields from the class, so classes are made for today's departments and number of rows.
    row = type("SubjectRowHere", (SubjectRow,), department_fields)
    subjects: FieldList[Any] = FieldList(FormField(row), min_entries=rows + SPARE_ROWS)
    form: MotionForm = type("MotionFormHere", (MotionForm,), {"subjects": subjects})(**sent_or(data))
    form.profile.choices = choices_to_pick(_l("Choose a rule"), profiles)
    return form


def subject_data(drafts: Sequence[SubjectDraft], currency: str) -> list[dict[str, Any]]:
    """Return stored subjects as the data for the rows of the motion's form.

    Every department with a share is ticked as a reviewer; one that only reviews has a share of 0, and no amount.
    """
    return [
        {
            "kind": draft.kind,
            "code": draft.code,
            "title": draft.title,
            "reviewers": list(draft.shares),
        }
        | {"own": amount_for_form(draft.own_minor, currency) if draft.own_minor else ""}
        | {f"share_{key}": amount_for_form(minor, currency) for key, minor in draft.shares.items() if minor}
        for draft in drafts
    ]


class PassageForm(FlaskForm):
    """One passage of a text in fields of its own, which ``template`` draws from ``passage_form``."""

    template = ""

    def written(self) -> str:
        """Return the passage as it is stored, "" where it is deleted; InputError for what cannot be."""
        raise NotImplementedError

"""Shape of what is sent about interests."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import HiddenField, RadioField, SelectField, SelectMultipleField, StringField, TextAreaField
from wtforms.validators import Length, Optional
from wtforms.widgets import CheckboxInput

from govern.kernel.errors import InputError
from govern.people.interests.rules import LONGEST_NAME, LONGEST_NOTE, Counterparty, InterestDraft, InterestKind
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

KINDS = {
    InterestKind.SUPPLIER: _l("Supplier"),
    InterestKind.COMPETITOR: _l("Competitor"),
    InterestKind.PARTNER: _l("Partner"),
    InterestKind.CONTRACTOR: _l("Contractor"),
    InterestKind.FUNDER: _l("Funder"),
    InterestKind.OFFICE: _l("Office holder"),
    InterestKind.FAMILY: _l("Family"),
    InterestKind.OWNERSHIP: _l("Common ownership"),
    InterestKind.OTHER: _l("Other"),
}
COUNTERPARTIES = {
    Counterparty.SUBJECT: _l("A budget line or another matter"),
    Counterparty.MEMBER: _l("A member"),
    Counterparty.DEPARTMENT: _l("A government department"),
    Counterparty.OTHER: _l("Another person, organisation or matter"),
}


class SameOwnerForm(FlaskForm):
    """A question that appears only where a new owner's name is like a known one."""

    same_owner = RadioField(_l("Is this the same owner?"), choices=[], validate_choice=False)

    def settle_owner(self, name: str, similar: Sequence[str]) -> str:
        """Return the name to record. InputError, with the question on the form, until that is answered."""
        if not similar:
            return name
        choices = [SelectChoice(known, _("Yes, it is %(name)s", name=known)) for known in similar]
        choices.append(SelectChoice(name, _("No, %(name)s is a different owner", name=name)))
        self.same_owner.choices = choices
        if self.same_owner.data not in (name, *similar):
            raise InputError(
                _(
                    "A name similar to %(name)s is already in the register. Choose whether this is the same owner.",
                    name=name,
                )
            )
        return str(self.same_owner.data)


class EndForm(FlaskForm):
    sold_on = DateField(_l("Last day of ownership"), validators=[Optional()])


class FirstDayForm(EditForm):
    since = DateField(_l("Start date"), validators=[Required()])


class InterestForm(SameOwnerForm):
    """One interest. ``offer`` fills its lists."""

    whose = SelectField(_l("Interest held by"), validators=[Required()])
    kind = SelectField(_l("Type"), choices=[SelectChoice(kind.value, text) for kind, text in KINDS.items()])
    counterparty = SelectField(
        _l("Connected to"), choices=[SelectChoice(kind.value, text) for kind, text in COUNTERPARTIES.items()]
    )
    code = StringField(_l("Budget line or subject code"), validators=[Length(max=LONGEST_NAME)])
    member = SelectField(_l("Member"), coerce=int)
    department = SelectField(_l("Department"), coerce=int)
    name = StringField(_l("Name"), validators=[Length(max=LONGEST_NAME)])
    owner = StringField(_l("Owned by"), validators=[Length(max=LONGEST_NAME)])
    owned = SelectMultipleField(_l("Members that belong to this owner"), coerce=int, option_widget=CheckboxInput())
    since = DateField(_l("Since"), validators=[Required()])
    until = DateField(_l("Until"), validators=[Optional()])
    note = TextAreaField(_l("Note"), validators=[Length(max=LONGEST_NOTE)])

    def offer(
        self,
        whose: Sequence[tuple[str, str]],
        members: Sequence[tuple[int, str]],
        departments: Sequence[tuple[int, str]],
        ownable: Sequence[tuple[int, str]],
    ) -> InterestForm:
        """Fill the lists; 0 stands for none."""
        self.whose.choices = [SelectChoice(key, name) for key, name in whose]
        self.member.choices = [SelectChoice(0, _l("None")), *(SelectChoice(key, name) for key, name in members)]
        self.department.choices = [SelectChoice(0, _l("None")), *(SelectChoice(key, n) for key, n in departments)]
        self.owned.choices = [SelectChoice(key, name) for key, name in ownable]
        return self

    def draft(self) -> InterestDraft:
        """Return what was declared. Only the field of the chosen kind of counterparty counts."""
        counterparty = Counterparty(self.counterparty.data)
        name = self.name.data
        if self.kind.data == InterestKind.OWNERSHIP:
            counterparty = Counterparty.OTHER
            name = self.owner.data
        member_id = None
        department_id = None
        code = ""
        if counterparty is Counterparty.MEMBER:
            member_id = self.member.data or None
        elif counterparty is Counterparty.DEPARTMENT:
            department_id = self.department.data or None
        elif counterparty is Counterparty.SUBJECT:
            code = (self.code.data or "").strip()
        return InterestDraft(
            kind=InterestKind(self.kind.data),
            counterparty=counterparty,
            name=name or "",
            since=self.since.data or date.max,
            until=self.until.data,
            member_id=member_id,
            department_id=department_id,
            code=code,
            note=self.note.data or "",
        )

    @property
    def holder(self) -> tuple[int | None, int | None]:
        """Return whose interest it is as (member id, user id), of which one is None."""
        kind, _colon, key = str(self.whose.data).partition(":")
        if kind == "member":
            return int(key), None
        return None, int(key)


class ConfirmForm(FlaskForm):
    """One click; ``next``: where the person came from."""

    next = HiddenField()


class DutyForm(EditForm):
    """From which day confirmations are asked for; empty: they are not."""

    since = DateField(_l("Ask for annual confirmation from this date"), validators=[Optional()])


@dataclass(frozen=True, slots=True)
class RegisterFilter:
    words: str = ""
    kind: str = ""
    past: bool = False


def register_filter(given: Mapping[str, str]) -> RegisterFilter:
    return RegisterFilter(given.get("q", "").strip()[:LONGEST_NAME], given.get("kind", ""), given.get("past") == "yes")

"""Forms for the attendance list and for proxies."""

from collections.abc import Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, RadioField, SelectField, SelectMultipleField, StringField, TimeField
from wtforms.validators import Length, NumberRange, Optional, ValidationError
from wtforms.widgets import CheckboxInput

from govern.meetings.forms.limits import LONGEST_TITLE
from govern.meetings.models import Attendance
from govern.meetings.queries.member_rows import MemberRow
from govern.meetings.rules.lifecycle import PRESENCES, Presence
from govern.people.accounts.models import User
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required, text_value


class NameForm(EditForm):
    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    organisation = StringField(_l("Organisation"), validators=[Length(max=LONGEST_TITLE)])


class TimesForm(EditForm):
    opened = TimeField(_l("Opened at"), validators=[Required()])
    ended = TimeField(_l("Ended at"), validators=[Optional()])
    from_start = SelectMultipleField(
        _l("People who were there from the start but were marked present later"),
        coerce=int,
        option_widget=CheckboxInput(),
    )


class RecordedTimesForm(TimesForm):
    day = DateField(_l("Date"), validators=[Required()])


class GuestForm(FlaskForm):
    """Somebody who was not invited; a member chosen stands for its name."""

    name = StringField(_l("Name"), validators=[Required(), Length(max=LONGEST_TITLE)])
    member = SelectField(_l("Member"), coerce=int, default=0)
    organisation = StringField(_l("Other organisation"), validators=[Length(max=LONGEST_TITLE)])
    presence = SelectField(
        _l("Attendance"),
        choices=[SelectChoice(p.value, text) for p, text in PRESENCES.items() if p is not Presence.INVITED],
    )

    def offer(self, members: Sequence[tuple[int, str]]) -> None:
        self.names: dict[int, str] = dict(members)
        self.member.choices = [
            SelectChoice(0, _l("Not representing a member")),
            *(SelectChoice(key, name) for key, name in members),
        ]

    @property
    def values(self) -> dict[str, Any]:
        """Return what was entered as the arguments of ``add_attendee``.

        A chosen member gives the organisation its name.
        """
        # 0 is the choice "No member".
        member_id = self.member.data or None
        return {
            "name": self.name.data or "",
            "organisation": self.names[member_id] if member_id else self.organisation.data or "",
            "presence": Presence(self.presence.data),
            "member_id": member_id,
        }


SOMEBODY_ELSE = "other"
BY_PROXY = "proxy"
NOBODY = "nobody"


class MemberRowForm(FlaskForm):
    """Who came for one member. ``came`` is one of the three words above, or a key of ``people``."""

    came = RadioField(_l("Who attended on behalf of this member?"), validators=[Required()])
    name = StringField(_l("Name"), validators=[Length(max=LONGEST_TITLE)])
    holder = SelectField(_l("Proxy holder"), coerce=int, default=0, validate_choice=False)
    paper = StringField(_l("Document"))

    def offer(self, row: MemberRow, holders: Sequence[Attendance], *, takes_proxies: bool) -> None:
        self.people: dict[str, Attendance | User] = {f"line-{line.id}": line for line in row.lines}
        self.people |= {f"user-{user.id}": user for user in row.expected}
        choices = [SelectChoice(key, person.name) for key, person in self.people.items()]
        choices.append(SelectChoice(SOMEBODY_ELSE, _l("Somebody else from this organisation")))
        if takes_proxies:
            choices.append(SelectChoice(BY_PROXY, _l("Another member, by proxy")))
        choices.append(SelectChoice(NOBODY, _l("Nobody")))
        self.came.choices = choices
        holder_choices = [SelectChoice(line.id, line.name_with_organisation) for line in holders]
        self.holder.choices = [SelectChoice(0, _l("Choose a person")), *holder_choices]

    def validate_name(self, field: StringField) -> None:
        if self.came.data == SOMEBODY_ELSE and not text_value(field):
            raise ValidationError(_l("Enter the name of the person who attended."))

    def validate_holder(self, field: SelectField) -> None:
        if self.came.data == BY_PROXY and not field.data:
            raise ValidationError(
                _l(
                    "Choose somebody who attended on behalf of another member. "
                    "You must mark that person as present first."
                )
            )


class SecondCallForm(FlaskForm):
    second_call = BooleanField(_l("The meeting was opened on second call"))
    first_call = TimeField(_l("Time of first call"), validators=[Optional()])
    opened = TimeField(_l("Opened at"), validators=[Optional()], id="second-call-at")


class ProxyForm(FlaskForm):
    """Who votes for a member in a meeting; ``paper`` is for the secretariat."""

    member = SelectField(_l("Member"), coerce=int, validators=[NumberRange(1, message=_l("Choose a member."))])
    holder = SelectField(_l("Proxy holder"), coerce=int, validators=[NumberRange(1, message=_l("Choose a person"))])
    paper = StringField(_l("Document"))

    def offer(self, members: Sequence[tuple[int, str]], holders: Sequence[tuple[int, str]]) -> None:
        """Fill the lists; nobody is chosen beforehand."""
        self.member.choices = [SelectChoice(0, _l("Choose a member.")), *(SelectChoice(*each) for each in members)]
        self.holder.choices = [SelectChoice(0, _l("Choose a person")), *(SelectChoice(*each) for each in holders)]

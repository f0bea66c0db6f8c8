"""Shapes of what is typed on the account pages."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Self

from flask import request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, HiddenField, PasswordField, RadioField, SelectField, StringField
from wtforms.form import BaseForm
from wtforms.validators import InputRequired, Length, Optional, Regexp, ValidationError

from govern.kernel.actor import Actor
from govern.people.accounts.actions.mails import appointment_text
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person, is_usable_address, list_people_at
from govern.people.accounts.queries.people import acts_for, list_held
from govern.people.accounts.rules.appointments import ENDINGS
from govern.people.accounts.rules.leaving import Departure, Successor
from govern.services.cluster.forms import DayToCome
from govern.services.cluster.queries import today_here
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, an_email, date_value, text_value

NEW = "new"
LONGEST_NAME = 120
LONGEST_CODE = 40

THEMES = {"auto": _l("Device default"), "light": _l("Light"), "dark": _l("Dark")}


def secret(field: Field) -> str:
    return str(field.data or "")


def a_usable_address(_form: FlaskForm, field: Field) -> None:
    """Refuse what is neither an email address nor that of a known person. Only for those who may see all people."""
    if not is_usable_address(text_value(field)):
        raise ValidationError(_l("Enter an email address like name@example.org."))


def _an_account_name(_form: FlaskForm, field: Field) -> None:
    """Ask only for an @: whatever address an earlier release stored still signs in."""
    if "@" not in text_value(field):
        raise ValidationError(_l("Enter an email address like name@example.org."))


class SignInForm(FlaskForm):
    email = StringField(_l("Email address"), [Required(), _an_account_name])
    password = PasswordField(_l("Password"), [InputRequired(_l("Enter your password, or ask for a link instead."))])
    next = HiddenField()


class LinkForm(FlaskForm):
    """Where to send a link; the password field of the same page is not read."""

    email = StringField(_l("Email address"), [Required(), _an_account_name])
    next = HiddenField()


class OwnForm(FlaskForm):
    """Something that only this one of the people with a mailbox knows or has."""

    proof = PasswordField(_l("Password"), [Required()])


class ProofForm(OwnForm):
    """Which of the people with one mailbox it is, with a proof."""

    person = RadioField(_l("Who are you?"), [InputRequired(_l("Select your name."))], coerce=int)

    def offer(self, people: Sequence[User]) -> ProofForm:
        self.person.choices = [SelectChoice(user.id, user.name) for user in people]
        return self


class CodeForm(FlaskForm):
    code = StringField(_l("Code"), [Required(), Length(max=LONGEST_CODE)])


class EndSessionForm(FlaskForm):
    """Which session to end: its number, or ``others`` for all but this one."""

    session = StringField(validators=[Regexp(r"^(others|\d{1,18})$", message=_l("Choose a device from the list."))])


class ProfileForm(EditForm):
    name = StringField(_l("Your name"), [Required(), Length(max=LONGEST_NAME)])
    phone = StringField(_l("Phone"), [Length(max=LONGEST_CODE)])
    theme = SelectField(_l("Colour scheme"))
    locale = SelectField(_l("Language"))

    def offer(self, languages: Mapping[str, str]) -> ProfileForm:
        """Offer these languages (code -> name); "" is the cluster's."""
        self.theme.choices = {value: str(label) for value, label in THEMES.items()}
        self.locale.choices = dict(languages)
        return self


class PasswordForm(FlaskForm):
    current = PasswordField(_l("Current password"))
    password = PasswordField(_l("New password"), [Required()])


class AddressForm(FlaskForm):
    email = StringField(_l("New email address"), [Required(), an_email])
    password = PasswordField(_l("Current password"))


class AlsoForm(FlaskForm):
    """The other roles that wait for a person who accepts one."""

    # The action takes only the person's own appointments from it.
    also = CheckboxList(_l("Also accept these roles"), coerce=int, validate_choice=False)

    def offer(self, appointments: Sequence[Appointment]) -> Self:
        """Name these, each ticked until the form is sent."""
        self.also.offer({str(appointment.id): appointment_text(appointment) for appointment in appointments})
        if not self.is_submitted():
            self.also.data = [appointment.id for appointment in appointments]
        return self


class AcceptForm(AlsoForm):
    name = StringField(_l("Your name"), [Required(), Length(max=LONGEST_NAME)])
    password = PasswordField(_l("Password"))


class WhoseForm(FlaskForm):
    """Somebody by address and name. ``whose`` is asked only where others have the address: its person's key, or new."""

    whose = RadioField(_l("Person"), choices=[], validate_choice=False)


class InvitationForm(WhoseForm):
    email = StringField(_l("Email address"), [Required(), a_usable_address])
    name = StringField(_l("Full name"), [Required(), Length(max=LONGEST_NAME)])
    role = SelectField(_l("Role"), [Required()])
    target = SelectField(_l("Acts for"))
    since = DateField(_l("In office since"), [Optional()])
    last_day = DayToCome(_l("Last day"), [Optional()])
    document = StringField(_l("Appointment document"), [Length(max=300)])
    holder = HiddenField()
    """The appointment of the seat's present holder, once the page has asked about them."""
    holder_last_day = DateField(_l("Last day"), [Optional()])


class UninvitedForm(FlaskForm):
    offices = CheckboxList(_l("People to invite"))


class LeavingForm(WhoseForm):
    # The action takes only what the actor may end.
    ends = CheckboxList(_l("Roles and seats"), coerce=int, choices=[], validate_choice=False)
    passes = CheckboxList(_l("Tasks and emails"), choices=[], validate_choice=False)
    closes = BooleanField(_l("Close the account"))
    mistake = BooleanField(_l("The invitation was a mistake"))
    last_day = DateField(_l("Last day"), [Required()])
    email = StringField(_l("Successor's email address"))
    name = StringField(_l("Successor's full name"), [Length(max=LONGEST_NAME)])
    document = StringField(_l("Document"), [Length(max=300)])

    def validate_email(self, field: Field) -> None:
        if text_value(field) or text_value(self.name):
            a_usable_address(self, field)

    @property
    def departure(self) -> Departure:
        email = text_value(self.email)
        return Departure(
            appointment_ids=self.ends.data or (),
            last_day=date_value(self.last_day),
            document=text_value(self.document),
            successor=Successor(email, text_value(self.name)) if email else None,
            belonging_keys=self.passes.data or (),
            closes_account=self.closes.data,
            is_mistake=self.mistake.data,
        )


class OtherRolesForm(BaseForm):
    """Asks, beside a form that ends one role, what becomes of each other role of that person. Nothing is preselected.

    ``labels`` name those roles by the keys of their appointments.
    """

    def __init__(self, labels: Mapping[int, str], *, offers_successor: bool) -> None:
        choices = [SelectChoice("stays", _("Keep this role")), SelectChoice("ends", _("End this role"))]
        if offers_successor:
            choices.append(SelectChoice("passes", _("End this role and pass it to the successor")))
        fields: dict[str, Any] = {}
        for key, label in labels.items():
            message = _("%(label)s: choose one.", label=label)
            fields[f"role-{key}"] = RadioField(label, [InputRequired(message)], choices=choices)
        super().__init__(fields)
        self.appointment_ids = list(labels)
        self.process(request.form)

    def is_answered(self, beside: FlaskForm) -> bool:
        """Validate the answers, and put what is missing among the errors of the form ``beside`` which they stand."""
        if self.validate():
            return True
        beside.form_errors.append(_("Choose what should happen to each of this person's other roles."))
        return False

    def add_to(self, departure: Departure) -> Departure:
        """Return the departure with the roles that end too."""
        ending = [key for key in self.appointment_ids if self[f"role-{key}"].data != "stays"]
        vacant = [key for key in ending if self[f"role-{key}"].data == "ends"]
        return replace(
            departure,
            appointment_ids=[*departure.appointment_ids, *ending],
            left_vacant=vacant,
        )


class EndingForm(EditForm):
    ending = RadioField(
        _l("What happened?"), [Required()], choices={ending.value: words for ending, words in ENDINGS.items()}
    )


class RefusalForm(FlaskForm):
    reason = StringField(_l("Reason"), [Required(), Length(max=300)])


class ErasureForm(FlaskForm):
    reason = StringField(
        _l("Reason"), [InputRequired(_l("Enter the reason for the erasure and who requested it.")), Length(max=300)]
    )


class RescueForm(FlaskForm):
    reason = StringField(
        _l("How did you check this?"), [InputRequired(_l("Explain how you checked this.")), Length(max=300)]
    )


class LostMailboxForm(RescueForm):
    email = StringField(_l("New email address"), [Required(), an_email])


def knows_whose(form: Any, actor: Actor, member_id: int) -> bool:
    """False, with the question on the form, when its address is known and not under the name that was typed.

    The secretariat says whether one of those people is meant, or somebody else with the same mailbox; so does whoever
    speaks for a member that all of them act for. Nobody else learns whose address it is.
    """
    email = text_value(form.email)
    name = text_value(form.name)
    people = {str(user.id): user for user in list_people_at(email)}
    if not people or find_person(email, name):
        return True
    if not actor.is_staff and not all(acts_for(user.id, member_id) for user in people.values()):
        form.email.errors = [_("This email address is registered under a different name. Contact the secretariat.")]
        return False
    choices = [SelectChoice(key, _known_as(user)) for key, user in people.items()]
    if name:
        choices.append(SelectChoice(NEW, _("%(name)s, who uses the same mailbox", name=name)))
    form.whose.choices = choices
    if form.whose.data in people:
        form.name.data = people[form.whose.data].name
    elif form.whose.data != NEW or not name:
        form.whose.errors = [
            _("This email address is already registered under a different name. Select the person you mean.")
        ]
        return False
    return True


def _known_as(user: User) -> str:
    appointments = [label for _held, label in list_held(user.id, today_here()) if label]
    if not appointments:
        return user.name
    return f"{user.name} ({', '.join(dict.fromkeys(appointments))})"


class TermDatesForm(EditForm):
    first_day = DateField(_l("Start date"), validators=[Required()])
    last_day = DateField(_l("Last day"), validators=[Optional()])
    reason = StringField(_l("Reason"), validators=[Required(), Length(max=500)])

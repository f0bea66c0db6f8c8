"""Shape of what is typed about the mail server, and about a restored copy."""

from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, PasswordField, RadioField, StringField, ValidationError
from wtforms.validators import InputRequired, Length, NumberRange, Optional, Regexp

from govern.kernel.errors import InputError
from govern.people.installation.rules.restoring import SERIES, LastNumbers, Series
from govern.services.cluster.queries import last_number
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required, an_email, text_value

LONG = 300
LARGEST_PORT = 65535
ENTER_ADDRESS = _l("Enter an email address like name@example.org.")
SENDER = (InputRequired(ENTER_ADDRESS), Regexp(r"^\s*[^@\s<>,;]+@[^@\s<>,;.]+\.[^@\s<>,;]+\s*$", message=ENTER_ADDRESS))
"""Less strict than a recipient's address: a relay within a hospital may want a sender such as govern@mail.local."""
COPY_ID = _l("Copy this ID from the app registration in Microsoft Entra.")
IDENTIFIER = (InputRequired(COPY_ID), Regexp(r"^\s*[A-Za-z0-9.-]{1,300}\s*$", message=COPY_ID))


class MailForm(EditForm):
    host = StringField(
        _l("Mail server"),
        [
            Required(),
            Length(max=LONG),
            Regexp(r"^\s*[\w.:-]+\s*$", message=_l("Enter only the server name, such as mail.example.org.")),
        ],
    )
    port = IntegerField(
        _l("Port"),
        [
            InputRequired(_l("Enter the port, usually 587 or 465.")),
            NumberRange(1, LARGEST_PORT, message=_l("Enter the port, usually 587 or 465.")),
        ],
        default=587,
    )
    user = StringField(_l("User name"), [Length(max=LONG)])
    password = PasswordField(_l("Password"), [Length(max=LONG)])
    sender = StringField(_l("Sender"), SENDER)


class MicrosoftForm(EditForm):
    """The application that is registered for Govern in a tenant of Microsoft 365, and the mailbox it sends from."""

    tenant = StringField(_l("Directory (tenant) ID"), IDENTIFIER)
    client = StringField(_l("Application (client) ID"), IDENTIFIER)
    secret = PasswordField(_l("Client secret"), [Length(max=LONG)])
    expires_on = DateField(_l("Client secret expiry date"), [Optional()])
    mailbox = StringField(_l("Mailbox"), SENDER)


class TrialForm(FlaskForm):
    """Where a test mail goes. Without an address it goes to whoever asks."""

    to = StringField(_l("Email address"), [Optional(), an_email])


class LastNumberField(StringField):
    """The last number that a series gave in a year. It is never filled in beforehand: the copy cannot know it."""

    def __init__(self, series: Series, year: int, **bound: Any) -> None:
        hint = _("This restored copy contains no numbers of this type. Enter 0 if none were issued.")
        if known := last_number(series.name, year):
            hint = _("The last number in this copy is %(number)s.", number=series.write(year, known))
        super().__init__(f"{series.label} ({year})", description=hint, **bound)
        self.series = series
        self.year = year
        self.sequence: int | None = None

    def pre_validate(self, form: Any) -> None:
        typed = text_value(self)
        if not typed:
            if self.series.is_gapless and form.used.data == "yes":
                raise ValidationError(_("%(label)s: fill in this field.", label=self.label.text))
            return
        try:
            year, self.sequence = self.series.read(typed, self.year)
        except InputError as error:
            raise ValidationError(str(error)) from None
        if year != self.year:
            raise ValidationError(
                _("The number %(number)s does not belong to %(year)s.", number=typed, year=str(self.year))
            )


class RestoreForm(FlaskForm):
    """Whether anything was lost. ``restore_form`` adds a field for each series and year."""

    used = RadioField(
        _l("Did the original installation keep running after the backup was made?"),
        [InputRequired(_l("Choose whether the original installation kept running after the backup was made."))],
        choices=[SelectChoice("yes", _l("Yes, or I am not sure")), SelectChoice("no", _l("No, it was stopped first"))],
    )

    @property
    def says_nothing_lost(self) -> bool:
        return bool(self.used.data == "no")

    @property
    def number_fields(self) -> list[LastNumberField]:
        return [field for field in self if isinstance(field, LastNumberField)]

    @property
    def last_numbers(self) -> LastNumbers:
        numbers = {}
        for field in self.number_fields:
            if field.sequence is not None:
                numbers[field.series.name, field.year] = field.sequence
        return numbers


def restore_form(years: range) -> RestoreForm:
    class Form(RestoreForm):
        pass

    for series in SERIES.values():
        for year in years:
            setattr(Form, f"{series.name}_{year}", LastNumberField(series, year))
    return Form()

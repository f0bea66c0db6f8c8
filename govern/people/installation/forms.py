"""Shape of what is typed about the mail server."""

from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, PasswordField, StringField
from wtforms.validators import InputRequired, Length, NumberRange, Regexp

from govern.web.forms import EditForm, Required

LONG = 300
LARGEST_PORT = 65535
ADDRESS = (
    InputRequired(_l("Type an e-mail address like name@example.org.")),
    Regexp(
        r"^\s*[^@\s<>,;]+@[^@\s<>,;]+\.[^@\s<>,;]+\s*$", message=_l("Type an e-mail address like name@example.org.")
    ),
)
COPY_ID = _l("Copy this ID from the page of the application.")
IDENTIFIER = (InputRequired(COPY_ID), Regexp(r"^\s*[A-Za-z0-9.-]{1,300}\s*$", message=COPY_ID))


class MailForm(EditForm):
    host = StringField(
        _l("Mail server"),
        [
            Required(),
            Length(max=LONG),
            Regexp(r"^\s*[\w.:-]+\s*$", message=_l("Type only its name, such as mail.example.org.")),
        ],
    )
    port = IntegerField(
        _l("Port"),
        [
            InputRequired(_l("Type the port, usually 587 or 465.")),
            NumberRange(1, LARGEST_PORT, message=_l("Type the port, usually 587 or 465.")),
        ],
        default=587,
    )
    user = StringField(_l("User name"), [Length(max=LONG)])
    password = PasswordField(_l("Password"), [Length(max=LONG)])
    sender = StringField(_l("Sender"), ADDRESS)


class MicrosoftForm(EditForm):
    """The application that is registered for Govern in a tenant of Microsoft 365, and the mailbox it sends from."""

    tenant = StringField(_l("Directory (tenant) ID"), IDENTIFIER)
    client = StringField(_l("Application (client) ID"), IDENTIFIER)
    secret = PasswordField(_l("Client secret"), [Length(max=LONG)])
    mailbox = StringField(_l("Mailbox"), ADDRESS)

"""Which mails somebody wants."""

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.services.notifications.rules.mail import MailKind
from govern.web.forms import CheckboxList, EditForm

NAMES = {
    MailKind.VOTES: _l("Reminders to vote"),
    MailKind.TASKS: _l("Task reminders"),
    MailKind.RESULTS: _l("Results of votes"),
}
MEANINGS = {
    MailKind.VOTES: _l("Three days and one day before a vote closes, if you have not yet voted."),
    MailKind.TASKS: _l("Before a task is due, and once a week while it is overdue."),
    MailKind.RESULTS: _l("You can use any of them later to check that the record has not been changed."),
}


class MailsForm(EditForm):
    kinds = CheckboxList(_l("Other emails you get"), choices=[SelectChoice(*one) for one in NAMES.items()])
    weekly = BooleanField(
        _l("One summary on Mondays instead of separate reminders"),
        description=_l("Notices, and the reminder on the last day of a vote, will still be sent straight away."),
    )

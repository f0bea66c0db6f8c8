"""Which mails somebody wants, and the letters on paper that the secretariat sends or enters in any area."""

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, StringField
from wtforms.validators import Length, Optional

from govern.services.notifications.rules.mail import MailKind
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm

LONGEST_HOW = 200
NAMES = {
    MailKind.VOTES: _l("Reminders to vote"),
    MailKind.TASKS: _l("Task reminders"),
    MailKind.RESULTS: _l("Results of votes"),
}
MEANINGS = {
    MailKind.VOTES: _l("Sent three days before a vote closes and again one day before, if you have not voted yet."),
    MailKind.TASKS: _l("Sent before a task is due, and once a week while it is overdue."),
    MailKind.RESULTS: _l("You can use any of these emails later to check that the records have not been changed."),
}


class MailsForm(EditForm):
    kinds = CheckboxList(_l("Other emails you want to receive"), choices=[SelectChoice(*one) for one in NAMES.items()])
    weekly = BooleanField(
        _l("Get one summary on Mondays instead of separate reminders"),
        description=_l("Notices, and the reminder on the last day of a vote, will still be sent straight away."),
    )


class LetterSentForm(FlaskForm):
    """Her word that she has written to somebody. It has no date, because days never run from an earlier one."""

    how = StringField(
        _l("Who did you send it to, and how?"),
        [Length(max=LONGEST_HOW)],
        description=_l("For example: the director, by registered post. The time limit will run from today."),
    )


class EnteredLetterForm(FlaskForm):
    """A letter that she enters for its writer. ``rules.letters.check_date`` says whether its date is possible."""

    dated_on = DateField(_l("Date on the letter"), [Optional()])

"""What is said about minutes from before Govern."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import Field, RadioField, SelectField
from wtforms.form import BaseForm
from wtforms.validators import ValidationError

from govern.meetings.rules.old_minutes import Readers
from govern.services.cluster.queries import today_here
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

FIRST_YEAR = 1800
READERS = {
    Readers.USUAL: _l("Same as for other minutes"),
    Readers.BODY: _l("Confidential"),
    Readers.KEEPERS: _l("Secretariat and auditors only"),
}
MEANINGS = {
    Readers.USUAL: _l(
        "Assembly minutes can be read by all members, office holders, departments and observers. "
        "The minutes of any other body can be read by those who sit on it, the secretariat and auditors."
    ),
    Readers.BODY: _l("The same people as above, except government departments, observers and the treasurer."),
    Readers.KEEPERS: _l("For minutes that mention prices, disputes or staff matters."),
}


def readers_field() -> RadioField:
    choices = [SelectChoice(readers.value, name) for readers, name in READERS.items()]
    return RadioField(_l("Access to the minutes"), choices=choices, default=Readers.USUAL.value)


def a_past_day(_form: BaseForm, field: Field) -> None:
    if field.data and (field.data > today_here() or field.data.year < FIRST_YEAR):
        raise ValidationError(_("%(label)s: enter the date on which the meeting was held.", label=field.label.text))


class OldMinutesForm(EditForm):
    body_id = SelectField(_l("Meeting held by"), [Required()], coerce=int)
    held_on = DateField(_l("Date"), [Required(), a_past_day])
    readers = readers_field()

"""What is entered on the preview of an import."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, SelectField
from wtforms.validators import ValidationError

from govern.meetings.forms.old_minutes import a_past_day, readers_field
from govern.moving_in.rules.file_names import propose_body, propose_day
from govern.people.bodies.models import Body
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import Required, prefilled


class ImportForm(FlaskForm):
    """A kind of table adds its own fields in a subclass. The preview draws each with its description as the hint."""

    skip_faulty = BooleanField(_l("Skip rows with errors when importing"))


class MinutesForm(FlaskForm):
    """``minutes_form`` adds a day and a body for each file, named after its number."""

    body = SelectField(_l("Governing body (if not shown in the list)"), default="")
    readers = readers_field()


def minutes_form(file_names: Sequence[str], bodies: Sequence[Body]) -> MinutesForm:
    """Return the form for these files, filled in with what their names say."""
    choices = {"": _("Choose")} | {str(body.id): body.name for body in bodies}
    fields: dict[str, Field] = {}
    proposed: dict[str, object] = {}
    for number, name in enumerate(file_names):
        fields[f"day_{number}"] = DateField(_("Date of %(name)s", name=name), [Required(), a_past_day])
        fields[f"body_{number}"] = SelectField(_("Governing body for %(name)s", name=name), [_a_body], choices=choices)
        proposed[f"day_{number}"] = propose_day(name)
        proposed[f"body_{number}"] = str(propose_body(name, bodies) or "")
    form: MinutesForm = prefilled(type("FilesForm", (MinutesForm,), fields), **proposed)
    form.body.choices = choices
    return form


def _a_body(form: MinutesForm, field: Field) -> None:
    # No body is assumed, because it decides who reads the minutes.
    if not field.data and not form.body.data:
        raise ValidationError(_("%(label)s: choose one.", label=field.label.text))

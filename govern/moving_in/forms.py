"""The upload of a table, and what is entered on its preview."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired
from wtforms import BooleanField, Field, SelectField
from wtforms.validators import ValidationError

from govern.finance.ledger.forms.books import MoneyAccountField
from govern.meetings.forms.old_minutes import a_past_day, readers_field
from govern.moving_in.rules.file_names import propose_body, propose_day
from govern.people.bodies.models import Body
from govern.people.members.rules.import_plan import Plan
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, Required, prefilled


class UploadForm(FlaskForm):
    file = FileField(_l("File"), [FileRequired(_l("Choose a CSV, Excel or ODS file."))])


class ImportForm(FlaskForm):
    """A kind of table adds its own fields in a subclass. The preview draws each with its description as the hint."""

    skip_faulty = BooleanField(_l("Skip rows with errors when importing"))


class PaymentsForm(ImportForm):
    account = MoneyAccountField(_l("Paid into"))


class MembersForm(ImportForm):
    leave_out = CheckboxList(
        _l("Which of these are duplicates?"),
        description=_l("Ticked rows will not be imported."),
        coerce=int,
        choices=[],
        validate_choice=False,
    )

    def ask_about_duplicates(self, plan: Plan, most: int) -> None:
        """Offer the ``most`` likely duplicates. Those that leave little doubt are ticked beforehand."""
        names = {creation.row: creation.values["name"] for creation in plan.created}
        rows = sorted(plan.duplicates, key=lambda row: not plan.duplicates[row].is_strong)[:most]
        self.leave_out.offer({str(row): _("Row %(row)s: %(name)s", row=row, name=names[row]) for row in rows})
        if not self.is_submitted():
            self.leave_out.data = [row for row in rows if plan.duplicates[row].is_strong]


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

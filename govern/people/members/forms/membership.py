"""Forms that change a membership: status, class, restriction, and the figures of the by-laws."""

from collections.abc import Iterable
from dataclasses import fields
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional

from govern.people.members.forms.fields import LONG, SHORT, texts_of, whole_number_field
from govern.people.members.rules.by_laws import ByLaws
from govern.people.members.rules.status import MemberStatus
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required

STATUS_NAMES = {
    MemberStatus.APPLICANT: _l("Applicant"),
    MemberStatus.ADMITTED: _l("Admitted"),
    MemberStatus.ACTIVE: _l("Active"),
    MemberStatus.SUSPENDED: _l("Suspended"),
    MemberStatus.RESIGNED: _l("Resigned"),
    MemberStatus.EXCLUDED: _l("Excluded"),
    MemberStatus.MISTAKEN: _l("Entered by mistake"),
}


class StatusForm(FlaskForm):
    status = SelectField(_l("New status"), [Required()])
    on = DateField(_l("From"), [Required()])
    reason = TextAreaField(
        _l("Reason"), [InputRequired(_l("Give a reason, such as the decision, letter or rule behind this change."))]
    )
    document = StringField(_l("Document"), [Length(max=LONG)])
    notice_on = DateField(_l("Date of notice"), [Optional()])
    again = CheckboxList(_l("Invite again"), coerce=int, choices=[])


MOST_DAYS = 3650
WHO_READS = _l("Visible to the member, the secretariat and the auditor, but not to other members.")


class ClassForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    code = StringField(
        _l("Code"), [InputRequired(_l("Enter a code, such as %(code)s.", code="GUEST")), Length(max=SHORT)]
    )
    votes = BooleanField(_l("Has a vote"))
    fee_exempt = BooleanField(_l("Exempt from dues"))
    guest_months = whole_number_field(_l("Duration in months"), 0, 120)
    note = StringField(_l("Note"), [Length(max=LONG)])

    def values(self) -> dict[str, Any]:
        """Return the arguments of ``save_class``."""
        return texts_of(self, "name", "code", "note") | {
            "votes": bool(self.votes.data),
            "fee_exempt": bool(self.fee_exempt.data),
            "guest_months": self.guest_months.data,
        }


class AssignForm(FlaskForm):
    chosen = SelectField(_l("Class"), [Required()])
    valid_from = DateField(_l("From"), [Required()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)
    document = StringField(_l("Document"), [Length(max=LONG)])

    def offer(self, classes: Iterable[Any]) -> AssignForm:
        names = {str(membership_class.id): membership_class.name for membership_class in classes}
        self.chosen.choices = {"": _("Choose a class")} | names
        return self


class RestrictForm(FlaskForm):
    valid_from = DateField(_l("Start date"), [Required()])
    valid_to = DateField(_l("Last day"), [Optional()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)
    document = StringField(
        _l("Decision"), [InputRequired(_l("Enter the decision that this is based on.")), Length(max=LONG)]
    )


class LiftForm(FlaskForm):
    on = DateField(_l("From"), [Required()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)


class ByLawsForm(EditForm):
    decision_months = whole_number_field(_l("Months allowed for responding to an application"), 1, 60)
    appeal_days = whole_number_field(_l("Days allowed for appealing against a refusal"), 1, MOST_DAYS)
    notice_months = whole_number_field(_l("Months' notice before a resignation takes effect"), 0, 60)
    change_days = whole_number_field(_l("Days allowed for reporting a change of representative"), 1, MOST_DAYS)
    contact_months = whole_number_field(
        _l("How long to keep an unsuccessful applicant's contact details (months)"), 1, 120
    )
    inside_percent = whole_number_field(_l("Percentage of members based within the territory"), 0, 100)
    open_to_public = BooleanField(_l("Anybody can apply through the public page"))

    def figures(self) -> ByLaws:
        return ByLaws(**{field.name: self[field.name].data for field in fields(ByLaws)})

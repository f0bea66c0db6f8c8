"""Forms of the import of members."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired
from wtforms import BooleanField

from govern.people.members.rules.import_plan import Plan
from govern.web.base_form import FlaskForm
from govern.web.forms import CheckboxList

FIELD_NAMES = {
    "name": _l("Name"),
    "code": _l("Code"),
    "category": _l("Category"),
    "joined_on": _l("Joined on"),
    "left_on": _l("Left on"),
    "status": _l("Status"),
    "website": _l("Website"),
    "email": _l("Email address"),
    "contact": _l("Contact person"),
    "phone": _l("Phone"),
    "delegate": _l("Voting representative (the person who votes)"),
    "delegate_email": _l("Email address of the voting representative"),
    "dues_contact": _l("Dues contact (the person who pays)"),
    "dues_email": _l("Email address of the dues contact"),
    "address": _l("Full address (single field)"),
    "street": _l("Street and number"),
    "street_more": _l("House number or address line 2"),
    "postcode": _l("Postcode"),
    "town": _l("Town"),
    "country": _l("Country"),
    "tax_number": _l("Tax number"),
    "tax_exemption": _l("Reason for tax exemption"),
    "buyer_reference": _l("Reference on invoices"),
    "public_body": _l("Public body"),
    "start_up": _l("Start-up"),
    "needs_mandate": _l("Needs a resolution of its own council to vote"),
    "units": _l("Number of billing units"),
    "year": _l("Reference year for billing units"),
}


class UploadForm(FlaskForm):
    file = FileField(_l("File"), [FileRequired(_l("Choose a CSV, Excel or ODS file."))])


class ApplyForm(FlaskForm):
    skip_refused = BooleanField(_l("Continue without the rows that have errors"))
    leave_out = CheckboxList(_l("Which of these are duplicates?"), coerce=int, choices=[], validate_choice=False)

    def ask_about_duplicates(self, plan: Plan, most: int) -> None:
        """Offer the ``most`` likely duplicates. Those that leave little doubt are ticked beforehand."""
        names = {creation.row: creation.values["name"] for creation in plan.created}
        rows = sorted(plan.duplicates, key=lambda row: not plan.duplicates[row].is_strong)[:most]
        self.leave_out.offer({str(row): _("Row %(row)s: %(name)s", row=row, name=names[row]) for row in rows})
        if not self.is_submitted():
            self.leave_out.data = [row for row in rows if plan.duplicates[row].is_strong]

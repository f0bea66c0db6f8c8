"""What the columns of a member list are called, in an import and in an export."""

from govern.kernel.messages import gettext as _

FIELD_NAMES = {
    "name": _("Name"),
    "code": _("Code"),
    "category": _("Category"),
    "joined_on": _("Joined on"),
    "left_on": _("Left on"),
    "status": _("Status"),
    "website": _("Website"),
    "email": _("Email address"),
    "contact": _("Contact person"),
    "phone": _("Phone"),
    "delegate": _("Voting representative (the person who votes)"),
    "delegate_email": _("Email address of the voting representative"),
    "dues_contact": _("Dues contact (the person who pays)"),
    "dues_email": _("Email address of the dues contact"),
    "address": _("Full address (single field)"),
    "street": _("Street and number"),
    "street_more": _("House number or address line 2"),
    "postcode": _("Postcode"),
    "town": _("Town"),
    "country": _("Country"),
    "tax_number": _("Tax number"),
    "tax_exemption": _("Reason for tax exemption"),
    "buyer_reference": _("Reference on invoices"),
    "public_body": _("Public body"),
    "start_up": _("Start-up"),
    "needs_mandate": _("Needs a resolution of its own council to vote"),
    "units": _("Number of billing units"),
    "year": _("Reference year for billing units"),
}

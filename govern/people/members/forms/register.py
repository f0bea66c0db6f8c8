"""Forms for a member's own data, its declared units, licences and sites."""

from collections.abc import Iterable
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, IntegerField, SelectField, StringField, TextAreaField, ValidationError
from wtforms.validators import InputRequired, Length, Optional

from govern.people.members.forms.billing import BillingFields
from govern.people.members.forms.fields import LONG, SHORT, a_reason, category_choices, only_emails, texts_of
from govern.people.members.forms.figures import FigureField
from govern.people.members.forms.people_details import SharedMailboxForm
from govern.people.members.queries.duplicates import find_likeness
from govern.people.members.rules.import_notes import LONGEST_NOTES
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required, countries

LICENCE_KINDS = {"licence": _l("Licence"), "accreditation": _l("Accreditation"), "insurance": _l("Insurance policy")}


class MemberForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    code = StringField(
        _l("Code"), [InputRequired(_l("Enter a code, such as %(code)s.", code="M25")), Length(max=SHORT)]
    )
    category = SelectField(_l("Category"), [Required()])
    joined_on = DateField(_l("Joined on"), [Optional()])
    website = StringField(_l("Website"), [Length(max=LONG)])
    email = StringField(_l("Email address"), [Optional(), only_emails])
    address = TextAreaField(_l("Full address (single field)"), [Length(max=LONG)])
    street = StringField(_l("Street and number"), [Length(max=LONG)])
    postcode = StringField(_l("Postcode"), [Length(max=SHORT)])
    town = StringField(_l("Town"), [Length(max=LONG)])
    country = SelectField(_l("Country"), default="")
    tax_number = StringField(_l("Tax number"), [Length(max=SHORT)])
    tax_exemption = StringField(_l("Reason for tax exemption"), [Length(max=LONG), a_reason])
    buyer_reference = StringField(_l("Reference on invoices"), [Length(max=LONG)])
    public_body = BooleanField(_l("Public body"))
    needs_mandate = BooleanField(_l("Needs a resolution of its own council to vote"))
    start_up = BooleanField(_l("Start-up"))

    def offer(self, categories: Iterable[Any], country: str = "") -> MemberForm:
        """Offer these categories and every country, with the stored ``country``, which an import may spell freely."""
        self.country.choices = {country: country} | countries()
        self.category.choices = category_choices(categories, blank=_("Choose"))
        return self

    def values(self) -> dict[str, Any]:
        """Return everything but the category, as ``add_member`` and ``change_member`` take it."""
        values = texts_of(self, "name", "code", "website", "email")
        values |= texts_of(self, "address", "street", "postcode", "town", "country")
        values |= texts_of(self, "tax_number", "tax_exemption", "buyer_reference")
        for name in ("joined_on", "public_body", "needs_mandate", "start_up"):
            values[name] = self[name].data
        return values


class NewMemberForm(MemberForm):
    code = StringField(_l("Code"), [Length(max=SHORT)])
    status = SelectField(_l("Status"))
    is_different = BooleanField(_l("This is a different organisation"))

    def validate_is_different(self, field: BooleanField) -> None:
        if field.data:
            return
        if likeness := find_likeness(self.values()):
            raise ValidationError(_("%(likeness)s Is this a different organisation?", likeness=likeness.text))


class UnitsForm(FlaskForm):
    year = IntegerField(_l("Year"), [Required()])
    units = FigureField(_l("Quantity"), [Required()])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class LicenceForm(EditForm):
    number = StringField(_l("Number"), [Required(), Length(max=SHORT)])
    issuer = StringField(_l("Issued by"), [Length(max=LONG)])
    scope = StringField(_l("Scope of the licence"), [Length(max=LONG)])
    kind = SelectField(_l("Type"), choices=[SelectChoice(*one) for one in LICENCE_KINDS.items()], default="licence")
    document = StringField(_l("Document"), [Length(max=LONG)])
    valid_from = DateField(_l("Start date"), [Optional()])
    valid_to = DateField(_l("Last day"), [Optional()])

    def values(self) -> dict[str, Any]:
        """Return the arguments of ``add_licence``."""
        texts = texts_of(self, "number", "issuer", "scope", "kind", "document")
        return texts | {"valid_from": self.valid_from.data, "valid_to": self.valid_to.data}


class LicenceEndForm(EditForm):
    valid_to = DateField(_l("Last day"), [Required()])
    not_renewed = StringField(_l("Reason for not renewing"), [Length(max=LONG)])


class SiteForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    address = StringField(_l("Address"), [Length(max=LONG)])
    jurisdiction = StringField(_l("Jurisdiction"), [Length(max=LONG)])
    inside_territory = BooleanField(_l("Within the cluster's territory"), default=True)

    def values(self) -> dict[str, Any]:
        return texts_of(self, "name", "address", "jurisdiction") | {"inside_territory": self.inside_territory.data}


class EditMemberForm(SharedMailboxForm, MemberForm, BillingFields):
    """``with_people``: a new address also goes to those of its people who had the old one."""

    with_people = BooleanField()
    notes = TextAreaField(_l("Notes"), [Length(max=LONGEST_NOTES)])
    category_from = DateField(_l("Category applies from"), [Optional()])

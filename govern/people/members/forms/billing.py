"""To whom a member's invoices are made out."""

from flask_babel import lazy_gettext as _l
from wtforms import Form, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.people.members.forms.fields import LONG, SHORT
from govern.web.forms import countries, text_value

BILLING_FIELDS = ("billing_name", "billing_address", "billing_country", "billing_tax_number")


class BillingFields(Form):
    billing_name = StringField(_l("Billing name"), [Length(max=LONG)])
    billing_address = TextAreaField(_l("Billing address"), [Length(max=LONG)])
    billing_country = SelectField(_l("Country of the billing address"), [Optional()], choices=countries, default="")
    billing_tax_number = StringField(_l("Tax number for invoices"), [Length(max=SHORT)])

    def billing_values(self) -> dict[str, str]:
        return {name: text_value(self[name]) for name in BILLING_FIELDS}

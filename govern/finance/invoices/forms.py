"""Shapes of what is typed about invoices."""

from dataclasses import asdict, replace
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional, Regexp

from govern.finance.invoices.rules.sender import INVOICES, NOTICES, Sender
from govern.finance.invoices.rules.tax import EXEMPT, OUTSIDE, TAXED, rate_text
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import country_here
from govern.web.amounts import number_for_form
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, countries, text_value

LONG = 300


class OrderForm(EditForm):
    purchase_order = StringField(_l("Purchase order"), [Length(max=LONG)])


class AccountantNumberForm(EditForm):
    number = StringField(pgettext("tax invoice", "Invoice number"), [Length(max=60)])


class SenderForm(FlaskForm):
    issues = RadioField(
        pgettext("tax invoice", "Does your accountant or another program issue your tax invoices?"),
        [Optional()],
        choices=[
            SelectChoice(NOTICES, _l("Yes, send payment notices")),
            SelectChoice(INVOICES, pgettext("tax invoice", "No, send invoices")),
        ],
    )
    seller = StringField(_l("Name"), [Required(), Length(max=LONG)])
    address = TextAreaField(
        _l("Address"), [InputRequired(_l("Enter the address, with each part on its own line.")), Length(max=LONG)]
    )
    country = SelectField(_l("Country"), [Required()], choices=countries)
    registration = StringField(_l("Registration number"), [Length(max=LONG)])
    iban = StringField(_l("Account"), [Length(max=LONG)])
    tax_category = RadioField(
        _l("Tax on dues"),
        choices=[
            SelectChoice(OUTSIDE, _l("Outside the scope of VAT")),
            SelectChoice(EXEMPT, _l("Exempt from VAT")),
            SelectChoice(TAXED, _l("Dues are taxable")),
        ],
        default=OUTSIDE,
    )
    exemption = StringField(
        _l("Reason for not charging VAT"),
        [Length(max=LONG)],
        default=lambda: _("Membership dues are outside the scope of VAT."),
    )
    tax_name = StringField(_l("Name of the tax"), [Length(max=20)])
    tax_rate = StringField(
        _l("Percentage"),
        [Optional(), Regexp(r"[\s%]*\d\d?([.,]\d\d?)?\s*+%?\s*$", message=_l("Enter the rate, such as 18."))],
    )
    vat_id = StringField(_l("Tax number"), [Length(max=LONG)])

    def fill(self, sender: Sender) -> None:
        rate = number_for_form(rate_text(sender.tax_rate)) if sender.tax_rate else ""
        shown = asdict(sender) | {"iban": sender.iban or sender.account, "tax_rate": rate}
        if not sender.address:
            # A new cluster is offered notices. One that bills already must not change over by saving something else.
            shown["issues"] = NOTICES
            shown["country"] = sender.country or country_here()
        for name, value in shown.items():
            if name in self and value:
                self[name].data = value

    def read(self, before: Sender) -> Sender:
        """Return what was typed; what this form does not ask stays as ``before``."""
        typed: dict[str, Any] = {name: text_value(self[name]) for name in asdict(before) if name in self}
        typed["tax_rate"] = int(Fraction(typed["tax_rate"].strip("% ").replace(",", ".") or 0) * 100)
        return replace(before, account="", **typed)


class BillingForm(SenderForm, EditForm):
    bic = StringField(_l("BIC"), [Length(max=LONG)])
    creditor_id = StringField(_l("Creditor identifier"), [Length(max=LONG)])
    payment_link = StringField(_l("Payment link"), [Length(max=LONG)])
    terms = StringField(_l("Payment terms"), [Length(max=LONG)])

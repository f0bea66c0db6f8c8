"""Shapes of what is typed about invoices."""

from dataclasses import replace

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length

from govern.finance.invoices.rules import Sender
from govern.web.forms import EditForm, countries, text_value

LONG = 300


class OrderForm(EditForm):
    """The payer's purchase order."""

    purchase_order = StringField(_l("Purchase order"), [Length(max=LONG)])


class SenderForm(FlaskForm):
    """What no invoice lacks: who bills, and the account to pay to."""

    seller = StringField(_l("Name"), [InputRequired(_l("Type the name for invoices.")), Length(max=LONG)])
    address = TextAreaField(_l("Address"), [InputRequired(_l("Type the address, a line each.")), Length(max=LONG)])
    country = SelectField(_l("Country"), [InputRequired(_l("Choose the country."))], choices=countries)
    registration = StringField(_l("Registration number"), [Length(max=LONG)])
    exemption = StringField(
        _l("Why no VAT is charged"),
        [InputRequired(_l("Say why.")), Length(max=LONG)],
        default=_l("Membership dues are outside the scope of VAT."),
    )
    iban = StringField(_l("IBAN"), [Length(max=LONG)])

    def fill(self, sender: Sender) -> None:
        """Begin with what is known."""
        for name in Sender.__dataclass_fields__:
            if name in self and getattr(sender, name):
                self[name].data = getattr(sender, name)

    def read(self, before: Sender) -> Sender:
        """What was typed; what this form does not ask stays as ``before``."""
        return replace(before, **{name: text_value(self[name]) for name in Sender.__dataclass_fields__ if name in self})


class BillingForm(SenderForm, EditForm):
    """All that invoices and files for banks say about the cluster."""

    tax_category = RadioField(
        _l("VAT on dues"),
        choices=[SelectChoice("O", _l("Outside the scope of VAT")), SelectChoice("E", _l("Exempt from VAT"))],
        validators=[InputRequired(_l("Choose why dues bear no VAT."))],
    )
    vat_id = StringField(_l("VAT number"), [Length(max=LONG)])
    bic = StringField(_l("BIC"), [Length(max=LONG)])
    creditor_id = StringField(_l("Creditor identifier"), [Length(max=LONG)])
    terms = StringField(_l("Payment terms"), [Length(max=LONG)])

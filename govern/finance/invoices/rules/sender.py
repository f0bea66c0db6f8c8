"""What an invoice must say about its sender, and the account numbers it names. Pure.

Sources: EN 16931-1 (BR-9, BR-CO-26, BR-O-02, BR-E-02, BR-E-10, BR-O-10), ISO 13616 (IBAN) and EPC AT-02 (creditor
identifier).
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from stdnum import iban as iban_numbers
from stdnum.eu import at_02

from govern.finance.invoices.rules.tax import OUTSIDE, TAXED, WHOLE_RATE
from govern.kernel.countries import country_names
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.kernel.texts import in_fours

LIKE_IBAN = re.compile(r"[A-Z]{2}\d{2}[A-Z0-9]*")
PLACEHOLDERS = ("amount", "cents", "currency", "reference")
NOTICES = "notices"
INVOICES = "invoices"
SEPA_CURRENCY = "EUR"
BIC = re.compile(r"[A-Z]{6}[A-Z0-9]{2}(?:[A-Z0-9]{3})?")


@dataclass(frozen=True, slots=True)
class Sender:
    """The cluster as its invoices name it; the fields are those of ``models.Billing``."""

    seller: str
    address: str
    country: str
    exemption: str
    tax_category: str = OUTSIDE
    registration: str = ""
    vat_id: str = ""
    iban: str = ""
    bic: str = ""
    creditor_id: str = ""
    terms: str = ""
    tax_name: str = ""
    tax_rate: int = 0
    account: str = ""
    payment_link: str = ""
    issues: str = ""

    @property
    def issues_notices(self) -> bool:
        """Whether somebody else issues the tax invoices, so that bills are payment notices."""
        return self.issues == NOTICES

    @property
    def pay_to(self) -> str:
        return in_fours(self.iban) or self.account


def compact(text: str) -> str:
    """Return an account number or identifier in capitals, without spaces, dots and hyphens."""
    return re.sub(r"[\s.-]", "", text).upper()


def checked_iban(text: str) -> str:
    """Return the IBAN without spaces; InputError when its check digits or its length are wrong."""
    plain = compact(text)
    if not iban_numbers.is_valid(plain, check_country=False):
        raise InputError(_("%(text)s is not a valid IBAN. A digit is wrong or missing.", text=text))
    return plain


def split_account(text: str) -> tuple[str, str]:
    """Return a typed account as (IBAN, other account), one of them empty."""
    # What begins like an IBAN has to be a valid one, or a slip would pass as an account of another kind.
    if LIKE_IBAN.fullmatch(compact(text)):
        return checked_iban(text), ""
    return "", " ".join(text.split())


def checked_bic(text: str) -> str:
    """Return the BIC in capitals, or "" for none; InputError for what is none."""
    plain = compact(text)
    if plain and not BIC.fullmatch(plain):
        raise InputError(
            _("%(text)s is not a valid BIC. A BIC has 8 or 11 characters, using only letters and digits.", text=text)
        )
    return plain


def check_sender(sender: Sender) -> None:
    """Raise an InputError that names everything an invoice needs and ``sender`` lacks."""
    faults: list[str] = []
    if sender.country not in country_names():
        faults.append(_("Enter the country as a two-letter code, such as PT."))
    if not sender.issues_notices:
        faults += _identity_faults(sender)
    faults += _tax_faults(sender)
    if sender.payment_link and not _is_payment_link(sender.payment_link):
        faults.append(
            _("A payment link must begin with https://. It can contain {amount}, {cents}, {currency} and {reference}.")
        )
    if sender.creditor_id and not at_02.is_valid(sender.creditor_id):
        faults.append(
            _(
                "%(creditor_id)s is not a valid creditor identifier. A digit is wrong or missing.",
                creditor_id=sender.creditor_id,
            )
        )
    if faults:
        raise InputError(faults)


def _is_payment_link(link: str) -> bool:
    """Return whether it is an https address whose placeholders can all be filled in."""
    if not re.fullmatch(r"https://[^\s{}/]\S*", link):
        return False
    placeholders = set(re.findall(r"\{([^{}]*)\}", link))
    return placeholders.issubset(PLACEHOLDERS)


def _identity_faults(sender: Sender) -> Iterator[str]:
    """Yield what is wrong with the numbers by which a tax invoice identifies its sender."""
    if sender.tax_category == OUTSIDE and sender.vat_id:
        yield _(
            "You do not need a VAT number if dues are outside the scope of VAT. "
            "Leave the field empty, or choose “Exempt from VAT”."
        )
    if sender.tax_category == OUTSIDE and not sender.registration:
        yield pgettext("tax invoice", "Enter the registration number. An invoice without VAT must identify the issuer.")
    if sender.tax_category != OUTSIDE and not sender.vat_id:
        yield pgettext("tax invoice", "Enter the tax number. It must appear on taxable and tax-exempt invoices.")


def _tax_faults(sender: Sender) -> Iterator[str]:
    if sender.tax_category != TAXED and not sender.exemption:
        yield _("Enter the reason for not charging VAT. It will be printed on every invoice.")
    if sender.tax_category == TAXED and not (sender.tax_name and 0 < sender.tax_rate < WHOLE_RATE):
        yield _("Enter the name of the tax (such as GST) and its rate (such as 18).")


def may_be_paid(sender: Sender) -> bool:
    """Return whether invoices say who bills, and to which account or how to pay."""
    return bool(sender.address and (sender.pay_to or sender.payment_link or sender.terms))


def check_payable(sender: Sender) -> None:
    """Refuse to issue invoices that would not say who bills and how to pay."""
    if not may_be_paid(sender):
        raise RuleBrokenError(_("Enter your billing details and bank account first. Both must appear on invoices."))

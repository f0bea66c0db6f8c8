"""What an invoice is, how it is numbered and referred to, and who may read it. Pure."""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from typing import Any
from xml.etree import ElementTree as ET

from stdnum import iban as iban_numbers
from stdnum import iso11649
from stdnum.eu import at_02
from stdnum.iso7064 import mod_97_10

from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.countries import country_code, country_names
from govern.kernel.currency import Money, exponent, major_text, round_half_up
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message, packed, unpacked
from govern.kernel.messages import gettext as _
from govern.kernel.texts import in_fours, printable


def may_read_invoice(actor: Actor, invoice: object) -> bool:
    """Representatives of a member, the secretariat, the treasurer and auditors may read its invoices and receipts."""
    own = actor.pays_for is not None and actor.pays_for == getattr(invoice, "member_id", None)
    return own or may_read_books(actor)


def may_name_order(actor: Actor, *_objects: object) -> bool:
    """The secretariat may put the payer's purchase order on an invoice."""
    return actor.is_staff


def may_manage_billing(actor: Actor, *_objects: object) -> bool:
    """The secretariat may say what stands on invoices about the cluster."""
    return actor.is_staff


# --- What must stand on an invoice about its sender, and the account numbers it names. Pure.
#
# Sources: EN 16931-1 (BR-9, BR-CO-26, BR-O-02, BR-E-02, BR-E-10, BR-O-10), ISO 13616 (IBAN), EPC AT-02 (creditor
# identifier), the European Payments Council's guideline 069-12 for the QR code.

OUTSIDE, EXEMPT, TAXED = "O", "E", "S"
WHOLE_RATE = 100_00
"""Tax rates are in hundredths of a per cent."""
LIKE_IBAN = re.compile(r"[A-Z]{2}\d{2}[A-Z0-9]*")
PLACEHOLDERS = ("amount", "cents", "currency", "reference")
SEPA_CURRENCY = "EUR"
BIC = re.compile(r"[A-Z]{6}[A-Z0-9]{2}(?:[A-Z0-9]{3})?")
QR_LEAST, QR_MOST = 1, 999_999_999_99
"""Minor units a payment QR may ask for."""
QR_NAME = 70
"""Characters of the payee's name."""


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

    @property
    def pay_to(self) -> str:
        return in_fours(self.iban) or self.account


def tax_on(net_minor: int, rate: int) -> int:
    return round_half_up(Fraction(net_minor * rate, WHOLE_RATE))


def tax_in(part_minor: int, whole_minor: int, tax_minor: int) -> int:
    """Return the tax in a part of an amount that includes ``tax_minor``."""
    return round_half_up(Fraction(part_minor * tax_minor, whole_minor))


def rate_text(rate: int) -> str:
    """Return 1800 as "18", and 770 as "7.7"."""
    return f"{rate // 100}.{rate % 100:02}".rstrip("0").rstrip(".")


def compact(text: str) -> str:
    """Account numbers and identifiers without spaces, in capitals."""
    return re.sub(r"[\s.-]", "", text).upper()


def checked_iban(text: str) -> str:
    """The IBAN without spaces; InputError when its check digits or its length are wrong."""
    plain = compact(text)
    if not iban_numbers.is_valid(plain, check_country=False):
        raise InputError(_("%(text)s is not an IBAN: a digit is wrong or missing.", text=text))
    return plain


def split_account(text: str) -> tuple[str, str]:
    """Return (IBAN, other account), one of them empty. What looks like an IBAN has to be one: InputError."""
    return (checked_iban(text), "") if LIKE_IBAN.fullmatch(compact(text)) else ("", " ".join(text.split()))


def checked_bic(text: str) -> str:
    """The BIC in capitals, or "" for none; InputError for what is none."""
    plain = compact(text)
    if plain and not BIC.fullmatch(plain):
        raise InputError(_("%(text)s is not a BIC: it has 8 or 11 letters and digits.", text=text))
    return plain


def check_sender(sender: Sender) -> None:
    """InputError naming everything an invoice needs and ``sender`` does not have."""
    faults: list[str] = []
    if sender.country not in country_names():
        faults.append(_("Write the country as two letters, such as PT."))
    faults += _tax_faults(sender)
    named = set(re.findall(r"\{([^{}]*)\}", sender.payment_link))
    if sender.payment_link and not (
        re.fullmatch(r"https://[^\s{}/]+\S*", sender.payment_link) and named <= {*PLACEHOLDERS}
    ):
        faults.append(
            _("A payment link begins with https://. It can hold {amount}, {cents}, {currency} and {reference}.")
        )
    if sender.creditor_id and not at_02.is_valid(sender.creditor_id):
        faults.append(
            _(
                "%(creditor_id)s is not a creditor identifier: a digit is wrong or missing.",
                creditor_id=sender.creditor_id,
            )
        )
    if faults:
        raise InputError(faults)


def _tax_faults(sender: Sender) -> Iterator[str]:
    if sender.tax_category == OUTSIDE and sender.vat_id:
        yield _("Dues outside the scope of VAT need no VAT number: leave it empty, or choose exempt.")
    if sender.tax_category == OUTSIDE and not sender.registration:
        yield _("Type the registration number: an invoice without VAT must say who its sender is.")
    if sender.tax_category != OUTSIDE and not sender.vat_id:
        yield _("Type the tax number: an invoice that bears tax or is exempt from it must name it.")
    if sender.tax_category != TAXED and not sender.exemption:
        yield _("Say why no VAT is charged; it is printed on every invoice.")
    if sender.tax_category == TAXED and not (sender.tax_name and 0 < sender.tax_rate < WHOLE_RATE):
        yield _("Type the name of the tax and its rate, such as GST and 18.")


def may_be_paid(sender: Sender) -> bool:
    """Whether invoices say who bills, and to which account or how to pay."""
    return bool(sender.address and (sender.pay_to or sender.payment_link or sender.terms))


def check_payable(sender: Sender) -> None:
    """RuleBrokenError while invoices could not be paid."""
    if not may_be_paid(sender):
        raise RuleBrokenError(_("Fill in first who bills and the bank account: invoices must show both."))


def may_have_qr(currency: str, amount_minor: int, iban: str) -> bool:
    """Whether a payment can be asked for by QR: euros, an amount it can hold, an account that exists by its digits."""
    return (
        currency == SEPA_CURRENCY
        and QR_LEAST <= amount_minor <= QR_MOST
        and bool(iban)
        and iban_numbers.is_valid(iban, check_country=False)
    )


def payment_address(sender: Sender, reference: str, amount_minor: int, currency: str) -> str:
    """Return the cluster's payment link with amount and reference filled in; "" where it has none."""
    address = sender.payment_link
    values = (major_text(amount_minor, currency), str(amount_minor), currency, reference)
    for name, value in zip(PLACEHOLDERS, values, strict=True):
        address = address.replace(f"{{{name}}}", value)
    return address


def transfer_text(sender: Sender, reference: str, amount_minor: int) -> str:
    """What the QR code of a SEPA transfer says, for what ``may_have_qr``: the lines of EPC 069-12, version 002."""
    amount = major_text(amount_minor, SEPA_CURRENCY).rstrip("0").rstrip(".")
    return "\n".join(
        ["BCD", "002", "1", "SCT", sender.bic, sender.seller[:QR_NAME], sender.iban, f"EUR{amount}", "", reference]
    )


# --- What an invoice asks for and why: its kind, its lines, its instalments. Pure; amounts in minor units.

DUES = "dues"
JOINING = "joining"
CHARGE = "charge"
OPENING = "opening"
CREDIT_NOTE = "credit_note"
DEBIT_NOTE = "debit_note"
"""Kinds of invoices. What was taken over from earlier books is an opening balance."""
NOTES = {CREDIT_NOTE: _("Credit note"), DEBIT_NOTE: _("Debit note")}
"""The kinds that answer an invoice, and are no claim by themselves. A debit note takes a credit note back."""
DOCUMENT = "invoice"
"""The kind of issued document under which invoices and notes are stored."""
Parts = Sequence[tuple[date, int]]
"""(due day, minor units) of each instalment."""


@dataclass(frozen=True, slots=True)
class Line:
    """One step of a computation: a sentence, and the amount it contributes (None when it only explains)."""

    text: str
    minor: int | None


@dataclass(frozen=True, slots=True)
class InvoiceDraft:
    """What an invoice will say; its number is drawn when it is issued.

    ``offers``: (last day, minor units less) for who pays everything early. ``amount_minor`` includes the tax.
    """

    member_id: int
    kind: str
    fiscal_year: int
    text: str
    currency: str
    amount_minor: int
    lines: Sequence[Line]
    offers: Parts = ()
    tax_minor: int = 0
    tax_rate: int = 0


IDLE = re.compile(
    r"Cap .* not reached|No cap in this category|No rounding needed|Halves of a minor unit are rounded up"
)
"""What older versions said where nothing changed."""


def name_of(kind: str, number: str) -> str:
    """Return how an invoice or a note is called, with its number."""
    if kind == CREDIT_NOTE:
        return _("Credit note %(number)s", number=number)
    return _("Debit note %(number)s", number=number) if kind == DEBIT_NOTE else _("Invoice %(number)s", number=number)


def lines_of(computation: str) -> list[Line]:
    """The lines of a computation as ``lines_text`` stores it, without those that say that nothing changed."""
    return [
        Line(unpacked(line.get("message", line["text"])), line["minor"])
        for line in json.loads(computation)
        if line["minor"] is not None or not IDLE.fullmatch(line["text"])
    ]


def lines_text(lines: Iterable[Line]) -> str:
    """How lines are stored: canonical JSON, a list of {"text", "minor"}, with "message" for other languages."""
    return canonical_text([_stored(line) for line in lines])


def _stored(line: Line) -> dict[str, Any]:
    message = {"message": packed(line.text)} if isinstance(line.text, Message) else {}
    return {"text": str.__str__(line.text), "minor": line.minor} | message


def parts_left(parts: Parts, paid_minor: int) -> list[tuple[date, int]]:
    """Return what each instalment still asks for once so much is paid, the earliest first; 0 for one that is paid."""
    left = []
    for day, minor in parts:
        taken = min(minor, paid_minor)
        paid_minor -= taken
        left.append((day, minor - taken))
    return left


def check_instalments(parts: Parts, amount_minor: int, currency: str, issued_on: date) -> None:
    """The parts of an invoice are positive, fall due in order, none before the issue, and sum to the invoice."""
    if not parts or any(minor <= 0 for _day, minor in parts):
        raise RuleBrokenError(_("Every instalment asks for an amount above 0."))
    days = [day for day, _minor in parts]
    if days != sorted(days):
        raise RuleBrokenError(_("List the instalments by due day, the earliest first."))
    if days[0] < issued_on:
        raise RuleBrokenError(
            _("No instalment falls due before %(issued_on)s, the day it is agreed.", issued_on=issued_on)
        )
    if (total := sum(minor for _day, minor in parts)) != amount_minor:
        raise RuleBrokenError(
            _(
                "The instalments add up to %(sum)s, the invoice is over %(amount)s.",
                sum=Money(total, currency),
                amount=Money(amount_minor, currency),
            )
        )


# --- An invoice as other programs read it: EN 16931 as CII (UN/CEFACT D22B), profile EN 16931 of Factur-X. Pure.
#
# The numbers in comments are the business terms and rules of EN 16931-1. Amounts are minor units.

FILE_NAME = "factur-x.xml"
PROFILE = "urn:cen.eu:en16931:2017"
TYPE_CODES = {CREDIT_NOTE: "381", DEBIT_NOTE: "383"}
INVOICE_CODE = "380"
TRANSFER, SEPA_TRANSFER, DEBIT = "30", "58", "59"
OUTSIDE_CODE = "VATEX-EU-O"
MOST_DECIMALS = 2
RSM = "urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100"
RAM = "urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100"
UDT = "urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100"
QDT = "urn:un:unece:uncefact:data:standard:QualifiedDataType:100"
PREFIXES = {"rsm": RSM, "ram": RAM, "udt": UDT, "qdt": QDT}
for _prefix, _space in PREFIXES.items():
    ET.register_namespace(_prefix, _space)


@dataclass(frozen=True, slots=True)
class Party:
    """To whom the invoice goes. ``country`` as it was written then; ``country_now``: as the register has it today.

    ``reference``: what the buyer wants to find on it, "" for its code; ``order``: its purchase order.
    """

    code: str
    name: str
    address: str
    country: str
    country_now: str = ""
    reference: str = ""
    order: str = ""

    @property
    def country_code(self) -> str:
        """ISO 3166-1; today's where what was written is no country, "" where neither is."""
        return country_code(self.country) or country_code(self.country_now)


@dataclass(frozen=True, slots=True)
class Item:
    """A line that contributes ``minor`` (negative where a cap takes something off)."""

    text: str
    minor: int


@dataclass(frozen=True, slots=True)
class DirectDebit:
    """The mandate the amount is collected with."""

    mandate: str
    iban: str


@dataclass(frozen=True, slots=True)
class EInvoice:
    """What the file says. ``parts``: (due day, minor units); ``answers``: number and day of the invoice taken back.

    ``period``: first and last day of the fiscal year. ``early``: (day, what settles it all until then). Amounts of a
    credit note are positive here, as its type says.
    """

    number: str
    issued_on: date
    currency: str
    sender: Sender
    party: Party
    items: Sequence[Item]
    notes: Sequence[str]
    reference: str
    parts: Sequence[tuple[date, int]]
    period: tuple[date, date]
    answers: tuple[str, date] | None = None
    debit: DirectDebit | None = None
    early: Sequence[tuple[date, int]] = ()
    kind: str = DUES
    tax_minor: int = 0
    prepaid_minor: int = 0

    @property
    def total(self) -> int:
        return sum(item.minor for item in self.items)


def has_e_invoice(currency: str) -> bool:
    """Whether the standard can say amounts of this currency."""
    return exponent(currency) <= MOST_DECIMALS


def check_ready(invoice: EInvoice) -> None:
    """RuleBrokenError saying what keeps the invoice from being an e-invoice."""
    if not invoice.sender.country:
        raise RuleBrokenError(_("Fill in who bills, under Dues, Billing, before sending e-invoices."))
    if not has_e_invoice(invoice.currency):
        raise RuleBrokenError(_("E-invoices allow two decimals, %(currency)s has more.", currency=invoice.currency))
    if not invoice.party.country_code:
        written = invoice.party.country_now or invoice.party.country
        why = _("%(text)s is no country of the list", text=repr(written)) if written else _("It is missing")
        raise RuleBrokenError(
            _(
                "An e-invoice names the country of %(name)s. %(why)s: choose it in the register.",
                name=invoice.party.name,
                why=why,
            )
        )


def write_xml(invoice: EInvoice) -> bytes:
    """The file, UTF-8. The same invoice gives the same bytes."""
    check_ready(invoice)
    root = ET.Element(f"{{{RSM}}}CrossIndustryInvoice")
    context = _add(_add(root, "rsm:ExchangedDocumentContext"), "ram:GuidelineSpecifiedDocumentContextParameter")
    _add(context, "ram:ID", PROFILE)  # BT-24
    document = _add(root, "rsm:ExchangedDocument")
    _add(document, "ram:ID", invoice.number)
    _add(document, "ram:TypeCode", TYPE_CODES.get(invoice.kind, INVOICE_CODE))
    _day(document, "ram:IssueDateTime", invoice.issued_on)
    for note in invoice.notes:
        _add(_add(document, "ram:IncludedNote"), "ram:Content", note)
    deal = _add(root, "rsm:SupplyChainTradeTransaction")
    for number, item in enumerate(invoice.items, 1):
        _line(deal, number, item, invoice)
    agreement = _add(deal, "ram:ApplicableHeaderTradeAgreement")
    _add(agreement, "ram:BuyerReference", invoice.party.reference or invoice.party.code)  # BT-10
    _seller(_add(agreement, "ram:SellerTradeParty"), invoice.sender)
    _buyer(_add(agreement, "ram:BuyerTradeParty"), invoice)
    if invoice.party.order:
        _add(_add(agreement, "ram:BuyerOrderReferencedDocument"), "ram:IssuerAssignedID", invoice.party.order)  # BT-13
    delivery = _add(deal, "ram:ApplicableHeaderTradeDelivery")  # must be there, and must not be empty
    _add(_add(delivery, "ram:ShipToTradeParty"), "ram:Name", invoice.party.name)  # BT-70
    _settlement(_add(deal, "ram:ApplicableHeaderTradeSettlement"), invoice)
    made: bytes = ET.tostring(root, encoding="UTF-8", xml_declaration=True)
    return made


def with_order(xml: bytes, order: str, notes: Sequence[str]) -> bytes:
    """Return an issued e-invoice with a purchase order that was named later ("" for none), and ``notes`` that date it.

    Payers' programs look for the order in its own field (BT-13), and refuse an invoice that has it only in a note.
    """
    root = ET.fromstring(xml)  # noqa: S314 - a file that write_xml made
    document = next(root.iterfind("rsm:ExchangedDocument", PREFIXES))
    for note in notes:
        _add(_add(document, "ram:IncludedNote"), "ram:Content", note)
    agreement = next(root.iterfind(".//ram:ApplicableHeaderTradeAgreement", PREFIXES))
    for earlier in agreement.findall("ram:BuyerOrderReferencedDocument", PREFIXES):
        agreement.remove(earlier)
    if order:
        _add(_add(agreement, "ram:BuyerOrderReferencedDocument"), "ram:IssuerAssignedID", order)
    made: bytes = ET.tostring(root, encoding="UTF-8", xml_declaration=True)
    return made


def _line(deal: ET.Element, number: int, item: Item, invoice: EInvoice) -> None:
    line = _add(deal, "ram:IncludedSupplyChainTradeLineItem")
    _add(_add(line, "ram:AssociatedDocumentLineDocument"), "ram:LineID", str(number))
    _add(_add(line, "ram:SpecifiedTradeProduct"), "ram:Name", item.text)
    agreement = _add(line, "ram:SpecifiedLineTradeAgreement")
    # BR-27: prices are not negative, so what is taken off is a negative quantity.
    _amount(_add(agreement, "ram:NetPriceProductTradePrice"), "ram:ChargeAmount", abs(item.minor), invoice)
    quantity = _add(_add(line, "ram:SpecifiedLineTradeDelivery"), "ram:BilledQuantity", "-1" if item.minor < 0 else "1")
    quantity.set("unitCode", "C62")
    settlement = _add(line, "ram:SpecifiedLineTradeSettlement")
    tax = _add(settlement, "ram:ApplicableTradeTax")
    _add(tax, "ram:TypeCode", "VAT")
    _add(tax, "ram:CategoryCode", invoice.sender.tax_category)
    _rate(tax, invoice.sender)
    total = _add(settlement, "ram:SpecifiedTradeSettlementLineMonetarySummation")
    _amount(total, "ram:LineTotalAmount", item.minor, invoice)


def _rate(tax: ET.Element, sender: Sender) -> None:
    if sender.tax_category != OUTSIDE:  # BR-O-05: outside the scope there is no rate, not even 0
        _add(tax, "ram:RateApplicablePercent", rate_text(sender.tax_rate))


def _seller(party: ET.Element, sender: Sender) -> None:
    _add(party, "ram:Name", sender.seller)
    if sender.registration:
        _add(_add(party, "ram:SpecifiedLegalOrganization"), "ram:ID", sender.registration)  # BT-30
    _address(party, sender.address, country_code(sender.country) or sender.country)
    if sender.vat_id:
        _add(_add(party, "ram:SpecifiedTaxRegistration"), "ram:ID", sender.vat_id).set("schemeID", "VA")  # BT-31


def _buyer(party: ET.Element, invoice: EInvoice) -> None:
    _add(party, "ram:ID", invoice.party.code)  # BT-46
    _add(party, "ram:Name", invoice.party.name)
    _address(party, invoice.party.address, invoice.party.country_code)


def _address(party: ET.Element, text: str, country: str) -> None:
    """Addresses are kept as people write them: their first lines become the lines of the standard."""
    found = _add(party, "ram:PostalTradeAddress")
    lines = [line.strip(" ,") for line in text.splitlines() if line.strip(" ,")]
    for tag, line in zip(("ram:LineOne", "ram:LineTwo", "ram:LineThree"), lines, strict=False):
        _add(found, tag, line)
    _add(found, "ram:CountryID", country)


def _settlement(settlement: ET.Element, invoice: EInvoice) -> None:
    sender, debit = invoice.sender, invoice.debit
    if debit is not None:
        _add(settlement, "ram:CreditorReferenceID", sender.creditor_id)  # BT-90
    _add(settlement, "ram:PaymentReference", invoice.reference)  # BT-83
    _add(settlement, "ram:InvoiceCurrencyCode", invoice.currency)
    _payment_means(settlement, invoice)
    tax = _add(settlement, "ram:ApplicableTradeTax")
    _amount(tax, "ram:CalculatedAmount", invoice.tax_minor, invoice)
    _add(tax, "ram:TypeCode", "VAT")
    if sender.tax_category != TAXED:  # BR-S-10
        _add(tax, "ram:ExemptionReason", sender.exemption)  # BT-120
    _amount(tax, "ram:BasisAmount", invoice.total, invoice)
    _add(tax, "ram:CategoryCode", sender.tax_category)
    if sender.tax_category == OUTSIDE:
        _add(tax, "ram:ExemptionReasonCode", OUTSIDE_CODE)
    _rate(tax, sender)
    period = _add(settlement, "ram:BillingSpecifiedPeriod")
    _day(period, "ram:StartDateTime", invoice.period[0])
    _day(period, "ram:EndDateTime", invoice.period[1])
    _terms(settlement, invoice)
    total = _add(settlement, "ram:SpecifiedTradeSettlementHeaderMonetarySummation")
    _amount(total, "ram:LineTotalAmount", invoice.total, invoice)
    _amount(total, "ram:TaxBasisTotalAmount", invoice.total, invoice)
    _amount(total, "ram:TaxTotalAmount", invoice.tax_minor, invoice).set("currencyID", invoice.currency)
    _amount(total, "ram:GrandTotalAmount", invoice.total + invoice.tax_minor, invoice)
    if invoice.prepaid_minor:
        _amount(total, "ram:TotalPrepaidAmount", invoice.prepaid_minor, invoice)  # BT-113
    _amount(total, "ram:DuePayableAmount", invoice.total + invoice.tax_minor - invoice.prepaid_minor, invoice)
    if invoice.answers:
        original = _add(settlement, "ram:InvoiceReferencedDocument")
        _add(original, "ram:IssuerAssignedID", invoice.answers[0])  # BT-25
        moment = _add(_add(original, "ram:FormattedIssueDateTime"), "qdt:DateTimeString", _digits(invoice.answers[1]))
        moment.set("format", "102")


def _payment_means(settlement: ET.Element, invoice: EInvoice) -> None:
    if invoice.debit is None and not invoice.sender.pay_to:
        return
    is_sepa = invoice.sender.iban and invoice.currency == SEPA_CURRENCY
    means = _add(settlement, "ram:SpecifiedTradeSettlementPaymentMeans")
    _add(means, "ram:TypeCode", DEBIT if invoice.debit else SEPA_TRANSFER if is_sepa else TRANSFER)
    if invoice.debit is not None:
        _add(_add(means, "ram:PayerPartyDebtorFinancialAccount"), "ram:IBANID", invoice.debit.iban)  # BT-91
        return
    tag = "ram:IBANID" if invoice.sender.iban else "ram:ProprietaryID"  # BT-84
    _add(_add(means, "ram:PayeePartyCreditorFinancialAccount"), tag, invoice.sender.iban or invoice.sender.account)
    if invoice.sender.bic:
        _add(_add(means, "ram:PayeeSpecifiedCreditorFinancialInstitution"), "ram:BICID", invoice.sender.bic)


def _terms(settlement: ET.Element, invoice: EInvoice) -> None:
    """BT-20 names every instalment; BT-9 is the first of their days, as the standard wants it for part payments."""
    terms = _add(settlement, "ram:SpecifiedTradePaymentTerms")
    parts = [{"amount": _sum(minor, invoice), "day": day.isoformat()} for day, minor in invoice.parts]
    said = [_("%(amount)s by %(day)s", **part) for part in parts]
    texts = ["; ".join(map(str, said))] if len(said) > 1 else []
    for day, minor in invoice.early:
        texts.append(str(_("%(amount)s by %(day)s pays all", amount=_sum(minor, invoice), day=day.isoformat())))
    if invoice.sender.terms:
        texts.append(invoice.sender.terms)
    if texts:
        _add(terms, "ram:Description", ". ".join(texts))
    if invoice.parts:
        _day(terms, "ram:DueDateDateTime", invoice.parts[0][0])
    if invoice.debit is not None:
        _add(terms, "ram:DirectDebitMandateID", invoice.debit.mandate)  # BT-89


def _sum(minor: int, invoice: EInvoice) -> str:
    return f"{invoice.currency} {major_text(minor, invoice.currency)}"


def _add(parent: ET.Element, tag: str, text: str | None = None) -> ET.Element:
    prefix, name = tag.split(":")
    child = ET.SubElement(parent, f"{{{PREFIXES[prefix]}}}{name}")
    child.text = printable(str(text)) if text else None
    return child


def _amount(parent: ET.Element, tag: str, minor: int, invoice: EInvoice) -> ET.Element:
    return _add(parent, tag, major_text(minor, invoice.currency))


def _day(parent: ET.Element, tag: str, day: date) -> None:
    _add(_add(parent, tag), "udt:DateTimeString", _digits(day)).set("format", "102")


def _digits(day: date) -> str:
    return f"{day:%Y%m%d}"


_FX = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"
_PROPERTIES = (
    ("DocumentFileName", "The name of the embedded XML document"),
    ("DocumentType", "The type of the hybrid document in capital letters, e.g. INVOICE or ORDER"),
    ("Version", "The actual version of the standard applying to the embedded XML document"),
    ("ConformanceLevel", "The conformance level of the embedded XML document"),
)


def facturx_metadata() -> str:
    """The RDF descriptions that make a PDF a Factur-X invoice; PDF/A wants the properties declared beside their use."""
    pdfa = "http://www.aiim.org/pdfa/ns"
    declared = "".join(
        '<rdf:li rdf:parseType="Resource">'
        f"<pdfaProperty:name>{name}</pdfaProperty:name><pdfaProperty:valueType>Text</pdfaProperty:valueType>"
        f"<pdfaProperty:category>external</pdfaProperty:category>"
        f"<pdfaProperty:description>{text}</pdfaProperty:description></rdf:li>"
        for name, text in _PROPERTIES
    )
    values = dict(zip([name for name, _text in _PROPERTIES], (FILE_NAME, "INVOICE", "1.0", "EN 16931"), strict=True))
    used = "".join(f"<fx:{name}>{value}</fx:{name}>" for name, value in values.items())
    rdf = 'xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"'
    return (
        f'<rdf:Description {rdf} rdf:about="" xmlns:pdfaExtension="{pdfa}/extension/" '
        f'xmlns:pdfaSchema="{pdfa}/schema#" xmlns:pdfaProperty="{pdfa}/property#">'
        '<pdfaExtension:schemas><rdf:Bag><rdf:li rdf:parseType="Resource">'
        "<pdfaSchema:schema>Factur-X PDFA Extension Schema</pdfaSchema:schema>"
        f"<pdfaSchema:namespaceURI>{_FX}</pdfaSchema:namespaceURI><pdfaSchema:prefix>fx</pdfaSchema:prefix>"
        f"<pdfaSchema:property><rdf:Seq>{declared}</rdf:Seq></pdfaSchema:property>"
        "</rdf:li></rdf:Bag></pdfaExtension:schemas></rdf:Description>"
        f'<rdf:Description {rdf} rdf:about="" xmlns:fx="{_FX}">{used}</rdf:Description>'
    )


# --- The payment reference of an invoice: an ISO 11649 creditor reference made of its number, readable both ways. Pure.

NUMBER = re.compile(r"(\d{4})-(\d{4,})")
BODY = re.compile(r"RF\d{2}((?:19|2[012])\d{2})(\d{4,})")


def reference_of(number: str) -> str:
    """``2026-0001`` -> ``RF4820260001``; ValueError for what is no number of an invoice."""
    found = NUMBER.fullmatch(number)
    if found is None:
        raise ValueError(f"{number!r} is not the number of an invoice")
    body = found.group(1) + found.group(2)
    check = mod_97_10.calc_check_digits(f"{body}RF")  # ISO 11649: the letters count behind the body
    return f"RF{check}{body}"


def number_of(reference: str) -> str | None:
    """The invoice number a reference stands for, or None when it is not one of ours or a digit is wrong.

    Spaces and small letters, as people and banks write them, do not matter.
    """
    plain = re.sub(r"\s", "", reference).upper()
    found = BODY.fullmatch(plain)
    if found is None or not iso11649.is_valid(plain):
        return None
    return f"{found.group(1)}-{found.group(2)}"


# --- What an invoice or an entry of the books is for, in the reader's language: its text is stored in English. Pure.

TITLES: tuple[tuple[str, Callable[..., str]], ...] = (
    (r"Dues (\d{4})", lambda year: _("Dues %(year)s", year=year)),
    (r"Joining fee (\d{4})", lambda year: _("Joining fee %(year)s", year=year)),
    (r"Opening balance", lambda: _("Opening balance")),
    (r"Opening balance, (.+)", lambda reference: _("Opening balance, %(reference)s", reference=reference)),
    (r"Fee for reminder (\d+)", lambda level: _("Fee for reminder %(level)s", level=level)),
    (
        r"Charges for the returned debit of (?:invoice )?(.+)",
        lambda number: _("Charges for the returned debit of invoice %(number)s", number=number),
    ),
    (r"Refund asked back", lambda: _("Refund asked back")),
    # What only the books say.
    (r"Write-off: (.+)", lambda text: _("Write-off: %(text)s", text=text)),
    (r"Recovery: (.+)", lambda text: _("Recovery: %(text)s", text=text)),
    (r"Refund: (.+)", lambda text: _("Refund: %(text)s", text=text)),
    (r"Tax withheld: (.+)", lambda text: _("Tax withheld: %(text)s", text=text)),
    (r"Merger: (.+)", lambda text: _("Merger: %(text)s", text=text)),
    (r"Refund asked back: (.+)", lambda text: _("Refund asked back: %(text)s", text=text)),
    (
        r"Debit note (\S+) for (\S+): (.+)",
        lambda number, of, why: _("Debit note %(number)s for %(of)s: %(why)s", number=number, of=of, why=why),
    ),
    (
        r"(.+), invoice (\S+)",
        lambda text, number: _("%(text)s, invoice %(number)s", text=title_of(text), number=number),
    ),
    (
        r"Credit note (\S+) for (\S+): (.+)",
        lambda number, of, why: _("Credit note %(number)s for %(of)s: %(why)s", number=number, of=of, why=why),
    ),
    (r"(.+): income of (\d{4})", lambda text, year: _("%(text)s: income of %(year)s", text=title_of(text), year=year)),
    (r"Payment by (.+)", lambda member: _("Payment by %(member)s", member=member)),
    (r"Opening balances", lambda: _("Opening balances")),
    (
        r"Reversal of entry (\d+): (.+)",
        lambda number, why: _("Reversal of entry %(number)s: %(why)s", number=number, why=why),
    ),
    (r"Taken back: (.+)", lambda text: _("Taken back: %(text)s", text=title_of(text))),
    (r"Payment taken back: (.+)", lambda why: _("Payment taken back: %(why)s", why=title_of(why))),
    (r"The discount is not earned any more", lambda: _("The discount is not earned any more")),
    (
        r"Discount for early payment by (.+)",
        lambda member: _("Discount for early payment by %(member)s", member=member),
    ),
    (r"Credit set against what is owed", lambda: _("Credit set against what is owed")),
    (r"Credit kept for the next invoice", lambda: _("Credit kept for the next invoice")),
    (r"Bank charges", lambda: _("Bank charges")),
    (r"Bank charges: (.+)", lambda text: _("Bank charges: %(text)s", text=text)),
    # Where an entry comes from.
    (
        r"(\S+), paid by (\d{4}-\d\d-\d\d)",
        lambda number, day: _("%(number)s, paid by %(day)s", number=number, day=date.fromisoformat(day)),
    ),
    (r"by hand", lambda: _("by hand")),
    (r"opening balances", lambda: _("opening balances")),
    (r"account", lambda: _("account of a member")),
    (r"settlement", lambda: _("settlement")),
    (r"payment", lambda: _("payment")),
    (r"payment (\d+)", lambda number: _("payment %(number)s", number=number)),
    (r"entry (\d+)", lambda number: _("entry %(number)s", number=number)),
    (r"bank line (\d+)", lambda number: _("bank transaction %(number)s", number=number)),
    (r"debit (\d+)", lambda number: _("direct debit %(number)s", number=number)),
)
"""How Govern writes the text, and what it says."""


def title_of(text: str) -> str:
    """``text`` of an invoice as a message, where Govern wrote it; what a person wrote stays."""
    for pattern, title in TITLES:
        if found := re.fullmatch(pattern, text):
            with suppress(ValueError):  # a person may write of 30 February
                return title(*found.groups())
    return text

"""An invoice as other programs read it: EN 16931 as CII (UN/CEFACT D22B), profile EN 16931 of Factur-X. Pure.

The numbers in comments are the business terms (BT) and rules (BR) of EN 16931-1. The schema fixes the order of the
elements. Amounts are minor units.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from xml.etree import ElementTree as ET

from govern.finance.invoices.rules.claims import CREDIT_NOTE, DEBIT_NOTE, DUES
from govern.finance.invoices.rules.sender import SEPA_CURRENCY, Sender, compact
from govern.finance.invoices.rules.tax import OUTSIDE, TAXED, rate_text
from govern.kernel.countries import country_code
from govern.kernel.currency import exponent, major_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable

FILE_NAME = "factur-x.xml"
PROFILE = "urn:cen.eu:en16931:2017"
TYPE_CODES = {CREDIT_NOTE: "381", DEBIT_NOTE: "383"}
INVOICE_CODE = "380"
TRANSFER = "30"
SEPA_TRANSFER = "58"
DEBIT = "59"
OUTSIDE_CODE = "VATEX-EU-O"
MOST_DECIMALS = 2
VAT_PREFIXES = {"GR": ("EL",), "GB": ("GB", "XI")}
"""Where VAT numbers do not simply begin with the code of their country."""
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

    ``reference``: what the buyer wants to find on it, "" for its code; ``order``: its purchase order. ``address``:
    the lines to print. ``street``, ``postcode`` and ``town`` are empty where that is a text that nobody has split.
    """

    code: str
    name: str
    address: str
    country: str
    country_now: str = ""
    reference: str = ""
    order: str = ""
    street: str = ""
    postcode: str = ""
    town: str = ""
    tax_number: str = ""
    tax_exemption: str = ""
    member_name: str = ""
    """Of the member, where somebody else is billed for it."""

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
    answers: tuple[str, date | None] | None = None
    debit: DirectDebit | None = None
    early: Sequence[tuple[date, int]] = ()
    kind: str = DUES
    tax_minor: int = 0
    prepaid_minor: int = 0

    @property
    def total(self) -> int:
        return sum(item.minor for item in self.items)


def has_e_invoice(currency: str) -> bool:
    """Return whether the standard can express amounts of this currency."""
    return exponent(currency) <= MOST_DECIMALS


def check_ready(invoice: EInvoice) -> None:
    """Refuse an invoice that the standard cannot express: it lacks a country, or its currency has three decimals."""
    if not invoice.sender.country:
        raise RuleBrokenError(_("Enter your billing details under Settings > Billing before you send Factur-X files."))
    if not has_e_invoice(invoice.currency):
        raise RuleBrokenError(
            _("Factur-X allows two decimal places, but %(currency)s has more.", currency=invoice.currency)
        )
    if invoice.party.country_code:
        return
    country = invoice.party.country_now or invoice.party.country
    if country:
        why = _("%(text)s is not in the list of countries", text=repr(country))
    else:
        why = _("No country is recorded")
    raise RuleBrokenError(
        _(
            "A Factur-X file must state the country for %(name)s. %(why)s. Choose the country in the member's record.",
            name=invoice.party.name,
            why=why,
        )
    )


def write_xml(invoice: EInvoice) -> bytes:
    """Return the e-invoice as UTF-8. The same invoice gives the same bytes."""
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
    quantity.set("unitCode", "C62")  # "one", for what has no unit of measure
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
        registration = _add(party, "ram:SpecifiedTaxRegistration")
        _add(registration, "ram:ID", compact(sender.vat_id)).set("schemeID", "VA")  # BT-31


def _buyer(party: ET.Element, invoice: EInvoice) -> None:
    buyer = invoice.party
    # BR-O-02: an invoice outside the scope of VAT names no VAT number.
    as_vat_number = _is_vat_number(buyer) and invoice.sender.tax_category != OUTSIDE
    _add(party, "ram:ID", buyer.code)  # BT-46
    _add(party, "ram:Name", buyer.name)
    if buyer.tax_number and not as_vat_number:
        # The standard has no field for a buyer's other tax numbers; that of its registration is the nearest.
        _add(_add(party, "ram:SpecifiedLegalOrganization"), "ram:ID", buyer.tax_number)  # BT-47
    if buyer.town:
        _address(party, buyer.street, buyer.country_code, postcode=buyer.postcode, town=buyer.town)
    else:
        _address(party, buyer.address, buyer.country_code)
    if as_vat_number:
        registration = _add(party, "ram:SpecifiedTaxRegistration")
        _add(registration, "ram:ID", compact(buyer.tax_number)).set("schemeID", "VA")  # BT-48


def _is_vat_number(buyer: Party) -> bool:
    """Return whether the tax number begins with the code of the buyer's country, as a VAT number must (BR-CO-09)."""
    prefixes = VAT_PREFIXES.get(buyer.country_code, (buyer.country_code,))
    return compact(buyer.tax_number).startswith(prefixes)


def _address(party: ET.Element, text: str, country: str, *, postcode: str = "", town: str = "") -> None:
    """Add an address. The first three lines of ``text`` become those of the standard, as people wrote them."""
    found = _add(party, "ram:PostalTradeAddress")
    if postcode:
        _add(found, "ram:PostcodeCode", postcode)  # BT-53
    lines = [line.strip(" ,") for line in text.splitlines() if line.strip(" ,")]
    for tag, line in zip(("ram:LineOne", "ram:LineTwo", "ram:LineThree"), lines, strict=False):
        _add(found, tag, line)
    if town:
        _add(found, "ram:CityName", town)  # BT-52
    _add(found, "ram:CountryID", country)


def _settlement(settlement: ET.Element, invoice: EInvoice) -> None:
    """Add how and when to pay, the tax and the totals, and the invoice that a note answers."""
    sender = invoice.sender
    if invoice.debit is not None:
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
    first_day, last_day = invoice.period
    _day(period, "ram:StartDateTime", first_day)
    _day(period, "ram:EndDateTime", last_day)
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
        answered_number, answered_on = invoice.answers
        original = _add(settlement, "ram:InvoiceReferencedDocument")
        _add(original, "ram:IssuerAssignedID", answered_number)  # BT-25
        if answered_on is not None:  # BT-26 is optional
            moment = _add(_add(original, "ram:FormattedIssueDateTime"), "qdt:DateTimeString", _digits(answered_on))
            moment.set("format", "102")


def _payment_means(settlement: ET.Element, invoice: EInvoice) -> None:
    """Add how the invoice is paid: by direct debit from the payer's account, or by a transfer to the cluster's."""
    sender = invoice.sender
    if invoice.debit is None and not sender.pay_to:
        return
    means = _add(settlement, "ram:SpecifiedTradeSettlementPaymentMeans")
    if invoice.debit is not None:
        _add(means, "ram:TypeCode", DEBIT)
        _add(_add(means, "ram:PayerPartyDebtorFinancialAccount"), "ram:IBANID", invoice.debit.iban)  # BT-91
        return
    is_sepa = sender.iban and invoice.currency == SEPA_CURRENCY
    _add(means, "ram:TypeCode", SEPA_TRANSFER if is_sepa else TRANSFER)
    account = _add(means, "ram:PayeePartyCreditorFinancialAccount")  # BT-84
    if sender.iban:
        _add(account, "ram:IBANID", sender.iban)
    else:
        _add(account, "ram:ProprietaryID", sender.account)
    if sender.bic:
        _add(_add(means, "ram:PayeeSpecifiedCreditorFinancialInstitution"), "ram:BICID", sender.bic)


def _terms(settlement: ET.Element, invoice: EInvoice) -> None:
    """Add the payment terms. The standard has one due day (BT-9), so instalments are listed in words (BT-20)."""
    terms = _add(settlement, "ram:SpecifiedTradePaymentTerms")
    sentences = []
    if len(invoice.parts) > 1:
        instalments = []
        for day, minor in invoice.parts:
            instalments.append(str(_("%(amount)s by %(day)s", amount=_sum(minor, invoice), day=day.isoformat())))
        sentences.append("; ".join(instalments))
    for day, minor in invoice.early:
        sentences.append(
            str(_("Pay %(amount)s by %(day)s to settle in full", amount=_sum(minor, invoice), day=day.isoformat()))
        )
    if invoice.sender.terms:
        sentences.append(invoice.sender.terms)
    if sentences:
        _add(terms, "ram:Description", ". ".join(sentences))
    if invoice.parts:
        first_due_on, _minor = invoice.parts[0]
        _day(terms, "ram:DueDateDateTime", first_due_on)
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
    """Return the RDF that makes a PDF a Factur-X invoice. PDF/A wants its properties declared beside their use."""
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

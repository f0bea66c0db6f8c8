"""What the pages, the worker and the mail service make of invoices."""

import base64
import struct
import zlib
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from flask_babel import gettext as _
from markupsafe import Markup
from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import get_invoice, list_issued
from govern.finance.invoices.queries.orders import NamedOrder, list_named_orders
from govern.finance.invoices.queries.papers import InvoiceDocument, get_paper, papers_of
from govern.finance.invoices.rules import (
    DOCUMENT,
    FILE_NAME,
    NOTES,
    Sender,
    facturx_metadata,
    may_have_qr,
    payment_address,
    transfer_text,
    with_order,
    write_xml,
)
from govern.kernel import messages
from govern.kernel.errors import RuleBrokenError
from govern.services.documents import queries as documents
from govern.services.documents.handlers import as_issued, draft_wording, pdf_document
from govern.services.documents.rules import Addition, Copy, EmbeddedFile, Wording
from govern.services.files.actions import ExportFile, ExportProgress
from govern.services.notifications.actions.sending import Enclosure
from govern.web import formats, pdf

# --- The payment of an invoice as a QR code that banks' apps read, drawn for a page and for paper.

if TYPE_CHECKING:
    import segno

MASK = 6
"""Every reader takes every mask. Looking for the best of the eight costs more than the rest of the code together."""
DOTS = 8
"""Pixels of a module on paper: 250 to the inch at the size of an invoice's code."""


def payment_code(sender: Sender, reference: str, minor: int, currency: str) -> Markup | None:
    """The code as SVG for a page, or None where the payment cannot be one."""
    code = _code(sender, reference, minor, currency)
    if code is None:
        return None
    return Markup(code.svg_inline(scale=4, border=2, omitsize=True, title=_("Payment code")))  # noqa: S704 - segno's own SVG


def printed_code(sender: Sender, reference: str, minor: int, currency: str) -> Markup | None:
    """The code as an image for a paper; in a PDF it is laid out much faster than the thousand strokes of an SVG."""
    code = _code(sender, reference, minor, currency)
    if code is None:
        return None
    source = base64.b64encode(png(code.matrix)).decode()
    return Markup('<img class="code" alt="{}" src="data:image/png;base64,{}">').format(_("Payment code"), source)


def _code(sender: Sender, reference: str, minor: int, currency: str) -> "segno.QRCode | None":
    """Return the code of a SEPA transfer where there can be one, else that of the payment link."""
    if may_have_qr(currency, minor, sender.iban):
        text = transfer_text(sender, reference, minor)
    elif not (text := payment_address(sender, reference, minor, currency)):
        return None
    import segno  # noqa: PLC0415 - a server that prints nothing does without

    return segno.make_qr(text.encode(), error="m", boost_error=False, mask=MASK)


def png(modules: Sequence[Sequence[int]]) -> bytes:
    """A PNG of rows of modules, 1 for dark: in greys, because WeasyPrint makes three colours of black and white."""
    light_dark = (b"\xff" * DOTS, b"\x00" * DOTS)
    side = len(modules) * DOTS
    # PNG's filter 2 with zeros says "as the line above". That packs well, and every invoice keeps its codes.
    repeated = (b"\x02" + bytes(side)) * (DOTS - 1)
    rows = b"".join(b"\x00" + b"".join([light_dark[one] for one in row]) + repeated for row in modules)
    head = struct.pack(">IIBBBBB", side, side, 8, 0, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + _chunk(b"IHDR", head) + _chunk(b"IDAT", zlib.compress(rows)) + _chunk(b"IEND", b"")


def _chunk(kind: bytes, body: bytes) -> bytes:
    return struct.pack(">I", len(body)) + kind + body + struct.pack(">I", zlib.crc32(kind + body))


# --- The paper of an invoice: a page to print, a PDF with the e-invoice inside, many of them as one file.

MOST_CODES = 4
PAPERS_A_STEP = 100
INVOICES_ZIP = "dues.invoices_zip"


def draft_wordings(invoice_ids: Sequence[int]) -> dict[int, Wording]:
    """Word invoices and notes from the record, each with its e-invoice (Factur-X) where it can be one."""
    invoices = db.session.scalars(select(Invoice).where(Invoice.id.in_(invoice_ids))).all()
    with as_issued():
        return {paper.invoice.id: _draft(paper) for paper in papers_of(invoices)}


def _draft(paper: InvoiceDocument) -> Wording:
    invoice = paper.invoice
    files = []
    xmp = []
    with suppress(RuleBrokenError):  # a country is missing: the paper is an invoice all the same
        files.append(EmbeddedFile(FILE_NAME, write_xml(paper.e_invoice), "Factur-X"))
        xmp.append(facturx_metadata())
    link = ""
    if paper.original is None and paper.parts_to_pay:
        link = payment_address(paper.sender, paper.reference, paper.parts_to_pay[0][1], invoice.currency)
    return draft_wording(
        "invoices/paper.html",
        file_name=_file_name(invoice),
        files=files,
        xmp=xmp,
        paper=paper,
        invoice=invoice,
        currency=invoice.currency,
        original=paper.original,
        sender=paper.sender,
        codes=_codes(paper),
        link=link,
    )


def _file_name(invoice: Invoice) -> str:
    """``invoice-2026-0001``: the same in every language, so that programs find it."""
    kind = invoice.kind.replace("_", "-") if invoice.kind in NOTES else "invoice"
    return f"{kind}-{invoice.number}"


def _codes(paper: InvoiceDocument) -> list[tuple[str, Markup]]:
    """(caption, code) of each way to pay what the credit leaves: less and early, or by instalments.

    None for a credit note, a direct debit or a long plan.
    """
    if paper.original is not None or paper.debit is not None or len(paper.parts) > MOST_CODES:
        return []
    codes = []
    for caption, minor in _ways_to_pay(paper)[-MOST_CODES:]:
        code = printed_code(paper.sender, paper.reference, minor, paper.invoice.currency)
        if code is not None:
            codes.append((caption, code))
    return codes


def _ways_to_pay(paper: InvoiceDocument) -> list[tuple[str, int]]:
    currency = paper.invoice.currency
    shown = formats.current()
    asked = []
    for day, minor in paper.early:
        asked.append((_("%(amount)s by %(day)s", amount=shown.money(minor, currency), day=shown.day(day)), minor))
    for nth, (_day, minor) in enumerate(paper.parts, 1):
        if not minor:
            continue
        if len(paper.parts) > 1:
            caption = _("Instalment %(nth)s", nth=nth)
        elif paper.early:
            caption = _("%(amount)s later", amount=shown.money(minor, currency))
        else:
            caption = _("Scan to pay")
        asked.append((caption, minor))
    return asked


def get_copy(invoice: Invoice) -> Copy:
    return list_copies([invoice])[0]


def list_copies(invoices: Sequence[Invoice]) -> list[Copy]:
    """Return invoices as they were issued, each with the purchase orders that were named since."""
    ids = [invoice.id for invoice in invoices]
    named = list_named_orders(ids)
    copies = []
    for invoice, issued in zip(invoices, documents.list_issued(DOCUMENT, ids), strict=True):
        orders = named.get(invoice.id, [])
        wording = issued.wording
        with suppress(RuleBrokenError):
            xml = _e_invoice(invoice, wording, orders)
            files = [EmbeddedFile(FILE_NAME, xml, "Factur-X")]
            wording = replace(wording, files=files, xmp=wording.xmp or [facturx_metadata()])
        additions = [Addition(one.day, _order_text(one), corrects=True) for one in orders]
        copies.append(Copy(replace(issued, wording=wording), additions))
    return copies


def e_invoice_file(invoice: Invoice) -> tuple[str, bytes]:
    """Return the name and the content of the e-invoice; RuleBrokenError where the invoice says too little for one."""
    wording = documents.get_issued(DOCUMENT, invoice.id).wording
    orders = list_named_orders([invoice.id])[invoice.id]
    return f"{wording.file_name}.xml", _e_invoice(invoice, wording, orders)


def _e_invoice(invoice: Invoice, wording: Wording, orders: Sequence[NamedOrder]) -> bytes:
    with as_issued(wording.language):
        # Where a country was missing at the issue, there can be an e-invoice once the register has it.
        xml = wording.files[0].content if wording.files else write_xml(get_paper(invoice).e_invoice)
        if not orders:
            return xml
        notes = [f"{_('Added on %(day)s:', day=one.day.isoformat())} {_order_text(one)}" for one in orders]
        return with_order(xml, orders[-1].order, notes)


def _order_text(named: NamedOrder) -> str:
    if not named.order:
        return messages.gettext("Purchase order %(before)s no longer applies.", before=named.before)
    if named.before:
        return messages.gettext(
            "Purchase order %(order)s, instead of %(before)s.", order=named.order, before=named.before
        )
    return messages.gettext("Purchase order %(order)s.", order=named.order)


def invoices_zip(step: ExportProgress) -> list[ExportFile]:
    """The next invoices of a year as PDF, for an export of kind ``INVOICES_ZIP``."""
    copies = list_copies(list_issued(step.arguments["year"], after=step.done, limit=PAPERS_A_STEP))
    made = pdf.render_all(pdf_document(copy) for copy in copies)
    names = [f"{copy.issued.wording.file_name}.pdf" for copy in copies]
    return [ExportFile(name, content) for name, content in zip(names, made, strict=True)]


def invoice_enclosure(invoice_id: int, _to: str) -> Enclosure:
    copy = get_copy(get_invoice(invoice_id))
    return Enclosure(f"{copy.issued.wording.file_name}.pdf", "application/pdf", pdf.render(pdf_document(copy)))

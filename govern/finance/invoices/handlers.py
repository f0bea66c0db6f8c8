"""What the pages, the worker and the mail service make of invoices."""

import base64
import struct
import zlib
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from flask_babel import gettext as _
from markupsafe import Markup

from govern.finance.invoices.queries import get_invoice, list_issued
from govern.finance.invoices.queries.papers import InvoiceDocument, get_paper, papers_of
from govern.finance.invoices.rules import (
    FILE_NAME,
    Sender,
    facturx_metadata,
    may_have_qr,
    payment_address,
    transfer_text,
    write_xml,
)
from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.files.actions import ExportFile, ExportProgress
from govern.services.notifications.actions.sending import Enclosure
from govern.web import formats, pdf
from govern.web.pdf import render_document, render_print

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
    """The code as an image for a PDF, which is laid out much faster than the thousand strokes of an SVG."""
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
    rows = b"".join((b"\x00" + b"".join([light_dark[one] for one in row])) * DOTS for row in modules)
    side = len(modules) * DOTS
    head = struct.pack(">IIBBBBB", side, side, 8, 0, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + _chunk(b"IHDR", head) + _chunk(b"IDAT", zlib.compress(rows, 1)) + _chunk(b"IEND", b"")


def _chunk(kind: bytes, body: bytes) -> bytes:
    return struct.pack(">I", len(body)) + kind + body + struct.pack(">I", zlib.crc32(kind + body))


# --- The paper of an invoice: a page to print, a PDF with the e-invoice inside, many of them as one file.

MOST_CODES = 4
PAPERS_A_STEP = 100
INVOICES_ZIP = "dues.invoices_zip"
Drawing = Callable[[Sender, str, int, str], Markup | None]
"""``payment_code`` for a page, ``printed_code`` for a PDF."""


def _codes(paper: InvoiceDocument, draw: Drawing) -> list[tuple[str, Markup]]:
    """(caption, code) of each way to pay: less and early, or by instalments.

    None for a credit note, a direct debit or a long plan.
    """
    if paper.original is not None or paper.debit is not None or len(paper.parts) > MOST_CODES:
        return []
    currency, many = paper.invoice.currency, len(paper.parts) > 1
    shown, early = formats.current(), bool(paper.early)
    asked = [
        (_("%(amount)s by %(day)s", amount=shown.money(minor, currency), day=shown.day(day)), minor)
        for day, minor in paper.early
    ]
    for nth, (_day, minor) in enumerate(paper.parts, 1):
        later = _("%(amount)s later", amount=shown.money(minor, currency)) if early else _("Scan to pay")
        asked.append((_("Instalment %(nth)s", nth=nth) if many else later, minor))
    drawn = [(title, draw(paper.sender, paper.reference, minor, currency)) for title, minor in asked[-MOST_CODES:]]
    return [(title, code) for title, code in drawn if code is not None]


def _context(paper: InvoiceDocument, draw: Drawing) -> dict[str, Any]:
    with translated_for():
        codes = _codes(paper, draw)
    return {
        "paper": paper,
        "invoice": paper.invoice,
        "currency": paper.invoice.currency,
        "original": paper.original,
        "sender": paper.sender,
        "codes": codes,
        "link": payment_address(paper.sender, paper.reference, paper.parts[0][1], paper.invoice.currency),
    }


def invoice_print(paper: InvoiceDocument, notice: str = "") -> str:
    context = _context(paper, payment_code)
    return render_print("invoices/paper.html", language=get_cluster().locale, notice=notice, **context)


def e_invoice_file(paper: InvoiceDocument) -> bytes:
    """The e-invoice in the language of the cluster; RuleBrokenError where it says too little for one."""
    with translated_for():
        return write_xml(paper.e_invoice)


def invoice_document(paper: InvoiceDocument) -> pdf.Document:
    """The invoice to be made a PDF, with the e-invoice inside (Factur-X) where it can be one."""
    context = _context(paper, printed_code)
    html = render_document("invoices/paper.html", language=get_cluster().locale, **context)
    try:
        xml = e_invoice_file(paper)
    except RuleBrokenError:  # nobody has said yet who bills: the paper is an invoice all the same
        return pdf.Document(html)
    return pdf.Document(html, [pdf.Attachment(FILE_NAME, xml, "Factur-X")], [facturx_metadata()])


def invoice_name(paper: InvoiceDocument) -> str:
    """``invoice-2026-0001.pdf``: the same in every language, so that programs find it."""
    return f"{paper.invoice.kind.replace('_', '-') if paper.original else 'invoice'}-{paper.invoice.number}"


def invoices_zip(step: ExportProgress) -> list[ExportFile]:
    """The next invoices of a year as PDF, for an export of kind ``INVOICES_ZIP``."""
    papers = papers_of(list_issued(step.arguments["year"], after=step.done, limit=PAPERS_A_STEP))
    made = pdf.render_all(invoice_document(paper) for paper in papers)
    return [ExportFile(f"{invoice_name(paper)}.pdf", content) for paper, content in zip(papers, made, strict=True)]


def invoice_enclosure(invoice_id: int, _to: str) -> Enclosure:
    paper = get_paper(get_invoice(invoice_id))
    return Enclosure(f"{invoice_name(paper)}.pdf", "application/pdf", pdf.render(invoice_document(paper)))

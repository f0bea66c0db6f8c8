"""The paper of an invoice: a page to print, a PDF with the e-invoice inside, and many of them as one file."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from flask_babel import gettext as _
from markupsafe import Markup
from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.handlers.payment_codes import printed_code
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice, list_issued, list_notes
from govern.finance.invoices.queries.orders import NamedOrder, list_named_orders
from govern.finance.invoices.queries.papers import InvoiceDocument, get_paper, papers_of
from govern.finance.invoices.rules.claims import DOCUMENT, NOTES, OPENING
from govern.finance.invoices.rules.einvoice import FILE_NAME, facturx_metadata, with_order, write_xml
from govern.finance.invoices.rules.payment_codes import payment_address
from govern.kernel import messages
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.services.documents.handlers.rendering import as_issued, draft_wording, pdf_document
from govern.services.documents.queries import issued as issued_queries
from govern.services.documents.rules.wording import Addition, Copy, EmbeddedFile, Wording
from govern.services.files.rules.exports import ExportFile, ExportProgress
from govern.services.notifications.rules.mail import Enclosure
from govern.web import formats, pdf

MOST_CODES = 4
MANY_PAPERS = 50
"""Fewer are printed by one process: each further one would take 50 MB to save a second or two."""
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
    with suppress(RuleBrokenError):  # a notice has none; an invoice that lacks a country is valid without
        files.append(EmbeddedFile(FILE_NAME, write_xml(paper.e_invoice), "Factur-X"))
        xmp.append(facturx_metadata())
    link = ""
    if paper.original is None and paper.parts_to_pay:
        link = payment_address(paper.sender, paper.reference, paper.parts_to_pay[0][1], invoice.currency)
    return draft_wording(
        "invoices/paper.html",
        file_name=_file_name(paper),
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


def _file_name(paper: InvoiceDocument) -> str:
    """Return a name such as ``invoice-2026-0001``: the same in every language, so that programs find it."""
    invoice = paper.invoice
    if invoice.is_notice:
        kind = "correction" if invoice.kind in NOTES else "payment-notice"
    elif invoice.kind in NOTES:
        kind = invoice.kind.replace("_", "-")
    elif invoice.kind == OPENING and paper.sender.issues_notices:
        kind = "bill"
    else:
        kind = "invoice"
    # A number of earlier books may have slashes and blanks.
    number = re.sub(r"[^A-Za-z0-9]+", "-", invoice.number)
    return f"{kind}-{number}"


def _codes(paper: InvoiceDocument) -> list[tuple[str, Markup]]:
    """Return (caption, QR code) for each way to pay what the credit leaves: early for less, or by instalments.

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
        if paper.periods:
            caption = shown.period(paper.periods[nth - 1])
        elif len(paper.parts) > 1:
            caption = _("Instalment %(nth)s", nth=nth)
        elif paper.early:
            caption = _("%(amount)s if paid later", amount=shown.money(minor, currency))
        else:
            caption = _("Scan to pay")
        asked.append((caption, minor))
    return asked


def get_copy(invoice: Invoice) -> Copy:
    return list_copies([invoice])[0]


def list_copies(invoices: Sequence[Invoice]) -> list[Copy]:
    """Return invoices as they were issued, each with the notes and purchase orders that came since."""
    ids = [invoice.id for invoice in invoices]
    named = list_named_orders(ids)
    notes = list_notes(ids)
    copies = []
    for invoice, issued in zip(invoices, issued_queries.list_issued(DOCUMENT, ids), strict=True):
        orders = named.get(invoice.id, [])
        wording = issued.wording
        if any(note.undoes_import for note in notes[invoice.id]):
            wording = _as_void(invoice, wording)
        elif not invoice.is_notice:
            with suppress(RuleBrokenError):
                xml = _e_invoice(invoice, wording, orders)
                files = [EmbeddedFile(FILE_NAME, xml, "Factur-X")]
                wording = replace(wording, files=files, xmp=wording.xmp or [facturx_metadata()])
        additions = [Addition(one.day, _order_text(one), corrects=True) for one in orders]
        for note in notes[invoice.id]:
            additions.append(Addition(note.known_date or note.issued_on, _note_text(invoice, note), corrects=True))
        copies.append(Copy(replace(issued, wording=wording), additions))
    return copies


def _as_void(invoice: Invoice, wording: Wording) -> Wording:
    """Return the wording of an invoice whose import was undone, without anything that a bank or a program would pay.

    A corrected import can bring the same number again, so the file gets a name of its own.
    """
    parts = {name: _without_how_to_pay(part) for name, part in wording.parts.items()}
    return replace(wording, file_name=f"void-{invoice.id}-{wording.file_name}", parts=parts, files=(), xmp=())


def _without_how_to_pay(html: str) -> str:
    """Cut out the section "How to pay", which a paper has once or not at all."""
    before, _start, rest = html.partition('<section class="pay">')
    _section, _end, after = rest.partition("</section>")
    return before + after


def _note_text(answered: Invoice, note: Invoice) -> str:
    """Say what a later note means for the invoice or credit note that it answers."""
    if note.undoes_import:
        return messages.gettext("This invoice is void because its import was undone. Do not pay it.")
    if answered.kind in NOTES:
        return messages.gettext("This document has been reversed by %(number)s.", number=note.number)
    if note.cancels_id == answered.id:
        return messages.gettext(
            "This invoice has been cancelled by credit note %(number)s. Do not pay it.", number=note.number
        )
    amount = Money(abs(note.amount_minor), note.currency)
    if note.amount_minor < 0:
        return messages.gettext(
            "Credit note %(number)s reduces this invoice by %(amount)s.", number=note.number, amount=amount
        )
    return messages.gettext("Document %(number)s reverses a credit of %(amount)s.", number=note.number, amount=amount)


def e_invoice_file(invoice: Invoice) -> tuple[str, bytes]:
    """Return the name and the content of the e-invoice; RuleBrokenError where the invoice says too little for one."""
    for note in list_notes([invoice.id])[invoice.id]:
        if note.undoes_import:
            raise RuleBrokenError(_note_text(invoice, note))
    wording = issued_queries.get_issued(DOCUMENT, invoice.id).wording
    orders = list_named_orders([invoice.id])[invoice.id]
    return f"{wording.file_name}.xml", _e_invoice(invoice, wording, orders)


def _e_invoice(invoice: Invoice, wording: Wording, orders: Sequence[NamedOrder]) -> bytes:
    with as_issued(wording):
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
        return messages.gettext("Purchase order %(order)s replaces %(before)s.", order=named.order, before=named.before)
    return messages.gettext("Purchase order %(order)s.", order=named.order)


def invoices_zip(step: ExportProgress) -> list[ExportFile]:
    """Render the next invoices of a year as PDF, for an export of kind ``INVOICES_ZIP``."""
    copies = list_copies(list_issued(step.arguments["year"], after=step.done, limit=PAPERS_A_STEP))
    documents = (pdf_document(copy) for copy in copies)
    if step.done + len(copies) < MANY_PAPERS:
        made = [pdf.render(document) for document in documents]
    else:
        made = pdf.render_all(documents)
    names = [f"{copy.issued.wording.file_name}.pdf" for copy in copies]
    return [ExportFile(name, content) for name, content in zip(names, made, strict=True)]


def invoice_enclosure(invoice_id: int, _to: str) -> Enclosure:
    copy = get_copy(get_invoice(invoice_id))
    return Enclosure(copy.issued.wording.enclosure_name, "application/pdf", pdf.render(pdf_document(copy)))

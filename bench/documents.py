"""A year's invoices as PDF, as the worker makes them."""

import json
import os
import time
from collections.abc import Iterator
from datetime import date

from sqlalchemy import insert, select

from bench.figures import Figure, Row
from bench.filling import tell
from bench.installation import SQLITE, installed
from bench.unit import both
from govern.extensions import db
from govern.finance.invoices.handlers.papers import INVOICES_ZIP, list_copies
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.invoices import count_issued, list_issued
from govern.finance.invoices.rules.claims import DOCUMENT
from govern.kernel.actor import SYSTEM
from govern.services.documents.actions.fixing import fix_documents
from govern.services.documents.handlers.rendering import pdf_document
from govern.services.files.actions.exports import start_export
from govern.services.files.queries import get_export
from govern.services.jobs.actions.queue import run_chains
from govern.web import pdf

TO_WEASYPRINT = 1.2
YEAR = 1990


def document_rows(invoices: int) -> Iterator[Row]:
    """``invoices`` of one year, from the job to the finished zip: e-invoice, payment code and structure in each."""
    with installed(SQLITE):
        tell()
        _issue(invoices)
        # The story leaves reminders and other jobs, which would be timed with the invoices.
        while run_chains():
            pass
        try:
            floor, seconds = _printing_alone(invoices), _job(invoices)
        finally:
            pdf.printers.close()
    yield Row(
        f"{invoices:,} invoices as PDF, in the worker",
        [Figure("time : WeasyPrint's alone", seconds / floor, TO_WEASYPRINT)],
        f"{both(seconds / invoices * 1000)} each with {os.process_cpu_count()} processes that print",
    )


def _printing_alone(invoices: int) -> float:
    """Seconds for the same pages when their HTML is ready and the processes that print are running."""
    documents = [pdf_document(copy) for copy in list_copies(list_issued(YEAR, after=0, limit=invoices))]
    pdf.render_all(documents[: 2 * (os.process_cpu_count() or 1)])
    began = time.monotonic()
    pdf.render_all(documents)
    return time.monotonic() - began


def _job(invoices: int) -> float:
    start_export(SYSTEM, INVOICES_ZIP, "Invoices", arguments={"year": YEAR}, total=count_issued(YEAR))
    db.session.commit()
    db.session.remove()
    began = time.monotonic()
    while run_chains():
        pass
    seconds = time.monotonic() - began
    export = get_export(1)
    if export.done != invoices or export.file_id is None:
        raise RuntimeError(f"{export.done} of {invoices} invoices were made: {export.fault}")
    return seconds


def _issue(count: int) -> None:
    """Invoices of a year of their own, each with one instalment; not booked, only printed."""
    like = db.session.scalars(select(Invoice).where(Invoice.kind == "dues").order_by(Invoice.id)).first()
    if like is None:
        raise RuntimeError("the story has no invoice")
    plain = {column.key: getattr(like, column.key) for column in Invoice.__table__.columns if column.key != "id"}
    lines = json.loads(like.computation)
    rows = [
        plain
        | {
            "number": f"{YEAR}-{number:04}",
            "year": YEAR,
            "sequence": number,
            "fiscal_year": YEAR,
            "issued_on": date(YEAR, 1, 10),
            "computation": json.dumps(lines),
        }
        for number in range(1, count + 1)
    ]
    keys = db.session.scalars(insert(Invoice).returning(Invoice.id, sort_by_parameter_order=True), rows).all()
    part = {"position": 1, "plan": 1, "agreed_on": date(YEAR, 1, 10), "due_on": date(YEAR, 2, 28)}
    parts = [part | {"invoice_id": key, "amount_minor": like.amount_minor} for key in keys]
    db.session.execute(insert(Instalment), parts)
    fix_documents(DOCUMENT, keys)
    db.session.commit()

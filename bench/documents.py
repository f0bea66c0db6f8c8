"""A year's invoices as PDF, as the worker makes them."""

import json
import os
import time
from collections.abc import Iterator
from datetime import date

from sqlalchemy import insert, select

from bench.figures import Row
from bench.filling import tell
from bench.installation import Installation
from govern.extensions import db
from govern.finance.invoices.handlers import INVOICES_ZIP
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries import count_issued
from govern.kernel.actor import SYSTEM
from govern.services.files.actions import start_making
from govern.services.files.queries import get_making
from govern.services.jobs.actions import run_chains
from govern.web import pdf

SECONDS = 30.0
YEAR = 1990


def document_rows(inst: Installation, invoices: int) -> Iterator[Row]:
    """``invoices`` of one year, from the job to the finished zip: e-invoice, payment code and structure in each."""
    tell()
    _issue(invoices)
    start_making(SYSTEM, INVOICES_ZIP, "Invoices", arguments={"year": YEAR}, total=count_issued(YEAR))
    db.session.commit()
    db.session.remove()
    began = time.monotonic()
    while run_chains():
        pass
    seconds = time.monotonic() - began
    pdf.printers.close()
    making = get_making(1)
    if making.done != invoices or making.file_id is None:
        raise RuntimeError(f"{making.done} of {invoices} invoices were made: {making.fault}")
    yield Row(
        "Documents",
        f"{invoices:,} invoices as PDF, {inst.label}",
        seconds,
        SECONDS * invoices / 1000,
        "at most",
        "s",
        floor="",
        detail=f"{seconds / invoices * 1000:.0f} ms each with {os.cpu_count()} processes that print",
    )
    db.session.rollback()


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
    db.session.commit()

"""Imports of past payments, and what a table would record now."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import PastImport, PastPayment
from govern.finance.banking.queries.imports import SHOWN
from govern.finance.banking.rules.past import Books, PastPlan, plan_past, understood
from govern.finance.invoices.models import Invoice
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import list_names
from govern.people.members.rules import by_text
from govern.services.cluster.queries import get_cluster, written_here
from govern.tables.sheet import Sheet, read_sheet


def plan_of(content: bytes, given: Mapping[str, str], *, today: date) -> PastPlan:
    """What recording the payments of a CSV or XLSX table would do; InputError when it cannot be read as a whole."""
    return plan_for(read_sheet(content, understood, written_here(given)), given, today=today)


def plan_for(sheet: Sheet, given: Mapping[str, str], *, today: date) -> PastPlan:
    members = list_names()
    numbers = db.session.execute(select(Invoice.number, Invoice.member_id))
    recorded = select(PastPayment.identity).where(PastPayment.undone_at.is_(None))
    books = Books(
        {member.id: member.code for member in members},
        by_text(members),
        {row.number: row.member_id for row in numbers},
        get_cluster().currency,
        Counter(db.session.scalars(recorded)),
    )
    return plan_past(sheet, given, books, today)


def get_past_import(import_id: int) -> PastImport:
    """The import, or NotFoundError."""
    return fetch(PastImport, import_id)


def last_past_import() -> PastImport:
    """The newest import that stands; RuleBrokenError when there is none to undo."""
    found = db.session.scalar(
        select(PastImport)
        .where(PastImport.recorded_at.is_not(None), PastImport.undone_at.is_(None))
        .order_by(PastImport.id.desc())
        .limit(1)
    )
    if found is None:
        raise RuleBrokenError(_("There is no import to undo."))
    return found


def list_past_imports() -> Sequence[PastImport]:
    return db.session.scalars(select(PastImport).order_by(PastImport.id.desc()).limit(SHOWN)).all()

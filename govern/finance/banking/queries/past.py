"""Imports of past payments, and what a table of them would record."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import exists, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import PastImport, PastPayment
from govern.finance.banking.queries.imports import IMPORTS_LISTED
from govern.finance.banking.rules.past import Books, PastPlan, plan_past, understood
from govern.finance.dues.models import Payment, Recovery
from govern.finance.dues.queries.opening import list_opening_days
from govern.finance.dues.queries.recoveries import list_recoveries
from govern.finance.invoices.queries.numbers import list_members_by_number
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import list_names
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.services.cluster.queries import get_cluster, written_here
from govern.tables.sheet import Sheet, read_sheet


def plan_of(content: bytes, given: Mapping[str, str], *, today: date) -> PastPlan:
    """Return what recording the payments of a CSV or XLSX file would do. Refuse one that cannot be read."""
    return plan_for(read_sheet(content, understood, written_here(given)), given, today=today)


def plan_for(sheet: Sheet, given: Mapping[str, str], *, today: date) -> PastPlan:
    """Return what recording the payments of a table that is read already would do."""
    members = list_names()
    owners = list_members_by_number()
    recorded = select(PastPayment.identity).where(PastPayment.undone_at.is_(None))
    books = Books(
        codes={member.id: member.code for member in members},
        by_text=index_by_code_and_name(members),
        by_invoice={number: min(member_ids) for number, member_ids in owners.items()},
        shared_numbers={number: member_ids for number, member_ids in owners.items() if len(member_ids) > 1},
        currency=get_cluster().currency,
        recorded=Counter(db.session.scalars(recorded)),
        opening_days=list_opening_days(),
        other_payments=_list_other_payments(),
    )
    return plan_past(sheet, given, books, today)


def _list_other_payments() -> dict[tuple[int, date, int], list[bool]]:
    """Return the payments that no table brought in, as ``Books.other_payments`` describes them."""
    statement = select(Payment.member_id, Payment.received_on, Payment.amount_minor, Payment.reversed_on).where(
        ~exists().where(PastPayment.payment_id == Payment.id), ~Payment.discount.has()
    )
    payments = defaultdict(list)
    for member_id, day, minor, reversed_on in db.session.execute(statement):
        payments[member_id, day, minor].append(reversed_on is None)
    return payments


def get_past_import(import_id: int) -> PastImport:
    return fetch(PastImport, import_id)


def last_past_import() -> PastImport:
    """Return the newest import that is recorded and not undone. Raise RuleBrokenError if there is none."""
    found = db.session.scalar(
        select(PastImport)
        .where(PastImport.recorded_at.is_not(None), PastImport.undone_at.is_(None))
        .order_by(PastImport.id.desc())
        .limit(1)
    )
    if found is None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    return found


def list_past_imports() -> Sequence[PastImport]:
    return db.session.scalars(select(PastImport).order_by(PastImport.id.desc()).limit(IMPORTS_LISTED)).all()


def sum_recovered(run: PastImport) -> int:
    """Return how much of the payments of an import was for debts that were written off."""
    payments = select(PastPayment.payment_id).where(PastPayment.past_import_id == run.id)
    return sum(recovery.amount_minor for recovery in list_recoveries(Recovery.payment_id.in_(payments)))

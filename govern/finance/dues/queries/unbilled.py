"""Which members have not been invoiced for a year."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, Select, and_, exists, extract, select
from sqlalchemy.orm import aliased

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Assessment, EarlierBilling, Tariff
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.rules.claims import DUES, OPENING
from govern.people.members.models import Member
from govern.people.members.queries.payers import belongs_in
from govern.services.cluster.models import SetupSkip
from govern.services.cluster.queries import get_set_up_day
from govern.services.cluster.rules.settings import Past

OCTOBER = 10
DECEMBER = 12


def waiting_for(year: int) -> ColumnElement[bool]:
    """Condition: the member belongs in ``year``, is not spared its dues, and no invoice ever asked it for them."""
    spared = exists().where(Assessment.member_id == Member.id, Assessment.year == year, Assessment.amount_minor == 0)
    # Not correlated: SQLite would walk the invoices of the year once for each member.
    billed = select(Invoice.member_id).where(Invoice.fiscal_year == year, Invoice.kind == DUES).correlate(None)
    return and_(belongs_in(year), ~spared, Member.id.not_in(billed), Member.id.not_in(_billed_earlier(year)))


def is_unbilled(year: int) -> ColumnElement[bool]:
    """Condition: a tariff asks members for dues in ``year``, and no invoice ever has, cancelled ones included."""
    return and_(exists(Member.id).where(waiting_for(year)), exists().where(Tariff.from_year <= year))


def first_unbilled(today: date) -> int:
    """Return the year whose invoices come next: this one while members are not billed for it, else the next."""
    return today.year if db.session.scalar(select(is_unbilled(today.year))) else today.year + 1


def _billed_earlier(year: int) -> Select[int]:
    """Select the members that were invoiced before Govern for all that they owe for ``year``."""
    payer = aliased(Member)
    nothing_is_left = EarlierBilling.resumes_on.is_(None) | (payer.left_on <= EarlierBilling.resumes_on)
    statement = select(EarlierBilling.member_id).join(payer, payer.id == EarlierBilling.member_id)
    return statement.where(EarlierBilling.year == year, nothing_is_left)


def list_billed_earlier(year: int) -> frozenset[int]:
    """Return the ids of the members that were invoiced for all of ``year`` before Govern."""
    return frozenset(db.session.scalars(_billed_earlier(year)))


def list_earlier_billing(year: int) -> Sequence[EarlierBilling]:
    """Return who was invoiced before Govern for ``year``, or for its first periods."""
    return db.session.scalars(select(EarlierBilling).filter_by(year=year).order_by(EarlierBilling.member_id)).all()


def list_resuming(document: engine.Tariff, year: int) -> dict[int, date]:
    """Return by member the day from which Govern bills, where the periods before it were invoiced elsewhere."""
    if document.is_yearly:
        return {}
    return {earlier.member_id: earlier.resumes_on for earlier in list_earlier_billing(year) if earlier.resumes_on}


def may_be_billed_earlier(year: int) -> bool:
    """Return whether the cluster has a past in which it may have invoiced ``year``, and nothing says yet if it did."""
    has_past: ColumnElement[bool]
    if year <= get_set_up_day().year:
        has_past = exists().where(Invoice.kind == OPENING) | exists().where(SetupSkip.step == Past.MOVING_IN)
    else:
        # Next year's dues often go out in December.
        is_due_then = extract("year", Instalment.due_on) == year
        has_past = exists().where(Invoice.kind == OPENING, Instalment.invoice_id == Invoice.id, is_due_then)
    is_billed_here = exists().where(Invoice.kind == DUES, Invoice.fiscal_year == year)
    is_answered = exists().where(EarlierBilling.year == year)
    return bool(db.session.scalar(select(has_past & ~is_billed_here & ~is_answered)))

"""Declared figures, reliefs, what members asked for, and drafts of tariffs."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from sqlalchemy import Row, and_, case, exists, extract, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern import tariffs as engine
from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import (
    NEWEST_TARIFF_FIRST,
    Assessment,
    DuesRequest,
    InvoicePlan,
    Relief,
    Tariff,
    TariffDocument,
    TariffDraft,
    UnitDeclaration,
)
from govern.finance.dues.queries.payers import find_payer
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, read_document
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, DeclarationState, ReliefKind
from govern.finance.dues.rules.figures import Asking, label_of
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.rules.claims import DUES
from govern.kernel.actor import SYSTEM
from govern.people.members.models import Category, Member, UnitReport
from govern.people.members.queries.categories import list_categories
from govern.people.members.queries.register import get_card
from govern.services.audit.queries.entries import find_acting_user
from govern.tariffs.payers import POINTS
from govern.tariffs.reading import is_money

SHOWN = 200


def get_declaration(declaration_id: int) -> UnitDeclaration:
    return fetch(UnitDeclaration, declaration_id)


def list_declarable(member_id: int, year: int) -> list[tuple[str, str]]:
    """Return (name, label) of what a member may declare for ``year``: what its dues count, then lasting facts."""
    tariff = find_tariff(year)
    category = get_card(member_id).category
    # Without a tariff, only what the member's category counts is known.
    if tariff is None:
        return [(engine.key_of_label(category.unit), category.unit)] if category.unit else []
    document = engine_of(tariff)
    keys = Asking(document, year).keys_of(find_payer(member_id, year), category.unit)
    return [(key, label_of(key, category.unit, document)) for key in keys]


def find_document_asking(name: str, year: int) -> engine.Tariff | None:
    """Return the tariff that says what a declared name means: that of ``year``, unless only a draft reads it."""
    first = None
    for document in _list_documents(year):
        if name in _names_read(document):
            return document
        first = first or document
    return first


def _list_documents(year: int) -> Iterator[engine.Tariff]:
    if tariff := find_tariff(year):
        yield engine_of(tariff)
    for draft in list_drafts():
        yield read_document(draft.document)


def _names_read(document: engine.Tariff) -> list[str]:
    return [*engine.figures_read(document), *engine.facts_read(document)]


FACTS = ("category", "class", "kind", "country", "start_up", "public_body", "age", "nth", "member_years", "founded")
"""What every member has beside what it declares."""


def list_names() -> list[str]:
    """Return the names that formulas can use: units of categories, those of the newest tariff, and common facts."""
    written = select(TariffDocument.document).join(Tariff, Tariff.id == TariffDocument.tariff_id)
    newest = db.session.scalar(written.order_by(*NEWEST_TARIFF_FIRST).limit(1))
    document = read_document(newest) if newest else None
    units = {engine.key_of_label(category.unit) for category in list_categories() if category.unit}
    known = {*document.units, *document.attributes} if document is not None else set()
    return sorted(units | known | set(FACTS))


def list_counted_keys() -> set[str]:
    """Return the keys of the counts for which members have figures, declared or in the register."""
    keys = set(db.session.scalars(select(UnitDeclaration.unit).distinct()))
    registered = select(Category.unit).join(Member, Member.category_id == Category.id)
    for label in db.session.scalars(registered.join(UnitReport, UnitReport.member_id == Member.id).distinct()):
        keys |= engine.names_of_label(label)
    return keys


def get_relief(relief_id: int) -> Relief:
    return fetch(Relief, relief_id)


def find_invoice_before(relief: Relief) -> Invoice | None:
    """Return the invoice of dues that was issued before this relief could lower it, or None."""
    if relief.kind not in AT_ASSESSMENT:
        return None
    years = range(relief.valid_from.year, relief.valid_to.year + 1)
    found = (find_live_invoice(relief.member_id, year) for year in years)
    return next((invoice for invoice in found if invoice is not None), None)


def _late() -> Any:
    """Select for a relief the first live invoice whose dues were computed before the relief was approved.

    That invoice asks for too much, and the list of reliefs points it out.
    """
    asking = aliased(Invoice)
    note = aliased(Invoice)
    first = extract("year", Relief.valid_from)
    last = extract("year", Relief.valid_to)
    computed = and_(Assessment.member_id == asking.member_id, Assessment.year == asking.fiscal_year)
    return (
        select(func.min(asking.id))
        .join(Assessment, computed)
        .where(
            asking.member_id == Relief.member_id,
            asking.kind == DUES,
            asking.fiscal_year.between(first, last),
            ~exists().where(note.cancels_id == asking.id),
            Assessment.assessed_at < Relief.approved_at,
            Relief.kind.in_(AT_ASSESSMENT),
        )
        .correlate(Relief)
        .scalar_subquery()
    )


def list_reliefs(year: int | None = None) -> Sequence[Row[Any]]:
    """Return rows of (relief, plan of an invoice or None, its number, late_id) that count in ``year``.

    Those that wait for a second person come first, whatever their year.

    ``late_id``: the invoice that asks for dues which were computed before the relief was approved, or None.
    """
    answered = case((Relief.approved_at.is_not(None), 1), (Relief.refused_at.is_not(None), 2), else_=0)
    statement = (
        select(Relief, InvoicePlan, Invoice.number, _late().label("late_id"))
        .options(joinedload(Relief.member))
        .outerjoin(InvoicePlan, InvoicePlan.relief_id == Relief.id)
        .outerjoin(Invoice, Invoice.id == InvoicePlan.invoice_id)
    )
    if year is not None:
        within = and_(extract("year", Relief.valid_from) <= year, extract("year", Relief.valid_to) >= year)
        statement = statement.where(or_(within, answered == 0))
    return db.session.execute(statement.order_by(answered, Relief.id.desc()).limit(SHOWN)).all()


def first_day_of(relief: Relief, today: date) -> date:
    """Return the day from which a relief that is approved today changes the account."""
    if relief.kind in (ReliefKind.WAIVER, ReliefKind.HOLD):
        return max(today, relief.valid_from)
    return today


def get_draft(draft_id: int) -> TariffDraft:
    return fetch(TariffDraft, draft_id)


def list_drafts() -> Sequence[TariffDraft]:
    """Drafts that are neither in force nor put away, newest first."""
    open_ones = TariffDraft.tariff_id.is_(None), TariffDraft.discarded_at.is_(None)
    return db.session.scalars(select(TariffDraft).where(*open_ones).order_by(TariffDraft.id.desc())).all()


def find_voted_tariff(from_year: int) -> Tariff | None:
    """Return the tariff that one with this first year would replace, where a vote adopted it."""
    found = find_tariff(from_year)
    # The audit log tells: only an adoption by vote is made by the system.
    return found if found and find_acting_user("tariff.adopted", "tariff", found.id) == SYSTEM.user_id else None


def get_request(request_id: int) -> DuesRequest:
    return fetch(DuesRequest, request_id)


def find_waiting(member_id: int) -> DuesRequest | None:
    """Return the member's request that nobody has answered yet, or None."""
    unanswered = DuesRequest.closed_at.is_(None), Relief.approved_at.is_(None), Relief.refused_at.is_(None)
    statement = select(DuesRequest).outerjoin(DuesRequest.relief)
    return db.session.scalar(statement.where(DuesRequest.member_id == member_id, *unanswered).limit(1))


def find_last(member_id: int) -> DuesRequest | None:
    """Return the member's newest request, or None."""
    statement = select(DuesRequest).where(DuesRequest.member_id == member_id).options(joinedload(DuesRequest.relief))
    return db.session.scalar(statement.order_by(DuesRequest.id.desc()).limit(1))


def list_requests() -> Sequence[DuesRequest]:
    """Return the requests that nobody of the secretariat has taken up, oldest first."""
    statement = select(DuesRequest).where(DuesRequest.closed_at.is_(None), DuesRequest.relief_id.is_(None))
    return db.session.scalars(statement.options(joinedload(DuesRequest.member)).order_by(DuesRequest.id)).all()


def list_unclear_amounts(year: int) -> list[tuple[str, str]]:
    """Return (member's name, figure) of each approved amount such as 760.000, which earlier versions read as 760."""
    statement = (
        select(Member.name, UnitDeclaration.unit, UnitDeclaration.value)
        .join_from(UnitDeclaration, Member, Member.id == UnitDeclaration.member_id)
        .where(UnitDeclaration.year == year, UnitDeclaration.state == DeclarationState.APPROVED)
        .where(~UnitDeclaration.lasts, UnitDeclaration.value.like("%.___"))
        .order_by(Member.code)
    )
    rows = db.session.execute(statement)
    return [(name, value) for name, unit, value in rows if is_money(unit) and POINTS.fullmatch(value)]

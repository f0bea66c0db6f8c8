"""What the accountant needs to issue tax invoices for payment notices."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.invoices.models import AccountantNumber, Invoice, Replacement
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.queries.papers import parties_of
from govern.finance.invoices.rules.claims import NOTES
from govern.finance.invoices.rules.einvoice import Party
from govern.finance.invoices.rules.references import reference_of
from govern.people.members.models import Member

ACCOUNTANT_HEAD = (
    "billed to",
    "address",
    "country",
    "tax number",
    "tax exemption",
    "buyer reference",
    "purchase order",
    "payment reference",
    "corrects",
    "replaces",
    "payment notice",
    "accountant's invoice",
)


def list_billed_parties(invoices: Sequence[Invoice]) -> dict[int, Party]:
    """Return by bill the payer as it was billed. A notice without a tax number gets the one given since."""
    parties = parties_of(invoices)
    # A payer often tells its tax number only when the accountant asks for it.
    lacking = [invoice.id for invoice in invoices if invoice.is_notice and not parties[invoice.id].tax_number]
    statement = select(Invoice.id, Member).join(Member, Member.id == Invoice.member_id).where(Invoice.id.in_(lacking))
    for invoice_id, member in db.session.execute(statement):
        party = parties[invoice_id]
        by_name = {member.name: member.tax_number, member.billed_name: member.billed_tax_number}
        parties[invoice_id] = replace(party, tax_number=by_name.get(party.name, ""))
    return parties


def list_accountant_cells(invoice_ids: Sequence[int]) -> dict[int, list[str]]:
    """Return by bill or note its cells under ``ACCOUNTANT_HEAD``, with the payer as it was billed."""
    corrected = aliased(Invoice)
    replaced = aliased(Invoice)
    statement = (
        select(Invoice, corrected.number, replaced.number, AccountantNumber.number)
        .outerjoin(corrected, corrected.id == func.coalesce(Invoice.corrects_id, Invoice.cancels_id))
        .outerjoin(Replacement, Replacement.invoice_id == Invoice.id)
        .outerjoin(replaced, replaced.id == Replacement.replaced_id)
        .outerjoin(AccountantNumber, AccountantNumber.invoice_id == Invoice.id)
        .where(Invoice.id.in_(invoice_ids))
    )
    rows = db.session.execute(statement).all()
    parties = list_billed_parties([row.Invoice for row in rows])
    cells = {}
    for invoice, corrects, replaces, accountant_number in rows:
        party = parties[invoice.id]
        cells[invoice.id] = [
            party.name,
            ", ".join(party.address.splitlines()),
            party.country,
            party.tax_number,
            party.tax_exemption,
            party.reference,
            party.order,
            reference_of(corrects or invoice.number),
            corrects or "",
            replaces or "",
            "yes" if invoice.is_notice else "no",
            accountant_number or "",
        ]
    return cells


def find_next_unnumbered(after: Invoice) -> Invoice | None:
    """Return the next valid payment notice for which no accountant's number was entered."""
    statement = select(Invoice).where(
        Invoice.id > after.id,
        Invoice.is_notice,
        Invoice.kind.not_in(NOTES),
        never_cancelled(),
        Invoice.id.not_in(select(AccountantNumber.invoice_id)),
    )
    return db.session.scalar(statement.order_by(Invoice.id).limit(1))


def list_outdated_numbers(results: Sequence[Invoice]) -> Sequence[str]:
    """Return the accountant's invoices for the bills that these have replaced, cancelled or reduced."""
    replaced = select(Replacement.replaced_id).where(Replacement.invoice_id.in_([result.id for result in results]))
    answered = [result.corrects_id or result.cancels_id or 0 for result in results]
    is_outdated = AccountantNumber.invoice_id.in_(replaced) | AccountantNumber.invoice_id.in_(answered)
    return db.session.scalars(select(AccountantNumber.number).where(is_outdated, AccountantNumber.number != "")).all()

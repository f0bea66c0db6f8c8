"""What ``govern check`` verifies of invoices: numbers, instalments and credit notes."""

from collections import defaultdict

from sqlalchemy import case, func, select

from govern.extensions import db
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.rules import NOTES
from govern.kernel.findings import Finding


def check_numbers() -> Finding:
    """Invoice numbers of a year run from 1 without a gap."""
    numbers: dict[int, list[int]] = defaultdict(list)
    for year, sequence in db.session.execute(select(Invoice.year, Invoice.sequence).order_by(Invoice.sequence)):
        numbers[year].append(sequence)
    faults = [
        f"Invoice numbers of {year}: {', '.join(f'{year}-{n:04}' for n in sorted(missing))} missing."
        for year, found in sorted(numbers.items())
        if (missing := set(range(1, found[-1] + 1)) - set(found))
    ]
    return Finding("dues: invoice numbers without gaps", sum(map(len, numbers.values())), tuple(faults))


def check_instalments() -> Finding:
    """The instalments of every plan of an invoice sum to the invoice, and one plan of each is in force."""
    statement = (
        select(
            Invoice.number,
            Invoice.amount_minor,
            Instalment.plan,
            func.sum(Instalment.amount_minor),
            func.sum(case((Instalment.replaced_on.is_(None), 1), else_=0)),
        )
        .outerjoin(Instalment, Instalment.invoice_id == Invoice.id)
        .group_by(Invoice.id, Invoice.number, Invoice.amount_minor, Instalment.plan)
        .order_by(Invoice.id, Instalment.plan)
    )
    rows = db.session.execute(statement).all()
    faults = [
        f"Invoice {number} asks for {amount}, the instalments of its plan {plan} for {total or 0} minor units."
        for number, amount, plan, total, _open in rows
        if total != amount
    ]
    in_force: dict[str, int] = defaultdict(int)
    for number, _amount, _plan, _total, standing in rows:
        in_force[number] += 1 if standing else 0
    faults += [
        f"Invoice {number} has {count} payment plans in force." for number, count in in_force.items() if count != 1
    ]
    return Finding("dues: instalments that sum to their invoice", len(rows), tuple(faults))


def check_credit_notes() -> Finding:
    """A note takes back exactly what is left of what it cancels, and parts never take all of an invoice."""
    rows = db.session.execute(
        select(Invoice.id, Invoice.number, Invoice.kind, Invoice.amount_minor, Invoice.cancels_id, Invoice.corrects_id)
    ).all()
    notes, left = [row for row in rows if row.kind in NOTES], {row.id: row.amount_minor for row in rows}
    for note in notes:
        if note.corrects_id in left:
            left[note.corrects_id] += note.amount_minor
    faults = [
        f"Credit note {note.number} over {note.amount_minor} does not answer its invoice."
        for note in notes
        if (left.get(note.cancels_id) != -note.amount_minor if note.cancels_id else left.get(note.corrects_id, 0) <= 0)
    ]
    return Finding("dues: credit notes that answer their invoice", len(notes), tuple(faults))


CHECKS = (check_numbers, check_instalments, check_credit_notes)

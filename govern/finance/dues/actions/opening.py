"""Book the debts and credits of earlier books, and undo that. Members know of them, so nobody is told."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import select

from govern.database import find_referred
from govern.extensions import db
from govern.finance.dues.actions.accounts import add_movement, lock_accounts, recompute_accounts
from govern.finance.dues.actions.notices import forget_notified_votes
from govern.finance.dues.actions.payments import review_discounts
from govern.finance.dues.models import AccountMovement
from govern.finance.dues.queries.statements import Heading, list_lines
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.opening import OpenItem, with_kept_numbers
from govern.finance.invoices.actions.issuing import fix_imported_papers, give_back, take_over
from govern.finance.invoices.actions.numbering import pass_numbers
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.numbers import list_number_keys
from govern.finance.invoices.rules.claims import OPENING, InvoiceDraft, Line
from govern.finance.invoices.rules.references import is_a_number
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import OPENING_BALANCES
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster

NAMED = 5


def book_open_items(
    actor: Actor, items: Sequence[OpenItem], *, on: date
) -> tuple[list[Invoice], list[AccountMovement]]:
    """Make an invoice of each debt and a movement of each credit, booked on the day on which these books begin."""
    lock_accounts()
    currency = get_cluster().currency
    debts = number_debts(items)
    # Before any number is drawn for an item that has none, or it could be one that a later row keeps.
    pass_numbers(actor, [item.reference for item in items if is_a_number(item.reference)])
    invoices = []
    for item in debts:
        draft = _draft_opening_item(item, currency)
        number = item.reference if item.keeps_number else ""
        invoices.append(take_over(actor, draft, item.parts, booked_on=on, dated_on=item.dated_on, number=number))
    movements = [_book_credit(actor, item, on) for item in items if item.amount_minor < 0]
    _update_accounts(actor, {item.member_id for item in items}, on)
    # Store their final wording. They come from earlier books, so no credit in these has paid any of them.
    fix_imported_papers(invoices)
    return invoices, movements


def number_debts(items: Sequence[OpenItem]) -> Sequence[OpenItem]:
    """Return the debts among these items, each marked if it can keep its number."""
    debts = tuple(item for item in items if item.amount_minor > 0)
    return with_kept_numbers(debts, list_number_keys())


def _draft_opening_item(item: OpenItem, currency: str) -> InvoiceDraft:
    """Draft the invoice for a debt that is taken over from earlier books."""
    if item.reference and not item.keeps_number:
        text = compose_text("opening_item", reference=item.reference)
    else:
        text = compose_text("opening_balance")
    return InvoiceDraft(
        member_id=item.member_id,
        kind=OPENING,
        fiscal_year=(item.dated_on or item.due_on).year,
        text=text,
        currency=currency,
        amount_minor=item.total_minor,
        lines=[Line(_("Brought forward from previous accounts"), item.total_minor)],
    )


def _book_credit(actor: Actor, item: OpenItem, on: date) -> AccountMovement:
    movement = AccountMovement(
        member_id=item.member_id, kind=MovementKind.OPENING, on=on, amount_minor=item.amount_minor, text=item.reference
    )
    return add_movement(actor, movement, against=OPENING_BALANCES)


def _update_accounts(actor: Actor, members: Collection[int], on: date) -> None:
    recompute_accounts(actor, members, on=on)
    review_discounts(actor, None, on=on)
    # Old debts may suspend votes, but importing them must send no mail about that.
    forget_notified_votes(members)


def undo_open_items(actor: Actor, invoice_ids: Sequence[int], credit_ids: Sequence[int]) -> None:
    """Take back what one call of ``book_open_items`` booked; RuleBrokenError once anything rests on it."""
    lock_accounts()
    invoices = db.session.scalars(select(Invoice).where(Invoice.id.in_(invoice_ids)).order_by(Invoice.id)).all()
    movements = db.session.scalars(select(AccountMovement).where(AccountMovement.id.in_(credit_ids))).all()
    booked: list[Invoice | AccountMovement] = [*invoices, *movements]
    members = {item.member_id for item in booked}
    last_entry = get_entry(max(item.entry_id or 0 for item in booked))
    on = last_entry.booked_on
    if on <= (closed_through() or date.min):
        raise RuleBrokenError(
            _(
                "You cannot undo this import because the accounts for %(day)s are closed. "
                "Correct the imported items one by one instead.",
                day=on,
            )
        )

    used_ids = _find_used_invoices(invoice_ids)
    in_use = {invoice.member_id for invoice in invoices if invoice.id in used_ids}
    in_use |= {movement.member_id for movement in movements if not movement.can_be_reversed}
    for line in list_lines(members):
        # Money pays the oldest debt, and credit the next invoice. So all that came later rests on these items.
        is_later = line.entry_id is None or line.entry_id > last_entry.id
        if is_later and line.heading not in {Heading.OPENING, Heading.DISCOUNTED}:
            in_use.add(line.member_id)
    if in_use:
        names = [get_member(member_id).name for member_id in sorted(in_use)[:NAMED]]
        raise RuleBrokenError(
            _("You cannot undo this import, because the following records have since been used: %(what)s.", what=names)
        )

    notes = [give_back(actor, invoice) for invoice in invoices]
    fix_imported_papers(notes)
    for movement in movements:
        counter = AccountMovement(
            member_id=movement.member_id,
            kind=movement.kind,
            on=on,
            amount_minor=-movement.amount_minor,
            text=movement.text,
            reverses_id=movement.id,
        )
        add_movement(actor, counter, against=OPENING_BALANCES)
    _update_accounts(actor, members, on)


def _find_used_invoices(invoice_ids: Sequence[int]) -> set[int]:
    """Return those that were sent, reminded of, collected, credited or given a plan."""
    used = find_referred(Invoice, invoice_ids, besides=("instalment", "invoice_party", "open_item"))
    parts = db.session.scalars(select(Instalment).where(Instalment.invoice_id.in_(invoice_ids))).all()
    used_parts = find_referred(Instalment, [part.id for part in parts], besides=("open_item",))
    used |= {part.invoice_id for part in parts if part.id in used_parts or part.plan > 1}
    return used

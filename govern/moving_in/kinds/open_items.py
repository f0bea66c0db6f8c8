"""The table of what members owe and have paid ahead in earlier books."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from flask_babel import lazy_gettext as _l
from sqlalchemy import select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.actions.opening import book_open_items, number_debts, undo_open_items
from govern.finance.dues.models import AccountMovement
from govern.finance.dues.queries.accounts import list_open_items, list_standing
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.opening import LONGEST, OpenItem
from govern.finance.invoices.actions.numbering import note_paper_invoices
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE
from govern.finance.invoices.rules.claims import DUES, NOTES, OPENING
from govern.finance.invoices.rules.references import is_a_number, key_of_number, place_in_series
from govern.kernel.actor import Actor
from govern.kernel.currency import Money, major_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.moving_in.forms import ImportForm
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import CellError, Plan, member_id_in
from govern.moving_in.rules.rows import Column, Holds, Row
from govern.moving_in.signals import Cells, Made, Options, TableKind
from govern.people.members.queries.register import list_names
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.dates import DateField
from govern.web.forms import Required

COLUMNS = (
    Column("member", _("Member"), required=True, hint=_("The member's code or name.")),
    Column(
        "reference",
        _("Invoice number"),
        hint=_("If an invoice has several instalments, repeat its number in each row."),
        longest=LONGEST,
    ),
    Column("dated_on", _("Invoice date"), Holds.DAY),
    Column("due_on", _("Due"), Holds.DAY, hint=_("Required for every debt.")),
    Column("amount", _("Amount outstanding"), Holds.AMOUNT, required=True, hint=_("Use a minus sign for a credit.")),
)


class OpenItemsForm(ImportForm):
    on = DateField(
        _l("Accounts start on"),
        [Required()],
        default=today_here,
        description=_l("The date of these balances. Record any later payments in Govern."),
    )


class Identity(NamedTuple):
    """What tells an item from every other. A credit has no due day."""

    member_id: int
    reference: str
    due_on: date | None
    minor: int


def _identity(member_id: int, reference: str, due_on: date, minor: int) -> Identity:
    key = key_of_number(reference) if is_a_number(reference) else reference
    return Identity(member_id, key, due_on if minor > 0 else None, minor)


def plan_open_items(_actor: Actor, rows: Sequence[Row]) -> Plan[OpenItem]:
    members = list_names()
    index = index_by_code_and_name(members)
    names = {member.id: member.name for member in members}
    today = today_here()
    known = set(_list_known())
    known_invoices = {(one.member_id, one.reference) for one in known if one.minor > 0}
    seen = set()
    new_items = []
    plan = Plan[OpenItem]()
    for row in rows:
        with plan.checking(row):
            if not row["amount"].minor:
                plan.skip(row, _("Nothing is outstanding"))
                continue
            item = _read_item(row, member_id_in(row, index), today)
            identity = _identity(item.member_id, item.reference, item.due_on, item.amount_minor)
            if identity in known:
                plan.skip(row)
                continue
            if identity in seen:
                raise CellError(
                    "reference", _("the same item appears in an earlier row, so give each item its own reference")
                )
            if _is_invoice(item) and (item.member_id, identity.reference) in known_invoices:
                why = _(
                    "This invoice is already in Govern with a different amount or due date. "
                    "Issue a credit note, or undo the earlier import."
                )
                raise CellError("reference", why)
            seen.add(identity)
            new_items.append((row, item))

    debts = number_debts(_join_instalments([item for _row, item in new_items]))
    renumbered_rows = {debt.row for debt in debts if not debt.keeps_number}
    for row, item in new_items:
        remark = ""
        if item.amount_minor < 0:
            remark = _("has paid in advance")
        elif row.number in renumbered_rows:
            remark = _("will get a new number")
        plan.add(row, item, remark, member=names[item.member_id])
    plan.notes += _describe(plan.items)
    return plan


def _read_item(row: Row, member_id: int, today: date) -> OpenItem:
    minor = row["amount"].minor
    if minor < 0:
        return OpenItem(row.number, member_id, today, minor, row["reference"])
    if row["due_on"] is None:
        raise CellError("due_on", _("A debt must have a due date."))
    if row["dated_on"] and row["dated_on"] > min(row["due_on"], today):
        raise CellError("dated_on", _("The date of an invoice cannot be after its due date, or in the future."))
    return OpenItem(row.number, member_id, row["due_on"], minor, row["reference"], dated_on=row["dated_on"])


def _list_known() -> Iterator[Identity]:
    """Yield the instalments of all invoices as they came in, and the imported credits, but not what was undone."""
    parts = select(Invoice, Instalment).join(Instalment, Instalment.invoice_id == Invoice.id)
    for invoice, part in db.session.execute(parts.where(Instalment.plan == 1, Invoice.kind.not_in(NOTES), NOT_UNDONE)):
        yield _identity(invoice.member_id, invoice.number, part.due_on, part.amount_minor)
        if invoice.kind == OPENING and invoice.sequence > 0:
            yield _identity(invoice.member_id, invoice.old_reference, part.due_on, part.amount_minor)
    movements = select(AccountMovement).filter_by(kind=MovementKind.OPENING)
    for movement in db.session.scalars(movements.options(joinedload(AccountMovement.counter))):
        if movement.can_be_reversed:
            yield _identity(movement.member_id, movement.text, movement.on, movement.amount_minor)


def _is_invoice(item: OpenItem) -> bool:
    return item.amount_minor > 0 and is_a_number(item.reference)


def _join_instalments(items: Sequence[OpenItem]) -> list[OpenItem]:
    """Make one item of the rows that have the same member and invoice number."""
    joined: dict[object, OpenItem] = {}
    for item in items:
        key = (item.member_id, key_of_number(item.reference)) if _is_invoice(item) else item.row
        first = joined.get(key)
        if first is None:
            joined[key] = item
        else:
            parts = (*first.later_parts, *item.parts)
            joined[key] = replace(first, later_parts=parts, dated_on=first.dated_on or item.dated_on)
    return list(joined.values())


def _describe(items: Sequence[OpenItem]) -> list[str]:
    currency = get_cluster().currency
    debt = Money(sum(item.amount_minor for item in items if item.amount_minor > 0), currency)
    credit = Money(-sum(item.amount_minor for item in items if item.amount_minor < 0), currency)
    return [
        _("Members owe %(owed)s and have paid %(ahead)s in advance.", owed=debt, ahead=credit),
        _("Nobody will get an email. A debt can only suspend voting rights after you have sent a reminder."),
    ]


def store_open_items(actor: Actor, _run: TableImport, items: Sequence[OpenItem], options: Options) -> Made:
    on = options["on"]
    if on > today_here():
        raise InputError(_("The accounts cannot start in the future. Choose today or an earlier date."))
    for item in items:
        if item.dated_on and item.dated_on > on:
            why = _(
                "The invoice in row %(row)s is dated %(day)s, so the accounts cannot start before that date.",
                row=item.row,
                day=item.dated_on,
            )
            raise InputError(why)
    for year in {on.year, today_here().year}:
        if _may_have_paper_invoices(year, items):
            note_paper_invoices(year)
    invoices, movements = book_open_items(actor, _join_instalments(items), on=on)
    return {"invoices": [invoice.id for invoice in invoices], "credits": [movement.id for movement in movements]}


def _may_have_paper_invoices(year: int, items: Sequence[OpenItem]) -> bool:
    """Return False where Govern itself invoiced the dues of ``year``, and no item shows that others were issued too."""
    for item in items:
        place = place_in_series(item.reference)
        if place is not None and place.year == year:
            return True
        if item.dated_on is not None and item.dated_on.year == year:
            return True
    billed_here = select(Invoice.id).where(Invoice.kind == DUES, Invoice.year == year, Invoice.fiscal_year >= year)
    return not db.session.scalar(select(billed_here.exists()))


def undo(actor: Actor, run: TableImport) -> None:
    undo_open_items(actor, run.ids_of("invoices"), run.ids_of("credits"))


def list_open_item_rows(actor: Actor) -> Iterator[Cells]:
    if not may_read_ledger(actor):
        return
    today = today_here()
    currency = get_cluster().currency
    codes = {member.id: member.code for member in list_names(with_mistaken=True)}
    for item in list_open_items(today):
        invoice = item.invoice
        amount = Decimal(major_text(item.open_minor, currency))
        yield [
            codes[item.member_id],
            invoice.old_number or invoice.number,
            invoice.known_date or "",
            item.due_on,
            amount,
        ]
    for member_id, standing in sorted(list_standing(today).items()):
        if standing.credit_minor > 0:
            yield [codes[member_id], "", "", "", Decimal(major_text(-standing.credit_minor, currency))]


OPEN_ITEMS = TableKind(
    key="opening",
    title=_("Opening balances"),
    lead=_("What members owe, and what they have paid in advance. Invoices keep their numbers."),
    columns=COLUMNS,
    may_import=may_manage_dues,
    plan=plan_open_items,
    store=store_open_items,
    undo=undo,
    unread_advice=_(
        "Check that each amount is the unpaid balance, with a minus sign for a credit. Correct the file if necessary."
    ),
    undo_text=_(
        "The debts and credits will be cancelled, and members will be able to see this. To reduce just one "
        "invoice, issue a credit note instead."
    ),
    list_rows=list_open_item_rows,
    list_page="dues.index",
    form=OpenItemsForm,
)

"""Opening balances: what members owed in earlier books, taken over as open items with their own days."""

from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone, settle
from govern.finance.dues.rules.opening import OpeningPlan, OpenItem
from govern.finance.invoices.actions import take_over
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules import OPENING, InvoiceDraft, Line
from govern.finance.ledger.actions import seed_chart
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster

MARK = 16
"""Digits of the file's hash that say whether it was taken over before."""


def import_opening_balances(actor: Actor, plan: OpeningPlan, *, on: date, content: bytes) -> list[Invoice]:
    """Book every item of ``plan`` on the day ``on``, all or nothing; standing follows each item's own due day.

    One entry per item: receivables against opening balances. InputError naming rows that cannot be taken;
    RuleBrokenError when the same file was taken over already.
    """
    if plan.faults:
        raise InputError(
            [
                _("row %(row)s, %(column)s: %(fault)s", row=one.row, column=one.field, fault=one.why)
                for one in plan.faults
            ]
        )
    if not plan.items:
        raise RuleBrokenError(_("The file holds no open item."))
    book_alone()
    mark = sha256_hex(content)[:MARK]
    same = select(func.count()).where(Invoice.kind == OPENING, Invoice.computation.contains(mark))
    if db.session.scalar(same):
        raise RuleBrokenError(_("This file was imported already. Cancel its items one by one to undo it."))
    seed_chart(actor)
    currency = get_cluster().currency
    made = [take_over(actor, _draft(item, currency, mark), due_on=item.due_on, booked_on=on) for item in plan.items]
    settle(actor, {item.member_id for item in plan.items}, on=on)
    after = {"items": len(made), "total_minor": plan.total_minor, "sha256": mark, "on": on}
    record(actor, "opening.imported", "invoice", made[0].id, after=after)
    return made


def _draft(item: OpenItem, currency: str, mark: str) -> InvoiceDraft:
    return InvoiceDraft(
        member_id=item.member_id,
        kind=OPENING,
        fiscal_year=item.due_on.year,
        text=f"Opening balance, {item.reference}" if item.reference else "Opening balance",
        currency=currency,
        amount_minor=item.amount_minor,
        lines=[Line(_("From earlier books, file %(mark)s", mark=mark), item.amount_minor)],
    )

"""Correct an invoice: a credit note and a replacement in one step, with one email."""

from collections.abc import Collection
from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts, recompute_accounts
from govern.finance.dues.actions.assessing import note_differences, store_assessment
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.payments import activate_paid_members, review_discounts
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.models import KeptInvoice
from govern.finance.dues.queries.differences import Difference, list_differences
from govern.finance.dues.queries.replacements import Basis, check_correctable, plan_replacements, sum_open
from govern.finance.dues.queries.tariffs import tariff_of_year
from govern.finance.dues.rules.billing import AMOUNTS_CHANGED
from govern.finance.invoices.actions.issuing import fix_papers, issue_note, issue_replacement
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice, is_cancelled
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.claims import DUES
from govern.finance.invoices.rules.sender import check_payable
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.submissions import find_made, note_made

MOST_AT_ONCE = 50
"""So many corrections hold up other people's work for no more than a few seconds."""


def correct_invoice(  # noqa: PLR0913 - the fields of a correction
    actor: Actor,
    invoice: Invoice,
    basis: Basis,
    *,
    reason: str,
    on: date,
    key: str = "",
    seen: Collection[str] | None = None,
) -> Invoice:
    """Replace an invoice, live or cancelled, and mail the result. Return it, or the credit note if nothing is owed.

    ``key`` identifies the form: if that is sent again, the first result is returned. ``seen``: the fingerprints of the
    replacements that the preview showed, if there was one.
    """
    lock_accounts()
    earlier_id = find_made(key)
    if earlier_id is not None:
        return get_invoice(earlier_id)
    if seen is not None:
        bill = plan_replacements(invoice, on).bills.get(basis)
        if bill is None or bill.fingerprint not in seen:
            raise RuleBrokenError(AMOUNTS_CHANGED)
    result = _replace(actor, invoice, basis, reason, on)
    note_made(key, result.id)
    note_differences(invoice.fiscal_year)
    return result


def correct_together(actor: Actor, year: int, seen: Collection[str], *, reason: str) -> list[Invoice]:
    """Replace the invoices of these differences by what the tariff gives: all of them, or none."""
    today = today_here()
    results = [_replace(actor, chosen.invoice, Basis.TARIFF, reason, today) for chosen in _lock_chosen(year, seen)]
    note_differences(year)
    return results


def keep_invoices(actor: Actor, year: int, seen: Collection[str], *, reason: str) -> list[Invoice]:
    """Note that the invoices of these differences stay as they are."""
    differences = _lock_chosen(year, seen)
    for difference in differences:
        invoice_id = difference.invoice.id
        minor = difference.computation.amount_minor
        db.session.merge(KeptInvoice(invoice_id=invoice_id, calculated_minor=minor, due_on=difference.due_on))
        record(actor, "invoice.kept", "invoice", invoice_id, after={"amount_minor": minor, "reason": reason})
    db.session.flush()
    note_differences(year)
    return [difference.invoice for difference in differences]


def _lock_chosen(year: int, seen: Collection[str]) -> list[Difference]:
    """Return the differences with these fingerprints; RuleBrokenError if any is no longer as it was shown."""
    if not 0 < len(seen) <= MOST_AT_ONCE:
        raise RuleBrokenError(_("Select between 1 and %(most)s invoices.", most=MOST_AT_ONCE))
    lock_accounts()
    chosen = [difference for difference in list_differences(year) if difference.fingerprint in seen]
    if len(chosen) != len(seen):
        raise RuleBrokenError(AMOUNTS_CHANGED)
    return chosen


def _replace(actor: Actor, invoice: Invoice, basis: Basis, reason: str, on: date) -> Invoice:
    check_correctable(invoice)
    # Refuse while invoices could not say who bills and how to pay.
    check_payable(sender_on(on))
    planned = plan_replacements(invoice, on)
    if basis not in planned.bills:
        raise InputError(planned.faults or [AMOUNTS_CHANGED])
    bill = planned.bills[basis]
    is_live = not is_cancelled(invoice)
    if not is_live and not bill.draft.amount_minor:
        raise RuleBrokenError(_("Nothing is owed for this year, so no invoice will be issued."))
    year = invoice.fiscal_year
    if basis is not Basis.SAME and invoice.kind == DUES and planned.dues:
        store_assessment(actor, tariff_of_year(year), planned.dues, year, reason=f"Replaces invoice {invoice.number}")
    if not bill.draft.amount_minor:
        return cancel_invoice(actor, invoice, reason=reason, on=on)

    # The account is reckoned only once both are there, so that the member never seems to owe nothing.
    if is_live:
        issue_note(actor, invoice, reason=reason, on=on)
    replacement = issue_replacement(actor, invoice, bill.draft, bill.parts, on=on)
    if basis is Basis.SAME and (kept := db.session.get(KeptInvoice, invoice.id)):
        db.session.add(
            KeptInvoice(invoice_id=replacement.id, calculated_minor=kept.calculated_minor, due_on=kept.due_on)
        )
    recompute_accounts(actor, [invoice.member_id], on=on)
    review_discounts(actor, invoice.member_id, on=on)
    # What a new member has paid may cover its lowered invoice.
    activate_paid_members(actor, {invoice.member_id: on})
    today = today_here()
    open_minor = sum_open(replacement, today)
    fix_papers([replacement], {replacement.id: replacement.amount_minor - open_minor})
    send_invoices(actor, [replacement], on=today)
    return replacement

"""Billing members: dues, joiners, costs and opening balances; credit notes."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone, settle
from govern.finance.dues.actions.notices import forget_told, has_vote
from govern.finance.dues.actions.payments import begin_free, begin_members, review_discounts
from govern.finance.dues.actions.sending import send_invoices, send_note
from govern.finance.dues.actions.tariffs import assess, reassess
from govern.finance.dues.models import Assessment, Tariff
from govern.finance.dues.queries.invoices import asks_refund_back, sum_movements, sum_prepaid
from govern.finance.dues.queries.tariffs import (
    engine_of,
    find_assessment,
    find_payer,
    list_assessments,
    sharing_with,
    tariff_of_year,
)
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.assessment import lines_of_steps
from govern.finance.dues.rules.opening import OpeningPlan, OpenItem
from govern.finance.dues.rules.standing import due_day
from govern.finance.invoices.actions import fix_papers, issue_invoice, issue_note, take_over
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import find_live_invoice, get_invoice, list_billed, remainder_of
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules import (
    CHARGE,
    DUES,
    JOINING,
    OPENING,
    InvoiceDraft,
    Line,
    Parts,
    check_payable,
    lines_of,
    tax_on,
)
from govern.finance.ledger.actions import seed_chart
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions import find_made, note_made


def issue_invoices(
    actor: Actor, year: int, *, issued_on: date, instalments: Mapping[int, Parts] | None = None, most: int | None = None
) -> list[Invoice]:
    """An invoice for every assessment of ``year`` that has none and asks for something; returns the new ones.

    ``most``: stop after so many; the next call goes on.

    ``instalments``: member id -> parts, for members that pay in several; all others by the tariff's own
    instalments, or the whole on its due day. Numbers are drawn for the year of ``issued_on``, without gaps. A second
    run issues nothing, also where an invoice was cancelled: ``reissue_invoice`` computes the right amount first.
    """
    book_alone()
    check_payable(sender_on(issued_on))
    billed, plans = list_billed(year), instalments or {}
    tariff = tariff_of_year(year)
    waiting = [one for one in list_assessments(year) if one.member_id not in billed and one.amount_minor]
    made = engine_of(tariff)
    parts = {
        one.member_id: plans.get(one.member_id) or _parts_of(tariff, made, one, issued_on) for one in waiting[:most]
    }
    invoices = [_issue_dues(actor, made, one, issued_on, parts[one.member_id]) for one in waiting[:most]]
    _fix(invoices)
    return invoices


def _fix(invoices: Sequence[Invoice]) -> None:
    """Store the wording of new invoices, with what the credit of their members has paid of them."""
    if invoices:
        fix_papers(invoices, sum_prepaid(invoices))


def _issue_dues(actor: Actor, made: engine.Tariff, assessment: Assessment, issued_on: date, parts: Parts) -> Invoice:
    year, lines = assessment.year, lines_of(assessment.computation)
    draft = InvoiceDraft(
        assessment.member_id, DUES, year, f"Dues {year}", made.currency, assessment.amount_minor, lines
    )
    draft = _with_tax(draft, issued_on)
    draft = replace(draft, offers=engine.offers_of(made, draft.amount_minor, year, issued_on))
    invoice = _issue(actor, draft, parts, issued_on)
    if draft.offers:
        review_discounts(actor, invoice.member_id, on=issued_on)
    return invoice


def _with_tax(draft: InvoiceDraft, issued_on: date) -> InvoiceDraft:
    rate = sender_on(issued_on).tax_rate
    tax = tax_on(draft.amount_minor, rate)
    return replace(draft, amount_minor=draft.amount_minor + tax, tax_minor=tax, tax_rate=rate)


def _parts_of(tariff: Tariff, made: engine.Tariff, assessment: Assessment, issued_on: date) -> Parts:
    """The tariff's instalments; parts whose day comes too soon after the issue fall due together, 30 days after it."""
    amount = assessment.amount_minor + tax_on(assessment.amount_minor, sender_on(issued_on).tax_rate)
    year, found = assessment.year, Counter[date]()
    for day, minor in engine.instalments_of(made, amount, year):
        found[due_day(day.year, day.month, day.day, issued_on)] += minor
    whole = due_day(year, tariff.due_month, tariff.due_day, issued_on)
    return sorted(found.items()) or [(whole, amount)]


def _issue(actor: Actor, draft: InvoiceDraft, parts: Parts, issued_on: date) -> Invoice:
    """The invoice; credit of the member goes against it at once. The caller ends with ``_fix``."""
    invoice = issue_invoice(actor, draft, parts, issued_on=issued_on)
    settle(actor, [draft.member_id], on=issued_on)
    return invoice


def cancel_invoice(  # noqa: PLR0913 - the fields of a credit note
    actor: Actor, invoice: Invoice, *, reason: str, on: date, amount_minor: int | None = None, key: str = ""
) -> Invoice:
    """Answer ``invoice``, or ``amount_minor`` of it, with a credit note; what was paid too much then is credit.

    A credit note over a part is answered with a debit note. The note is mailed at once. ``key``: of the form that asks
    for it; sent again, it returns the note it made first.
    """
    book_alone()
    if (made := find_made(key)) is not None:
        return get_invoice(made)
    if asks_refund_back(invoice):
        raise RuleBrokenError(_("This invoice asks for a refund back. Take the refund back, or write the debt off."))
    remainder, written_off = remainder_of(invoice).amount_minor, sum_movements(invoice, MovementKind.WRITE_OFF)
    if written_off and (amount_minor or remainder) > remainder - written_off:
        amount = Money(written_off, invoice.currency)
        raise RuleBrokenError(_("%(amount)s of this invoice is written off. Take that back first.", amount=amount))
    had_vote = has_vote(invoice.member_id, on)
    note = issue_note(actor, invoice, reason=reason, on=on, amount_minor=amount_minor)
    note_made(key, note.id)
    settle(actor, [invoice.member_id], on=on)
    review_discounts(actor, invoice.member_id, on=on)
    if note.corrects_id is not None:
        begin_members(actor, {invoice.member_id: on})
    send_note(actor, note, had_vote=had_vote)
    return note


def reissue_invoice(actor: Actor, invoice: Invoice, *, issued_on: date, key: str = "") -> Invoice:
    """After ``cancel_invoice``: assess the member again from what is declared now, and mail the right invoice.

    ``key``: of the form that asks for it; sent again, it returns the invoice it made first.
    """
    book_alone()
    if (made := find_made(key)) is not None:
        return get_invoice(made)
    check_payable(sender_on(issued_on))
    if find_live_invoice(invoice.member_id, invoice.fiscal_year) is not None:
        raise RuleBrokenError(_("Invoice %(number)s is still valid. Cancel it first.", number=invoice.number))
    reassess(actor, get_member(invoice.member_id), invoice.fiscal_year, reason=f"Replaces invoice {invoice.number}")
    assessment = find_assessment(invoice.member_id, invoice.fiscal_year)
    if assessment is None or not assessment.amount_minor:
        raise RuleBrokenError(_("Nothing is owed for this year, so no invoice is issued."))
    tariff = tariff_of_year(assessment.year)
    scale = engine_of(tariff)
    again = _issue_dues(actor, scale, assessment, issued_on, _parts_of(tariff, scale, assessment, issued_on))
    _fix([again])
    note_made(key, again.id)
    send_invoices(actor, [again], on=today_here())
    return again


def charge_joiner(actor: Actor, member: Member, *, issued_on: date, key: str = "") -> list[Invoice]:
    """Ask a new member for its first year's dues (half when it joins late) and the joining fee.

    Both are due 30 days after ``issued_on``; a member without a day of joining joins on that day. What was invoiced
    already, such as the dues with those of the whole year, is not asked again: RuleBrokenError when nothing is left,
    InputError when its data do not allow an assessment. Who has paid in advance, or is asked for nothing, is a member
    in full at once. ``key``: of the form that asks for it; sent again, it returns the invoices it made first.
    """
    book_alone()
    year = issued_on.year
    if find_made(key) is not None:
        found = (find_live_invoice(member.id, year, kind) for kind in (DUES, JOINING))
        return [invoice for invoice in found if invoice is not None]
    check_payable(sender_on(issued_on))
    tariff = tariff_of_year(year)
    billed, asked_before = (find_live_invoice(member.id, year, kind) is not None for kind in (DUES, JOINING))
    payer = find_payer(member.id, year)
    payer = payer if payer.joined_on else replace(payer, joined_on=issued_on)
    assessment = find_assessment(member.id, year) or assess(actor, tariff, payer, year)
    made, invoices = engine_of(tariff), []
    if assessment.amount_minor and not billed:
        parts = _parts_of(tariff, made, assessment, issued_on)
        invoices.append(_issue_dues(actor, made, assessment, issued_on, parts))
    asked, steps = engine.joining_fee(made, payer, year, sharing_with(made, [payer], year))
    if asked and not asked_before:
        draft = InvoiceDraft(
            member_id=member.id,
            kind=JOINING,
            fiscal_year=year,
            text=f"Joining fee {year}",
            currency=tariff.currency,
            amount_minor=asked,
            lines=lines_of_steps(steps),
        )
        draft = _with_tax(draft, issued_on)
        invoices.append(_issue(actor, draft, [(due_day(year, 1, 1, issued_on), draft.amount_minor)], issued_on))
    if not invoices and (billed or asked_before):
        raise RuleBrokenError(_("%(name)s was charged for %(year)s already.", name=member.name, year=year))
    _fix(invoices)
    if invoices:
        begin_members(actor, {member.id: issued_on})
    else:
        begin_free(actor, member, issued_on)
    note_made(key, member.id)
    return invoices


def charge_costs(actor: Actor, member: Member, *, amount_minor: int, text: str, issued_on: date) -> Invoice:
    """Invoice a cost that a member caused, such as a bank's charge for a returned debit; due after 30 days."""
    book_alone()
    draft = InvoiceDraft(
        member_id=member.id,
        kind=CHARGE,
        fiscal_year=issued_on.year,
        text=text,
        currency=get_cluster().currency,
        amount_minor=amount_minor,
        lines=[Line(text, amount_minor)],
    )
    invoice = _issue(actor, draft, [(due_day(issued_on.year, 1, 1, issued_on), amount_minor)], issued_on)
    _fix([invoice])
    return invoice


MARK = 16
"""Digits of the file's hash that say whether it was taken over before."""


def import_opening_balances(actor: Actor, plan: OpeningPlan, *, on: date, content: bytes) -> list[Invoice]:
    """Book every item of ``plan`` on the day ``on``, all or nothing; standing follows each item's own due day.

    One entry per item: receivables against opening balances. InputError naming rows that cannot be taken;
    RuleBrokenError when the same file was taken over already.
    """
    if plan.faults:
        raise InputError(
            [_("row %(row)s, %(field)s: %(why)s", row=one.row, field=one.field, why=one.why) for one in plan.faults]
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
    forget_told({item.member_id for item in plan.items})
    fix_papers(made)  # items of earlier books, which no credit of these has paid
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

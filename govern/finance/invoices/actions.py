"""What is done to invoices. Each action checks, changes, books, records; it flushes and never commits."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date

from sqlalchemy import func, insert, literal, select, update

from govern.extensions import db
from govern.finance.invoices.models import (
    AppliedCredit,
    Billing,
    EarlyOffer,
    Instalment,
    Invoice,
    InvoiceParty,
    InvoiceSending,
)
from govern.finance.invoices.queries import agreed_on, find_order, is_cancelled, remainder_of
from govern.finance.invoices.queries.orders import ORDER_NAMED
from govern.finance.invoices.queries.payers import Contact
from govern.finance.invoices.rules import (
    CHARGE,
    CREDIT_NOTE,
    DEBIT_NOTE,
    DOCUMENT,
    DUES,
    JOINING,
    NOTES,
    OPENING,
    TAXED,
    InvoiceDraft,
    Parts,
    Sender,
    check_instalments,
    check_sender,
    checked_bic,
    compact,
    lines_text,
    split_account,
    tax_in,
)
from govern.finance.ledger.actions import post_dues, reverse_entry, seed_chart, take_from_year
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import get_entry, year_of_income
from govern.finance.ledger.rules import (
    CHARGES_PASSED_ON,
    DUES_INCOME,
    JOINING_FEES,
    OPENING_BALANCES,
    RECEIVABLES,
    TAX_ON_DUES,
    EntryDraft,
    LegDraft,
    opposite,
)
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.countries import country_code
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import member_address
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.documents.actions import fix_documents

# --- Who bills: what stands on invoices about the cluster.


def set_billing(actor: Actor, sender: Sender, *, from_day: date) -> Billing:
    """What invoices say about the cluster from ``from_day`` on; older invoices keep what stood there.

    InputError for account numbers with a wrong digit and for what an invoice lacks.
    """
    iban, account = split_account(sender.iban or sender.account)
    clean = replace(
        sender,
        country=country_code(sender.country) or sender.country,
        vat_id=compact(sender.vat_id),
        iban=iban,
        account=account,
        tax_rate=sender.tax_rate if sender.tax_category == TAXED else 0,
        bic=checked_bic(sender.bic),
        creditor_id=compact(sender.creditor_id),
    )
    check_sender(clean)
    row = db.session.scalar(select(Billing).where(Billing.valid_from == from_day)) or Billing(valid_from=from_day)
    for name, value in asdict(clean).items():
        setattr(row, name, value)
    row.recorded_at = clock.now()
    db.session.add(row)
    db.session.flush()
    record(actor, "billing.set", "billing", row.id, after={**asdict(clean), "from": from_day})
    return row


# --- Invoices: issued with gapless numbers, answered by credit notes, paid by agreed instalments.
#
# Each books its claim. Who may be billed, and what a member's credit settles, is the matter of govern.finance.dues.

BOOKED_AGAINST = {DUES: DUES_INCOME, JOINING: JOINING_FEES, CHARGE: CHARGES_PASSED_ON, OPENING: OPENING_BALANCES}
"""Kind of an invoice -> the other account of its entry. Dues are income of their own year (see ``post_dues``)."""


def issue_invoice(actor: Actor, draft: InvoiceDraft, parts: Parts, *, issued_on: date) -> Invoice:
    """Ask for the amount of ``draft`` in these parts; RuleBrokenError when they do not fit it.

    The caller sets the member's credit against it, and then calls ``fix_papers``.
    """
    check_instalments(parts, draft.amount_minor, draft.currency, issued_on)
    invoice = _claim(actor, draft, parts, issued_on=issued_on, booked_on=issued_on)
    _keep_party(invoice)
    db.session.add_all(EarlyOffer(invoice_id=invoice.id, until_on=day, minor=minor) for day, minor in draft.offers)
    db.session.flush()
    after = {"number": invoice.number, "member": draft.member_id, "amount_minor": draft.amount_minor}
    record(actor, "invoice.issued", "invoice", invoice.id, after=after | {"due": list(parts)})
    return invoice


def take_over(actor: Actor, draft: InvoiceDraft, *, due_on: date, booked_on: date) -> Invoice:
    """An open item of earlier books, numbered and booked on the day these books begin."""
    parts = [(due_on, draft.amount_minor)]
    return _claim(actor, draft, parts, issued_on=min(booked_on, due_on), booked_on=booked_on)


def _claim(actor: Actor, draft: InvoiceDraft, parts: Parts, *, issued_on: date, booked_on: date) -> Invoice:
    sequence, number = _draw(booked_on)
    if draft.tax_minor:
        seed_chart(actor)  # books begun with an earlier version lack the account
    legs = _legs(draft.member_id, draft.kind, draft.amount_minor, draft.tax_minor)
    text = f"{draft.text}, {number}" if draft.kind == OPENING else f"{draft.text}, invoice {number}"
    year = booked_on.year if draft.kind == OPENING else draft.fiscal_year
    entry = post_dues(actor, EntryDraft(booked_on, text, number, legs), year=year, currency=draft.currency)
    invoice = Invoice(
        number=number,
        year=booked_on.year,
        sequence=sequence,
        member_id=draft.member_id,
        fiscal_year=draft.fiscal_year,
        kind=draft.kind,
        text=draft.text,
        issued_on=issued_on,
        amount_minor=draft.amount_minor,
        currency=draft.currency,
        tax_minor=draft.tax_minor,
        tax_rate=draft.tax_rate,
        computation=lines_text(draft.lines),
        entry_id=entry.id,
    )
    db.session.add(invoice)
    db.session.flush()
    _add_parts(invoice, parts, plan=1, agreed=issued_on)
    return invoice


def _legs(member_id: int, kind: str, amount_minor: int, tax_minor: int) -> tuple[LegDraft, ...]:
    legs = (
        LegDraft(RECEIVABLES, amount_minor, member_id),
        LegDraft(BOOKED_AGAINST[kind], tax_minor - amount_minor, member_id),
        LegDraft(TAX_ON_DUES, -tax_minor),
    )
    return tuple(leg for leg in legs if leg.minor)


def _draw(day: date) -> tuple[int, str]:
    sequence = draw_number("invoice", day.year)
    return sequence, f"{day.year}-{sequence:04}"


def _add_parts(invoice: Invoice, parts: Parts, *, plan: int, agreed: date) -> None:
    db.session.execute(
        insert(Instalment),
        [
            {
                "invoice_id": invoice.id,
                "plan": plan,
                "position": position,
                "due_on": due_on,
                "amount_minor": minor,
                "agreed_on": agreed,
            }
            for position, (due_on, minor) in enumerate(parts, 1)
        ],
    )


def _keep_party(invoice: Invoice, purchase_order: str = "") -> None:
    """Keep name and address of the member as they stand at the issue."""
    columns = ["name", "address", "country", "buyer_reference"]
    now = select(literal(invoice.id), literal(purchase_order), *(member_address.c[column] for column in columns))
    found = now.where(member_address.c.id == invoice.member_id)
    db.session.execute(insert(InvoiceParty).from_select(["invoice_id", "purchase_order", *columns], found))


def fix_papers(invoices: Sequence[Invoice], prepaid: Mapping[int, int] | None = None) -> None:
    """Store for good what these invoices and notes say; the last step of issuing them.

    ``prepaid``: by invoice, what the member's credit paid of it on the day of issue.
    """
    for invoice_id, minor in (prepaid or {}).items():
        if minor:
            db.session.add(AppliedCredit(invoice_id=invoice_id, minor=minor))
    db.session.flush()
    fix_documents(DOCUMENT, [invoice.id for invoice in invoices])


def name_order(actor: Actor, invoice: Invoice, purchase_order: str) -> None:
    """The payer's purchase order is added to the invoice with today's date; "" for none."""
    before, party = find_order(invoice), db.session.get(InvoiceParty, invoice.id)
    if party is None:  # an open item of earlier books
        _keep_party(invoice, purchase_order)
    else:
        party.purchase_order = purchase_order
        db.session.flush()
    told = {"purchase_order": purchase_order}
    record(actor, ORDER_NAMED, "invoice", invoice.id, before={"purchase_order": before}, after=told)


def issue_note(actor: Actor, invoice: Invoice, *, reason: str, on: date, amount_minor: int | None = None) -> Invoice:
    """Answer ``amount_minor`` of an invoice, or all that is left, with a credit note; such a part with a debit note."""
    left = remainder_of(invoice)
    minor = left.amount_minor if amount_minor is None or invoice.kind in NOTES else amount_minor
    _check_answerable(invoice, reason)
    if on < left.since:
        raise RuleBrokenError(_("Choose %(day)s or a later day.", day=left.since))
    if invoice.kind not in NOTES and not 0 < minor <= left.amount_minor:
        most = Money(left.amount_minor, invoice.currency)
        raise RuleBrokenError(_("The credit note can be over %(amount)s at most, and must be above 0.", amount=most))
    whole, (sequence, number) = minor == left.amount_minor, _draw(on)
    note = Invoice(
        number=number,
        year=on.year,
        sequence=sequence,
        member_id=invoice.member_id,
        fiscal_year=invoice.fiscal_year,
        kind=DEBIT_NOTE if invoice.kind in NOTES else CREDIT_NOTE,
        text=reason,
        issued_on=on,
        amount_minor=-minor,
        tax_minor=-tax_in(minor, left.amount_minor, left.tax_minor),
        tax_rate=invoice.tax_rate,
        currency=invoice.currency,
        cancels_id=invoice.id if whole else None,
        corrects_id=invoice.corrects_id if whole else invoice.id,
    )
    note.entry_id = _book_note(actor, note, invoice).id
    db.session.add(note)
    db.session.flush()
    _keep_party(note, find_order(invoice))
    _add_parts(note, [(on, note.amount_minor)], plan=1, agreed=on)
    after = {"credit_note": number, "reason": reason} | ({} if whole else {"amount_minor": minor})
    record(actor, "invoice.cancelled" if whole else "invoice.credited", "invoice", invoice.id, after=after)
    fix_papers([note])
    return note


def _check_answerable(invoice: Invoice, reason: str) -> None:
    if invoice.cancels_id is not None:
        raise RuleBrokenError(_("A credit note is not cancelled. Issue a new invoice instead."))
    for one in (invoice, invoice.corrects):
        if one is not None and is_cancelled(one):
            raise RuleBrokenError(_("Invoice %(number)s is cancelled already.", number=one.number))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the invoice is cancelled; the reason is printed on the credit note."))


def _book_note(actor: Actor, note: Invoice, answered: Invoice) -> Entry:
    """Post a note so that it changes the income of the same year as what it answers."""
    name = "Debit note" if note.kind == DEBIT_NOTE else "Credit note"
    text, claim = f"{name} {note.number} for {answered.number}: {note.text}", get_entry(answered.entry_id)
    if note.amount_minor == -answered.amount_minor:
        booked_on = take_from_year(actor, claim, on=note.issued_on, currency=note.currency)
        return reverse_entry(actor, claim, booked_on=booked_on, text=text, currency=note.currency)
    legs = tuple(opposite(_legs(note.member_id, answered.kind, -note.amount_minor, -note.tax_minor)))
    draft = EntryDraft(note.issued_on, text, note.number, legs)
    return post_dues(actor, draft, year=year_of_income(claim.id), currency=note.currency)


def check_plan(invoice: Invoice, parts: Parts, document: str) -> None:
    """Whether the invoice can be paid in these parts; RuleBrokenError says why not."""
    if invoice.kind in NOTES or is_cancelled(invoice):
        raise RuleBrokenError(_("Invoice %(number)s asks for nothing any more.", number=invoice.number))
    if not document.strip():
        raise RuleBrokenError(_("Name the document that contains the agreement."))
    check_instalments(parts, invoice.amount_minor, invoice.currency, invoice.issued_on)


def agree_plan(actor: Actor, invoice: Invoice, parts: Parts, *, on: date, document: str) -> None:
    """Replace the instalments of a live invoice from ``on`` by ``parts``, agreed in ``document`` by two persons.

    What was paid stays paid: the parts sum to the whole invoice, so name what is settled as the first of them.
    """
    check_plan(invoice, parts, document)
    current = Instalment.invoice_id == invoice.id, agreed_on(on)
    before = db.session.execute(
        select(Instalment.due_on, Instalment.amount_minor).where(*current).order_by(Instalment.position)
    ).all()
    plans = db.session.scalars(select(func.max(Instalment.plan)).where(Instalment.invoice_id == invoice.id)).one()
    db.session.execute(update(Instalment).where(*current).values(replaced_on=on))
    _add_parts(invoice, parts, plan=plans + 1, agreed=on)
    record(
        actor,
        "invoice.rescheduled",
        "invoice",
        invoice.id,
        before={"due": [tuple(row) for row in before]},
        after={"due": list(parts), "on": on, "document": document},
    )


# --- Sending invoices to those who pay them.

ENCLOSURE = "invoice"


def note_sendings(actor: Actor, readers: Mapping[Invoice, Sequence[Contact]]) -> list[InvoiceSending]:
    """Note to whom each invoice is mailed, also where that is nobody."""
    sendings = []
    for invoice, people in readers.items():
        to = ", ".join(person.email for person in people)
        sendings.append(InvoiceSending(invoice_id=invoice.id, sent_to=to, sent_at=clock.now(), sent_by=actor.name))
    db.session.add_all(sendings)
    db.session.flush()
    for sending, people in zip(sendings, readers.values(), strict=True):
        # Keys, not addresses: nothing is ever taken out of the log, and a person's address must be (docs: privacy).
        keys = [person.id for person in people if person.id is not None]
        record(actor, "invoice.sent", "invoice", sending.invoice_id, after={"sending": sending.id, "people": keys})
    return sendings

"""Issue invoices with gapless numbers, answer them with notes, and agree on instalments."""

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import func, insert, select, update

from govern.extensions import db
from govern.finance.invoices.models import AppliedCredit, EarlyOffer, Instalment, Invoice, InvoiceParty, Replacement
from govern.finance.invoices.queries.invoices import (
    agreed_on,
    find_order,
    is_cancelled,
    list_current_instalments,
    remainder_of,
)
from govern.finance.invoices.queries.numbering import check_numbering
from govern.finance.invoices.queries.numbers import SERIES
from govern.finance.invoices.queries.orders import ORDER_NAMED
from govern.finance.invoices.queries.papers import issues_notices, list_billings
from govern.finance.invoices.rules.claims import (
    CHARGE,
    CREDIT_NOTE,
    DEBIT_NOTE,
    DOCUMENT,
    DUES,
    JOINING,
    NOTES,
    OPENING,
    InvoiceDraft,
    Parts,
    check_instalments,
    lines_text,
)
from govern.finance.invoices.rules.tax import tax_in
from govern.finance.ledger.actions.posting import post_dues, reverse_entry, take_from_year
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.entries import get_entry, year_of_income
from govern.finance.ledger.rules.booking_texts import BookingText, compose_text, wording_of
from govern.finance.ledger.rules.chart import (
    CHARGES_PASSED_ON,
    DUES_INCOME,
    JOINING_FEES,
    OPENING_BALANCES,
    RECEIVABLES,
    TAX_ON_DUES,
)
from govern.finance.ledger.rules.entries import EntryDraft, LegDraft, opposite
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.periods import Period
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.documents.actions.fixing import fix_documents

BOOKED_AGAINST = {DUES: DUES_INCOME, JOINING: JOINING_FEES, CHARGE: CHARGES_PASSED_ON, OPENING: OPENING_BALANCES}
"""Kind of an invoice -> the other account of its entry. Dues are income of their own year (see ``post_dues``)."""


def issue_invoice(actor: Actor, draft: InvoiceDraft, parts: Parts, *, issued_on: date) -> Invoice:
    """Issue and book an invoice that is due in these ``parts``; RuleBrokenError when they do not fit its amount.

    The caller sets the member's credit against it, and then calls ``fix_papers``.
    """
    check_instalments(parts, draft.amount_minor, draft.currency, issued_on)
    return _issue(actor, draft, parts, issued_on)


def issue_replacement(actor: Actor, replaced: Invoice, draft: InvoiceDraft, parts: Parts, *, on: date) -> Invoice:
    """Issue the invoice that takes the place of a cancelled one. Its due days may have passed, being the old ones."""
    check_instalments(parts, draft.amount_minor, draft.currency, date.min)
    invoice = _issue(actor, draft, parts, on, purchase_order=find_order(replaced))
    db.session.add(Replacement(invoice_id=invoice.id, replaced_id=replaced.id, credited_minor=draft.credited_minor))
    originals = {(part.due_on, part.period): part.original_id or part.id for part in list_current_instalments(replaced)}
    for part in list_current_instalments(invoice):
        part.original_id = originals.get((part.due_on, part.period))
    db.session.flush()
    record(actor, "invoice.replaced", "invoice", replaced.id, after={"number": invoice.number})
    return invoice


def _issue(actor: Actor, draft: InvoiceDraft, parts: Parts, issued_on: date, purchase_order: str = "") -> Invoice:
    invoice = _book_invoice(actor, draft, parts, issued_on=issued_on, booked_on=issued_on)
    _keep_party(invoice, purchase_order, draft.tax_exemption)
    for until_on, minor in draft.offers:
        db.session.add(EarlyOffer(invoice_id=invoice.id, until_on=until_on, minor=minor))
    db.session.flush()
    after = {
        "number": invoice.number,
        "member": draft.member_id,
        "amount_minor": draft.amount_minor,
        "due": list(parts),
    }
    record(actor, "invoice.issued", "invoice", invoice.id, after=after)
    return invoice


def take_over(  # noqa: PLR0913 - the days and the number of an invoice
    actor: Actor, draft: InvoiceDraft, parts: Parts, *, booked_on: date, dated_on: date | None, number: str
) -> Invoice:
    """Make an invoice of an open item of earlier books, booked on the day these books begin.

    It keeps its ``number``. Without one it gets the next of our series.
    """
    # An invoice is owed from its issue. Where that day is not known, it was owed by its due day at the latest.
    first_due_on, _minor = parts[0]
    issued_on = dated_on or min(booked_on, first_due_on)
    invoice = _book_invoice(
        actor, draft, parts, issued_on=issued_on, booked_on=booked_on, kept_number=number, dated_on=dated_on
    )
    _keep_party(invoice)
    return invoice


def give_back(actor: Actor, invoice: Invoice) -> Invoice:
    """Undo ``take_over`` by a note, so that the invoice was owed on no day. The caller then calls ``fix_papers``.

    The note takes no number of our series, because that could be one which the corrected file has.
    """
    entry = get_entry(invoice.entry_id)
    booked_on = entry.booked_on
    text = compose_text("taken_back", text=compose_text("opening_item", reference=invoice.number))
    reversal = reverse_entry(actor, entry, booked_on=booked_on, text=text, currency=invoice.currency)
    note = Invoice(
        number=f"UNDO-{invoice.id}",
        year=booked_on.year,
        sequence=-draw_number("imported invoice", booked_on.year),
        member_id=invoice.member_id,
        fiscal_year=invoice.fiscal_year,
        kind=CREDIT_NOTE,
        text=in_cluster_language(_("The import has been undone.")),
        issued_on=invoice.issued_on,
        amount_minor=-invoice.amount_minor,
        currency=invoice.currency,
        cancels_id=invoice.id,
        entry_id=reversal.id,
        dated_on=today_here(),
        is_notice=issues_notices(),
    )
    db.session.add(note)
    db.session.flush()
    _keep_party(note)
    _add_parts(note, [(note.issued_on, note.amount_minor)], plan=1, agreed=note.issued_on)
    record(actor, "invoice.cancelled", "invoice", invoice.id, after={"credit_note": note.number, "reason": note.text})
    return note


def _book_invoice(  # noqa: PLR0913 - the days and the number of an invoice
    actor: Actor,
    draft: InvoiceDraft,
    parts: Parts,
    *,
    issued_on: date,
    booked_on: date,
    kept_number: str = "",
    dated_on: date | None = None,
) -> Invoice:
    """Draw the next number unless one is kept, post the claim, and store the invoice with its instalments."""
    if kept_number:
        number = kept_number
        # It has no place in our series. Places below 0 only keep such invoices apart.
        sequence = -draw_number("imported invoice", booked_on.year)
    else:
        sequence, number = _draw(booked_on)
    entry_draft = EntryDraft(
        booked_on=booked_on,
        text=_entry_text(draft, number),
        source=number,
        legs=_legs(draft.member_id, draft.kind, draft.amount_minor, draft.tax_minor),
    )
    # An opening balance is equity and no income, so it is not moved into the year it is for.
    year = booked_on.year if draft.kind == OPENING else draft.fiscal_year
    entry = post_dues(actor, entry_draft, year=year, currency=draft.currency)
    invoice = Invoice(
        number=number,
        year=booked_on.year,
        sequence=sequence,
        member_id=draft.member_id,
        fiscal_year=draft.fiscal_year,
        kind=draft.kind,
        text=draft.text,
        text_wording=wording_of(draft.text),
        issued_on=issued_on,
        dated_on=dated_on,
        amount_minor=draft.amount_minor,
        currency=draft.currency,
        tax_minor=draft.tax_minor,
        tax_rate=draft.tax_rate,
        computation=lines_text(draft.lines),
        is_notice=draft.kind != OPENING and issues_notices(),
        entry_id=entry.id,
    )
    db.session.add(invoice)
    db.session.flush()
    _add_parts(invoice, parts, plan=1, agreed=issued_on, periods=draft.periods)
    return invoice


def _entry_text(draft: InvoiceDraft, number: str) -> str:
    """Return the text of the entry that books an invoice: what it is for, and its number."""
    if draft.kind != OPENING:
        return compose_text("invoice", text=draft.text, number=number)
    # An item of earlier books may have had a reference there, which goes before our own number.
    references = number
    if isinstance(draft.text, BookingText) and "reference" in draft.text.values:
        references = f"{draft.text.values['reference']}, {number}"
    return compose_text("opening_item", reference=references)


def _legs(member_id: int, kind: str, amount_minor: int, tax_minor: int) -> tuple[LegDraft, ...]:
    """Return the legs of a claim. ``amount_minor`` includes the tax, which is owed to the tax office and no income."""
    net_minor = amount_minor - tax_minor
    legs = (
        LegDraft(RECEIVABLES, amount_minor, member_id),
        LegDraft(BOOKED_AGAINST[kind], -net_minor, member_id),
        LegDraft(TAX_ON_DUES, -tax_minor),
    )
    return tuple(leg for leg in legs if leg.minor)


def _draw(day: date) -> tuple[int, str]:
    """Draw the next place in the gapless sequence of the calendar year; return it and the number, "2026-0001"."""
    check_numbering(day.year)
    sequence = draw_number(SERIES, day.year)
    return sequence, f"{day.year}-{sequence:04}"


def _add_parts(invoice: Invoice, parts: Parts, *, plan: int, agreed: date, periods: Sequence[Period] = ()) -> None:
    shared = {"invoice_id": invoice.id, "plan": plan, "agreed_on": agreed}
    rows = []
    for position, (due_on, minor) in enumerate(parts, 1):
        rows.append({**shared, "position": position, "due_on": due_on, "amount_minor": minor})
    if periods:
        for row, period in zip(rows, periods, strict=True):
            row.update(period_start=period.start, period_end=period.end)
    db.session.execute(insert(Instalment), rows)


def _keep_party(invoice: Invoice, purchase_order: str = "", tax_exemption: str = "") -> None:
    """Copy the member's name and address to the invoice, so that a later change leaves the invoice as it was."""
    member = db.session.get_one(Member, invoice.member_id)
    postal = member.billed_postal
    party = InvoiceParty(
        invoice_id=invoice.id,
        name=member.billed_name,
        address=postal.typed,
        street=postal.street,
        postcode=postal.postcode,
        town=postal.town,
        country=postal.country,
        tax_number=member.billed_tax_number,
        buyer_reference=member.buyer_reference,
        purchase_order=purchase_order,
        tax_exemption=tax_exemption,
    )
    db.session.add(party)
    db.session.flush()


def _copy_party(note: Invoice, answered: Invoice) -> None:
    """Make a note out to whoever got the invoice, and so has it in their books, with the same reason for no tax."""
    party = db.session.get(InvoiceParty, answered.id)
    if party is None:  # an open item that an earlier version took over
        _keep_party(note)
        return
    values = {column.name: getattr(party, column.name) for column in InvoiceParty.__table__.columns}
    values["invoice_id"] = note.id
    db.session.add(InvoiceParty(**values))
    db.session.flush()


def fix_papers(invoices: Sequence[Invoice], prepaid: Mapping[int, int] | None = None) -> None:
    """Store for good what these invoices and notes say; the last step of issuing them.

    ``prepaid``: by invoice, what the member's credit paid of it on the day of issue.
    """
    for invoice_id, minor in (prepaid or {}).items():
        if minor:
            db.session.add(AppliedCredit(invoice_id=invoice_id, minor=minor))
    db.session.flush()
    fix_documents(DOCUMENT, [invoice.id for invoice in invoices])


def fix_imported_papers(invoices: Sequence[Invoice]) -> None:
    """Store what imported invoices and their undoing say, unless nobody has said who bills. Then that does it."""
    if list_billings():
        fix_papers(invoices)


def name_order(actor: Actor, invoice: Invoice, purchase_order: str) -> None:
    """Add the payer's purchase order to an invoice that was issued already; "" removes it."""
    before = {"purchase_order": find_order(invoice)}
    party = db.session.get(InvoiceParty, invoice.id)
    if party is None:  # an open item that an earlier version took over
        _keep_party(invoice, purchase_order)
    else:
        party.purchase_order = purchase_order
        db.session.flush()
    record(actor, ORDER_NAMED, "invoice", invoice.id, before=before, after={"purchase_order": purchase_order})


def issue_note(actor: Actor, invoice: Invoice, *, reason: str, on: date, amount_minor: int | None = None) -> Invoice:
    """Issue a credit note for ``amount_minor`` of an invoice, or for all that is left of it. Invoices are never edited.

    Where ``invoice`` is itself a credit note for a part, a debit note takes all of it back.
    """
    remainder = remainder_of(invoice)
    answers_note = invoice.kind in NOTES
    if amount_minor is None or answers_note:
        amount_minor = remainder.amount_minor
    _check_answerable(invoice, reason)
    if on < remainder.since:
        raise RuleBrokenError(_("Choose %(day)s or later.", day=remainder.since))
    if not answers_note and not 0 < amount_minor <= remainder.amount_minor:
        most = Money(remainder.amount_minor, invoice.currency)
        raise RuleBrokenError(_("The credit note amount must be above 0 and cannot exceed %(amount)s.", amount=most))

    after: dict[str, object] = {"reason": reason}
    if amount_minor == remainder.amount_minor:
        action = "invoice.cancelled"
        cancels_id = invoice.id
        # A debit note raises the invoice again that the cancelled credit note had lowered.
        corrects_id = invoice.corrects_id
    else:
        action = "invoice.credited"
        cancels_id = None
        corrects_id = invoice.id
        after["amount_minor"] = amount_minor

    sequence, number = _draw(on)
    note = Invoice(
        number=number,
        year=on.year,
        sequence=sequence,
        member_id=invoice.member_id,
        fiscal_year=invoice.fiscal_year,
        kind=DEBIT_NOTE if answers_note else CREDIT_NOTE,
        text=reason,
        text_wording=wording_of(reason),
        issued_on=on,
        amount_minor=-amount_minor,
        tax_minor=-tax_in(amount_minor, remainder.amount_minor, remainder.tax_minor),
        tax_rate=invoice.tax_rate,
        currency=invoice.currency,
        cancels_id=cancels_id,
        corrects_id=corrects_id,
        # A note follows what it answers. What an imported bill was issued as is not known.
        is_notice=issues_notices() if invoice.kind == OPENING else invoice.is_notice,
    )
    note.entry_id = _book_note(actor, note, invoice).id
    db.session.add(note)
    db.session.flush()
    _copy_party(note, invoice)
    _add_parts(note, [(on, note.amount_minor)], plan=1, agreed=on)
    record(actor, action, "invoice", invoice.id, after={"credit_note": number} | after)
    fix_papers([note])
    return note


def _check_answerable(invoice: Invoice, reason: str) -> None:
    """Refuse a note without a reason, or for something that is cancelled or is itself a cancellation."""
    if invoice.cancels_id is not None:
        raise RuleBrokenError(_("A credit or debit note cannot be cancelled. Issue a new invoice instead."))
    # A credit note for a part cannot be taken back either once its invoice is cancelled.
    for affected in (invoice, invoice.corrects):
        if affected is not None and is_cancelled(affected):
            raise RuleBrokenError(_("Invoice %(number)s has already been cancelled.", number=affected.number))
    if not reason.strip():
        raise RuleBrokenError(_("Enter a reason for cancelling the invoice. It will be printed on the credit note."))


def _book_note(actor: Actor, note: Invoice, answered: Invoice) -> Entry:
    """Post a note so that it changes the income of the same year as the invoice or note that it answers."""
    text_kind = "debit_note" if note.kind == DEBIT_NOTE else "credit_note"
    text = compose_text(text_kind, number=note.number, of=answered.number, why=note.text)
    answered_entry = get_entry(answered.entry_id)
    undoes_whole_entry = note.amount_minor == -answered.amount_minor
    if undoes_whole_entry:
        booked_on = take_from_year(actor, answered_entry, on=note.issued_on, currency=note.currency)
        return reverse_entry(actor, answered_entry, booked_on=booked_on, text=text, currency=note.currency)
    credited_legs = _legs(note.member_id, answered.kind, -note.amount_minor, -note.tax_minor)
    draft = EntryDraft(booked_on=note.issued_on, text=text, source=note.number, legs=tuple(opposite(credited_legs)))
    return post_dues(actor, draft, year=year_of_income(answered_entry.id), currency=note.currency)


def check_plan(invoice: Invoice, parts: Parts, document: str) -> None:
    """Refuse a payment plan for an invoice that asks for nothing, without a document, or with parts that do not fit."""
    if invoice.kind in NOTES or is_cancelled(invoice):
        raise RuleBrokenError(_("There is nothing to pay on %(number)s.", number=invoice.number))
    if not document.strip():
        raise RuleBrokenError(_("Enter the name of the document that contains the agreement."))
    # A replacement keeps due days from before its issue.
    first_day = min(invoice.issued_on, list_current_instalments(invoice)[0].due_on)
    check_instalments(parts, invoice.amount_minor, invoice.currency, first_day)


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

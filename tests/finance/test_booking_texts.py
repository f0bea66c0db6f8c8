"""Booking texts are stored as kind and values. Only those of earlier versions are read by patterns."""

import ast
from datetime import date
from pathlib import Path
from string import Formatter

import pytest
from flask_babel import force_locale
from sqlalchemy import select

import govern
from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.movements import refund, reverse_movement
from govern.finance.dues.actions.payments import record_payment
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.posting import post_entries, post_entry
from govern.finance.ledger.models import Entry
from govern.finance.ledger.rules import old_texts
from govern.finance.ledger.rules.booking_texts import PHRASES, compose_text, read_text, wording_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.finance.ledger.rules.entries import EntryDraft, LegDraft
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import User
from govern.people.members.models import Member
from tests.support import factories
from tests.support.dues import TODAY, billed, browse

pytestmark = pytest.mark.ci

LEGS = (LegDraft(BANK_CHARGES, 5_00), LegDraft(BANK, -5_00))
VALUES = {
    "year": 2027,
    "reference": "R-17",
    "level": 2,
    "number": 123456,
    "of": "2026-0001",
    "why": "typed reason",
    "text": "typed text",
    "member": "Clinic Aurora",
    "payer": "Department of Health",
    "day": date(2026, 1, 31),
}


def example_of(kind):
    names = [name for _text, name, _spec, _conversion in Formatter().parse(PHRASES[kind].stored) if name]
    return compose_text(kind, **{name: VALUES[name] for name in names})


def in_portuguese(text, wording):
    with force_locale("pt_PT"):
        return str(read_text(text, wording))


def test_a_new_entry_of_each_kind_reads_in_portuguese_without_any_pattern(app, at_d, monkeypatch):
    factories.cluster()
    examples = [example_of(kind) for kind in PHRASES]
    as_old_rows = [in_portuguese(str(text), None) for text in examples]
    for position, text in enumerate(examples):
        # No earlier version wrote these kinds, so they have no pattern to agree with.
        if text.kind in {"payment_returned", "split", "from_cost", "unspent_grant", "from_closing"}:
            as_old_rows[position] = in_portuguese(str(text), wording_of(text))
    monkeypatch.setattr(old_texts, "OLD_PATTERNS", ())

    for text in examples:
        post_entry(SYSTEM, booked_on=TODAY, text=text, source=text, currency="EUR", legs=LEGS)
    post_entries(SYSTEM, [EntryDraft(TODAY, text, text, LEGS) for text in examples], currency="EUR")
    db.session.expire_all()

    entries = db.session.scalars(select(Entry).order_by(Entry.id)).all()
    for entry, english, expected in zip(entries, examples * 2, as_old_rows * 2, strict=True):
        assert entry.text == english
        assert in_portuguese(entry.text, entry.text_wording) == expected != english
        assert in_portuguese(entry.source, entry.source_wording) == expected


def test_what_a_person_typed_is_never_translated(app, at_d):
    ids = billed(1)
    member = db.session.get(Member, ids["good"])
    entry = book_by_hand(SYSTEM, booked_on=TODAY, text="Bank charges", document="Statement 4", legs=LEGS)
    payment = record_payment(SYSTEM, member, received_on=TODAY, amount_minor=10_00, reference="Dues 2026")
    paid_back = refund(SYSTEM, member, on=TODAY, amount_minor=10_00, reason="Too much")
    reverse_movement(SYSTEM, paid_back, on=TODAY, reason="Opening balance")
    reversal = db.session.scalars(select(Entry).order_by(Entry.id)).all()[-2]
    note = cancel_invoice(SYSTEM, db.session.get(Invoice, ids["invoice"]), reason="Dues 2026", on=TODAY)
    db.session.expire_all()

    assert in_portuguese("Bank charges", None) != "Bank charges", "an old row with these words is translated"
    assert in_portuguese(entry.text, entry.text_wording) == "Bank charges"
    assert in_portuguese(payment.reference, payment.reference_wording) == "Dues 2026"
    assert in_portuguese(note.text, note.text_wording) == "Dues 2026"
    assert reversal.text == "Taken back: Refund: Opening balance"
    translated = in_portuguese(reversal.text, reversal.text_wording)
    assert translated.endswith(": Opening balance")
    assert "Refund" not in translated


@pytest.mark.slow
def test_the_journal_is_in_the_language_of_its_reader(app, at_d, monkeypatch):
    staff = db.session.get(User, billed(1)["staff"])
    staff.locale = "pt_PT"
    book_by_hand(SYSTEM, booked_on=TODAY, text="Bank charges", document="Statement 4", legs=LEGS)
    expected = in_portuguese("Dues 2026, invoice 2026-0001", None)
    db.session.commit()
    monkeypatch.setattr(old_texts, "OLD_PATTERNS", ())

    journal = browse(app, staff).get("/ledger/journal").text

    assert expected in journal
    assert "<bdi>Bank charges</bdi>" in journal


BOOKING_CALLS = {"post_entry", "reverse_entry", "book_by_hand", "charge_costs", "EntryDraft", "InvoiceDraft"}


def test_no_code_books_a_sentence_of_its_own_as_if_it_were_typed():
    package = Path(govern.__file__).parent
    found = []
    for path in [*package.glob("finance/**/*.py"), *package.glob("budgets/**/*.py")]:
        for call in ast.walk(ast.parse(path.read_text())):
            if not isinstance(call, ast.Call) or getattr(call.func, "id", "") not in BOOKING_CALLS:
                continue
            texts = [keyword.value for keyword in call.keywords if keyword.arg in ("text", "source")]
            if any(isinstance(value, ast.Constant | ast.JoinedStr) for value in [*call.args, *texts]):
                found.append(f"{path.name}:{call.lineno}")
    assert found == [], "use compose_text"

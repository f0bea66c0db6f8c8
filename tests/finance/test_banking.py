"""The bank: what is known is never added twice, whose money a line is, returns, undoing; order never matters."""

from datetime import date
from itertools import permutations

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account, close_account
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.imports import confirm_import, discard_import, undo_import, upload_statement
from govern.finance.banking.actions.proposals import book_certain
from govern.finance.banking.models import LineBooking
from govern.finance.banking.queries.accounts import list_bank_days
from govern.finance.banking.queries.invariants import CHECKS
from govern.finance.banking.queries.lines import count_open, list_bookings, list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.queries.returns import list_returnable
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.parts import DebitPart
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch
from govern.finance.direct_debits.models import Debit
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.invariants import check_books
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from tests.support.banking import IBAN, SENDER, billed, bring_in, camt, transaction
from tests.support.bookings import book_account, book_members, book_return, reopen
from tests.support.dues import SENDER as COLLECTOR
from tests.support.selection import examples

pytestmark = pytest.mark.postgresql_in_all

TODAY = date(2026, 11, 20)


def lines():
    return [row.line for row in list_open(limit=1000)]


def test_the_same_file_twice_is_one_and_two_identical_lines_are_two(app, at_d):
    billed(1)
    content = camt(transaction(reference="dues"), transaction(reference="dues"))
    assert (bring_in(content).new_movements, count_open()) == (2, 2)
    again = bring_in(content)
    assert (again.new_movements, again.known_movements, count_open()) == (0, 2, 2)
    third = bring_in(camt(*[transaction(reference="dues")] * 3))
    assert (third.new_movements, count_open()) == (1, 3)


def test_a_statement_and_its_notice_are_one_and_bank_references_tell_payments_apart(app, at_d):
    billed(1)
    bring_in(camt(transaction(ref="B1", reference="dues"), transaction(ref="B2", reference="dues")))
    notice = bring_in(camt(transaction(ref="B1", reference="Dues 2026"), kind="054"))
    assert (notice.new_movements, notice.known_movements) == (0, 1)
    assert bring_in(camt(transaction(ref="B3", reference="dues"), kind="054")).new_movements == 1


def test_a_file_of_another_account_or_that_cannot_be_trusted_is_refused_whole(app, at_d):
    billed(1)
    other = "NL91ABNA0417164300"
    with pytest.raises(InputError, match=other):
        upload_statement(SYSTEM, file_name="a", content=camt(transaction(), iban=other), given={})
    with pytest.raises(InputError, match="FOOBAR"):
        upload_statement(SYSTEM, file_name="a", content=camt(transaction()).replace(b"CRDT", b"FOOBAR"), given={})
    with pytest.raises(InputError, match="is not a valid IBAN"):
        add_account(SYSTEM, name="x", number=IBAN[:-1] + "1", currency="EUR")
    with pytest.raises(RuleBrokenError, match="already exists"):
        add_account(SYSTEM, name="x", number=IBAN, currency="EUR")
    assert count_open() == 0


def test_a_reference_books_itself_and_the_account_is_remembered(app, at_d):
    members, invoices, _account = billed(2)
    bring_in(camt(transaction(reference=f"Dues {reference_of(invoices[0].number)}", name="Holding")))
    (row,) = list_open()
    proposal = propose_bookings([row])[row.line.id]
    assert (proposal.certain, proposal.parts, proposal.invoices) == (
        True,
        ((members[0].id, 1560_00),),
        (invoices[0].number,),
    )
    assert book_certain(SYSTEM, [row.line.id]) == 1
    assert standing_of(members[0].id, TODAY).owed_minor == 0
    assert count_open() == 0
    bring_in(camt(transaction("20.00", "thank you", name="Holding", day="2026-03-02")))
    (later,) = list_open()
    found = propose_bookings([later])[later.line.id]
    assert found.parts == ((members[0].id, 20_00),)
    assert found.reasons[0] == "the member has paid from this account before"
    assert not found.certain


def test_what_a_wrong_booking_taught_is_forgotten_with_it(app, at_d):
    """Otherwise the next payment from this account is proposed to the wrong member, and with its amount even booked."""
    members, _invoices, _account = billed(2)
    one, two = (transaction(amount, "thank you", name="Holding") for amount in ("20.00", "30.00"))
    bring_in(camt(one, two))
    first, second = list_open()
    book_members(first.line, [(members[0].id, 20_00)])
    reopen(first.line)
    assert propose_bookings([second]) == {}
    book_members(first.line, [(members[1].id, 20_00)])
    assert propose_bookings([second])[second.line.id].parts == ((members[1].id, 30_00),)


def test_lines_are_booked_however_many_open_ones_lie_between(app, at_d):
    _members, invoices, _account = billed(2)
    sure = [transaction(reference=reference_of(invoice.number)) for invoice in invoices]
    bring_in(camt(sure[0], *(transaction("3.00", f"tea {n}", account="", name="") for n in range(40)), sure[1]))
    rows = lines()
    assert book_certain(SYSTEM, [rows[0].id, rows[-1].id]) == 2


def test_an_account_that_was_closed_by_mistake_is_used_again(app, at_d):
    _members, _invoices, account = billed(1)
    bring_in(camt(transaction()))
    close_account(SYSTEM, account, on=TODAY)
    assert add_account(SYSTEM, name="Giro", number=IBAN, currency="EUR").id == account.id
    assert list_bank_days() == [("Giro", date(2026, 3, 1))]


def test_one_transfer_for_the_invoices_of_two_members(app, at_d):
    members, invoices, _account = billed(2)
    text = " and ".join(invoice.number for invoice in invoices)
    bring_in(camt(transaction("3120.00", text)))
    (row,) = list_open()
    proposal = propose_bookings([row])[row.line.id]
    assert (proposal.certain, proposal.parts) == (True, tuple((m.id, 1560_00) for m in members))
    book_members(row.line, proposal.parts)
    assert [standing_of(m.id, TODAY).owed_minor for m in members] == [0, 0]


def test_too_much_stays_as_credit_and_parts_must_sum(app, at_d):
    members, _invoices, _account = billed(1)
    bring_in(camt(transaction("2000.00", "M001")))
    (row,) = list_open()
    with pytest.raises(RuleBrokenError, match="The parts add up to"):
        book_members(row.line, [(members[0].id, 1560_00)])
    book_members(row.line, [(members[0].id, 2000_00)])
    with pytest.raises(RuleBrokenError, match="already been matched"):
        book_members(row.line, [(members[0].id, 2000_00)])
    assert standing_of(members[0].id, TODAY).owed_minor == 0
    reopen(row.line)
    assert (count_open(), standing_of(members[0].id, TODAY).owed_minor) == (1, 1560_00)
    assert not check_books().faults


def test_names_and_equal_amounts_alone_are_never_certain(app, at_d):
    members, _invoices, _account = billed(3)
    bring_in(camt(transaction(name="Clinic Borealis Ltd"), transaction(name="Unknown", account="")))
    named, unknown = list_open()
    found = propose_bookings([named, unknown])
    assert found[named.line.id].parts[0][0] == members[1].id
    assert not found[named.line.id].certain
    assert unknown.line.id not in found


def test_a_returned_debit_reopens_the_invoice_and_books_the_charges(app, at_d):
    members, invoices, account = billed(1)
    csv = (
        "Kontonummer;Buchungstag;Buchungstext;Verwendungszweck;IBAN Zahlungsbeteiligter;Betrag;W\u00e4hrung\n"
        f"{IBAN};01.03.2026;Lastschrift;{invoices[0].number};{SENDER};1560,00;EUR\n"
        f"{IBAN};05.03.2026;R\u00fccklastschrift;Originalbetr.: 1.560,00 EUR Fremdentgelte: 1,90 EUR;{SENDER};"
        "-1561,90;EUR\n"
    )
    bring_in(csv.encode(), "export.csv")
    paid, back, charge = list_open()
    book_members(paid.line, [(members[0].id, 1560_00)])
    ((payment, _code, _name, same, _fits),) = list_returnable(back, list_unconfirmed(others_from=date.min))
    assert same
    book_return(back.line, payment)
    assert charge.line.charge
    assert count_open() == 0
    assert standing_of(members[0].id, TODAY).owed_minor == 1560_00
    assert standing_of(members[0].id, date(2026, 3, 4)).owed_minor == 0
    assert (balance_of(BANK_CHARGES), balance_of(BANK)) == (1_90, -1_90)
    assert [booking.kind for booking in list_bookings(charge.line)] == ["charge"]
    assert account.ledger_account == BANK
    assert not check_books().faults
    assert [check().faults for check in CHECKS] == [(), ()]
    db.session.execute(db.update(LineBooking).values(amount_minor=LineBooking.amount_minor + 1))
    assert any(check().faults for check in CHECKS)


def test_what_the_bank_kept_of_a_payment_is_the_clusters_cost(app, at_d):
    members, invoices, _account = billed(1)
    kept = '<Chrgs><Rcrd><Amt Ccy="EUR">15.00</Amt></Rcrd></Chrgs><RltdPties>'
    entry = transaction("1545.00", invoices[0].number).replace(
        "<TxDtls><RltdPties>", f'<TxDtls><Amt Ccy="EUR">1560.00</Amt>{kept}'
    )
    assert bring_in(camt(entry)).warnings == "[]"
    assert book_certain(SYSTEM, [line.id for line in lines()]) == 1
    assert (count_open(), standing_of(members[0].id, TODAY).owed_minor) == (0, 0)
    assert (balance_of(BANK_CHARGES), balance_of(BANK)) == (15_00, 1545_00)


def test_a_collected_debit_that_comes_back_ends_the_collection_too(app, at_d, go_to):
    members, _invoices, _account = billed(1)
    set_billing(SYSTEM, COLLECTOR, from_day=date(2026, 1, 1))
    signed = {"scheme": Scheme.CORE, "iban": SENDER, "holder": "Aurora", "signed_on": date(2026, 5, 1)}
    add_mandate(SYSTEM, members[0], **signed)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=date(2026, 12, 10))
    send_batch(SYSTEM, batch, on=TODAY)
    go_to(date(2026, 12, 14))
    book_batch(SYSTEM, batch, on=date(2026, 12, 10))
    bring_in(camt(transaction("-1560.00", "returned", day="2026-12-12"), transaction("3.00", "tip", day="2026-12-12")))
    back, tip = list_open()
    ((payment, *_rest),) = list_returnable(back, list_unconfirmed(others_from=date.min))
    book_return(back.line, payment)
    (debit,) = db.session.scalars(db.select(Debit))
    assert (debit.ended_on, debit.end_reason) == (date(2026, 12, 12), "returned")
    assert standing_of(members[0].id, date(2026, 12, 13)).owed_minor == 1560_00
    assert propose_bookings([tip])[tip.line.id].parts == ((members[0].id, 3_00),), "the mandate names the account"


def collecting(count, **given):
    """``count`` members whose dues went to the bank as one file of direct debits."""
    members, invoices, _account = billed(count)
    set_billing(SYSTEM, COLLECTOR, from_day=date(2026, 1, 1))
    for member in members:
        signed = {"scheme": Scheme.CORE, "iban": SENDER, "holder": member.name, "signed_on": date(2026, 5, 1)}
        add_mandate(SYSTEM, member, **signed)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=date(2026, 12, 10))
    send_batch(SYSTEM, batch, on=TODAY)
    return members, invoices, batch


def test_the_money_of_our_direct_debits_is_one_line_alone(app, at_d, go_to):
    """Two people book two lines of the same sum at once: both were proposed the same debits."""
    _members, _invoices, _batch = collecting(2)
    same = {"day": "2026-12-10", "account": "", "name": ""}
    go_to(date(2026, 12, 14))
    bring_in(camt(transaction("3120.00", "SEPA", **same), transaction("3120.00", "Grant", **same)))
    one, two = list_open()
    debits = propose_bookings([one])[one.line.id].debits
    assert len(book_line(SYSTEM, one.line, [DebitPart(debits, 3120_00)])) == 2
    with pytest.raises(RuleBrokenError, match="does not match"):
        book_line(SYSTEM, two.line, [DebitPart(debits, 3120_00)])


@pytest.mark.parametrize(("said", "score"), [("Collection {}", 100), ("SEPA", 95)])
@pytest.mark.slow
def test_the_credit_of_our_own_direct_debits_settles_every_invoice_at_once(app, at_d, said, score, go_to):
    members, _invoices, batch = collecting(3)
    go_to(date(2026, 12, 14))
    bring_in(camt(transaction("4680.00", said.format(batch.message), day="2026-12-10", account="", name="")))
    (row,) = list_open()
    proposal = propose_bookings([row])[row.line.id]
    assert (proposal.score, len(proposal.debits), len(proposal.parts)) == (score, 3, 3)
    assert book_certain(SYSTEM, [row.line.id]) == 1
    assert [standing_of(member.id, date(2026, 12, 10)).owed_minor for member in members] == [0, 0, 0]
    assert batch.booked_on == date(2026, 12, 10)
    reopen(row.line)
    assert (batch.booked_on, standing_of(members[0].id, date(2026, 12, 11)).owed_minor) == (None, 1560_00)
    assert propose_bookings([row])[row.line.id].certain, "it waits for its money again"
    assert [check().faults for check in CHECKS] == [(), ()]


def test_a_batch_booked_by_hand_is_only_tied_to_its_line(app, at_d, go_to):
    members, _invoices, batch = collecting(2)
    go_to(date(2026, 12, 14))
    book_batch(SYSTEM, batch, on=date(2026, 12, 10))
    bring_in(camt(transaction("3120.00", batch.message, day="2026-12-11")))
    assert book_certain(SYSTEM, [row.line.id for row in list_open()]) == 1
    assert (balance_of(BANK), standing_of(members[0].id, TODAY).owed_minor) == (3120_00, 1560_00)
    assert len(db.session.scalars(db.select(Payment)).all()) == 2


def test_a_batch_whose_payment_is_the_newest_entry_stays_paid_when_its_line_is_reopened(app, at_d, go_to):
    [member], _invoices, batch = collecting(1)
    go_to(date(2026, 12, 14))
    bring_in(camt(transaction("1560.00", batch.message, day="2026-12-10", account="", name="")))
    [row] = list_open()
    debits = propose_bookings([row])[row.line.id].debits
    book_batch(SYSTEM, batch, on=date(2026, 12, 10))
    book_line(SYSTEM, row.line, [DebitPart(debits, 1560_00)])
    assert [booking.kind for booking in list_bookings(row.line)] == ["known"]
    reopen(row.line)
    assert standing_of(member.id, date(2026, 12, 14)).owed_minor == 0


def test_debits_credited_one_by_one_and_one_that_comes_back_with_its_charges(app, at_d, go_to):
    members, _invoices, batch = collecting(2)
    go_to(date(2026, 12, 14))
    bring_in(camt(*(transaction("1560.00", f"{batch.message}-{nth}", day="2026-12-10") for nth in (1, 2))))
    assert book_certain(SYSTEM, [row.line.id for row in list_open()]) == 2
    assert batch.booked_on == date(2026, 12, 10)
    bring_in(camt(transaction("-1563.50", f"Returned {batch.message}-2 AC04", day="2026-12-14")))
    (back,) = list_open()
    ((payment, *_rest),) = list_returnable(back, list_unconfirmed(others_from=date.min))
    book_return(back.line, payment)
    owed = [standing_of(member.id, date(2026, 12, 14)).owed_minor for member in members]
    assert (owed, balance_of(BANK_CHARGES), balance_of(BANK)) == ([0, 1560_00], 3_50, 1560_00 - 3_50)


def test_an_import_is_undone_while_nothing_builds_on_it(app, at_d):
    members, _invoices, _account = billed(1)
    first = bring_in(camt(transaction()))
    assert list_bank_days() == [("Main account", date(2026, 3, 1))]
    second = bring_in(camt(transaction(), transaction("5.00", day="2026-03-09")))
    assert list_bank_days() == [("Main account", date(2026, 3, 9))]
    with pytest.raises(RuleBrokenError, match="contains some of the same transactions"):
        undo_import(SYSTEM, first)
    undo_import(SYSTEM, second)
    (row,) = list_open()
    book_members(row.line, [(members[0].id, 1560_00)])
    with pytest.raises(RuleBrokenError, match="have been matched"):
        undo_import(SYSTEM, first)
    reopen(row.line)
    undo_import(SYSTEM, first)
    assert (count_open(), list_bank_days()) == (0, [("Main account", None)])
    with pytest.raises(RuleBrokenError, match="This import does not exist, or has already been undone"):
        undo_import(SYSTEM, first)


def test_not_ours_charges_and_thrown_away_files(app, at_d):
    billed(1)
    bring_in(camt(transaction("-4.50", "fees"), transaction("7.00", "books sold")))
    fee, sold = lines()
    book_account(fee)
    set_aside(SYSTEM, sold, reason="A sale")
    assert count_open() == 0
    reopen(sold)
    reopen(fee)
    assert (count_open(), balance_of(BANK_CHARGES)) == (2, 0)
    run = upload_statement(SYSTEM, file_name="a", content=camt(transaction(day="2026-04-01")), given={})
    discard_import(SYSTEM, run)
    with pytest.raises(RuleBrokenError, match="Upload the file again"):
        confirm_import(SYSTEM, run)


FILES = (
    camt(transaction("600.00", "M001", ref="A1"), transaction("1000.00", "M002", ref="A2")),
    camt(transaction("1000.00", "M002", ref="A2"), transaction("960.00", "M001", ref="B1", day="2026-03-05")),
    camt(
        transaction("560.00", "M002", ref="C1", day="2026-02-20"),
        transaction("90.00", "M001", ref="C2", day="2026-04-01"),
    ),
)


@pytest.mark.parametrize("order", [*permutations(range(3))])
def test_any_order_of_imports_gives_the_same_allocation(lite_app, at_d, order):
    members, _invoices, _account = billed(2)
    for index in order:
        bring_in(FILES[index])
        for line in lines():
            (member,) = [m for m in members if m.code in line.reference]
            book_members(line, [(member.id, line.amount_minor)])
    found = {day: [list_standing(day)[m.id] for m in members] for day in (date(2026, 3, 2), TODAY)}
    assert [s.owed_minor for s in found[date(2026, 3, 2)]] == [960_00, 0]
    assert [s.owed_minor for s in found[TODAY]] == [0, 0]
    assert not check_books().faults


@settings(max_examples=examples(20), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(st.permutations(range(8)), st.integers(1, 7))
@pytest.mark.slow
def test_any_cut_of_one_statement_adds_the_same_movements(lite_app, at_d, order, cut):
    db.session.rollback()
    billed.__wrapped__(1)  # not committed, so that it can be rolled back
    all_ones = [transaction(f"{5 + index // 2}.00", f"text {index // 2}") for index in range(8)]
    for chosen in (order[:cut], order, order[cut:]):
        bring_in(camt(*[all_ones[index] for index in sorted(chosen)]))
    assert sorted(line.amount_minor for line in lines()) == [500, 500, 600, 600, 700, 700, 800, 800]
    db.session.rollback()


@pytest.mark.parametrize("by_account", [True, False])
def test_a_debit_that_comes_back_with_charges_is_found_without_our_reference(app, at_d, go_to, by_account):
    (member,), _invoices, batch = collecting(1)
    go_to(date(2026, 12, 14))
    bring_in(camt(transaction("1560.00", f"{batch.message}-1", day="2026-12-10")))
    book_certain(SYSTEM, [row.line.id for row in list_open()])
    text, account = ("Returned", list_debits(batch)[0].mandate.iban) if by_account else ("Returned 2026-0001", "")
    bring_in(camt(transaction("-1563.00", text, account=account, day="2026-12-14")))
    (back,) = list_open()
    ((payment, *_rest),) = list_returnable(back, list_unconfirmed(others_from=date.min))
    book_return(back.line, payment)
    assert (standing_of(member.id, date(2026, 12, 14)).owed_minor, balance_of(BANK_CHARGES)) == (1560_00, 3_00)

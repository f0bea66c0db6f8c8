"""What a treasurer expects of deferrals, mergers, credit notes, write-offs, refunds, and of money told twice."""

import csv
import re
import shutil
import sqlite3
from contextlib import closing
from datetime import date, timedelta
from pathlib import Path

import pytest
from sqlalchemy import func, select, update

from govern.cli.migrating import migrate_database
from govern.extensions import db
from govern.finance.banking.actions.proposals import book_certain
from govern.finance.banking.queries.candidates import list_candidates
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.queries.returns import list_returnable
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch, return_debit
from govern.finance.direct_debits.models import Debit, DebitBatch
from govern.finance.direct_debits.queries.batches import list_collectable, list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.movements import refund
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.models import AccountMovement, OpenItem, Payment, Relief
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invariants import check_balances
from govern.finance.dues.queries.invoices import list_invoices
from govern.finance.dues.queries.statements import get_statement
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.queries.payers import contacts_of
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES, DUES_INCOME, PREPAYMENTS, RECEIVABLES, WRITTEN_OFF
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.register import report_units
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from tests.conftest import running_app
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import book_refund, book_return, confirm_entry, reopen, take_back
from tests.support.dues import OTHER, SENDER, STAFF, TODAY, browse
from tests.support.pages import refusal
from tests.support.reminders import remind_debtors

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

DUES, COLLECT = 1560_00, TODAY + timedelta(days=20)


@pytest.fixture
def four(app, at_d):
    """Four members that owe 1,560.00 each since 28 February, and their invoices."""
    return billed(4)[:2]


def grant(member, kind, **given):
    values = {"valid_from": TODAY, "valid_to": date(2027, 3, 31), "reason": "Flood"} | given
    approve_relief(OTHER, propose_relief(STAFF, member, kind=kind, **values))


def now(member):
    found = standing_of(member.id, TODAY)
    return found.owed_minor, found.next_minor, found.good


def pay(member, minor, day=TODAY):
    return record_payment(SYSTEM, member, received_on=day, amount_minor=minor)


def delegate_of(app, member):
    return browse(app, factories.delegate(member, role=Role.DUES_CONTACT).id, f"member:{member.id}")


def test_who_pays_the_half_that_is_not_deferred_has_its_vote_and_owes_the_rest_later(four):
    remind_debtors()
    member = four[0][0]
    grant(member, ReliefKind.WAIVER, percent=50)
    assert now(member) == (DUES, 780_00, False)
    pay(member, 780_00)
    assert now(member) == (780_00, 0, True)
    assert balance_of(RECEIVABLES, member_id=member.id) == 780_00, "a deferral books nothing"
    assert [standing_of(member.id, day).next_minor for day in (date(2027, 3, 31), date(2027, 4, 1))] == [0, 780_00]


def test_a_deferral_that_was_paid_does_not_defer_the_next_invoice(four, go_to):
    member, later = four[0][0], TODAY + timedelta(days=5)
    grant(member, ReliefKind.WAIVER, percent=50)
    pay(member, DUES)
    go_to(later)
    charge_costs(SYSTEM, member, amount_minor=100_00, text="Room", issued_on=later)
    assert standing_of(member.id, later).next_minor == 100_00


def test_only_shares_that_bring_the_vote_back_are_offered(app, four):
    remind_debtors()
    client = delegate_of(app, four[0][0])
    assert re.findall(r'<input[^>]*name="percent"[^>]*value="(\d+)"', client.get("/dues/restore").text) == ["100"]
    asked = {"percent": "25", "valid_to": "2027-03-31", "reason": "Flood"}
    assert client.post("/dues/restore/relief", data=asked).status_code == 422


def test_after_a_merger_the_successor_pays_once_and_nobody_owes_or_has_credit(app, four):
    remind_debtors()
    (gone, heir, *_), invoices = four
    keys, invoice_id = (gone.id, heir.id), invoices[0].id
    merge_member(SYSTEM, gone, heir, on=TODAY, reason="One owner", document="Deed 7")
    assert (now(gone), now(heir)) == ((0, 0, True), (2 * DUES, 2 * DUES, False))
    pay(heir, 2 * DUES)
    assert now(heir) == (0, 0, True)
    assert [get_statement(one, date(2026, 1, 1), TODAY).closing_minor for one in (gone, heir)] == [0, 0]
    assert {balance_of(code, member_id=key) for code in (RECEIVABLES, PREPAYMENTS) for key in keys} == {0}
    heirs, others = delegate_of(app, heir), delegate_of(app, db.session.get(Member, keys[1] + 1))
    assert [client.get(f"/dues/invoices/{invoice_id}").status_code for client in (heirs, others)] == [200, 403]


@pytest.mark.parametrize("paid_on", [date(2026, 2, 1), TODAY])
def test_a_merger_moves_what_is_open_and_leaves_paid_what_was_paid(four, paid_on):
    gone, heir = four[0][:2]
    pay(heir, DUES, paid_on)
    merge_member(SYSTEM, gone, heir, on=TODAY, reason="One owner", document="Deed 7")
    rows = {row.id: (row.member_id, row.open_minor) for row in list_invoices(STAFF)}
    assert [rows[invoice.id] for invoice in four[1][:2]] == [(heir.id, DUES), (heir.id, 0)]


@pytest.mark.parametrize(("paid", "moved"), [(DUES, False), (DUES - 1, True)])
def test_a_member_that_has_merged_reads_an_invoice_as_moved_only_if_it_was_still_open(four, paid, moved):
    gone, heir = four[0][:2]
    pay(gone, paid, TODAY - timedelta(days=1))
    former = factories.actor_of(factories.delegate(gone), left_id=gone.id)
    merge_member(SYSTEM, gone, heir, on=TODAY, reason="One owner", document="Deed 7")
    assert [(row.id, row.moved) for row in list_invoices(former)] == [(four[1][0].id, moved)]


def test_who_left_in_march_is_credited_three_quarters_and_a_debit_note_undoes_that(four):
    remind_debtors()
    member, invoice = four[0][0], four[1][0]
    note = cancel_invoice(SYSTEM, invoice, reason="Left on 31 March", on=TODAY, amount_minor=1170_00)
    assert (now(member), balance_of(DUES_INCOME)) == ((390_00, 390_00, False), -(3 * DUES + 390_00))
    with pytest.raises(RuleBrokenError):
        cancel_invoice(SYSTEM, invoice, reason="More", on=TODAY, amount_minor=390_01)
    assert cancel_invoice(SYSTEM, note, reason="It stays", on=TODAY).amount_minor == 1170_00
    assert (now(member)[0], balance_of(DUES_INCOME)) == (DUES, -4 * DUES)


def test_a_write_off_takes_two_people_is_a_loss_and_never_becomes_credit(app, four):
    member, invoice = four[0][0], four[1][0]
    key = member.id
    reduce = f"/dues/statements/{key}/reduce?invoice={invoice.id}"
    pay(member, 400_00)
    first, second = (browse(app, factories.staff().id) for _ in range(2))
    form = {"cause": "write_off", "amount": "1160.00", "reason": "Insolvent"}
    assert first.post(reduce, data=form | {"amount": "1160.01"}).status_code == 422
    assert first.post(reduce, data=form).status_code == 303
    approve = f"/dues/reliefs/{db.session.scalar(select(Relief.id))}/approve"
    first.post(approve)
    assert standing_of(key, TODAY).owed_minor == 1160_00
    second.post(approve)
    assert (standing_of(key, TODAY).owed_minor, balance_of(WRITTEN_OFF)) == (0, 1160_00)
    undone = {"on": TODAY.isoformat(), "reason": "Wrong"}
    assert "Reverse the write-off first" in refusal(first.post(reduce, data=form | {"cause": "credit"}))
    (undo,) = re.findall(r"/dues/movements/\d+/reverse", first.get(f"/dues/statements/{key}").text)
    assert [first.post(undo, data=undone).status_code for _ in range(2)] == [303, 422]
    assert (standing_of(key, TODAY).owed_minor, balance_of(WRITTEN_OFF)) == (1160_00, 0)


def test_a_joiner_whose_first_dues_are_written_off_is_a_member(four):
    member = four[0][0]
    member.status = MemberStatus.ADMITTED
    grant(member, ReliefKind.WRITE_OFF, amount_minor=DUES)
    assert member.status is MemberStatus.ACTIVE


def test_who_cannot_be_reached_is_named_before_the_year_is_billed_and_an_invited_delegate_can(app, four):
    invited, nobody = four[0][:2]
    address = factories.delegate(invited, awaits=Awaits.PERSON).email
    assert [[one.email for one in found] for found in contacts_of([invited.id], TODAY).values()] == [[address]]
    for member in four[0]:
        report_units(SYSTEM, member, year=2027, units=6, reported_on=TODAY)
    names, staff = (invited.name, nobody.name), browse(app, factories.staff().id)
    warned = staff.get("/dues/years/2027").text.partition('id="by-post"')[2].partition("</form>")[0]
    assert [name in warned for name in names] == [False, True]


@pytest.mark.parametrize("typed_before", [False, True])
def test_what_was_paid_too_much_is_paid_back_once(four, typed_before):
    member = four[0][0]
    pay(member, 2000_00)
    with pytest.raises(RuleBrokenError):
        refund(SYSTEM, member, on=TODAY, amount_minor=440_01, reason="Too much")
    if typed_before:
        refund(SYSTEM, member, on=TODAY, amount_minor=440_00, reason="Too much")
    bring_in(camt(transaction("-440.00", "Refund", day=TODAY.isoformat())))
    (row,) = list_open()
    if typed_before:
        confirm_entry(row.line, list_candidates(row)[0].entry_id)
    else:
        book_refund(row.line, member)
    assert (standing_of(member.id, TODAY).credit_minor, balance_of(BANK), list_open()) == (0, DUES, [])


def test_a_refund_is_owed_when_the_payment_behind_it_bounces(four):
    member = four[0][0]
    payment = pay(member, 2000_00)
    refund(SYSTEM, member, on=TODAY, amount_minor=440_00, reason="Too much")
    reverse_payment(SYSTEM, payment, on=TODAY, reason="No funds")
    assert now(member)[0] == balance_of(RECEIVABLES, member_id=member.id) == 2000_00
    asking = get_invoice(max(row.id for row in list_invoices(STAFF)))
    with pytest.raises(RuleBrokenError):  # with the refund taken back too, that would be credit out of nothing
        cancel_invoice(SYSTEM, asking, reason="Wrong", on=TODAY)


def test_credit_is_not_paid_back_twice_under_an_earlier_day(four):
    member = four[0][0]
    pay(member, DUES + 100_00, date(2026, 2, 1))
    refund(SYSTEM, member, on=date(2026, 3, 1), amount_minor=100_00, reason="Too much")
    pay(member, 100_00, date(2026, 4, 1))
    with pytest.raises(RuleBrokenError):
        refund(SYSTEM, member, on=date(2026, 2, 15), amount_minor=100_00, reason="Too much")


def test_a_deferral_that_follows_another_defers_the_same_share(four):
    member, april = four[0][0], date(2027, 4, 1)
    grant(member, ReliefKind.WAIVER, percent=50)
    grant(member, ReliefKind.WAIVER, percent=50, valid_from=april, valid_to=date(2027, 6, 30))
    assert [standing_of(member.id, day).deferred_minor for day in (TODAY, april)] == [780_00, 780_00]


def test_a_merger_does_not_revive_a_deferral_that_was_paid(four):
    (gone, heir), later = four[0][:2], TODAY + timedelta(days=9)
    grant(gone, ReliefKind.WAIVER, percent=100)
    pay(gone, DUES)
    merge_member(SYSTEM, gone, heir, on=later, reason="One owner", document="Deed 7")
    assert standing_of(heir.id, later).next_minor == DUES
    with pytest.raises(RuleBrokenError):  # nor do two merge into each other
        merge_member(SYSTEM, heir, gone, on=TODAY, reason="One owner", document="Deed 8")


@pytest.mark.parametrize("minor", [400_00, DUES])
def test_a_payment_typed_by_hand_is_recognised_when_the_bank_brings_it(four, minor):
    member, invoice = four[0][0], four[1][0]
    pay(member, minor, date(2026, 2, 3))
    line = transaction(f"{minor // 100}.00", reference_of(invoice.number), day="2026-02-04")
    bring_in(camt(line))
    (row,) = list_open()
    assert propose_bookings([row])[row.line.id].known
    assert book_certain(SYSTEM, [row.line.id]) == 1
    assert (now(member)[0], balance_of(BANK)) == (DUES - minor, minor)
    reopen(row.line)
    assert balance_of(BANK) == minor, "what was typed stays"
    bring_in(camt(line, line))
    payments = 1 if minor == DUES else 2
    assert book_certain(SYSTEM, [one.line.id for one in list_open()]) == payments
    assert balance_of(BANK) == payments * minor, "a second transfer is certain only while something is owed"


@pytest.mark.parametrize("returned", [False, True])
def test_a_payment_taken_back_at_the_member_finds_its_bank_line(four, returned):
    bring_in(camt(transaction("1560.00", reference_of(four[1][0].number))))
    book_certain(SYSTEM, [list_open()[0].line.id])
    payment = db.session.scalars(select(Payment)).one()
    take_back(payment, on=TODAY, returned=returned)
    assert len(list_open()) == (0 if returned else 1)
    if returned:
        bring_in(camt(transaction("-1560.00", "Return", day=TODAY.isoformat())))
        book_return(list_open()[0].line, payment)
    assert (balance_of(BANK), now(four[0][0])[0]) == (0, DUES)


@pytest.fixture
def batch(four):
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    for member in four[0]:
        add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=TODAY)
    return prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT)


def test_a_member_whose_dues_are_being_collected_is_not_asked_to_pay(app, four, batch):
    key, address = batch.id, f"/dues/debits/{batch.id}"
    client = delegate_of(app, four[0][0])
    page = client.get("/dues/mine").text
    assert ('id="pay"' in page, 'id="not-asked"' in page) == (False, True)
    browse(app, factories.staff().id).post(f"{address}/withdraw", data={"on": TODAY.isoformat()})
    assert db.session.get(DebitBatch, key).withdrawn_on == TODAY
    assert 'id="pay"' in client.get("/dues/mine").text


@pytest.mark.slow
def test_a_batch_that_is_out_of_date_is_not_sent_but_made_anew(app, four, batch):
    (_cancelled, paid, deferred, planned), invoices = four
    cancel_invoice(SYSTEM, invoices[0], reason="Wrong", on=TODAY)
    pay(paid, DUES)
    grant(deferred, ReliefKind.WAIVER, percent=100)
    grant(planned, ReliefKind.PLAN, parts=2)
    assert list_collectable(Scheme.CORE, COLLECT, TODAY) == [], "no second batch takes the same dues"
    address, key = f"/dues/debits/{batch.id}", planned.id
    client = browse(app, factories.staff().id)
    assert client.get(f"{address}/file").status_code == 409
    assert client.post(f"{address}/send", data={"on": TODAY.isoformat()}).status_code == 422
    assert f"{address}/remake" in client.get(address).text
    anew = client.post(f"{address}/remake").location
    made = db.session.get(DebitBatch, int(anew.rpartition("/")[2]))
    assert [(one.mandate.member_id, one.amount_minor) for one in list_debits(made)] == [(key, 780_00)]
    assert made.collect_on == COLLECT
    assert client.post(f"{anew}/send", data={"on": TODAY.isoformat()}).status_code == 303


def test_a_batch_and_a_return_that_were_booked_by_hand_find_their_bank_lines(batch, go_to):
    send_batch(SYSTEM, batch, on=TODAY)
    go_to(COLLECT)
    book_batch(SYSTEM, batch, on=COLLECT)
    debit = db.session.scalars(select(Debit).order_by(Debit.id)).first()
    return_debit(SYSTEM, debit, on=COLLECT, reason="AM04", charges_minor=3_00)
    day = COLLECT.isoformat()
    bring_in(camt(transaction("6240.00", batch.message, day=day), transaction("-1563.00", "Return", day=day)))
    credit, back = list_open()
    assert book_certain(SYSTEM, [credit.line.id]) == 1
    found, *_others = list_returnable(back, list_unconfirmed(others_from=date.min))
    book_return(back.line, found.Payment)
    assert (balance_of(BANK), balance_of(BANK_CHARGES), list_open()) == (6240_00 - 1563_00, 3_00, [])


def test_a_payment_of_a_day_to_come_is_refused(four):
    with pytest.raises(RuleBrokenError):
        pay(four[0][0], DUES, TODAY + timedelta(days=1))


def test_open_items_that_were_altered_are_found_out(four):
    assert not check_balances().faults
    db.session.execute(update(OpenItem).where(OpenItem.member_id == four[0][0].id).values(to_pay_minor=0))
    assert len(check_balances().faults) == 1


@pytest.mark.slow
def test_the_upgrade_carries_over_waivers_and_mergers_and_names_the_members(tmp_path, capsys, go_to):
    folder, day = tmp_path / "old", date(2027, 2, 1)
    shutil.copytree(Path(__file__).parents[1] / "samples" / "376f59b" / "instance", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    with closing(sqlite3.connect(folder / "govern.db")) as old, old:
        owing = "SELECT member_id, sum(minor) FROM leg WHERE account_code = '1100' GROUP BY 1 ORDER BY 2 DESC, 1"
        (gone, debt), (spared, owed), *_, (heir, own) = old.execute(owing).fetchall()
        merger = 'INSERT INTO succession (from_id, to_id, "on", reason, document) VALUES (?, ?, ?, ?, ?)'
        old.execute(merger, (gone, heir, "2027-01-15", "One owner", "Deed 7"))
        old.execute(
            "INSERT INTO relief (member_id, kind, percent, amount_minor, valid_from, valid_to, reason, proposed_by_id, "
            "proposed_by, proposed_at, approved_by_id, approved_by, approved_at) VALUES (?, 'waiver', 50, 0, "
            "'2027-01-10', '2027-06-30', 'Flood', 1, 'A', '2027-01-10 09:00:00', 2, 'B', '2027-01-10 10:00:00')",
            (spared,),
        )
    go_to(day)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        migrate_database(app)
        named = {line.split()[0] for line in capsys.readouterr().out.splitlines()}
        assert named >= {db.session.get(Member, key).code for key in (gone, heir, spared)}
        assert [balance_of(RECEIVABLES, member_id=key) for key in (gone, heir)] == [0, own + debt]
        assert (standing_of(heir, day).owed_minor, standing_of(spared, day).deferred_minor) == (own + debt, owed // 2)
        assert not check_balances().faults
        made = db.session.scalar(select(func.count(AccountMovement.id)))
        db.session.commit()
        migrate_database(app)
        assert (db.session.scalar(select(func.count(AccountMovement.id))), capsys.readouterr().out) == (made, "")


def test_what_is_deferred_is_not_late_in_the_export_either(app, four):
    """Due on 28 February, so 265 days late on 20 November."""
    grant(four[0][0], ReliefKind.WAIVER, percent=100)
    file = browse(app, factories.staff().id).get("/dues/open-items.csv").text
    assert sorted(row["days late"] for row in csv.DictReader(file.splitlines())) == ["0", "265", "265", "265"]


def test_a_debit_note_is_not_mailed_as_an_invoice(four):
    factories.delegate(four[0][0], role=Role.DUES_CONTACT)
    credit = cancel_invoice(SYSTEM, four[1][0], reason="Left", on=TODAY, amount_minor=1170_00)
    debit = cancel_invoice(SYSTEM, credit, reason="It stays", on=TODAY)
    assert db.session.scalars(select(Mail.subject).order_by(Mail.id)).all()[-1].startswith(f"Debit note {debit.number}")

"""The bank refuses one debit of a batch and credits the rest."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from govern.finance.banking.actions.proposals import book_certain
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch, withdraw_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import refuse_debit, undo_refusal
from govern.finance.direct_debits.pending import list_pending_items
from govern.finance.direct_debits.queries.batches import get_batch, list_collectable, list_debits
from govern.finance.direct_debits.rules.batches import BatchState
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.rules.references import numbers_in
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.register import report_units
from govern.services.files.queries import content_of, get_file
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.dues import SENDER, TODAY, browse
from tests.support.mailbox import Mailbox
from tests.support.pages import figures_in, leads_to, notices, refusal
from tests.support.reminders import remind_debtors

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

COLLECT = TODAY + timedelta(days=14)


@pytest.fixture
def members(app, at_d):
    """Three members with a mandate that owe 1,560.00 each, and a fourth with a mandate for one collection."""
    found, _invoices, _account = billed(4)
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    for member in found:
        values = {"iban": SENDER.iban, "holder": "", "signed_on": TODAY, "one_off": member is found[-1]}
        add_mandate(SYSTEM, member, scheme=Scheme.CORE, **values)
    return found


def sent(collect_on=COLLECT):
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=collect_on)
    send_batch(SYSTEM, batch, on=TODAY)
    return batch


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("DD2027-0002-FRST", []),
        ("SEPA dd 2027 0002", []),
        ("DD20270002RCUR", []),
        ("DD2027-0002-3 2027-0005", ["2027-0005"]),
        ("DD2027-0002 2027-0005", ["2027-0005"]),
        ("Clinic Todd 2027-0002", ["2027-0002"]),
    ],
)
def test_the_name_of_a_batch_is_no_number_of_an_invoice(text, numbers):
    assert list(numbers_in(text)) == numbers


def test_a_file_has_one_block(app, members):
    assert "1 more debit" in notices(browse(app, factories.staff().id).get("/dues/debits/new"), "info")
    for sequence, count in (("RCUR", 3), ("OOFF", 1)):
        file = content_of(get_file(sent().file_id)).decode()
        assert (file.count("<PmtInf>"), file.count("<DrctDbtTxInf>")) == (1, count)
        assert f"<SeqTp>{sequence}</SeqTp>" in file


@pytest.mark.slow
def test_the_credit_over_the_rest_is_matched_once_the_debit_is_marked(app, members, go_to):
    batch = sent()
    refused = list_debits(batch)[1]
    keys, batch_id = [one.id for one in members[:3]], batch.id
    page, mark = f"/dues/debits/{batch.id}", f"/dues/debits/refused/{refused.id}"
    go_to(COLLECT)
    staff = browse(app, factories.staff().id)
    bring_in(camt(transaction("3120.00", f"{batch.message}-RCUR", name="", day=COLLECT.isoformat())))
    line_id = list_open()[0].line.id
    assert propose_bookings(list_open()) == {}
    assert leads_to(staff.get(f"/bank/lines/{line_id}"), page)
    assert leads_to(staff.get(page), mark)
    form = {"on": COLLECT.isoformat(), "reason": "AC04 account closed"}
    assert "and today" in refusal(staff.post(mark, data=form | {"on": "2026-01-01"}))
    assert [staff.post(mark, data=form).status_code for _ in range(2)] == [303, 422]
    assert "3,120.00" in figures_in(staff.get(page), "next")
    assert [standing_of(key, COLLECT).overdue_minor for key in keys] == [0, 1560_00, 0]
    assert book_certain(SYSTEM, [line_id]) == 1
    assert [standing_of(key, COLLECT).owed_minor for key in keys] == [0, 1560_00, 0]
    assert get_batch(batch_id).state is BatchState.BOOKED
    assert staff.post(f"{mark}/undo").status_code == 303
    assert standing_of(keys[1], COLLECT).overdue_minor == 0
    staff.post(f"{page}/book", data={"on": COLLECT.isoformat()})
    assert standing_of(keys[1], COLLECT).owed_minor == 0


def test_a_refused_debit_is_collected_again_and_then_stays_refused(members):
    batch = sent()
    debits = list_debits(batch)
    refuse_debit(SYSTEM, debits[0], on=TODAY, reason="AM04")
    assert [one.member for one in list_collectable(Scheme.CORE, COLLECT, TODAY)] == [members[0], members[3]]
    again = sent()
    with pytest.raises(RuleBrokenError, match=again.message):
        undo_refusal(SYSTEM, debits[0])
    withdraw_batch(SYSTEM, batch, on=TODAY)
    assert [one.end_reason for one in list_debits(batch)] == ["AM04", "withdrawn", "withdrawn"]


def test_the_member_is_told_of_the_refusal_and_of_a_mistake(members):
    remind_debtors()
    address = factories.delegate(members[0], role=Role.DUES_CONTACT).email
    debit, mailbox = list_debits(sent())[0], Mailbox()
    for _again in range(2):
        refuse_debit(SYSTEM, debit, on=TODAY, reason="AC04 account closed")
        mail = mailbox.one("account-notice", to=address)
        mail.says("EUR 1,560.00", "2026-0001", "AC04 account closed", "Voting rights suspended for Clinic Aurora")
        undo_refusal(SYSTEM, debit)
        mailbox.one("account-notice", to=address).says(
            "by mistake", "Do not make a separate payment.", "Clinic Aurora can vote again"
        )


def test_a_batch_waits_on_home_until_it_is_sent(app, members):
    batch_id = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT).id
    staff = browse(app, factories.staff().id)
    page = f"/dues/debits/{batch_id}"
    assert leads_to(staff.get("/"), page)
    send_batch(SYSTEM, get_batch(batch_id), on=TODAY)
    assert list(list_pending_items(SYSTEM, TODAY)) == []


def test_billing_warns_that_mandates_are_not_used_without_a_creditor_identifier(app, members):
    for member in members:
        report_units(SYSTEM, member, year=2027, units=6, reported_on=TODAY)
    staff = browse(app, factories.staff().id)
    assert 'id="no-creditor"' not in staff.get("/dues/years/2027").text
    set_billing(SYSTEM, replace(SENDER, creditor_id=""), from_day=TODAY)
    assert 'id="no-creditor"' in staff.get("/dues/years/2027").text

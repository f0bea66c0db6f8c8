"""*Correct* on a bill, and the list of bills that differ from the fee scale."""

import csv
from dataclasses import replace
from datetime import timedelta
from random import Random

import pytest

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.movements import record_withheld
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.rules.billing import corrected_parts
from govern.finance.dunning.queries import list_cases
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import name_order
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.queries.papers import get_paper
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import change_member
from govern.people.members.queries.register import get_member
from tests.support.bills import APRIL, DUE, JANUARY, MAY, bill_year, fill, open_parts, submit
from tests.support.dues import SENDER, on_day, write_off
from tests.support.edits import post_seen
from tests.support.mailbox import Mailbox
from tests.support.online import key_in, press, work
from tests.support.pages import flashed, has, leads_to, refusal, text_in, to_do
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci

DIFFERENCES = "/dues/years/2027/differences"
LARGE = 1
SMALL = 3
"""The keys of a member in each band, and also of their bills."""


@pytest.fixture
def cluster(small_cluster, request, monkeypatch):
    without_printing(monkeypatch)
    bill_year(small_cluster, **getattr(request, "param", {}))
    with on_day(APRIL):
        yield small_cluster


@pytest.fixture
def clerk(cluster):
    return cluster.secretary.client()


def correct(clerk, invoice_id, **typed):
    return key_in(submit(clerk, f"/dues/invoices/{invoice_id}/correct", reason="A slip", **typed))


def set_turnover(clerk, member_id, value):
    figure = {f"figure-{member_id}-turnover": value, "evidence": "Letter"}
    return clerk.post("/dues/figures?year=2027", data=figure, follow_redirects=True)


def pay(member_id, minor):
    record_payment(SYSTEM, get_member(member_id), received_on=JANUARY, amount_minor=minor)
    db.session.commit()


def test_readdressing_keeps_order_payment_due_date_and_amount_and_sends_one_email(clerk):
    name_order(SYSTEM, get_invoice(SMALL), "PO-771")
    pay(SMALL, 400_00)
    set_turnover(clerk, SMALL, "9000000")
    new_id = correct(clerk, SMALL, basis="same", billing_name="Grupo Cañada", billing_address="Reforma 1\nCDMX")
    assert open_parts(SMALL) == [(DUE, 600_00)]
    paper = get_paper(get_invoice(new_id))
    assert (paper.party.name, paper.party.order, paper.payable_minor) == ("Grupo Cañada", "PO-771", 600_00)
    assert "Reforma 1" in paper.party.address
    assert get_paper(paper.replaced.note).party.name == get_member(SMALL).name == "Dental Cañada"
    (mail,) = Mailbox().take()
    bill, _credit_note = mail.files.values()
    assert "Dental Cañada" in bill.decode()
    assert mail.facts["Amount"] == "MXN 600.00"
    mail.says("2027-0003", "A slip")


def test_a_corrected_figure_is_pointed_out_and_its_increase_gets_time_to_pay(clerk):
    assert leads_to(set_turnover(clerk, SMALL, "9000000"), DIFFERENCES)
    assert has(clerk.get("/dues/years/2027"), "differ")
    assert DIFFERENCES in to_do(clerk.get("/"))
    correct(clerk, SMALL, basis="tariff")
    assert open_parts(SMALL) == [(DUE, 1000_00), (MAY, 3500_00)]
    assert DIFFERENCES not in to_do(clerk.get("/"))


def test_a_form_sent_twice_corrects_once_and_an_old_preview_is_refused(clerk):
    set_turnover(clerk, SMALL, "9000000")
    page = clerk.get(f"/dues/invoices/{SMALL}/correct")
    action, data = fill(page, "confirm", reason="A slip", basis="same")
    cancel_invoice(SYSTEM, get_invoice(SMALL), reason="Favour", on=APRIL, amount_minor=100_00)
    db.session.commit()
    assert "have changed" in refusal(clerk.post(action, data=data))
    action, data = fill(clerk.get(action), "confirm", reason="A slip", basis="same")
    assert clerk.post(action, data=data).location == clerk.post(action, data=data).location
    data["reason"] = "Another"
    assert clerk.post(action, data=data).status_code == 422
    assert open_parts(SMALL) == [(DUE, 900_00)]


def test_a_favour_survives_readdressing_and_is_not_taken_back_unasked(clerk):
    cancel_invoice(SYSTEM, get_invoice(SMALL), reason="Favour", on=APRIL, amount_minor=100_00)
    db.session.commit()
    correct(clerk, correct(clerk, SMALL, basis="same"), basis="same")
    assert list_differences(2027) == []
    set_turnover(clerk, SMALL, "9000000")
    page = clerk.get(DIFFERENCES)
    assert "100.00" in text_in(page, "bills")
    assert "bill" not in fill(page, "differences")[1]


def test_a_bill_that_is_kept_leaves_the_list(clerk):
    set_turnover(clerk, SMALL, "9000000")
    submit(clerk, DIFFERENCES, "differences", reason="From next year", do="keep")
    assert DIFFERENCES not in to_do(clerk.get("/"))
    correct(clerk, SMALL, basis="same")
    assert list_differences(2027) == []
    assert open_parts(SMALL) == [(DUE, 1000_00)]


@pytest.mark.parametrize("cluster", [{"early_payment": [{"until": "01-31", "percent": 10}]}], indirect=True)
def test_a_discount_for_paying_early_is_not_lost_through_our_mistake(clerk):
    pay(SMALL, 900_00)
    new_id = correct(clerk, SMALL)
    assert open_parts(SMALL) == []
    set_turnover(clerk, SMALL, "9000000")
    assert "MXN 3,600.00 is due" in text_in(clerk.get(f"/dues/invoices/{new_id}/correct"), "basis")
    correct(clerk, new_id, basis="tariff")
    assert open_parts(SMALL) == [(MAY, 3600_00)]
    mail = Mailbox().take("invoice-sending")[-1]
    assert mail.facts["Amount"] == "MXN 3,150.00"
    assert "3,150.00" in mail.subject
    assert 'value="3150.00"' in clerk.get("/dues/payments/new?invoice=2027-0016").text
    record_payment(SYSTEM, get_member(SMALL), received_on=APRIL, amount_minor=3150_00)
    assert standing_of(SMALL, APRIL).balance_minor == 0


@pytest.mark.parametrize(("basis", "owed"), [("tariff", 1000_00), ("new_tax", 1160_00)])
def test_a_new_rate_of_tax_applies_only_if_chosen(clerk, basis, owed):
    taxed = replace(SENDER, tax_category="S", tax_name="IVA", tax_rate=16_00, vat_id="PT501964843")
    set_billing(SYSTEM, taxed, from_day=APRIL)
    db.session.commit()
    set_turnover(clerk, LARGE, "900")
    correct(clerk, LARGE, basis=basis)
    assert open_parts(LARGE) == [(DUE, owed)]


def test_a_bill_with_a_write_off_is_refused(clerk):
    action, data = fill(clerk.get(f"/dues/invoices/{SMALL}/correct"), "confirm", reason="A slip", basis="same")
    write_off(get_member(SMALL), 300_00)
    db.session.commit()
    answer = clerk.post(action, data=data)
    assert "write-off" in refusal(answer)
    set_turnover(clerk, SMALL, "9000000")
    assert "bill" not in fill(clerk.get(DIFFERENCES), "differences")[1]


def test_reminders_go_on_from_the_level_that_the_old_bill_had_reached(cluster, clerk):
    press(cluster.secretary, "/reminders/send")
    work()
    correct(clerk, SMALL)
    (case,) = list_cases(APRIL, SMALL)
    assert [part.sent for part in case.parts] == [1]


def test_a_cancelled_bill_is_reissued_with_its_order_and_time_to_pay(clerk):
    name_order(SYSTEM, get_invoice(SMALL), "PO-771")
    cancel_invoice(SYSTEM, get_invoice(SMALL), reason="Wrong", on=APRIL)
    db.session.commit()
    new_id = key_in(submit(clerk, f"/dues/invoices/{SMALL}/correct"))
    assert open_parts(SMALL) == [(MAY, 1000_00)]
    assert get_paper(get_invoice(new_id)).party.order == "PO-771"


def test_no_correction_asks_for_more_within_30_days_than_the_old_bill_did():
    chance = Random(7)  # noqa: S311 - the same cases in every run
    for _case in range(300):
        days = sorted(chance.sample(range(300), chance.randint(1, 4)))
        old = [(JANUARY + timedelta(days=day), chance.randint(1, 5000)) for day in days]
        amount = chance.randint(1, 20000)
        new = corrected_parts(old, amount, APRIL)
        assert sum(minor for _day, minor in new) == amount
        assert all(0 < minor <= dict(old)[day] for day, minor in new if day < MAY)


def test_a_member_that_has_paid_the_higher_amount_hears_of_its_credit(clerk):
    pay(LARGE, 4500_00)
    set_turnover(clerk, LARGE, "900")
    assert "is due" not in text_in(clerk.get(f"/dues/invoices/{LARGE}/correct"), "basis")
    correct(clerk, LARGE, basis="tariff")
    Mailbox().one("invoice-sending").says("overpaid by MXN 3,500.00")


def read_export(clerk, address):
    return list(csv.DictReader(clerk.get(address).data.decode("utf-8-sig").splitlines()))


@pytest.mark.parametrize("cluster", [{"sender": replace(SENDER, issues="notices")}], indirect=True)
@pytest.mark.reads_back("export:dues.payments_file")
def test_the_accountant_hears_of_a_correction_and_can_tell_money_from_withheld_tax(clerk):
    post_seen(clerk, f"/dues/invoices/{SMALL}/tax-invoice", {"number": "A-114"})
    new_id = correct(clerk, SMALL)
    assert "A-114" in flashed(clerk.get(f"/dues/invoices/{new_id}"), "warn")
    (old,) = [row for row in read_export(clerk, "/dues/export.csv?year=all") if row["accountant's invoice"]]
    assert {"2027-0003", DUE.isoformat()} <= set(old.values())
    record_payment(SYSTEM, get_member(SMALL), received_on=APRIL, amount_minor=900_00, reference="A-114")
    record_withheld(SYSTEM, get_member(SMALL), on=APRIL, amount_minor=100_00, reason="ISR")
    db.session.commit()
    rows = [(row["kind"], row["amount"], row["bill"]) for row in read_export(clerk, "/dues/payments/file")]
    assert rows == [("payment", "900.00", "2027-0014"), ("withheld", "100.00", "2027-0014")]


@pytest.mark.parametrize("cluster", [{"early_payment": [{"until": "01-31", "percent": 10}]}], indirect=True)
def test_a_debtor_is_told_what_the_discount_on_its_bill_depends_on(cluster):
    with on_day(JANUARY):
        charge_costs(SYSTEM, get_member(SMALL), amount_minor=5_00, text="Fair", issued_on=JANUARY - timedelta(days=1))
        send_invoice(SYSTEM, get_invoice(SMALL), on=JANUARY)
        Mailbox().one("invoice-sending").says("only if earlier invoices")


@pytest.mark.parametrize("cluster", [{"sender": replace(SENDER, issues="notices")}], indirect=True)
def test_a_tax_number_that_is_told_later_is_that_of_whoever_was_billed(clerk):
    correct(clerk, SMALL, billing_name="Grupo Cañada")
    change_member(SYSTEM, get_member(SMALL), tax_number="OWN-1", billing_tax_number="GROUP-2")
    db.session.commit()
    numbers = {row["billed to"]: row["tax number"] for row in read_export(clerk, "/dues/export.csv?year=all")}
    assert (numbers["Dental Cañada"], numbers["Grupo Cañada"]) == ("OWN-1", "GROUP-2")


@pytest.mark.parametrize("cluster", [{"sender": replace(SENDER, issues="notices")}], indirect=True)
@pytest.mark.parametrize("address", ["/dues/export.csv?year=all", "/dues/payments/file"])
@pytest.mark.parametrize("known", ["GROUP-2", ""])
def test_a_new_payer_does_not_change_who_was_billed_before(clerk, address, known):
    new_id = correct(clerk, SMALL, billing_name="Grupo Cañada", billing_tax_number=known)
    number = get_invoice(new_id).number
    record_payment(SYSTEM, get_member(SMALL), received_on=APRIL, amount_minor=900_00, reference=number)
    change_member(SYSTEM, get_member(SMALL), tax_number="OWN-1", billing_name="Grupo Sur", billing_tax_number="SUR-3")
    db.session.commit()
    (row,) = [row for row in read_export(clerk, address) if number in row.values()]
    assert (row["billed to"], row["tax number"]) == ("Grupo Cañada", known)


def test_money_that_names_no_bill_is_exported_without_a_guess_at_who_was_billed(clerk):
    pay(SMALL, 7_00)
    (row,) = read_export(clerk, "/dues/payments/file")
    assert (row["name"], row["bill"], row["billed to"]) == ("Dental Cañada", "", "")

"""A tick pays what the list shows: of monthly dues, what is due or else the next instalment."""

from datetime import date
from decimal import Decimal

import lxml.html
import pytest
from sqlalchemy import event, select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.models import OpenItem, Payment
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.models import EarlyOffer
from govern.finance.invoices.rules.references import reference_of
from govern.kernel.actor import SYSTEM
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.bookings import save, shown_values
from tests.support.pages import figures_in, flashed, to_do
from tests.support.payers import bill, monthly_scale, secretariat, two_hotels

pytestmark = pytest.mark.ci

LIST = "/dues/?show=open"


@pytest.fixture
def hotels(app, go_to):
    """It is 10 March. Both hotels pay 40.00 on the 15th of each month; Aurora has paid two months, Borealis none."""
    go_to(date(2026, 2, 15))
    aurora, borealis = two_hotels(**monthly_scale())
    bill()
    aurora.pays(80_00)
    go_to(date(2026, 3, 10))
    return aurora, borealis


def press(client, page, **fields):
    values = shown_values(page).to_dict(flat=False) | fields
    return client.post("/dues/invoices/paid", data=values, follow_redirects=True)


def paid():
    """The payments since the first, as (member, euros)."""
    payments = db.session.scalars(select(Payment).where(Payment.id > 1).order_by(Payment.id))
    return sorted((payment.member_id, Decimal(payment.amount_minor) / 100) for payment in payments)


def first_amount(page, within):
    return next(figure for figure in figures_in(page, within) if "." in figure)


@pytest.mark.parametrize(("key", "amount"), [(1, "40.00"), (2, "80.00")])
def test_each_page_leads_with_the_amount_that_a_tick_records(hotels, key, amount):
    member = hotels[key - 1].browser()
    office = secretariat()
    listed = office.get(f"{LIST}&q=2026-000{key}")
    assert first_amount(listed, "list") == amount
    assert first_amount(office.get(f"/members/{key}"), "invoices") == amount
    assert first_amount(member.get("/dues/mine"), "invoices") == amount
    assert first_amount(member.get("/dues/mine"), "pay") == amount
    assert amount in to_do(member.get("/"))["/dues/mine"]
    assert shown_values(office.get(f"/dues/payments/new?invoice=2026-000{key}"))["amount"] == amount
    press(office, listed, invoice=key)
    assert paid() == [(key, Decimal(amount))]


def test_a_double_press_records_once_and_warns_of_nothing(hotels):
    office = secretariat()
    listed = office.get(LIST)
    press(office, listed, invoice=[1, 2])
    second = press(office, listed, invoice=[1, 2])
    assert (paid(), flashed(second, "warn")) == ([(1, 40), (2, 80)], "")


def test_a_list_of_last_month_is_refused_although_the_amount_is_the_same(hotels):
    office = secretariat()
    old = office.get(LIST)
    press(office, office.get(f"{LIST}&received_on=2026-02-25"), invoice=1)
    assert "2026-0001" in flashed(press(office, old, invoice=[1, 2]), "warn")
    assert paid() == [(1, 40), (2, 80)]


def test_a_list_that_was_left_open_overnight_records_what_it_showed(hotels, go_to):
    go_to(date(2026, 3, 14))
    office = secretariat()
    old = office.get(LIST)
    go_to(date(2026, 3, 15))
    press(office, old, invoice=2)
    assert paid() == [(2, 80)]


def test_money_that_came_on_a_due_day_pays_that_instalment_with_the_late_ones(hotels, go_to):
    go_to(date(2026, 3, 25))
    office = secretariat()
    press(office, office.get(LIST), invoice=[1, 2], received_on="2026-03-15")
    assert paid() == [(1, 40), (2, 120)]


def test_a_date_that_changes_an_amount_records_nothing_until_that_amount_was_shown(hotels, go_to):
    go_to(date(2026, 4, 17))
    office = secretariat()
    listed = office.get("/dues/")
    cash = lxml.html.fromstring(listed.text).xpath("//select[@name='account']/option[not(@selected)]/@value")[0]
    entered = {"received_on": "2026-03-15", "account": cash, "receipt": "y"}
    again = press(office, listed, invoice=1, **entered)
    assert (paid(), "15 Mar" in flashed(again, "warn")) == ([], True)
    kept = shown_values(again)
    assert ({name: kept[name] for name in entered}, kept.getlist("invoice")) == (entered, ["1"])
    assert again.request.args["show"] == "open"
    # Going back to today changes the amount again.
    press(office, again, received_on="2026-04-17")
    assert paid() == []
    press(office, again)
    assert paid() == [(1, 40)]


def test_one_changed_amount_holds_back_all_and_a_stale_bill_loses_its_tick(hotels, go_to):
    aurora, _borealis = hotels
    go_to(date(2026, 3, 17))
    office = secretariat()
    listed = office.get(LIST)
    both = press(office, listed, invoice=[1, 2], received_on="2026-03-12")
    assert (paid(), shown_values(both).getlist("invoice")) == ([], ["2", "1"])
    aurora.pays(40_00)
    db.session.commit()
    one = press(office, listed, invoice=[1, 2], received_on="2026-03-12")
    assert (paid(), shown_values(one).getlist("invoice")) == ([(1, 40)], ["2"])
    assert "has not been marked as paid. The amount due has changed" in flashed(one, "warn")


def test_last_months_date_does_not_pay_this_month_for_who_had_paid_the_last(hotels, go_to):
    aurora, _borealis = hotels
    aurora.pays(40_00)
    db.session.commit()
    go_to(date(2026, 4, 2))
    office = secretariat()
    again = press(office, office.get(LIST), invoice=[1, 2], received_on="2026-03-25")
    assert (paid(), shown_values(again).getlist("invoice")) == ([(1, 40)], ["2"])
    assert "2026-0001" in flashed(again, "warn")


def test_who_is_a_month_behind_loses_its_tick_once_if_that_month_has_its_payment(hotels, go_to):
    office = secretariat()
    save(office, office.get("/dues/payments/new?invoice=2026-0002"), amount="40")
    go_to(date(2026, 4, 3))
    office = secretariat()
    again = press(office, office.get(LIST), invoice=2, received_on="2026-03-31")
    assert (paid(), shown_values(again).getlist("invoice")) == ([(2, 40)], [])
    assert "2" not in shown_values(office.get(f"{LIST}&received_on=2026-03-31&select=all")).getlist("invoice")
    done = press(office, again, invoice=2)
    assert paid() == [(2, 40), (2, 80)]
    assert shown_values(done)["received_on"] == "2026-03-31"


@pytest.mark.parametrize("first_day", ["2026-03-16", "2026-03-17"])
def test_a_second_tick_after_catching_up_does_not_pay_next_month(hotels, go_to, first_day):
    go_to(date(2026, 3, 17))
    office = secretariat()
    press(office, office.get(LIST), invoice=2, received_on=first_day)
    assert paid() == [(2, 120)]
    again = press(office, office.get(LIST), invoice=2)
    assert paid() == [(2, 120)]
    assert "2026-0002" in flashed(again, "warn")


def test_two_instalments_of_one_month_can_be_marked_within_a_week(app, go_to):
    go_to(date(2026, 1, 10))
    two_hotels(**monthly_scale())
    bill()
    for day in (9, 15):
        go_to(date(2026, 2, day))
        office = secretariat()
        press(office, office.get(f"{LIST}&select=all"))
    assert len(db.session.scalars(select(Payment).filter_by(amount_minor=40_00)).all()) == 4


def test_the_list_of_an_earlier_day_selects_and_proposes_for_that_day(hotels, go_to):
    go_to(date(2026, 4, 17))
    office = secretariat()
    listed = lxml.html.fromstring(office.get(f"{LIST}&received_on=2026-02-15").text)
    (select_all,) = listed.xpath("//a[contains(@class, 'select-all')]/@href")
    assert shown_values(office.get(select_all)).getlist("invoice") == ["2"]
    form = office.get(listed.xpath("//small[contains(@class, 'act')]/a/@href")[0])
    assert (shown_values(form)["amount"], shown_values(form)["received_on"]) == ("80.00", "2026-02-15")
    # Four months are late by now, yet two are not short.
    assert save(office, form).status_code == 303
    assert paid() == [(2, 80)]


def test_a_date_that_earns_a_discount_shows_it_first(hotels):
    factories.add(EarlyOffer(invoice_id=1, until_on=date(2026, 3, 5), minor=20_00))
    office = secretariat()
    again = press(office, office.get(LIST), invoice=1, received_on="2026-03-05")
    assert paid() == []
    press(office, again)
    assert paid() == [(1, 20), (1, 380)]


def test_the_same_amount_is_recorded_each_month_but_doubted_within_a_week(hotels, go_to):
    office = secretariat()
    press(office, office.get(LIST), invoice=1)
    assert "2026-0001" in flashed(press(office, office.get(LIST), invoice=1), "warn")
    go_to(date(2026, 4, 10))
    office = secretariat()
    press(office, office.get(LIST), invoice=1)
    assert paid() == [(1, 40), (1, 40)]


@pytest.mark.parametrize(("day", "selected"), [(date(2026, 2, 28), ["2"]), (date(2026, 3, 1), ["2", "1"])])
def test_select_all_needs_no_script_and_skips_who_has_nothing_due_this_month(hotels, go_to, day, selected):
    go_to(day)
    office = secretariat()
    (link,) = lxml.html.fromstring(office.get("/dues/").text).xpath("//a[contains(@class, 'select-all')]/@href")
    assert shown_values(office.get(link)).getlist("invoice") == selected


def test_select_all_takes_a_yearly_bill_in_the_month_it_is_due_and_a_tick_pays_it_when_deferred(app, go_to):
    go_to(date(2026, 1, 31))
    aurora, borealis = two_hotels()
    bill()
    aurora.pays(300_00)
    borealis.is_granted(ReliefKind.WAIVER, date(2026, 6, 30), amount_minor=1000_00)
    office = secretariat()
    assert shown_values(office.get(f"{LIST}&select=all")).getlist("invoice") == []
    go_to(date(2026, 2, 1))
    office = secretariat()
    press(office, office.get(f"{LIST}&select=all"))
    assert paid() == [(1, 700), (2, 1000)]


def test_a_running_discount_is_taken_off_what_is_shown_and_what_is_recorded(hotels):
    factories.add(EarlyOffer(invoice_id=1, until_on=date(2026, 3, 10), minor=20_00))
    office = secretariat()
    listed = office.get(f"{LIST}&q=2026-0001")
    press(office, listed, invoice=1)
    assert (first_amount(listed, "list"), paid()) == ("380.00", [(1, 20), (1, 380)])


def test_an_admitted_member_becomes_active_with_its_first_instalment(app, go_to):
    go_to(date(2026, 1, 20))
    aurora, borealis = two_hotels(**monthly_scale())
    bill()
    aurora.member.status = borealis.member.status = MemberStatus.ADMITTED
    borealis.pays(39_00)
    office = secretariat()
    press(office, office.get(LIST), invoice=1)
    assert paid() == [(1, 40)]
    assert (aurora.member.status, borealis.member.status) == (MemberStatus.ACTIVE, MemberStatus.ADMITTED)


def test_a_post_without_amounts_pays_all_that_is_unpaid(hotels):
    secretariat().post("/dues/invoices/paid", data={"invoice": 1, "received_on": "2026-03-10"})
    assert paid() == [(1, 400)]


def test_one_month_is_not_taken_for_a_short_payment_but_less_than_a_month_is(hotels):
    office = secretariat()
    assert save(office, office.get("/dues/payments/new?invoice=2026-0002"), amount="40").status_code == 303
    asked = save(office, office.get("/dues/payments/new?invoice=2026-0001"), amount="38")
    assert shown_values(asked)["short"] == "200"


@pytest.mark.parametrize("quoted", ["RF31 2026 0001", "rf3120260001"])
def test_the_list_and_paid_by_know_the_reference_that_members_quote(hotels, quoted):
    office = secretariat()
    assert shown_values(office.get("/dues/", query_string={"q": quoted, "select": "all"})).getlist("invoice") == ["1"]
    form = office.get("/dues/payments/new")
    assert save(office, form, member=quoted.replace("31", "32"), amount="40").status_code == 422
    save(office, form, member=quoted, amount="40")
    assert paid() == [(1, 40)]


def test_one_month_on_a_bank_statement_is_certain(hotels):
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    bring_in(camt(transaction("40.00", reference_of("2026-0001"), day="2026-03-09", name="Hotel Aurora")))
    (proposal,) = propose_bookings(list_open()).values()
    assert (proposal.parts, proposal.short_minor, proposal.certain) == (((1, 40_00),), 0, True)


def test_the_list_does_not_load_what_its_members_owe_on_other_bills(hotels):
    aurora, _borealis = hotels
    charge_costs(SYSTEM, aurora.member, amount_minor=30_00, text="Costs", issued_on=date(2026, 3, 10))
    office = secretariat()
    loaded = set()

    def note(item, _context):
        loaded.add(item.invoice_id)

    event.listen(OpenItem, "load", note)
    try:
        listed = office.get(f"{LIST}&q=2026-0001")
    finally:
        event.remove(OpenItem, "load", note)
    assert first_amount(listed, "list") == "40.00"
    assert loaded == {1}

"""What a payer has paid, was repaid and has used: the same figures wherever they are read."""

import re
from datetime import date

import pytest

from govern.budgets.queries.grants import get_grant
from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.finance.ledger.actions.chart import add_fund, close_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand, correct_by_hand, reverse_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.actions.promises import record_promise
from govern.finance.ledger.queries.balances import balance_of, trial_balance
from govern.finance.ledger.queries.chart import get_fund
from govern.finance.ledger.queries.periods import closed_through, newest_closing
from govern.finance.ledger.queries.promises import list_promises
from govern.finance.ledger.rules.chart import FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.overview.signals import grant_figures
from govern.services.cluster.queries import today_here
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.rules.decisions import ActKind
from tests.support import factories as make
from tests.support import spending as story
from tests.support.pages import figures_in, has, text_in
from tests.support.reviews import decide, on_day
from tests.support.sheets import read_sheet

pytestmark = pytest.mark.ci

NOVEMBER, END = date(2026, 11, 5), date(2026, 12, 31)


@pytest.fixture
def house(app):
    found = story.found()
    with on_day(600):
        add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=found["departments"]["tourism"])
        db.session.commit()
        yield found


def move(debit, credit, minor, on=NOVEMBER, fund="grant"):
    use = Use("line:2026-L2") if debit == "6300" else None
    legs = [LegDraft(debit, minor, fund=fund, use=use), LegDraft(credit, -minor, fund=fund)]
    entry = book_by_hand(SYSTEM, booked_on=on, text="Grant", document="Letter", legs=legs)
    db.session.commit()
    return entry


def spend(minor, on=NOVEMBER):
    return move("6300", "1000", minor, on, "dues")


def read(day=END):
    return [(each.paid, each.repaid, each.used, each.unspent, each.owed) for each in grant_figures.get()(day)]


@pytest.mark.parametrize(
    ("entries", "paid", "repaid"),
    [
        ("1000/4200 4200/2200 2200/4200", 100, 0),
        ("1000/2200 2200/1000", 100, 100),
        ("1000/4200 4200/1000", 100, 100),
        ("1200/4200", 0, 0),
        ("1200/4200 1000/1200", 100, 0),
        ("1200/4200 6801/1200", 0, 0),
        ("1200/1000 1000/1200", 0, 0),
    ],
)
def test_only_money_that_moves_is_paid_or_repaid(house, entries, paid, repaid):
    spend(60)
    for pair in entries.split():
        move(*pair.split("/"), 100)
    assert read()[0][:3] == (paid, repaid, 30)


def test_figures_are_those_of_their_day_and_a_reversed_mistake_is_nothing(house):
    move("1000", "4200", 17_000_00)
    mistakes = [move("1000", "4200", 5_00), move("4200", "1000", 2_00)]
    spend(25_375_50, END)
    for mistake in mistakes:
        reverse_by_hand(SYSTEM, mistake, booked_on=date(2027, 1, 1), reason="Wrong")
    spend(10_000_00, date(2027, 1, 2))
    assert read(date(2026, 11, 4)) == []
    assert read() == [(17_005_00, 2_00, 12_687_75, 4_315_25, 0)]
    assert read(date(2027, 1, 1)) == [(17_000_00, 0, 12_687_75, 4_312_25, 0)]
    assert read(date(2027, 1, 2)) == [(17_000_00, 0, 17_687_75, 0, 687_75)]


def test_a_grant_for_no_share_is_used_as_far_as_it_is_income(house):
    economy = make.department("economy", "Department of the Economy")
    add_fund(SYSTEM, code="running", name="Running costs", kind=FundKind.GRANT, department_id=economy.id)
    move("1000", "4200", 900, fund="running")
    move("4200", "2200", 200, fund="running")
    assert read() == [(900, 0, 700, 200, 0)]


@pytest.fixture
def treasurer(app, house):
    return app.test_client().as_user(*house["treasurer"])


def close(client, last_on, *, accept=True):
    """Close as the page proposes, pressing twice if it asks. Return the amounts that it offered to move."""
    keys = re.findall(r'name="grant" value="([^"]+)" checked', client.get(f"/ledger/closings?last_on={last_on}").text)
    data = {"last_on": str(last_on), "grant": keys if accept else []}
    answer = client.post("/ledger/closings", data=data)
    if answer.status_code != 303:
        data["seen"] = re.search(r'name="seen"[^>]*value="(\w+)"', answer.text)[1]
        assert client.post("/ledger/closings", data=data).status_code == 303
    assert client.post("/ledger/closings", data=data).status_code == 422
    return [int(key.rpartition("_")[2]) for key in keys]


def cover():
    return [(each.came_on, each.paid) for each in list_promises(SYSTEM, date(2028, 1, 1))]


@pytest.mark.parametrize(("repaid_from", "released"), [("4200", [-4_312_25]), ("2200", [])])
def test_closing_takes_what_is_unspent_out_of_the_result(house, treasurer, repaid_from, released):
    parts = [(NOVEMBER, 17_000_00)]
    tourism = house["departments"]["tourism"]
    record_promise(SYSTEM, department_id=tourism, fund="grant", what="Grant", document="Letter", parts=parts)
    move("1000", "4200", 17_000_00)
    spend(25_375_50)
    offer = figures_in(treasurer.get(f"/ledger/closings?last_on={END}"), f"grant-{tourism}-2026")
    assert offer == ["4,312.25", "31", "2026", "4,312.25"]
    assert close(treasurer, END) == [4_312_25]
    assert (balance_of("2200", until=END), balance_of("4200", until=END)) == (-4_312_25, -12_687_75)
    assert "4,312.25" not in newest_closing().remarks
    move(repaid_from, "1000", 4_312_25, date(2027, 2, 1))
    assert close(treasurer, date(2027, 12, 31)) == released
    assert (balance_of("2200"), balance_of("4200")) == (0, -12_687_75)
    assert read(date(2027, 12, 31)) == [(17_000_00, 4_312_25, 12_687_75, 0, 0)]
    assert cover() == [(NOVEMBER, 17_000_00)]


def test_a_year_closed_without_the_entry_says_so_and_the_next_one_catches_up(treasurer):
    move("1000", "4200", 900_00)
    close(treasurer, END, accept=False)
    assert balance_of("2200") == 0
    assert "900.00" in newest_closing().remarks
    assert close(treasurer, date(2027, 6, 30)) == []
    assert close(treasurer, date(2027, 12, 31)) == [900_00]


def test_an_amount_that_has_changed_since_the_page_was_read_is_not_booked(house, treasurer):
    move("1000", "3000", 1, fund="dues")
    move("1000", "4200", 900_00)
    data = {"last_on": str(END), "grant": f"{house['departments']['tourism']}_2026_90000"}
    spend(200_00)
    answer = treasurer.post("/ledger/closings", data=data)
    assert "800.00" in figures_in(answer, "points")
    assert (closed_through(), balance_of("2200")) == (None, 0)


def test_each_year_of_a_longer_period_gets_its_entry_in_the_funds_that_hold_the_money(house, treasurer):
    add_fund(SYSTEM, code="later", name="Later", kind=FundKind.GRANT, department_id=house["departments"]["tourism"])
    move("1000", "4200", 1_000_00)
    spend(1_200_00)
    move("1000", "4200", 500_00, date(2027, 3, 1), "later")
    spend(1_400_00, date(2027, 4, 1))
    close_fund(SYSTEM, get_fund("grant"), on=date(2027, 5, 1))
    db.session.commit()
    assert close(treasurer, date(2028, 3, 31)) == [400_00, -200_00]
    held = [row.balance for fund in ("grant", "later") for row in trial_balance(fund=fund) if row.code == "2200"]
    assert held == [0, -200_00]


def test_closing_leaves_a_grant_for_no_share_alone_and_asks_about_one_without_a_payer(treasurer):
    economy = make.department("economy", "Department of the Economy")
    add_fund(SYSTEM, code="running", name="Running costs", kind=FundKind.GRANT, department_id=economy.id)
    move("1000", "4200", 900_00, fund="running")
    move("1000", "4200", 50_00, fund="dues")
    assert close(treasurer, END) == []
    assert "that has no funder" in newest_closing().remarks
    close(treasurer, date(2027, 12, 31))
    assert newest_closing().remarks == ""


def test_an_instalment_is_covered_by_what_was_really_paid(house):
    tourism = house["departments"]["tourism"]
    record_promise(SYSTEM, department_id=tourism, fund="grant", what="Grant", document="Letter", parts=[(END, 100)])
    mistake = move("1000", "4200", 100)
    paid = move("1000", "2200", 100, date(2026, 12, 1))
    reverse_by_hand(SYSTEM, mistake, booked_on=END, reason="Wrong")
    close_period(SYSTEM, name="2026", last_on=END, today=date(2027, 1, 5))
    correct_by_hand(SYSTEM, paid, lambda: move("1000", "4200", 100, date(2027, 1, 1)))
    assert cover() == [(date(2026, 12, 1), 100)]


def test_a_grant_moved_to_another_payer_was_neither_paid_nor_repaid(house):
    health = house["departments"]["health"]
    add_fund(SYSTEM, code="health", name="Health", kind=FundKind.GRANT, department_id=health)
    move("1000", "4200", 100)
    sides = [("4200", 100, "grant"), ("1000", -100, "grant"), ("1000", 100, "health"), ("4200", -100, "health")]
    legs = [LegDraft(account, minor, fund=fund) for account, minor, fund in sides]
    book_by_hand(SYSTEM, booked_on=END, text="Wrong payer", document="Letter", legs=legs)
    assert [(each.department_id, each.paid, each.repaid) for each in grant_figures.get()(END)] == [(health, 100, 0)]


def test_a_fund_holds_only_what_is_unspent_and_closes_once_its_share_is_used(treasurer):
    def money():
        return {row["fund"]: row["amount"] for row in read_sheet(treasurer, "/ledger/exports/cash")}

    move("1000", "4200", 17_000_00)
    spend(25_375_50)
    assert money() == {"Dues": "-12687.75", "Grant": "4312.25"}
    assert has(treasurer.get("/ledger/cash"), "money")
    with pytest.raises(RuleBrokenError, match=r"4,312\.25"):
        close_fund(SYSTEM, get_fund("grant"), on=END)
    # What is paid from the fund itself is not taken from it again.
    move("6300", "1000", 1_000_00)
    assert money()["Grant"] == "3812.25"
    spend(9_000_00)
    assert money() == {"Dues": "-18375.50", "Grant": "0.00"}
    close_fund(SYSTEM, get_fund("grant"), on=END)


def test_the_treasurer_is_told_that_even_a_small_grant_counts_towards_the_share(house, treasurer):
    payers_page = f"/budgets/departments/{house['departments']['tourism']}"
    assert not has(treasurer.get(payers_page), "towards-shares")
    move("1000", "4200", 100_00)
    for address in (payers_page, f"/ledger/closings?last_on={END}"):
        assert "other income" in treasurer.get(address).text


def test_a_liaisons_home_shows_the_money_of_her_own_department_as_its_page_does(app, house):
    move("1000", "4200", 100_00)
    spend(60_00)
    tourism, health, member = (app.test_client().as_user(*house[who]) for who in ("tourism", "health", "member"))

    def amounts(page):
        return re.findall(r"EUR([\d,.]+\.\d\d)", text_in(page, "main"))[:4]

    account = tourism.get(f"/budgets/departments/{house['departments']['tourism']}")
    assert amounts(tourism.get("/")) == amounts(account) == [amounts(account)[0], "100.00", "30.00", "70.00"]
    assert amounts(health.get("/"))[1:] == ["0.00", "0.00", "0.00"]
    assert not has(member.get("/"), "grant")


def test_figures_say_so_while_a_suspension_keeps_shares_out_of_them(app, house):
    move("1000", "4200", 100_00)
    spend(60_00)
    liaison = app.test_client().as_user(*house["tourism"])
    addresses = ("/", f"/budgets/departments/{house['departments']['tourism']}")
    assert [has(liaison.get(address), "suspended-shares") for address in addresses] == [False, False]
    secretary = make.actor_of(make.staff(), Capacity.STAFF, Role.SECRETARIAT)
    decision = db.session.scalars(db.select(Decision)).one()
    enter_act(secretary, decision, ActKind.STAYED, reason="Appeal", effective_on=END)
    for address in addresses:
        assert "2026-001" in text_in(liaison.get(address), "suspended-shares")


def enter(kind, day):
    decision = db.session.scalars(db.select(Decision)).one()
    recorded = {"recorded_at": clock.now(), "recorded_by": "Petra Lund"}
    if kind is ActKind.RESCINDED:
        recorded["by_id"] = decide("2026-002")[0].id
    make.add(RegisterAct(decision_id=decision.id, kind=kind, effective_on=day, reason="Appeal", **recorded))


@pytest.mark.parametrize("kind", [ActKind.STAYED, ActKind.RESCINDED])
def test_an_entry_in_the_register_leaves_an_earlier_year_as_it_was(house, kind):
    move("1000", "4200", 22_000_00)
    spend(60_00)
    before = list_lines(2026, today_here())
    enter(kind, date(2027, 1, 15))
    assert read() == [(22_000_00, 0, 30_00, 21_970_00, 0)]
    assert list_lines(2026, today_here()) == before != []


@pytest.mark.parametrize(("kind", "used"), [(ActKind.STAYED, 30_00), (ActKind.RESCINDED, 0)])
def test_money_for_a_share_is_not_used_up_because_its_budget_falls_within_the_year(house, kind, used):
    move("1000", "4200", 22_000_00)
    spend(60_00)
    enter(kind, date(2026, 12, 1))
    assert read() == [(22_000_00, 0, used, 22_000_00 - used, 0)]
    assert (list_lines(2026, today_here()), get_grant(house["departments"]["tourism"]).agreed) == ([], {})

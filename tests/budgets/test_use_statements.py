"""What a department has used, owes and paid: each cost once, exact shares, the proofs its agreement asks for."""

import io
import json
import re
from datetime import date
from html import unescape

import pytest
from pypdf import PdfReader
from sqlalchemy import select

from govern.budgets.actions.limits import add_limit
from govern.budgets.models import Statement
from govern.budgets.queries.invariants import check_spending
from govern.budgets.queries.statements import get_account, list_claims
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.queries.bank_days import find_bank_days
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.parts import AccountPart, EntryPart
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand, correct_by_hand
from govern.finance.ledger.actions.promises import record_promise
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.rules.chart import FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.services.notifications.models import Mail
from tests.support import spending as story
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.budgets import line
from tests.support.edits import post_seen
from tests.support.pages import figures, figures_in, flashed, has, leads_to, notices, text_in
from tests.support.reviews import on_day
from tests.support.sheets import read_sheet
from tests.support.spending import FREE, booked

PDF = b"%PDF-1.7\n%%EOF\n"
L2 = Use("line:2026-L2")
DAY = date(2026, 11, 8)


@pytest.fixture
def house(app):
    found = story.found()
    with on_day(FREE):
        tourism = found["departments"]["tourism"]
        agreed = {"cost": "", "on_total": False, "share": "1/2", "ceiling_minor": None, "document": "Matching grants"}
        add_limit(SYSTEM, department_id=tourism, **agreed, from_year=2026, proofs=["invoice", "advert"])
        db.session.commit()
        yield found


def browse(app, house, who):
    return app.test_client().as_user(*house[who])


def prove(client, key):
    """Hang a picture on a proof: 0 the invoice, 1 the proof of payment, 2 the advert."""
    picture = b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR\x00\x00\x00\x01\x00\x00\x00\x01\x08\x00\x00\x00\x00:~\x9bU"
    picture += b"\x00\x00\x00\nIDATx\x9cc`\x00\x00\x00\x02\x00\x01H\xaf\xa4q\x00\x00\x00\x00IEND\xaeB`\x82"
    answer = client.post(f"/papers/on/proof-{key}", data={"files": (io.BytesIO(picture), f"proof{key}.png")})
    assert answer.status_code == 303


def ticked(page):
    """Which costs are chosen to be told, and which are not."""
    boxes = re.findall(r'name="cost" value="(\d+)"( checked)?', page.text)
    return [key for key, on in boxes if on], [key for key, on in boxes if not on]


def test_a_doubtful_cost_takes_no_share_from_those_that_are_told_now(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "50000.00", "line:2026-L2", invoice="1")  # more than the line has, and nothing proves it
    booked(client, "100.00", "line:2026-L2", invoice="2")
    prove(client, "30")
    prove(client, "32")
    page = client.get(f"/budgets/departments/{tourism}/next")
    assert ticked(page) == (["3"], ["1"])
    shares = re.findall(r"""data-l="Funder's share">(?:<[^>]+>)*([\d.,]+)""", page.text)
    assert shares == ["50.00", "17,950.00"]


@pytest.mark.slow
def test_a_doubtful_cost_waits_for_a_later_statement(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "100.01", "line:2026-L2", invoice="1")
    booked(client, "50.00", "line:2026-L2", invoice="2")
    booked(client, "70.00", "line:2026-L1", invoice="3")  # the cluster's own line
    first, second = (key for key in ("1", "3"))
    for key in (f"{first}0", f"{first}2", f"{second}0"):
        prove(client, key)
    page = client.get(f"/budgets/departments/{tourism}/next")
    assert ticked(page) == ([first], [second])
    assert "Missing: Copy of the advert" in page.text
    assert client.post(f"/budgets/departments/{tourism}/next", data={}).status_code == 422
    assert client.post(f"/budgets/departments/{tourism}/next", data={"cost": first}).status_code == 303
    assert ticked(client.get(f"/budgets/departments/{tourism}/next")) == ([], [second])
    again = client.post(f"/budgets/departments/{tourism}/next", data={"cost": first})
    assert again.status_code == 422  # each cost once

    liaison = browse(app, house, "tourism")
    assert db.session.scalars(db.select(Mail).where(Mail.key.startswith("use:"))).one().user_id == house["tourism"][0]
    before = liaison.get("/budgets/statements/1").text
    assert "50.00" in before  # half of 100.01; the odd cent is the cluster's
    assert "Leaflets" in before
    prove(client, f"{second}2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": second})
    assert "75.00" in liaison.get(f"/budgets/departments/{tourism}").text  # half of 150.01 is 75.005
    assert liaison.get("/budgets/statements/1").text == before
    files = PdfReader(io.BytesIO(liaison.get("/budgets/statements/1/pdf").data)).attachments
    assert len(files) == 2


def test_what_is_owed_is_what_was_used_less_what_was_paid(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    parts = [(story.date(2026, 9, 1), 30_00), (story.date(2026, 12, 1), 70_00)]
    add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=tourism)
    record_promise(SYSTEM, department_id=tourism, fund="grant", what="Grant", document="Letter", parts=parts)
    db.session.commit()
    own = {"lines-0-fund": "grant", "lines-1-fund": "grant"}
    assert booked(client, "30.00", "line:2026-L1", **own).status_code == 422  # the cluster's own line
    booked(client, "100.00", "line:2026-L2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    booked(client, "30.00", **own, **{"lines-0-account": "1000", "lines-1-account": "4200"})
    booked(client, "7.00", **own)
    text = browse(app, house, "tourism").get(f"/budgets/departments/{tourism}").text
    assert figures(notices(text, "warn")) == ["7.00"]
    text = text.partition("<main")[2]
    assert re.findall(r"(Agreed|Awarded|Used|Paid|Still owed)\W.*?([\d,]+\.\d\d)", text, re.S)[:4] == [
        ("Agreed", "26,000.00"),
        ("Paid", "30.00"),
        ("Used", "50.00"),
        ("Still owed", "20.00"),
    ]
    assert re.search(r"Awarded: <a[^>]*>EUR\s100.00", text)


def test_a_grant_shows_paid_used_and_unspent_for_each_year(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=tourism)
    db.session.commit()
    booked(client, "600.00", "line:2026-L2")
    income = {"lines-0-fund": "grant", "lines-1-fund": "grant", "lines-0-account": "1000", "lines-1-account": "4200"}
    assert booked(client, "80.00", booked_on="2025-12-31", **income).status_code == 303
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    page = client.get(f"/budgets/departments/{tourism}")
    assert text_in(page, "grant-2025") == "2025 80.00 0.00 0.00 80.00 0.00"
    assert text_in(page, "grant-2026") == "2026 0.00 0.00 300.00 0.00 220.00"
    assert "2026 0.00 300.00 0.00 220.00" in text_in(
        client.get("/budgets/statements/1").text.replace("<td", " <td"), "grant-years"
    )


@pytest.mark.parametrize("is_invited", [False, True])
def test_a_statement_is_not_called_sent_where_nobody_can_open_it(app, house, is_invited):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    liaison = db.session.scalars(select(Appointment).filter_by(user_id=house["tourism"][0])).one()
    if is_invited:
        liaison.awaits = Awaits.PERSON
    else:
        db.session.get_one(User, liaison.user_id).active = False
    booked(client, "100.00", "line:2026-L2")
    page = client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"}, follow_redirects=True)
    assert "send the PDF yourself" in flashed(page)


def test_a_reversal_of_what_was_told_lowers_the_next_statement(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "100.00", "line:2026-L2", invoice="1")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    client.post("/ledger/entries/1/reverse", data={"on": "2026-11-08", "reason": "Wrong"})
    booked(client, "20.00", "line:2026-L2", invoice="2")
    client.post("/ledger/entries/3/reverse", data={"on": "2026-11-08", "reason": "Wrong"})
    page = client.get(f"/budgets/departments/{tourism}/next")
    assert ticked(page) == ([], [])  # nobody chooses a reversal, and both sides of the second were never told
    assert "-50.00" in page.text.replace("\N{MINUS SIGN}", "-")


def test_a_reversal_gives_back_what_was_told_of_a_part_of_its_entry(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    more = {"account": "6200", "fund": "dues", "debit": "50.00", "use": "line:2026-L2"}
    booked(
        client,
        "100.00",
        "line:2026-L2",
        **{"lines-1-credit": "150.00"} | {f"lines-2-{name}": value for name, value in more.items()},
    )
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    client.post("/ledger/entries/1/reverse", data={"on": "2026-11-08", "reason": "Wrong"})
    assert ticked(client.get(f"/budgets/departments/{tourism}/next")) == ([], [])
    client.post(f"/budgets/departments/{tourism}/next")
    assert [minor for _statement, minor in get_account(tourism).statements] == [50_00, -50_00]


def test_papers_are_those_of_the_agreement_that_holds_for_the_year_and_the_kind_of_cost(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    db.session.execute(db.text("UPDATE subject SET cost = 'Promotion' WHERE code = 'L2'"))
    given = {"department_id": tourism, "on_total": False, "share": "1/2", "ceiling_minor": None, "document": "New"}
    add_limit(SYSTEM, cost="", from_year=2026, proofs=["invoice"], **given)  # in the place of the first one
    add_limit(SYSTEM, cost="", from_year=2027, proofs=["advert"], **given)
    db.session.commit()
    booked(client, "100.00", "line:2026-L2")
    page = f"/budgets/departments/{tourism}/next"
    assert re.findall(r"Missing: ([\w' ]+)", unescape(client.get(page).text)) == ["Supplier's invoice"]
    add_limit(SYSTEM, cost="promotion", from_year=2026, proofs=["payment"], **given)
    db.session.commit()
    assert re.findall(r"Missing: ([\w' ]+)", unescape(client.get(page).text)) == [
        "Supplier's invoice",
        "Proof of payment",
    ]


def test_the_same_invoice_booked_twice_is_noticed(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "10.00", "line:2026-L2")
    booked(client, "12.00", "line:2026-L2", supplier="FAROL PRINTERS, Lda", invoice="FT 04711")
    refund = {"lines-0-debit": "", "lines-0-credit": "4", "lines-1-credit": "", "lines-1-debit": "4"}
    assert booked(client, "", "line:2026-L2", **refund).status_code == 303
    assert client.get("/budgets/lines/2026-L2").text.count("Invoice recorded twice") == 2
    assert ticked(client.get(f"/budgets/departments/{tourism}/next"))[0] == []


def test_a_department_reads_its_own_money_only(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "100.00", "line:2026-L6")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    for page in (f"/budgets/departments/{tourism}", "/budgets/statements/1", "/budgets/statements/1/pdf"):
        for who in ("health", "member"):
            assert browse(app, house, who).get(page).status_code == 403
    for who, reads in (("health", False), ("tourism", False), ("member", True)):
        assert ("100.00" in browse(app, house, who).get("/budgets/2026").text) is reads
    year = browse(app, house, "health").get("/budgets/2026").text
    assert f"/budgets/departments/{tourism}" not in year
    assert f"/budgets/departments/{house['departments']['health']}" in year


def test_check_finds_what_was_altered(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    client.post("/budgets/lines/2026-L2/orders", data={"what": "Posters", "supplier": "Farol", "amount": "200"})
    booked(client, "100.00", "order:1")
    booked(client, "50.00", "line:2026-L2", invoice="2")
    client.post("/ledger/entries/2/reverse", data={"on": "2026-11-08", "reason": "Wrong"})
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    assert check_spending().faults == []
    for change, fault in (
        ("UPDATE budget_booking SET line = 'L1' WHERE leg_id = 1", "The budget line of cost 1"),
        ("UPDATE budget_order SET minor = 1", "Order 1"),
        ("UPDATE use_statement_booking SET minor = 1", "Statement of use 1"),
        ("UPDATE use_statement SET content = '{}'", "Statement of use 1"),
        ("DELETE FROM budget_booking WHERE leg_id = 5", "Cost 3 was reversed and still counts"),
    ):
        db.session.execute(db.text(change))
        assert any(fault in found for found in check_spending().faults), change
        db.session.rollback()


def test_what_was_paid_on_a_held_line_keeps_its_mark_in_the_statement(app, house):
    tourism = house["departments"]["tourism"]
    booked(browse(app, house, "treasurer"), "100.00", "line:2026-L2")
    story.change(line("L9", 10, {tourism: 10}))
    client = browse(app, house, "treasurer")
    booked(client, "10.00", "line:2026-L9", invoice="2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": ["1", "3"]})
    assert client.get("/budgets/statements/1").text.count("Paid during a review or objection") == 1


@pytest.mark.parametrize("alone", [True, False])
def test_a_changed_line_is_corrected_in_a_row_of_its_own_and_once(app, house, alone):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    page = f"/budgets/departments/{tourism}"
    booked(client, "5000", "line:2026-L2", invoice="1")
    client.post(f"{page}/next", data={"cost": "1"})
    story.change(line("L2", 2_000, {tourism: 2_000}))
    assert "will deduct EUR 500.00" in " ".join(client.get(page).text.split())
    assert "500.00" in client.get(f"{page}/next").text
    if alone:
        assert client.post(f"{page}/next").status_code == 303
        assert client.post(f"{page}/next").status_code == 422
    booked(client, "1000", "line:2026-L2", invoice="2")
    client.post(f"{page}/next", data={"cost": "3"})
    account = get_account(tourism)
    assert [minor for _statement, minor in account.statements] == [2_500_00, -500_00, *[0] * alone]
    assert (account.charged, account.claimed, account.corrections) == (2_000_00, 2_000_00, [])
    assert [cost["share"] for cost in json.loads(account.statements[-1][0].content)["costs"]] == [0]
    text = client.get("/budgets/statements/2").text
    assert 'id="corrections"' in text
    assert re.findall(r"(Agreed|Promised|Total used)\D*([\d,.]+)", text) == [
        ("Agreed", "10,000.00"),
        ("Total used", "2,000.00"),
    ]
    assert check_spending().faults == []
    story.change(line("L2", 18_000, {tourism: 18_000}))
    with on_day(2 * FREE + 1):
        assert [each.minor for each in get_account(tourism).corrections] == [1_000_00]


def test_the_year_shows_what_was_spent_of_a_departments_shares_to_its_own_liaison_only(app, house):
    treasurer = browse(app, house, "treasurer")
    booked(treasurer, "100.00", "line:2026-L2", invoice="1")
    booked(treasurer, "70.00", "line:2026-L1", invoice="2")
    address = f"/reviews/years/2026/departments/{house['departments']['tourism']}"
    own, other = browse(app, house, "tourism"), browse(app, house, "health")
    stands, spent = figures_in(own.get(address), "total-2026")
    assert (spent, figures_in(other.get(address), "total-2026")) == ("50.00", [stands])
    account = own.get(f"/budgets/departments/{house['departments']['tourism']}")
    assert figures_in(account, "grant-2026") == ["2026", "0.00", "0.00", "50.00", "0.00", "50.00"]
    assert leads_to(account, address)
    assert "50.00" in {row["Spent"] for row in read_sheet(own, f"{address}/export")}
    assert {row["Spent"] for row in read_sheet(other, f"{address}/export")} == {""}


@pytest.mark.parametrize(("share", "correction"), [(18_000, -1_000_00), (27_000, 1_000_00), (0, -5_000_00)])
def test_a_rise_changes_nothing_that_a_department_owes_until_it_is_agreed(app, house, share, correction):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "10000", "line:2026-L2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    shares = {tourism: share} if share else {house["departments"]["health"]: 9_000}
    story.change(line("L2", 45_000 - sum(shares.values()), shares))
    account = get_account(tourism)
    assert (account.claimed, account.corrections, account.agreed) == (5_000_00, [], {2026: 26_000_00})
    rows = read_sheet(client, f"/reviews/years/2026/departments/{tourism}/export")
    assert [(row["Decision"], row["Current share"], row["Spent"]) for row in rows if row["Code"] == "L2"] == [
        ("2026-001", "18000.00", "5000.00"),
        ("2026-002", "0.00", "0.00"),
    ]
    with on_day(2 * FREE + 1):
        assert [each.minor for each in get_account(tourism).corrections] == [correction]


def enter(legs):
    return book_by_hand(SYSTEM, booked_on=date(2026, 11, 5), text="Leaflets", document="Paper", legs=legs)


def cost_legs(minor, account="6200", use=L2):
    return [LegDraft(account, minor, use=use), LegDraft("1000", -minor)]


def from_bank(*amounts):
    add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")
    days = (f"2026-11-0{day}" for day in range(6, 9))
    bring_in(camt(*(transaction(amount, "Farol", day=day) for amount, day in zip(amounts, days, strict=False))))
    return sorted((row.line for row in list_open()), key=lambda line: line.id)


def sent(key):
    return json.loads(db.session.get_one(Statement, key).content)


@pytest.mark.parametrize("is_claimed_before", [True, False])
def test_a_refund_goes_with_the_costs_of_its_line_and_needs_no_invoice(app, house, is_claimed_before):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    page = f"/budgets/departments/{tourism}/next"
    booked(client, "3200.00", "line:2026-L2")
    if is_claimed_before:
        client.post(page, data={"cost": "1"})
    enter(cost_legs(-400_00, use=None))
    enter(cost_legs(-60_00, use=Use("line:2026-L6")))  # nothing of that line is claimed
    db.session.commit()
    assert figures_in(client.get(page), "stray-refunds") == ["400.00"]
    post_seen(client, "/budgets/costs/3", {"use": L2.key})
    assert not has(client.get(page), "stray-refunds")
    assert client.post(page, data={"cost": "1"}).status_code == 303
    refund = sent(1 + is_claimed_before)["costs"][-1]
    assert (refund["minor"], refund["share"], refund["missing"]) == (-400_00, -200_00, [])
    assert get_account(tourism).claimed == 1_400_00


def test_a_statement_has_the_figures_of_its_day_and_keeps_them(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=tourism)
    enter(cost_legs(600_00))
    enter(cost_legs(200_00))
    for minor in (1_000_00, -50_00):
        enter([LegDraft("1000", minor, fund="grant"), LegDraft("2200", -minor, fund="grant")])
    db.session.commit()
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    booked(client, "10.00", "line:2026-L2")
    page = client.get("/budgets/statements/1").text.replace("<t", " <t")
    assert figures_in(page, "claimed") == ["0.00", "300.00", "300.00"]
    assert figures_in(page, "account") == ["26,000.00", "1,000.00", "50.00", "400.00", "550.00"]
    assert has(page, "unclaimed")


def test_a_statement_of_an_earlier_version_prints_as_it_was_sent(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "600.00", "line:2026-L2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    content = {key: sent(1)[key] for key in ("department", "from", "to", "promised", "before", "costs")}
    del content["costs"][0]["bank_day"]
    years = [{"year": 2025, "paid": 500_00, "used": 0}, {"year": 2026, "paid": 0, "used": 300_00}]
    db.session.get_one(Statement, 1).content = json.dumps(content | {"paid": 500_00, "years": years})
    db.session.commit()
    page = client.get("/budgets/statements/1").text.replace("<t", " <t")
    assert re.search(r"Paid in advance\D*([\d.]+)", page)[1] == "200.00"
    assert figures_in(page, "grant-years")[-4:] == ["0.00", "300.00", "0.00", "300.00"]


@pytest.mark.parametrize("way", ["by hand", "at the bank", "split at the bank"])
def test_a_corrected_cost_keeps_its_proofs_and_goes_with_its_reversal(app, house, way):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    page = f"/budgets/departments/{tourism}/next"
    [paid] = from_bank("-1500.00")
    book_line(SYSTEM, paid, [AccountPart("6200", -1_500_00, use=L2)])
    db.session.commit()
    prove(client, "10")
    client.post(page, data={"cost": "1"})
    first = client.get("/budgets/statements/1").text
    if way == "by hand":
        second = correct_by_hand(SYSTEM, get_entry(1), lambda: enter(cost_legs(1_500_00, "6900")))
        correct_by_hand(SYSTEM, second, lambda: enter(cost_legs(1_500_00, "6300")))
    else:
        amounts = [-1_500_00] if way == "at the bank" else [-1_000_00, -500_00]
        correct_line(SYSTEM, db.session.merge(paid), [AccountPart("6300", minor, use=L2) for minor in amounts])
    db.session.commit()
    _kept, further = ticked(client.get(page))
    assert len(further) == (way == "split at the bank")
    client.post(page, data={"cost": further})
    *new, reversal = sent(2)["costs"]
    assert (sum(cost["share"] for cost in new), reversal["share"]) == (750_00, -750_00)
    for cost in new:
        assert (cost["missing"], cost["bank_day"]) == (["advert"], "2026-11-06")
        assert cost["files"] != sent(1)["costs"][0]["files"]
    assert client.get("/budgets/statements/1").text == first


def test_a_cost_that_the_bank_has_confirmed_in_full_needs_no_other_proof_of_payment(app, house):
    health = house["departments"]["health"]
    use = Use("line:2026-L6")
    whole = enter(cost_legs(100_00, use=use))
    partly_owed = enter([LegDraft("6200", 90_00, use=use), LegDraft("1000", -30_00), LegDraft("2000", -60_00)])
    first, second, third = from_bank("-60.00", "-40.00", "-30.00")
    book_line(SYSTEM, first, [EntryPart(whole.id, -60_00)])
    book_line(SYSTEM, third, [EntryPart(partly_owed.id, -30_00)])
    assert find_bank_days([whole.id, partly_owed.id]) == {}
    book_line(SYSTEM, second, [EntryPart(whole.id, -40_00)])
    db.session.commit()
    assert [claim.missing for claim in list_claims(health, DAY)] == [["invoice"], ["invoice", "payment"]]
    client = browse(app, house, "treasurer")
    client.post(f"/budgets/departments/{health}/next", data={"cost": "1"})
    assert "7 Nov 2026" in client.get("/budgets/statements/1").text.replace("\xa0", " ")
    correct_line(SYSTEM, db.session.merge(second), [])
    assert find_bank_days([1]) == {}

"""Planned, ordered and spent: three figures that never stand for each other."""

import re
from datetime import date, timedelta
from decimal import Decimal

import lxml.html
import pytest

from govern.budgets.queries.motions import find_draft
from govern.budgets.queries.plans import list_lines
from govern.budgets.queries.spending import list_costs_without_line, list_usage, offer_lines
from govern.budgets.queries.statements import get_account
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.reviews.models import Review
from govern.services.notifications.models import Mail
from tests.support import spending as story
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.bookings import book_on_page, save
from tests.support.budgets import line, sent_back
from tests.support.edits import post_seen
from tests.support.pages import figures_in, has, leads_to, refusal, tags, text_in
from tests.support.reviews import on_day
from tests.support.spending import FREE, HELD, booked
from tests.support.two_years import TwoYears, on


@pytest.fixture
def house(app):
    return story.found()


@pytest.fixture
def free(house):
    with on_day(FREE) as now:
        yield now


@pytest.fixture
def held(house):
    with on_day(HELD) as now:
        yield now


def browse(app, house, who):
    return app.test_client().as_user(*house[who])


def figures(code):
    """Planned, ordered, spent and left of a line, in whole units."""
    lines = [each for each in list_lines(2026, story.date(2026, 11, 20)) if each.code == code]
    usage = list_usage(2026, lines)[code]
    return tuple(minor // 100 for minor in (usage.planned, usage.ordered, usage.spent, usage.left))


def order(client, place="2026-L2", amount="2,000.00", supplier="Farol Printers"):
    form = {"what": "Posters", "supplier": supplier, "amount": amount}
    return client.post(f"/budgets/lines/{place}/orders", data=form)


@pytest.mark.usefixtures("free")
def test_a_bill_uses_up_its_own_order_and_ending_the_order_frees_the_rest(app, house):
    client = browse(app, house, "treasurer")
    assert figures("L2") == (36_000, 0, 0, 36_000)
    assert order(client).status_code == 303
    assert order(client, amount="500.00", supplier="Mar Foto").status_code == 303
    assert figures("L2") == (36_000, 2_500, 0, 33_500)  # promised money is not spent money
    assert booked(client, "1,500.00", "order:1").status_code == 303
    assert figures("L2") == (36_000, 1_000, 1_500, 33_500)  # the other order is as it was
    client.post("/budgets/orders/1/end")
    assert figures("L2") == (36_000, 500, 1_500, 34_000)
    assert "Ended" in client.get("/budgets/lines/2026-L2").text
    accounts = client.get("/ledger/years/2026").text
    assert "36,000.00 1,500.00" in " ".join(re.sub(r"<[^>]+>", " ", accounts).split()), (
        "the annual accounts count no order"
    )


@pytest.mark.usefixtures("free")
def test_the_annual_accounts_name_costs_that_have_no_budget_line(app, house):
    client = browse(app, house, "treasurer")
    booked(client, "1,500.00", "line:2026-L2")
    assert not has(client.get("/ledger/years/2026").text, "other-costs")
    booked(client, "160.38", "")
    assert "160.38" in text_in(client.get("/ledger/years/2026").text, "other-costs")


@pytest.mark.usefixtures("free")
def test_a_bill_above_its_order_takes_nothing_from_another(app, house):
    client = browse(app, house, "treasurer")
    order(client)
    order(client, amount="500.00")
    booked(client, "2,300.00", "order:1")
    assert figures("L2") == (36_000, 500, 2_300, 33_200)


@pytest.mark.usefixtures("free")
def test_more_than_is_left_is_refused_with_the_figures(app, house):
    client = browse(app, house, "staff")
    order(client, amount="30,000.00")
    booked(client, "5,000.00", "line:2026-L2")
    refused = order(client, amount="1,000.01")
    assert refused.status_code == 422
    for figure in (
        "1,000.00 left on budget line L2",
        "36,000.00 planned",
        "30,000.00 committed",
        "5,000.00 spent",
        "by EUR\N{NO-BREAK SPACE}0.01 (",
    ):
        assert figure in refused.text
    assert 'value="1,000.01"' in refused.text  # nothing typed is lost
    assert order(client, amount="1.000,00").status_code == 303  # as she writes it


@pytest.mark.usefixtures("free")
def test_the_bill_of_an_order_may_come_years_later(app, house):
    order(browse(app, house, "treasurer"))
    with clock.frozen_at(clock.now() + timedelta(days=2 * 365)):
        assert ("order:1", "2026 L2 - Farol Printers: Posters") in offer_lines()


@pytest.mark.usefixtures("held")
def test_no_order_on_a_line_under_review_until_the_day_it_names(app, house):
    client = browse(app, house, "treasurer")
    refused = order(client)
    assert refused.status_code == 422
    assert "L2 is under review" in refused.text
    assert "Sat 7 Nov 2026" in refusal(refused)
    assert order(client, "2026-L1").status_code == 303  # no department shares it
    with on_day(FREE, hour=0):  # Sun 8 Nov, 00:00
        assert order(client).status_code == 303


@pytest.mark.usefixtures("held")
def test_what_the_bank_paid_already_is_booked_marked_and_told_once(app, house):
    client = browse(app, house, "treasurer")
    assert booked(client, "700.00", "line:2026-L6").status_code == 303
    assert figures("L6")[2] == 700
    assert "warn" in tags(client.get("/budgets/lines/2026-L6"), "costs")
    mails = db.session.scalars(db.select(Mail).where(Mail.key.startswith("held-cost"))).all()
    assert {mail.user_id for mail in mails} == {house[who][0] for who in ("treasurer", "tourism", "health")}
    for who in ("treasurer", "tourism", "health"):
        reader = browse(app, house, who)
        home = reader.get("/").text
        path = re.search(r'href="(/budgets/held/\d+)"', home)[1]
        page = reader.get(path).text
        assert (leads_to(page, path), leads_to(page, "/budgets/2026")) == (True, True)
        assert "review" in text_in(page, "payment")
        assert reader.post(path).status_code == 303
        assert "/budgets/held/" not in reader.get("/").text
    assert browse(app, house, "member").get(path).status_code == 403


@pytest.mark.usefixtures("free")
def test_a_reversal_takes_the_cost_back_from_its_line_by_itself(app, house):
    client = browse(app, house, "treasurer")
    order(client)
    booked(client, "1,500.00", "order:1")
    answer = client.post("/ledger/entries/1/reverse", data={"on": "2026-11-08", "reason": "Typed twice"})
    assert answer.status_code == 303
    assert figures("L2") == (36_000, 2_000, 0, 34_000)


@pytest.mark.usefixtures("free")
def test_an_old_cost_is_given_its_line_later(app, house):
    client = browse(app, house, "treasurer")
    assert booked(client, "80.00").status_code == 303
    path = re.search(r'href="(/budgets/costs/\d+)"', client.get("/ledger/entries/1").text)[1]
    assert client.get(path).status_code == 200
    assert post_seen(client, path, {"use": "line:2026-L9"}).status_code == 422
    assert post_seen(client, path, {"use": "line:2026-L1", "supplier": "Farol"}).status_code == 303
    assert figures("L1")[2] == 80
    assert "2026 L1" in client.get("/ledger/entries/1").text


@pytest.mark.usefixtures("free")
def test_only_a_cost_has_a_line(app, house):
    client = browse(app, house, "treasurer")
    refused = booked(client, "80.00", **{"lines-1-use": "line:2026-L1"})
    assert refused.status_code == 422
    assert "Only expenses can be assigned to a budget line. Choose an expense account." in refused.text


@pytest.mark.usefixtures("free")
def test_no_order_on_a_year_that_is_over(app, house):
    with clock.frozen_at(clock.now() + timedelta(days=90)):
        refused = order(browse(app, house, "treasurer"))
        assert (refused.status_code, figures("L2")[1]) == (422, 0)


def told_of_overspending():
    return sorted(db.session.scalars(db.select(Mail.user_id).where(Mail.key.startswith("overspent"))))


@pytest.mark.usefixtures("free")
@pytest.mark.parametrize(("booker", "told"), [("staff", ("treasurer", "tourism")), ("treasurer", ("tourism",))])
def test_an_overspent_line_says_so_once_to_its_payer_and_to_a_treasurer_who_did_not_book_it(app, house, booker, told):
    client = browse(app, house, booker)
    for number, amount in enumerate(("36000", "3000", "5")):
        booked(client, amount, "line:2026-L2", invoice=str(number))
    assert told_of_overspending() == sorted(house[who][0] for who in told)
    for who, reads in (("treasurer", True), ("tourism", True), ("health", False)):
        assert ("3,005.00 over budget" in browse(app, house, who).get("/budgets/2026").text) is reads


@pytest.mark.usefixtures("free")
def test_until_a_change_is_agreed_the_lower_figure_can_be_used(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    story.change(line("L2", 30_000, {tourism: 30_000}))
    assert figures("L2")[0] == 36_000
    assert [order(client, amount=amount).status_code for amount in ("36000.01", "30000")] == [422, 303]
    booked(client, "6000", "line:2026-L2")
    assert not db.session.scalars(db.select(Mail).where(Mail.key.startswith("held-cost"))).all()
    with on_day(2 * FREE + 1):
        assert figures("L2")[0] == 60_000


@pytest.mark.usefixtures("free")
def test_a_line_cut_below_what_is_spent_is_told_and_its_payer_owes_no_more_than_its_share(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]
    booked(client, "6400", "line:2026-L2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "1"})
    assert get_account(tourism).claimed == 3_200_00
    story.change(line("L2", 2_000, {tourism: 2_000}))
    assert told_of_overspending() == sorted(house[who][0] for who in ("treasurer", "tourism"))
    assert (figures("L2"), get_account(tourism).claimed) == ((4_000, 0, 6_400, -2_400), 2_000_00)
    booked(client, "300", "line:2026-L6", invoice="2")
    client.post(f"/budgets/departments/{tourism}/next", data={"cost": "3"})
    assert re.search(r"Total used\D*([\d,.]+)", client.get("/budgets/statements/2").text)[1] == "2,100.00"


@pytest.mark.slow
@pytest.mark.usefixtures("free")
def test_entry_cost_home_and_review_warn_of_what_is_amiss(app, house):
    client, tourism = browse(app, house, "treasurer"), house["departments"]["tourism"]

    def warnings():
        pages = ("/ledger/entries/1", "/budgets/costs/1")
        (count,) = {client.get(page).text.count('href="/budgets/lines/2026-L2"') for page in pages}
        return count, "Over budget: L2" in client.get("/").text

    booked(client, "3000", "line:2026-L2")
    order(client, amount="1000")
    assert warnings() == (0, False)
    booked(client, "3000", "line:2026-L2", another="y")
    assert warnings() == (1, False)  # booked twice
    story.change(line("L2", 3_000, {tourism: 3_500}), line("L6", 100, {tourism: 100}))
    assert warnings() == (2, True)
    liaison = browse(app, house, "tourism")
    reviews = db.session.execute(
        db.select(Review.subject_code, Review.id).filter_by(department_id=tourism).order_by(Review.id)
    ).all()
    said = {
        code: f"Line {code}: This amount is less than" in liaison.get(f"/reviews/{key}").text for code, key in reviews
    }
    assert said == {"L2": True, "L6": False}
    client.post("/budgets/orders/1/end")
    assert warnings() == (1, False)


@pytest.mark.usefixtures("free")
def test_what_a_supplier_pays_back_is_free_again_on_its_line(app, house):
    client = browse(app, house, "staff")
    booked(client, "4,200.00", "line:2026-L2")
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    bring_in(camt(transaction("200.00", "Credit note")))
    db.session.commit()
    assert "line:2026-L2" in client.get("/bank/lines/1").text
    form = {"account": "6200", "fund": "dues", "use": "line:2026-L2"}
    assert book_on_page(client, 1, form).status_code == 303
    assert figures("L2") == (36_000, 0, 4_000, 32_000)


@pytest.mark.usefixtures("free")
def test_the_page_of_a_department_says_that_a_grant_among_the_dues_does_not_count(app, house):
    client = browse(app, house, "treasurer")
    assert not has(client.get("/budgets/departments/1").text, "stray-grants")
    booked(client, "605.00", **{"lines-0-account": "1000", "lines-1-account": "4200"})
    assert has(client.get("/budgets/departments/1").text, "stray-grants")
    assert has(client.get("/budgets/departments/1/next").text, "stray-grants")


@pytest.mark.usefixtures("free")
def test_a_corrected_cost_stays_on_its_line(app, house):
    client = browse(app, house, "staff")
    booked(client, "4,200.00", "line:2026-L2")
    assert save(client, client.get("/ledger/entries/1/correct"), text="Flyers").status_code == 303
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    bring_in(camt(transaction("-800.00", "Posters")))
    save(client, client.get("/bank/lines/1"), {"account": "6200", "use": "line:2026-L2"})
    assert save(client, client.get("/bank/lines/1/correct"), {"account": "6300"}).status_code == 303
    assert figures("L2") == (36_000, 0, 5_000, 31_000)


@pytest.mark.usefixtures("free")
def test_a_cost_without_a_line_is_named_until_it_has_one(app, house):
    treasurer = browse(app, house, "treasurer")
    booked(treasurer, "100.00", "line:2026-L2")
    assert not has(treasurer.get("/budgets/2026"), "not-counted")
    booked(treasurer, "37.50")
    assert "37.50" in text_in(treasurer.get("/budgets/2026"), "not-counted")
    [cost] = list_costs_without_line(2026)
    address = f"/budgets/costs/{cost.id}"
    assert leads_to(treasurer.get("/budgets/2026"), address, within="without-line")
    assert "37.50" not in text_in(browse(app, house, "member").get("/budgets/2026"), "not-counted")
    post_seen(treasurer, address, {"use": "line:2026-L2"})
    assert not has(treasurer.get("/budgets/2026"), "not-counted")
    assert figures("L2")[2] == 137


@pytest.mark.usefixtures("free")
def test_next_years_draft_shows_the_spending_and_saves_none_of_it(app, house):
    client = browse(app, house, "treasurer")
    booked(client, "1,234.56", "line:2026-L2")
    page = client.get("/budgets/2027/draft")
    assert figures_in(page, "lines").count("1,234.56") == 2, "beside its line, and in the total"
    assert sent_back(client, page).status_code == 303
    assert "1,234.56" not in find_draft(2027).text


@pytest.mark.usefixtures("free")
def test_what_is_left_of_the_lines_adds_up_to_the_headline_also_after_an_overrun(app, house):
    client = browse(app, house, "treasurer")
    booked(client, "37500", "line:2026-L2")
    page = client.get("/budgets/2026")
    column = lxml.html.fromstring(page.text).xpath("//*[@id='lines']//td[last()]//b/text()")
    left = [Decimal(cell.replace(",", "").replace("\N{MINUS SIGN}", "-")) for cell in column]
    assert min(left) == -1500
    assert f"{sum(left):,}" == figures_in(page, "used")[0]


def test_next_years_lines_are_offered_last(app):
    books = TwoYears()
    with on(date(2027, 12, 15)):
        books.adopt(2028)
        assert [key for key, _label in offer_lines() if key.endswith("L1")] == ["line:2027-L1", "line:2028-L1"]
    with on(date(2028, 1, 15)):
        assert [key for key, _label in offer_lines() if key.endswith("L1")] == ["line:2028-L1", "line:2027-L1"]

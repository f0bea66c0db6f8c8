"""A grant counts once, however it is entered, and its department reads the same total as the budget has."""

import random
from decimal import Decimal

import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.motions import find_draft
from govern.budgets.queries.plans import list_planned
from govern.budgets.rules.income import Income, Share, Source, cover_costs, split_income, write_income
from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.errors import InputError
from govern.services.cluster.queries import today_here
from govern.voting.discussion.actions.amendments import accept_amendment, propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.ballot_mails import _first_words
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.queries.wording import tell_changes
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import budgets, factories
from tests.support import votes as story
from tests.support.budgets import adopt, form_of, line, lowering, sent_back
from tests.support.competition import ticked_for
from tests.support.pages import figures, figures_in, has, leads_to, refusal, text_in
from tests.support.reviews import on_day, send_letters
from tests.support.sheets import columns, read_sheet

pytestmark = pytest.mark.ci

house = budgets.house
DRAFT = "/budgets/2027/draft"
PLAIN = "Yes.\n\n- Expected income: EUR 960.00"


@pytest.fixture
def client(app, house):
    house.rule = story.adopt(house, story.simple())
    house.code, house.tourism_id, house.actor = house.rule.code, house.tourism.id, house.staff
    db.session.commit()
    return app.test_client().as_user(house.staff_user.id, "staff")


def pasted(client, sheet):
    return sent_back(client, client.get(DRAFT), cells=sheet.replace(" / ", "\n").replace("|", "\t"))


def gap_of(page):
    """What is not covered, in euros; below 0 where money is left."""
    said = lxml.html.fromstring(page.text).xpath("string(//p[@class='cover'])")
    if "exactly" in said:
        return 0
    amount = Decimal(figures(said)[-1].replace(",", ""))
    return -amount if "surplus" in said else amount


def answer(page, payer, words):
    (value,) = form_of(page).xpath(f".//select[@name='grant-{payer}']/option[starts-with(., '{words}')]/@value")
    return {f"grant-{payer}": value}


def carry(house, motion):
    # A request may have ended the session in which these were read.
    db.session.add_all([house.rule, house.staff_user, *house.members.values(), *house.delegates.values()])
    vote = story.open_now(house, prepare_vote(house.actor, motion, house.rule))
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        decision = declare(house.actor, vote)
    db.session.commit()
    return decision


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_a_grant_as_a_row_as_shares_or_as_both_gives_one_gap(house, client, seed):
    rng = random.Random(seed)  # noqa: S311 - seeded
    costs = [rng.randint(100, 9000) for _ in range(rng.randint(2, 5))]
    shares = [rng.randint(2, cost) for cost in costs]
    dues = rng.randint(1, sum(costs))
    ways = [(sum(shares), [0] * len(costs)), (0, shares), (sum(shares), shares), (sum(shares), [1, *shares[1:]])]
    for grant, placed in ways:
        rows = ["Item|Amount|tourism", "Income", f"Dues|{dues}", f"State aid|{grant}", "Costs"]
        rows += [f"Work {cost}x|{cost}|{share}" for cost, share in zip(costs, placed, strict=True)]
        page = pasted(client, " / ".join([*rows, f"Total costs|{sum(costs)}"]))
        said = answer(page, "tourism", "State aid") if grant else {}
        sent = sent_back(client, page, profile=house.code, propose="1", **said, **lowering(page))
        assert sent.status_code == 303
        assert gap_of(client.get("/votes/1")) == sum(costs) - dues - sum(shares), (grant, placed)


def test_the_gap_is_shown_before_the_opening_and_corrected_after_it(house, client):
    page = pasted(client, "Item|Amount / Income / Dues|1000 / Costs / Fairs|32450 / Total costs|32450")
    assert sent_back(client, page, profile=house.code, propose="1").status_code == 303
    check = client.post("/votes/1/check", data={"closes_on": "2026-12-04"})
    assert "Expenses exceed income by EUR 31,450.00" in text_in(check.text, "figures")
    assert client.post("/votes/1/open", data=ticked_for(1) | {"closes_on": "2026-12-04"}).status_code == 303
    editor = client.post("/votes/1/withdraw", data={"reason": "A figure is wrong.", "again": "y"}).location
    assert editor.startswith("/budgets/")
    assert "32,450.00" in client.get(editor).text
    assert "A figure is wrong." in text_in(client.get("/votes/1").text, "withdrawn")
    assert gap_of(client.get("/votes/2")) == 31450


def test_a_grant_in_any_rows_and_any_part_of_it_as_shares_gives_one_gap():
    for seed in range(300):
        rng = random.Random(seed)  # noqa: S311 - seeded
        grants = {code: rng.randint(1, 900) for code in ("a", "b", "c")}
        rows = {code: rng.choice(["", "Aid: EUR 1.00", "Gifts, other"]) for code in grants}
        sources = [Source("Dues", 500)]
        for name in set(rows.values()) - {""}:
            payers = frozenset(code for code in grants if rows[code] == name)
            sources.append(Source(name, sum(grants[code] for code in payers), payers))
        shares = {code: Share(code, rng.randint(0, minor) if rows[code] else minor) for code, minor in grants.items()}
        income = Income(tuple(sources), frozenset(code for code in grants if not rows[code]))
        assert split_income(write_income("Yes.", income, "EUR"), "EUR") == ("Yes.", income)
        cover = cover_costs(3000, shares, income)
        assert (cover.gap, cover.in_doubt, cover.beyond) == (2500 - sum(grants.values()), [], ()), seed


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_the_liaisons_total_is_the_budget_in_force(app, house, client, seed):
    rng = random.Random(seed)  # noqa: S311 - seeded
    tourism = house.tourism_id
    standing = {2027: {}, 2028: {}}
    expected = []
    for year in (2027, 2028, 2027, 2027, 2028):
        shares = {code: rng.choice([0, 70, rng.randint(1, 99)]) for code in rng.sample(["L1", "L2", "L3"], 2)}
        lines = [line(code, 9, {tourism: euros} if euros else {house.health.id: 5}) for code, euros in shares.items()]
        decision = carry(house, save_draft(house.actor, year, None, text="Yes.", mover="", subjects=lines))
        for code, euros in shares.items():
            if (before := standing[year].get(code, 0)) or euros:
                expected.append((decision.number, str(year), code, f"{euros}.00", f"{before}.00"))
        standing[year] |= shares
    liaison = factories.liaison(house.tourism).id
    send_letters()
    db.session.commit()
    reader = app.test_client().as_user(liaison, f"liaison:{tourism}")
    address = f"/reviews/years/2026/departments/{tourism}"
    assert leads_to(reader.get("/reviews/years"), f"{address}/export")
    rows = read_sheet(reader, f"{address}/export")
    assert sorted(columns(rows, "Decision", "Budget year", "Code", "Share as adopted", "Previous share")) == sorted(
        expected
    )
    assert {row["Current share"] for row in rows} == {"0.00"}, "all is still under review"
    with on_day(60):
        reader = app.test_client().as_user(liaison, f"liaison:{tourism}")
        rows = read_sheet(reader, f"{address}/export")
        for year, shares in standing.items():
            in_force = sum(each.shares.get(tourism, 0) for each in list_planned(year, today_here())) // 100
            in_sheet = sum(Decimal(row["Current share"]) for row in rows if row["Budget year"] == str(year))
            assert in_force == in_sheet == sum(shares.values())
            assert figures_in(reader.get(address), f"total-{year}") == [f"{in_force}.00", "0.00"]


GRANTS = "Item|Amount / Income / Dues|550 / {}|410 / Total income|960 / Costs / Fairs|1070 / Total costs|1070"


def test_a_row_that_is_called_a_payers_grant_stays_so_when_it_gets_shares_later(house, client):
    sent_back(client, pasted(client, GRANTS.format("Grant from the Department of Tourism")))
    column = f"share-{house.tourism_id}"
    assert sent_back(client, client.get(DRAFT), own="660", **{column: "410"}).status_code == 303
    assert gap_of(client.get(DRAFT)) == 110
    assert figures(_first_words(find_draft(2027)))[:3] == ["1,070.00", "960.00", "110.00"]
    sent_back(client, client.get(DRAFT), own="600", **{column: "470"})
    assert figures_in(client.get(DRAFT), "sums")[-3:] == ["550.00", "60.00", "470.00"], "dues, excess and shares"


def test_shares_are_not_saved_until_the_row_of_their_grant_is_named(house, client):
    shares = {"own": "660", f"share-{house.tourism_id}": "270", f"share-{house.health.id}": "140"}
    asked = sent_back(client, pasted(client, GRANTS.format("Rent from the Department of Health")), **shares)
    assert (refusal(asked).count("Which income row"), find_draft(2027)) == (2, None)
    assert sent_back(client, asked, on_paper="1").status_code == 422
    sent_back(client, asked, **answer(asked, "tourism", "Rent"), **answer(asked, "health", "None"))
    saved, text = client.get(DRAFT), find_draft(2027).text
    assert gap_of(saved) == 110 - 140
    assert (sent_back(client, saved).status_code, find_draft(2027).text) == (303, text)
    with_new_row = MultiDict([*form_of(saved).form_values(), ("source", "Care fund"), ("income", "140")])
    assert "the grant from Department of Health?" in refusal(client.post(DRAFT, data=with_new_row))


def test_an_amendment_neither_loses_a_row_of_income_nor_adds_a_payer_unnoticed(house, client):
    # As it was stored before the draft asked about departments without a share.
    text = "Yes.\n\n- Source of income, Income: EUR 960.00"
    fairs = SubjectDraft("budget_line", "L1", "Fairs", 1070_00)
    prepare_vote(house.actor, save_draft(house.actor, 2027, None, text=text, mover="", subjects=[fairs]), house.rule)
    announce_vote(house.actor, get_forum(1).vote)
    with pytest.raises(InputError, match="cannot be read"):
        propose_amendment(house.actor, get_forum(1), clause_key="/p2", new_text="- Source of income: 9k", reason="More")
    words = "- Budget line L1, Fairs: own share EUR 660.00; tourism EUR 410.00"
    amendment = propose_amendment(house.actor, get_forum(1), clause_key="/p3", new_text=words, reason="Their grant")
    accept_amendment(house.actor, get_forum(1), amendment)
    db.session.commit()
    for said in (text_in(client.get("/votes/1"), "proposal"), _first_words(find_draft(2027))):
        assert "counted twice: Department of Tourism" in said


def test_a_prepared_vote_with_one_amount_of_income_keeps_its_words(house, client):
    lines = [line("L1", 660, {house.tourism_id: 410})]
    story.prepare(house, house.rule, title="Budget 2027", text=PLAIN, subjects=lines)
    text = get_motion(1).text
    db.session.commit()
    assert figures_in(client.get("/votes/1"), "proposal")[:4] == ["1,070.00", "960.00", "660.00", "300.00"]
    assert (sent_back(client, client.get(f"{DRAFT}?motion=1")).status_code, get_motion(1).text) == (303, text)


@pytest.mark.slow
@pytest.mark.parametrize("is_twice", [True, False])
def test_the_treasurer_is_told_of_an_adopted_budget_that_may_hold_a_grant_twice(app, house, client, is_twice):
    lines = [line("L1", 600, {house.tourism_id: 410}), line("L2", 60)]
    carry(house, save_draft(house.actor, 2027, None, text=PLAIN, mover="", subjects=lines))
    treasurer = app.test_client().as_user(factories.officer(Role.TREASURER).id, "office")
    db.session.commit()

    def told():
        return "counted twice in the" in treasurer.get("/").text, has(treasurer.get("/budgets/2027"), "grant-twice")

    assert told() == (True, True)
    if is_twice:
        page = treasurer.get(DRAFT)
        sent_back(treasurer, page, **answer(page, "tourism", "Expected income"))
        assert subjects_of(find_draft(2027).id) == lines[1:]
        carry(house, find_draft(2027))
    else:
        treasurer.post("/budgets/2027/income-check")
    assert told() == (False, False)
    assert gap_of(treasurer.get(DRAFT)) == (110 if is_twice else -300)


def test_a_revised_sheet_keeps_the_shares_of_the_lines_that_it_recognises(house, client):
    tourism = house.tourism_id
    adopt(house, "Budget 2027", *(line(code, 180, {tourism: 180}, "promotion") for code in ("A", "B", "C", "D")))
    db.session.commit()
    page = pasted(client, "Item|Revised budget / Line A|360 / Line B|300 / Line C|400 / Gala|7 / Total|1067")
    assert figures_in(page, "kept-shares") == ["510.00", "720.00"]
    sent_back(client, page, **lowering(page))
    assert [(each.code, each.own_minor, each.shares) for each in subjects_of(find_draft(2027).id)] == [
        ("B", 150_00, {tourism: 150_00}),
        ("C", 220_00, {tourism: 180_00}),
        ("L1", 7_00, {}),
        ("D", 0, {}),
    ]


def test_a_sheet_keeps_typed_shares_and_those_of_last_year(house, client):
    adopt(house, "Budget 2026", line("A", 180, {house.tourism_id: 180}))
    db.session.commit()
    column = f"share-{house.tourism_id}"
    page = pasted(client, "Item|Amount / Line A|360 / Total|360")
    assert figures_in(page, f"total-{column}") == ["180.00"]
    assert figures_in(sent_back(client, page, own="300", read="1", **{column: "60"}), f"total-{column}") == ["60.00"]


def test_the_certificate_of_a_change_gives_the_whole_budget_and_the_first_decision_leads_to_it(house, client):
    numbers = []
    for lines in ([line("L1", 600), line("L2", 400)], [line("L2", 350)]):
        numbers.append(carry(house, save_draft(house.actor, 2027, None, text=PLAIN, mover="", subjects=lines)).number)
    first, change = numbers
    assert [gap_of(client.get(f"/votes/{vote_id}/certificate")) for vote_id in (1, 2)] == [40, -10]
    for view in ("", "/dossier"):
        assert change in text_in(client.get(f"/decisions/{first}{view}"), "changed-by")
        assert not has(client.get(f"/decisions/{change}{view}"), "changed-by")
    assert not has(client.get(f"/decisions/{first}"), "acts"), "no empty card denies the change"


def test_the_email_about_a_change_quotes_its_lines_however_long_the_income(house, client):
    text = "Yes.\n\n" + "\n".join(f"- Source of income, Sponsor {number}: EUR 10.00" for number in range(30))
    carry(house, save_draft(house.actor, 2027, None, text=text, mover="", subjects=[line("L1", 600), line("L2", 400)]))
    change = save_draft(house.actor, 2027, None, text=text, mover="", subjects=[line("L2", 350)])
    [quote] = tell_changes(change)
    assert "Line L2" in quote.text
    assert "950.00" in quote.text


@pytest.mark.parametrize(("said", "own"), [("keep", 770_00), ("change", 1070_00)])
def test_a_share_beside_an_untouched_own_share_is_not_saved_without_a_question(house, client, said, own):
    page = pasted(client, GRANTS.format("Grant from the Department of Tourism"))
    asked = sent_back(client, page, **{f"share-{house.tourism_id}": "300"})
    assert figures_in(asked, "totals") == ["1,070.00", "1,370.00"]
    assert (sent_back(client, asked).status_code, find_draft(2027)) == (422, None)
    sent_back(client, asked, totals=said)
    [saved] = subjects_of(find_draft(2027).id)
    assert (saved.own_minor, saved.shares) == (own, {house.tourism_id: 300_00})
    page = client.get(DRAFT)
    assert not has(page, "totals")
    for words in (text_in(page, "sums"), _first_words(find_draft(2027))):
        assert "110.00 from the grant “Grant from the Department of Tourism” that has not yet been allocated" in words

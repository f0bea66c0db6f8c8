"""Next year's budget starts from this year's, and loses no share without a question."""

from dataclasses import replace

import lxml.html
import pytest

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.motions import find_draft, lines_of
from govern.budgets.rules.income import split_income
from govern.extensions import db
from govern.kernel.actor import Role
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Vote
from govern.voting.votes.routes.wording import motion_text
from tests.support import budgets, factories
from tests.support import votes as story
from tests.support.budgets import adopt, form_of, line, lowering, no_other_grants, sent_back
from tests.support.edits import seen
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import figures_in, has, refusal, text_in

pytestmark = pytest.mark.ci

house = budgets.house
DRAFT = "/budgets/2027/draft"
TEXT = """Yes.

- Source of income, Dues: EUR 700.00
- Source of income, State aid: EUR 300.00; includes the shares of tourism"""


@pytest.fixture
def client(app, house):
    house.payer = house.tourism.id
    lines = [line("L1", 100, {house.payer: 300}), line("L2", 600)]
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Budget 2026", text=TEXT, subjects=lines)
    story.cast_all(house, story.open_now(house, vote), story.YES)
    with story.after_closing(vote):
        declare(house.staff, vote)
    treasurer = factories.officer(Role.TREASURER).id
    db.session.commit()
    return app.test_client().as_user(treasurer, "office")


def pasted(client, sheet, **typed):
    return sent_back(client, client.get(DRAFT), cells=sheet.replace(" / ", "\n").replace("|", "\t"), **typed)


@pytest.mark.parametrize(
    "sheet",
    [
        "",
        "Item|Amount / Line L1|450 / Line L2|610 / Total|1060",
        "Code|Item|Amount / L2|Line L1|450 / L1|Line L2|610 / |Total|1060",
    ],
)
def test_income_and_shares_carry_over(house, client, sheet):
    page = pasted(client, sheet) if sheet else client.get(DRAFT)
    assert sent_back(client, page).status_code == 303
    draft = find_draft(2027)
    assert split_income(draft.text, "EUR").income == split_income(TEXT, "EUR").income
    assert {each.title: each.shares for each in lines_of(draft.id)} == {"Line L1": {house.payer: 300_00}, "Line L2": {}}
    beside = figures_in(client.get(DRAFT), "lines")
    assert beside.index("400.00") < beside.index("600.00"), "last year's amounts follow the titles"


@pytest.mark.parametrize(
    ("sheet", "share"),
    [
        ("Item|Amount / Fairs|400 / Line L2|600 / Total|1000", 0),
        ("Item|Amount / Line L2|600 / Total|600", 0),
        ("Item|Amount / Line L1|200 / Line L2|600 / Total|800", 150),
        ("Item|Own share / Line L1|400 / Line L2|600 / Total|1000", 0),
        ("Item|Amount|tourism / Line L1|400|0 / Line L2|600|300 / Total|1000|300", 0),
    ],
    ids=["renamed", "missing", "cut", "all its own", "moved"],
)
def test_a_sheet_lowers_a_share_only_after_a_question(client, sheet, share):
    page = pasted(client, sheet)
    assert figures_in(page, "lost-shares")[-2:] == [f"{share}.00", "300.00"]
    asked = sent_back(client, page)
    assert ("lower than before" in refusal(asked), find_draft(2027)) == (True, None)
    assert sent_back(client, asked, **lowering(asked)).status_code == 303
    assert not has(client.get(DRAFT), "lost-shares")


def test_voters_see_which_of_last_years_lines_are_gone(client):
    sent_back(client, pasted(client, "Item|Amount / Line L1|450 / Fairs|70 / Total|520"))
    draft = find_draft(2027)
    drawn = lxml.html.fromstring(motion_text(draft.text, draft.id))
    [dropped] = drawn.xpath("//*[@class='budget dropped']//li")
    assert dropped.findtext("bdi") == "Line L2"
    assert "600.00" in dropped.findtext("span")


def test_shares_on_top_are_asked_about_again_with_the_reason_when_the_income_changes(client):
    sheet = "Item|Amount / Income| / Sponsors|{} / Costs| / Line L1|400 / Line L2|600"
    page = pasted(client, sheet.format(100))
    assert sent_back(client, page, **no_other_grants(page)).status_code == 303
    assert "Answer this question again" in text_in(pasted(client, sheet.format(400)), "sums")
    assert sent_back(client, pasted(client, sheet.format(100))).status_code == 303


def test_a_tick_holds_only_for_the_shares_beside_it(house, client):
    column = f"share-{house.payer}"
    asked = sent_back(client, client.get(DRAFT), title="Line L1", own="150", **{column: "250"})
    assert "lower than before" in refusal(sent_back(client, asked, own="400", **{column: ""}, **lowering(asked)))
    assert sent_back(client, asked, **lowering(asked)).status_code == 303


def test_a_share_that_was_typed_and_not_saved_is_asked_about_too(house, client):
    typed = {"code": "", "title": "Gala: food; wine", "own": "5", f"share-{house.payer}": "77"}
    page = pasted(client, "Item|Amount / Line L1|400 / Party|82 / Total|482", **typed)
    asked = sent_back(client, sent_back(client, page, read="1"))
    assert (asked.status_code, figures_in(asked, "lost-shares")) == (422, ["0.00", "77.00"])


def test_a_share_that_follows_only_a_code_is_pointed_out(client):
    page = pasted(client, "Code|Item|Amount / L1|Salaries|450 / L2|Line L2|600 / |Total|1050")
    assert "Salaries" in text_in(page, "inherited")


def test_a_post_without_the_tick_does_not_lower_a_share(client):
    fields = {"text": "Yes.", "code": "L1", "title": "Line L1", "own": "9"}
    assert "Some funders' shares are lower" in refusal(client.post(DRAFT, data=fields | seen(client, DRAFT)))


@pytest.mark.parametrize("lines", [[], [line("L1", 900)]])
def test_the_treasurer_is_told_the_result_of_a_budget_and_no_other(house, lines):
    address = factories.officer(Role.TREASURER).email
    adopt(house, "Plans for 2027", *lines)
    work()
    box = Mailbox()
    assert len(box.take("results", to=address)) == len(lines)
    box.one("results", to=house.staff_user.email).says("Plans for 2027")


def draft_early(house, title):
    """Save a draft as it is where last year's budget was not adopted yet: with its codes, and without its shares."""
    save_draft(house.staff, 2027, None, text="Yes.", mover="", subjects=[replace(line("L2", 9), title=title)])
    db.session.commit()


def test_an_early_draft_neither_hides_last_years_shares_nor_pairs_lines_by_its_codes(house, client):
    draft_early(house, "Coffee")
    page = pasted(client, "Item|Amount / Coffee|9 / Line L1|400")
    assert "600.00" not in figures_in(page, "lines")
    sent_back(client, page)
    assert [each.shares for each in lines_of(find_draft(2027).id)] == [{}, {house.payer: 300_00}]


def test_a_draft_that_lacks_last_years_share_of_a_line_says_so(house, client):
    draft_early(house, "Line L1")
    assert "300.00" in figures_in(client.get(DRAFT), "remarks")


def test_last_years_rule_is_proposed(house, client):
    used = db.session.scalars(db.select(RuleProfile.code).join(Vote, Vote.profile_id == RuleProfile.id)).one()
    story.adopt(house, story.simple(), code="another")
    field = form_of(client.get(DRAFT)).inputs["profile"]
    assert (field.value_options[0], field.value) == ("", used)

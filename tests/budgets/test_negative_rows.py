"""A negative row lowers only the line that the treasurer names, and voters read it there."""

import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from govern.budgets.queries.motions import find_draft, lines_of
from govern.budgets.rules.income import split_income
from govern.budgets.rules.lowered import Deduction, Lowered, split_lowered, write_lowered
from govern.extensions import db
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.queries.wording import readable, tell_changes
from govern.voting.votes.routes.wording import motion_text
from tests.support import budgets
from tests.support import votes as story
from tests.support.budgets import form_of, no_other_grants, sent_back
from tests.support.pages import text_in

pytestmark = pytest.mark.ci

house = budgets.house
DRAFT = "/budgets/2027/draft"
SHEET = (
    "Item|Amount / Income / Dues|1200 / Less: to reserves|-400 / Total income|800 / "
    "Costs / Staff|560 / Fair|300 / Insurance|95 / Less: discount|-90 / Total costs|865"
)
PLACED = {"answer-lowers-row-4": "3", "answer-lowers-row-10": "8"}
RESERVES = Lowered("income", "Dues", Deduction("Less: to reserves", 400_00, 400_00))
DISCOUNT = Lowered("cost", "L2", Deduction("Less: discount", 90_00, 90_00))


@pytest.fixture
def client(app, house):
    db.session.commit()
    return app.test_client().as_user(house.staff_user.id, "staff")


def pasted(client, sheet=SHEET):
    return sent_back(client, client.get(DRAFT), cells=sheet.replace(" / ", "\n").replace("|", "\t"))


def saved(client, page):
    """The euros of each line, and the negative rows of the motion."""
    assert sent_back(client, page, **no_other_grants(page)).status_code == 303
    draft = find_draft(2027)
    return [line.own_minor // 100 for line in lines_of(draft.id)], split_lowered(draft.text, "EUR")[1]


def rows_for_voters():
    draft = find_draft(2027)
    drawn = lxml.html.fromstring(str(motion_text(draft.text, draft.id)))
    return {row.text_content().split()[0]: row.text_content() for row in drawn.iter("tr")}


def test_nothing_is_saved_until_every_negative_row_is_placed(client):
    page = sent_back(client, pasted(client), **{"answer-lowers-row-4": "3"})
    assert form_of(page).fields["answer-lowers-row-10"] is None
    assert form_of(page).inputs["answer-lowers-row-10"].value_options == ["9", "8", "7", "out"]
    for button in ("propose", "on_paper", "save"):
        assert sent_back(client, page, **{button: "1"}).status_code == 200
    assert find_draft(2027) is None


def test_voters_read_each_row_at_the_line_that_was_chosen(app, client):
    assert saved(client, sent_back(client, pasted(client), **PLACED)) == ([560, 210, 95], [RESERVES, DISCOUNT])
    assert split_income(find_draft(2027).text, "EUR").income.minor == 800_00
    with app.test_request_context():
        in_table = rows_for_voters()
        in_words = readable(find_draft(2027).text).split("\n")
    for line, name, amounts in (
        ("Fair", "Less: discount", {"90.00", "210.00"}),
        ("Dues", "Less: to reserves", {"400.00", "800.00"}),
    ):
        for rows in (in_table.values(), in_words):
            (row,) = (row for row in rows if name in row)
            assert line in row
            assert all(amount in row for amount in amounts)


def test_the_call_to_vote_on_a_change_quotes_the_row_at_its_line(app, house):
    budgets.adopt(house, "Budget 2027", budgets.line("L2", 300))
    text = write_lowered("It is amended.", [DISCOUNT], "EUR")
    profile = story.adopt(house, story.simple(), code="change")
    vote = story.prepare(house, profile, title="Change 2027", text=text, subjects=[budgets.line("L2", 210)])
    (quote,) = tell_changes(get_motion(vote.motion_id))
    (row,) = (row for row in quote.text.split("\n") if "Less: discount" in row)
    assert all(words in row for words in ("Line L2", "210.00", "-90.00"))


def test_a_row_that_is_left_out_lowers_nothing(client):
    page = sent_back(client, pasted(client), **PLACED | {"answer-lowers-row-10": "out"})
    assert form_of(page).fields["row-10"] == "out"
    page = sent_back(client, page, **{"answer-accept": form_of(page).inputs["answer-accept"].get("value")})
    assert saved(client, page) == ([560, 300, 95], [RESERVES])


def test_a_cost_that_is_left_out_keeps_the_income_beside_it(client):
    page = pasted(client, "Item|Income|Costs / Dues|50 / Fair|12|15 / Aid|8|-3 / Office||30")
    page = sent_back(
        client, page, **{"answer-lowers-row-4": form_of(page).inputs["answer-lowers-row-4"].value_options[-1]}
    )
    assert saved(client, page) == ([15, 30], [])
    assert split_income(find_draft(2027).text, "EUR").income.minor == 70_00


def test_a_row_that_no_line_can_bear_is_named_at_each_with_its_part(client):
    page = pasted(client, "Item|Amount / Staff|60 / Fair|30 / Less: savings|-70 / Total|20")
    assert saved(client, sent_back(client, page, **{"answer-lowers-row-4": "3+2"})) == (
        [20, 0],
        [
            Lowered("cost", "L1", Deduction("Less: savings", 40_00, 70_00)),
            Lowered("cost", "L2", Deduction("Less: savings", 30_00, 70_00)),
        ],
    )


def test_an_income_that_is_lowered_to_nothing_still_shows_its_row(app, client):
    page = pasted(client, "Item|Amount / Income / Dues|90 / Gifts|40 / Less: passed on|-40 / Costs / Staff|60")
    saved(client, sent_back(client, page, **{"answer-lowers-row-5": "4"}))
    with app.test_request_context():
        assert "Less: passed on" in motion_text(find_draft(2027).text, find_draft(2027).id)


def test_a_saved_row_follows_a_new_name_and_goes_with_a_new_amount(client):
    saved(client, sent_back(client, pasted(client), **PLACED))
    text = find_draft(2027).text
    saved(client, client.get(DRAFT))
    assert find_draft(2027).text == text

    form = form_of(client.get(DRAFT))
    form.get_element_by_id("source-1").value = "Fees"
    form.get_element_by_id("own-2").value = "300"
    sums = client.post(f"{DRAFT}/sums", data=MultiDict(form.form_values()))
    assert "Less: discount" in text_in(sums, "remarks")
    assert client.post(DRAFT, data=MultiDict(form.form_values())).status_code == 303
    assert split_lowered(find_draft(2027).text, "EUR")[1] == [RESERVES._replace(line="Fees")]


@pytest.mark.parametrize("name", ["Less: 5%; row 2", "Taken off: EUR 1.00", "割引"])
def test_a_row_is_read_back_from_the_motion_whatever_it_is_called(name):
    lowered = [Lowered("income", "Dues: members, 2027", Deduction(name, 5, 1_000_00)), DISCOUNT]
    assert split_lowered(write_lowered("Yes.", lowered, "EUR"), "EUR") == ("Yes.", lowered)

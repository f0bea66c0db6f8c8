"""A draft's page from release 1de8ad2 is still understood. Texts and field names are as that release made them."""

import pytest

from govern import texts
from govern.extensions import db
from govern.standards.models import Edition
from tests.support.commitments import staff_of
from tests.support.pages import refusal

LEAD = ">> Members steer clear of:"
TEXT = (
    f"# House\n\n## 1. Desk\n\n{{}}\n{LEAD}\n> - gifts\n\n{{}}\n{LEAD}\n> - tips\n\n{{}}\n{LEAD}\n> - gossip\n\n"
    "## 2. Tea\n\n{}\n> Hospitals should offer tea.\n\n## 3. Past\n\n{}We began in a shed."
)
OPEN = TEXT.format("ASK - ?", "ASK - ?", "ASK - ?", "ASK 2 SHOULD", "ASK - ?\n> ")
ANSWERS = {
    "shown": texts.hash_of(OPEN),
    "list-3-ae18bde08da3": "MUST NOT",
    "point-3-bc60e38fbbab": "",
    "point-4-29af22bf1003": "SHOULD NOT",
    "list-9-b8858165a690": "explanation",
}


def send(world, button, fields):
    staff = staff_of(world)
    address = staff.post("/standards/new", data={"text": "# House\n\nBe kind."}).location
    edition_id = int(address.rpartition("/")[2])
    db.session.get(Edition, edition_id).text = OPEN
    db.session.commit()
    response = staff.post(f"{address}/{button}", data=fields)
    return response, db.session.get(Edition, edition_id).text


@pytest.mark.parametrize(("button", "tea"), [("sources", "2 SHOULD"), ("kind", "ASK 2 SHOULD")])
def test_answers_are_saved_and_only_confirming_takes_the_suggestions(world, button, tea):
    _response, text = send(world, button, ANSWERS)
    assert text == TEXT.format("1.1 MUST NOT", "1.2 SHOULD NOT", "1.3 MUST NOT", tea, "")


@pytest.mark.parametrize("name", ["list-3-000000000000", "list-99-ae18bde08da3", "list-x", "point-3-0"])
def test_an_answer_to_no_list_is_refused_without_blaming_anybody(world, name):
    response, text = send(world, "sources", ANSWERS | {name: "MAY"})
    assert "Your page was out of date" in refusal(response)
    assert text == OPEN

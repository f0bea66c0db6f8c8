"""A liaison takes the year to the department's auditors."""

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.queries import years
from govern.reviews.queries.reviews import pauses_of
from govern.reviews.rules.clock import Answer, Ground
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import Barred
from tests.support.pages import leads_to
from tests.support.readback import pdf_text
from tests.support.reviews import (
    _world,
    answer_review,
    ask_question,
    budget,
    decide,
    on_day,
    reply_to_question,
    review,
    send_letters,
)
from tests.support.sheets import columns, read_sheet

pytestmark = pytest.mark.ci


@pytest.fixture
def year(app):
    """Tourism agrees to L2, objects to L3, asks about L4 and is late on L6. A second decision is annulled."""
    with on_day(0):
        world = _world()
    tourism = world["tourism"]
    with on_day(2):
        answer_review(tourism, review(world, "tourism", "L2"), answer=Answer.NO_OBJECTION, remark="=Well spent")
        objection = {"ground": Ground.PUBLIC_MONEY, "remedy": "Put it out to tender"}
        answer_review(tourism, review(world, "tourism", "L3"), answer=Answer.OBJECTED, **objection)
        ask_question(tourism, review(world, "tourism", "L4"), "Who bids?")
    with on_day(5):
        reply_to_question(world["staff"], pauses_of(review(world, "tourism", "L4").id)[0], "Three agencies.")
        decision, vote, profile = decide("2026-002")
        start_reviews(decision, vote, profile, budget(tourism.department_id, world["health"].department_id)[1:2])
        send_letters()
        world["second"] = vote.id
    with on_day(40):
        answer_review(tourism, review(world, "tourism", "L6"), answer=Answer.OBJECTED, **objection)
        db.session.get(Vote, vote.id).annulled_at = clock.now()
        yield (
            app.test_client().as_user(world["helena"]),
            f"/reviews/years/2026/departments/{tourism.department_id}",
            world,
        )


@pytest.mark.reads_back("export:reviews.year_file")
def test_the_sheet_has_each_decision_line_amount_answer_and_date(year):
    client, address, world = year
    assert leads_to(client.get("/reviews/"), "/reviews/years")
    listed = client.get("/reviews/years")
    assert leads_to(listed, f"{address}/export")
    assert not leads_to(listed, f"/reviews/years/2026/departments/{world['health'].department_id}/export")
    rows = read_sheet(client, f"{address}/export")
    headings = (
        "Decision",
        "Code",
        "Amount",
        "Last day",
        "Department's answer",
        "Date answered",
        "Current status of the decision",
    )
    assert columns(rows, *headings) == [
        ("2026-001", "L2", "18000.00", "2026-11-07", "No objection", "2026-10-25", ""),
        ("2026-001", "L3", "12000.00", "2026-11-07", "Objection raised", "2026-10-25", ""),
        ("2026-001", "L4", "5000.00", "2026-11-10", "No response by the deadline", "2026-11-10", ""),
        ("2026-001", "L6", "8000.00", "2026-11-07", "No response by the deadline", "2026-11-07", ""),
        (
            "2026-002",
            "L2",
            "18000.00",
            "2026-11-12",
            "No response by the deadline",
            "2026-11-12",
            "Annulled on Wed 2 Dec 2026",
        ),
    ]
    objection = rows[1]
    assert (objection["Decided"], objection["Answered by"]) == ("2026-10-23", "Helena Voss, Department of Tourism")
    assert objection["Legal grounds"] == "Eligibility for public funding"
    assert objection["How to resolve the objection"] == "Put it out to tender"
    assert "Three agencies." in rows[2]["Questions and late answers"]
    assert "so it does not block the decision" in rows[3]["Questions and late answers"]
    assert read_sheet(client, address.replace("2026", "2025") + "/export") == []


@pytest.mark.reads_back("pdf:reviews/year.html")
@pytest.mark.parametrize("engine_name", ["sqlite"])
def test_the_pdf_says_the_same(year):
    client, address, _world = year
    text = pdf_text(client.get(f"{address}/pdf").data)
    for said in (
        "Department of Tourism",
        "Decision 2026-001: Budget 2027 Decided on Fri 23 Oct 2026",
        "Last day: Sat 7 Nov 2026 18,000.00 No objection, Sun 25 Oct 2026",
        "12,000.00 Objection raised, Sun 25 Oct 2026",
        "Legal grounds: Eligibility for public funding “Put it out to tender” Written by Helena Voss",
        "5,000.00 No response by the deadline, Tue 10 Nov 2026",
        "Question from the department, dated Sun 25 Oct 2026 “Who bids?”",
        "Emailed to Helena Voss on Fri 23 Oct 2026.",
        "Decided on Wed 28 Oct 2026 · Annulled",
    ):
        assert said in text
    assert "14,000.00" not in text  # the share of the other department


@pytest.mark.slow
def test_what_the_reader_may_not_read_is_left_out_and_the_file_says_so(year, monkeypatch):
    client, address, world = year
    assert "This list is incomplete" not in client.get(address).text
    monkeypatch.setattr(years, "barred_in_all", lambda _by_role: Barred({}, frozenset({world["second"]})))
    assert {row["Decision"] for row in read_sheet(client, f"{address}/export")} == {"2026-001"}
    assert "2026-incomplete.csv" in client.get(f"{address}/export").headers["Content-Disposition"]
    paper = client.get(address).text
    assert "This list is incomplete" in paper
    assert "2026-002" not in paper

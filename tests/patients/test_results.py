"""A result says how complete it is, and a wrong one can be struck out."""

import json
import re

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.patients.models import PatientRound
from govern.patients.queries.results import list_results
from govern.patients.queries.rounds import get_round
from govern.patients.rules.figures import Figures
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.tasks.actions.goals import set_goal
from govern.tasks.queries.goals import list_measurements
from govern.tasks.rules import SECRETARIAT, Owner
from tests.support import pages
from tests.support.edits import guarded, save
from tests.support.mailbox import Mailbox
from tests.support.patients import ask, delegate, fill_in, later, office, read_public, read_sheet, release, send

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]

CLINICS = [Figures(200, {"Germany": 60, "Spain": 50})] * 5
HOSPITAL = Figures(500, {"Germany": 200, "Spain": 150})
STRIKE = {"text": "The 2024 total is too high.", "strikes": "y"}


def test_markets_read_at_least_wherever_they_are_shown(house):
    for year, first in ((2022, HOSPITAL), (2023, Figures(500)), (2024, HOSPITAL), (2025, Figures(0))):
        release(house, year, [first, *CLINICS])
    years = read_public(house).json["items"][::-1]
    germany = [(year["markets"][0]["number"], year["markets"][0]["at_least"]) for year in years]
    assert germany == [(500, False), (300, True), (500, False), (300, False)]
    assert [year["markets_comparable"] for year in years] == [None, False, False, True]
    assert [year["patients"]["comparable"] for year in years] == [None, True, True, True]
    table = pages.text_in(read_public(house, "?year=2023"), "markets")
    assert "Germany at least 300 at least 20" in table
    assert "not stated 950" in table
    assert read_sheet(house, 2023)["Germany"][1].startswith("The true figure may be higher, because")
    assert read_sheet(house, 2024)["Germany"] == (
        "500",
        "The figures by market cannot be compared with those for 2023.",
    )
    offered = str(list_measurements()["patients:2023:0"])
    assert offered == "Patients from Germany in 2023: at least 300 (not all members reported where their patients live)"


def test_what_is_stored_for_the_log_and_the_export_does_not_tell_who_gave_no_markets(house):
    release(house, 2024, [Figures(500), *CLINICS])
    release(house, 2025, [*CLINICS, Figures(500)])
    first, second = db.session.execute(select(PatientRound.result, PatientRound.covered))
    assert first == second


def test_an_older_result_that_does_not_say_how_complete_it_is_reads_at_least_too(house):
    release(house, 2025, [Figures(500), *CLINICS])
    stored = json.loads(get_round(2025).result)
    del stored["at_least"]
    get_round(2025).result = json.dumps(stored)
    assert list_results(today_here())[0].at_least


@pytest.mark.parametrize(("markets", "is_withheld"), [("Germany", True), ("", False)])
def test_a_breakdown_that_was_asked_for_is_said_to_be_withheld(house, markets, is_withheld):
    release(house, 2025, [Figures(100)] * 5, markets=markets)
    assert pages.has(read_public(house, ""), "markets-withheld") is is_withheld
    assert read_public(house, "/2025.json").json["markets_withheld"] is is_withheld
    assert ("Main markets" in read_sheet(house, 2025)) is is_withheld


@pytest.mark.slow
def test_a_struck_year_is_shown_nowhere_until_that_is_undone(house):
    release(house, 2023, CLINICS)
    release(house, 2024, [Figures(2345), *CLINICS])
    release(house, 2025, CLINICS)

    def list_sightings():
        answers = [read_public(house, address) for address in ("?year=2024", ".json", ".atom")]
        answers += [delegate(house, 0).get(address) for address in ("/patients/?year=2024", "/patients/sheet")]
        return {bool(re.search(r"\b3,?345\b", answer.text)) for answer in answers}

    released = read_public(house).json["items"]
    assert list_sightings() == {True}
    office(house).post("/patients/2024/note", data=STRIKE)
    assert list_sightings() == {False}
    after, struck, _before = read_public(house).json["items"]
    assert struck.keys() == released[1].keys()
    assert (struck["struck"], struck["markets"], struck["patients"]["comparable"]) == (True, [], None)
    assert (after["compared_with"], after["patients"]["comparable"]) == (2023, True)
    assert read_sheet(house, 2024) == {
        "Total number of patients": ("", f"The result for 2024 has been struck out. {STRIKE['text']}")
    }

    office(house).post("/patients/2024/restoration")
    assert read_public(house).json["items"] == released
    assert office(house).post("/patients/2024/note", data=STRIKE).status_code == 303


def test_a_struck_year_never_gets_a_second_sum(house):
    release(house, 2024, CLINICS)
    office(house).post("/patients/2024/note", data=STRIKE)
    assert "has been struck out" in pages.refusal(office(house).post("/patients/2024/note", data=STRIKE))
    assert "already been asked" in pages.refusal(ask(house, 2024))
    question = {"patient_categories": house.clinics, "markets": "Germany\nSpain", "closes_on": today_here()}
    for step in ("", "/edit", "/withdrawal"):
        assert "has been released" in pages.refusal(office(house).post(f"/patients/2024{step}", data=question))
    clinic = delegate(house, 0)
    late = guarded(clinic.post("/patients/2024/answer", data={"patients": 9}))
    assert "has been released" in pages.refusal(save(clinic, late))


def test_the_next_answer_is_not_measured_against_a_struck_slip(house):
    release(house, 2023, [Figures(497)])
    release(house, 2024, [Figures(4900)])
    office(house).post("/patients/2024/note", data=STRIKE)
    ask(house)
    assert "Check them and, if they are correct, send them again. If your answer for 2023" in pages.refusal(
        send(delegate(house, 0), Total=4900)
    )
    assert fill_in(delegate(house, 0), Total=510).status_code == 303


@pytest.mark.reads_back("mail:goal-figure")
def test_a_goal_no_longer_quotes_or_takes_a_struck_figure(house):
    release(house, 2024, CLINICS)
    owner = Owner(member_id=house.ids[6])
    goal_id = set_goal(SYSTEM, title="Grow", measure="Patients", due_on=today_here(), owner=owner, judge=SECRETARIAT).id
    db.session.commit()
    finding = {"result": "patients:2024", "finding-note": "Too few.", "correction": "y"}
    with later():
        judge = office(house)
        judge.post(f"/tasks/goals/{goal_id}/finding", data=finding)
        assert "1,000" in pages.text_in(judge.get("/tasks/goals"), "goals")
        judge.post("/patients/2024/note", data=STRIKE)
        for address, card in ((f"/tasks/{goal_id}", "goal"), ("/tasks/goals", "goals")):
            shown = pages.text_in(judge.get(address), card)
            assert "marked as wrong. Too few." in shown
            assert "1,000" not in shown
        assert "no longer available" in pages.refusal(judge.post(f"/tasks/goals/{goal_id}/finding", data=finding))
        [mail] = Mailbox().take("goal-figure")
        mail.says("has been marked as wrong")
        assert f"/tasks/{goal_id}" in mail.button


@pytest.mark.reads_back("mail:patients-struck", "mail:patients-restored")
def test_members_hear_that_a_year_is_struck_out_and_that_it_is_back(house):
    release(house, 2024, CLINICS)
    assert "tell the secretariat" in pages.text_in(delegate(house, 0).get("/patients/2024/answer"), "form-card")
    office(house).post("/patients/2024/note", data=STRIKE)
    Mailbox().one("patients-struck", to=house.emails[5]).says("The result for 2024 was wrong")
    office(house).post("/patients/2024/restoration")
    Mailbox().one("patients-restored", to=house.emails[5]).says("has now been reinstated")


@pytest.mark.parametrize(("strikes", "total"), [("y", None), ("", 1000)])
def test_a_note_names_no_member_and_is_withdrawn_without_changing_the_sums(house, strikes, total):
    db.session.get(Member, house.ids[0]).name = "Hospital do Tejo, S.A. (Lisboa)"
    db.session.commit()
    release(house, 2024, CLINICS)
    naming = office(house).post("/patients/2024/note", data={"text": "Hospital Tejo made a typing mistake"})
    assert "mentions Hospital do Tejo" in pages.refusal(naming)
    office(house).post("/patients/2024/note", data=STRIKE | {"strikes": strikes})
    feed = read_public(house, ".atom").text
    assert "<title>Patients from abroad · 2024</title>" in feed
    assert STRIKE["text"] in feed
    office(house).post("/patients/2024/note/withdrawal", data={"note": 1})
    assert not any(STRIKE["text"] in read_public(house, address).text for address in ("", ".atom"))
    [year] = read_public(house).json["items"]
    assert (year["notes"], year["patients"]["number"]) == ([], total)


def test_the_read_back_has_one_button_that_sends(house):
    ask(house)
    read_back = fill_in(delegate(house, 0), Total=510)
    assert pages.text_in(read_back, "form-card").lower().count("submit the figures") == 1

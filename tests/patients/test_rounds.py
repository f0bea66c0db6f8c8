"""A year's figures from the question to the public page, and who learns what on the way."""

import csv
import io
import re
from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest
from lxml import html
from sqlalchemy import select, text

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.patients.models import PatientAnswer, PatientRound
from govern.patients.queries.answers import check_answers
from govern.patients.queries.results import list_measurements, list_results
from govern.patients.queries.rounds import get_round
from govern.patients.rules.figures import Figures
from govern.people.accounts.actions.people import invite
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.status import move_member
from govern.people.members.models import Category, Member, Succession
from govern.people.members.rules.status import MemberStatus
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import today_here
from govern.tasks.actions.goals import set_goal
from govern.tasks.rules import SECRETARIAT, Owner
from tests.support import factories, pages
from tests.support.edits import opened, save, seen
from tests.support.mailbox import Mailbox
from tests.support.patients import ask, delegate, later, office, play_year, release, send

pytestmark = pytest.mark.usefixtures("at_d")


def test_a_member_that_leaves_after_the_last_day_was_still_asked(house):
    ask(house)
    for place in range(5):
        send(delegate(house, place), Total=200)
    with later():
        silent = db.session.get(Member, house.ids[5])
        move_member(SYSTEM, silent, MemberStatus.EXCLUDED, on=today_here(), reason="Decided", document="2026-004")
        db.session.commit()
        office(house).post("/patients/2025")
        assert "5 of 6 members" in office(house).get("/patients/").text


@pytest.mark.slow
@pytest.mark.reads_back("mail:patients-asked", "mail:patients-result")
def test_members_are_asked_and_everybody_reads_the_sums(house):
    assert not pages.leads_to(office(house).get("/"), "/patients/")
    ask(house)
    asked = Mailbox().take("patients-asked")
    assert sorted(mail.to for mail in asked) == sorted(house.emails[:6])
    asked[0].says("the 2025 figures", "by Fri 20 Nov 2026", "Count each person once")
    assert pages.leads_to(delegate(house, 0).get("/"), "/patients/2025/answer")
    assert not pages.leads_to(delegate(house, 6).get("/"), "/patients/2025/answer")

    for place in range(5):
        send(delegate(house, place), Total=200, Germany=80, Spain=40 if place == 0 else 0)
    send(delegate(house, 5), Total=0)
    assert not pages.leads_to(delegate(house, 0).get("/"), "/patients/2025/answer")
    assert "Sat 21 Nov 2026 at the earliest" in pages.refusal(office(house).post("/patients/2025"))

    left_open = opened(delegate(house, 0), "/patients/2025/answer")
    with later():
        assert "Ask the secretariat for more time" in pages.refusal(save(delegate(house, 0), left_open, patients="201"))
        assert pages.leads_to(office(house).get("/"), "/patients/2025")
        office(house).post("/patients/2025")
        assert "so it cannot be changed" in pages.refusal(office(house).post("/patients/2025"))
        result = delegate(house, 0).get("/patients/")
        Mailbox().one("patients-result", to=house.emails[0]).says("The result for 2025 is ready")
    assert "1,000" in pages.text_in(result, "result")
    assert "6 of 6 members answered" in pages.text_in(result, "result")
    assert "Germany 400 40" in pages.text_in(result, "markets")
    assert "Other, or not stated 600 60" in pages.text_in(result, "markets")
    assert re.findall(r"\d+", pages.text_in(result, "own-patients"))[:2] == ["200", "20"]
    assert not pages.has(delegate(house, 6).get("/patients/"), "own-patients")


def test_the_secretariat_is_warned_where_too_few_could_answer(house):
    assert "could never be shown" in pages.refusal(ask(house, night_categories=house.hotels))
    assert "a year that has ended" in pages.refusal(ask(house, 2026))
    assert ask(house, night_categories=house.hotels, anyway="y").status_code == 303
    assert "already been asked" in pages.refusal(ask(house))
    assert send(delegate(house, 6), Nights="1,200").status_code == 303
    with later():
        office(house).post("/patients/2025")
        assert pages.text_in(office(house).get("/patients/"), "result").count("Not shown") == 2


@pytest.mark.slow
def test_an_answer_is_checked_corrected_and_taken_back(house):
    play_year(house, 2024)
    ask(house)
    clinic = delegate(house, 0)
    assert "In 2024: 100" in clinic.get("/patients/2025/answer").text
    assert "even if it is 0" in pages.refusal(send(clinic))
    assert "a number for Spain too" in pages.refusal(send(clinic, Total=120, Germany=60))
    assert "total number of patients is only 120" in pages.refusal(send(clinic, Total=120, Germany=60, Spain=61))

    doubted = send(clinic, Total=1200, Germany=60, Spain=0)
    assert "lower than in 2024: Total number of patients." in pages.refusal(doubted)
    (confirmed,) = html.fromstring(doubted.text).xpath("//input[@name='confirmed']/@value")
    assert send(clinic, Total=12000, Germany=60, Spain=0, confirmed=confirmed).status_code == 422
    assert send(clinic, Total=1200, Germany=60, Spain=0, confirmed=confirmed).status_code == 303

    change = {"patient_categories": house.clinics, "markets": "Germany", "closes_on": today_here()}
    change |= seen(office(house), "/patients/2025/edit")
    assert "cannot be changed" in pages.refusal(office(house).post("/patients/2025/edit", data=change))
    assert "1 of 6" in pages.text_in(office(house).get("/patients/2025"), "asked")
    clinic.post("/patients/2025/answer/withdrawal")
    assert "0 of 6" in pages.text_in(office(house).get("/patients/2025"), "asked")

    send(clinic, Total=120)
    assert office(house).post("/patients/2025/withdrawal").status_code == 303
    assert office(house).post("/patients/2024/withdrawal").status_code == 422
    assert db.session.scalars(select(PatientRound.year)).all() == [2024]


def test_a_first_answer_is_read_back_until_it_is_sent_unchanged(house):
    ask(house)
    clinic = delegate(house, 0)

    def press(page, **typed):
        (form,) = html.fromstring(page.text).xpath("//*[@id='form-card']//form")
        return clinic.post(form.action, data=dict(form.form_values()) | typed)

    slip = press(clinic.get("/patients/2025/answer"), patients="4900")
    assert "4,900" in pages.text_in(slip, "read-back")
    corrected = press(slip, patients="490")
    assert "490" in pages.text_in(corrected, "read-back")
    assert db.session.scalar(select(PatientAnswer)) is None
    assert press(corrected).status_code == 303
    assert Figures.from_text(db.session.scalar(select(PatientAnswer.figures))) == Figures(490)


def test_pasted_cells_fill_the_form_and_send_nothing(house):
    ask(house)
    filled = send(delegate(house, 0), pasted="Alemanha\t60\nItaly\t7\nGrand Total\t1,200")
    values = html.fromstring(filled.text).xpath("//input[@inputmode='numeric']")
    assert [field.get("value") for field in values] == ["1200", "60", ""]
    assert "for: Spain." in pages.text_in(filled, "pasted-note")
    assert "no field for: Italy." in pages.text_in(filled, "pasted-note")
    assert "0 of 6" in pages.text_in(office(house).get("/patients/2025"), "asked")


@pytest.mark.slow
def test_a_secretary_who_acts_for_a_member_neither_reads_nor_gives_its_figures(house):
    secretary = factories.staff("Samir Okoye")
    factories.appointment(secretary, Capacity.MEMBER, Role.ALTERNATE, member_id=house.ids[0], rank=1)
    secretary_id, address = secretary.id, secretary.email
    db.session.commit()
    play_year(house, 2024)
    ask(house)
    assert address not in [mail.to for mail in Mailbox().take("patients-asked")]
    in_other_hat = house.app.test_client().as_user(secretary_id, f"member:{house.ids[0]}")
    assert not pages.has(in_other_hat.get("/patients/"), "own-patients")
    assert not pages.leads_to(in_other_hat.get("/"), "/patients/2025/answer")
    for year in (2024, 2025):
        assert "a colleague must submit" in in_other_hat.get(f"/patients/{year}/answer").text
    in_other_hat.post("/patients/2025/answer", data={"patients": 5})
    assert "0 of 6" in pages.text_in(office(house).get("/patients/2025"), "asked")


@pytest.mark.parametrize(("merged_on", "is_named"), [(date(2024, 12, 31), False), (date(2025, 1, 2), True)])
def test_a_successor_is_asked_to_include_a_member_that_merged_into_it_during_the_year(house, merged_on, is_named):
    absorbed = factories.member(db.session.get(Category, house.clinics), name="Harbour Clinic")
    successor = db.session.get(Member, house.ids[0])
    merge_member(SYSTEM, absorbed, successor, on=merged_on, reason="One owner", document="Deed 7")
    ask(house, 2025)
    page = delegate(house, 0).get("/patients/2025/answer")
    assert page.status_code == 200
    assert ("Harbour Clinic" in pages.notices(page, "info")) is is_named


@pytest.mark.slow
def test_years_with_other_members_are_not_comparable_but_a_merger_changes_nothing(house):
    play_year(house, 2023, range(5))
    play_year(house, 2024)
    merger = {"on": today_here(), "document": "Contract", "reason": "merger"}
    db.session.add(Succession(from_id=house.ids[5], to_id=house.ids[4], **merger))
    db.session.commit()
    play_year(house, 2025, range(5))
    chart = pages.text_in(office(house).get("/patients/"), "chart")
    assert re.findall(r"(\d{4}) cannot be compared [a-z ]+ (\d{4})", chart) == [("2024", "2023")]
    assert [result.patients.comparable for result in list_results(today_here())] == [None, False, True]


@pytest.mark.slow
@pytest.mark.reads_back("export:patients.sheet")
def test_a_result_goes_to_the_ministry_and_the_public_with_its_note(house):
    play_year(house, 2025)
    assert "Do not include any numbers" in pages.refusal(
        office(house).post("/patients/2025/note", data={"text": "It was 600."})
    )
    office(house).post("/patients/2025/note", data={"text": "One member counted visits."})
    liaison = factories.liaison(factories.department())
    ministry = house.app.test_client().as_user(liaison, "liaison:1")
    rows = list(csv.reader(io.StringIO(ministry.get("/patients/sheet").data.decode("utf-8-sig"))))
    assert rows[1:] == [
        ["2025", "Total number of patients", "615", "6", "6", "One member counted visits."],
        ["2025", "Germany", "300", "", "", "One member counted visits."],
        ["2025", "Other, or not stated", "315", "", "", "One member counted visits."],
    ]

    visitor = house.app.test_client()
    set_public(SYSTEM, Published.FACE, public=True)
    db.session.commit()
    addresses = ("/public/patients", "/public/patients.json", "/public/patients.atom", "/public/patients/2025.json")
    assert {visitor.get(address).status_code for address in addresses} == {404}
    assert not pages.leads_to(visitor.get("/public/"), "/public/patients")
    office(house).post("/publishing/patients", data={"public": "yes"})
    assert {visitor.get(address).status_code for address in addresses} == {200}
    assert "One member counted visits." in pages.text_in(visitor.get("/public/patients"), "result")
    (year,) = visitor.get("/public/patients.json").json["items"]
    assert year["patients"] == {"number": 615, "asked": 6, "answered": 6, "comparable": None}
    assert (year["markets"], year["other"]) == ([{"name": "Germany", "number": 300, "at_least": False}], 315)


def test_a_goal_takes_a_result_as_its_measurement(house):
    play_year(house, 2025)
    owner = Owner(member_id=house.ids[6])
    goal = set_goal(SYSTEM, title="Grow", measure="600 patients", due_on=today_here(), owner=owner, judge=SECRETARIAT)
    address = f"/tasks/{goal.id}"
    goal_id = goal.id
    db.session.commit()
    with later():
        judge = office(house)
        assert 'value="patients:2025"' in judge.get(address).text
        judge.post(f"/tasks/goals/{goal_id}/finding", data={"met": "y", "result": "patients:2025"})
        found = pages.text_in(judge.get(address), "goal")
    assert "Patients from abroad in 2025: 615 (6 of 6 members answered)" in found


def test_the_log_certifies_the_result_and_notices_an_altered_answer(house):
    play_year(house, 2025)
    entry = db.session.scalars(select(AuditEntry).filter_by(action="patient_round.shown")).one()
    assert b"615" in entry.payload
    assert not check_answers().faults
    db.session.execute(text("UPDATE patient_answer SET figures = replace(figures, '103', '130')"))
    assert check_answers().faults == [f"The patient figures of member {house.ids[3]} for 2025 were altered."]


def test_a_delegate_who_has_not_accepted_yet_is_asked_and_can_answer_until_the_last_day(house):
    member = factories.member(db.session.get(Category, house.clinics))
    given = {"target": member.id, "target_name": "", "day": today_here(), "document": "Letter"}
    staff = Actor(house.secretary, "Petra Lund", Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
    invite(staff, email="nia@clinic.example", name="Nia Brook", role=Role.DELEGATE, **given)
    ask(house, closes_on=today_here() + timedelta(days=30))
    mail = Mailbox().one("patients-asked", to="nia@clinic.example")
    with later(30):
        nia = house.app.test_client()
        assert nia.post(urlsplit(mail.button).path).location == "/patients/2025/answer"
        assert send(nia, Total=12).location == "/patients/2025/answer"


def test_the_secretariat_hears_which_members_nobody_can_answer_for(house):
    factories.member(db.session.get(Category, house.clinics), name="Empty Clinic")
    question = {"year": 2025, "patient_categories": house.clinics, "closes_on": today_here()}
    opened = office(house).post("/patients/new", data=question, follow_redirects=True)
    assert "No email was sent to Empty Clinic." in pages.flashed(opened, "warn")


def test_shares_are_rounded_to_the_nearest_tenth(house):
    play_year(house, 2025)
    assert "Germany 300 48.8%" in pages.text_in(office(house).get("/patients/"), "markets")


def test_after_an_answer_categories_can_be_added_but_not_removed(house):
    ask(house)
    send(delegate(house, 0), Total=100)
    staff, address = office(house), "/patients/2025/edit"
    both = {str(house.clinics), str(house.hotels)}
    assert save(staff, opened(staff, address), patient_categories=both).status_code == 303
    refused = save(staff, opened(staff, address), patient_categories=[str(house.clinics)])
    assert "add categories but not remove" in pages.refusal(refused)
    assert get_round(2025).question.patient_categories == {house.clinics, house.hotels}


def test_the_judge_of_a_goal_is_offered_the_nights(house):
    release(house, 2025, [Figures(100, nights=300)] * 6, night_categories=house.clinics)
    assert pages.figures(dict(list_measurements(today_here()))["nights:2025"]) == ["2025", "1,800"]

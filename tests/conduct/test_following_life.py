"""A case follows mergers, seats and its clauses, and nobody is ruled against unheard."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.conduct.handlers import follow_cases
from govern.conduct.models import Case
from govern.conduct.queries.figures import count_by_clause
from govern.conduct.queries.people import list_bench
from govern.conduct.queries.position import proposed_rung
from govern.conduct.queries.reports import list_reports
from govern.conduct.queries.verification import check_cases
from govern.conduct.rules.terms import Side
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.queries.people import get_user
from govern.people.members.models import Restriction
from tests.support.cases import APPEAL, on, upload
from tests.support.pages import leads_to, refusal, text_in

pytestmark = pytest.mark.slow
FIRST, SECOND = "Adverts, M-01 (1)", "Adverts, M-02 (1)"


def stand_in(case, name):
    return case.do("office", "stand_in", name="x", email=get_user(case.cluster.people[name]).email)


def test_a_successor_is_heard_and_bears_the_measure_and_its_people_do_not_judge_it(cluster):
    case = cluster.complain().hear().do("hotelier", "draft", rung=0, reasons="No.")
    assert leads_to(cluster.client("office").get(f"/members/{cluster.members['clinic']}/leaving"), "/cases/1")
    cluster.merge("clinic", "hotel")
    assert [case.page(who).status_code for who in ("hotel", "hotelier", "clinic")] == [200, 404, 404]
    assert (case.waits_on_home("hotel"), case.waits_on_home("office"), len(cluster.mails("hotel")) > 0) == (
        True,
        True,
        True,
    )
    assert case.row.draft is None, "the successor's person wrote it"
    assert stand_in(case, "board").refuses("judge", "draft", rung=0, reasons="No.")
    case.do("hotel", "answer", text="We have only just bought it.")
    case.rule(4, ("judge", "advocate", "board"), months=6)
    case.do("hotel", "accept").do("patient", "accept")
    assert db.session.scalars(select(Restriction.member_id)).all() == [cluster.members["hotel"]]
    assert (db.session.query(Case).count(), check_cases().faults) == (1, [])


def test_an_agreed_merger_is_a_conflict_before_its_day_and_the_successor_can_appeal(cluster):
    heard = cluster.complain().hear()
    ruled = cluster.complain().hear().rule(3).do("clinic", "accept")
    cluster.merge("clinic", "hotel", date(2026, 12, 3))
    assert [heard.page(who).status_code for who in ("hotel", "hotelier", "clinic")] == [404, 404, 200]
    with on(2026, 12, 3):
        assert (ruled.do("patient", "accept").row.state, ruled.row.appeal_by) == ("ruled", date(2026, 12, 17))
        ruled.do("hotel", "appeal", text="Too hard.")


@pytest.mark.parametrize("name", ["hotelier", "judge"])
def test_the_end_of_a_seat_takes_its_holder_off_at_once_and_makes_nobody_independent(cluster, name):
    case = cluster.complain().hear()
    end_appointment(SYSTEM, cluster.seat_of(name))
    assert (case.page(name).status_code, case.waits_on_home("office")) == (404, True)
    assert stand_in(case, name).page(name).status_code == 200
    assert [person.independent for _, person in list_bench(case.row, Side.PANEL)] == [True, True, False]


def test_a_term_that_runs_out_needs_no_job_to_end_the_access(cluster):
    case = cluster.complain().hear()
    cluster.seat_of("judge").valid_to = clock.now().date()
    assert case.page("judge").status_code == 200
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert (case.page("judge").status_code, case.refuses("advocate", "draft", rung=0, reasons="No.")) == (404, True)


def test_a_party_of_one_case_never_sits_on_a_linked_one(cluster):
    case = cluster.complain().hear()
    between, other = cluster.complain(about="third"), cluster.complain(about="hotel")
    case.do("office", "link", other_id=between.id)
    other.do("office", "link", other_id=between.id)
    assert (case.page("hotelier").status_code, case.waits_on_home("office")) == (404, True)
    assert case.refuses("office", "seat", people=[cluster.people["hotelier"]])
    assert [other.row.number in case.page(who).text for who in ("office", "clinic", "judge")] == [True, False, False]
    other.do("office", "link", other_id="0")
    assert (case.seat(["hotelier"]).row.waits_for, check_cases().faults) == ("panel", [])


def test_a_cleared_member_has_its_days_to_answer_an_appeal(cluster):
    case = cluster.complain("rival", tried="y").hear().rule(0).do("rival", "appeal", text="Look again.").seat(APPEAL)
    assert (case.waits_on_home("clinic"), case.row.due_on) == (True, date(2026, 12, 11))
    with on(2026, 12, 11):
        assert "still has time to respond" in refusal(case.send("professor", "draft", rung=0, reasons="No."))
        assert case.refuses("office", "go_on")
    with on(2026, 12, 12):
        assert "reply" in case.do("office", "go_on").offered("clinic")
        assert case.rule(3, APPEAL).row.rulings[-1].silent == "member"


def test_an_appeal_from_before_the_upgrade_is_heard_too(cluster):
    case = cluster.complain("rival", tried="y").hear().rule(0).do("rival", "appeal", text="Look again.").seat(APPEAL)
    case.row.awaited = None
    assert case.refuses("professor", "draft", rung=0, reasons="No.")
    with on(2026, 11, 21):
        assert case.row.waits_for == "member"


def test_clauses_change_with_new_days_and_each_has_its_finding(cluster):
    both = [f"{cluster.edition}/M-01", f"{cluster.edition}/M-02"]
    case = cluster.complain().hear().do("judge", "draft", rung=0, reasons="No.")
    case.do("judge", "clauses", clause=both, text="It has pictures too.")
    assert (case.row.draft, case.row.waits_for, case.row.due_on) == (None, "member", date(2026, 12, 11))
    case.do("clinic", "answer", text="We had consent.")
    assert case.refuses("judge", "draft", rung=3, reasons="So.", departure="Grave.")
    assert case.refuses("judge", "draft", rung=0, reasons="So.", broken=[FIRST])
    case.rule(3, broken=[SECOND])
    assert (
        text_in(case.page("clinic"), f"findings-{case.row.rulings[0].id}")
        == "Adverts, M-01: No breach Adverts, M-02: Breach"
    )
    assert case.refuses("office", "clauses", clause=both[:1], text="Too late.")
    case.accept().publish()
    assert [report.clause for report in list_reports(date(2026, 12, 1))] == ["Adverts, M-02"]
    counted = count_by_clause(date(2026, 1, 1), date(2026, 12, 31))
    assert counted == {"Adverts, M-01": {"no_breach": 1}, "Adverts, M-02": {"breach": 1}}
    assert [proposed_rung(cluster.complain().admit(code).row) for code in ("M-01", "M-02")] == [2, 4]
    case.row.further_clauses[0].words = "Forged."
    assert len(check_cases().faults) == 1


def test_the_secretariat_takes_over_a_withdrawn_case(cluster):
    case = cluster.complain().admit().do("patient", "withdraw").do("office", "take_over", text="Others are in danger.")
    assert (case.refuses("patient", "withdraw"), case.row.waits_for) == (True, "member")


def test_an_outsider_cannot_tell_a_case_from_none(cluster):
    cluster.complain(files=upload())
    rival = cluster.client("rival")
    answers = [
        rival.get("/cases/1"),
        rival.post("/cases/1?do=write"),
        rival.get("/cases/1/files/1"),
        rival.get("/cases/9"),
    ]
    assert {answer.status_code for answer in answers} == {404}


def test_a_draft_outlives_a_colleague_of_its_writer_but_not_the_writer(cluster):
    case = cluster.complain().hear().do("judge", "draft", rung=0, reasons="No.")
    assert case.do("office", "replace", user_id=cluster.people["hotelier"], text="Ill.").row.draft is not None
    assert case.do("office", "replace", user_id=cluster.people["judge"], text="Biased.").row.draft is None


def test_a_successor_competes_where_the_absorbed_member_did(cluster):
    case = cluster.complain().hear()
    cluster.merge("rival", "hotel")
    assert case.page("hotelier").status_code == 404


def test_a_patient_can_complain_about_a_member_that_has_since_merged(cluster):
    cluster.merge("clinic", "hotel")
    case = cluster.complain()
    mails_before = len(cluster.mails("hotel"))
    follow_cases()
    assert (case.page("hotel").status_code, len(cluster.mails("hotel"))) == (404, mails_before), "not admitted yet"
    case.admit().do("hotel", "answer", text="That was before our time.")
    assert (case.row.member_id, case.row.party.id) == (cluster.members["clinic"], cluster.members["hotel"])
    assert check_cases().faults == []


def test_the_secretariat_is_not_late_on_the_first_day_that_it_may_publish(cluster):
    case = cluster.complain().hear().rule(3).accept().do("office", "report", report="An advert promised a cure.")
    day = case.row.preview_by + timedelta(days=1)
    with on(day.year, day.month, day.day):
        follow_cases()
        assert (case.row.waits_for, case.row.due_on > day) == ("office", True)
        assert check_cases().faults == []

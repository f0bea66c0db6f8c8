"""What the public reads of a case never misleads."""

from datetime import date

import feedparser
import pytest

from govern.conduct.queries.reports import list_broken_standards
from govern.conduct.queries.verification import check_cases
from govern.people.members.queries.register import get_member
from tests.support import factories as make
from tests.support.cases import APPEAL, on, undertaking
from tests.support.pages import leads_to, notices

pytestmark = pytest.mark.slow
REPORT = "/public/reports/C-2026-001"


def test_a_final_reprimand_takes_the_standard_off_at_once_and_for_two_years(cluster):
    cluster.complain().hear().rule(1).accept()
    case = cluster.complain().hear().rule(3)
    assert list_broken_standards(date(2026, 11, 20)) == set()
    case.accept().do("office", "keep_back", text="It would show the patient.").confirm("judge", "approve")
    assert list_broken_standards(date(2028, 11, 19)) == {(cluster.members["clinic"], cluster.standard)}
    assert list_broken_standards(date(2028, 11, 20)) == set()


def test_the_secretariat_cannot_hold_back_a_reprimand_by_a_step_or_by_waiting(cluster, visitor):
    cluster.add_colleague()
    case = cluster.complain().hear().rule(3).accept().do("office", "report", report="Unfinished.")
    case.do("office", "keep_back", text="x")
    assert all(case.refuses(who, "approve", seen=case.row.request.id) for who in ("office", "colleague"))
    assert case.waits_on_home("judge")
    with on(2027, 1, 5):
        assert visitor.get(REPORT).status_code == 404
    with on(2027, 1, 6):
        told = visitor.get(f"{REPORT}.json").json
        assert (told["member"], told["measure"], told["text"]) == ("Clinic House", "reprimand", "")
        assert leads_to(visitor.get(f"/public/members/{case.row.member.code}"), REPORT)
        case.confirm("judge", "approve")
        assert visitor.get(REPORT).status_code == 404


def test_a_report_says_that_it_is_under_appeal_and_is_corrected_where_it_stood(cluster, visitor):
    def in_feed():
        [entry] = feedparser.parse(visitor.get("/public/reports.atom").data).entries
        assert entry.id.endswith(REPORT)
        return entry.updated[:10], entry.summary

    case = cluster.complain().hear().rule(3).accept().publish()
    with on(2026, 12, 10):
        case.enter("member:appeal", text="The post was late.", files=[]).seat(APPEAL)
        assert in_feed() == ("2026-12-10", "Breach: public reprimand · Clinic House · Under appeal")
        assert notices(visitor.get(REPORT), "warn")
    with on(2026, 12, 15):
        case.do("patient", "reply", text="It was right.").pass_on().waive().rule(0, APPEAL)
        day, summary = in_feed()
        assert (day, summary.startswith("No breach · Clinic House · Corrected")) == ("2026-12-15", True)
        assert (visitor.get(f"{REPORT}.json").json["text"], list_broken_standards(date(2026, 12, 15))) == ("", set())
        case.publish("The advert was not the member's.")
    with on(2028, 1, 10):
        told = visitor.get(f"{REPORT}.json").json
        assert (told["member"], told["corrected"], told["under_appeal"]) == ("Clinic House", "2026-12-15", False)
        assert (bool(notices(visitor.get(REPORT), "info")), check_cases().faults) == (True, [])


def test_a_report_names_no_outsider(cluster):
    make.staff("Dr. Pavel Horak")
    case = cluster.complain(name="Greta Wendelin").hear().rule(1).accept()
    for named in ("It ran with Third House.", "Signed by Pavel Horak."):
        assert case.refuses("office", "report", report=named, checked="y")
    for doubtful in ("Horak signed.", "Dr. Unheard signed.", "Greta saw it.", "Third parties saw it."):
        assert case.refuses("office", "report", report=doubtful)
    case.do("office", "report", report="Third parties saw it.", checked="y")


def test_the_fullest_page_of_a_case_keeps_within_its_statements(cluster):
    cluster.complain().hear().rule(1).accept()
    case = cluster.complain(name="Greta Wendelin").hear().do("office", "link", other_id=1)
    case.rule(3, **undertaking()).accept().do("office", "back", text="Not done.").do("clinic", "answer", text="Soon.")
    case.rule(3).accept().publish()
    case.enter("complainant:appeal", text="Late.").seat(APPEAL[:2])
    cluster.merge("clinic", "rival")
    case.do("office", "keep_back", text="It is appealed.")
    assert {case.page("office", step).status_code for step in case.offered("office")} == {200}


def test_the_page_of_a_successor_says_whose_reprimand_it_shows(cluster, visitor):
    cluster.complain().hear().rule(3).accept().publish()
    cluster.merge("clinic", "hotel")
    hotel = get_member(cluster.members["hotel"])
    name, address = hotel.name, f"/public/members/{hotel.code}"
    assert visitor.get(f"{REPORT}.json").json["merged_into"] == name
    assert f"Clinic House has since merged into {name}." in visitor.get(REPORT).text
    assert f"Clinic House · since merged into {name}" in visitor.get(address).text

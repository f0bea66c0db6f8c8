"""A later ruling adds to the earlier one, and an anonymous report never leads to a named one."""

from datetime import date

import feedparser
import lxml.html
import pytest
from sqlalchemy import select

from govern.conduct.models import Case
from govern.conduct.queries.position import position_of
from govern.conduct.queries.reports import list_broken_standards
from govern.conduct.queries.verification import check_cases
from govern.conduct.rules.terms import Side
from govern.extensions import db
from govern.people.members.models import Restriction
from tests.support import pages
from tests.support.cases import APPEAL, on, undertaking

pytestmark = pytest.mark.slow

FIRST, SECOND = "C-2026-001", "C-2026-002"
ADVERT, AGAIN = "An advert promised a cure.", "It was still there in December."


def public(visitor):
    """Name and rulings by number."""
    found = {}
    for item in visitor.get("/public/reports.json").json["items"]:
        found[item["id"]] = [item["member"], *((each["measure"], each["text"]) for each in item["rulings"])]
    return found


def published(cluster, rung):
    return cluster.complain().hear().rule(rung, **undertaking()).accept().publish()


def break_undertaking(case, rung, **given):
    return case.do("office", "back", text="Not done.").do("clinic", "answer", text="Soon.").rule(rung, **given).accept()


def appeal_late(case):
    case.enter("complainant:appeal", text="Late.", files=[]).pass_on()
    return case.do("clinic", "reply", text="No.").seat(APPEAL)


def as_offered(case):
    """What the appeal panel's form sends if nobody touches it."""
    [form] = lxml.html.fromstring(case.page("professor", "draft").text).xpath("//form[contains(@action, 'do=draft')]")
    return dict(form.form_values()) | {"broken": [value for name, value in form.form_values() if name == "broken"]}


def test_an_appeal_changes_only_the_findings_that_it_overturns(cluster, visitor):
    both = ["Adverts, M-01 (1)", "Adverts, M-02 (1)"]
    case = cluster.complain().do("office", "admit", clause=[f"{cluster.edition}/M-0{number}" for number in (1, 2)])
    case.do("clinic", "answer", text="No.").seat().rule(3, broken=both, **undertaking())
    case.do("clinic", "appeal", text="We accept M-01.").do("patient", "reply", text="No.").pass_on().waive().seat(
        APPEAL
    )
    fields = as_offered(case) | {"reasons": "There was consent."}
    assert fields["broken"] == both
    assert case.refuses("professor", "draft", **fields | {"rung": 0, "remedy": "", "remedy_by": ""})
    case.rule(bench=APPEAL, **fields | {"broken": both[:1]}).publish()
    assert case.page("clinic").text.count("Changed on appeal") == 1
    told = visitor.get(f"/public/reports/{FIRST}.json").json
    assert (told["clause"], told["cleared"], told["measure"]) == ("Adverts, M-01", ["Adverts, M-02"], "reprimand")
    assert (case.row.state, case.row.told_rulings[-1].remedy) == ("remedy", "Change the advert.")


def test_a_late_appeal_that_fails_leaves_the_report_and_the_fulfilled_undertaking(cluster, visitor):
    case = published(cluster, 3).do("office", "kept")
    with on(2027, 2, 1):
        appeal_late(case).rule(bench=APPEAL, **as_offered(case) | {"reasons": "It was right."})
        assert (case.row.state, public(visitor)) == ("closed", {FIRST: ["Clinic House", ("reprimand", ADVERT)]})


def test_a_broken_undertaking_adds_to_the_report_and_each_ruling_is_named_for_its_own_time(cluster, visitor):
    case = published(cluster, 3)
    first, second = ("reprimand", ADVERT), ("suspension", AGAIN)
    with on(2026, 12, 28):
        break_undertaking(case, 4, months=3).do("office", "report", report=AGAIN)
        assert public(visitor) == {FIRST: ["Clinic House", first]}
        case.publish(AGAIN)
        told = visitor.get(f"/public/reports/{FIRST}.json").json
        assert (told["measure"], told["corrected"], told["text"]) == ("suspension", None, f"{ADVERT}\n\n{AGAIN}")
        assert [each["published"] for each in told["rulings"]] == ["2026-11-20", "2026-12-28"]
        [entry] = feedparser.parse(visitor.get("/public/reports.atom").data).entries
        for text in (entry.content[0].value, visitor.get(f"/public/reports/{FIRST}").text):
            assert text.index(ADVERT) < text.rindex("Undertaking broken: voting rights suspended") < text.index(AGAIN)
    with on(2028, 11, 19):
        assert (case.row.rulings, public(visitor)) == ([], {FIRST: ["Clinic House", first, second]})
    with on(2028, 11, 20):
        assert public(visitor) == {FIRST: ["Clinic House", second]}
    with on(2028, 12, 28):
        assert public(visitor) == {FIRST: [None, first, second]}
    assert list_broken_standards(date(2028, 12, 27))
    assert check_cases().faults == []


def test_results_that_nobody_reports_on_are_each_published(cluster, visitor):
    break_undertaking(cluster.complain().hear().rule(3, **undertaking()).accept(), 3)
    with on(2027, 1, 6):
        assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", ""), ("reprimand", "")]}


def test_an_undertaking_that_was_not_broken_changes_nothing_in_public(cluster, visitor):
    case = published(cluster, 3)
    before = visitor.get("/public/reports.json").json
    appeal_late(break_undertaking(case, 0))
    assert visitor.get("/public/reports.json").json == before


def test_an_anonymous_report_stays_as_it_is_and_the_suspension_has_another_number(cluster, visitor):
    case = published(cluster, 2)
    before = visitor.get(f"/public/reports/{FIRST}.json").json
    with on(2026, 12, 28):
        assert not pages.has(case.page("office"), "guess")
        break_undertaking(case, 4, months=3)
        assert pages.has(case.page("office"), "guess")
        assert case.refuses("office", "report", report=f"See {FIRST}.", checked="y")
        appeal_late(case.publish(AGAIN))
        assert visitor.get(f"/public/reports/{FIRST}.json").json == before
        assert all("M-01" not in visitor.get(f"/public/reports/{SECOND}{form}").text for form in ("", ".json", ".atom"))
        assert public(visitor)[SECOND] == ["Clinic House", ("suspension", AGAIN)]
        assert visitor.get(f"/public/members/{case.row.member.code}.json").json["reports"] == [SECOND]
        assert db.session.scalars(select(Restriction.reason)).all() == [SECOND]
        assert db.session.scalars(select(Case.number)).all() == [FIRST]
        case.rule(0, APPEAL)
        assert public(visitor) == {FIRST: [None, ("undertaking", ADVERT)], SECOND: ["Clinic House", ("none", "")]}


def test_a_milder_measure_for_a_broken_undertaking_names_nobody(cluster, visitor):
    break_undertaking(published(cluster, 3), 1).publish(AGAIN)
    assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", ADVERT)], SECOND: [None, ("advice", AGAIN)]}


def test_an_anonymous_report_that_an_appeal_overturns_does_not_get_the_name(cluster, visitor):
    case = appeal_late(published(cluster, 2)).rule(3, APPEAL)
    assert ADVERT not in case.page("office", "report").text
    case.publish(AGAIN)
    assert public(visitor) == {SECOND: ["Clinic House", ("reprimand", AGAIN)]}


def test_an_anonymous_report_does_not_take_the_number_of_an_overturned_suspension(cluster, visitor):
    case = break_undertaking(cluster.complain().hear().rule(2, **undertaking()).accept(), 4, months=1)
    appeal_late(case).rule(0, APPEAL).publish()
    assert public(visitor) == {SECOND: [None, ("undertaking", ADVERT)]}


def test_one_report_is_withdrawn_or_all_and_can_return(cluster, visitor):
    case = break_undertaking(published(cluster, 3), 4, months=1).publish(AGAIN)
    case.do("office", "keep_back", text="It shows the patient.", which=2)
    assert "2. Undertaking broken" in case.page("judge").text
    assert "keep_back" not in case.offered("office")
    case.confirm("judge", "approve")
    assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", ADVERT)]}
    assert "keep_back" in case.offered("office")
    case.do("office", "keep_back", text="So does the first.").confirm("judge", "approve")
    assert public(visitor) == {}
    case.do("office", "restore", text="The first does not.", which=1)
    assert public(visitor) == {}
    case.confirm("judge", "approve")
    assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", ADVERT)]}


def test_a_late_appeal_corrects_the_single_report_that_an_older_version_made_of_two_rulings(cluster, visitor):
    case = break_undertaking(published(cluster, 3), 4, months=1)
    case.row.later_reports = []
    case.row.first_rung = None
    assert public(visitor) == {FIRST: ["Clinic House", ("suspension", ADVERT)]}
    appeal_late(case).rule(0, APPEAL)
    assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", "")]}


def test_a_withdrawn_correction_returns_without_the_text_that_was_only_shown(cluster, visitor):
    case = appeal_late(published(cluster, 3)).rule(0, APPEAL).do("office", "report", report="Unfinished.")
    before = visitor.get("/public/reports.json").json
    case.do("office", "keep_back", text="A slip.").confirm("professor", "approve").do("office", "restore", text="Back.")
    assert visitor.get("/public/reports.json").json == before


def test_an_undertaking_that_was_not_broken_runs_on_until_its_day(cluster):
    case = break_undertaking(published(cluster, 3), 0)
    assert (case.row.state, case.row.due_on) == ("remedy", date(2026, 12, 20))
    with on(2026, 12, 28):
        assert break_undertaking(case, 0).row.state == "closed"


def test_the_member_is_told_the_last_day_to_read_the_report_and_not_that_of_its_undertaking(cluster):
    case = cluster.complain().hear().rule(3, **undertaking()).accept().do("office", "report", report=ADVERT)
    assert "4 Dec 2026" in cluster.mails("clinic")[-1].text
    assert position_of(case.do("clinic", "seen").row).last_day_for(Side.MEMBER) == date(2026, 12, 20)


def test_a_text_goes_when_an_appeal_shortens_the_suspension_that_it_reports(cluster, visitor):
    case = break_undertaking(published(cluster, 3), 4, months=6).publish("Suspended for six months.")
    appeal_late(case).rule(4, APPEAL, months=1)
    assert public(visitor) == {FIRST: ["Clinic House", ("reprimand", ADVERT), ("suspension", "")]}


@pytest.mark.parametrize(("rung", "expected"), [(3, {FIRST: ["Clinic House", ("reprimand", "")]}), (0, {})])
def test_nobody_is_named_for_the_first_time_while_a_late_appeal_is_heard(cluster, visitor, rung, expected):
    case = cluster.complain().hear().rule(3).accept()
    with on(2026, 12, 8):
        appeal_late(case)
    with on(2027, 2, 1):
        assert public(visitor) == {}
        assert pages.has(case.page("clinic"), "publication-waits")
        case.rule(rung, APPEAL)
    with on(2027, 2, 2):
        assert public(visitor) == expected


def test_an_appeal_ruling_sets_no_deadline_that_has_passed(cluster):
    case = cluster.complain().hear().rule(3, **undertaking()).do("clinic", "appeal", text="Wrong.")
    case.do("patient", "reply", text="Right.").pass_on().waive().seat(APPEAL)
    with on(2026, 12, 21):
        fields = as_offered(case) | {"reasons": "It was right."}
        assert "deadline must be after today" in pages.refusal(case.send("professor", "draft", **fields))
        case.rule(bench=APPEAL, **fields | undertaking())
        assert case.row.due_on == case.row.undertaking.remedy_by == date(2027, 1, 20)
        assert not pages.has(case.page("clinic"), "extended")


def test_a_late_appeal_sets_none_either_unless_the_undertaking_was_fulfilled(cluster):
    case = appeal_late(published(cluster, 3))
    with on(2026, 12, 21):
        assert "The deadline was Sun 20 Dec 2026" in pages.text_in(case.page("professor", "draft"), "step")
        assert case.refuses("professor", "draft", **as_offered(case) | {"reasons": "It was right."})


def test_the_page_gives_both_days_where_the_deadline_passed_before_the_ruling_was_final(cluster):
    case = cluster.complain().hear().rule(3, **undertaking())
    with on(2026, 12, 21):
        extended = pages.text_in(case.page("clinic"), "extended")
        assert extended.index("20 Dec 2026") < extended.index("4 Jan 2027")


def test_a_correction_stands_beside_its_own_ruling_and_replaces_no_measure_with_itself(cluster, visitor):
    case = appeal_late(published(cluster, 3)).rule(3, APPEAL, **undertaking() | {"remedy": "Add a warning."})
    corrected = visitor.get(f"/public/reports/{FIRST}")
    assert "20 Nov 2026" in pages.notices(corrected, "info")
    assert pages.text_in(corrected, "row").count("public reprimand") == 1
    with on(2026, 12, 28):
        break_undertaking(case, 4, months=1).publish(AGAIN)
        [entry] = feedparser.parse(visitor.get("/public/reports.atom").data).entries
    assert entry.summary == (
        "Breach: public reprimand (Corrected on Fri 20 Nov 2026); Undertaking broken: voting rights suspended · "
        "Clinic House"
    )


def test_an_undertaking_that_was_sent_back_by_mistake_is_withdrawn_from_the_panel(cluster, visitor):
    case = published(cluster, 3).do("office", "back", text="Not done.").do("office", "drop_back", text="Wrong case.")
    assert (case.row.state, case.row.due_on, case.row.round) == ("remedy", date(2026, 12, 20), 0)
    assert cluster.mails("judge")[-1].subject.endswith("Undertaking no longer referred to the panel")
    assert "did not require a new undertaking" not in case.page("office", "back").text

    break_undertaking(case, 4, months=1).publish(AGAIN)
    before = public(visitor)
    assert "did not require a new undertaking" in case.page("office", "back").text
    assert case.refuses("office", "drop_back", text="The panel has ruled.")
    case.do("office", "back", text="Not done.").do("office", "drop_back", text="That was ruled on.")
    assert (case.row.state, case.row.outcome, case.row.waits_for, public(visitor)) == ("closed", "breach", "", before)
    assert check_cases().faults == []


def test_the_secretariat_is_asked_to_publish_an_anonymous_report_that_it_wrote_during_the_undertaking(cluster):
    case = cluster.complain().hear().rule(2, **undertaking()).accept().do("office", "report", report=ADVERT)
    assert not case.waits_on_home("office")
    with on(2026, 12, 7):
        assert case.waits_on_home("office")


def test_news_is_no_request_to_a_member_that_has_still_to_keep_its_undertaking(cluster):
    case = published(cluster, 3)
    assert case.waits_on_home("clinic")
    assert cluster.mails("clinic")[-1].subject == f"Case {FIRST}: Report published"


def test_withdrawing_proposes_the_anonymous_report_and_gives_the_panel_nobody_elses_deadline(cluster):
    case = break_undertaking(published(cluster, 2), 3)
    with on(2027, 2, 1):
        form = lxml.html.fromstring(case.page("office", "keep_back").text)
        [chosen] = form.xpath("//input[@name='which'][@checked]")
        assert f"({FIRST}, anonymous)" in chosen.getparent().text_content()
        case.do("office", "keep_back", text="Readers could guess.", which=chosen.value)
    asked = f"Case {FIRST} needs your attention: A second person has been asked to confirm"
    assert cluster.mails("judge")[-1].subject == asked


def test_the_page_says_when_the_time_to_respond_has_run_out(cluster):
    case = published(cluster, 3).do("office", "back", text="Not done.")
    with on(2026, 12, 11):
        assert not pages.has(case.page("judge"), "run-out")
    with on(2026, 12, 12):
        assert pages.has(case.page("judge"), "run-out")


def test_a_form_about_a_ruling_is_refused_where_there_is_none(cluster):
    case = cluster.complain()
    for step in ("back", "drop_back", "keep_back", "restore", "report", "letter"):
        assert case.refuses("office", step, text="Wrong case."), step

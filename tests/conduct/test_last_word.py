"""No bench rules on something that the member could not answer, and nobody holds up a ruling by writing on."""

from datetime import date

import lxml.html
import pytest

from govern.conduct.queries.verification import check_cases
from govern.conduct.rules.terms import Step
from tests.support.cases import APPEAL, errors, on, undertaking, upload

pytestmark = pytest.mark.ci

NAMED = {"name": "Greta Wendelin", "name_shown": "y", "tried": "y"}


def cannot_rule(case, sitter="judge"):
    refused = case.send(sitter, "draft", rung=0, reasons="So.")
    return refused.status_code == 422 and "still has time" in errors(refused)[0]


def added(case):
    page = lxml.html.fromstring(case.page("clinic", "last_word").text)
    return page.xpath("//*[@id='added']/p[contains(@class, 'provision')]/text()")


def test_a_new_accusation_in_the_response_to_an_appeal_waits_for_the_member(cluster):
    case = cluster.complain().hear().rule(2, **undertaking()).do("clinic", "appeal", text="Too hard.").seat(APPEAL)
    case.do("patient", "reply", text="They forged my consent too.", files=upload()).pass_on(checked="y")
    assert cannot_rule(case, "professor")
    assert (case.waits_on_home("clinic"), case.row.due_on) == (True, date(2026, 11, 27))
    assert added(case) == ["They forged my consent too."]
    case.confirm("clinic", "last_word", text="Here is the signature.")
    assert (case.row.waits_for, case.row.due_on) == ("appeal", date(2026, 12, 21))
    assert case.rule(3, APPEAL).row.rung == 3


def test_a_message_after_the_answer_makes_the_panel_confirm_its_draft_again(cluster):
    case = cluster.complain(**NAMED).hear().do("judge", "draft", rung=0, reasons="So.")
    case.confirm("advocate", "confirm", agrees="yes").do("patient", "write", text="One more thing.")
    assert case.refuses("hotelier", "confirm", agrees="yes", seen=case.row.draft.id)
    case.waive().confirm("hotelier", "confirm", agrees="yes")
    assert case.row.told_rulings == []


def test_what_was_sent_before_the_answer_and_passed_on_after_it_is_unanswered(cluster):
    case = cluster.complain().admit().do("patient", "write", text="Held.").do("clinic", "answer", text="No.")
    assert added(case.pass_on()) == ["Held."]


def test_the_days_end_by_themselves_and_the_member_is_not_called_silent(cluster):
    case = cluster.complain(**NAMED).hear().do("patient", "write", text="One more thing.")
    with on(2026, 11, 27):
        assert cannot_rule(case)
    with on(2026, 11, 28):
        assert case.row.waits_for == "panel"
        assert not case.rule(1).row.told_rulings[0].unanswered
    assert not any("has passed" in mail.subject for mail in cluster.mails("clinic"))
    assert check_cases().faults == []


def test_neither_more_time_nor_a_pause_is_lost(cluster):
    case = cluster.complain(**NAMED).hear().do("patient", "write", text="One.")
    case.do("office", "extend", text="Ill.", day="2026-12-10").do("patient", "write", text="Two.")
    case.do("office", "pause", text="Court.")
    with on(2026, 12, 18):
        assert cannot_rule(case.do("office", "resume"))
        assert case.row.due_on == date(2027, 1, 7)


@pytest.mark.parametrize(
    ("who", "step", "given", "turn"),
    [
        ("office", "write", {}, "member"),
        ("office", "write", {"arrangement": "y"}, "panel"),
        ("patient", "write", {"arrangement": "y"}, "member"),
        ("patient", "write", {"private": "y"}, "panel"),
        ("patient", "settle", {}, "member"),
        ("clinic", "write", {}, "panel"),
    ],
)
def test_what_counts_as_coming_from_the_other_side(cluster, who, step, given, turn):
    case = cluster.complain(**NAMED).hear().do(who, step, text="They did it twice.", **given)
    assert case.row.waits_for == turn


def test_uncovered_words_are_new_to_the_member(cluster):
    case = cluster.complain().hear()
    assert case.do("office", "cover", words="cure").row.waits_for == "panel"
    assert case.do("office", "cover", words="").row.waits_for == "member"


def test_a_form_that_was_open_answers_nothing_that_came_meanwhile(cluster):
    case = cluster.complain(**NAMED).hear().do("patient", "write", text="One.")
    [seen] = lxml.html.fromstring(case.page("clinic", "waive").text).xpath("//input[@name='seen']/@value")
    case.do("patient", "write", text="Two.")
    assert case.refuses("clinic", "waive", seen=seen)
    refused = case.send("clinic", "last_word", seen=seen, text="Our reply to one.")
    assert (refused.status_code, "Our reply to one." in refused.text) == (422, True)


def test_closing_submissions_keeps_what_was_sent_and_refuses_more_until_the_ruling(cluster):
    case = cluster.complain().hear().do("patient", "write", text="In time.").do("judge", "close_submissions")
    assert all(case.refuses(who, "write", text="More.") for who in ("patient", "office"))
    assert case.refuses("patient", "settle", text="More.")
    case.do("patient", "write", text="May I add a photo?", private="y").pass_on()
    assert cannot_rule(case)
    case.do("judge", "open_submissions").do("office", "write", text="The photo.").do("judge", "close_submissions")
    case.waive().rule(1).do("clinic", "appeal", text="Wrong.").do("patient", "write", text="For the appeal.")
    case.seat(APPEAL).do("professor", "close_submissions").do("patient", "reply", text="It was right.")
    assert case.pass_on().row.waits_for == "member"


def test_withdrawing_and_reopening_is_no_way_round_the_closing(cluster):
    case = cluster.complain().hear().do("judge", "close_submissions").do("patient", "withdraw")
    assert ("reopen" in case.offered("patient"), "reopen" in case.offered("office")) == (False, True)


def test_a_case_from_an_older_version_gets_the_days_that_its_documents_call_for(cluster):
    case = cluster.complain(**NAMED).hear().do("patient", "write", text="One more thing.")
    assert case.row.entries.pop().step is Step.OFFER_LAST_WORD
    with on(2026, 12, 1):
        assert (case.row.waits_for, case.row.due_on) == ("member", date(2026, 12, 8))


def test_a_delegate_gets_few_emails_and_each_says_why(cluster):
    case = cluster.complain().hear().rule(3).do("patient", "accept").do("clinic", "appeal", text="Wrong.")
    case.seat(APPEAL[:1]).seat(APPEAL[1:]).do("patient", "reply", text="Right.").pass_on().waive()
    case.rule(3, APPEAL).publish()
    assert [mail.subject.removeprefix("Case C-2026-001").lstrip(": ") for mail in cluster.mails("clinic")] == [
        "needs your attention: Complaint accepted",
        "The panel has been appointed",
        "needs your attention: The panel has ruled",
        "The panel has been appointed",
        "needs your attention: New material has been added, and the member can respond",
        "The ruling is final",
        "needs your attention: The report is ready to read",
        "Report published",
    ]
    assert "can be appealed" in cluster.mails("clinic")[2].text


def test_a_panel_hears_that_it_is_appointed_while_a_party_has_still_to_respond(cluster):
    case = cluster.complain().hear().rule(3).do("clinic", "appeal", text="Wrong.").seat(APPEAL[:2])
    assert cluster.mails("professor") == []
    case.seat(APPEAL[2:])
    assert [mail.subject for mail in cluster.mails("professor")] == ["Case C-2026-001: The panel has been appointed"]

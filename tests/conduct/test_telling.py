"""A party's days start when it is told: by an email that the mail server took, or by the secretariat's letter."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import delete, select

from govern.conduct.actions.telling import follow_case_mails
from govern.conduct.models import CaseNotice
from govern.conduct.queries.reports import list_broken_standards, list_reports
from govern.conduct.queries.verification import check_cases
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.actions.corrections import correct_address
from govern.people.accounts.queries.people import get_user
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member, Restriction
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from tests.support import factories as make
from tests.support.cases import APPEAL, on, stored, undertaking
from tests.support.pages import has, text_in
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


def suspensions():
    return db.session.execute(select(Restriction.valid_from, Restriction.valid_to)).all()


def reaches(case, side="member"):
    return [notice.reach for notice in case.row.notices if notice.side == side and notice.occasion != "news"]


def test_an_invited_delegate_is_written_to_and_can_answer_from_that_email(cluster):
    cluster.never_accepts("clinic")
    cluster.delivers = False
    case = cluster.complain().admit()
    [mail] = cluster.mails("clinic")
    [address] = re.findall(r"/ballot-link/\S+", mail.text)
    assert "promise" not in mail.text
    # While the email is on its way, nobody is asked for a letter.
    assert (reaches(case), case.row.waits_for) == (["sending"], "member")

    cluster.deliver()
    assert (reaches(case), case.row.due_on) == (["email"], date(2026, 12, 11))
    delegate = cluster.app.test_client()
    assert "They promise a cure." in delegate.post(address, follow_redirects=True).text


@pytest.mark.parametrize("accepted", [True, False])
def test_the_days_to_answer_wait_for_a_letter_when_the_address_is_refused(cluster, accepted):
    if not accepted:
        cluster.never_accepts("clinic")
    cluster.refuse("clinic")
    case = cluster.complain().admit()
    assert (reaches(case), case.waits_on_home("office")) == (["unreached"], True)
    assert "Send them a letter" in cluster.mails("office")[-1].text

    with on(2027, 2, 1):
        assert has(case.page("office"), "write-to-member")
        assert case.refuses("office", "go_on")
        assert case.refuses("office", "sent", party="member", how=" ")
        assert not [mail for mail in cluster.mails("clinic") if mail.key.split(":")[-2] in {"late", "soon"}]
        case.post_letter()
        assert (case.row.due_on, case.row.waits_for) == (date(2027, 2, 22), "member")
        assert case.refuses("office", "sent", party="member", how="Again.")
    with on(2027, 2, 22):
        assert case.refuses("office", "go_on")
    with on(2027, 2, 23):
        ruling = case.do("office", "go_on").seat().post_letter().rule(1).row.told_rulings[0]
        assert (ruling.unanswered, ruling.tellings) == (True, [("member", "letter", date(2027, 2, 1))])
        assert has(case.page("judge"), "told-1")
    assert check_cases().faults == []


def test_an_email_that_is_held_up_moves_the_last_day_and_says_so(cluster):
    cluster.delivers = False
    case = cluster.complain().admit()
    with clock.frozen_at(clock.now() + timedelta(minutes=31)):
        follow_case_mails()
        assert case.row.waits_for == "member office"
    with clock.frozen_at(datetime(2026, 11, 24, 9, tzinfo=UTC)):
        cluster.deliver()
    assert (reaches(case), case.row.due_on, case.row.waits_for) == (["email"], date(2026, 12, 15), "member")
    assert "15 Dec 2026" in " ".join(cluster.mails("clinic")[-1].text.split())


def test_a_delegate_who_is_appointed_later_gets_the_notice(cluster):
    cluster.refuse("clinic")
    case = cluster.complain().admit()
    make.delegate(db.session.get_one(Member, cluster.members["clinic"]), "Nora New")
    with on(2026, 11, 23):
        cluster.deliver()
    assert (reaches(case), case.row.due_on) == (["email"], date(2026, 12, 14))


@pytest.mark.parametrize("has_gone_on", [False, True])
def test_an_email_to_a_mistyped_address_stops_counting_when_that_is_corrected(cluster, has_gone_on):
    cluster.never_accepts("clinic")
    case = cluster.complain().admit()
    with on(2026, 12, 14):
        if has_gone_on:
            case.do("office", "go_on")
        office = make.actor_of(get_user(cluster.people["office"]), Capacity.STAFF, Role.SECRETARIAT)
        correct_address(office, get_user(cluster.people["clinic"]), "right@example.org")
        cluster.deliver()
        assert (case.row.due_on, case.row.notices[-1].told_on) == (date(2027, 1, 4), date(2026, 12, 14))
        assert case.refuses("office", "go_on")
    assert "right@example.org" in [mail.to for mail in cluster.mails("clinic") if mail.key.startswith("case:")]
    assert check_cases().faults == []


def test_correcting_an_address_does_not_undo_an_answer_by_letter(cluster):
    cluster.never_accepts("clinic")
    case = cluster.complain().admit().enter("member:response")
    office = make.actor_of(get_user(cluster.people["office"]), Capacity.STAFF, Role.SECRETARIAT)
    correct_address(office, get_user(cluster.people["clinic"]), "right@example.org")
    assert (case.row.answered, reaches(case)) == (True, ["email"])


def test_no_ruling_is_final_or_public_until_the_member_has_had_its_days(cluster):
    case = cluster.complain().hear()
    cluster.refuse("clinic")
    case.rule(4, months=6).do("patient", "accept")
    with on(2027, 3, 1):
        assert (case.row.state, db.session.scalars(select(Restriction)).all()) == ("ruled", [])
        assert has(case.page("judge"), "untold-member")
        assert case.refuses("office", "go_on")
        assert "appeal" in case.offered("clinic")
        assert case.post_letter().row.appeal_by == date(2027, 3, 15)
    with on(2027, 3, 15):
        assert case.row.state == "ruled"
    with on(2027, 3, 16):
        assert db.session.scalars(select(Restriction.valid_from)).one() == date(2027, 3, 16)
        case.do("office", "report", report="A cure was promised.").do("patient", "seen")
    with on(2027, 4, 5):
        assert case.refuses("office", "publish")
        assert case.post_letter().row.preview_by == date(2027, 4, 19)
    with on(2027, 4, 20):
        assert case.do("office", "publish").row.report == "published"


def test_the_measure_and_the_periods_of_a_ruling_on_an_appeal_start_when_the_member_is_told(cluster):
    case = cluster.complain().hear().rule(2, **undertaking()).do("clinic", "appeal", text="Too hard.")
    case.do("patient", "reply", text="It was right.").pass_on().waive().seat(APPEAL)
    cluster.refuse("clinic")
    case.rule(4, APPEAL, months=6, **undertaking())
    with on(2027, 3, 1):
        assert (suspensions(), list_reports(date(2027, 3, 1))) == ([], [])
        assert list_broken_standards(date(2027, 3, 1)) == set()
        assert case.refuses("office", "back", text="Not kept.")
        shown = text_in(case.page("office"), "now")
        case.post_letter()
        assert suspensions() == [(date(2027, 3, 1), date(2027, 8, 31))]
        assert (case.row.due_on, case.row.publish_by) == (date(2027, 3, 31), date(2027, 4, 15))
        assert "15 Apr 2027" in " ".join(shown.split())
        assert list_broken_standards(date(2027, 3, 1)) != set()
    with on(2027, 4, 15):
        assert list_reports(date(2027, 4, 15)) == []
    with on(2027, 4, 16):
        assert [report.member for report in list_reports(date(2027, 4, 16))] == ["Clinic House"]
    assert check_cases().faults == []


def test_a_published_measure_is_not_corrected_to_a_graver_one_before_the_member_is_told(cluster):
    case = cluster.complain().hear().rule(3).accept().publish()
    case.enter("complainant:appeal", text="Too mild.").pass_on(checked="y").do("clinic", "reply", text="No.").seat(
        APPEAL
    )
    cluster.refuse("clinic")
    case.rule(4, APPEAL, months=6)
    assert list_reports(TODAY) == []
    assert list_broken_standards(TODAY) != set()
    case.post_letter()
    assert [report.rulings[-1].rung for report in list_reports(TODAY)] == [4]


def test_the_days_for_the_undertaking_of_a_first_ruling_count_from_its_letter(cluster):
    case = cluster.complain().hear()
    cluster.refuse("clinic")
    case.rule(2, **undertaking(60))
    with on(2026, 12, 18):
        case.post_letter()
    with on(2027, 1, 5):
        assert (case.row.state, case.row.due_on) == ("remedy", date(2027, 2, 16))


@pytest.mark.parametrize("postal_address", ["", "12 Quokka Street\nHorta"])
def test_a_patient_whose_email_is_refused_is_told_by_letter(cluster, postal_address):
    cluster.refuse("patient")
    case = cluster.complain(email="ana@example.org", postal_address=postal_address).hear().rule(1)
    assert has(case.page("office"), "write-to-complainant")
    assert case.waits_on_home("office") is bool(postal_address)
    assert reaches(case.post_letter("complainant"), "complainant") == ["letter"]


def test_a_postal_address_is_for_the_secretariat_alone_and_is_erased(cluster):
    case = cluster.complain().hear().do("patient", "address", postal_address="12 Quokka Street\nHorta")
    assert ["Quokka" in case.page(who).text for who in ("patient", "office", "clinic", "judge")] == [
        True,
        True,
        False,
        False,
    ]
    assert ["Quokka" in pdf_text(case.copy(party).data) for party in ("complainant", "member")] == [True, False]
    case.send("patient", "erase")
    assert "Quokka" not in stored()


def test_the_last_word_waits_for_its_notice(cluster):
    case = cluster.complain().hear()
    cluster.refuse("clinic")
    case.do("patient", "write", text="And another thing.").pass_on()
    with on(2026, 12, 14):
        assert "draft" not in case.offered("judge")
        assert case.post_letter().row.due_on == date(2026, 12, 21)
    with on(2026, 12, 22):
        assert "draft" in case.offered("judge")


def test_no_panel_rules_before_its_question_has_been_posted(cluster):
    case = cluster.complain().hear()
    cluster.refuse("clinic")
    due_on = case.do("judge", "write", text="Send us the signed estimate.").row.due_on
    assert (case.row.waits_for, "draft" in case.offered("judge")) == ("office", False)
    with on(2026, 11, 25):
        case.post_letter()
    assert (case.row.waits_for, case.row.due_on) == ("panel", due_on)


def test_a_member_that_acts_in_the_case_has_its_days_from_then(cluster):
    cluster.refuse("clinic")
    case = cluster.complain().admit()
    with on(2026, 12, 14):
        case.do("clinic", "write", text="We have only just seen this.")
    assert (reaches(case), case.row.due_on, case.row.waits_for) == (["own"], date(2027, 1, 4), "member")


def test_a_member_untold_of_a_ruling_keeps_its_appeal_when_the_complainant_appeals_and_withdraws(cluster):
    case = cluster.complain().hear()
    cluster.refuse("clinic")
    case.rule(3).do("patient", "appeal", text="Too mild.").pass_on()
    with on(2027, 2, 1):
        assert case.do("patient", "drop_appeal").row.state == "ruled"
        assert case.post_letter().row.due_on == date(2027, 2, 15)
        assert reaches(case)[1:] == ["letter", "dropped"]


def test_a_sanction_applies_from_its_day_and_only_its_appeal_waits(cluster):
    cluster.never_accepts("clinic")
    cluster.refuse("clinic")
    clinic = db.session.get_one(Member, cluster.members["clinic"])
    move_member(SYSTEM, clinic, MemberStatus.SUSPENDED, on=TODAY, reason="No licence")
    case = cluster.newest()
    with on(2027, 2, 1):
        assert (case.row.member.status, case.row.state, case.waits_on_home("office")) == ("suspended", "ruled", True)
        case.post_letter()
    with on(2027, 2, 16):
        assert case.row.outcome == "stands"


def test_an_untold_patient_delays_nothing_is_not_called_silent_and_keeps_the_late_appeal(cluster):
    case = cluster.complain_by_letter().hear().rule(3)
    assert has(case.page("office"), "write-to-complainant")
    with on(2026, 12, 5):
        assert case.row.final_on == date(2026, 12, 5)
        case.enter("complainant:appeal", text="Too mild.").pass_on()
        assert case.row.state == "appeal"

    other = cluster.complain_by_letter().hear().rule(3).do("clinic", "appeal", text="Too hard.")
    with on(2026, 12, 14):
        ruling = other.do("office", "go_on").seat(APPEAL).rule(1, APPEAL).row.told_rulings[-1]
        assert (ruling.silent, ruling.tellings) == ("", [])
        other.post_letter("complainant", "To 12 Quokka Street.")
        assert ["Quokka" in other.page(who).text for who in ("office", "clinic", "notary")] == [True, False, False]
        assert not has(other.page("office"), "write-to-complainant")


def test_a_patient_who_was_told_of_the_appeal_is_called_silent_and_telling_only_extends(cluster):
    case = cluster.complain_by_letter().hear().rule(3).do("clinic", "appeal", text="Too hard.")
    case.do("office", "extend", day="2027-01-29", text="Holidays.")
    with on(2026, 11, 25):
        assert case.post_letter("complainant").row.due_on == date(2027, 1, 29)
    with on(2027, 2, 1):
        ruling = case.do("office", "go_on").seat(APPEAL).rule(1, APPEAL).row.told_rulings[-1]
    assert (ruling.silent, ruling.tellings) == ("complainant", [("complainant", "letter", date(2026, 11, 25))])


def test_nobody_is_asked_to_write_to_a_person_who_only_holds_the_link(cluster):
    case = cluster.complain().hear().rule(1)
    assert (reaches(case, "complainant"), case.row.waits_for) == ([], "complainant member")


def test_days_without_a_record_of_their_notice_run_on_and_call_nobody_silent(cluster):
    case = cluster.complain().admit()
    db.session.execute(delete(CaseNotice))
    db.session.execute(delete(Mail))
    with on(2026, 12, 12):
        assert not case.do("office", "go_on").seat().rule(1).row.told_rulings[0].unanswered

"""Twelve situations that a complaints procedure must get right."""

from dataclasses import replace
from datetime import date, timedelta
from io import BytesIO
from unittest.mock import patch

import lxml.html
import pytest
from sqlalchemy import select, update
from werkzeug.datastructures import FileStorage
from werkzeug.test import encode_multipart

from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.conduct.queries.position import proposed_rung
from govern.conduct.queries.reports import list_reports
from govern.conduct.queries.verification import check_cases
from govern.conduct.routes.complaining import COMPLAINTS_AN_HOUR
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.meetings import get_meeting
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.models import Body
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.members.models import Restriction
from govern.people.members.queries.membership import list_changes
from govern.services.audit.queries.facts import check_facts
from govern.services.cluster.actions import add_holiday
from govern.standards.actions.answers import answer_clauses
from govern.standards.models import Standard
from govern.standards.queries.questions import get_catalogue
from govern.standards.rules.commitments import Choice
from govern.voting.bylaws.actions.versions import adopt_ordinary, copy_version, store_version
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.lifecycle import Choice as Ballot
from tests.support import factories as make
from tests.support.cases import APPEAL, PANEL, PDF, on, undertaking, upload
from tests.support.commitments import adopt
from tests.support.decided import confirm
from tests.support.edits import post_seen
from tests.support.facts_page import Facts
from tests.support.ownership import same_owner
from tests.support.paper import record

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


def test_a_patient_gets_a_number_and_a_link_at_once_and_once(cluster):
    said = {"text": "Zebrafish cure", "email": "ana@example.org", "once": "a1"}
    case = cluster.complain(**said)
    assert cluster.complain(**said).id == case.id
    page = case.page("patient").text
    assert (case.row.number, case.row.due_on) == ("C-2026-001", date(2026, 11, 27))
    assert all(each in page for each in ("C-2026-001", case.token, "Zebrafish"))
    [mail] = cluster.mails("patient")
    assert (mail.to, mail.secret, case.token in mail.text, "Zebrafish" in mail.text) == (
        said["email"],
        True,
        True,
        False,
    )
    assert (case.waits_on_home("office"), case.page("clinic").status_code, cluster.mails("clinic")) == (True, 404, [])
    assert cluster.client("patient").get("/complaint/other").status_code == 404


def test_three_large_photos_do_not_cost_the_complainant_the_text(cluster):
    photos = [FileStorage(BytesIO(b"x" * 4 * 1024 * 1024), f"photo{number}.jpg") for number in range(3)]
    sent = {"member_id": cluster.members["clinic"], "happened_on": TODAY, "text": "Nobody came.", "files": photos}
    # The test client would put so large a body into a temporary file, and leave that open.
    boundary, body = encode_multipart(sent)
    answer = cluster.client("patient").post(
        "/complain", data=body, mimetype=f"multipart/form-data; boundary={boundary}"
    )
    assert answer.status_code == 422
    assert "Nobody came." in answer.text
    assert "Your files were not saved" in answer.text


def test_the_public_form_has_limits(cluster):
    client, sent = (
        cluster.client("patient"),
        {"member_id": cluster.members["clinic"], "happened_on": TODAY, "text": "x"},
    )
    wrong = (
        {"text": "x" * 20_001},
        {"happened_on": "2026-11-21"},
        {"member_id": 99},
        {"files": upload(b"MZ\0", "a.exe")},
    )
    assert [client.post("/complain", data=sent | each).status_code for each in wrong] == [422] * 4
    assert client.post("/complain", data=PDF * 1_000_000, mimetype="multipart/form-data; boundary=a").status_code == 413
    # The four refusals count as attempts. What is too large is turned away unread, and does not.
    with patch("govern.conduct.routes.complaining.COMPLAINTS_AN_HOUR", replace(COMPLAINTS_AN_HOUR, hits=5)):
        assert [client.post("/complain", data=sent).status_code for _ in range(2)] == [303, 429]


def test_one_household_with_many_ipv6_addresses_counts_once(cluster):
    client = cluster.client("patient")
    with patch("govern.conduct.routes.complaining.COMPLAINTS_AN_HOUR", replace(COMPLAINTS_AN_HOUR, hits=2)):
        answers = [client.post("/complain", environ_base={"REMOTE_ADDR": f"2001:db8::{last}"}) for last in (1, 2, 3)]
    assert [answer.status_code for answer in answers] == [422, 422, 429]


def test_members_talk_first_and_what_both_call_settled_is_not_published(cluster):
    case = cluster.complain("hotel").admit()
    assert (case.row.state, case.row.due_on) == ("talks", date(2026, 12, 4))
    case.do("clinic", "settle")
    assert (case.row.state, case.waits_on_home("hotel"), case.waits_on_home("clinic")) == ("talks", True, False)
    case.do("hotel", "settle")
    assert (case.row.outcome, case.offered("office"), list_reports(TODAY)) == (
        "settled",
        {"write", "letter", "reopen"},
        [],
    )
    assert cluster.complain("hotel", tried="y").admit().row.state == "answer"
    assert cluster.complain("hotel").admit(danger="y").row.state == "answer"
    assert cluster.complain(name="Ana Reis", name_shown="y").admit().row.due_on == date(2026, 12, 18)


@pytest.mark.slow
def test_an_employee_stays_unknown_and_a_name_is_shown_only_with_consent(cluster):
    cluster.client("patient").environ_base["REMOTE_ADDR"] = "203.0.113.9"
    case = cluster.complain(files=upload(name="Payslip of Bartolomeu.pdf"))
    case.do("office", "write", text="Which ward?", private="y").do("patient", "write", text="Ward Seven", private="y")
    assert all(each in case.page(who).text for each in ("Which ward", "Ward Seven") for who in ("patient", "office"))
    file = cluster.client("office").get(f"/cases/{case.id}/files/{case.row.entries[0].files[0].id}")
    assert (file.data, "Bartolomeu" in file.headers["Content-Disposition"]) == (PDF, False)
    stored = " ".join(str(db.session.execute(select(table)).all()) for table in db.metadata.tables.values())
    assert ("Ward Seven" in stored, "Bartolomeu" in stored, "203.0.113" in stored) == (True, False, False)
    assert token_hash("203.0.113.9")[:32] not in stored
    assert (case.admit(checked="y").row.state, "Ward Seven" in case.page("clinic").text) == ("answer", False)

    named = cluster.complain(name="Rita Quill", email="rita@example.org").hear()
    assert ["Quill" in named.page(who).text for who in ("office", "clinic", "judge")] == [True, False, False]
    page = named.do("patient", "name").page("clinic").text
    assert ("Quill" in page, "rita@" in page) == (True, False)


@pytest.mark.slow
def test_low_prices_hired_staff_and_late_complaints_wait_for_a_reason_and_a_clause(cluster):
    held = ({"text": "Their prices are too low."}, {"text": "They hired our nurses."}, {"happened_on": "2026-05-19"})
    for said in held:
        case = cluster.complain("rival", **said)
        assert case.refuses("office", "admit", clause=f"{cluster.edition}/M-01")
        assert case.refuses("office", "admit", text="It is about a promise.")
    assert case.admit(text="The chair agrees.").row.clause == "Adverts, M-01"


@pytest.mark.slow
def test_the_edition_and_the_answer_of_the_day_apply(cluster):
    questions = get_catalogue(TODAY).current[0].questions
    with on(2026, 10, 1):
        answer_clauses(SYSTEM, cluster.members["clinic"], questions[1:2], Choice.DISSENT, reason="Too dear")
    answer_clauses(SYSTEM, cluster.members["clinic"], questions[:2])
    text = "M-01 MUST No cure is promised.\n\nM-04 MUST Reviews are not bought."
    second = adopt(db.session.get(Standard, cluster.standard), "2", text, date(2026, 11, 18)).id
    case = cluster.complain().admit()
    assert (case.row.edition, case.row.words, case.row.promise) == ("1", "No result is guaranteed.", "open")
    assert cluster.complain().do("office", "admit", clause=f"{second}/M-04").row.promise == "not_in_force"
    assert cluster.complain().refuses("office", "admit", clause=f"{cluster.edition}/M-03")  # it binds hotels
    case = cluster.complain().hear("M-02")
    assert (case.row.promise, case.refuses("judge", "draft", rung=2, reasons="So.", **undertaking())) == (
        "dissent",
        True,
    )
    assert case.rule(2, claimed="y", **undertaking()).row.state == "ruled"


@pytest.mark.slow
def test_silence_is_reminded_and_the_panel_says_that_it_ruled_on_the_papers(cluster):
    with on(2027, 3, 15):
        case = cluster.complain().admit()
        assert (case.row.due_on, case.refuses("office", "go_on")) == (date(2027, 4, 5), True)
    for day, mails in ((1, 1), (2, 2), (5, 2), (6, 3), (9, 3)):
        with on(2027, 4, day):
            assert (case.row.state, len(cluster.mails("clinic"))) == ("answer", mails)
    with on(2027, 4, 9):
        assert case.waits_on_home("office")
        case.do("office", "go_on").seat()
        assert "answer" in case.offered("clinic")
        assert case.rule(0).row.rulings[0].unanswered


@pytest.mark.slow
def test_competitors_and_those_with_an_interest_neither_sit_nor_read(cluster):
    case, people = cluster.complain("hotel", tried="y").admit().do("clinic", "answer", text="No."), cluster.people
    boxes = lxml.html.fromstring(case.page("office", "seat").text).xpath("//input[@name='people'][@checked]/@value")
    assert boxes == [str(people["judge"]), str(people["advocate"])]
    assert all(case.refuses("office", "seat", people=[people[name]]) for name in ("dentist", "hotelier"))
    for name in ("rival", "office"):
        assert case.refuses("office", "stand_in", name="Other Name", email=get_user(people[name]).email)
    case.seat(PANEL[:2])
    assert ("draft" in case.offered("judge"), case.waits_on_home("office")) == (False, True)
    case.do("office", "stand_in", name="Ida Free", email="Ida@example.org")
    people["ida"], cluster.roles["ida"] = db.session.scalar(select(User.id).filter_by(name="Ida Free")), ""
    assert [case.page(who).status_code for who in ("ida", "dentist", "hotelier")] == [200, 404, 404]
    assert (case.waits_on_home("ida"), case.waits_on_home("office"), len(cluster.mails("ida"))) == (True, False, 1)

    tie = InterestDraft(InterestKind.FAMILY, Counterparty.MEMBER, "", since=TODAY, member_id=cluster.members["clinic"])
    declare(make.actor_of(get_user(people["advocate"])), tie, user_id=people["advocate"])
    assert (case.page("advocate").status_code, "stand_in" in case.offered("office")) == (404, True)
    case.do("office", "stand_in", name="x", email=get_user(people["mayor"]).email)
    case.rule(0, ("judge", "ida", "mayor")).do("hotel", "appeal", text="Wrong.")
    assert case.refuses("office", "seat", people=[people["mayor"]])
    assert case.refuses("office", "stand_in", name="Ida Free", email="ida@example.org")


@pytest.mark.slow
def test_a_second_breach_proposes_one_rung_more_and_a_self_report_one_less(cluster):
    first = cluster.complain().hear()
    assert (proposed_rung(first.row), first.refuses("judge", "draft", rung=1, reasons="So.")) == (2, True)
    first.rule(2, departure="", **undertaking()).accept()
    assert proposed_rung(cluster.complain().admit("M-02").row) == 2
    assert proposed_rung(cluster.complain("clinic").admit().row) == 2
    assert proposed_rung(cluster.complain("rival", about="rival").admit().row) == 1
    second = cluster.complain().admit()
    assert proposed_rung(second.row) == 3
    with on(2028, 11, 20):
        assert proposed_rung(second.row) == 2


def restrictions():
    return [
        (each.valid_from, each.valid_to, each.lifted_on, each.reason)
        for each in db.session.scalars(select(Restriction))
    ]


@pytest.mark.slow
def test_a_sanction_waits_for_the_last_day_to_appeal_and_for_the_appeal(cluster):
    add_holiday(SYSTEM, month=5, day=17, name="Day of the coast")
    with on(2027, 5, 3):
        case = cluster.complain().hear().rule(4, months=3, stop="Take the advert down.")
        other = cluster.complain().hear("M-02").rule(4, months=1)
        assert (case.row.appeal_by, "Take the advert down." in case.page("clinic").text) == (date(2027, 5, 18), True)
        assert post_seen(cluster.client("office"), "/cases/rules", RULES | {"appeal_days": 1}).status_code == 303
    with on(2027, 5, 18):
        other.do("clinic", "appeal", text="Too hard.")
        assert restrictions() == []
    with on(2027, 5, 19):
        assert case.refuses("clinic", "appeal", text="Too late.")
        assert restrictions() == [(date(2027, 5, 19), date(2027, 8, 18), None, "C-2027-001")]
        assert (case.row.outcome, other.row.state, db.session.query(Case).count()) == ("breach", "appeal", 2)


RULES = dict.fromkeys(("admit", "talks", "patient", "answer", "panel", "hearing", "report", "preview"), 10)
RULES = {f"{name}_days": days for name, days in RULES.items()} | {"complain_months": 6, "highest_rung": 5}


@pytest.mark.slow
def test_a_restriction_keeps_open_rolls_and_is_lifted_when_overturned(cluster):
    staff, rule = _voting(cluster)
    vote = prepare_vote(staff, draft_motion(staff, title="A door", text="It opens.", mover="Board", subjects=[]), rule)
    key = _open(staff, vote)
    case = cluster.complain().hear().rule(4, months=12).accept().publish()
    assert (restrictions(), _roll(key)[cluster.members["clinic"]]) == (
        [(TODAY, date(2027, 11, 19), None, "C-2026-001")],
        True,
    )
    with on(2026, 12, 20):
        case.enter("member:appeal", text="It came late: the post was on strike.", files=[]).do(
            "patient", "reply", text="It was right."
        ).pass_on().waive().seat(APPEAL).rule(0, APPEAL)
    assert (restrictions()[0][2], case.row.outcome, list_reports(TODAY)[0].rung) == (date(2026, 12, 20), "no_breach", 0)


@pytest.mark.slow
def test_a_missed_undertaking_goes_back_to_the_panel(cluster):
    case = cluster.complain().hear().rule(2, **undertaking(10)).accept()
    case.do("clinic", "prove", text="Secret margin").do("office", "not_kept", text="The advert is still there.")
    assert ["Secret margin" in case.page(who).text for who in ("office", "patient")] == [True, False]
    with on(2026, 12, 2):
        assert (case.row.state, case.row.waits_for) == ("remedy", "member office")
        case.do("office", "back", text="Nothing was done.")
        assert (proposed_rung(case.row), case.waits_on_home("judge"), "answer" in case.offered("clinic")) == (
            3,
            False,
            True,
        )
        assert case.do("clinic", "answer", text="It was done.").waits_on_home("judge")
        case.rule(0).accept()
        assert (case.row.outcome, case.row.rung) == ("breach", 2)
        case.do("office", "back", text="It is there again.").do("clinic", "answer", text="Sorry.").rule(
            3
        ).accept().publish()
    assert [each.member for each in list_reports(date(2028, 12, 1))] == ["Clinic House"]
    assert [each.member for each in list_reports(date(2028, 12, 2))] == [None]


@pytest.mark.slow
def test_an_exclusion_is_moved_from_the_report_and_the_member_is_heard_without_a_vote(cluster):
    staff, _rule = _voting(cluster)
    case = cluster.complain(text="Zebrafish", name="Rita Quill").hear().rule(5).accept()
    assert case.refuses("office", "propose")
    # The member's guess at the name is not confirmed to it, and does not reach the assembly unseen.
    assert (
        case.do("clinic", "plead", text="Ms Quill lies.").publish("A cure was promised.").refuses("office", "propose")
    )
    case.do("clinic", "plead", text="We have a new manager.").do("office", "propose")
    sheet = get_vote_detail(case.row.vote_id)
    assert [each in sheet.text for each in ("A cure was promised.", "new manager", "Zebrafish")] == [True, True, False]
    with pytest.raises(RuleBrokenError, match="cannot be changed"):
        revise_motion(staff, sheet.motion, title="A warning", text="The clinic is warned.", mover="", subjects=[])
    key = _open(staff, sheet.vote)
    assert _roll(key) == {member: name != "clinic" for name, member in cluster.members.items()}
    for name in ("rival", "third", "hotel"):
        member = cluster.members[name]
        cast_by_key(
            make.actor_of(get_user(cluster.people[name]), Capacity.MEMBER, Role.DELEGATE, member_id=member),
            key,
            Ballot.YES,
        )
    with on(2026, 12, 20):
        declare_due()
        assert case.waits_on_home("office")
        case.do("office", "exclude")
        [change] = list_changes(cluster.members["clinic"])
        assert (change.status, change.reason, change.document) == ("excluded", "C-2026-001", "2026-001")
        assert (db.session.query(Case).count(), case.row.waits_for, case.page("clinic").status_code) == (1, "", 200)


@pytest.mark.slow
@pytest.mark.parametrize("way", ["minutes", "paper"])
def test_an_exclusion_that_is_recorded_is_carried_out_by_its_case(cluster, way):
    _voting(cluster)
    cluster.add_colleague()
    office = cluster.client("office")
    case = cluster.complain().hear().rule(5).accept().publish()
    assert "matter" not in office.get("/votes/on-paper/new").text.partition("<main")[2]
    matter = f"vote-{case.do('office', 'propose').row.vote_id}"
    day = clock.now().date()
    if way == "paper":
        record(office, cluster.client("colleague"), matter=matter, decided_on=day, minutes=b"Excluded.")
    else:
        form = {"body": cluster.assembly, "title": "Assembly", "day": day, "starts": "0:05", "ends": "0:30"}
        office.post("/meetings/record", data=form | {"text": "The clinic is excluded."})
        facts = Facts(office, 1)
        facts.press("present")
        facts.mark("Decision", "The clinic", heading="Exclusion", outcome="unanimous", matter=matter)
        facts.send(chaired=next(line.id for line in list_attendance(1) if "Rival" in line.name), not_secret="y")
        assert list(list_waiting_decisions(get_meeting(1))[0].checked.result.recused) == ["Clinic House"]
        assert confirm(cluster.client("rival"), 1).status_code == 303
    assert list_changes(cluster.members["clinic"]) == []
    case.do("office", "exclude")
    assert [change.status for change in list_changes(cluster.members["clinic"])] == ["excluded"]


@pytest.mark.slow
def test_a_sister_company_does_not_vote_on_the_exclusion(cluster):
    staff, _rule = _voting(cluster)
    same_owner(cluster.members["clinic"], cluster.members["third"])
    case = cluster.complain().hear().rule(5).accept().publish().do("office", "propose")
    key = _open(staff, get_vote_detail(case.row.vote_id).vote)
    assert _roll(key) == {member: name in {"rival", "hotel"} for name, member in cluster.members.items()}


@pytest.mark.slow
def test_the_motion_on_an_exclusion_does_not_lead_to_an_anonymous_report(cluster):
    staff, _rule = _voting(cluster)
    case = cluster.complain().hear().rule(2, **undertaking()).accept().publish("Anonymous.")
    case.do("office", "back", text="Not done.").do("clinic", "answer", text="No.").rule(5).accept()
    sheet = get_vote_detail(case.publish("It went on.").do("office", "propose").row.vote_id)
    quoted = [each for each in ("C-2026-001", "Anonymous.", "C-2026-002", "It went on.") if each in sheet.text]
    assert quoted == ["C-2026-002", "It went on."]
    assert _roll(_open(staff, sheet.vote))[cluster.members["clinic"]] is False


def test_advice_excludes_nobody(cluster):
    staff, rule = _voting(cluster)
    store_version(staff, replace(copy_version(rule), terms=Terms(outside_meeting="advice")))
    case = cluster.complain().hear().rule(5).accept().publish().do("office", "propose")
    key = _open(staff, get_vote_detail(case.row.vote_id).vote)
    for name in ("rival", "third"):
        user = get_user(cluster.people[name])
        cast_by_key(
            make.actor_of(user, Capacity.MEMBER, Role.DELEGATE, member_id=cluster.members[name]), key, Ballot.YES
        )
    with on(2026, 12, 20):
        declare_due()
        assert get_vote_detail(key).decision.outcome == "adopted"
        assert case.refuses("office", "exclude")


def _voting(cluster):
    staff = make.actor_of(get_user(cluster.people["office"]), Capacity.STAFF, Role.SECRETARIAT)
    adopt_ordinary(staff, db.session.get(Body, cluster.assembly))
    return staff, db.session.scalars(select(RuleProfile)).one()


def _open(staff, vote):
    with clock.frozen_at(clock.now() - timedelta(days=15)):
        announce_vote(staff, vote)
    open_vote(staff, vote, closes_at=clock.now() + timedelta(days=15))
    return vote.id


def _roll(vote_id):
    electors = db.session.scalars(select(Elector).where(Elector.vote_id == vote_id))
    return {each.member_id: each.entitled and not each.recused for each in electors}


@pytest.mark.slow
def test_the_parties_see_the_report_first_and_a_year_later_the_papers_are_gone(cluster):
    case = (
        cluster.complain(name="Rita Quill", email="rita@example.org", files=upload()).hear(checked="y").rule(1).accept()
    )
    for named in ("Ms Quill saw it.", "CLINIC HOUSE did it.", "Said Dana Clinicson.", "Judgeley ruled."):
        assert case.refuses("office", "report", report=named)
    case.do("office", "report", report="An advert promised a cure.").do("clinic", "seen")
    assert case.refuses("office", "publish")
    with on(2026, 12, 5):
        case.do("office", "publish")
    salt = case.row.salt
    with on(2027, 11, 19):
        assert case.page("patient").status_code == 200
    with on(2027, 11, 20):
        assert [case.page(who).status_code for who in ("patient", "judge", "office")] == [404, 404, 200]
        assert all(case.refuses("office", step) for step in ("admit", "seat", "write"))
    stored = " ".join(str(db.session.execute(select(table)).all()) for table in db.metadata.tables.values())
    assert [
        each for each in ("Quill", "rita@", "They promise", "We read the", "%PDF", salt, case.token) if each in stored
    ] == []
    assert [(each.member, each.text) for each in list_reports(TODAY)] == [(None, "An advert promised a cure.")]
    assert (check_cases().faults, list(check_facts().faults)) == ([], [])


def test_check_finds_a_forged_case_also_after_further_steps(cluster):
    cases = [cluster.complain(files=upload()) for _ in range(4)]
    db.session.execute(update(CaseEntry).where(CaseEntry.case_id == cases[0].id).values(text="Nothing happened."))
    db.session.execute(update(Case).where(Case.id == cases[1].id).values(member_id=cluster.members["rival"]))
    db.session.execute(update(CaseFile).where(CaseFile.id == 3).values(content=b"other"))
    cases[1].admit(checked="y")
    assert [fault.partition(":")[0] for fault in check_cases().faults] == [f"Case C-2026-00{at}" for at in (1, 2, 3)]

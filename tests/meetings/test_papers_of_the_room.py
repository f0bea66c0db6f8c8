"""What the loser's lawyer looks for in minutes, certificates and emails."""

import re
from dataclasses import replace
from datetime import date, timedelta

import lxml.html
import pytest
from flask import g

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import add_attendee, end_meeting, mark_rest
from govern.meetings.actions.calling import move_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.rules.lifecycle import Mark, Presence
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import forget_addresses, prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support import factories as make
from tests.support.assembly import NAMES, ORDINARY, RULE, Assembly
from tests.support.mailbox import send_all
from tests.support.meetings import found, mails
from tests.support.pages import has
from tests.support.room import SWAP

pytestmark = pytest.mark.ci


@pytest.fixture
def hall(app, at_d):
    """Dora, who holds Jon's proxy, and Nora, who has no account, stand for treasurer."""
    made = Assembly(app)
    staff = made.house["staff"]
    council = make.body("COUNCIL", "Council", BodyKind.COMMITTEE)
    council.term_months = 24
    council.most_seats = 1
    office = make.seat(council, 1, "Treasurer")
    options = [OptionDraft("Dora", user_id=made.house.people["dora"]), OptionDraft("Nora", email="nora@example.org")]
    draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, options, body_id=council.id, office_id=office.id)
    motion = draft_motion(staff, title="Treasurer", text="The assembly elects.", mover="", subjects=())
    rule = made.adopt("election", replace(ORDINARY, purpose="election"))
    made.election = prepare_contest(staff, motion, get_profile(rule), draft).id
    for option in list_options(made.election):
        answer_nomination(staff, option, Standing.ACCEPTED)
    attach_vote(staff, made.item(3), made.election)
    made.call()
    holder = get_user(made.house.people["dora"])
    give_proxy(staff, made.meeting, member_id=made.house.members["M09"], holder=holder, paper="Letter")
    made.mark(*NAMES[:5])
    return made


def count(hall, step, dora, nora):
    hall.press(step, "Close with these totals", marks1=dora, marks2=nora, blank="1")


@pytest.mark.slow
def test_minutes_and_certificate_give_the_proxy_the_blank_the_term_and_a_declined_seat(hall):
    step = hall.press(hall.block(3), "Put to the vote")
    assert "Nora has no account" in step
    count(hall, hall.press(step, "Show of hands"), "4", "1")
    for address in ("~/minutes", "/decisions/2026-001/certificate"):
        paper = hall.read(address)
        assert "Dora's term runs from Mon 30 Nov 2026 to Wed 29 Nov 2028." in paper
        assert "Ballots: 5 valid, 1 blank, 0 invalid." in paper
        assert paper.count("Clinic M09") == 1
    assert "totals." not in hall.read(f"/votes/{hall.election}/certificate")
    hall.post(f"/votes/{hall.election}/seats", declines="Dora")
    for address in ("~/minutes", "/decisions/2026-001/certificate"):
        assert "Dora declined the seat." in hall.read(address)


@pytest.mark.slow
def test_the_true_winner_of_a_miscount_is_invited_and_the_minutes_tell_the_whole_story(hall):
    step = hall.press(hall.block(3), "Put to the vote", "Show of hands", "Withdraw the vote")
    count(hall, hall.press(step, "Vote again", "Show of hands"), "4", "1")
    count(hall, hall.press(hall.block(3), "Miscounted?", "Show of hands", miscount="Swapped."), "1", "4")
    minutes = hall.read("~/minutes")
    assert minutes.count("was stopped, and its ballots were not counted") == 1
    assert "The votes were miscounted at the meeting and have been recounted: Swapped." in minutes
    assert "Nora's term runs" in minutes
    assert ("Nora was elected" in minutes, minutes.count(" was elected")) == (True, 1)
    assert "nora@example.org" in {mail.to for mail in mails("")}
    first = hall.votes(3)[0].id
    for days, kept in ((29, True), (31, False)):
        with clock.frozen_at(hall.now + timedelta(days=days)):
            forget_addresses({})
        assert any(option.email for option in list_options(first)) == kept


@pytest.mark.slow
def test_a_certificate_on_second_call_does_not_read_as_if_the_quorum_was_missed(hall):
    hall.adopt_by_hands(hall.press(hall.block(2), "Put to the vote"))
    hall.at(30)
    hall.post("~/second-call")
    hall.adopt_by_hands(hall.press(hall.block(2), "Another vote"))
    papers = [hall.get(f"/decisions/2026-00{number}/certificate") for number in (1, 2)]
    assert [has(paper, "second-call") for paper in papers] == [False, True]
    second = papers[1].text
    assert "No quorum is needed." in second
    assert "No quorum is required" not in second


def test_a_delegate_in_her_board_role_gets_the_assembly_as_a_delegate(hall):
    hana = hall.app.test_client().as_user(hall.house.people["hana"], f"seat:{hall.house.seats['hana_seat']}")
    page = hall.get("~", hana)
    assert not has(page, "for-whom")
    assert g.posting_as == f"member:{hall.house.members['M01']}"


def test_a_deputy_who_came_gets_the_minutes(hall):
    staff = hall.house["staff"]
    member = db.session.get_one(Member, hall.house.members["M08"])
    deputy = make.user("Alex")
    make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id)
    with hall.at():
        line = {"name": "Alex", "organisation": member.name, "member_id": member.id, "user_id": deputy.id}
        add_attendee(staff, hall.meeting, presence=Presence.PRESENT, **line)
        mark_rest(staff, hall.meeting, Presence.ABSENT)
        for position in range(1, 6):
            write_minute(staff, hall.item(position), "Noted.")
        end_meeting(staff, hall.meeting)
        circulate(staff, hall.meeting)
    assert deputy.email in {mail.to for mail in mails("minutes-circulated")}


def test_the_list_of_hands_names_the_delegate_where_a_deputy_came_too(hall):
    member = db.session.get_one(Member, hall.house["dora"].member_id)
    deputy = make.user("Alex")
    make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id)
    with hall.at():
        line = {"name": "Alex", "organisation": member.name, "member_id": member.id, "user_id": deputy.id}
        add_attendee(hall.house["staff"], hall.meeting, presence=Presence.PRESENT, **line)
    db.session.commit()
    hands = hall.press(hall.block(2), "Put to the vote", "Show of hands")
    named = lxml.html.fromstring(hands).xpath("//small/bdi/text()")
    assert ("Dora" in named, "Alex" in named) == (True, False)


@pytest.mark.slow
def test_those_online_and_their_proxies_get_no_paper_and_the_minutes_say_so(hall):
    hall.mark("dora", made=Mark.ONLINE)
    step = hall.press(hall.block(3), "Put to the vote")
    assert lxml.html.fromstring(step).get_element_by_id(f"online-{hall.items[2]}").text_content().count("Dora") == 1
    step = hall.press(step, "On paper")
    assert "Hand out 4 ballot papers" in step
    assert "Hand out 4 ballot papers" in hall.get(f"/meetings/items/{hall.items[2]}/ballot/count", headers=SWAP).text
    rest = {"marks2": 1, "blank": 0, "invalid": 0, "teller": "Tom", "second_teller": "Tia"}
    assert "You counted 6 ballots" in hall.press(step, "Close with these totals", marks1=5, **rest)
    hall.press(step, "Close with these totals", marks1=3, **rest)
    hall.mark("dora")
    assert "You counted 5 ballots" in hall.correct(3, hall.election, marks1=4).text
    assert "would change the outcome" in hall.correct(3, hall.election, marks1=1, marks2=3).text
    hall.correct(3, hall.election, marks2=0, invalid=1)
    minutes = hall.read("~/minutes")
    assert (
        "4 attended in person. The following attended online and had no ballot paper: Clinic M04; Clinic M09."
        in minutes
    )
    assert "Ballots: 3 valid, 0 blank, 1 invalid." in minutes
    assert "to “Dora: 3; Nora: 0;" in hall.read("/decisions/2026-001/certificate")


@pytest.mark.slow
def test_the_minutes_give_the_mover_every_absent_member_the_notice_and_each_quorum_once(app, at_d):
    hall = Assembly(app)
    make.member(db.session.get_one(Member, hall.house.members["M01"]).category, "M10", "Clinic without a delegate")
    hall.prepare(3, "Hours", "We open at eight.")
    hall.call()
    with clock.frozen_at(hall.meeting.called_at):
        send_all()
    same = {name: getattr(hall.meeting, name) for name in ("starts_at", "ends_at", "mode")}
    with clock.frozen_at(hall.now - timedelta(days=1)):
        move_meeting(hall.house["staff"], hall.meeting, place="Room 9", **same)
        send_all()
    moved = mails("meeting-moved")[0]
    assert moved.subject == "Updated details: Annual assembly"
    assert re.findall(r"Previous\w* \w+", moved.text) == ["Previous venue"]
    hall.mark(*NAMES[:7])
    hall.count(3, "Put to the vote", 6, 1)
    hall.circulate()
    hall.approve()
    minutes = hall.read("~/minutes")
    for words in ("Proposed by Board.", "Absent (4)", "Clinic without a delegate.", "10. Days required: 7"):
        assert words in minutes
    assert minutes.count("7 of the 10") == 1
    assert "7 of 10 were present or represented" in hall.read("/decisions/2026-001/certificate")


def test_the_ballot_of_a_board_speaks_of_seats(app, at_d):
    house = found()
    rule = RULE | {"criteria": [RULE["criteria"][0] | {"base": "entitled"}]}
    usual = {"counting": "heads", "opening_days": 7, "review_days": 0, "in_force_from": date(2020, 1, 1)}
    draft = ProfileDraft(code="board", name="Board", body=house.board, rule=rule, source="Article 1", **usual)
    motion = draft_motion(house["staff"], title="Lease", text="We sign it.", mover="", subjects=())
    vote = prepare_vote(house["staff"], motion, store_version(house["staff"], draft))
    open_vote(house["staff"], vote, closes_at=clock.now() + timedelta(days=7))
    address = f"/votes/{vote.id}"
    ballot = app.test_client().as_user(house.people["irene"]).get(address).text
    assert "0 of 3 seats have voted." in ballot
    assert "of all seats vote in favour" in ballot

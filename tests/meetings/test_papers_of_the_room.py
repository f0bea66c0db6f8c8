"""What the loser's lawyer looks for in minutes, certificates and emails."""

from dataclasses import replace
from datetime import timedelta

import lxml.html
import pytest
from flask import g

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import add_attendee, end_meeting, mark_rest
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import forget_addresses, prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.motions import draft_motion
from tests.support import factories as make
from tests.support.assembly import NAMES, ORDINARY, Assembly
from tests.support.meetings import mails
from tests.support.pages import has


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


def read(hall, address):
    return " ".join(lxml.html.fromstring(hall.get(address).text).text_content().split())


def count(hall, step, dora, nora):
    hall.press(step, "Close with these totals", marks1=dora, marks2=nora, blank="1")


@pytest.mark.slow
def test_minutes_and_certificate_give_the_proxy_the_blank_the_term_and_a_declined_seat(hall):
    step = hall.press(hall.block(3), "Put to the vote")
    assert "Nora has no account" in step
    count(hall, hall.press(step, "Show of hands"), "4", "1")
    for address in ("~/minutes", "/decisions/2026-001/certificate"):
        paper = read(hall, address)
        assert "The term of Dora runs from Mon 30 Nov 2026 to Wed 29 Nov 2028." in paper
        assert "Ballots: 5 valid, 1 blank, 0 invalid." in paper
        assert "By proxy: Clinic M09" in paper
    assert "totals." not in read(hall, f"/votes/{hall.election}/certificate")
    hall.post(f"/votes/{hall.election}/seats", declines="Dora")
    for address in ("~/minutes", "/decisions/2026-001/certificate"):
        assert "Dora declined the seat." in read(hall, address)


@pytest.mark.slow
def test_the_true_winner_of_a_miscount_is_invited_and_the_minutes_tell_the_whole_story(hall):
    step = hall.press(hall.block(3), "Put to the vote", "Show of hands", "Withdraw the vote")
    count(hall, hall.press(step, "Vote again", "Show of hands"), "4", "1")
    count(hall, hall.press(hall.block(3), "Miscounted?", "Show of hands", miscount="Swapped."), "1", "4")
    minutes = read(hall, "~/minutes")
    assert minutes.count("was stopped, and its ballots were not counted") == 1
    assert "Miscounted in the meeting and recounted: Swapped." in minutes
    assert "The term of Nora runs" in minutes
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
    assert "There is no quorum" not in second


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

"""A seat changes hands while the board meets: the minutes keep its start, and the next vote goes by now."""

from datetime import timedelta
from urllib.parse import urlsplit

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.attendance import add_attendee, mark_rest
from govern.meetings.actions.calling import call_meeting, move_meeting
from govern.meetings.actions.voting import FloorMotion, put_to_vote
from govern.meetings.queries.attendance import list_attendance, list_invited, list_with_movements
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.presence import count_came, count_here
from govern.meetings.queries.roll_calls import count_roll_call, find_opening
from govern.meetings.rules.lifecycle import ItemKind, Presence
from govern.people.accounts.actions.appointments import end_before
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.services.notifications.models import Mail
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes.actions.room import close_in_room
from govern.voting.votes.queries.ballots import list_named_ballots
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice, Room
from tests.support import factories
from tests.support import votes as story
from tests.support.elected_board import Board
from tests.support.mailbox import Mailbox, send_all
from tests.support.meetings import START, plan
from tests.support.pages import has, text_in

pytestmark = pytest.mark.ci

AFTER_THE_RESULT = START + timedelta(minutes=65)


class Sitting:
    """Bo, Ada and Cy sit on a board that has been called to meet."""

    def __init__(self):
        self.board = Board()
        for name, seat in {"Bo": "Treasurer", "Ada": "Seat 4", "Cy": "Seat 5"}.items():
            self.board.sit(name, seat, days_left=None)
        self.staff = self.board.staff
        self.rule_id = story.adopt(self.board.house, story.simple(), code="board", body=self.board.body).id
        with clock.frozen_at(START - timedelta(days=10)):
            self.id = plan({"staff": self.staff}, self.board.body, agenda=[("Fair", ItemKind.DISCUSSION, "")]).id
            call_meeting(self.staff, self.meeting)

    @property
    def meeting(self):
        return get_meeting(self.id)

    def terms_of(self, name):
        held = select(Appointment).filter_by(user_id=self.board.people[name].id)
        return db.session.scalars(held.where(Appointment.seat_id.is_not(None))).all()

    def end_terms(self, *names):
        for name in names:
            for term in self.terms_of(name):
                end_appointment(self.staff, term)

    def plan_handover(self, awaits=None):
        """Let Abe follow Bo a week after the day of the meeting."""
        day = START.date() + timedelta(days=7)
        end_before(self.staff, self.terms_of("Bo")[0], day)
        seat_id = self.board.seats["Treasurer"]
        appoint(
            self.staff,
            self.board.people["Abe"],
            Capacity.SEAT,
            Role.SEAT,
            seat_id=seat_id,
            valid_from=day,
            awaits=awaits,
        )
        db.session.commit()

    def move_to(self, start):
        end = start + timedelta(hours=1)
        move_meeting(self.staff, self.meeting, starts_at=start, ends_at=end, place="Hall", mode=self.meeting.mode)

    def told(self, kind):
        """Return the name of the receiver of each email of this kind."""
        names = select(User.name).join(Mail, Mail.user_id == User.id)
        return sorted(db.session.scalars(names.where(Mail.key.startswith(kind))))

    def tick_all(self):
        mark_rest(self.staff, self.meeting, Presence.PRESENT)

    def open_vote(self):
        """Return who can raise a hand, by seat."""
        motion = FloorMotion("Fair", "We go to the fair.", get_profile(self.rule_id))
        vote = put_to_vote(self.staff, list_items(self.id)[0], Room.HANDS, motion, waives_notice=True)
        self.vote_id = vote.id
        labels = {seat_id: label for label, seat_id in self.board.seats.items()}
        return {labels[voice.elector.seat_id]: voice.person for voice in list_voices(vote)}


@pytest.fixture
def sitting(app, at_d):
    return Sitting()


def test_the_next_vote_is_the_winners_and_not_the_old_holders(sitting):
    with clock.frozen_at(START):
        sitting.tick_all()
        sitting.board.elect("Treasurer", "Ada", "Cy")
    with clock.frozen_at(AFTER_THE_RESULT):
        assert count_came(sitting.meeting, list_attendance(sitting.id)).quorums[0].here == 3
        assert count_here(sitting.meeting).quorums[0].here == 2
        assert sitting.open_vote() == {"Treasurer": "Ada", "Seat 5": "Cy"}


def test_a_list_that_is_begun_after_the_handover_counts_the_opening_as_it_was(sitting):
    with clock.frozen_at(START):
        sitting.board.elect("Treasurer", "Ada", "Cy")
    with clock.frozen_at(AFTER_THE_RESULT):
        sitting.tick_all()
        quorums = count_roll_call(sitting.meeting, find_opening(sitting.id), list_with_movements(sitting.id))
        assert quorums[0].here == 3


def test_a_winner_from_outside_counts_once_he_is_on_the_list(app, sitting):
    winner_id = sitting.board.people["Abe"].id
    with clock.frozen_at(START):
        sitting.tick_all()
        sitting.board.elect("Treasurer", "Abe", "Cy")
    with clock.frozen_at(AFTER_THE_RESULT):
        assert count_here(sitting.meeting).quorums[0].here == 2
        secretary = app.test_client().as_user(sitting.staff.user_id)
        db.session.commit()
        assert has(secretary.get(f"/meetings/{sitting.id}/attendance/people"), "alternates")
        register = f"/meetings/{sitting.id}/attendance"
        assert has(secretary.get(register, follow_redirects=True), "new-holders")
        address = f"/meetings/{sitting.id}/attendance/alternates"
        assert secretary.post(address, data={"person": winner_id}, follow_redirects=True).status_code == 200
        assert not has(secretary.get(register, follow_redirects=True), "new-holders")
        assert [line.name for line in list_attendance(sitting.id) if line.seat_id] == ["Bo", "Ada", "Cy"]
        assert sitting.open_vote() == {"Treasurer": "Abe", "Seat 4": "Ada", "Seat 5": "Cy"}
        minutes = lxml.html.fromstring(secretary.get(f"/meetings/{sitting.id}/minutes").text)
    said = " ".join(minutes.get_element_by_id("handovers").text_content().split())
    assert said.startswith(
        "Bo ceased to be a member of this body during the meeting. Abe took over the “Treasurer (Member M01)” seat"
    )
    assert "Guests" not in minutes.text_content()


def test_a_raised_hand_keeps_its_name_when_the_seat_changes_hands(app, sitting):
    with clock.frozen_at(START):
        sitting.tick_all()
        sitting.open_vote()
    with clock.frozen_at(START + timedelta(minutes=1)):
        vote = get_vote(sitting.vote_id)
        hands = {voice.elector.id: Choice.NO if voice.person == "Bo" else Choice.YES for voice in list_voices(vote)}
        close_in_room(sitting.staff, vote, hands=hands)
        sitting.board.elect("Treasurer", "Ada", "Cy")
    with clock.frozen_at(AFTER_THE_RESULT):
        named = {row.voter: row.choice for row in list_named_ballots(vote) if row.choice}
        assert named == {"Bo": "no", "Ada": "yes", "Cy": "yes"}
        winner = app.test_client().as_user(sitting.board.people["Ada"].id, f"seat:{sitting.board.seats['Treasurer']}")
        db.session.commit()
        assert "Bo voted against" in winner.get(f"/votes/{sitting.vote_id}").text


@pytest.mark.parametrize("ahead", [timedelta(minutes=61), timedelta(days=3)])
def test_a_handover_before_the_start_reaches_the_list_without_any_job(sitting, ahead):
    # The election is open for an hour.
    with clock.frozen_at(START - ahead):
        assert sitting.board.elect("Treasurer", "Abe", "Cy").declared_at <= START
        db.session.commit()
    with clock.frozen_at(START + timedelta(minutes=1)):
        sitting.tick_all()
        assert sitting.open_vote() == {"Treasurer": "Abe", "Seat 4": "Ada", "Seat 5": "Cy"}


@pytest.mark.parametrize(("winner", "other_seats"), [("Ada", {}), ("Abe", {"Seat 4": "Ada"})])
def test_whoever_has_arrived_stays_present_in_their_new_seat(sitting, winner, other_seats):
    with clock.frozen_at(START - timedelta(minutes=30)):
        add_attendee(sitting.staff, sitting.meeting, name="Abe", organisation="", presence=Presence.PRESENT)
        sitting.tick_all()
        sitting.end_terms("Bo", winner)
        sitting.board.sit(winner, "Treasurer", days_left=None)
        db.session.commit()
    with clock.frozen_at(START + timedelta(minutes=1)):
        assert sorted(line.name for line in list_attendance(sitting.id)) == ["Abe", "Ada", "Bo", "Cy"]
        assert "Bo" not in [person.name for person in list_invited(sitting.id)]
        voters = sitting.open_vote()
        assert voters == {"Treasurer": winner, "Seat 5": "Cy"} | other_seats
        opening = count_roll_call(sitting.meeting, find_opening(sitting.id), list_with_movements(sitting.id))[0]
        assert (opening.here, opening.entitled) == (len(voters), count_here(sitting.meeting).quorums[0].entitled)
    assert sitting.told("meeting-called") == ["Ada", "Bo", "Cy"]


def test_a_holder_who_is_appointed_again_is_not_taken_off_the_list_in_between(sitting):
    with clock.frozen_at(START - timedelta(days=3)):
        with db.session.begin_nested():
            sitting.end_terms("Bo")
        sitting.board.sit("Bo", "Treasurer", days_left=None)
        db.session.commit()
    assert sitting.told("meeting-left") == []
    assert sitting.told("meeting-called") == ["Ada", "Bo", "Cy"]


def test_a_meeting_that_is_moved_invites_who_is_in_office_on_its_new_day(sitting):
    with clock.frozen_at(START - timedelta(days=3)):
        sitting.plan_handover()
        assert sitting.told("meeting-left") == []
        send_all()
        sitting.move_to(START + timedelta(days=14))
    assert sorted(line.name for line in list_attendance(sitting.id)) == ["Abe", "Ada", "Cy"]
    assert sitting.told("meeting-left") == ["Bo"]
    assert sitting.told("meeting-moved") == ["Ada", "Cy"]
    assert sitting.told("meeting-called") == ["Abe", "Ada", "Bo", "Cy"]


def test_whoever_loses_or_regains_a_meeting_by_a_move_is_told_what_is_true(sitting):
    box = Mailbox()
    address = sitting.board.people["Bo"].email
    with clock.frozen_at(START - timedelta(days=9)):
        first_notice = box.one("meeting-called", to=address)
        sitting.plan_handover()
        sitting.move_to(START + timedelta(days=14))
        farewell = box.one("meeting-left", to=address)
        farewell.says(f"has been moved to {farewell.facts['Date and time']}")
        assert farewell.facts["Previously scheduled for"] == first_notice.facts["Date and time"]
        sitting.move_to(START)
        assert box.one("meeting-called", to=address).subject == first_notice.subject


def test_a_member_who_changes_seats_gets_no_second_notice(sitting):
    with clock.frozen_at(START - timedelta(days=9)):
        Mailbox().one("meeting-called", to=sitting.board.people["Ada"].email)
        sitting.board.elect("Treasurer", "Ada", "Cy")
        db.session.commit()
    assert sitting.told("meeting-left") == ["Bo"]
    assert sitting.told("meeting-called") == ["Ada", "Bo", "Cy"]


def test_a_successor_who_follows_the_notice_too_early_hears_when_his_role_begins(app, sitting):
    with clock.frozen_at(START - timedelta(days=3)):
        sitting.plan_handover()
        sitting.move_to(START + timedelta(days=14))
        successor = app.test_client().as_user(sitting.board.people["Abe"].id)
        db.session.commit()
        refusal = successor.get(f"/meetings/{sitting.id}")
    assert refusal.status_code == 403
    assert "Your role (Treasurer, Board) begins on Mon 7 Dec 2026. Until then" in text_in(refusal, "main")


def test_a_successor_can_accept_and_reply_before_his_first_day(app, sitting):
    box = Mailbox()
    address = sitting.board.people["Abe"].email
    with clock.frozen_at(START - timedelta(days=3)):
        sitting.plan_handover(Awaits.PERSON)
        sitting.move_to(START + timedelta(days=14))
        notice = box.one("meeting-called", to=address)
        db.session.commit()
        landing = app.test_client().post(urlsplit(notice.button).path, follow_redirects=True)
        assert has(landing, "answers")
        assert box.one("meeting-called", to=address).subject.startswith("Will you attend?")


@pytest.mark.parametrize(("delay", "present"), [(timedelta(minutes=15), 3), (timedelta(days=14), 0)])
def test_an_arrival_counts_only_for_its_own_day(sitting, delay, present):
    with clock.frozen_at(START - timedelta(minutes=30)):
        sitting.tick_all()
        sitting.move_to(START + delay)
        db.session.commit()
    with clock.frozen_at(START + delay + timedelta(minutes=5)):
        assert count_here(sitting.meeting).quorums[0].here == present
        sitting.tick_all()
        assert count_roll_call(sitting.meeting, find_opening(sitting.id), list_with_movements(sitting.id))[0].here == 3


def test_somebody_whose_seat_passes_to_their_other_account_is_listed_once(sitting):
    with clock.frozen_at(START - timedelta(minutes=30)):
        sitting.tick_all()
        sitting.end_terms("Bo")
        sitting.board.people["Bo"] = factories.user("Bo", "bo.again@example.org")
        sitting.board.sit("Bo", "Treasurer", days_left=None)
        db.session.commit()
        assert sorted(line.name for line in list_attendance(sitting.id)) == ["Ada", "Bo", "Cy"]


def test_a_refusal_does_not_tell_a_sitting_member_that_his_role_is_yet_to_begin(app, sitting):
    day = START.date() + timedelta(days=7)
    holder = sitting.board.people["Bo"]
    end_before(sitting.staff, sitting.terms_of("Bo")[0], day)
    appoint(sitting.staff, holder, Capacity.SEAT, Role.SEAT, seat_id=sitting.board.seats["Treasurer"], valid_from=day)
    client = app.test_client().as_user(holder.id)
    db.session.commit()
    assert "You do not have a role that" in text_in(client.get(f"/meetings/{sitting.id}/attendance"), "main")

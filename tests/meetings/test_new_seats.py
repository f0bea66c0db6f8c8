"""An election gives a body the seats that it lacks, and no more than were announced."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.meetings.actions.attendance import end_meeting, mark_rest
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.queries import list_seats
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import find_further
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision
from tests.support import factories as make
from tests.support.assembly import NAMES, Assembly
from tests.support.decided import confirm
from tests.support.elected_board import Board
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import refusal, text_in
from tests.support.seats import press

pytestmark = pytest.mark.ci

TOO_FEW = "Not enough ordinary seats"


def bench(body_id):
    """(seat, holder) by position."""
    db.session.expire_all()
    seats = list_seats(body_id)
    holders = {held.seat_id: user.name for held, user in list_seat_holders([seat.id for seat in seats], today_here())}
    return [(seat.label, holders.get(seat.id)) for seat in seats]


@pytest.fixture
def board(app, at_d):
    made = Board()
    made.body = make.body("NEW", "New board", BodyKind.BOARD)
    return made


def prepared_page(app, board, vote):
    db.session.commit()
    vote_id = vote.id
    return text_in(app.test_client().as_user(board.staff.user_id).get(f"/votes/{vote_id}"), "fills")


@pytest.mark.parametrize(("has", "adds"), [(0, "adds 3 seats"), (2, "adds 1 seat")])
def test_the_page_of_an_online_election_says_how_many_seats_it_adds(app, board, has, adds):
    for position in range(has):
        make.seat(board.body, position + 1, "Old seat")
    said = prepared_page(app, board, board.prepare(None, "Ada", "Bo", "Cy", seats=3))
    assert adds in said
    assert TOO_FEW not in said


def test_an_election_adds_no_seat_to_a_board_whose_seats_are_only_taken(app, board):
    for position, name in enumerate(("Abe", "Cy"), 1):
        board.seats[name] = make.seat(board.body, position, "Old seat").id
        board.sit(name, name, days_left=None)
    board.decide(board.open(board.prepare(None, "Ada", "Bo", seats=2)), *["Ada Bo"] * 4)
    assert bench(board.body.id) == [("Old seat", "Abe"), ("Old seat", "Cy")]
    assert TOO_FEW in prepared_page(app, board, board.prepare(None, "Ada", "Bo", seats=2))


@pytest.mark.parametrize(("has_ordinary_seat", "seats"), [(False, 5), (True, 3)])
def test_offices_count_as_seats_of_a_board_that_has_ordinary_ones(board, has_ordinary_seat, seats):
    make.seat(board.body, 1, "Chair", is_chair=True)
    make.seat(board.body, 2, "Treasurer", is_office=not has_ordinary_seat)
    board.decide(board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=3)), *["Ada Bo Cy"] * 4)
    assert len(bench(board.body.id)) == seats


@pytest.mark.parametrize("added_meanwhile", [0, 1])
def test_the_winners_of_an_online_election_sit_at_once(board, added_meanwhile):
    vote = board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=2))
    if added_meanwhile:
        make.seat(board.body, 1, "Board member")
    board.decide(vote, "Ada Bo", "Ada Bo", "Ada Bo", "Ada Cy")
    assert bench(board.body.id) == [("Board member", "Ada"), ("Board member", "Bo")]


def test_an_election_adds_no_more_seats_than_its_ballot_said(board):
    old = make.seat(board.body, 1, "Old seat")
    vote = board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=2))
    db.session.delete(old)
    board.decide(vote, "Ada Bo", "Ada Bo", "Ada Bo", "Ada Cy")
    assert bench(board.body.id) == [("Board member", "Ada")]


def test_a_run_off_fills_the_seat_that_the_first_ballot_left_open(board):
    vote = board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=2))
    board.decide(vote, "Ada Bo", "Ada Bo", "Ada Cy", "Ada", "Ada")
    assert bench(board.body.id) == [("Board member", "Ada"), ("Board member", None)]
    board.decide(board.open(find_further(vote)), "Bo", "Bo", "Bo", "Cy")
    assert bench(board.body.id) == [("Board member", "Ada"), ("Board member", "Bo")]


def test_an_election_that_elects_nobody_adds_no_seat(board):
    board.decide(board.open(board.prepare(None, "Ada", "Bo", "Cy", seats=2)))
    assert bench(board.body.id) == []


class Founding(Assembly):
    """An assembly that met on paper, and elected a board that has no seats in Govern."""

    def __init__(self, app, announced=0):
        super().__init__(app)
        staff = self.house["staff"]
        self.body_id = make.body("NEW", "New board", BodyKind.BOARD).id
        if announced:
            motion = draft_motion(staff, title="Board", text="The assembly elects.", mover="", subjects=())
            options = [OptionDraft(name.title(), user_id=self.house.people[name]) for name in NAMES[:3]]
            contest = ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, seats=announced, body_id=self.body_id)
            attach_vote(staff, self.item(3), prepare_contest(staff, motion, get_profile(self.ordinary), contest).id)
        self.call()
        self.mark("irene", *NAMES[:7])
        with self.at(60):
            mark_rest(staff, self.meeting, Presence.ABSENT)
            end_meeting(staff, self.meeting)
        db.session.commit()
        self.now += timedelta(days=2)
        self.form = f"/meetings/items/{self.items[2]}/elected?body={self.body_id}"

    def enter(self, *names, form=None, **typed):
        typed |= {f"seat_new{row}": self.house.people[name] for row, name in enumerate(names) if name}
        return press(self.staff, self.staff.get(form or self.form), "form-card", **typed)

    def confirm(self):
        return confirm(self.app.test_client().as_user(self.house.people["irene"]), self.key)


def test_an_election_in_the_minutes_makes_the_offices_that_it_fills(app, at_d):
    hall = Founding(app)
    with hall.at(0):
        newcomer = {"name_new5": "Nuno Reis", "email_new5": "nuno@example.org"}
        assert hall.enter("hana", None, None, "owen", "grace", **newcomer).status_code == 303
        assert [holder for _seat, holder in bench(hall.body_id)] == [None] * 4
        assert hall.confirm().status_code == 303

        assert bench(hall.body_id) == [
            ("President", "Hana"),
            ("Treasurer", "Owen"),
            ("Board member", "Grace"),
            ("Board member", "Nuno Reis"),
        ]
        assert [seat.kind for seat in list_seats(hall.body_id)] == ["chair", "office", "ordinary", "ordinary"]
        [decision] = stored(Decision)
        assert hall.read(f"/decisions/{decision.number}").count("This seat is new.") == 4
        assert faults_of_check() == []


def test_new_seats_go_when_the_entry_is_changed_or_deleted(app, at_d):
    hall = Founding(app)
    with hall.at(0):
        hall.enter("hana", "owen")
        vice_id = list_seats(hall.body_id)[1].id
        edited = hall.enter("grace", form="/meetings/decided/1/elected", **{f"seat{vice_id}": 0})
        assert edited.status_code == 303
        assert bench(hall.body_id) == [("President", None), ("Board member", None)]

        assert hall.staff.post("/meetings/decided/1/delete").status_code == 303
        assert bench(hall.body_id) == []
        assert faults_of_check() == []


def test_the_minutes_cannot_add_more_ordinary_seats_than_the_notice_announced(app, at_d):
    hall = Founding(app, announced=2)
    with hall.at(0):
        assert "than the notice announced (2)" in refusal(hall.enter("hana", "owen", "grace"))
        assert bench(hall.body_id) == []
        assert hall.enter("hana", "owen").status_code == 303
        hall.confirm()
        assert bench(hall.body_id) == [("Board member", "Hana"), ("Board member", "Owen")]

"""Who has a seat in each hour of the day of an election, and who is told when its winner declines."""

from datetime import timedelta

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.queries.term_dates import is_elected_term
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.queries.validity import in_office_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.interests.actions import confirm
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.actions.declining import decline_seat
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.rules.ballots import read_fields
from tests.support import contests
from tests.support import votes as story
from tests.support.elected_board import DAY, Board
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored

pytestmark = pytest.mark.ci

MINUTE = timedelta(minutes=1)


@pytest.fixture
def board(lite_app, at_d):
    board = Board()
    # The most votes win, so that a runner-up can move up.
    board.rule = story.adopt(board.house, story.simple(), terms=Terms(purpose="election"))
    return board


def sitting_at(board, moment):
    labels = {seat_id: label for label, seat_id in board.seats.items()}
    statement = select(Appointment).where(Appointment.seat_id.in_(labels), in_office_on(today_here(), at=moment))
    return sorted((labels[each.seat_id], each.user.name) for each in db.session.scalars(statement))


def last_days(board, name):
    return [term.last for term in list_terms(body_id=board.body.id, user_id=board.people[name].id)]


def kinds_sent(board, name):
    return [mail.key.partition(":")[0] for mail in stored(Mail) if mail.to == board.people[name].email]


@pytest.mark.parametrize("days_left", [-10, None])
def test_every_hour_has_one_holder_even_if_the_result_is_annulled(board, days_left):
    board.sit("Bo", "Chair", days_left=days_left)
    board.sit("Ada", "Vice chair", days_left=300)
    before = [("Chair", "Bo"), ("Vice chair", "Ada")]
    decision = board.elect("Chair", "Ada", "Cy")
    declared = decision.declared_at
    assert last_days(board, "Bo") == [today_here()]
    assert sitting_at(board, declared - MINUTE) == before
    assert sitting_at(board, declared + MINUTE) == [("Chair", "Ada")]

    with clock.frozen_at(declared + 2 * MINUTE):
        annul(board.staff, decision, reason="Miscounted")
    assert sitting_at(board, declared - MINUTE) == before
    assert sitting_at(board, declared + MINUTE) == [("Chair", "Ada")]
    assert sitting_at(board, declared + 3 * MINUTE) == before
    assert [term for term in list_terms(body_id=board.body.id) if term.ends and term.ends < term.first] == []


def test_a_seat_declined_on_its_first_day_leaves_the_old_terms_whole(board):
    board.sit("Bo", "Chair", days_left=-10)
    board.sit("Ada", "Vice chair", days_left=300)
    before = [(term.user.name, term.first, term.ends) for term in list_terms(body_id=board.body.id)]
    decline_seat(board.staff, board.elect("Chair", "Ada", "Cy"), "Ada", move_up=False)
    after = [(term.user.name, term.first, term.ends) for term in list_terms(body_id=board.body.id)]
    assert sorted(after) == sorted(before)
    to_winner = [mail.text for mail in stored(Mail) if mail.to == board.people["Ada"].email]
    assert any("Vice chair" in text.partition("You are giving up:")[2] for text in to_winner)
    assert any("Bo keeps the seat Chair." in text for text in to_winner)


def test_who_moves_to_a_vacant_seat_never_sits_twice(board):
    board.sit("Ada", "Vice chair", days_left=300)
    declared = board.elect("Chair", "Ada", "Cy").declared_at
    assert sitting_at(board, declared - MINUTE) == [("Vice chair", "Ada")]
    assert sitting_at(board, declared + MINUTE) == [("Chair", "Ada")]


def test_returning_does_not_invite_an_imported_holder(board):
    board.sit("Bo", "Chair", days_left=-10).awaits = Awaits.INVITATION
    decision = board.elect("Chair", "Ada", "Cy")
    sent = kinds_sent(board, "Bo")
    with clock.frozen_at(clock.now() + DAY):
        decline_seat(board.staff, decision, "Ada", move_up=False)
    assert last_days(board, "Bo") == [None, today_here()]
    assert kinds_sent(board, "Bo") == sent


@pytest.mark.parametrize("days_later", [0, 5])
def test_an_interrupted_term_still_rests_on_its_election(board, days_later):
    first = board.elect("Vice chair", "Ada", "Bo")
    second = board.elect("Chair", "Ada", "Bo")
    with clock.frozen_at(second.declared_at + days_later * DAY):
        annul(board.staff, second, reason="No notice")
        parts = db.session.scalars(select(Appointment).filter_by(seat_id=board.seats["Vice chair"])).all()
        assert [is_elected_term(part) for part in parts] == [True, True]
        annul(board.staff, first, reason="No notice")
        assert board.holders() == []


def test_an_interrupted_term_goes_on_if_its_own_successor_declines(board):
    board.sit("Ada", "Vice chair", days_left=10)
    decisions = {"Bo": board.elect("Vice chair", "Bo", "Cy"), "Ada": board.elect("Chair", "Ada", "Cy")}
    for name in ("Ada", "Bo"):
        with clock.frozen_at(clock.now() + DAY):
            decline_seat(board.staff, decisions[name], name, move_up=False)
    assert board.holders(11) == [("Vice chair", "Ada")]


@pytest.mark.parametrize("days_left", [-10, None, 10])
def test_the_old_holder_returns_only_when_nobody_moves_up(board, days_left):
    board.sit("Bo", "Treasurer", days_left=days_left)
    decision = board.elect("Treasurer", "Ada", "Cy")
    assert decline_seat(board.staff, decision, "Ada", move_up=True) == "Cy"
    assert board.holders(11) == [("Treasurer", "Cy")]
    sent = kinds_sent(board, "Bo")
    assert (sent.count("ended"), sent.count("appointed")) == (1, 0)

    decline_seat(board.staff, decision, "Cy", move_up=True)
    assert board.holders(11) == [("Treasurer", "Bo")]
    assert kinds_sent(board, "Bo").count("appointed") == 1


def test_the_old_holder_returns_while_the_runner_up_cannot_be_seated(board):
    board.sit("Bo", "Treasurer", days_left=-10)
    decision = board.elect("Treasurer", "Ada", OptionDraft("Nora"))
    assert decline_seat(board.staff, decision, "Ada", move_up=True) == "Nora"
    assert board.holders() == [("Treasurer", "Bo")]


@pytest.mark.reads_back("mail:seat-declined")
def test_the_body_and_the_winner_are_told_that_the_seat_was_declined(board):
    board.sit("Bo", "Seat 4", days_left=300)
    decision = board.elect("Treasurer", "Ada", "Cy")
    box = Mailbox()
    decline_seat(board.staff, decision, "Ada", move_up=True)
    for name in ("Bo", "Ada"):
        mail = box.one("seat-declined", to=board.people[name].email)
        assert mail.items == ["- Ada was elected, but has declined the seat.", "- Cy will take the seat instead."]
    assert "ended" not in kinds_sent(board, "Ada")


def test_a_ballot_keeps_the_name_of_the_holder_who_cast_it(lite_app, board):
    board.people["Bo"].name = "Bo Lindqvist"
    board.sit("Bo", "Treasurer", days_left=-10)
    board.rule = story.adopt(
        board.house, story.simple(), code="board", body=board.body, terms=Terms(purpose="election")
    )
    vote = board.open(board.prepare("Treasurer", "Ada", "Cy"))
    holder = find_actor(board.people["Bo"].id, f"seat:{board.seats['Treasurer']}")
    marks = {"mark": [str(contests.numbers(vote)["Ada"])]}
    confirm(holder)
    cast_content(holder, vote.id, read_fields(get_contest(vote.id).paper, marks))
    decision = board.decide(vote)
    assert board.holders() == [("Treasurer", "Ada")]
    paths = (f"/votes/{vote.id}", f"/decisions/{decision.number}", f"/decisions/{decision.number}/dossier")
    with story.after_closing(vote):
        staff = lite_app.test_client().as_user(board.house.staff_user.id)
        db.session.commit()
        for path in paths:
            assert "<bdi>Bo Lindqvist</bdi>" in staff.get(path, follow_redirects=True).text, path


@pytest.mark.parametrize(("decliners", "proposed"), [(["Ada"], {"Cy"}), (["Ada", "Cy"], set())])
def test_a_by_election_proposes_nobody_who_declined(lite_app, board, decliners, proposed):
    decision = board.elect("Treasurer", "Ada", "Cy")
    for name in decliners:
        decline_seat(board.staff, decision, name, move_up=True)
    address = f"/votes/options/new?follows={decision.vote_id}"
    staff = lite_app.test_client().as_user(board.house.staff_user.id)
    db.session.commit()
    form = lxml.html.fromstring(staff.get(address).text).get_element_by_id("contest-form")
    assert {value for _name, value in form.form_values()} & {"Ada", "Cy"} == proposed

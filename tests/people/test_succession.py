"""The page on which a person leaves, and what a successor takes over."""

from dataclasses import replace
from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import get_appointment, get_user, list_held, list_seat_holders, list_staff
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.queries.term_dates import dates_of_term, find_term_request
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.queries import get_seat
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, today_here
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.mails.readers import readers_of
from govern.tasks.models import Task
from govern.tasks.rules import Share, owner_of
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.votes.models import Ballot
from tests.support import factories, votes
from tests.support.edits import post_seen
from tests.support.elected_board import Board
from tests.support.mailbox import Mailbox
from tests.support.moving_in import mails_after_work
from tests.support.pages import flashed, refusal
from tests.support.seats import can_chair, holders_shown, leave, press

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
TERM_ENDS = date(2028, 3, 11)
NORA = {"name": "Nora Quill", "email": "nora@example.org"}


def nora_id():
    return find_person(**NORA).id


def roles_of(user_id):
    return {appointment.role: appointment.valid_to for appointment, _label in list_held(user_id, today_here())}


def billed(member_id):
    return [contact.email for contact in contacts_of([member_id], today_here())[member_id]]


@pytest.fixture
def andres(small):
    """A delegate on the board, with a task in each role, whose address is his member's too."""
    person = small.delegates[0]
    get_member(person.member_id).email = person.email
    get_appointment(small.seated_delegate.appointment_id).valid_to = TERM_ENDS
    usual = {"due_on": date(2027, 6, 1), "person_id": person.id, "created_at": clock.now()}
    factories.add(Task(title="Send the licence", member_id=person.member_id, **usual))
    factories.add(Task(title="Ask the lawyer", body_id=small.board_id, **usual))
    return person


def named_in_tasks():
    return list(db.session.scalars(select(Task.person_id).order_by(Task.id)))


def test_one_press_hands_everything_over_with_one_email_each(small, andres):
    assert leave(small.secretary.client(), andres.id, **NORA).status_code == 303
    assert roles_of(andres.id) == {}
    assert not get_user(andres.id).active
    assert roles_of(nora_id()) == {Role.DELEGATE: None, Role.SEAT: TERM_ENDS}
    assert named_in_tasks() == [nora_id(), nora_id()]
    assert billed(andres.member_id) == [NORA["email"]]
    assert sorted(mail.to for mail in Mailbox().take()) == sorted([andres.email, NORA["email"], small.chair.email])


def test_without_a_successor_only_the_task_of_the_board_still_names_the_person(small, andres):
    leave(small.secretary.client(), andres.id)
    assert named_in_tasks() == [None, andres.id]
    assert billed(andres.member_id) == []


def test_from_a_seat_only_that_seat_is_ticked(small, andres):
    stays = {f"role-{andres.appointment_id}": "stays"}
    leave(small.secretary.client(), andres.id, small.seated_delegate.appointment_id, **stays, **NORA)
    assert roles_of(andres.id) == {Role.DELEGATE: None}
    assert roles_of(nora_id()) == {Role.SEAT: TERM_ENDS}
    assert get_member(andres.member_id).email == andres.email


def test_the_successor_to_a_seat_gets_nothing_of_the_member(small, andres):
    leave(small.secretary.client(), andres.id, ends=[small.seated_delegate.appointment_id], **NORA)
    assert named_in_tasks() == [None, nora_id()]
    assert get_member(andres.member_id).email == ""


def test_a_planned_departure_changes_nothing_until_its_day_is_over(small, andres):
    leave(small.secretary.client(), andres.id, last_day="2026-11-30", **NORA)
    midnight = clock.end_of_day(date(2026, 11, 30), "America/Mexico_City")
    for moment, holder_id in ((midnight - timedelta(minutes=1), andres.id), (midnight, nora_id())):
        with clock.frozen_at(moment):
            mails_after_work()
            assert named_in_tasks() == [holder_id, holder_id]
            assert billed(andres.member_id) == [get_user(holder_id).email]
            assert get_user(andres.id).active is (holder_id == andres.id)


def test_a_members_administrator_sees_and_changes_only_that_members_part(app, small, andres):
    administrator = app.test_client().as_user(factories.delegate(get_member(andres.member_id), role=Role.MEMBER_ADMIN))
    address = f"/people/{andres.id}/leaving"
    for words in ("Primer vocal", "Ask the lawyer"):
        assert words in small.secretary.client().get(address).text
        assert words not in administrator.get(address).text
    assert leave(administrator, andres.id, ends=[small.seated_delegate.appointment_id]).status_code == 422
    assert leave(administrator, andres.id, last_day="2026-11-19").status_code == 422
    leave(administrator, andres.id, passes=["task:1", "task:2"], closes="y", **NORA)
    assert roles_of(andres.id) == {Role.SEAT: TERM_ENDS}
    assert named_in_tasks() == [None, andres.id]
    assert [appointment.awaits for appointment, _label in list_held(nora_id(), TODAY)] == [Awaits.SECRETARIAT]


def test_the_checks_of_an_invitation_hold_and_a_refusal_changes_nothing(small, andres):
    secretary = small.secretary.client()
    for successor, why in ((small.secretary, "appoint yourself"), (small.delegates[1], "two members")):
        assert why in refusal(leave(secretary, andres.id, name=successor.name, email=successor.email))
    assert "appointment document" in refusal(leave(secretary, andres.id, document="", **NORA))
    assert leave(small.chair.client(), small.chair.id, **NORA).status_code == 403
    assert len(roles_of(andres.id)) == 2
    assert Mailbox().take() == []


@pytest.mark.reads_back("mail:takes-over")
def test_the_vice_chair_moves_up_and_does_not_vote_twice(small):
    secretary = small.secretary.client()
    vice = small.vice_chair
    leave(secretary, small.chair.id, small.chair.appointment_id, email=vice.email)
    assert roles_of(vice.id) == {Role.CHAIR: None}
    assert can_chair(vice.client())
    assert not can_chair(small.chair.client())
    [mail] = Mailbox().take(to=vice.email)
    assert mail.items == ["- Consejo Directivo (chair)", "- Vicepresidente, Consejo Directivo"]


def test_in_an_open_vote_the_ballots_stay_with_their_seats(app, at_d):
    house = votes.found(board=True)
    rule = votes.adopt(house, votes.simple(), body=house.board)
    vote = votes.prepare(house, rule)
    votes.open_now(house, vote)
    page = f"/votes/{vote.id}"
    leaver, mover, other = [house.holders[code].id for code in list(house.holders)[:3]]
    seats = {
        user_id: list_terms(user_id=user_id, body_id=house.board.id)[0].appointment
        for user_id in (leaver, mover, other)
    }
    roles = {user_id: f"seat:{seat.seat_id}" for user_id, seat in seats.items()}
    appointment_ids = {user_id: seat.id for user_id, seat in seats.items()}
    movers_email = seats[mover].user.email
    for seat in seats.values():
        get_seat(seat.seat_id).member_id = None
    secretary = app.test_client().as_user(house.staff.user_id)
    for user_id, role in roles.items():
        assert (
            app.test_client().as_user(user_id, role).post(f"{page}/ballots", data={"choice": "yes"}).status_code == 303
        )
    assert leave(secretary, leaver, appointment_ids[leaver], email=movers_email).status_code == 303
    assert leave(secretary, other, appointment_ids[other], **NORA).status_code == 303
    factories.accept(app, NORA["email"])

    moved_up = app.test_client().as_user(mover, roles[leaver]).get(page).text
    assert "Each person can vote only once" in moved_up
    assert 'name="choice"' not in moved_up
    newcomer = app.test_client().as_user(nora_id())
    assert "That vote stands" in newcomer.get(page).text
    assert "That vote stands" in newcomer.post(f"{page}/ballots", data={"choice": "no"}).text
    assert db.session.scalars(db.select(Ballot.choice)).all() == ["yes"] * 3
    with clock.frozen_at(clock.now() + timedelta(days=20)):
        roll = secretary.get(f"{page}/roll").text
    assert get_user(other).name in roll
    assert "<bdi>Nora Quill</bdi>" not in roll


def test_inviting_to_an_occupied_seat_asks_about_its_holder(app, small):
    secretary = small.secretary.client()
    typed = NORA | {"role": "seat", "target": f"seat:{small.chair.seat_id}", "document": "Minutes"}
    question = press(secretary, secretary.get("/people/invite"), "invite", **typed)
    assert small.chair.name in refusal(question)
    assert press(secretary, question, "invite").status_code == 303
    assert holders_shown(secretary, small.board_id)["Presidenta"] == "Nora Quill"
    factories.accept(app, NORA["email"])
    assert can_chair(app.test_client().as_user(nora_id()))
    assert not can_chair(small.chair.client())


def test_the_last_secretary_stays_until_her_successor_accepts(app, small):
    secretary = small.secretary.client()
    for last_day in (TODAY, "2027-01-31"):
        assert "Invite a colleague first" in refusal(leave(secretary, small.secretary.id, last_day=last_day))
    leave(secretary, small.secretary.id, **NORA)
    assert secretary.get("/people").status_code == 200
    mailbox = Mailbox()
    nora = app.test_client()
    press(nora, nora.get(urlsplit(mailbox.one("invitation").button).path), "main")
    assert list_staff() == {nora_id()}
    assert set(roles_of(nora_id())) == {Role.SECRETARIAT, Role.ADMIN}
    assert not get_user(small.secretary.id).active
    assert len(mailbox.take(to=small.secretary.email)) == 1


def test_the_last_secretary_stays_until_her_last_day_too(app, small, at_d):
    leave(small.secretary.client(), small.secretary.id, last_day="2026-11-21", **NORA)
    factories.accept(app, NORA["email"])
    assert list_staff() == {small.secretary.id}
    with clock.frozen_at(at_d + timedelta(days=2)):
        mails_after_work()
        assert list_staff() == {nora_id()}


def test_the_chair_hears_of_a_holders_new_address(small):
    person = small.unaccepted_director
    post_seen(
        small.secretary.client(), f"/members/people/{person.id}/edit", {"name": person.name, "email": "x@example.org"}
    )
    assert Mailbox().one("address-corrected", to=small.chair.email).facts["New email address"] == "x@example.org"


def test_a_new_delegate_gets_the_bills_and_what_is_left_over_is_named(small, andres):
    secretary = small.secretary.client()
    passes = {f"role-{small.seated_delegate.appointment_id}": "passes"}
    answer = leave(secretary, andres.id, andres.appointment_id, **passes, **NORA)
    assert Role.SEAT in roles_of(nora_id())
    assert billed(andres.member_id) == [NORA["email"]]
    assert "Ask the lawyer" in flashed(secretary.get(answer.location), "warn")


def test_replies_go_to_the_new_secretary_once_she_accepts(app, small):
    get_cluster().help_email = small.secretary.email
    leave(small.secretary.client(), small.secretary.id, **NORA)
    assert small.secretary.email in Mailbox().one("invitation").message["Reply-To"]
    factories.accept(app, NORA["email"])
    assert NORA["email"] in Mailbox().one("ended").message["Reply-To"]


def test_a_task_that_names_an_invited_holder_goes_to_them_alone(small, andres):
    task = db.session.get_one(Task, 2)
    task.person_id = small.unaccepted_director.id
    assert list(readers_of(task)) == [small.unaccepted_director.id]


def test_a_task_that_was_left_behind_is_new_to_whoever_gets_it(small, andres):
    task = db.session.get_one(Task, 2)
    secretary = find_actor(small.secretary.id, "staff")
    edit_task(secretary, task, replace(editable_fields_of(task), share=Share(owner_of(task), small.treasurer.id)))
    Mailbox().one("task-assigned", to=small.treasurer.email).says("Ask the lawyer")


def test_whoever_is_invited_to_the_vacant_chairs_seat_is_the_chair(small):
    secretary = small.secretary.client()
    leave(secretary, small.chair.id)
    page = secretary.get(f"/people/invite?role=seat&target=seat:{small.chair.seat_id}")
    press(secretary, page, "invite", document="Minutes", **NORA)
    assert roles_of(nora_id()) == {Role.CHAIR: None}


def test_one_person_cannot_take_past_days_from_an_elected_term(lite_app, at_d):
    board = Board()
    board.elect("Chair", OptionDraft("Eva", email="eva@example.org"), "Abe")
    [(appointment, eva)] = list_seat_holders([board.seats["Chair"]], TODAY)
    appointment_id, eva_id = appointment.id, eva.id
    with clock.frozen_at(at_d + timedelta(days=10)):
        secretary = lite_app.test_client().as_user(board.staff.user_id)
        assert "was elected" in refusal(leave(secretary, eva_id, mistake="y"))
        answer = leave(secretary, eva_id, last_day="2026-11-25", **NORA)
        assert "Check the term of office for Nora Quill" in flashed(secretary.get(answer.location), "warn")
    appointment = get_appointment(appointment_id)
    assert dates_of_term(appointment).last == date(2026, 11, 30)
    assert find_term_request(appointment).last_day == date(2026, 11, 25)

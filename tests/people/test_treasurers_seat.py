"""The role of treasurer ends, renews and passes with the seat that carries it."""

from datetime import date, time
from random import Random

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.second_person import REOPENING
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.overview.routes.summaries import _roles_of
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.answerers import Answerers, list_members_of_answerers
from govern.people.accounts.queries.people import get_appointment, get_user, list_holders
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.bodies.actions.treasurer import give_role_to_seat
from govern.people.bodies.queries import get_seat
from govern.second_person import OpenRequest
from govern.services.cluster.queries import today_here
from govern.voting.elections.actions.declining import decline_seat
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.votes.actions.annulling import annul
from tests.support import factories
from tests.support.elected_board import DAY, Board
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, faults_of_check, stored
from tests.support.pages import has, refusal, to_do
from tests.support.seats import leave, press

pytestmark = pytest.mark.ci

HEAD = "Name,Office held,Body,First day,Last day,Email address\n"


def treasurers():
    return [user.name for user in list_holders({Role.TREASURER}, today_here())]


def questions(secretary):
    return [address for address in to_do(secretary.get("/")) if "/treasurers/" in address]


def appoint_treasurer(user_id):
    return factories.appointment(get_user(user_id), Capacity.OFFICE, Role.TREASURER).id


def test_the_secretariat_gives_a_seat_the_role_and_takes_it_away(small_cluster):
    secretary, holder = small_cluster.secretary.client(), small_cluster.treasurer
    page = f"/bodies/seats/{holder.seat_id}"
    assert holder.client().get("/ledger/").status_code == 403
    box = Mailbox()
    press(secretary, secretary.get(page), "treasurer")
    assert holder.client().get("/ledger/").status_code == 200
    assert not find_actor(holder.id, f"seat:{holder.seat_id}").has(Role.TREASURER)
    assert "Incluye la función de tesorero: Sí" in box.one("seat-changed", to=small_cluster.chair.email).text
    assert "y tesorero" in secretary.get("/people/export").text
    press(secretary, secretary.get(page), "treasurer")
    assert holder.client().get("/ledger/").status_code == 403


def test_the_holder_is_treasurer_for_second_persons_and_summaries_too(small_cluster):
    holder = small_cluster.seated_delegate
    give_role_to_seat(SYSTEM, get_seat(holder.seat_id))
    request = OpenRequest(REOPENING, "", None, asked_by_id=small_cluster.secretary.id, asked_by="", reason="", key=1)
    assert [(each.user.id, each.role.capacity_key) for each in Answerers().list_for(request)] == [(holder.id, "office")]
    assert list_members_of_answerers(REOPENING)[holder.id] == {small_cluster.delegates[0].member_id}
    assert any(role.has(Role.TREASURER) for role in _roles_of(get_user(holder.id)))
    assert has(small_cluster.secretary.client().get(f"/bodies/seats/{holder.seat_id}"), "ordinary")


@pytest.mark.parametrize(("asked", "ended_mails"), [("treasurer", 0), ("substitute", 1)])
def test_one_press_ties_a_treasurer_to_a_seat_whoever_holds_it_now(small_cluster, asked, ended_mails):
    person, holder = getattr(small_cluster, asked), small_cluster.treasurer
    appointment_id = appoint_treasurer(person.id)
    secretary = small_cluster.secretary.client()
    [address] = questions(secretary)
    assert secretary.post(address, data={"seat": "999"}).status_code == 422
    box = Mailbox()
    assert press(secretary, secretary.get(address), f"seat-{holder.seat_id}").status_code == 303
    assert (treasurers(), questions(secretary)) == ([holder.name], [])
    assert get_appointment(appointment_id).ended_at is not None
    assert len(box.take("ended", to=person.email)) == ended_mails
    assert refusal(secretary.post(address, data={"seat": "none"}))


def test_a_treasurer_may_have_no_seat_and_is_asked_about_once(small_cluster):
    holder = small_cluster.treasurer
    appoint_treasurer(holder.id)
    secretary = small_cluster.secretary.client()
    [address] = questions(secretary)
    press(secretary, secretary.get(address), "no-seat")
    assert (treasurers(), questions(secretary)) == ([holder.name], [])
    assert not get_seat(holder.seat_id).carries_treasurer
    # The seat's page corrects that answer, and leaves no appointment that would outlast the seat.
    press(secretary, secretary.get(f"/bodies/seats/{holder.seat_id}"), "treasurer")
    leave(secretary, holder.id, holder.appointment_id)
    assert treasurers() == []


def test_a_day_that_two_terms_share_is_the_successors(small_cluster):
    old, today = small_cluster.treasurer, today_here()
    give_role_to_seat(SYSTEM, get_seat(old.seat_id))
    get_appointment(old.appointment_id).valid_to = today
    assert treasurers() == [old.name]
    factories.appointment(factories.user("Nora"), Capacity.SEAT, Role.SEAT, seat_id=old.seat_id, valid_from=today)
    assert treasurers() == ["Nora"]
    assert old.client().get("/ledger/").status_code == 403


def test_a_table_of_offices_says_which_seat_carries_the_role(lite_app, at_d):
    factories.cluster()
    secretary = lite_app.test_client().as_user(factories.staff())
    rows = "Ann,Bursar,Board,2026-03-05,,a@example.org,Yes\nBen,Treasurer,Board,2026-03-05,,b@example.org,No"
    bring_in(secretary, "offices", HEAD.replace("\n", ",Carries the role of treasurer\n") + rows, document="Minutes")
    assert [get_seat(each.seat_id).carries_treasurer for each in stored(Appointment) if each.seat_id] == [True, False]
    assert faults_of_check() == []


class Years:
    """Changes the holder of the treasurer's seat in every way. Each move says who must be treasurer afterwards."""

    def __init__(self, app, seed):
        self.app = app
        self.random = Random(seed)  # noqa: S311 - seeded, so that a failure repeats
        self.board = Board()
        self.body_id = self.board.body.id
        self.seat_id = self.board.seats["Treasurer"]
        give_role_to_seat(SYSTEM, get_seat(self.seat_id))
        self.names = (f"Person{number}" for number in range(1000))
        self.holder = None
        self.former = []
        self.today = today_here()

    @property
    def secretary(self):
        return self.app.test_client().as_user(self.board.staff.user_id, "staff")

    def on_day(self, days=0):
        return clock.frozen_at(clock.at_local(self.today + days * DAY, time(19), factories.ZONE))

    def user_id(self, name):
        return db.session.scalar(select(User.id).filter_by(name=name))

    def term_of(self, name):
        terms = select(Appointment).filter_by(user_id=self.user_id(name), seat_id=self.seat_id)
        return db.session.scalar(terms.order_by(Appointment.id.desc()))

    def expect(self, name):
        if self.holder not in {None, name}:
            self.former.append(self.holder)
        self.holder = name
        assert treasurers() == ([name] if name else [])
        for person in {name, *self.former[-1:]} - {None}:
            user = get_user(self.user_id(person))
            if user.active:
                answer = self.app.test_client().as_user(user.id).get("/ledger/")
                assert answer.status_code == (200 if person == name else 403), person

    def expect_after(self, last_day, successor):
        """Check both sides of midnight, and go on from the later day."""
        self.today = last_day
        with self.on_day():
            self.expect(self.holder)
        self.today += DAY
        with self.on_day():
            self.expect(successor)

    def newcomer(self):
        name = next(self.names)
        return {"name": name, "email": f"{name.lower()}@example.org"}

    def accept(self, person):
        self.expect(None)
        factories.accept(self.app, person["email"])
        self.expect(person["name"])

    def leave(self, **typed):
        term = self.term_of(self.holder)
        assert leave(self.secretary, term.user_id, term.id, **typed).status_code == 303

    def invite(self):
        person = self.newcomer()
        typed = person | {"role": "seat", "target": f"seat:{self.seat_id}", "document": "Minutes"}
        assert self.secretary.post("/people/invite", data=typed).status_code == 303
        return person

    def outstay(self):
        self.term_of(self.holder).term_to = self.today - DAY
        self.expect(self.holder)

    def hold_election(self):
        self.outstay()
        person = self.newcomer()
        db.session.commit()
        db.session.expunge_all()
        # Each request ends the database session, which these belong to.
        board, house = self.board, self.board.house
        people = [house.staff_user, board.people["Abe"], *house.delegates.values()]
        db.session.add_all([board.body, board.rule, *people, *house.members.values()])
        return person, board.elect("Treasurer", OptionDraft(person["name"], email=person["email"]), "Abe")

    def elect(self):
        person, _decision = self.hold_election()
        self.accept(person)

    def annul(self):
        earlier = self.holder
        person, decision = self.hold_election()
        self.accept(person)
        annul(self.board.staff, db.session.merge(decision), reason="Miscounted")
        self.expect(earlier)

    def decline(self):
        person, decision = self.hold_election()
        assert treasurers() == []
        decline_seat(self.board.staff, decision, person["name"], move_up=False)
        self.expect(self.holder)

    def replace(self):
        person = self.newcomer()
        self.leave(**person)
        self.accept(person)

    def hand_over_later(self):
        person = self.newcomer()
        self.leave(last_day=self.today + 3 * DAY, **person)
        factories.accept(self.app, person["email"])
        self.expect_after(self.today + 3 * DAY, person["name"])

    def resign(self):
        self.leave(last_day=self.today + 2 * DAY)
        self.expect_after(self.today + 2 * DAY, None)

    def withdraw_invitation(self):
        self.leave()
        person = self.invite()
        leave(self.secretary, self.user_id(person["name"]), mistake="y")
        self.expect(None)

    def end_soon(self):
        term = self.term_of(self.holder)
        term.valid_to, term.term_to = self.today + 5 * DAY, None
        return term.valid_to

    def run_out(self):
        self.expect_after(self.end_soon(), None)

    def renew(self):
        last_day = self.end_soon()
        secretary = self.secretary
        assert press(secretary, secretary.get(f"/bodies/{self.body_id}"), "renewal", document="Minutes").location
        self.expect_after(last_day, self.holder)

    def correct_dates(self):
        self.replace()
        secretary = self.secretary
        page = secretary.get(f"/people/terms/{self.term_of(self.holder).id}/dates")
        person, first_day = self.holder, self.today + 2 * DAY
        assert press(secretary, page, "dates", first_day=first_day, reason="Slip").status_code == 303
        self.expect(None)
        self.expect_after(first_day - DAY, person)

    def undo_import(self):
        self.outstay()
        earlier, person = self.holder, self.newcomer()
        row = f"{person['name']},Treasurer,Board,{self.today},,{person['email']}"
        address = bring_in(self.secretary, "offices", HEAD + row, document="Minutes")
        self.expect(None)
        assert self.secretary.post(f"{address}/undo").status_code == 303
        self.expect(earlier)

    def lose_member(self):
        member = factories.member(factories.category(next(self.names)), next(self.names), joined_on=date(2020, 1, 1))
        user = get_user(self.user_id(self.holder))
        factories.appointment(user, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id)
        member.left_on = self.today + 2 * DAY
        self.expect_after(self.today + DAY, None)
        self.term_of(self.former[-1]).valid_to = self.today - DAY

    def close_account(self):
        get_user(self.user_id(self.holder)).active = False
        self.expect(None)
        self.term_of(self.former[-1]).valid_to = self.today - DAY

    def play(self):
        moves = [self.elect, self.annul, self.decline, self.replace, self.hand_over_later, self.resign, self.renew]
        moves += [self.withdraw_invitation, self.run_out, self.correct_dates, self.undo_import]
        moves += [self.lose_member, self.close_account]
        self.random.shuffle(moves)
        for move in moves:
            if self.holder is None:
                with self.on_day():
                    self.accept(self.invite())
            self.today += self.random.randint(3, 30) * DAY
            with self.on_day():
                move()
            self.today += DAY


@pytest.mark.slow
@pytest.mark.repeats("seed")
@pytest.mark.parametrize("seed", [1, 2, 3, 4])
def test_the_role_follows_every_change_to_its_seat(lite_app, at_d, seed):
    Years(lite_app, seed).play()

"""Three years of a board, compared with a plain list of terms."""

from dataclasses import dataclass
from datetime import date, time
from random import Random

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.presence import count_came
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.signed_in import find_actor
from govern.services.notifications.models import Mail
from govern.tasks.actions.giving import give_task
from govern.voting.elections.rules.contests import OptionDraft
from tests.support import factories
from tests.support.elected_board import DAY, Board
from tests.support.moving_in import mails_after_work
from tests.support.seats import agree_to_seat, correct_seat, count_voters, holders_shown, leave, listed, press, write_up

pytestmark = pytest.mark.ci

START = date(2026, 11, 21)
END = date(2029, 11, 21)


@dataclass
class Term:
    """Held in the evenings from ``first`` up to, but not on, ``until``."""

    seat: str
    name: str
    first: date
    user_id: int
    appointment_id: int
    until: date = date.max
    accepted: bool = False
    elected: bool = False


def email_of(name):
    return f"{name.lower()}@example.org"


class Years:
    def __init__(self, app, seed):
        self.app = app
        self.random = Random(seed)  # noqa: S311 - seeded, so that a failure repeats
        self.board = Board()
        self.board.body.term_months = 0
        self.body_id = self.board.body.id
        self.colleague_id = factories.staff("Samir Okoye").id
        self.seats = self.board.seats
        self.terms = []
        self.never_held = []
        self.vote_changes = []
        self.chairs_seat = "Chair"
        self.names = (f"Person{number}" for number in range(1000))
        self.last_mail_id = 0
        self.today = START

    @property
    def secretary(self):
        return self.app.test_client().as_user(self.board.staff.user_id, "staff")

    def holders(self, day):
        return {term.seat: term for term in self.terms if term.first <= day < term.until}

    def has_vote(self, seat, day):
        said = [votes for label, first, votes in self.vote_changes if label == seat and first <= day]
        return said[-1] if said else True

    def begin(self, seat, name, first, *, elected=False):
        if holder := self.holders(self.today).get(seat):
            holder.until = first
        user_id = find_person(email_of(name), name).id
        appointment_id = db.session.scalar(select(Appointment.id).filter_by(user_id=user_id))
        accepted = self.random.random() < 0.6
        if accepted:
            factories.accept(self.app, email_of(name))
        self.terms.append(Term(seat, name, first, user_id, appointment_id, accepted=accepted, elected=elected))

    def draw_last_day(self, holder):
        """Return it with the first evening on which the holder is out."""
        offset = self.random.choice([0, 0, 3] if holder.elected else [-4, -1, 0, 0, 3])
        last_day = self.today + offset * DAY
        return last_day, last_day + DAY if offset else last_day

    def appoint(self, seat, _holder):
        name = next(self.names)
        secretary = self.secretary
        page = secretary.get(f"/people/invite?role=seat&target=seat:{self.seats[seat]}")
        assert press(secretary, page, "invite", name=name, email=email_of(name), document="Minutes").status_code == 303
        self.begin(seat, name, self.today)

    def elect(self, seat, _holder):
        name = next(self.names)
        db.session.commit()
        db.session.expunge_all()
        # Each request ends the database session, which these belong to.
        house = self.board.house
        for row in (
            self.board.body,
            self.board.rule,
            house.staff_user,
            self.board.people["Abe"],
            *house.members.values(),
            *house.delegates.values(),
        ):
            db.session.add(row)
        self.board.elect(seat, OptionDraft(name, email=email_of(name)), "Abe")
        self.begin(seat, name, self.today, elected=True)

    def replace(self, seat, holder):
        name = next(self.names)
        last_day, first = self.draw_last_day(holder)
        answer = leave(
            self.secretary, holder.user_id, holder.appointment_id, last_day=last_day, name=name, email=email_of(name)
        )
        assert answer.status_code == 303
        self.begin(seat, name, first)

    def end(self, _seat, holder):
        last_day, holder.until = self.draw_last_day(holder)
        assert leave(self.secretary, holder.user_id, holder.appointment_id, last_day=last_day).status_code == 303

    def withdraw(self, seat, holder):
        if holder.accepted or holder.elected:
            self.end(seat, holder)
            return
        assert leave(self.secretary, holder.user_id, mistake="y").status_code == 303
        self.terms.remove(holder)
        self.never_held.append(holder)

    def correct_dates(self, _seat, holder):
        holder.first += 2 * DAY
        address = f"/people/terms/{holder.appointment_id}"
        secretary = self.secretary
        press(secretary, secretary.get(f"{address}/dates"), "dates", first_day=holder.first, reason="Slip")
        if holder.elected:
            colleague = self.app.test_client().as_user(self.colleague_id)
            press(colleague, colleague.get(f"{address}/request"), "request")

    def correct_vote(self, seat, _holder):
        if seat != self.chairs_seat:
            first = self.today + self.random.choice([-5, 0, 3]) * DAY
            self.correct(seat, first, votes=not self.has_vote(seat, self.today))

    def move_chair(self, seat, _holder):
        self.correct(self.chairs_seat, self.today, votes=True, kind="office")
        self.correct(seat, self.today, votes=True, kind="chair")
        self.chairs_seat = seat

    def correct(self, seat, first, *, votes, **typed):
        answer = correct_seat(self.secretary, self.seats[seat], first_day=first, votes=["y"] * votes, **typed)
        holder = self.holders(self.today).get(seat)
        takes_two = first < self.today or bool(holder and holder.elected)
        assert answer.location.endswith("/request") is takes_two
        if takes_two:
            agree_to_seat(self.app.test_client().as_user(self.colleague_id), self.seats[seat])
        self.vote_changes.append((seat, first, votes))

    def step(self):
        gone = [term for term in self.terms if term.until <= self.today] + self.never_held
        mails_after_work()
        seat = self.random.choice(list(self.seats))
        holder = self.holders(self.today).get(seat)
        moves = [self.appoint, self.elect]
        if holder:
            moves += [
                self.replace,
                self.replace,
                self.end,
                self.withdraw,
                self.correct_dates,
                self.correct_vote,
                self.move_chair,
            ]
        move = self.random.choice(moves)
        move(seat, holder)
        give_task(self.board.staff, title="Read the report", due_on=END + 90 * DAY, body_id=self.body_id)
        written_to = self.take_recipients()
        assert written_to >= {email_of(term.name) for term in self.holders(self.today).values()}
        assert written_to & {email_of(term.name) for term in gone} == set()
        self.check_chair()
        return move.__name__

    def take_recipients(self):
        """Return who was written to since last time, by the worker too. Marking the emails spares composing them."""
        mails = db.session.scalars(select(Mail).where(Mail.id > self.last_mail_id).order_by(Mail.id)).all()
        for mail in mails:
            mail.sent_at = clock.now()
            self.last_mail_id = mail.id
        return {mail.to for mail in mails}

    def check_chair(self):
        chair = self.holders(self.today).get(self.chairs_seat)
        for term in self.terms:
            role = find_actor(term.user_id, f"seat:{self.seats[term.seat]}")
            assert bool(role and role.has(Role.CHAIR)) is (term is chair and term.accepted), (self.today, term)

    def check_day(self, secretary, day):
        names = {seat: term.name for seat, term in self.holders(day).items()}
        assert holders_shown(secretary, self.body_id, day) == names, day
        meeting = write_up(self.body_id, day)
        assert sorted(listed(meeting.id)) == sorted(names.values()), day
        lines = list_attendance(meeting.id)
        for line in lines:
            line.presence = Presence.PRESENT
        voters = sum(self.has_vote(seat, day) for seat in names)
        assert (count_came(meeting, lines).quorums[0].here, count_voters(meeting.id)) == (voters, voters), day
        db.session.rollback()


def morning_of(day):
    return clock.frozen_at(clock.at_local(day, time(10), factories.ZONE))


@pytest.mark.sweep  # the folder's other tests prove each of these moves once
@pytest.mark.parametrize("seed", [1, 2, 3])
def test_pages_lists_and_quorums_agree_with_a_list_of_terms(lite_app, at_d, seed):
    years = Years(lite_app, seed)
    made = set()
    while years.today < END:
        with morning_of(years.today):
            made.add(years.step())
        years.today += years.random.randint(12, 36) * DAY
    assert made >= {"appoint", "elect", "replace", "end", "correct_dates", "correct_vote"}

    days = [START + number * DAY for number in range((END - START).days)]
    with morning_of(years.today):
        secretary = years.secretary
        for day in days:
            years.check_day(secretary, day)

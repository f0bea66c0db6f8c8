"""A person gets one invitation whatever her roles, and accepts them together."""

from datetime import timedelta
from urllib.parse import urlsplit

import pyotp
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts import keys
from govern.people.accounts.actions.auth_methods import start_second_step
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.actions.board import BoardRow, fill_board
from govern.people.bodies.actions.treasurer import give_role_to_seat
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import ORDINARY_SEAT
from govern.voting.votes.actions.reminders import remind_due
from tests.support import votes as story
from tests.support.bills import fill
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.pages import flashed, text_in
from tests.support.seats import leave

pytestmark = pytest.mark.ci

NIA = "nia@clinic.example"


@pytest.fixture
def house(lite_app, at_d):
    """Nia is invited to be the voting representative of M02."""
    house = story.found(members=["M01", "M02"], weights=False)
    house.secretary_actor = house.staff
    end_appointment(
        house.secretary_actor, next(each for each in stored(Appointment) if each.user == house.delegates["M02"])
    )
    house.rule = story.adopt(house, story.simple())
    appoint(house, Role.DELEGATE, house.members["M02"].id)
    return house


def appoint(house, role, target=None):
    given = {"target_name": "", "day": clock.now().date(), "document": "Letter"}
    return invite(house.secretary_actor, email=NIA, name="Nia Brook", role=role, target=target, **given)


def make_treasurer(house):
    row = BoardRow("Nia Brook", NIA, None, carries_treasurer=False, seat_id=None, label="Finance", facts=ORDINARY_SEAT)
    fill_board(house.secretary_actor, [row])
    give_role_to_seat(house.secretary_actor, stored(Seat)[-1])


def list_waiting():
    return [each.role for each in stored(Appointment) if each.awaits and not each.ended_at]


def accept(client, address, form_id="accept", **typed):
    """Send the page as it comes, and return what it said."""
    page = client.get(urlsplit(address).path, follow_redirects=True)
    action, data = fill(page, form_id, **typed)
    assert client.post(action, data=data).status_code == 303
    return text_in(page, "main")


@pytest.mark.parametrize(("kind", "form_id"), [("invitation", "accept"), ("vote", "own")])
def test_the_first_day_sends_one_invitation_and_either_email_accepts_all(lite_app, house, kind, form_id):
    make_treasurer(house)
    story.open_now(house, story.prepare(house, house.rule))
    remind_due()
    mails = {mail.kind: mail for mail in Mailbox().take(to=NIA)}
    assert set(mails) == {"invitation", "vote"}
    said = accept(lite_app.test_client(), mails[kind].button, form_id)
    assert "(voting representative)" in said
    assert "(seat holder and treasurer)" in said
    assert list_waiting() == []


def test_somebody_with_an_account_is_asked_once_and_accepts_once(lite_app, house):
    box = Mailbox()
    nia = lite_app.test_client()
    accept(nia, box.one("invitation", to=NIA).button)
    make_treasurer(house)
    appoint(house, Role.OBSERVER)
    [mail] = box.take(to=NIA)
    assert "Seat holder and treasurer" in accept(nia, mail.button, answer="yes")
    assert list_waiting() == []


def test_the_question_outlives_its_role_but_not_two_weeks(lite_app, house):
    box = Mailbox()
    nia = lite_app.test_client()
    accept(nia, box.one("invitation", to=NIA).button)
    first = appoint(house, Role.OBSERVER)
    make_treasurer(house)
    end_appointment(house.secretary_actor, first)
    seat_id = stored(Appointment)[-1].id
    assert nia.get(urlsplit(box.one("accept", to=NIA).button).path).location == f"/appointments/{seat_id}"
    appoint(house, Role.OBSERVER)
    box.one("accept", to=NIA)
    with clock.frozen_at(clock.now() + timedelta(days=15)):
        appoint(house, Role.AUDITOR)
        box.one("accept", to=NIA)


def test_the_link_to_a_vote_accepts_no_place_in_the_secretariat_and_nothing_that_others_must_agree_to(lite_app, house):
    staff_id = appoint(house, Role.SECRETARIAT).id
    unchecked = appoint(house, Role.MEMBER_ADMIN, house.members["M01"].id)
    unchecked.awaits = Awaits.SECRETARIAT
    unchecked_id = unchecked.id
    story.open_now(house, story.prepare(house, house.rule))
    remind_due()
    path = urlsplit(Mailbox().one("vote", to=NIA).button).path
    assert lite_app.test_client().post(path, data={"also": [staff_id, unchecked_id]}).status_code == 303
    assert list_waiting() == [Role.SECRETARIAT, Role.MEMBER_ADMIN]


def test_an_old_invitation_accepts_nothing_past_a_second_step(lite_app, house):
    path = urlsplit(Mailbox().one("invitation", to=NIA).button).path
    secret = keys.new_totp_secret()
    start_second_step(
        house.secretary_actor, stored(Appointment)[-1].user, secret=secret, code=pyotp.TOTP(secret).at(clock.now())
    )
    later_id = appoint(house, Role.AUDITOR).id
    db.session.commit()
    assert lite_app.test_client().post(path, data={"name": "Nia Brook", "also": later_id}).status_code == 410
    assert list_waiting() == [Role.DELEGATE, Role.AUDITOR]


def test_nobody_is_promised_an_email_for_a_successor_whose_invitation_covers_the_seat(lite_app, house):
    row = BoardRow(
        "Omar Lind",
        "omar@example.org",
        None,
        carries_treasurer=False,
        seat_id=None,
        label="President",
        facts=ORDINARY_SEAT,
    )
    fill_board(house.secretary_actor, [row])
    omar = stored(Appointment)[-1].user_id
    secretary = lite_app.test_client().as_user(house.staff_user)
    left = leave(secretary, omar, name="Nia Brook", email=NIA)
    said = flashed(secretary.get(left.location))
    assert "already has an invitation" in said
    assert "will get an email" not in said

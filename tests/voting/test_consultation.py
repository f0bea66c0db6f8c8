"""Comments are asked for beside the opening, and whoever was asked hears of a withdrawal."""

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.people.accounts.models import Appointment, SignInLink
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.queries.votes import get_motion
from tests.support import budgets, factories
from tests.support import votes as story
from tests.support.budgets import line
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed, leads_to, text_in

pytestmark = pytest.mark.ci

house = budgets.house


@pytest.fixture
def clerk(app, house):
    house.asked = factories.liaison(house.tourism).email
    factories.liaison(house.health, "Tomas Arden")
    house.voter = house.delegates["M01"].email
    house.actor = house.staff
    story.prepare(house, story.adopt(house, story.simple()), subjects=[line("L1", 9, {house.tourism.id: 9})])
    db.session.commit()
    return app.test_client().as_user(house.staff_user.id, "staff")


@pytest.mark.parametrize("address", ["/votes/1", "/votes/1/opening", "/votes/1/opening?closes_on=2026-12-20"])
def test_comments_can_be_asked_for_wherever_the_vote_can_be_opened(app, house, address):
    story.prepare(house, story.adopt(house, story.simple()))
    db.session.commit()
    clerk = app.test_client().as_user(house.staff_user.id, "staff")
    assert leads_to(clerk.get(address), "/votes/1/notice")
    clerk.post("/votes/1/notice")
    assert not leads_to(clerk.get(address), "/votes/1/notice")


@pytest.mark.parametrize("is_revised", [False, True])
def test_all_who_were_asked_hear_of_a_withdrawal_and_nothing_of_ballots(house, clerk, is_revised):
    clerk.post("/votes/1/notice")
    box = Mailbox()
    box.one("vote-consulted", to=house.asked)
    if is_revised:
        revise_motion(house.actor, get_motion(1), title="Fairs", text="Other words.", mover="", subjects=[])
        db.session.commit()
    page = clerk.post("/votes/1/withdraw", data={"reason": "A new draft follows."}, follow_redirects=True)
    assert "counted" not in flashed(page) + text_in(page, "withdrawn")
    box.one("vote-withdrawn", to=house.voter).says("before it opened", "A new draft follows.")
    box.one("vote-withdrawn", to=house.asked).says("No further comments are needed", "A new draft follows.")
    assert box.take("vote-withdrawn") == []


def test_no_email_that_an_invited_liaison_may_forward_signs_anybody_in(house, clerk):
    invitation = db.session.scalars(select(Appointment).filter_by(department_id=house.tourism.id)).one()
    invitation.awaits = Awaits.PERSON
    assign_task(house.actor, title="Send the form", due_on=today_here(), department_id=house.tourism.id)
    db.session.commit()
    clerk.post("/votes/1/notice")
    clerk.post("/votes/1/withdraw", data={"reason": "A new draft follows."})
    mails = Mailbox().take(to=house.asked)
    assert [mail.kind for mail in mails] == ["task-assigned", "vote-consulted", "vote-withdrawn"]
    for mail in mails:
        mail.says("sign in with your email address")
    assert db.session.scalars(select(SignInLink).join(SignInLink.user).filter_by(email=house.asked)).all() == []


def test_nobody_hears_of_the_withdrawal_of_what_was_never_announced(clerk):
    assert clerk.post("/votes/1/withdraw", data={"reason": "A slip."}).status_code == 303
    assert Mailbox().take("vote-withdrawn") == []

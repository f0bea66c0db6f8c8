"""Who hears what becomes of a task."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.services.notifications.models import Mail
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import cancel_task, complete_task, decline_task, reopen_task
from govern.tasks.rules import Owner, Share
from tests.support.tasks import TODAY, _world, assign

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app, at_d):
    return _world()


def told(world):
    names = {world[name]: name for name in ("petra", "hana", "sofia")}
    mails = db.session.scalars(select(Mail).where(Mail.key.startswith("task-event:")).order_by(Mail.id))
    return [(names[mail.user_id], mail.subject) for mail in mails]


def test_whoever_gave_a_task_hears_that_it_is_done_or_declined(world):
    complete_task(world["owner"], assign(world), note="Filed as document 14")
    decline_task(world["owner"], assign(world), reason="We hold no such data")
    assert told(world) == [
        ("petra", "Task done: Send the hygiene report"),
        ("petra", "Task declined: Send the hygiene report"),
    ]
    last = db.session.scalars(select(Mail).order_by(Mail.id.desc())).first()
    assert "We hold no such data" in last.text
    assert "Hana Brandt, Lumen Eye Clinic" in last.text


def test_the_owner_hears_what_the_secretariat_does_to_its_task(world):
    task = assign(world)
    cancel_task(world["staff"], task, reason="Entered by mistake")
    reopen_task(world["staff"], task, reason="It is needed")
    reassign_task(world["staff"], task, Share(Owner(world["chamber"])), due_on=TODAY + timedelta(days=9))
    assert told(world) == [
        ("hana", "Task cancelled: Send the hygiene report"),
        ("hana", "Task reopened: Send the hygiene report"),
        ("hana", "Task reassigned: Send the hygiene report"),
    ]

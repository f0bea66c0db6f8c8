"""Silence counts as consent, so whoever is silent is reminded: half way, and two days before the end."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.reviews.actions.answers import answer_review, ask_question, reply_to_question
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.rules.clock import Answer
from govern.services.notifications.models import Mail
from tests.support.reviews import DAY_0, _world, on_day, review


@pytest.fixture
def world(app):
    with on_day(0):
        world = _world()
        db.session.commit()
        return world


def reminded(world, *days, hours=(0, 8, 9, 12, 23)):
    """(day, whom, how many lines) of the reminders when the worker runs at these hours of these days."""
    told, seen = [], set()
    for day in days:
        for hour in hours:
            with on_day(day, hour):
                remind_departments()
        for mail in db.session.scalars(select(Mail).where(Mail.key.startswith("review-reminded")).order_by(Mail.id)):
            if mail.id not in seen:
                seen.add(mail.id)
                told.append((day, mail.user_id, len(set(re.findall(r"/reviews/\d+", mail.text)))))
    return told


def test_half_way_and_two_days_before_the_end_and_never_twice(world):
    helena, tomas = world["helena"], world["tomas"]
    with on_day(2):
        answer_review(world["tourism"], review(world, "tourism", "L2"), answer=Answer.NO_OBJECTION)
    assert reminded(world, *range(9)) == [(8, helena, 3), (8, tomas, 3)]
    with on_day(10):
        for code in ("L3", "L4", "L6"):
            answer_review(world["tourism"], review(world, "tourism", code), answer=Answer.NO_OBJECTION)
    assert reminded(world, *range(9, 20))[2:] == [(13, tomas, 3)]
    last = db.session.scalars(select(Mail).where(Mail.key.startswith("review-reminded")).order_by(Mail.id.desc()))
    mail = last.first()
    assert "Sat 7 Nov 2026" in mail.subject
    assert "If it does not respond, this will count as no objection" in mail.text


def test_a_worker_that_was_down_for_days_reminds_once(world):
    assert len(reminded(world, 14, hours=(7, 8, 9))) == 2
    assert len(reminded(world, 16)) == 2


def test_a_clock_that_stands_still_reminds_nobody_and_a_reply_names_its_new_end(world):
    with on_day(7):
        for code in ("L5", "L7"):
            answer_review(world["health"], review(world, "health", code), answer=Answer.NO_OBJECTION)
        question = ask_question(world["health"], review(world, "health", "L6"), "Which nurses?")
    own = [each for each in reminded(world, *range(7, 12)) if each[1] == world["tomas"]]
    with on_day(12):
        reply_to_question(world["staff"], question, "Those of the clinic.")
    assert own == []
    own = [each[0] for each in reminded(world, *range(12, 22)) if each[1] == world["tomas"]]
    assert own == [13, 18]  # its last day moved from 15 to 20


def test_the_secretariat_is_reminded_while_nobody_holds_the_post(world):
    post = select(Appointment).where(Appointment.role == Role.LIAISON, Appointment.user_id == world["tomas"])
    db.session.scalars(post).one().valid_to = DAY_0 + timedelta(days=1)
    db.session.commit()
    assert (8, world["petra"], 3) in reminded(world, 8)
    mail = db.session.scalars(select(Mail).where(Mail.user_id == world["petra"])).one()
    assert "It has no liaison" in mail.text

"""Silence counts as consent, so whoever is silent is reminded: half way, and two days before the end."""

import re

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.rules.clock import Answer
from govern.services.notifications.models import Mail
from tests.support.reviews import _world, answer_review, ask_question, on_day, reply_to_question, review

pytestmark = pytest.mark.ci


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
                told.append((day, mail.user_id, len(set(re.findall(r"Line L\d", mail.text)))))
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
    assert "that counts as no objection" in mail.text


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

"""Two people at one review at once. PostgreSQL only: on SQLite writers stand in line from their first read."""

import threading
from contextvars import copy_context
from datetime import timedelta

import pytest
from sqlalchemy import select, text

from govern.extensions import db
from govern.kernel import clock
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.models import Review, ReviewPause
from govern.reviews.queries.reviews import list_unrecorded_deemings
from govern.reviews.rules.clock import Answer, Ground
from tests.support.reviews import _world, answer_review, ask_question, on_day, reply_to_question, review

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]

SOON = 60


@pytest.fixture(params=["postgresql"])
def engine_name(request):
    return request.param


@pytest.fixture
def world(app):
    with on_day(0):
        found = _world()
    db.session.commit()
    return found | {"app": app}


def test_a_reply_does_not_overwrite_the_one_sent_meanwhile(world):
    with on_day(2):
        pause = ask_question(world["tourism"], review(world, "tourism", "L2"), "Which nights?")
        db.session.commit()
        pause = db.session.get(ReviewPause, pause.id)
        with db.engine.begin() as other:
            other.execute(
                text("UPDATE review_pause SET reply = 'The first', answered_at = :at WHERE id = :id"),
                {"at": clock.now(), "id": pause.id},
            )
        reply_to_question(world["staff"], pause, "The second")
    assert db.session.scalars(select(ReviewPause.reply)).one() == "The first"


def during_deeming(world, act):
    """Run ``act`` in time, let the worker come while it is not committed yet; returns how many clocks it deemed."""
    line = review(world, "tourism", "L2")
    end, deemed = line.ends_at, []

    def work():
        with world["app"].app_context(), clock.frozen_at(end):
            deemed.append(record_deemings())
            db.session.commit()
            db.session.remove()

    with clock.frozen_at(end - timedelta(milliseconds=1)):
        act(line)
        db.session.flush()
        worker = threading.Thread(target=copy_context().run, args=(work,))
        worker.start()
        worker.join(1)
        db.session.commit()
    worker.join(SOON)
    with clock.frozen_at(end):
        assert db.session.get(Review, line.id).deeming_recorded_at is None
    return deemed


def test_an_objection_of_the_last_moment_is_not_told_as_silence(world):
    def objects(line):
        answer_review(
            world["tourism"], line, answer=Answer.OBJECTED, ground=Ground.PROCEDURE, remedy="Ask the assembly."
        )

    assert during_deeming(world, objects) == [6]


def test_a_question_of_the_last_moment_is_not_told_as_silence(world):
    assert during_deeming(world, lambda line: ask_question(world["tourism"], line, "Which nights?")) == [6]
    assert list_unrecorded_deemings() == []

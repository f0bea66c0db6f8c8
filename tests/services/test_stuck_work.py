"""Periodic work goes object by object: one that fails is named and does not stop the others."""

from contextlib import contextmanager
from datetime import timedelta
from unittest.mock import patch

import pytest
from sqlalchemy import select

from govern.cli.health import examine
from govern.extensions import db
from govern.kernel import clock
from govern.reviews.actions import clocks
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.queries.reviews import list_unrecorded_deemings
from govern.services.jobs.models import StuckWork
from govern.services.jobs.queries import list_faults
from govern.voting.votes.actions.declaring import declare, declare_due
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.signals import declared
from tests.support import votes as story
from tests.support.reviews import _world, on_day

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app):
    return story.found(members=["M01", "M02", "M03"], weights=False)


@contextmanager
def failing(app, vote_id):
    """Meanwhile a receiver of declarations refuses one vote."""

    def react(_decision, vote, _profile, _subjects):
        if vote.id == vote_id:
            raise RuntimeError("no department answers")

    with patch.dict(app.extensions):
        declared.connect(app, react)
        yield


def test_a_vote_that_cannot_be_declared_does_not_stop_the_others(app, house):
    profile = story.adopt(house, story.simple())
    broken = story.open_now(house, story.prepare(house, profile, title="Broken"), days=1).id
    sound = story.open_now(house, story.prepare(house, profile, title="Sound"), days=2).id
    db.session.commit()
    with clock.frozen_at(clock.now() + timedelta(days=5)):
        with failing(app, broken):
            assert declare_due() == 1
            assert declare_due() == 0
        decision = db.session.scalars(select(Decision)).one()
        assert (decision.vote_id, decision.sequence) == (sound, 1)
        stuck = db.session.scalars(select(StuckWork)).one()
        assert (stuck.kind, stuck.object_id, stuck.tries) == ("vote to declare", broken, 2)
        assert f"vote to declare {broken} fails since" in list_faults()[0]
        db.session.rollback()
        signs = [sign for sign in examine(app.config["GOVERN"]) if "no department answers" in sign.text]
        assert [sign.level for sign in signs] == ["bad"]
        assert declare_due() == 1
        assert not list_faults()


def test_what_somebody_else_did_is_no_longer_stuck(app, house):
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())), days=1).id
    db.session.commit()
    with clock.frozen_at(clock.now() + timedelta(days=5)):
        with failing(app, vote):
            assert declare_due() == 0
        declare(house.staff, db.session.get_one(Vote, vote))
        db.session.commit()
        assert list_faults()
        assert declare_due() == 0
        assert not list_faults()


def test_a_review_that_cannot_be_deemed_does_not_stop_the_others(app, monkeypatch):
    with on_day(0):
        _world()
        db.session.commit()
    with on_day(40):
        due = list(list_unrecorded_deemings())
        told = clocks.mail_deemed

        def fails(review, lines):
            if review.id == due[0]:
                raise RuntimeError("no template")
            told(review, lines)

        with monkeypatch.context() as patched:
            patched.setattr(clocks, "mail_deemed", fails)
            assert record_deemings() == 3
        assert list_unrecorded_deemings() == due[:1]
        db.session.rollback()
        assert record_deemings() == 4

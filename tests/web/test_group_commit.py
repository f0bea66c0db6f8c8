"""Those who write at the same time share one transaction on SQLite, and none undoes what another did."""

import threading
import time
from contextvars import copy_context

import pytest

from govern import database
from govern.database import sqlite
from govern.database.group_commit import _groups, write_in_group
from govern.extensions import db
from govern.services.audit.models import AuditEntry
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.models import Ballot
from tests.support import votes as story
from tests.support.votes import YES

pytestmark = pytest.mark.ci


def in_a_crowd(acts):
    """Run ``acts`` at once, all waiting for the same lock; what each returned or raised."""
    found = [None] * len(acts)
    queue = sqlite.queues[db.engine]
    queue.take(0)

    def one(place, act):
        try:
            found[place] = write_in_group(act)
        except Exception as error:
            found[place] = str(error)

    threads = [
        threading.Thread(target=copy_context().run, args=(one, place, act), daemon=True)
        for place, act in enumerate(acts)
    ]
    for thread in threads:
        thread.start()
    until = time.monotonic() + 60
    while len(_groups[db.engine]._waiting) < len(acts) and time.monotonic() < until:
        time.sleep(0.01)
    queue.drop(0)
    for thread in threads:
        thread.join(60)
    assert not any(thread.is_alive() for thread in threads)
    return found


def writing(text, *, refused=False):
    def act(work):
        work.cursor().execute("INSERT INTO department (code, name) VALUES (?, ?)", (text, text))
        if refused:
            raise RuntimeError(f"{text} is refused")
        return text

    return act


def codes():
    with database.short_read() as connection:
        return set(connection.execute(db.text("SELECT code FROM department")).scalars())


@pytest.mark.usefixtures("lite_app")
def test_one_refused_act_undoes_nothing_of_its_neighbours():
    db.session.rollback()
    found = in_a_crowd([writing(f"T{n}", refused=n in {0, 3}) for n in range(8)])
    assert found == [f"T{n} is refused" if n in {0, 3} else f"T{n}" for n in range(8)]
    assert codes() == {f"T{n}" for n in range(8)} - {"T0", "T3"}
    assert write_in_group(writing("later")) == "later"


@pytest.mark.usefixtures("lite_app")
def test_when_the_commit_fails_nobody_is_told_it_was_stored():
    db.session.rollback()

    def break_off(work):
        work.rollback()  # as SQLite itself does when the disk is full

    found = in_a_crowd([writing("T0"), break_off, writing("T2")])
    assert "no such savepoint: act" in found
    assert codes() == {each for each in found if each in {"T0", "T2"}}
    assert write_in_group(writing("later")) == "later"


@pytest.mark.usefixtures("lite_app")
def test_whoever_is_writing_already_is_told_so_at_once():
    db.session.execute(db.text("SELECT 1"))
    with pytest.raises(RuntimeError, match="already has a writing transaction"):
        write_in_group(writing("T0"))


@pytest.mark.usefixtures("lite_app")
@pytest.mark.slow
def test_each_ballot_of_a_crowd_has_its_entry(at_d):
    house = story.found(members=["M01", "M02", "M03", "M04"], weights=False)
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    key, people = vote.id, [house.delegate(f"M{n:02}") for n in range(1, 5)]
    db.session.commit()
    db.session.remove()
    receipts = in_a_crowd([lambda work, me=me: cast_by_key(me, key, YES, work) for me in people])
    stored = db.session.scalars(db.select(Ballot.receipt).order_by(Ballot.elector_id)).all()
    assert receipts == stored
    wanted = db.select(db.func.count()).select_from(AuditEntry).where(AuditEntry.action == "ballot.cast")
    assert db.session.scalar(wanted) == 4

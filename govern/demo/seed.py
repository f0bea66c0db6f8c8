"""Tell the story once, into an empty database."""

from collections.abc import Callable

from govern import database
from govern.demo import (
    books,
    commitments,
    complaints,
    consultation,
    election,
    goals,
    interests,
    meetings,
    membership,
    money,
    office,
    patients,
    spending,
    standards,
    votes,
)
from govern.demo.founding import World, found
from govern.demo.record import Record
from govern.demo.timeline import ZONE, Timeline
from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import find_cluster
from govern.services.notifications.actions.queue import drop_waiting


def seed_demo(report: Callable[[float], None] = lambda _share: None) -> bool:
    """Seed the demo when the database holds no cluster yet; True when it did. D is today.

    ``report`` hears which share of the story is written, from 0 to 1.
    """
    database.set_mode(database.WRITE)
    if find_cluster() is not None:
        db.session.rollback()
        return False
    timeline = Timeline(clock.today(ZONE))
    world = World(timeline)
    record = Record(world)
    timeline.add_on(-330, 8, lambda: found(world))
    interests.plan(world)
    membership.plan(world)
    money.plan(world)
    books.plan_statement(world)
    books.plan(world)
    standards.plan(world)
    commitments.plan(world)
    consultation.plan(record)
    votes.plan(record)
    spending.plan(world)
    election.plan(record)
    goals.plan(world)
    meetings.plan(record)
    complaints.plan(world)
    office.plan(world)
    patients.plan(world)
    # Otherwise the worker would print and send a year of emails while the visitor opens the first pages.
    timeline.add_on(-7, 8, lambda: drop_waiting(""))
    timeline.run(report)
    return True

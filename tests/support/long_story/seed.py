"""Tell the long story into an empty database."""

from govern import database
from govern.demo import books, goals, office
from govern.demo.founding import World, found
from govern.demo.timeline import ZONE
from govern.insights.actions import count_figures
from govern.kernel import clock
from tests.support.long_story import (
    afterwards,
    commitments,
    complaints,
    decisions,
    election,
    gatherings,
    interests,
    membership,
    money,
    patients,
    spending,
    standards,
)
from tests.support.long_story.timeline import ExactTimeline


def seed_long_story() -> None:
    database.set_mode(database.WRITE)
    timeline = ExactTimeline(clock.today(ZONE))
    world = World(timeline)
    timeline.add_on(-330, 8, lambda: found(world))
    interests.plan(world)
    membership.plan(world)
    money.plan(world)
    books.plan_statement(world)
    books.plan(world)
    money.plan_reminders(world)
    standards.plan(world)
    commitments.plan(world)
    record = decisions.plan(world)
    spending.plan(world)
    election.plan(world, record)
    goals.plan(world)
    gatherings.plan(world, record)
    complaints.plan(world)
    office.plan(world)
    patients.plan(world)
    gatherings.plan_running(world)
    afterwards.plan(world)
    timeline.add_on(0, 1, count_figures)
    timeline.run(lambda _share: None)

"""Where SQL compares a day with an instant, the day is the cluster's."""

from datetime import UTC, date, datetime, time

import pytest
from sqlalchemy import literal, select

from govern.database import start_of_day_here
from govern.database.compiled import Compiled
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.overview.queries.search import search_everything
from govern.overview.rules.hits import Search
from govern.people.accounts.queries.terms import list_terms
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.queries.electors import is_bound
from tests.support import factories, meetings
from tests.support import votes as story
from tests.support.factories import ZONE

pytestmark = [
    pytest.mark.ci,
    pytest.mark.parametrize("engine_name", ["sqlite", "postgresql"]),
    pytest.mark.usefixtures("app", "at_d"),
]


def test_a_reused_statement_follows_the_zone_and_its_summer_time():
    cluster = factories.cluster()
    winter, summer = (start_of_day_here(literal(date(2027, month, 15))) for month in (1, 7))
    statement = select(winter.label("january"), summer.label("july"))
    compiled = Compiled(statement)
    for zone, starts in {
        ZONE: ["01-15 06:00", "07-15 05:00"],
        "Pacific/Auckland": ["01-14 11:00", "07-14 12:00"],
        "Asia/Calcutta": ["01-14 18:30", "07-14 18:30"],  # an old name, which not every PostgreSQL has
    }.items():
        cluster.zone = zone
        for row in (db.session.execute(statement).one(), *compiled.all({})):
            assert [f"{start:%m-%d %H:%M}" for start in row] == starts


@pytest.mark.parametrize(
    ("zone", "closes_at"),
    [
        pytest.param(ZONE, datetime(2026, 12, 11, 6, tzinfo=UTC), id="10 December at 24:00"),
        pytest.param("Pacific/Auckland", datetime(2026, 12, 9, 20, tzinfo=UTC), id="10 December at 09:00"),
    ],
)
def test_a_conflict_binds_who_begins_on_the_last_day_of_the_vote_and_nobody_later(zone, closes_at):
    house = story.found(members={"M01", "M02", "M03"}, weights=False)
    get_cluster().zone = zone
    vote = story.prepare(house, story.adopt(house, story.simple()))
    open_vote(house.staff, vote, closes_at=closes_at, recusals={"M02": "supplier"})
    for day, bound in ((10, True), (11, False)):
        person = factories.delegate(house.members["M02"], valid_from=date(2026, 12, day))
        assert db.session.scalar(select(is_bound(person.id, vote.id))) == bound


@pytest.mark.parametrize(("day", "label"), [(10, "President (Hotel Miramar)"), (11, "President")])
def test_a_term_is_not_held_for_a_member_that_its_holder_left_the_evening_before(day, label):
    factories.cluster()
    hotel = factories.member(factories.category(), "M01", "Hotel Miramar")
    ada = factories.delegate(hotel, ended_at=clock.at_local(date(2026, 11, 10), time(20), ZONE))
    seat = factories.seat(factories.body(), 1, "President")
    factories.appointment(ada, Capacity.SEAT, Role.SEAT, seat_id=seat.id, valid_from=date(2026, 11, day))
    assert list_terms(user_id=ada.id)[0].label == label


def test_the_search_puts_a_morning_above_the_evening_before():
    house = meetings.found()
    for title, day, hour in (("Harbour evening", 10, 20), ("Harbour morning", 11, 9)):
        meetings.plan(house, start=clock.at_local(date(2026, 12, day), time(hour), ZONE), title=title)
    found = search_everything(house["staff"], Search("Harbour", kind="meeting"))
    assert [hit.title for hit in found] == ["Harbour morning", "Harbour evening"]

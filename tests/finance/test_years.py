"""Lists by year."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import func, select

from govern.database import in_year
from govern.extensions import db
from govern.meetings.models import Meeting
from govern.services.cluster.models import Cluster
from tests.support import factories as make
from tests.support.meetings import found as house_of
from tests.support.meetings import plan

pytestmark = pytest.mark.ci


def test_a_year_begins_at_midnight_where_the_cluster_is(app, at_d):
    house = house_of()
    meeting = plan(house, start=datetime(2027, 12, 31, 23, 30, tzinfo=UTC))

    def found_in(year, zone):
        return db.session.scalars(select(Meeting).where(in_year(Meeting.starts_at, year, zone))).all()

    assert found_in(2027, "Europe/Lisbon") == [meeting]
    assert found_in(2027, "Europe/Zurich") == []
    assert found_in(2028, "Europe/Zurich") == [meeting]


def test_the_last_day_belongs_to_its_own_year(app, at_d):
    make.cluster().founded_on = date(2027, 12, 31)
    for year, found in ((2026, 0), (2027, 1), (2028, 0)):
        where = in_year(Cluster.founded_on, year, "Asia/Tokyo")
        assert db.session.scalar(select(func.count()).select_from(Cluster).where(where)) == found

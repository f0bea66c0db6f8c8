"""Which rules judge a meeting that is older than every rule in Govern."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.queries.bylaws import most_proxies
from govern.meetings.queries.meetings import get_meeting
from govern.services.cluster.queries import today_here
from tests.support.seats import write_up
from tests.support.statutes import answer_statutes

pytestmark = pytest.mark.ci

WEEK = timedelta(days=7)


@pytest.mark.parametrize(("applies_from", "proxies"), [(WEEK, 1), (-WEEK, 2)])
def test_a_later_change_of_the_statutes_reaches_it_only_if_it_is_dated_back(small_cluster, applies_from, proxies):
    set_up_on = today_here()
    staff = small_cluster.secretary.client()
    answer_statutes(staff, proxies="1")
    meeting_id = write_up(small_cluster.assembly_id, set_up_on - WEEK).id
    db.session.commit()

    with clock.frozen_at(clock.now() + WEEK):
        answer_statutes(small_cluster.secretary.client(), proxies="2", since=str(set_up_on + applies_from))
        assert most_proxies(get_meeting(meeting_id)) == proxies

"""The badges of the navigation: one kept statement, for whoever wears the same kind of capacity, at any instant."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import DateTime, String, cast, literal, null, select

from govern.kernel import clock
from govern.meetings.actions.calling import call_meeting
from govern.overview.queries import pending
from govern.tasks.actions import assign_task
from tests.support.meetings import START, found, plan


@pytest.fixture
def house(app, at_d):
    return found()


def test_the_clock_and_the_person_move_on(house, at_d):
    call_meeting(house["staff"], plan(house, body=house.assembly))
    due = at_d.date() + timedelta(days=40)
    assign_task(house["staff"], title="Send the report", due_on=due, member_id=house.members["M02"])
    with clock.frozen_at(START - timedelta(minutes=1)):
        assert pending.badge_counts(house["hana"]) == {"meetings": 1}
        assert pending.badge_counts(house["owen"]) == {"meetings": 1, "tasks": 1}
        assert [need.kind for need in pending.list_pending(house["owen"])] == ["meeting", "task"]
    with clock.frozen_at(START + timedelta(minutes=1)):
        assert pending.badge_counts(house["hana"]) == {}
        assert pending.badge_counts(house["owen"]) == {"tasks": 1}
        assert [need.kind for need in pending.list_pending(house["owen"])] == ["task"]


def test_an_instant_that_would_stand_still_is_refused(house, monkeypatch):
    def still(_actor):
        kind = cast(literal("task"), String).label("kind")
        return select(kind, cast(null(), DateTime).label("due_at")).where(literal(clock.now()).is_not(None))

    monkeypatch.setattr(pending, "SOURCES", (still,))
    pending._pending_statement.cache_clear()
    with pytest.raises(RuntimeError, match="stand still"):
        pending.badge_counts(house["hana"])


def test_people_of_one_kind_ask_one_kept_statement(house):
    pending._pending_statement.cache_clear()
    for name in ("hana", "owen"):
        signed_in = replace(house[name], members=frozenset({house[name].member_id}))
        pending.badge_counts(signed_in)
    assert pending._pending_statement.cache_info().misses == 1


def test_what_home_counts_has_a_badge_beside_its_page(app):
    beside = {entry.count_key for entry in app.extensions["govern_frame"].nav}
    assert {badge for badge in pending.BADGES.values() if badge not in beside} == set()

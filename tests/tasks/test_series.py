"""Tasks that repeat, with the clock moving: no occurrence is missed or given twice."""

import random
from calendar import monthrange
from contextlib import contextmanager
from dataclasses import replace
from datetime import date, time, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.reminders import repeat_tasks
from govern.tasks.actions.series import stop_series
from govern.tasks.actions.tasks import cancel_task, complete_task
from govern.tasks.models import Task
from govern.tasks.queries.shared import list_parts
from govern.tasks.rules import TaskState, Terms
from tests.support import factories as make
from tests.support.factories import ZONE
from tests.support.tasks import TODAY, _world, share

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app, at_d):
    return _world()


@contextmanager
def on(day):
    with clock.frozen_at(clock.at_local(day, time(9), ZONE)):
        yield


def repeat(world, due_on, months=1):
    return give_task(world["staff"], Terms(months=months), title="Report", due_on=due_on, member_id=world["lumen"])


def occurrences(first, day=None):
    """The tasks of a series, after the worker has run twice on ``day``."""
    if day:
        with on(day):
            repeat_tasks()
            repeat_tasks()
    return db.session.scalars(select(Task).filter_by(series_id=first.series_id).order_by(Task.id)).all()


def due_days(first, day):
    return [str(task.due_on) for task in occurrences(first, day)]


def leave(world, member_id, day, into=None):
    member, papers = db.session.get(Member, member_id), {"on": day, "reason": "Sold", "document": "Deed"}
    if into:
        merge_member(world["staff"], member, db.session.get(Member, into), **papers)
    else:
        move_member(world["staff"], member, MemberStatus.RESIGNED, **papers)


def test_the_31st_comes_back_after_a_shorter_month(world):
    first = repeat(world, date(2026, 12, 31))
    assert due_days(first, date(2026, 12, 31)) == ["2026-12-31"]
    assert due_days(first, date(2027, 3, 1)) == ["2026-12-31", "2027-01-31", "2027-02-28", "2027-03-31"]


def test_29_february_comes_back_in_a_leap_year(world):
    first = repeat(world, date(2028, 2, 29), months=12)
    assert due_days(first, date(2029, 1, 29)) == ["2028-02-29"]
    assert due_days(first, date(2032, 1, 30))[1:] == ["2029-02-28", "2030-02-28", "2031-02-28", "2032-02-29"]


@pytest.mark.parametrize("due_on", [TODAY - timedelta(days=1), date.max])
def test_a_series_begins_neither_in_the_past_nor_in_a_mistyped_year(world, due_on):
    with pytest.raises(RuleBrokenError, match="For a repeating task"):
        repeat(world, due_on)


def test_editing_one_occurrence_leaves_the_later_ones(world):
    first = repeat(world, date(2026, 11, 30))
    edit_task(world["staff"], first, replace(editable_fields_of(first), title="Other", due_on=date(2026, 12, 15)))
    found = [(task.title, str(task.due_on)) for task in occurrences(first, date(2026, 12, 1))]
    assert found == [("Other", "2026-12-15"), ("Report", "2026-12-30")]


def test_editing_onward_changes_the_later_ones_and_only_a_new_day_moves_them(world):
    first = repeat(world, date(2027, 1, 31))
    february = occurrences(first, date(2027, 3, 1))[1]
    with on(date(2027, 3, 1)):
        edit_task(world["staff"], february, replace(editable_fields_of(february), title="Other"), onward=True)
    found = [(task.title, task.due_on.day) for task in occurrences(first, date(2027, 4, 1))]
    assert found == [("Report", 31), ("Other", 28), ("Other", 31), ("Other", 30)]
    april = occurrences(first)[-1]
    with on(date(2027, 4, 1)):
        edit_task(world["staff"], april, replace(editable_fields_of(april), due_on=date(2027, 4, 10)), onward=True)
    assert due_days(first, date(2027, 4, 11))[2:] == ["2027-03-31", "2027-04-10", "2027-05-10"]


def test_stopping_gives_what_was_due_and_nothing_after(world):
    first = repeat(world, date(2026, 11, 30))
    with on(date(2026, 12, 5)):
        stop_series(world["staff"], first)
    assert due_days(first, date(2027, 6, 1)) == ["2026-11-30", "2026-12-30"]


@pytest.mark.parametrize(("by_mistake", "given"), [(False, 2), (True, 1)])
def test_cancelling_one_occurrence_ends_the_series_only_if_it_was_a_mistake(world, by_mistake, given):
    first = repeat(world, date(2026, 11, 30))
    cancel_task(world["staff"], first, reason="Not now", by_mistake=by_mistake)
    assert len(occurrences(first, date(2026, 12, 1))) == given


def test_what_followed_a_mistake_is_cancelled_with_it(world):
    first = share(world, months=1)
    second = occurrences(first, date(2026, 12, 1))[1]
    cancel_task(world["staff"], first, reason="", by_mistake=True)
    assert {task.state for task in (second, *list_parts([second.id]))} == {TaskState.CANCELLED}


def test_the_series_of_one_member_passes_to_its_successor_and_stops_when_that_leaves(world):
    first = repeat(world, date(2026, 11, 30))
    leave(world, world["lumen"], TODAY, into=world["chamber"])
    assert occurrences(first, date(2026, 12, 1))[-1].member_id == world["chamber"]
    with on(date(2026, 12, 2)):
        leave(world, world["chamber"], date(2026, 12, 2))
    assert len(occurrences(first, date(2027, 6, 1))) == 2


def months_later(day, months):
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.repeats("seed")
def test_members_come_and_go_while_the_worker_is_often_down(world, seed):
    lot = random.Random(seed)  # noqa: S311 - the same story at each run
    category = make.category("HOT", "Hotels")
    joined = dict.fromkeys((world["lumen"], world["chamber"]), TODAY)
    starts = {1: date(2026, 12, lot.randint(29, 31)), 3: date(2026, 11, 30), 12: date(2027, 1, lot.randint(1, 31))}
    firsts = {months: share(world, due_on=due_on, months=months) for months, due_on in starts.items()}
    expected = {months: [(due_on, set(joined))] for months, due_on in starts.items()}
    finished, gone, day = set(), set(), TODAY
    while day < date(2028, 4, 1):
        day += timedelta(days=lot.choice((1, 1, 9, 20, 70)))
        with on(day):
            event = lot.choice(("join", "join", "leave", "merge", "finish"))
            if event == "join":
                joined[make.member(category, joined_on=day).id] = day
            elif event == "finish":
                parts = select(Task).where(Task.member_id.in_(joined), Task.state == TaskState.OPEN).order_by(Task.id)
                for part in db.session.scalars(parts.limit(2)).all():
                    complete_task(world["staff"], part)
                    finished.add(part.id)
            elif len(joined) > 2:
                leaver, successor = lot.sample(sorted(joined), 2)
                leave(world, leaver, day, into=successor if event == "merge" else None)
                del joined[leaver]
                gone.add(leaver)
        if lot.random() < 0.5:
            continue
        for months, rounds in expected.items():
            while (month_before := months_later(starts[months], len(rounds) * months - 1)) < day:
                owners = {member for member, since in joined.items() if since <= month_before + timedelta(days=1)}
                rounds.append((months_later(starts[months], len(rounds) * months), owners))
            given = occurrences(firsts[months], day)
            parts = list_parts([task.id for task in given])
            found = [(task.due_on, sorted(p.member_id for p in parts if p.parent_id == task.id)) for task in given]
            assert found == [(due_on, sorted(owners)) for due_on, owners in rounds]
            for part in parts:
                unfinished = TaskState.CANCELLED if part.member_id in gone else TaskState.OPEN
                assert part.state is (TaskState.DONE if part.id in finished else unfinished)
    assert (len(expected[1]) > 10, bool(gone), bool(finished)) == (True, True, True)

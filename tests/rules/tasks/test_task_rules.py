"""Who may do what to a task, and when."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.tasks import rules
from govern.tasks.rules import TaskAction, TaskState

STAFF = Actor(1, "Petra", Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))
DELEGATE = Actor(2, "Hana", Capacity.MEMBER, "member:5", "Lumen", frozenset({Role.DELEGATE}), member_id=5)
DUES = Actor(3, "Teresa", Capacity.MEMBER, "member:5", "Lumen", frozenset({Role.DUES_CONTACT}), member_id=5)
SEAT = Actor(4, "Irene", Capacity.SEAT, "seat:1", "Chair", frozenset({Role.CHAIR}), seat_id=1)
OBSERVER = Actor(5, "Ines", Capacity.OFFICE, "office", "Observer", frozenset({Role.OBSERVER}))
LIAISON = Actor(6, "Helena", Capacity.LIAISON, "liaison:1", "Tourism", frozenset({Role.LIAISON}), department_id=1)


def task_of(member_id=None):
    empty = dict.fromkeys(("body_id", "department_id", "person_id", "chair_body_id", "parent_id"))
    return SimpleNamespace(member_id=member_id, circle="", **empty)


def test_the_owner_answers_and_nobody_else():
    assert rules.actions_for(DELEGATE, task_of(5)) == rules.OWNER_ACTIONS
    assert rules.actions_for(DELEGATE, task_of(6)) == rules.actions_for(DELEGATE, task_of()) == frozenset()
    assert (
        rules.actions_for(DUES, task_of(5))
        == rules.actions_for(SEAT, task_of(5))
        == rules.actions_for(LIAISON, task_of(5))
        == frozenset()
    )


def test_the_secretariat_does_not_answer_in_a_members_name():
    assert TaskAction.DECLINE not in rules.actions_for(STAFF, task_of(5))
    assert TaskAction.DECLINE in rules.actions_for(STAFF, task_of())


@pytest.mark.parametrize(
    ("action", "before", "after"),
    [
        (TaskAction.DECLINE, TaskState.ACCEPTED, TaskState.DECLINED),
        (TaskAction.COMPLETE, TaskState.OPEN, TaskState.DONE),
        (TaskAction.REOPEN, TaskState.DONE, TaskState.OPEN),
    ],
)
def test_the_owners_moves(action, before, after):
    assert rules.check_action(DELEGATE, task_of(5), before, action, "because") is after


@pytest.mark.parametrize("action", [TaskAction.DECLINE, TaskAction.COMPLETE])
def test_an_ended_task_takes_no_answer(action):
    for state in (TaskState.DONE, TaskState.CANCELLED):
        with pytest.raises(RuleBrokenError, match="is no longer possible"):
            rules.check_action(DELEGATE, task_of(5), state, action, "because")


def test_declining_needs_a_reason():
    with pytest.raises(RuleBrokenError, match="Give a reason"):
        rules.check_action(DELEGATE, task_of(5), TaskState.OPEN, TaskAction.DECLINE, "  ")


def test_others_are_refused_by_the_rule_itself():
    with pytest.raises(NotAllowedError):
        rules.check_action(DELEGATE, task_of(6), TaskState.OPEN, TaskAction.COMPLETE)


def test_every_state_has_a_way_on():
    for state in TaskState:
        assert any(state in starts for starts, _to in rules.TRANSITIONS.values()), state


def test_overdue_begins_the_day_after():
    due = date(2026, 11, 20)
    assert not rules.is_overdue(TaskState.OPEN, due, due)
    assert rules.is_overdue(TaskState.ACCEPTED, due, date(2026, 11, 21))
    assert not rules.is_overdue(TaskState.DONE, due, date(2026, 11, 21))


def test_who_reads():
    assert all(rules.may_read_tasks(actor) for actor in (STAFF, DELEGATE, DUES, SEAT))
    assert not rules.may_read_tasks(OBSERVER)
    assert rules.may_read_tasks(LIAISON)
    assert not rules.may_read_tasks_of_others(LIAISON), "only those of its department"
    assert rules.may_answer_task(DELEGATE, task_of(5))
    assert not rules.may_answer_task(STAFF, task_of(5))
    assert rules.may_report_on_task(STAFF, task_of(5))


def test_what_an_owner_wrote_stays_between_it_and_the_secretariat():
    happened = ["assigned", "comment", "reassigned", "comment", "asked_longer", "done"]
    history = [SimpleNamespace(what=what, by=DELEGATE.signature, by_id=99) for what in happened]
    assert rules.readable_notes(STAFF, task_of(5), history) == [True] * 6
    assert rules.readable_notes(DELEGATE, task_of(5), history) == [False, False, True, True, False, True]
    assert rules.readable_notes(DELEGATE, task_of(6), history) == [False, False, False, False, False, False]


@pytest.mark.parametrize("stored", ["edited", "corrected"])
def test_an_edit_of_earlier_releases_may_have_named_another_person(stored):
    task = task_of()
    task.body_id, task.person_id = 1, SEAT.user_id
    history = [
        SimpleNamespace(what=what, by="Carla", by_id=None) for what in ("assigned", "comment", stored, "comment")
    ]
    assert rules.readable_notes(replace(SEAT, body_id=1), task, history) == [False, False, True, True]


def test_a_stored_reason_is_read_by_its_writer_and_not_by_the_others_of_its_body():
    task = task_of()
    task.body_id = 1
    history = [SimpleNamespace(what="declined", by=SEAT.signature, by_id=None)]
    writer = replace(SEAT, body_id=1)
    readers = (writer, replace(writer, user_id=9, name="Karl"), replace(writer, user_id=9, body_id=2))
    assert [rules.readable_notes(actor, task, history) for actor in readers] == [[True], [False], [False]]

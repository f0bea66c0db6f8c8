"""Who may do what to a task, and when."""

from datetime import date

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.tasks import rules
from govern.tasks.rules import Owner, TaskAction, TaskState

STAFF = Actor(1, "Petra", Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))
DELEGATE = Actor(2, "Hana", Capacity.MEMBER, "member:5", "Lumen", frozenset({Role.DELEGATE}), member_id=5)
DUES = Actor(3, "Teresa", Capacity.MEMBER, "member:5", "Lumen", frozenset({Role.DUES_CONTACT}), member_id=5)
SEAT = Actor(4, "Irene", Capacity.SEAT, "seat:1", "Chair", frozenset({Role.CHAIR}), seat_id=1)
OBSERVER = Actor(5, "Ines", Capacity.OFFICE, "office", "Observer", frozenset({Role.OBSERVER}))
LIAISON = Actor(6, "Helena", Capacity.LIAISON, "liaison:1", "Tourism", frozenset({Role.LIAISON}), department_id=1)


def test_the_owner_answers_and_nobody_else():
    assert rules.actions_for(DELEGATE, Owner(5)) == rules.OWNER_ACTIONS
    assert rules.actions_for(DELEGATE, Owner(6)) == rules.actions_for(DELEGATE, Owner()) == frozenset()
    assert (
        rules.actions_for(DUES, Owner(5))
        == rules.actions_for(SEAT, Owner(5))
        == rules.actions_for(LIAISON, Owner(5))
        == frozenset()
    )


def test_the_secretariat_does_not_answer_in_a_members_name():
    assert not {TaskAction.ACCEPT, TaskAction.DECLINE} & rules.actions_for(STAFF, Owner(5))
    assert {TaskAction.ACCEPT, TaskAction.DECLINE} < rules.actions_for(STAFF, Owner())


@pytest.mark.parametrize(
    ("action", "before", "after"),
    [
        (TaskAction.ACCEPT, TaskState.OPEN, TaskState.ACCEPTED),
        (TaskAction.DECLINE, TaskState.ACCEPTED, TaskState.DECLINED),
        (TaskAction.COMPLETE, TaskState.OPEN, TaskState.DONE),
        (TaskAction.REOPEN, TaskState.DONE, TaskState.OPEN),
    ],
)
def test_the_owners_moves(action, before, after):
    assert rules.check_action(DELEGATE, Owner(5), before, action, "because") is after


@pytest.mark.parametrize("action", [TaskAction.ACCEPT, TaskAction.DECLINE, TaskAction.COMPLETE])
def test_an_ended_task_takes_no_answer(action):
    for state in rules.ENDED:
        with pytest.raises(RuleBrokenError, match="is no longer possible"):
            rules.check_action(DELEGATE, Owner(5), state, action, "because")


def test_declining_needs_a_reason():
    with pytest.raises(RuleBrokenError, match="Give the reason"):
        rules.check_action(DELEGATE, Owner(5), TaskState.OPEN, TaskAction.DECLINE, "  ")


def test_others_are_refused_by_the_rule_itself():
    with pytest.raises(NotAllowedError):
        rules.check_action(DELEGATE, Owner(6), TaskState.OPEN, TaskAction.COMPLETE)


def test_every_state_has_a_way_on():
    for state in TaskState:
        assert any(state in starts for starts, _to in rules.TRANSITIONS.values()), state


def test_overdue_begins_the_day_after():
    due = date(2026, 11, 20)
    assert not rules.is_overdue(TaskState.OPEN, due, due)
    assert rules.is_overdue(TaskState.ACCEPTED, due, date(2026, 11, 21))
    assert not rules.is_overdue(TaskState.DONE, due, date(2026, 11, 21))


def test_who_reads():
    assert all(rules.may_read(actor) for actor in (STAFF, DELEGATE, DUES, SEAT))
    assert not rules.may_read(OBSERVER)
    assert rules.may_read(LIAISON)
    assert not rules.reads_of_others(LIAISON), "only those of its department"
    assert rules.may_answer(DELEGATE, Owner(5))
    assert not rules.may_answer(STAFF, Owner(5))
    assert rules.may_report(STAFF, Owner(5))


def test_what_an_owner_wrote_stays_between_it_and_the_secretariat():
    happened = ["assigned", "declined", "reassigned", "accepted", "done"]
    assert rules.readable_notes(STAFF, Owner(5), happened) == [True] * 5
    assert rules.readable_notes(DELEGATE, Owner(5), happened) == [False, False, True, True, True]
    assert rules.readable_notes(DELEGATE, Owner(6), happened) == [False, False, False, False, True]

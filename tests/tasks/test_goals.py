"""Goals: a day, a measure, an owner who accepts, and somebody else who judges."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.insights.queries.activity import list_done_tasks, list_own_work
from govern.insights.queries.engagement import _tasks_by_member
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.queries.meetings import list_items
from govern.overview.queries.todo import list_pending
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.notifications.models import Mail
from govern.tasks.actions import goals
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.actions.goals import close_missed_goal, judge_goal
from govern.tasks.actions.messages import comment_on_task
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import add_history, complete_task, reopen_task
from govern.tasks.queries.goals import get_goal
from govern.tasks.queries.tasks import tasks_done
from govern.tasks.rules import GoalState, Owner, Share, aim_of, goal_state
from tests.support import factories as make
from tests.support.commitments import mails
from tests.support.edits import post_seen
from tests.support.factories import ZONE
from tests.support.meetings import START, found, plan
from tests.support.pages import text_in
from tests.support.tasks import TODAY, _world, assign


@pytest.fixture
def world(app, at_d):
    world = _world()
    board = make.body("TB", "Tourist panel", BodyKind.COMMITTEE)
    seat = make.seat(board, 1, "Chair", is_chair=True)
    panel = make.user("Rui Panel")
    make.appointment(panel, Capacity.SEAT, Role.CHAIR, seat_id=seat.id)
    acts = make.actor_of(panel, Capacity.SEAT, Role.CHAIR, seat_id=seat.id, body_id=board.id)
    return world | {"panel": board, "judge": acts}


def set_goal(world, **other):
    given = {
        "title": "More patients from abroad find us",
        "measure": "500 requests through the cluster's page",
        "due_on": TODAY + timedelta(days=10),
        "owner": Owner(member_id=world["owner"].member_id),
        "judge": Owner(body_id=world["panel"].id),
    }
    return goals.set_goal(world["staff"], **given | other)


def stands(task):
    return goal_state(task.state, task.due_on, get_goal(task.id), clock.today(ZONE))


def test_a_goal_without_a_measure_is_refused(world):
    with pytest.raises(RuleBrokenError, match="how you will measure"):
        set_goal(world, measure=" ")


def test_nobody_judges_its_own_goal(world):
    own = Owner(member_id=world["owner"].member_id)
    with pytest.raises(RuleBrokenError, match="cannot assess it"):
        set_goal(world, judge=own)
    task = set_goal(world)
    complete_task(world["owner"], task, note="512 requests")
    with pytest.raises(NotAllowedError):
        judge_goal(world["owner"], task, met=True, finding="512")
    both = replace(world["judge"], members=frozenset({world["owner"].member_id}))
    with pytest.raises(RuleBrokenError, match="also represent the owner"):
        judge_goal(both, task, met=True, finding="512")


def test_who_sits_in_the_body_that_owns_a_goal_does_not_judge_it_for_a_member(world):
    task = set_goal(world, owner=Owner(body_id=world["panel"].id), judge=Owner(member_id=world["owner"].member_id))
    complete_task(world["judge"], task, note="512 requests")
    both = replace(world["owner"], seats=frozenset({world["judge"].seat_id}))
    with pytest.raises(RuleBrokenError, match="also represent the owner"):
        judge_goal(both, task, met=True, finding="512")
    judge_goal(world["owner"], task, met=True, finding="512")


def test_everything_that_a_new_goal_lacks_is_said_at_once(app, world):
    db.session.commit()
    page = app.test_client().as_user(world["staff"].user_id, "staff").post("/tasks/goals/new", data={})
    said = (
        "Goal: fill in this field",
        "How it is measured: fill in this field",
        "Due: fill in this field",
        "Owner: choose",
        "Assessor: choose",
    )
    assert [each in page.text for each in said] == [True] * 5


def test_a_goal_is_not_handed_to_its_judge(world):
    task, judge = set_goal(world), Owner(body_id=world["panel"].id)
    with pytest.raises(RuleBrokenError, match="cannot assess it"):
        reassign_task(world["staff"], task, Share(judge), due_on=task.due_on)
    with pytest.raises(RuleBrokenError, match="cannot assess it"):
        edit_task(world["staff"], task, replace(editable_fields_of(task), share=Share(judge)))


def test_the_secretariat_owns_a_goal_and_none_of_its_people_judges_it(world):
    task = set_goal(world, owner=Owner())
    complete_task(world["staff"], task)
    with pytest.raises(RuleBrokenError, match="also represent the owner"):
        judge_goal(replace(world["judge"], user_id=world["petra"]), task, met=True, finding="512")
    judge_goal(world["judge"], task, met=False, finding="312")
    assert stands(task) is GoalState.MISSED


def test_a_liaison_reads_aim_and_result_and_the_judge_also_the_progress(app, world):
    task = set_goal(world, target="500 a year", detail="Agency Blue", judge=Owner(member_id=world["chamber"]))
    closed = set_goal(world, title="Settle the dispute", source_kind="agenda_item", source_id=9).id
    plain = assign(world).id
    add_history(world["owner"], task, "comment", "Said in private")
    comment_on_task(world["owner"], task, "Half way there")
    add_papers(world["owner"], find_place("task", task.id), [Upload("Contract.txt", b"Our prices")])
    complete_task(world["owner"], task, note="Our own count")
    judge_goal(world["other"], task, met=False, finding="312 came")
    key = task.id
    liaison = app.test_client().as_user(make.liaison(make.department()), "liaison:1")
    judge = app.test_client().as_user(world["sofia"], f"member:{world['chamber']}")
    staff = app.test_client().as_user(world["petra"], "staff")
    words = ["500 a year", "312 came", "Agency Blue", "Contract", "Our own count", "Half way there", "Said in private"]
    for client, count in ((liaison, 2), (judge, 6), (staff, 7)):
        page = client.get(f"/tasks/{key}").text
        assert [each for each in words if each in page] == words[:count]
    assert 'href="/tasks/goals' in liaison.get("/tasks/").text
    listed = liaison.get("/tasks/goals").text
    assert ("312 came" in listed, "Settle the dispute" in listed) == (True, False)
    for address in (f"/tasks/{closed}", f"/tasks/{plain}", f"/papers/on/task-{key}"):
        assert liaison.get(address).status_code == 403


def test_an_edit_shows_what_the_goal_was_and_tells_both_judges(app, world):
    task = set_goal(world, target="500", budget_line="2020-L2")
    key = task.id
    typed = {"title": task.title, "due_on": task.due_on.isoformat(), "owner": world["lumen"]}
    typed |= {"measure": "Requests", "target": "400", "judge": world["chamber"], "budget_line": "2020-L2"}
    staff = app.test_client().as_user(world["petra"], "staff")
    address = f"/tasks/{key}/edit"
    for wrong in ({"judge": world["lumen"]}, {"budget_line": "2026-L9"}, {"measure": ""}, {"measure": None}):
        assert post_seen(staff, address, typed | wrong).status_code == 422
    assert post_seen(staff, address, typed).status_code == 303
    assert aim_of(get_goal(key)) == ("Requests", "400", Owner(member_id=world["chamber"]), "2020-L2")
    told = [mails(user)[-1].partition(":")[0] for user in (world["hana"], world["judge"].user_id, world["sofia"])]
    assert told == ["Goal changed", "Goal changed", "You will assess this goal"]
    assert post_seen(staff, address, typed | {"owner": "0", "due_on": "2026-12-24"}).status_code == 303
    liaison = app.test_client().as_user(make.liaison(make.department()), "liaison:1")
    shown = text_in(liaison.get(f"/tasks/{key}"), "goal")
    assert ("Target: changed from “500” to “400”." in shown, "30 Nov 2026" in shown) == (True, True)


def test_a_goal_is_edited_until_it_is_reported_or_its_day_is_over(world):
    reported, late, due = (set_goal(world, due_on=TODAY + timedelta(days=days)) for days in (5, -1, 0))
    complete_task(world["owner"], reported)
    easier = replace(editable_fields_of(reported), title="Some patients")
    edit_task(world["staff"], due, easier)
    for task in (reported, late):
        with pytest.raises(RuleBrokenError, match="cannot be edited"):
            edit_task(world["staff"], task, easier)


def test_a_goal_is_judged_when_it_is_reported(world):
    task = set_goal(world)
    assert stands(task) is GoalState.RUNNING
    with pytest.raises(RuleBrokenError, match="once its owner has reported"):
        judge_goal(world["judge"], task, met=True, finding="512 requests")
    complete_task(world["owner"], task, note="512 requests")
    assert [need.kind.name for need in list_pending(world["judge"])] == ["goal"]
    assert db.session.scalars(select(Mail.subject).where(Mail.user_id == world["judge"].user_id)).all() == [
        "You will assess this goal: More patients from abroad find us",
        "Has this goal been reached? More patients from abroad find us",
    ]
    judge_goal(world["judge"], task, met=True, finding="The page counted 512 requests.")
    assert stands(task) is GoalState.MET
    assert list_pending(world["judge"]) == []


@pytest.mark.parametrize("met", [True, False])
def test_figures_count_a_goal_as_done_unless_it_was_missed(world, met):
    task = set_goal(world)
    complete_task(world["owner"], task, note="512 requests")
    judge_goal(world["judge"], task, met=met, finding="Counted.")
    later = task.due_on + timedelta(days=1)
    assert [item.part for item in list_done_tasks(later)] == [int(met)]
    assert len(list_own_work(later)) == int(met)
    assert db.session.execute(tasks_done(task.member_id, TODAY, later)).one() == (int(met), 1)
    assert db.session.execute(_tasks_by_member(later)).one() == (task.member_id, int(met), 1)


def test_what_was_missed_stays_on_the_agenda_until_it_is_closed(world):
    now = clock.now()
    assembly = make.body("AS", "Assembly", BodyKind.ASSEMBLY)

    def plan(days):
        start = now + timedelta(days=days)
        return plan_meeting(
            world["staff"], assembly, title="Assembly", starts_at=start, ends_at=start + timedelta(hours=2)
        )

    first = plan(40)
    task = set_goal(world)
    with clock.frozen_at(now + timedelta(days=11)):
        judge_goal(world["judge"], task, met=False, finding="312 requests came.")
        (item,) = list_items(first.id)
        assert item.title == "Missed goals"
        assert "More patients from abroad find us" in item.purpose
        assert "312 requests came." in item.purpose
        with pytest.raises(RuleBrokenError, match="already been assessed"):
            reopen_task(world["owner"], task, reason="Give us a month")
        with pytest.raises(RuleBrokenError, match="Say why"):
            close_missed_goal(world["staff"], task, reason=" ")
        close_missed_goal(world["staff"], task, reason="The assembly set a new one.")
    assert stands(task) is GoalState.CLOSED
    assert list(list_items(first.id)) == []


def test_once_an_assembly_is_called_the_next_one_follows_up_what_was_missed(app, at_d):
    house = found()
    first, later = (plan(house, house.assembly, START + timedelta(days=days)) for days in (0, 90))
    owner = Owner(member_id=house.members["M01"])
    given = {"title": "More patients", "measure": "500 requests", "owner": owner, "judge": Owner()}
    task = goals.set_goal(house["staff"], **given, due_on=clock.now().date())
    complete_task(house["hana"], task)
    judge_goal(house["staff"], task, met=False, finding="312 requests came.")

    def told():
        return [any(item.title == "Missed goals" for item in list_items(each.id)) for each in (first, later)]

    assert told() == [True, False]
    call_meeting(house["staff"], first)
    assert told() == [True, True]
    close_missed_goal(house["staff"], task, reason="The assembly set a new one.")
    assert told() == [True, False]


def test_the_judge_corrects_a_wrong_result_but_a_second_press_does_not(app, world):
    task = set_goal(world, owner=Owner(body_id=world["panel"].id), judge=Owner(member_id=world["owner"].member_id))
    complete_task(world["judge"], task, note="430 requests")
    judge_goal(world["owner"], task, met=True, finding="430")
    task_id = task.id
    db.session.commit()
    judge = app.test_client().as_user(world["owner"].user_id)
    assert 'name="correction"' in judge.get(f"/tasks/{task_id}").text
    missed = {"finding-note": "430", "missed": "y"}
    judge.post(f"/tasks/goals/{task_id}/finding", data=missed)
    assert get_goal(task_id).met is True
    judge.post(f"/tasks/goals/{task_id}/finding", data=missed | {"correction": "y"})
    assert get_goal(task_id).met is False

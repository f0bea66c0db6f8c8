"""Tasks that get done: reminders, more time, comments, and owners that are no members."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from govern.tasks.actions.messages import ask_for_time
from govern.tasks.actions.reminders import remind_of_tasks
from govern.tasks.actions.tasks import cancel_task, complete_task, decline_task
from govern.tasks.models import Task
from govern.tasks.rules import TaskState
from tests.support import factories as make
from tests.support.factories import ZONE
from tests.support.pages import text_in
from tests.support.tasks import TODAY, _world, assign
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app, at_d):
    return _world()


def reminded(world, day):
    """Who is reminded on this day of how many tasks; the worker may well run twice."""
    before = set(db.session.scalars(select(Mail.id)))
    with clock.frozen_at(clock.at_local(day, clock.now().time().replace(hour=9), ZONE)):
        remind_of_tasks()
        remind_of_tasks()
    names = {world[name]: name for name in ("petra", "hana", "sofia")}
    mails = db.session.scalars(select(Mail).where(Mail.id.not_in(before)).order_by(Mail.id))
    return {names[mail.user_id]: mail.subject for mail in mails}


def test_an_owner_is_reminded_before_the_day_after_it_and_then_weekly(world):
    assign(world, days=10)
    due = TODAY + timedelta(days=10)
    told = {days: reminded(world, due + timedelta(days=days)) for days in range(-9, 17)}
    assert {days for days, mails in told.items() if mails} == {-3, 1, 8, 15}
    assert told[-3] == {"hana": "1 task is due soon"}
    assert told[1] == told[8] == {"hana": "1 task is overdue"}


def test_all_tasks_of_a_reader_stand_in_one_mail(world):
    for days in (10, 11, 12):
        assign(world, days=days, title=f"Due in {days}")
    assign(world, days=30, title="Much later")
    first = reminded(world, TODAY + timedelta(days=13))
    assert first == {"hana": "3 tasks are overdue"}
    text = db.session.scalars(select(Mail.text).order_by(Mail.id.desc())).first()
    assert [f"Due in {days}" in text for days in (10, 11, 12)] == [True] * 3
    assert "Much later" not in text
    assert [reminded(world, TODAY + timedelta(days=days)) for days in range(14, 20)] == [{}] * 6
    assert reminded(world, TODAY + timedelta(days=20)) == {"hana": "3 tasks are overdue"}


def test_the_subject_counts_every_task_that_the_mail_lists(world):
    for days in (10, 13):
        assign(world, days=days, title=f"Due in {days}")
    assert reminded(world, TODAY + timedelta(days=11)) == {"hana": "1 task is overdue, 1 task is due soon"}


def test_a_day_on_which_the_worker_did_not_run_is_made_up_for(world):
    assign(world, days=10)
    assert reminded(world, TODAY + timedelta(days=9)) == {"hana": "1 task is due soon"}
    assert reminded(world, TODAY + timedelta(days=14)) == {"hana": "1 task is overdue"}


def test_what_is_done_or_was_just_given_reminds_nobody(world):
    complete_task(world["owner"], assign(world, days=1))
    assign(world, days=2, title="The mail about it is an hour old")
    assert reminded(world, TODAY + timedelta(days=1)) == {}


def test_more_time_is_asked_for_and_given_by_one_press(world, app):
    task = assign(world).id
    hana, petra = (app.test_client().as_user(world[name]) for name in ("hana", "petra"))
    wish = {"longer-until": "2026-12-20", "longer-note": "The laboratory is closed until then."}
    assert hana.post(f"/tasks/{task}/longer", data=wish | {"longer-note": ""}).status_code == 422
    assert hana.post(f"/tasks/{task}/longer", data=wish | {"longer-until": "2026-11-25"}).status_code == 422
    assert hana.post(f"/tasks/{task}/longer", data=wish).status_code == 303
    asked = db.session.scalars(select(Mail).where(Mail.subject.startswith("More time requested"))).one()
    assert asked.user_id == world["petra"], "who gave the task"
    assert "Extension requested until: Sun 20 Dec 2026" in asked.text
    assert "More time requested: Send the hygiene report" in petra.get("/").text
    assert "Extend to Sun 20 Dec 2026" in petra.get(f"/tasks/{task}").text
    assert petra.post(f"/tasks/{task}/longer/answer", data={"grant": "y"}).status_code == 303
    assert "Sun 20 Dec 2026" in text_in(hana.get(f"/tasks/{task}"), "history")
    found = db.session.get(Task, task)
    assert (found.due_on.isoformat(), found.asked_until) == ("2026-12-20", None)
    assert petra.post(f"/tasks/{task}/longer/answer", data={"grant": "y"}).status_code == 422, "already been answered"
    given = db.session.scalars(select(Mail).where(Mail.subject.startswith("You have more time"))).one()
    assert given.user_id == world["hana"]


def test_keeping_the_day_needs_a_reason(world, app):
    task = assign(world)
    ask_for_time(world["owner"], task, until=TODAY + timedelta(days=30), reason="Holidays")
    petra, key = app.test_client().as_user(world["petra"]), task.id
    assert "Say why the due date will not change" in petra.post(f"/tasks/{key}/longer/answer").text
    assert petra.post(f"/tasks/{key}/longer/answer", data={"answer-note": "The fair opens then"}).status_code == 303
    assert db.session.get(Task, key).due_on == TODAY + timedelta(days=7)


@pytest.mark.parametrize("end", [complete_task, decline_task, cancel_task])
def test_nobody_waits_for_more_time_once_a_task_has_ended(world, app, end):
    task = assign(world)
    ask_for_time(world["owner"], task, until=TODAY + timedelta(days=30), reason="Holidays")
    who, said = world["staff" if end is cancel_task else "owner"], "note" if end is complete_task else "reason"
    end(who, task, **{said: "It is over."})
    db.session.commit()
    assert "More time requested" not in app.test_client().as_user(world["petra"]).get(f"/tasks/{task.id}").text
    told = db.session.scalars(select(Mail.text).order_by(Mail.id.desc())).first()
    assert ("It is over." in told, "Asked for: until" in told) == (True, False)


def test_a_comment_reaches_the_other_side_and_no_other_member(world, app):
    task = assign(world).id
    hana, sofia = (app.test_client().as_user(world[name]) for name in ("hana", "sofia"))
    assert hana.post(f"/tasks/{task}/comments", data={"comment-note": "Half is done."}).status_code == 303
    assert sofia.post(f"/tasks/{task}/comments", data={"comment-note": "Mine too"}).status_code == 403
    assert "Half is done." in hana.get(f"/tasks/{task}").text
    assert "Half is done." not in sofia.get(f"/tasks/{task}").text
    mail = db.session.scalars(select(Mail).where(Mail.subject.startswith("New comment on a task"))).one()
    assert mail.user_id == world["petra"]


def test_a_body_answers_for_its_task(world, app):
    board = make.body("BOARD", "Board", BodyKind.BOARD)
    irene, seat = make.user("Irene"), make.seat(board, 1, "Board: chair", is_chair=True)
    make.appointment(irene, Capacity.SEAT, Role.SEAT, seat_id=seat.id)
    holder = make.actor_of(irene, Capacity.SEAT, Role.SEAT, seat_id=seat.id, body_id=board.id, label="Board")
    key, body, role = irene.id, f"body:{board.id}", f"seat:{seat.id}"
    petra = app.test_client().as_user(world["petra"])
    made = petra.post("/tasks/new", data={"title": "Name a mentor", "owner": body, "due_on": "2026-12-01"})
    assert "Board" in petra.get(made.location).text
    told = db.session.scalars(select(Mail).where(Mail.key.startswith("task-assigned:"))).one()
    assert (told.user_id, f"as={role}" in told.text) == (key, True)
    assert [item.headline for item in waiting_for(holder, "task")] == ["Task: Name a mentor"]
    task = db.session.scalars(select(Task)).one()
    with pytest.raises(NotAllowedError):
        complete_task(world["owner"], task)
    client, task = app.test_client().as_user(key, role), task.id
    assert client.post(f"/tasks/{task}/complete", data={"complete-note": "Dr. Sol"}).status_code == 303
    assert db.session.get(Task, task).state is TaskState.DONE


def test_a_department_reads_and_answers_for_its_tasks_alone(world, app):
    department = make.department()
    helena = make.user("Helena")
    make.appointment(helena, Capacity.LIAISON, Role.LIAISON, department_id=department.id)
    other = assign(world).id
    given = {"title": "Send the list of ships", "member_id": None, "department_id": department.id}
    task = assign(world, **given).id
    client = app.test_client().as_user(helena.id)
    listed = client.get("/tasks/?owner=all").text
    assert "Send the list of ships" in listed
    assert f'href="/tasks/{task}"' in listed
    assert f'href="/tasks/{other}"' not in listed
    assert client.get(f"/tasks/{other}").status_code == 403
    assert client.post(f"/tasks/{task}/complete").status_code == 303


def test_the_secretariat_is_reminded_of_what_nobody_answers_for(world):
    department = make.department()
    assign(world, days=10, member_id=None, department_id=department.id)
    assert reminded(world, TODAY + timedelta(days=11)) == {"petra": "1 task is overdue"}

"""What the pages, the history and the emails of tasks say when members join, leave, merge or have no people."""

from datetime import date, time, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.mergers import merge_member
from govern.people.members.models import Member
from govern.services.notifications.models import Mail
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.reminders import remind_of_tasks, repeat_tasks
from govern.tasks.actions.shared import give_to_unasked
from govern.tasks.actions.tasks import cancel_task, complete_task
from govern.tasks.holdings import list_holdings
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.shared import list_parts
from govern.tasks.rules import TaskState, Terms
from tests.support import factories as make
from tests.support.factories import ZONE
from tests.support.pages import has, text_in
from tests.support.tasks import TODAY, _world, assign, share

pytestmark = pytest.mark.ci

MERGED = "Lumen Eye Clinic was merged into Medical Chamber."


@pytest.fixture
def world(app, at_d):
    return _world()


def mails(subject):
    return db.session.scalars(select(Mail).where(Mail.subject.startswith(subject)).order_by(Mail.user_id)).all()


def merge(world):
    lumen, chamber = (db.session.get(Member, world[name]) for name in ("lumen", "chamber"))
    merge_member(world["staff"], lumen, chamber, on=TODAY, reason="Sold", document="Deed")


def join():
    return make.member(make.category("HOT", "Hotels"), name="Hotel Mar").id


def test_the_secretariat_takes_over_an_open_task_once_and_the_pages_say_so(world, app):
    key = give_task(
        world["staff"], Terms(person_id=world["hana"]), title="Report", due_on=TODAY, member_id=world["lumen"]
    ).id
    merge(world)
    repeat_tasks()
    repeat_tasks()
    [mail] = mails("Task taken over by the secretariat: Report")
    assert (mail.user_id, MERGED in mail.text) == (world["petra"], True)
    petra = app.test_client().as_user(world["petra"])
    page = petra.get(f"/tasks/{key}")
    assert text_in(page, "task-state").endswith("Secretariat, on behalf of Lumen Eye Clinic")
    assert text_in(page, "history").count(MERGED) == 1
    assert "Secretariat, on behalf of Lumen Eye Clinic" in text_in(petra.get("/tasks/"), f"task-row-{key}")


def test_a_task_goes_back_to_a_member_that_has_not_left_after_all(world):
    task = assign(world)
    db.session.add(TaskEvent(task_id=task.id, at=clock.now(), by="Govern", what="taken_over"))
    repeat_tasks()
    repeat_tasks()
    history = db.session.scalars(select(TaskEvent.what).order_by(TaskEvent.id)).all()
    assert history == ["assigned", "taken_over", "handed_back"]


def test_a_series_is_announced_before_a_merger_and_when_it_passes_on(world):
    first = give_task(world["staff"], Terms(months=1), title="Report", due_on=TODAY, member_id=world["lumen"])
    complete_task(world["owner"], first)
    [holding] = list_holdings(world["lumen"], TODAY)
    assert "future tasks will go to the successor" in str(holding.detail)
    merge(world)
    with clock.frozen_at(clock.at_local(date(2027, 1, 5), time(9), ZONE)):
        repeat_tasks()
    told = [(mail.user_id, MERGED in mail.text) for mail in mails("Repeating task passed")]
    assert told == [(world["petra"], True), (world["sofia"], True)]


def test_a_member_that_joins_later_is_named_and_gets_the_task_with_one_press(world, app):
    task = share(world, days=-1)
    for part in list_parts([task.id]):
        complete_task(world["staff"], part)
    key, hotel = task.id, join()
    petra = app.test_client().as_user(world["petra"])
    assert "Hotel Mar" in text_in(petra.get(f"/tasks/{key}"), "unasked")
    for _press in range(2):
        page = petra.post(f"/tasks/{key}/parts", follow_redirects=True)
    assert not has(page, "unasked")
    assert [(part.member_id, part.due_on) for part in list_parts([key])[2:]] == [(hotel, TODAY + timedelta(days=7))]
    assert db.session.get(Task, key).state is TaskState.OPEN


def test_a_cancelled_task_is_given_to_nobody_else(world):
    task = share(world)
    join()
    cancel_task(world["staff"], task, reason="Not needed")
    with pytest.raises(RuleBrokenError):
        give_to_unasked(world["staff"], task)


def test_mails_about_a_member_without_people_name_it(world):
    join()
    make.staff("Olga Reis")
    share(world)
    mail = mails("Task due Fri 27 Nov 2026: Send your licence (Hotel Mar)")[0]
    assert "Hotel Mar has a new task: Send your licence." in mail.text


def test_the_part_of_a_leaver_is_cancelled_by_name_and_is_not_late_whichever_job_runs_first(world):
    share(world, days=1)
    merge(world)
    with clock.frozen_at(clock.now() + timedelta(days=5)):
        remind_of_tasks()
    assert [mail.user_id for mail in mails("1 task is overdue")] == [world["sofia"]]
    assert [mail.subject for mail in mails("Task cancelled")] == [
        "Task cancelled: Send your licence (Lumen Eye Clinic)"
    ]

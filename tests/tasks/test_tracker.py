"""The list in groups, editing a task, and the buttons that answer in place."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.services.notifications.models import Mail
from govern.tasks.actions.editing import edit_task, editable_fields_of
from govern.tasks.actions.messages import answer_request_for_time, ask_for_time
from govern.tasks.actions.tasks import complete_task, decline_task
from govern.tasks.models import Task
from govern.tasks.queries.shared import list_parts
from govern.tasks.rules import TaskState
from tests.support import edits
from tests.support.accepted_tasks import mark_accepted
from tests.support.tasks import TODAY, _world, assign, share

pytestmark = pytest.mark.ci

SWAP = {"HX-Request": "true"}


@pytest.fixture
def world(app, at_d):
    return _world()


def groups_of(page):
    bodies = html.fromstring(page.text).xpath("//tbody[starts-with(@id, 'group-')]")
    return {body.get("id").removeprefix("group-"): body.xpath(".//th/a/bdi/text()") for body in bodies}


def subjects():
    return list(db.session.scalars(select(Mail.subject).order_by(Mail.id)))


def test_the_secretariat_opens_on_what_needs_it_and_what_is_late(world, app):
    for days in (-1, 0, 6, 7):
        assign(world, days=days, title=f"In {days}")
    decline_task(world["owner"], assign(world, days=20, title="Declined"), reason="Not ours")
    ask_for_time(world["owner"], assign(world, days=21, title="Asked"), until=TODAY + timedelta(days=40), reason="Ill")
    decline_task(world["owner"], list_parts([share(world, days=22, title="Shared").id])[0], reason="We have none")
    complete_task(world["owner"], assign(world, title="Over"))
    assert groups_of(app.test_client().as_user(world["petra"]).get("/tasks/")) == {
        "needs_you": ["Declined", "Asked", "Shared"],
        "late": ["In -1"],
        "this_week": ["In 0", "In 6"],
        "later": ["In 7", "Shared"],
    }


def test_pages_of_the_list_lose_no_task_and_repeat_none(world, app, at_d):
    for number in range(120):
        state = TaskState.OPEN if number % 2 else TaskState.ACCEPTED
        due_on = TODAY + timedelta(days=number % 7)
        db.session.add(Task(title=f"T{number}", member_id=world["lumen"], due_on=due_on, state=state, created_at=at_d))
    hana, addresses, seen = app.test_client().as_user(world["hana"]), ["/tasks/"], []
    while addresses:
        page = hana.get(addresses[0])
        seen += re.findall(r'id="task-row-(\d+)"', page.text)
        addresses = html.fromstring(page.text).xpath("//a[@rel='next']/@href")
    assert (len(seen), len(set(seen))) == (120, 120)


def test_a_filter_that_makes_no_sense_breaks_nothing(world, app):
    assign(world)
    petra = app.test_client().as_user(world["petra"])
    for query in ("of=x", "of=body:", f"of={10**30}", f"meeting={10**30}", "meeting=x"):
        assert petra.get(f"/tasks/?{query}").status_code == 200


def test_an_edit_keeps_the_state_and_mails_no_new_task(world, app):
    task = assign(world, title="Send the reprot")
    mark_accepted(world["owner"], task)
    key, petra = task.id, app.test_client().as_user(world["petra"])
    form = edits.opened(petra, f"/tasks/{key}/edit")
    assert edits.save(petra, form, title="Send the report", detail="As a PDF", due_on="2026-12-24").status_code == 303
    assert edits.save(petra, form, title="Mine").status_code == 422, "a second writer"
    assert edits.save(petra, edits.opened(petra, f"/tasks/{key}/edit"), due_on="2026-12-30").status_code == 303
    task = db.session.get(Task, key)
    assert (task.title, task.detail, str(task.due_on)) == ("Send the report", "As a PDF", "2026-12-30")
    assert task.state is TaskState.ACCEPTED
    assert subjects()[1:] == ["Task changed: Send the report"] * 2


def test_the_title_of_a_late_task_is_edited_without_a_question_about_its_day(world, app):
    key, petra = assign(world, days=-9).id, app.test_client().as_user(world["petra"])
    assert edits.save(petra, edits.opened(petra, f"/tasks/{key}/edit"), title="Another").status_code == 303


def test_editing_a_shared_task_reaches_every_part_and_takes_no_extra_time_away(world):
    task = share(world)
    lumen, chamber = list_parts([task.id])
    ask_for_time(world["owner"], lumen, until=TODAY + timedelta(days=30), reason="Ill")
    answer_request_for_time(world["staff"], lumen, granted=True)
    edit_task(
        world["staff"], task, replace(editable_fields_of(task), title="Send both", due_on=TODAY + timedelta(days=14))
    )
    found = [(part.title, (part.due_on - TODAY).days) for part in (lumen, chamber)]
    assert found == [("Send both", 30), ("Send both", 14)]


def test_done_and_comment_answer_in_place(world, app):
    key, hana = assign(world).id, app.test_client().as_user(world["hana"])
    for address, data, block, button in (
        ("comments", {"comment-note": "Half is done."}, "history", "//*[@id='comment-send']"),
        ("complete", {}, "work", "//*[@id='task-done'][@aria-pressed='true']"),
    ):
        answer = html.fromstring(hana.post(f"/tasks/{key}/{address}", data=data, headers=SWAP).text)
        assert (answer.get("id"), len(answer.xpath(button)), len(answer.xpath("//*[@data-announce]"))) == (block, 1, 1)
        assert not answer.xpath("string(//*[@id='comment-note'])").strip()
    refused = hana.post(f"/tasks/{key}/complete", headers=SWAP)
    assert (refused.status_code, "The task has changed" in refused.text) == (422, True)


def test_done_in_the_row_leads_back_to_the_same_list_without_javascript(world, app):
    key, hana = assign(world).id, app.test_client().as_user(world["hana"])
    assert hana.post(f"/tasks/{key}/complete", data={"list": "owner=all&q=x"}).location == "/tasks/?owner=all&q=x"
    assert db.session.get(Task, key).state is TaskState.DONE


def test_tasks_is_in_the_bottom_bar_of_a_phone(world, app):
    assign(world)
    for person in (world["hana"], world["petra"]):
        bar = html.fromstring(app.test_client().as_user(person).get("/").text).xpath("//nav[@class='tabbar']/a/@href")
        assert bar[-2:] == ["/tasks/", "#menu"]

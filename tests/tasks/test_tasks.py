"""Tasks through their actions and their pages."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.people.accounts.models import User
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import cancel_task, complete_task, decline_task, reopen_task
from govern.tasks.models import Task
from govern.tasks.queries.access import is_readable_by
from govern.tasks.queries.lists import TaskFilter, count_tasks, list_tasks
from govern.tasks.queries.tasks import Show, read_task, tasks_of
from govern.tasks.rules import Owner, Share, TaskAction, TaskState, allowed_actions
from govern.tasks.signals import source_links
from tests.support import edits
from tests.support import factories as make
from tests.support.accepted_tasks import mark_accepted
from tests.support.pages import has, leads_to
from tests.support.tasks import TODAY, _world, assign
from tests.support.todo import waiting_for


@pytest.fixture
def world(app, at_d):
    return _world()


def test_the_life_of_a_task_is_told_by_its_history(world):
    task = assign(world, source_kind="agenda_item", source_id=3, source_label="Board, item 2")
    mark_accepted(world["owner"], task)
    complete_task(world["owner"], task, note="Filed as document 14")
    assert task.state is TaskState.DONE
    told = [(event.what, event.by, event.note) for event in read_task(task)[0]]
    assert told == [
        ("assigned", "Petra Lund, Secretariat", ""),
        ("accepted", "Hana Brandt, Lumen Eye Clinic", ""),
        ("done", "Hana Brandt, Lumen Eye Clinic", "Filed as document 14"),
    ]
    logged = db.session.scalars(
        select(AuditEntry.action).where(AuditEntry.object_kind == "task").order_by(AuditEntry.id)
    )
    assert list(logged) == ["task.assigned", "task.accepted", "task.done"]
    assert [row.owner for row in tasks_of("agenda_item", 3)] == ["Lumen Eye Clinic"]


def test_a_declined_task_is_given_to_another_owner(world):
    task = assign(world)
    with pytest.raises(NotAllowedError):
        decline_task(world["other"], task, reason="not ours")
    decline_task(world["owner"], task, reason="We hold no such data")
    assert task.state is TaskState.DECLINED
    reassign_task(world["staff"], task, Share(Owner(world["chamber"])), due_on=TODAY + timedelta(days=20))
    assert (task.state, task.member_id) == (TaskState.OPEN, world["chamber"])
    complete_task(world["other"], task)


def test_lists_are_cut_by_owner_state_words_and_cursor(world):
    for days in (-3, 2, 2, 9):
        assign(world, days=days, title=f"Task due in {days}")
    assign(world, member_id=None, title="File the minutes")
    done = assign(world, days=1, title="Old business")
    complete_task(world["owner"], done)

    def titles(actor, size=50, **given):
        rows = list_tasks(world[actor], TaskFilter(**given), today=TODAY, size=size)
        return [row.Task.title for row in rows]

    assert titles("owner") == ["Task due in -3", "Task due in 2", "Task due in 2", "Task due in 9"]
    assert titles("other") == []
    assert titles("other", mine=False) == []
    assert titles("staff") == ["File the minutes"]
    assert titles("owner", show=Show.OVERDUE) == ["Task due in -3"]
    assert titles("owner", show=Show.DONE) == ["Old business"]
    assert titles("staff", mine=False, q="MINUTES") == ["File the minutes"]
    assert len(titles("staff", mine=False, q="lumen eye")) == 4
    second = list_tasks(world["owner"], TaskFilter(), today=TODAY)[1].Task
    rest = list_tasks(world["owner"], TaskFilter(after=(second.due_on, second.id), past_needs=True), today=TODAY)
    assert [row.Task.title for row in rest] == ["Task due in 2", "Task due in 9"]
    assert count_tasks(world["owner"], is_readable_by(world["owner"])) == (4, 4)


def test_after_years_the_latest_task_stands_first(world, app):
    for year in (2026, 2029, 2031):
        complete_task(world["staff"], assign(world, title=f"Report {year}", due_on=date(year, 3, 1)))
    db.session.commit()
    client = app.test_client().as_user(world["petra"])

    def titles(address):
        return re.findall(r"Report \d{4}", client.get(address).text)

    assert titles("/tasks/?owner=all&show=done") == ["Report 2031", "Report 2029", "Report 2026"]
    assert titles("/tasks/?owner=all&show=done&year=2029") == ["Report 2029"]
    assert titles("/tasks/?owner=all&show=done&year=99999999999999999999") == titles("/tasks/?owner=all&show=done")
    newest = list_tasks(world["staff"], TaskFilter(mine=False, show=Show.DONE), today=TODAY)[0].Task
    assert titles(f"/tasks/?owner=all&show=done&after={newest.due_on}.{newest.id}") == ["Report 2029", "Report 2026"]


def test_needs_you(world):
    task = assign(world)
    assign(world, member_id=None, title="File the minutes")

    def needs(actor):
        items = waiting_for(world[actor], "task", "task_declined")
        return [(item.kind.name, item.headline, item.due_on) for item in items]

    assert needs("owner") == [("task", "Task: Send the hygiene report", TODAY + timedelta(days=7))]
    assert needs("other") == []
    assert needs("staff") == [("task", "Task: File the minutes", TODAY + timedelta(days=7))]
    decline_task(world["owner"], task, reason="no")
    assert sorted(row[0] for row in needs("staff")) == ["task", "task_declined"]
    assert waiting_for(make.actor_of(make.user(), Capacity.OFFICE, Role.AUDITOR), "task", "task_declined") == []


def test_pages(world, app):
    task, of_the_office = assign(world).id, assign(world, member_id=None).id
    client = app.test_client().as_user(world["hana"])
    listed = client.get("/tasks/")
    assert "Send the hygiene report" in listed.text
    assert "<html" not in client.get("/tasks/?show=all&q=hyg", headers={"HX-Request": "true"}).text
    shown = client.get(f"/tasks/{task}")
    assert leads_to(shown, f"/tasks/{task}/complete")
    assert not leads_to(shown, f"/tasks/{task}/edit")
    assert not has(client.get(f"/tasks/{of_the_office}"), "task-actions")
    refused = client.post(f"/tasks/{task}/decline", data={"decline-note": " "})
    assert refused.status_code == 422
    assert "Give a reason" in refused.text
    answered = client.post(f"/tasks/{task}/decline", data={"decline-note": "We hold no such data"})
    assert answered.status_code == 303
    assert "We hold no such data" in client.get(f"/tasks/{task}").text
    other = app.test_client().as_user(world["sofia"])
    assert other.get(f"/tasks/{task}").status_code == 403
    assert other.post(f"/tasks/{task}/reopen", data={"reopen-note": "x"}).status_code == 403
    assert other.post(f"/tasks/{task}/cancel").status_code == 403


def test_pages_of_the_secretariat(world, app):
    task = assign(world).id
    client = app.test_client().as_user(world["petra"])
    assert client.get("/tasks/new").status_code == 200
    bad = client.post("/tasks/new", data={"title": "", "owner": "0", "due_on": "nonsense"})
    assert bad.status_code == 422
    assert client.post("/tasks/new", data={"title": "x" * 301, "owner": "0", "due_on": "2026-12-01"}).status_code == 422
    made = client.post("/tasks/new", data={"title": "Book a hall", "owner": "0", "due_on": "2026-12-01"})
    assert made.status_code == 303
    assert "Secretariat" in client.get(made.location).text
    form = edits.opened(client, f"/tasks/{task}/edit")
    assert edits.save(client, form, owner=str(world["chamber"]), due_on="2026-12-10").status_code == 303
    assert db.session.get(Task, task).member_id == world["chamber"]
    assert client.post(f"/tasks/{task}/cancel", data={"cancel-note": "done elsewhere"}).status_code == 303
    assert client.get("/tasks/99999").status_code == 404


def test_who_reassigns_second_sees_the_first_owner_before_replacing_it(world, app):
    task = assign(world).id
    client = app.test_client().as_user(world["petra"])
    first, second = (edits.opened(client, f"/tasks/{task}/edit") for _tab in range(2))
    assert edits.save(client, first, owner=str(world["chamber"])).status_code == 303
    refused = edits.save(client, second, owner="0", detail="We do it ourselves")
    assert (refused.status_code, edits.meanwhile(refused)) == (422, ["Medical Chamber"])
    assert db.session.get(Task, task).member_id == world["chamber"]
    again = edits.guarded(refused)
    assert again.fields["detail"].strip() == "We do it ourselves"
    assert edits.save(client, again).status_code == 303
    assert db.session.get(Task, task).member_id is None


def test_the_list_costs_the_same_at_any_size(lite_app, at_d):
    world = _world()
    client = lite_app.test_client().as_user(world["hana"])
    seen = set()
    for rows in (10, 90, 900):
        values = {"member_id": world["lumen"], "due_on": TODAY, "created_at": at_d}
        db.session.execute(db.insert(Task), [{"title": f"Task {n}"} | values for n in range(rows)])
        assert client.get("/tasks/").status_code == 200
        seen.add(len(client.statements))
    assert len(seen) == 1


def test_a_member_does_not_reopen_what_the_secretariat_cancelled(world):
    task = assign(world)
    cancel_task(world["staff"], task, reason="Not needed any more")
    assert TaskAction.REOPEN not in allowed_actions(world["owner"], task, task.state)
    with pytest.raises(RuleBrokenError, match="The secretariat cancelled this task"):
        reopen_task(world["owner"], task, reason="It is")
    reopen_task(world["staff"], task, reason="It is needed after all")
    assert task.state is TaskState.OPEN


def told(task):
    return list(db.session.scalars(select(Mail.to).where(Mail.key.startswith("task-assigned:")).order_by(Mail.id)))


def test_who_answers_for_a_task_is_told_by_mail_once_per_assignment(world):
    hana, sofia = (db.session.get(User, world[name]).email for name in ("hana", "sofia"))
    task = assign(world)
    assert told(task) == [hana]
    mail = db.session.scalars(select(Mail)).one()
    assert mail.subject == "Task due Fri 27 Nov 2026: Send the hygiene report"
    assert f"/tasks/{task.id}" in mail.text
    reassign_task(world["staff"], task, Share(Owner(world["chamber"])), due_on=TODAY + timedelta(days=9))
    assert told(task) == [hana, sofia]
    reassign_task(world["staff"], task, Share(Owner(None)), due_on=TODAY + timedelta(days=9))
    assert told(task) == [hana, sofia]  # the secretariat gave it to itself


def test_a_task_leads_to_the_decision_it_came_from(app):
    with app.test_request_context():
        assert set(source_links.all()) >= {"decision"}
        with pytest.raises(NotFoundError):
            source_links.get("decision")(99)

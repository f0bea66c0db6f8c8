"""One task for many owners: each finishes its own part, and reads nothing of the others'."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.forgetting import forget_name
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from govern.tasks.actions.reminders import repeat_tasks
from govern.tasks.actions.tasks import cancel_task, complete_task, decline_task, reopen_task
from govern.tasks.models import Task
from govern.tasks.queries.shared import list_parts
from govern.tasks.queries.tasks import list_owed, tasks_late
from govern.tasks.rules import SECRETARIAT, Owner, TaskState
from tests.support import factories as make
from tests.support.edits import opened, post_seen, save
from tests.support.pages import figures_in, flashed, has, leads_to, refusal, text_in, wrong_fields
from tests.support.tasks import TODAY, _world, assign, share
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

NEW = {"title": "Send your licence", "due_on": "2026-12-01"}


@pytest.fixture
def world(app, at_d):
    return _world()


@pytest.fixture
def board(world):
    """The keys of a board, its chair and two more people."""
    body = make.body("BOARD", "Board", BodyKind.BOARD)
    people = {"body": body.id}
    for position, name in enumerate(("Irene", "Joao", "Karl"), 1):
        seat = make.seat(body, position, f"Seat {position}", is_chair=position == 1)
        people[name] = make.seat_holder(seat, name, Role.CHAIR if position == 1 else Role.SEAT).id
    return people


def mailed(subject):
    return sorted(db.session.scalars(select(Mail.user_id).where(Mail.subject.startswith(subject))))


def part_ids(task_id):
    return [part.id for part in list_parts([task_id])]


def test_it_ends_with_its_last_part_and_opens_again_with_one(world):
    task = share(world)
    lumen, chamber = list_parts([task.id])
    complete_task(world["owner"], lumen)
    decline_task(world["other"], chamber, reason="We have none")
    assert task.state is TaskState.OPEN
    cancel_task(world["staff"], chamber, reason="True")
    assert task.state is TaskState.DONE
    reopen_task(world["staff"], lumen, reason="It has expired")
    assert task.state is TaskState.OPEN


def test_cancelling_it_cancels_the_unfinished_parts(world):
    task = share(world)
    lumen, chamber = list_parts([task.id])
    complete_task(world["owner"], lumen)
    cancel_task(world["staff"], task, reason="The register has them")
    assert (lumen.state, chamber.state, task.state) == (TaskState.DONE, TaskState.CANCELLED, TaskState.CANCELLED)
    assert mailed("Task cancelled") == [world["sofia"]]


def test_it_counts_once_and_is_no_task_of_the_secretariat(world):
    share(world, days=-1)
    for reader in ("staff", "owner"):
        assert db.session.execute(tasks_late(world[reader], TODAY)).scalar() == 1
    assert waiting_for(world["staff"], "task") == []
    assert list_owed(world["petra"], [SECRETARIAT]) == []
    assert len(waiting_for(world["owner"], "task")) == 1


def test_a_category_gets_it_and_the_giver_hears_whom_no_mail_reaches(world, app):
    hotels = make.category("HOT", "Hotels")
    hotel, circle = make.member(hotels).id, f"category:{hotels.id}"
    petra = app.test_client().as_user(world["petra"])
    made = petra.post("/tasks/new", data=NEW | {"owner": circle}, follow_redirects=True)
    assert "1 task owner has no representative" in flashed(made, "warn")
    assert list(db.session.scalars(select(Task.member_id).order_by(Task.id))) == [None, hotel]


def test_the_giver_sees_one_row_and_reminds_the_rest_once_a_day(world, app):
    task = share(world)
    complete_task(world["owner"], list_parts([task.id])[0])
    key, parts = task.id, part_ids(task.id)
    petra = app.test_client().as_user(world["petra"])
    listed = petra.get("/tasks/")
    # One of two is done, and the reminder goes to one.
    assert figures_in(listed, f"task-row-{key}")[-3:] == ["1", "2", "1"]
    assert [leads_to(listed, f"/tasks/{part}") for part in parts] == [False, False]
    assert leads_to(petra.get(f"/tasks/?owner=all&of={world['chamber']}"), f"/tasks/{parts[1]}")
    row = petra.post(f"/tasks/{key}/remind", data={"list": ""}, headers={"HX-Request": "true"})
    assert "1 owner will get a reminder" in row.text
    assert "already been sent" in flashed(petra.post(f"/tasks/{key}/remind", follow_redirects=True), "warn")
    assert mailed("Reminder") == [world["sofia"]]


def test_an_owner_reaches_its_own_part_and_no_other(world, app):
    key = share(world).id
    own, other = part_ids(key)
    hana = app.test_client().as_user(world["hana"])
    assert hana.get(f"/tasks/{key}").location == f"/tasks/{own}"
    assert hana.get(f"/tasks/{other}").status_code == 403
    assert hana.get(f"/papers/on/task-{other}").status_code == 403
    assert hana.get(f"/papers/on/task-{key}").status_code == 200
    for address in ("/tasks/?owner=all&show=all", "/search?q=licence"):
        found = hana.get(address)
        assert [leads_to(found, f"/tasks/{task}") for task in (key, own, other)] == [False, True, False]
    exported = hana.get("/tasks/export?owner=all&show=all").text
    assert ("Lumen Eye Clinic" in exported, "Medical Chamber" in exported) == (True, False)


def test_a_part_never_changes_hands(world, app):
    part = part_ids(share(world).id)[0]
    petra = app.test_client().as_user(world["petra"])
    elsewhere = {"owner": str(world["chamber"]), "due_on": "2026-12-10"}
    assert wrong_fields(post_seen(petra, f"/tasks/{part}/edit", elsewhere)) == ["owner"]
    assert db.session.get(Task, part).member_id == world["lumen"]


def test_each_person_of_a_body_has_a_part_of_their_own(world, board, app):
    key = share(world, circle=f"seats:{board['body']}").id
    _irene, of_joao, of_karl = part_ids(key)
    assert mailed("Task due") == [board["Irene"], board["Joao"], board["Karl"]]
    assert [task.id for task in list_owed(board["Joao"], [Owner(body_id=board["body"])])] == [of_joao]
    joao = app.test_client().as_user(board["Joao"])
    assert joao.get(f"/tasks/{of_karl}").status_code == 403
    assert joao.post(f"/tasks/{of_karl}/complete").status_code == 403
    assert joao.post(f"/tasks/{of_joao}/complete").status_code == 303
    db.session.scalars(select(Appointment).filter_by(user_id=board["Karl"])).one().ended_at = clock.now()
    repeat_tasks()
    assert db.session.get(Task, of_karl).state is TaskState.CANCELLED


@pytest.mark.slow
def test_a_chair_gives_and_manages_tasks_within_the_body_only(world, board, app):
    of_member = assign(world).id
    irene, joao = (app.test_client().as_user(board[name]) for name in ("Irene", "Joao"))
    for owner in ("all", "0", str(world["lumen"])):
        assert irene.post("/tasks/new", data=NEW | {"owner": owner}).status_code == 422
    assert joao.get("/tasks/new").status_code == 403
    assert irene.get(f"/tasks/{of_member}/edit").status_code == 403
    page = irene.post("/tasks/new", data=NEW | {"owner": f"seats:{board['body']}"}).location
    assert has(irene.get(page), "parts")
    assert not has(app.test_client().as_user(world["hana"]).get(page), "parts")
    part = joao.get(page).location
    assert joao.post(f"{part}/longer", data={"longer-until": "2026-12-20", "longer-note": "Away"}).status_code == 303
    assert mailed("More time requested") == [board["Irene"]]
    assert leads_to(irene.get("/tasks/"), part, "group-needs_you")
    assert irene.post(f"{part}/longer/answer", data={"grant": "y"}).status_code == 303
    assert post_seen(irene, f"{page}/edit", NEW | {"title": "Sign the code", "months": 0}).status_code == 303
    assert irene.post(f"{page}/cancel", data={"cancel-note": "Not needed"}).status_code == 303


def test_a_named_person_stands_beside_the_owner_and_alone_gets_the_mails(world, app):
    deputy = make.user("Dora Vale")
    make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=world["lumen"])
    dora, given = deputy.id, NEW | {"owner": str(world["lumen"])}
    petra = app.test_client().as_user(world["petra"])
    assert "does not represent the task's owner" in str(
        refusal(petra.post("/tasks/new", data=given | {"people": world["sofia"]}))
    )
    assert "cannot be assigned to a named person" in str(
        refusal(petra.post("/tasks/new", data=NEW | {"owner": "all", "people": dora}))
    )
    page = petra.post("/tasks/new", data=given | {"people": dora}).location
    assert "Dora Vale" in text_in(petra.get(page), "task-state")
    assert mailed("Task due") == [dora]
    assert app.test_client().as_user(world["hana"]).post(f"{page}/complete").status_code == 303


def test_naming_another_person_tells_both(world, board, app):
    petra = app.test_client().as_user(world["petra"])
    page = petra.post("/tasks/new", data=NEW | {"owner": "0", "people": board["Joao"]}).location
    to_karl = f"body:{board['body']}/{board['Karl']}"
    assert save(petra, opened(petra, f"{page}/edit"), owner=to_karl).status_code == 303
    assert db.session.scalar(select(Task.state)) is TaskState.OPEN
    assert mailed("Task reassigned") == [board["Joao"]]
    assert mailed("Task due") == [board["Joao"], board["Karl"]]
    assert "Person: changed from “Joao” to “Karl”." in petra.get(page).text

    database.set_mode(database.WRITE)
    forget_name(get_user(board["Joao"]), "Person 9")
    assert "Person: changed from “Person 9” to “Karl”." in petra.get(page).text


def test_a_person_with_one_owner_brings_it_along(world, app):
    petra = app.test_client().as_user(world["petra"])
    assert petra.post("/tasks/new", data=NEW | {"owner": "0", "people": world["hana"]}).status_code == 303
    assert db.session.execute(select(Task.member_id, Task.person_id)).one() == (world["lumen"], world["hana"])


def test_a_row_says_how_late_a_repeating_task_is_and_how_many_are_reminded(world, app):
    task = share(world, days=0, months=1)
    complete_task(world["owner"], list_parts([task.id])[0])
    task.due_on = TODAY - timedelta(days=4)
    key = task.id
    row = text_in(app.test_client().as_user(world["petra"]).get("/tasks/"), f"task-row-{key}")
    assert [words in row for words in ("4 days", "Every month", "email to 1 task owner")] == [True, True, True]


def test_the_giver_sees_whose_part_was_declined_and_is_not_sent_to_find_another_owner(world):
    _lumen, chamber = list_parts([share(world).id])
    decline_task(world["other"], chamber, reason="We have none")
    [item] = waiting_for(world["staff"], "task_declined")
    assert (item.detail, str(item.kind.action)) == ("Medical Chamber", "See why")

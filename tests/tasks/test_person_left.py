"""A task names somebody who has left its owner without handing it over."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.reminders import repeat_tasks
from govern.tasks.actions.series import catch_up
from govern.tasks.models import Task
from govern.tasks.queries.shared import find_running_series
from govern.tasks.queries.tasks import get_task, read_task
from govern.tasks.rules import Owner, Share, TaskState, Terms, readable_notes
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in
from tests.support.pages import flashed, has, leads_to
from tests.support.seats import leave, press
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

DAY = timedelta(days=1)


def give(small, person, months=0, **owner):
    staff = find_actor(small.secretary.id, "staff")
    terms = Terms(person_id=person.id, months=months)
    return give_task(staff, terms, title="Read the report", due_on=today_here() + 9 * DAY, **owner).id


def to_treasurer(small):
    return f"body:{small.board_id}/{small.treasurer.id}"


def count_asked(small):
    return len(waiting_for(find_actor(small.secretary.id, "staff"), "task_person_left"))


@pytest.fixture
def task_id(small_cluster):
    return give(small_cluster, small_cluster.chair, body_id=small_cluster.board_id)


def test_when_the_term_runs_out_home_asks_until_somebody_else_is_named(small_cluster, task_id):
    get_appointment(small_cluster.chair.appointment_id).valid_to = today_here()
    assert count_asked(small_cluster) == 0
    with clock.frozen_at(clock.now() + DAY):
        secretary = small_cluster.secretary.client()
        assert leads_to(secretary.get("/"), f"/tasks/{task_id}/edit")
        for path in ("/tasks", f"/tasks/{task_id}"):
            assert has(secretary.get(path, follow_redirects=True), f"person-left-{task_id}")
        assert not leads_to(small_cluster.vice_chair.client().get("/"), f"/tasks/{task_id}/edit")
        assert "(ha dejado el cargo)" in secretary.get("/tasks/export?owner=all&format=csv").text

        press(secretary, secretary.get(f"/tasks/{task_id}/edit"), "main", owner=to_treasurer(small_cluster))
        assert count_asked(small_cluster) == 0
        assert not has(secretary.get(f"/tasks/{task_id}"), f"person-left-{task_id}")


def test_an_imported_successor_raises_the_question_and_undoing_the_import_ends_it(small_cluster, task_id):
    get_appointment(small_cluster.chair.appointment_id).term_to = today_here() - DAY
    rows = f"Name,Office,Body,From,Email\nNora Quill,Presidenta,BOARD,{today_here()},nora@example.org\n"
    secretary = small_cluster.secretary.client()
    address = bring_in(secretary, "offices", rows, document="Minutes")
    assert count_asked(small_cluster) == 1
    secretary.post(f"{address}/undo")
    assert count_asked(small_cluster) == 0


def test_nobody_is_asked_about_a_finished_task_or_a_person_in_office(small_cluster, task_id):
    give(small_cluster, small_cluster.secretary)
    get_task(task_id).state = TaskState.CANCELLED
    get_appointment(small_cluster.chair.appointment_id).valid_to = today_here() - DAY
    assert count_asked(small_cluster) == 0


def test_a_successor_gets_the_task_without_its_comments(small_cluster, task_id):
    small_cluster.chair.client().post(f"/tasks/{task_id}/comments", data={"comment-note": "Estoy enferma"})
    leave(small_cluster.secretary.client(), small_cluster.chair.id, name="Nora Quill", email="nora@example.org")
    assert get_task(task_id).person_id not in {None, small_cluster.chair.id}
    assert count_asked(small_cluster) == 0
    task = get_task(task_id)
    successor = Actor(task.person_id, "Nora Quill", Capacity.SEAT, body_id=task.body_id)
    history, _papers = read_task(task)
    assert [event.what for event in history] == ["assigned", "comment", "reassigned"]
    assert readable_notes(successor, task, history) == [False, False, True]


def test_without_a_successor_the_task_stays_open_and_does_not_fall_to_the_board(small_cluster, task_id):
    leave(small_cluster.secretary.client(), small_cluster.chair.id)
    with clock.frozen_at(clock.now() + DAY):
        repeat_tasks()
        assert (get_task(task_id).state, get_task(task_id).person_id) == (TaskState.OPEN, small_cluster.chair.id)
        assert count_asked(small_cluster) == 1
        assert small_cluster.treasurer.client().post(f"/tasks/{task_id}/complete").status_code == 403


def test_a_successor_gets_no_part_and_one_that_was_given_by_name_stays_open(small_cluster):
    staff = find_actor(small_cluster.secretary.id, "staff")
    board = Owner(body_id=small_cluster.board_id)
    two = tuple(Share(board, person.id) for person in (small_cluster.chair, small_cluster.treasurer))
    for terms in (Terms(people=two), Terms(f"seats:{board.body_id}")):
        give_task(staff, terms, title="Read the report", due_on=today_here() + 9 * DAY)
    parts = select(Task.state).filter_by(person_id=small_cluster.chair.id).order_by(Task.id)
    leave(small_cluster.secretary.client(), small_cluster.chair.id, name="Nora Quill", email="nora@example.org")
    with clock.frozen_at(clock.now() + DAY):
        repeat_tasks()
        assert db.session.scalars(parts).all() == [TaskState.OPEN, TaskState.CANCELLED]
        assert count_asked(small_cluster) == 0
        [item] = waiting_for(staff, "task")
        assert small_cluster.chair.name in str(item.headline)


def test_the_next_task_of_a_series_goes_to_the_secretariat_and_one_edit_hands_on_all(small_cluster):
    task_id = give(small_cluster, small_cluster.chair, months=1, body_id=small_cluster.board_id)
    mailbox = Mailbox()
    mailbox.take()
    get_appointment(small_cluster.chair.appointment_id).valid_to = today_here()
    with clock.frozen_at(clock.now() + 35 * DAY):
        catch_up(find_running_series(get_task(task_id)), today_here())
        [mail] = mailbox.take()
        assert mail.to == small_cluster.secretary.email
        mail.says(small_cluster.chair.name)
        assert count_asked(small_cluster) == 2

        secretary = small_cluster.secretary.client()
        press(secretary, secretary.get(f"/tasks/{task_id}/edit"), "main", owner=to_treasurer(small_cluster))
        assert count_asked(small_cluster) == 0
        assert find_running_series(get_task(task_id)).person_id == small_cluster.treasurer.id


def test_the_board_is_not_sent_the_task_of_somebody_who_is_not_invited_yet(small_cluster):
    mailbox = Mailbox()
    mailbox.take()
    get_appointment(small_cluster.chair.appointment_id).awaits = Awaits.INVITATION
    give(small_cluster, small_cluster.chair, body_id=small_cluster.board_id)
    assert mailbox.take() == []


def test_whoever_gives_a_task_to_somebody_who_is_not_invited_yet_is_told(small_cluster):
    get_appointment(small_cluster.treasurer.appointment_id).awaits = Awaits.INVITATION
    sent = {"title": "Call the bank", "owner": to_treasurer(small_cluster), "due_on": today_here() + 9 * DAY}
    page = small_cluster.secretary.client().post("/tasks/new", data=sent, follow_redirects=True)
    assert small_cluster.treasurer.name in flashed(page, "warn")
    assert get_task(1).person_id == small_cluster.treasurer.id

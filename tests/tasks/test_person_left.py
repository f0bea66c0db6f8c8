"""A task names somebody who has left its owner without handing it over."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.rules.appointments import Awaits
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.series import catch_up
from govern.tasks.queries.shared import find_running_series
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import TaskState, Terms
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in
from tests.support.pages import has, leads_to
from tests.support.seats import leave, press
from tests.support.todo import waiting_for

DAY = timedelta(days=1)


def give(small, person, months=0, **owner):
    staff = find_actor(small.secretary.id, "staff")
    terms = Terms(person_id=person.id, months=months)
    return give_task(staff, terms, title="Read the report", due_on=today_here() + 9 * DAY, **owner).id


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

        press(secretary, secretary.get(f"/tasks/{task_id}/edit"), "main", person=small_cluster.treasurer.id)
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


def test_a_successor_has_yet_to_accept_a_task_that_is_handed_over(small_cluster, task_id):
    get_task(task_id).state = TaskState.ACCEPTED
    leave(small_cluster.secretary.client(), small_cluster.chair.id, name="Nora Quill", email="nora@example.org")
    assert get_task(task_id).person_id not in {None, small_cluster.chair.id}
    assert get_task(task_id).state is TaskState.OPEN
    assert count_asked(small_cluster) == 0


def test_a_colleague_cannot_answer_for_somebody_in_office(small_cluster, task_id):
    colleague = small_cluster.treasurer.client()
    assert not has(colleague.get(f"/tasks/{task_id}"), "task-accept")
    assert colleague.post(f"/tasks/{task_id}/accept").status_code == 422
    declined = colleague.post(f"/tasks/{task_id}/decline", data={"decline-note": "No time"})
    assert "Solo la persona indicada" in declined.text
    assert get_task(task_id).state is TaskState.OPEN


def test_a_colleague_who_accepts_it_takes_it_over(small_cluster, task_id):
    get_appointment(small_cluster.chair.appointment_id).valid_to = today_here() - DAY
    colleague = small_cluster.treasurer
    assert colleague.client().post(f"/tasks/{task_id}/accept").status_code == 303
    assert get_task(task_id).person_id == colleague.id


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
        press(secretary, secretary.get(f"/tasks/{task_id}/edit"), "main", person=small_cluster.treasurer.id)
        assert count_asked(small_cluster) == 0
        assert find_running_series(get_task(task_id)).person_id == small_cluster.treasurer.id


def test_the_board_is_not_sent_the_task_of_somebody_who_is_not_invited_yet(small_cluster):
    mailbox = Mailbox()
    mailbox.take()
    get_appointment(small_cluster.chair.appointment_id).awaits = Awaits.INVITATION
    give(small_cluster, small_cluster.chair, body_id=small_cluster.board_id)
    assert mailbox.take() == []

"""Whose a task is: who finds it under Mine and on Home, who may finish it, and which chair manages it."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.agenda import add_minuted_item
from govern.meetings.actions.conflicts import set_conflicts
from govern.meetings.queries.conflicts import InterestedParty
from govern.people.accounts.queries.signed_in import find_actor
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.goals import set_goal
from govern.tasks.actions.reminders import remind_of_tasks
from govern.tasks.queries.goals import get_goal
from govern.tasks.queries.shared import list_parts
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import Owner, Share, TaskState, Terms
from tests.support import edits
from tests.support import factories as make
from tests.support.mailbox import Mailbox
from tests.support.pages import has, leads_to
from tests.support.seats import write_up

pytestmark = pytest.mark.ci

DAY = timedelta(days=1)


def staff_of(small):
    return find_actor(small.secretary.id, "staff")


def give(small, terms, **more):
    return give_task(staff_of(small), terms, title="Llamar al banco", due_on=today_here() + 9 * DAY, **more).id


def is_mine(client, task_id):
    on_home, in_list = (leads_to(client.get(path), f"/tasks/{task_id}") for path in ("/", "/tasks/?owner=mine"))
    assert on_home == in_list
    return in_list


def test_a_task_of_the_board_is_only_the_named_persons(small_cluster):
    task_id = give(small_cluster, Terms(person_id=small_cluster.treasurer.id), body_id=small_cluster.board_id)
    people = (small_cluster.treasurer, small_cluster.vice_chair, small_cluster.chair, small_cluster.secretary)
    assert [is_mine(person.client(), task_id) for person in people] == [True, False, False, False]
    colleague = small_cluster.vice_chair.client()
    assert colleague.get(f"/tasks/{task_id}").status_code == 403
    for path in ("complete", "decline", "longer", "comments"):
        assert colleague.post(f"/tasks/{task_id}/{path}").status_code == 403
    assert small_cluster.treasurer.client().post(f"/tasks/{task_id}/complete").status_code == 303


def test_at_a_member_a_colleague_can_stand_in_and_has_the_task_once_she_has_left(app, small_cluster):
    delegate = small_cluster.delegates[1]
    deputy = make.user("Dora Vale")
    post = make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=delegate.member_id)
    post.valid_to = today_here()
    task_id = give(small_cluster, Terms(person_id=deputy.id), member_id=delegate.member_id)
    assert not is_mine(delegate.client(), task_id)
    assert has(delegate.client().get(f"/tasks/{task_id}"), "task-done")
    with clock.frozen_at(clock.now() + DAY):
        assert is_mine(delegate.client(), task_id)


def test_the_chair_manages_what_the_secretary_entered_but_opens_no_part(small_cluster):
    board = Owner(body_id=small_cluster.board_id)
    two = (Share(board, small_cluster.treasurer.id), Share(board, small_cluster.chair.id))
    outsider = small_cluster.delegates[1]
    shared_id = give(small_cluster, Terms(people=two))
    other_part, own_part = (part.id for part in list_parts([shared_id]))
    with_member = give(small_cluster, Terms(people=(*two, Share(Owner(outsider.member_id), outsider.id))))
    task_id = give(small_cluster, Terms(person_id=small_cluster.treasurer.id), body_id=board.body_id)

    chair = small_cluster.chair.client()
    form = edits.opened(chair, f"/tasks/{task_id}/edit")
    assert {value.partition("/")[0] for value in form.inputs["owner"].value_options} == {f"body:{board.body_id}"}
    assert edits.save(chair, form, due_on="2027-06-01").status_code == 303
    assert str(get_task(task_id).due_on) == "2027-06-01"
    assert leads_to(chair.get(f"/tasks/{own_part}"), f"/tasks/{shared_id}?whole=1")
    assert not has(chair.get(f"/tasks/{shared_id}?whole=1"), "parts")
    for refused in (f"/tasks/{other_part}", f"/tasks/{with_member}/edit"):
        assert chair.get(refused).status_code == 403
    assert chair.post(f"/tasks/{shared_id}/cancel", data={"cancel-note": "Ya no hace falta"}).status_code == 303
    assert get_task(other_part).state is TaskState.CANCELLED


def test_a_conflict_keeps_the_chair_from_managing(small_cluster):
    staff = staff_of(small_cluster)
    item = add_minuted_item(staff, write_up(small_cluster.board_id, today_here() - DAY), "Proveedores")
    source = {"source_kind": "agenda_item", "source_id": item.id}
    single = give(small_cluster, Terms(person_id=small_cluster.treasurer.id), body_id=small_cluster.board_id, **source)
    shared = give(small_cluster, Terms(f"seats:{small_cluster.board_id}"), **source)
    set_conflicts(staff, item, {InterestedParty(small_cluster.chair.id, None): small_cluster.chair.name})
    chair = small_cluster.chair.client()
    for task_id in (single, shared):
        for path in ("", "/edit"):
            assert chair.get(f"/tasks/{task_id}{path}").status_code == 403
        for path in ("edit", "cancel", "complete"):
            assert chair.post(f"/tasks/{task_id}/{path}", data={"cancel-note": "No"}).status_code == 403
        assert get_task(task_id).state is TaskState.OPEN


@pytest.mark.parametrize(
    ("owner", "judge", "recorders"),
    [
        ("board", "assembly", {"secretary"}),
        ("member", "board", {"secretary", "chair"}),
        ("secretariat", "assembly", {"chair"}),
    ],
)
def test_the_chair_or_the_secretariat_records_a_bodys_finding_but_never_for_her_own_goal(
    small_cluster, owner, judge, recorders
):
    owners = {
        "board": Owner(body_id=small_cluster.board_id),
        "assembly": Owner(body_id=small_cluster.assembly_id),
        "member": Owner(small_cluster.delegates[1].member_id),
        "secretariat": Owner(),
    }
    aim = {"title": "Más pacientes", "measure": "500", "owner": owners[owner], "judge": owners[judge]}
    key = set_goal(staff_of(small_cluster), due_on=today_here(), **aim).id
    people = {name: getattr(small_cluster, name) for name in ("secretary", "chair", "treasurer")}
    assert people["chair"].client().get(f"/tasks/{key}/edit").status_code == 403
    with clock.frozen_at(clock.now() + DAY):
        remind_of_tasks()
        assert {mail.to for mail in Mailbox().take("goal-to-judge")} == {people[name].email for name in recorders}
        assert {name for name in people if has(people[name].client().get(f"/tasks/{key}"), "finding-form")} == recorders
        finding = {"finding-note": "312", "missed": "y"}
        for name in people.keys() - recorders:
            assert people[name].client().post(f"/tasks/goals/{key}/finding", data=finding).status_code in {403, 422}
        assert get_goal(key).met is None
        people[min(recorders)].client().post(f"/tasks/goals/{key}/finding", data=finding)
        assert get_goal(key).met is False
        secretary = people["secretary"].client()
        assert not has(secretary.get(f"/tasks/{key}"), "task-done")
        for listing in ("/tasks/?owner=all&show=all", "/tasks/export?owner=all&show=all"):
            assert "No alcanzado" in secretary.get(listing).text


def test_a_late_goal_can_be_handed_on_but_not_just_moved(small_cluster):
    first, second = (Owner(delegate.member_id) for delegate in small_cluster.delegates[1:3])
    aim = {"title": "Más pacientes", "measure": "500", "owner": first, "judge": Owner()}
    key = set_goal(staff_of(small_cluster), due_on=today_here() - DAY, **aim).id
    secretary = small_cluster.secretary.client()
    form = edits.opened(secretary, f"/tasks/{key}/edit")
    assert edits.save(secretary, form, due_on="2027-06-01").status_code == 422
    assert edits.save(secretary, form, owner=str(second.member_id)).status_code == 303
    assert (get_task(key).member_id, str(get_task(key).due_on)) == (second.member_id, "2027-06-01")


@pytest.mark.parametrize("is_closed", [False, True])
def test_somebody_who_has_not_accepted_their_seat_is_told_the_task_unless_its_item_is_closed(small_cluster, is_closed):
    director = small_cluster.unaccepted_director
    meeting = write_up(small_cluster.board_id, today_here() - DAY)
    item = add_minuted_item(staff_of(small_cluster), meeting, "Proveedores")
    item.confidential = is_closed
    source = {"source_kind": "agenda_item", "source_id": item.id}
    give(small_cluster, Terms(person_id=director.id), body_id=small_cluster.board_id, **source)
    mail = Mailbox().one("task-assigned")
    assert (mail.to, "Llamar al banco" in mail.text) == (director.email, not is_closed)

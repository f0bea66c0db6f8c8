"""The list of a body's tasks over three meetings, against a plain list."""

import re
from datetime import timedelta

import pytest
from lxml import html

from govern.kernel import clock
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.open_tasks import list_tasks_for_all, list_tasks_of_body
from govern.people.bodies.rules import BodyKind
from govern.tasks.actions.tasks import assign_task
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import TaskState
from tests.support import edits
from tests.support import factories as make
from tests.support.facts_page import Facts
from tests.support.meetings import START, found, hold, plan
from tests.support.pages import has, text_in

pytestmark = pytest.mark.slow
DAY = timedelta(days=1)


def write_up(small, day, *tasks):
    """Upload the minutes of a meeting, and mark their tasks."""
    client = small.secretary.client()
    text = "Acta\n\n" + "\n\n".join(f"{title}: {people}" for title, people in tasks)
    form = {"body": small.board_id, "title": "Sesión", "day": day, "starts": "9:00", "ends": "10:00", "text": text}
    answer = client.post("/meetings/record", data=form)
    facts = Facts(client, int(answer.location.split("/")[2]))
    facts.press("present")
    for title, people in tasks:
        facts.mark("Tarea", title, title=title, people=people, due_on="")
    return facts


def listed(facts):
    return {each.title: (each.owner, each.is_open) for each in list_tasks_of_body(get_meeting(facts.meeting))}


def mine(person):
    page = html.fromstring(person.client(f"seat:{person.seat_id}").get("/tasks/?owner=mine").text)
    return set(page.xpath("//a[starts-with(@id, 'task-title')]/bdi/text()"))


def test_three_meetings_with_tasks_given_between_them_handed_on_and_left_undone(small_cluster):
    small = small_cluster
    tomas, vicente, chair = small.treasurer, small.vice_chair, small.chair
    board = f"body:{small.board_id}"
    today = clock.now()
    first = write_up(
        small, "2026-11-18", ("Cifras", [tomas.id]), ("Folleto", [tomas.id, vicente.id]), ("Sede", [chair.id])
    )
    first.send()
    with clock.frozen_at(today + 5 * DAY):
        given = {"title": "Banco", "owner": f"{board}/{vicente.id}", "due_on": "2026-12-01"}
        bank = chair.client().post("/tasks/new", data=given).location
        goal = {"title": "Socios", "measure": "20", "owner": board, "judge": "0", "due_on": "2027-06-01"}
        small.secretary.client().post("/tasks/goals/new", data=goal)
        tomas.client().post("/tasks/1/complete")
        assert [mine(each) for each in (tomas, vicente, chair)] == [
            {"Folleto", "Socios"},
            {"Folleto", "Banco", "Socios"},
            {"Sede", "Socios"},
        ]

    with clock.frozen_at(today + 30 * DAY):
        second = write_up(small, "2026-12-18", ("Seguro", [tomas.id]))
        assert listed(second) == {
            "Cifras": (tomas.name, False),
            "Folleto": (f"{tomas.name}, {vicente.name}", True),
            "Sede": (chair.name, True),
            "Banco": (vicente.name, True),
            "Socios": ("Consejo Directivo", True),
        }
        assert has(second.page(), "listed-task-1")
        second.send(done="2")
        edits.save(chair.client(), edits.opened(chair.client(), f"{bank}/edit"), owner=f"{board}/{tomas.id}")
        assert [mine(each) for each in (tomas, vicente)] == [{"Banco", "Seguro", "Socios"}, {"Socios"}]

    with clock.frozen_at(today + 60 * DAY):
        third = write_up(small, "2027-01-18")
        assert listed(third) == {
            "Sede": (chair.name, True),
            "Banco": (tomas.name, True),
            "Socios": ("Consejo Directivo", True),
            "Seguro": (tomas.name, True),
        }
        assert re.findall(r"hace (\d+) días", text_in(third.page(), "earlier-tasks")) == ["55", "55", "62", "32"]


def test_a_task_is_ticked_off_on_the_meetings_page_by_whoever_may(app, at_d):
    with clock.frozen_at(START + timedelta(minutes=5)):
        house = found()
        meeting = hold(house)
        given = {"title": "Call the bank", "due_on": START.date(), "body_id": meeting.body_id}
        task_id = assign_task(house["staff"], person_id=house.people["hana"], **given).id
        address = f"/meetings/{meeting.id}/tasks/{task_id}/done"
        page = f"/meetings/{meeting.id}"
        hana, owen = (
            app.test_client().as_user(house.people[name], f"seat:{house.seats[f'{name}_seat']}")
            for name in ("hana", "owen")
        )
        assert [address in client.get(page).text for client in (hana, owen)] == [True, False]
        assert owen.post(address).status_code == 403
        answer = hana.post(address, headers={"HX-Request": "true"})
        assert html.fromstring(answer.text).get("id") == f"listed-task-{task_id}"
        assert get_task(task_id).state is TaskState.DONE


def test_the_notice_leaves_out_what_came_from_a_meeting_that_its_readers_cannot_open(app, at_d):
    with clock.frozen_at(START + timedelta(minutes=5)):
        house = found()
        item_id = list_items(hold(house).id)[0].id
        panel = make.body("TP", "Tourist panel", BodyKind.COMMITTEE)
        person = make.seat_holder(make.seat(panel, 1, "Seat"), "Rui Panel")
        given = {"due_on": START.date(), "body_id": panel.id}
        source = {"source_kind": "agenda_item", "source_id": item_id}
        assign_task(house["staff"], title="From the board", person_id=person.id, **source, **given)
        assign_task(house["staff"], title="From the secretary", **given)
        meeting = plan(house, body=panel, start=START + 30 * DAY)
        assert len(list_tasks_of_body(meeting)) == 2
        assert [each.title for each in list_tasks_for_all(meeting)] == ["From the secretary"]

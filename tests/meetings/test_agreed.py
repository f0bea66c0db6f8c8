"""What was agreed under an item can be put right until the minutes are approved."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import ActionItem
from govern.meetings.queries.item_lines import get_item_line
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.queries.seal import check_minutes
from govern.services.notifications.models import Mail
from govern.tasks.models import Task
from govern.tasks.rules import TaskState
from tests.support import edits
from tests.support import factories as make
from tests.support.meetings import START, found, hold, minute

AFTER = START + timedelta(hours=3)


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(AFTER):
        yield found()


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def order_brochures(house, *, sent=False):
    """Keys of a meeting with a task agreed under its first item, of the line and of the task."""
    meeting = hold(house)
    item = list_items(meeting.id)[0]
    given = {"title": "Order 500 brochures", "due_on": date(2026, 12, 10), "member_id": house.members["M01"]}
    task = assign_task(house["staff"], item, **given)
    [line] = get_item_line(house["staff"], item).agreed
    if sent:
        minute(house, meeting)
        circulate(house["staff"], meeting)
    return meeting.id, line.id, task.id


def test_a_wrong_day_title_and_owner_are_put_right_in_minutes_and_task(house, petra):
    meeting, _line, task = order_brochures(house, sent=True)
    form = edits.opened(petra, f"/tasks/{task}/edit?minutes=1")
    right = {"title": "Order 50 brochures", "owner": str(house.members["M02"]), "due_on": "2027-01-31"}
    assert edits.save(petra, form, **right).location.startswith(f"/meetings/{meeting}/minutes/edit")
    shown = petra.get(f"/meetings/{meeting}/minutes").text
    assert "Order 50 brochures" in shown
    assert "Owner: Clinic M02, due Sun 31 Jan 2027." in shown
    assert "Order 500 brochures</bdi>" not in shown
    changed = db.session.get(Task, task)
    assert (changed.title, changed.member_id, changed.due_on) == (
        "Order 50 brochures",
        house.members["M02"],
        date(2027, 1, 31),
    )
    told = {mail.user_id for mail in db.session.scalars(select(Mail).where(Mail.key.startswith("task-")))}
    assert told == {house.people["hana"], house.people["owen"]}, "who had it and who has it now"


def test_handing_a_task_on_changes_minutes_that_are_out_only_when_she_says_so(house, petra):
    _meeting, line, task = order_brochures(house, sent=True)
    owner = f"{house.members['M02']}/{house.people['owen']}"
    edits.save(petra, edits.opened(petra, f"/tasks/{task}/edit"), owner=owner)
    assert db.session.get(Task, task).person_id == house.people["owen"]
    assert db.session.get(ActionItem, line).owner == "Clinic M01"
    edits.save(petra, edits.opened(petra, f"/tasks/{task}/edit"), minutes=True)
    assert db.session.get(ActionItem, line).owner == "Owen, Clinic M02"


def test_a_word_is_put_right_for_an_owner_that_takes_no_new_tasks(house, petra):
    """The department was closed after the meeting: whoever corrects the title gives its task to nobody else."""
    meeting = hold(house).id
    port = make.department("port", "Port Authority")
    key = port.id
    given = {"title": "Send the shipp list", "due_on": date(2026, 12, 10), "department_id": key}
    assign_task(house["staff"], list_items(meeting)[0], **given)
    port.ended_on = date(2026, 12, 1)
    db.session.commit()
    assert edits.save(petra, edits.opened(petra, "/tasks/1/edit"), title="Send the ship list").status_code == 303
    assert db.session.scalars(select(Task.department_id)).one() == key
    assert "Owner: Port Authority" in petra.get(f"/meetings/{meeting}/minutes").text


@pytest.mark.parametrize("on_its_page", [True, False])
def test_a_task_entered_by_mistake_leaves_the_draft(house, petra, on_its_page):
    meeting, line, task = order_brochures(house)
    if on_its_page:
        gone = petra.post(f"/tasks/{task}/cancel", data={"cancel-mistake": "y"})
    else:
        gone = petra.post(f"/meetings/agreed/{line}/remove")
    assert gone.status_code == 303
    assert db.session.get(Task, task).state is TaskState.CANCELLED
    assert "brochures" not in petra.get(f"/meetings/{meeting}/minutes").text


def test_a_task_cancelled_for_another_reason_stays_agreed_and_is_marked_where_one_writes(house, petra):
    meeting, _line, task = order_brochures(house)
    assert petra.post(f"/tasks/{task}/cancel", data={"cancel-note": "The fair is off"}).status_code == 303
    assert "Order 500 brochures" in petra.get(f"/meetings/{meeting}/minutes").text
    writing = petra.get(f"/meetings/{meeting}/minutes/edit").text
    assert "Cancelled" in writing.split("Order 500 brochures")[1].split("</li>")[0]


def test_readers_of_circulated_minutes_find_the_change_among_the_corrections(house, petra):
    meeting, _line, task = order_brochures(house, sent=True)
    form = edits.opened(petra, f"/tasks/{task}/edit?minutes=1")
    assert edits.save(petra, form, due_on="2027-01-31").status_code == 303
    [noted] = list_corrections(meeting)
    assert noted.accepted
    assert "due Thu 10 Dec 2026" in noted.text_before
    assert "due Sun 31 Jan 2027" in noted.text_after


def test_approved_minutes_keep_what_was_agreed(house, petra):
    meeting, line, task = order_brochures(house, sent=True)
    with clock.frozen_at(AFTER + timedelta(days=11)):
        approve(house["staff"], get_meeting(meeting))
        assert "minutes" not in edits.opened(petra, f"/tasks/{task}/edit?minutes=1").fields
        assert petra.post(f"/meetings/agreed/{line}/remove").status_code == 409
        assert petra.post(f"/tasks/{task}/cancel", data={"cancel-mistake": "y"}).status_code == 303
        assert "Order 500 brochures" in petra.get(f"/meetings/{meeting}/minutes").text
        assert check_minutes().faults == ()


@pytest.mark.slow
def test_a_shared_task_that_repeats_is_one_line_of_the_minutes_which_no_edit_changes(house, petra):
    meeting = hold(house)
    key, item = meeting.id, list_items(meeting.id)[0].id
    given = {"title": "Send the figures", "owner": "all", "months": "3", "due_on": "2026-12-31"}
    typed = {f"task{item}-{name}": value for name, value in given.items()}
    assert petra.post(f"/meetings/items/{item}/tasks", data=typed).status_code == 303
    [line] = get_item_line(house["staff"], list_items(key)[0]).agreed
    task = line.task_id
    assert line.owner == "All members (every quarter)"
    form = edits.opened(petra, f"/tasks/{task}/edit?minutes=1")
    assert edits.save(petra, form, title="Send the bed figures", reach="onward").status_code == 303
    assert set(db.session.scalars(select(Task.title))) == {"Send the bed figures"}
    minute(house, get_meeting(key))
    circulate(house["staff"], get_meeting(key))
    told = db.session.scalars(
        select(Mail.text).filter_by(user_id=house.people["hana"]).order_by(Mail.id.desc())
    ).first()
    assert told.count("Send the bed figures") == 1
    with clock.frozen_at(AFTER + timedelta(days=11)):
        approve(house["staff"], get_meeting(key))
    before = petra.get(f"/meetings/{key}/minutes").text.count("Send the bed figures")
    edit = {"title": "Send all figures", "due_on": "2027-01-15", "reach": "onward"}
    assert edits.save(petra, edits.opened(petra, f"/tasks/{task}/edit"), **edit).status_code == 303
    assert petra.get(f"/meetings/{key}/minutes").text.count("Send the bed figures") == before > 0
    assert check_minutes().faults == ()
    assert "Send all figures" in petra.get(f"/tasks/?meeting={key}").text
    assert "Send all figures" not in petra.get(f"/tasks/?meeting={key + 1}").text


def test_a_removed_task_gives_back_the_paragraph_that_an_earlier_release_took_for_it(house, petra):
    meeting, line, _task = order_brochures(house)
    minute(house, get_meeting(meeting))
    db.session.get_one(ActionItem, line).source = "Hana orders brochures."
    petra.post(f"/meetings/agreed/{line}/remove")
    assert list_items(meeting)[0].minute == "Minutes of Room for the secretariat.\n\nHana orders brochures."

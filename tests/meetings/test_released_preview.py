"""A preview that is posted with the released fields takes the document apart as it did."""

from datetime import timedelta
from io import BytesIO

import pytest
from lxml import html

from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.approval import approve
from govern.meetings.actions.decided import close_item
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import ActionItem, ItemDecision, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.minutes import get_minutes
from govern.meetings.queries.seal import is_altered, read_whole
from govern.meetings.routes.documents import get_minutes_copy
from govern.meetings.rules.lifecycle import ItemKind
from govern.tasks.models import Task
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.models import Decision
from tests.support import factories as make
from tests.support.decided import confirm, rule_draft
from tests.support.meetings import START, found, hold
from tests.support.minutes_files import MINUTES, TITLES, minutes_as_odt
from tests.support.moving_in import faults_of_check, mails_after_work, stored
from tests.support.pages import refusal
from tests.support.votes import simple

AGENDA = [(title, ItemKind.DISCUSSION, "") for title in TITLES]
INSURANCE = 8
"""The index of the paragraph with the first decision. A task follows it."""
DECISION = {
    f"mark{INSURANCE}": "decision",
    f"decision{INSURANCE}-text": "We take the liability policy.",
    f"decision{INSURANCE}-outcome": "unanimous",
}


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary", simple()))
        yield made


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def upload(client, meeting, content, name="board.markdown"):
    answer = client.post(f"/meetings/{meeting}/minutes/upload", data={"file": (BytesIO(content), name)})
    return client.get(answer.location)


def save(client, page, came=("Irene", "Hana"), **fields):
    [seen] = html.fromstring(page.text).xpath("//input[@name='seen']/@value")
    address = page.request.path
    lines = [line.id for line in list_attendance(int(address.split("/")[2])) if line.name in came]
    return client.post(address, data={"seen": seen, "came": lines, "chair": lines[0], **fields})


def test_nothing_becomes_a_decision_or_task_without_a_mark(house, petra):
    meeting = hold(house, agenda=AGENDA).id
    preview = upload(petra, meeting, MINUTES.encode())
    assert list_items(meeting)[2].minute == ""
    assert save(petra, preview).status_code == 303
    assert (
        list_items(meeting)[2].minute == "Decided, unanimously: we take the liability policy. Action: Petra to sign it."
    )
    assert (stored(ItemDecision), stored(Task)) == ([], [])
    listed = [(line.name, line.presence, line.duty) for line in list_attendance(meeting)]
    assert listed == [("Irene", "present", "chair"), ("Hana", "present", None), ("Owen", "excused", None)]


def test_marks_work_without_scripts_and_a_refusal_saves_nothing(house, petra):
    meeting = hold(house, agenda=AGENDA).id
    preview = upload(petra, meeting, MINUTES.encode())
    assert "Complete the fields" in refusal(save(petra, preview, mark6="task"))
    task = {"mark6": "task", "task6-title": "Hana to chase two late payers", "task6-owner": "0"}
    task |= {"task6-person": house.people["hana"], "task6-due_on": "2027-03-01"}
    refused = save(petra, preview, **DECISION, **task, **{f"decision{INSURANCE}-yes": "3"})
    assert "liability policy.”: The figures add up to 3" in refusal(refused)
    assert stored(Task) == []

    assert save(petra, preview, **DECISION, **task).status_code == 303
    assert [each.text for each in stored(ItemDecision)] == ["We take the liability policy."]
    assert list_items(meeting)[2].minute == "Action: Petra to sign it."
    assert list_items(meeting)[1].minute == "The balance is EUR 39,356."
    assert petra.get(f"/meetings/{meeting}/circulate").text.count("two late payers") == 1
    assert stored(ActionItem)[0].owner == "Hana, Board"
    [task] = stored(Task)
    assert (task.title, task.person_id, task.body_id) == ("Hana to chase two late payers", house.people["hana"], 2)


@pytest.mark.parametrize("name", ["minutes.odt", "minutes.txt", "board.markdown"])
def test_the_original_is_searchable_and_a_wrong_one_goes(house, petra, name):
    meeting = hold(house, agenda=AGENDA).id
    save(petra, upload(petra, meeting, MINUTES.replace("catamaran", "gondola").encode()))
    mails_after_work()
    save(petra, upload(petra, meeting, minutes_as_odt() if name.endswith("odt") else MINUTES.encode(), name))
    mails_after_work()
    assert "Held on the" in petra.get("/search?q=catamaran").text
    assert "Held on the" not in petra.get("/search?q=gondola").text


def test_other_text_and_original_are_only_for_those_who_read_every_item(app, house, petra):
    meeting = hold(house, body=house.assembly, agenda=AGENDA).id
    close_item(house["staff"], list_items(meeting)[3], closed=True)
    observer = make.officer(Role.OBSERVER)
    outsider = make.actor_of(observer, Capacity.OFFICE, Role.OBSERVER)
    clients = [app.test_client().as_user(key) for key in (observer.id, house.people["grace"])]
    save(petra, upload(petra, meeting, MINUTES.encode()))
    mails_after_work()
    original = html.fromstring(petra.get(f"/meetings/{meeting}/minutes").text).xpath("//*[@id='original']//a/@href")[0]
    assert clients[1].get(original).status_code == 403, "still a draft"
    circulate(house["staff"], get_meeting(meeting))
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(meeting))
    for address in (f"/meetings/{meeting}/minutes", "/search?q=catamaran", original):
        assert ["Held on the" in client.get(address).text for client in clients] == [False, True]
    copies = [get_minutes_copy(get_minutes(reader, get_meeting(meeting))) for reader in (outsider, house["grace"])]
    assert ["catamaran" in str(copy.issued.wording.parts) for copy in copies] == [False, True]
    assert faults_of_check() == []
    get_meeting(meeting).other_text = "Held ashore."
    assert is_altered(read_whole(get_meeting(meeting)))


def test_a_past_meeting_is_asked_about_and_gets_its_items_from_the_headings(app, house, petra):
    form = {"body": house.board.id, "title": "Board", "day": "2026-11-30", "starts": "9:00", "ends": "10:00"}
    form |= {"text": MINUTES, "guided": "y"}
    hold(house)
    assert "already has a meeting" in refusal(petra.post("/meetings/record", data=form))
    preview = petra.get(petra.post("/meetings/record", data=form | {"another": "y"}).location)
    assert save(petra, preview, **DECISION).status_code == 303
    assert tuple(item.title for item in list_items(2)) == TITLES
    confirm(app.test_client().as_user(house.people["irene"]), 2)
    assert stored(Decision)[0].stated.warnings == ["Govern has no record of the notice."]
    refused = petra.post("/meetings/2/times", data={"day": "2026-11-29", "opened": "09:00"})
    assert "Undo that decision, correct the day" in refusal(refused)


def test_a_wrong_file_and_a_wrong_mark_are_put_right(house, petra):
    form = {"body": house.board.id, "title": "Board", "day": "2026-11-30", "starts": "9:00", "ends": "10:00"}
    form |= {"text": "Present: Irene, Owen\n\n# Boats\nSunk.\n# Cars\nSold.", "guided": "y"}
    save(petra, petra.get(petra.post("/meetings/record", data=form).location))
    save(petra, upload(petra, 1, MINUTES.encode()), **DECISION)
    assert [(item.position, item.title) for item in list_items(1)] == list(enumerate(TITLES, 1))
    assert [line.presence for line in list_attendance(1)] == ["present", "present", "excused"]
    save(petra, upload(petra, 1, MINUTES.encode()))
    assert list_items(1)[2].minute == "Action: Petra to sign it."
    petra.post("/meetings/decided/1/delete")
    assert list_items(1)[2].minute.endswith("Decided, unanimously: we take the liability policy.")
    assert faults_of_check() == []
    assert petra.post("/meetings/1/delete").status_code == 303
    assert (stored(Meeting), faults_of_check()) == ([], [])


def test_an_edited_text_goes_where_its_place_says(house, petra):
    meeting = hold(house, agenda=AGENDA).id
    edited = save(petra, upload(petra, meeting, MINUTES.encode()), edited="Sunk.")
    assert save(petra, petra.get(edited.location), place0=list_items(meeting)[4].id).status_code == 303
    assert [item.minute for item in list_items(meeting)] == ["", "", "", "", "Sunk.", ""]

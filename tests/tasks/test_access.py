"""Competitors read neither a task that was given outside a meeting, nor what a member hands in."""

from datetime import timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.open_tasks import list_tasks_for_all
from govern.services.attachments.models import Attachment
from govern.tasks.actions.tasks import assign_task
from tests.support import meetings as story
from tests.support.documents import pdf
from tests.support.edits import post_seen
from tests.support.tasks import TODAY, _world, assign

pytestmark = pytest.mark.ci


@pytest.fixture
def world(app, at_d):
    return _world()


def hand_in(client, key):
    """Attach a file to a task and report it as done. Return the address of the file."""
    file = {"title": "Infectionfigures", "files": (BytesIO(pdf("Figures")), "figures.pdf")}
    assert client.post(f"/papers/on/task-{key}", data=file).status_code == 303
    assert client.post(f"/tasks/{key}/complete", data={"complete-note": "Sevencases"}).status_code == 303
    return f"/papers/{db.session.scalar(select(Attachment.id).filter_by(on_kind='task', on_id=key))}"


def test_a_task_without_a_source_is_closed_to_other_members(world, app):
    asked = assign(world, title="Send the infection figures").id
    own = assign(world, title="Phone the clinic about its debt", member_id=None).id
    petra, hana, sofia = (app.test_client().as_user(world[name]) for name in ("petra", "hana", "sofia"))
    file = hand_in(hana, asked)
    addresses = (f"/tasks/{asked}", file, f"/tasks/{own}")
    assert [petra.get(address).status_code for address in addresses] == [200, 200, 200]
    assert [hana.get(address).status_code for address in addresses] == [200, 200, 403]
    assert [sofia.get(address).status_code for address in addresses] == [403, 403, 403]
    for address in ("/tasks/?owner=all&show=all", "/search?q=the"):
        assert ["infection" in client.get(address).text for client in (petra, sofia)] == [True, False]


def test_a_task_with_a_members_files_goes_to_no_other_owner(world, app):
    key = assign(world).id
    petra, hana, sofia = (app.test_client().as_user(world[name]) for name in ("petra", "hana", "sofia"))
    file = hand_in(hana, key)
    typed = {
        "title": "Send the hygiene report",
        "months": 0,
        "owner": str(world["chamber"]),
        "due_on": TODAY + timedelta(days=7),
    }
    answer = post_seen(petra, f"/tasks/{key}/edit", typed)
    assert "A new owner would not be allowed to read" in answer.text
    assert sofia.get(file).status_code == 403


@pytest.mark.usefixtures("at_d")
def test_others_read_a_task_from_a_meeting_but_not_the_members_answer(app):
    house = story.found()
    meeting = story.plan(house)
    source = {"source_kind": SOURCE, "source_id": list_items(meeting.id)[0].id}
    key = assign_task(house["staff"], title="Count them", due_on=TODAY, member_id=house.members["M02"], **source).id
    person = {"body_id": meeting.body_id, "person_id": house["owen"].user_id}
    assign_task(house["staff"], title="Phone the debtor", due_on=TODAY, **person)
    assign_task(house["staff"], title="Choose a hall", due_on=TODAY, body_id=meeting.body_id)
    assert [task.title for task in list_tasks_for_all(meeting)] == ["Choose a hall"]
    owner = app.test_client().as_user(house["owen"].user_id)
    rival = app.test_client().as_user(house["chair"].user_id)
    file = hand_in(owner, key)
    for client, reads in ((owner, True), (rival, False)):
        text = client.get(f"/tasks/{key}").text
        assert [word in text for word in ("Count them", "Infectionfigures", "Sevencases")] == [True, reads, reads]
        assert (client.get(file).status_code == 200) is reads

"""Tasks as boards give them: without a date, for several people, told with the minutes and followed up next time."""

from datetime import date, timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest
from lxml import html
from pypdf import PdfReader
from sqlalchemy import select

from govern.extensions import db
from govern.insights.queries.activity import list_done_tasks, list_planned_tasks
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.approval import approve
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import ActionItem
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.seal import check_minutes
from govern.overview.queries.packs import describe_pack
from govern.overview.routes.packs import make_pack_pdf
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.models import Body
from govern.services.notifications.models import Mail
from govern.tasks.actions.reminders import remind_of_tasks, repeat_tasks
from govern.tasks.models import Task
from govern.tasks.queries.shared import list_parts
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import TaskState
from tests.support import edits
from tests.support import factories as make
from tests.support.edits import post_seen
from tests.support.meetings import START, found, hold, mails, minute, vote_on

pytestmark = pytest.mark.slow
AFTER = START + timedelta(hours=3)
TITLE = "Book the stand"


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(AFTER):
        house = found()
        hold(house)
        yield house


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def give(client, item=1, status=303, **fields):
    fields = {"title": TITLE, "owner": "0", "due_on": "", "months": "0"} | fields
    typed = {f"task{item}-{name}": value for name, value in fields.items()}
    assert client.post(f"/meetings/items/{item}/tasks", data=typed).status_code == status


def send_minutes(house):
    minute(house, get_meeting(1))
    circulate(house["staff"], get_meeting(1))


def told(house, kind, words=TITLE):
    """The names of those whose emails of this kind have these words, once for each email."""
    names = {key: name for name, key in house.people.items()}
    sent = db.session.scalars(select(Mail).where(Mail.key.startswith(kind)))
    return sorted(names[mail.user_id] for mail in sent if words in mail.text)


def seated(app, house, name):
    return app.test_client().as_user(house.people[name], house[f"{name}_seat"].capacity_key)


def test_a_task_without_a_date_is_shown_sealed_and_never_late(app, house, petra):
    give(petra, people=house.people["hana"])
    hana = seated(app, house, "hana")
    for path in ("/", "/tasks/", "/tasks/1", "/tasks/?year=2026", "/tasks/export"):
        assert "by the next meeting" in hana.get(path).text.lower(), path
    for path in ("/meetings/1", "/meetings/1/minutes", "/meetings/1/minutes/edit", "/tasks/1", "/tasks/1/edit"):
        assert "by the next meeting" in petra.get(path).text.lower(), path
    assert "/tasks/1" in petra.get("/search?q=stand").text
    send_minutes(house)
    with clock.frozen_at(AFTER + timedelta(days=90)):
        approve(house["staff"], get_meeting(1))
        remind_of_tasks()
        assert check_minutes().faults == ()
    assert told(house, "task-") == []
    assert [item.part for item in list_planned_tasks(date(2027, 3, 1))] == [1]
    assert list_done_tasks(date(2027, 3, 1)) == []
    hana.post("/tasks/1/complete")
    assert [item.part for item in list_done_tasks(date(2027, 3, 1))] == [1]


def test_tasks_without_a_date_come_last_and_page(house, petra):
    for due_on in ("", "2027-01-15", ""):
        give(petra, due_on=due_on)
    for query, expected in (("", "213"), ("?after=2027-01-15.2&rest=1", "13"), ("?after=9999-12-31.1&rest=1", "3")):
        rows = html.fromstring(petra.get(f"/tasks/{query}").text).xpath("//tr/@id")
        assert rows == [f"task-row-{key}" for key in expected]


def test_only_a_single_task_from_a_meeting_can_do_without_a_date(house, petra):
    give(petra, months="1", status=422)
    assert petra.post("/tasks/new", data={"title": TITLE, "owner": "0"}).status_code == 422
    give(petra, owner="all", due_on="2027-01-15")
    task_id = db.session.scalars(select(ActionItem.task_id)).one()
    edit = {"title": TITLE, "due_on": "", "months": "0"}
    assert post_seen(petra, f"/tasks/{task_id}/edit", edit | {"months": "1"}).status_code == 422
    assert post_seen(petra, f"/tasks/{task_id}/edit", edit).status_code == 303
    assert set(db.session.scalars(select(Task.due_on))) == {None}


def test_the_owner_of_a_task_without_a_date_can_ask_for_one(app, house, petra):
    give(petra, people=house.people["hana"])
    seated(app, house, "hana").post("/tasks/1/longer", data={"longer-until": "2027-03-01", "longer-note": "Away"})
    assert petra.get("/tasks/1").status_code == 200
    petra.post("/tasks/1/longer/answer", data={"grant": "y"})
    assert get_task(1).due_on == date(2027, 3, 1)


def test_named_people_of_any_owner_share_a_task_and_each_hears_once(app, house, petra):
    give(petra, people=[house.people[name] for name in ("hana", "grace", "petra")])
    assert db.session.get(ActionItem, 1).owner == "Grace, Hana, Petra Lund"
    repeat_tasks()
    assert [part.state for part in list_parts([1])] == [TaskState.OPEN] * 3
    assert petra.get("/tasks/1").status_code == 200
    assert told(house, "task-") == []
    send_minutes(house)
    assert told(house, "minutes-circulated") == ["hana"]
    assert told(house, "task-") == ["grace"]
    assert seated(app, house, "hana").get("/tasks/1").location.startswith("/tasks/3")
    for part in (2, 3, 4):
        petra.post(f"/tasks/{part}/complete")
    assert get_task(1).state is TaskState.DONE


def test_a_task_of_named_people_repeats_for_them(house, petra):
    people = [house.people["hana"], house.people["owen"]]
    give(petra, people=people, months="1", due_on="2026-12-15")
    with clock.frozen_at(AFTER + timedelta(days=17)):
        repeat_tasks()
    assert [part.person_id for part in list_parts([4])] == people


def test_somebody_who_has_not_accepted_their_seat_can_be_ticked(small_cluster):
    director = small_cluster.unaccepted_director
    house = {"staff": make.actor_of(get_user(small_cluster.secretary.id), Capacity.STAFF, Role.SECRETARIAT)}
    with clock.frozen_at(AFTER):
        hold(house, body=db.session.get(Body, small_cluster.board_id))
        client = small_cluster.secretary.client()
        assert f'id="task1-people-{director.id}"' in client.get("/meetings/1/minutes/edit").text
        give(client, people=[director.id, small_cluster.chair.id])
        send_minutes(house)
    assert director.name in db.session.get(ActionItem, 1).owner
    assert mails("task-") == []
    assert "Sus tareas" in next(mail.text for mail in mails("minutes-waiting") if mail.to == director.email)


def test_an_outsider_stays_the_owner_when_the_title_is_corrected(house, petra):
    give(petra, outsider="Joe Marsh", people=house.people["hana"], status=422)
    give(petra, outsider="Joe Marsh", months="1", due_on="2027-01-15", status=422)
    give(petra, outsider="Joe Marsh")
    assert edits.save(petra, edits.opened(petra, "/tasks/1/edit"), title="Book it").status_code == 303
    assert "Owner: Joe Marsh, by the next meeting." in petra.get("/meetings/1/minutes").text
    assert "Joe Marsh" in petra.get("/tasks/?owner=mine").text
    edits.save(petra, edits.opened(petra, "/tasks/1/edit"), owner="0")
    assert get_task(1).outsider == db.session.get(ActionItem, 1).owner == ""


def test_a_slip_in_the_draft_sends_nothing_and_a_later_task_is_emailed_at_once(house, petra):
    give(petra, owner=house.members["M01"])
    form = edits.opened(petra, "/tasks/1/edit?minutes=1")
    assert edits.save(petra, form, owner=str(house.members["M03"])).status_code == 303
    petra.post("/meetings/agreed/1/remove")
    send_minutes(house)
    assert told(house, "") == []
    give(petra, people=house.people["owen"])
    assert told(house, "task-") == ["owen"]


def test_whoever_has_commented_on_a_task_hears_of_its_removal(app, house, petra):
    give(petra, people=house.people["hana"])
    seated(app, house, "hana").post("/tasks/1/comments", data={"comment-note": "Under way."})
    assert told(house, "task-") == ["petra"]
    petra.post("/meetings/agreed/1/remove")
    assert told(house, "task-") == told(house, "task-event") == ["hana", "petra"]


@pytest.mark.parametrize(("due_on", "days"), [("2026-11-30", 0), ("2026-12-05", 2), ("2027-03-01", 7), ("", 7)])
def test_a_task_is_emailed_in_time_without_the_minutes(house, petra, due_on, days):
    give(petra, people=house.people["grace"], due_on=due_on)
    for day in range(1, days + 1):
        assert told(house, "task-") == []
        with clock.frozen_at(AFTER + timedelta(days=day)):
            remind_of_tasks()
    assert told(house, "task-") == ["grace"]
    send_minutes(house)
    assert told(house, "task-") == ["grace"]


def test_the_next_meeting_lists_open_tasks_and_keeps_closed_ones_out_of_email_and_pdf(app, house, petra):
    give(petra, people=house.people["hana"], due_on="2026-12-10")
    give(petra, item=2, title="Ask the lawyer", people=house.people["owen"])
    get_item(2).confidential = True
    start = START + timedelta(days=30)
    line = "Hana · Overdue · due Thu 10 Dec 2026"
    with clock.frozen_at(start + timedelta(minutes=5)):
        meeting = hold(house, body=get_meeting(1).body, start=start)
        assert told(house, "meeting-called:2", line) == ["hana", "irene", "owen"]
        assert told(house, "meeting-called:2", "lawyer") == []
        [pack] = make_pack_pdf(SimpleNamespace(arguments=describe_pack(house["staff"], meeting)))
        printed = PdfReader(BytesIO(pack.content)).pages[0].extract_text()
        assert line in printed
        assert "lawyer" not in printed
        staff = app.test_client().as_user(house.people["petra"])
        pages = [staff.get("/meetings/2"), staff.get("/meetings/2/minutes/edit")]
        for page in (*pages, seated(app, house, "owen").get("/meetings/2")):
            assert line in page.text
            assert "Owen · Open · assigned 30 days ago" in page.text


def test_a_later_conflict_keeps_a_task_from_the_person_it_names(app, house, petra):
    give(petra, people=[house.people["hana"], house.people["owen"]])
    house.board = get_meeting(1).body
    vote = vote_on(house, recusals={f"S{house.seats['hana_seat']}": "landlord"})
    attach_vote(house["staff"], get_item(1), vote.id)
    send_minutes(house)
    hold(house, start=START + timedelta(days=30))
    assert told(house, "") == ["owen"]
    assert TITLE in seated(app, house, "owen").get("/meetings/2").text
    for path in ("/", "/meetings/2", "/tasks/1", "/tasks/2", "/tasks/?owner=all"):
        assert TITLE not in seated(app, house, "hana").get(path).text, path


def test_a_running_meeting_with_a_vote_and_closed_tasks_stays_within_the_statements_of_a_page(app, house, petra):
    give(petra, people=house.people["owen"])
    get_item(1).confidential = True
    house.board = get_meeting(1).body
    with clock.frozen_at(AFTER + timedelta(minutes=5)):
        hold(house, start=AFTER)
        vote = vote_on(house, recusals={f"S{house.seats['hana_seat']}": "landlord"})
        attach_vote(house["staff"], get_item(3), vote.id)
        give(petra, item=4, title="Another")
        chair = app.test_client().as_user(house.people["irene"])
        for client in (petra, chair, seated(app, house, "hana"), seated(app, house, "owen")):
            assert TITLE in client.get("/meetings/2").text
        assert TITLE in petra.get("/meetings/2/minutes/edit").text


def test_the_next_notice_says_how_many_of_the_named_people_are_done(house, petra):
    give(petra, people=[house.people["hana"], house.people["owen"]])
    petra.post("/tasks/2/complete")
    hold(house, body=get_meeting(1).body, start=START + timedelta(days=30))
    assert told(house, "meeting-called:2", "Open, 1 of 2 done") == ["hana", "irene", "owen"]

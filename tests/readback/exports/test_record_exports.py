"""The lists, calendars, texts and data files of the demo, each beside the tables that it comes from."""

import io
import json
import zipfile
from collections import Counter
from datetime import timedelta
from xml.etree import ElementTree as ET

import pytest
from icalendar import Calendar
from sqlalchemy import select

from govern.conduct.models import Case
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.models import Meeting
from govern.people.accounts.actions import liaisons
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.bodies.models import Body
from govern.people.members.models import Member
from govern.reviews.models import Review
from govern.services.audit.queries.heads import find_latest_head
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.calendar_feed import feed_address, renew_feed
from govern.standards.models import Edition, Standard
from govern.tasks.models import Goal, Task
from govern.voting.votes.models import Ballot, Decision, Elector, Motion, TextVersion, Vote
from tests.support.audit import seal_all
from tests.support.sheets import columns, read_sheet, read_xlsx

pytestmark = pytest.mark.ci

ZONE = clock.zone_of("Europe/Lisbon")
ATOM = "{http://www.w3.org/2005/Atom}"


def every(table, *where):
    rows = db.session.scalars(select(table).where(*where)).all()
    assert rows, f"the demo has no such {table.__name__}"
    return rows


def first_post(role):
    return db.session.scalars(select(Appointment).filter_by(role=role).order_by(Appointment.id)).first()


def client_of(app, role):
    post = first_post(role)
    return app.test_client().as_user(post.user_id, capacity_of(post))


def day(moment):
    return f"{moment.astimezone(ZONE):%Y-%m-%d}"


@pytest.fixture
def staff(demo_app):
    return client_of(demo_app, Role.SECRETARIAT)


@pytest.mark.reads_back("export:members.export", "export:people.export")
def test_members_and_people(staff):
    rows = columns(read_sheet(staff, "/members/export"), "Code", "Member", "Category", "Joined")
    members = every(Member, Member.left_on.is_(None), Member.joined_on.is_not(None))
    assert sorted(rows) == sorted((one.code, one.name, one.category.name, str(one.joined_on)) for one in members)
    post = first_post(Role.LIAISON)
    liaison = Actor(post.user_id, post.user.name, Capacity.LIAISON, department_id=post.department_id)
    liaisons.name_deputy(liaison, email="ines@example.org", name="Ines Mar", document="Order 7", first=today_here())
    people = read_sheet(staff, "/people/export")
    posts = [
        one
        for one in every(Appointment, Appointment.ended_at.is_(None))
        if (one.valid_to or today_here()) >= today_here()
    ]
    assert sorted(columns(people, "Name", "Email", "Since", "Until", "Document")) == sorted(
        (one.user.name, one.user.email, str(one.valid_from), str(one.valid_to or ""), one.document) for one in posts
    )
    # Whoever is only named must not read as somebody who acts.
    waiting = ("Ines Mar", "Department of Tourism", "Waiting for the secretariat")
    assert waiting in columns(people, "Name", "Acts for", "Status")
    assert sum(bool(row["Status"]) for row in people) == sum(bool(one.awaits) for one in posts)


@pytest.mark.reads_back(
    "export:votes.export", "export:overview.decisions_file", "export:tasks.export", "export:conduct.figures"
)
def test_votes_decisions_tasks_and_complaints(staff):
    rows = read_sheet(staff, "/votes/export?view=all")
    numbers = {one.vote_id: one.number for one in every(Decision)}
    assert sorted(columns(rows, "Question", "Decision", "Body", "Closes")) == sorted(
        (
            db.session.get(Motion, vote.motion_id).title,
            numbers.get(vote.id, ""),
            db.session.get(Body, vote.body_id).name,
            f"{vote.closes_at.astimezone(ZONE):%Y-%m-%d %H:%M}" if vote.closes_at else "",
        )
        for vote in every(Vote, ~Vote.recorded)
    )
    rows = read_sheet(staff, "/decisions/export")
    assert sorted(columns(rows, "Number", "Decision", "Decided", "Result")) == sorted(
        (one.number, one.title, day(one.decided_at), one.outcome.replace("_", " ").capitalize())
        for one in every(Decision)
    )
    rows = read_sheet(staff, "/tasks/export?owner=all&show=all")
    assert sorted(columns(rows, "Task", "Owner", "Due")) == sorted(
        (task.title, owner_of(task), str(task.due_on)) for task in every(Task)
    )
    findings = {goal.task_id: "Reached" if goal.met else "Missed" for goal in every(Goal, Goal.met.is_not(None))}
    assert findings
    finished = [row for row in rows if row["Status"] in {"Done", "Reached", "Missed"}]
    assert sorted(columns(finished, "Task", "Status")) == sorted(
        (task.title, findings.get(task.id, "Done")) for task in every(Task, Task.state == "done")
    )
    rows = read_sheet(staff, "/cases/figures?file=csv", "/cases/figures?file=xlsx")
    cases = every(Case)
    assert {row["Clause"]: int(row["Complaints"]) for row in rows} == Counter(case.clause for case in cases)
    assert sum(int(row["Breach"]) for row in rows) == sum(bool(case.rung) for case in cases)


def owner_of(task):
    for table, key in ((Member, task.member_id), (Body, task.body_id), (Department, task.department_id)):
        if key:
            return db.session.get(table, key).name
    return "Secretariat"


def events(answer):
    found = Calendar.from_ical(answer.data).walk("VEVENT")
    return {str(event["uid"]).partition("@")[0]: event for event in found}


def check_event(key, event):
    kind, number = key.split("-")
    start, end = event.decoded("dtstart"), event.decoded("dtend")
    if kind == "meeting":
        meeting = db.session.get(Meeting, number)
        assert (event["summary"], start, end) == (meeting.title, meeting.starts_at, meeting.ends_at)
        assert meeting.place in event["location"]
    elif kind == "vote":
        vote = db.session.get(Vote, number)
        assert event["summary"] == f"Vote closes: {db.session.get(Motion, vote.motion_id).title}"
        assert end == vote.closes_at.replace(microsecond=0)
    else:
        task = db.session.get(Task, number)
        assert (event["summary"], start, end) == (f"Task due: {task.title}", task.due_on, task.due_on + timedelta(1))
    return kind


@pytest.mark.reads_back("export:meetings.calendar", "export:overview.closing", "export:overview.calendar")
def test_calendars(demo_app, staff):
    for address, key in (("/meetings/1/calendar.ics", "meeting-1"), ("/votes/4/closing.ics", "vote-4")):
        check_event(key, events(staff.get(address))[key])
    owing = select(Task.member_id).where(Task.state.in_(["open", "accepted"]))
    person = every(Appointment, Appointment.role == Role.DELEGATE, Appointment.member_id.in_(owing))[0].user_id
    renew_feed(person)
    address = feed_address(person)
    feed = demo_app.test_client().get(address[address.index("/calendar/") :])
    assert {check_event(key, event) for key, event in events(feed).items()} == {"meeting", "vote", "task"}


@pytest.mark.reads_back("export:standards.text_file", "export:discussion.text_file")
def test_texts(staff):
    file = staff.get("/standards/CARE/text.md").text
    (standard,) = every(Standard, Standard.code == "CARE")
    (edition,) = every(Edition, Edition.standard_id == standard.id, Edition.label == "1.0")
    _nothing, head, words = file.split("---\n", 2)
    assert head == f'title: "{standard.title}"\ncode: "CARE"\nedition: "1.0"\n'
    assert words.strip() == edition.text.strip()
    version = every(TextVersion, TextVersion.number > 1)[0]
    words, number = version.text, version.number
    vote = every(Vote, Vote.motion_id == version.motion_id)[0]
    assert staff.get(f"/votes/{vote.id}/versions/{number}.md").text.strip() == words.strip()


@pytest.mark.reads_back("export:votes.count_file", "export:overview.bundle_file", "export:audit.head")
def test_what_an_auditor_recounts(demo_app):
    seal_all()
    auditor = client_of(demo_app, Role.AUDITOR)
    (decision,) = every(Decision, Decision.number == "2026-002")
    vote = db.session.get(Vote, decision.vote_id)
    title, words, result = decision.title, vote.text, json.loads(decision.result)
    cast = {ballot.elector_id: ballot.choice.value for ballot in every(Ballot, Ballot.vote_id == vote.id)}
    roll = every(Elector, Elector.vote_id == vote.id, Elector.entitled)
    expected = sorted((one.code, one.label, str(one.weight), cast.get(one.id) or "") for one in roll)
    counted = auditor.get(f"/votes/{vote.id}/count-file").json
    assert counted["title"] == title
    told = [(one["id"], one["label"], str(one.get("weight", 1)), one.get("vote") or "") for one in counted["electors"]]
    assert sorted(told) == expected
    with zipfile.ZipFile(io.BytesIO(auditor.get("/decisions/2026-002/bundle.zip").data)) as bundle:
        files = {name: bundle.read(name) for name in bundle.namelist()}
    assert json.loads(files["vote.json"]) == counted
    declared = json.loads(files["decision.json"])
    assert (declared["number"], declared["title"], declared["result"]) == ("2026-002", title, result)
    assert files["text.md"].decode().strip() == words.strip()
    shares = [(one["subject"], one["minor"]) for one in json.loads(files["review.json"])["reviews"]]
    reviews = every(Review, Review.decision_id == declared["id"])
    assert sorted(shares) == sorted((one.subject_code, one.minor) for one in reviews)
    head, kept = auditor.get("/audit/head.json").json, find_latest_head()
    assert (head["size"], head["root"]) == (kept.size, kept.root.hex())


@pytest.mark.reads_back("export:accounts.own_data", "export:people.fetch_data")
def test_what_is_held_about_a_person(demo_app, staff):
    key = first_post(Role.DELEGATE).user_id
    for file in (client_of(demo_app, Role.DELEGATE).get("/account/data"), staff.post(f"/people/{key}/data")):
        user = db.session.get(User, key)
        assert [(one["name"], one["email"]) for one in file.json["user"]] == [(user.name, user.email)]
        assert sorted((one["role"], one["valid_from"]) for one in file.json["appointment"]) == sorted(
            (post.role.value, str(post.valid_from)) for post in every(Appointment, Appointment.user_id == key)
        )
        choices = {ballot.vote_id: ballot.choice.value for ballot in every(Ballot, Ballot.user_id == key)}
        assert file.json["ballot"]
        assert all(one["choice"] == choices[one["vote_id"]] for one in file.json["ballot"])


@pytest.mark.reads_back("export:public.as_json", "export:public.as_feed", "export:public.row")
def test_what_anybody_may_fetch(demo_app):
    anybody = demo_app.test_client()
    for kind in ("members", "standards", "decisions", "reports"):
        items = anybody.get(f"/public/{kind}.json").json["items"]
        assert anybody.get(f"/public/{kind}/{items[0]['id']}.json").json == items[0]
        feed = ET.fromstring(anybody.get(f"/public/{kind}.atom").data)  # noqa: S314 - our own
        entries = [
            (one.findtext(f"{ATOM}id"), one.findtext(f"{ATOM}updated")[:10]) for one in feed.iter(f"{ATOM}entry")
        ]
        assert sorted(entries) == sorted((item["url"], item["updated"]) for item in items)
        for item in items:
            check_public(kind, item)


def check_public(kind, item):
    if kind == "members":
        (member,) = every(Member, Member.code == item["id"])
        assert (item["title"], item["since"]) == (member.name, str(member.joined_on))
    elif kind == "standards":
        (standard,) = every(Standard, Standard.code == item["id"])
        (edition,) = every(Edition, Edition.standard_id == standard.id, Edition.label == item["edition"])
        assert item["title"] == standard.title
        assert all(clause["text"] in edition.text for clause in item["clauses"])
    elif kind == "decisions":
        (decision,) = every(Decision, Decision.number == item["id"])
        told = (item["title"], item["decided"], item["outcome"])
        assert told == (decision.title, day(decision.decided_at), decision.outcome)
    else:
        (case,) = every(Case, Case.number == item["id"])
        assert item["clause"] == case.clause


@pytest.mark.reads_back("export:insights.proofs")
def test_the_proofs_for_the_label(staff):
    with zipfile.ZipFile(io.BytesIO(staff.get("/how-we-stand/proofs.zip").data)) as folder:
        sheets = {name.split()[0]: read_xlsx(folder.read(name)) for name in folder.namelist() if name.endswith(".xlsx")}
        named = {row[-1] for row in sheets["0"][1:]}
        assert all(any(name in files for files in named) for name in folder.namelist()[1:])
    members = every(Member, Member.status == "active")
    assert {row[0] for row in sheets["1.1.2"][1:]} >= {member.name for member in members}
    assert sum(float(whole) for _title, _own, whole in sheets["3.2"][1:]) == 164_000, "the budget of 2027"

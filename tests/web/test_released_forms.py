"""The main job can still be done with the addresses and fields of each release.

A release's main_job.jsonl has what its own pages sent for the cluster below, hidden fields included, and the status
that it answered. It never changes: a step that fails here fails for a script after an upgrade.
An other_jobs.jsonl is the same for the work around the main job, in that cluster with a board.
"""

import json
from datetime import UTC, date, datetime
from io import BytesIO
from itertools import groupby
from pathlib import Path

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.models import Payment, Relief
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.invoices.models import Invoice
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.votes import list_votes
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category
from govern.reviews.models import Review, ReviewPause
from govern.services.attachments.queries import papers_of
from govern.services.audit.models import AuditEntry
from govern.services.jobs.actions.queue import run_chains
from govern.standards.models import Answer
from govern.tasks.models import Task
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.models import Decision, Subject, Vote
from tests.support import factories, meetings, votes
from tests.support.pages import text_in

SAMPLES = Path(__file__).parents[1] / "samples"


@pytest.fixture
def clients(lite_app, at_d):
    """The people of a cluster with two clinics and a rule. The recorded days and hours are in its zone."""
    factories.cluster(zone="Pacific/Auckland")
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="room")
    house = votes.House(staff_user=factories.staff(), assembly=factories.body())
    votes.adopt(house, votes.simple(), terms=Terms(annulling="secretariat"))
    people = {"secretariat": house.staff_user.id, "liaison": factories.liaison(factories.department()).id}
    for number, name in enumerate(("Alder", "Birch"), 1):
        member = factories.member(clinics, f"M0{number}", name, country="PT")
        report_units(SYSTEM, member, year=2026, units=number, reported_on=date(2025, 12, 1))
        people[name] = factories.delegate(member, f"Dana {name}").id
    return {name: lite_app.test_client().as_user(user_id) for name, user_id in people.items()}


@pytest.fixture
def tariff(clients):
    rules = [(db.session.get_one(Category, 1), "room", 1200_00, 60_00, 3000_00)]
    adopt_tariff(
        SYSTEM, name="Tariff", from_year=2026, currency="EUR", rules=rules, bands=[(None, 1)], adopted_by="2025-007"
    )


@pytest.fixture
def officers(lite_app, clients):
    """Add a board, a treasurer and a second department, and return their people."""
    board = add_body(SYSTEM, code="BOARD", name="Board", kind=BodyKind.BOARD)
    chair_seat = factories.seat(board, 1, "Chair", is_chair=True)
    second_seat = factories.seat(board, 2, "Second seat")
    people = {
        "chair": factories.seat_holder(chair_seat, "Irene Moss", Role.CHAIR).id,
        "director": factories.seat_holder(second_seat, "Hana Rios").id,
        "treasurer": factories.officer(Role.TREASURER, "Tomas Gil").id,
    }
    factories.department("health", "Department of Health")
    return {name: lite_app.test_client().as_user(user_id) for name, user_id in people.items()}


def replay(release, clients, file="main_job.jsonl"):
    lines = (SAMPLES / release / file).read_text().splitlines()
    for instant, steps in groupby(map(json.loads, lines), key=lambda step: step["at"]):
        with clock.frozen_at(datetime.fromisoformat(instant)):
            declare_due()
            for step in steps:
                if release == "376f59b" and step["address"] in {"/standards/editions/1", "/budgets/2027/draft"}:
                    # Its marks against a second writer were made in another way, so today they ask to save again.
                    del step["fields"]["seen"]
                if release == "e42e6a0" and "settles" in step["fields"]:
                    # Its mark of the page covers the item "Tasks", which stored minutes keep but new ones do not get.
                    page = html.fromstring(clients[step["by"]].get(step["address"]).text)
                    step["fields"]["shown"] = page.get_element_by_id("preview").fields["shown"]
                for field, (name, text) in step.get("files", {}).items():
                    step["fields"][field] = (BytesIO(text.encode()), name)
                answer = clients[step["by"]].post(step["address"], data=step["fields"])
                assert answer.status_code == step["status"], f"{step['address']}: {text_in(answer, 'main')}"
                run_chains()


def stored(*columns):
    return db.session.execute(select(*columns).order_by(columns[0].class_.id)).all()


@pytest.mark.parametrize(
    ("release", "confirmed_by"),
    [
        ("15ee3b4", None),
        ("376f59b", None),
        ("5bb051b", None),
        ("1de8ad2", "Petra Lund, Secretariat"),
        ("d4cdd02", "Petra Lund, Secretariat"),
        ("e42e6a0", "Petra Lund, Secretariat"),
    ],
)
@pytest.mark.usefixtures("tariff")
def test_the_main_job_is_done_with_the_forms_of_a_release(clients, release, confirmed_by):
    replay(release, clients)

    assert stored(Invoice.member_id, Invoice.amount_minor) == [(1, 1260_00), (2, 1320_00)]
    assert stored(Payment.member_id, Payment.amount_minor, Payment.received_on) == [(1, 1260_00, date(2026, 11, 21))]

    assert stored(Subject.kind, Subject.own_minor) == [("standard", 0), ("budget_line", 2000_00)]
    assert "The licence is shown at the entrance." in db.session.get(Vote, 1).text
    assert stored(Decision.number, Decision.outcome) == [("2026-001", "adopted"), ("2026-002", "adopted")]
    assert stored(Review.subject_code, Review.minor, Review.answer) == [("L1", 500_00, "no_objection")]

    meeting = db.session.get(Meeting, 1)
    assert meeting.called_at == datetime(2026, 11, 20, 22, tzinfo=UTC)
    assert meeting.starts_at == datetime(2026, 12, 14, 20, tzinfo=UTC)
    assert meeting.minutes_state == "approved"
    assert stored(Attendance.name, Attendance.presence) == [("Dana Alder", "present"), ("Dana Birch", "present")]
    assert stored(AgendaItem.title, AgendaItem.minute) == [("Room for the secretariat", "Offer A was chosen.")]
    assert stored(Task.title, Task.due_on) == [("Sign the lease", date(2027, 1, 15)), ("Book a hall", date(2027, 2, 1))]
    assert db.session.get(Task, 1).state == "done"

    # The forms before 1de8ad2 had no box for competition law.
    assert meeting.competition_confirmed_by == confirmed_by
    assert stored(Vote.competition_confirmed_by) == [(confirmed_by,)] * 2
    logged = db.session.scalars(
        select(AuditEntry.payload).where(AuditEntry.action.in_(["meeting.called", "vote.opened"]))
    )
    assert [json.loads(payload)["with"]["after"]["competition_confirmed_by"] for payload in logged] == [
        confirmed_by
    ] * 3
    for address in ("/meetings/1", "/votes/1"):
        page = clients["secretariat"].get(address)
        assert ("Confirmed by" in page.text) is (confirmed_by is not None)


@pytest.mark.slow
@pytest.mark.usefixtures("tariff")
def test_seats_are_made_and_people_come_and_go_with_the_forms_of_a_release(clients):
    replay("d4cdd02", clients)

    assert stored(Body.code, Body.kind) == [("GA", "assembly"), ("BOARD", "board")]
    assert stored(Seat.label, Seat.member_id, Seat.is_chair, Seat.votes) == [
        ("Chair", None, True, True),
        ("Seat of Alder", 1, False, True),
        ("First substitute", None, False, False),
    ]

    ended = datetime(2027, 2, 1, 22, tzinfo=UTC)
    appointments = db.session.scalars(select(Appointment).order_by(Appointment.id))
    assert [
        (appointment.user.name, appointment.role, appointment.seat_id, appointment.member_id, appointment.ended_at)
        for appointment in appointments
    ] == [
        ("Petra Lund", "secretariat", None, None, None),
        ("Helena Voss", "liaison", None, None, ended),
        ("Dana Alder", "delegate", None, 1, ended),
        ("Dana Birch", "delegate", None, 2, ended),
        ("Irene Moss", "chair", 1, None, None),
        ("Noa Rangi", "seat", 2, None, ended),
        ("Owen Pike", "seat", 3, None, ended),
        ("Robin Alder", "delegate", None, 1, None),
    ]
    corrected = db.session.get_one(Appointment, 5)
    assert (corrected.valid_from, corrected.valid_to) == (date(2026, 12, 15), date(2028, 12, 14))
    closed = [name for name, active in stored(User.name, User.active) if not active]
    assert closed == ["Helena Voss", "Owen Pike"]


@pytest.mark.slow
def test_the_other_jobs_are_done_with_the_forms_of_a_release(clients, officers, monkeypatch):
    # The fields of a marked paragraph are named after its random key. These are the keys of the recording.
    keys = iter(["ec455af9", "b31b7dd8"])
    monkeypatch.setattr("govern.meetings.routes.facts.token_hex", lambda _size: next(keys))
    replay("e42e6a0", clients | officers, "other_jobs.jsonl")

    assert stored(Payment.member_id, Payment.amount_minor) == [(1, 600_00), (2, 600_00), (1, 500_00)]
    assert [item.open_minor for item in list_open_items(date(2027, 12, 31), 2)] == [200_00] * 3
    assert stored(Relief.kind, Relief.amount_minor, Relief.approved_by) == [
        ("plan", 1200_00, "Tomas Gil"),
        ("write_off", 100_00, "Tomas Gil"),
        ("write_off", 200_00, ""),
    ]

    answered = [row for row in stored(Review.subject_code, Review.answer, Review.remark) if row.answer]
    assert answered == [
        ("L1", "no_objection", "Provided that the stand names the region."),
        ("L2", "objected", "The grant cannot pay for it."),
    ]
    assert stored(ReviewPause.reply) == [("The agency that builds it.",)]
    assert db.session.get_one(Review, 6).withdrawn_at is not None

    assert stored(Answer.member_id) == [(1,), (1,), (2,)]
    assert stored(Comment.disposition) == [("noted",)]
    [amendment] = stored(Amendment.state, Amendment.new_text, Amendment.motion_id)
    assert amendment.state == "adopted"
    assert "after 14 days" in amendment.new_text
    assert len(papers_of("motion", amendment.motion_id)) == 1

    _after_objection, *tasks = stored(Task.title, Task.state, Task.member_id, Task.person_id)
    assert tasks == [
        ("Send the licence", "open", 1, None),
        ("Host the visit", "accepted", 2, None),
        ("Call the insurer", "declined", None, 6),
        ("Count the beds", "done", 2, None),
        ("Print the flyers", "cancelled", None, None),
        ("Draft the plan", "open", None, 6),
        ("Win two members", "open", None, None),
        ("Check your address", "open", None, None),
        ("Check your address", "open", 1, None),
        ("Check your address", "open", 2, None),
        ("Hana to sign the policy", "open", None, 6),
    ]
    assert db.session.get_one(Task, 2).due_on == date(2027, 12, 20)

    assert stored(Meeting.minutes_state) == [("approved",)]
    assert stored(Correction.accepted) == [(True,)]
    assert stored(Decision.title, Decision.outcome)[-1] == ("We insure the office for EUR 48,000", "adopted")


def test_the_form_of_an_item_still_attaches_keeps_and_removes_its_vote(lite_app, at_d):
    house = meetings.found()
    meeting_id = meetings.plan(house, agenda=()).id
    vote_id = meetings.vote_on(house, opened=False).id
    staff = lite_app.test_client().as_user(house.people["petra"])

    def votes_after(address, **old_field):
        typed = {"title": "Admission of X", "kind": "decision", "minutes_planned": 10}
        assert staff.post(address, data=typed | old_field).status_code == 303
        return [vote.id for vote in list_votes(get_item(1))]

    assert votes_after(f"/meetings/{meeting_id}/items/new", vote=vote_id) == [vote_id]
    assert votes_after("/meetings/items/1/edit", vote=vote_id) == [vote_id]
    assert votes_after("/meetings/items/1/edit") == [vote_id]
    assert votes_after("/meetings/items/1/edit", vote=0) == []

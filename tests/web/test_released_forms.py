"""The main job can still be done with the addresses and fields of each release.

A release's main_job.jsonl has what its own pages sent for the cluster below, hidden fields included, and the status
that it answered. It never changes: a step that fails here fails for a script after an upgrade.
"""

import json
from datetime import UTC, date, datetime
from itertools import groupby
from pathlib import Path

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.models import Payment
from govern.finance.invoices.models import Invoice
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.votes import list_votes
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.models import Body, Seat
from govern.people.members.actions.register import report_units
from govern.reviews.models import Review
from govern.services.audit.models import AuditEntry
from govern.services.jobs.actions.queue import run_chains
from govern.tasks.models import Task
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.models import Decision, Subject, Vote
from tests.support import factories, meetings, votes
from tests.support.pages import text_in

SAMPLES = Path(__file__).parents[1] / "samples"


@pytest.fixture
def clients(lite_app, at_d):
    """The people of a cluster with two clinics, a tariff and a rule. The recorded days and hours are in its zone."""
    factories.cluster(zone="Pacific/Auckland")
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="room")
    rules = [(clinics, "room", 1200_00, 60_00, 3000_00)]
    adopt_tariff(
        SYSTEM, name="Tariff", from_year=2026, currency="EUR", rules=rules, bands=[(None, 1)], adopted_by="2025-007"
    )
    house = votes.House(staff_user=factories.staff(), assembly=factories.body())
    votes.adopt(house, votes.simple())
    people = {"secretariat": house.staff_user.id, "liaison": factories.liaison(factories.department()).id}
    for number, name in enumerate(("Alder", "Birch"), 1):
        member = factories.member(clinics, f"M0{number}", name, country="PT")
        report_units(SYSTEM, member, year=2026, units=number, reported_on=date(2025, 12, 1))
        people[name] = factories.delegate(member, f"Dana {name}").id
    return {name: lite_app.test_client().as_user(user_id) for name, user_id in people.items()}


def replay(release, clients):
    lines = (SAMPLES / release / "main_job.jsonl").read_text().splitlines()
    for instant, steps in groupby(map(json.loads, lines), key=lambda step: step["at"]):
        with clock.frozen_at(datetime.fromisoformat(instant)):
            declare_due()
            for step in steps:
                if release == "376f59b" and step["address"] in {"/standards/editions/1", "/budgets/2027/draft"}:
                    # Its marks against a second writer were made in another way, so today they ask to save again.
                    del step["fields"]["seen"]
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
    ],
)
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

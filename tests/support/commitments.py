"""A standard in force and the members it binds, for tests of what they answer."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.services.notifications.models import Mail
from govern.standards.models import Edition, Standard
from govern.standards.queries.commitments import find_party, open_book
from tests.support import factories as make
from tests.support.pages import hidden

TODAY = date(2026, 11, 20)
CARE = """## Care

C-01 MUST The licence is shown at the entrance.

C-05 MUST (CLI) Sterilisation is logged every quarter.
Proof: the log

C-09 SHOULD (CLI, HOS) Patients are called after 30 days.

C-10 MAY Members may publish their figures.

A-01 MUST (CLI) Another member takes over patients after surgery.
Proof by another member: the agreement
"""
"""A clinic has to answer four clauses, a hospital two."""


def adopt(standard, label, text, since, **more):
    """An edition that was adopted on paper and is in force from a day on."""
    values = {"adopted_on": since, "adopted_by": "2019-001", "made_at": clock.now(), "made_by": "Petra Lund"}
    return make.add(Edition(standard_id=standard.id, label=label, text=text, from_on=since, **values, **more))


@pytest.fixture
def world(app, at_d):
    """Two clinics and a hospital, the care standard in force for ten days, people of both clinics and of the office."""
    make.cluster()
    college = make.college()
    clinics, hospitals = make.category("CLI", "Clinics", college), make.category("HOS", "Hospitals", college)
    members = {
        "lumen": make.member(clinics, name="Lumen Eye Clinic"),
        "sorriso": make.member(clinics, name="Sorriso Dental"),
        "general": make.member(hospitals, name="General Hospital"),
    }
    care = make.add(Standard(code="CARE", title="Care Standard"))
    adopt(care, "1.0", CARE, TODAY - timedelta(days=10))
    people = {name: make.delegate(member, f"{name.title()} Delegate").id for name, member in members.items()}
    staff, auditor = make.staff(), make.officer(Role.AUDITOR)
    keys = {name: member.id for name, member in members.items()}
    db.session.commit()
    return {"app": app, "care": care.id, **keys, "people": people, "staff": staff.id, "auditor": auditor.id}


def client_of(world, name):
    """The delegate of a member, at the keyboard."""
    return world["app"].test_client().as_user(world["people"][name], f"member:{world[name]}")


def staff_of(world):
    return world["app"].test_client().as_user(world["staff"], "staff")


def state(world, name, code, days=0):
    """Where a member stands with a clause, so many days from today."""
    return line_of(world, name, code, days).state


def line_of(world, name, code, days=0):
    lines = open_book(TODAY + timedelta(days=days), world[name]).lines_of(find_party(world[name]))
    return next(line for line in lines if line.clause.code == code)


def mails(to):
    """The subjects of all mails to a person."""
    return db.session.scalars(select(Mail.subject).where(Mail.user_id == to).order_by(Mail.id)).all()


def delegate_of(world, name):
    """The same, for actions."""
    person = make.User(id=world["people"][name], name=f"{name.title()} Delegate")
    return make.actor_of(person, Capacity.MEMBER, Role.DELEGATE, member_id=world[name], label=name.title())


def say(client, world, name, code, choice="kept", **given):
    """Answer a clause with the words that its page shows."""
    address = f"/standards/commitments/{world[name]}/{world['care']}/{code}"
    page = client.get(address)
    return client.post(address, data=hidden(page, "words") | hidden(page, "seen") | {"choice": choice, **given})


def add(client, world, name, code, **given):
    values = {
        "source": "papers",
        "title": "Log",
        "covers_from": TODAY.isoformat(),
        "clauses": f"{world['care']}-{code}",
    }
    address = f"/standards/commitments/{world[name]}/evidence/new"
    return client.post(address, data=values | given, content_type="multipart/form-data")


def file():
    return (BytesIO(b"Autoclave 1: every run passed.\n"), "log.txt")

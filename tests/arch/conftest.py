"""The seeded demo with every kind of object, and somebody signed in for every role, for tests that open each page."""

import shutil
import sqlite3
from contextlib import closing

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from tests.arch.access_table._objects import make_objects
from tests.conftest import running_app

PERSONAS = {
    "delegate": (Capacity.MEMBER, Role.DELEGATE),
    "alternate": (Capacity.MEMBER, Role.ALTERNATE),
    "dues_contact": (Capacity.MEMBER, Role.DUES_CONTACT),
    "seat": (Capacity.SEAT, Role.SEAT),
    "chair": (Capacity.SEAT, Role.CHAIR),
    "secretariat": (Capacity.STAFF, Role.SECRETARIAT),
    "treasurer": (Capacity.OFFICE, Role.TREASURER),
    "auditor": (Capacity.OFFICE, Role.AUDITOR),
    "liaison": (Capacity.LIAISON, Role.LIAISON),
    "observer": (Capacity.OFFICE, Role.OBSERVER),
}


@pytest.fixture(scope="module")
def house(demo_file, tmp_path_factory):
    """An app on a copy of the seeded demo, for the whole table."""
    folder = tmp_path_factory.mktemp("doors") / "demo"
    shutil.copytree(demo_file.parent, folder)
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}") as app:
        yield app


@pytest.fixture(scope="module")
def objects(house):
    """Name -> key of what the story does not hold at its end."""
    return make_objects()


@pytest.fixture(scope="module")
def personas(house, objects):
    """persona -> a client signed in under exactly that capacity; the capacity's roles are at least the persona's."""
    clients = {}
    for name, (kind, _role) in PERSONAS.items():
        appointment = appointment_of(name)
        target = appointment.member_id or appointment.seat_id or appointment.department_id
        key = f"{kind.value}:{target}" if target else kind.value
        clients[name] = house.test_client().as_user(appointment.user_id, key).in_one_role()
    db.session.remove()
    db.engine.dispose()
    with closing(sqlite3.connect(file_of(house))) as here, closing(sqlite3.connect(kept_of(house))) as kept:
        here.backup(kept)
    return clients


def appointment_of(name):
    """What the persona acts as."""
    kind, role = PERSONAS[name]
    statement = select(Appointment).join(User, User.id == Appointment.user_id).order_by(Appointment.id)
    if name == "dues_contact":  # one who is nothing else
        statement = statement.where(User.name == "Teresa Lobo")
    if name == "seat":
        statement = statement.where(User.name != "Dr. Irene Sol")
    return db.session.scalars(statement.where(Appointment.kind == kind, Appointment.role == role)).first()


def file_of(house):
    return house.config["GOVERN"].instance / "govern.db"


def kept_of(house):
    return file_of(house).with_suffix(".kept")

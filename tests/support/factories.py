"""One factory per model: rows with sensible values, for tests that need them to exist.

They add and flush; they do not go through actions, so use them only for what the test is not about.
"""

from datetime import date, timedelta

from govern.extensions import db
from govern.finance.invoices.models import Billing
from govern.finance.ledger.models import Account, Fund
from govern.finance.ledger.rules.chart import CASH, CHART
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits, capacity_key
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category, College, Member
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.handlers import enter_as_found
from govern.services.cluster.models import Cluster, Department
from govern.services.cluster.queries import in_cluster_language
from govern.services.cluster.rules.settings import Extra

ZONE = "America/Chicago"
"""Far from UTC and with daylight saving, so that an hour or a day taken in UTC shows. The demo is in Lisbon."""


def add(row):
    db.session.add(row)
    db.session.flush()
    return row


def _next_number(model):
    """It depends on this database alone, not on the tests that ran before, and lies above those that tests choose."""
    highest = db.session.scalar(db.select(db.func.max(model.id)))
    return 7001 + (highest or 0)


def cluster(*, has_statutes=True, **given):
    """With what its invoices say of it, as no invoice is issued before."""
    values = {
        "id": 1,
        "name": "Aurel Coast Health Cluster",
        "zone": ZONE,
        "currency": "EUR",
        "help_email": "help@example.org",
        "extras": " ".join(Extra),
        "statutes_confirmed_on": date(2020, 1, 1) if has_statutes else None,
    }
    enter_as_found(Fund.__table__)  # the migrations bring one fund, which founding would have entered
    made = add(Cluster(**values | given))
    for code, name, kind in CHART:
        db.session.add(Account(code=code, name=in_cluster_language(name), kind=kind.value, cash=code in CASH))
    bills = {"seller": made.name, "address": "Quay 1", "country": "PT", "exemption": "Dues", "registration": "A-1"}
    add(
        Billing(
            **bills,
            issues="invoices",
            iban="PT50000201231234567890154",
            valid_from=date(2000, 1, 1),
            recorded_at=clock.now(),
        )
    )
    return made


def accept(app, email):
    """The person with this address agrees, on their pages, to every appointment it is asked about."""
    person = db.session.scalar(db.select(User.id).where(User.email == email))
    asked = db.session.scalars(db.select(Appointment.id).filter_by(user_id=person, awaits=Awaits.PERSON)).all()
    client = app.test_client().as_user(person)
    for key in asked:
        assert client.post(f"/appointments/{key}", data={"answer": "yes"}).status_code == 303


def department(code="tourism", name="Department of Tourism"):
    return add(Department(code=code, name=name))


def college(code="I", name="Care"):
    return add(College(code=code, name=name))


def category(code="HOS", name="Hospitals", in_college=None, unit="licensed bed"):
    return add(Category(code=code, name=name, unit=unit, college_id=in_college.id if in_college else None))


def member(in_category, code=None, name=None, **given):
    code = code or f"M{_next_number(Member)}"
    values = {"status": MemberStatus.ACTIVE, "joined_on": date(2019, 3, 1)}
    return add(Member(code=code, name=name or f"Member {code}", category_id=in_category.id, **values | given))


def user(name=None, email=None):
    number = _next_number(User)
    name = name or f"Person {number}"
    return add(User(name=name, email=email or f"person{number}@example.org", created_at=clock.now()))


def appointment(user, kind, role, **given):
    values = {"valid_from": (clock.now() - timedelta(days=900)).date(), "recorded_at": clock.now()}
    return add(Appointment(user_id=user.id, kind=kind, role=role, **values | given))


def delegate(member, name=None, role=Role.DELEGATE, **given):
    """A person who represents ``member``; returns the user."""
    person = user(name)
    appointment(person, Capacity.MEMBER, role, member_id=member.id, **given)
    return person


def staff(name="Petra Lund", role=Role.SECRETARIAT):
    person = user(name)
    appointment(person, Capacity.STAFF, role, title="Secretariat")
    return person


def officer(role, name=None, title=""):
    """A person with an office (auditor, treasurer, observer)."""
    person = user(name)
    appointment(person, Capacity.OFFICE, role, title=title or role.value)
    return person


def liaison(department, name="Helena Voss"):
    person = user(name)
    appointment(person, Capacity.LIAISON, Role.LIAISON, department_id=department.id)
    return person


def body(code="GA", name="General assembly", kind=BodyKind.ASSEMBLY):
    return add(Body(code=code, name=name, kind=kind))


def seat(body, position, label, **given):
    return add(Seat(body_id=body.id, position=position, label=label, **given))


def seat_holder(seat, name=None, role=Role.SEAT):
    person = user(name)
    appointment(person, Capacity.SEAT, role, seat_id=seat.id)
    return person


def actor_of(user, capacity=Capacity.NONE, *roles, **given):
    """The Actor a signed-in ``user`` would be under that capacity."""
    key = capacity_key(capacity, given.get(f"{capacity.value}_id"))
    return Actor(user_id=user.id, name=user.name, capacity=capacity, capacity_key=key, roles=frozenset(roles), **given)

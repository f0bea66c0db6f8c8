"""The cluster, its organs, its members and its people come into being."""

from dataclasses import dataclass, field
from datetime import date

from govern.demo.people import (
    AUDITORS,
    BOARD,
    CATEGORIES,
    CHAIR,
    COLLEGES,
    COMMITTEE,
    DELEGATES,
    FINANCE,
    GUIDE,
    HEALTH_LIAISON,
    OBSERVER,
    ORGANISATIONS,
    RECORDS,
    SECRETARY,
    TOURISM_DEPUTY,
    TOURISM_LIAISON,
    TREASURER,
    Organisation,
    email_of,
)
from govern.demo.timeline import HOLIDAYS, ZONE, Timeline
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.people.accounts.actions.people import add_user, appoint
from govern.people.accounts.models import User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.actions.treasurer import state_seat_of
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.categories import add_category, add_college
from govern.people.members.actions.licences import add_licence
from govern.people.members.actions.register import add_member, add_site, report_units
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.models import Category, Member
from govern.services.cluster.actions import add_department, add_holiday, choose_extras, found_cluster
from govern.services.cluster.models import Department
from govern.services.cluster.rules.settings import Extra


@dataclass
class World:
    """What later chapters refer to, by code."""

    timeline: Timeline
    categories: dict[str, Category] = field(default_factory=dict)
    members: dict[str, Member] = field(default_factory=dict)
    departments: dict[str, Department] = field(default_factory=dict)
    bodies: dict[str, Body] = field(default_factory=dict)
    seats: dict[str, Seat] = field(default_factory=dict)
    people: dict[str, User] = field(default_factory=dict)

    def staff(self, name: str = SECRETARY) -> Actor:
        return Actor(
            user_id=self.people[name].id,
            name=name,
            capacity=Capacity.STAFF,
            capacity_key="staff",
            label="Secretariat",
            roles=frozenset({Role.SECRETARIAT}),
        )

    def delegate(self, code: str) -> Actor:
        """The delegate of member ``code``."""
        member = self.members[code]
        name = DELEGATES[code]
        return Actor(
            user_id=self.people[name].id,
            name=name,
            capacity=Capacity.MEMBER,
            capacity_key=f"member:{member.id}",
            label=member.name,
            roles=frozenset({Role.DELEGATE}),
            member_id=member.id,
        )

    def seat(self, code: str) -> Actor:
        """The holder of the board seat ``code`` ("chair" or a member's code)."""
        seat = self.seats[code]
        name = CHAIR if code == "chair" else DELEGATES[code]
        return Actor(
            user_id=self.people[name].id,
            name=name,
            capacity=Capacity.SEAT,
            capacity_key=f"seat:{seat.id}",
            label=seat.label,
            roles=frozenset({seat.role}),
            seat_id=seat.id,
            body_id=seat.body_id,
        )

    def liaison(self, department: str, name: str) -> Actor:
        found = self.departments[department]
        return Actor(
            user_id=self.people[name].id,
            name=name,
            capacity=Capacity.LIAISON,
            capacity_key=f"liaison:{found.id}",
            label=found.name,
            roles=frozenset({Role.LIAISON}),
            department_id=found.id,
        )

    def person(self, name: str) -> User:
        """The user called ``name``, added when new."""
        if name not in self.people:
            self.people[name] = find_person(email_of(name), name) or add_user(SYSTEM, email=email_of(name), name=name)
        return self.people[name]


def found(world: World) -> None:
    founded = date(world.timeline.day.year - 7, 3, 1)
    found_cluster(
        SYSTEM,
        name="Aurel Coast Health Cluster",
        zone=ZONE,
        currency="EUR",
        legal_form="Association",
        territory="Aurel Coast, Republic of Calandria",
        founded_on=founded,
        help_email="secretariat@example.org",
    )
    choose_extras(SYSTEM, Extra)
    for (month, day), name in HOLIDAYS.items():
        add_holiday(SYSTEM, month=month, day=day, name=name)
    world.departments["tourism"] = add_department(SYSTEM, code="tourism", name="Department of Tourism")
    world.departments["health"] = add_department(SYSTEM, code="health", name="Department of Health")
    colleges = {code: add_college(SYSTEM, code=code, name=name) for code, name in COLLEGES.items()}
    for code, (name, unit, college, *_rest) in CATEGORIES.items():
        world.categories[code] = add_category(SYSTEM, code=code, name=name, unit=unit, college=colleges[college])
    for organisation in ORGANISATIONS:
        _join(world, organisation)
    # The demo's sign-in page offers whoever was appointed first to a role: somebody whose vote still waits.
    for organisation in sorted(ORGANISATIONS, key=lambda o: o.code != GUIDE):
        _represent(world, organisation)
    _organs(world)
    _appointments(world, founded)


def _join(world: World, organisation: Organisation) -> None:
    year = world.timeline.day.year
    joined = date(year - organisation.joined, 3, 1)
    member = add_member(
        SYSTEM,
        code=organisation.code,
        name=organisation.name,
        category=world.categories[organisation.category],
        joined_on=joined,
        street=f"Harbour Road {len(world.members) + 1}",
        postcode="8000-123",
        town="Port Aurel",
        country="PT",
        start_up=organisation.start_up,
        public_body=organisation.public_body,
        needs_mandate=organisation.code == "M20",
    )
    world.members[organisation.code] = member
    if organisation.licence:
        scope = "nursing" if "RC-" in organisation.licence else ""
        add_licence(
            SYSTEM,
            member,
            number=organisation.licence,
            issuer="Republic of Calandria",
            scope=scope,
            valid_from=joined,
        )
    add_site(SYSTEM, member, name=organisation.name, address="Port Aurel", inside_territory=True)
    if organisation.units:
        for reported in (year - 1, year, year + 1):
            report_units(
                SYSTEM,
                member,
                year=reported,
                units=organisation.units,
                evidence=f"Licence {organisation.licence}",
                reported_on=world.timeline.on(-320),
            )


def _represent(world: World, organisation: Organisation) -> None:
    member = world.members[organisation.code]
    joined = date(world.timeline.day.year - organisation.joined, 3, 1)
    roles = (
        (organisation.delegate, Role.DELEGATE),
        (organisation.alternate, Role.ALTERNATE),
        (organisation.dues_contact or organisation.delegate, Role.DUES_CONTACT),
        (organisation.delegate, Role.MEMBER_ADMIN),
    )
    for name, role in roles:
        if name:
            appoint_representative(
                SYSTEM,
                member,
                world.person(name),
                role=role,
                valid_from=joined,
                document=f"Letter of appointment, {joined:%d %b %Y}",
                rank=1 if role is Role.ALTERNATE else 0,
                by_mail=False,
            )


def _organs(world: World) -> None:
    make = (
        ("GA", "General assembly", BodyKind.ASSEMBLY),
        ("BOARD", "Board", BodyKind.BOARD),
        ("STD", "Standards committee", BodyKind.COMMITTEE),
    )
    for code, name, kind in make:
        world.bodies[code] = add_body(SYSTEM, code=code, name=name, kind=kind)
    started = world.timeline.on(-400)
    chair = add_seat(SYSTEM, world.bodies["BOARD"], position=1, label="Board: independent chair", is_chair=True)
    world.seats["chair"] = chair
    appoint(SYSTEM, world.person(CHAIR), Capacity.SEAT, chair.role, valid_from=started, seat_id=chair.id)
    for body, codes in (("BOARD", BOARD), ("STD", COMMITTEE)):
        for position, code in enumerate(codes, 2):
            label = f"{world.bodies[body].name}: {world.members[code].name}"
            seat = add_seat(SYSTEM, world.bodies[body], position=position, label=label, member=world.members[code])
            holder = world.person(DELEGATES[code])
            appoint(SYSTEM, holder, Capacity.SEAT, Role.SEAT, valid_from=started, seat_id=seat.id)
            if body == "BOARD":
                world.seats[code] = seat


def _appointments(world: World, founded: date) -> None:
    for name, title in ((SECRETARY, "Director"), (FINANCE, "Finance and membership"), (RECORDS, "Records")):
        person = world.person(name)
        appoint(SYSTEM, person, Capacity.STAFF, Role.SECRETARIAT, valid_from=founded, title=f"Secretariat, {title}")
    offices = [
        (TREASURER, Role.TREASURER, "Treasurer"),
        (OBSERVER, Role.OBSERVER, "Competition Council, observer"),
        *((name, Role.AUDITOR, "Internal auditor") for name in AUDITORS),
    ]
    for name, role, title in offices:
        office = appoint(SYSTEM, world.person(name), Capacity.OFFICE, role, valid_from=founded, title=title)
        if role is Role.TREASURER:
            state_seat_of(SYSTEM, office, None)
    liaisons = ((TOURISM_LIAISON, "tourism"), (TOURISM_DEPUTY, "tourism"), (HEALTH_LIAISON, "health"))
    for name, department in liaisons:
        appoint(
            SYSTEM,
            world.person(name),
            Capacity.LIAISON,
            Role.LIAISON,
            valid_from=founded,
            department_id=world.departments[department].id,
            document="Letter from the minister",
        )

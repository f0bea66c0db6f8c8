"""A complaint that waits for the panel, and the public face."""

from typing import Any

from govern.conduct.actions.changes import Author
from govern.conduct.actions.complaints import Complaint, complain
from govern.conduct.actions.steps import take
from govern.conduct.models import Case
from govern.conduct.queries.clauses import list_clauses
from govern.conduct.rules.terms import Side, Source, Step
from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.extensions import db
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.actions.people import appoint
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.services.cluster.queries import today_here

JUDGE = "Judge Amalia Rocha"
ADVOCATE = "Bruno Keller"
DENTIST = "Dr. Noor Haddad"
HOTELIER = "Carla Meireles"
BENCHES = (
    ("PANEL", "Complaints panel", BodyKind.PANEL, {JUDGE: "", ADVOCATE: "", DENTIST: "M07", HOTELIER: "M16"}),
    ("APPEAL", "Appeal panel", BodyKind.APPEAL, {"Prof. Edda Lorenz": "", "Matteo Ferri": "", "Yasmin Duarte": ""}),
)
"""Who sits, and for which member."""
CONSENTING = ("M01", "M03", "M05", "M13", "M14", "M16", "M18")
COMPLAINANT = Author(Side.COMPLAINANT)


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-150, 15, lambda: found_panels(world))
    line.add_on(-12, 15, lambda: hear_clinic(world))
    line.add_on(-10, 15, lambda: go_public(world))


def found_panels(world: World) -> None:
    for code, name, kind, sitters in BENCHES:
        body = Body(code=code, name=name, kind=kind)  # without the voting rule of a new body: a ruling is no vote
        db.session.add(body)
        db.session.flush()
        for position, (person, member) in enumerate(sitters.items(), 1):
            whose = world.members.get(member)
            label = f"{name}: {whose.name if whose else f'independent {position}'}"
            seat = add_seat(SYSTEM, body, position=position, label=label, member=whose)
            appoint(SYSTEM, world.person(person), Capacity.SEAT, Role.SEAT, valid_from=today_here(), seat_id=seat.id)


def take_office_step(world: World, case: Case, step: Step, **given: Any) -> None:
    take(Author(Side.OFFICE, world.people[RECORDS].id, RECORDS), case, step, "", **given)


def take_member_step(world: World, case: Case, step: Step, text: str = "") -> None:
    delegate = world.delegate(case.member.code)
    take(Author(Side.MEMBER, delegate.user_id, delegate.name), case, step, text)


def hear(world: World, complaint: Complaint, code: str, answer: str) -> None:
    """From the complaint to the panel."""
    case = complain(COMPLAINANT, complaint, Source.PERSON)
    take_office_step(
        world, case, Step.ADMIT, clause=[key for key in list_clauses(case) if key.endswith(f"/{code}")][:1]
    )
    take_member_step(world, case, Step.ANSWER, answer)
    take_office_step(world, case, Step.SEAT, people=[world.people[name].id for name in (JUDGE, ADVOCATE, HOTELIER)])


def hear_clinic(world: World) -> None:
    text = (
        "Their page shows my face before and after the operation. Nobody asked me, and the second picture is retouched."
    )
    said = Complaint(
        world.members["M09"].id, world.timeline.on(-20), text, tried=True, name="Maud Verlaine", name_shown=True
    )
    hear(world, said, "M-03", "The patient gave verbal consent. Our agency only brightened the picture.")


def go_public(world: World) -> None:
    set_public(world.staff(), Published.FACE, public=True)
    for code in CONSENTING:
        set_public(world.delegate(code), Published.CONSENT, world.members[code].id, public=True)

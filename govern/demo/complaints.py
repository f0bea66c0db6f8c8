"""A complaint that ended with an undertaking and a report, one that waits for the panel, and the public face."""

from collections.abc import Callable
from functools import partial
from typing import Any

from sqlalchemy import select

from govern.conduct.actions.changes import Author
from govern.conduct.actions.complaints import Complaint, complain
from govern.conduct.actions.steps import take
from govern.conduct.models import Case
from govern.conduct.queries.clauses import list_clauses
from govern.conduct.rules.terms import Rung, Side, Source, Step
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
from govern.voting.votes.models import Decision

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
    events: dict[int, Callable[[World], None]] = {
        -150: _found_panels,
        -120: _hear_facilitator,
        -95: _rule_on_facilitator,
        -70: _report,
        -12: _hear_clinic,
        -1: _go_public,
    }
    for day, event in events.items():
        line.add_on(day, 15, partial(event, world))


def _found_panels(world: World) -> None:
    for code, name, kind, sitters in BENCHES:
        body = Body(code=code, name=name, kind=kind)  # without the voting rule of a new body: a ruling is no vote
        db.session.add(body)
        db.session.flush()
        for position, (person, member) in enumerate(sitters.items(), 1):
            whose = world.members.get(member)
            label = f"{name}: {whose.name if whose else f'independent {position}'}"
            seat = add_seat(SYSTEM, body, position=position, label=label, member=whose)
            appoint(SYSTEM, world.person(person), Capacity.SEAT, Role.SEAT, valid_from=today_here(), seat_id=seat.id)


def _office(world: World, case: Case, step: Step, text: str = "", **given: Any) -> None:
    take(Author(Side.OFFICE, world.people[RECORDS].id, RECORDS), case, step, text, **given)


def _member(world: World, case: Case, step: Step, text: str = "") -> None:
    delegate = world.delegate(case.member.code)
    take(Author(Side.MEMBER, delegate.user_id, delegate.name), case, step, text)


def _hear(world: World, complaint: Complaint, code: str, answer: str) -> None:
    """From the complaint to the panel."""
    case = complain(COMPLAINANT, complaint, Source.PERSON)
    _office(world, case, Step.ADMIT, clause=[key for key in list_clauses(case) if key.endswith(f"/{code}")][:1])
    _member(world, case, Step.ANSWER, answer)
    _office(world, case, Step.SEAT, people=[world.people[name].id for name in (JUDGE, ADVOCATE, HOTELIER)])


def _hear_facilitator(world: World) -> None:
    text = "They advised me to go to one clinic. Only there did I learn that the clinic pays them for each patient."
    said = Complaint(world.members["M17"].id, world.timeline.on(-135), text, tried=True, name="Karin Olsen")
    _hear(world, said, "M-05", "The sentence stands in our terms. It was missing from the offer in Danish.")


def _hear_clinic(world: World) -> None:
    text = (
        "Their page shows my face before and after the operation. Nobody asked me, and the second picture is retouched."
    )
    said = Complaint(
        world.members["M09"].id, world.timeline.on(-20), text, tried=True, name="Maud Verlaine", name_shown=True
    )
    _hear(world, said, "M-03", "Consent was given by word of mouth. Our agency only made the light brighter.")


def _first_case() -> Case:
    return db.session.scalars(select(Case).where(Case.source == Source.PERSON).order_by(Case.id).limit(1)).one()


def _rule_on_facilitator(world: World) -> None:
    case = _first_case()
    first, *others = (Author(Side.PANEL, world.people[name].id, name) for name in (JUDGE, ADVOCATE, HOTELIER))
    take(
        first,
        case,
        Step.DRAFT,
        rung=Rung.UNDERTAKING.value,
        reasons="The clause asks for the sentence in each offer. A sentence in the terms is not enough.",
        remedy="Put the sentence into the offers of all languages, and send one sample of each.",
        remedy_by=world.timeline.on(-65),
    )
    for hand in others:
        take(hand, case, Step.CONFIRM, seen=case.rulings[0].id, agrees=True)
    _member(world, case, Step.ACCEPT)
    take(COMPLAINANT, case, Step.ACCEPT)


def _report(world: World) -> None:
    case = _first_case()
    _member(world, case, Step.PROVE, "The sentence now stands on the first page of the offers in all five languages.")
    _office(world, case, Step.KEPT)
    report = (
        "A patient was not told that the clinic paid the facilitator: the sentence was missing from one translation. "
        "The member has corrected its offers in all languages. Members should check their translations too."
    )
    _office(world, case, Step.REPORT, report=report)
    _member(world, case, Step.SEEN)
    take(COMPLAINANT, case, Step.SEEN)
    _office(world, case, Step.PUBLISH)


def _go_public(world: World) -> None:
    set_public(world.staff(), Published.FACE, public=True)
    care = db.session.scalars(select(Decision.id).where(Decision.title.startswith("Adoption of Care"))).one()
    set_public(world.staff(), Published.DECISION, care, public=True)
    for code in CONSENTING:
        set_public(world.delegate(code), Published.CONSENT, world.members[code].id, public=True)

"""A complaint that ended with an undertaking and a report, one that waits for the panel, and the public face."""

from collections.abc import Callable
from functools import partial

from sqlalchemy import select

from govern.conduct.actions.changes import Author
from govern.conduct.actions.complaints import Complaint
from govern.conduct.actions.steps import take
from govern.conduct.models import Case
from govern.conduct.rules.terms import Rung, Side, Source, Step
from govern.demo.complaints import (
    ADVOCATE,
    COMPLAINANT,
    HOTELIER,
    JUDGE,
    found_panels,
    go_public,
    hear,
    hear_clinic,
    take_member_step,
    take_office_step,
)
from govern.demo.founding import World
from govern.extensions import db
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.voting.votes.models import Decision


def plan(world: World) -> None:
    line = world.timeline
    events: dict[int, Callable[[World], None]] = {
        -150: found_panels,
        -120: _hear_facilitator,
        -95: _rule_on_facilitator,
        -70: _report,
        -12: hear_clinic,
        -1: _publish,
    }
    for day, event in events.items():
        line.add_on(day, 15, partial(event, world))


def _hear_facilitator(world: World) -> None:
    text = "They advised me to go to one clinic. Only there did I learn that the clinic pays them for each patient."
    said = Complaint(world.members["M17"].id, world.timeline.on(-135), text, tried=True, name="Karin Olsen")
    hear(world, said, "M-05", "The sentence stands in our terms. It was missing from the offer in Danish.")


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
    take_member_step(world, case, Step.ACCEPT)
    take(COMPLAINANT, case, Step.ACCEPT)


def _report(world: World) -> None:
    case = _first_case()
    take_member_step(
        world, case, Step.PROVE, "The sentence now stands on the first page of the offers in all five languages."
    )
    take_office_step(world, case, Step.KEPT)
    report = (
        "A patient was not told that the clinic paid the facilitator: the sentence was missing from one translation. "
        "The member has corrected its offers in all languages. Members should check their translations too."
    )
    take_office_step(world, case, Step.REPORT, report=report)
    take_member_step(world, case, Step.SEEN)
    take(COMPLAINANT, case, Step.SEEN)
    take_office_step(world, case, Step.PUBLISH)


def _publish(world: World) -> None:
    go_public(world)
    care = db.session.scalars(select(Decision.id).where(Decision.title.startswith("Adoption of Care"))).one()
    set_public(world.staff(), Published.DECISION, care, public=True)

"""What members and people have declared, and who confirmed it: recusals of the story follow from it."""

from dataclasses import replace

from govern.demo.founding import World
from govern.demo.interests import DECLARED, declare_interests, draft_interest
from govern.demo.people import (
    APPLICANT,
    BOARD,
    FINANCE,
    HEALTH_LIAISON,
    ORGANISATIONS,
    RECORDS,
    SECRETARY,
    TOURISM_DEPUTY,
    TOURISM_LIAISON,
)
from govern.kernel.actor import Actor, Role
from govern.people.interests.actions import ask_yearly, confirm, declare, declare_owner
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind

CONFIRMED = -290
COMPETES = -41
BOUGHT = -12
ASKED = -5
SILENT = "Renata Voss"
"""Never confirmed: the first ballot she wants to cast waits for one click."""
STAFF = (SECRETARY, FINANCE, RECORDS)


def plan(world: World) -> None:
    """What is tied to what, who confirmed it, the applicant's competitor, and from when confirmations are asked for."""
    line = world.timeline
    line.add_on(DECLARED, 9, lambda: declare_interests(world))
    line.add_on(CONFIRMED, 9, lambda: _confirm(world))
    line.add_on(COMPETES, 16, lambda: _compete(world))
    line.add_on(BOUGHT, 11, lambda: _record_owner(world))
    line.add_on(ASKED, 9, lambda: ask_yearly(world.staff(), line.on(ASKED)))


def _confirm(world: World) -> None:
    for actor in _everybody(world):
        if actor.name != SILENT:
            confirm(actor)


def _everybody(world: World) -> list[Actor]:
    """Representatives, holders of seats, liaisons and staff, each person once."""
    found = [world.delegate(organisation.code) for organisation in ORGANISATIONS]
    found += [_alternate(world, each.code, each.alternate) for each in ORGANISATIONS if each.alternate]
    found += [world.seat(code) for code in BOARD]
    found += [world.liaison("tourism", name) for name in (TOURISM_LIAISON, TOURISM_DEPUTY)]
    found += [world.liaison("health", HEALTH_LIAISON), *(world.staff(name) for name in STAFF), world.seat("chair")]
    return list({actor.user_id: actor for actor in found}.values())


def _alternate(world: World, code: str, name: str) -> Actor:
    return replace(world.delegate(code), user_id=world.people[name].id, name=name, roles=frozenset({Role.ALTERNATE}))


def _record_owner(world: World) -> None:
    since = world.timeline.on(BOUGHT)
    owner = InterestDraft(InterestKind.OWNERSHIP, Counterparty.OTHER, "Meridian Health Group", since)
    declare_owner(world.staff(), owner, [world.members[code].id for code in ("M03", "M04")])


def _compete(world: World) -> None:
    rival = draft_interest(world, InterestKind.COMPETITOR, counterparty=Counterparty.OTHER, name=APPLICANT[0])
    declare(world.delegate("M06"), rival, member_id=world.members["M06"].id)

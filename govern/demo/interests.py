"""What members and people have declared, and who confirmed it: recusals of the story follow from it."""

from dataclasses import replace
from functools import partial

from govern.demo.founding import World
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

DECLARED = -300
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
    line.add_on(DECLARED, 9, lambda: _declare(world))
    line.add_on(CONFIRMED, 9, lambda: _confirm(world))
    line.add_on(COMPETES, 16, lambda: _compete(world))
    line.add_on(BOUGHT, 11, lambda: _record_owner(world))
    line.add_on(ASKED, 9, lambda: ask_yearly(world.staff(), line.on(ASKED)))


def _draft(world: World, kind: InterestKind, **given: object) -> InterestDraft:
    values: dict[str, object] = {"name": "", "since": world.timeline.on(-700), "counterparty": Counterparty.SUBJECT}
    return InterestDraft(kind=kind, **values | given)  # type: ignore[arg-type]  # the fields of an interest


def _declare(world: World) -> None:
    tied = partial(_draft, world)
    partner = {"counterparty": Counterparty.MEMBER, "member_id": world.members["M06"].id}
    told = {
        "M17": [
            tied(InterestKind.PARTNER, **partner, note="Commission agreement for referred patients"),
            tied(InterestKind.SUPPLIER, code="L3", name="Hosted-buyer visits and fairs"),
        ],
        "M18": [tied(InterestKind.SUPPLIER, code="L3", name="Hosted-buyer visits and fairs")],
        "M22": [tied(InterestKind.CONTRACTOR, code="L4", name="Multilingual patient information")],
    }
    for code, drafts in told.items():
        for draft in drafts:
            declare(world.delegate(code), draft, member_id=world.members[code].id)
    liaison = world.liaison("tourism", TOURISM_LIAISON)
    board = {"counterparty": Counterparty.MEMBER, "member_id": world.members["M21"].id}
    declare(liaison, tied(InterestKind.OFFICE, **board, note="Supervisory board"), user_id=liaison.user_id)
    # Her deputy answers for this line.
    translated = tied(InterestKind.FAMILY, code="L4", name="Multilingual patient information", note="Translator")
    declare(liaison, translated, user_id=liaison.user_id)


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
    rival = _draft(world, InterestKind.COMPETITOR, counterparty=Counterparty.OTHER, name=APPLICANT[0])
    declare(world.delegate("M06"), rival, member_id=world.members["M06"].id)

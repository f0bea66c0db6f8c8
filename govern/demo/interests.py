"""What members and people have declared: the recusals of the story follow from it."""

from functools import partial

from govern.demo.founding import World
from govern.demo.people import TOURISM_LIAISON
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind

DECLARED = -300


def plan(world: World) -> None:
    world.timeline.add_on(DECLARED, 9, lambda: declare_interests(world))


def draft_interest(world: World, kind: InterestKind, **given: object) -> InterestDraft:
    values: dict[str, object] = {"name": "", "since": world.timeline.on(-700), "counterparty": Counterparty.SUBJECT}
    return InterestDraft(kind=kind, **values | given)  # type: ignore[arg-type]  # the fields of an interest


def declare_interests(world: World) -> None:
    tied = partial(draft_interest, world)
    partner = {"counterparty": Counterparty.MEMBER, "member_id": world.members["M06"].id}
    told = {
        "M17": [
            tied(InterestKind.PARTNER, **partner, note="Commission agreement for referred patients"),
            tied(InterestKind.SUPPLIER, code="L3", name="Trade fairs and visits"),
        ],
        "M18": [tied(InterestKind.SUPPLIER, code="L3", name="Trade fairs and visits")],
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

"""The books of the story: two funds beside dues, what was there at the start, a campaign, one closed period."""

from datetime import date

from govern.demo.founding import World
from govern.demo.people import FINANCE, TREASURER
from govern.finance.ledger.actions import (
    add_fund,
    book_by_hand,
    book_opening,
    close_period,
    record_promise,
)
from govern.finance.ledger.queries.reports import closing_points
from govern.finance.ledger.rules import BANK, FundKind, LegDraft
from govern.kernel.actor import Actor, Capacity, Role

MINOR = 100
GRANT, HEALTH_GRANT, CAMPAIGN = "g-tourism", "g-health", "autumn"


def plan(world: World) -> None:
    line = world.timeline
    line.add(line.at(line.on(-320), 9), lambda: _begin(world))
    line.add(line.at(line.on(-302), 9), lambda: _close(world))
    line.add(line.at(line.on(-100), 9), lambda: _grant(world))
    line.add(line.at(line.on(-50), 9), lambda: _campaign(world))
    line.add(line.at(line.on(-39), 9), lambda: _promise(world))


def treasurer(world: World) -> Actor:
    person = world.person(TREASURER)
    return Actor(person.id, person.name, Capacity.OFFICE, "office", "Treasurer", frozenset({Role.TREASURER}))


def _begin(world: World) -> None:
    """Opening balances, and a fund for the grant of each department."""
    staff = world.staff(FINANCE)
    tourism = world.departments["tourism"]
    add_fund(staff, code=GRANT, name="Tourism grant", kind=FundKind.GRANT, department_id=tourism.id)
    add_fund(
        staff, code=HEALTH_GRANT, name="Health grant", kind=FundKind.GRANT, department_id=world.departments["health"].id
    )
    add_fund(staff, code=CAMPAIGN, name="Autumn campaign", kind=FundKind.JOINT)
    legs = [LegDraft(BANK, 18_250 * MINOR), LegDraft(BANK, 6_000 * MINOR, fund=GRANT)]
    book_opening(
        treasurer(world), booked_on=world.timeline.on(-325), document="Accounts of the year before, audited", legs=legs
    )


def _promise(world: World) -> None:
    """The Department of Health promises 28,000 in two parts; the first comes 20 days late."""
    line, staff = world.timeline, world.staff(FINANCE)
    record_promise(
        staff,
        department_id=world.departments["health"].id,
        fund=HEALTH_GRANT,
        what="Grant for the aftercare network",
        document="Letter of the department",
        parts=[(line.on(-60), 16_800 * MINOR), (line.on(30), 11_200 * MINOR)],
    )
    book_by_hand(
        treasurer(world),
        booked_on=line.on(-40),
        text="Grant of the Department of Health",
        document="Letter of the department, first payment",
        legs=[LegDraft(BANK, 16_800 * MINOR, fund=HEALTH_GRANT), LegDraft("4200", -16_800 * MINOR, fund=HEALTH_GRANT)],
    )


def _close(world: World) -> None:
    """What was before the first invoices is closed."""
    last_on: date = world.timeline.on(-303)
    close_period(
        treasurer(world),
        name="Start of the books",
        last_on=last_on,
        today=world.timeline.on(-302),
        points=closing_points(last_on),
    )


def _grant(world: World) -> None:
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-100),
        text="Grant of the Department of Tourism",
        document="Grant agreement T-118, second payment",
        legs=[LegDraft(BANK, 9_000 * MINOR, fund=GRANT), LegDraft("4200", -9_000 * MINOR, fund=GRANT)],
    )


def _campaign(world: World) -> None:
    """Dues put money into the campaign, which pays its printer: each fund balances for itself."""
    given, printed = 2_500 * MINOR, 1_840 * MINOR
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-50),
        text="Share of dues in the autumn campaign",
        document="Decision of the board on the campaign",
        legs=[
            LegDraft("1900", given),
            LegDraft(BANK, -given),
            LegDraft(BANK, given, fund=CAMPAIGN),
            LegDraft("1900", -given, fund=CAMPAIGN),
        ],
    )
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-48),
        text="Leaflets and posters",
        document="Invoice 4711 of Farol Printers",
        legs=[LegDraft("6300", printed, fund=CAMPAIGN), LegDraft(BANK, -printed, fund=CAMPAIGN)],
    )

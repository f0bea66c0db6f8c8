"""The campaign of the new budget begins: orders, a payment on a held line, one statement paid and one that waits."""

from pathlib import Path

from govern.budgets.actions.statements import send_statement
from govern.budgets.queries.statements import list_claims
from govern.demo.books import GRANT, MINOR, treasurer
from govern.demo.founding import World
from govern.demo.spending import FILES, POSTERS, pay_supplier, place_orders
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.promises import record_promise
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft
from govern.services.cluster.queries import today_here

MAGAZINE = (Path(__file__).parent / "files" / "bill-magazine.pdf", FILES / "transfers.pdf")
"""The magazine has not sent the printed page."""


def plan(world: World) -> None:
    """Add the events to the timeline: lines are free once their departments have agreed."""
    line = world.timeline
    line.add_on(-23, 10, lambda: place_orders(world))
    line.add_on(-17, 10, lambda: pay_supplier(world, "order:1", 4_000, ("Posters 'Heal by the sea'", "4730"), POSTERS))
    line.add_on(-22, 10, lambda: _promise(world))
    line.add_on(-15, 10, lambda: _claim(world))
    line.add_on(-11, 10, lambda: _receive(world))
    line.add_on(
        -13, 10, lambda: pay_supplier(world, "order:2", 2_400, ("Half a page in 'Southbound'", "C-88"), MAGAZINE)
    )
    fairs = f"line:{line.budget_year}-L3"
    line.add_on(-12, 10, lambda: pay_supplier(world, fairs, 600, ("Deposit for the stand at the fair", "F-12")))


def _promise(world: World) -> None:
    record_promise(
        treasurer(world),
        department_id=world.departments["tourism"].id,
        fund=GRANT,
        what="Matching grant for the campaign",
        document="Matching grants 2026-2028",
        parts=[(world.timeline.on(-10), 2_000 * MINOR), (world.timeline.on(60), 16_000 * MINOR)],
    )


def _claim(world: World) -> None:
    tourism = world.departments["tourism"].id
    today = today_here()
    chosen = [claim.cost.id for claim in list_claims(tourism, today)]
    send_statement(treasurer(world), tourism, until=today, chosen=chosen)


def _receive(world: World) -> None:
    legs = [LegDraft(BANK, 2_000 * MINOR, fund=GRANT), LegDraft("4200", -2_000 * MINOR, fund=GRANT)]
    book_by_hand(
        treasurer(world), booked_on=today_here(), text="Grant for the posters", document="Statement of use 1", legs=legs
    )

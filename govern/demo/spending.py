"""This year's campaign: two orders, and a payment with its proofs."""

from pathlib import Path

from govern.budgets.actions.orders import place_order
from govern.budgets.models import Booking
from govern.budgets.queries.spending import get_place
from govern.budgets.rules.spending import PROOFS, proof_key
from govern.demo.books import MINOR, treasurer
from govern.demo.founding import World
from govern.extensions import db
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.cluster.queries import today_here

FILES = Path(__file__).parent / "files"
POSTERS = (FILES / "bill-posters.pdf", FILES / "transfers.pdf", FILES / "poster.pdf")


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-23, 10, lambda: place_orders(world))
    line.add_on(-17, 10, lambda: pay_supplier(world, "order:1", 4_000, ("Posters 'Heal by the sea'", "4730"), POSTERS))


def place_orders(world: World) -> None:
    place = get_place(f"{world.timeline.budget_year}-L2")
    ordered = (
        ("Posters and leaflets", "Farol Printers", 6_000),
        ("Adverts in travel magazines", "Costa Verde Media", 4_800),
    )
    for what, supplier, amount in ordered:
        place_order(treasurer(world), place, what=what, supplier=supplier, minor=amount * MINOR)


def pay_supplier(world: World, use: str, amount: int, bill: tuple[str, str], proofs: tuple[Path, ...] = ()) -> None:
    text, invoice = bill
    cost = LegDraft("6300", amount * MINOR, use=Use(use, "Lisbon travel fair", invoice))
    legs = [cost, LegDraft(BANK, -amount * MINOR)]
    who = treasurer(world)
    book_by_hand(who, booked_on=today_here(), text=text, document=f"Invoice {invoice}", legs=legs)
    leg_id = db.session.scalars(db.select(Booking.leg_id).order_by(Booking.leg_id.desc())).first() or 0
    for proof, path in zip(PROOFS, proofs, strict=False):
        file = Upload(path.name, path.read_bytes())
        add_papers(who, find_place("proof", proof_key(leg_id, proof)), [file])

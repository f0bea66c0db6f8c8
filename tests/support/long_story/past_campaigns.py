"""What the campaigns of earlier years cost, entered afterwards so that it stands beside those years' patients."""

from collections.abc import Sequence
from datetime import date
from functools import partial

from sqlalchemy import select

from govern.budgets.actions.costs import assign_cost
from govern.budgets.actions.drafts import save_draft
from govern.demo.books import MINOR, treasurer
from govern.demo.budget import PROMOTION
from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.extensions import db
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.paper_decisions.actions.confirming import confirm
from govern.paper_decisions.actions.entering import enter_decision
from govern.paper_decisions.rules import NewDecision
from govern.voting.votes.rules.subjects import SubjectDraft

SPENT = (14_200, 19_650, 23_400)
PLANNED = 25_000
CAMPAIGNS = "6300"
CONTRIBUTIONS = "4300"


def plan(world: World, years: Sequence[int]) -> None:
    line = world.timeline
    for year, euros in zip(years, SPENT, strict=True):
        # The books are closed for those years soon after they begin.
        line.add_on(-319, 9, partial(_book, world, year, euros))
        line.add_on(-1, 17, partial(_record_budget, world, year))


def _book(world: World, year: int, euros: int) -> None:
    """Book the cost against what members paid for it, which leaves the opening balances as they are."""
    book_by_hand(
        treasurer(world),
        booked_on=date(year, 12, 31),
        text=f"Joint campaign {year}",
        document=f"Accounts {year}, audited",
        legs=[LegDraft(CAMPAIGNS, euros * MINOR), LegDraft(CONTRIBUTIONS, -euros * MINOR)],
    )


def _record_budget(world: World, year: int) -> None:
    clerk = world.staff(RECORDS)
    line = SubjectDraft(
        kind="budget_line", code="L2", title="Joint campaign", own_minor=PLANNED * MINOR, cost=PROMOTION
    )
    text = f"The general assembly adopts the budget of the joint campaign {year}."
    draft = save_draft(clerk, year, None, text=text, mover="Board", subjects=[line])
    decision = NewDecision(
        body_id=world.bodies["GA"].id,
        decided_on=date(year, 1, 20),
        number=f"1/{year}",
        draft_kind="budget",
        draft_id=draft.id,
    )
    confirm(world.staff(), enter_decision(clerk, decision))
    cost = select(Leg.id).join(Entry).where(Entry.booked_on == date(year, 12, 31), Leg.account_code == CAMPAIGNS)
    assign_cost(treasurer(world), db.session.scalars(cost).one(), Use(f"line:{year}-L2", "Costa Verde Media", ""))

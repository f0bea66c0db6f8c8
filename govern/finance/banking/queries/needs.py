"""What the bank asks of the secretariat: lines that nobody has booked, as one thing to do."""

from typing import Any

from sqlalchemy import Date, Select, cast, func, literal, null, select
from sqlalchemy.types import String

from govern.database import Instant
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.lines import is_open
from govern.finance.banking.rules import may_manage_bank
from govern.kernel.actor import Actor


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "bank", with the number of open lines as its title; no row when none is open."""
    if not may_manage_bank(actor):
        return None
    number = func.count(BankLine.id)
    return (
        select(
            cast(literal("bank"), String).label("kind"),
            func.min(BankLine.id).label("object_id"),
            cast(number, String).label("title"),
            cast(literal(""), String).label("detail"),
            cast(null(), Instant).label("due_at"),
            cast(null(), Date).label("due_on"),
        )
        .where(is_open())
        .having(number > 0)
    )

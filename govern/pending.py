"""To-do items: what waits for somebody. Each package words its own, in its ``pending.py``.

Home lists them, the weekly summary mails them, and the menu counts them.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime
from enum import Enum, auto

from sqlalchemy import ColumnElement, Executable, select

from govern.database.statements import build_once, fetch_rows
from govern.hooks import KeyedSlot, Signal
from govern.kernel.actor import Actor
from govern.kernel.links import Link


class Timing(Enum):
    """What the date of an item means, which decides how it is put into words."""

    DEADLINE = auto()
    PAY_BY = auto()
    BEGINS = auto()
    LAST_DAY = auto()
    IN_MEETING = auto()


@dataclass(frozen=True, slots=True)
class PendingKind:
    """What all to-do items of one kind share."""

    name: str
    """Names the kind in the address of the page that lists its items."""
    menu_entry: str
    """The ``count_key`` of the entry of the menu that counts these items."""
    icon: str
    action: str
    """What to do, in a word or three: "Vote now"."""
    headline_for_many: Callable[[int], str] | None = None
    """Words the one line that replaces many items, given their number. None where there can never be many."""
    personal: bool = False
    """It waits for the person in whatever role, so somebody with several roles sees it once."""
    urgent: bool = False
    """It has no deadline and cannot wait, so it comes first."""
    confidential: bool = False
    """It is never shown to anybody else, such as the next holder of the office."""


@dataclass(frozen=True, slots=True)
class PendingItem:
    """One thing that waits for somebody. It is due at an instant, on a day, or has no date."""

    kind: PendingKind
    headline: str
    link: Link
    detail: str = ""
    due_at: datetime | None = None
    due_on: date | None = None
    timing: Timing = Timing.DEADLINE
    count: int = 1
    """What it adds to the headline of a line for many: 3 for "3 bank transactions to match"."""


pending_items: Signal[[Actor, date], Iterable[PendingItem]] = Signal()
"""Asks each package what waits for an actor today."""


@dataclass(frozen=True, slots=True, eq=False)
class RareItems:
    """To-do items of which there are usually none. One statement asks for all such kinds whether there are any."""

    concerns: Callable[[Actor], bool]
    any_waits: ColumnElement[bool] | Callable[[], ColumnElement[bool]]
    """The same for everybody on every day. ``list_items`` is called only while it holds.

    A function is called once, when all packages are registered.
    """
    list_items: Callable[[Actor, date], Iterable[PendingItem]]


rare_items: KeyedSlot[str, RareItems] = KeyedSlot()


def list_rare_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    sources = tuple(source for source in rare_items.all().values() if source.concerns(actor))
    if not sources:
        return
    [answers] = fetch_rows(_select_which_wait(sources))
    for source, any_waits in zip(sources, answers, strict=True):
        if any_waits:
            yield from source.list_items(actor, today)


@build_once
def _select_which_wait(sources: tuple[RareItems, ...]) -> Executable:
    conditions = [source.any_waits for source in sources]
    return select(*(each if isinstance(each, ColumnElement) else each() for each in conditions))

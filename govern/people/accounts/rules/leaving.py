"""What a person who leaves gives up, and would leave undone."""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple


@dataclass(frozen=True, slots=True)
class Duty:
    """What a person has outside its appointments, in a sentence. ``binds``: its account must stay open for it.

    ``is_key``: it holds a part of the key to a secret vote.
    """

    text: str
    binds: bool = False
    is_key: bool = False


@dataclass(frozen=True, slots=True)
class Belonging:
    """Something that names a person, such as a task. ``key`` stands for it in a form: "task:7".

    ``for_successor``: what an email may call it.
    ``pass_on`` takes the successor's id, or None for nobody, and returns whether the successor now has it.
    ``member_id``, ``body_id``: for whom the person has it.
    """

    key: str
    label: str
    detail: str
    for_successor: str
    pass_on: Callable[[int | None], bool]
    member_id: int | None = None
    body_id: int | None = None
    gets_invoices: bool = False


class Successor(NamedTuple):
    email: str
    name: str


@dataclass(frozen=True, slots=True)
class Departure:
    """What a person gives up, and when. With today as ``last_day`` it ends at once.

    ``left_vacant``: those of the appointments that the successor does not take over.
    ``is_mistake``: the person never held them. ``term_ends_on``: the successor's last day, if it is another.
    """

    appointment_ids: Collection[int]
    last_day: date
    document: str = ""
    successor: Successor | None = None
    left_vacant: Collection[int] = ()
    belonging_keys: Collection[str] = ()
    closes_account: bool = False
    is_mistake: bool = False
    term_ends_on: date | None = None


def first_day_after(last_day: date, today: date) -> date:
    """Return a successor's first day. A handover today takes effect at once."""
    return today if last_day == today else last_day + timedelta(days=1)

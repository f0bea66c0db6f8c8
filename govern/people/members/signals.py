"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor
from govern.people.members.models import Category, Member, Restriction, StatusChange
from govern.people.members.rules.admission import AdmissionMotion
from govern.people.members.rules.composition import ShortfallAlert


@dataclass(frozen=True, slots=True)
class DuesReader:
    """The functions through which the pages of members read dues, whose package lies above this one.

    ``standing_of`` and ``list_standing`` return a ``Standing`` of the dues' rules, the latter by member.
    """

    standing_of: Callable[[int, date], Any]
    list_standing: Callable[[date], Mapping[int, Any]]
    list_invoices: Callable[[Actor, int], Sequence[Any]]
    list_payments: Callable[[Actor, int], Sequence[Any]]
    warn_of_differences: Callable[[int], None]
    warn_of_new_category: Callable[[int, date], None]
    is_by_periods: Callable[[int], bool]
    list_billed_by_periods: Callable[[date], Collection[int]]


@dataclass(frozen=True, slots=True)
class ListedFigure:
    """A new figure from a member list. It replaces what was declared for that year under any of its ``names``.

    The count of the member's category ``is_in_register`` already. Any other becomes a declaration.
    """

    member_id: int
    year: int
    label: str
    value: int
    names: Collection[str]
    is_in_register: bool


@dataclass(frozen=True, slots=True)
class DeclaredFigures:
    """The functions through which the register and its imports reach the figures that are declared for dues.

    ``record`` returns the ids of the declarations that it made and replaced, and ``take_back`` undoes that.
    ``keep_former`` comes before both, and before the register is written. ``follow`` computes the dues of each
    (member id, year) again.
    """

    list_approved: Callable[[], Mapping[int, Mapping[tuple[int, str], str]]]
    list_in_force: Callable[[Actor, Member], Sequence[Any]]
    find_grid: Callable[[int], str | None]
    record: Callable[[Actor, Sequence[ListedFigure], str, date], tuple[Sequence[int], Sequence[int]]]
    take_back: Callable[[Collection[int], Collection[int]], set[tuple[int, int]]]
    keep_former: Callable[[Sequence[ListedFigure], date], None]
    follow: Callable[[Actor, Collection[tuple[int, int]]], None]


assembly_admits: Slot[Callable[[int | None], bool]] = Slot()
"""Says whether the assembly decides on an application: in the vote with this id or, without one, by the statutes."""

admission_proposer: Slot[Callable[[Actor, AdmissionMotion], int]] = Slot()
"""Makes motion and vote out of a proposal, and returns the key of the vote."""
shortfall: Signal[[Actor, ShortfallAlert], object] = Signal()
"""The composition has fallen below a minimum."""
standing_changed: Signal[[int], None] = Signal()
"""The status or a licence of a member (by key) has changed."""
departure_changed: Signal[[Actor, int, date], None] = Signal()
"""A member (by key) leaves from a day, or is back from it."""
category_changing: Signal[[int, int, date], None] = Signal()
"""A member is about to move to a category (both by key) from a day."""
class_changing: Signal[[int, date], None] = Signal()
"""A member (by key) is about to get another class from a day."""
category_changed: Signal[[Actor, int, date], None] = Signal()
"""A member (by key) has another category or class from a day."""
roll_changed: Signal[[], None] = Signal()
"""Members were added or edited, so a category may have other members."""
category_renamed: Signal[[Category, str], None] = Signal()
"""A category has a new name; the old one is given."""
sanctioned: Signal[[StatusChange | Restriction], None] = Signal()
"""A member is suspended or excluded, or its vote is restricted."""
merger_changed: Signal[[Actor, int, int, date], None] = Signal()
"""A merger of a member into its successor on a day was recorded, or taken back."""
units_reported: Signal[[Actor, int, int, int], None] = Signal()
"""The register has a new count: for this member (by key), in this year, so many."""
dues_reader: Slot[DuesReader] = Slot()
"""Reads dues for the pages of members."""
declared_figures: Slot[DeclaredFigures] = Slot()
"""Reads and writes the figures on which dues rest."""

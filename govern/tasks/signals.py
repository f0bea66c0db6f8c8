"""The hooks through which higher packages hear of tasks, and say what a task came from."""

from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select

from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.tasks.models import Task


class Sources(NamedTuple):
    """What tasks come from, as ids by kind: what a person may open, and where it has a conflict of interest."""

    open: Mapping[str, Select[int]]
    conflicts: Mapping[str, Select[int]]


class MinutedLine(NamedTuple):
    """A task as it is typed in minutes that can still be corrected. ``is_draft``: they have not gone out."""

    words: str
    is_draft: bool
    page_href: str
    remove_href: str


missed_goals_changed: Signal[[Actor], object] = Signal()
"""A goal was missed, or one that was missed is closed."""
given_by_mistake: Signal[[Actor, Task], None] = Signal()
"""A task is cancelled because nobody ever had to do it."""
minuted_line: Slot[Callable[[Task], MinutedLine | None]] = Slot()
"""Returns the line that a task has in minutes which are not approved yet."""
minuted_wrongly: Signal[[Actor, Task], None] = Signal()
"""The minutes must give a task as it is now."""
readable_sources: Slot[Callable[[Actor], Sources]] = Slot()
"""Selects the objects that an actor may open."""
guarded_sources: Slot[Callable[[], ColumnElement[bool]]] = Slot()
"""Returns the condition on Task that it came from a closed matter, or one with a conflict of interest."""
source_links: KeyedSlot[str, Callable[[int], str]] = KeyedSlot()
"""Returns the URL of a task's source, for the kinds whose page is not addressed by the id alone."""
meeting_items: Slot[Callable[[], Select[*tuple[Any, ...]]]] = Slot()
"""Selects every agenda item (``item_id``) with its meeting (``meeting_id``, ``title``, ``starts_at``)."""
measurements: Slot[Callable[[date], Iterable[tuple[str, str]]]] = Slot()
"""Yields the results that the judge of a goal can take as its measurement, each as a key and a sentence."""
struck_measurements: Slot[Callable[[Collection[str]], Collection[str]]] = Slot()
"""Returns those of these keys of measurements that have been struck out as wrong."""
line_titles: Slot[Callable[[Collection[int]], Mapping[str, str]]] = Slot()
"""Returns the titles of the budget lines of some years, by keys such as "2027-L2"."""

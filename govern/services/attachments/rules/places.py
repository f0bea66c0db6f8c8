"""What papers are attached to, and who may read and change them there."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

SEARCHED = ("agenda_item", "motion", "body", "old_minutes", "minutes_file")
"""The places whose papers the search finds."""


@dataclass(frozen=True, slots=True)
class Holder:
    """The functions with which a package lets papers be attached to its things.

    ``find`` returns the thing by its key, or raises NotFoundError; ``lock`` does the same and locks it. The others take
    that thing. ``may_read`` and ``may_add`` judge an actor. ``why_fixed``: why its papers can no longer change, ""
    while they can. ``name`` and ``href``: its title and its page. ``readers``: who reads them, as a circle of the macro
    ``ui.read_by``; "" where the page does not say. ``booked_on``: the day of the entry in the books that they
    prove, if they prove one. ``on_first_paper`` is called when a thing that had none gets papers.
    ``changing`` is entered around each change that somebody makes to its papers. ``warning``: what to know before one.
    ``always_removable``: a paper can be removed even once they are fixed, because no decision rests on it.
    ``main_sha256``: the hash of its main document, which only its own page replaces; "" if it has none.
    ``amendments``: where, what and any caution of each adopted change that prevails over that document.
    ``way_back``: the words and the address of the button that leads back from reading a document, if not to ``href``.
    """

    find: Callable[[int], Any]
    lock: Callable[[int], Any]
    may_read: Callable[[Actor, Any], bool]
    may_add: Callable[[Actor, Any], bool]
    why_fixed: Callable[[Any], str]
    name: Callable[[Any], str]
    href: Callable[[Any], str]
    readers: Callable[[Any], str] = lambda _thing: ""
    booked_on: Callable[[Any], date] | None = None
    on_first_paper: Callable[[Any], None] = lambda _thing: None
    changing: Callable[[Any], AbstractContextManager[object]] = nullcontext
    warning: Callable[[Any], str] = lambda _thing: ""
    always_removable: bool = False
    main_sha256: Callable[[Any], str] = lambda _thing: ""
    amendments: Callable[[Any], Sequence[tuple[str, str, str]]] = lambda _thing: ()
    way_back: Callable[[Any], tuple[str, str] | None] = lambda _thing: None


@dataclass(frozen=True, slots=True)
class Place:
    """A thing with papers: ``kind`` and ``key`` name it, and ``thing`` is what its package found under that key.

    ``paper``: the one of its papers that the address names, if any.
    """

    kind: str
    key: int
    thing: Any
    holder: Holder
    paper: Any = None

    @property
    def id(self) -> str:
        return f"{self.kind}-{self.key}"

    @property
    def name(self) -> str:
        return self.holder.name(self.thing)

    @property
    def href(self) -> str:
        return self.holder.href(self.thing)

    @property
    def fixed(self) -> str:
        """Say why its papers can no longer change; "" while they can."""
        return self.holder.why_fixed(self.thing)

    @property
    def warning(self) -> str:
        return self.holder.warning(self.thing)

    def is_main(self, paper: Any) -> bool:
        return bool(paper.sha256 == self.holder.main_sha256(self.thing))


def may_read_papers(actor: Actor, place: Place) -> bool:
    """Everybody may read the documents of what they may read (unless they are recused from its vote)."""
    return place.holder.may_read(actor, place.thing)


def may_change_papers(actor: Actor, place: Place) -> bool:
    """Whoever prepares an item, a motion or a task may add, replace and remove its documents."""
    return may_read_papers(actor, place) and place.holder.may_add(actor, place.thing)


def check_changing(place: Place) -> None:
    """Refuse to change the papers of a place once they are fixed."""
    if place.fixed:
        raise RuleBrokenError(place.fixed)


def check_annex(place: Place) -> None:
    """Refuse to replace or remove the main document as if it were an annex."""
    if place.is_main(place.paper):
        raise RuleBrokenError(_("This is the document being voted on. To replace it, edit the text of the vote."))


def check_removing(place: Place) -> None:
    if not place.holder.always_removable:
        check_changing(place)


PACK = "papers.pack"
"""The kind of exports that join the papers of a meeting."""

"""How the menu is built from its entries: which sections and tabs a person sees, and what each counts."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

from flask import request, url_for
from flask_babel import get_locale
from sqlalchemy import ColumnElement, Select, or_, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor, Capacity
from govern.web import acting

HasPart = Callable[[Actor, Any], bool]


class Section(NamedTuple):
    """A line of the menu that holds the pages of one job. ``in_bar``: the bottom bar of a phone prefers it."""

    label: Callable[[], str]
    icon: str
    in_bar: bool = False


# Compared by identity, because it is part of the key under which menus and their statement are cached.
@dataclass(frozen=True, slots=True, eq=False)
class NavEntry:
    """One page in the menu, under the name that its heading has."""

    label: Callable[[], str]
    icon: str
    endpoint: str
    rule: Callable[[Actor], bool]
    """Whether a role may open it."""
    section: str = ""
    """The key of the section in which it is a tab. Without one it has a line of its own."""
    count_key: str = ""
    """It counts the to-do items with this ``menu_entry``."""
    extra: str = ""
    """It is offered only where this extra is in use."""
    view: str = ""
    """The argument ``view`` of its address, where one page has several tabs."""
    apart_for: frozenset[Capacity] = frozenset()
    """In these capacities it is the main job, and has a line of its own."""
    part_of: str = ""
    """The endpoint of a page that leads to this one, whose readers need no entry for it."""
    is_listed: Callable[[Actor], bool] = lambda _role: True
    """Whether it is listed for a role whatever it holds."""
    has_content: Callable[[Actor], ColumnElement[bool]] | None = None
    """For other roles, the SQL condition that it holds something for them. If not, it is only under *More*.

    The condition is built once a day, so it must read nothing while it is built.
    """

    @property
    def key(self) -> str:
        return f"{self.endpoint}?{self.view}" if self.view else self.endpoint


@dataclass(frozen=True, slots=True)
class NavItem:
    """A link of the menu, ready for the template."""

    label: str
    icon: str
    href: str
    current: bool = False
    count: int = 0
    in_bar: bool = False
    section: str = ""


class Menu(NamedTuple):
    """The lines of the menu, the name and the tabs of the current one, and the pages that are only under *More*."""

    lines: Sequence[NavItem] = ()
    section: str = ""
    tabs: Sequence[NavItem] = ()
    unlisted: Sequence[NavItem] = ()


@dataclass(frozen=True, slots=True)
class MailWarning:
    """No mail goes out: why, and where to mend it, as far as the reader is told."""

    headline: str
    reason: str = ""
    href: str = ""
    href_text: str = ""


# Compared by identity, for the same reason as an entry.
@dataclass(frozen=True, slots=True, eq=False)
class Frame:
    """What ``govern.areas`` tells the frame around every page, which knows no package itself."""

    nav: Sequence[NavEntry] = ()
    under: dict[str, str] = field(default_factory=dict)
    """For a blueprint or page without an entry of its own, the blueprint or page whose entry is current on it."""
    sections: Mapping[str, Section] = field(default_factory=dict)
    """By key, in the order of the menu."""
    uses: Callable[[str], bool] = lambda _extra: True
    page_roles: Mapping[str, Sequence[HasPart]] = field(default_factory=dict)
    """By page or blueprint, the tests for whether a role has a part in it."""
    counter: Callable[[Sequence[Actor]], dict[str, int]] = lambda _roles: {}
    ballot_pages: Mapping[str, str] = field(default_factory=dict)
    """The pages that never call ``counter``, by endpoint, each with the count that acting on it changes."""
    links: dict[str, str] = field(default_factory=dict)
    visitor_cluster: Callable[[], Any] = lambda: None
    mail_warning: Callable[[], MailWarning | None] = lambda: None
    has_queued_mail: Callable[[], bool] = lambda: False


def list_filled(frame: Frame, roles: Sequence[Actor], today: date) -> list[str]:
    """Return the keys of the entries that are listed only because they hold something. It takes one statement."""
    in_doubt = tuple(entry for entry in _offer(frame, roles) if entry.has_content and not _is_listed(entry, roles))
    if not in_doubt:
        return []
    [answers] = fetch_rows(_select_contents(in_doubt, tuple(roles), today))
    return [entry.key for entry, has_content in zip(in_doubt, answers, strict=True) if has_content]


@build_once
def _select_contents(entries: Sequence[NavEntry], roles: Sequence[Actor], _today: date) -> Select[*tuple[Any, ...]]:
    conditions = [
        or_(*(entry.has_content(role) for role in roles if entry.rule(role))) for entry in entries if entry.has_content
    ]
    return select(*conditions)


def build_menu(frame: Frame, roles: Sequence[Actor], counts: Mapping[str, int], filled: Sequence[str] | None) -> Menu:
    """Return the menu of this request. ``filled`` is what ``list_filled`` gave, or None if nobody has asked."""
    offered = _offer(frame, roles)
    keys = {entry.key for entry in offered}
    here = request.endpoint or ""
    if (with_view := f"{here}?{request.args.get('view')}") in keys:
        here = with_view

    def is_shown(entry: NavEntry) -> bool:
        if entry.key == here or counts.get(entry.count_key) or _is_listed(entry, roles):
            return True
        return entry.has_content is not None and (filled is None or entry.key in filled)

    shown = tuple(filter(is_shown, offered))
    unlisted = tuple(entry for entry in offered if entry not in shown and not entry.view)
    capacities = frozenset(role.capacity for role in roles)
    # Labels depend on the language, and links on where Govern is mounted and on the role that they have to name.
    cache_key = (str(get_locale()), request.script_root, acting.role_for_links(), acting.role_for_forms())
    return _cached_menu(frame, shown, unlisted, capacities, here, tuple(counts.items()), cache_key)


def _offer(frame: Frame, roles: Sequence[Actor]) -> list[NavEntry]:
    """Return the entries that any of the person's roles may open, without those that the cluster does not use."""
    allowed = [entry for entry in frame.nav if any(entry.rule(role) for role in roles)]
    used = [entry for entry in allowed if not entry.extra or frame.uses(entry.extra)]
    endpoints = {entry.endpoint for entry in used}
    return [entry for entry in used if entry.part_of not in endpoints]


def _is_listed(entry: NavEntry, roles: Sequence[Actor]) -> bool:
    return any(entry.is_listed(role) for role in roles if entry.rule(role))


@lru_cache(maxsize=256)
def _cached_menu(  # noqa: PLR0913, PLR0917 - all that a menu depends on
    frame: Frame,
    shown: Sequence[NavEntry],
    unlisted: Sequence[NavEntry],
    capacities: frozenset[Capacity],
    here: str,
    counted: tuple[tuple[str, int], ...],
    _cache_key: tuple[str, ...],
) -> Menu:
    counts = dict(counted)
    current = _find_current(frame, [*shown, *unlisted], here)
    lines: list[NavItem] = []
    name = ""
    tabs: list[NavItem] = []
    for key, section, entries in _group(frame, shown, capacities):
        # Two entries may count the same items, as "Our dues" and "Invoices" do for a treasurer who also votes.
        count = sum(counts.get(count_key, 0) for count_key in {entry.count_key for entry in entries})
        if not lines:
            count = 0  # a number on Home would be read as that of everything to do
        is_current = current is not None and (current in entries or (current in unlisted and current.section == key))
        lines.append(NavItem(section.label(), section.icon, _href(entries[0]), is_current, count, section.in_bar))
        # The pages below a tab have breadcrumbs instead.
        if any(entry.key == here for entry in entries):
            name = section.label()
            tabs = [_link_to(entry, here, counts) for entry in entries]
    return Menu(lines, name, tabs, [_link_to(entry, here, counts) for entry in unlisted])


def _group(
    frame: Frame, entries: Sequence[NavEntry], capacities: frozenset[Capacity]
) -> Iterator[tuple[str, Section, Sequence[NavEntry]]]:
    """Yield each line of the menu with its key and its entries. A line of its own follows the section that it left."""
    for key, section in [*frame.sections.items(), ("", None)]:
        members = [entry for entry in entries if entry.section == key]
        tabs = [entry for entry in members if section and capacities.isdisjoint(entry.apart_for)]
        if section and tabs:
            yield key, section, tabs
        for entry in members:
            if entry not in tabs:
                yield entry.key, Section(entry.label, entry.icon, in_bar=bool(entry.apart_for)), [entry]


def _find_current(frame: Frame, entries: Sequence[NavEntry], here: str) -> NavEntry | None:
    """Return the entry of this page, or else that of the page or blueprint above it."""
    name = here
    while name:
        for entry in entries:
            # The overview's pages belong to many sections.
            if name == entry.key or (name != "overview" and name == _blueprint_of(entry.endpoint)):
                return entry
        name = frame.under.get(name) or ("." in name and _blueprint_of(name)) or ""
    return None


def _link_to(entry: NavEntry, here: str, counts: Mapping[str, int]) -> NavItem:
    count = counts.get(entry.count_key, 0)
    return NavItem(entry.label(), entry.icon, _href(entry), entry.key == here, count, section=entry.section)


def _href(entry: NavEntry) -> str:
    return url_for(entry.endpoint, view=entry.view or None)


def _blueprint_of(endpoint: str) -> str:
    blueprint, _dot, _view = endpoint.partition(".")
    return blueprint

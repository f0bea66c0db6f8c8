"""The frame around every page: navigation by permission, for whom one acts, flashes, the error summary.

``Frame`` is what govern.areas hands in: the navigation of all areas and the counter behind the badges.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from json import loads
from typing import Any

from babel import Locale
from flask import Flask, current_app, get_flashed_messages, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_login import current_user

from govern.kernel.actor import Actor, Capacity
from govern.kernel.writing import city_of
from govern.web import acting

RIGHT_TO_LEFT = frozenset({"ar", "fa", "he", "ur"})


@dataclass(frozen=True, slots=True)
class NavEntry:
    """One destination: offered when ``rule(actor)`` holds and its ``extra`` is in use; ``count_key`` names its badge.

    The menu has one line for each ``place``, which leads to the first of its destinations; they link to each other.
    In the capacities of ``apart_for`` it is a line of its own.
    """

    label: Callable[[], str]
    icon: str
    endpoint: str
    rule: Callable[[Actor], bool]
    place: str
    count_key: str = ""
    extra: str = ""
    apart_for: frozenset[Capacity] = frozenset()


@dataclass(frozen=True, slots=True)
class NavItem:
    label: str
    icon: str
    href: str
    current: bool
    count: int = 0


@dataclass(frozen=True, slots=True, eq=False)
class Frame:
    """What the areas give the page frame.

    ``under``: areas and pages without an entry of their own -> the area or page whose entry is current on them.
    ``place_labels``: what a place is called once extras have joined its first destination.

    Two frames are never equal: what is kept for one says nothing of another.
    """

    nav: Sequence[NavEntry] = ()
    under: dict[str, str] = field(default_factory=dict)
    place_labels: dict[str, Callable[[], str]] = field(default_factory=dict)
    uses: Callable[[str], bool] = lambda _extra: True
    counter: Callable[[Actor], dict[str, int]] = lambda _actor: {}
    links: dict[str, str] = field(default_factory=dict)
    visitor_cluster: Callable[[], Any] = lambda: None


@dataclass(frozen=True, slots=True)
class Shell:
    """Everything templates/layouts reads; the texts are translated, the links are ready."""

    cluster_name: str = "Govern"
    person_name: str | None = None
    initials: str = ""
    capacity_label: str | None = None
    capacities: Sequence[Any] = ()
    nav: Sequence[NavItem] = ()
    beside: Sequence[NavItem] = ()
    theme: str = "auto"
    lang: str = "en"
    dir: str = "ltr"
    zone_note: str = ""
    help_email: str = ""
    flashes: Sequence[Any] = ()
    errors: Sequence[tuple[str, str]] = ()
    links: dict[str, str] = field(default_factory=dict)
    demo: bool = False


def build_shell(errors: Sequence[tuple[str, str]] = (), badges: dict[str, int] | None = None) -> Shell:
    """The frame for this request; the sign-in has loaded all but the badges and the extras in use."""
    frame: Frame = current_app.extensions["govern_frame"]
    lang = str(get_locale() or "en").split("_", 1)[0]
    base = Shell(
        lang=lang,
        dir="rtl" if lang in RIGHT_TO_LEFT else "ltr",
        flashes=_flashes(),
        errors=errors,
        links={name: url_for(endpoint) for name, endpoint in frame.links.items()},
        demo=current_app.config["GOVERN"].is_demo,
    )
    if not (current_user and current_user.is_authenticated):
        cluster = frame.visitor_cluster()
        return base if cluster is None else replace(base, cluster_name=cluster.name, help_email=cluster.help_email)
    actor: Actor = current_user.actor
    counts = frame.counter(actor) if badges is None else badges
    offered = tuple(each for each in frame.nav if each.rule(actor) and (not each.extra or frame.uses(each.extra)))
    where = (str(get_locale()), request.environ.get("SCRIPT_NAME", "") + acting.kept(), request.endpoint or "")
    nav, beside = _navigation(frame, offered, actor.capacity, where, tuple(counts.items()))
    return replace(
        base,
        cluster_name=current_user.cluster.name,
        help_email=current_user.cluster.help_email,
        zone_note=_("Times shown in %(zone)s", zone=city_of(current_user.cluster.zone, get_locale() or Locale("en"))),
        person_name=actor.name,
        initials="".join(word[0] for word in actor.name.split()[:: max(1, len(actor.name.split()) - 1)][:2]).upper(),
        capacity_label=actor.label,
        capacities=current_user.capacities,
        theme=current_user.theme,
        nav=nav,
        beside=beside,
        links=base.links if actor.capacity is not Capacity.NONE else base.links | {"search": ""},
    )


@lru_cache(maxsize=256)
def _navigation(
    frame: Frame,
    offered: Sequence[NavEntry],
    capacity: Capacity,
    where: tuple[str, str, str],
    counted: tuple[tuple[str, int], ...],
) -> tuple[Sequence[NavItem], Sequence[NavItem]]:
    """The lines of the menu, and on the first page of a destination all those of its place.

    Kept, because people open page after page. ``where``: language, where the application is mounted, endpoint.
    """
    counts, endpoint = dict(counted), where[2]
    area = endpoint.partition(".")[0]
    here = frame.under.get(endpoint) or frame.under.get(area) or endpoint
    places: dict[str, list[NavEntry]] = {}
    for entry in offered:
        places.setdefault(entry.endpoint if capacity in entry.apart_for else entry.place, []).append(entry)
    menu, beside = [], list[NavItem]()
    for place, entries in places.items():
        items = [_item(entry, here, counts) for entry in entries]
        wider = frame.place_labels.get(place) if any(entry.extra for entry in entries[1:]) else None
        label, current = wider() if wider else items[0].label, any(item.current for item in items)
        menu.append(replace(items[0], label=label, current=current, count=sum(item.count for item in items)))
        if len(entries) > 1 and any(entry.endpoint in {endpoint, frame.under.get(endpoint)} for entry in entries):
            beside = items
    return menu, beside


def _flashes() -> list[tuple[str, str, str | None, str | None]]:
    """(kind, text, href, href text) of each waiting message; ``forms.flash_message`` wrote them as JSON."""
    found = []
    for waiting in get_flashed_messages(with_categories=True):
        said = loads(waiting[1])
        found.append((waiting[0], said["text"], said["href"], said["href_text"]))
    return found


def _item(entry: NavEntry, here: str, counts: dict[str, int]) -> NavItem:
    current = _is_current(entry.endpoint, here)
    return NavItem(entry.label(), entry.icon, url_for(entry.endpoint), current, counts.get(entry.count_key, 0))


def _is_current(endpoint: str, shown: str) -> bool:
    """An area's entry is current on all its pages; the overview has several, each for its own page."""
    area = endpoint.partition(".")[0]
    return endpoint == shown if area == "overview" else shown.partition(".")[0] == area


def init_app(app: Flask) -> None:
    app.extensions["govern_frame"] = Frame()

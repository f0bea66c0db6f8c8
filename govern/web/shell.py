"""The frame around every page: the menu, for whom one acts, flashed messages and the summary of errors."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from babel import Locale
from flask import Flask, current_app, g, get_flashed_messages, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_login import current_user

from govern.extensions import htmx
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.kernel.writing import city_of
from govern.web import menu_counts, roles
from govern.web.navigation import Frame, MailWarning, Menu, build_menu, list_filled
from govern.web.transaction import SAFE

RIGHT_TO_LEFT = frozenset({"ar", "fa", "he", "ur"})
LOGO_VERSION_LENGTH = 12


class Flash(NamedTuple):
    """A message left by the last request, with a link where it has one."""

    kind: str
    text: str
    href: str | None
    href_text: str | None


@dataclass(frozen=True, slots=True)
class Shell:
    """Everything that templates/layouts reads. The texts are translated and the links are ready."""

    cluster_name: str = "Govern"
    logo: str = ""
    person_name: str | None = None
    initials: str = ""
    capacity_label: str | None = None
    role_labels: Sequence[str] = ()
    role_choices: Sequence[roles.RoleChoice] = ()
    menu: Menu = field(default_factory=Menu)
    theme: str = "auto"
    lang: str = "en"
    dir: str = "ltr"
    zone_note: str = ""
    help_email: str = ""
    flashes: Sequence[Flash] = ()
    errors: Sequence[tuple[str, str]] = ()
    links: dict[str, str] = field(default_factory=dict)
    demo: bool = False
    mail_warning: MailWarning | None = None

    @property
    def only_asks(self) -> bool:
        """Whether all that held the form back are questions (``forms.Question``)."""
        return all(getattr(message, "is_question", False) for _field, message in self.errors)


def wants_fragment() -> bool:
    """Return whether htmx will swap a part of the page. Boosted and history-restore requests need all of it."""
    return bool(htmx) and not htmx.boosted and not htmx.history_restore_request


def build_shell(errors: Sequence[tuple[str, str]] = (), counts: dict[str, int] | None = None) -> Shell:
    """Return the frame for this request. Pass ``counts`` for the menu where the page has just worked them out."""
    frame: Frame = current_app.extensions["govern_frame"]
    locale = get_locale()
    shell = Shell(
        lang=locale.language,
        dir="rtl" if locale.language in RIGHT_TO_LEFT else "ltr",
        flashes=take_flashes(),
        errors=errors,
        links={name: url_for(endpoint) for name, endpoint in frame.links.items()},
        demo=current_app.config["GOVERN"].is_demo,
    )
    if not (current_user and current_user.is_authenticated):
        cluster = frame.visitor_cluster()
        if cluster is None:
            return shell
        zone_note = _name_zone(cluster.zone, locale)
        return replace(
            shell,
            cluster_name=cluster.name,
            logo=logo_address(cluster.logo_sha256),
            help_email=cluster.help_email,
            zone_note=zone_note,
        )

    actor: Actor = current_user.actor
    if counts is None:
        counts, filled = _counts_for(frame, actor, was_refused=bool(errors))
    else:
        filled = _remember(frame, actor, counts)
    menu = build_menu(frame, current_user.roles, counts, filled)
    links = shell.links
    if all(role.capacity is Capacity.NONE for role in current_user.roles):
        # Somebody without a role can open nothing that a search would find.
        links = links | {"search": ""}
    return replace(
        shell,
        cluster_name=current_user.cluster.name,
        logo=logo_address(current_user.cluster.logo_sha256),
        help_email=current_user.cluster.help_email,
        zone_note=_name_zone(current_user.cluster.zone, locale),
        person_name=actor.name,
        initials=_initials_of(actor.name),
        capacity_label=actor.label,
        role_labels=[capacity.label for capacity in current_user.capacities],
        role_choices=roles.list_choices(),
        theme=current_user.theme,
        menu=menu,
        links=links,
    )


def logo_address(sha256: str | None) -> str:
    """Return the address of the logo with this fingerprint, which no other logo has; "" for none."""
    if sha256 is None:
        return ""
    return url_for("cluster.logo_file", v=sha256[:LOGO_VERSION_LENGTH])


def with_mail_warning(shell: Shell) -> Shell:
    """Let the page say that no mail goes out. Any page may promise one, so all do, but for the hurried ballots."""
    frame: Frame = current_app.extensions["govern_frame"]
    if request.endpoint in frame.ballot_pages:
        return shell
    return replace(shell, mail_warning=frame.mail_warning())


def is_own_mail_waiting() -> bool:
    """Tell whether this request has queued a mail that cannot go out."""
    frame: Frame = current_app.extensions["govern_frame"]
    return frame.has_queued_mail() and frame.mail_warning() is not None


def skip_menu_counts() -> None:
    """Let this page leave the menu's counts out if they are stale, because a whole hall is asking for it."""
    g.skips_menu_counts = True


def _name_zone(zone: str, locale: Locale) -> str:
    return str(_("Times shown in %(zone)s", zone=city_of(zone, locale)))


def _counts_for(frame: Frame, actor: Actor, *, was_refused: bool) -> tuple[dict[str, int], list[str] | None]:
    """Return the menu's counts and filled entries as remembered. Ask again only if they are stale and there is time."""
    remembered = menu_counts.recall(actor)
    is_acting_now = request.method not in SAFE and not was_refused
    if remembered is not None and not remembered.has_acted and not is_acting_now:
        return remembered.counts, remembered.filled
    filled = remembered.filled if remembered else None
    if wants_fragment():
        # htmx picks its part out of the page and throws the menu away.
        return {}, filled
    if g.get("skips_menu_counts"):
        return {}, filled
    count_at_stake = frame.ballot_pages.get(request.endpoint or "")
    if count_at_stake is not None:
        # A whole assembly opens these pages within seconds. A count that may be wrong is left out, not worked out.
        if remembered is None:
            return {}, filled
        return remembered.counts | {count_at_stake: 0}, filled
    counts = frame.counter(current_user.roles)
    return counts, _remember(frame, actor, counts)


def _remember(frame: Frame, actor: Actor, counts: dict[str, int]) -> list[str]:
    """Remember fresh counts together with the entries that are filled now, and return those."""
    filled = list_filled(frame, current_user.roles, clock.today(current_user.cluster.zone))
    menu_counts.remember(actor, counts, filled)
    return filled


def _initials_of(name: str) -> str:
    """Return the first letters of the first and the last word: "AS" for "Ana Maria Silva"."""
    words = name.split()
    if len(words) > 1:
        words = [words[0], words[-1]]
    return "".join(word[0] for word in words).upper()


def take_flashes() -> list[Flash]:
    """Return the waiting messages, which ``forms.flash_message`` stored as JSON."""
    flashes = []
    waiting: Sequence[Any] = get_flashed_messages(with_categories=True)
    for kind, stored in waiting:
        message = json.loads(stored)
        flashes.append(Flash(kind, message["text"], message["href"], message["href_text"]))
    return flashes


def init_app(app: Flask) -> None:
    app.extensions["govern_frame"] = Frame()
    menu_counts.init_app(app)

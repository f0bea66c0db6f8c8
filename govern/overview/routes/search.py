"""One search over everything."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any, NamedTuple

from flask import Response, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.overview import rules, signals
from govern.overview.queries.search import EACH, MOST, SHORTEST, Found, Search, search_everything
from govern.overview.routes import bp
from govern.services.search.rules import excerpt, words_of
from govern.texts import plain
from govern.voting.votes.queries.motions import readable
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.years import asked_year


class Place(NamedTuple):
    """Where hits of one kind lead, and what they are called together."""

    endpoint: str
    argument: str
    icon: str
    name: object


PLACES = {
    "member": Place("members.show", "member_id", "building-2", lazy("Members")),
    "person": Place("people.show", "user_id", "user", lazy("People")),
    "invoice": Place("dues.invoice", "invoice_id", "receipt-text", lazy("Invoices")),
    "decision": Place("overview.decision", "decision_id", "gavel", lazy("Decisions")),
    "vote": Place("votes.show", "vote_id", "vote", lazy("Voting")),
    "meeting": Place("meetings.show", "meeting_id", "calendar", lazy("Meetings")),
    "item": Place("meetings.item", "agenda_item_id", "calendar", lazy("Agenda items")),
    "minute": Place("meetings.item", "agenda_item_id", "file-text", lazy("Minutes")),
    "paper": Place("attachments.show", "paper_id", "paperclip", lazy("Papers")),
    "task": Place("tasks.show", "task_id", "list-checks", lazy("Tasks")),
}
"""In the order of the page."""


@dataclass(frozen=True, slots=True)
class Hit:
    """A hit as the template shows it."""

    title: str
    href: str
    sub: str
    icon: str


@dataclass(frozen=True, slots=True)
class Group:
    """Hits of one kind. ``more``: where all are shown, "" where they are."""

    kind: str
    name: str
    hits: Sequence[Hit]
    total: int
    more: str


@bp.get("/search")
@allow(rules.may_read_register)
def search() -> Response:
    kind, more = request.args.get("kind", ""), signals.searches.all()
    asked = Search(request.args.get("q", "").strip(), asked_year(), kind if kind in PLACES or kind in more else "")
    found = {kind: list(hits) for kind, hits in groupby(search_everything(actor(), asked), lambda hit: hit.kind)}
    groups = [_group(asked, kind, found[kind]) for kind in PLACES if kind in found]
    if len(asked.words) >= SHORTEST:
        groups += [find(actor(), asked) for kind, find in more.items() if asked.kind in {"", kind}]
    return page("overview/search.html", fragment="results", asked=asked, groups=[each for each in groups if each.hits])


def group_of(asked: Search, kind: str, name: str, hits: Sequence[Hit], total: int | None = None) -> Group:
    """Return as many of ``hits`` as are shown; ``total``: how many there are, where these are not all."""
    shown, total = hits[: MOST if asked.kind else EACH], total or len(hits)
    more = url_for("overview.search", q=asked.words, year=asked.year, kind=kind)
    return Group(kind, name, shown, total, more if len(shown) < min(total, MOST) else "")


def _group(asked: Search, kind: str, found: Sequence[Found]) -> Group:
    hits = [_hit(one, PLACES[kind], words_of(asked.words)) for one in found]
    return group_of(asked, kind, str(PLACES[kind].name), hits, found[0].total)


def _hit(found: Found, place: Place, words: list[str]) -> Hit:
    title = f"{found.key} · {found.title}" if found.kind == "decision" else found.title
    day = formats.current().day(found.on) if found.on else ""
    if found.kind == "task":
        day = _("due %(day)s", day=day)
    text = found.text if found.kind == "paper" else plain(readable(found.text))
    told = (day, found.place if found.place != found.title else "", excerpt(text, words))
    key: dict[str, Any] = {place.argument: found.key}
    return Hit(title, url_for(place.endpoint, **key), " · ".join(filter(None, told)), place.icon)

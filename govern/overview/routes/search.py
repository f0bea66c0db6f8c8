"""One search over everything."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any, NamedTuple

from flask import Response, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.overview import rules
from govern.overview.queries.search import MOST, Found, Search, search_everything
from govern.overview.routes import bp
from govern.services.search.rules import excerpt, words_of
from govern.texts import plain
from govern.voting.votes.routes.wording import readable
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
    """Find members, decisions, votes, minutes, meetings, papers and tasks by the words in them."""
    kind = request.args.get("kind", "")
    asked = Search(request.args.get("q", "").strip(), asked_year(), kind if kind in PLACES else "")
    found = {kind: list(hits) for kind, hits in groupby(search_everything(actor(), asked), lambda hit: hit.kind)}
    groups = [_group(asked, kind, found[kind]) for kind in PLACES if kind in found]
    return page("overview/search.html", fragment="results", asked=asked, groups=groups)


def _group(asked: Search, kind: str, found: Sequence[Found]) -> Group:
    total, place = found[0].total, PLACES[kind]
    more = url_for(".search", q=asked.words, year=asked.year, kind=kind)
    hits = [_hit(one, place, words_of(asked.words)) for one in found]
    return Group(kind, str(place.name), hits, total, more if len(found) < min(total, MOST) else "")


def _hit(found: Found, place: Place, words: list[str]) -> Hit:
    title = f"{found.key} · {found.title}" if found.kind == "decision" else found.title
    day = formats.current().day(found.on) if found.on else ""
    if found.kind == "task":
        day = _("due %(day)s", day=day)
    told = (day, found.place if found.place != found.title else "", excerpt(plain(readable(found.text)), words))
    key: dict[str, Any] = {place.argument: found.key}
    return Hit(title, url_for(place.endpoint, **key), " · ".join(filter(None, told)), place.icon)

"""One search over everything."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, NamedTuple

from flask import Response, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern.overview import signals
from govern.overview.queries.search import SearchResult, search_everything
from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_read_register
from govern.overview.rules.hits import HITS_OF_ONE_KIND, SHORTEST_SEARCH, Hit, HitGroup, Search
from govern.services.search.rules import excerpt, words_of
from govern.texts import plain
from govern.voting.votes.queries.wording import readable_words
from govern.voting.votes.rules.figures import words_for_pages
from govern.web import formats
from govern.web.access import allow, reader
from govern.web.pages import page
from govern.web.years import asked_year


class Place(NamedTuple):
    """Where hits of one kind lead, and what they are called together."""

    endpoint: str
    argument: str
    icon: str
    name: object


PLACES = {
    "member": Place("members.show", "member_id", "building-2", _l("Members")),
    "person": Place("people.show", "user_id", "user", _l("People")),
    "invoice": Place("dues.invoice", "invoice_id", "receipt-text", _l("Invoices")),
    "decision": Place("overview.decision", "decision_id", "gavel", _l("Decisions")),
    "vote": Place("votes.show", "vote_id", "vote", _l("Voting")),
    "meeting": Place("meetings.show", "meeting_id", "calendar", _l("Meetings")),
    "item": Place("meetings.item", "agenda_item_id", "calendar", _l("Agenda items")),
    "minute": Place("meetings.item", "agenda_item_id", "file-text", _l("Minutes")),
    "minutes": Place("meetings.show_document", "document_id", "file-text", _l("Uploaded minutes")),
    "paper": Place("attachments.show", "paper_id", "paperclip", _l("Documents")),
    "task": Place("tasks.show", "task_id", "list-checks", _l("Tasks")),
}
"""In the order of the page."""


@bp.get("/search")
@allow(may_read_register)
def search() -> Response:
    other_searches = signals.searches.all()
    kind = request.args.get("kind", "")
    if kind not in PLACES and kind not in other_searches:
        kind = ""
    asked = Search(request.args.get("q", "").strip(), asked_year(), kind)

    results_by_kind = defaultdict(list)
    for result in search_everything(reader(), asked):
        results_by_kind[result.kind].append(result)
    groups = [_group(asked, kind, results_by_kind[kind]) for kind in PLACES if kind in results_by_kind]
    if len(asked.words) >= SHORTEST_SEARCH:
        for kind, find in other_searches.items():
            if asked.kind in {"", kind}:
                groups.append(find(reader(), asked))
    groups = [group for group in groups if group.hits]
    return page("overview/search.html", fragment="results", asked=asked, groups=groups)


def group_of(asked: Search, kind: str, name: str, hits: Sequence[Hit], total: int | None = None) -> HitGroup:
    """Cut ``hits`` to as many as the page shows. Pass ``total`` if more were found than these."""
    total = total or len(hits)
    shown = hits[: asked.most_hits]
    more = ""
    if len(shown) < min(total, HITS_OF_ONE_KIND):
        more = url_for("overview.search", q=asked.words, year=asked.year, kind=kind)
    return HitGroup(kind=kind, name=name, hits=shown, total=total, more=more)


def _group(asked: Search, kind: str, results: Sequence[SearchResult]) -> HitGroup:
    place = PLACES[kind]
    words = words_of(asked.words)
    hits = [_hit(result, place, words) for result in results]
    return group_of(asked, kind, str(place.name), hits, results[0].total)


def _hit(result: SearchResult, place: Place, words: list[str]) -> Hit:
    title = result.title
    if result.kind == "decision":
        title = f"{result.key} · {title}"
    day = formats.current().day(result.on) if result.on else ""
    if result.kind == "task":
        day = _("due %(day)s", day=day)
    text = result.text
    if result.kind != "paper":
        # What was typed into Govern is Markdown. The text of an attachment is plain already.
        text = plain(readable_words(words_for_pages(text)))

    small_print = [day]
    if result.place != result.title:
        small_print.append(result.place)
    small_print.append(result.title_note)
    small_print.append(excerpt(text, words))
    arguments: dict[str, Any] = {place.argument: result.key}
    href = url_for(place.endpoint, **arguments)
    return Hit(title, href, " · ".join(part for part in small_print if part), place.icon)

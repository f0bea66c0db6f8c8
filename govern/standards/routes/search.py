"""Clauses among the results of a search."""

from flask import url_for
from flask_babel import gettext as _

from govern.kernel.actor import Actor
from govern.kernel.texts import fold
from govern.overview.routes.search import group_of
from govern.overview.rules.hits import Hit, HitGroup, Search
from govern.services.cluster.queries import today_here
from govern.services.search.rules import excerpt, words_of
from govern.standards.queries.editions import in_force


def find_clauses(_reader: Actor, search: Search) -> HitGroup:
    """Return the clauses in force that have all the words of a search. Whoever may search may read the standards."""
    words = words_of(search.words)
    editions = in_force(today_here()) if words else ()
    hits = []
    for adopted in editions:
        if search.year is not None and search.year != adopted.adopted_on.year:
            continue
        for clause in adopted.clauses:
            text = fold(f"{clause.code} {clause.words}")
            if all(word in text for word in words):
                title = f"{clause.code} · {adopted.standard.title}"
                href = url_for("standards.clause", standard_id=adopted.standard.code, code=clause.code)
                hits.append(Hit(title, href, excerpt(clause.words, words), "badge-check"))
    return group_of(search, "clause", _("Clauses"), hits)

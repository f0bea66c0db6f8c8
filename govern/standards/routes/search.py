"""The clauses in force, for the search."""

from flask import url_for
from flask_babel import gettext as _

from govern.kernel.actor import Actor
from govern.kernel.texts import fold
from govern.overview.queries.search import Search
from govern.overview.routes.search import Group, Hit, group_of
from govern.services.cluster.queries import today_here
from govern.services.search.rules import excerpt, words_of
from govern.standards.queries.editions import in_force
from govern.standards.rules.clauses import read_clauses


def find_clauses(_reader: Actor, asked: Search) -> Group:
    """Whoever may search may read the standards."""
    words, hits = words_of(asked.words), []
    for held in in_force(today_here()) if words else ():
        for clause in read_clauses(held.text) if asked.year in {None, held.adopted_on.year} else ():
            said = fold(f"{clause.code} {clause.words}")
            if all(word in said for word in words):
                href = url_for("standards.clause", standard_id=held.standard.code, code=clause.code)
                hits.append(
                    Hit(f"{clause.code} · {held.standard.title}", href, excerpt(clause.words, words), "badge-check")
                )
    return group_of(asked, "clause", _("Clauses"), hits)

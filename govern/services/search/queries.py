"""Ask the index."""

from collections.abc import Sequence

from sqlalchemy import Float, Integer, Subquery, column, literal, select, text

from govern.database import holds_text
from govern.extensions import db
from govern.services.search.models import SearchDocument
from govern.services.search.rules import is_unspaced

DOCUMENT = SearchDocument.__table__.c
"""For the conditions of areas above: kind, source_id, vote_id, meeting_id, title, body."""
# One statement for each engine; both give (document_id, worse), where a smaller number is the better hit.
_SQLITE = (
    "SELECT rowid AS document_id, bm25(search_index, 4.0, 1.0) AS worse FROM search_index WHERE search_index MATCH :q"
)
_POSTGRESQL = (
    "SELECT document_id, -ts_rank(words, to_tsquery('simple', :q)) AS worse FROM search_index "
    "WHERE words @@ to_tsquery('simple', :q)"
)


def hits(words: Sequence[str]) -> Subquery:
    """Select document_id and rank (``worse``) of the texts in which each of ``words`` begins some word.

    ``words``: at least one, from ``rules.words_of``, so that they hold none of the engines' operators.
    """
    if any(is_unspaced(word) for word in words):
        return _hits_anywhere(words)
    if db.engine.dialect.name == "sqlite":
        statement = text(_SQLITE).bindparams(q=" ".join(f'"{word}"*' for word in words))
    else:
        statement = text(_POSTGRESQL).bindparams(q=" & ".join(f"{word}:*" for word in words))
    return statement.columns(column("document_id", Integer), column("worse", Float)).subquery("hit")


def _hits_anywhere(words: Sequence[str]) -> Subquery:
    """Read the texts themselves, because the index takes a sentence without spaces for one word."""
    found = select(DOCUMENT.id.label("document_id"), literal(0.0).label("worse"))
    for word in words:
        found = found.where(holds_text(word, DOCUMENT.title, DOCUMENT.body))
    return found.subquery("hit")

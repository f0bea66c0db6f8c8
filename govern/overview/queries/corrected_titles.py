"""Corrected titles in the search. The index holds the originals; corrections are few, and are read where they are."""

from collections.abc import Sequence

from sqlalchemy import ColumnElement, Subquery, and_, literal, select, union_all

from govern.database import holds_text
from govern.database.titles import CorrectableTitle
from govern.meetings.models import AgendaItem
from govern.services.search.queries import DOCUMENT, hits
from govern.voting.votes.models import Decision, Motion, Vote


def hits_with_corrections(words: Sequence[str]) -> Subquery:
    """Select what ``hits`` does, and the texts of the votes and agenda items whose corrected title has these words."""
    indexed = hits(words)
    sources = [
        ("vote", select(Vote.id).join(Motion, Motion.id == Vote.motion_id).where(_corrected_to(Motion, words))),
        ("vote", select(Decision.vote_id).where(_corrected_to(Decision, words))),
        ("item", select(AgendaItem.id).where(_corrected_to(AgendaItem, words))),
    ]
    corrected = [
        select(DOCUMENT.id, literal(0.0)).where(DOCUMENT.kind == kind, DOCUMENT.source_id.in_(ids))
        for kind, ids in sources
    ]
    return union_all(select(indexed.c.document_id, indexed.c.worse), *corrected).subquery("any_hit")


def _corrected_to(model: type[CorrectableTitle], words: Sequence[str]) -> ColumnElement[bool]:
    return and_(model.corrected_title.is_not(None), *(holds_text(word, model.corrected_title) for word in words))

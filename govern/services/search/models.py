"""The searchable texts. The index over them (``search_index``) belongs to the engine: FTS5, or tsvector with GIN."""

from sqlalchemy import UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.extensions import Model


class SearchDocument(Model):
    """One text, written by triggers; the worker adds the words of papers. Triggers keep the keys of other tables true.

    ``kind``: vote (title alone), papers (the text put to the vote, and what can be chosen), item (agenda), minute,
    paper (title, file name, words). ``source_id``: the vote, the agenda item or the paper; ``vote_id``: whose recusals
    hide it.
    """

    __tablename__ = "search_document"
    __table_args__ = (UniqueConstraint("kind", "source_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    source_id: Mapped[int]
    vote_id: Mapped[int | None]
    meeting_id: Mapped[int | None]
    title: Mapped[str]
    body: Mapped[str]

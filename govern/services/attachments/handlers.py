"""Put the words of Word and PDF papers into the search index. Reading them takes seconds, so the worker does it."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from sqlalchemy import delete, exists, insert, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.errors import GovernError
from govern.services.attachments.actions import plan_reading
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules import SEARCHED
from govern.services.files.queries import content_of, get_file
from govern.services.files.rules import DOCX, PDF
from govern.services.jobs.actions import Finish
from govern.services.search.actions import index_pending
from govern.services.search.models import SearchDocument
from govern.texts import plain
from govern.texts.files import read_file

LONGEST = 100_000
"""So many characters of a paper can be found."""
_LATER = aliased(Attachment)
_STANDS = Attachment.file_id.is_not(None), ~exists().where(_LATER.earlier_id == Attachment.id)
_OF_PAPER = SearchDocument.kind == "paper"


def plan_unread(_arguments: object = None) -> None:
    """Queue the papers of which the index knows no more than the name, such as those from before an upgrade."""
    read = exists().where(_OF_PAPER, SearchDocument.source_id == Attachment.id, SearchDocument.body != Attachment.name)
    for paper in db.session.scalars(select(Attachment).where(Attachment.on_kind.in_(SEARCHED), *_STANDS, ~read)):
        plan_reading(paper)


def read_words(arguments: Mapping[str, Any]) -> Finish:
    """A paper whose words cannot be read, such as a scan, is found by its title and name."""
    stands = select(Attachment).where(Attachment.id == arguments["paper"], *_STANDS)
    paper, words = db.session.scalar(stands), ""
    if paper is not None and paper.file_id is not None and paper.media_type in {PDF, DOCX}:
        with suppress(GovernError):
            words = plain(read_file(content_of(get_file(paper.file_id))).text[:LONGEST]).replace("\0", "")

    def finish() -> None:
        if (found := db.session.scalar(stands.with_for_update())) is None:
            return
        old = delete(SearchDocument).where(_OF_PAPER, SearchDocument.source_id.in_([found.id, found.earlier_id]))
        meeting_id = db.session.scalar(old.returning(SearchDocument.meeting_id))
        said = {"title": found.title, "body": f"{found.name}\n{words}"}
        db.session.execute(
            insert(SearchDocument).values(kind="paper", source_id=found.id, meeting_id=meeting_id, **said)
        )
        index_pending()

    return finish

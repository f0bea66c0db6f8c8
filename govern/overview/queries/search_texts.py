"""The searchable texts of votes, agenda items and minutes, compared with what they are copied from.

Triggers or the upload write them.
The words of papers are left out: the worker reads those again each day where they are missing.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import select

from govern import database
from govern.extensions import db
from govern.kernel.findings import Finding
from govern.meetings.models import AgendaItem, Meeting, MinutesDocument
from govern.meetings.rules.document import SEARCHED_AS
from govern.services.search.models import SearchDocument
from govern.voting.elections.models import ContestOption
from govern.voting.votes.models import Motion, Vote

Key = tuple[str, int]
"""The kind of a text, and the id of its source."""
KINDS = ("vote", "papers", "item", "minute", SEARCHED_AS)


class Text(NamedTuple):
    vote_id: int | None
    meeting_id: int | None
    title: str
    body: str


def check_search_texts() -> Finding:
    if db.engine.dialect.name == "postgresql" and database.is_reading():
        # Texts and sources of the same instant, while others write.
        db.session.rollback()
        db.session.connection().exec_driver_sql("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
    count, outdated = compare_search_texts()
    faults = []
    if outdated:
        faults.append(
            f"Table search_document: {len(outdated)} of its texts are not those of the record. "
            "Press Check now under Settings > System, or run govern upgrade: either writes them anew."
        )
    return Finding("search: texts as in the record", count, faults)


def compare_search_texts() -> tuple[int, dict[Key, Text | None]]:
    """Return how many texts there should be, and what each wrong one should say; None for one too many."""
    wanted = dict(_list_sources())
    count = len(wanted)
    outdated: dict[Key, Text | None] = {}
    columns = [SearchDocument.__table__.c[name] for name in ("kind", "source_id", *Text._fields)]
    for kind, source_id, *values in db.session.execute(select(*columns).where(SearchDocument.kind.in_(KINDS))):
        text = wanted.pop((kind, source_id), None)
        if text is None or _comparable(text) != _comparable(Text(*values)):
            outdated[kind, source_id] = text
    return count, outdated | wanted


def _comparable(text: Text) -> tuple[object, ...]:
    """SQLite joins the options of a vote in no fixed order."""
    return text.vote_id, text.meeting_id, text.title, sorted(text.body.split("\n"))


def _list_sources() -> Iterator[tuple[Key, Text]]:
    options = defaultdict(list)
    standing = select(ContestOption.vote_id, ContestOption.label, ContestOption.detail).filter_by(
        standing="accepted", barred=""
    )
    for vote_id, label, detail in db.session.execute(standing.order_by(ContestOption.id)):
        options[vote_id].append(f"{label} {detail}".strip(" "))

    votes = select(Vote.id, Motion.title, Vote.text, Motion.text).join(Motion, Motion.id == Vote.motion_id)
    for vote_id, title, frozen_text, draft_text in db.session.execute(votes):
        body = "\n".join([frozen_text or draft_text, *options[vote_id]])
        yield ("vote", vote_id), Text(vote_id, None, title, "")
        yield ("papers", vote_id), Text(vote_id, None, title, body)

    items = select(AgendaItem.id, AgendaItem.vote_id, AgendaItem.meeting_id, AgendaItem.title)
    for item in db.session.execute(items.add_columns(AgendaItem.purpose, AgendaItem.minute)):
        yield ("item", item.id), Text(item.vote_id, item.meeting_id, item.title, item.purpose)
        yield ("minute", item.id), Text(item.vote_id, item.meeting_id, item.title, item.minute)

    documents = select(MinutesDocument, Meeting.title).join(MinutesDocument.meeting).execution_options(yield_per=20)
    for document, title in db.session.execute(documents):
        yield (SEARCHED_AS, document.id), Text(None, document.meeting_id, title, document.layout.words)

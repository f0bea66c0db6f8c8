"""The pack of a meeting: which papers somebody reads, and the PDF that was made of exactly these."""

from collections.abc import Mapping, Sequence
from contextlib import closing
from typing import Any, NamedTuple

from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.meetings import get_meeting, list_item_lines, list_items
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import get_papers, papers_of
from govern.services.attachments.rules.renderer import Joined, Renderer
from govern.services.cluster.queries import get_cluster
from govern.services.files.queries import content_of, get_file
from govern.services.files.rules import JPEG, PDF, PNG
from govern.voting.votes.queries.votes import Embedded, list_embedded
from govern.voting.votes.rules.access import may_see

MOST_BYTES = 150 * MEGABYTE
"""Of the papers in one pack; what comes behind them is named with its address, as what cannot be joined is."""
DRAWING = 4
"""Raised when papers are drawn in another way, so that no pack of the earlier way is handed out."""


class Bound(NamedTuple):
    """A paper as it stands in a pack: ``joined`` is None where it can only be named."""

    paper: Attachment
    joined: Joined | None


class Chapter(NamedTuple):
    """An item with its votes and papers; ``shown``: its purpose may be read."""

    item: AgendaItem
    shown: bool
    papers: Sequence[Bound]
    votes: Sequence[Embedded]


def ask_pack(actor: Actor, meeting: Meeting) -> dict[str, Any]:
    """What the pack of this reader holds, as arguments of its export: equal for all who may read the same.

    Another paper, title or time makes other arguments, and so another pack.
    """
    lines = [line for line in list_item_lines(actor, meeting.id) if not line.closed]
    votes = {line.item.id: [each for each in line.held if not each.hidden] for line in lines}
    items = []
    for line in lines:
        papers = [each.paper.id for each in line.papers if each.shown]
        motions = [each.vote.motion_id for each in votes[line.item.id] if may_see(actor, each.sheet)]
        papers += [paper.id for paper in papers_of("motion", *motions)] if motions else []
        items.append([line.item.id, not line.hidden, papers])
    told = [meeting.title, meeting.starts_at, meeting.ends_at, meeting.shown_place, get_cluster().locale]
    told += [[line.item.position, line.item.title, "" if line.hidden else line.item.purpose] for line in lines]
    told += [[each.sheet.motion.title, each.sheet.text, list(each.options)] for held in votes.values() for each in held]
    voted = {str(key): [each.vote.id for each in held] for key, held in votes.items()}
    return {"meeting": meeting.id, "items": items, "votes": voted, "told": digest(told), "drawing": DRAWING}


def read_pack(asked: Mapping[str, Any]) -> tuple[Meeting, list[Chapter]]:
    """The meeting and its items with the content of their papers, for the worker."""
    items = {item.id: item for item in list_items(asked["meeting"])}
    if any(key not in items for key, _shown, _papers in asked["items"]):
        raise NotFoundError(_("The agenda has changed meanwhile. Ask for the papers again."))
    found = get_papers([key for _item, _shown, papers in asked["items"] for key in papers])
    voted = asked.get("votes", {})
    votes = list_embedded([key for keys in voted.values() for key in keys])
    chapters, left = [], MOST_BYTES
    with closing(Renderer()) as renderer:
        for key, shown, papers in asked["items"]:
            bound = []
            for paper in (found[each] for each in papers if each in found):
                joined = _prepare(paper, renderer) if paper.size <= left else None
                size = len(joined.content) + sum(map(len, joined.pictures.values())) if joined else 0
                bound.append(Bound(paper, joined if size <= left else None))
                left -= size if size <= left else 0
            chapters.append(Chapter(items[key], shown, bound, [votes[each] for each in voted.get(str(key), ())]))
    return get_meeting(asked["meeting"]), chapters


def _prepare(paper: Attachment, renderer: Renderer) -> Joined | None:
    if paper.file_id is None or paper.media_type not in {PDF, PNG, JPEG}:
        return None
    return renderer.prepare(content_of(get_file(paper.file_id)))

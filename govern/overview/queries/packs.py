"""The pack of a meeting: which papers somebody may read, and their content for the PDF that joins them."""

from collections.abc import Mapping, Sequence
from contextlib import closing
from itertools import chain
from typing import Any, NamedTuple

from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import NotFoundError
from govern.kernel.local_country import chosen_country
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.open_tasks import list_tasks_for_all
from govern.services.attachments.queries import PackPaper, get_papers, papers_of, prepare_paper
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.viewer.rules.renderer import Renderer
from govern.tasks.rules import may_read_tasks_of_others
from govern.voting.votes.queries.embedded import Embedded, list_embedded
from govern.voting.votes.rules.access import may_see_vote

MOST_BYTES = 150 * MEGABYTE
"""The most that the papers of one pack may take. Further papers are only named, with their address."""
DRAWING = 4
"""Raise this when papers are drawn in another way, so that no pack of the earlier way is handed out."""


class Chapter(NamedTuple):
    """An agenda item with its votes and papers. ``shown``: the reader may read its purpose."""

    item: AgendaItem
    shown: bool
    papers: Sequence[PackPaper]
    votes: Sequence[Embedded]


def describe_pack(actor: Actor, meeting: Meeting) -> dict[str, Any]:
    """Return what this reader's pack holds, as the arguments of its export.

    Readers who may read the same get the same arguments, and so share one PDF. Any change to a paper, a title or
    the time gives other arguments, and so a new PDF.
    """
    items = []
    vote_ids_by_item = {}
    item_words: list[object] = []
    vote_words: list[object] = []
    for line in list_item_lines(actor, meeting.id):
        if line.closed:
            continue
        votes = [vote for vote in line.held if not vote.hidden]
        paper_ids = [versions.paper.id for versions in line.papers if versions.shown]
        motion_ids = [vote.vote.motion_id for vote in votes if may_see_vote(actor, vote.detail)]
        if motion_ids:
            paper_ids += [paper.id for paper in papers_of("motion", *motion_ids)]
        items.append([line.item.id, not line.hidden, paper_ids])
        vote_ids_by_item[str(line.item.id)] = [vote.vote.id for vote in votes]

        purpose = "" if line.hidden else line.item.purpose
        item_words.append([line.item.position, line.item.title, purpose])
        vote_words += [[vote.detail.motion.title, vote.detail.text, list(vote.options)] for vote in votes]

    heading = [meeting.title, meeting.starts_at, meeting.ends_at, meeting.shown_place, get_cluster().locale]
    if country := chosen_country():
        heading.append(country)
    arguments: dict[str, Any] = {
        "meeting": meeting.id,
        "items": items,
        "votes": vote_ids_by_item,
        "told": digest([*heading, *item_words, *vote_words]),
        "drawing": DRAWING,
    }
    if may_read_tasks_of_others(actor) and (tasks := list_tasks_for_all(meeting)):
        with translated_for():
            arguments["tasks"] = digest([[task.title, task.summary] for task in tasks])
    return arguments


def read_pack(arguments: Mapping[str, Any]) -> tuple[Meeting, list[Chapter]]:
    """Load the meeting, and the items and papers that ``describe_pack`` named. The worker calls this."""
    items = {item.id: item for item in list_items(arguments["meeting"])}
    all_paper_ids = []
    for item_id, _shown, paper_ids in arguments["items"]:
        if item_id not in items:
            raise NotFoundError(_("The agenda has changed in the meantime. Request the documents again."))
        all_paper_ids += paper_ids
    papers = get_papers(all_paper_ids)
    vote_ids_by_item = arguments.get("votes", {})
    votes = list_embedded(list(chain.from_iterable(vote_ids_by_item.values())))

    chapters = []
    bytes_left = MOST_BYTES
    with closing(Renderer()) as renderer:
        for item_id, shown, paper_ids in arguments["items"]:
            pack_papers = []
            for paper_id in paper_ids:
                if paper_id not in papers:
                    continue
                joined = prepare_paper(papers[paper_id], renderer, bytes_left)
                if joined is not None:
                    bytes_left -= joined.size
                pack_papers.append(PackPaper(papers[paper_id], joined))
            item_votes = [votes[vote_id] for vote_id in vote_ids_by_item.get(str(item_id), ())]
            chapters.append(Chapter(items[item_id], shown, pack_papers, item_votes))
    return get_meeting(arguments["meeting"]), chapters

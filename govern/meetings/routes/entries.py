"""How the pages of a document name the decisions and tasks that have been entered."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from flask import url_for
from flask_babel import gettext as _

from govern.meetings.models import ActionItem, ItemDecision, MinutesDocument
from govern.meetings.queries.decided_corrections import list_unprinted, propose_words
from govern.meetings.queries.document import list_marked_entries, list_touched_entries
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.differences import split_passages
from govern.texts.differences import Difference, list_differences
from govern.voting.votes.rules.main_document import document_of
from govern.web.access import actor

bp.add_app_template_global(list_unprinted)


class EntryLink(NamedTuple):
    """A decision or task that has been entered, with the page on which it is changed."""

    kind: str
    words: str
    href: str


def _describe_entry(entry: ItemDecision | ActionItem) -> EntryLink:
    if isinstance(entry, ActionItem):
        if not actor().is_staff:
            return EntryLink(_("Task"), entry.title, url_for("tasks.show", task_id=entry.task_id))
        return EntryLink(_("Task"), entry.title, url_for("tasks.edit", task_id=entry.task_id, minutes=1))
    if entry.decision is None:
        return EntryLink(_("Decision"), entry.text, url_for(".edit_decided", decided_id=entry.id))
    number = entry.decision.number
    return EntryLink(
        _("Decision %(number)s", number=number), entry.text, url_for("overview.decision", decision_id=number)
    )


def link_entries(entries: Iterable[ItemDecision | ActionItem]) -> dict[str, list[EntryLink]]:
    """Return the decisions and tasks by their longest paragraph: a bare "Approved" may stand in many places."""
    links: dict[str, list[EntryLink]] = {}
    for entry in entries:
        marked = split_passages(entry.paragraphs)[0]
        links.setdefault(max(marked, key=len), []).append(_describe_entry(entry))
    return links


def list_unmarked_entries(lines: Iterable[ItemLine]) -> list[str]:
    """Return the votes, decisions and tasks that the minutes have without a paragraph, such as those of the room."""
    words = []
    for line in lines:
        words += [vote.detail.motion.shown_title for vote in line.held if vote.detail.decision]
        for decided in line.decided:
            if not decided.paragraphs and not decided.annulled_at:
                words.append(decided.title if document_of(decided.text) else decided.text)
        words += [agreed.title for agreed in line.agreed if not agreed.paragraphs]
    return words


class TouchedEntries(NamedTuple):
    """The entries whose paragraph has changed. Each decision comes with the changes that this proposes for it."""

    decisions: list[tuple[EntryLink, list[Difference]]]
    tasks: list[EntryLink]


def describe_touched(lines: Sequence[ItemLine], latest: Iterable[MinutesDocument]) -> TouchedEntries:
    documents = list(latest)
    written = [decided for line in lines for decided in line.decided]
    readable = [line for line in lines if not line.hidden]
    touched = TouchedEntries([], [])
    for entry in list_touched_entries(list_marked_entries(readable), documents):
        link = _describe_entry(entry)
        if isinstance(entry, ActionItem):
            touched.tasks.append(link)
        else:
            differences = list_differences(entry.text, propose_words(entry, documents, written).text)
            touched.decisions.append((link._replace(href=url_for(".edit_decided", decided_id=entry.id)), differences))
    return touched

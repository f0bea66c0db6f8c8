"""Before minutes change, tie each decision to the paragraphs that bear on it, so that it follows them.

A decision knows only the paragraphs that were marked for it, and its figure may stand in another. Once it is tied to
a paragraph that goes, the minutes cannot be sealed until a second person has compared the two.
"""

from collections.abc import Iterable, Sequence

from govern.meetings.models import AgendaItem, ItemDecision, Meeting, MinutesDocument
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.document import has_lost_paragraph, latest_by_item, list_minuted_documents
from govern.meetings.rules.differences import join_passages, split_passages
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.text_change import TextChange


def tie_to_document(meeting: Meeting, item_id: int | None, new: Sequence[str]) -> None:
    """Tie decisions to the main document, or an item's own, before one with the paragraphs ``new`` replaces it."""
    latest = latest_by_item(list_minuted_documents(meeting))
    if item_id not in latest:
        return
    change = TextChange(latest[item_id].paragraphs, new)
    for decided in _list_in_step(meeting, item_id, latest.values()):
        if new:
            _tie(decided, change.list_losing_figures(decided.text))
        else:
            # The document is removed, or its successor is a scan. Only an amount tells which paragraph matters.
            _tie(decided, change.list_losing_amounts(decided.text))


def tie_to_typed_text(item: AgendaItem, new: str) -> None:
    """Tie an item's decisions to its typed text, before ``new`` replaces it."""
    if not new:
        return
    change = TextChange(item.minute.splitlines(), new.splitlines())
    documents = latest_by_item(list_minuted_documents(item.meeting)).values()
    for decided in _list_in_step(item.meeting, item.id, documents):
        paragraphs = change.list_losing_figures(decided.text) + change.list_turning_outcome()
        # Until they go out, notes are reworded freely.
        if item.minutes_state is not MinutesState.DRAFT:
            paragraphs += change.list_losing_words(decided.text)
        _tie(decided, paragraphs)


def _list_in_step(meeting: Meeting, item_id: int | None, latest: Iterable[MinutesDocument]) -> list[ItemDecision]:
    """Return the decisions of the item, or of the whole meeting, that agree with the minutes as they are now."""
    documents = list(latest)
    conditions = [ItemDecision.item_id == item_id] if item_id else []
    written = list_decided(meeting.id, *conditions)
    return [decided for decided in written if not decided.annulled_at and not has_lost_paragraph(decided, documents)]


def _tie(decided: ItemDecision, paragraphs: Iterable[str]) -> None:
    tied = decided.paragraphs.splitlines()
    further = [[paragraph] for paragraph in dict.fromkeys(paragraphs) if paragraph not in tied]
    decided.paragraphs = join_passages([*split_passages(decided.paragraphs), *further])

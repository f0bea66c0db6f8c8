"""Contradictions in the minutes, put into words for the secretariat before it circulates them."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from textwrap import shorten
from typing import Any

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import Row

from govern.meetings.models import AgendaItem, Attendance, Meeting, MinutesDocument
from govern.meetings.queries.attendance import vote_of
from govern.meetings.queries.item_lines import ItemLine, VoteLine
from govern.meetings.queries.minutes import list_set_aside
from govern.meetings.queries.readers import MinutesReaders
from govern.meetings.queries.roll_calls import list_latecomers
from govern.meetings.rules.approval import find_chair
from govern.meetings.rules.competition import sensitive_words
from govern.meetings.rules.document import read_closed_title
from govern.meetings.rules.hints import Doubt, Hint, ListedPerson, MinutedItem, find_hints
from govern.meetings.rules.lifecycle import CAME
from govern.meetings.rules.presence import Quorum
from govern.voting.votes.queries.room import list_voters
from govern.voting.votes.rules.minuted import SHORTFALLS, Shortfall
from govern.web import formats

BEFORE = timedelta(hours=1)
SHORTEST_SECRET = 40
"""A shorter paragraph that two documents share is taken for a heading."""


def hints_of(meeting: Meeting, lines: Sequence[ItemLine], people: Sequence[Attendance]) -> list[str]:
    """Return a sentence for each thing in the minutes that the secretariat should look at before circulating them."""
    presided = find_chair(people)
    listed = [
        ListedPerson(
            name=person.name,
            key=vote_of(meeting.body_kind, person),
            came=person.presence in CAME,
            presides=person is presided,
        )
        for person in people
    ]
    # Only a vote held online during the meeting can contradict the attendance list.
    voters = list_voters(
        [vote_line.vote.id for line in lines for vote_line in line.held if _ran_online_meanwhile(meeting, vote_line)]
    )
    items = [
        MinutedItem(
            line.item.position,
            line.item.minute,
            [task.due_on for task in line.agreed if task.due_on],
            _voters_of(line, voters),
        )
        for line in lines
    ]
    # An upload may have emptied an item on purpose.
    with_text = [line for line in lines if line.item.minute or meeting.other_text is None]
    # When two people write at once, the later text is only kept among the versions.
    unused = [
        _(
            "Item %(item)s: text written by %(who)s is not in the minutes. You can find it under “Earlier versions”.",
            item=item,
            who=who,
        )
        for item, who in list_set_aside([line.item for line in with_text])
    ]
    contradictions = [_describe_hint(hint) for hint in find_hints(listed, items)]
    for line in lines:
        for decided in line.decided:
            if Shortfall.ATTENDANCE in decided.result.shortfalls and not decided.annulled_at:
                contradictions.append(f"{decided.title}: {SHORTFALLS[Shortfall.ATTENDANCE]}")
    if empty := [
        str(line.item.position)
        for line in lines
        if not (line.item.minute or line.voted or line.agreed or line.item.outcome)
    ]:
        unused.append(_("These items have no text: %(items)s.", items=", ".join(empty)))
    return [*contradictions, *_describe_sensitive(lines), *unused]


def describe_document_doubts(
    latest: Mapping[int | None, MinutesDocument], readers: MinutesReaders, items: Sequence[AgendaItem]
) -> list[str]:
    """Warn of words in the main document that its readers perhaps should not get."""
    main = latest.get(None)
    if main is None:
        return []
    kept_apart = set()
    for item_id in readers.kept_from.keys() & latest.keys():
        kept_apart.update(latest[item_id].paragraphs)

    # Her title and text for an item may differ from the main document's in every word, so she is asked about each.
    doubts = []
    for item in items:
        if item.id in readers.kept_from:
            doubts.append(
                _(
                    "Everybody who can read the main minutes document will see anything it says about "
                    "“%(title)s”. Govern does not remove anything from the document.",
                    title=item.shown_title,
                )
            )
    for paragraph in dict.fromkeys(main.paragraphs):
        words = shorten(paragraph, 80, placeholder=" …")
        _title, says_closed = read_closed_title(paragraph)
        if says_closed:
            doubts.append(
                _(
                    "“%(words)s” appears in the main document. Everybody who can read the document will see the "
                    "text that follows those words.",
                    words=words,
                )
            )
        elif paragraph in kept_apart and len(paragraph) >= SHORTEST_SECRET:
            doubts.append(
                _(
                    "“%(words)s” appears both in the main document and in the separate text for an agenda item.",
                    words=words,
                )
            )
    return doubts


def describe_opening_doubts(meeting: Meeting, facts: Mapping[str, Any], people: Sequence[Attendance]) -> list[str]:
    """Warn of an opening time that may be wrong, because who counts as late, and so the quorum, depends on it."""
    if meeting.opening_time >= (meeting.ended_at or meeting.ends_at):
        return [
            _("The meeting opened after its planned end time. Enter the actual end time under “Correct the times”.")
        ]
    late = [line for line in list_latecomers(meeting, people) if vote_of(meeting.body_kind, line) is not None]
    if not late or not facts.get("roll_calls"):
        return []
    had_quorum = all(Quorum(*quorum).holds for quorum in facts["roll_calls"][0]["quorum"])
    if meeting.opened_at and had_quorum:
        return []
    doubt = ngettext(
        "%(num)s voter was marked as present after the meeting opened at %(hour)s, and does not count towards the "
        "quorum at the start. If that is wrong, go back and select “Correct the times”.",
        "%(num)s voters were marked as present after the meeting opened at %(hour)s, and do not count towards the "
        "quorum at the start. If that is wrong, go back and select “Correct the times”.",
        len(late),
        hour=formats.current().hour(meeting.opening_time),
    )
    return [doubt]


def _describe_sensitive(lines: Sequence[ItemLine]) -> list[str]:
    """Warn of minutes that mention what competitors must decide alone, unless the item was released."""
    found = {line.item.position: sensitive_words(line.item.minute) for line in lines if line.item.released_at is None}
    return [
        _(
            "Item %(item)s contains these words: %(words)s. Competitors must decide such matters independently.",
            item=item,
            words=", ".join(words),
        )
        for item, words in found.items()
        if words
    ]


def _ran_online_meanwhile(meeting: Meeting, line: VoteLine) -> bool:
    """Return whether the vote was opened online during the meeting, or just before it.

    Only such a vote can contradict the attendance list; one held in the room was counted from that list.
    """
    vote = line.vote
    if vote.room is not None or vote.opens_at is None:
        return False
    return meeting.starts_at - BEFORE <= vote.opens_at <= (meeting.ended_at or meeting.ends_at)


def _voters_of(line: ItemLine, voters: Sequence[Row[int, Any, str, bool]]) -> dict[int, tuple[str, bool]]:
    keys = {each.vote.id for each in line.held}
    return {key: (label, took_part) for vote_id, key, label, took_part in voters if vote_id in keys}


def _describe_hint(hint: Hint) -> str:
    """Word a contradiction that was found in draft minutes, for the secretariat to check before circulating them."""
    item: dict[str, object] = {"item": hint.item, "who": hint.who}
    match hint.doubt:
        case Doubt.SILENT:
            return str(_("Present for item %(item)s but did not vote: %(who)s.", **item))
        case Doubt.VOTED_AWAY:
            return str(_("Item %(item)s: %(who)s voted but is recorded as absent.", **item))
        case Doubt.NAMED_AWAY:
            return str(_("Item %(item)s mentions %(who)s, who is recorded as absent.", **item))
        case Doubt.OTHER_DAY:
            # For this kind of hint ``who`` holds the day, in ISO format.
            day = formats.current().day(date.fromisoformat(hint.who))
            return str(
                _(
                    "Item %(item)s mentions %(day)s, but the tasks under that item have different due dates.",
                    item=hint.item,
                    day=day,
                )
            )
        case Doubt.NO_CHAIR:
            return str(_("No chair has been recorded. Select the name of the person who chaired the meeting."))

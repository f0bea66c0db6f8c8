"""Contradictions in minutes, in words: shown to the secretariat before they are circulated."""

from collections.abc import Sequence
from datetime import date, timedelta

from flask_babel import gettext as _

from govern.meetings.models import Attendance
from govern.meetings.queries.register import vote_of
from govern.meetings.queries.sheets import ItemLine, MeetingDetail
from govern.meetings.rules.course import CAME
from govern.meetings.rules.ending import who_presided
from govern.meetings.rules.hints import Doubt, Hint, Listed, Told, find_hints
from govern.meetings.rules.topics import sensitive_words
from govern.voting.room_votes.queries import Voter, list_voters
from govern.web import formats

BEFORE = timedelta(hours=1)


def hints_of(sheet: MeetingDetail, lines: Sequence[ItemLine], people: Sequence[Attendance]) -> list[str]:
    """What does not fit together, each with what to look at."""
    presided = who_presided(people)
    listed = [Listed(one.name, vote_of(sheet.body_kind, one), one.presence in CAME, one is presided) for one in people]
    voters = list_voters([line.vote.vote.id for line in lines if line.vote is not None and _held_there(sheet, line)])
    items = [
        Told(line.item.position, line.item.minute, [task.due_on for task in line.agreed], _roll(line, voters))
        for line in lines
    ]
    return [*(_said(hint) for hint in find_hints(listed, items)), *_spoken_of(lines)]


def _spoken_of(lines: Sequence[ItemLine]) -> list[str]:
    """What competitors may not settle among themselves, unless the item was released for it."""
    found = {line.item.position: sensitive_words(line.item.minute) for line in lines if line.item.released_at is None}
    return [
        _("Item %(item)s mentions: %(words)s. Competitors must decide this alone.", item=item, words=", ".join(words))
        for item, words in found.items()
        if words
    ]


def _held_there(sheet: MeetingDetail, line: ItemLine) -> bool:
    """A vote on the members' own pages while they met. One held in the room has counted who was there itself."""
    vote = line.vote.vote if line.vote is not None else None
    if vote is None or vote.room is not None or vote.opens_at is None:
        return False
    return sheet.meeting.starts_at - BEFORE <= vote.opens_at <= (sheet.meeting.ended_at or sheet.meeting.ends_at)


def _roll(line: ItemLine, voters: Sequence[Voter]) -> dict[int, tuple[str, bool]]:
    key = line.item.vote_id
    return {voter.key: (voter.label, voter.took_part) for voter in voters if voter.vote_id == key}


def _said(hint: Hint) -> str:
    item: dict[str, object] = {"item": hint.item, "who": hint.who}
    match hint.doubt:
        case Doubt.SILENT:
            return str(_("Item %(item)s: present but did not vote: %(who)s.", **item))
        case Doubt.VOTED_AWAY:
            return str(_("Item %(item)s: %(who)s voted but is recorded as absent.", **item))
        case Doubt.NAMED_AWAY:
            return str(_("Item %(item)s mentions %(who)s, who is recorded as absent.", **item))
        case Doubt.OTHER_DAY:
            day = formats.current().day(date.fromisoformat(hint.who))
            return str(
                _("Item %(item)s mentions %(day)s, but its tasks are due on other days.", item=hint.item, day=day)
            )
        case Doubt.NO_CHAIR:
            return str(_("No chair is recorded. Press the name of the person who chaired the meeting."))

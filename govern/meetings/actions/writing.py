"""A whole agenda at once: typed, pasted, or carried over from the last meeting."""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import check_removable, free_proposal, join_vote, lock_prepared, set_vote
from govern.meetings.actions.goals import follow_missed
from govern.meetings.actions.guard import hold_again
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.next_agenda import is_about_tasks, is_confidential, list_left, task_lines
from govern.meetings.queries.sheets import list_items
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.course import ItemKind, Outcome
from govern.meetings.rules.topics import check_subject
from govern.services.attachments.actions import carry_papers
from govern.services.audit.actions import record
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.papers import guarded_votes
from govern.voting.votes.queries.records import get_vote
from govern.voting.votes.rules.course import VoteState, state_of

ASIDE = 10_000
"""Two items never hold one place, not even for a moment: they step aside first."""
ALIKE = 0.8
"""So much of two titles is the same where one was only worded anew; "treasurer" and "auditor" are two elections."""
LONGEST = 200
MOST = 100
USUAL = 10


def agenda_mark(items: Sequence[AgendaItem]) -> str:
    """Tells whether the agenda still reads as it did."""
    told = [
        [item.position, item.title, item.purpose, item.kind, item.minutes_planned, item.confidential] for item in items
    ]
    return digest({"items": told})


def write_agenda(actor: Actor, meeting: Meeting, items: Sequence[ItemText], *, seen: str = "") -> None:
    """Make the agenda read like this, until the meeting is called; what keeps its title keeps its vote and release.

    ``seen``: ``agenda_mark`` of the agenda it was written over. InputError where somebody has changed that meanwhile,
    and for titles that name no subject, with their lines.
    """
    lock_prepared(meeting)
    before = list(list_items(meeting.id))
    if seen and seen != agenda_mark(before):
        now = "; ".join(f"{item.position}. {item.title}" for item in before)
        raise InputError(
            _(
                "Somebody changed the agenda while you were writing. It now reads: %(now)s. Add that to your "
                "text, then save again.",
                now=now,
            )
        )
    if len(items) > MOST:
        raise InputError(
            _(
                "An agenda can have at most %(most)s items. This one has %(items)s. Write one item per line.",
                most=MOST,
                items=len(items),
            )
        )
    if faults := [fault for item in items if (fault := _fault(item))]:
        raise InputError(faults)
    told = [item.title for item in before]
    left = {item.title.casefold(): item for item in reversed(before)}
    found = [left.pop(key) if (key := item.title.casefold()) in left else None for item in items]
    written = [
        item or _renamed(text.title, left) or AgendaItem(meeting_id=meeting.id)
        for text, item in zip(items, found, strict=True)
    ]
    dropped = [one for one in before if one not in written]
    matters = {item.purpose: item.vote_id or item.earlier_vote_id for item in dropped if item.purpose}
    purposes, added = {text.purpose for text in items} - {""}, any(one not in before for one in written)
    _check_recognised([one for one in dropped if added and one.purpose not in purposes])
    for item in dropped:
        check_removable(item)
        free_proposal(item)
        db.session.delete(item)
    for item in (one for one in written if one in before):
        item.position += ASIDE
    db.session.flush()
    for position, (item, text) in enumerate(zip(written, items, strict=True), 1):
        was_closed = item.confidential
        _fill(item, text, position)
        item.earlier_vote_id = item.earlier_vote_id or matters.get(text.purpose)  # the same words under a new title
        db.session.add(item)
        db.session.flush()
        join_vote(actor, item, reopened=was_closed and not item.confidential)
    after = {"items": [{"title": item.title, "purpose": item.purpose} for item in written]}
    if agenda_mark(written) != agenda_mark(before):
        record(actor, "agenda.written", "meeting", meeting.id, before={"items": told}, after=after)
    follow_missed(actor)


def carry_over(actor: Actor, meeting: Meeting, last: Meeting) -> None:
    """What text cannot carry: votes, papers and readers of what was left, a line in the minutes for each task."""
    earlier = list_left(last)
    left = {item.title.casefold(): item for item in earlier}
    items = list_items(meeting.id)
    same = {item.id: left.pop(item.title.casefold(), None) for item in items}
    unknown = set(earlier)
    for item in items:
        if (was := same[item.id] or _renamed(item.title, left)) is not None:
            if item.kind is ItemKind.DECISION and (last.cancelled_at or was.outcome is Outcome.NOT_REACHED):
                item.vote_id = was.vote_id if was.vote_id and not _has_ended(get_vote(was.vote_id)) else None
            carry_papers(actor, "agenda_item", was.id, item.id)
        if was := was or next((one for one in earlier if one.purpose and one.purpose == item.purpose), None):
            item.confidential |= is_confidential(was)
            item.earlier_vote_id = was.earlier_vote_id if was.vote_id in {None, item.vote_id} else was.vote_id
            join_vote(actor, item)
            unknown.discard(was)
        if is_about_tasks(item):
            item.minute = "\n\n".join(f"{line}:" for line in task_lines(meeting.body_id))
    _check_recognised([one for one in earlier if one in unknown])
    db.session.flush()


def _check_recognised(lost: Sequence[AgendaItem]) -> None:
    """Raise InputError for an item that somebody may not read: in quite other words it would be open to everybody."""
    conflicts = set(db.session.scalars(guarded_votes().where(Vote.opens_at.is_not(None)))) if lost else set()
    faults = [
        _(
            'The item "%(title)s" is closed or has a conflict of interest, and is not in your text. Keep its title '
            "here. You can reword or remove it afterwards on the page of the meeting.",
            title=item.title,
        )
        for item in lost
        if item.confidential or conflicts & {item.vote_id, item.earlier_vote_id}
    ]
    if faults:
        raise InputError(faults)


def _has_ended(vote: Vote) -> bool:
    """Whether it was withdrawn or has expired: another vote is needed."""
    return state_of(vote, clock.now()) is VoteState.WITHDRAWN


def _renamed(title: str, left: dict[str, AgendaItem]) -> AgendaItem | None:
    """The item whose title was only worded anew: papers and vote stay with it. Another number is another subject."""
    same = [known for known in left if re.findall(r"\d+", known) == re.findall(r"\d+", title)]
    like = get_close_matches(title.casefold(), same, n=1, cutoff=ALIKE)
    return left.pop(like[0]) if like else None


def _fault(item: ItemText) -> str:
    if len(item.title) > LONGEST:
        return _(
            "Line %(line)s: a title can have at most %(most)s characters. Write the rest after a dash or "
            "below the title.",
            line=item.line,
            most=LONGEST,
        )
    try:
        check_subject(item.title)
    except RuleBrokenError as refused:
        return _("Line %(line)s: %(why)s", line=item.line, why=refused.args[0])
    return ""


def _fill(item: AgendaItem, text: ItemText, position: int) -> None:
    same = (item.title, item.purpose) == (text.title, text.purpose)
    item.position, item.title, item.purpose = position, text.title, text.purpose
    item.kind = text.kind or item.kind or ItemKind.DISCUSSION
    item.minutes_planned = text.minutes_planned or item.minutes_planned or USUAL
    item.confidential = text.confidential
    if item.kind is not ItemKind.DECISION:
        set_vote(item, None)
    if not same:
        hold_again(item)

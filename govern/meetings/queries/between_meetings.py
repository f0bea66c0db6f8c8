"""The decisions that a body took online, of which its next meeting takes note."""

import re
from collections.abc import Sequence
from datetime import datetime
from itertools import batched

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import ColumnElement, Row, func, or_, select

from govern.extensions import db
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.votes import select_taken
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.lifecycle import ItemKind
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes.models import Decision, Vote

Moment = datetime | ColumnElement[datetime]
NUMBERS_IN_A_TITLE = 10
"""More could make it longer than a title may be."""


def propose_taking_note(last: Meeting) -> list[ItemText]:
    """Propose the items under which the meeting after ``last`` takes note of decisions that no agenda has named.

    They give only numbers, which everybody may know even of a closed decision.
    """
    return _propose(last, _look_back_to(last))


def list_missing_notes(meeting: Meeting) -> list[ItemText]:
    """Return such items for a meeting that is being prepared, however it was planned."""
    before = select(Meeting.starts_at).where(
        Meeting.body_id == meeting.body_id, Meeting.cancelled_at.is_(None), Meeting.starts_at < meeting.starts_at
    )
    last_but_one = before.order_by(Meeting.starts_at.desc()).offset(1).limit(1).correlate(None).scalar_subquery()
    first_result = select(func.min(Decision.declared_at)).correlate(None).scalar_subquery()
    return _propose(meeting, func.coalesce(last_but_one, first_result))


def _propose(meeting: Meeting, since: Moment) -> list[ItemText]:
    results = _list_online_results(meeting.body_id, since)
    if not results:
        return []
    named = _list_named_numbers(meeting, since)
    items = []
    for advisory in (False, True):
        numbers = [row.number for row in results if row.advisory == advisory and row.number not in named]
        for batch in batched(numbers, NUMBERS_IN_A_TITLE, strict=False):
            items.append(_write_item(batch, advisory=advisory))
    return items


def _write_item(batch: Sequence[str], *, advisory: bool) -> ItemText:
    numbers = ", ".join(batch)
    if advisory:
        title = _("Advisory votes held online: %(numbers)s", numbers=numbers)
        purpose = _("The result is advisory and not binding.")
    else:
        title = ngettext(
            "Decision taken online: %(numbers)s", "Decisions taken online: %(numbers)s", len(batch), numbers=numbers
        )
        purpose = _("Note the decisions taken between meetings.")
    return ItemText(title, purpose, minutes_planned=5, kind=ItemKind.INFORMATION)


def _look_back_to(last: Meeting) -> datetime:
    """Return the start of the meeting before ``last``, because a decision may have come too late for the last agenda.

    For a body's first meeting, return when it was called.
    """
    statement = select(func.max(Meeting.starts_at)).where(
        Meeting.body_id == last.body_id, Meeting.cancelled_at.is_(None), Meeting.starts_at < last.starts_at
    )
    if earlier_start := db.session.scalar(statement):
        return earlier_start
    # A meeting that was recorded afterwards counts as called only then.
    return min(last.starts_at, last.called_at or last.starts_at)


def _list_named_numbers(last: Meeting, since: Moment) -> set[str]:
    """Return the numbers of decisions in the titles of the body's agendas since then."""
    # If the last meeting was cancelled, all its items are proposed again anyway.
    counts = or_(Meeting.cancelled_at.is_(None), Meeting.id == last.id)
    statement = (
        select(AgendaItem.title)
        .join(Meeting, Meeting.id == AgendaItem.meeting_id)
        .where(Meeting.body_id == last.body_id, Meeting.starts_at >= since, counts)
    )
    titles = " ".join(db.session.scalars(statement))
    return set(re.findall(r"\d{4}-\d+", titles))


def _list_online_results(body_id: int, since: Moment) -> Sequence[Row[str, bool]]:
    """Return the numbers of what the body has decided online, except under an item, whose minutes give the result."""
    statement = (
        select(Decision.number, Decision.advisory)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(Vote.body_id == body_id, Vote.room.is_(None), ~Vote.recorded, Vote.id.not_in(select_taken()))
        .where(Decision.numbered, Decision.outcome != NO_QUORUM, Vote.annulled_at.is_(None))
        .where(Decision.declared_at >= since)
        .order_by(Decision.year, Decision.sequence)
    )
    return db.session.execute(statement).all()

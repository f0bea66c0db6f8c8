"""Objections, and what of an agenda waits for a release."""

from collections.abc import Collection

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.meetings.models import AgendaItem, Meeting, Objection
from govern.meetings.rules.topics import check_released
from govern.voting.votes.models import Vote


def get_objection(objection_id: int) -> Objection:
    """The objection, or NotFoundError."""
    return fetch(Objection, objection_id)


def objections_of(item_ids: Collection[int]) -> dict[int, list[Objection]]:
    """Who objected under these items, in the order of time."""
    found: dict[int, list[Objection]] = {}
    if item_ids:
        statement = select(Objection).where(Objection.item_id.in_(item_ids)).order_by(Objection.id)
        for row in db.session.scalars(statement):
            found.setdefault(row.item_id, []).append(row)
    return found


def check_unheld(vote: Vote, _planned: object) -> None:
    """No vote opens on an agenda item that waits for its release; RuleBrokenError names the item."""
    statement = select(AgendaItem).join(Meeting, Meeting.id == AgendaItem.meeting_id)
    check_released(db.session.scalars(statement.where(AgendaItem.vote_id == vote.id, Meeting.cancelled_at.is_(None))))

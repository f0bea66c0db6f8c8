"""Which agenda items a reader may not read.

Whoever has a conflict of interest sees the title and the result. Of a confidential item, people outside the body see
only its number and that of its decision.
"""

from collections.abc import Collection

from sqlalchemy import ColumnElement, Select, and_, func, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, ItemConflict, ItemVote, Meeting
from govern.meetings.queries.conflicts import CONFLICT_STANDS
from govern.tasks.queries.access import came_from
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, guarded_votes
from govern.voting.votes.queries.lists import is_outside_body

SOURCE = "agenda_item"
"""How tasks and papers name an agenda item."""


def closed_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Return the condition on AgendaItem that it, or one of its votes, is confidential to a body not the actor's."""
    of_other_bodies = select(Meeting.id).where(is_outside_body(actor, Meeting.body_id)).correlate(None)
    closed_itself = and_(AgendaItem.confidential, AgendaItem.meeting_id.in_(of_other_bodies))
    return or_(closed_itself, _voted_on(barred.closed))


def conflicted_items(barred: Barred) -> ColumnElement[bool]:
    """Return the condition on AgendaItem that the reader has a conflict of interest in its matter."""
    return or_(AgendaItem.id.in_(sorted(barred.items)), _about(sorted(barred.grounds)))


def hidden_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Return the condition on AgendaItem that its purpose, papers, minutes and tasks are kept from the actor."""
    return or_(closed_items(actor, barred), conflicted_items(barred))


def guarded_items() -> ColumnElement[bool]:
    """Return the condition on AgendaItem that it is, or may yet be, hidden from somebody. Emails do not quote it."""
    with_conflict = select(ItemConflict.item_id).where(CONFLICT_STANDS).correlate(None)
    return or_(AgendaItem.confidential, AgendaItem.id.in_(with_conflict), _about(guarded_votes()))


def list_guarded_item_ids(meeting_id: int) -> set[int]:
    return set(db.session.scalars(select(AgendaItem.id).where(AgendaItem.meeting_id == meeting_id, guarded_items())))


def guarded_tasks() -> ColumnElement[bool]:
    """Return the condition on Task that it came from a matter which somebody may not read.

    Texts that everybody reads name such a task by its number only.
    """
    items = select(AgendaItem.id).where(guarded_items())
    decisions = select(Decision.id).where(Decision.vote_id.in_(guarded_votes()))
    return came_from({SOURCE: items, "vote": guarded_votes(), "decision": decisions})


def _about(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    """Return the condition on AgendaItem that it deals with the matter of one of these votes."""
    opened = select(Vote.id).where(Vote.opens_at.is_not(None)).correlate(None)
    # An item that was carried over keeps the conflicts of the earlier vote until a vote of its own has opened.
    # The 0 avoids NULL, which would stay NULL when the caller negates the condition.
    continues_one = func.coalesce(AgendaItem.earlier_vote_id, 0).in_(votes)
    return or_(_voted_on(votes), and_(continues_one, ~_voted_on(opened)))


def _voted_on(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    """Return the condition on AgendaItem that one of these votes is under it."""
    items = select(ItemVote.item_id).where(ItemVote.vote_id.in_(votes)).correlate(None)
    return AgendaItem.id.in_(items)

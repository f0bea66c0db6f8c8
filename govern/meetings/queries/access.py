"""Who may not read an agenda item: what ``barred_for`` says of votes, carried over to the items they stand in.

Whoever has a conflict of interest sees the title and the result. Of a confidential item others than the people of the
body see its number, and that of its decision.
"""

from collections.abc import Collection

from sqlalchemy import ColumnElement, Select, and_, func, or_, select

from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.tasks.queries import came_from
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, guarded_votes
from govern.voting.votes.queries.lists import outside

SOURCE = "agenda_item"
"""How tasks and papers name an agenda item."""


def closed_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: it stays with a body to which the actor does not belong."""
    of_others = select(Meeting.id).where(outside(actor, Meeting.body_id)).correlate(None)
    return or_(and_(AgendaItem.confidential, AgendaItem.meeting_id.in_(of_others)), _voted_on(barred.closed))


def conflicted_items(barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: the reader has a conflict of interest in it."""
    return _about(sorted(barred.grounds))


def hidden_items(actor: Actor, barred: Barred) -> ColumnElement[bool]:
    """Condition on AgendaItem: its purpose, papers, minutes and tasks are not for the actor."""
    return or_(closed_items(actor, barred), conflicted_items(barred))


def guarded_tasks() -> ColumnElement[bool]:
    """Condition on Task: it came from a matter that somebody may not read, so texts for all name it by number."""
    items = select(AgendaItem.id).where(or_(AgendaItem.confidential, _about(guarded_votes())))
    decisions = select(Decision.id).where(Decision.vote_id.in_(guarded_votes()))
    return came_from({SOURCE: items, "vote": guarded_votes(), "decision": decisions})


def _about(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    opened = select(Vote.id).where(Vote.opens_at.is_not(None)).correlate(None)
    return or_(_voted_on(votes), and_(func.coalesce(AgendaItem.earlier_vote_id, 0).in_(votes), ~_voted_on(opened)))


def _voted_on(votes: Collection[int] | Select[int]) -> ColumnElement[bool]:
    return AgendaItem.id.in_(select(ItemVote.item_id).where(ItemVote.vote_id.in_(votes)).correlate(None))

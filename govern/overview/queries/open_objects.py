"""Which objects somebody may open. The audit log and the tasks that came from an object follow this."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Select, select

from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.access import readable_items, readable_meetings
from govern.meetings.queries.hidden_items import conflicted_items
from govern.people.bodies.models import Body, Seat
from govern.reviews.models import Review
from govern.reviews.queries.register import readable_reviews
from govern.tasks.queries.access import readable_tasks
from govern.tasks.signals import Sources
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, barred_for
from govern.voting.votes.queries.decisions import readable_votes


def open_objects(actor: Actor, barred: Barred | None = None) -> Sources:
    """Select, for each kind, the ids of the objects that the actor may open, and those with a conflict of interest.

    A kind that is missing here is open only to the secretariat and auditors. Pass ``barred`` if you have read it.
    """
    barred = barred or barred_for(actor)
    conflicted_vote_ids = sorted(barred.grounds)
    return Sources(
        open={
            "vote": readable_votes(actor).where(Vote.id.not_in(barred.votes)),
            "decision": select(Decision.id).where(Decision.vote_id.not_in(barred.votes)),
            "review": readable_reviews(actor, barred),
            "meeting": readable_meetings(actor),
            "agenda_item": readable_items(actor, barred),
            "body": select(Body.id),
            "seat": select(Seat.id),
        },
        conflicts={
            "vote": select(Vote.id).where(Vote.id.in_(conflicted_vote_ids)),
            "decision": select(Decision.id).where(Decision.vote_id.in_(conflicted_vote_ids)),
            "review": select(Review.id).join(Decision).where(Decision.vote_id.in_(conflicted_vote_ids)),
            "agenda_item": select(AgendaItem.id).where(conflicted_items(barred)),
        },
    )


def open_with_tasks(actor: Actor) -> Mapping[str, Select[int]]:
    """Select what the actor may open, tasks included. A task is as open as the object that it came from."""
    sources = open_objects(actor)
    return {**sources.open, "task": readable_tasks(actor, sources)}


def select_meeting_items() -> Select[*tuple[Any, ...]]:
    """Select every agenda item with its meeting, by which the list of tasks is filtered."""
    columns = (AgendaItem.id.label("item_id"), AgendaItem.meeting_id, Meeting.title, Meeting.starts_at)
    return select(*columns).join(Meeting, Meeting.id == AgendaItem.meeting_id)

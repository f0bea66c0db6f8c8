"""Which objects somebody may open, by kind: what the pages show, for the log and for all that hangs on them."""

from collections.abc import Mapping

from sqlalchemy import Select, select

from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem
from govern.meetings.queries.lists import readable_items, readable_meetings
from govern.meetings.queries.reading import conflicted_items
from govern.people.bodies.models import Body, Seat
from govern.reviews.models import Review
from govern.reviews.queries import readable_reviews
from govern.tasks.queries import Sources, readable_tasks
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.papers import Barred, barred_for
from govern.voting.votes.queries.register import readable_votes


def open_objects(actor: Actor, barred: Barred | None = None) -> Sources:
    """Kind -> keys of the objects that the actor may open, and of those in which it has a conflict of interest.

    Kinds that are missing here are open to nobody but the secretariat and the auditor.
    """
    barred = barred or barred_for(actor)
    conflicts = sorted(barred.grounds)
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
            "vote": select(Vote.id).where(Vote.id.in_(conflicts)),
            "decision": select(Decision.id).where(Decision.vote_id.in_(conflicts)),
            "review": select(Review.id).join(Decision).where(Decision.vote_id.in_(conflicts)),
            "agenda_item": select(AgendaItem.id).where(conflicted_items(barred)),
        },
    )


def open_with_tasks(actor: Actor) -> Mapping[str, Select[int]]:
    """What the actor may open, with the tasks that came from it."""
    found = open_objects(actor)
    return {**found.open, "task": readable_tasks(actor, found)}

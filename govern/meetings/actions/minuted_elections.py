"""Decisions in minutes that speak of an election. Words change no seat, so the secretariat is reminded of them."""

from govern.kernel.actor import Actor
from govern.meetings.models import ItemDecision
from govern.services.audit.actions import record
from govern.words import pattern_of

_ELECTION = pattern_of("minutes", "election")


def note_election(decided: ItemDecision) -> None:
    """Raise the reminder for a decision that has just taken effect."""
    # A rule or a standard may speak of elections, but elects nobody.
    if (
        not decided.is_election
        and not decided.result.binds_members
        and _ELECTION.search(f"{decided.title} {decided.text}")
    ):
        decided.seats_unchecked = True


def mark_seats_checked(actor: Actor, decided: ItemDecision) -> None:
    if decided.seats_unchecked:
        decided.seats_unchecked = False
        record(actor, "decided.seats_checked", "agenda_item", decided.item_id, after={"decision": decided.decision_id})

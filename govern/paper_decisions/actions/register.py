"""Keep the register in step with the confirmed entries.

A decision has one entry or two: its row in a table, and the draft that it put in force. They may come and go in either
order. The database lets nobody change or delete a vote, so each change withdraws the decision's vote and adds another.
"""

from collections.abc import Sequence
from datetime import time

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.models import Decision, PaperDecision, Vote
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.matters import PREPARED
from govern.voting.votes.queries.votes import get_motion, get_vote

NOON = time(12)
"""Only the day is known. Noon keeps that day if the cluster's time zone is corrected."""


def add_to_register(actor: Actor, entry: PaperDecision, profile_id: int) -> Decision:
    """Give a confirmed entry, which has its motion, its place in the register."""
    decision = db.session.scalar(select(Decision).where(Decision.number == entry.number))
    if decision is None:
        decision = _create_decision(actor, entry, _create_vote([entry], profile_id))
        entry.decision_id = decision.id
    elif decision.sequence < 0:
        entry.decision_id = decision.id
        _renew_vote(decision, profile_id)
    else:
        raise RuleBrokenError(
            _(
                "The number %(number)s has since been assigned to a vote. Enter this decision again.",
                number=entry.number,
            )
        )
    db.session.flush()
    return decision


def remove_from_register(entry: PaperDecision) -> None:
    """Take an entry out. With the last entry of a decision its number is free again."""
    decision = db.session.get_one(Decision, entry.decision_id)
    vote = get_vote(decision.vote_id)
    entry.decision_id = None
    db.session.flush()
    if list_entries_behind(decision.id):
        _renew_vote(decision, vote.profile_id)
    else:
        vote.withdrawn_at = clock.now()
        db.session.delete(decision)
    db.session.flush()


def _renew_vote(decision: Decision, profile_id: int) -> None:
    entries = list_entries_behind(decision.id)
    get_vote(decision.vote_id).withdrawn_at = clock.now()
    vote = _create_vote(entries, profile_id)
    decision.vote_id = vote.id
    decision.decided_at = vote.closes_at or decision.decided_at
    # It takes effect in Govern when its draft does.
    decision.declared_at = entries[-1].paper_vote.settled_at or clock.now()
    decision.title = entries[0].title
    decision.outcome = entries[-1].outcome


def _create_vote(entries: Sequence[PaperDecision], profile_id: int) -> Vote:
    """Create the vote behind a decision. Its motion is that of the last entry; its text has the words of all.

    A vote that was prepared for the matter becomes that vote, so that what waits for it finds its result.
    """
    *others, main = entries
    paragraphs = []
    for other in others:
        paragraphs += [other.title, other.text]
    paragraphs.append(get_motion(main.motion_id or 0).text)
    text = "\n\n".join(filter(None, paragraphs))
    held_at = clock.at_local(main.decided_on, NOON, get_cluster().zone)
    # A decision of this morning has been taken, although noon is still to come.
    held_at = min(held_at, main.paper_vote.entered_at)
    vote = get_vote(main.draft_id) if main.draft_kind == PREPARED else None
    if vote is None or vote.recorded:
        vote = Vote(motion_id=main.motion_id, body_id=main.body_id, counting="", created_at=clock.now())
    # The database refuses any change once the vote has opened, so all of this goes in one statement.
    vote.recorded = True
    vote.profile_id = profile_id
    vote.text = text
    vote.text_hash = sha256_hex(text.encode())
    vote.confidential = main.confidential
    vote.opens_at = held_at
    vote.closes_at = held_at
    vote.declared_at = clock.now()
    vote.roll_frozen = True
    db.session.add(vote)
    db.session.flush()
    return vote


def _create_decision(actor: Actor, entry: PaperDecision, vote: Vote) -> Decision:
    decision = Decision(
        number=entry.number,
        year=entry.decided_on.year,
        sequence=-entry.id,
        vote_id=vote.id,
        title=entry.title,
        outcome=entry.outcome,
        result="{}",
        result_hash="",
        decided_at=vote.closes_at,
        declared_at=clock.now(),
        declared_by=actor.name,
    )
    db.session.add(decision)
    db.session.flush()
    return decision

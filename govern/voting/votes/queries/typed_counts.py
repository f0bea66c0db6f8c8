"""What the secretariat typed of a motion's count, and what other hands or totals would give."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from sqlalchemy import select

from govern.counting.motion import count_motion, count_motion_groups
from govern.counting.motion_results import MotionResult
from govern.database import Folded
from govern.extensions import db
from govern.voting.votes.models import Ballot, Elector, HandCount, InRoom, Vote
from govern.voting.votes.queries.counting import groups_of, list_counted_electors
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.lifecycle import TICK, Room
from govern.voting.votes.rules.room import Numbers


def list_typed_hands(vote: Vote) -> dict[Elector, str | None]:
    """Return the answers that were marked by name, None for no hand. Ballots from phones are not among them."""
    if vote.closes_at is None:
        return {}
    statement = (
        select(Elector, Ballot)
        .join(InRoom, InRoom.elector_id == Elector.id)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .where(InRoom.vote_id == vote.id)
        .order_by(Folded(Elector.label), Elector.id)
    )
    hands: dict[Elector, str | None] = {}
    for elector, ballot in db.session.execute(statement):
        # A proxy's ballot from a phone has no account either, but only hands are dated by the closing.
        if ballot and ballot.user_id is None and ballot.cast_at >= vote.closes_at - TICK:
            hands[elector] = ballot.choice.value
        elif not ballot and vote.room is Room.HANDS:
            hands[elector] = None
    return hands


def get_typed_numbers(vote: Vote) -> Numbers:
    counted = db.session.get_one(HandCount, vote.id)
    return Numbers(counted.yes, counted.no, counted.abstain)


def count_with_hands(detail: VoteDetail, hands: Mapping[str, Any]) -> MotionResult:
    """Count the vote as if the electors with these codes had given these answers."""
    electors = list_counted_electors(detail.vote)
    corrected = [replace(elector, vote=hands.get(elector.id, elector.vote)) for elector in electors]
    return count_motion(detail.rule, corrected, detail.count)


def count_with_numbers(detail: VoteDetail, numbers: Numbers) -> MotionResult:
    return count_motion_groups(detail.rule, groups_of(detail.vote, numbers), detail.count)

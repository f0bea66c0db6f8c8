"""Votes as other records embed them: many at once, in a bounded number of statements."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from sqlalchemy import Row, Select, select

from govern.extensions import db
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.notes import Notes, list_notes
from govern.voting.votes.queries.records import VoteDetail, sheet_statement
from govern.voting.votes.rules.course import VoteState

MOST_OFFERED = 50


@dataclass(frozen=True, slots=True)
class Embedded:
    """A vote inside another record."""

    sheet: VoteDetail
    notes: Notes


def list_embedded(vote_ids: Collection[int]) -> dict[int, Embedded]:
    """The votes with what stands at their head, by key."""
    if not vote_ids:
        return {}
    rows = db.session.execute(sheet_statement().where(Vote.id.in_(vote_ids)).order_by(Vote.id)).all()
    notes = list_notes(vote_ids)
    return {row[0].id: Embedded(VoteDetail.of(row), notes[row[0].id]) for row in rows}


def list_votes_of_body(body_id: int, taken: Select[int | None]) -> Sequence[Row[int, str]]:
    """(vote key, title) of the votes of a body that were not withdrawn, newest first, at most fifty.

    ``taken``: keys of those that are left out.
    """
    statement = (
        select(Vote.id, Motion.title)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.body_id == body_id, ~in_state(VoteState.WITHDRAWN), Vote.id.not_in(taken))
        .order_by(Vote.id.desc())
        .limit(MOST_OFFERED)
    )
    return db.session.execute(statement).all()

"""The register of decisions."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, Select, select
from sqlalchemy.orm import InstrumentedAttribute

from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.bodies.models import Body
from govern.voting.votes.models import Decision, Motion, Vote

DECISION_KEY: InstrumentedAttribute[int] = Decision.id
"""What pages of the register are cut by."""


def get_decision(decision_id: int) -> Decision:
    """The decision, or NotFoundError."""
    return fetch(Decision, decision_id)


def get_decision_by_number(number: str) -> Decision:
    """The decision ``2026-014``, or NotFoundError."""
    found = db.session.scalar(select(Decision).where(Decision.number == number))
    if found is None:
        raise NotFoundError
    return found


def find_decision_of(vote_id: int) -> Decision | None:
    """The decision the vote led to, or None before it is declared."""
    return db.session.scalar(select(Decision).where(Decision.vote_id == vote_id))


def decisions_statement() -> Select[*tuple[Any, ...]]:
    """The register, newest first: Decision, and body_name, motion_id, mover of each."""
    return (
        select(Decision, Body.name.label("body_name"), Motion.id.label("motion_id"), Motion.mover.label("mover"))
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .order_by(Decision.id.desc())
    )


def list_decisions(*, limit: int = 50) -> Sequence[Row[*tuple[Any, ...]]]:
    """The newest decisions: Decision, body_name, motion_id, mover."""
    return db.session.execute(decisions_statement().limit(limit)).all()

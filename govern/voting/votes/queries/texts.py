"""Versions of a motion's text, and the reasons given with ballots."""

from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import and_, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.voting.votes.models import Ballot, BallotReason, Elector, Motion, TextVersion, Vote
from govern.voting.votes.rules.course import Choice, check_closed, state_of


@dataclass(frozen=True, slots=True)
class Version:
    """The words of a motion at one time, with who wrote them and why."""

    number: int
    text: str
    text_hash: str
    made_at: datetime
    made_by: str
    reason: str


def list_versions_of(motion: Motion) -> list[Version]:
    """Every version of the text, oldest first; a motion never changed has its own words as version 1."""
    statement = select(TextVersion).where(TextVersion.motion_id == motion.id).order_by(TextVersion.number)
    found = [version_of(row) for row in db.session.scalars(statement)]
    return found or [first_version(motion)]


def version_of(row: TextVersion) -> Version:
    """A stored version."""
    return Version(row.number, row.text, row.text_hash, row.made_at, row.made_by, row.reason)


def first_version(motion: Motion) -> Version:
    """The words as they were drafted."""
    return Version(1, motion.text, sha256_hex(motion.text.encode()), motion.created_at, motion.mover, "")


def count_versions(motion: Motion) -> int:
    """The number of the newest version."""
    statement = select(func.max(TextVersion.number)).where(TextVersion.motion_id == motion.id)
    return db.session.scalar(statement) or 1


@dataclass(frozen=True, slots=True)
class Statement:
    """Why an elector voted as it did."""

    code: str
    label: str
    choice: Choice
    text: str


def list_statements(vote: Vote) -> list[Statement]:
    """The reasons given with named ballots, by code; RuleBrokenError before closing.

    A reason stands only beside the ballot it was given with.
    """
    check_closed(state_of(vote, clock.now()))
    statement = (
        select(Elector.code, Elector.label, Ballot.choice, BallotReason.text)
        .join(Ballot, Ballot.elector_id == Elector.id)
        .join(BallotReason, and_(BallotReason.elector_id == Elector.id, BallotReason.receipt == Ballot.receipt))
        .where(BallotReason.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return [Statement(*row) for row in db.session.execute(statement)]

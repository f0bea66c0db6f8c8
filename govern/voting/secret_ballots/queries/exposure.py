"""Where sealed ballots may still be tied to their electors: in backups, and in the files of the database."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock
from govern.services.audit.queries.entries import list_instants
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import BallotBox
from govern.voting.votes.models import Motion, Vote


@dataclass(frozen=True, slots=True)
class Exposure:
    """Copies made while ballots of a secret vote were tied to their electors, and when they must be gone."""

    title: str
    copies: list[datetime]
    delete_by: datetime


def list_exposures() -> list[Exposure]:
    """Return the secret votes with backups that, together with the passphrases, still show who voted how.

    Govern cannot see whether a backup was deleted, so it goes on reminding for a while after that was due.
    """
    now = clock.now()
    reminded_since = now - secrecy.RETENTION - secrecy.REMINDER_PERIOD
    statement = (
        select(Motion.title, Vote.opens_at, Vote.closes_at, BallotBox.destroyed_at)
        .join(Vote, Vote.id == BallotBox.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.opens_at.is_not(None), Vote.closes_at > reminded_since)
        .order_by(Vote.closes_at, Vote.id)
    )
    votes = db.session.execute(statement).all()
    if not votes:
        return []
    backups = list_instants("backup.made", since=min(vote.opens_at for vote in votes))
    exposures = []
    for vote in votes:
        sealed_until = vote.destroyed_at or now
        copies = [made_at for made_at in backups if vote.opens_at <= made_at <= sealed_until]
        if copies:
            exposures.append(Exposure(vote.title, copies, vote.closes_at + secrecy.RETENTION))
    return exposures


def list_wiped_periods() -> list[tuple[datetime, datetime]]:
    """Return, for each secret vote whose sealed ballots are wiped, from when until when a backup could hold them."""
    statement = select(Vote.opens_at, BallotBox.destroyed_at).join(Vote, Vote.id == BallotBox.vote_id)
    return [(opened, wiped) for opened, wiped in db.session.execute(statement) if opened and wiped]


def has_sealed_ballots() -> bool:
    """Return whether a backup made now would tie sealed ballots to their electors."""
    boxes = select(BallotBox.vote_id).where(BallotBox.public_key != "", BallotBox.destroyed_at.is_(None))
    return db.session.scalar(boxes.limit(1)) is not None


def find_uncleaned(delay: timedelta) -> datetime | None:
    """Return when the oldest box was opened that has waited longer than ``delay`` to be wiped, or None."""
    statement = select(func.min(BallotBox.opened_at)).where(
        BallotBox.destroyed_at.is_(None), BallotBox.opened_at < clock.now() - delay
    )
    return db.session.scalar(statement)

"""What can be said of secret votes from outside: for ``govern check`` and ``govern doctor``."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import func, inspect, or_, select

from govern.audit.queries import list_instants
from govern.audit.queries.payloads import read_afterwards
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.findings import Finding
from govern.secret_ballots import rules as secrecy
from govern.secret_ballots.models import BallotBox, KeyHolder, OpenedBallot, SealedBallot
from govern.votes.models import BallotReceipt, Elector, Motion, Vote

UNLINKED = {"vote_id", "position", "content"}
"""All that an opened ballot may hold; whatever else stood beside it could lead to its elector."""


def check_receipts() -> Finding:
    """Who took part in secret votes, and with which sealed ballot, is what the audit log holds last."""
    logged: dict[tuple[int, str], str] = {}
    for vote_id, after in read_afterwards(("sealed_ballot.cast", "sealed_ballot.replaced")):
        logged[int(vote_id), after["elector"]] = after["commitment"]
    statement = (
        select(BallotReceipt.vote_id, Elector.code, BallotReceipt.commitment)
        .join(Elector, Elector.id == BallotReceipt.elector_id)
        .order_by(BallotReceipt.vote_id, Elector.code)
    )
    kept = {(vote_id, code): commitment for vote_id, code, commitment in db.session.execute(statement)}
    faults = [
        f"Vote {vote_id}: the receipt of {code} is not the one that the audit log recorded."
        for vote_id, code in sorted(kept.keys() | logged.keys())
        if kept.get((vote_id, code)) != logged.get((vote_id, code))
    ]
    return Finding("secret votes: receipts as recorded in the audit log", len(kept), faults)


def check_boxes() -> Finding:
    """A box is sealed whole or opened whole: as many ballots as receipts, and no key or sealed ballot after opening.

    Those of withdrawn votes are being emptied.
    """
    counting = select(BallotBox).join(Vote, Vote.id == BallotBox.vote_id).where(Vote.withdrawn_at.is_(None))
    boxes = db.session.scalars(counting.order_by(BallotBox.vote_id)).all()
    receipts, sealed, opened = (_numbers(model) for model in (BallotReceipt, SealedBallot, OpenedBallot))
    part = or_(*(column != "" for column in (KeyHolder.salt, KeyHolder.public_key, KeyHolder.share, KeyHolder.given)))
    keys = set(db.session.scalars(select(KeyHolder.vote_id).where(part)))
    logged = {int(vote_id): after for vote_id, after in read_afterwards(("sealed_ballots.opened",))}
    faults = []
    for box in boxes:
        cast, shut, read = (numbers.get(box.vote_id, 0) for numbers in (receipts, sealed, opened))
        if box.opened_at is None:
            wrong = list(_sealed_faults(box, cast, shut, read))
        else:
            wrong = list(_opened_faults(box, cast, shut, read, logged.get(box.vote_id, {})))
            if box.vote_id in keys:
                wrong.append("it is opened, but a part of its key is still there")
        faults += [f"Vote {box.vote_id}: {one}." for one in wrong]
    return Finding("secret votes: sealed whole or opened whole", len(boxes), faults)


def _numbers(model: type[BallotReceipt | SealedBallot | OpenedBallot]) -> dict[int, int]:
    rows = db.session.execute(select(model.vote_id, func.count()).group_by(model.vote_id))
    return dict(rows.all())


def _sealed_faults(box: BallotBox, cast: int, shut: int, read: int) -> Iterator[str]:
    if shut != cast:
        yield f"{cast} took part, but {shut} sealed ballots are there"
    if read:
        yield f"it is sealed, but {read} opened ballots are there"
    statement = (
        select(Elector.code, SealedBallot.sealed, BallotReceipt.commitment)
        .join(BallotReceipt, BallotReceipt.elector_id == SealedBallot.elector_id)
        .join(Elector, Elector.id == SealedBallot.elector_id)
        .where(SealedBallot.vote_id == box.vote_id)
        .order_by(Elector.code)
    )
    for code, sealed, commitment in db.session.execute(statement):
        if secrecy.commitment_to(sealed) != commitment:
            yield f"the sealed ballot of {code} is not the one of its receipt"


def _opened_faults(box: BallotBox, cast: int, shut: int, read: int, logged: dict[str, object]) -> Iterator[str]:
    if shut:
        yield f"it is opened, but {shut} sealed ballots are still there"
    if read + box.invalid != cast:
        yield f"{cast} took part, but {read + box.invalid} ballots were opened"
    said = db.session.scalars(select(OpenedBallot.content).where(OpenedBallot.vote_id == box.vote_id)).all()
    if {secrecy.hash_of_contents(said, box.invalid), box.contents_hash} != {logged.get("contents_hash")}:
        yield "its opened ballots are not those that the audit log recorded"


def check_unlinked() -> Finding:
    """The table of opened ballots has no column that could lead to an elector."""
    columns = {column["name"] for column in inspect(db.session.connection()).get_columns(OpenedBallot.__tablename__)}
    faults = [
        f"Opened ballots have a column {name}, which could link them to who cast them. Remove it, and ask who added it."
        for name in sorted(columns - UNLINKED)
    ]
    return Finding("secret votes: no column beside an opened ballot", len(columns), faults)


CHECKS = (check_receipts, check_boxes, check_unlinked)


@dataclass(frozen=True, slots=True)
class Exposure:
    """Copies made while ballots of a secret vote were tied to their electors, and when they must be gone."""

    title: str
    copies: list[datetime]
    delete_by: datetime


def list_exposures() -> list[Exposure]:
    """Secret votes with backups that still show, with the passphrases, who voted how.

    A vote is named until `secrecy.REMINDED` after the day on which they must be gone: nobody can see whether they are.
    """
    now = clock.now()
    statement = (
        select(Motion.title, Vote.opens_at, Vote.closes_at, BallotBox.destroyed_at)
        .join(Vote, Vote.id == BallotBox.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.opens_at.is_not(None), Vote.closes_at > now - secrecy.RETENTION - secrecy.REMINDED)
        .order_by(Vote.closes_at, Vote.id)
    )
    rows = db.session.execute(statement)
    votes = [(title, opened, closes, clean) for title, opened, closes, clean in rows if opened and closes]
    if not votes:
        return []
    copies = list_instants("backup.made", since=min(opened for _title, opened, _closes, _clean in votes))
    found = [
        Exposure(title, [at for at in copies if opened <= at <= (clean or now)], closes + secrecy.RETENTION)
        for title, opened, closes, clean in votes
    ]
    return [exposure for exposure in found if exposure.copies]


def has_sealed_ballots() -> bool:
    """Whether a copy of the database made now ties sealed ballots to their electors."""
    boxes = select(BallotBox.vote_id).where(BallotBox.public_key != "", BallotBox.destroyed_at.is_(None))
    return db.session.scalar(boxes.limit(1)) is not None


def find_uncleaned(delay: timedelta) -> datetime | None:
    """Since when opened ballots have waited, longer than ``delay``, for what was sealed to leave the files; or None."""
    statement = select(func.min(BallotBox.opened_at)).where(
        BallotBox.destroyed_at.is_(None), BallotBox.opened_at < clock.now() - delay
    )
    return db.session.scalar(statement)

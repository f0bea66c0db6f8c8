"""Reads of secret votes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from json import loads
from typing import Any

from sqlalchemy import Row, Select, and_, func, inspect, or_, select, union_all
from sqlalchemy.orm import joinedload

from govern.counting.electors import Elector as CountedElector
from govern.counting.electors import Group
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.terms import Duty
from govern.services.audit.queries import Filters, Inclusion, list_entries, list_instants, prove, read_afterwards, run
from govern.services.audit.rules.heads import Head, head_document
from govern.voting.bylaws.models import RuleProfile
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import BallotBox, KeyHolder, OpenedBallot, SealedBallot
from govern.voting.votes.models import BallotReceipt, Elector, Motion, RollBlock, Vote
from govern.voting.votes.queries.ballots import check_has_closed
from govern.voting.votes.queries.checks import last_commitments
from govern.voting.votes.queries.counting import unnamed, with_room
from govern.voting.votes.queries.electors import own
from govern.voting.votes.queries.lists import in_state, need, readable
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.ballots import spread
from govern.voting.votes.rules.lifecycle import VoteState

# --- Secret votes: the box, the holders of its key, receipts, and - once opened - what the ballots say.


@dataclass(frozen=True, slots=True)
class KeyRing:
    """A vote with its box and the holders of its key; ``box`` is None before holders were named."""

    sheet: VoteDetail
    box: BallotBox | None
    holders: Sequence[KeyHolder]

    @property
    def vote(self) -> Vote:
        return self.sheet.vote

    @property
    def state(self) -> VoteState:
        return self.sheet.state

    @property
    def holder_ids(self) -> list[int]:
        return [holder.user_id for holder in self.holders]

    @property
    def unready(self) -> list[str]:
        """The names of those who have set no passphrase."""
        return [holder.user.name for holder in self.holders if holder.ready_at is None]

    @property
    def given(self) -> int:
        """How many have given their part since closing."""
        return sum(holder.given_at is not None for holder in self.holders)

    @property
    def is_open(self) -> bool:
        return self.box is not None and self.box.opened_at is not None


def get_key_ring(vote_id: int) -> KeyRing:
    """The vote with everything about its key, or NotFoundError."""
    return key_ring_of(get_vote_detail(vote_id))


def key_ring_of(sheet: VoteDetail) -> KeyRing:
    return KeyRing(sheet, find_box(sheet.vote.id), list_holders(sheet.vote.id))


def find_box(vote_id: int) -> BallotBox | None:
    return db.session.get(BallotBox, vote_id)


def get_box(vote_id: int) -> BallotBox:
    return db.session.scalars(select(BallotBox).where(BallotBox.vote_id == vote_id)).one()


def list_holders(vote_id: int) -> Sequence[KeyHolder]:
    """Who holds the key, in the order in which they were named."""
    statement = select(KeyHolder).options(joinedload(KeyHolder.user)).where(KeyHolder.vote_id == vote_id)
    return db.session.scalars(statement.order_by(KeyHolder.id)).all()


def find_holder(actor: Actor, vote_id: int) -> KeyHolder | None:
    statement = select(KeyHolder).where(KeyHolder.vote_id == vote_id, KeyHolder.user_id == actor.user_id)
    return db.session.scalar(statement)


def salt_of(actor: Actor, vote_id: int) -> bytes:
    """What this holder's passphrase was mixed with; empty for others, and once the ballots are opened."""
    holder = find_holder(actor, vote_id)
    return bytes.fromhex(holder.salt) if holder else b""


def find_own_receipt(actor: Actor, vote_id: int) -> Row[BallotReceipt, str] | None:
    """The receipt of whom this actor votes for, and the elector's code."""
    statement = select(BallotReceipt, Elector.code).join(Elector, Elector.id == BallotReceipt.elector_id)
    return db.session.execute(statement.where(BallotReceipt.vote_id == vote_id, own(actor))).first()


def list_commitments(vote: Vote) -> list[str]:
    """The commitments of all ballots that stand, in the order of the hashes; RuleBrokenError before closing."""
    check_has_closed(vote)
    statement = select(BallotReceipt.commitment).where(BallotReceipt.vote_id == vote.id)
    return list(db.session.scalars(statement.order_by(BallotReceipt.commitment)))


def list_receipts(vote: Vote) -> Sequence[Row[str, int, str]]:
    """(code, block, commitment) of everybody who took part, by code; RuleBrokenError before closing."""
    check_has_closed(vote)
    statement = (
        select(Elector.code, BallotReceipt.block, BallotReceipt.commitment)
        .join(BallotReceipt, BallotReceipt.elector_id == Elector.id)
        .where(BallotReceipt.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_sealed(vote_id: int) -> Sequence[Row[str, bytes]]:
    """(code, sealed) of every sealed ballot of a vote."""
    statement = (
        select(Elector.code, SealedBallot.sealed)
        .join(Elector, Elector.id == SealedBallot.elector_id)
        .where(SealedBallot.vote_id == vote_id)
    )
    return db.session.execute(statement).all()


def _check_opened(vote: Vote) -> None:
    check_has_closed(vote)
    box = find_box(vote.id)
    if box is None or box.opened_at is None:
        raise RuleBrokenError(_("The ballots of this secret vote are not open yet. The key holders open them."))


def opened_piles(vote: Vote) -> list[tuple[str, int, int]]:
    """(content, votes of each, number) of the opened ballots, alike ones together; RuleBrokenError while sealed."""
    _check_opened(vote)
    alike = select(func.max(RollBlock.weight)).where(RollBlock.vote_id == vote.id, RollBlock.recused.is_(False))
    statement = (
        select(OpenedBallot.content, alike.scalar_subquery(), func.count())
        .where(OpenedBallot.vote_id == vote.id)
        .group_by(OpenedBallot.content)
        .order_by(OpenedBallot.content)
    )
    return [(content, weight, number) for content, weight, number in db.session.execute(statement)]


def list_opened(vote: Vote) -> list[str]:
    """What each ballot says, in the order of the lot; RuleBrokenError while they are sealed."""
    _check_opened(vote)
    statement = select(OpenedBallot.content).where(OpenedBallot.vote_id == vote.id)
    return list(db.session.scalars(statement.order_by(OpenedBallot.position)))


def secret_groups(vote: Vote) -> list[Group]:
    """The roll of a secret motion added up for the counting engine; the answers stand in it by their sums alone."""
    answers = {str(loads(content)["choice"]): number for content, _weight, number in opened_piles(vote)}
    box = find_box(vote.id)
    answers[secrecy.INVALID] = box.invalid if box else 0
    tally = select(BallotReceipt.block, func.count().label("took_part")).where(BallotReceipt.vote_id == vote.id)
    counted = tally.group_by(BallotReceipt.block).subquery()
    statement = (
        select(RollBlock, func.coalesce(counted.c.took_part, 0))
        .outerjoin(counted, counted.c.block == RollBlock.number)
        .where(RollBlock.vote_id == vote.id)
        .order_by(RollBlock.number)
    )
    rows = db.session.execute(statement).all()
    parts: list[tuple[RollBlock, str | None, int]] = [
        (rows[place][0], answer, number)
        for place, answer, number in spread([took_part for _block, took_part in rows], answers)
    ]
    parts += [(block, None, block.electors - took_part) for block, took_part in rows if block.electors > took_part]
    groups = [_group(*part) for part in parts]
    return with_room(vote, groups, [block.number for block, _answer, _number in parts]) if vote.room else groups


def _group(block: RollBlock, vote: Any, number: int) -> Group:
    casting = False  # secrecy.check_alike: nobody's vote settles a tie
    return Group(block.kind.value, block.college, block.category, block.weight, vote, block.recused, casting, number)


def secret_electors(vote: Vote) -> tuple[CountedElector, ...]:
    """Electors of a motion file for a secret vote."""
    return unnamed(vote, secret_groups(vote))


def list_undestroyed() -> Sequence[int]:
    """Keys of the votes that need no sealed ballots any more, while these may still stand in the database's files."""
    withdrawn = and_(Vote.withdrawn_at.is_not(None), Vote.opens_at.is_not(None))
    statement = select(BallotBox.vote_id).join(Vote, Vote.id == BallotBox.vote_id)
    statement = statement.where(or_(BallotBox.opened_at.is_not(None), withdrawn), BallotBox.destroyed_at.is_(None))
    return db.session.scalars(statement.order_by(BallotBox.vote_id)).all()


# --- What can be said of secret votes from outside: for ``govern check`` and ``govern doctor``.

UNLINKED = {"vote_id", "position", "content"}
"""All that an opened ballot may hold; whatever else stood beside it could lead to its elector."""


def check_receipts() -> Finding:
    """Who took part in secret votes, and with which sealed ballot, is what the audit log holds last."""
    logged = last_commitments("sealed_ballot")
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
    mixed = and_(or_(KeyHolder.salt != "", KeyHolder.public_key != ""), Vote.declared_at.is_not(None))
    part = or_(KeyHolder.share != "", KeyHolder.given != "", mixed)
    keys = set(db.session.scalars(select(KeyHolder.vote_id).join(Vote, Vote.id == KeyHolder.vote_id).where(part)))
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


# --- The keys that a person holds when it leaves.


def list_keys(user_id: int) -> list[Duty]:
    """Return a duty for each secret vote whose ballots may still need this person's part of the key."""
    statement = (
        select(Motion.title, Vote.opens_at)
        .select_from(KeyHolder)
        .join(BallotBox, BallotBox.vote_id == KeyHolder.vote_id)
        .join(Vote, Vote.id == KeyHolder.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(KeyHolder.user_id == user_id, KeyHolder.given_at.is_(None), BallotBox.opened_at.is_(None))
        .where(in_state(VoteState.PREPARED) | in_state(VoteState.OPEN) | in_state(VoteState.CLOSED))
        .order_by(Vote.id)
    )
    return [
        Duty(
            _('Holds a key to the secret vote "%(title)s", and is needed to open its ballots.', title=title), binds=True
        )
        if opened
        else Duty(_('Is a key holder of the secret vote "%(title)s". Choose another one before it opens.', title=title))
        for title, opened in db.session.execute(statement)
    ]


# --- What waits for the holders of keys.


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Secret votes: "key" = set a passphrase before it opens, "unseal" = give one's part of the key after closing."""
    mine = and_(KeyHolder.vote_id == Vote.id, KeyHolder.user_id == actor.user_id)
    key = need("key", RuleProfile.name).join(RuleProfile, RuleProfile.id == Vote.profile_id).join(KeyHolder, mine)
    unseal = need("unseal", RuleProfile.name).join(RuleProfile, RuleProfile.id == Vote.profile_id)
    waiting = union_all(
        key.where(in_state(VoteState.PREPARED), KeyHolder.ready_at.is_(None)),
        unseal.join(KeyHolder, mine).where(
            in_state(VoteState.CLOSED), Vote.secret.is_(True), ~readable(), KeyHolder.given_at.is_(None)
        ),
    )
    return select(waiting.subquery())


# --- The proof that a sealed ballot stands in the log, for its voter.

FORMAT = "govern-receipt/1"
MOST_ENTRIES = 200
"""Entries of the vote that are looked through from the ballot on: its own is among the first."""


@dataclass(frozen=True, slots=True)
class Proof:
    """A receipt with where its entry stands under a signed head."""

    receipt: BallotReceipt
    entry: Inclusion
    head: Head

    def to_dict(self) -> dict[str, object]:
        """The file a voter keeps: everything needed to check it without this site."""
        return {
            "format": FORMAT,
            "vote": self.receipt.vote_id,
            "commitment": self.receipt.commitment,
            "entry": {
                "position": self.entry.position,
                "payload": self.entry.payload.decode(),
                "path": [step.hex() for step in self.entry.path],
            },
            "head": head_document(self.head),
        }


def find_proof(receipt: BallotReceipt) -> Proof | None:
    """The proof of a receipt; None until the log is sealed. It says that a ballot was cast, never what."""
    entries = list_entries(Filters(action="sealed_ballot.", object_kind="vote", object_id=str(receipt.vote_id)))
    known = entries.selected_columns
    since = entries.where(known.at >= receipt.cast_at).order_by(None).order_by(known.id)
    for row in run(since.limit(MOST_ENTRIES)):
        if loads(row.payload)["with"]["after"].get("commitment") == receipt.commitment:
            head, found = prove([row.id])
            return Proof(receipt, found[0], head) if head is not None and found else None
    return None


def unsealed_votes() -> Select[int]:
    """Select the keys of the secret votes whose box is open."""
    return select(BallotBox.vote_id).where(BallotBox.opened_at.is_not(None)).correlate(None)

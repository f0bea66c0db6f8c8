"""What is done to secret votes."""

from collections.abc import Sequence
from dataclasses import dataclass
from random import SystemRandom
from typing import Any

import structlog
from sqlalchemy import delete, insert, update

from govern.database import queues, upsert_into
from govern.extensions import db
from govern.kernel import clock, sealing, sharing
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, NotAllowedError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.voting.bylaws.queries import terms_of
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import BallotBox, KeyHolder, OpenedBallot, SealedBallot
from govern.voting.secret_ballots.queries import (
    find_box,
    find_holder,
    get_box,
    list_commitments,
    list_holders,
    list_sealed,
    list_undestroyed,
)
from govern.voting.votes.actions.casting import BallotSlot, check_paper, replace_ballot, until_stored
from govern.voting.votes.actions.room import declare_unsealed
from govern.voting.votes.models import BallotReceipt, Vote
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.queries.votes import get_vote, lock_vote
from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.ballots import MOTION, BallotPaper, Content
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, check_open, state_of
from govern.voting.votes.signals import vote_kinds

# --- Secret votes: who holds the key, sealing a ballot, opening all of them, and what must leave the disk afterwards.


@dataclass(frozen=True, slots=True)
class Locked:
    """What a passphrase gives: the salt it was mixed with and the private key it stands for."""

    salt: bytes
    private: bytes


def locked_by(passphrase: str, salt: bytes | None = None) -> Locked:
    """Take the key from a passphrase: slow on purpose, so to be called before a writing transaction begins."""
    salt = salt or sealing.new_salt()
    return Locked(salt, sealing.key_from(passphrase, salt))


def paper_of_vote(vote: Vote) -> BallotPaper:
    """The ballot paper of any vote."""
    kind = vote_kinds.find(vote.kind)
    return kind.paper(vote) if kind else MOTION


def name_holders(actor: Actor, vote: Vote, user_ids: Sequence[int], *, needed: int) -> None:
    """Say who will hold the key of a prepared secret vote, and how many of them open it; replaces what was said before.

    InputError for numbers that make no sense, RuleBrokenError once the vote has opened.
    """
    vote = lock_vote(vote.id)
    _check_prepared(vote)
    secrecy.check_holders(user_ids, needed)
    users = [get_user(key) for key in user_ids]
    kept = {holder.user_id for holder in list_holders(vote.id)}
    db.session.execute(delete(KeyHolder).where(KeyHolder.vote_id == vote.id, KeyHolder.user_id.not_in(user_ids)))
    box = find_box(vote.id)
    if box is None:
        box = BallotBox(vote_id=vote.id)
        db.session.add(box)
    box.needed = needed
    db.session.flush()
    for user in users:
        if user.id not in kept:
            db.session.add(KeyHolder(vote_id=vote.id, user_id=user.id))
            db.session.flush()
    record(
        actor,
        "ballot_key.assigned",
        "vote",
        vote.id,
        after={"holders": [user.name for user in users], "needed": needed},
    )


def hand_on_key(actor: Actor, vote: Vote, earlier: Vote) -> None:
    """For votes' signal followed: the holders are named once for all ballots of an election, with their passphrases.

    The same holds for a motion that starts again in a meeting. Each ballot has a key of its own. Passphrases are set
    anew where the earlier ballots were never opened.
    """
    box = find_box(earlier.id)
    if (
        box is None
        or (earlier.kind is VoteKind.MOTION and earlier.room is None)
        or earlier.opens_at is None
        or vote.profile_id != earlier.profile_id
    ):
        return
    before = list_holders(earlier.id)
    name_holders(actor, vote, [holder.user_id for holder in before], needed=box.needed)
    for holder, was in zip(list_holders(vote.id), before, strict=True):
        if was.salt and earlier.withdrawn_at is None:
            holder.salt, holder.public_key, holder.ready_at = was.salt, was.public_key, was.ready_at
    db.session.flush()


def set_passphrase(actor: Actor, vote: Vote, locked: Locked) -> None:
    """Keep what a holder's passphrase opens; NotAllowedError for others, RuleBrokenError once the vote has opened."""
    vote = lock_vote(vote.id)
    _check_prepared(vote)
    holder = _own_part(actor, vote)
    holder.salt, holder.public_key = locked.salt.hex(), sealing.public_of(locked.private).hex()
    holder.ready_at = clock.now()
    db.session.flush()
    record(actor, "ballot_key.readied", "vote", vote.id, after={"public_key": holder.public_key})


def _check_prepared(vote: Vote) -> None:
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote is open, so the key holders cannot change."))


def _own_part(actor: Actor, vote: Vote) -> KeyHolder:
    holder = find_holder(actor, vote.id)
    if holder is None:
        raise NotAllowedError(_("You are not a key holder of this vote."))
    return holder


def make_key(actor: Actor, vote: Vote) -> None:
    """Make the key pair of a secret vote that opens: the private half is split, sealed to its holders and forgotten."""
    box, holders = get_box(vote.id), list_holders(vote.id)
    private = sealing.new_key()
    shares = sharing.split(private, len(holders), box.needed)
    for number, holder in enumerate(holders, 1):
        share = f"{number} {shares[number]:x}".encode()
        sealed = sealing.seal(bytes.fromhex(holder.public_key), share, secrecy.bound_share(vote.id, number))
        holder.share = sealed.hex()
    box.public_key = sealing.public_of(private).hex()
    paper = paper_of_vote(vote)
    box.size = len(ballots.padded(paper, ballots.blank(paper)))
    db.session.flush()
    after = {"public_key": box.public_key, "holders": [holder.user.name for holder in holders], "needed": box.needed}
    record(actor, "ballot_key.made", "vote", vote.id, after=after)


def seal_ballot(actor: Actor, vote_id: int, content: Content, *, mandate: str = "") -> str:
    """Cast or replace the sealed ballot of the member or seat ``actor`` acts for; returns its commitment.

    ``content`` was read by rules.ballots for this vote; ``mandate`` as in casting.cast_by_key.
    RuleBrokenError when the vote is not open at this instant, or the person has voted for another elector;
    NotAllowedError, saying why and what to do, when the roll gives no vote.
    """

    def cast() -> str | None:
        paper = find_voter(actor, vote_id, cast=BallotReceipt)
        if paper is None or not paper.secret:
            raise NotFoundError
        # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
        now = clock.now()
        check_open(state_of(paper, now))
        slot = check_paper(actor, paper, now, mandate)
        return put_sealed(actor, get_vote(vote_id), content, slot, get_box(vote_id).public_key)

    return until_stored(cast)


def put_sealed(actor: Actor, vote: Vote, content: Content, slot: BallotSlot, public_key: str) -> str | None:
    """Seal and store a ballot whose caster was checked; returns its commitment, which the log keeps.

    Whoever cast it, also under a proxy, it is sealed to the elector and opened among all others. None, and nothing is
    stored, where another ballot of the elector has come between (casting.until_stored).
    """
    vote_id = vote.id
    written = ballots.padded(paper_of_vote(vote), content)
    sealed = sealing.seal(bytes.fromhex(public_key), written, secrecy.bound(vote_id, slot.code))
    committed = secrecy.commitment_to(sealed)
    if not replace_ballot(BallotReceipt, slot, {"vote_id": vote_id, "commitment": committed}):
        return None
    ballot = upsert_into(SealedBallot.__table__).values(elector_id=slot.elector_id, vote_id=vote_id, sealed=sealed)
    db.session.execute(
        ballot.on_conflict_do_update(index_elements=["elector_id"], set_={"sealed": ballot.excluded["sealed"]})
    )
    action = "sealed_ballot.replaced" if slot.replaces else "sealed_ballot.cast"
    record(actor, action, "vote", vote_id, after=slot.audit_values(committed))
    return committed


def give_share(actor: Actor, vote: Vote, private: bytes) -> bool:
    """Use a holder's part of the key on a closed secret vote; opens the ballots, and returns True, with the last part.

    ``private``: from ``locked_by`` with the salt kept for the holder. InputError for a wrong passphrase; nothing is
    written then. A vote whose ballots are open already is left as it is.
    """
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.CLOSED or not vote.secret:
        raise RuleBrokenError(_("The ballots of a secret vote can be opened once it has closed."))
    box, holder = get_box(vote.id), _own_part(actor, vote)
    if box.opened_at is not None:
        return True
    _use(vote, holder, private)
    db.session.flush()
    given = dict(_parts(each.given) for each in list_holders(vote.id) if each.given)
    record(actor, "ballot_key.given", "vote", vote.id, after={"given": len(given), "needed": box.needed})
    if len(given) < box.needed:
        return False
    _open_box(actor, vote, box, sharing.combine(given, sealing.KEY_BYTES))
    declare_unsealed(vote)
    return True


def _use(vote: Vote, holder: KeyHolder, private: bytes) -> None:
    number = list_holders(vote.id).index(holder) + 1
    try:
        share = sealing.unseal(private, bytes.fromhex(holder.share), secrecy.bound_share(vote.id, number))
    except sealing.SealBrokenError as broken:
        raise InputError(_("This is not the passphrase you set for this vote. Try again.")) from broken
    holder.given, holder.given_at = share.decode(), clock.now()


def _parts(given: str) -> tuple[int, int]:
    number, _, share = given.partition(" ")
    return int(number), int(share, 16)


def _open_box(actor: Actor, vote: Vote, box: BallotBox, private: bytes) -> None:
    """Cut the ties: read all ballots in memory, shuffle what they say, keep that alone, and forget the key."""
    if sealing.public_of(private).hex() != box.public_key:
        raise RuleBrokenError(_("The key does not open the ballots of this vote. Run govern check."))
    commitments = list_commitments(vote)
    record(
        actor,
        "sealed_ballots.listed",
        "vote",
        vote.id,
        after={"ballots": len(commitments), "list_hash": secrecy.hash_of_list(commitments)},
    )
    found, invalid = _read(vote, private)
    SystemRandom().shuffle(found)
    if found:
        rows = [{"vote_id": vote.id, "position": at, "content": each} for at, each in enumerate(found, 1)]
        db.session.execute(insert(OpenedBallot), rows)
    box.invalid, box.contents_hash = invalid, secrecy.hash_of_contents(found, invalid)
    box.opened_at, box.opened_by = clock.now(), actor.name
    forget(vote.id)
    db.session.flush()
    after = {"ballots": len(found), "invalid": invalid, "contents_hash": box.contents_hash}
    record(actor, "sealed_ballots.opened", "vote", vote.id, after=after)


def _read(vote: Vote, private: bytes) -> tuple[list[str], int]:
    """What the sealed ballots say, and how many of them nobody can read."""
    paper, found, invalid = paper_of_vote(vote), [], 0
    for code, sealed in list_sealed(vote.id):
        try:
            opened = sealing.unseal(private, sealed, secrecy.bound(vote.id, code))
            found.append(ballots.to_bytes(ballots.parse(paper, opened)).decode())
        except (sealing.SealBrokenError, InputError):
            invalid += 1
    return found, invalid


def forget(vote_id: int) -> None:
    """Delete sealed ballots and every part of the key; SQLite overwrites what it frees.

    What the passphrases were mixed with stays until it is known whether a further ballot needs them.
    """
    vote = get_vote(vote_id)
    undecided = vote.kind is VoteKind.OPTIONS and vote.declared_at is None and vote.withdrawn_at is None
    if db.engine.dialect.name == "sqlite":
        db.session.connection().exec_driver_sql("PRAGMA secure_delete=ON")
    db.session.execute(delete(SealedBallot).where(SealedBallot.vote_id == vote_id))
    emptied = {"share": "", "given": ""}
    if not (undecided and terms_of(vote).has_further_ballots):
        emptied |= {"salt": "", "public_key": ""}
    db.session.execute(update(KeyHolder).where(KeyHolder.vote_id == vote_id).values(**emptied))


# --- What must leave the files of the database once secret ballots are opened, or their vote is withdrawn.
#
# It is done outside any transaction, and again until it is done.
#
# Deleting a row leaves its bytes in freed pages and in the write-ahead log. On SQLite the log is moved into the
# database and cut to nothing, the file is written anew, and the log is cut again. On PostgreSQL the two tables are
# written anew; its own write-ahead log, replicas and archives are outside our reach
# (docs/explanation/secret-ballots.md).

log = structlog.get_logger()


def destroy_remains() -> int:
    """Destroy what opened ballot boxes and withdrawn votes left behind; returns for how many votes. For the worker.

    Killed at any point it begins again: only its end is written down. False starts (a reader that holds the old log
    open) are tried again in the next round.
    """
    waiting = list_undestroyed()
    db.session.rollback()
    if not waiting:
        return 0
    for vote_id in waiting:  # of a withdrawn vote everything is still there
        forget(vote_id)
    db.session.commit()
    if not _destroy():
        return 0
    db.session.execute(update(BallotBox).where(BallotBox.vote_id.in_(waiting)).values(destroyed_at=clock.now()))
    for vote_id in waiting:
        record(SYSTEM, "sealed_ballots.destroyed", "vote", vote_id)
    db.session.commit()
    return len(waiting)


def _destroy() -> bool:
    """Whether nothing of what was deleted is left in the files."""
    borrowed = db.engine.raw_connection()
    driver: Any = borrowed.dbapi_connection
    try:
        if db.engine.dialect.name == "sqlite":
            borrowed.info["reading"] = False  # the begin listener sets query_only again for the next reader
            return _rewrite_sqlite(driver)
        _rewrite_postgresql(driver)
        return True
    finally:
        borrowed.close()


def _rewrite_sqlite(driver: Any) -> bool:
    queue = queues[db.engine]
    queue.take(id(driver))
    try:
        driver.execute("PRAGMA query_only=OFF")
        driver.execute("PRAGMA secure_delete=ON")
        busy = driver.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]
        driver.execute("VACUUM")
        busy += driver.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]
    finally:
        queue.drop(id(driver))
    if busy:
        log.info("old pages of the database are still being read; their removal is tried again")
    return not busy


def _rewrite_postgresql(driver: Any) -> None:
    driver.autocommit = True
    try:
        for table in (SealedBallot.__tablename__, KeyHolder.__tablename__):
            driver.execute(f"VACUUM (FULL) {table}")
    finally:
        driver.autocommit = False

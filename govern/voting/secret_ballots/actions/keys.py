"""The key of a secret vote: naming its holders, their passphrases, and making it when the vote opens."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock, sealing, sharing
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import BallotBox, KeyHolder
from govern.voting.secret_ballots.queries.boxes import find_box, get_box, get_own_holder, list_holders, paper_of_vote
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of


@dataclass(frozen=True, slots=True)
class PassphraseKey:
    """The private key that a passphrase yields, and the salt that it was derived with."""

    salt: bytes
    private: bytes


def derive_key(passphrase: str, salt: bytes | None = None) -> PassphraseKey:
    """Derive a key from a passphrase. This is slow on purpose, so call it before a writing transaction begins."""
    salt = salt or sealing.new_salt()
    return PassphraseKey(salt, sealing.key_from(passphrase, salt))


def name_holders(actor: Actor, vote: Vote, user_ids: Sequence[int], *, needed: int) -> None:
    """Set who holds the key of a prepared secret vote, and how many of them are needed to open the ballots.

    A holder who was named before and stays keeps the passphrase.
    """
    vote = lock_vote(vote.id)
    _check_still_prepared(vote)
    secrecy.check_holders(user_ids, needed)
    users = [get_user(key) for key in user_ids]
    named_before = {holder.user_id for holder in list_holders(vote.id)}
    db.session.execute(delete(KeyHolder).where(KeyHolder.vote_id == vote.id, KeyHolder.user_id.not_in(user_ids)))
    box = find_box(vote.id)
    if box is None:
        box = BallotBox(vote_id=vote.id)
        db.session.add(box)
    box.needed = needed
    db.session.flush()
    for user in users:
        if user.id not in named_before:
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
    """Give a vote the key holders and passphrases of the earlier one that it follows. Its key will be a new one.

    So holders are named only once for all ballots of an election, and for a motion that starts again in a meeting.
    """
    box = find_box(earlier.id)
    if box is None or earlier.opens_at is None:
        return
    was_motion_outside_meeting = earlier.kind is VoteKind.MOTION and earlier.room is None
    if was_motion_outside_meeting or vote.profile_id != earlier.profile_id:
        return
    earlier_holders = list_holders(earlier.id)
    name_holders(actor, vote, [holder.user_id for holder in earlier_holders], needed=box.needed)
    for holder, earlier_holder in zip(list_holders(vote.id), earlier_holders, strict=True):
        # The ballots of a withdrawn vote were never opened, perhaps because a passphrase was lost: it is set anew.
        if earlier_holder.salt and earlier.withdrawn_at is None:
            holder.salt = earlier_holder.salt
            holder.public_key = earlier_holder.public_key
            holder.ready_at = earlier_holder.ready_at
    db.session.flush()


def set_passphrase(actor: Actor, vote: Vote, key: PassphraseKey) -> None:
    """Store the salt and the public key of a holder's passphrase. The passphrase itself is stored nowhere."""
    vote = lock_vote(vote.id)
    _check_still_prepared(vote)
    holder = get_own_holder(actor, vote)
    holder.salt = key.salt.hex()
    holder.public_key = sealing.public_of(key.private).hex()
    holder.ready_at = clock.now()
    db.session.flush()
    record(actor, "ballot_key.readied", "vote", vote.id, after={"public_key": holder.public_key})


def _check_still_prepared(vote: Vote) -> None:
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote is open, so the key holders cannot be changed."))


def make_key(actor: Actor, vote: Vote) -> None:
    """Make the key pair of a secret vote that opens.

    The private half is never stored: it is split into shares, and each is sealed to one holder's passphrase.
    """
    box = get_box(vote.id)
    holders = list_holders(vote.id)
    private = sealing.new_key()
    shares = sharing.split(private, len(holders), box.needed)
    for number, holder in enumerate(holders, 1):
        share = f"{number} {shares[number]:x}".encode()
        sealed = sealing.seal(bytes.fromhex(holder.public_key), share, secrecy.share_context(vote.id, number))
        holder.share = sealed.hex()
    box.public_key = sealing.public_of(private).hex()
    paper = paper_of_vote(vote)
    # All ballots are padded to one size, so that the length of a sealed one tells nothing.
    box.size = len(ballots.padded(paper, ballots.blank(paper)))
    db.session.flush()
    after = {"public_key": box.public_key, "holders": [holder.user.name for holder in holders], "needed": box.needed}
    record(actor, "ballot_key.made", "vote", vote.id, after=after)

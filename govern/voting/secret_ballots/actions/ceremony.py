"""Opening the ballots of a secret vote that has closed."""

from random import SystemRandom

from sqlalchemy import insert

from govern.extensions import db
from govern.kernel import clock, sealing, sharing
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.actions.destruction import delete_sealed_ballots_and_key
from govern.voting.secret_ballots.models import BallotBox, KeyHolder, OpenedBallot
from govern.voting.secret_ballots.queries.boxes import get_box, get_own_holder, list_holders, list_sealed, paper_of_vote
from govern.voting.secret_ballots.queries.receipts import list_commitments
from govern.voting.votes.actions.room import declare_unsealed
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def give_share(actor: Actor, vote: Vote, private: bytes) -> bool:
    """Take a holder's share of the key, open the ballots if it is the last needed, and return whether they are open.

    ``private`` comes from ``derive_key`` with the holder's salt. A wrong passphrase raises InputError, and nothing is
    written.
    """
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.CLOSED or not vote.secret:
        raise RuleBrokenError(_("The ballots in a secret vote can only be opened once it has closed."))
    box = get_box(vote.id)
    holder = get_own_holder(actor, vote)
    if box.opened_at is not None:
        return True
    _unseal_share(vote, holder, private)
    db.session.flush()
    shares = dict(_parse_share(other.given) for other in list_holders(vote.id) if other.given)
    record(actor, "ballot_key.given", "vote", vote.id, after={"given": len(shares), "needed": box.needed})
    if len(shares) < box.needed:
        return False
    _open_box(actor, vote, box, sharing.combine(shares, sealing.KEY_BYTES))
    declare_unsealed(vote)
    return True


def _unseal_share(vote: Vote, holder: KeyHolder, private: bytes) -> None:
    """Unseal the holder's share of the key with the passphrase, and keep it until enough shares are given."""
    number = list_holders(vote.id).index(holder) + 1
    try:
        share = sealing.unseal(private, bytes.fromhex(holder.share), secrecy.share_context(vote.id, number))
    except sealing.SealBrokenError as broken:
        raise InputError(_("This is not the passphrase you set for this vote. Try again.")) from broken
    holder.given = share.decode()
    holder.given_at = clock.now()


def _parse_share(given: str) -> tuple[int, int]:
    """Return the number and the value of a share that is stored as "<number> <hexadecimal value>"."""
    number, _space, share = given.partition(" ")
    return int(number), int(share, 16)


def _open_box(actor: Actor, vote: Vote, box: BallotBox, private: bytes) -> None:
    """Unseal all ballots in memory, store what they say without their electors, and delete the sealed ones."""
    if sealing.public_of(private).hex() != box.public_key:
        raise RuleBrokenError(_("The key does not open the ballots for this vote. Run the command “govern check”."))
    commitments = list_commitments(vote)
    listed = {"ballots": len(commitments), "list_hash": secrecy.hash_of_list(commitments)}
    record(actor, "sealed_ballots.listed", "vote", vote.id, after=listed)
    contents, invalid = _unseal_ballots(vote, private)
    # The order in which the ballots were read would lead back to their electors.
    SystemRandom().shuffle(contents)
    rows = [
        {"vote_id": vote.id, "position": position, "content": content} for position, content in enumerate(contents, 1)
    ]
    if rows:
        db.session.execute(insert(OpenedBallot), rows)
    box.invalid = invalid
    box.contents_hash = secrecy.hash_of_contents(contents, invalid)
    box.opened_at = clock.now()
    box.opened_by = actor.name
    delete_sealed_ballots_and_key(vote.id)
    db.session.flush()
    after = {"ballots": len(contents), "invalid": invalid, "contents_hash": box.contents_hash}
    record(actor, "sealed_ballots.opened", "vote", vote.id, after=after)


def _unseal_ballots(vote: Vote, private: bytes) -> tuple[list[str], int]:
    """Return what the sealed ballots say, and how many of them cannot be read."""
    paper = paper_of_vote(vote)
    contents = []
    invalid = 0
    for code, sealed in list_sealed(vote.id):
        try:
            padded = sealing.unseal(private, sealed, secrecy.ballot_context(vote.id, code))
            content = ballots.parse(paper, padded)
            contents.append(ballots.to_bytes(content).decode())
        except sealing.SealBrokenError, InputError:
            # One damaged ballot must not keep all the others from being counted.
            invalid += 1
    return contents, invalid

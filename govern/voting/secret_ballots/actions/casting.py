"""Sealing and storing a secret ballot."""

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock, sealing
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.services.audit.actions import record
from govern.voting.secret_ballots import rules as secrecy
from govern.voting.secret_ballots.models import SealedBallot
from govern.voting.secret_ballots.queries.boxes import get_box, paper_of_vote
from govern.voting.votes.actions.casting import BallotSlot, check_paper, replace_ballot, until_stored
from govern.voting.votes.models import BallotReceipt, Vote
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules import ballots
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.lifecycle import check_open, state_of


def seal_ballot(actor: Actor, vote_id: int, content: Content, *, mandate: str = "") -> str:
    """Cast or replace the sealed ballot of the member or seat that ``actor`` acts for, and return its commitment.

    ``content`` must have been read by ``votes.rules.ballots`` for this vote. ``mandate`` is the number of the member's
    own resolution, where it needs one. Refuse if the vote is not open or the roll gives the actor no vote.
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
    """Seal and store a ballot whose caster has been checked, and return its commitment, which the log keeps.

    A ballot cast by proxy is sealed to its elector like any other. If another ballot of the elector has come in
    between, store nothing and return None, so that ``until_stored`` tries again.
    """
    vote_id = vote.id
    written = ballots.padded(paper_of_vote(vote), content)
    sealed = sealing.seal(bytes.fromhex(public_key), written, secrecy.ballot_context(vote_id, slot.code))
    committed = secrecy.commitment_to(sealed)
    if not replace_ballot(actor, BallotReceipt, slot, {"vote_id": vote_id, "commitment": committed}):
        return None
    ballot = upsert_into(SealedBallot.__table__).values(elector_id=slot.elector_id, vote_id=vote_id, sealed=sealed)
    db.session.execute(
        ballot.on_conflict_do_update(index_elements=["elector_id"], set_={"sealed": ballot.excluded["sealed"]})
    )
    action = "sealed_ballot.replaced" if slot.replaces else "sealed_ballot.cast"
    record(actor, action, "vote", vote_id, after=slot.audit_values(committed))
    return committed

"""The declaring officer's certificate: what was computed, in words and hashes, signed with the key of the log."""

from typing import TYPE_CHECKING

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.audit.keys import signing_key
from govern.services.audit.rules.heads import public_bytes
from govern.voting.votes.models import Certificate, Decision, Vote
from govern.voting.votes.queries.certificates import certificate_document, verdict_hash
from govern.voting.votes.queries.records import lock_vote
from govern.voting.votes.rules.course import VoteState, state_of

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey


def certify(actor: Actor, decision: Decision) -> Certificate:
    """Write and sign the certificate of a decision that is being declared."""
    document = canonical_text(certificate_document(decision, declared_as=actor.label))
    key: Ed25519PrivateKey = signing_key()
    certificate = Certificate(
        decision_id=decision.id,
        certified_by=actor.signature,
        certified_at=decision.declared_at,
        document=document,
        document_hash=sha256_hex(document.encode()),
        public_key=public_bytes(key).hex(),
        signature=key.sign(document.encode()).hex(),
    )
    db.session.add(certificate)
    db.session.flush()
    after = {"number": decision.number, "certificate_hash": certificate.document_hash}
    record(actor, "decision.certified", "decision", decision.id, after=after)
    return certificate


def check_seen(vote: Vote, seen: str) -> None:
    """RuleBrokenError unless ``seen`` is the hash of the verdict as computed now: nobody certifies another one."""
    if seen and seen != verdict_hash(vote):
        raise RuleBrokenError(_("The result has changed since you saw it. Read it again, then certify it."))


def record_tally(actor: Actor, vote: Vote) -> None:
    """Note in the log that the count of a closed vote was made, for an officer to certify; once only."""
    vote = lock_vote(vote.id)
    if vote.tallied_at is not None or state_of(vote, clock.now()) is not VoteState.CLOSED:
        return
    vote.tallied_at = clock.now()
    db.session.flush()
    record(actor, "vote.tallied", "vote", vote.id, after={"result_hash": verdict_hash(vote)})

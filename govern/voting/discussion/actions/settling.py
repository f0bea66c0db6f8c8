"""Recording what became of an amendment."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.discussion.actions.amendment_mails import tell_author
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.rules.amendments import AmendmentState


def settle(actor: Actor, amendment: Amendment, state: AmendmentState, outcome: str) -> None:
    """Store and log the final state of an amendment, and tell its author. ``outcome`` says why, in words."""
    before = {"state": amendment.state.value}
    amendment.state = state
    amendment.outcome = in_cluster_language(outcome)
    amendment.settled_at = clock.now()
    amendment.settled_by = actor.signature
    db.session.flush()
    after = {"state": state.value, "outcome": amendment.outcome}
    record(actor, f"amendment.{state.value}", "amendment", amendment.id, before=before, after=after)
    tell_author(actor, amendment)

"""What secret votes add to votes."""

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import ngettext
from govern.people.accounts.queries.privacy import still_acts
from govern.voting.bylaws.rules.roll import check_alike
from govern.voting.secret_ballots import rules
from govern.voting.secret_ballots.actions.keys import make_key
from govern.voting.secret_ballots.queries.boxes import find_box, list_holders, unsealed_votes
from govern.voting.secret_ballots.queries.counting import secret_electors, secret_groups
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.counting import SecretTally
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.lifecycle import VoteKind

BALLOTS = SecretTally(secret_groups, secret_electors, unsealed_votes)


def check_secret(vote: Vote, planned: Opening) -> None:
    """Refuse to open a secret vote unless all electors count alike and every key holder is in office and ready."""
    if not planned.sealed:
        return
    check_alike(planned.roll, planned.rule, between_options=vote.kind is VoteKind.OPTIONS)
    holders = list_holders(vote.id)
    if gone := [holder.user.name for holder in holders if not still_acts(holder.user_id, planned.day)]:
        raise RuleBrokenError(
            ngettext(
                "%(names)s is no longer a representative. Choose a different key holder.",
                "%(names)s are no longer representatives. Choose different key holders.",
                len(gone),
                names=gone,
            )
        )
    rules.check_ready(find_box(vote.id), [holder.user.name for holder in holders if holder.ready_at is None])


def lock_box(actor: Actor, vote: Vote, _planned: Opening, _roll_hash: str) -> None:
    """Make the key to the ballots when a secret vote opens."""
    if vote.secret:
        make_key(actor, vote)

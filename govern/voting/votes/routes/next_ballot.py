"""The way from a receipt to the reader's next ballot."""

from typing import NamedTuple

from flask import url_for
from flask_login import current_user

from govern.kernel.actor import AS
from govern.people.accounts.routes.session import reaches
from govern.services.cluster.queries import today_here
from govern.voting.votes.pending import list_ballots_to_cast
from govern.voting.votes.rules.access import may_cast_ballot


class NextBallot(NamedTuple):
    """``title`` is "" where the reader must sign in first."""

    title: str
    href: str


def find_next_ballot(after_vote_id: int) -> NextBallot | None:
    """Return the other vote that closes first of those in which the reader has yet to vote, in any of their roles."""
    waiting = []
    for role in filter(may_cast_ballot, current_user.roles):
        waiting += [(vote, role) for vote in list_ballots_to_cast(role, today_here()) if vote.id != after_vote_id]
    if not waiting:
        return None
    vote, role = min(waiting, key=lambda each: each[0].due_at)
    # Somebody with several roles may vote there in another one than here.
    in_role = {AS: role.capacity_key} if len(current_user.roles) > 1 else {}
    # The link in an email opens only its own vote, and may have been passed on.
    title = vote.title if reaches(f"/votes/{vote.id}") else ""
    return NextBallot(title, url_for("votes.show", vote_id=vote.id, **in_role))

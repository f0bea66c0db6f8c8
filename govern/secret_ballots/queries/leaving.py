"""The keys that a person holds when it leaves."""

from sqlalchemy import select

from govern.accounts.queries.closing import Duty
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.secret_ballots.models import BallotBox, KeyHolder
from govern.votes.models import Motion, Vote
from govern.votes.queries.lists import in_state
from govern.votes.rules import VoteState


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

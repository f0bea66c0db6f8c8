"""The box of a secret vote and the holders of its key."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import Row, Select, and_, or_, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.accounts.rules.leaving import Duty
from govern.voting.secret_ballots.models import BallotBox, KeyHolder, SealedBallot
from govern.voting.votes.models import Elector, Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.ballots import MOTION, BallotPaper
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.signals import vote_kinds


def paper_of_vote(vote: Vote) -> BallotPaper:
    """Return the ballot paper of a motion or of a vote between options."""
    kind = vote_kinds.find(vote.kind)
    return kind.paper(vote) if kind else MOTION


def get_own_holder(actor: Actor, vote: Vote) -> KeyHolder:
    holder = find_holder(actor, vote.id)
    if holder is None:
        raise NotAllowedError(_("You are not a key holder for this vote."))
    return holder


@dataclass(frozen=True, slots=True)
class KeyRing:
    """A vote with its box and the holders of its key; ``box`` is None before holders were named."""

    detail: VoteDetail
    box: BallotBox | None
    holders: Sequence[KeyHolder]

    @property
    def vote(self) -> Vote:
        return self.detail.vote

    @property
    def state(self) -> VoteState:
        return self.detail.state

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
    """Return the vote with its box and key holders, or raise NotFoundError."""
    return key_ring_of(get_vote_detail(vote_id))


def key_ring_of(vote: VoteDetail) -> KeyRing:
    return KeyRing(vote, find_box(vote.vote.id), list_holders(vote.vote.id))


def find_box(vote_id: int) -> BallotBox | None:
    return db.session.get(BallotBox, vote_id)


def get_box(vote_id: int) -> BallotBox:
    return db.session.scalars(select(BallotBox).where(BallotBox.vote_id == vote_id)).one()


def list_holders(vote_id: int) -> Sequence[KeyHolder]:
    """Return the key holders in the order in which they were named, which is the order of their shares."""
    statement = select(KeyHolder).options(joinedload(KeyHolder.user)).where(KeyHolder.vote_id == vote_id)
    return db.session.scalars(statement.order_by(KeyHolder.id)).all()


def find_holder(actor: Actor, vote_id: int) -> KeyHolder | None:
    statement = select(KeyHolder).where(KeyHolder.vote_id == vote_id, KeyHolder.user_id == actor.user_id)
    return db.session.scalar(statement)


def salt_of(actor: Actor, vote_id: int) -> bytes:
    """Return the salt of the actor's passphrase. It is empty for others than holders, and once the key is deleted."""
    holder = find_holder(actor, vote_id)
    return bytes.fromhex(holder.salt) if holder else b""


def list_sealed(vote_id: int) -> Sequence[Row[str, bytes]]:
    """Return (elector's code, sealed bytes) of every sealed ballot of a vote."""
    statement = (
        select(Elector.code, SealedBallot.sealed)
        .join(Elector, Elector.id == SealedBallot.elector_id)
        .where(SealedBallot.vote_id == vote_id)
    )
    return db.session.execute(statement).all()


def list_undestroyed() -> Sequence[int]:
    """Return the ids of opened or withdrawn votes whose sealed ballots may still be in the database's files."""
    withdrawn = and_(Vote.withdrawn_at.is_not(None), Vote.opens_at.is_not(None))
    statement = select(BallotBox.vote_id).join(Vote, Vote.id == BallotBox.vote_id)
    statement = statement.where(or_(BallotBox.opened_at.is_not(None), withdrawn), BallotBox.destroyed_at.is_(None))
    return db.session.scalars(statement.order_by(BallotBox.vote_id)).all()


def list_key_duties(user_id: int) -> list[Duty]:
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
    duties = []
    for title, opens_at in db.session.execute(statement):
        if opens_at:
            # The key was split at opening, so this holder can no longer be replaced.
            text = _("Is a key holder for the secret vote “%(title)s” and is needed to open the ballots.", title=title)
            duties.append(Duty(text, binds=True, is_key=True))
        else:
            text = _(
                "Is a key holder for the secret vote “%(title)s”. Choose another key holder before the vote opens.",
                title=title,
            )
            duties.append(Duty(text, is_key=True))
    return duties


def unsealed_votes() -> Select[int]:
    """Select the keys of the secret votes whose box is open."""
    return select(BallotBox.vote_id).where(BallotBox.opened_at.is_not(None)).correlate(None)

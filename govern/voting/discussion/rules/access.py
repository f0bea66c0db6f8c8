"""Who may read and take part in the discussion of a motion."""

from typing import Protocol

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.texts import caseless
from govern.voting.votes.rules.access import VoteHead, may_declare_result, may_discuss_vote, may_see_vote
from govern.voting.votes.rules.lifecycle import VoteState


class DiscussedVote(VoteHead, Protocol):
    """A vote as its discussion sees it."""

    @property
    def mover(self) -> str:
        """Who moved the motion."""

    def is_moved_by(self, body_id: int | None) -> bool:
        """Whether this body did."""

    def hides_from(self, actor: Actor) -> bool:
        """Whether ``actor`` is recused and sees no papers."""


def may_read_discussion(actor: Actor, head: DiscussedVote) -> bool:
    """Those who take part in a vote, and everybody once it has closed, may read its discussion, unless recused."""
    if head.hides_from(actor):
        return False
    return (head.announced and may_discuss_vote(actor, head)) or may_see_vote(actor, head)


def may_comment_on_motion(actor: Actor, head: DiscussedVote) -> bool:
    """Voting representatives, deputies, holders of seats, liaisons and the secretariat may comment until the vote
    closes.
    """
    speaks = actor.is_staff or actor.capacity is Capacity.LIAISON or actor.has(*VOTING_ROLES)
    return speaks and may_read_discussion(actor, head) and head.state in {VoteState.PREPARED, VoteState.OPEN}


def may_amend_motion(actor: Actor, head: DiscussedVote) -> bool:
    """Voting representatives, deputies, holders of seats and the secretariat may propose amendments until the vote
    opens.
    """
    votes = actor.is_staff or actor.has(*VOTING_ROLES)
    return votes and may_comment_on_motion(actor, head) and head.state is VoteState.PREPARED


def may_manage_discussion(actor: Actor, head: DiscussedVote) -> bool:
    """The secretariat may answer comments and prepare votes on amendments until the vote opens."""
    return actor.is_staff and head.state is VoteState.PREPARED


def may_order_amendments(actor: Actor, head: DiscussedVote) -> bool:
    """The secretariat and chairs may say which amendment goes furthest, until the vote opens."""
    return may_declare_result(actor, head) and not head.hides_from(actor) and head.state is VoteState.PREPARED


def may_accept_amendment(actor: Actor, head: DiscussedVote) -> bool:
    """The mover, its chair where a body moved, and the secretariat may accept an amendment until the vote opens."""
    if head.state is not VoteState.PREPARED or head.hides_from(actor):
        return False
    if actor.is_staff:
        return True
    # A dues contact acts under the member's name too, but has no say in its motions.
    has_a_say = actor.has(*VOTING_ROLES) or actor.capacity is Capacity.LIAISON
    acts_for_mover = actor.label != "" and caseless(actor.label) == caseless(head.mover.strip())
    chairs_moving_body = actor.has(Role.CHAIR) and head.is_moved_by(actor.body_id)
    return (acts_for_mover and has_a_say) or chairs_moving_body

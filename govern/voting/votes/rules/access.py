"""Who may see, cast, manage and declare. Pure."""

from collections.abc import Collection
from typing import Protocol

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.choices import Annulling
from govern.voting.votes.rules.lifecycle import VoteState


class Nominated(Protocol):
    """Somebody or something that can be chosen; ``user_id``: the person, where it is one with an account."""

    user_id: int | None


class VoteHead(Protocol):
    """The facts about a vote that decide who may see it and who may declare it."""

    @property
    def state(self) -> VoteState:
        """Where the vote stands now."""

    @property
    def opened(self) -> bool:
        """Whether it was ever opened."""

    @property
    def announced(self) -> bool:
        """Whether notice was given, which opens the discussion."""

    @property
    def body_id(self) -> int:
        """The body that votes."""

    @property
    def body_kind(self) -> BodyKind:
        """Assembly (members vote) or another body (seats vote)."""

    @property
    def confidential(self) -> bool:
        """Whether its words and its result stay with the body."""


class Sealable(VoteHead, Protocol):
    """A vote that may be secret."""

    @property
    def sealed(self) -> bool:
        """Whether it has closed and its secret ballots are not opened yet."""


def may_list_votes(actor: Actor) -> bool:
    """Everybody may list the votes that they may see."""
    return actor.capacity is not Capacity.NONE


def may_cast_ballot(actor: Actor) -> bool:
    """Voting representatives, deputies and holders of seats may vote where the roll names their member or seat."""
    return actor.has(*VOTING_ROLES) and (actor.member_id is not None or actor.seat_id is not None)


def may_manage_votes(actor: Actor, *_objects: object) -> bool:
    """The secretariat may draft motions and prepare votes."""
    return actor.is_staff


def may_manage_prepared_vote(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat may change, announce and open a vote that has not opened."""
    return may_manage_votes(actor) and vote.state is VoteState.PREPARED


def may_remind_voters(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat may remind those who have not voted in an open vote."""
    return may_manage_votes(actor) and vote.state is VoteState.OPEN


def may_manage_unreached(actor: Actor, *_objects: object) -> bool:
    """The secretariat may see who does not respond to calls to vote, and confirm their email addresses."""
    return actor.is_staff


def may_answer_nomination(actor: Actor, option: Nominated) -> bool:
    """The person nominated, and the secretariat for them, may accept or decline."""
    return actor.is_staff or (option.user_id is not None and option.user_id == actor.user_id)


def may_withdraw_vote(actor: Actor, vote: Sealable) -> bool:
    """The secretariat may withdraw a vote until it closes, a secret one until its ballots are opened."""
    return may_manage_votes(actor) and (vote.state in {VoteState.PREPARED, VoteState.OPEN} or vote.sealed)


def may_propose_declaring(actor: Actor) -> bool:
    """The secretariat and the chair of any body may ask to declare a result."""
    return actor.is_staff or actor.has(Role.CHAIR)


def may_declare_result(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat and chairs may declare a result, and seat those elected."""
    if actor.is_staff:
        return True
    # The assembly has no seats and so no chair of its own: the chair of any body may declare for it.
    presides = actor.body_id == vote.body_id or vote.body_kind is BodyKind.ASSEMBLY
    return actor.has(Role.CHAIR) and presides


def may_extend_vote(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat may extend an open vote."""
    return may_manage_votes(actor) and vote.state is VoteState.OPEN


def may_certify_result(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat and chairs may check the arithmetic of a closed vote."""
    return may_declare_result(actor, vote) and vote.state in {VoteState.CLOSED, VoteState.DECLARED}


def may_read_certificate(actor: Actor, vote: VoteHead) -> bool:
    """Everybody may read the certificate of a declared result."""
    return may_see_vote(actor, vote) and vote.state is VoteState.DECLARED


def may_annul_result(actor: Actor, annulling: Annulling, vote: VoteHead, appeal_bodies: Collection[int]) -> bool:
    """Return whether the vote's rule lets this person annul: the secretariat, the chair, or an appeal body's chair."""
    if annulling == "secretariat":
        return actor.is_staff
    if annulling == "chair":
        return actor.has(Role.CHAIR) and may_declare_result(actor, vote)
    if annulling == "appeal":
        return actor.has(Role.CHAIR) and actor.body_id in appeal_bodies
    return False


def check_annulling(
    actor: Actor, annulling: Annulling, vote: VoteHead, appeal_bodies: Collection[int], *, annulled: bool
) -> None:
    """Refuse to annul unless the rule names this person, and the result is declared and not annulled yet."""
    if not may_annul_result(actor, annulling, vote, appeal_bodies):
        raise NotAllowedError(_("Under the rule for this vote, you cannot annul its result."))
    if annulled:
        raise RuleBrokenError(_("This result has already been annulled."))
    if vote.state is not VoteState.DECLARED:
        raise RuleBrokenError(_("Only a declared result can be annulled. If the vote is open, withdraw it instead."))


def may_propose_annulling(actor: Actor, vote: VoteHead) -> bool:
    """The secretariat and chairs may annul a declared result where the rule of the vote says so."""
    return may_propose_declaring(actor) and may_see_vote(actor, vote) and vote.state is VoteState.DECLARED


def sees_every_vote(actor: Actor) -> bool:
    """Return whether the actor sees votes in every state: the secretariat, auditors and chairs do."""
    return actor.is_staff or actor.has(Role.AUDITOR, Role.CHAIR)


def is_record_keeper(actor: Actor) -> bool:
    """Return whether the actor writes the papers (secretariat) or checks them (auditor), and so may read them all."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def belongs_to_body(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """Return whether the actor belongs to a body: by a seat in it, or to the assembly by any member or seat."""
    if kind is BodyKind.ASSEMBLY:
        return actor.capacity in {Capacity.MEMBER, Capacity.SEAT}
    return actor.capacity is Capacity.SEAT and actor.body_id == body_id


def is_closed_to(actor: Actor, vote: VoteHead) -> bool:
    """Whether the vote stays with a body to which the actor does not belong."""
    return (
        vote.confidential and not is_record_keeper(actor) and not belongs_to_body(actor, vote.body_id, vote.body_kind)
    )


def may_read_recusal_grounds(actor: Actor) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read why somebody is recused.

    The ground reveals something of its business, so departments, observers and the treasurer learn only the fact.
    """
    return actor.capacity in {Capacity.MEMBER, Capacity.SEAT} or is_record_keeper(actor)


def may_discuss_vote(actor: Actor, vote: VoteHead) -> bool:
    """Its body, the secretariat and auditors may discuss a vote; so may chairs and liaisons unless it is closed."""
    if is_closed_to(actor, vote):
        return False
    return (
        sees_every_vote(actor)
        or actor.capacity is Capacity.LIAISON
        or belongs_to_body(actor, vote.body_id, vote.body_kind)
    )


def may_see_vote(actor: Actor, vote: VoteHead) -> bool:
    """Everybody may see a vote that has closed. An open vote is seen by its voters, an announced one by those who
    discuss it, and every vote by chairs. A vote that is closed to others is seen only by its body, the secretariat and
    auditors."""
    if actor.capacity is Capacity.NONE or is_closed_to(actor, vote):
        return False
    if sees_every_vote(actor) or vote.state in {VoteState.CLOSED, VoteState.DECLARED}:
        return True
    if not vote.opened:
        return vote.announced and may_discuss_vote(actor, vote)
    # What is left is open, or was withdrawn while open: it stays with those who vote in it.
    if vote.body_kind is BodyKind.ASSEMBLY:
        return actor.capacity is Capacity.MEMBER
    return actor.body_id == vote.body_id


def may_see_roll(actor: Actor, vote: VoteHead) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read the roll of a vote that they
    may see, once it has opened."""
    return reads_rolls(actor) and vote.opened and may_see_vote(actor, vote)


def reads_rolls(actor: Actor) -> bool:
    return actor.capacity in {Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF} or actor.has(Role.AUDITOR)


def may_see_ballots(actor: Actor, vote: VoteHead) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read named ballots once the vote
    has closed."""
    return vote.state in {VoteState.CLOSED, VoteState.DECLARED} and may_see_roll(actor, vote)


def may_read_why_no_vote(actor: Actor) -> bool:
    """The secretariat and auditors may read why a member has no vote, which may reveal that its dues are late."""
    return is_record_keeper(actor)

"""Who may see, cast, manage and declare. Pure."""

from collections.abc import Collection
from typing import Protocol

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.terms import Annulling
from govern.voting.votes.rules.lifecycle import VoteState


class Nominated(Protocol):
    """Somebody or something that can be chosen; ``user_id``: the person, where it is one with an account."""

    user_id: int | None


class VoteHead(Protocol):
    """What decides who may see a vote and who declares it."""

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


def may_read(actor: Actor) -> bool:
    """Everybody may list the votes that they may see."""
    return actor.capacity is not Capacity.NONE


def may_cast(actor: Actor) -> bool:
    """Delegates, deputies and holders of seats may vote where the roll names their member or seat."""
    return actor.has(*VOTING_ROLES) and (actor.member_id is not None or actor.seat_id is not None)


def may_manage(actor: Actor, *_objects: object) -> bool:
    """The secretariat may draft motions and prepare votes."""
    return actor.is_staff


def may_manage_prepared(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat may change, announce and open a vote that has not opened."""
    return may_manage(actor) and sheet.state is VoteState.PREPARED


def may_remind_invited(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat may remind those who could vote in an open vote if they accepted their invitation."""
    return may_manage(actor) and sheet.state is VoteState.OPEN


def may_answer_nomination(actor: Actor, option: Nominated) -> bool:
    """The person nominated, and the secretariat for it, may accept or decline."""
    return actor.is_staff or (option.user_id is not None and option.user_id == actor.user_id)


def may_withdraw(actor: Actor, sheet: Sealable) -> bool:
    """The secretariat may withdraw a vote until it closes, a secret one until its ballots are opened."""
    return may_manage(actor) and (sheet.state in {VoteState.PREPARED, VoteState.OPEN} or sheet.sealed)


def may_propose_declaring(actor: Actor) -> bool:
    """The secretariat, or whoever chairs a body."""
    return actor.is_staff or actor.has(Role.CHAIR)


def may_declare(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat and chairs may declare a result, and seat those elected."""
    own_body = actor.body_id == sheet.body_id or sheet.body_kind is BodyKind.ASSEMBLY
    return actor.is_staff or (actor.has(Role.CHAIR) and own_body)


def may_extend(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat may let an open vote close later."""
    return may_manage(actor) and sheet.state is VoteState.OPEN


def may_certify(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat and chairs may check the arithmetic of a closed vote."""
    return may_declare(actor, sheet) and sheet.state in {VoteState.CLOSED, VoteState.DECLARED}


def may_read_certificate(actor: Actor, sheet: VoteHead) -> bool:
    """Everybody may read the certificate of a declared result."""
    return may_see(actor, sheet) and sheet.state is VoteState.DECLARED


def annuls(actor: Actor, annulling: Annulling, sheet: VoteHead, appeal_bodies: Collection[int]) -> bool:
    """Whether the rule names this person: the chair of the body, the secretariat, or the chair of an appeal body."""
    if annulling == "secretariat":
        return actor.is_staff
    if annulling == "chair":
        return actor.has(Role.CHAIR) and may_declare(actor, sheet)
    return annulling == "appeal" and actor.has(Role.CHAIR) and actor.body_id in appeal_bodies


def check_annulling(
    actor: Actor, annulling: Annulling, sheet: VoteHead, appeal_bodies: Collection[int], *, annulled: bool
) -> None:
    """NotAllowedError for whom the rule does not name, RuleBrokenError for what is not declared or annulled already."""
    if not annuls(actor, annulling, sheet, appeal_bodies):
        raise NotAllowedError(_("Under the rule of this vote you cannot annul its result."))
    if annulled:
        raise RuleBrokenError(_("This result has already been annulled."))
    if sheet.state is not VoteState.DECLARED:
        raise RuleBrokenError(_("Only a declared result can be annulled. Withdraw an open vote instead."))


def may_propose_annulling(actor: Actor, sheet: VoteHead) -> bool:
    """The secretariat and chairs may annul a declared result where the rule of the vote says so."""
    return may_propose_declaring(actor) and may_see(actor, sheet) and sheet.state is VoteState.DECLARED


def sees_everything(actor: Actor) -> bool:
    """Staff prepares, the auditor checks, the chair presides: they see votes in every state."""
    return actor.is_staff or actor.has(Role.AUDITOR, Role.CHAIR)


def keeps_record(actor: Actor) -> bool:
    """The secretariat writes the papers and the auditor checks them: neither is ever kept from them."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def belongs_to(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """People of the body: every representative and seat holder for the assembly, the holders of its seats elsewhere."""
    if kind is BodyKind.ASSEMBLY:
        return actor.capacity in {Capacity.MEMBER, Capacity.SEAT}
    return actor.capacity is Capacity.SEAT and actor.body_id == body_id


def is_closed_to(actor: Actor, sheet: VoteHead) -> bool:
    """Whether the vote stays with a body to which the actor does not belong."""
    return sheet.confidential and not keeps_record(actor) and not belongs_to(actor, sheet.body_id, sheet.body_kind)


def reads_grounds(actor: Actor) -> bool:
    """Why somebody is recused tells of its business: departments, observers and the treasurer read only that it is."""
    return actor.capacity in {Capacity.MEMBER, Capacity.SEAT} or keeps_record(actor)


def takes_part(actor: Actor, sheet: VoteHead) -> bool:
    """In a discussion: members and board on what the assembly decides, a body's seats on its own, liaisons on all."""
    if is_closed_to(actor, sheet):
        return False
    return (
        sees_everything(actor)
        or actor.capacity is Capacity.LIAISON
        or belongs_to(actor, sheet.body_id, sheet.body_kind)
    )


def may_see(actor: Actor, sheet: VoteHead) -> bool:
    """Everybody may see votes that have closed (open ones those who vote, announced ones those who discuss them, all of
    them chairs; one that is closed to others only its body, the secretariat and auditors)."""
    if actor.capacity is Capacity.NONE or is_closed_to(actor, sheet):
        return False
    if sees_everything(actor) or sheet.state in {VoteState.CLOSED, VoteState.DECLARED}:
        return True
    if not sheet.opened:
        return sheet.announced and takes_part(actor, sheet)
    if sheet.body_kind is BodyKind.ASSEMBLY:
        return actor.capacity is Capacity.MEMBER
    return actor.body_id == sheet.body_id


def may_see_roll(actor: Actor, sheet: VoteHead) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read the roll of a vote that they
    may see, once it has opened."""
    inside = actor.capacity in {Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF} or actor.has(Role.AUDITOR)
    return inside and sheet.opened and may_see(actor, sheet)


def may_see_ballots(actor: Actor, sheet: VoteHead) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read named ballots once the vote
    has closed."""
    return sheet.state in {VoteState.CLOSED, VoteState.DECLARED} and may_see_roll(actor, sheet)


def sees_reasons(actor: Actor) -> bool:
    """Why a member has no vote may tell of its dues: for staff and auditor; the member reads it on its own ballot."""
    return keeps_record(actor)

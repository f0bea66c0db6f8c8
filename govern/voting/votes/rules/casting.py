"""Who may cast or replace an elector's ballot.

The first valid ballot counts. Its own caster may replace it, and so may anybody of a better (lower) rank: the delegate
or the holder of a seat before the deputies, a deputy before later deputies, and all of them before a proxy.
A seat's vote is its holder's own, so a successor cannot replace it. A member's new delegate can.
"""

from datetime import datetime
from typing import Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests.rules import check_confirmed

FIRST = 0
PROXY = 1_000_000
"""The rank of ballots cast under a proxy: behind every representative of the member itself."""
ON_PAPER = _("This vote is being held on paper. Give your ballot to the tellers.")
PREDECESSOR_VOTED = _("The previous holder of this seat has already voted. That vote stands.")
AWAY = _(
    "Only those attending the meeting can vote. If you are attending, ask the secretariat to record you as present."
)


class Gates(Protocol):
    """What is read about a person before they cast a ballot.

    ``asked_at``: from when the cluster asks for confirmed interests; ``confirmed_until``: until when this person's
    confirmation counts. ``bound``: it also acts for somebody who is recused from the vote; ``away``: the vote is held
    in a meeting in which it does not take part. ``standing_rank``, ``standing_user``: of the ballot that stands.
    """

    asked_at: datetime | None
    confirmed_until: datetime | None
    bound: bool
    away: bool
    standing_rank: int | None
    standing_user: int | None


def rank_of(actor: Actor) -> int:
    """Return the rank at which the actor casts for their member or seat, by today's appointment."""
    if actor.capacity is not Capacity.MEMBER or actor.has(Role.DELEGATE):
        return FIRST
    # Whatever number a deputy was given, they rank behind the delegate and before a proxy.
    return 1 + min(max(actor.rank, 0), PROXY - 2)


def may_replace(own: int, standing: int | None, *, same_person: bool) -> bool:
    """Return whether somebody of rank ``own`` may replace a ballot cast at rank ``standing`` (None: there is none)."""
    return standing is None or same_person or own == FIRST or own < standing


def check_rank(own: int, standing: int | None, *, same_person: bool) -> None:
    """Refuse to replace the ballot of somebody who ranks higher, and say whose ballot it is."""
    if may_replace(own, standing, same_person=same_person):
        return
    if own == PROXY:
        raise RuleBrokenError(_("The member has cast its own vote, so that is the one that counts."))
    if standing == FIRST:
        raise RuleBrokenError(_("Your voting representative has already voted. A deputy cannot change that vote."))
    raise RuleBrokenError(
        _(
            "Another deputy has already voted. Only the voting representative or a higher-ranking deputy can "
            "change that vote."
        )
    )


def check_final(standing_rank: int | None, *, may_change: bool) -> None:
    """Refuse a second ballot where the rule allows no change. The member's own still replaces that of its proxy."""
    if not may_change and standing_rank not in {None, PROXY}:
        raise RuleBrokenError(_("You have already voted. The rule for this vote does not allow changes."))


def has_predecessor_voted(actor: Actor, paper: Gates) -> bool:
    return actor.capacity is Capacity.SEAT and paper.standing_user not in {None, actor.user_id}


def check_gates(actor: Actor, paper: Gates, now: datetime) -> int:
    """Refuse a person who must confirm their interests, has a conflict, is absent or outranked; return their rank.

    The rank says whose ballot may replace whose: the delegate's goes before a deputy's, and that before a proxy's.
    """
    check_confirmed(paper.asked_at, paper.confirmed_until, now)
    return check_caster(actor, paper)


def check_caster(actor: Actor, paper: Gates) -> int:
    """Check those gates that the person cannot open themselves, and return their rank."""
    if paper.bound:
        raise RuleBrokenError(
            _(
                "You cannot take part in this vote because you also represent somebody with a conflict of interest. "
                "Another representative can vote instead."
            )
        )
    if paper.away:
        raise RuleBrokenError(AWAY)
    if has_predecessor_voted(actor, paper):
        raise RuleBrokenError(PREDECESSOR_VOTED)
    own = rank_of(actor)
    check_rank(own, paper.standing_rank, same_person=paper.standing_user == actor.user_id)
    return own


LONGEST_STATEMENT = 1000


def check_statement(reason: str) -> str:
    """Return the reason given with a ballot as it is stored, "" for none; InputError when it is too long."""
    if not reason:
        return ""
    tidied = texts.tidy(reason)
    if len(tidied) > LONGEST_STATEMENT:
        raise InputError(
            _("Shorten the reason to %(longest_reason)s characters or fewer.", longest_reason=LONGEST_STATEMENT)
        )
    return tidied

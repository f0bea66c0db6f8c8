"""Who ranks before whom among those who may cast one elector's ballot, and what stands before every ballot. Pure.

The rule: the first valid ballot stands. Its own caster may replace it, and so may whoever ranks before the caster: the
delegate (or the holder of a seat) before the deputies, a deputy before those behind it, all of them before the
holder of a proxy. Nobody replaces the ballot of somebody who ranks before them or beside them.
"""

from datetime import datetime
from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests.rules import check_confirmed

FIRST = 0
PROXY = 1_000_000
"""The rank of ballots cast under a proxy: behind every representative of the member itself."""


class Gates(Protocol):
    """What a statement that casts has read."""

    @property
    def asked_at(self) -> datetime | None:
        """From when the cluster asks for confirmed interests."""

    @property
    def confirmed_until(self) -> datetime | None:
        """Until when this person's confirmation counts."""

    @property
    def bound(self) -> bool:
        """Whether this person also acts for somebody who is recused from the vote."""

    @property
    def standing_rank(self) -> int | None:
        """The rank of the ballot that stands."""

    @property
    def standing_user(self) -> int | None:
        """Who cast it."""


def rank_of(actor: Actor) -> int:
    """The rank the actor casts at for the member or seat it acts for: as it is appointed today."""
    if actor.capacity is not Capacity.MEMBER or actor.has(Role.DELEGATE):
        return FIRST
    return 1 + min(max(actor.rank, 0), PROXY - 2)


def may_replace(own: int, standing: int | None, *, same_person: bool) -> bool:
    """Whether somebody of rank ``own`` may put its ballot in the place of the one of rank ``standing``."""
    return standing is None or same_person or own == FIRST or own < standing


def check_rank(own: int, standing: int | None, *, same_person: bool) -> None:
    """RuleBrokenError, saying whose ballot stands and who may change it."""
    if may_replace(own, standing, same_person=same_person):
        return
    if own == PROXY:
        raise RuleBrokenError(_("The member has voted itself. Only its own vote counts."))
    if standing == FIRST:
        raise RuleBrokenError(_("Your delegate has already voted. A deputy cannot change that vote."))
    raise RuleBrokenError(
        _("Another deputy has already voted. Only the delegate or a higher deputy can change that vote.")
    )


class Standing(Protocol):
    """The ballot that stands, if any, and what the rule says of changing it."""

    @property
    def may_change(self) -> bool:
        """Whether the rule lets ballots be replaced."""

    @property
    def standing_rank(self) -> int | None:
        """The rank it was cast at."""


def check_final(paper: Standing) -> None:
    """RuleBrokenError where ballots are final and one was cast; the member's own still replaces its proxy's."""
    if not paper.may_change and paper.standing_rank not in {None, PROXY}:
        raise RuleBrokenError(_("You have already voted. The rule of this vote does not allow changes."))


def check_gates(actor: Actor, paper: Gates, now: datetime) -> int:
    """The rank the actor casts at; NotAllowedError or RuleBrokenError for whom a gate is shut."""
    check_confirmed(paper.asked_at, paper.confirmed_until, now)
    if paper.bound:
        raise RuleBrokenError(
            _(
                "You also act for somebody with a conflict of interest, so you cannot vote here. Another "
                "representative can."
            )
        )
    own = rank_of(actor)
    check_rank(own, paper.standing_rank, same_person=paper.standing_user == actor.user_id)
    return own

"""Who stands in for a delegate who is away, and for how long."""

from datetime import date, timedelta
from typing import Protocol

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

LONGEST_ABSENCE = timedelta(days=92)
"""For how long a deputy has the delegate's place; who is away for longer is replaced."""


class Post(Protocol):
    """An appointment; ``valid_to`` is its last day."""

    role: Role
    valid_from: date
    valid_to: date | None


def is_deputy(post: Post) -> bool:
    """Return whether this is a deputy for a short absence, as opposed to a standing one.

    Such a deputy takes the delegate's place meanwhile: they are told of votes, and leave when the delegate does.
    """
    return post.role is Role.ALTERNATE and post.valid_to is not None and _is_short(post.valid_from, post.valid_to)


def _is_short(first: date, last: date) -> bool:
    return last - first < LONGEST_ABSENCE


def may_name_deputy(actor: Actor, member: object) -> bool:
    """Voting representatives may name who votes in their place while they are away."""
    return actor.has(Role.DELEGATE) and actor.member_id is not None and getattr(member, "id", None) == actor.member_id


def may_end_deputy(actor: Actor, member: object, appointment: Post) -> bool:
    """Voting representatives may end the appointment of such a deputy early."""
    own = getattr(appointment, "member_id", None) == actor.member_id
    return may_name_deputy(actor, member) and own and is_deputy(appointment)


def check_absence(first: date, last: date, today: date) -> None:
    """Refuse days for a deputy that are in the wrong order, have passed, or are too many for an absence."""
    if last < first:
        raise RuleBrokenError(_("The end date is before the start date. Change one of them."))
    if last < today:
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    if not _is_short(first, last):
        raise RuleBrokenError(
            _(
                "A deputy can vote on your behalf for up to %(days)s days. If you will be away for longer, ask "
                "the secretariat to appoint another voting representative.",
                days=LONGEST_ABSENCE.days,
            )
        )

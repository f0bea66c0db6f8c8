"""What a member may be and become, and who may do what with the register. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.rules import rights
from govern.people.members.rules.rights import FULL, Rights


class MemberStatus(StrEnum):
    """Where a member stands. Suspension of the vote for unpaid dues is derived (dues), never stored here."""

    APPLICANT = "applicant"
    ADMITTED = "admitted"
    ACTIVE = "active"
    SUSPENDED = "suspended"
    RESIGNED = "resigned"
    EXCLUDED = "excluded"


ON_THE_ROLL = frozenset({MemberStatus.ACTIVE, MemberStatus.SUSPENDED})
GONE = frozenset({MemberStatus.RESIGNED, MemberStatus.EXCLUDED})
JOINING = frozenset({MemberStatus.APPLICANT, MemberStatus.ADMITTED})
TRANSITIONS: dict[MemberStatus, frozenset[MemberStatus]] = {
    MemberStatus.APPLICANT: frozenset({MemberStatus.ADMITTED, MemberStatus.RESIGNED}),
    MemberStatus.ADMITTED: frozenset({MemberStatus.ACTIVE, MemberStatus.RESIGNED}),
    MemberStatus.ACTIVE: frozenset({MemberStatus.SUSPENDED, MemberStatus.RESIGNED, MemberStatus.EXCLUDED}),
    MemberStatus.SUSPENDED: frozenset({MemberStatus.ACTIVE, MemberStatus.RESIGNED, MemberStatus.EXCLUDED}),
    MemberStatus.RESIGNED: frozenset({MemberStatus.ACTIVE}),
    MemberStatus.EXCLUDED: frozenset({MemberStatus.ACTIVE}),
}
MOST_UNITS = 1_000_000
"""A count above this is a typing mistake: no member has a million beds, rooms or employees."""
FIRST_YEAR, LAST_YEAR = 1900, 2200


@dataclass(frozen=True, slots=True)
class RollMember:
    """A member as a vote sees it on the record date; ``rights``: what its class and restrictions leave."""

    id: int
    code: str
    name: str
    category_code: str
    category_name: str
    college_code: str | None
    college_name: str | None
    status: MemberStatus
    needs_mandate: bool
    public_body: bool
    rights: Rights = FULL


def why_no_vote(member: RollMember) -> str:
    """Why ``member`` has no vote on the record date, and the way out; "" when membership gives it one."""
    if member.status not in ON_THE_ROLL:
        return _("It does not belong to the cluster, so it has no vote.")
    return rights.why_no_vote(
        member.rights,
        suspended=member.status is MemberStatus.SUSPENDED,
        college=member.college_code,
        category=member.category_name,
    )


def check_move(now: MemberStatus, to: MemberStatus) -> None:
    """Raise RuleBrokenError unless a member may go from ``now`` to ``to``."""
    if to not in TRANSITIONS[now]:
        raise RuleBrokenError(_("The status of the member does not allow this change."))


def day_left(changes: Mapping[date, MemberStatus], today: date) -> date | None:
    """The first day outside of a member that is out today, else of one that will leave; None for one that stays.

    ``changes``: its status from each day on, in order.
    """
    begun = [day for day in changes if day <= today]
    if begun and changes[begun[-1]] in GONE:
        return begun[-1]
    return next((day for day, status in changes.items() if day > today and status in GONE), None)


def check_units(units: int, year: int) -> None:
    """A declared count is a whole number from 0 to a million, for a year that exists."""
    if not 0 <= units <= MOST_UNITS:
        raise RuleBrokenError(
            _("%(count)s is not possible. Enter a whole number from 0 to %(most)s.", count=units, most=MOST_UNITS)
        )
    if not FIRST_YEAR <= year <= LAST_YEAR:
        raise RuleBrokenError(_("%(year)s is not possible. Enter a year such as 2027.", year=year))


def check_period(start: date | None, end: date | None) -> None:
    """A period does not end before it begins; open ends are fine."""
    if start and end and end < start:
        raise RuleBrokenError(_("The last day, %(end)s, is before the first day, %(start)s.", end=end, start=start))


def may_read(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the register of members (why something changed only the member, the secretariat and
    auditors)."""
    return actor.capacity is not Capacity.NONE


def may_manage_members(actor: Actor, *_objects: object) -> bool:
    """The secretariat may write the register of members, examine applications, and name who acts for a member."""
    return actor.is_staff


def may_see_state(actor: Actor) -> bool:
    """Who sees whether a member's vote is suspended: members, board, staff, auditors; no liaison."""
    return actor.capacity in {Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF} or actor.has(Role.AUDITOR, Role.TREASURER)


def may_see_money(actor: Actor, member_id: int) -> bool:
    """Who sees what a member owes: its own people, the secretariat, the treasurer, the auditors."""
    return actor.member_id == member_id or actor.is_staff or actor.has(Role.AUDITOR, Role.TREASURER)


def may_see_reasons(actor: Actor, member_id: int) -> bool:
    """Who reads why a status, a class or a vote changed: the member's own people, the secretariat, the auditor.

    Others, who compete with it, see what holds since when. Whoever decides reads the reason in the papers of the vote.
    """
    return actor.member_id == member_id or actor.is_staff or actor.has(Role.AUDITOR)

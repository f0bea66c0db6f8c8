"""What a member may be and become, and who may do what with the register. Pure."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tables.headings import key_of
from govern.tariffs.years import add_months

# --- What a membership gives: votes or not, by class, status and restriction; how the status changes.

WARN_DAYS = (90, 30)
"""Days before a licence ends at which its member and the secretariat are told."""
SOON = WARN_DAYS[0]


@dataclass(frozen=True, slots=True)
class ByLaws:
    """The by-laws' figures about membership. ``inside_percent``: share of members sited in the territory to keep.

    ``contact_months``: how long the contact of an applicant who did not become a member is kept.
    """

    decision_months: int = 3
    appeal_days: int = 30
    notice_months: int = 0
    change_days: int = 15
    inside_percent: int = 80
    open_to_public: bool = True
    contact_months: int = 12


@dataclass(frozen=True, slots=True)
class Rights:
    """What a class gives, as the roll reads it; the defaults are those of a member without a class.

    ``in_colleges``: the cluster votes in colleges, so who is in none has no vote. Without any all vote together.
    """

    name: str = ""
    votes: bool = True
    restricted: str = ""
    in_colleges: bool = True


FULL = Rights()
"""The rights of a member without a class: it votes, nothing restricts it."""


def why_no_vote_by_rights(rights: Rights, *, suspended: bool, college: str | None, category: str) -> str:
    """Why membership itself gives no vote, and the way out; "" when it does (dues are another matter)."""
    if suspended:
        return _("The membership is suspended, so it has no vote. Ask the secretariat.")
    if rights.restricted:
        return _("The right to vote is restricted: %(reason)s.", reason=rights.restricted)
    if not rights.votes:
        return _("Members of the class %(name)s have no vote. Ask the secretariat.", name=rights.name)
    if college is None and rights.in_colleges:
        return _(
            "The category %(category)s belongs to no college yet, so its members have no vote. Ask the secretariat.",
            category=category,
        )
    return ""


def check_order(on: date, later: Sequence[date]) -> None:
    """A change of status is entered in the order in which it takes effect, so that history never contradicts itself."""
    if later and on < max(later):
        raise RuleBrokenError(_("A change from %(day)s is recorded already. Choose a later day.", day=max(later)))


def check_notice(notice_on: date | None, on: date, months: int) -> None:
    """Who resigns gives notice ``months`` before it takes effect; 0 months: at any time."""
    if not months:
        return
    if notice_on is None:
        raise RuleBrokenError(
            _("Enter the day of the notice: a resignation takes effect %(months)s months after it.", months=months)
        )
    earliest = add_months(notice_on, months)
    if on < earliest:
        raise RuleBrokenError(
            _(
                "With notice given on %(day)s, a resignation takes effect on %(earliest)s at the earliest.",
                day=notice_on,
                earliest=earliest,
            )
        )


def check_document(document: str) -> None:
    """Nobody is excluded, merged, restricted or taken back without a document."""
    if not document.strip():
        raise RuleBrokenError(_("Name the decision or the contract behind it, such as its number."))


def check_succession(left: int, right: int, *, gone: bool) -> None:
    """A member is absorbed by another one that still belongs to the cluster."""
    if left == right:
        raise RuleBrokenError(_("A member cannot be merged into itself."))
    if gone:
        raise RuleBrokenError(_("The successor has left the cluster. Choose one that belongs to it."))


def late_notice(changed_on: date, recorded_on: date, days: int) -> int:
    """How many days too late a change of representative was notified; 0 when in time (LAG Kvarnerski otoci: 15)."""
    return max(0, (recorded_on - changed_on).days - days)


def warning_due(valid_to: date | None, today: date) -> int | None:
    """Which warning is due for a licence with this last day: 90, 30, 0 (expired yesterday or before), or None."""
    if valid_to is None:
        return None
    left = (valid_to - today).days
    if left < 0:
        return 0
    return min((days for days in WARN_DAYS if left <= days), default=None)


# --- What a member may be and become, and who may do what with the register.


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
    return why_no_vote_by_rights(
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


# --- Days and months of by-laws.

_DAY = timedelta(days=1)


def last_day(first: date, months: int) -> date | None:
    """Of what begins on ``first`` and lasts so many months, such as 31 December of a year; None for 0, without an end.

    Where the last month is too short it ends with that month: a month from 31 January on 28 February.
    """
    return max(add_months(first, months) - _DAY, add_months(first - _DAY, months)) if months else None


# --- Whom a text means that names a member.


class Named(Protocol):
    """What a member is called by."""

    id: int
    code: str
    name: str


def by_text(members: Collection[Named]) -> dict[str, int]:
    """Key of each member by ``key_of`` its code and of its name, where it bears that alone."""
    names = Counter(key_of(member.name) for member in members)
    alone = {key_of(member.name): member.id for member in members if names[key_of(member.name)] == 1}
    return alone | {key_of(member.code): member.id for member in members}

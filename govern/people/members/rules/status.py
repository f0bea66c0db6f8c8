"""The statuses of a member, and the rules for changing from one to another."""

from collections.abc import Mapping, Sequence
from datetime import date
from enum import StrEnum

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.tariffs.years import add_months


def check_order(on: date, recorded_days: Sequence[date]) -> None:
    """Refuse a change that would take effect before one already recorded, so that history never contradicts itself."""
    if not recorded_days:
        return
    latest = max(recorded_days)
    if on < latest:
        raise RuleBrokenError(
            _("A change effective from %(day)s has already been recorded. Choose a later date.", day=latest)
        )


def check_notice(notice_on: date | None, on: date, months: int) -> None:
    """Refuse a resignation that takes effect less than ``months`` after its notice. 0 months need no notice."""
    if notice_on is None and not months:
        return
    if notice_on is None:
        raise RuleBrokenError(
            ngettext(
                "Enter the date notice was given: a resignation takes effect %(num)s month later.",
                "Enter the date notice was given: a resignation takes effect %(num)s months later.",
                months,
            )
        )
    earliest = add_months(notice_on, months)
    if on < earliest:
        raise RuleBrokenError(
            _(
                "If notice was given on %(day)s, the resignation cannot take effect before %(earliest)s.",
                day=notice_on,
                earliest=earliest,
            )
        )


def check_document(document: str) -> None:
    """Refuse an exclusion, its end, a merger or a restriction that names no decision or contract."""
    if not document.strip():
        raise RuleBrokenError(_("Identify the decision or contract behind this change, for example by its number."))


def check_succession(absorbed_id: int, successor_id: int, *, gone: bool) -> None:
    """Refuse to merge a member into itself, or into a successor that is ``gone`` from the cluster."""
    if absorbed_id == successor_id:
        raise RuleBrokenError(_("A member cannot be merged into itself."))
    if gone:
        raise RuleBrokenError(_("The successor has left the cluster. Choose one that is still a member."))


class MemberStatus(StrEnum):
    """The status of a member. That its vote is suspended for unpaid dues is derived in ``dues``, not stored."""

    APPLICANT = "applicant"
    ADMITTED = "admitted"
    ACTIVE = "active"
    SUSPENDED = "suspended"
    RESIGNED = "resigned"
    EXCLUDED = "excluded"
    MISTAKEN = "mistaken"
    """It never was a member, on any day, and is kept only because invoices or rolls name it."""


ON_THE_ROLL = frozenset({MemberStatus.ACTIVE, MemberStatus.SUSPENDED})
GONE = frozenset({MemberStatus.RESIGNED, MemberStatus.EXCLUDED, MemberStatus.MISTAKEN})
JOINING = frozenset({MemberStatus.APPLICANT, MemberStatus.ADMITTED})
TRANSITIONS: dict[MemberStatus, frozenset[MemberStatus]] = {
    MemberStatus.APPLICANT: frozenset({MemberStatus.ADMITTED, MemberStatus.RESIGNED}),
    MemberStatus.ADMITTED: frozenset({MemberStatus.ACTIVE, MemberStatus.RESIGNED}),
    MemberStatus.ACTIVE: frozenset({MemberStatus.SUSPENDED, MemberStatus.RESIGNED, MemberStatus.EXCLUDED}),
    MemberStatus.SUSPENDED: frozenset({MemberStatus.ACTIVE, MemberStatus.RESIGNED, MemberStatus.EXCLUDED}),
    MemberStatus.RESIGNED: frozenset({MemberStatus.ACTIVE}),
    MemberStatus.EXCLUDED: frozenset({MemberStatus.ACTIVE}),
    MemberStatus.MISTAKEN: frozenset(),
}


def check_move(now: MemberStatus, to: MemberStatus) -> None:
    """Refuse a change from the status ``now`` to the status ``to`` unless ``TRANSITIONS`` allows it."""
    if to not in TRANSITIONS[now]:
        raise RuleBrokenError(_("You cannot make this change because of the member's current status."))


def check_real(name: str, status: MemberStatus) -> None:
    """Refuse to book anything for a member that was entered by mistake."""
    if status is MemberStatus.MISTAKEN:
        raise RuleBrokenError(_("%(name)s was entered by mistake. Choose another member.", name=name))


def day_left(changes: Mapping[date, MemberStatus], today: date) -> date | None:
    """Return the first day outside the cluster of a member that has left or will leave; None for one that stays.

    ``changes``: the member's status from each day on, oldest first.
    """
    begun = [day for day in changes if day <= today]
    if begun and changes[begun[-1]] in GONE:
        return begun[-1]
    # An earlier departure does not count: the member has come back since.
    for day, status in changes.items():
        if day > today and status in GONE:
            return day
    return None


def check_reason(reason: str) -> None:
    """Refuse a change of status, class or right to vote that gives no reason."""
    if not reason.strip():
        raise RuleBrokenError(_("Give a reason, such as the decision, letter or rule behind this change."))

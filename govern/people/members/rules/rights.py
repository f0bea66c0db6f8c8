"""What a membership gives: votes or not, by class, status and restriction; how the status changes. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months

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


def why_no_vote(rights: Rights, *, suspended: bool, college: str | None, category: str) -> str:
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

"""Who may make the recovery key, and when a backup may leave the server."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

PROBATION = timedelta(days=14)
"""The secretariat appoints people, and could appoint a straw man. Others get this long to notice."""
SEALED = _(
    "The server holds sealed ballots from a secret vote, and they must not leave it. "
    "You can download a backup once the ballots have been opened."
)


@dataclass(frozen=True, slots=True)
class RecoveryKey:
    """The public half of the key, and who has made it when."""

    public: str
    user_id: int
    maker: str
    at: datetime


def needs_key(key: RecoveryKey | None, overseer_ids: Collection[int]) -> bool:
    """Tell whether no auditor or chair of today, outside the secretariat, holds a key."""
    return key is None or key.user_id not in overseer_ids


def check_maker(  # noqa: PLR0913 - the facts that decide
    user_id: int,
    *,
    staff: Collection[int],
    appointed: Mapping[int, datetime],
    present: RecoveryKey | None,
    now: datetime,
    corrected_at: datetime | None = None,
) -> None:
    """Refuse unless this auditor or chair may make the key.

    ``appointed``: when each person was first recorded as an auditor or a chair, whether or not they still are.
    ``corrected_at``: when the secretariat gave this person another email address, which starts their wait again.
    """
    if user_id in staff:
        raise RuleBrokenError(_("You also work in the secretariat, so another auditor or chair must create the key."))
    may_from = max(appointed[user_id], corrected_at or appointed[user_id]) + PROBATION
    # In the first days of a cluster everybody is new, and somebody has to begin.
    has_forerunner = any(at + PROBATION <= now for at in appointed.values())
    replaces_another = present is not None and present.user_id != user_id
    if now < may_from and (has_forerunner or replaces_another):
        raise RuleBrokenError(
            _(
                "You were appointed only recently. You can create the key from %(time)s, or another "
                "auditor or chair can create it.",
                time=may_from,
            )
        )


def explain_no_download(key: RecoveryKey | None, *, staff: Collection[int], has_sealed_ballots: bool) -> str:
    """Say why no backup may be downloaded now; "" if one may."""
    if key is None:
        return _("An auditor or a chair must create the recovery key first.")
    if key.user_id in staff:
        return _("%(name)s has the recovery key and now works in the secretariat. A new key is needed.", name=key.maker)
    if has_sealed_ballots:
        return SEALED
    return ""

"""Why a debt is reduced, and what becomes of the wish to reduce it. Pure."""

from dataclasses import dataclass
from enum import Enum, StrEnum, auto

from govern.kernel.messages import gettext as _


class Cause(StrEnum):
    """Why less is to be paid, which decides how it is booked.

    bank_fee: bank charges that count as paid. credit: a credit note, and so less income. write_off: a loss.
    """

    BANK_FEE = "bank_fee"
    CREDIT = "credit"
    WRITE_OFF = "write_off"


CAUSE_NAMES = {Cause.BANK_FEE: _("Bank fee"), Cause.CREDIT: _("Invoice reduction"), Cause.WRITE_OFF: _("Write-off")}


class Verdict(Enum):
    AT_ONCE = auto()
    WAITS = auto()
    REFUSED = auto()


@dataclass(frozen=True, slots=True)
class Leeway:
    """What decides whether one person may forgive a member money. ``small_minor``: what is left of the small amount."""

    is_own_member: bool
    small_minor: int
    has_second_person: bool

    def judge(self, minor: int) -> Verdict:
        """Say what becomes of a bank fee, a credit or a write-off of so much. Nothing ever waits for nobody."""
        if self.is_own_member:
            return Verdict.WAITS if self.has_second_person else Verdict.REFUSED
        if minor > self.small_minor and self.has_second_person:
            return Verdict.WAITS
        return Verdict.AT_ONCE


def explain_own_member(name: str) -> str:
    """Say why a reduction is refused, and what to do instead."""
    return _(
        "You act for %(name)s, so you cannot reduce its debt, and there is nobody else to approve the reduction. "
        "Leave the amount outstanding, or first appoint a treasurer under People.",
        name=name,
    )

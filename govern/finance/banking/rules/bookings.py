"""What a line can be booked as, and how it may be divided among members."""

from enum import StrEnum

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


class BookingKind(StrEnum):
    """What a line was booked as. known: a payment, refund or entry that was recorded before the bank brought it."""

    PAYMENT = "payment"
    KNOWN = "known"
    RETURN = "return"
    REFUND = "refund"
    WITHHELD = "withheld"
    CHARGE = "charge"
    OTHER = "other"
    NOT_OURS = "not_ours"


def check_parts(amount_minor: int, parts: list[tuple[int, int]], kept_minor: int = 0) -> None:
    """Refuse parts (member id, minor units) that are not above 0, repeat a member or miss the sum that was sent.

    ``kept_minor``: what banks deducted on the way. It must be less than what arrived.
    """
    if not 0 <= kept_minor < max(amount_minor, 1):
        raise RuleBrokenError(_("Bank charges must be less than the payment."))
    if amount_minor <= 0:
        raise RuleBrokenError(_("Only incoming money can be booked as a payment."))
    if not parts or any(minor <= 0 for _member, minor in parts):
        raise RuleBrokenError(_("Each amount must be more than 0."))
    if len({member for member, _minor in parts}) != len(parts):
        raise RuleBrokenError(_("List each member only once."))
    if sum(minor for _member, minor in parts) != amount_minor + kept_minor:
        raise RuleBrokenError(_("The amounts do not add up to the full payment."))

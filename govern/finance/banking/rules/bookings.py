"""What a line can be booked as."""

from enum import StrEnum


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

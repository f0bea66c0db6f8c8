"""Whose money a bank line is, which movements are known already, and who may do what. Pure."""

from enum import StrEnum

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


class BookingKind(StrEnum):
    """What a line was booked as. known: it is a payment or a refund that was recorded before the bank brought it."""

    PAYMENT = "payment"
    KNOWN = "known"
    RETURN = "return"
    REFUND = "refund"
    WITHHELD = "withheld"
    CHARGE = "charge"
    OTHER = "other"
    NOT_OURS = "not_ours"


def check_parts(amount_minor: int, parts: list[tuple[int, int]], kept_minor: int = 0) -> None:
    """The parts (member id, minor units) of money received: above 0, each member once, together the whole line.

    ``kept_minor``: what banks kept of it, less than arrived.
    """
    if not 0 <= kept_minor < max(amount_minor, 1):
        raise RuleBrokenError(_("Bank charges must be less than the payment."))
    if amount_minor <= 0:
        raise RuleBrokenError(_("Only money in can be a payment."))
    if not parts or any(minor <= 0 for _member, minor in parts):
        raise RuleBrokenError(_("Each amount must be above 0."))
    if len({member for member, _minor in parts}) != len(parts):
        raise RuleBrokenError(_("Name each member once."))
    if sum(minor for _member, minor in parts) != amount_minor + kept_minor:
        raise RuleBrokenError(_("The sum of the amounts is not the whole payment."))


def may_manage_bank(actor: Actor, *_objects: object) -> bool:
    """The secretariat may import bank statements and say whose money a payment is."""
    return actor.is_staff


def may_read_bank(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read bank statements."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)

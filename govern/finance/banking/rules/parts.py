"""The parts of a booking: whose money it is, or what it was for. Pure.

Each part has ``minor``, signed as on a bank statement: above 0 for money in, below 0 for money out.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import ClassVar, NamedTuple

from govern.finance.ledger.rules.chart import BANK_CHARGES, DUES_FUND
from govern.finance.ledger.rules.entries import Use
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class MemberPart:
    """A member's payment, or below 0 a refund. ``named``: what was typed for the member, such as an invoice."""

    member_id: int
    minor: int
    named: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class AccountPart:
    """Income, a cost or a transfer, booked on an account of the chart."""

    account: str
    minor: int
    fund: str = DUES_FUND
    text: str = ""
    use: Use | None = None

    @property
    def place(self) -> tuple[str, str, str]:
        """Where it is booked: account, fund, and the key of its use."""
        return self.account, self.fund, self.use.key if self.use else ""

    @property
    def is_charge(self) -> bool:
        """Whether these are the bank's charges, with nothing more said about them."""
        return self == AccountPart(BANK_CHARGES, self.minor)


@dataclass(frozen=True, slots=True)
class ReturnPart:
    """A payment that the bank has taken back. ``charges_minor``: those typed with the return of a direct debit."""

    payment_id: int
    minor: int
    charges_minor: int = 0
    reason: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class EntryPart:
    """So much of an entry that is in the books already. The line confirms it, and adds no money."""

    entry_id: int
    minor: int


@dataclass(frozen=True, slots=True)
class SettlingPart:
    """So much of a cost that the books have as unpaid, or of a refund that is due. ``debt_id``: its leg."""

    debt_id: int
    entry_id: int
    minor: int


@dataclass(frozen=True, slots=True)
class DebitPart:
    """The money of direct debits of ours."""

    debit_ids: tuple[int, ...]
    minor: int


@dataclass(frozen=True, slots=True)
class WithheldPart:
    """Tax that a member kept back. It counts as paid, but never reaches the bank."""

    member_id: int
    tax_minor: int
    minor: ClassVar[int] = 0


Part = MemberPart | AccountPart | ReturnPart | EntryPart | SettlingPart | DebitPart | WithheldPart


def sum_parts(parts: Iterable[Part]) -> int:
    return sum(part.minor for part in parts)


def check_parts(parts: Sequence[Part], total_minor: int, currency: str) -> None:
    """Refuse parts that are empty, repeat a member, or do not add up to the money that moved."""
    if not parts:
        raise RuleBrokenError(_("Enter a member or choose an account."))
    if any(part.minor == 0 for part in parts if not isinstance(part, WithheldPart)):
        raise RuleBrokenError(_("Each amount must be more than 0."))
    members = [part.member_id for part in parts if isinstance(part, MemberPart)]
    if len(set(members)) != len(members):
        raise RuleBrokenError(_("List each member only once."))
    if sum_parts(parts) != total_minor:
        direction = 1 if total_minor > 0 else -1
        raise RuleBrokenError(
            _(
                "The parts add up to %(parts)s, but the transaction is for %(total)s. Change an amount or add a part.",
                parts=Money(direction * sum_parts(parts), currency),
                total=Money(abs(total_minor), currency),
            )
        )


def with_charges(parts: Sequence[Part], total_minor: int) -> list[Part]:
    """Return the parts, and as the bank's charges whatever they leave of the total."""
    rest_minor = total_minor - sum_parts(parts)
    if not rest_minor:
        return list(parts)
    return [*parts, AccountPart(BANK_CHARGES, rest_minor)]


class KeptFee(NamedTuple):
    member_id: int
    minor: int


def find_kept_fee(parts: Sequence[Part]) -> KeptFee | None:
    """Return the charges by which one member is credited with more than arrived.

    Those of a payout for several members, of direct debits or of money that is in the books already are nobody's debt.
    """
    payers = [part for part in parts if isinstance(part, MemberPart) and part.minor > 0]
    charges = [part for part in parts if isinstance(part, AccountPart) and part.is_charge and part.minor < 0]
    is_ours = any(isinstance(part, ReturnPart | DebitPart | EntryPart) for part in parts)
    if len(payers) != 1 or not charges or is_ours:
        return None
    return KeptFee(payers[0].member_id, -sum_parts(charges))


def confirm_in_part(parts: Sequence[Part], total_minor: int) -> list[Part]:
    """If less money moved than the parts say, take only a part of the last entry or unpaid cost among them."""
    fitted = list(parts)
    surplus_minor = sum_parts(parts) - total_minor
    for position, part in reversed(list(enumerate(parts))):
        is_set_off = isinstance(part, SettlingPart) and part.minor * total_minor < 0
        if isinstance(part, EntryPart | SettlingPart) and not is_set_off:
            if is_within(part.minor - surplus_minor, part.minor):
                fitted[position] = replace(part, minor=part.minor - surplus_minor)
            break
    return fitted


def is_within(minor: int, whole_minor: int) -> bool:
    """Return whether an amount is some or all of another, in the same direction."""
    return 0 < minor <= whole_minor or whole_minor <= minor < 0

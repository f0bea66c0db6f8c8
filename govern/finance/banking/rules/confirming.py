"""Which money in the books a line of a statement may confirm. Pure."""

from dataclasses import dataclass
from datetime import date


@dataclass(frozen=True, slots=True)
class Unconfirmed:
    """What no line has confirmed of an entry on the ledger ``account``: money in, or below 0 money out.

    ``is_awaited``: the account has statements, and they begin no later than the entry.
    ``is_transfer``: the entry moves money between two accounts of the cluster.
    """

    entry_id: int
    on: date
    text: str
    account: str
    minor: int
    member_id: int | None = None
    is_awaited: bool = True
    is_transfer: bool = False

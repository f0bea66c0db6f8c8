"""Opening and closing balance of a table that shows the balance after every row, in either order."""

from collections.abc import Sequence
from dataclasses import replace

from govern.bankfiles.model import Draft, Entry
from govern.kernel.messages import gettext as _


def running_balances(draft: Draft, beside: Sequence[tuple[int | None, int]]) -> None:
    """Set the balances of ``draft`` from what stands beside its entries, oldest or newest first: balance and fee.

    A fee belongs to its entry where the balances follow only with it. Doubtful balances are told: where they contradict
    the amounts, the opening is taken from the oldest row, so that the chain says it.
    """
    if not draft.entries or len(beside) != len(draft.entries):
        return
    balances = [balance for balance, _fee in beside]
    if balances[0] is None or balances[-1] is None:
        return
    rising, falling = _ways(balances, draft.entries)
    if not rising and not falling and any(fee for _balance, fee in beside):
        charged = [_with_fee(entry, fee) for entry, (_balance, fee) in zip(draft.entries, beside, strict=True)]
        if any(_ways(balances, charged)):
            draft.entries = charged
            rising, falling = _ways(balances, charged)
    entries = draft.entries
    newest_first = falling if falling != rising else entries[0].date > entries[-1].date
    if newest_first:
        draft.opening, draft.closing = balances[-1] - entries[-1].amount_minor, balances[0]
    else:
        draft.opening, draft.closing = balances[0] - entries[0].amount_minor, balances[-1]
    draft.closed_on = max(entry.date for entry in entries)
    if not rising and not falling:
        draft.warn(_("The balances beside the rows do not follow from the amounts."))


def _with_fee(entry: Entry, fee: int) -> Entry:
    """The entry with what the bank kept: the payment and the charge are its parts."""
    if not fee:
        return entry
    details = (*entry.details, entry.details[0].charge_of(-fee))
    return replace(entry, amount_minor=entry.amount_minor - fee, details=details)


def _ways(balances: list[int | None], entries: list[Entry]) -> tuple[bool, bool]:
    """Whether the balances follow from the amounts read downwards, and upwards."""
    amounts = [entry.amount_minor for entry in entries]
    return _chains(balances, amounts), _chains(balances[::-1], amounts[::-1])


def _chains(balances: list[int | None], amounts: list[int]) -> bool:
    """Whether each balance is the one before plus the amount; rows without a balance are passed over."""
    running: int | None = None
    for balance, amount in zip(balances, amounts, strict=True):
        running = balance if running is None else running + amount
        if balance is not None and balance != running:
            return False
    return True

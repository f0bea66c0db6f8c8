"""Opening and closing balance of a table that shows the balance after every row, in either order."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from govern.bankfiles.model import Draft, Entry
from govern.kernel.messages import gettext as _


def running_balances(draft: Draft, beside: Sequence[tuple[int | None, int]]) -> None:
    """Set the opening and closing balance of ``draft`` from the (balance, fee) that is beside each of its entries."""
    if not draft.entries or len(beside) != len(draft.entries):
        return
    balances = [balance for balance, _fee in beside]
    top_balance = balances[0]
    bottom_balance = balances[-1]
    if top_balance is None or bottom_balance is None:
        return
    fits_downwards, fits_upwards = _ways(balances, draft.entries)
    if not fits_downwards and not fits_upwards and any(fee for _balance, fee in beside):
        # Some banks state the amount before their fee. That shows only in balances that follow with the fee alone.
        charged = [_with_fee(entry, fee) for entry, (_balance, fee) in zip(draft.entries, beside, strict=True)]
        fits_downwards, fits_upwards = _ways(balances, charged)
        if fits_downwards or fits_upwards:
            draft.entries = charged
    top = draft.entries[0]
    bottom = draft.entries[-1]
    if fits_downwards != fits_upwards:
        newest_first = fits_upwards
    else:
        # The balances fit both ways or neither, so the days have to tell the order.
        newest_first = top.date > bottom.date
    # A row shows the balance after its entry, so the opening is the oldest row's balance less its amount.
    if newest_first:
        draft.opening = bottom_balance - bottom.amount_minor
        draft.closing = top_balance
    else:
        draft.opening = top_balance - top.amount_minor
        draft.closing = bottom_balance
    draft.closed_on = max(entry.date for entry in draft.entries)
    if not fits_downwards and not fits_upwards:
        draft.warn(_("The running balances do not match the amounts."))


def _with_fee(entry: Entry, fee: int) -> Entry:
    """Return the entry less the bank's fee, with the payment and the charge as its parts."""
    if not fee:
        return entry
    details = (*entry.details, entry.details[0].charge_of(-fee))
    return replace(entry, amount_minor=entry.amount_minor - fee, details=details)


def _ways(balances: list[int | None], entries: list[Entry]) -> tuple[bool, bool]:
    """Return whether the balances follow from the amounts when read downwards, and when read upwards."""
    amounts = [entry.amount_minor for entry in entries]
    return chains(balances, amounts), chains(balances[::-1], amounts[::-1])


def chains(balances: Iterable[int | None], amounts: Iterable[int]) -> bool:
    """Return whether each balance is the one before plus the amount. Rows without a balance are passed over."""
    running: int | None = None
    for balance, amount in zip(balances, amounts, strict=True):
        if running is None:
            running = balance
        else:
            running += amount
        if balance is not None and balance != running:
            return False
    return True

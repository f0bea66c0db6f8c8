"""The to-do item about bank transactions that nobody has matched yet."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Select, func, select

from govern.database.statements import build_once, fetch_rows
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.lines import is_open
from govern.finance.banking.rules.access import may_manage_bank
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind

BANK_LINES = PendingKind(name="bank", menu_entry="bank", icon="banknote", action=_("Match"))


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if not may_manage_bank(actor):
        return
    [(count,)] = fetch_rows(_count_open_lines())
    if count:
        headline = ngettext("%(num)s bank transaction to match", "%(num)s bank transactions to match", count)
        yield PendingItem(BANK_LINES, headline, link_to("banking.queue"), count=count)


@build_once
def _count_open_lines() -> Select[int]:
    return select(func.count(BankLine.id)).where(is_open())

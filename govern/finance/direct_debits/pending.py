"""The to-do items about batches that have not gone to the bank. Their members wait, and are not reminded."""

from collections.abc import Iterator
from datetime import date, timedelta

from sqlalchemy import Select, select

from govern.database.statements import build_once, fetch_rows
from govern.finance.direct_debits.models import DebitBatch
from govern.finance.dues.rules.access import may_manage_dues
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingItem, PendingKind

UNSENT = PendingKind(name="debit_batch", menu_entry="dues", icon="banknote", action=_("View"))


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if not may_manage_dues(actor):
        return
    for batch_id, message, collect_on in fetch_rows(_select_unsent()):
        headline = _("Send direct debit batch %(message)s to the bank", message=message)
        link = link_to("direct_debits.batch", batch_id=batch_id)
        yield PendingItem(UNSENT, headline, link, due_on=collect_on - timedelta(days=1))


@build_once
def _select_unsent() -> Select[int, str, date]:
    batches = select(DebitBatch.id, DebitBatch.message, DebitBatch.collect_on)
    return batches.where(DebitBatch.sent_on.is_(None), DebitBatch.withdrawn_on.is_(None)).order_by(DebitBatch.id)

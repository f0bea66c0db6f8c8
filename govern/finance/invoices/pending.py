"""The to-do item that asks a cluster once whether its bills are invoices or payment notices."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists

from govern.finance.invoices.models import Billing
from govern.finance.invoices.rules.access import may_manage_billing
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.pending import PendingItem, PendingKind, RareItems

CHOICE = PendingKind(name="billing", menu_entry="dues", icon="receipt-text", action=_("Answer"))


def _ask(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    question = pgettext("tax invoice", "Does your accountant or another program issue your tax invoices?")
    yield PendingItem(CHOICE, question, link_to("invoices.billing"))


# A cluster without billing details meets the question when it enters them.
OPEN_CHOICE = RareItems(may_manage_billing, exists(Billing.id) & ~exists().where(Billing.issues != ""), _ask)

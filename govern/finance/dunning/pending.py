"""The to-do items about reminders that are due, or must be posted."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists

from govern.finance.dunning.queries import IS_TO_POST, list_cases, list_letters, preview
from govern.finance.dunning.rules.access import may_remind
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.services.cluster.queries import get_cluster

REMINDERS = PendingKind(name="reminders", menu_entry="dues", icon="bell", action=_("View"))
LETTERS = PendingKind(name="reminder_letters", menu_entry="dues", icon="mail", action=_("View"))


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield one item while members are due for a reminder, with what stops the sending, if anything does."""
    if not may_remind(actor):
        return
    cases = list_cases(today)
    if not cases:
        return
    found = preview(today, get_cluster().currency, cases)
    if found.due:
        headline = ngettext("Remind %(num)s member in arrears", "Remind %(num)s members in arrears", len(found.due))
        yield PendingItem(REMINDERS, headline, link_to("dunning.index"), detail=found.stopped)


def _list_letters(_actor: Actor, today: date) -> Iterator[PendingItem]:
    if letters := list_letters(today):
        headline = ngettext("Post %(num)s reminder", "Post %(num)s reminders", len(letters))
        yield PendingItem(LETTERS, headline, link_to("dunning.sent"))


LETTERS_TO_POST = RareItems(may_remind, exists().where(IS_TO_POST), _list_letters)

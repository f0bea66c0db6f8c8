"""To-do items about emails that do not arrive."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Select, distinct, func, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import is_paused, is_undelivered, waits_in_pause

BAD_ADDRESSES = PendingKind(name="mail", menu_entry="people", icon="mail", action=_("See what to do"))
MAIL_PAUSED = PendingKind(name="mail_paused", menu_entry="people", icon="mail", action=_("See why"))


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if actor.is_staff:
        yield from _bad_addresses()
        yield from _paused_mails()


def _bad_addresses() -> Iterator[PendingItem]:
    [(count, first_address)] = fetch_rows(_count_bad_addresses())
    if not count:
        return
    yield PendingItem(
        BAD_ADDRESSES,
        headline=ngettext("%(num)s email address does not work", "%(num)s email addresses do not work", count),
        link=link_to("overview.undelivered"),
        detail=first_address if count == 1 else "",
        count=count,
    )


@build_once
def _count_bad_addresses() -> Select[int, str]:
    return select(func.count(distinct(Mail.to)), func.min(Mail.to)).where(is_undelivered())


def _paused_mails() -> Iterator[PendingItem]:
    [(count, all_wait)] = fetch_rows(_count_paused_mails())
    if not count:
        return
    if all_wait:
        headline = ngettext(
            "Emails are not being sent: %(num)s email is waiting",
            "Emails are not being sent: %(num)s emails are waiting",
            count,
        )
    else:
        headline = ngettext(
            "The mail server is rejecting %(num)s email", "The mail server is rejecting %(num)s emails", count
        )
    yield PendingItem(MAIL_PAUSED, headline, link_to("overview.undelivered"))


@build_once
def _count_paused_mails() -> Select[int, bool]:
    return select(func.count(Mail.id), is_paused()).where(waits_in_pause())

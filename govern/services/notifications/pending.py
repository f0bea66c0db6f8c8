"""To-do items about emails that do not arrive."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Select, distinct, exists, func, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import is_paused, is_undelivered, waits_in_pause

BAD_ADDRESSES = PendingKind(name="mail", menu_entry="people", icon="mail", action=_("See what to do"))
MAIL_PAUSED = PendingKind(name="mail_paused", menu_entry="people", icon="mail", action=_("See why"))


def _bad_addresses(_actor: Actor, _today: date) -> Iterator[PendingItem]:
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


def _paused_mails(_actor: Actor, _today: date) -> Iterator[PendingItem]:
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


MAIL_TROUBLE = {
    BAD_ADDRESSES.name: RareItems(lambda actor: actor.is_staff, exists().where(is_undelivered()), _bad_addresses),
    MAIL_PAUSED.name: RareItems(lambda actor: actor.is_staff, exists().where(waits_in_pause()), _paused_mails),
}

"""The to-do item about members who take part less and less."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Select, func, select

from govern.database.statements import build_once, fetch_rows
from govern.insights.models import Engagement
from govern.insights.queries.engagement import needs_a_talk
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind

MEMBERS_TO_CALL = PendingKind(name="engagement", menu_entry="members", icon="users", action=_("See who to call"))


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if not actor.is_staff:
        return
    [(count,)] = fetch_rows(_count_members_to_call(today))
    if count:
        headline = ngettext(
            "%(num)s member has low or falling participation",
            "%(num)s members have low or falling participation",
            count,
        )
        yield PendingItem(MEMBERS_TO_CALL, headline, link_to("insights.members"))


@build_once
def _count_members_to_call(today: date) -> Select[int]:
    return select(func.count()).select_from(Engagement).where(needs_a_talk(today))

"""The to-do item about advice from releases in which it took effect."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists

from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.voting.votes.queries.advice import IS_UNCHECKED, list_unchecked_advice
from govern.voting.votes.rules.decisions import may_manage_register

EARLIER_ADVICE = PendingKind(name="advice", menu_entry="votes", icon="scale", action=pgettext("verb", "Check"))


def _list_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if list_unchecked_advice(actor):
        yield PendingItem(
            EARLIER_ADVICE,
            _("Do any earlier advisory votes need to be confirmed by a binding vote?"),
            link_to("votes.earlier_advice"),
        )


ADVICE_TO_CHECK = RareItems(may_manage_register, exists().where(IS_UNCHECKED), _list_items)

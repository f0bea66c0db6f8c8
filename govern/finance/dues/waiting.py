"""The to-do item of whoever has asked for a reduction. The member is reminded and can lose its vote meanwhile."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists

from govern.finance.dues.queries.reductions import IS_WAITING, list_waiting
from govern.finance.dues.rules.access import may_manage_dues
from govern.finance.dues.second_person import describe_reliefs
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.accounts.queries.answerers import Answerers
from govern.services.cluster.queries import get_cluster

WAITING_REDUCTION = PendingKind(
    name="waiting_reduction",
    menu_entry="dues",
    icon="hourglass",
    action=_("See the request"),
    personal=True,
    headline_for_many=lambda num: ngettext(
        "%(num)s reduction is waiting for a second person", "%(num)s reductions are waiting for a second person", num
    ),
)


def _list_own(actor: Actor, _today: date) -> Iterator[PendingItem]:
    own = [relief for relief in list_waiting() if relief.proposed_by_id == actor.user_id]
    requests = describe_reliefs(own)
    answerers = Answerers()
    for relief in own:
        request = requests[relief.id]
        amount = Money(relief.amount_minor, get_cluster().currency)
        headline = _("A reduction of %(amount)s is waiting for a second person", amount=amount)
        if not answerers.list_for(request):
            headline = _("Nobody can agree to your reduction of %(amount)s", amount=amount)
        yield PendingItem(WAITING_REDUCTION, headline, request.link, detail=relief.member.name)


WAITING_REDUCTIONS = RareItems(may_manage_dues, exists().where(IS_WAITING), _list_own)

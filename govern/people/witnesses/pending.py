"""To-do items about witnesses that refuse to sign the log."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Select, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.people.witnesses.models import Witness
from govern.people.witnesses.rules import NOTIFIED_ROLES, Fault

REFUSING_WITNESS = PendingKind(
    name="witness",
    menu_entry="settings",
    icon="shield-alert",
    action=_("See why"),
    headline_for_many=lambda num: ngettext(
        "%(num)s witness is refusing to sign", "%(num)s witnesses are refusing to sign", num
    ),
    personal=True,
    urgent=True,
)


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if not actor.has(*NOTIFIED_ROLES):
        return
    for witness in fetch_rows(_select_refusing()):
        headline = _("The witness %(name)s is refusing to sign", name=witness.name)
        yield PendingItem(REFUSING_WITNESS, headline, link_to("witnesses.index"))


@build_once
def _select_refusing() -> Select[str]:
    # A witness that cannot be reached has not refused anything. One without a fault has NULL, which SQL leaves out.
    return select(Witness.name).where(Witness.fault != Fault.AWAY).order_by(Witness.id)

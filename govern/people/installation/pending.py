"""To-do items about the server: a backup or a check that failed, a secret that expires."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingItem, PendingKind
from govern.people.installation.models import ServerEvent
from govern.people.installation.queries import find_near_expiry
from govern.people.installation.rules.alarms import ALARMS, SHOWN_IN_SYSTEM, Event, may_answer_alarms
from govern.people.installation.rules.expiry import HEADLINE
from govern.people.installation.rules.mail_server import may_set_mail

ALARM = PendingKind(name="alarm", menu_entry="settings", icon="triangle-alert", action=_("See what to do"), urgent=True)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if actor.is_staff and (expires_on := find_near_expiry(today)):
        endpoint = "installation.mail" if may_set_mail(actor) else "cluster.index"
        yield PendingItem(ALARM, HEADLINE, link_to(endpoint), due_on=expires_on)
    if not may_answer_alarms(actor):
        return
    for alarm in fetch_rows(_select_alarms()):
        what_happened, _advice = ALARMS[Event(alarm.event)]
        endpoint = "system.index" if alarm.event in SHOWN_IN_SYSTEM else "installation.alarms"
        yield PendingItem(ALARM, what_happened, link_to(endpoint))


@build_once
def _select_alarms() -> Select[*tuple[Any, ...]]:
    return select(ServerEvent.event).where(ServerEvent.event.in_(ALARMS)).order_by(ServerEvent.id)

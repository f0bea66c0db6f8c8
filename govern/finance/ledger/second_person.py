"""Reopening a period takes two people, because its accounts were reported as final."""

from sqlalchemy import exists

from govern.finance.ledger.models import Closing
from govern.finance.ledger.queries.periods import newest_closing
from govern.kernel.actor import STAFF_ROLES, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind
from govern.second_person import SECRETARIAT_OR_TREASURER, OpenRequest, RequestKind


def describe_reopening(closing: Closing) -> OpenRequest:
    return OpenRequest(
        REOPENING,
        headline=_("Reopen the accounts for %(name)s", name=closing.name),
        link=link_to("ledger.closings"),
        asked_by_id=closing.asked_by_id,
        asked_by=closing.asked_by,
        reason=closing.reason,
        key=closing.id,
    )


def _list_reopenings() -> list[OpenRequest]:
    closing = newest_closing()
    if closing is None or closing.asked_by_id is None:
        return []
    return [describe_reopening(closing)]


REOPENING = RequestKind(
    PendingKind(name="reopening", menu_entry="books", icon="lock-open", action=_("Answer"), personal=True),
    roles=STAFF_ROLES | {Role.TREASURER},
    whom_to_invite=SECRETARIAT_OR_TREASURER,
    any_waits=exists().where(Closing.asked_by_id.is_not(None), Closing.reopened_at.is_(None)),
    list_waiting=_list_reopenings,
)

"""Giving up money takes two people: reliefs, payment plans and write-offs."""

from sqlalchemy import exists, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import Relief
from govern.kernel.actor import STAFF_ROLES, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingKind
from govern.second_person import SECRETARIAT_OR_TREASURER, OpenRequest, RequestKind

_WAITS = Relief.approved_at.is_(None) & Relief.refused_at.is_(None)


def describe_relief(relief: Relief) -> OpenRequest:
    return OpenRequest(
        RELIEF,
        headline=_("Relief or write-off for %(name)s", name=relief.member.name),
        link=link_to("dues.reliefs"),
        asked_by_id=relief.proposed_by_id,
        asked_by=relief.proposed_by,
        reason=relief.reason,
    )


def _list_reliefs() -> list[OpenRequest]:
    statement = select(Relief).where(_WAITS).options(joinedload(Relief.member)).order_by(Relief.id)
    return [describe_relief(relief) for relief in db.session.scalars(statement)]


RELIEF = RequestKind(
    PendingKind(
        name="relief",
        menu_entry="dues",
        icon="handshake",
        action=_("Answer"),
        personal=True,
        headline_for_many=lambda num: ngettext(
            "%(num)s relief or write-off to decide on", "%(num)s reliefs or write-offs to decide on", num
        ),
    ),
    roles=STAFF_ROLES | {Role.TREASURER},
    whom_to_appoint=SECRETARIAT_OR_TREASURER,
    any_waits=exists().where(_WAITS),
    list_waiting=_list_reliefs,
)

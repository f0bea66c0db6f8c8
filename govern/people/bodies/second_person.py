"""What takes two people: correcting a seat for days that have passed, or the seat of somebody who was elected."""

from sqlalchemy import exists, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.bodies.models import Seat, SeatRequest
from govern.second_person import OpenRequest, RequestKind
from govern.services.cluster.queries import today_here


def describe_seat_request(request: SeatRequest) -> OpenRequest:
    holders = list_seat_holders([request.seat_id], today_here(), coming=True)
    holder_ids = frozenset(user.id for _appointment, user in holders)
    return OpenRequest(
        SEAT_FACTS,
        headline=_("Correction to a seat: %(seat)s", seat=request.seat.full_name),
        link=link_to("bodies.seat_request", seat_id=request.seat_id),
        asked_by_id=request.asked_by_id,
        asked_by=get_user(request.asked_by_id).name,
        reason=request.reason,
        conflicted_ids=holder_ids,
        key=request.seat_id,
        about_member_id=request.seat.member_id,
        holder_ids=holder_ids,
    )


def _list_seat_requests() -> list[OpenRequest]:
    statement = select(SeatRequest).options(joinedload(SeatRequest.seat).joinedload(Seat.body))
    return [describe_seat_request(request) for request in db.session.scalars(statement.order_by(SeatRequest.seat_id))]


SEAT_FACTS = RequestKind(
    PendingKind(name="seat_facts", menu_entry="bodies", icon="landmark", action=_("Answer"), personal=True),
    roles=STAFF_ROLES,
    any_waits=exists(SeatRequest.seat_id),
    list_waiting=_list_seat_requests,
)

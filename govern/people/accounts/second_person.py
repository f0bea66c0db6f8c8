"""What takes two people: erasing a person, a rescue of their account, and correcting an elected term."""

from dataclasses import replace

from sqlalchemy import exists, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind
from govern.people.accounts.models import Appointment, Erasure, Rescue, TermRequest, User
from govern.people.accounts.queries.answerers import Answerers
from govern.people.bodies.models import Seat
from govern.second_person import OpenRequest, RequestKind

_ERASURE_WAITS = Erasure.done_at.is_(None) & Erasure.refused_at.is_(None)
_RESCUE_WAITS = Rescue.due_at.is_(None) & Rescue.done_at.is_(None) & Rescue.refused_at.is_(None)


def describe_erasure(erasure: Erasure) -> OpenRequest:
    # The reason is erased with the data, so no email may hold a copy.
    return OpenRequest(
        ERASURE,
        headline=_("Erase personal data for %(name)s", name=erasure.user.name),
        link=link_to("people.privacy", user_id=erasure.user_id),
        asked_by_id=erasure.asked_by,
        asked_by=erasure.asker_name,
        about_user_id=erasure.user_id,
        key=erasure.id,
    )


def describe_rescue(rescue: Rescue) -> OpenRequest:
    if rescue.new_email:
        headline = _("Replace the email address of %(name)s", name=rescue.user.name)
        link = link_to("people.lost_mailbox", user_id=rescue.user_id)
    else:
        headline = _("Remove two-step verification for %(name)s", name=rescue.user.name)
        link = link_to("people.second_step", user_id=rescue.user_id)
    return OpenRequest(
        RESCUE,
        headline=headline,
        link=link,
        asked_by_id=rescue.asked_by,
        asked_by=rescue.asker_name,
        reason=rescue.reason,
        about_user_id=rescue.user_id,
        key=rescue.id,
    )


def describe_loss(user: User) -> OpenRequest:
    """Describe a rescue that nobody has asked for yet. Whoever could agree to it may be the one who asks."""
    return OpenRequest(
        RESCUE,
        headline=_("%(name)s has lost their phone and recovery codes", name=user.name),
        link=link_to("people.second_step", user_id=user.id),
        asked_by_id=None,
        asked_by="",
        about_user_id=user.id,
        key=0,  # it has no row yet, but is open to stand-ins
    )


def has_two_rescuers(user: User) -> bool:
    """Tell whether somebody could ask to remove this person's second step, and somebody else could confirm."""
    answerers = Answerers()
    loss = describe_loss(user)
    requests = [replace(loss, asked_by_id=asker.user.id) for asker in answerers.list_for(loss)]
    return any(answerers.list_for(request) for request in requests)


def describe_term_request(request: TermRequest) -> OpenRequest:
    member_id = request.appointment.member_id
    if request.appointment.seat_id is not None:
        member_id = db.session.get_one(Seat, request.appointment.seat_id).member_id
    return OpenRequest(
        TERM_DATES,
        headline=_("Correct the term of office for %(name)s", name=request.appointment.user.name),
        link=link_to("people.term_request", appointment_id=request.appointment_id),
        asked_by_id=request.asked_by_id,
        asked_by=request.asker.name,
        reason=request.reason,
        about_user_id=request.appointment.user_id,
        key=request.appointment_id,
        about_member_id=member_id,
    )


def _list_term_requests() -> list[OpenRequest]:
    holder = joinedload(TermRequest.appointment).joinedload(Appointment.user)
    statement = select(TermRequest).options(holder, joinedload(TermRequest.asker)).order_by(TermRequest.appointment_id)
    return [describe_term_request(request) for request in db.session.scalars(statement)]


def _list_erasures() -> list[OpenRequest]:
    statement = select(Erasure).where(_ERASURE_WAITS).options(joinedload(Erasure.user), joinedload(Erasure.asker))
    return [describe_erasure(erasure) for erasure in db.session.scalars(statement.order_by(Erasure.id))]


def _list_rescues() -> list[OpenRequest]:
    statement = select(Rescue).where(_RESCUE_WAITS).options(joinedload(Rescue.user), joinedload(Rescue.asker))
    return [describe_rescue(rescue) for rescue in db.session.scalars(statement.order_by(Rescue.id))]


ERASURE = RequestKind(
    PendingKind(name="erasure", menu_entry="people", icon="trash-2", action=_("Answer")),
    roles=STAFF_ROLES,
    any_waits=exists().where(_ERASURE_WAITS),
    list_waiting=_list_erasures,
)
RESCUE = RequestKind(
    PendingKind(name="rescue", menu_entry="people", icon="shield-check", action=_("Answer"), urgent=True),
    roles=STAFF_ROLES,
    any_waits=exists().where(_RESCUE_WAITS),
    list_waiting=_list_rescues,
)
TERM_DATES = RequestKind(
    PendingKind(name="term_dates", menu_entry="bodies", icon="landmark", action=_("Answer"), personal=True),
    roles=STAFF_ROLES | {Role.CHAIR},
    any_waits=exists(TermRequest.appointment_id),
    list_waiting=_list_term_requests,
)

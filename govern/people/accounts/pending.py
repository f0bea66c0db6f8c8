"""To-do items about people: appointments, changes of name, lost phones, and requests for a second person."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import Select, and_, bindparam, exists, or_, select

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor, Capacity, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.queries.missing import describe_missing
from govern.people.accounts.queries.questions import get_question
from govern.people.accounts.queries.rescues import LOSS_WAITS, list_reporters_of_loss
from govern.people.accounts.queries.terms import ENDED_UNACCEPTED, list_ended_unaccepted
from govern.people.accounts.queries.validity import gives_role, stands_on
from govern.people.accounts.rules.appointments import AGREED_FIRST, CONFIRMS, Awaits, Ending
from govern.people.accounts.second_person import describe_loss
from govern.second_person import ANOTHER_IN_SECRETARIAT, STAND_IN_ROLES, RequestKind

APPOINTMENT = PendingKind(
    name="appointment",
    menu_entry="people",
    icon="users",
    action=_("Read"),
    headline_for_many=lambda num: ngettext("%(num)s appointment to confirm", "%(num)s appointments to confirm", num),
    personal=True,
)
UNINVITED = PendingKind(
    name="uninvited",
    menu_entry="people",
    icon="users",
    action=_("Invite"),
    headline_for_many=lambda _num: _("Invite the office holders"),
)
UNKNOWN_ENDING = PendingKind(
    name="ending",
    menu_entry="people",
    icon="users",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext(
        "Check %(num)s invitation that was not accepted", "Check %(num)s invitations that were not accepted", num
    ),
)
LOST_PHONE = PendingKind(
    name="lost_phone", menu_entry="people", icon="shield-check", action=_("Answer"), personal=True, urgent=True
)
NEW_NAME = PendingKind(
    name="name",
    menu_entry="people",
    icon="users",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext("%(num)s new name to confirm", "%(num)s new names to confirm", num),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    statement = _select_appointments(today, for_member=actor.has(*CONFIRMS), for_secretariat=actor.is_staff)
    waiting = fetch_rows(statement, user_id=actor.user_id, member_id=actor.member_id)
    asked = [appointment for appointment in waiting if appointment.awaits != Awaits.INVITATION]
    if len(asked) < len(waiting):
        yield PendingItem(UNINVITED, _("Invite the office holders"), link_to("people.uninvited"))
    for appointment in asked:
        yield PendingItem(
            APPOINTMENT,
            headline=_("Appointment to confirm: %(name)s", name=appointment.name),
            link=link_to("people.question", appointment_id=appointment.id),
        )


@build_once
def _select_appointments(today: date, *, for_member: bool, for_secretariat: bool) -> Select[*tuple[Any, ...]]:
    """Select the person's own invitations, and the appointments they confirm for a member or the secretariat."""
    waiting = [and_(Appointment.awaits == Awaits.PERSON, Appointment.user_id == bindparam("user_id"))]
    if for_member:
        waiting.append(and_(Appointment.awaits == Awaits.MEMBER, Appointment.member_id == bindparam("member_id")))
    if for_secretariat:
        waiting.append(Appointment.awaits == Awaits.INVITATION)
        # Nobody checks the document of their own appointment.
        waiting.append(and_(Appointment.awaits == Awaits.SECRETARIAT, Appointment.user_id != bindparam("user_id")))
    return (
        select(Appointment.id, Appointment.awaits, User.name)
        .join_from(User, Appointment)
        .where(stands_on(today), or_(*waiting))
        .order_by(Appointment.id)
    )


def _new_names(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for user in fetch_rows(_select_new_names()):
        headline = _("New name for %(title)s", title=user.name)
        yield PendingItem(NEW_NAME, headline, link_to("people.privacy", user_id=user.id))


@build_once
def _select_new_names() -> Select[*tuple[Any, ...]]:
    return select(User.id, User.name).where(User.asked_name != "", User.active.is_(True)).order_by(User.id)


NEW_NAMES = RareItems(lambda actor: actor.is_staff, _select_new_names().exists(), _new_names)

# Only these are on the lists of meetings, or among the former office holders.
_HAS_PUBLIC_PAST = or_(Appointment.kind.in_([Capacity.SEAT, Capacity.OFFICE]), Appointment.role == Role.DELEGATE)
_TO_BE_ASKED = and_(Appointment.ending == Ending.UNKNOWN, ENDED_UNACCEPTED, _HAS_PUBLIC_PAST)


def _unknown_endings(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for appointment, user, label in list_ended_unaccepted(_TO_BE_ASKED):
        headline = _("Did %(name)s hold this position?", name=user.name)
        yield PendingItem(UNKNOWN_ENDING, headline, link_to("people.ending", appointment_id=appointment.id), label)


UNKNOWN_ENDINGS = RareItems(lambda actor: actor.is_staff, exists().where(_TO_BE_ASKED), _unknown_endings)


def request_items(kind: RequestKind) -> RareItems:
    """Ask those who can agree. While nobody can, tell the asker and the secretariat whom to invite."""

    def list_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
        answerers = Answerers()
        for request in kind.list_waiting():
            is_own = actor.user_id == request.asked_by_id
            if request.may_agree(actor):
                yield PendingItem(kind.todo, request.headline, request.link, request.reason or request.asked_by)
            elif is_own or (actor.is_staff and request.may_refuse(actor)):
                missing = answerers.find_missing(request)
                if missing:
                    yield missing.to_item(request.headline, request.link)

    return RareItems(lambda actor: actor.is_staff or kind.concerns(actor), kind.any_waits, list_items)


_AWAITS_OTHERS = Appointment.awaits.in_(AGREED_FIRST) & Appointment.ended_at.is_(None)


def _list_unconfirmable_appointments(actor: Actor, today: date) -> Iterator[PendingItem]:
    """List the appointments to vote for a member that are not the actor's to confirm, and are nobody else's either."""
    is_for_others = or_(Appointment.awaits == Awaits.MEMBER, Appointment.user_id == actor.user_id)
    statement = select(Appointment.id).where(_AWAITS_OTHERS, is_for_others, stands_on(today)).order_by(Appointment.id)
    for appointment_id in db.session.scalars(statement).all():
        question = get_question(appointment_id)
        if question.answerers:
            continue
        if question.appointment.awaits is Awaits.MEMBER:
            whom_to_invite = _("Invite an administrator for %(label)s", label=question.label)
            could_agree = gives_role(CONFIRMS, today, once_accepted=True)
            could_agree &= Appointment.member_id == question.appointment.member_id
        else:
            whom_to_invite = ANOTHER_IN_SECRETARIAT
            could_agree = gives_role(STAFF_ROLES, today, once_accepted=True)
        unaccepted = select(User).join_from(Appointment, Appointment.user).order_by(Appointment.id)
        unaccepted = unaccepted.where(could_agree, User.active, User.id != question.person.id)
        request = _("Appointment to confirm: %(name)s", name=question.person.name)
        yield describe_missing(whom_to_invite, db.session.scalars(unaccepted)).to_item(request, link_to("people.index"))


UNCONFIRMABLE_APPOINTMENTS = RareItems(
    lambda actor: actor.is_staff, exists().where(_AWAITS_OTHERS), _list_unconfirmable_appointments
)


def stand_in_items(kind: RequestKind) -> RareItems:
    """Return the source of a stand-in's to-do items for one kind of request."""
    todo = replace(kind.todo, personal=True)

    def concerns(actor: Actor) -> bool:
        return actor.has(*STAND_IN_ROLES) and not kind.concerns(actor)

    def list_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
        answerers = Answerers()
        for request in kind.list_waiting():
            if answerers.stands_in(actor, request):
                yield PendingItem(todo, request.headline, request.link_for(actor), request.asked_by)

    return RareItems(concerns, kind.any_waits, list_items)


def _lost_phones(actor: Actor, _today: date) -> Iterator[PendingItem]:
    answerers = Answerers()
    for user in list_reporters_of_loss():
        loss = describe_loss(user)
        if loss.may_agree(actor) or answerers.stands_in(actor, loss):
            yield PendingItem(LOST_PHONE, loss.headline, loss.link)


LOST_PHONES = RareItems(
    lambda actor: actor.has(*STAFF_ROLES, *STAND_IN_ROLES), exists().where(LOSS_WAITS), _lost_phones
)

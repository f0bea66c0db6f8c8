"""To-do items about the register: applications, licences and guest memberships that end, and the composition."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Row, Select, and_, bindparam, exists, or_, select, tuple_
from sqlalchemy.orm import aliased

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.accounts.models import Appointment
from govern.people.members.models import (
    Application,
    ClassAssignment,
    CompositionAlert,
    CompositionMinimum,
    Licence,
    Member,
    StatusChange,
)
from govern.people.members.queries.applications import NEEDS_ANSWER, NEEDS_VOTE
from govern.people.members.queries.licences import LOOKS_AHEAD, STAFF_LOOKS_AHEAD, ends_by
from govern.people.members.rules.status import ON_THE_ROLL, MemberStatus

COMPOSITION = PendingKind(
    name="composition",
    menu_entry="members",
    icon="triangle-alert",
    action=_("View"),
    headline_for_many=lambda num: ngettext(
        "%(num)s minimum membership requirement is not met",
        "%(num)s minimum membership requirements are not met",
        num,
    ),
)
APPLICATION = PendingKind(
    name="application",
    menu_entry="applications",
    icon="mail",
    action=_("Next step"),
    headline_for_many=lambda num: ngettext(
        "%(num)s application is waiting for you", "%(num)s applications are waiting for you", num
    ),
)
GUEST_ENDS = PendingKind(
    name="guest",
    menu_entry="members",
    icon="users",
    action=_("Choose a class"),
    headline_for_many=lambda num: ngettext(
        "%(num)s guest membership is ending", "%(num)s guest memberships are ending", num
    ),
)
NEW_MEMBER = PendingKind(
    name="new_member",
    menu_entry="members",
    icon="users",
    action=_("View"),
    headline_for_many=lambda num: ngettext(
        "%(num)s new member has no representative", "%(num)s new members have no representative", num
    ),
)
NEW_FOR = timedelta(days=60)
"""A member may choose to have no representative, so Home does not ask for ever."""
LICENCE_ENDS = PendingKind(
    name="licence",
    menu_entry="members",
    icon="stamp",
    action=_("View"),
    headline_for_many=lambda num: ngettext("%(num)s licence to renew", "%(num)s licences to renew", num),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if actor.is_staff or actor.capacity in {Capacity.SEAT, Capacity.LIAISON}:
        yield from _composition_alerts()
    if actor.is_staff:
        yield from _applications()
        yield from _ending_guests(today)
        for licence in fetch_rows(_select_ending_licences(today + STAFF_LOOKS_AHEAD)):
            yield _licence_ends(licence)
    elif actor.member_id is not None:
        for licence in fetch_rows(_select_own_ending_licences(today + LOOKS_AHEAD), member_id=actor.member_id):
            yield _licence_ends(licence)


def _composition_alerts() -> Iterator[PendingItem]:
    for alert in fetch_rows(_select_composition_alerts()):
        yield PendingItem(
            COMPOSITION,
            headline=_(
                "Minimum membership requirement not met since %(day)s: %(label)s", day=alert.since, label=alert.label
            ),
            link=link_to("members.composition"),
            detail=alert.cause,
        )


@build_once
def _select_composition_alerts() -> Select[*tuple[Any, ...]]:
    return (
        select(CompositionAlert.since, CompositionAlert.cause, CompositionMinimum.label)
        .join_from(CompositionAlert, CompositionMinimum, CompositionMinimum.id == CompositionAlert.minimum_id)
        .where(CompositionAlert.ended_on.is_(None))
        .order_by(CompositionMinimum.id)
    )


def _applications() -> Iterator[PendingItem]:
    for application in fetch_rows(_select_applications()):
        # The day for an answer binds the body that decides first. The assembly hears an appeal when it next meets.
        is_appealed = application.appealed_on is not None
        yield PendingItem(
            APPLICATION,
            headline=_("Application: %(title)s", title=application.name),
            link=link_to("members.application", application_id=application.id),
            detail=application.number,
            due_on=None if is_appealed else application.answer_on,
        )


@build_once
def _select_applications() -> Select[*tuple[Any, ...]]:
    """Select the applications in which the next step is the secretariat's."""
    return (
        select(Application.id, Application.name, Application.number, Application.answer_on, Application.appealed_on)
        .where(or_(NEEDS_VOTE, NEEDS_ANSWER))
        .order_by(Application.id)
    )


def _ending_guests(today: date) -> Iterator[PendingItem]:
    for member in fetch_rows(_select_ending_guests(today + STAFF_LOOKS_AHEAD)):
        yield PendingItem(
            GUEST_ENDS,
            headline=_("Guest membership ending: %(title)s", title=member.name),
            link=link_to("members.history", member_id=member.id),
            detail=member.code,
            due_on=member.until,
        )


@build_once
def _select_ending_guests(until: date) -> Select[*tuple[Any, ...]]:
    later = aliased(ClassAssignment)
    comes_after = tuple_(later.valid_from, later.id) > tuple_(ClassAssignment.valid_from, ClassAssignment.id)
    has_next_class = exists().where(later.member_id == ClassAssignment.member_id, comes_after)
    return (
        select(Member.id, Member.name, Member.code, ClassAssignment.until)
        .join_from(ClassAssignment, Member, Member.id == ClassAssignment.member_id)
        .where(ClassAssignment.until <= until, Member.status.in_(ON_THE_ROLL), ~has_next_class)
        .order_by(Member.id)
    )


def _licence_ends(licence: Row[*tuple[Any, ...]]) -> PendingItem:
    return PendingItem(
        LICENCE_ENDS,
        headline=_("Licence expiring: %(title)s", title=licence.number),
        link=link_to("members.show", member_id=licence.member_id),
        detail=licence.member_name,
        due_on=licence.valid_to,
    )


@build_once
def _select_ending_licences(until: date) -> Select[*tuple[Any, ...]]:
    return (
        select(Licence.member_id, Licence.number, Licence.valid_to, Member.name.label("member_name"))
        .join_from(Licence, Member, Member.id == Licence.member_id)
        .where(ends_by(until))
        .order_by(Licence.member_id, Licence.id)
    )


@build_once
def _select_own_ending_licences(until: date) -> Select[*tuple[Any, ...]]:
    return _select_ending_licences(until).where(Licence.member_id == bindparam("member_id"))


_IS_UNREPRESENTED = and_(
    StatusChange.member_id == Member.id,
    StatusChange.before == MemberStatus.ADMITTED,
    StatusChange.status == MemberStatus.ACTIVE,
    Member.status == MemberStatus.ACTIVE,
    ~exists().where(Appointment.member_id == Member.id, Appointment.role == Role.DELEGATE),
)


def _list_unrepresented(_actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the members that have just become active, and for which nobody was ever invited to vote."""
    new = select(Member.id, Member.name).where(_IS_UNREPRESENTED, StatusChange.valid_from >= today - NEW_FOR)
    for member in db.session.execute(new.distinct().order_by(Member.id)):
        headline = _("%(member)s is now an active member, but has no representative", member=member.name)
        yield PendingItem(NEW_MEMBER, headline, link_to("members.show", member_id=member.id))


UNREPRESENTED_MEMBERS = RareItems(lambda actor: actor.is_staff, exists().where(_IS_UNREPRESENTED), _list_unrepresented)

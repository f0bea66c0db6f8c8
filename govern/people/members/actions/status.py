"""Change the status of a member from a given day on. Only a resignation can be withdrawn; the log keeps it."""

from collections.abc import Sequence
from datetime import date, timedelta
from itertools import pairwise
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.member_leaving import end_before_return, tell_leaving, tell_staying
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.leaving import list_lost
from govern.people.accounts.signals import register_changed
from govern.people.members import signals
from govern.people.members.actions.composition import review_composition
from govern.people.members.models import Licence, Member, Site, StatusChange, Succession
from govern.people.members.queries.membership import (
    get_by_laws,
    has_resigned,
    list_changes,
    list_due_changes,
    list_statuses,
)
from govern.people.members.rules.periods import check_period
from govern.people.members.rules.status import (
    GONE,
    JOINING,
    ON_THE_ROLL,
    MemberStatus,
    check_document,
    check_move,
    check_notice,
    check_order,
    check_reason,
    day_left,
)
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.deletions.actions import retire_keys
from govern.services.deletions.queries import table_named


def move_member(  # noqa: PLR0913 - the facts of a change of status
    actor: Actor,
    member: Member,
    to: MemberStatus,
    *,
    on: date,
    reason: str,
    document: str = "",
    notice_on: date | None = None,
    successor: str = "",
) -> None:
    """Give the member the status ``to`` from the day ``on``, which may lie ahead.

    When a member leaves, its people, seats, proxies and tasks end with that day; when it comes back, they do not
    return. ``notice_on``: the day a resignation was announced. ``successor``: the name of the member it merges into.

    RuleBrokenError when the present status does not lead to ``to``, when a later change is recorded already, when a
    resignation keeps no notice, or when an exclusion or its end names no decision.
    """
    check_reason(reason)
    _remove_cancelled_resignations(actor, member, after=on)
    check_order(on, [change.valid_from for change in list_changes(member.id)])
    old_status = list_statuses([member.id], on)[member.id]
    check_move(old_status, to)
    if MemberStatus.EXCLUDED in (to, old_status):
        check_document(document)
    # A member that merges into another one needs to give no notice.
    if to is MemberStatus.RESIGNED and old_status in ON_THE_ROLL and not successor:
        check_notice(notice_on, on, get_by_laws().notice_months)

    is_leaving = to in GONE and old_status in ON_THE_ROLL
    is_returning = old_status in GONE
    # Coming back on the very day of leaving cancels the departure: the member never left.
    cancels_departure = is_returning and member.left_on == on
    lost_appointments: Sequence[Appointment] = []
    if is_returning:
        _take_back_merger(actor, member, on)
        # Read before the change is stored, after which these appointments would count as valid again.
        lost_appointments = list_lost(member.id, on)

    change = StatusChange(
        member_id=member.id,
        before=old_status,
        status=to,
        valid_from=on,
        notice_on=notice_on,
        reason=reason.strip(),
        document=document.strip(),
        recorded_at=clock.now(),
        recorded_by=actor.user_id,
    )
    db.session.add(change)
    db.session.flush()
    after = {"status": to, "on": on, "reason": change.reason, "document": change.document, "notice_on": notice_on}
    record(actor, f"member.{to}", "member", member.id, before={"status": old_status}, after=after)
    _update_member_row(member, to, on)

    if is_leaving:
        tell_leaving(actor, change.id, member.id, member.name, on, successor=successor)
    elif cancels_departure:
        tell_staying(actor, change.id, member.name, lost_appointments)
    elif is_returning:
        end_before_return(actor, lost_appointments, on)
    _follow_change(actor, member, on)
    if is_leaving or is_returning:
        signals.departure_changed.send(actor, member.id, on)
    if to in {MemberStatus.SUSPENDED, MemberStatus.EXCLUDED}:
        signals.sanctioned.send(change)


def withdraw_resignation(actor: Actor, member: Member) -> None:
    """Take back the resignation or merger that is the member's last change, so that the right one can be recorded."""
    changes = list_changes(member.id)
    if not has_resigned(member, changes):
        return
    left_on = member.left_on or today_here()
    _take_back_merger(actor, member, left_on)
    # A member that was imported as a former one has only the day in its own row.
    before = changes[0].before if changes else MemberStatus.ACTIVE
    _remove_changes(actor, member, changes[:1], left_on)
    _set_status(member, before if member.status in GONE else member.status, today_here())
    db.session.flush()
    signals.departure_changed.send(actor, member.id, left_on)


def _remove_cancelled_resignations(actor: Actor, member: Member, *, after: date) -> None:
    """Remove each later resignation that was undone on its own day. Its undoing would end an earlier change too."""
    later = [change for change in reversed(list_changes(member.id)) if change.valid_from > after]
    for resignation, undoing in pairwise(later):
        if resignation.status is MemberStatus.RESIGNED and undoing.valid_from == resignation.valid_from:
            _remove_changes(actor, member, [resignation, undoing], resignation.valid_from)


def _remove_changes(actor: Actor, member: Member, changes: Sequence[StatusChange], day: date) -> None:
    for change in changes:
        retire_keys(table_named(StatusChange.__tablename__), StatusChange.id == change.id)
        db.session.delete(change)
    db.session.flush()
    record(actor, "member.resignation_withdrawn", "member", member.id, before={"on": day})


def undo_activation(actor: Actor, activation: StatusChange, *, reason: str) -> None:
    """Make a member admitted again from today, because its newest change was a mistake. Frozen rolls stay."""
    member = db.session.get_one(Member, activation.member_id)
    on = max(today_here(), activation.valid_from)
    change = StatusChange(
        member_id=member.id,
        before=activation.status,
        status=MemberStatus.ADMITTED,
        valid_from=on,
        reason=reason,
        recorded_at=clock.now(),
        recorded_by=actor.user_id,
    )
    db.session.add(change)
    db.session.flush()
    after = {"status": change.status, "on": on, "reason": reason}
    record(actor, "member.admitted", "member", member.id, before={"status": change.before}, after=after)
    _update_member_row(member, change.status, on)
    _follow_change(actor, member, on)


def _follow_change(actor: Actor, member: Member, on: date) -> None:
    review_composition(
        actor, cause=_("The status of %(name)s changed with effect from %(day)s.", name=member.name, day=on)
    )
    signals.standing_changed.send(member.id)
    # Its people join or leave the lists of coming meetings.
    register_changed.send()


def _update_member_row(member: Member, to: MemberStatus, on: date) -> None:
    """Copy a new change into the member's own row: the days at once, the status only if its day has come."""
    if to in ON_THE_ROLL and member.joined_on is None:
        # A member that was imported without a date joined on a day that nobody knows.
        first_change = list_changes(member.id)[-1]
        if first_change.before in JOINING:
            member.joined_on = on
    elif to in GONE:
        check_period(member.joined_on, on)
    today = today_here()
    # A change that lies ahead is copied on its day, by ``apply_due_changes``.
    status_today = to if on <= today else member.status
    _set_status(member, status_today, today)
    db.session.flush()


def _set_status(member: Member, status: MemberStatus, today: date) -> None:
    """Store today's status in the member's row, with the day of leaving that its recorded changes give."""
    changes = {change.valid_from: change.status for change in reversed(list_changes(member.id))}
    # A member imported as a former one has no change that says when it left, so its stored day must stay.
    left_before_any_change = status in GONE and min(changes) > today
    if not left_before_any_change:
        member.left_on = day_left(changes, today)
    member.status = status


def apply_due_changes(_arguments: object = None) -> int:
    """Daily job: copy changes whose day has come into the members' rows, review the composition, return how many."""
    cluster = find_cluster()
    if cluster is None:  # the worker also runs before the cluster is founded
        return 0
    today = clock.today(cluster.zone)
    due = list_due_changes(today)
    for member, status in due:
        _set_status(member, status, today)
        record(SYSTEM, "member.change_began", "member", member.id, after={"status": status, "on": today})
    db.session.flush()
    review_composition(SYSTEM)
    return len(due)


def _take_back_merger(actor: Actor, member: Member, on: date) -> None:
    """Undo the merger of a member that comes back on the very day of it; refuse its return on any later day."""
    merger = db.session.scalar(select(Succession).where(Succession.from_id == member.id))
    if merger is None:
        return
    if merger.on != on:
        raise RuleBrokenError(
            _(
                "%(name)s was merged into another member. Add it as a new member or, if the merger was a "
                "mistake, enter the date of the merger, %(day)s.",
                name=member.name,
                day=merger.on,
            )
        )
    successor_id = merger.to_id
    # The merger ended the member's sites and licences the day before and gave the successor copies. These are
    # recognised by name or number, and handed back.
    models: tuple[tuple[Any, Any], ...] = ((Site, Site.name), (Licence, Licence.number))
    for model, name in models:
        ended_names = select(name).where(model.member_id == member.id, model.valid_to >= on - timedelta(days=1))
        copies = select(model).where(model.member_id == successor_id, model.valid_from >= on, name.in_(ended_names))
        for copy in db.session.scalars(copies).all():
            copy.member_id = member.id
    db.session.delete(merger)
    db.session.flush()
    signals.merger_changed.send(actor, member.id, successor_id, on)

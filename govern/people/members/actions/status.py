"""What becomes of a membership: dated changes of status, classes, restrictions, mergers. Nothing is overwritten."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import date, timedelta
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.appointments import end_before_return, tell_leaving, tell_staying
from govern.people.accounts.queries.terms import list_lost
from govern.people.members import signals
from govern.people.members.actions.register import review_composition
from govern.people.members.models import (
    ClassAssignment,
    Licence,
    LicenceRenewal,
    Member,
    MembershipClass,
    MembershipRules,
    Restriction,
    Site,
    StatusChange,
    Succession,
)
from govern.people.members.queries.membership import (
    get_by_laws,
    list_changes,
    list_due_changes,
    list_heirs,
    list_statuses,
)
from govern.people.members.rules import (
    GONE,
    ON_THE_ROLL,
    ByLaws,
    MemberStatus,
    check_document,
    check_move,
    check_notice,
    check_order,
    check_period,
    check_succession,
    day_left,
    last_day,
)
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, in_cluster_language, today_here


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
    """Another status from ``on`` (day of the cluster), for ``reason``, by ``document``; the history stays.

    A day to come is recorded now and holds from then on. When a member leaves, its people, seats, proxies and tasks
    follow from the day alone; when it comes back, none of them does. RuleBrokenError when there is no such way, when
    a later change stands already, when a resignation keeps no notice (none is asked of who merges into
    ``successor``, a name), or when an exclusion, or its end, names no decision.
    """
    _check_reason(reason)
    check_order(on, [change.valid_from for change in list_changes(member.id)])
    now, left_on = list_statuses([member.id], on)[member.id], member.left_on
    check_move(now, to)
    if MemberStatus.EXCLUDED in (to, now):
        check_document(document)
    if to is MemberStatus.RESIGNED and now in ON_THE_ROLL and not successor:
        check_notice(notice_on, on, get_by_laws().notice_months)
    if now in GONE:
        _take_back_merger(actor, member, on)
    lost = list_lost(member.id, on) if now in GONE else []
    change = StatusChange(
        member_id=member.id,
        before=now,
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
    record(actor, f"member.{to}", "member", member.id, before={"status": now}, after=after)
    _carry(member, to, on)
    if to in GONE and now in ON_THE_ROLL:
        tell_leaving(actor, change.id, member.id, member.name, on, successor=successor)
    elif now in GONE and left_on == on:  # it never left: the change of that day is taken back
        tell_staying(actor, change.id, member.name, lost)
    elif now in GONE:
        end_before_return(actor, lost, on)
    review_composition(actor, cause=_("%(name)s has another status from %(day)s on.", name=member.name, day=on))
    signals.standing_changed.send(member.id)
    if to in {MemberStatus.SUSPENDED, MemberStatus.EXCLUDED}:
        signals.sanctioned.send(change)


def _check_reason(reason: str) -> None:
    if not reason.strip():
        raise RuleBrokenError(_("Say why: the decision, the letter or the rule behind this change."))


def _carry(member: Member, to: MemberStatus, on: date) -> None:
    """What the member's own row says follows: days at once, the status itself when its day has come."""
    if to in ON_THE_ROLL:
        member.joined_on = member.joined_on or on
    elif to in GONE:
        check_period(member.joined_on, on)
    today = today_here()
    _follow(member, to if on <= today else member.status, today)
    db.session.flush()


def _follow(member: Member, status: MemberStatus, today: date) -> None:
    changes = {change.valid_from: change.status for change in reversed(list_changes(member.id))}
    if status not in GONE or min(changes) <= today:  # otherwise it left before changes were recorded
        member.left_on = day_left(changes, today)
    member.status = status


def apply_due_changes(_arguments: object = None) -> int:
    """Daily job: carry changes whose day has come into the members' rows, and look at the composition; how many."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return 0
    today = clock.today(cluster.zone)
    due = list_due_changes(today)
    for member, status in due:
        _follow(member, status, today)
        record(SYSTEM, "member.change_began", "member", member.id, after={"status": status, "on": today})
    db.session.flush()
    review_composition(SYSTEM)
    return len(due)


def save_class(  # noqa: PLR0913 - the fields of a class
    actor: Actor,
    found: MembershipClass | None,
    *,
    code: str,
    name: str,
    votes: bool,
    fee_exempt: bool,
    guest_months: int,
    note: str = "",
) -> MembershipClass:
    """Add a class of membership, or change one; votes already open keep what they froze."""
    values: dict[str, Any] = {
        "code": code,
        "name": name,
        "votes": votes,
        "fee_exempt": fee_exempt,
        "guest_months": guest_months,
        "note": note,
    }
    if guest_months < 0:
        raise RuleBrokenError(_("A class lasts a number of months, or 0 for no end."))
    taken = db.session.scalar(select(MembershipClass.id).where(MembershipClass.code == code))
    if taken is not None and (found is None or taken != found.id):
        raise RuleBrokenError(_("The code %(code)s is taken. Choose another one.", code=code))
    before = {key: getattr(found, key) for key in values} if found else None
    chosen = found or MembershipClass()
    for key, value in values.items():
        setattr(chosen, key, value)
    db.session.add(chosen)
    db.session.flush()
    record(
        actor, "class.changed" if found else "class.added", "membership_class", chosen.id, before=before, after=values
    )
    return chosen


def assign_class(  # noqa: PLR0913 - the facts of an assignment
    actor: Actor, member: Member, to: MembershipClass, *, valid_from: date, reason: str, document: str = ""
) -> ClassAssignment:
    """Give ``member`` another class from ``valid_from`` on; a guest's last promised day follows from the class."""
    _check_reason(reason)
    held = db.session.scalars(select(ClassAssignment.valid_from).where(ClassAssignment.member_id == member.id)).all()
    check_order(valid_from, held)
    until = last_day(valid_from, to.guest_months)
    given = ClassAssignment(
        member_id=member.id,
        class_id=to.id,
        valid_from=valid_from,
        until=until,
        reason=reason.strip(),
        document=document.strip(),
    )
    db.session.add(given)
    db.session.flush()
    after = {"class": to.code, "from": valid_from, "until": until, "reason": reason, "document": document}
    record(actor, "member.class_given", "member", member.id, after=after)
    return given


def restrict_vote(  # noqa: PLR0913 - the facts of a restriction
    actor: Actor, member: Member, *, valid_from: date, valid_to: date | None, reason: str, document: str
) -> Restriction:
    """Take the vote from a member for a while, by a decision; it stays active and owes its dues."""
    _check_reason(reason)
    check_document(document)
    check_period(valid_from, valid_to)
    made = Restriction(
        member_id=member.id, valid_from=valid_from, valid_to=valid_to, reason=reason.strip(), document=document.strip()
    )
    db.session.add(made)
    db.session.flush()
    after = {"from": valid_from, "to": valid_to, "reason": reason, "document": document}
    record(actor, "member.vote_restricted", "member", member.id, after=after)
    signals.sanctioned.send(made)
    return made


def lift_restriction(actor: Actor, restriction: Restriction, *, on: date, reason: str) -> None:
    """End a restriction on ``on``, before its time."""
    _check_reason(reason)
    if restriction.lifted_on is not None:
        raise RuleBrokenError(_("This restriction is lifted already."))
    check_period(restriction.valid_from, on)
    restriction.lifted_on = on
    db.session.flush()
    record(actor, "member.restriction_lifted", "member", restriction.member_id, after={"on": on, "reason": reason})


def merge_member(  # noqa: PLR0913 - the facts of a merger
    actor: Actor, member: Member, into: Member, *, on: date, reason: str, document: str
) -> None:
    """``member`` becomes part of ``into`` on ``on``: sites and licences move with that day, as do open dues.

    The history of both stays; a vote that has opened keeps the roll it froze. RuleBrokenError when it cannot be.
    """
    check_document(document)
    check_succession(
        member.id,
        into.id,
        gone=into.status in GONE or into.id in list_heirs(on) or list_heirs(date.max).get(into.id) == member.id,
    )
    why = in_cluster_language(_("Merged into %(name)s: %(reason)s", name=into.name, reason=reason))
    move_member(actor, member, MemberStatus.RESIGNED, on=on, reason=why, document=document, successor=into.name)
    made = Succession(from_id=member.id, to_id=into.id, on=on, reason=reason.strip(), document=document.strip())
    db.session.add(made)
    moved = _move_places(member.id, into.id, on, why)
    db.session.flush()
    after = {"into": into.code, "on": on, "reason": reason, "document": document, **moved}
    record(actor, "member.merged", "member", member.id, after=after)
    signals.merger_changed.send(actor, member.id, into.id, on)
    review_composition(actor, cause=_("%(name)s was merged into %(into)s.", name=member.name, into=into.name))


def _move_places(old: int, new: int, on: date, why: str) -> dict[str, int]:
    """End what the old member holds the day before and let the new one hold the same from ``on``, or when it begins."""
    last = on - timedelta(days=1)
    sites = db.session.scalars(
        select(Site).where(Site.member_id == old, (Site.valid_to.is_(None)) | (Site.valid_to >= on))
    ).all()
    licences = db.session.scalars(
        select(Licence).where(Licence.member_id == old, (Licence.valid_to.is_(None)) | (Licence.valid_to >= on))
    ).all()
    places: list[Site | Licence] = [*sites, *licences]
    copies: dict[Site | Licence, Site | Licence] = {}
    for row in places:
        names = [c.key for c in row.__table__.columns if c.key not in {"id", "member_id", "valid_from"}]
        begins = max(on, row.valid_from or on)
        copies[row] = type(row)(member_id=new, valid_from=begins, **{name: getattr(row, name) for name in names})
        row.valid_to = last if row.valid_from is None or row.valid_from <= last else row.valid_from
    db.session.add_all(copies.values())
    db.session.flush()
    _keep_renewals({row.id: copies[row].id for row in licences})
    for licence in licences:  # nobody waits for another one
        licence.not_renewed = licence.not_renewed or why
    return {"sites": len(sites), "licences": len(licences)}


def _take_back_merger(actor: Actor, member: Member, on: date) -> None:
    """Give ``member`` back what moved when it was merged on this very day; after that day it is part of the other."""
    made = db.session.scalar(select(Succession).where(Succession.from_id == member.id))
    if made is None:
        return
    if made.on != on:
        raise RuleBrokenError(
            _(
                "%(name)s was merged into another member. Add it as a new member or, if the merger was a mistake, "
                "enter the day of the merger, %(day)s.",
                name=member.name,
                day=made.on,
            )
        )
    places: tuple[tuple[Any, Any], ...] = ((Site, Site.name), (Licence, Licence.number))
    for kind, name in places:
        ended = select(name).where(kind.member_id == member.id, kind.valid_to >= on - timedelta(days=1))
        moved = kind.member_id == made.to_id, kind.valid_from >= on
        for row in db.session.scalars(select(kind).where(*moved, name.in_(ended))).all():
            row.member_id = member.id
    successor_id = made.to_id
    db.session.delete(made)
    db.session.flush()
    signals.merger_changed.send(actor, member.id, successor_id, on)


def _keep_renewals(copied: Mapping[int, int]) -> None:
    """Let the copies of licences (key -> key) renew each other as those they were made of do."""
    between = select(LicenceRenewal).where(LicenceRenewal.licence_id.in_(copied), LicenceRenewal.renews_id.in_(copied))
    for link in db.session.scalars(between).all():
        db.session.add(LicenceRenewal(licence_id=copied[link.licence_id], renews_id=copied[link.renews_id]))


def set_by_laws(actor: Actor, figures: ByLaws) -> None:
    if (
        min(figures.decision_months, figures.appeal_days, figures.change_days, figures.contact_months) < 1
        or figures.notice_months < 0
    ):
        raise RuleBrokenError(
            _("Months and days to decide, to appeal, to notify and to keep a contact are at least 1.")
        )
    if not 0 <= figures.inside_percent <= 100:  # noqa: PLR2004 - percent
        raise RuleBrokenError(_("The share inside the territory is a percentage from 0 to 100."))
    before = asdict(get_by_laws())
    db.session.merge(MembershipRules(id=1, **asdict(figures)))
    db.session.flush()
    record(actor, "membership_rules.set", "membership_rules", 1, before=before, after=asdict(figures))

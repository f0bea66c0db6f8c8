"""Declaring, ending and confirming interests."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests import ownership, queries, rules, signals
from govern.people.interests.models import Interest, InterestConfirmation, InterestDuty
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, get_department_by_id, today_here


def declare(
    actor: Actor, draft: InterestDraft, *, member_id: int | None = None, user_id: int | None = None
) -> Interest:
    """Enter an interest of a member or of a person, whichever id is given.

    Declaring for oneself or one's own member also counts as the yearly confirmation. InputError for what is missing,
    NotAllowedError where the actor may not speak for the holder.
    """
    own = user_id is not None and user_id == actor.user_id
    own_member = rules.may_declare_for_member(actor) and member_id is not None and member_id == actor.member_id
    if not (own or own_member or rules.may_manage_interests(actor)):
        raise NotAllowedError(_("You can only declare your own interests and those of the member you act for."))
    is_ownership = draft.kind is InterestKind.OWNERSHIP
    if is_ownership:
        rules.check_ownership(draft, member_id)
    rules.check_draft(draft)
    interest = Interest(
        member_id=member_id,
        user_id=user_id,
        kind=draft.kind,
        counterparty=draft.counterparty,
        with_member_id=draft.member_id,
        with_department_id=draft.department_id,
        code=draft.code.strip().lower(),
        name=_name(draft),
        note=draft.note.strip(),
        since=draft.since,
        until=draft.until,
        declared_at=clock.now(),
        declared_by=actor.signature,
    )
    if is_ownership:
        _check_new_owner(interest)
    # On a member's word alone, a rival could be put into its group, and so off a panel or out of a sum.
    if is_ownership and rules.may_manage_interests(actor):
        interest.accepted_at = clock.now()
    db.session.add(interest)
    db.session.flush()
    after = {"kind": interest.kind, "with": interest.name, "since": draft.since, "until": draft.until}
    record(actor, "interest.declared", "interest", interest.id, after={"member": member_id, "user": user_id, **after})
    signals.interest_declared.send()
    if own or own_member:
        _confirm(actor)
    return interest


def declare_owner(actor: Actor, draft: InterestDraft, member_ids: Sequence[int]) -> None:
    """Enter the owner that the draft names for each of these members, so that one can be sold without the others."""
    if not member_ids:
        raise InputError(_("Choose the members that belong to this owner."))
    owner_id = ownership.find_member_named(" ".join(draft.name.split()))
    if owner_id is not None:
        draft = replace(draft, counterparty=Counterparty.MEMBER, member_id=owner_id)
    owned_ids = sorted({member_id for member_id in member_ids if member_id != owner_id})
    if not owned_ids:
        raise InputError(_("A member cannot own itself. Choose the member that it owns instead."))
    for member_id in owned_ids:
        declare(actor, draft, member_id=member_id)


def _check_new_owner(entry: Interest) -> None:
    """Refuse a second entry of the same fact, which would keep the member in its group when the first is ended."""
    if entry.member_id is not None and ownership.is_recorded(entry):
        name = get_member(entry.member_id).name
        raise RuleBrokenError(_("This owner is already recorded for %(name)s.", name=name))


def _name(draft: InterestDraft) -> str:
    if draft.member_id is not None:
        return get_member(draft.member_id).name
    if draft.department_id is not None:
        return get_department_by_id(draft.department_id).name
    return " ".join(draft.name.split())


def end(actor: Actor, interest: Interest, *, sold_on: date | None = None) -> None:
    """Say that an interest is over; it stays in the register's past. Ownership can have ended before today."""
    db.session.refresh(interest, with_for_update=True)
    if interest.ended_at is not None:
        raise RuleBrokenError(_("This interest has already been marked as ended."))
    if not rules.may_end_interest(actor, interest):
        raise NotAllowedError(
            _("You can only mark an interest as ended if it is your own or belongs to the member you act for.")
        )
    if interest.accepted_at is not None:
        _check_outside_group(actor, interest)
        if sold_on is not None:
            rules.check_sale(sold_on, interest.since, today_here())
            interest.until = sold_on
        elif interest.since <= today_here():
            interest.until = min(today_here(), interest.until or date.max)
    interest.ended_at = clock.now()
    db.session.flush()
    before = {"kind": interest.kind, "with": interest.name}
    record(actor, "interest.ended", "interest", interest.id, before=before, after={"until": interest.until})


def accept_ownership(actor: Actor, interest: Interest, owner: str) -> None:
    """Let the common ownership that a member has declared make a group, under this name of the owner."""
    db.session.refresh(interest, with_for_update=True)
    if not rules.is_unaccepted(interest) or interest.ended_at is not None:
        raise RuleBrokenError(_("This entry is not waiting to be accepted."))
    before = {"with": interest.name}
    if owner != interest.name:
        interest.name = owner
        interest.with_member_id = interest.with_member_id or ownership.find_member_named(owner)
        if interest.with_member_id is not None:
            interest.counterparty = Counterparty.MEMBER
    _check_new_owner(interest)
    interest.accepted_at = clock.now()
    db.session.flush()
    after = {"member": interest.member_id, "with": interest.name}
    record(actor, "interest.accepted", "interest", interest.id, before=before, after=after)
    signals.interest_declared.send()


def correct_first_day(actor: Actor, interest: Interest, since: date) -> None:
    """Correct the day on which accepted common ownership began. Votes that have opened keep their recusals."""
    db.session.refresh(interest, with_for_update=True)
    if interest.accepted_at is None:
        raise RuleBrokenError(_("You can only correct a declaration of common ownership once it has been accepted."))
    if since == interest.since:
        return
    _check_outside_group(actor, interest)
    rules.check_first_day(since, old=interest.since, until=interest.until, today=today_here())
    before = {"since": interest.since}
    interest.since = since
    if interest.ended_at is None:
        _check_new_owner(interest)
    db.session.flush()
    after = {"member": interest.member_id, "with": interest.name, "since": since}
    record(actor, "interest.corrected", "interest", interest.id, before=before, after=after)
    # An entry that lay ahead may hold now, and then takes a sister off a panel.
    signals.interest_declared.send()


def withdraw_ownership(actor: Actor, interest: Interest) -> None:
    """Say that accepted common ownership was never true. Unlike an ended entry, it counts for no earlier day either."""
    db.session.refresh(interest, with_for_update=True)
    if interest.accepted_at is None:
        raise RuleBrokenError(_("You can only withdraw a declaration of common ownership once it has been accepted."))
    _check_outside_group(actor, interest)
    interest.accepted_at = None
    interest.ended_at = interest.ended_at or clock.now()
    db.session.flush()
    before = {"member": interest.member_id, "with": interest.name}
    record(actor, "interest.withdrawn", "interest", interest.id, before=before)


def _check_outside_group(actor: Actor, entry: Interest) -> None:
    """Refuse somebody in the secretariat who also acts for the group: they could let themselves into its cases."""
    for group in ownership.ownership_groups(since=entry.since):
        if entry.member_id in group and group & actor.members:
            raise RuleBrokenError(_("You act for a member of this group. Ask somebody else in the secretariat."))


def confirm(actor: Actor) -> None:
    """Record that the actor's declarations are complete as they are. This counts for a year."""
    _confirm(actor)
    interest_ids = [interest.id for interest in queries.list_own(actor)]
    record(actor, "interests.confirmed", "user", actor.user_id, after={"declarations": interest_ids})


def _confirm(actor: Actor) -> None:
    """Store that the actor's confirmation counts for a year from today, in place of any earlier one."""
    now = clock.now()
    zone = get_cluster().zone
    values = {"confirmed_at": now, "valid_until": rules.confirmed_until(clock.local_day(now, zone), zone)}
    statement = upsert_into(InterestConfirmation.__table__).values(user_id=actor.user_id, **values)
    db.session.execute(statement.on_conflict_do_update(index_elements=["user_id"], set_=values))


def ask_yearly(actor: Actor, since: date | None) -> None:
    """Ask everybody for yearly confirmations from the start of the day ``since``; with None, stop asking."""
    if not rules.may_manage_interests(actor):
        raise NotAllowedError(_("The secretariat sets the date from which people must confirm their interests."))
    duty = db.session.get(InterestDuty, 1)
    asked_before = duty.asked_at if duty else None
    if since is not None:
        db.session.merge(InterestDuty(id=1, asked_at=clock.start_of_day(since, get_cluster().zone)))
    elif duty is not None:
        db.session.delete(duty)
    db.session.flush()
    record(actor, "interests.asked", "cluster", 1, before={"asked_at": asked_before}, after={"since": since})

"""Declaring, ending and confirming interests."""

from datetime import date

from govern.database import upsert_into
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests import queries, rules, signals
from govern.people.interests.models import Interest, InterestConfirmation, InterestDuty
from govern.people.interests.rules import InterestDraft, InterestKind
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, get_department_by_id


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
    if draft.kind is InterestKind.OWNERSHIP and member_id is not None and rules.may_manage_interests(actor):
        interest.accepted_at = clock.now()
    db.session.add(interest)
    db.session.flush()
    after = {"kind": interest.kind, "with": interest.name, "since": draft.since, "until": draft.until}
    record(actor, "interest.declared", "interest", interest.id, after={"member": member_id, "user": user_id, **after})
    signals.interest_declared.send()
    if own or own_member:
        _confirm(actor)
    return interest


def _name(draft: InterestDraft) -> str:
    if draft.member_id is not None:
        return get_member(draft.member_id).name
    if draft.department_id is not None:
        return get_department_by_id(draft.department_id).name
    return " ".join(draft.name.split())


def end(actor: Actor, interest: Interest) -> None:
    """Say that an interest is over, from today on; it stays in the register's past."""
    if interest.ended_at is not None:
        raise RuleBrokenError(_("This interest has already been ended."))
    if not rules.may_end_interest(actor, interest):
        raise NotAllowedError(_("You can only end your own interests and those of the member you act for."))
    interest.ended_at = clock.now()
    db.session.flush()
    record(actor, "interest.ended", "interest", interest.id, before={"kind": interest.kind, "with": interest.name})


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
        raise NotAllowedError(_("The secretariat sets the date from which confirmations are required."))
    duty = db.session.get(InterestDuty, 1)
    asked_before = duty.asked_at if duty else None
    if since is not None:
        db.session.merge(InterestDuty(id=1, asked_at=clock.start_of_day(since, get_cluster().zone)))
    elif duty is not None:
        db.session.delete(duty)
    db.session.flush()
    record(actor, "interests.asked", "cluster", 1, before={"asked_at": asked_before}, after={"since": since})

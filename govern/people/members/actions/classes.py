"""Define classes of membership, and assign them to members."""

from datetime import date
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import ClassAssignment, Member, MembershipClass
from govern.people.members.rules.periods import last_day
from govern.people.members.rules.status import check_order, check_reason
from govern.services.audit.actions import record


def save_class(  # noqa: PLR0913 - the fields of a class
    actor: Actor,
    existing: MembershipClass | None,
    *,
    code: str,
    name: str,
    votes: bool,
    fee_exempt: bool,
    guest_months: int,
    note: str = "",
) -> MembershipClass:
    """Change the ``existing`` class of membership, or add one. Votes that are already open keep what they froze."""
    values: dict[str, Any] = {
        "code": code,
        "name": name,
        "votes": votes,
        "fee_exempt": fee_exempt,
        "guest_months": guest_months,
        "note": note,
    }
    if guest_months < 0:
        raise RuleBrokenError(_("Enter the number of months that a member stays in this class, or 0 for no limit."))
    code_owner_id = db.session.scalar(select(MembershipClass.id).where(MembershipClass.code == code))
    if code_owner_id is not None and (existing is None or code_owner_id != existing.id):
        raise RuleBrokenError(_("The code %(code)s is already in use. Choose another one.", code=code))

    if existing is None:
        added = MembershipClass(**values)
        db.session.add(added)
        db.session.flush()
        record(actor, "class.added", "membership_class", added.id, after=values)
        return added
    before = {field: getattr(existing, field) for field in values}
    for field, value in values.items():
        setattr(existing, field, value)
    db.session.flush()
    record(actor, "class.changed", "membership_class", existing.id, before=before, after=values)
    return existing


def assign_class(  # noqa: PLR0913 - the facts of an assignment
    actor: Actor, member: Member, to: MembershipClass, *, valid_from: date, reason: str, document: str = ""
) -> ClassAssignment:
    """Give ``member`` another class from ``valid_from`` on. A guest's last day follows from the months of the class."""
    check_reason(reason)
    earlier = select(ClassAssignment.valid_from).where(ClassAssignment.member_id == member.id)
    check_order(valid_from, db.session.scalars(earlier).all())
    signals.class_changing.send(member.id, valid_from)
    until = last_day(valid_from, to.guest_months)
    assignment = ClassAssignment(
        member_id=member.id,
        class_id=to.id,
        valid_from=valid_from,
        until=until,
        reason=reason.strip(),
        document=document.strip(),
    )
    db.session.add(assignment)
    db.session.flush()
    after = {"class": to.code, "from": valid_from, "until": until, "reason": reason, "document": document}
    record(actor, "member.class_given", "member", member.id, after=after)
    signals.category_changed.send(actor, member.id, valid_from)
    return assignment

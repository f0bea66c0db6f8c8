"""End a member that should never have been entered, and that can no longer be deleted."""

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.members import signals
from govern.people.members.actions.composition import review_composition
from govern.people.members.actions.deleting import dismiss_people
from govern.people.members.models import Contact, Member, StatusChange
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.actions import record


def mark_mistaken(actor: Actor, member: Member, *, reason: str) -> None:
    """Take the member off the roll of every day. Rolls that were frozen keep what they say."""
    dismiss_people(actor, member)
    before = {"status": member.status, "left_on": member.left_on}
    # Without changes and a day of leaving, the status in its own row holds for all days. The log keeps the changes.
    db.session.execute(delete(StatusChange).where(StatusChange.member_id == member.id))
    db.session.execute(delete(Contact).where(Contact.member_id == member.id))
    member.status = MemberStatus.MISTAKEN
    member.left_on = None
    db.session.flush()
    record(
        actor, "member.mistaken", "member", member.id, before=before, after={"status": member.status, "reason": reason}
    )
    review_composition(actor)
    signals.standing_changed.send(member.id)

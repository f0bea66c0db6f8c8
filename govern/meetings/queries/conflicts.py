"""The conflicts of interest that are entered for agenda items, and for whom one can be entered."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemConflict, ItemVote, Meeting
from govern.meetings.queries.meetings import day_of_meeting, roll_time
from govern.meetings.queries.participants import list_participants
from govern.meetings.rules.access import may_oversee_meeting
from govern.people.members.queries.register import list_roll

CONFLICT_STANDS = ItemConflict.lifted.is_not(True)
AWAITS_RULING = and_(ItemConflict.objection != "", ItemConflict.lifted.is_(None))
ITEM_CONFLICTS = (
    select(ItemConflict.item_id, ItemConflict.user_id, ItemConflict.member_id, ItemConflict.ground, ItemVote.vote_id)
    .outerjoin(ItemVote, and_(ItemVote.item_id == ItemConflict.item_id, ~ItemVote.moved))
    .where(CONFLICT_STANDS)
    .subquery("conflict_of_item")
)
"""The conflicts as votes read them."""


class InterestedParty(NamedTuple):
    """A person with the member for which they act, an independent person, or a member alone."""

    user_id: int | None
    member_id: int | None

    @property
    def key(self) -> str:
        return f"{self.user_id or 0}-{self.member_id or 0}"


def party_of(conflict: ItemConflict) -> InterestedParty:
    return InterestedParty(conflict.user_id, conflict.member_id)


def list_item_conflicts(item_id: int, *conditions: ColumnElement[bool]) -> Sequence[ItemConflict]:
    statement = select(ItemConflict).where(ItemConflict.item_id == item_id, *conditions)
    return db.session.scalars(statement.order_by(ItemConflict.id)).all()


def conflicts_of_meeting(meeting_id: int) -> dict[int, list[ItemConflict]]:
    """Return the conflicts by item, without those that the chair has lifted."""
    statement = select(ItemConflict).join(ItemConflict.item).where(AgendaItem.meeting_id == meeting_id, CONFLICT_STANDS)
    found: dict[int, list[ItemConflict]] = {}
    for conflict in db.session.scalars(statement.order_by(ItemConflict.id)):
        found.setdefault(conflict.item_id, []).append(conflict)
    return found


def name_parties(meeting: Meeting) -> dict[InterestedParty, str]:
    """Return the people of the body on the day of the meeting, and then the members that have nobody among them."""
    day = day_of_meeting(meeting)
    members: dict[int | None, str] = {member.id: member.name for member in list_roll(day)}
    names = {}
    for person in list_participants(meeting.body, day, roll_time(meeting)):
        member = members.get(person.member_id)
        names[InterestedParty(person.user_id, person.member_id)] = (
            f"{person.name} ({member})" if member else person.name
        )

    represented = {party.member_id for party in names}
    for member_id, name in members.items():
        if member_id not in represented:
            names[InterestedParty(None, member_id)] = name
    return names


def is_covered_by(actor: Actor, conflict: ItemConflict) -> bool:
    """Return whether the conflict is the actor's own, in any of their roles."""
    if conflict.user_id == actor.user_id:
        return True
    return conflict.member_id is not None and conflict.member_id in {actor.member_id, *actor.members}


def may_rule_on_conflict(actor: Actor, conflict: ItemConflict) -> bool:
    """Return whether the actor rules as a chair, or records that as the secretariat, in another's case."""
    return may_oversee_meeting(actor, conflict.item) and not is_covered_by(actor, conflict)


def check_objections_ruled(*conditions: ColumnElement[bool]) -> None:
    """Refuse while an objection to a conflict waits under an item that meets the conditions."""
    waiting = select(ItemConflict.name).where(AWAITS_RULING)
    if names := list(db.session.scalars(waiting.join(ItemConflict.item).where(*conditions))):
        raise RuleBrokenError(_("The chair must first rule on the objection raised by %(names)s.", names=names))

"""Who may read meetings and minutes, and who may act on them."""

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import MeetingHead, MinutesState
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.access import belongs_to_body

CORRECTING_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.MEMBER_ADMIN, Role.SEAT, Role.CHAIR)


def may_list_meetings(actor: Actor, *_: object) -> bool:
    """Everybody who holds a role may list the meetings that are open to them."""
    return actor.capacity is not Capacity.NONE


def may_manage_meetings(actor: Actor, *_: object) -> bool:
    """The secretariat may prepare and call meetings, record who attended, and write the minutes."""
    return actor.is_staff


def chairs_meeting(actor: Actor, meeting: MeetingHead) -> bool:
    """Return whether the actor is a chair of the body that meets. Every chair also chairs the assembly."""
    return actor.has(Role.CHAIR) and (actor.body_id == meeting.body_id or meeting.body_kind is BodyKind.ASSEMBLY)


def may_propose_to_body(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """People may propose items to their own body, and the secretariat to every body."""
    return actor.is_staff or belongs_to_body(actor, body_id, kind)


def follows_body(actor: Actor, kind: BodyKind) -> bool:
    """Return whether the actor follows a body of this kind without belonging to it.

    Auditors follow every body. Liaisons and officers, the observer among them, follow the assembly.
    """
    if actor.has(Role.AUDITOR):
        return True
    return kind is BodyKind.ASSEMBLY and actor.capacity in {Capacity.LIAISON, Capacity.OFFICE}


def may_read_meeting(actor: Actor, meeting: MeetingHead) -> bool:
    """Everybody may read a meeting of the assembly once it is called (a meeting of another body only its seat
    holders and the auditors; the secretariat and the chair also before the call).
    """
    # Lists and papers ask the same in SQL (queries/access.py); a test holds the two together.
    if actor.is_staff or chairs_meeting(actor, meeting):
        return True
    follows = belongs_to_body(actor, meeting.body_id, meeting.body_kind) or follows_body(actor, meeting.body_kind)
    return meeting.called and follows


def may_read_minutes(actor: Actor, meeting: MeetingHead) -> bool:
    """Everybody may read the approved minutes of the meetings that are open to them (circulated minutes only the
    people of the body, auditors, liaisons and observers; drafts only the secretariat and the chair).
    """
    if actor.is_staff or chairs_meeting(actor, meeting):
        return True
    if meeting.minutes_state is MinutesState.APPROVED:
        return may_read_meeting(actor, meeting)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        follows = actor.has(Role.AUDITOR, Role.LIAISON, Role.OBSERVER) and follows_body(actor, meeting.body_kind)
        return belongs_to_body(actor, meeting.body_id, meeting.body_kind) or follows
    return False


def may_ask_correction(actor: Actor, meeting: MeetingHead) -> bool:
    """Voting representatives, deputies, administrators of members and holders of seats may ask for corrections to
    circulated
    minutes."""
    if not actor.has(*CORRECTING_ROLES) or not belongs_to_body(actor, meeting.body_id, meeting.body_kind):
        return False
    return may_read_minutes(actor, meeting)


def may_propose_items(actor: Actor, *_: object) -> bool:
    """People of a body may propose items for its next meeting; the secretariat puts them on the agenda."""
    return actor.is_staff or actor.capacity in {Capacity.MEMBER, Capacity.SEAT}


def may_demand_assembly(actor: Actor, *_: object) -> bool:
    """Voting representatives may demand an assembly for their member."""
    return actor.capacity is Capacity.MEMBER and actor.has(Role.DELEGATE)


def may_give_proxy(actor: Actor, meeting: MeetingHead) -> bool:
    """Voting representatives, and the secretariat for one on paper, may give a proxy for an assembly that is called."""
    return (actor.is_staff or may_demand_assembly(actor)) and meeting.called and meeting.body_kind is BodyKind.ASSEMBLY


def may_release_items(actor: Actor, *_: object) -> bool:
    """The secretariat and auditors may release an agenda item that mentions competitors' prices or customers."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_object_to_item(actor: Actor, meeting: MeetingHead) -> bool:
    """People of the body may object to what is said under an item, and the secretariat may record an objection for
    them.
    """
    return actor.is_staff or (meeting.called and belongs_to_body(actor, meeting.body_id, meeting.body_kind))


def may_act_from_floor(actor: Actor, meeting: MeetingHead) -> bool:
    """Voting representatives, deputies and holders of seats, and the secretariat for them, may nominate, answer a
    nomination and ask
    for a secret ballot in a meeting of their body.
    """
    if actor.is_staff:
        return True
    is_of_the_body = meeting.called and belongs_to_body(actor, meeting.body_id, meeting.body_kind)
    return is_of_the_body and actor.has(Role.DELEGATE, Role.ALTERNATE, Role.SEAT, Role.CHAIR)


def may_oversee_meeting(actor: Actor, meeting: MeetingHead) -> bool:
    """The secretariat and chairs may follow the quorum, show the meeting on a projector and approve the minutes."""
    return actor.is_staff or chairs_meeting(actor, meeting)


def may_check_decisions(actor: Actor, meeting: MeetingHead) -> bool:
    """The secretariat, chairs and people of the body may see the unconfirmed decisions of a meeting (people of the
    body only those that they are asked to confirm).
    """
    is_of_the_body = meeting.called and belongs_to_body(actor, meeting.body_id, meeting.body_kind)
    return is_of_the_body or may_oversee_meeting(actor, meeting)


def check_may_ask_correction(actor: Actor, meeting: MeetingHead) -> None:
    """Raise NotAllowedError unless the actor may ask for a correction to these minutes."""
    if not may_ask_correction(actor, meeting):
        raise NotAllowedError(
            _("Only people who belong to the governing body that held the meeting can ask for corrections.")
        )

"""Who may read and do what."""

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import Head, MinutesState
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.access import belongs_to

CORRECTING_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.MEMBER_ADMIN, Role.SEAT, Role.CHAIR)


def acts(actor: Actor, *_: object) -> bool:
    """Everybody may list the meetings that they may read."""
    return actor.capacity is not Capacity.NONE


def may_manage(actor: Actor, *_: object) -> bool:
    """The secretariat may prepare and call meetings, record who attended, and write the minutes."""
    return actor.is_staff


def chairs(actor: Actor, meeting: Head) -> bool:
    """A chair presides over its own body and over the assembly."""
    return actor.has(Role.CHAIR) and (actor.body_id == meeting.body_id or meeting.body_kind is BodyKind.ASSEMBLY)


def proposes_to(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """People of the body; the secretariat prepares the agenda of every body."""
    return actor.is_staff or belongs_to(actor, body_id, kind)


def listens(actor: Actor, kind: BodyKind) -> bool:
    """Liaisons and officers (the observer among them) follow the assembly; auditors follow every body."""
    if actor.has(Role.AUDITOR):
        return True
    return kind is BodyKind.ASSEMBLY and actor.capacity in {Capacity.LIAISON, Capacity.OFFICE}


def may_read(actor: Actor, meeting: Head) -> bool:
    """Everybody may read called meetings of the assembly (of another body its seats and auditors, the secretariat and
    the chair also before the call)."""
    # Lists and papers ask the same in SQL (queries/lists.py, _readable); a test holds the two together.
    if actor.is_staff or chairs(actor, meeting):
        return True
    follows = belongs_to(actor, meeting.body_id, meeting.body_kind) or listens(actor, meeting.body_kind)
    return meeting.called and follows


def may_read_minutes(actor: Actor, meeting: Head) -> bool:
    """Everybody may read approved minutes of the meetings open to them (circulated ones the body, auditors, liaisons
    and observers, drafts the secretariat and the chair)."""
    if actor.is_staff or chairs(actor, meeting):
        return True
    if meeting.minutes_state is MinutesState.APPROVED:
        return may_read(actor, meeting)
    if meeting.minutes_state is MinutesState.CIRCULATED:
        follows = actor.has(Role.AUDITOR, Role.LIAISON, Role.OBSERVER) and listens(actor, meeting.body_kind)
        return belongs_to(actor, meeting.body_id, meeting.body_kind) or follows
    return False


def may_ask_correction(actor: Actor, meeting: Head) -> bool:
    """Delegates, deputies, administrators of members and holders of seats may ask for corrections to circulated
    minutes."""
    if not actor.has(*CORRECTING_ROLES) or not belongs_to(actor, meeting.body_id, meeting.body_kind):
        return False
    return may_read_minutes(actor, meeting)


def may_propose(actor: Actor, *_: object) -> bool:
    """People of a body may propose items for its next meeting; the secretariat puts them on the agenda."""
    return actor.is_staff or actor.capacity in {Capacity.MEMBER, Capacity.SEAT}


def may_demand(actor: Actor, *_: object) -> bool:
    """Delegates may demand an assembly for their member."""
    return actor.capacity is Capacity.MEMBER and actor.has(Role.DELEGATE)


def may_give_proxy(actor: Actor, meeting: Head) -> bool:
    """Delegates, and the secretariat from a paper, may give a proxy for an assembly that is called."""
    return (actor.is_staff or may_demand(actor)) and meeting.called and meeting.body_kind is BodyKind.ASSEMBLY


def may_release(actor: Actor, *_: object) -> bool:
    """The secretariat and auditors may release an agenda item that speaks of prices or customers of competitors."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_object(actor: Actor, meeting: Head) -> bool:
    """People of the body may object to what is said under an item; the secretariat notes it for whoever says so."""
    return actor.is_staff or (meeting.called and belongs_to(actor, meeting.body_id, meeting.body_kind))


def may_approve(actor: Actor, meeting: Head) -> bool:
    """The secretariat and chairs may follow the quorum, show the meeting on a projector and approve the minutes."""
    return actor.is_staff or chairs(actor, meeting)


def check_may_ask(actor: Actor, meeting: Head) -> None:
    """NotAllowedError for whoever does not belong to the body."""
    if not may_ask_correction(actor, meeting):
        raise NotAllowedError(_("Only people of the body that met can ask for corrections."))

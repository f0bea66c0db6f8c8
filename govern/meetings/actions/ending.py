"""How minutes end: approved by silence or by the next meeting, signed by who presided, added to beside the seal."""

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.meetings.actions import mails
from govern.meetings.actions.minuting import write_minute
from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.ending import get_signing
from govern.meetings.queries.minutes import content_of, count_unanswered, list_undeclared_items
from govern.meetings.queries.next_agenda import approval_title, day_of
from govern.meetings.queries.sheets import list_attendance, list_items
from govern.meetings.rules import ending
from govern.meetings.rules.course import Duty, MinutesState
from govern.meetings.rules.minutes import check_approving, minutes_hash
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for


def approve(actor: Actor, meeting: Meeting, *, decided_in: Meeting | None = None) -> None:
    """Fix the minutes for good; their hash goes into the audit log. RuleBrokenError while anything is open.

    ``decided_in``: the later meeting that approves them; without one, silence during the time for corrections did.
    Who presided signs with the same press, or is asked to.
    """
    db.session.refresh(meeting, with_for_update=True)
    if decided_in is not None:
        ending.check_deciding(meeting, decided_in, clock.now())
    check_approving(
        meeting.minutes_state,
        until=meeting.corrections_until,
        today=None if decided_in else today_here(),
        unanswered=count_unanswered(meeting.id),
        undeclared=list_undeclared_items(meeting.id),
    )
    presided = ending.who_presided(list_attendance(meeting.id))
    if presided is not None and presided.duty is None:
        presided.duty = Duty.CHAIR  # sealed with the rest, also where nobody had pressed it
    meeting.minuted_place = meeting.place_in_minutes
    meeting.minutes_state, meeting.approved_at = MinutesState.APPROVED, clock.now()
    meeting.approved_by, meeting.approved_in_id = actor.signature, decided_in.id if decided_in else None
    db.session.flush()
    content = content_of(meeting)
    meeting.minutes_hash = minutes_hash(content)
    db.session.flush()
    if decided_in is not None:
        _minute_approval(actor, meeting, decided_in)
    after = {"minutes_hash": meeting.minutes_hash, "content": content}
    record(actor, "minutes.approved", "meeting", meeting.id, after=after)
    case = get_signing(meeting.id)
    if ending.may_sign(actor, case):
        sign(actor, meeting)
    elif case.signatory is not None:
        mails.to_sign(meeting, get_user(case.signatory))


def _minute_approval(actor: Actor, meeting: Meeting, decided_in: Meeting) -> None:
    """What was decided stands under the item that asked for it, where the agenda has one."""
    title = approval_title(meeting)
    item = next((item for item in list_items(decided_in.id) if item.title == title), None)
    if item is not None and decided_in.minutes_state is MinutesState.DRAFT:
        with translated_for():
            said = _("The minutes of %(day)s are approved.", day=day_of(meeting))
        write_minute(actor, item, f"{item.minute}\n\n{said}")


def sign(actor: Actor, meeting: Meeting) -> None:
    """Who presided puts its name under the approved minutes."""
    db.session.refresh(meeting, with_for_update=True)
    ending.check_signing(meeting.minutes_state, meeting.signed_at)
    if not ending.may_sign(actor, get_signing(meeting.id)):
        raise NotAllowedError(_("Only the person who chaired the meeting can sign its minutes."))
    meeting.signed_by, meeting.signed_at = actor.name, clock.now()
    db.session.flush()
    record(actor, "minutes.signed", "meeting", meeting.id, after={"minutes_hash": meeting.minutes_hash})


def add_to_minutes(actor: Actor, meeting: Meeting, text: str) -> Correction:
    """Write down beside the sealed minutes what they lack; they stay as they were approved."""
    db.session.refresh(meeting, with_for_update=True)
    ending.check_addendum(meeting.minutes_state, text)
    now = clock.now()
    addendum = Correction(
        meeting_id=meeting.id,
        by=actor.signature,
        user_id=actor.user_id,
        role=actor.capacity_key,
        text=text.strip(),
        at=now,
        accepted=True,
        answered_by=actor.signature,
        answered_at=now,
        addendum=True,
    )
    db.session.add(addendum)
    db.session.flush()
    record(actor, "minutes.added_to", "meeting", meeting.id, after={"text": addendum.text})
    return addendum

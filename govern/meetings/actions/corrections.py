"""Corrections to circulated minutes: asked for by the people of the body, answered by the secretariat."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.register import (
    add_attendee,
    count_room,
    lock_register,
    record_attendance,
    remove_attendee,
)
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting
from govern.meetings.queries.sheets import get_meeting, get_sheet, list_attendance
from govern.meetings.rules.access import check_may_ask
from govern.meetings.rules.course import PRESENCES, Presence
from govern.meetings.rules.minutes import (
    ListChange,
    check_answering,
    check_asking,
    check_corrected,
    check_list_change,
    check_unchanged,
)
from govern.people.accounts.queries.people import get_user
from govern.people.members.queries.register import list_names
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


def ask_correction(actor: Actor, meeting: Meeting, *, text: str, item: AgendaItem | None = None) -> Correction:
    """Ask for a correction to an item, or without one to the attendance; the secretariat is told.

    NotAllowedError for whoever is not of the body, RuleBrokenError outside the window.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_may_ask(actor, get_sheet(meeting.id))
    check_asking(meeting.minutes_state, meeting.corrections_until, today_here(), text)
    correction = Correction(
        meeting_id=meeting.id,
        item_id=item.id if item else None,
        by=actor.signature,
        user_id=actor.user_id,
        role=actor.capacity_key,
        member_id=actor.member_id,
        text=text.strip(),
        at=clock.now(),
    )
    db.session.add(correction)
    db.session.flush()
    mails.correction_asked(meeting, correction)
    after = {"meeting": meeting.id, "item": correction.item_id, "text": correction.text}
    record(actor, "correction.asked", "correction", correction.id, after=after)
    return correction


def answer_correction(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    correction: Correction,
    *,
    accepted: bool,
    answer: str = "",
    new_text: str = "",
    written_on: str | None = None,
    change: ListChange | None = None,
) -> None:
    """Take a correction over, or refuse it with the reason; whoever asked is told.

    ``new_text``: the item as it reads from now on; ``written_on``: mark of the text it was written on. ``change``:
    what becomes different on the attendance list, where the correction is about that.
    """
    meeting = get_meeting(correction.meeting_id)
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(correction)
    item = db.session.get(AgendaItem, correction.item_id) if correction.item_id is not None else None
    check_answering(
        meeting.minutes_state,
        answered=correction.answered_at is not None,
        accepted=accepted,
        answer=answer,
        lacks_text=item is not None and not new_text.strip(),
    )
    correction.accepted, correction.answer = accepted, answer.strip()
    correction.answered_by, correction.answered_at = actor.signature, clock.now()
    if accepted and item is not None:
        db.session.refresh(item)
        check_unchanged(written_on, item.minute)
        check_corrected(item.minute, new_text, answer)
        correction.text_before, correction.text_after = item.minute, new_text.strip()
        item.minute = correction.text_after
    elif accepted:
        db.session.flush()  # the list is open to a correction that was taken over
        correction.text_before, correction.text_after = _change_list(actor, meeting, change)
    db.session.flush()
    if correction.user_id is not None and correction.user_id != actor.user_id:
        mails.correction_answered(meeting, correction, get_user(correction.user_id))
    after = {"accepted": accepted, "answer": correction.answer, "text": correction.text_after}
    before = {"text": correction.text_before}
    record(actor, "correction.answered", "correction", correction.id, before=before, after=after)


def _change_list(actor: Actor, meeting: Meeting, wanted: ListChange | None) -> tuple[str, str]:
    """The person's line before and after, in words."""
    change = check_list_change(wanted)
    if change.line_id is None:
        presence, member_id = change.presence or Presence.PRESENT, _member_named(change.organisation)
        line = add_attendee(
            actor,
            meeting,
            name=change.name,
            organisation=change.organisation,
            presence=presence,
            member_id=member_id,
        )
        return "", _words(line)
    lines = {line.id: line for line in list_attendance(meeting.id)}
    if change.line_id not in lines:
        raise InputError(_("This person is no longer on the list. Choose again."))
    person = lines[change.line_id]
    before = _words(person)
    if change.off:
        remove_attendee(actor, person)
        return before, ""
    rename_attendee(
        actor, person, name=change.name or person.name, organisation=change.organisation or person.organisation
    )
    if change.presence is not None:
        record_attendance(actor, meeting, {person.id: change.presence})
    return before, _words(person)


def rename_attendee(actor: Actor, line: Attendance, *, name: str, organisation: str) -> None:
    """Put right how somebody on the list is written; an organisation that is a member's name stands for that member."""
    meeting = lock_register(get_meeting(line.meeting_id))
    if (name, organisation) == (line.name, line.organisation):
        return
    others = {(one.name, one.organisation) for one in list_attendance(line.meeting_id) if one is not line}
    if (name, organisation) in others:
        raise InputError(_("%(name)s is on the list already.", name=name))
    before = {"name": line.name, "organisation": line.organisation}
    if organisation != line.organisation:
        line.member_id = _member_named(organisation)
    line.name, line.organisation = name, organisation
    count_room(meeting)
    after = {"name": name, "organisation": organisation}
    record(actor, "attendance.renamed", "meeting", line.meeting_id, before=before, after=after)


def _member_named(organisation: str) -> int | None:
    return next((key for key, _code, name in list_names() if name == organisation), None)


def _words(line: Attendance) -> str:
    who = f"{line.name} ({line.organisation})" if line.organisation else line.name
    return f"{who}: {in_cluster_language(PRESENCES[line.presence])}"

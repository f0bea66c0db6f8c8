"""Corrections to circulated minutes: people of the body ask for them, the secretariat answers."""

from collections.abc import Collection

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.attendance import (
    add_attendee,
    find_member_named,
    record_attendance,
    remove_attendee,
    rename_attendee,
)
from govern.meetings.actions.paragraph_ties import tie_to_typed_text
from govern.meetings.actions.revisions import announce_change
from govern.meetings.models import AgendaItem, Attendance, Correction, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.document import list_minutes_documents
from govern.meetings.queries.item_lines import agreed_by_item
from govern.meetings.rules.access import check_may_ask_correction
from govern.meetings.rules.corrections import (
    ListChange,
    check_answering,
    check_asking,
    check_circulated,
    check_corrected,
    check_list_change,
    check_unchanged,
)
from govern.meetings.rules.lifecycle import PRESENCES, MinutesState, Presence
from govern.meetings.rules.text_change import TextChange
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def ask_correction(
    actor: Actor, meeting: Meeting, *, text: str, item: AgendaItem | None = None, of_document: bool = False
) -> Correction:
    """Ask for a correction to an item, to a document, or else to the attendance; the secretariat is told.

    NotAllowedError for whoever is not of the body, RuleBrokenError unless the minutes are circulated.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_may_ask_correction(actor, meeting)
    check_asking(meeting.minutes_state, text)
    correction = Correction(
        meeting_id=meeting.id,
        item_id=item.id if item else None,
        by=actor.signature,
        user_id=actor.user_id,
        role=actor.capacity_key,
        member_id=actor.member_id,
        of_document=of_document,
        text=text.strip(),
        at=clock.now(),
    )
    db.session.add(correction)
    db.session.flush()
    mails.send_correction_asked(meeting, correction)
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
    seen_mark: str | None = None,
    change: ListChange | None = None,
    told: Collection[int] = (),
) -> None:
    """Accept a correction to the minutes and carry it out, or refuse it with a reason; then tell whoever asked.

    For an agenda item, ``new_text`` replaces its minutes. ``seen_mark`` is the hash of the text that the secretariat
    had before it, so that nobody overwrites a change unseen. A correction without an item is about the attendance list,
    and ``change`` says what changes there. The users who are ``told`` in another way get no email.
    """
    meeting = correction.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(correction)
    item = correction.item
    check_answering(
        meeting.minutes_state,
        answered=correction.answered_at is not None,
        accepted=accepted,
        answer=answer,
        lacks_text=item is not None and bool(item.minute) and not correction.of_document and not new_text.strip(),
    )
    correction.accepted = accepted
    correction.answer = answer.strip()
    correction.answered_by = actor.signature
    correction.answered_at = clock.now()
    if accepted and correction.of_document:
        _check_new_version(correction)
    elif accepted and item is not None:
        db.session.refresh(item)
        check_unchanged(seen_mark, item.minute)
        # Whoever asked must not be told of a correction that changed nothing.
        check_corrected(item.minute, new_text, answer)
        correction.text_before = item.minute
        correction.text_after = new_text.strip()
        _replace_text(item, correction.text_after)
    elif accepted:
        # The register of circulated minutes opens only once it finds the accepted correction in the database.
        db.session.flush()
        correction.text_before, correction.text_after = _change_list(actor, meeting, change)
    db.session.flush()
    if correction.text_before != correction.text_after:
        announce_change(actor, meeting, correction)
    if correction.user_id is not None and correction.user_id not in {actor.user_id, *told}:
        mails.send_correction_answered(meeting, correction, get_user(correction.user_id))
    after = {"accepted": accepted, "answer": correction.answer, "text": correction.text_after}
    before = {"text": correction.text_before}
    record(actor, "correction.answered", "correction", correction.id, before=before, after=after)


def _check_new_version(correction: Correction) -> None:
    """Refuse to accept a correction to a document that is as it was, unless the answer says what changed instead."""
    for document in list_minutes_documents(correction.meeting):
        if document.revision and document.sent_at and document.sent_at >= correction.at:
            return
    if not correction.answer:
        raise RuleBrokenError(
            _("Upload and send the corrected document first. If you corrected something else, say so in your reply.")
        )


def correct_minute(actor: Actor, item: AgendaItem, text: str) -> None:
    """Carry out the secretariat's own correction of the text of an item."""
    db.session.refresh(item.meeting, with_for_update=True)
    check_circulated(item.minutes_state)
    db.session.refresh(item)
    before = item.minute
    if text.split() == before.split():
        raise InputError(_("The text has not changed."))
    _replace_text(item, text.strip())
    list_as_correction(actor, item, _("The secretariat has corrected the text."), before, item.minute)
    record(actor, "minute.written", "agenda_item", item.id, before={"minute": before}, after={"minute": item.minute})


def _replace_text(item: AgendaItem, text: str) -> None:
    """Change typed minutes. A task with a figure that goes is tied to its old line, so that pages warn."""
    tie_to_typed_text(item, text)
    change = TextChange(item.minute.splitlines(), text.splitlines())
    for agreed in agreed_by_item([item.id]).get(item.id, ()):
        if text and not agreed.paragraphs:
            agreed.paragraphs = "\n".join(change.list_losing_figures(agreed.title))
    item.minute = text


def correct_attendance(actor: Actor, meeting: Meeting, change: ListChange | None) -> None:
    """Carry out the secretariat's own correction of a circulated list, and list it where the readers find it."""
    db.session.refresh(meeting, with_for_update=True)
    check_circulated(meeting.minutes_state)
    # The register of circulated minutes opens only once it finds the accepted correction in the database.
    correction = add_own_correction(actor, meeting, _("The secretariat has corrected the attendance list."))
    correction.text_before, correction.text_after = _change_list(actor, meeting, change)
    if correction.text_before == correction.text_after:
        raise InputError(_("The attendance list already shows this."))
    db.session.flush()
    before = {"text": correction.text_before}
    after = {"accepted": True, "answer": "", "text": correction.text_after}
    record(actor, "correction.answered", "correction", correction.id, before=before, after=after)


def _change_list(actor: Actor, meeting: Meeting, wanted: ListChange | None) -> tuple[str, str]:
    """Carry out a correction of the attendance list, and return the person's line in words, before and after."""
    change = check_list_change(wanted)
    # No line is chosen when the person was missing from the list.
    if change.line_id is None:
        presence = change.presence or Presence.PRESENT
        member_id = find_member_named(change.organisation)
        line = add_attendee(
            actor,
            meeting,
            name=change.name,
            organisation=change.organisation,
            presence=presence,
            member_id=member_id,
        )
        return "", _attendee_text(line)
    lines = {line.id: line for line in list_attendance(meeting.id)}
    if change.line_id not in lines:
        raise InputError(_("This person is no longer on the list. Choose again."))
    person = lines[change.line_id]
    before = _attendee_text(person)
    if change.off:
        remove_attendee(actor, person)
        return before, ""
    # Fields that were left empty stay as they are.
    rename_attendee(
        actor, person, name=change.name or person.name, organisation=change.organisation or person.organisation
    )
    if change.presence is not None:
        record_attendance(actor, meeting, {person.id: change.presence})
    return before, _attendee_text(person)


def _attendee_text(line: Attendance) -> str:
    return f"{line.name_with_organisation}: {in_cluster_language(PRESENCES[line.presence])}"


def list_as_correction(actor: Actor, item: AgendaItem, what: str, before: str, after: str) -> None:
    """Once minutes are circulated, list a change under an item where their readers find it."""
    if item.minutes_state is MinutesState.CIRCULATED:
        add_own_correction(actor, item.meeting, what, item_id=item.id, text_before=before, text_after=after)


def add_own_correction(actor: Actor, meeting: Meeting, what: str, **columns: object) -> Correction:
    """List a change to circulated minutes for which nobody asked. It waits to be sent with the others."""
    now = clock.now()
    correction = Correction(
        meeting_id=meeting.id,
        by=actor.signature,
        text=in_cluster_language(what),
        at=now,
        accepted=True,
        answered_by=actor.signature,
        answered_at=now,
        **columns,
    )
    db.session.add(correction)
    announce_change(actor, meeting, correction)
    return correction


def return_to_text(actor: Actor, item: AgendaItem, paragraph: str | None) -> None:
    """Give an item back the paragraph that was marked as a decision or task by mistake."""
    if paragraph is None:
        return
    db.session.refresh(item)
    before = item.minute
    item.minute = f"{before}\n\n{paragraph}".strip()
    list_as_correction(actor, item, _("Text"), before, item.minute)
    record(actor, "minute.written", "agenda_item", item.id, before={"minute": before}, after={"minute": item.minute})

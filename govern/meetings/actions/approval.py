"""Approving and signing minutes, and adding to them afterwards."""

from secrets import token_hex

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.decided import ask_to_confirm_minutes
from govern.meetings.actions.decided_attendance import recheck_decisions
from govern.meetings.actions.minutes import write_minute
from govern.meetings.models import AgendaItem, Correction, Meeting
from govern.meetings.queries.approval import (
    count_unanswered,
    find_writer,
    find_writer_to_ask,
    get_signing,
    list_chairs_to_ask,
    list_undeclared_items,
    revision_mark,
)
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.confirmers import list_approval_confirmers
from govern.meetings.queries.conflicts import check_objections_ruled
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.decided_checks import check_corrections_confirmed, check_decisions_confirmed
from govern.meetings.queries.document import check_documents_sent, get_notes
from govern.meetings.queries.meetings import day_of_meeting, get_meeting, list_items
from govern.meetings.queries.next_agenda import approval_title, meeting_day_text
from govern.meetings.queries.presence import count_came
from govern.meetings.queries.seal import facts_of, hash_of, parts_of, read_whole
from govern.meetings.rules.approval import (
    TIME_TO_SIGN,
    check_addendum,
    check_approving,
    check_deciding,
    check_signing,
    find_chair,
    may_sign_as_writer,
    may_sign_minutes,
)
from govern.meetings.rules.lifecycle import Duty, MinutesState
from govern.meetings.rules.seal import EXTRACT_DOCUMENT, MINUTES_DOCUMENT
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.documents.actions.fixing import fix_documents
from govern.services.documents.actions.signatures import ask_for_seals


def approve(actor: Actor, meeting: Meeting, *, decided_in: Meeting | None = None, tells_readers: bool = True) -> None:
    """Approve the minutes: by the later meeting ``decided_in`` or, without one, by ten days of silence.

    Minutes that have changed since that meeting began are not sealed yet. Whoever chaired it is asked to confirm them.
    Without ``tells_readers``, the caller does so where they need to know.
    """
    _check_approvable(meeting, decided_in)
    if decided_in is not None and meeting.corrected_for_id != decided_in.id:
        _announce_on_sheet(actor, meeting, decided_in)
    if decided_in is not None and _needs_confirming(meeting, decided_in):
        _ask_to_confirm_corrections(actor, meeting, decided_in)
    else:
        meeting.corrected_for_id = None
        _seal(actor, meeting, decided_in, tells_readers=tells_readers)


def _needs_confirming(meeting: Meeting, decided_in: Meeting) -> bool:
    """Return whether the minutes have changed since that meeting began, or the correction of a decision still waits."""
    if meeting.revised_at is not None and meeting.revised_at >= decided_in.starts_at:
        return True
    return bool(list_decided(meeting.id, IS_DRAFT))


def _announce_on_sheet(actor: Actor, meeting: Meeting, decided_in: Meeting) -> None:
    """Tell of the line that the approval adds to the approving meeting's own minutes, if those have gone out."""
    db.session.refresh(decided_in, with_for_update=True)
    if decided_in.has_document and decided_in.minutes_state is MinutesState.CIRCULATED:
        sentence = _("The minutes of %(day)s are approved.", day=day_of_meeting(meeting))
        add_own_correction(actor, decided_in, sentence, of_document=True)


def _ask_to_confirm_corrections(actor: Actor, meeting: Meeting, decided_in: Meeting) -> None:
    confirmers = list_approval_confirmers(meeting, decided_in)
    if not confirmers:
        raise RuleBrokenError(
            _(
                "The minutes have changed since the meeting that approved them, and nobody else who attended that "
                "meeting can confirm them in Govern. Approve the minutes after %(day)s instead.",
                day=meeting.corrections_until,
            )
        )
    meeting.corrected_for_id = decided_in.id
    db.session.flush()
    ask_to_confirm_minutes(actor, meeting)
    record(actor, "minutes.confirmation_asked", "meeting", meeting.id, after={"meeting": decided_in.id})


def confirm_corrected(actor: Actor, meeting: Meeting, seen: str) -> None:
    """Confirm that the corrected minutes are what the later meeting approved, and seal them.

    ``seen`` is the ``revision_mark`` of the minutes that the actor has read.
    """
    db.session.refresh(meeting, with_for_update=True)
    if meeting.corrected_for_id is None or seen != revision_mark(meeting):
        raise RuleBrokenError(_("The minutes have changed since you opened this page. Check them again."))
    decided_in = get_meeting(meeting.corrected_for_id)
    _check_approvable(meeting, decided_in)
    if all(user.id != actor.user_id for user, _role in list_approval_confirmers(meeting, decided_in)):
        raise RuleBrokenError(_("Somebody else must confirm these minutes."))
    _seal(actor, meeting, decided_in)


def _check_approvable(meeting: Meeting, decided_in: Meeting | None) -> None:
    db.session.refresh(meeting, with_for_update=True)
    if decided_in is not None:
        check_deciding(meeting, decided_in, clock.now())
        _check_quorate(decided_in)
    # A later meeting need not wait for the end of the time for corrections, so then no day is compared.
    check_approving(
        meeting.minutes_state,
        until=meeting.corrections_until,
        today=None if decided_in else today_here(),
        unanswered=count_unanswered(meeting.id),
        undeclared=list_undeclared_items(meeting.id),
    )
    check_documents_sent(meeting)
    if meeting.has_unsent_changes:
        raise RuleBrokenError(
            _("Some corrections have not been sent yet. The secretariat must send them from the minutes page.")
        )
    if get_notes(meeting.id).marks:
        raise RuleBrokenError(
            _("Some decisions or tasks have been marked in the document but not yet sent. Send or remove them first.")
        )
    check_objections_ruled(AgendaItem.meeting_id == meeting.id)
    recheck_decisions(meeting)
    check_decisions_confirmed(meeting)


def _seal(actor: Actor, meeting: Meeting, decided_in: Meeting | None, *, tells_readers: bool = True) -> None:
    """Seal the minutes for good, log their hash, and issue their documents.

    If the actor presided or wrote them, this also signs them; otherwise whoever did is asked to sign.
    """
    check_corrections_confirmed(meeting)
    attendance = list_attendance(meeting.id)
    presided = find_chair(attendance)
    if presided is not None and presided.duty is None:
        presided.duty = Duty.CHAIR  # sealed with the rest, also where nobody had pressed it
    # Place, names and quorum are derived from things that can change later, so they are stored before hashing.
    meeting.minuted_place = meeting.place_in_minutes
    writer = find_writer(meeting, attendance)
    meeting.writer_id = writer.user_id if writer else None
    # The salt keeps the reader of an extract from guessing the other items from their hashes.
    meeting.sealed_facts = canonical_text(facts_of(read_whole(meeting)) | {"salt": token_hex(16)})
    meeting.minutes_state = MinutesState.APPROVED
    meeting.approved_at = clock.now()
    meeting.approved_by = actor.signature
    meeting.approved_in_id = decided_in.id if decided_in else None
    db.session.flush()
    whole = read_whole(meeting)
    meeting.minutes_hash = hash_of(whole)
    db.session.flush()
    if decided_in is not None:
        _minute_approval(actor, meeting, decided_in)
    after = {"minutes_hash": meeting.minutes_hash, "content": parts_of(whole)}
    record(actor, "minutes.approved", "meeting", meeting.id, after=after)
    # Store the wording of both documents now, so that every later copy says the same.
    fix_documents(MINUTES_DOCUMENT, [meeting.id])
    fix_documents(EXTRACT_DOCUMENT, [meeting.id])
    ask_for_seals(at=meeting.approved_at + TIME_TO_SIGN)
    asked_ids = _sign_or_ask(actor, meeting)
    if tells_readers:
        # A request to sign says that they are approved.
        mails.send_approved(meeting, told={actor.user_id, *asked_ids})


def _sign_or_ask(actor: Actor, meeting: Meeting) -> list[int]:
    """Sign what the actor can, and return the users who were asked for the other signatures."""
    asked_ids = []
    case = get_signing(meeting.id)
    if may_sign_minutes(actor, case):
        sign(actor, meeting)
    else:
        for chair in list_chairs_to_ask(case):
            mails.send_request_to_sign(meeting, chair, as_successor=case.signatory is None)
            asked_ids.append(chair.id)
    if may_sign_as_writer(actor, case):
        sign_as_writer(actor, meeting)
    elif (writer := find_writer_to_ask(meeting)) and writer.id not in asked_ids:
        mails.send_request_to_sign(meeting, writer, as_writer=True)
        asked_ids.append(writer.id)
    return asked_ids


def _check_quorate(deciding: Meeting) -> None:
    """Refuse an approval by a meeting whose own list shows no quorum. That of a recorded one names no voters."""
    if deciding.recorded:
        return
    count = count_came(deciding, list_attendance(deciding.id))
    if not all(quorum.holds for quorum in count.quorums):
        raise RuleBrokenError(
            _("The attendance list for that meeting does not show a quorum. Record who attended first.")
        )


def _minute_approval(actor: Actor, meeting: Meeting, decided_in: Meeting) -> None:
    """Write the approval into the minutes of the approving meeting, if its agenda has the item for that."""
    if decided_in.has_document:
        # Its sheet of facts says so, and the words are the secretary's alone.
        return
    title = approval_title(meeting)
    item = next((item for item in list_items(decided_in.id) if title in {item.title, item.shown_title}), None)
    if item is not None and decided_in.minutes_state is MinutesState.DRAFT:
        with translated_for():
            sentence = str(_("The minutes of %(day)s are approved.", day=meeting_day_text(meeting)))
        write_minute(actor, item, f"{item.minute}\n\n{sentence}")


def sign(actor: Actor, meeting: Meeting) -> None:
    """Put the name of whoever presided under the approved minutes."""
    db.session.refresh(meeting, with_for_update=True)
    check_signing(meeting.minutes_state, meeting.signed_at)
    if not may_sign_minutes(actor, get_signing(meeting.id)):
        raise NotAllowedError(_("Only the person who chaired the meeting can sign its minutes."))
    meeting.signed_by = actor.name
    meeting.signed_at = clock.now()
    db.session.flush()
    record(actor, "minutes.signed", "meeting", meeting.id, after={"minutes_hash": meeting.minutes_hash})
    ask_for_seals()


def sign_as_writer(actor: Actor, meeting: Meeting) -> None:
    """Put the name of whoever wrote the minutes beside that of the chair."""
    db.session.refresh(meeting, with_for_update=True)
    check_signing(meeting.minutes_state, meeting.writer_signed_at)
    if actor.user_id != meeting.writer_id:
        raise NotAllowedError
    meeting.writer_signed_at = clock.now()
    db.session.flush()
    after = {"minutes_hash": meeting.minutes_hash, "as": Duty.MINUTES}
    record(actor, "minutes.signed", "meeting", meeting.id, after=after)
    ask_for_seals()


def add_to_minutes(actor: Actor, meeting: Meeting, text: str, *, item: AgendaItem | None = None) -> None:
    """Write down beside the sealed minutes what they lack; they stay as they were approved.

    ``item``: only those who may read that item read the addendum, and only extracts of that item hold it.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_addendum(meeting.minutes_state, text)
    now = clock.now()
    addendum = Correction(
        meeting_id=meeting.id,
        item_id=item.id if item else None,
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
    record(actor, "minutes.added_to", "meeting", meeting.id, after={"text": addendum.text, "item": addendum.item_id})

"""Write, circulate, correct, approve and sign minutes."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from secrets import token_hex
from typing import Unpack

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.agenda import plan_meeting
from govern.meetings.actions.attendance import (
    add_attendee,
    changed,
    lock_register,
    record_attendance,
    remove_attendee,
)
from govern.meetings.actions.competition import lock_minutable
from govern.meetings.actions.item_votes import source_label
from govern.meetings.models import ActionItem, AgendaItem, Attendance, Correction, Meeting, MinuteVersion
from govern.meetings.queries.agenda import approval_title, day_of
from govern.meetings.queries.attendance import list_participants
from govern.meetings.queries.meetings import (
    SOURCE,
    list_attendance,
    list_item_lines,
    list_items,
)
from govern.meetings.queries.minutes import (
    count_unanswered,
    facts_of,
    get_signing,
    hash_of,
    list_undeclared_items,
    parts_of,
    read_whole,
)
from govern.meetings.queries.votes import list_held
from govern.meetings.rules import minutes
from govern.meetings.rules.access import check_may_ask
from govern.meetings.rules.lifecycle import PRESENCES, Duty, ItemKind, MinutesState, Mode, Presence
from govern.meetings.rules.minutes import (
    ListChange,
    check_answering,
    check_approving,
    check_asking,
    check_circulating,
    check_corrected,
    check_list_change,
    check_tasks,
    check_unchanged,
    last_day_for_corrections,
    text_mark,
)
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.models import Body
from govern.people.members.queries.register import list_names
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.documents.actions import fix_documents
from govern.tasks import actions as tasks
from govern.tasks.actions import correct_task, drop
from govern.tasks.models import Task, TaskDraft
from govern.tasks.queries import get_task, name_of
from govern.tasks.rules import Owner, owner_of

# --- Writing the minutes, item by item: every text that was typed is kept, and nobody overwrites another one unseen.


def write_minute(actor: Actor, item: AgendaItem, text: str, *, seen: str | None = None) -> None:
    """What was said and agreed under an item.

    ``seen``: mark (rules.text_mark) of the text that the writer had before them. RuleBrokenError when another one
    stands there by now, or the minutes are no longer written; ``keep_text`` then saves what was typed.
    """
    lock_minutable(item.meeting)
    db.session.refresh(item)
    text = text.strip()
    if text == item.minute:
        return
    if seen is not None and seen != text_mark(item.minute):
        raise RuleBrokenError(
            _("Somebody else has changed this text since you opened the page. Both versions are saved.")
        )
    _keep_unknown(item)
    before, item.minute = item.minute, text
    db.session.flush()
    if keep_text(actor, item, text):
        record(actor, "minute.written", "agenda_item", item.id, before={"minute": before}, after={"minute": text})


def keep_text(actor: Actor, item: AgendaItem, text: str) -> bool:
    """Keep a text among the item's versions; False when it only goes on with the writer's last one."""
    text, last = text.strip(), _last_of(actor, item)
    if not text:
        return True
    if last is not None and text.startswith(last.text):
        last.text, last.at = text, clock.now()
        db.session.flush()
        return False
    db.session.add(MinuteVersion(item_id=item.id, text=text, by=actor.signature, at=clock.now()))
    db.session.flush()
    return True


def _last_of(actor: Actor, item: AgendaItem) -> MinuteVersion | None:
    statement = select(MinuteVersion).where(MinuteVersion.item_id == item.id).order_by(MinuteVersion.id.desc()).limit(1)
    last = db.session.scalar(statement)
    return last if last is not None and last.by == actor.signature else None


def _keep_unknown(item: AgendaItem) -> None:
    held = select(MinuteVersion.id).where(MinuteVersion.item_id == item.id, MinuteVersion.text == item.minute)
    if item.minute and db.session.scalar(held.limit(1)) is None:
        db.session.add(MinuteVersion(item_id=item.id, text=item.minute, by="", at=clock.now()))
        db.session.flush()


# --- Attendance, minutes and the tasks that come out of them, until the minutes are approved.


def assign_task(actor: Actor, item: AgendaItem, **draft: Unpack[TaskDraft]) -> Task:
    """Give a task that was agreed under an item; the minutes keep it as agreed, whatever becomes of it later."""
    _lock_for_tasks(item)
    task = tasks.assign_task(actor, source_kind=SOURCE, source_id=item.id, source_label=source_label(item), **draft)
    name = name_of(owner_of(task))
    db.session.add(ActionItem(item_id=item.id, task_id=task.id, title=task.title, owner=name, due_on=task.due_on))
    db.session.flush()
    return task


def circulate(actor: Actor, meeting: Meeting) -> None:
    """Send the minutes to the people of the body; corrections are taken for the next ten days."""
    db.session.refresh(meeting, with_for_update=True)
    check_complete(meeting)
    items = list_items(meeting.id)
    today = today_here()
    meeting.minutes_state, meeting.circulated_at = MinutesState.CIRCULATED, clock.now()
    meeting.corrections_until = last_day_for_corrections(today)
    db.session.flush()
    lines = list_item_lines(actor, meeting.id, with_tasks=True)
    mails.circulated(meeting, list_participants(actor, meeting.body, today), lines)
    after = {"corrections_until": meeting.corrections_until, "minutes": {str(i.position): i.minute for i in items}}
    record(actor, "minutes.circulated", "meeting", meeting.id, after=after)


def check_complete(meeting: Meeting) -> None:
    """RuleBrokenError for what the minutes lack before they can go out."""
    voted = {row.AgendaItem.id for row in list_held(meeting.id)}
    items = [item for item in list_items(meeting.id) if item.id not in voted]
    check_circulating(meeting, clock.now(), items, [line.presence for line in list_attendance(meeting.id)])


# --- What was agreed under an item, put right until the minutes are approved.


def change_agreed(actor: Actor, line: ActionItem, *, title: str, due_on: date, owner: Owner) -> None:
    """What was agreed reads so from now on; the task follows in what changes, whatever else became of it."""
    meeting = _lock_for_tasks(line.item)
    before, task = _agreed_text(line), get_task(line.task_id)
    name = name_of(owner)
    correct_task(
        actor,
        task,
        title=task.title if title.strip() == line.title else title.strip(),
        due_on=task.due_on if due_on == line.due_on else due_on,
        owner=owner_of(task) if name == line.owner else owner,
    )
    line.title, line.owner, line.due_on = title.strip(), name, due_on
    _note(actor, meeting, line, before, _agreed_text(line))


def take_out(actor: Actor, line: ActionItem) -> None:
    """It was not agreed: the minutes forget it, and nobody has to do it."""
    _strike(actor, _lock_for_tasks(line.item), line)
    drop(actor, get_task(line.task_id), reason=_("Entered by mistake."))


def forget_mistake(actor: Actor, task: Task) -> None:
    """A task that was given by mistake leaves the minutes, unless these are approved."""
    line = db.session.scalars(select(ActionItem).where(ActionItem.task_id == task.id)).one_or_none()
    if line is None:
        return
    meeting = line.item.meeting
    db.session.refresh(meeting, with_for_update=True)
    if meeting.minutes_state is not MinutesState.APPROVED:
        _strike(actor, meeting, line)


def _strike(actor: Actor, meeting: Meeting, line: ActionItem) -> None:
    _note(actor, meeting, line, _agreed_text(line), "")
    db.session.delete(line)
    db.session.flush()


def _note(actor: Actor, meeting: Meeting, line: ActionItem, before: str, after: str) -> None:
    """Readers of circulated minutes find the change among the corrections."""
    if before == after:
        return
    if meeting.minutes_state is MinutesState.CIRCULATED:
        now = clock.now()
        db.session.add(
            Correction(
                meeting_id=meeting.id,
                item_id=line.item_id,
                by=actor.signature,
                text=in_cluster_language(_("What was agreed")),
                at=now,
                accepted=True,
                answered_by=actor.signature,
                answered_at=now,
                text_before=before,
                text_after=after,
            )
        )
    db.session.flush()
    record(actor, "agreed.corrected", "agenda_item", line.item_id, before={"agreed": before}, after={"agreed": after})


def _lock_for_tasks(item: AgendaItem) -> Meeting:
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    check_tasks(meeting.state, meeting.minutes_state)
    return meeting


def _agreed_text(line: ActionItem) -> str:
    owed = _("Owner: %(owner)s, due %(day)s.", owner=line.owner or _("Secretariat"), day=line.due_on)
    return f"{line.title}. {in_cluster_language(owed)}"


# --- Corrections to circulated minutes: asked for by the people of the body, answered by the secretariat.


def ask_correction(actor: Actor, meeting: Meeting, *, text: str, item: AgendaItem | None = None) -> Correction:
    """Ask for a correction to an item, or without one to the attendance; the secretariat is told.

    NotAllowedError for whoever is not of the body, RuleBrokenError outside the window.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_may_ask(actor, meeting)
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
    meeting = correction.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(correction)
    item = correction.item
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
        return "", _attendee_text(line)
    lines = {line.id: line for line in list_attendance(meeting.id)}
    if change.line_id not in lines:
        raise InputError(_("This person is no longer on the list. Choose again."))
    person = lines[change.line_id]
    before = _attendee_text(person)
    if change.off:
        remove_attendee(actor, person)
        return before, ""
    rename_attendee(
        actor, person, name=change.name or person.name, organisation=change.organisation or person.organisation
    )
    if change.presence is not None:
        record_attendance(actor, meeting, {person.id: change.presence})
    return before, _attendee_text(person)


def rename_attendee(actor: Actor, line: Attendance, *, name: str, organisation: str) -> None:
    """Put right how somebody on the list is written; an organisation that is a member's name stands for that member."""
    meeting = lock_register(line.meeting)
    if (name, organisation) == (line.name, line.organisation):
        return
    others = {(one.name, one.organisation) for one in list_attendance(line.meeting_id) if one is not line}
    if (name, organisation) in others:
        raise InputError(_("%(name)s is on the list already.", name=name))
    before = {"name": line.name, "organisation": line.organisation}
    if organisation != line.organisation:
        line.member_id = _member_named(organisation)
    line.name, line.organisation = name, organisation
    changed(meeting)
    after = {"name": name, "organisation": organisation}
    record(actor, "attendance.renamed", "meeting", line.meeting_id, before=before, after=after)


def _member_named(organisation: str) -> int | None:
    return next((key for key, _code, name in list_names() if name == organisation), None)


def _attendee_text(line: Attendance) -> str:
    who = f"{line.name} ({line.organisation})" if line.organisation else line.name
    return f"{who}: {in_cluster_language(PRESENCES[line.presence])}"


# --- How minutes end: approved by silence or by the next meeting, signed by who presided, added to beside the seal.


def approve(actor: Actor, meeting: Meeting, *, decided_in: Meeting | None = None) -> None:
    """Fix the minutes for good; their hash goes into the audit log. RuleBrokenError while anything is open.

    ``decided_in``: the later meeting that approves them; without one, silence during the time for corrections did.
    Who presided signs with the same press, or is asked to.
    """
    db.session.refresh(meeting, with_for_update=True)
    if decided_in is not None:
        minutes.check_deciding(meeting, decided_in, clock.now())
    check_approving(
        meeting.minutes_state,
        until=meeting.corrections_until,
        today=None if decided_in else today_here(),
        unanswered=count_unanswered(meeting.id),
        undeclared=list_undeclared_items(meeting.id),
    )
    attendance = list_attendance(meeting.id)
    presided = minutes.who_presided(attendance)
    if presided is not None and presided.duty is None:
        presided.duty = Duty.CHAIR  # sealed with the rest, also where nobody had pressed it
    meeting.minuted_place = meeting.place_in_minutes
    meeting.sealed_facts = canonical_text(facts_of(meeting, attendance) | {"salt": token_hex(16)})
    meeting.minutes_state, meeting.approved_at = MinutesState.APPROVED, clock.now()
    meeting.approved_by, meeting.approved_in_id = actor.signature, decided_in.id if decided_in else None
    db.session.flush()
    whole = read_whole(meeting)
    meeting.minutes_hash = hash_of(whole)
    db.session.flush()
    if decided_in is not None:
        _minute_approval(actor, meeting, decided_in)
    after = {"minutes_hash": meeting.minutes_hash, "content": parts_of(whole)}
    record(actor, "minutes.approved", "meeting", meeting.id, after=after)
    fix_documents(minutes.MINUTES_DOCUMENT, [meeting.id])
    fix_documents(minutes.EXTRACT_DOCUMENT, [meeting.id])
    case = get_signing(meeting.id)
    if minutes.may_sign(actor, case):
        sign(actor, meeting)
    elif case.signatory is not None:
        mails.to_sign(meeting, get_user(case.signatory))


def _minute_approval(actor: Actor, meeting: Meeting, decided_in: Meeting) -> None:
    """What was decided stands under the item that asked for it, where the agenda has one."""
    title = approval_title(meeting)
    item = next((item for item in list_items(decided_in.id) if item.title == title), None)
    if item is not None and decided_in.minutes_state is MinutesState.DRAFT:
        with translated_for():
            said = str(_("The minutes of %(day)s are approved.", day=day_of(meeting)))
        write_minute(actor, item, f"{item.minute}\n\n{said}")


def sign(actor: Actor, meeting: Meeting) -> None:
    """Who presided puts its name under the approved minutes."""
    db.session.refresh(meeting, with_for_update=True)
    minutes.check_signing(meeting.minutes_state, meeting.signed_at)
    if not minutes.may_sign(actor, get_signing(meeting.id)):
        raise NotAllowedError(_("Only the person who chaired the meeting can sign its minutes."))
    meeting.signed_by, meeting.signed_at = actor.name, clock.now()
    db.session.flush()
    record(actor, "minutes.signed", "meeting", meeting.id, after={"minutes_hash": meeting.minutes_hash})


def add_to_minutes(actor: Actor, meeting: Meeting, text: str, *, item: AgendaItem | None = None) -> None:
    """Write down beside the sealed minutes what they lack; they stay as they were approved.

    ``item``: only those who may read that item read the addendum, and only extracts of that item hold it.
    """
    db.session.refresh(meeting, with_for_update=True)
    minutes.check_addendum(meeting.minutes_state, text)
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


# --- Meetings that were held without Govern: recorded afterwards with their minutes, without notice or votes.


def record_held(  # noqa: PLR0913 - what is known of such a meeting
    actor: Actor,
    body: Body,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    people: Sequence[tuple[str, str]],
    text: str,
    approved: bool,
    files: Sequence[Upload] = (),
) -> Meeting:
    """Enter a meeting that was held. ``people``: (name, organisation) of who came; ``text``: its minutes as they were,
    or ``files`` that hold them.

    ``approved``: they were approved then, so that nothing changes them any more. Otherwise they are drafts as others.
    """
    if ends_at > clock.now():
        raise InputError(_("This meeting is in the future. Plan it instead."))
    if not text.strip() and not files:
        raise InputError(_("Paste the minutes or choose their file."))
    meeting = plan_meeting(
        actor, body, title=title, starts_at=starts_at, ends_at=ends_at, place=place, mode=Mode.IN_PERSON
    )
    meeting.called_at, meeting.called_by, meeting.recorded = clock.now(), actor.signature, True
    meeting.ended_at = ends_at
    for name, organisation in dict.fromkeys(people):
        line = Attendance(meeting_id=meeting.id, name=name, organisation=organisation, presence=Presence.PRESENT)
        db.session.add(line)
    minute = text.strip() or in_cluster_language(_("The minutes are in the file."))
    item = AgendaItem(meeting_id=meeting.id, position=1, title=meeting.title, kind=ItemKind.INFORMATION, minute=minute)
    db.session.add(item)
    db.session.flush()
    if files and (refused := add_papers(actor, find_place("agenda_item", item.id), files).refused):
        raise InputError(refused)  # approved minutes take no file afterwards
    after = {"people": len(people), "letters": len(item.minute), "approved": approved}
    record(actor, "meeting.recorded", "meeting", meeting.id, after=after)
    if approved:  # the time for corrections was then
        meeting.minutes_state, meeting.circulated_at = MinutesState.CIRCULATED, clock.now()
        meeting.corrections_until = today_here() - timedelta(days=1)
        db.session.flush()
        approve(actor, meeting)
    return meeting

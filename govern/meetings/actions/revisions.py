"""Changes to circulated minutes wait until the secretariat sends them together, which starts the ten days again."""

from collections.abc import Collection, Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.mails import get_recipients, note_who_may_correct, send_to_invited
from govern.meetings.models import ActionItem, Correction, ItemDecision, Meeting, MinutesDocument
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.document import (
    DocumentVersion,
    check_none_waits,
    latest_by_item,
    list_marked_entries,
    list_minutes_documents,
    list_touched_entries,
    pair_versions,
)
from govern.meetings.queries.draft_notes import list_draft_notes
from govern.meetings.queries.hidden_items import list_guarded_item_ids
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.queries.next_agenda import meeting_day_text
from govern.meetings.queries.seal import read_whole
from govern.meetings.rules.corrections import check_circulated, describe_silence, last_day_for_corrections
from govern.meetings.rules.document import ENCLOSED_MINUTES
from govern.meetings.rules.lifecycle import MinutesState
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.changes import list_of_changes, quote_difference
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import erase_mails, queue_mail
from govern.services.notifications.rules.shape import Item, Listing, Quote
from govern.texts.differences import list_differences


def note_revision(actor: Actor, meeting: Meeting) -> None:
    """Note who changed circulated minutes and when, so that nobody can change and seal them alone."""
    if meeting.minutes_state is MinutesState.CIRCULATED:
        meeting.has_unsent_changes = True
        meeting.revised_at = clock.now()
        meeting.revisers = canonical_text(sorted({*meeting.reviser_ids, actor.user_id}))
        db.session.flush()


def withhold_main_document(meeting: Meeting) -> None:
    """Take back the secretary's word that everybody may read it: she gave that before an item lost readers."""
    for document in list_minutes_documents(meeting):
        if document.item_id is None and document.sent_at is not None:
            document.in_doubt = True


def announce_change(actor: Actor, meeting: Meeting, change: Correction | MinutesDocument) -> None:
    """Note a change that the next email of corrections is to quote."""
    change.revision = meeting.revision + 1
    note_revision(actor, meeting)


def erase_announcement(meeting: Meeting, revision: int) -> None:
    erase_mails(f"minutes-revised:{meeting.id}:{revision}:")


def send_corrections(actor: Actor, meeting: Meeting, *, settled: Sequence[Correction] = ()) -> None:
    """Tell each reader in one email of all that has changed since the last, and start the ten days again.

    ``settled`` are requests that were accepted just now. Those who made them read that in this email.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_circulated(meeting.minutes_state)
    if not meeting.has_unsent_changes:
        raise RuleBrokenError(_("All corrections have already been sent."))
    documents = list_minutes_documents(meeting)
    # A version that waits is a correction too, and would need a second email.
    check_none_waits(documents)

    meeting.has_unsent_changes = False
    meeting.revision += 1
    # A meeting that began before now has not seen these changes, however early they were made.
    meeting.revised_at = clock.now()
    meeting.corrections_until = last_day_for_corrections(today_here())
    corrections = [each for each in list_corrections(meeting.id) if each.revision == meeting.revision]
    for correction in corrections:
        correction.sent_at = meeting.revised_at
    db.session.flush()
    versions = [each for each in pair_versions(documents) if each.document.revision == meeting.revision]
    _mail_changes(meeting, corrections, versions, settled)
    after = {"corrections_until": meeting.corrections_until}
    record(actor, "minutes.corrections_sent", "meeting", meeting.id, after=after)


def _mail_changes(
    meeting: Meeting,
    corrections: Sequence[Correction],
    versions: Sequence[DocumentVersion],
    settled: Sequence[Correction],
) -> None:
    # Readers have the secretary's file already, unless this is a new one. Typed minutes change with each correction.
    has_new_file = not meeting.has_document or any(version.document.item_id is None for version in versions)
    recipients = get_recipients(meeting)
    keys = {}
    changes_by_locale = {}
    for reader in recipients.accepted:
        key = f"minutes-revised:{meeting.id}:{meeting.revision}:{reader.user_id}"
        keys[reader.user_id] = key
        with translated_for(reader):
            if reader.locale not in changes_by_locale:
                changes_by_locale[reader.locale] = _list_changes(meeting, corrections, versions)
            changes = changes_by_locale[reader.locale]
            accepted = _("Your correction was accepted: %(title)s", title=meeting.shown_title)
            answers = [Quote(request.text, accepted) for request in settled if request.user_id == reader.user_id]
            queue_mail(
                key=key,
                to=reader.email,
                subject=_name_corrected(meeting),
                text=[
                    _("The minutes have been corrected."),
                    *answers,
                    *changes,
                    describe_silence(meeting.corrections_until),
                ],
                button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", reader.role)),
                user_id=reader.user_id,
                enclosure=f"{ENCLOSED_MINUTES}:{meeting.id}" if has_new_file else "",
            )
    for invitation in recipients.invited:
        with translated_for(invitation.user):
            key = f"minutes-revised:{meeting.id}:{meeting.revision}:{invitation.user_id}"
            keys[invitation.user_id] = key
            text = [_("The minutes have been corrected."), describe_silence(meeting.corrections_until)]
            send_to_invited(meeting, invitation, key=key, subject=_name_corrected(meeting), text=text)
    note_who_may_correct(meeting, recipients, keys)


def _name_corrected(meeting: Meeting) -> str:
    return _("Corrected minutes of %(day)s: %(title)s", day=meeting_day_text(meeting), title=meeting.shown_title)


def _list_changes(
    meeting: Meeting, corrections: Sequence[Correction], versions: Sequence[DocumentVersion]
) -> list[Listing]:
    """List the changed words. Of an item that somebody may not read, say only that it has changed."""
    guarded = list_guarded_item_ids(meeting.id)
    changed_ids = {each.item_id for each in corrections} | {each.document.item_id for each in versions}
    changes = []
    for item in list_items(meeting.id):
        if item.id in guarded & changed_ids:
            changes.append(
                Item(_("“%(title)s” has changed. Its text is not included in emails.", title=item.shown_title))
            )

    for correction in corrections:
        if correction.item_id not in guarded:
            differences = list_differences(correction.text_before, correction.text_after)
            changes += [quote_difference(each) for each in differences] or [Item(correction.text)]
    # A long list is cut off, and must not lose the news that earlier minutes were approved.
    for version in versions:
        if version.document.item_id not in guarded:
            changes += _quote_version(version)

    if not changes:
        changes.append(Item(_("Check the times, the notice, the attendance and the list of items.")))
    return [
        list_of_changes(changes),
        Listing(_list_unconfirmed(meeting, guarded), _("Waiting for a second person to confirm")),
        Listing(_list_unchanged(meeting, guarded), _("Not updated after the paragraph in the minutes was changed")),
    ]


def _quote_version(version: DocumentVersion) -> list[Item]:
    # What was taken out of a withheld version is likely to be the very words that it was withheld for.
    may_quote = version.earlier is not None and not version.earlier.in_doubt
    if may_quote and version.differences:
        return [quote_difference(each) for each in version.differences]
    return [Item(_("A new version of the document has been uploaded. Read it in full."))]


def _list_unconfirmed(meeting: Meeting, guarded: Collection[int]) -> list[Item]:
    draft_notes = list_draft_notes(meeting)
    items = []
    for draft in list_decided(meeting.id, IS_DRAFT, ItemDecision.item_id.not_in(guarded)):
        note = " ".join(map(str, draft_notes[draft.id]))
        if draft.replaces_number:
            note = _(
                "Decision %(number)s will only change if this correction is confirmed.", number=draft.replaces_number
            )
        items.append(Item(draft.title, note=note))
    return items


def _list_unchanged(meeting: Meeting, guarded: Collection[int]) -> list[Item]:
    minutes = read_whole(meeting)
    entries = list_marked_entries(line for line in minutes.lines if line.item.id not in guarded)
    touched = list_touched_entries(entries, latest_by_item(minutes.documents).values())
    return [Item(name_task(entry)) for entry in touched if isinstance(entry, ActionItem)]


def name_task(line: ActionItem) -> str:
    return f"{in_cluster_language(_('Task'))}: {line.title}"

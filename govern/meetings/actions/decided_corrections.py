"""Let decisions follow their paragraphs. A confirmed one gets a draft to replace it, which a second person confirms."""

from collections.abc import Sequence
from dataclasses import replace

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm, drop_draft, store_draft
from govern.meetings.actions.item_votes import source_label
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.actions.titles import correct_vote_title
from govern.meetings.models import ItemDecision, Meeting, MinutesDocument
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.decided_corrections import (
    DecisionCorrection,
    ProposedWords,
    pair_corrections,
    propose_words,
    why_not_correctable,
)
from govern.meetings.queries.document import has_lost_paragraph, latest_by_item, list_latest_for, list_minuted_documents
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.rules.differences import follow_figures
from govern.meetings.rules.lifecycle import MinutesState
from govern.services.audit.actions import record
from govern.tasks.actions.tasks import relabel_tasks


def follow_minutes(actor: Actor, meeting: Meeting) -> None:
    """Carry the changes that the actor has made in the minutes over to their decisions, and ask for a confirmation."""
    if meeting.minutes_state is MinutesState.APPROVED:
        return
    by_item = latest_by_item(list_minuted_documents(meeting))
    if meeting.has_document and None not in by_item:
        # The right document is still to come.
        return
    latest = list(by_item.values())
    written = list_decided(meeting.id)
    corrections = pair_corrections(written)
    paired = {decided for each in corrections for decided in (each.earlier, each.draft)}
    for decided in written:
        if decided in paired or decided.annulled_at or not has_lost_paragraph(decided, latest):
            continue
        proposed = propose_words(decided, latest, written)
        if decided.decision is not None:
            if why_not_correctable(decided):
                proposed = proposed.with_words_of(decided)
            _take_words(actor, _copy(decided), proposed)
        elif proposed.changes(decided):
            title = decided.title
            _take_words(actor, decided, proposed)
            _follow_heading(actor, decided, title)
    for correction in corrections:
        _follow_again(actor, correction, latest, written)
    ask_to_confirm(meeting)


def _follow_again(
    actor: Actor, correction: DecisionCorrection, latest: Sequence[MinutesDocument], written: Sequence[ItemDecision]
) -> None:
    earlier = correction.earlier
    draft = correction.draft
    is_lost = has_lost_paragraph(draft, latest)
    is_obsolete = correction.keeps_words or (is_lost and correction.has_new_paragraph)
    if is_obsolete and not has_lost_paragraph(earlier, latest):
        # The minutes have their old words again.
        drop_draft(actor, draft)
    elif is_lost:
        proposed = propose_words(draft, latest, written)
        if why_not_correctable(earlier):
            proposed = proposed.with_words_of(draft)
        _take_words(actor, draft, proposed)
    elif not draft.paragraphs and earlier.paragraphs:
        # The decision was corrected before its typed text, or its paragraph had gone and may be back.
        proposed = propose_words(earlier, latest, written)
        if not correction.keeps_words:
            draft.paragraphs = proposed.paragraphs
        elif proposed.paragraphs:
            _take_words(actor, draft, proposed)


def _copy(earlier: ItemDecision) -> ItemDecision:
    """Return an unsaved draft that replaces a confirmed decision, and says the same so far."""
    if earlier.decision is None or earlier.vote is None:
        raise AssertionError("only a confirmed decision is replaced")
    return ItemDecision(
        item_id=earlier.item_id,
        title=earlier.title,
        text=earlier.text,
        mover=earlier.mover,
        stated=replace(earlier.result, corrections=()).to_text(),
        paragraphs=earlier.paragraphs,
        inquorate=earlier.inquorate,
        profile_id=earlier.vote.profile_id,
        replaces_number=earlier.decision.number,
        writers="[]",
    )


def _take_words(actor: Actor, draft: ItemDecision, proposed: ProposedWords) -> None:
    """Store proposed words. Readers get the changed paragraph, so this is no second correction of the minutes."""
    columns = {}
    # Otherwise the draft keeps its lost paragraph, and so cannot be confirmed until somebody has edited it.
    if not proposed.lacks_outcome:
        stated = replace(proposed.result, corrections=()).to_text()
        columns = {"paragraphs": proposed.paragraphs, "title": proposed.title, "text": proposed.text, "stated": stated}
    store_draft(actor, draft, columns)
    # The words stay out of the log, because they may come from a wrong upload, which must leave none behind.
    record(actor, "decided.written", "agenda_item", draft.item_id, after={"replaces": draft.replaces_number})


def correct_decided(actor: Actor, earlier: ItemDecision, words: DecidedDraft) -> None:
    """Write the draft that replaces a confirmed decision. With the same words, it asks only about a new paragraph."""
    meeting = earlier.item.meeting
    lock_unapproved(meeting)
    db.session.refresh(earlier)
    if earlier.decision is None or earlier.annulled_at:
        raise RuleBrokenError(_("This decision has not been confirmed, or has been undone."))
    written = list_decided(meeting.id)
    if any(each.earlier is earlier for each in pair_corrections(written)):
        raise RuleBrokenError(_("The decisions have changed since you opened this page. Read them again."))

    latest = list_latest_for(actor, meeting)
    is_reworded = has_lost_paragraph(earlier, latest)
    proposed = propose_words(earlier, latest, written)
    if why := why_not_correctable(earlier):
        if not is_reworded:
            raise RuleBrokenError(why)
        _take_words(actor, _copy(earlier), proposed.with_words_of(earlier))
        return
    title = follow_figures(earlier.text, words.text, words.title or earlier.item.shown_title)
    draft = add_decided(actor, earlier.item, replace(words, title=title, replaces_number=earlier.decision.number))
    draft.paragraphs = proposed.paragraphs
    if DecisionCorrection(earlier, draft).keeps_words and not is_reworded:
        raise InputError(_("The text has not changed."))


def follow_titles(actor: Actor, correction: DecisionCorrection) -> None:
    """Once a correction is confirmed, mend the heading of its item, or keep a title that had been put right."""
    earlier = correction.earlier
    confirmed = correction.draft
    _follow_heading(actor, confirmed, earlier.title)
    mended = earlier.decision.corrected_title if earlier.decision else None
    if mended and confirmed.vote and confirmed.title == earlier.title:
        correct_vote_title(actor, confirmed.vote, follow_figures(earlier.text, confirmed.text, mended))


def _follow_heading(actor: Actor, decided: ItemDecision, old_title: str) -> None:
    """Rename an item that was named after the words of its decision. One that went out with a notice stays."""
    item = decided.item
    was_announced = not item.meeting.recorded and not item.unannounced
    if was_announced or item.title != old_title or decided.title == old_title:
        return
    item.title = decided.title
    relabel_tasks(SOURCE, item.id, source_label(item))
    record(actor, "agenda_item.changed", "agenda_item", item.id, after={"follows": decided.id})


def keep_decision(actor: Actor, correction: DecisionCorrection) -> None:
    """Note the confirmer's word that the new paragraph means the same. The decision stays, and its draft goes."""
    earlier = correction.earlier
    earlier.paragraphs = correction.draft.paragraphs
    record(actor, "decided.meaning_kept", "agenda_item", earlier.item_id, after={"number": correction.number})
    drop_draft(actor, correction.draft)

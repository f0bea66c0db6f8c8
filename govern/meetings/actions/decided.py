"""Write a decision under an item, change it while it is a draft, and ask for its confirmation."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from sqlalchemy import select

from govern.database.deferred import before_commit
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import mails
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.corrections import list_as_correction, return_to_text
from govern.meetings.actions.decided_attendance import recheck_decisions
from govern.meetings.actions.item_votes import align_confidentiality, link_vote, release_vote
from govern.meetings.actions.locks import lock_unapproved, lock_unsealed
from govern.meetings.actions.revisions import withhold_main_document
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, MinutedSeat, SettledElection
from govern.meetings.queries.confirmers import list_approval_confirmers, list_waiting_decisions
from govern.meetings.queries.decided import IS_DRAFT, find_earlier, list_decided, list_replaceable
from govern.meetings.queries.decided_checks import DecisionChecker, list_offered_rules
from govern.meetings.queries.decided_corrections import propose_words
from govern.meetings.queries.document import list_latest_for
from govern.meetings.queries.elected import check_majority, list_seats_of
from govern.meetings.queries.meetings import day_of_meeting, get_meeting
from govern.meetings.queries.votes import is_taken, list_votes
from govern.meetings.rules.document_cues import find_other_count
from govern.meetings.rules.lifecycle import Outcome, is_running
from govern.people.accounts.actions.earlier_offices import remove_unused_people
from govern.people.bodies.actions.seats import delete_untouched_seats
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.deletions.actions import retire_keys
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.votes.actions.matters import bring_before, drop_mistaken_vote
from govern.voting.votes.actions.preparing import follow
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.matters import PREPARED, MatterKey
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from govern.voting.votes.rules.room import Numbers

CONFIRMED = _("This decision has been confirmed. To change it, select “Correct the decision” on its page.")
MOST_ASKED = 5
"""How many are emailed where any voter could confirm. The others find it on Home."""


@dataclass(frozen=True, slots=True)
class DecidedDraft:
    """What the writer says. With a ``matter`` the words and the rule are those of the vote on it."""

    result: StatedResult
    text: str = ""
    title: str = ""
    mover: str = ""
    profile_id: int | None = None
    matter: MatterKey | None = None
    inquorate: bool = False
    replaces_number: str | None = None


def add_decided(actor: Actor, item: AgendaItem, draft: DecidedDraft) -> ItemDecision:
    lock_unapproved(item.meeting)
    if item.outcome is Outcome.NOT_REACHED:
        note_outcome(actor, item, None)
    decided = ItemDecision(item_id=item.id, writers="[]")
    columns = _to_columns(actor, item, decided, draft)
    earlier = _find_standing(item, draft.replaces_number)
    write_draft(actor, item, decided, columns, before=in_words(earlier) if earlier else "")
    return decided


def edit_decided(actor: Actor, decided: ItemDecision, draft: DecidedDraft) -> None:
    lock_draft(decided)
    changes_matter = _changes_matter(decided, draft)
    before = _name_given_up(decided) if changes_matter else in_words(decided)
    columns = _to_columns(actor, decided.item, decided, draft)
    meeting = decided.item.meeting
    decided.paragraphs = propose_words(decided, list_latest_for(actor, meeting), list_decided(meeting.id)).paragraphs
    # A chair who only looked at the form and saved it can still confirm.
    if changes_matter or any(getattr(decided, name) != value for name, value in columns.items()):
        write_draft(actor, decided.item, decided, columns, before=before)


def delete_decided(actor: Actor, decided: ItemDecision) -> None:
    lock_draft(decided)
    earlier = _find_standing(decided.item, decided.replaces_number)
    _record_change(actor, decided.item, _name_given_up(decided), in_words(earlier) if earlier else "")
    return_to_text(actor, decided.item, decided.source)
    drop_draft(actor, decided)


def drop_draft(actor: Actor, decided: ItemDecision) -> None:
    _give_up_vote(actor, decided)
    # The request to confirm the next draft must not pass for one that has been sent.
    retire_keys(db.metadata.tables[ItemDecision.__tablename__], ItemDecision.id == decided.id)
    slate = drop_slate(decided)
    db.session.delete(decided)
    db.session.flush()
    remove_leftovers(actor, slate)


def drop_slate(decided: ItemDecision) -> list[MinutedSeat]:
    """Delete whom a draft elects and which prepared elections it settles. Return the former."""
    rows = list_seats_of(decided)
    for row in [*rows, *db.session.scalars(select(SettledElection).filter_by(decided_id=decided.id))]:
        db.session.delete(row)
    db.session.flush()
    return rows


def remove_leftovers(actor: Actor, dropped: Sequence[MinutedSeat]) -> None:
    """Delete the people and seats that were added for a dropped slate alone."""
    remove_unused_people([row.user_id for row in dropped])
    delete_untouched_seats(actor, [row.seat_id for row in dropped if row.adds_seat])


def correct_figures(actor: Actor, decided: ItemDecision, figures: Numbers | None) -> None:
    """Correct a slip in the figures of a confirmed decision, as long as its outcome stays."""
    lock_unapproved(decided.item.meeting)
    db.session.refresh(decided)
    if decided.decision is None or decided.annulled_at:
        raise RuleBrokenError(_("This decision has not been confirmed, or has been undone."))
    if figures is None:
        raise InputError(_("Each number must be 0 or more."))
    stated = decided.result
    if figures == stated.figures:
        return
    with translated_for():
        corrections = [*stated.corrections, [today_here().isoformat(), stated.headline]]
    corrected = replace(stated, figures=figures, corrections=corrections)
    if figures.no and stated.outcome is StatedOutcome.UNANIMOUS:
        corrected = replace(corrected, outcome=StatedOutcome.ADOPTED)
    checked = DecisionChecker(decided.item.meeting).read(decided)
    try:
        checked.check_result(corrected)
        check_majority(corrected, terms_of(checked.profile))
    except InputError as refused:
        raise InputError([*refused.faults, CONFIRMED]) from refused
    before = in_words(decided)
    decided.restate(corrected)
    recheck_decisions(decided.item.meeting)
    _record_change(actor, decided.item, before, in_words(decided))


def close_item(actor: Actor, item: AgendaItem, *, closed: bool) -> None:
    """Keep an item and its decisions to the body or, as long as it has no vote, undo that."""
    lock_unsealed(item.meeting)
    if item.confidential == closed:
        return
    if not closed and list_votes(item):
        raise RuleBrokenError(_("This item has a vote or a confirmed decision, so it must stay confidential."))
    if any(each.result.binds_members for each in list_decided(item.meeting_id, ItemDecision.item_id == item.id)):
        raise RuleBrokenError(_("A rule, fee scale, standard or budget cannot be decided under a confidential item."))
    item.confidential = closed
    # The minutes of other bodies have no readers from whom a closed item is kept.
    if closed and item.body_kind is BodyKind.ASSEMBLY:
        withhold_main_document(item.meeting)
    align_confidentiality(actor, item)
    record(actor, "agenda_item.changed", "agenda_item", item.id, after={"closed": closed})


def ask_to_confirm(meeting: Meeting) -> None:
    """Ask those who can confirm decisions now: on Home and, once the meeting is over, by email."""
    emailed = set()
    # The oldest names the email, so that a decision which is added to an earlier item brings no second one.
    for waiting in sorted(list_waiting_decisions(meeting), key=lambda each: each.checked.decided.id):
        decided = waiting.checked.decided
        confirmers = [] if waiting.obstacle else waiting.confirmers
        decided.asked = canonical_text([confirmer.user.id for confirmer in confirmers])
        for user, role in confirmers[:MOST_ASKED]:
            if user not in emailed and not is_running(meeting, clock.now()):
                emailed.add(user)
                mails.send_request_to_confirm(meeting, user, role, first_id=decided.id)
    db.session.flush()


def ask_to_confirm_minutes(actor: Actor, meeting: Meeting) -> None:
    """Ask those who can confirm minutes that were approved as corrected, once no decision in them waits.

    Whoever can confirm both has been asked about the decision, and finds the minutes on the same page.
    """
    if meeting.corrected_for_id is None or meeting.approved_at is not None or list_decided(meeting.id, IS_DRAFT):
        return
    deciding = get_meeting(meeting.corrected_for_id)
    for user, role in list_approval_confirmers(meeting, deciding)[:MOST_ASKED]:
        if user.id != actor.user_id:
            mails.send_request_to_confirm_minutes(meeting, deciding, user, role)


def ask_again(_arguments: object = None) -> None:
    """Daily job: a meeting may have run out, or its chair may have accepted an invitation or left office."""
    with_drafts = select(AgendaItem.meeting_id).join(ItemDecision).where(IS_DRAFT)
    for meeting in db.session.scalars(select(Meeting).where(Meeting.id.in_(with_drafts))).all():
        ask_to_confirm(meeting)


def follow_roles(_user_id: int) -> None:
    """Ask anew when somebody has left office or accepted one, and do not wait for the daily job."""
    before_commit(ask_again)


def _to_columns(actor: Actor, item: AgendaItem, decided: ItemDecision, draft: DecidedDraft) -> dict[str, object]:
    if draft.replaces_number and draft.replaces_number not in list_replaceable(item.meeting_id, by=decided):
        raise InputError(_("Choose a decision from this meeting that has not already been replaced."))
    result = draft.result
    if earlier := _find_standing(item, draft.replaces_number):
        # Other words do not change how the meeting went. This is checked again when they are confirmed.
        found = earlier.result
        result = replace(
            result,
            shortfalls=found.shortfalls,
            recused=found.recused,
            advisory=found.advisory,
            second_call=found.second_call,
            second_call_unannounced=found.second_call_unannounced,
        )
    columns: dict[str, object] = {
        "replaces_number": draft.replaces_number,
        "stated": result.to_text(),
        "inquorate": draft.inquorate,
        "vote_id": None,
    }
    if _changes_matter(decided, draft):
        _give_up_vote(actor, decided)
    if draft.matter is not None:
        vote = _take_vote(actor, item, decided, draft.matter)
        motion = get_motion(vote.motion_id)
        words = {"title": motion.shown_title, "text": motion.text, "mover": motion.mover}
        if draft.matter.kind != PREPARED:
            columns["prepared_vote"] = True
        return columns | words | {"vote_id": vote.id, "profile_id": vote.profile_id}

    text = draft.text.replace("\r\n", "\n").strip()
    if not text:
        raise InputError(_("Enter what was decided."))
    if result.figures and not result.weighted and (other := find_other_count(text, result.figures)):
        raise InputError(
            _(
                "The text says “%(words)s”, but the figures do not match. Correct the text or the figures. If "
                "Govern rejected the correct figures, somebody may be missing from the attendance list.",
                words=other,
            )
        )
    offered = list_offered_rules(item.meeting)
    rule = next((rule for rule in offered if draft.profile_id in {None, rule.id}), None)
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    title = " ".join(draft.title.split()) or item.shown_title
    return columns | {"title": title, "text": text, "mover": draft.mover.strip(), "profile_id": rule.id}


def _changes_matter(decided: ItemDecision, draft: DecidedDraft) -> bool:
    return decided.vote_id is not None and draft.matter != MatterKey(PREPARED, decided.vote_id)


def _give_up_vote(actor: Actor, decided: ItemDecision) -> None:
    """Let the matter of a draft wait again, as it did before it was chosen."""
    vote = decided.vote
    if vote is None:
        return
    release_vote(actor, decided.item, vote)
    was_prepared_for_it = decided.prepared_vote
    decided.vote_id = None
    decided.prepared_vote = False
    db.session.flush()
    db.session.expire(decided, ["vote"])
    if was_prepared_for_it:
        drop_mistaken_vote(actor, vote)


def _find_standing(item: AgendaItem, number: str | None) -> ItemDecision | None:
    earlier = find_earlier(item, number)
    return earlier if earlier and not earlier.annulled_at else None


def _take_vote(actor: Actor, item: AgendaItem, decided: ItemDecision, matter: MatterKey) -> Vote:
    """Return the prepared vote that the decision settles, which from now on stands under this item."""
    vote = bring_before(actor, matter, item.meeting.body, day_of_meeting(item.meeting))
    if db.session.scalar(select(ItemDecision).filter_by(vote_id=vote.id)) not in {None, decided}:
        raise RuleBrokenError(_("This decision has already been entered."))
    if vote not in list_votes(item) and is_taken(vote.id):
        raise RuleBrokenError(_("This vote belongs to another agenda item. Choose another vote."))
    if item.earlier_vote_id is not None:
        follow(vote, item.earlier_vote_id)
    link_vote(actor, item, vote)
    return vote


def write_draft(
    actor: Actor, item: AgendaItem, decided: ItemDecision, columns: Mapping[str, object], before: str
) -> None:
    store_draft(actor, decided, columns)
    checked = DecisionChecker(item.meeting).read(decided)
    checked.check_result(checked.result)
    _record_change(actor, item, before, in_words(decided))


def store_draft(actor: Actor, decided: ItemDecision, columns: Mapping[str, object]) -> None:
    """Store the columns, and the actor among the writers, who cannot confirm it."""
    for name, value in columns.items():
        setattr(decided, name, value)
    decided.writers = canonical_text(sorted({*decided.writer_ids, actor.user_id}))
    decided.written_by_id = actor.user_id
    decided.written_by = actor.signature
    decided.written_at = clock.now()
    db.session.add(decided)
    db.session.flush()
    db.session.refresh(decided)


def _record_change(actor: Actor, item: AgendaItem, before: str, after: str) -> None:
    if before != after:
        list_as_correction(actor, item, _("Text of the decision"), before, after)
    record(actor, "decided.written", "agenda_item", item.id, before={"text": before}, after={"text": after})


def in_words(decided: ItemDecision) -> str:
    with translated_for():
        lines = [decided.title, decided.text, decided.mover, decided.result.headline, *decided.result.remarks]
        if decided.replaces_number:
            lines.append(str(_("This decision replaces decision %(number)s.", number=decided.replaces_number)))
    return "\n".join(filter(None, lines))


def _name_given_up(decided: ItemDecision) -> str:
    """Return what a correction shows of a draft that goes. Without its vote, the item keeps nothing from anybody."""
    return in_words(decided) if decided.vote_id is None else decided.title


def lock_draft(decided: ItemDecision) -> None:
    lock_unapproved(decided.item.meeting)
    db.session.refresh(decided)
    if decided.decision_id is not None:
        raise RuleBrokenError(CONFIRMED)

"""Two people take a confirmed record out of the register again, as long as nothing rests on it."""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.decided import ask_to_confirm, drop_draft
from govern.meetings.models import ItemDecision
from govern.meetings.queries.decided import find_decided
from govern.meetings.queries.decided_corrections import find_correction
from govern.meetings.rules.lifecycle import MinutesState
from govern.paper_decisions.actions.confirming import check_reads_all, list_readers, without_reviewers
from govern.paper_decisions.actions.entering import lock_numbers
from govern.paper_decisions.actions.register import remove_from_register
from govern.paper_decisions.queries import find_relied_on, list_drafts_of, list_entries, must_stay_in_register
from govern.paper_decisions.second_person import describe_paper_request
from govern.paper_decisions.signals import taken_back
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.bodies.rules import BodyKind
from govern.second_person import check_asked, check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Outcome
from govern.voting.bylaws.actions.paper_votes import Reader, list_people_to_tell
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.paper_votes import lock_paper_vote
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.matters import undo_effect
from govern.voting.votes.models import Decision, PaperDecision
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.matters import MatterKey, get_drafts
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.decisions import TAKES_EFFECT


def ask_to_undo(actor: Actor, paper_vote: PaperVote, *, reason: str = "") -> None:
    """Ask a second person to undo a record; RuleBrokenError at once if they could not."""
    paper_vote = _lock_standing(actor, paper_vote)
    if paper_vote.undo_asked_by_id is not None:
        raise RuleBrokenError(_("Somebody has already asked to undo this record."))
    _check_nothing_rests_on(paper_vote)
    paper_vote.undo_asked_by_id = actor.user_id
    paper_vote.undo_asked_by = actor.signature
    paper_vote.undo_reason = reason or None
    record(actor, "paper_vote.undo_asked", "paper_vote", paper_vote.id, after={"title": paper_vote.title})
    ask_second_person(describe_paper_request(paper_vote))


def ask_to_undo_row(actor: Actor, entry: PaperDecision) -> None:
    """Give one row of a table a record of its own, and ask to undo that. The other rows may have been relied on."""
    paper_vote = _lock_standing(actor, entry.paper_vote)
    if len(list_entries(paper_vote)) > 1:
        same = ("source", "earlier", "entered_at", "entered_by_id", "entered_by", "settled_at", "settled_by")
        paper_vote = PaperVote(
            title=in_cluster_language(_("Decision %(number)s", number=entry.number)),
            text="",
            confirmed=True,
            **{name: getattr(paper_vote, name) for name in same},
        )
        db.session.add(paper_vote)
        db.session.flush()
        entry.paper_vote_id = paper_vote.id
    ask_to_undo(actor, paper_vote)


def keep(actor: Actor, paper_vote: PaperVote) -> None:
    """Turn down, or take back, the request to undo a record."""
    paper_vote = _lock_standing(actor, paper_vote)
    check_asked(paper_vote.undo_asked_by_id)
    tell_asker_of_refusal(actor, describe_paper_request(paper_vote))
    paper_vote.undo_asked_by_id = None
    paper_vote.undo_asked_by = None
    paper_vote.undo_reason = None
    record(actor, "paper_vote.kept", "paper_vote", paper_vote.id, after={"title": paper_vote.title})


def undo(actor: Actor, paper_vote: PaperVote) -> None:
    """Undo a record as the second person. Its entries stay, so that an auditor can see what was there."""
    paper_vote = _lock_standing(actor, paper_vote)
    check_second_person(actor.user_id, paper_vote.undo_asked_by_id)
    _check_nothing_rests_on(paper_vote)
    decided = _find_in_minutes(paper_vote)
    entry = list_entries(paper_vote)[0]
    reason = paper_vote.undo_reason or in_cluster_language(_("Entered by mistake."))
    readers = _list_who_was_told(actor, paper_vote, decided)
    if decided and decided.decision:
        correction = find_correction(decided)
        if correction and correction.keeps_words and correction.has_new_paragraph:
            # That draft only asked about the meaning of a paragraph.
            drop_draft(actor, correction.draft)
        # Its number is one of the series and stands in the minutes, so it stays taken.
        lock_vote(decided.decision.vote_id)
        annul(actor, decided.decision, reason=reason)
        # Its replacement may have waited for this.
        ask_to_confirm(decided.item.meeting)
    elif must_stay_in_register(entry):
        decision = db.session.get_one(Decision, entry.decision_id)
        lock_vote(decision.vote_id)
        annul(actor, decision, reason=reason, silently=True)
    else:
        _remove_entries(actor, paper_vote)
    _mark_undone(actor, paper_vote)
    taken_back.send(actor, paper_vote)
    tell_asker_of_agreement(actor, describe_paper_request(paper_vote))
    _tell_members(paper_vote, readers)


def _list_who_was_told(actor: Actor, paper_vote: PaperVote, decided: ItemDecision | None) -> list[Reader]:
    """Return those who heard of the decision, and get no other email about undoing it."""
    if paper_vote.earlier:
        return []
    if decided is None:
        return without_reviewers(list_readers(actor, paper_vote), paper_vote)
    # An annulment tells the body itself, and the chair.
    if not decided.result.binds_members or decided.item.body_kind is BodyKind.ASSEMBLY:
        return []
    return list_people_to_tell(None)


def annul_corrected(actor: Actor, earlier: ItemDecision, *, by: ItemDecision) -> None:
    """Annul a decision in the minutes whose correction the actor has just confirmed. Its writer is the first person."""
    if earlier.decision is None or by.decision is None:
        raise AssertionError("both decisions are confirmed")
    lock_vote(earlier.decision.vote_id)
    reason = in_cluster_language(_("Corrected by decision %(number)s.", number=by.decision.number))
    annul(actor, earlier.decision, reason=reason, silently=True)
    for entry in list_entries_behind(earlier.decision.id):
        paper_vote = lock_paper_vote(entry.paper_vote_id)
        paper_vote.undo_asked_by_id = by.written_by_id
        paper_vote.undo_asked_by = by.written_by
        paper_vote.undo_reason = reason
        _mark_undone(actor, paper_vote)


def _mark_undone(actor: Actor, paper_vote: PaperVote) -> None:
    paper_vote.undone_at = clock.now()
    paper_vote.undone_by = actor.signature
    db.session.flush()
    record(actor, "paper_vote.undone", "paper_vote", paper_vote.id, after={"title": paper_vote.title})


def _remove_entries(actor: Actor, paper_vote: PaperVote) -> None:
    for entry in list_entries(paper_vote):
        if entry.draft_kind:
            undo_effect(actor, db.session.get_one(Decision, entry.decision_id))
            if release := get_drafts(entry.draft_kind).release:
                release(actor, entry.draft_id)
        remove_from_register(entry)


def _find_in_minutes(paper_vote: PaperVote) -> ItemDecision | None:
    return find_decided(list_entries(paper_vote)[0].decision_id)


def _lock_standing(actor: Actor, paper_vote: PaperVote) -> PaperVote:
    lock_numbers()
    paper_vote = lock_paper_vote(paper_vote.id)
    if not paper_vote.stands or not list_entries(paper_vote):
        raise RuleBrokenError(_("This record is not in the register, so there is nothing to undo."))
    check_reads_all(actor, paper_vote)
    return paper_vote


def _check_nothing_rests_on(paper_vote: PaperVote) -> None:
    if decided := _find_in_minutes(paper_vote):
        db.session.refresh(decided.item.meeting, with_for_update=True)
        if decided.item.minutes_state is MinutesState.APPROVED:
            raise RuleBrokenError(
                _(
                    "This decision is recorded in minutes that have been approved. "
                    "It can only be revoked by a new decision."
                )
            )
        # Annulling it also ends what followed from it.
        return
    entries = list_entries(paper_vote)
    if number := find_relied_on(paper_vote, to_annul=must_stay_in_register(entries[0])):
        raise RuleBrokenError(
            _(
                "This cannot be undone: a review, a task, a later vote or an entry in the register refers to decision "
                "%(number)s.",
                number=number,
            )
        )
    for entry in entries:
        if entry.draft_kind and entry.outcome in TAKES_EFFECT:
            decision = db.session.get_one(Decision, entry.decision_id)
            for drafts, draft_id in list_drafts_of(MatterKey(entry.draft_kind, entry.draft_id)):
                drafts.check_unused(draft_id, decision)


def _tell_members(paper_vote: PaperVote, readers: Sequence[Reader]) -> None:
    """Correct the email that told the members of the decision."""
    for reader in readers:
        user = reader.user
        with translated_for(user):
            subject = _("Undone: %(title)s", title=paper_vote.title)
            message = _(
                "%(first)s and %(second)s have undone the record of a paper vote: %(source)s.",
                first=paper_vote.undo_asked_by,
                second=paper_vote.undone_by,
                source=paper_vote.source,
            )
            queue_mail(
                key=f"paper-vote-undone:{paper_vote.id}:{user.id}",
                to=user.email,
                subject=subject,
                text=[Outcome(subject, good=False), message, *reader.closing],
                button=reader.button(_("See what was recorded"), paper_vote),
                user_id=user.id,
            )

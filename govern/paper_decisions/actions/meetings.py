"""Confirm the decisions that are written in the minutes of a meeting. Each becomes a recorded decision."""

from collections.abc import Collection
from dataclasses import asdict

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.decided_corrections import follow_titles, keep_decision
from govern.meetings.actions.item_votes import link_vote
from govern.meetings.actions.minuted_elections import note_election
from govern.meetings.models import ItemDecision, Meeting
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.decided import IS_DRAFT, list_decided
from govern.meetings.queries.decided_checks import CheckedDecision, DecisionChecker, describe_other_amount
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.papers import may_read_papers
from govern.paper_decisions.actions.entering import lock_numbers
from govern.paper_decisions.actions.undoing import annul_corrected
from govern.paper_decisions.rules import NewDecision
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import get_set_up_day, in_cluster_language
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.roll import FROZEN
from govern.voting.votes.actions.declaring import carry_out
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Conflict, Decision, Elector, PaperDecision, Vote
from govern.voting.votes.queries.votes import get_vote, lock_motion, lock_vote
from govern.voting.votes.rules.decisions import SERIES
from govern.voting.votes.rules.lifecycle import decision_number


def confirm_decisions(
    actor: Actor, meeting: Meeting, seen: Collection[str], same: Collection[str] = (), seen_lists: Collection[str] = ()
) -> list[str]:
    """Confirm the decisions whose marks are in ``seen``, or none if one of them no longer reads as it was shown.

    ``same``: the numbers of decisions that stay as they are, because their new paragraph means the same.
    ``seen_lists``: the marks of the attendance as it was shown. Pages that show only corrections send none.
    Return the numbers of the decisions that still wait, because nobody has said that they mean the same.
    """
    lock_numbers()
    db.session.refresh(meeting, with_for_update=True)
    for draft in list_decided(meeting.id, IS_DRAFT):
        if draft.vote_id is not None:
            lock_motion(lock_vote(draft.vote_id).motion_id)
    chosen = [waiting for waiting in list_waiting_decisions(meeting) if waiting.checked.mark in seen]
    has_other_list = bool(seen_lists) and any(waiting.checked.turnout.mark not in seen_lists for waiting in chosen)
    if not chosen or len(chosen) != len(seen) or has_other_list:
        raise RuleBrokenError(
            _("The decisions or the attendance list have changed since you opened this page. Check them again.")
        )
    unanswered = [each.checked.decided.replaces_number or "" for each in chosen if not _is_answered(each.checked, same)]
    chosen = [waiting for waiting in chosen if _is_answered(waiting.checked, same)]
    if not chosen:
        raise InputError(_("Tick the box if the meaning is the same. If it is not, tell the secretariat."))
    checker = DecisionChecker(meeting)
    is_earlier = meeting.recorded and checker.day < get_set_up_day()
    elections = []
    for waiting in chosen:
        # Asked anew for each, because two decisions together may break a limit that neither breaks alone.
        if obstacle := checker.find_obstacle(waiting.checked):
            raise RuleBrokenError(obstacle)
        decided = waiting.checked.decided
        if not waiting.waits_for(actor.user_id) or not may_read_papers(actor, decided.item):
            raise RuleBrokenError(_("Somebody else must confirm this decision."))
        correction = waiting.checked.correction
        if correction and not may_read_papers(actor, correction.earlier.item):
            raise RuleBrokenError(_("Somebody else must confirm this decision."))
        if correction and correction.has_new_paragraph and correction.number in same:
            if correction.replaces_amount:
                raise RuleBrokenError(describe_other_amount(correction))
            keep_decision(actor, correction)
            continue
        decided.attended = canonical_text([line.id for line in checker.came])
        decision = _confirm(actor, waiting.checked)
        if decided.is_election:
            elections.append(decision)
        else:
            carry_out(decision, get_vote(decision.vote_id), checker.day, is_earlier=is_earlier)
        if correction:
            annul_corrected(actor, correction.earlier, by=decided)
            follow_titles(actor, correction)
    # Last, because the confirmer's own seat may end.
    for election in elections:
        carry_out(election, get_vote(election.vote_id), checker.day, is_earlier=is_earlier)
    if elections:
        ask_to_confirm(meeting)
    return unanswered


def _is_answered(checked: CheckedDecision, same: Collection[str]) -> bool:
    """Return False for a draft without new words, unless the confirmer says that the meaning is the same."""
    correction = checked.correction
    return correction is None or not correction.keeps_words or correction.number in same


def _confirm(actor: Actor, checked: CheckedDecision) -> Decision:
    decided = checked.decided
    vote = decided.vote or _create_vote(actor, checked)
    _freeze(actor, vote, checked)
    link_vote(actor, decided.item, vote)
    decision = _create_decision(actor, vote, checked)
    _store_record(actor, decided, decision, vote)
    decided.vote_id = vote.id
    decided.decision_id = decision.id
    decided.stated = decision.result
    db.session.flush()
    db.session.refresh(decided)
    after = {"number": decision.number, "outcome": decision.outcome, "text_hash": vote.text_hash, "vote": vote.id}
    record(actor, "decision.recorded", "decision", decision.id, after=after)
    if decision.takes_effect:
        note_election(decided)
    return decision


def _create_vote(actor: Actor, checked: CheckedDecision) -> Vote:
    decided = checked.decided
    motion = draft_motion(actor, title=decided.title, text=decided.text, mover=decided.mover, subjects=[])
    return prepare_vote(actor, motion, checked.profile, at_once=True)


def _freeze(actor: Actor, vote: Vote, checked: CheckedDecision) -> None:
    """Turn a prepared vote into a recorded one. Of its roll it keeps only who had a conflict of interest."""
    for line in checked.roll:
        if line.recused:
            values = {name: getattr(line, name) for name in FROZEN}
            db.session.add(Elector(vote_id=vote.id, **values | {"entitled": False}))
    for member_id, ground in checked.conflicts.items():
        db.session.add(Conflict(vote_id=vote.id, member_id=member_id, ground=ground))
    meeting = checked.decided.item.meeting
    held_on = day_of_meeting(meeting)
    db.session.flush()

    # The database refuses any change once the vote has opened, so all of this goes in one statement.
    vote.recorded = True
    vote.profile_id = checked.profile.id
    vote.text = checked.decided.text
    vote.text_hash = sha256_hex(vote.text.encode())
    vote.confidential = checked.confidential
    vote.competition_confirmed_by = actor.signature
    vote.record_date = held_on
    vote.opens_at = meeting.starts_at
    vote.closes_at = meeting.starts_at
    vote.declared_at = clock.now()
    vote.roll_frozen = True
    db.session.flush()


def _create_decision(actor: Actor, vote: Vote, checked: CheckedDecision) -> Decision:
    meeting = checked.decided.item.meeting
    year = day_of_meeting(meeting).year
    sequence = draw_number(SERIES, year)
    decision = Decision(
        number=decision_number(year, sequence),
        year=year,
        sequence=sequence,
        vote_id=vote.id,
        title=checked.decided.title,
        outcome=checked.result.register_outcome,
        result=checked.result.to_text(),
        advisory=checked.result.advisory,
        result_hash="",
        decided_at=meeting.starts_at,
        declared_at=clock.now(),
        declared_by=actor.name,
    )
    db.session.add(decision)
    db.session.flush()
    return decision


def _store_record(actor: Actor, decided: ItemDecision, decision: Decision, vote: Vote) -> None:
    """Store who vouches for the decision. The words stay out, as this record knows no conflicts of interest."""
    meeting = decided.item.meeting
    decided_on = day_of_meeting(meeting)
    source = _("%(body)s, %(day)s, decision %(number)s", body=meeting.body.name, day=decided_on, number=decision.number)
    paper_vote = PaperVote(
        title=in_cluster_language(_("Decision %(number)s", number=decision.number)),
        text="",
        source=in_cluster_language(source),
        entered_at=decided.written_at,
        entered_by_id=decided.written_by_id,
        entered_by=decided.written_by,
        settled_at=decision.declared_at,
        settled_by=actor.signature,
        confirmed=True,
    )
    db.session.add(paper_vote)
    db.session.flush()
    entry = NewDecision(
        body_id=vote.body_id,
        decided_on=decided_on,
        number=decision.number,
        title=decision.title,
        outcome=decision.outcome,
        confidential=vote.confidential,
    )
    db.session.add(
        PaperDecision(paper_vote_id=paper_vote.id, motion_id=vote.motion_id, decision_id=decision.id, **asdict(entry))
    )


def close_record(vote: Vote) -> None:
    """Keep title and outcome from others on the page of the record too, when its item is closed afterwards."""
    if vote.minuted:
        for entry in db.session.scalars(select(PaperDecision).filter_by(motion_id=vote.motion_id)):
            entry.confidential = True

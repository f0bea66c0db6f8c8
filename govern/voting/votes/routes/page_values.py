"""The template values that the pages of all kinds of votes share."""

from dataclasses import replace
from functools import partial
from typing import Any

from flask import url_for
from flask_login import current_user

from govern.voting.bylaws.queries.profiles import as_shown
from govern.voting.bylaws.rules.sentences import deciding, provisos, sentences
from govern.voting.votes import signals
from govern.voting.votes.queries.access import find_ground
from govern.voting.votes.queries.attempts import find_earlier_attempt, follow_to_open_attempt, has_settled_nothing
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.motions import read_motion
from govern.voting.votes.queries.notes import find_withdrawal
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.recusals import get_recusals
from govern.voting.votes.queries.since_notice import compare_with_notice
from govern.voting.votes.queries.subjects import list_reviewing_departments, subjects_of
from govern.voting.votes.queries.votes import VoteDetail, bylaw_of_vote, find_annulment, get_vote_detail, terms_of_vote
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.next_ballot import find_next_ballot
from govern.voting.votes.rules.access import (
    may_declare_result,
    may_manage_votes,
    may_propose_annulling,
    may_read_why_no_vote,
    may_see_roll,
    may_see_vote,
)
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.recusals import may_see_recusals
from govern.web.access import actor


def secret_result_values(vote: VoteDetail) -> dict[str, Any]:
    """Return what is shown beside the result of a secret vote, and its template as ``opened``."""
    if not vote.vote.secret:
        return {"opened": None}
    part = signals.secret_pages.get().opened
    return {"opened": part.template, **part.shown(vote)}


def waiting_values(vote: VoteDetail) -> dict[str, Any]:
    """Return what a vote that is not open waits for, or why it was withdrawn."""
    withdrawal_reason = ""
    # The reason may speak of the matter, so it is kept from whoever has a conflict of interest.
    if vote.state is VoteState.WITHDRAWN and find_ground(actor(), vote.vote) is None:
        withdrawal_reason = find_withdrawal(vote.vote.id)
    key_template = None
    if vote.state is VoteState.PREPARED and terms_of_vote(vote).secrecy == "secret":
        key_template = signals.secret_pages.get().key

    # A function, so that the template pays for these queries only where it asks.
    def may_object() -> bool:
        return may_see_recusals(actor(), get_recusals(vote.vote.id))

    return {
        "planned": find_call(vote.vote.id),
        "withdrawn": withdrawal_reason,
        "key": key_template,
        "may_object": may_object,
    }


def declared_values(vote: VoteDetail) -> dict[str, Any]:
    """Return what became of a result, for the page of a motion or an election."""
    annulment = None
    decision_href = None
    if vote.decision:
        if vote.number:
            decision_href = url_for("overview.decision", decision_id=vote.decision.number)
        if vote.vote.annulled_at:
            annulment = find_annulment(vote.decision.id)
    may_annul = may_propose_annulling(actor(), vote) and terms_of_vote(vote).annulling != "nobody"
    return {"may_annul": may_annul, "annulment": annulment, "decision_href": decision_href}


def head_values(vote: VoteDetail) -> dict[str, Any]:
    return {"vote": vote, "terms": terms_of_vote(vote), "noun": labels.voters_word(vote), "vote_labels": labels}


def vote_page_values(vote: VoteDetail) -> dict[str, Any]:
    """Return the template values of every page of a vote: its state, its rule in words, what the reader may do."""
    bylaw = as_shown(bylaw_of_vote(vote))
    # The rule gives days for a review, but they run only for a department that the motion names.
    if bylaw.review_days and not list_reviewing_departments(subjects_of(vote.motion.id)):
        bylaw = replace(bylaw, review_days=0)
    # None for a motion. Other kinds, such as elections, are prepared on a page of their own.
    kind_pages = signals.kind_pages.find(vote.vote.kind)
    return head_values(vote) | {
        "prepare_again": kind_pages.new if kind_pages else "votes.new",
        "links": [part.template for part in signals.title_links.all().values()],
        "state": labels.stage_tag(vote),
        "stage": labels.stage_of_vote(vote),
        "rule": sentences(bylaw),
        "review_days": bylaw.review_days,
        "deciding": [] if vote.opened else [*deciding(bylaw), *provisos(bylaw)],
        "may_manage": may_manage_votes(actor()),
        # Functions, so that only the templates that show them pay for the queries.
        "read_reach": partial(reach_of_vote, vote.vote),
        "find_next_ballot": partial(find_next_ballot, vote.vote.id),
        "is_held_again": vote.state is VoteState.OPEN and find_earlier_attempt(vote.vote) is not None,
        "replacement_id": _find_replacement(vote),
        "may_declare": may_declare_result(actor(), vote),
        "may_see_roll": may_see_roll(actor(), vote),
        "sees_reasons": may_read_why_no_vote(actor()),
        "currency": current_user.cluster.currency,
    }


def _find_replacement(vote: VoteDetail) -> int | None:
    """Return the key of the open vote that holds this one again, if the reader may see it."""
    if not has_settled_nothing(vote.vote, vote.decision):
        return None
    later_id = follow_to_open_attempt(vote.vote.id)
    if later_id == vote.vote.id or not may_see_vote(actor(), get_vote_detail(later_id)):
        return None
    return later_id


def motion_values(vote: VoteDetail, own: OwnElector) -> dict[str, Any]:
    """Text and subjects of the motion; nothing of them for whoever is recused."""
    if own.recused:
        return {"hidden": True, "proposal": "", "subjects": [], "chain": []}
    papers = read_motion(vote.motion.id)
    # Other packages can add a sentence on what the motion touches.
    notes = [note for note in signals.subject_notes.send(vote, papers.subjects) if note]
    # The table of subjects leaves out the budget lines that the text shows already.
    beside = papers._replace(subjects=vote.beside(papers.subjects))
    since_notice = None
    if vote.state in {VoteState.PREPARED, VoteState.OPEN}:
        since_notice = compare_with_notice(vote.vote, vote.motion)
    return {
        "hidden": False,
        "proposal": vote.words,
        "since_notice": since_notice,
        "told_of_subjects": notes,
        **beside._asdict(),
    }

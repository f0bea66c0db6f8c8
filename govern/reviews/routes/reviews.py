"""The register of reviews, and the page of one review."""

from collections.abc import Sequence
from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.errors import NotAllowedError
from govern.kernel.links import Link
from govern.people.accounts.queries.answerers import Answerers
from govern.people.interests.queries import is_due
from govern.reviews import signals
from govern.reviews.forms import review_filter
from govern.reviews.models import Letter, Review
from govern.reviews.pending import list_pending_items
from govern.reviews.queries import wording
from govern.reviews.queries.letters import list_letters, list_reservations, order_of
from govern.reviews.queries.liaisons import lines_open_to, list_liaisons, name_reachable
from govern.reviews.queries.objections import list_earlier
from govern.reviews.queries.register import list_waiting, select_register
from govern.reviews.queries.reviews import Correspondence, ReviewLine, get_correspondence, list_correspondences
from govern.reviews.routes.blueprint import bp
from govern.reviews.rules.access import (
    acts_as_liaison,
    may_add_letter,
    may_answer_review,
    may_manage_reviews,
    may_read_reviews,
    may_see_decided_text,
)
from govern.reviews.rules.changes import changed_since
from govern.reviews.rules.clock import ReviewState
from govern.reviews.rules.letters import LETTER_PLACE
from govern.reviews.second_person import ENTERED_LETTER, describe_entry
from govern.second_person import STAND_IN_ROLES, OpenRequest
from govern.services.attachments.queries import list_papers, papers_of
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.services.notifications.forms import LetterSentForm
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.motions import list_chain
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes.drafting import find_objection_editor
from govern.web.access import actor, allow, reader
from govern.web.base_form import FlaskForm
from govern.web.pages import page
from govern.web.paging import cut, keyset


@bp.get("/")
@allow(may_read_reviews)
def index() -> Response:
    """List the reviews that wait for the reader, and below them the register of all."""
    chosen = review_filter(request.args, actor())
    statement, backwards = keyset(select_register(reader(), chosen), Review.id)
    reviews = list_correspondences(db.session.scalars(statement).all())
    if not backwards:
        reviews.reverse()
    return page(
        "reviews/index.html",
        fragment="list",
        waiting=list_waiting(reader()),
        to_do=list(list_pending_items(actor(), today_here())) if actor().is_staff else [],
        entries=_list_entries_to_confirm(),
        reviews=cut(reviews, backwards=backwards),
        chosen=chosen,
        departments=list_departments(ended=True),
        is_liaison=acts_as_liaison(actor()),
        department_id=actor().department_id,
    )


def _list_entries_to_confirm() -> list[tuple[OpenRequest, Link]]:
    """Return each entry with its page: all for the secretariat, who must chase them, and a stand-in's own."""
    me = actor()
    if not me.is_staff and not me.has(*STAND_IN_ROLES):
        return []
    answerers = Answerers()
    entries = []
    for entry in ENTERED_LETTER.list_waiting():
        if me.is_staff or answerers.stands_in(me, entry):
            entries.append((entry, entry.link_for(me)))
    return entries


@bp.get("/<int:review_id>")
@allow(may_read_reviews, review=get_correspondence)
def show(review: Correspondence) -> Response:
    """Show a review, under the address of any of its lines: what to do, the lines, the letters and the text."""
    return review_page(review)


def check_papers(vote: Vote) -> None:
    """Refuse a reader who was recused from the vote, since what a department reviews is one of its papers."""
    if barred_for(actor(), vote).hides(vote.id):
        raise NotAllowedError(
            _("You represent somebody with a conflict of interest in this decision. You can see only the result.")
        )


def review_page(review: Correspondence, tried: FlaskForm | None = None) -> Response:
    """Show a review. ``tried`` is the form that was just refused."""
    me = actor()
    detail = get_any_vote_detail(review.first.vote_id)
    check_papers(detail.vote)
    letters = list_letters(review.id)
    may_write = may_add_letter(me, review) and detail.vote.annulled_at is None
    answers = may_write and may_answer_review(me, review)
    manages = may_write and may_manage_reviews(me)
    liaisons = list_liaisons(review) if may_write else []
    blocked = review.lines_in(ReviewState.OBJECTED)
    chain = list_chain(detail.motion) if blocked else []
    limits: list[tuple[str, str]] = []
    if review.open_lines:
        for of_feature in signals.share_limits.send(review):
            limits += of_feature
    return page(
        "reviews/show.html",
        form=tried,
        sent_form=tried if isinstance(tried, LetterSentForm) else LetterSentForm(formdata=None),
        first=review.first,
        detail=detail,
        answers=answers,
        manages=manages,
        liaisons=liaisons,
        reachable=name_reachable(review.department_id) if manages and review.lines_in(ReviewState.UNTOLD) else "",
        own_ids=lines_open_to(me, review, liaisons),
        reservations=list_reservations([review.first.number]) if letters else [],
        requests={letter.id: describe_entry(letter, review.first) for letter in letters if letter.waits and manages},
        earlier_papers=papers_of("review", *(line.id for line in review.lines)),
        sees_text=may_see_decided_text(me),
        objections_before=_describe_earlier_objections(detail, review),
        limits=limits,
        chain=chain,
        to_vote_again=_find_line_to_vote_again(blocked, chain) if manages else None,
        gate_shut=answers and is_due(me),
        gate_next=url_for(".show", review_id=review.id),
        currency=get_cluster().currency,
        **describe_letters(review, letters),
    )


def describe_letters(review: Correspondence, letters: Sequence[Letter]) -> dict[str, Any]:
    """Return what a template needs to list letters, which it gets in the order of their dates."""
    return {
        "review": review,
        "letters": sorted(letters, key=order_of),
        "scans": list_papers(LETTER_PLACE, [letter.id for letter in letters]),
        "wording": wording,
    }


def _find_line_to_vote_again(blocked: Sequence[ReviewLine], chain: Sequence[Any]) -> ReviewLine | None:
    is_taken_up = any(step.later for step in chain)
    for line in blocked:
        # The later vote may have failed, or have been about other lines of the budget.
        if not is_taken_up or find_objection_editor(line.vote_id, line.review.subject_code):
            return line
    return None


def _describe_earlier_objections(detail: VoteDetail, review: Correspondence) -> list[dict[str, Any]]:
    """Return the department's objections that this decision takes up again, each with the words that changed since."""
    if not detail.motion.follows_id:
        return []
    described = []
    for line, earlier, text in list_earlier(detail.motion.id, review):
        changes = changed_since(text, detail.text, earlier.review.subject_code, line.review.subject_code, readable)
        described.append({"line": earlier, "changes": changes})
    return described

"""The register of reviews, and one review with its answer, reply and certificate."""

from fractions import Fraction
from json import loads
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.people.interests.queries import is_due
from govern.reviews import signals
from govern.reviews.actions.answers import answer_review, ask_question, reply_to_question
from govern.reviews.forms import ASK, GROUNDS, AnswerForm, ReplyForm, review_filter
from govern.reviews.models import Review
from govern.reviews.queries.liaisons import list_liaisons
from govern.reviews.queries.objections import find_earlier
from govern.reviews.queries.register import list_waiting, reviews_statement
from govern.reviews.queries.reviews import ReviewLine, get_line, get_review, late_of, pauses_of, read_lines
from govern.reviews.routes.blueprint import bp
from govern.reviews.rules.access import (
    acts_as_liaison,
    may_answer_review,
    may_read_reviews,
    may_reply_to_question,
    may_see_decided_text,
)
from govern.reviews.rules.changes import changed_since
from govern.reviews.rules.clock import CERTIFIED, OPEN, Answer, ReviewState, clock_of
from govern.services.cluster.queries import list_departments
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.motions import read_motion
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes.drafting import find_objection_editor
from govern.web.access import actor, allow, reader
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.paging import cut, keyset


@bp.get("/")
@allow(may_read_reviews)
def index() -> Response:
    """List the reviews that wait for the reader, and below them the register of all."""
    chosen = review_filter(request.args, actor())
    statement, backwards = keyset(reviews_statement(reader(), chosen), Review.id)
    return page(
        "reviews/index.html",
        fragment="list",
        waiting=list_waiting(reader()),
        lines=cut(read_lines(statement), backwards=backwards),
        chosen=chosen,
        departments=list_departments(ended=True),
        is_liaison=acts_as_liaison(actor()),
        department_id=actor().department_id,
    )


@bp.get("/<int:review_id>")
@allow(may_read_reviews, review=get_line)
def show(review: ReviewLine) -> Response:
    """Show a review: the decision, the clock, what was said and, to its own department, the form for the answer."""
    return _review_page(review)


@bp.post("/<int:review_id>/answer")
@allow(may_answer_review, review=get_review)
def answer(review: Review) -> Response:
    """Record the department's answer or question, then open the next clock that waits."""
    form = AnswerForm().guard(_stored_answer_form(get_line(review.id)))
    if form.validate_on_submit():
        attempt(form, lambda: _save_answer(review, form))
    if form.errors:
        return _review_page(get_line(review.id), form)
    return redirect(_next_href(), code=303)


@bp.post("/<int:review_id>/reply")
@allow(may_reply_to_question, review=get_review)
def reply(review: Review) -> Response:
    form = ReplyForm()
    pauses = pauses_of(review.id)
    if not pauses:
        raise NotFoundError
    if form.validate_on_submit():
        attempt(form, lambda: reply_to_question(actor(), pauses[-1], form.reply.data or ""))
    if form.errors:
        return _review_page(get_line(review.id), form)
    flash_message(_("The reply has been sent. The deadline is no longer paused."))
    return redirect(url_for(".show", review_id=review.id), code=303)


def check_papers(vote: Vote) -> None:
    """Refuse a reader who was recused from the vote, since what a department reviews is one of its papers."""
    if barred_for(actor(), vote).hides(vote.id):
        raise NotAllowedError(
            _("You represent somebody with a conflict of interest in this decision. You can see only the result.")
        )


def _save_answer(review: Review, form: AnswerForm) -> None:
    """Record the answer or the question in the form, and tell the reader what that has done."""
    remark = form.remark.data or ""
    if form.answer.data == ASK:
        ask_question(actor(), review, remark)
        flash_message(_("The question has been sent. The deadline is paused until you get a reply."))
        return
    late = answer_review(
        actor(),
        review,
        answer=Answer(form.answer.data),
        ground=form.chosen_ground,
        remark=remark,
        remedy=form.remedy.data or "",
    )
    if late:
        flash_message(_("This review had already ended. Your answer has been recorded but has no effect."), kind="warn")
        return
    flash_message(
        _("Your answer on %(subject)s has been saved.", subject=review.subject_title),
        href=url_for(".show", review_id=review.id),
        href_text=_("Correct"),
    )


def _describe_result_bar(detail: VoteDetail) -> dict[str, Any] | None:
    """Return the first criterion of the declared result for ``ui.result_bar``. The decision's page shows them all."""
    if not detail.decision:
        return None
    criteria = loads(detail.decision.result).get("criteria")
    if not criteria:
        return None
    first = criteria[0]
    # The figures of a result are stored as exact fractions.
    yes = int(Fraction(first["yes"]))
    no = int(Fraction(first["no"]))
    abstain = int(Fraction(first["abstain"]))
    base = Fraction(first["base"])
    needed = Fraction(first["needed"])
    threshold = None
    if base and needed:
        threshold = (needed / base).as_integer_ratio()
    return {
        "headline": _("Adopted: %(yes)s for, %(no)s against", yes=yes, no=no),
        "sentence": _("%(yes)s votes for, %(no)s against, %(abstain)s abstained.", yes=yes, no=no, abstain=abstain),
        "parts": [("for", _("For"), yes), ("against", _("Against"), no)],
        "threshold": threshold,
        "outside": [("abstain", _("Abstained"), abstain)],
    }


def _next_href() -> str:
    """Return the URL of the next review that the reader can answer, or of the register if there is none."""
    for line in list_waiting(actor()):
        if not line.paused:
            return url_for(".show", review_id=line.id)
    return url_for(".index")


def _stored_answer_form(line: ReviewLine) -> AnswerForm:
    """Return the form filled with the answer that can still be corrected, or an empty one."""
    if line.correctable_until is None:
        return AnswerForm(formdata=None)
    return AnswerForm(formdata=None, obj=line.review)


def _describe_earlier_objection(detail: VoteDetail, line: ReviewLine) -> dict[str, Any] | None:
    """Return the department's objection that this decision takes up again, with the words that changed since."""
    if not detail.motion.follows_id:
        return None
    found = find_earlier(detail.motion.id, line)
    if found is None:
        return None
    earlier, text = found
    changes = changed_since(text, detail.text, earlier.review.subject_code, line.review.subject_code, readable)
    return {"line": earlier, "changes": changes}


def _describe_who_answers(line: ReviewLine) -> dict[str, Any]:
    """Return the template values that say whether the reader may answer now and, while the clock runs, who else can."""
    me = actor()
    is_liaison = may_answer_review(me, line.review)
    if line.standing not in OPEN or not (is_liaison or may_reply_to_question(me)):
        # After the end, a liaison can still put a late reaction on record.
        return {"may_answer": is_liaison and line.standing in CERTIFIED, "has_conflict": False, "others": None}
    liaisons = list_liaisons(line.review)
    has_conflict = any(liaison.has_conflict for liaison in liaisons if liaison.user.id == me.user_id)
    return {
        "may_answer": is_liaison and not has_conflict,
        "has_conflict": is_liaison and has_conflict,
        "others": [liaison.user.name for liaison in liaisons if not liaison.has_conflict],
    }


def _chosen_answer(form: AnswerForm, *, was_sent: bool) -> str:
    """Return the answer whose fields the page unfolds: the one just sent, else that of ``?say=``, else ""."""
    offered = {str(value) for value, _label, *_rest in form.answer.iter_choices()}
    if was_sent and form.answer.data in offered:
        return str(form.answer.data)
    linked = request.args.get("say", "")
    return linked if linked in offered else ""


def _review_page(line: ReviewLine, tried: FlaskForm | None = None) -> Response:
    """Show a review. ``tried`` is the form that was just refused, so that what was typed stays."""
    me = actor()
    detail = get_any_vote_detail(line.vote_id)
    check_papers(detail.vote)
    who_answers = _describe_who_answers(line)
    if isinstance(tried, AnswerForm):
        answer_form = tried
    else:
        answer_form = _stored_answer_form(line).guard(_stored_answer_form(line))
    answer_form.offer(line.standing)
    reply_form = tried if isinstance(tried, ReplyForm) else ReplyForm(formdata=None)
    # After an objection the page shows the votes that took the matter up again, and offers one if there is none.
    objected = line.state is ReviewState.OBJECTED
    chain = read_motion(detail.motion.id).chain if objected else []
    is_taken_up = any(step.later for step in chain)
    if is_taken_up and may_reply_to_question(me):
        # The later vote may have failed, or have been about other lines of the budget.
        is_taken_up = find_objection_editor(line.vote_id, line.review.subject_code) is None
    late = late_of(line.id) if line.state in CERTIFIED else ()
    limits: list[tuple[str, str]] = []
    for of_feature in signals.share_limits.send(line):
        limits += of_feature
    must_declare_interests = who_answers["may_answer"] and line.standing in OPEN and is_due(me)
    return page(
        "reviews/show.html",
        fragment="answer",
        form=tried,
        line=line,
        reading=clock_of(line.review, line.pauses, clock.now(), current_user.cluster.zone),
        late=late,
        detail=detail,
        bar=_describe_result_bar(detail),
        sees_text=may_see_decided_text(me),
        since=_describe_earlier_objection(detail, line),
        limits=limits,
        may_reply=may_reply_to_question(me) and line.state is ReviewState.PAUSED,
        chain=chain,
        may_vote_again=may_reply_to_question(me) and objected and not is_taken_up,
        answer_form=answer_form,
        saying=_chosen_answer(answer_form, was_sent=tried is not None),
        reply_form=reply_form,
        gate_shut=must_declare_interests,
        gate_next=url_for(".show", review_id=line.id),
        grounds=GROUNDS,
        currency=current_user.cluster.currency,
        **who_answers,
    )

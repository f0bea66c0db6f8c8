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
from govern.reviews import actions, queries, rules, signals
from govern.reviews.forms import ASK, GROUNDS, AnswerForm, ReplyForm, review_filter
from govern.reviews.models import Review
from govern.reviews.queries import ReviewLine, find_earlier, list_liaisons
from govern.reviews.routes import bp
from govern.reviews.rules import Answer, changed_since
from govern.services.cluster.queries import list_departments
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.motions import read_motion, readable
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.pages import page
from govern.web.paging import cut, keyset


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    """The register: what waits for this capacity first, then every review."""
    chosen = review_filter(request.args, actor())
    statement, backwards = keyset(queries.reviews_statement(actor(), chosen), Review.id)
    return page(
        "reviews/index.html",
        fragment="list",
        waiting=queries.list_waiting(actor()),
        lines=cut(queries.read_lines(statement), backwards=backwards),
        chosen=chosen,
        departments=list_departments(ended=True),
        is_liaison=rules.acts_as_liaison(actor()),
        department_id=actor().department_id,
    )


@bp.get("/<int:review_id>")
@allow(rules.may_read, review=queries.get_line)
def show(review: ReviewLine) -> Response:
    """One review: the decision, the clock, what was said, and the answer form for its own department."""
    return _show(review)


@bp.post("/<int:review_id>/answer")
@allow(rules.may_answer, review=queries.get_review)
def answer(review: Review) -> Response:
    """Record the department's answer or question, then open the next clock that waits."""
    form = AnswerForm().guard(_given(queries.get_line(review.id)))
    if form.validate_on_submit():
        attempt(form, lambda: _record(review, form))
    if form.errors:
        return _show(queries.get_line(review.id), form)
    return redirect(_next_href(), code=303)


@bp.post("/<int:review_id>/reply")
@allow(rules.may_reply, review=queries.get_review)
def reply(review: Review) -> Response:
    form, pauses = ReplyForm(), queries.pauses_of(review.id)
    if not pauses:
        raise NotFoundError
    if form.validate_on_submit():
        attempt(form, lambda: actions.reply(actor(), pauses[-1], form.reply.data or ""))
    if form.errors:
        return _show(queries.get_line(review.id), form)
    flash_message(_("The reply is sent. The deadline continues."))
    return redirect(url_for(".show", review_id=review.id), code=303)


def check_papers(vote: Vote) -> None:
    """What a department reviews is a paper of the item: nobody reads it who was recused."""
    if barred_for(actor(), vote).hides(vote.id):
        raise NotAllowedError(
            _("You represent somebody with a conflict of interest in this decision. You see only the result.")
        )


def _record(review: Review, form: AnswerForm) -> None:
    remark = form.remark.data or ""
    if form.answer.data == ASK:
        actions.ask(actor(), review, remark)
        flash_message(_("The question is sent. The deadline is paused until the reply."))
        return
    late = actions.answer(
        actor(),
        review,
        answer=Answer(form.answer.data),
        ground=form.chosen_ground,
        remark=remark,
        remedy=form.remedy.data or "",
    )
    if late:
        flash_message(_("This review had already ended. Your answer is recorded without effect."), kind="warn")
        return
    flash_message(
        _("Your answer on %(subject)s is saved.", subject=review.subject_title),
        href=url_for(".show", review_id=review.id),
        href_text=_("Correct"),
    )


def _bar(sheet: VoteDetail) -> dict[str, Any] | None:
    """The first criterion of the declared result as ui.result_bar draws it; the decision page shows them all."""
    told = loads(sheet.decision.result).get("criteria") if sheet.decision else None
    if not told:
        return None
    first = {name: Fraction(told[0][name]) for name in ("yes", "no", "abstain", "base", "needed")}
    share = first["needed"] / first["base"] if first["base"] else Fraction(0)
    yes, no, abstain = (int(first[name]) for name in ("yes", "no", "abstain"))
    return {
        "headline": _("Adopted: %(yes)s for, %(no)s against", yes=yes, no=no),
        "sentence": _("%(yes)s votes for, %(no)s against, %(abstain)s abstained.", yes=yes, no=no, abstain=abstain),
        "parts": [("for", _("For"), yes), ("against", _("Against"), no)],
        "threshold": (share.numerator, share.denominator) if share else None,
        "outside": [("abstain", _("Abstained"), abstain)],
    }


def _next_href() -> str:
    waiting = queries.list_waiting(actor())
    running = [line for line in waiting if not line.paused]
    return url_for(".show", review_id=running[0].id) if running else url_for(".index")


def _given(line: ReviewLine) -> AnswerForm:
    """The form with the answer that can still be corrected, or empty."""
    if line.correctable_until is None:
        return AnswerForm(formdata=None)
    return AnswerForm(formdata=None, obj=line.review)


def _since(sheet: VoteDetail, line: ReviewLine) -> dict[str, Any] | None:
    """The department's objection that this decision takes up again, and which words are others now."""
    found = find_earlier(sheet.motion.id, line) if sheet.motion.follows_id else None
    if found is None:
        return None
    earlier, text = found
    changes = changed_since(text, sheet.text, earlier.review.subject_code, line.review.subject_code, readable)
    return {"line": earlier, "changes": changes}


def _answering(line: ReviewLine) -> dict[str, Any]:
    """Whether the reader may answer now, or who does: nobody speaks for the department on an interest of its own."""
    own = rules.may_answer(actor(), line.review)
    if line.standing not in rules.OPEN or not (own or rules.may_reply(actor())):
        return {"may_answer": own and line.standing in rules.CERTIFIED, "tied": False, "others": None}
    liaisons = list_liaisons(line.review)
    tied = any(each.tied and each.user.id == actor().user_id for each in liaisons)
    others = [each.user.name for each in liaisons if not each.tied]
    return {"may_answer": own and not tied, "tied": own and tied, "others": others}


def _show(line: ReviewLine, tried: FlaskForm | None = None) -> Response:
    """The review's page; ``tried`` is the form that was refused, so that what was typed stays."""
    sheet = get_vote_detail(line.vote_id)
    check_papers(sheet.vote)
    who, asked = _answering(line), request.args.get("say", "")
    form = (tried if isinstance(tried, AnswerForm) else _given(line).guard(_given(line))).offer(line.standing)
    offered = {str(value) for value, _label, *_rest in form.answer.iter_choices()}
    objected = line.state is rules.ReviewState.OBJECTED
    chain = read_motion(sheet.motion.id).chain if objected else []
    return page(
        "reviews/show.html",
        fragment="answer",
        form=tried,
        line=line,
        reading=rules.clock_of(line.review, line.pauses, clock.now(), current_user.cluster.zone),
        late=queries.late_of(line.id) if line.state in rules.CERTIFIED else (),
        sheet=sheet,
        bar=_bar(sheet),
        sees_text=rules.sees_text(actor()),
        since=_since(sheet, line),
        limits=[told for limits in signals.share_limits.send(line) for told in limits],
        may_reply=rules.may_reply(actor()) and line.state is rules.ReviewState.PAUSED,
        chain=chain,
        may_vote_again=rules.may_reply(actor()) and objected and not any(step.later for step in chain),
        answer_form=form,
        saying=next((said for said in ((form.answer.data if tried else None), asked) if said in offered), ""),
        reply_form=tried if isinstance(tried, ReplyForm) else ReplyForm(formdata=None),
        gate_shut=who["may_answer"] and line.standing in rules.OPEN and is_due(actor()),
        gate_next=url_for(".show", review_id=line.id),
        grounds=GROUNDS,
        currency=current_user.cluster.currency,
        **who,
    )

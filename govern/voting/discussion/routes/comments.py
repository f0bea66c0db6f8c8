"""The discussion of a motion: its text clause by clause, comments with their answers and papers, versions."""

from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern import texts
from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.services.attachments.rules import Holder
from govern.texts import Clause
from govern.voting.discussion import queries as read
from govern.voting.discussion import rules
from govern.voting.discussion import rules as may
from govern.voting.discussion.actions import comments as comments_actions
from govern.voting.discussion.forms import CommentForm, DispositionForm, EditCommentForm, WindowForm
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.queries import Forum, get_forum, list_unanswered
from govern.voting.discussion.routes import bp, labels
from govern.voting.discussion.routes.labels import ANSWERS, STATES
from govern.voting.discussion.rules import Disposition
from govern.voting.votes.queries.decisions import DossierContents
from govern.voting.votes.queries.motions import count_versions, find_proposed, list_versions_of
from govern.voting.votes.queries.votes import VoteDetail, votes_of
from govern.voting.votes.routes import labels as vote_labels
from govern.voting.votes.routes import wording
from govern.voting.votes.rules.lifecycle import VoteState, last_day
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, submitted
from govern.web.markdown import as_file
from govern.web.pages import page


@bp.get("/<int:vote_id>/discussion")
@allow(may.may_read_discussion, vote=read.get_forum)
def index(vote: Forum) -> Response:
    """The text clause by clause, with comments, answers and amendments."""
    return page("discussion/index.html", **_shown(vote))


@bp.get("/<int:vote_id>/versions")
@allow(may.may_read_discussion, vote=read.get_forum)
def versions(vote: Forum) -> Response:
    """Every version of the text, and two of them side by side."""
    found = list_versions_of(vote.motion)
    old, new = request.args.get("old", type=int), request.args.get("new", type=int)
    compared = labels.compare(found, old, new)
    return page("discussion/versions.html", fragment="compared", versions=found, compared=compared, **frame(vote))


@bp.get("/<int:vote_id>/versions/<int:number>.md")
@allow(may.may_read_discussion, vote=read.get_forum)
def text_file(vote: Forum, number: int) -> Response:
    found = next((each for each in list_versions_of(vote.motion) if each.number == number), None)
    if found is None:
        raise NotFoundError
    return as_file(found.text, f"vote-{vote.vote.id}-version-{number}")


@bp.route("/<int:vote_id>/comments/new", methods=["GET", "POST"])
@allow(may.may_comment, vote=read.get_forum)
def new_comment(vote: Forum) -> Response:
    """Comment on ``?clause=``, or reply to ``?parent=``."""
    form = prefilled(CommentForm, clause=request.args.get("clause", ""), parent=request.args.get("parent", ""))
    if not form.is_submitted():
        # A reply may stand on a clause that has gone since; a comment may not.
        clause = None if form.parent.data else clause_of(vote, form.clause.data or "")
        form.seen.data = clause.hash if clause else ""

    def act() -> Comment:
        given = form.parent.data or ""
        parent = read.get_comment(vote.motion.id, int(given)) if given.isdecimal() else None
        return comments_actions.write_comment(
            actor(),
            vote,
            text=form.text.data or "",
            clause_key=form.clause.data or "",
            seen=form.seen.data or "",
            parent=parent,
        )

    if form.validate_on_submit() and (comment := attempt(form, act)):
        late = _("It came too late for this vote. It is saved for the next review.")
        flash_message(_("Your comment is published.") + (f" {late}" if comment.late else ""))
        return _back(vote, comment)
    return _comment_page(form, vote)


@bp.route("/<int:vote_id>/comments/<int:number>/edit", methods=["GET", "POST"])
@allow(may.may_comment, vote=read.get_forum)
def edit_comment(vote: Forum, number: int) -> Response:
    """Let the author change a comment for a quarter of an hour; the earlier wording is kept."""
    comment = read.get_comment(vote.motion.id, number)
    form = editing(EditCommentForm, text=comment.text)
    if not form.is_submitted():
        may.check_author(actor(), comment, clock.now())
    if submitted(
        form,
        lambda: comments_actions.edit_comment(actor(), vote, comment, text=form.text.data or ""),
        _("Your comment is changed. The earlier wording is still in the record."),
    ):
        return _back(vote, comment)
    wordings = read.list_wordings(comment.id)
    return page("discussion/edit_comment.html", form=form, comment=comment, wordings=wordings, **frame(vote))


@bp.route("/<int:vote_id>/comments/<int:number>/disposition", methods=["GET", "POST"])
@allow(may.may_settle, vote=read.get_forum)
def disposition(vote: Forum, number: int) -> Response:
    comment = read.get_comment(vote.motion.id, number)
    given = comment.disposition.value if comment.disposition else None
    form = editing(DispositionForm, disposition=given, reason=comment.reason)

    def act() -> None:
        chosen = Disposition(form.disposition.data)
        comments_actions.dispose_comment(actor(), vote, comment, disposition=chosen, reason=form.reason.data or "")

    if submitted(form, act, _("Comment answered")):
        return _back(vote, comment)
    clause = texts.find_clause(texts.split(vote.text), comment.clause_key, comment.clause_hash)
    place = labels.place_or_gone(clause) if comment.clause_key else ""
    return page("discussion/disposition.html", form=form, comment=comment, place=place, **frame(vote))


@bp.route("/<int:vote_id>/comments-until", methods=["GET", "POST"])
@allow(may.may_settle, vote=read.get_forum)
def window(vote: Forum) -> Response:
    kept, zone = read.find_discussion(vote.motion.id), current_user.cluster.zone
    last = last_day(kept.closes_at, zone) if kept and kept.closes_at else None
    form = editing(WindowForm, obj=kept, last_day=last)

    def act() -> None:
        comments_actions.set_window(actor(), vote, closes_at=form.closing(zone), grace_days=form.grace_days.data or 0)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".index", vote_id=vote.vote.id), code=303)
    at = read.find_window(vote.vote, vote.terms)
    return page(
        "discussion/window.html", form=form, until=labels.until(at), days=vote.terms.consultation_days, **frame(vote)
    )


def _back(vote: Forum, comment: Comment) -> Response:
    top = comment.parent_id or comment.id
    return redirect(url_for(".index", vote_id=vote.vote.id, _anchor=f"comment-{top}"), code=303)


def clause_of(vote: Forum, key: str) -> Clause | None:
    """The clause of the text as it stands; NotFoundError for one that is not there, None for the whole text."""
    if not key:
        return None
    found = texts.find_clause(texts.split(vote.text), key)
    if found is None:
        raise NotFoundError
    return found


def _comment_page(form: CommentForm, vote: Forum) -> Response:
    given = form.parent.data or ""
    parent = read.get_comment(vote.motion.id, int(given)) if given.isdecimal() else None
    key, seen = form.clause.data or "", form.seen.data or ""
    clause = texts.find_clause(texts.split(vote.text), key, seen) if key and not parent else None
    place = labels.place_of(clause) if clause else labels.GONE if key else _("The whole text")
    at = read.find_window(vote.vote, vote.terms)
    late = may.is_late(actor(), vote.state, at, clock.now())
    return page(
        "discussion/comment.html", form=form, clause=clause, place=place, parent=parent, late=late, **frame(vote)
    )


def frame(vote: Forum) -> dict[str, Any]:
    """What every page of a discussion shows."""
    return {"vote": vote, "say_it": labels, "state": vote_labels.stage_tag(vote)}


def _shown(vote: Forum) -> dict[str, Any]:
    me, at = actor(), read.find_window(vote.vote, vote.terms)
    comments, papers = read.list_comments_with_papers(vote.motion.id)
    amendments = read.list_amendments(vote.motion.id)
    clauses, whole, late = labels.passages(me, vote.text, comments, amendments)
    return frame(vote) | {
        "clauses": clauses,
        "whole": whole,
        "late": late,
        "papers": papers,
        "counts": labels.counts(labels.remarks_of(me, comments)),
        "proposals": [each for passage in (*clauses, whole) for each in passage.proposals],
        "until": labels.until(at),
        "grace": labels.grace(at),
        "is_over": may.is_late(me, vote.state, at, clock.now()),
        "version": count_versions(vote.motion),
        "may_comment": may.may_comment(me, vote),
        "may_amend": may.may_amend(me, vote) and find_proposed(vote.motion) is None,
        "may_settle": may.may_settle(me, vote),
        "prepared": vote.state is VoteState.PREPARED,
    }


# --- What other pages show of a discussion.


def tell_discussion(papers: DossierContents) -> dict[str, Any]:
    """Comments with their replies, and amendments word by word."""
    comments = db.session.scalars(select(Comment).filter_by(motion_id=papers.motion_id).order_by(Comment.id)).all()
    amendments = db.session.scalars(select(Amendment).filter_by(motion_id=papers.motion_id).order_by(Amendment.id))
    replies = dict[int, list[Comment]]()
    for comment in comments:
        if comment.parent_id is not None:
            replies.setdefault(comment.parent_id, []).append(comment)
    return {
        "remarks": [(each, replies.get(each.id, [])) for each in comments if each.parent_id is None],
        "amendments": [(each, wording.diff_words(each.old_text, each.new_text)) for each in amendments],
        "answers": ANSWERS,
        "settled": STATES,
    }


def tell_unanswered(sheet: VoteDetail) -> dict[str, Any]:
    """Comments that must be answered before the vote opens."""
    return {"unanswered": list_unanswered(sheet.motion.id)}


# --- Papers of comments and replies, as govern.services.attachments asks about them.


class Said(NamedTuple):
    """A comment with the discussion it stands in."""

    comment: Comment
    forum: Forum


def _find(comment_id: int) -> Said:
    comment = fetch(Comment, comment_id)
    return Said(comment, get_forum(votes_of(comment.motion_id)[-1].id))


PAPERS = Holder(
    find=_find,
    lock=_find,
    reads=lambda actor, said: rules.may_read_discussion(actor, said.forum),
    adds=lambda actor, said: said.comment.user_id == actor.user_id and rules.may_comment(actor, said.forum),
    fixed=lambda said: _("The comment has its answer.") if said.comment.disposition else "",
    name=lambda said: str(said.forum.motion.title),
    href=lambda said: url_for("discussion.index", vote_id=said.forum.vote.id, _anchor=f"comment-{said.comment.id}"),
    readers=lambda said: "body" if said.forum.confidential else "decision",
)

"""Writing, changing and answering comments, and setting the last day for them."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern import texts
from govern.kernel import clock
from govern.voting.discussion.actions import comments as comments_actions
from govern.voting.discussion.actions.consultation import set_window
from govern.voting.discussion.forms import CommentForm, DispositionForm, EditCommentForm, WindowForm
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries.comments import get_comment, list_wordings
from govern.voting.discussion.queries.forum import Forum, find_discussion, find_window, get_forum
from govern.voting.discussion.routes import labels
from govern.voting.discussion.routes.blueprint import bp
from govern.voting.discussion.routes.text import clause_of, common_values
from govern.voting.discussion.rules.access import may_comment_on_motion, may_manage_discussion
from govern.voting.discussion.rules.comments import Disposition, check_author, is_late
from govern.voting.votes.rules.lifecycle import last_day
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, submitted
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.route("/<int:vote_id>/comments/new", methods=["GET", "POST"])
@allow(may_comment_on_motion, vote=get_forum)
def new_comment(vote: Forum) -> Response:
    """Comment on ``?clause=``, or reply to ``?parent=``."""
    form = prefilled(CommentForm, clause=request.args.get("clause", ""), parent=request.args.get("parent", ""))
    if not form.is_submitted():
        form.seen.data = ""
        # A reply may be about a clause that has gone since; a new comment may not.
        if not form.parent.data and (clause := clause_of(vote, form.clause.data or "")):
            form.seen.data = clause.hash

    def act() -> Comment:
        return comments_actions.write_comment(
            actor(),
            vote,
            text=form.text.data or "",
            clause_key=form.clause.data or "",
            seen=form.seen.data or "",
            parent=_find_parent(form, vote),
        )

    if form.validate_on_submit() and (comment := attempt(form, act)):
        message = _("Comment added")
        if comment.late:
            message += " " + _("Your comment arrived too late for this vote. It has been saved for the next review.")
        flash_message(message)
        if wants_fragment():
            return _show_in_place(form, vote, comment)
        return _redirect_to_thread(vote, comment)
    return _comment_page(form, vote)


def _show_in_place(form: CommentForm, vote: Forum, comment: Comment) -> Response:
    """Send htmx to the discussion, from which it takes the thread that now has the comment."""
    top = comment.parent_id or comment.id
    address = url_for(".index", vote_id=vote.vote.id, posted=top)
    has_moved = comment.parent_id is None and comment.clause_key != (form.clause.data or "")
    if comment.late or has_moved:
        # It stands elsewhere than its form did, so the whole page is loaded.
        return Response(headers={"HX-Redirect": f"{address}#comment-{top}"})
    return redirect(address, code=303)


def _find_parent(form: CommentForm, vote: Forum) -> Comment | None:
    """Return the comment that the form replies to, or None if it is no reply."""
    parent_id = form.parent.data or ""
    if not parent_id.isdecimal():
        return None
    return get_comment(vote.motion.id, int(parent_id))


@bp.route("/<int:vote_id>/comments/<int:number>/edit", methods=["GET", "POST"])
@allow(may_comment_on_motion, vote=get_forum)
def edit_comment(vote: Forum, number: int) -> Response:
    """Let the author change a comment for a quarter of an hour; the earlier wording is kept."""
    comment = get_comment(vote.motion.id, number)
    form = editing(EditCommentForm, text=comment.text)
    if not form.is_submitted():
        check_author(actor(), comment, clock.now())
    if submitted(
        form,
        lambda: comments_actions.edit_comment(actor(), vote, comment, text=form.text.data or ""),
        _("Your comment has been changed. The earlier wording is still on record."),
    ):
        return _redirect_to_thread(vote, comment)
    wordings = list_wordings(comment.id)
    return page("discussion/edit_comment.html", form=form, comment=comment, wordings=wordings, **common_values(vote))


@bp.route("/<int:vote_id>/comments/<int:number>/disposition", methods=["GET", "POST"])
@allow(may_manage_discussion, vote=get_forum)
def disposition(vote: Forum, number: int) -> Response:
    """Answer a comment: accept it, accept it in part, reject it or note it."""
    comment = get_comment(vote.motion.id, number)
    stored = comment.disposition.value if comment.disposition else None
    form = editing(DispositionForm, disposition=stored, reason=comment.reason)

    def act() -> None:
        chosen = Disposition(form.disposition.data)
        comments_actions.dispose_comment(actor(), vote, comment, disposition=chosen, reason=form.reason.data or "")

    if submitted(form, act, _("Comment answered")):
        return _redirect_to_thread(vote, comment)
    clause = texts.find_clause(texts.split(vote.text), comment.clause_key, comment.clause_hash)
    place = labels.place_or_gone(clause) if comment.clause_key else ""
    return page("discussion/disposition.html", form=form, comment=comment, place=place, **common_values(vote))


@bp.route("/<int:vote_id>/comments-until", methods=["GET", "POST"])
@allow(may_manage_discussion, vote=get_forum)
def window(vote: Forum) -> Response:
    """Set the last day for comments, and how many more days departments get."""
    discussion = find_discussion(vote.motion.id)
    zone = current_user.cluster.zone
    last = None
    if discussion and discussion.closes_at:
        last = last_day(discussion.closes_at, zone)
    form = editing(WindowForm, obj=discussion, last_day=last)

    def act() -> None:
        set_window(actor(), vote, closes_at=form.closing(zone), grace_days=form.grace_days.data or 0)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".index", vote_id=vote.vote.id), code=303)
    deadlines = find_window(vote.vote, vote.terms)
    return page(
        "discussion/window.html",
        form=form,
        until=labels.deadline_text(deadlines),
        days=vote.terms.consultation_days,
        **common_values(vote),
    )


def _redirect_to_thread(vote: Forum, comment: Comment) -> Response:
    top = comment.parent_id or comment.id
    return redirect(url_for(".index", vote_id=vote.vote.id, _anchor=f"comment-{top}"), code=303)


def _comment_page(form: CommentForm, vote: Forum) -> Response:
    """Show the form for a comment or a reply, with what it is about and whether it comes too late."""
    parent = _find_parent(form, vote)
    key = form.clause.data or ""
    clause = None
    if key and not parent:
        clause = texts.find_clause(texts.split(vote.text), key, form.seen.data or "")
    place = labels.place_or_gone(clause) if key else _("The whole text")
    late = is_late(actor(), vote.state, find_window(vote.vote, vote.terms), clock.now())
    thread = f"comment-{parent.parent_id or parent.id}" if parent else labels.thread_id(key)
    form_id = "comment-form"
    if wants_fragment():
        form_id = f"{thread}-form"
        form.text.id = form.text.label.field_id = f"{thread}-text"
    response = page(
        "discussion/comment.html",
        fragment="writing",
        thread=thread,
        form_id=form_id,
        form=form,
        clause=clause,
        place=place,
        parent=parent,
        late=late,
        **common_values(vote),
    )
    if form.is_submitted():
        # A refused form replaces only itself, and not its thread.
        response.headers.update({"HX-Retarget": f"#{form_id}", "HX-Reselect": f"#{form_id}"})
    return response

"""Writing, changing and answering comments on a motion."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.actions import record
from govern.services.notifications.rules.shape import Part, Quote
from govern.voting.discussion.models import Comment, CommentWording
from govern.voting.discussion.queries.forum import Forum, find_window
from govern.voting.discussion.rules.comments import (
    CLAUSE_GONE,
    Disposition,
    check_author,
    check_comment,
    check_disposition,
    is_late,
)
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.motions import count_versions
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteState


def write_comment(  # noqa: PLR0913 - the fields of a comment
    actor: Actor, forum: Forum, *, text: str, clause_key: str = "", seen: str = "", parent: Comment | None = None
) -> Comment:
    """Store a comment on a clause, on the whole text (an empty ``clause_key``), or in reply to ``parent``.

    ``seen`` is the hash of the clause as the author read it, by which it is found even if it has moved. A comment that
    comes too late is stored too, marked as late.
    """
    vote = lock_vote(forum.vote.id)
    now = clock.now()
    check_comment(forum.state, text, announced=forum.announced)
    if parent is not None:
        parent = _thread_of(parent)
        clause_key = parent.clause_key
        seen = parent.clause_hash
    clause = None
    if clause_key:
        clause = texts.find_clause(texts.split(forum.motion.text), clause_key, seen)
        # A thread goes on even if its clause has gone.
        if clause is None and parent is None:
            raise InputError(CLAUSE_GONE)
    late = is_late(actor, forum.state, find_window(vote, forum.terms), now)
    comment = Comment(
        motion_id=forum.motion.id,
        parent_id=parent.id if parent else None,
        version=count_versions(forum.motion),
        clause_key=clause_key,
        clause_hash=clause.hash if clause else seen,
        text=texts.tidy(text),
        user_id=actor.user_id,
        author=actor.name,
        organisation=actor.label,
        written_at=now,
        late=late,
    )
    db.session.add(comment)
    db.session.flush()
    after = {"vote": vote.id, "clause": clause_key, "text_hash": sha256_hex(comment.text.encode()), "late": late}
    record(actor, "comment.written", "comment", comment.id, after=after)
    return comment


def _thread_of(comment: Comment) -> Comment:
    """Return the first comment of the thread. Threads are one level deep, so a reply to a reply hangs on it too."""
    if comment.parent_id:
        return db.session.get_one(Comment, comment.parent_id)
    return comment


def edit_comment(actor: Actor, forum: Forum, comment: Comment, *, text: str) -> None:
    """Change the author's own comment within a quarter of an hour, and keep the earlier wording."""
    now = clock.now()
    check_author(actor, comment, now)
    check_comment(forum.state, text, announced=forum.announced)
    if comment.disposition is not None:
        raise RuleBrokenError(_("This comment has already been answered. Add a reply instead."))
    old_text = comment.text
    if texts.tidy(text) == old_text:
        return
    db.session.add(
        CommentWording(comment_id=comment.id, text=old_text, written_at=comment.edited_at or comment.written_at)
    )
    comment.text = texts.tidy(text)
    comment.edited_at = now
    db.session.flush()
    before = {"text_hash": sha256_hex(old_text.encode())}
    after = {"text_hash": sha256_hex(comment.text.encode())}
    record(actor, "comment.changed", "comment", comment.id, before=before, after=after)


def dispose_comment(actor: Actor, forum: Forum, comment: Comment, *, disposition: Disposition, reason: str) -> None:
    """Answer a comment, and email its author the answer with the reason."""
    lock_vote(forum.vote.id)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote has opened, so answers to comments can no longer be given or changed."))
    if comment.parent_id is not None:
        raise RuleBrokenError(_("You cannot give an official answer to a reply. Answer the original comment instead."))
    if comment.late:
        raise RuleBrokenError(_("This comment arrived too late. It has been saved for the next review."))
    check_disposition(disposition, reason)
    before = {"disposition": comment.disposition.value if comment.disposition else None}
    comment.disposition = disposition
    comment.reason = texts.tidy(reason)
    comment.disposed_by = actor.signature
    comment.disposed_at = clock.now()
    db.session.flush()
    after = {"disposition": disposition.value, "reason": comment.reason}
    record(actor, "comment.disposed", "comment", comment.id, before=before, after=after)
    if comment.user_id != actor.user_id:
        mail_answer_to_author(forum.vote, comment)


ANSWER_SENTENCES = {
    Disposition.ACCEPTED: _l("Your comment was accepted."),
    Disposition.PARTLY: _l("Your comment was accepted in part."),
    Disposition.REJECTED: _l("Your comment was not accepted."),
    Disposition.NOTED: _l("Your comment was noted."),
}


def mail_answer_to_author(vote: Vote, comment: Comment) -> None:
    """Email the author of a comment what became of it."""

    def write() -> mails.Letter:
        answer = ""
        if comment.disposition is not None:
            answer = str(ANSWER_SENTENCES[comment.disposition])
        parts: list[Part] = [answer, Quote(comment.reason, _("Reason")), Quote(comment.text, _("You wrote"))]
        return mails.Letter(
            _("Your comment has been answered"), parts, _("See the discussion"), f"/votes/{vote.id}/discussion"
        )

    # The answer is part of the key, so a changed one is sent again and the same one never twice.
    answer = mails.answer_key(comment.disposition, comment.reason)
    mails.tell(vote, [mails.reader(comment.user_id, comment.organisation)], f"comment-{comment.id}-{answer}", write)

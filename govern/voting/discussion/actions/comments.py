"""Comment on a motion, answer comments, and tell the departments that review it."""

from collections.abc import Collection
from datetime import datetime

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.rules import capacity_key
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.actions.queue import closing_text
from govern.services.notifications.rules.shape import Part, Quote
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.discussion import rules
from govern.voting.discussion.models import Comment, CommentWording, Discussion
from govern.voting.discussion.queries import Forum, find_window, list_concerned
from govern.voting.discussion.rules import Disposition
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.motions import count_versions
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState

# --- What departments are told of a discussion on what they review.


def keep_last_day(vote: Vote) -> Discussion:
    """Write down until when liaisons may comment, for their home."""
    db.session.flush()
    kept = db.session.get(Discussion, vote.motion_id) or Discussion(motion_id=vote.motion_id, grace_days=0)
    kept.grace_at = find_window(vote, terms_of(get_profile(vote.profile_id))).grace_at
    db.session.add(kept)
    db.session.flush()
    return kept


def tell_departments(vote: Vote, by_mail: bool) -> None:  # noqa: FBT001 - the shape of votes.signals.announced
    """Notice goes to the liaisons of each department that reviews part of the motion; to staff where it has none."""
    if vote.kind is not VoteKind.MOTION:
        return
    end = keep_last_day(vote).grace_at
    if not by_mail:
        return
    for department_id, name, codes in list_concerned(vote.motion_id):
        liaisons = list_holders({Role.LIAISON}, today_here(), department_id=department_id)
        readers = [(user, capacity_key(Capacity.LIAISON, department_id)) for user in liaisons]
        readers = readers or [(user, Capacity.STAFF.value) for user in list_holders({Role.SECRETARIAT}, today_here())]
        until = "" if end is None else closing_text(end, get_cluster().zone)
        key = f"vote-{vote.id}-consulted-{department_id}-{vote.announced_at:%Y%m%d%H%M%S}"
        mails.tell(vote, readers, key, lambda: _consulted(name, codes, until, vacant=not liaisons))  # noqa: B023 - called at once


def _consulted(department: str, codes: Collection[str], until: str, *, vacant: bool) -> mails.Letter:
    said = ngettext(
        "The %(department)s will review %(codes)s if this text is adopted.",
        "The %(department)s will review %(codes)s if this text is adopted.",
        len(codes),
        department=department,
        codes=", ".join(codes),
    )
    asked = (
        _("Its comments count until %(until)s.", until=until) if until else _("It may comment until the vote opens.")
    )
    parts = [said, asked, _("The department has no representative now. Name one.") if vacant else ""]
    subject = _("Comment by %(until)s", until=until) if until else _("Open to your comments")
    return mails.Letter(subject, " ".join(filter(None, parts)), _("Read and discuss the text"))


# --- Comments on a motion and what becomes of them.


def set_window(actor: Actor, forum: Forum, *, closes_at: datetime | None, grace_days: int) -> None:
    """Take comments until ``closes_at`` (the first instant that is too late), liaisons ``grace_days`` longer.

    The rule's own consultation stays where it is longer. RuleBrokenError once the vote has opened.
    """
    vote = lock_vote(forum.vote.id)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote has opened. New comments are saved for the next review."))
    if closes_at is not None and closes_at <= clock.now():
        raise InputError(_("This day has passed. Choose a later one."))
    if not 0 <= grace_days <= rules.MOST_GRACE:
        raise InputError(_("Enter 0 to %(MOST_GRACE)s more days for departments.", MOST_GRACE=rules.MOST_GRACE))
    kept = db.session.get(Discussion, vote.motion_id) or Discussion(motion_id=vote.motion_id)
    kept.closes_at, kept.grace_days = closes_at, grace_days
    db.session.add(kept)
    keep_last_day(vote)
    after = {"closes_at": closes_at, "grace_days": grace_days}
    record(actor, "discussion.window_set", "vote", vote.id, after=after)


def write_comment(  # noqa: PLR0913 - the fields of a comment
    actor: Actor, forum: Forum, *, text: str, clause_key: str = "", seen: str = "", parent: Comment | None = None
) -> Comment:
    """A comment on a clause, on the whole ("" as key), or a reply; in the name of what the actor acts for.

    ``seen``: the hash of the clause the author read, which is then found by its words alone.
    What comes too late is kept for the next review. InputError without words or for a clause that is not there.
    """
    vote, now = lock_vote(forum.vote.id), clock.now()
    rules.check_comment(forum.state, text, announced=forum.announced)
    if parent is not None:
        parent = _thread_of(parent)
        clause_key, seen = parent.clause_key, parent.clause_hash
    clause = texts.find_clause(texts.split(forum.motion.text), clause_key, seen) if clause_key else None
    if clause_key and clause is None and parent is None:
        raise InputError(rules.GONE)
    late = rules.is_late(actor, forum.state, find_window(vote, forum.terms), now)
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
    """The comment a thread hangs on: replies to replies stand beside them, one level deep."""
    return db.session.get_one(Comment, comment.parent_id) if comment.parent_id else comment


def edit_comment(actor: Actor, forum: Forum, comment: Comment, *, text: str) -> None:
    """Say it better, within a quarter of an hour; the earlier wording is kept. RuleBrokenError afterwards."""
    now = clock.now()
    rules.check_author(actor, comment, now)
    rules.check_comment(forum.state, text, announced=forum.announced)
    if comment.disposition is not None:
        raise RuleBrokenError(_("This comment has already been answered. Add a reply instead."))
    before = comment.text
    if texts.tidy(text) == before:
        return
    db.session.add(
        CommentWording(comment_id=comment.id, text=before, written_at=comment.edited_at or comment.written_at)
    )
    comment.text, comment.edited_at = texts.tidy(text), now
    db.session.flush()
    hashes = {"text_hash": sha256_hex(before.encode())}, {"text_hash": sha256_hex(comment.text.encode())}
    record(actor, "comment.changed", "comment", comment.id, before=hashes[0], after=hashes[1])


def dispose_comment(actor: Actor, forum: Forum, comment: Comment, *, disposition: Disposition, reason: str) -> None:
    """Say what became of a comment, with the reason its author reads. Late ones wait for the next review."""
    lock_vote(forum.vote.id)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("The vote has opened. The answers can no longer change."))
    if comment.parent_id is not None:
        raise RuleBrokenError(_("This is a reply. Answer the comment above it."))
    if comment.late:
        raise RuleBrokenError(_("This comment came too late. It is saved for the next review."))
    rules.check_disposition(disposition, reason)
    before = {"disposition": comment.disposition.value if comment.disposition else None}
    comment.disposition, comment.reason = disposition, texts.tidy(reason)
    comment.disposed_by, comment.disposed_at = actor.signature, clock.now()
    db.session.flush()
    after = {"disposition": disposition.value, "reason": comment.reason}
    record(actor, "comment.disposed", "comment", comment.id, before=before, after=after)
    if comment.user_id != actor.user_id:
        _tell_author(forum.vote, comment)


ANSWERED = {
    Disposition.ACCEPTED: lazy("Your comment was accepted."),
    Disposition.PARTLY: lazy("Your comment was accepted in part."),
    Disposition.REJECTED: lazy("Your comment was not accepted."),
    Disposition.NOTED: lazy("Your comment was noted."),
}


def _tell_author(vote: Vote, comment: Comment) -> None:
    """What became of a comment, to whoever wrote it; the same answer is never told twice."""

    def write() -> mails.Letter:
        answer = "" if comment.disposition is None else str(ANSWERED[comment.disposition])
        said: list[Part] = [answer, Quote(comment.reason, _("Reason")), Quote(comment.text, _("You wrote"))]
        return mails.Letter(
            _("Your comment is answered"), said, _("See the discussion"), f"/votes/{vote.id}/discussion"
        )

    answer = mails.answer_key(comment.disposition, comment.reason)
    mails.tell(vote, [mails.reader(comment.user_id, comment.organisation)], f"comment-{comment.id}-{answer}", write)

"""To-do items about the discussion before a vote: comments, amendments and the consultation of departments."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, bindparam, exists, or_, select

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor, Capacity
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.services.cluster.models import Department
from govern.voting.discussion.models import Amendment, Comment, Discussion
from govern.voting.discussion.queries.comments import IS_PREPARED, IS_UNANSWERED, TOLD_FOR
from govern.voting.discussion.rules.amendments import UNDECIDED
from govern.voting.votes.models import Motion, Subject, SubjectShare, Vote

COMMENT_ANSWERED = PendingKind(
    name="answered",
    menu_entry="votes",
    icon="message-square",
    action=_("Read the answer"),
    headline_for_many=lambda num: ngettext(
        "Answers to your comments on %(num)s draft", "Answers to your comments on %(num)s drafts", num
    ),
    personal=True,
)
COMMENTS = PendingKind(
    name="comment",
    menu_entry="votes",
    icon="message-square",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext(
        "%(num)s draft has unanswered comments", "%(num)s drafts have unanswered comments", num
    ),
)
AMENDMENTS = PendingKind(
    name="amendment",
    menu_entry="votes",
    icon="git-compare",
    action=_("See amendments"),
    headline_for_many=lambda num: ngettext(
        "%(num)s draft has amendments awaiting a decision", "%(num)s drafts have amendments awaiting a decision", num
    ),
)
CONSULTATION = PendingKind(
    name="consultation",
    menu_entry="votes",
    icon="message-square",
    action=_("Read the full text"),
    headline_for_many=lambda num: ngettext("%(num)s draft to comment on", "%(num)s drafts to comment on", num),
)


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    yield from _answers_to_own_comments(actor)
    if actor.is_staff:
        yield from _open_comments_and_amendments()
    if actor.capacity is Capacity.LIAISON:
        yield from _consultations(actor)


def _answers_to_own_comments(actor: Actor) -> Iterator[PendingItem]:
    for vote in fetch_rows(_select_answered(), user_id=actor.user_id):
        yield PendingItem(
            COMMENT_ANSWERED,
            headline=_("Response to your comment: %(title)s", title=vote.title),
            link=link_to("discussion.index", vote_id=vote.id),
        )


@build_once
def _select_answered() -> Select[*tuple[Any, ...]]:
    # Nothing records that an answer was read, so the item goes away by itself after some days.
    recent_answer = select(Comment.id).where(
        Comment.motion_id == Vote.motion_id,
        Comment.user_id == bindparam("user_id"),
        Comment.disposition.is_not(None),
        Comment.disposed_at > at_this_instant(-TOLD_FOR),
    )
    return _select_votes().where(
        Vote.withdrawn_at.is_(None),
        Vote.declared_at.is_(None),
        recent_answer.correlate(Vote).exists(),
    )


def _open_comments_and_amendments() -> Iterator[PendingItem]:
    for vote in fetch_rows(_select_in_discussion()):
        link = link_to("discussion.index", vote_id=vote.id)
        if vote.has_open_comments:
            headline = _("Respond to the comments: %(title)s", title=vote.title)
            yield PendingItem(COMMENTS, headline, link, due_at=vote.expires_at)
        if vote.has_open_amendments:
            headline = _("Amendments awaiting a decision: %(title)s", title=vote.title)
            yield PendingItem(AMENDMENTS, headline, link, due_at=vote.expires_at)


@build_once
def _select_in_discussion() -> Select[*tuple[Any, ...]]:
    has_open_comments = exists().where(Comment.motion_id == Vote.motion_id, IS_UNANSWERED)
    has_open_amendments = exists().where(Amendment.motion_id == Vote.motion_id, Amendment.state.in_(UNDECIDED))
    return (
        _select_votes()
        .add_columns(
            Vote.expires_at,
            has_open_comments.label("has_open_comments"),
            has_open_amendments.label("has_open_amendments"),
        )
        .where(IS_PREPARED)
    )


def _consultations(actor: Actor) -> Iterator[PendingItem]:
    """Ask a department for its view of a text that it will have to review, while it can still be changed."""
    for vote in fetch_rows(_select_consultations(), department_id=actor.department_id):
        yield PendingItem(
            CONSULTATION,
            headline=_("Comment: %(title)s", title=vote.title),
            link=link_to("discussion.index", vote_id=vote.id),
            due_at=vote.grace_at,
        )


@build_once
def _select_consultations() -> Select[*tuple[Any, ...]]:
    subjects_to_review = (
        select(Subject.id)
        .join(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.motion_id == Vote.motion_id, SubjectShare.department_id == bindparam("department_id"))
    )
    own_comments = (
        select(Comment.id)
        .join(Department, Department.name == Comment.organisation)
        .where(Comment.motion_id == Vote.motion_id, Department.id == bindparam("department_id"))
    )
    takes_comments = or_(Discussion.grace_at.is_(None), Discussion.grace_at > at_this_instant())
    return (
        _select_votes()
        .add_columns(Discussion.grace_at)
        .join(Discussion, Discussion.motion_id == Vote.motion_id)
        .where(
            Vote.announced_at.is_not(None),
            IS_PREPARED,
            takes_comments,
            subjects_to_review.correlate(Vote).exists(),
            ~own_comments.correlate(Vote).exists(),
        )
    )


def _select_votes() -> Select[*tuple[Any, ...]]:
    return (
        select(Vote.id, Motion.shown_title.label("title"))
        .join_from(Vote, Motion, Motion.id == Vote.motion_id)
        .order_by(Vote.id)
    )

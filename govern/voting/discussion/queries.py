"""What stands in the discussion of a motion: comments, amendments, and what still waits."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from sqlalchemy import Select, and_, cast, exists, func, null, or_, select, union_all

from govern.database import Folded, Instant, at_this_instant
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.pending import select_item
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.queries import PaperVersions, lines_of, with_papers
from govern.services.audit.queries import read_payloads
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.rules import roll
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion import rules
from govern.voting.discussion.models import Amendment, Comment, CommentWording, Discussion
from govern.voting.discussion.rules import UNDECIDED, AmendmentState, Window
from govern.voting.votes.models import Motion, Subject, SubjectShare, TextVersion, Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.ballots import Exported
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import VoteDetail, get_vote, get_vote_detail, terms_of_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of

MOST_SHOWN = 500
TOLD_FOR = timedelta(days=7)
"""How long home says that a comment is answered."""
_PREPARED = in_state(VoteState.PREPARED)
_UNANSWERED = and_(Comment.parent_id.is_(None), Comment.late.is_(False), Comment.disposition.is_(None))


@dataclass(frozen=True, slots=True)
class Forum(VoteDetail):
    """A vote with its discussion. ``kept_from``: what ``hides_from`` has found for each reader."""

    kept_from: dict[Actor, bool] = field(default_factory=dict)

    @property
    def announced(self) -> bool:
        """Whether notice was given of a motion; votes between options have nominations instead."""
        return self.vote.announced_at is not None and self.vote.kind is VoteKind.MOTION

    @property
    def mover(self) -> str:
        return self.motion.mover

    def is_moved_by(self, body_id: int | None) -> bool:
        """Whether the mover is this body by its name, or "the board" and this one is the board."""
        body, mover = get_body_by_id(body_id or 0), self.mover.casefold()
        return body.name.casefold() in mover or (body.kind is BodyKind.BOARD and "board" in mover)

    @property
    def terms(self) -> Terms:
        return terms_of_vote(self)

    def hides_from(self, actor: Actor) -> bool:
        """Whether the papers are hidden from the person (queries.access). Read at the first question."""
        if actor not in self.kept_from:
            self.kept_from[actor] = barred_for(actor, self.vote).hides(self.vote.id)
        return self.kept_from[actor]


def get_forum(vote_id: int) -> Forum:
    """The vote with its discussion, or NotFoundError."""
    sheet = get_vote_detail(vote_id)
    return Forum(sheet.vote, sheet.motion, sheet.profile, sheet.body, sheet.decision)


def list_comments(motion_id: int, *, limit: int | None = MOST_SHOWN) -> Sequence[Comment]:
    """Comments and replies in the order in which they were written."""
    statement = select(Comment).where(Comment.motion_id == motion_id).order_by(Comment.id).limit(limit)
    return db.session.scalars(statement).all()


def list_comments_with_papers(motion_id: int) -> tuple[list[Comment], Mapping[int, list[PaperVersions]]]:
    """The same beside the papers of each, by its key."""
    comments = select(Comment).where(Comment.motion_id == motion_id).order_by(Comment.id).limit(MOST_SHOWN)
    rows = db.session.execute(with_papers(comments, "comment", Comment.id)).all()
    return list(dict.fromkeys(comment for comment, _paper in rows)), lines_of(paper for _comment, paper in rows)


def get_comment(motion_id: int, number: int) -> Comment:
    """A comment on this motion, or NotFoundError."""
    found = db.session.get(Comment, number)
    if found is None or found.motion_id != motion_id:
        raise NotFoundError
    return found


def list_wordings(comment_id: int) -> Sequence[CommentWording]:
    """How a comment read before, oldest first."""
    statement = select(CommentWording).where(CommentWording.comment_id == comment_id).order_by(CommentWording.id)
    return db.session.scalars(statement).all()


def list_amendments(motion_id: int, *, limit: int | None = MOST_SHOWN) -> Sequence[Amendment]:
    statement = select(Amendment).where(Amendment.motion_id == motion_id).order_by(Amendment.id).limit(limit)
    return db.session.scalars(statement).all()


def get_amendment(motion_id: int, number: int) -> Amendment:
    """An amendment to this motion, or NotFoundError."""
    found = db.session.get(Amendment, number)
    if found is None or found.motion_id != motion_id:
        raise NotFoundError
    return found


def is_undecided(amendment: Amendment) -> bool:
    """Whether it can be accepted, withdrawn or put to the vote; also when the vote on it was withdrawn or expired."""
    if amendment.state is not AmendmentState.VOTING or amendment.vote_id is None:
        return amendment.state is AmendmentState.PROPOSED
    return state_of(get_vote(amendment.vote_id), clock.now()) is VoteState.WITHDRAWN


def find_amendment_of(vote_id: int) -> Amendment | None:
    """The amendment that this vote decides, if it is one on an amendment."""
    return db.session.scalar(select(Amendment).where(Amendment.vote_id == vote_id))


def find_discussion(motion_id: int) -> Discussion | None:
    """What was set by hand about its days; None where nothing was."""
    return db.session.get(Discussion, motion_id)


def find_window(vote: Vote, terms: Terms) -> Window:
    """Until when comments count: by the rule, and by what was set by hand. One statement beside the cluster's."""
    kept = find_discussion(vote.motion_id)
    return rules.window_of(
        vote.announced_at,
        terms,
        get_cluster().zone,
        later=kept.closes_at if kept else None,
        grace_days=kept.grace_days if kept else 0,
    )


def list_unanswered(motion_id: int) -> Sequence[Comment]:
    """Comments on this motion that wait for an answer, in the order in which they were written."""
    statement = select(Comment).where(Comment.motion_id == motion_id, _UNANSWERED)
    return db.session.scalars(statement.order_by(Comment.id).limit(MOST_SHOWN)).all()


def check_discussed(vote: Vote, planned: Opening) -> None:
    """The discussion is over: comments closed and answered, amendments decided; RuleBrokenError otherwise.

    Another call is on words that had their consultation; only what was said since waits for its answer. Votes between
    options have nominations instead.
    """
    if vote.kind is not VoteKind.MOTION:
        return
    now, window = clock.now(), find_window(vote, planned.terms)
    waiting = select(func.count()).where(Comment.motion_id == vote.motion_id, _UNANSWERED)
    undecided = select(func.count()).where(Amendment.motion_id == vote.motion_id, Amendment.state.in_(UNDECIDED))
    comments, amendments = db.session.execute(select(waiting.scalar_subquery(), undecided.scalar_subquery())).one()
    end = window.grace_at if planned.call == 1 else None
    rules.check_ready(
        open_until=roll.last_moment(end, get_cluster().zone) if end and now < end else None,
        unanswered=comments,
        undecided=amendments,
    )


def list_concerned(motion_id: int) -> list[tuple[int, str, list[str]]]:
    """(key, name, codes of the subjects) of each department that reviews something of the motion, by name."""
    statement = (
        select(Department.id, Department.name, Subject.code)
        .join(SubjectShare, SubjectShare.department_id == Department.id)
        .join(Subject, Subject.id == SubjectShare.subject_id)
        .where(Subject.motion_id == motion_id, Department.reviews)
        .order_by(Folded(Department.name), Subject.id)
    )
    found: dict[tuple[int, str], list[str]] = {}
    for department_id, name, code in db.session.execute(statement):
        found.setdefault((department_id, name), []).append(code)
    return [(*department, codes) for department, codes in found.items()]


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Votes in discussion: what waits for staff and for liaisons, and for a week what became of one's own comments.

    "comment": one without an answer; "amendment": one undecided; "consultation": the department has not commented on
    what it will review; "answered": one's own comment.
    """
    told = and_(Comment.disposed_at > at_this_instant(-TOLD_FOR), Comment.disposition.is_not(None))
    mine = and_(Comment.motion_id == Vote.motion_id, Comment.user_id == actor.user_id, told)
    undeclared = and_(Vote.withdrawn_at.is_(None), Vote.declared_at.is_(None))
    answers = select(Comment.id).where(mine).correlate(Vote).exists()
    parts = [_need("answered", cast(null(), Instant)).where(undeclared, answers)]
    if actor.is_staff:
        parts += _needs_of_staff()
    if actor.capacity is Capacity.LIAISON:
        parts.append(_consultations(actor))
    return select(union_all(*parts).subquery())


def _consultations(actor: Actor) -> Select[*tuple[Any, ...]]:
    reviewed = (
        select(Subject.id)
        .join(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.motion_id == Vote.motion_id, SubjectShare.department_id == actor.department_id)
    )
    spoke = (
        select(Comment.id)
        .join(Department, Department.name == Comment.organisation)
        .where(Comment.motion_id == Vote.motion_id, Department.id == actor.department_id)
    )
    return (
        _need("consultation", Discussion.grace_at)
        .join(Discussion, Discussion.motion_id == Vote.motion_id)
        .where(
            Vote.announced_at.is_not(None),
            _PREPARED,
            or_(Discussion.grace_at.is_(None), Discussion.grace_at > at_this_instant()),
            reviewed.correlate(Vote).exists(),
            ~spoke.correlate(Vote).exists(),
        )
    )


def _needs_of_staff() -> list[Select[*tuple[Any, ...]]]:
    waiting = {
        "comment": exists().where(Comment.motion_id == Vote.motion_id, _UNANSWERED),
        "amendment": exists().where(Amendment.motion_id == Vote.motion_id, Amendment.state.in_(UNDECIDED)),
    }
    return [_need(kind, Vote.expires_at).where(_PREPARED, found) for kind, found in waiting.items()]


def _need(kind: str, due_at: Any) -> Select[*tuple[Any, ...]]:
    return (
        select_item(kind, Vote.id, Motion.title, due_at=due_at)
        .select_from(Vote)
        .join(Motion, Motion.id == Vote.motion_id)
    )


# --- Self-check that ``govern check`` runs over comments and what became of them.

ACTIONS = ("comment.written", "comment.changed", "comment.disposed")


def check_comments() -> Finding:
    """Every comment says what was written, by whom, and what became of it, as the audit log does."""
    logged: defaultdict[int, dict[str, Any]] = defaultdict(lambda: {"disposition": None, "reason": ""})
    for entry in read_payloads(ACTIONS):
        said = logged[int(entry["object"][1])]
        if entry["action"] == "comment.written":
            said |= {"author": entry["name"], "organisation": entry["with"]["label"]}
        said |= entry["with"]["after"]
    faults, comments = [], db.session.scalars(select(Comment).order_by(Comment.id)).all()
    for comment in comments:
        said = logged.pop(comment.id, {})
        found = {name: getattr(comment, name) for name in ("author", "organisation", "late", "disposition", "reason")}
        found["text_hash"] = sha256_hex(comment.text.encode())
        if wrong := [name.removesuffix("_hash") for name, value in found.items() if said.get(name) != value]:
            faults.append(f"Comment {comment.id} is not as the audit log recorded it: {', '.join(wrong)}.")
    faults += [f"Comment {key} is in the audit log and not among the comments." for key in sorted(logged)]
    return Finding("comments: words and answers as in the audit log", len(comments), faults)


# --- A discussion as exported decisions hold it.

COMMENTS, AMENDMENTS = "comments.json", "amendments.json"


def export_discussion(sheet: VoteDetail) -> Exported:
    """Comments with their answers, versions of the text, amendments."""
    comments, amendments = list_comments(sheet.motion.id, limit=None), list_amendments(sheet.motion.id, limit=None)
    versions = _versions(sheet.motion, list_versions_of(sheet.motion))
    files = {
        COMMENTS: {"comments": _comments(comments)},
        AMENDMENTS: {"versions": versions, "amendments": _amendments(amendments)},
    }
    return Exported(files, {"comment": {each.id for each in comments}, "amendment": {each.id for each in amendments}})


def _comments(comments: Sequence[Comment]) -> list[dict[str, object]]:
    """Comments in the order in which they were written, replies by ``answers``, each with what became of it."""
    return [
        {
            "id": comment.id,
            "answers": comment.parent_id,
            "version": comment.version,
            "clause": comment.clause_key,
            "text": comment.text,
            "author": comment.author,
            "organisation": comment.organisation,
            "written_at": comment.written_at,
            "edited_at": comment.edited_at,
            "late": comment.late,
            "disposition": comment.disposition,
            "reason": comment.reason,
            "disposed_by": comment.disposed_by,
            "disposed_at": comment.disposed_at,
        }
        for comment in comments
    ]


def _versions(motion: Motion, versions: Collection[TextVersion]) -> list[dict[str, object]]:
    """The words of the motion from the first draft on."""
    return [
        {
            "number": version.number,
            "text": version.text,
            "made_at": version.made_at,
            "made_by": version.made_by or motion.mover,
            "reason": version.reason,
        }
        for version in versions
    ]


def _amendments(amendments: Sequence[Amendment]) -> list[dict[str, object]]:
    """Amendments in the order in which they were proposed, with what became of each."""
    return [
        {
            "id": amendment.id,
            "version": amendment.version,
            "clause": amendment.clause_key,
            "old_text": amendment.old_text,
            "new_text": amendment.new_text,
            "reason": amendment.reason,
            "author": amendment.author,
            "organisation": amendment.organisation,
            "proposed_at": amendment.proposed_at,
            "state": amendment.state,
            "vote": amendment.vote_id,
            "outcome": amendment.outcome,
            "settled_at": amendment.settled_at,
            "settled_by": amendment.settled_by,
        }
        for amendment in amendments
    ]

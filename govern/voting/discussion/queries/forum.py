"""A vote with its discussion: how long it lasts, whom it concerns, and whether it is over."""

from dataclasses import dataclass, field

from sqlalchemy import exists, func, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.rules.days import last_moment
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.models import Amendment, Comment, Discussion
from govern.voting.discussion.queries.comments import list_unanswered_of_departments
from govern.voting.discussion.rules.amendments import UNDECIDED
from govern.voting.discussion.rules.comments import Window, check_ready, window_of
from govern.voting.votes.models import Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.motions import votes_taken_up
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, terms_of_vote
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.main_document import document_of


@dataclass(frozen=True, slots=True)
class Forum(VoteDetail):
    """A vote as its discussion sees it. ``hidden_from`` remembers the answers of ``hides_from``."""

    hidden_from: dict[Actor, bool] = field(default_factory=dict)

    @property
    def announced(self) -> bool:
        """Whether notice was given of a motion; votes between options have nominations instead."""
        return self.vote.announced_at is not None and self.vote.kind is VoteKind.MOTION

    @property
    def mover(self) -> str:
        return self.motion.mover

    def is_moved_by(self, body_id: int | None) -> bool:
        """Return whether this body moved the motion. The mover is free text, so it is searched for the body's name."""
        body = get_body_by_id(body_id or 0)
        mover = caseless(self.mover)
        if caseless(body.name) in mover:
            return True
        return body.kind is BodyKind.BOARD and "board" in mover

    @property
    def terms(self) -> Terms:
        return terms_of_vote(self)

    def hides_from(self, actor: Actor) -> bool:
        """Return whether the papers of the vote are hidden from this person. It is read once for each."""
        if actor not in self.hidden_from:
            self.hidden_from[actor] = barred_for(actor, self.vote).hides(self.vote.id)
        return self.hidden_from[actor]


def get_forum(vote_id: int) -> Forum:
    """Return the vote as its discussion sees it, or raise NotFoundError."""
    detail = get_vote_detail(vote_id)
    return Forum(
        vote=detail.vote, motion=detail.motion, profile=detail.profile, body=detail.body, decision=detail.decision
    )


def list_earlier_forums(motion: Motion) -> list[Forum]:
    """Return the votes that a motion takes up again and that had comments or amendments, oldest first."""
    if motion.follows_id is None:
        return []
    has_comments = exists().where(Comment.motion_id == Vote.motion_id)
    has_amendments = exists().where(Amendment.motion_id == Vote.motion_id)
    statement = votes_taken_up(motion.id).where(has_comments | has_amendments).order_by(Vote.id)
    return [get_forum(vote_id) for vote_id in db.session.scalars(statement)]


def find_discussion(motion_id: int) -> Discussion | None:
    """Return the stored deadlines of a motion's discussion, or None if there are none yet."""
    return db.session.get(Discussion, motion_id)


def find_window(vote: Vote, terms: Terms) -> Window:
    """Return until when comments count, by the by-law and by what the secretariat has set."""
    discussion = find_discussion(vote.motion_id)
    zone = get_cluster().zone
    if discussion is None:
        return window_of(vote.announced_at, terms, zone)
    return window_of(vote.announced_at, terms, zone, later=discussion.closes_at, grace_days=discussion.grace_days)


def check_discussed(vote: Vote, planned: Opening) -> None:
    """Refuse to open a vote while comments are open, a department awaits an answer, or amendments are undecided."""
    # Votes between options have nominations instead.
    if vote.kind is not VoteKind.MOTION:
        return
    end = find_window(vote, planned.terms).grace_at
    open_until = None
    # A later call is on words that have had their consultation.
    if planned.call == 1 and end and clock.now() < end:
        open_until = last_moment(end, get_cluster().zone)
    departments = {comment.organisation for comment in list_unanswered_of_departments(vote.motion_id)}
    undecided = select(func.count()).where(Amendment.motion_id == vote.motion_id, Amendment.state.in_(UNDECIDED))
    amendments = db.session.execute(undecided).scalar_one()
    check_ready(open_until=open_until, unanswered_departments=sorted(departments), undecided=amendments)


def check_amended_document(vote: Vote, planned: Opening) -> None:
    """Refuse an online vote on an amendment while voters cannot read the document, which is being revised."""
    if vote.amends_id is None or planned.room is not None:
        return
    amended = get_vote_detail(vote.amends_id)
    if amended.differs_from_notice and document_of(amended.text):
        raise StepMissingError(
            _(
                "Voters cannot see the document that would be amended. "
                "First send a new notice for the vote on that document."
            ),
            link=link_to("votes.notice", vote_id=vote.amends_id),
            label=_("Ask for comments"),
        )


def list_concerned(motion_id: int) -> list[tuple[int, str, list[str]]]:
    """Return (id, name, codes of its subjects) of each department that would review a part of the motion."""
    statement = (
        select(Department.id, Department.name, Subject.code)
        .join(SubjectShare, SubjectShare.department_id == Department.id)
        .join(Subject, Subject.id == SubjectShare.subject_id)
        .where(Subject.motion_id == motion_id, Department.reviews)
        .order_by(Folded(Department.name), Subject.id)
    )
    codes_by_department: dict[tuple[int, str], list[str]] = {}
    for department_id, name, code in db.session.execute(statement):
        codes_by_department.setdefault((department_id, name), []).append(code)
    return [(*department, codes) for department, codes in codes_by_department.items()]

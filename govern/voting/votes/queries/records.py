"""Motions, rule profiles and votes with what belongs to them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, fields
from json import loads
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, func, select

from govern.counting.rule import Rule, parse_rule
from govern.counting.versions import NOW
from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.models import Department
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.lists import is_sealed
from govern.voting.votes.rules.course import SubjectDraft, VoteState, state_of
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.results import count_of


@dataclass(frozen=True, slots=True)
class VoteDetail:
    """A vote with its motion, the profile it was prepared under, its body, and its decision once declared."""

    vote: Vote
    motion: Motion
    profile: RuleProfile
    body_code: str
    body_name: str
    body_kind: BodyKind
    decision: Decision | None

    @classmethod
    def of(cls, row: Row[*tuple[Any, ...]]) -> "VoteDetail":
        """Out of a row of ``sheet_statement``, whatever stands behind its columns."""
        return cls(*row[: len(fields(cls))])

    @property
    def state(self) -> VoteState:
        """Where the vote stands at this instant."""
        return state_of(self.vote, clock.now())

    @property
    def opened(self) -> bool:
        """Whether it was ever opened."""
        return self.vote.opens_at is not None

    @property
    def announced(self) -> bool:
        """Whether notice was given."""
        return self.vote.announced_at is not None

    @property
    def sealed(self) -> bool:
        """Whether it has closed and its secret ballots are not opened yet."""
        return is_sealed(self.vote)

    @property
    def count(self) -> int:
        """Which count made the result: the one that the decision names, today's before there is one."""
        return count_of(loads(self.decision.result)) if self.decision else NOW

    @property
    def body_id(self) -> int:
        """The body that votes."""
        return self.vote.body_id

    @property
    def confidential(self) -> bool:
        """Whether its words and its result stay with the body."""
        return self.vote.confidential

    @property
    def rule(self) -> Rule:
        """The frozen rule; before opening the profile's."""
        return parse_rule(loads(self.vote.rule or self.profile.rule))

    @property
    def text(self) -> str:
        """The frozen text; before opening the motion's."""
        return self.vote.text if self.vote.opens_at else self.motion.text

    @property
    def words(self) -> str:
        """The text without its figures, for pages that show these as a table."""
        return split(self.text)[0]


def get_vote(vote_id: int) -> Vote:
    """The vote, or NotFoundError."""
    return fetch(Vote, vote_id)


def lock_vote(vote_id: int) -> Vote:
    """The vote as it is now, kept from everybody else's opening, casting, closing and declaring until we are done."""
    statement = select(Vote).where(Vote.id == vote_id).with_for_update().execution_options(populate_existing=True)
    return db.session.scalars(statement).one()


def lock_motion(motion_id: int) -> Motion:
    """The motion as it is now, kept from being revised, put to another vote or frozen by an opening until we are done.

    Behind ``lock_vote`` where both are taken.
    """
    statement = select(Motion).where(Motion.id == motion_id).with_for_update(key_share=True)
    return db.session.scalars(statement.execution_options(populate_existing=True)).one()


def sheet_statement() -> Select[*tuple[Any, ...]]:
    """A vote and everything that stands at its head, one row each."""
    return (
        select(Vote, Motion, RuleProfile, Body.code, Body.name, Body.kind, Decision)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .join(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
    )


def get_sheet(vote_id: int) -> VoteDetail:
    """The vote with what stands at its head, or NotFoundError."""
    found = db.session.execute(sheet_statement().where(Vote.id == vote_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return VoteDetail(*found)


def get_motion(motion_id: int) -> Motion:
    """The motion, or NotFoundError."""
    return fetch(Motion, motion_id)


def votes_of(motion_id: int) -> Sequence[Vote]:
    """The votes on a motion, oldest first."""
    return db.session.scalars(select(Vote).where(Vote.motion_id == motion_id).order_by(Vote.id)).all()


def subjects_of(motion_id: int | ColumnElement[int]) -> list[SubjectDraft]:
    """What the motion touches, in the order in which it was written, with the departments' shares."""
    statement = (
        select(Subject, SubjectShare.department_id, SubjectShare.minor)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.motion_id == motion_id)
        .order_by(Subject.id, SubjectShare.department_id)
    )
    return drafts_of((subject, department, minor) for subject, department, minor in db.session.execute(statement))


def count_subjects(decision_id: Any) -> ColumnElement[int]:
    """How many subjects a decision has, as a column of a statement about it."""
    statement = select(func.count(Subject.id)).join(Vote, Vote.motion_id == Subject.motion_id)
    return statement.join(Decision, Decision.vote_id == Vote.id).where(Decision.id == decision_id).scalar_subquery()


def drafts_of(rows: Iterable[tuple[Subject, int | None, int | None]]) -> list[SubjectDraft]:
    """Subjects out of rows of (subject, department, its share in minor units), those of a subject together."""
    shares: dict[Subject, dict[int, int]] = {}
    for subject, department_id, minor in rows:
        held = shares.setdefault(subject, {})
        if department_id is not None and minor is not None:
            held[department_id] = minor
    return [SubjectDraft(s.kind, s.code, s.title, s.own_minor, held, s.cost) for s, held in shares.items()]


def list_reviewers(kind: str) -> Sequence[int]:
    """Keys of the departments that reviewed, or will review, a subject of this kind."""
    statement = select(SubjectShare.department_id).join(Subject, Subject.id == SubjectShare.subject_id)
    return db.session.scalars(statement.where(Subject.kind == kind).distinct()).all()


@dataclass(frozen=True, slots=True)
class SubjectLine:
    """A subject for people: each department's share beside its name. Minor units of the cluster's currency."""

    kind: str
    code: str
    title: str
    own_minor: int
    shares: list[tuple[str, int]]
    cost: str = ""

    @property
    def total_minor(self) -> int:
        """All shares together."""
        return self.own_minor + sum(minor for _name, minor in self.shares)


def list_subject_lines(motion_id: int) -> list[SubjectLine]:
    """Return what the motion touches, each with the shares of departments by their names."""
    statement = (
        select(Subject, Department.name, SubjectShare.minor)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .outerjoin(Department, Department.id == SubjectShare.department_id)
        .where(Subject.motion_id == motion_id)
        .order_by(Subject.id, SubjectShare.department_id)
    )
    lines: dict[int, SubjectLine] = {}
    for subject, department, minor in db.session.execute(statement):
        fresh = SubjectLine(subject.kind, subject.code, subject.title, subject.own_minor, [], subject.cost)
        line = lines.setdefault(subject.id, fresh)
        if department is not None and minor is not None:
            line.shares.append((department, minor))
    return list(lines.values())

"""The subjects of motions, with the shares of departments."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import ColumnElement, func, select

from govern.extensions import db
from govern.services.cluster.models import Department
from govern.services.cluster.queries import list_departments
from govern.voting.votes.models import Decision, Subject, SubjectShare, Vote
from govern.voting.votes.rules.subjects import SubjectDraft


def subjects_of(motion_id: int | ColumnElement[int]) -> list[SubjectDraft]:
    """What the motion touches, in the order in which it was written, with the departments' shares."""
    statement = (
        select(Subject, SubjectShare.department_id, SubjectShare.minor)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Subject.motion_id == motion_id)
        .order_by(Subject.id, SubjectShare.department_id)
    )
    return drafts_of(db.session.execute(statement))


def count_subjects(decision_id: Any) -> ColumnElement[int]:
    """How many subjects a decision has, as a column of a statement about it."""
    statement = select(func.count(Subject.id)).join(Vote, Vote.motion_id == Subject.motion_id)
    return statement.join(Decision, Decision.vote_id == Vote.id).where(Decision.id == decision_id).scalar_subquery()


def drafts_of(rows: Iterable[tuple[Subject, int | None, int | None]]) -> list[SubjectDraft]:
    """Gather rows of (subject, department id, its share in minor units) into one draft for each subject."""
    shares_by_subject: dict[Subject, dict[int, int]] = {}
    for subject, department_id, minor in rows:
        shares = shares_by_subject.setdefault(subject, {})
        if department_id is not None and minor is not None:
            shares[department_id] = minor
    return [
        SubjectDraft(
            kind=subject.kind,
            code=subject.code,
            title=subject.title,
            own_minor=subject.own_minor,
            shares=shares,
            cost=subject.cost,
        )
        for subject, shares in shares_by_subject.items()
    ]


def list_reviewers(kind: str) -> Sequence[int]:
    """Keys of the departments that reviewed, or will review, a subject of this kind."""
    statement = select(SubjectShare.department_id).join(Subject, Subject.id == SubjectShare.subject_id)
    return db.session.scalars(statement.where(Subject.kind == kind).distinct()).all()


def list_reviewing_departments(subjects: Sequence[SubjectDraft]) -> list[Department]:
    """Return by name the departments that review a motion with these subjects, wherever it is adopted.

    Its rule must also give them days for that.
    """
    named = {department_id for subject in subjects for department_id in subject.shares}
    if not named:
        return []
    return [department for department in list_departments(ended=True) if department.id in named]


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
        fresh = SubjectLine(
            kind=subject.kind,
            code=subject.code,
            title=subject.title,
            own_minor=subject.own_minor,
            shares=[],
            cost=subject.cost,
        )
        line = lines.setdefault(subject.id, fresh)
        if department is not None and minor is not None:
            line.shares.append((department, minor))
    return list(lines.values())

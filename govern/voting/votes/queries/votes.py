"""One vote with what belongs to it."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import datetime
from json import loads
from typing import Any, Protocol

from sqlalchemy import ColumnElement, Row, Select, and_, bindparam, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.counting.rule import Rule
from govern.counting.versions import NOW
from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.models import Department
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import bylaw_of, read_rule, terms_of
from govern.voting.bylaws.rules.roll import NO_QUORUM, EarlierCall
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Annulment,
    BallotMandate,
    Certificate,
    Decision,
    Elector,
    Motion,
    Subject,
    SubjectShare,
    Vote,
    VoteCall,
    VoteExtension,
)
from govern.voting.votes.queries.electors import Notes, list_notes
from govern.voting.votes.queries.lists import in_state, is_sealed
from govern.voting.votes.rules.ballots import BallotPaper
from govern.voting.votes.rules.decisions import count_of
from govern.voting.votes.rules.figures import BUDGET_LINE, is_budget_line, shown_words, split
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteState, state_of


@dataclass(frozen=True, slots=True)
class VoteDetail:
    """A vote with its motion, the profile it was prepared under, its body, and its decision once declared."""

    vote: Vote
    motion: Motion
    profile: RuleProfile
    body: Body
    decision: Decision | None

    @classmethod
    def of(cls, row: Row[*tuple[Any, ...]]) -> "VoteDetail":
        """Out of a row of ``select_details``, whatever stands behind its columns."""
        return cls(*row[: len(fields(cls))])

    @property
    def body_name(self) -> str:
        return self.body.name

    @property
    def body_kind(self) -> BodyKind:
        return self.body.kind

    @property
    def state(self) -> VoteState:
        return state_of(self.vote, clock.now())

    @property
    def opened(self) -> bool:
        return self.vote.opens_at is not None

    @property
    def announced(self) -> bool:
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
        return self.vote.body_id

    @property
    def confidential(self) -> bool:
        return self.vote.confidential

    @property
    def rule(self) -> Rule:
        """The frozen rule; before opening the profile's."""
        return read_rule(self.vote.rule or self.profile.rule)

    @property
    def text(self) -> str:
        """The frozen text; before opening the motion's."""
        return self.vote.text if self.vote.opens_at else self.motion.text

    @property
    def words(self) -> str:
        """The text without the figures that pages show in a table beside it."""
        return shown_words(self.text)

    def beside(self, subjects: Sequence["SubjectLine"]) -> list["SubjectLine"]:
        """The subjects of that table: all but the budget lines that stand in the text."""
        drawn = any(map(is_budget_line, split(self.text)[1]))
        return [each for each in subjects if not (drawn and each.kind == BUDGET_LINE)]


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


def select_details() -> Select[*tuple[Any, ...]]:
    """A vote and everything that stands at its head, one row each."""
    return (
        select(Vote, Motion, RuleProfile, Body, Decision)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .join(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
    )


_DETAIL = select_details().where(Vote.id == bindparam("vote_id"))


def get_vote_detail(vote_id: int) -> VoteDetail:
    """The vote with what stands at its head, or NotFoundError."""
    found = db.session.execute(_DETAIL, {"vote_id": vote_id}).one_or_none()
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
    return drafts_of(db.session.execute(statement))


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


# --- What was recorded about the life of a vote: calls, extensions, mandates, certificates, annulments.


def terms_of_vote(sheet: VoteDetail) -> Terms:
    """The frozen terms; before opening the profile's."""
    return terms_of(sheet.vote if sheet.opened else sheet.profile)


def bylaw_of_vote(sheet: VoteDetail) -> Bylaw:
    """The by-law a vote is held under: what it froze, before opening what its profile says."""
    says = bylaw_of(sheet.profile)
    return replace(says, rule=sheet.rule, terms=terms_of_vote(sheet), counting=sheet.vote.counting)


def find_earlier_call(motion: Motion, code: str, *, before: int | None = None) -> EarlierCall | None:
    """The last counted vote on the same words under the same rule: on this motion or on one it follows.

    ``before``: a vote that is not looked at. One changed character makes other words.
    """
    motions = [motion.id]
    parent = motion.follows_id
    while parent is not None and parent not in motions:
        motions.append(parent)
        parent = db.session.scalars(select(Motion.follows_id).where(Motion.id == parent)).one()
    statement = (
        select(Vote.id, VoteCall.call, Decision.outcome, Vote.closes_at)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .outerjoin(VoteCall, VoteCall.vote_id == Vote.id)
        .where(
            Vote.motion_id.in_(motions),
            Vote.text_hash == sha256_hex(motion.text.encode()),
            RuleProfile.code == code,
            Vote.id != (before or 0),
            Vote.annulled_at.is_(None),
            or_(Decision.id.is_not(None), and_(Vote.withdrawn_at.is_not(None), Vote.tallied_at.is_not(None))),
        )
        .order_by(Vote.closes_at.desc(), Vote.id.desc())
        .limit(1)
    )
    row = db.session.execute(statement).one_or_none()
    return EarlierCall(row.id, row.call or 1, row.outcome or NO_QUORUM, row.closes_at) if row else None


def find_call(vote_id: int) -> VoteCall | None:
    """The further call that this vote is, or None for a first call."""
    return db.session.get(VoteCall, vote_id)


def find_call_after(earlier_id: int) -> VoteCall | None:
    return db.session.scalar(select(VoteCall).where(VoteCall.earlier_id == earlier_id))


def is_to_repeat() -> ColumnElement[bool]:
    """Condition on Vote: it was withdrawn, expired or had no quorum, and nobody has asked again."""
    again, its = aliased(Vote), aliased(Motion)
    asked_again = exists().where(its.follows_id == Vote.motion_id, again.motion_id == its.id)
    too_few = exists().where(Decision.vote_id == Vote.id, Decision.outcome == NO_QUORUM).correlate(Vote)
    return and_(or_(in_state(VoteState.WITHDRAWN), too_few), ~asked_again)


def list_waiting_calls() -> Sequence[VoteCall]:
    """Further calls that the clock opens and has not opened yet, by their time."""
    statement = (
        select(VoteCall)
        .join(Vote, Vote.id == VoteCall.vote_id)
        .where(in_state(VoteState.PREPARED), Vote.room.is_(None))
        .order_by(VoteCall.opens_at)
    )
    return db.session.scalars(statement).all()


def list_extensions(vote_id: int) -> Sequence[VoteExtension]:
    statement = select(VoteExtension).where(VoteExtension.vote_id == vote_id).order_by(VoteExtension.id)
    return db.session.scalars(statement).all()


def list_recused(vote_id: int) -> dict[str, str]:
    """Elector code to ground of the recused."""
    statement = select(Elector.code, Elector.recusal_ground).where(
        Elector.vote_id == vote_id, Elector.recused.is_(True)
    )
    return dict(db.session.execute(statement).all())


def list_mandates(vote_id: int) -> Sequence[Row[str, str, str]]:
    """(code, label, number) of the electors that name a resolution, by code."""
    statement = (
        select(Elector.code, Elector.label, BallotMandate.number)
        .join(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(BallotMandate.vote_id == vote_id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def known_mandates(motion: Motion) -> dict[str, str]:
    """Code to the number of the resolution given in an earlier vote on the same words."""
    same = sha256_hex(motion.text.encode())
    motions = [motion.id, *([motion.follows_id] if motion.follows_id else [])]
    votes = [vote.id for each in motions for vote in votes_of(each) if vote.text_hash == same]
    rows = [row for vote_id in votes for row in list_mandates(vote_id)]
    return {code: number for code, _label, number in rows if number}


def find_certificate(decision_id: int) -> Certificate | None:
    """What was certified about a decision; None for one that is older than certificates."""
    return db.session.get(Certificate, decision_id)


def find_annulment(decision_id: int) -> Annulment | None:
    return db.session.get(Annulment, decision_id)


def list_appeal_bodies() -> set[int]:
    return set(db.session.scalars(select(Body.id).where(Body.kind == BodyKind.APPEAL)))


# --- Votes as other records embed them: many at once, in a bounded number of statements.

MOST_OFFERED = 50


@dataclass(frozen=True, slots=True)
class Embedded:
    """A vote inside another record. ``options``: who or what can be chosen, where it is no motion."""

    sheet: VoteDetail
    notes: Notes
    options: Sequence[str] = ()


def list_embedded(vote_ids: Collection[int]) -> dict[int, Embedded]:
    """The votes with what stands at their head, by key."""
    if not vote_ids:
        return {}
    rows = db.session.execute(select_details().where(Vote.id.in_(vote_ids)).order_by(Vote.id)).all()
    notes, options = list_notes(vote_ids), dict[int, list[str]]()
    for name, kind in signals.vote_kinds.all().items():
        if keys := [row.Vote.id for row in rows if row.Vote.kind is name]:
            options |= kind.list_options(keys)
    return {row[0].id: Embedded(VoteDetail.of(row), notes[row[0].id], options.get(row[0].id, ())) for row in rows}


def list_votes_of_body(body_id: int, taken: Select[int], since: datetime) -> Sequence[Row[int, str]]:
    """(vote key, title) of the votes of a body that were not withdrawn, newest first, at most fifty.

    ``taken``: keys of those that are left out, as are all that closed before ``since``.
    """
    statement = (
        select(Vote.id, Motion.title)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.body_id == body_id, ~in_state(VoteState.WITHDRAWN), Vote.id.not_in(taken))
        .where(or_(Vote.closes_at.is_(None), Vote.closes_at >= since))
        .order_by(Vote.id.desc())
        .limit(MOST_OFFERED)
    )
    return db.session.execute(statement).all()


# --- Votes that ask something else than a motion: what the area that holds them does in place of this one.


class Verdict(Protocol):
    """What the ballots of a vote give."""

    @property
    def outcome(self) -> str:
        """In one word."""

    def to_dict(self) -> dict[str, object]:
        """The stored result of the decision."""


class Kind(Protocol):
    """``asked``: the question as that area keeps it, and nobody else looks into."""

    def get(self, vote: Vote) -> Any:
        """What was asked."""

    def plan(self, vote: Vote, profile: RuleProfile) -> Any:
        """What opening the vote now would ask; RuleBrokenError where it cannot open."""

    def paper(self, vote: Vote) -> BallotPaper:
        """What its ballots can say."""

    def list_options(self, vote_ids: Collection[int]) -> dict[int, list[str]]:
        """The names of what can be chosen in each of these votes."""

    def repeats(self, asked: Any, earlier_id: int) -> bool:
        """Whether an earlier vote asked the same."""

    def copy(self, vote_id: int, further_id: int) -> None:
        """Ask the same in a further call."""

    def explain(self, asked: Any, bylaw: Bylaw) -> Bylaw:
        """The by-law as it holds for this question."""

    def certify(self, asked: Any, result: Mapping[str, Any]) -> dict[str, object]:
        """What the certificate says beside what it says of every vote."""

    def verdict_of(self, vote: Vote, count: int) -> Verdict:
        """Counted from the ballots now, by this count; RuleBrokenError before closing."""

    def count_lines(self, vote: Vote) -> Iterator[bytes]:
        """The file that ``govern count`` recounts; RuleBrokenError before closing."""

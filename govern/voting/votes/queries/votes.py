"""One vote with what belongs to it."""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace
from json import loads
from typing import Any

from sqlalchemy import Row, Select, bindparam, select

from govern.counting.rule import Rule
from govern.counting.versions import NOW
from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import bylaw_of, find_last_wording, read_rule, terms_of
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.models import Annulment, Certificate, Decision, Elector, Motion, Vote, VoteExtension
from govern.voting.votes.queries.lists import is_sealed
from govern.voting.votes.queries.subjects import SubjectLine
from govern.voting.votes.rules.figures import BUDGET_LINE, is_budget_line, split, words_for_pages
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.results import count_of


@dataclass(frozen=True, slots=True)
class VoteDetail:
    """A vote with its motion, the profile it was prepared under, its body, and its decision once declared."""

    vote: Vote
    motion: Motion
    profile: RuleProfile
    body: Body
    decision: Decision | None

    @classmethod
    def of(cls, row: Row[*tuple[Any, ...]]) -> VoteDetail:
        """Out of a row of ``select_details``, whatever stands behind its columns."""
        return cls(*row[: len(fields(cls))])

    @property
    def title_and_text(self) -> list[str]:
        return [self.motion.title, self.text]

    @property
    def number(self) -> str | None:
        """The number of its decision in the register, which an amendment does not get."""
        return self.decision.number if self.decision and self.decision.numbered else None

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
    def differs_from_notice(self) -> bool:
        return self.state is VoteState.PREPARED and self.vote.lapsed_notice_at is not None and not self.announced

    @property
    def sealed(self) -> bool:
        """Whether it has closed and its secret ballots are not opened yet."""
        return is_sealed(self.vote)

    @property
    def count(self) -> int:
        """The version of the counting engine that made the result; today's while there is no decision."""
        if self.decision is None:
            return NOW
        return count_of(loads(self.decision.result))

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
        return words_for_pages(self.text)

    def beside(self, subjects: Sequence[SubjectLine]) -> list[SubjectLine]:
        """Return the subjects for the table beside the text, without budget lines where the text already shows them."""
        if any(map(is_budget_line, split(self.text).lines)):
            return [subject for subject in subjects if subject.kind != BUDGET_LINE]
        return list(subjects)


def get_vote(vote_id: int) -> Vote:
    """The vote, or NotFoundError."""
    return fetch(Vote, vote_id)


def lock_vote(vote_id: int) -> Vote:
    """Reload the vote and lock it, so that nobody else opens, casts, closes or declares until the commit."""
    statement = select(Vote).where(Vote.id == vote_id).with_for_update().execution_options(populate_existing=True)
    return db.session.scalars(statement).one()


def lock_motion(motion_id: int) -> Motion:
    """Reload the motion and lock it against revising and opening. Where both are needed, lock the vote first."""
    statement = select(Motion).where(Motion.id == motion_id).with_for_update(key_share=True)
    return db.session.scalars(statement.execution_options(populate_existing=True)).one()


def select_details() -> Select[*tuple[Any, ...]]:
    """Select each vote with its motion, rule, body and decision, as ``VoteDetail`` takes them."""
    return (
        select(Vote, Motion, RuleProfile, Body, Decision)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
        .join(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
    )


_DETAIL = select_details().where(Vote.id == bindparam("vote_id"))


def get_vote_detail(vote_id: int) -> VoteDetail:
    """Return a vote held in Govern with its motion, rule, body and decision, or raise NotFoundError."""
    detail = get_any_vote_detail(vote_id)
    if detail.vote.recorded:
        # It has no roll, count or certificate, and no page may make one up.
        raise NotFoundError
    return detail


def get_any_vote_detail(vote_id: int) -> VoteDetail:
    """Return the same, also for a vote that was held outside Govern, as long as its decision is in the register."""
    found = db.session.execute(_DETAIL, {"vote_id": vote_id}).one_or_none()
    if found is None:
        raise NotFoundError
    detail = VoteDetail(*found)
    if detail.vote.recorded and detail.decision is None:
        raise NotFoundError
    return detail


def get_motion(motion_id: int) -> Motion:
    """The motion, or NotFoundError."""
    return fetch(Motion, motion_id)


def votes_of(motion_id: int) -> Sequence[Vote]:
    """The votes on a motion, oldest first."""
    return db.session.scalars(select(Vote).where(Vote.motion_id == motion_id).order_by(Vote.id)).all()


def terms_of_vote(detail: VoteDetail) -> Terms:
    """Return the terms that the vote froze or, before it opens, those of its rule."""
    if detail.opened:
        return terms_of(detail.vote)
    return terms_for_opening(detail.vote, detail.profile)


def terms_for_opening(vote: Vote, profile: RuleProfile) -> Terms:
    """Return the terms that a prepared vote would freeze under this version of its rule."""
    terms = terms_of(profile)
    if vote.made_secret:
        return replace(terms, secrecy="secret")
    return terms


def bylaw_of_vote(detail: VoteDetail) -> Bylaw:
    """Return the by-law that the vote froze or, before it opens, what its rule says today."""
    if detail.state is VoteState.PREPARED:
        # It will open under the version that is then in force, which may have been adopted since it was prepared.
        in_force = find_last_wording(detail.profile.code, today_here()) or detail.profile
        return replace(bylaw_of(in_force), terms=terms_for_opening(detail.vote, in_force))
    says = bylaw_of(detail.profile)
    is_reviewed = not detail.decision.advisory if detail.decision else terms_of(detail.vote).binding
    if not is_reviewed:
        says = replace(says, review_days=0)
    return replace(says, rule=detail.rule, terms=terms_of_vote(detail), counting=detail.vote.counting)


def list_extensions(vote_id: int) -> Sequence[VoteExtension]:
    statement = select(VoteExtension).where(VoteExtension.vote_id == vote_id).order_by(VoteExtension.id)
    return db.session.scalars(statement).all()


def list_recused(vote_id: int) -> dict[str, str]:
    """Elector code to ground of the recused."""
    statement = select(Elector.code, Elector.recusal_ground).where(
        Elector.vote_id == vote_id, Elector.recused.is_(True)
    )
    return dict(db.session.execute(statement).all())


def find_certificate(decision_id: int) -> Certificate | None:
    """What was certified about a decision; None for one that is older than certificates."""
    return db.session.get(Certificate, decision_id)


def find_annulment(decision_id: int) -> Annulment | None:
    return db.session.get(Annulment, decision_id)


def list_appeal_bodies() -> set[int]:
    return set(db.session.scalars(select(Body.id).where(Body.kind == BodyKind.APPEAL)))

"""What became of decisions: the acts of the register, and the conditions that follow from them."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    SQLColumnExpression,
    String,
    and_,
    cast,
    exists,
    extract,
    func,
    or_,
    select,
    tuple_,
)
from sqlalchemy.orm import aliased, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.models import Tariff, TariffDraft
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.votes import signals
from govern.voting.votes.models import Decision, PaperDecision, RegisterAct, Subject, Vote
from govern.voting.votes.rules.decisions import PRECEDENCE, TAKES_EFFECT, ActKind, standing_act
from govern.voting.votes.rules.subjects import TARIFF


@dataclass(frozen=True, slots=True)
class ActLine:
    """An act with the decisions around it; ``by_number``: of the decision that did it, "" where none did."""

    act: RegisterAct
    number: str
    by_number: str


def get_act(act_id: int) -> RegisterAct:
    """The act, or NotFoundError."""
    return fetch(RegisterAct, act_id)


def acts_of(decision_id: int) -> Sequence[ActLine]:
    """What happened to this decision and what it did to others, oldest first."""
    about = aliased(Decision)
    by = aliased(Decision)
    statement = (
        select(RegisterAct, about.number, by.number)
        .join(about, about.id == RegisterAct.decision_id)
        .outerjoin(by, by.id == RegisterAct.by_id)
        .where(or_(RegisterAct.decision_id == decision_id, RegisterAct.by_id == decision_id))
        .order_by(RegisterAct.id)
    )
    return [ActLine(act, number, other or "") for act, number, other in db.session.execute(statement)]


def list_done_by(decision_id: int) -> Sequence[Row[RegisterAct, str]]:
    """Return the acts by which this decision still replaces others, each with the other decision's number."""
    end = aliased(RegisterAct)
    statement = (
        select(RegisterAct, Decision.number)
        .join(Decision, Decision.id == RegisterAct.decision_id)
        .where(RegisterAct.by_id == decision_id, ~exists().where(end.ends_id == RegisterAct.id))
        .order_by(RegisterAct.id)
    )
    return db.session.execute(statement).all()


@dataclass(frozen=True, slots=True)
class RegisterStatus:
    """What the register says of a decision on a day beside its reviews. ``replaced``: see ``is_replaced``."""

    annulled: bool
    act: RegisterAct | None
    replaced: bool
    amends: bool

    @property
    def kind(self) -> ActKind | None:
        """What has happened to the decision, whether somebody entered it or a newer rule or tariff replaced it."""
        entered = self.act.kind if self.act else None
        if self.replaced and entered is not ActKind.RESCINDED:
            return ActKind.SUPERSEDED
        return entered


def statuses_of(decision_ids: Collection[int], day: date) -> dict[int, RegisterStatus]:
    """Return what the register says of each of these decisions on ``day``."""
    statement = (
        select(Decision, is_annulled(), is_replaced(day), Vote.amends_id.is_not(None), _may_have_later_edition())
        .join(Vote, Vote.id == Decision.vote_id)
        .where(Decision.id.in_(decision_ids))
        .options(joinedload(Decision.acts))
        # The session may hold a decision whose acts were loaded before one was added.
        .execution_options(populate_existing=True)
    )
    rows = db.session.execute(statement).unique().all()
    later_editions: Mapping[int, str] = {}
    # Working out the editions takes several statements, which most pages can do without.
    if any(may_have_later_edition for *_status, may_have_later_edition in rows):
        later_editions = _ask_for_later_editions(day)
    statuses = {}
    for decision, annulled, replaced, amends, may_have_later_edition in rows:
        is_outdated = may_have_later_edition and decision.id in later_editions
        act = standing_act(decision.acts, day)
        statuses[decision.id] = RegisterStatus(annulled, act, replaced or is_outdated, amends)
    return statuses


def find_later_edition(decision_id: int, day: date) -> str:
    """Return the number of the decision whose edition of a standard has replaced that of this one, or ""."""
    return _ask_for_later_editions(day).get(decision_id, "")


def has_later_edition(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision and Vote that a later edition has replaced the standard that it adopted.

    It is no part of ``is_replaced``, because which edition is in force is itself worked out with that condition.
    """
    return and_(_may_have_later_edition(), Decision.id.in_(list(_ask_for_later_editions(day))))


def _ask_for_later_editions(day: date) -> Mapping[int, str]:
    list_replaced = signals.replaced_editions.find()
    return list_replaced(day) if list_replaced else {}


@lru_cache(maxsize=1)
def _may_have_later_edition() -> ColumnElement[bool]:
    """Return the condition on Vote that a standard is its only subject, and not the only one ever voted on."""
    own = aliased(Subject)
    other = aliased(Subject)
    is_on_standard = exists().where(own.motion_id == Vote.motion_id, own.kind == "standard")
    is_on_more = exists().where(own.motion_id == Vote.motion_id, own.kind != "standard")
    has_rival = exists().where(other.motion_id != Vote.motion_id, other.kind == "standard")
    return and_(is_on_standard, ~is_on_more, has_rival)


@lru_cache(maxsize=2)  # its aliases cost more than the answer
def is_replaced(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that another rule or tariff holds on ``day`` in the place of the one it adopted.

    Nobody enters that in the register: it follows from what is in force, also after a vote on paper or an annulment.
    A recorded decision may also have come in with the day on which it ended.
    """
    has_ended = exists().where(PaperDecision.decision_id == Decision.id, PaperDecision.ended_on <= day)
    return or_(_rule_replaced(day), _tariff_replaced(day), has_ended)


def _rule_replaced(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that it adopted a voting rule of which a later version holds on ``day``."""
    own = aliased(RuleProfile)
    later = aliased(RuleProfile)
    return exists().where(
        RuleDraft.number == Decision.number,
        own.id == RuleDraft.profile_id,
        later.code == own.code,
        later.status == ProfileStatus.ADOPTED,
        later.in_force_from <= day,
        tuple_(later.in_force_from, later.version) > tuple_(own.in_force_from, own.version),
    )


def _tariff_replaced(day: date) -> ColumnElement[bool]:
    """Return the condition that a newer tariff has replaced the one that a decision adopted as its only subject."""
    vote = aliased(Vote)
    subject = aliased(Subject)
    other = aliased(Subject)
    return exists().where(
        vote.id == Decision.vote_id,
        Decision.outcome == "adopted",
        ~Decision.advisory,
        subject.motion_id == vote.motion_id,
        subject.kind == TARIFF,
        subject.code == cast(TariffDraft.id, String),
        ~exists().where(other.motion_id == vote.motion_id, other.id != subject.id),
        # Another tariff begins in the same year, or in a later one that has come by ``day``.
        Tariff.adopted_by != Decision.number,
        # The version that this one corrected stays beside it.
        or_(Tariff.from_year > TariffDraft.from_year, Tariff.id > func.coalesce(TariffDraft.tariff_id, 0)),
        or_(Tariff.from_year == TariffDraft.from_year, Tariff.from_year.between(TariffDraft.from_year, day.year)),
    )


def has_act_in_force(kind: ActKind, day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that an act of this kind decides its state on ``day`` (see standing_act)."""
    before = PRECEDENCE[: PRECEDENCE.index(kind)]
    return and_(_act_applies(kind, day), *(~_act_applies(other, day) for other in before))


def is_in_force(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision and Vote that it took effect and no act applies to it on ``day``."""
    acts = (~_act_applies(kind, day) for kind in ActKind if kind is not ActKind.ENDED)
    return and_(took_effect(), *acts)


def has_ended_within(year: SQLColumnExpression[int], day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that it is revoked or replaced on ``day``, and was in ``year``."""
    act, _end = _ACT_AND_END
    entered = _has_entry(day, act.kind.in_([ActKind.RESCINDED, ActKind.SUPERSEDED]), _is_by(act.effective_on, year))
    came_in_ended = exists().where(
        PaperDecision.decision_id == Decision.id, PaperDecision.ended_on <= day, _is_by(PaperDecision.ended_on, year)
    )
    return or_(entered, came_in_ended)


def is_suspended_within(year: SQLColumnExpression[int], day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that it is suspended on ``day``, and was in ``year``."""
    act, _end = _ACT_AND_END
    return _has_entry(day, act.kind == ActKind.STAYED, _is_by(act.effective_on, year))


def _is_by(day: SQLColumnExpression[Any], year: SQLColumnExpression[int]) -> ColumnElement[bool]:
    return extract("year", day) <= year


def took_effect() -> ColumnElement[bool]:
    """Return the condition on Decision and Vote that it adopted or chose something, binds and is not annulled."""
    return and_(Decision.outcome.in_(sorted(TAKES_EFFECT)), _binds())


def _binds() -> ColumnElement[bool]:
    return and_(~Decision.advisory, Vote.annulled_at.is_(None), Vote.amends_id.is_(None))


def is_annulled() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote."""
    return Vote.annulled_at.is_not(None)


def without_effect() -> ColumnElement[bool]:
    """Return the condition on Decision and Vote that it adopted or chose nothing, binds and is not annulled."""
    return and_(Decision.outcome.not_in(sorted(TAKES_EFFECT)), _binds())


_ACT_AND_END = aliased(RegisterAct), aliased(RegisterAct)
"""Made once: a new alias costs more than the database's answer."""


@lru_cache(maxsize=16)
def _act_applies(kind: ActKind, day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that an act of this kind has begun by ``day`` and has not ended."""
    act, _end = _ACT_AND_END
    entered = _has_entry(day, act.kind == kind)
    if kind is ActKind.SUPERSEDED:
        # A newer rule or tariff supersedes a decision without anybody entering an act.
        return or_(entered, is_replaced(day))
    return entered


def _has_entry(day: date, *conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    act, end = _ACT_AND_END
    return exists().where(
        act.decision_id == Decision.id,
        *conditions,
        act.effective_on <= day,
        or_(act.ends_on.is_(None), act.ends_on >= day),
        ~exists().where(end.ends_id == act.id, end.effective_on <= day),
    )

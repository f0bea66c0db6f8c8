"""Acts of the register, and the conditions by which it is cut down."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, exists, or_, select
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body
from govern.voting.votes.models import Decision, RegisterAct, Subject, SubjectShare, Vote
from govern.voting.votes.queries.decisions import decisions_statement
from govern.voting.votes.queries.lists import closed_to, visible
from govern.voting.votes.rules.register import TAKES_EFFECT, ActKind, standing_act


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
    about, by = aliased(Decision), aliased(Decision)
    statement = (
        select(RegisterAct, about.number, by.number)
        .join(about, about.id == RegisterAct.decision_id)
        .outerjoin(by, by.id == RegisterAct.by_id)
        .where(or_(RegisterAct.decision_id == decision_id, RegisterAct.by_id == decision_id))
        .order_by(RegisterAct.id)
    )
    return [ActLine(act, number, other or "") for act, number, other in db.session.execute(statement)]


def list_done_by(decision_id: int) -> Sequence[Row[RegisterAct, str]]:
    """What this decision did to others and still stands: (act, number of the other decision)."""
    end = aliased(RegisterAct)
    statement = (
        select(RegisterAct, Decision.number)
        .join(Decision, Decision.id == RegisterAct.decision_id)
        .where(RegisterAct.by_id == decision_id, ~exists().where(end.ends_id == RegisterAct.id))
        .order_by(RegisterAct.id)
    )
    return db.session.execute(statement).all()


@dataclass(frozen=True, slots=True)
class Mark:
    """What the register says of a decision on a day beside its reviews."""

    annulled: bool
    act: RegisterAct | None


def marks_of(decision_ids: Collection[int], day: date) -> Mapping[int, Mark]:
    """Annulment and standing act of each of these decisions on ``day``."""
    statement = select(Decision, Vote.annulled_at, RegisterAct).join(Vote, Vote.id == Decision.vote_id)
    return _marks(statement.where(Decision.id.in_(decision_ids)), day)


def list_newest(actor: Actor, limit: int, day: date) -> tuple[Sequence[Row[*tuple[Any, ...]]], Mapping[int, Mark]]:
    """The newest decisions (Decision, body_name, closed) with what the register says of each on ``day``."""
    newest = select(Decision.id).order_by(Decision.id.desc()).limit(limit).subquery()
    columns = (
        Decision,
        Vote.annulled_at,
        RegisterAct,
        Body.name.label("body_name"),
        closed_to(actor).label("closed"),
    )
    statement = select(*columns).join(Vote, Vote.id == Decision.vote_id).join(Body, Body.id == Vote.body_id)
    rows = db.session.execute(_with_acts(statement.where(Decision.id.in_(select(newest.c.id))))).all()
    return list({row.Decision.id: row for row in rows}.values()), _marks_in(rows, day)


def _with_acts(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    joined = statement.outerjoin(RegisterAct, RegisterAct.decision_id == Decision.id)
    return joined.order_by(Decision.id.desc(), RegisterAct.id)


def _marks(statement: Select[*tuple[Any, ...]], day: date) -> Mapping[int, Mark]:
    return _marks_in(db.session.execute(_with_acts(statement)).all(), day)


def _marks_in(rows: Sequence[Row[*tuple[Any, ...]]], day: date) -> Mapping[int, Mark]:
    annulled = {row.Decision.id: row.annulled_at is not None for row in rows}
    acts: dict[int, list[RegisterAct]] = {}
    for row in rows:
        acts.setdefault(row.Decision.id, []).extend([row.RegisterAct] if row.RegisterAct is not None else [])
    return {key: Mark(annulled[key], standing_act(acts[key], day)) for key in annulled}


def stands(kind: ActKind, day: date) -> ColumnElement[bool]:
    """Condition on Decision: such an act stands on ``day``, and none that goes before it (rules.standing_act)."""
    here = _standing(kind, day)
    if kind is ActKind.RESCINDED:
        return here
    if kind is ActKind.SUPERSEDED:
        return and_(here, ~_standing(ActKind.RESCINDED, day))
    return and_(here, ~_standing(ActKind.RESCINDED, day), ~_standing(ActKind.SUPERSEDED, day))


def untouched(day: date) -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: it took effect, is not annulled, and no act stands against it."""
    acts = (~_standing(kind, day) for kind in ActKind if kind is not ActKind.ENDED)
    return and_(took_effect(), *acts)


def took_effect() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: something is to be carried out."""
    return and_(Decision.outcome.in_(sorted(TAKES_EFFECT)), Vote.annulled_at.is_(None))


def is_annulled() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote."""
    return Vote.annulled_at.is_not(None)


def without_effect() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: nothing was adopted or chosen."""
    return and_(Decision.outcome.not_in(sorted(TAKES_EFFECT)), Vote.annulled_at.is_(None))


def _standing(kind: ActKind, day: date) -> ColumnElement[bool]:
    act, end = aliased(RegisterAct), aliased(RegisterAct)
    return exists().where(
        act.decision_id == Decision.id,
        act.kind == kind,
        act.effective_on <= day,
        or_(act.ends_on.is_(None), act.ends_on >= day),
        ~exists().where(end.ends_id == act.id, end.effective_on <= day),
    )


@dataclass(frozen=True, slots=True)
class RegisterFilter:
    """What the register is cut down to; empty values do not filter. ``subject``: words of what was decided on."""

    outcome: str = ""
    year: int | None = None
    body_id: int | None = None
    subject: str = ""
    department_id: int | None = None


def register_statement(chosen: RegisterFilter) -> Select[*tuple[Any, ...]]:
    """The register, newest first: Decision, body_name, motion_id, mover of each."""
    statement = decisions_statement()
    if chosen.outcome:
        statement = statement.where(Decision.outcome == chosen.outcome)
    if chosen.year is not None:
        statement = statement.where(Decision.year == chosen.year)
    if chosen.body_id is not None:
        statement = statement.where(Vote.body_id == chosen.body_id)
    about = Subject.motion_id == Vote.motion_id
    if chosen.subject:
        told = (column.icontains(chosen.subject, autoescape=True) for column in (Subject.code, Subject.title))
        statement = statement.where(exists().where(about, or_(*told)))
    if chosen.department_id is not None:
        shares = and_(SubjectShare.subject_id == Subject.id, SubjectShare.department_id == chosen.department_id)
        statement = statement.where(exists().where(about, shares))
    return statement


def list_years() -> Sequence[int]:
    """Years that have decisions, the newest first."""
    return db.session.scalars(select(Decision.year).distinct().order_by(Decision.year.desc())).all()


def numbered_like(words: str) -> ColumnElement[bool]:
    """Condition on Decision: ``words`` stand in its number."""
    return Decision.number.contains(words, autoescape=True)


def readable_votes(actor: Actor) -> Select[int]:
    """Keys of the votes the actor may see."""
    return select(Vote.id).join(Body, Body.id == Vote.body_id).where(visible(actor))

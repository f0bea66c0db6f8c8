"""The register of decisions, with the dossier and the certificate of each."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, exists, select
from sqlalchemy.orm import InstrumentedAttribute

from govern.database import fetch, holds_text
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.cluster.queries import day_here
from govern.voting.votes.models import Decision, Motion, PaperDecision, Subject, SubjectShare, Vote
from govern.voting.votes.queries.lists import closed_to, visible_to
from govern.voting.votes.rules.decisions import place_in_series

DECISION_KEY: InstrumentedAttribute[int] = Decision.id
"""What pages of the register are cut by."""
NEWEST_FIRST = (Decision.decided_at.desc(), Decision.id.desc())
"""By date, because a decision of long ago may have been recorded today."""


def get_decision(decision_id: int) -> Decision:
    """The decision, or NotFoundError."""
    return fetch(Decision, decision_id)


def get_decision_by_number(number: str) -> Decision:
    """The decision ``2026-014``, or NotFoundError."""
    found = db.session.scalar(select(Decision).where(Decision.number == number, Decision.numbered))
    if found is None:
        raise NotFoundError
    return found


def find_decision_of(vote_id: int) -> Decision | None:
    return db.session.scalar(select(Decision).where(Decision.vote_id == vote_id))


def list_amendment_results(vote: Vote) -> Sequence[Decision]:
    """Return the unnumbered results of the amendments to a vote's words, also from before it was started again."""
    vote_ids = [vote.id]
    earlier = vote
    while earlier.follows_id is not None:
        earlier = db.session.get_one(Vote, earlier.follows_id)
        if earlier.text_hash != vote.text_hash:
            break
        vote_ids.append(earlier.id)
    statement = select(Decision).join(Vote).where(Vote.amends_id.in_(vote_ids), ~Decision.numbered)
    return db.session.scalars(statement.order_by(Decision.id)).all()


def decisions_statement() -> Select[*tuple[Any, ...]]:
    """The register, newest first: Decision, and body_name, motion_id, mover of each."""
    return (
        select(Decision, Body.name.label("body_name"), Motion.id.label("motion_id"), Motion.mover.label("mover"))
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .where(Decision.numbered)
        .order_by(*NEWEST_FIRST)
    )


def list_decisions(*, limit: int = 50) -> Sequence[Row[*tuple[Any, ...]]]:
    """The newest decisions that Govern counted: Decision, body_name, motion_id, mover."""
    return db.session.execute(decisions_statement().where(~Vote.recorded).limit(limit)).all()


def list_newest(actor: Actor, limit: int) -> Sequence[Row[Decision, str, bool]]:
    """Return the newest decisions, each with ``body_name`` and whether it is ``closed`` to the actor."""
    statement = select(Decision, Body.name.label("body_name"), closed_to(actor).label("closed"))
    statement = statement.join(Vote, Vote.id == Decision.vote_id).join(Body, Body.id == Vote.body_id)
    return db.session.execute(statement.where(Decision.numbered).order_by(*NEWEST_FIRST).limit(limit)).all()


@dataclass(frozen=True, slots=True)
class RegisterFilter:
    """What the register is cut down to; empty values do not filter. ``subject``: words of what was decided on."""

    outcome: str = ""
    year: int | None = None
    body_id: int | None = None
    subject: str = ""
    department_id: int | None = None


def register_statement(chosen: RegisterFilter) -> Select[*tuple[Any, ...]]:
    """Select the register of decisions, cut down to the ``chosen`` filters, newest first.

    Each row has the Decision, body_name, motion_id and mover.
    """
    statement = decisions_statement()
    if chosen.outcome:
        statement = statement.where(Decision.outcome == chosen.outcome)
    if chosen.year is not None:
        statement = statement.where(Decision.year == chosen.year)
    if chosen.body_id is not None:
        statement = statement.where(Vote.body_id == chosen.body_id)
    is_its_subject = Subject.motion_id == Vote.motion_id
    if chosen.subject:
        matches = holds_text(chosen.subject, Subject.code, Subject.title)
        statement = statement.where(exists().where(is_its_subject, matches))
    if chosen.department_id is not None:
        shares = and_(SubjectShare.subject_id == Subject.id, SubjectShare.department_id == chosen.department_id)
        statement = statement.where(exists().where(is_its_subject, shares))
    return statement


def list_years() -> Sequence[int]:
    """Years that have decisions, the newest first."""
    return db.session.scalars(
        select(Decision.year).where(Decision.numbered).distinct().order_by(Decision.year.desc())
    ).all()


def numbered_like(words: str) -> ColumnElement[bool]:
    """Condition on Decision: ``words`` stand in its number."""
    return Decision.number.contains(words, autoescape=True)


def readable_votes(actor: Actor) -> Select[int]:
    """Keys of the votes the actor may see."""
    is_undone = and_(Vote.recorded, Vote.withdrawn_at.is_not(None))
    return select(Vote.id).join(Body, Body.id == Vote.body_id).where(visible_to(actor), ~is_undone)


def find_highest_in_use(year: int) -> int:
    """Return the highest place in the series of ``year`` that a decision has, a recorded one too; 0 if none has."""
    numbers = db.session.scalars(select(Decision.number).where(Decision.number.startswith(f"{year}-")))
    places = filter(None, map(place_in_series, numbers))
    return max((sequence for _year, sequence in places), default=0)


def list_entries_behind(decision_id: int) -> Sequence[PaperDecision]:
    """Return what was entered for a recorded decision: first its own words, then the draft that it puts in force."""
    statement = select(PaperDecision).where(PaperDecision.decision_id == decision_id)
    return db.session.scalars(statement.order_by(PaperDecision.draft_id)).all()


def check_not_older(decided_on: date, in_force: Decision | None) -> None:
    """Refuse to let a decision of this day replace ``in_force``, if that was taken later."""
    if in_force is not None and day_here(in_force.decided_at) > decided_on:
        raise RuleBrokenError(
            _(
                "A later decision (%(number)s of %(day)s) has already settled this matter. "
                "An older decision cannot replace it.",
                number=in_force.number,
                day=day_here(in_force.decided_at),
            )
        )

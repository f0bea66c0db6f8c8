"""The register of reviews, and those that wait for the reader."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, false, func, literal, select

from govern.database import holds_text
from govern.kernel.actor import Actor
from govern.reviews.models import Review
from govern.reviews.queries.liaisons import has_conflict_of_interest
from govern.reviews.queries.reviews import (
    FIRST_ID,
    IS_WAITING,
    Correspondence,
    group_lines,
    lines_statement,
    read_lines,
)
from govern.reviews.rules.access import acts_as_liaison, may_read_reviews
from govern.reviews.rules.clock import Answer
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.access import Barred, barred_by_role, barred_in_all

MOST_WAITING = 50


class Show(StrEnum):
    RUNNING = "running"
    OBJECTED = "objected"
    ENDED = "ended"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class ReviewFilter:
    """What the register is cut down to; empty values do not filter."""

    show: Show = Show.ALL
    department_id: int | None = None
    q: str = ""
    year: int | None = None


EVERY_REVIEW = ReviewFilter()


def list_waiting(actor: Actor) -> list[Correspondence]:
    """Return, by their end, the reviews that wait for a liaison, each with only the lines that do."""
    if not acts_as_liaison(actor):
        return []
    department_ids = [role.department_id for role in actor.each_role if acts_as_liaison(role)]
    wanted = and_(Review.department_id.in_(department_ids), ~has_conflict_of_interest(actor))
    statement = lines_statement().where(IS_WAITING, wanted).order_by(Review.ends_at.nulls_first(), Review.id)
    return group_lines(read_lines(statement))[:MOST_WAITING]


def select_register(actor: Actor, chosen: ReviewFilter) -> Select[int]:
    """Select the ids of the correspondences of which a line is in the chosen view. To have ended, all must have."""
    matching = reviews_statement(actor, chosen).with_only_columns(FIRST_ID).order_by(None)
    statement = select(Review.id).where(Review.id.in_(matching.correlate(None)))
    if chosen.show is Show.ENDED:
        not_free = select(FIRST_ID).where(~is_in_view(Show.ENDED))
        statement = statement.where(Review.id.not_in(not_free.correlate(None)))
    return statement


def reviews_statement(
    actor: Actor, chosen: ReviewFilter = EVERY_REVIEW, barred: Barred | None = None
) -> Select[*tuple[Any, ...]]:
    """Select the columns of ReviewLine for the register, newest first, without what the actor was recused from."""
    statement = lines_statement().where(is_in_view(chosen.show)).order_by(Review.id.desc())
    barred = barred or barred_in_all(barred_by_role(actor))
    statement = statement.where(Decision.vote_id.not_in(barred.votes))
    if chosen.department_id is not None:
        statement = statement.where(Review.department_id == chosen.department_id)
    if chosen.year is not None:
        statement = statement.where(Decision.year == chosen.year)
    if chosen.q:
        searched = (Review.subject_title, Review.subject_code, Decision.title, Decision.shown_title, Decision.number)
        statement = statement.where(holds_text(chosen.q, *searched))
    return statement


def readable_reviews(actor: Actor, barred: Barred) -> Select[int]:
    statement = reviews_statement(actor, barred=barred).with_only_columns(Review.id).order_by(None)
    if not may_read_reviews(actor):
        return statement.where(false())
    return statement


def is_in_view(show: Show) -> ColumnElement[bool]:
    """Return the SQL condition for a view of the register. It must agree with ``state_when``."""
    if show is Show.RUNNING:
        return IS_WAITING
    if show is Show.OBJECTED:
        return Review.answer == Answer.OBJECTED
    if show is Show.ENDED:
        without = func.coalesce(Review.answer, "") != Answer.OBJECTED.value
        return and_(~IS_WAITING, without, Review.withdrawn_at.is_(None))
    return literal(value=True)

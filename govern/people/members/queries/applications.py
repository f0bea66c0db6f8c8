"""Read applications, their criteria, and the members that compete with an applicant."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Row, Select, and_, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.people.members import signals
from govern.people.members.models import Application, ApplicationAnswer, Criterion, Member
from govern.people.members.queries.register import on_the_roll
from govern.services.cluster.queries import day_here
from govern.services.notifications.queries import list_tellings, reached_nobody

REFUSAL_TOPIC = "refusal:"
_refusal_failed = and_(Application.appealed_on.is_(None), reached_nobody(REFUSAL_TOPIC, Application.id))
NEEDS_ANSWER = and_(Application.outcome != "", or_(Application.told_on.is_(None), _refusal_failed))
"""Condition: the board has decided, and the secretariat has yet to tell the applicant."""
_first_needs_vote = and_(Application.outcome == "", Application.vote_id.is_(None))
_appeal_needs_vote = and_(
    Application.appealed_on.is_not(None), Application.appeal_vote_id.is_(None), Application.appeal_outcome == ""
)
NEEDS_VOTE = and_(Application.withdrawn_on.is_(None), or_(_first_needs_vote, _appeal_needs_vote))
"""Condition: the application, or its appeal, is not before a body yet."""


class AppealPeriod(NamedTuple):
    told_on: date
    last_day: date


def is_for_assembly(application: Application) -> bool:
    """Return whether the assembly itself decides on the application, which leaves nobody to appeal to."""
    assembly_admits = signals.assembly_admits.find()
    return assembly_admits is not None and assembly_admits(application.vote_id)


def find_appeal_period(application: Application) -> AppealPeriod | None:
    """Return when a refused applicant was told and until when it can appeal, or None while it has not been told."""
    if application.told_on is None or application.appeal_on is None:
        return None
    topic = f"{REFUSAL_TOPIC}{application.id}"
    tellings = list_tellings([topic])[topic]
    if not tellings:
        # It went by post, or before emails were followed up.
        return AppealPeriod(application.told_on, application.appeal_on)
    if tellings[0].told_at is None:
        return None
    told_on = day_here(tellings[0].told_at)
    days_lost = told_on - application.told_on
    return AppealPeriod(told_on, application.appeal_on + days_lost)


def find_application(number: str) -> Application | None:
    return db.session.scalar(select(Application).where(Application.number == number))


def find_application_of(member_id: int) -> Application | None:
    """Return the application by which a member was admitted."""
    return db.session.scalar(select(Application).filter_by(member_id=member_id).order_by(Application.id.desc()))


def get_application(application_id: int) -> Application:
    return fetch(Application, application_id)


def list_applications(*, open_only: bool) -> Sequence[Application]:
    """Return the applications that wait for a step, the oldest first; or the newest 200 of all."""
    statement = select(Application).options(joinedload(Application.category))
    if not open_only:
        return db.session.scalars(statement.order_by(Application.id.desc()).limit(200)).all()
    undecided = Application.outcome == ""
    appeal_undecided = and_(Application.appealed_on.is_not(None), Application.appeal_outcome == "")
    waiting = statement.where(Application.withdrawn_on.is_(None), or_(undecided, appeal_undecided, NEEDS_ANSWER))
    return db.session.scalars(waiting.order_by(Application.received_on, Application.id)).all()


def list_criteria(category_id: int | None = None) -> Sequence[Criterion]:
    """Return the questions in use, in order: all of them, or those that an applicant of one category answers."""
    statement = select(Criterion).where(Criterion.retired_on.is_(None)).order_by(Criterion.position, Criterion.id)
    if category_id is not None:
        statement = statement.where(or_(Criterion.category_id.is_(None), Criterion.category_id == category_id))
    return db.session.scalars(statement).all()


def get_criterion(criterion_id: int) -> Criterion:
    return fetch(Criterion, criterion_id)


def list_answers(application_id: int) -> Sequence[ApplicationAnswer]:
    """Return the applicant's answer to each criterion with its finding, in the order of the questions."""
    return db.session.scalars(
        select(ApplicationAnswer)
        .join(ApplicationAnswer.criterion)
        .options(contains_eager(ApplicationAnswer.criterion))
        .where(ApplicationAnswer.application_id == application_id)
        .order_by(Criterion.position, Criterion.id)
    ).all()


def competitors(day: date, *only_if: ColumnElement[bool]) -> Select[str, int, str, str]:
    """Select each application's number with member_id, code and name of the members of its category on ``day``.

    These compete with the applicant, and stay out of the decision. Unless ``only_if`` holds, no member is looked at.
    """
    in_category = func.count().over(partition_by=Member.category_id)
    in_cluster = func.count().over()
    # A category that holds most members says nothing about who competes, so then nobody stays out.
    is_telling = (in_category * 2 <= in_cluster).label("telling")
    roll = (
        select(Member.id.label("member_id"), Member.code, Member.name, Member.category_id, is_telling)
        .where(*only_if, on_the_roll(day))
        .subquery()
    )
    return (
        select(Application.number, roll.c.member_id, roll.c.code, roll.c.name)
        .join(roll, roll.c.category_id == Application.category_id)
        .where(roll.c.telling)
    )


def list_rivals(application: Application, day: date) -> Sequence[Row[str, int, str, str]]:
    """Return the members that compete with this applicant on ``day``, by code."""
    found = competitors(day).subquery()
    return db.session.execute(select(found).where(found.c.number == application.number).order_by(found.c.code)).all()

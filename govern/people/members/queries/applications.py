"""Applications, criteria, and what they mean for the composition."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Row, Select, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.people.members.models import Application, ApplicationAnswer, Criterion, Member
from govern.people.members.queries.register import on_the_roll


def find_application(number: str) -> Application | None:
    return db.session.scalar(select(Application).where(Application.number == number))


def get_application(application_id: int) -> Application:
    """The application, or NotFoundError."""
    return fetch(Application, application_id)


def list_applications(*, open_only: bool) -> Sequence[Application]:
    """Return the open applications by the day they came in, or all, newest first."""
    statement = select(Application).options(joinedload(Application.category))
    if not open_only:
        return db.session.scalars(statement.order_by(Application.id.desc()).limit(200)).all()
    undecided = or_(
        Application.outcome == "",
        (Application.appealed_on.is_not(None)) & (Application.appeal_outcome == ""),
        (Application.told_on.is_(None)) & (Application.outcome != ""),
    )
    waiting = statement.where(Application.withdrawn_on.is_(None), undecided)
    return db.session.scalars(waiting.order_by(Application.received_on, Application.id)).all()


def list_criteria(category_id: int | None = None) -> Sequence[Criterion]:
    """Questions asked today, in order: of one category with those of all, or every one."""
    statement = select(Criterion).where(Criterion.retired_on.is_(None)).order_by(Criterion.position, Criterion.id)
    if category_id is not None:
        statement = statement.where(or_(Criterion.category_id.is_(None), Criterion.category_id == category_id))
    return db.session.scalars(statement).all()


def get_criterion(criterion_id: int) -> Criterion:
    """The criterion, or NotFoundError."""
    return fetch(Criterion, criterion_id)


def list_answers(application_id: int) -> Sequence[ApplicationAnswer]:
    """What the applicant said to each criterion and what was found, in the order of the questions."""
    return db.session.scalars(
        select(ApplicationAnswer)
        .join(ApplicationAnswer.criterion)
        .options(contains_eager(ApplicationAnswer.criterion))
        .where(ApplicationAnswer.application_id == application_id)
        .order_by(Criterion.position, Criterion.id)
    ).all()


def competitors(day: date) -> Select[str, int, str, str]:
    """For joins: (number, member_id, code, name) of an applicant's number with the members of its category on ``day``.

    They compete with it and stay out of the decision. Where most members are of one category, it
    says nothing of who competes, and there are none.
    """
    alike, everybody = func.count().over(partition_by=Member.category_id), func.count().over()
    columns = (Member.id.label("member_id"), Member.code, Member.name, Member.category_id)
    roll = select(*columns, (alike * 2 <= everybody).label("telling")).where(on_the_roll(day)).subquery()
    return (
        select(Application.number, roll.c.member_id, roll.c.code, roll.c.name)
        .join(roll, roll.c.category_id == Application.category_id)
        .where(roll.c.telling)
    )


def list_rivals(application: Application, day: date) -> Sequence[Row[str, int, str, str]]:
    """The competitors of one applicant by code, as ``competitors`` names them."""
    found = competitors(day).subquery()
    return db.session.execute(select(found).where(found.c.number == application.number).order_by(found.c.code)).all()

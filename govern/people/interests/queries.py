"""Reads of the register of interests."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    func,
    literal,
    or_,
    select,
)
from sqlalchemy.orm import aliased, contains_eager

from govern.database import Folded, at_this_instant, fetch, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.pending import select_item
from govern.people.accounts.models import User
from govern.people.interests import rules
from govern.people.interests.models import Interest, InterestConfirmation, InterestDuty
from govern.people.interests.rules import InterestKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here


def get_interest(interest_id: int) -> Interest:
    """The declaration, or NotFoundError."""
    return fetch(Interest, interest_id)


def holds_on(day: date, interest: Any = Interest) -> Any:
    """Condition: the interest holds on ``day`` and was not ended; ``interest``: Interest under another name."""
    in_time = and_(interest.since <= day, or_(interest.until.is_(None), interest.until >= day))
    return and_(in_time, interest.ended_at.is_(None))


def _with_holders() -> Select[Interest]:
    joined = select(Interest).outerjoin(Interest.member).outerjoin(Interest.user)
    return joined.options(contains_eager(Interest.member), contains_eager(Interest.user))


def interests_statement(actor: Actor, *, words: str = "", kind: str = "", past: bool = False) -> Select[Interest]:
    """Select the interests that the actor may read, newest first; ``past``: also what is over."""
    statement = _with_holders().order_by(Interest.id.desc())
    if not rules.reads_register(actor):
        statement = statement.where(own(actor))
    if not past:
        lasts = or_(Interest.until.is_(None), Interest.until >= today_here())
        statement = statement.where(Interest.ended_at.is_(None), lasts)
    if kind in set(InterestKind):
        statement = statement.where(Interest.kind == InterestKind(kind))
    for word in words.split():
        places = (Member.name, Member.code, User.name, Interest.name, Interest.code)
        statement = statement.where(holds_text(word, *places))
    return statement


def own(actor: Actor) -> Any:
    """Condition: the actor's own declarations, or those of the member it acts for."""
    mine = Interest.user_id == actor.user_id
    return mine if actor.member_id is None else or_(mine, Interest.member_id == actor.member_id)


def list_own(actor: Actor) -> Sequence[Interest]:
    """What the actor confirms: the own declarations and its member's that are not over, newest first."""
    return db.session.scalars(interests_statement(actor).where(own(actor)).limit(200)).all()


def list_offices(day: date) -> Sequence[Interest]:
    """Return the offices held on ``day``, by holder: what the public reads."""
    offices = _with_holders().where(Interest.kind == InterestKind.OFFICE, holds_on(day))
    return db.session.scalars(
        offices.order_by(Folded(func.coalesce(Member.name, User.name)), Interest.id).limit(500)
    ).all()


def tied_to(user_id: Any, code: Any, day: date) -> ColumnElement[bool]:
    """Condition: on ``day`` the person is tied to the subject with this code, or to a member that supplies it."""
    supplier = aliased(Interest)
    supplies = (
        select(supplier.member_id)
        .where(supplier.code == func.lower(code), holds_on(day, supplier))
        .where(supplier.kind.in_((InterestKind.SUPPLIER, InterestKind.CONTRACTOR)))
        .correlate_except(supplier)
    )
    touches = or_(Interest.code == func.lower(code), Interest.with_member_id.in_(supplies))
    own = select(Interest.id).where(Interest.user_id == user_id, holds_on(day), touches)
    return own.correlate_except(Interest).exists()


def list_ties(day: date) -> list[tuple[Any, ...]]:
    """(holder, its name, kind, counterparty, with_member_id, code, name) of every interest that holds on ``day``.

    The holder is ("member", key) or ("user", key).
    """
    parts = (Interest.kind, Interest.counterparty, Interest.with_member_id, Interest.code, Interest.name)
    statement = (
        select(Interest.member_id, Interest.user_id, func.coalesce(Member.name, User.name), *parts)
        .outerjoin(Interest.member)
        .outerjoin(Interest.user)
        .where(holds_on(day))
        .order_by(Interest.id)
    )
    return [
        (("user", user_id) if member_id is None else ("member", member_id), *rest)
        for member_id, user_id, *rest in db.session.execute(statement)
    ]


def find_confirmation(user_id: int) -> tuple[datetime | None, datetime | None, datetime | None]:
    """(asked_at, confirmed_at, valid_until) of a person, None where there is none."""
    one = select(literal(1).label("one")).subquery()
    statement = (
        select(InterestDuty.asked_at, InterestConfirmation.confirmed_at, InterestConfirmation.valid_until)
        .select_from(one)
        .outerjoin(InterestDuty, InterestDuty.id == one.c.one)
        .outerjoin(InterestConfirmation, InterestConfirmation.user_id == user_id)
    )
    asked_at, confirmed_at, valid_until = db.session.execute(statement).one()
    return asked_at, confirmed_at, valid_until


def check_confirmed(actor: Actor) -> None:
    """NotAllowedError while the person has to confirm its interests first."""
    asked_at, _confirmed_at, valid_until = find_confirmation(actor.user_id)
    rules.check_confirmed(asked_at, valid_until, clock.now())


def is_due(actor: Actor) -> bool:
    asked_at, _confirmed_at, valid_until = find_confirmation(actor.user_id)
    return rules.is_due(asked_at, valid_until, clock.now())


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """ "interests": the yearly confirmation is due, or will be within thirty days."""
    if not rules.has_to_confirm(actor):
        return None
    now, soon = at_this_instant(), at_this_instant(timedelta(days=rules.DAYS_AHEAD))
    return (
        select_item("interests", InterestDuty.id, due_at=InterestConfirmation.valid_until)
        .select_from(InterestDuty)
        .outerjoin(InterestConfirmation, InterestConfirmation.user_id == actor.user_id)
        .where(
            InterestDuty.asked_at <= now,
            or_(InterestConfirmation.valid_until.is_(None), InterestConfirmation.valid_until <= soon),
        )
    )

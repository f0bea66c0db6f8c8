"""Reads of the register of interests."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, func, literal, or_, select
from sqlalchemy.orm import aliased, contains_eager

from govern.database import Folded, fetch, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.people.accounts.models import User
from govern.people.interests import rules
from govern.people.interests.models import Interest, InterestConfirmation, InterestDuty
from govern.people.interests.rules import MAYBE_OWNERSHIP, Counterparty, InterestKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here

_OWNERSHIP_WORDS = (
    *("owner", "owned", "owns", "group", "holding", "parent", "sister", "subsidiar", "sharehold"),
    *("grupo", "dono", "proprie", "filial", "detid", "acionista", "sgps"),
)


def get_interest(interest_id: int) -> Interest:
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
    if not rules.may_read_all_interests(actor):
        statement = statement.where(is_own(actor))
    if not past:
        lasts = or_(Interest.until.is_(None), Interest.until >= today_here())
        statement = statement.where(Interest.ended_at.is_(None), lasts)
    if kind in set(InterestKind):
        statement = statement.where(Interest.kind == InterestKind(kind))
    elif kind == MAYBE_OWNERSHIP:
        statement = statement.where(_may_mean_ownership())
    for word in words.split():
        places = (Member.name, Member.code, User.name, Interest.name, Interest.code, Interest.note)
        statement = statement.where(holds_text(word, *places))
    return statement


def _may_mean_ownership() -> ColumnElement[bool]:
    """Condition: an entry of another kind could have been meant as common ownership. Only a person can tell."""
    is_vague = and_(
        Interest.member_id.is_not(None),
        Interest.kind.in_((InterestKind.PARTNER, InterestKind.FUNDER, InterestKind.FAMILY, InterestKind.OTHER)),
        Interest.counterparty.in_((Counterparty.MEMBER, Counterparty.OTHER)),
    )
    says_so = [holds_text(word, Interest.name, Interest.note) for word in _OWNERSHIP_WORDS]
    return and_(Interest.kind != InterestKind.OWNERSHIP, or_(is_vague, *says_so))


def is_own(actor: Actor) -> Any:
    """Condition: the declaration is the actor's own, or that of the member for which the actor acts."""
    in_person = Interest.user_id == actor.user_id
    if actor.member_id is None:
        return in_person
    return or_(in_person, Interest.member_id == actor.member_id)


def list_own(actor: Actor) -> Sequence[Interest]:
    """Return what the actor confirms: their own declarations and their member's that are not over, newest first."""
    return db.session.scalars(interests_statement(actor).where(is_own(actor)).limit(200)).all()


def list_offices(day: date) -> Sequence[Interest]:
    """Return the offices held on ``day``, by holder: what the public reads."""
    offices = _with_holders().where(Interest.kind == InterestKind.OFFICE, holds_on(day))
    return db.session.scalars(
        offices.order_by(Folded(func.coalesce(Member.name, User.name)), Interest.id).limit(500)
    ).all()


def has_interest_in(user_id: Any, code: Any, day: date) -> ColumnElement[bool]:
    """Condition: on ``day`` the person has an interest in the subject with this code, or in a supplier of it."""
    supply = aliased(Interest)
    supplier_ids = (
        select(supply.member_id)
        .where(supply.code == func.lower(code), holds_on(day, supply))
        .where(supply.kind.in_((InterestKind.SUPPLIER, InterestKind.CONTRACTOR)))
        .correlate_except(supply)
    )
    touches_subject = or_(Interest.code == func.lower(code), Interest.with_member_id.in_(supplier_ids))
    interests = select(Interest.id).where(Interest.user_id == user_id, holds_on(day), touches_subject)
    return interests.correlate_except(Interest).exists()


def find_confirmation(user_id: int) -> tuple[datetime | None, datetime | None, datetime | None]:
    """Return from when the cluster asks for confirmations, when the person last gave one, and until when that counts.

    Each is None where there is none.
    """
    # Either row may be missing, so both are joined to a constant one. That keeps it to one statement.
    constant = select(literal(1).label("one")).subquery()
    statement = (
        select(InterestDuty.asked_at, InterestConfirmation.confirmed_at, InterestConfirmation.valid_until)
        .select_from(constant)
        .outerjoin(InterestDuty, InterestDuty.id == constant.c.one)
        .outerjoin(InterestConfirmation, InterestConfirmation.user_id == user_id)
    )
    asked_at, confirmed_at, valid_until = db.session.execute(statement).one()
    return asked_at, confirmed_at, valid_until


def check_confirmed(actor: Actor) -> None:
    """Raise NotAllowedError while the person has to confirm their interests first."""
    asked_at, _confirmed_at, valid_until = find_confirmation(actor.user_id)
    rules.check_confirmed(asked_at, valid_until, clock.now())


def is_due(actor: Actor) -> bool:
    asked_at, _confirmed_at, valid_until = find_confirmation(actor.user_id)
    return rules.is_due(asked_at, valid_until, clock.now())

"""Which annual accounts wait for approval, and which decision has approved them."""

from sqlalchemy import Row, String, cast, func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.ledger.models import Closing
from govern.overview.models import ClosedYear
from govern.people.bodies.models import Body
from govern.voting.votes.models import Decision, Subject, Vote
from govern.voting.votes.queries.matters import is_moved
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.rules.subjects import ACCOUNTS

# The code of the subject names the closing too, because a year that is reopened has other figures.
_CODE = cast(ClosedYear.year, String) + "." + cast(ClosedYear.closing_id, String)
_STANDING = select(Closing.id).where(Closing.reopened_at.is_(None))
_any = aliased(ClosedYear)
_LAST_YEAR = select(func.max(_any.year)).where(_any.closing_id.in_(_STANDING)).scalar_subquery()
NEEDS_APPROVAL = (ClosedYear.year == _LAST_YEAR) & ClosedYear.closing_id.in_(_STANDING) & ~is_moved(ACCOUNTS, _CODE)
"""Condition on ClosedYear: it is the last one, and no body has been asked about it."""


def find_year_to_approve() -> int | None:
    return db.session.scalar(select(ClosedYear.year).where(NEEDS_APPROVAL))


def find_code_to_approve(year: int) -> str | None:
    return db.session.scalar(select(_CODE).where(ClosedYear.year == year, NEEDS_APPROVAL))


def find_approval(year: int) -> Row[Decision, str] | None:
    """Return the decision that approved the accounts as they are now, with the name of its body."""
    codes = select(_CODE).where(ClosedYear.year == year, ClosedYear.closing_id.in_(_STANDING))
    statement = (
        select(Decision, Body.name)
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Body, Body.id == Vote.body_id)
        .join(Subject, Subject.motion_id == Vote.motion_id)
        .where(Subject.kind == ACCOUNTS, Subject.code.in_(codes), took_effect())
    )
    return db.session.execute(statement.order_by(Decision.id.desc())).first()

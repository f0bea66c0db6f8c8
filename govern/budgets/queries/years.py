"""To which year's budget a motion belongs."""

import re
from collections.abc import Sequence

from sqlalchemy import Select, or_, select

from govern.budgets.models import Budget
from govern.extensions import db
from govern.kernel.clock import local_day
from govern.services.cluster.queries import get_cluster
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.register import took_effect

_OPENED = select(Vote.id).where(Vote.motion_id == Motion.id, Vote.opens_at.is_not(None)).exists()
_YEAR = re.compile(r"\b2\d{3}\b")


def list_years() -> Sequence[int]:
    """Every year with a budget or a draft of one, the latest first."""
    return db.session.scalars(select(Budget.year).distinct().order_by(Budget.year.desc())).all()


def find_draft(year: int) -> Motion | None:
    """The budget of a year that is being written: no vote on it has opened."""
    return db.session.scalars(_latest(year).where(~_OPENED)).first()


def find_begun(year: int) -> Motion | None:
    """The same, or else the last one that was proposed for a year of which nothing is adopted."""
    adopted = select(Decision.id).join(Vote).join(Budget, Budget.motion_id == Vote.motion_id)
    adopted = adopted.where(Budget.year == year, took_effect())
    return db.session.scalars(_latest(year).where(or_(~_OPENED, ~adopted.exists()))).first()


def _latest(year: int) -> Select[Motion]:
    statement = select(Motion).join(Budget, Budget.motion_id == Motion.id).where(Budget.year == year)
    return statement.order_by(_OPENED, Motion.id.desc()).limit(1)


def year_of(motion: Motion) -> int:
    """The year a motion's lines belong to: that of the budget it follows, the one its title names, or its own."""
    earlier: Motion | None = motion
    while earlier is not None:
        if kept := db.session.get(Budget, earlier.id):
            return kept.year
        earlier = db.session.get(Motion, earlier.follows_id) if earlier.follows_id else None
    named = _YEAR.search(motion.title)
    return int(named[0]) if named else local_day(motion.created_at, get_cluster().zone).year

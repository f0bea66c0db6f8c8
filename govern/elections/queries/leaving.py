"""Candidates in elections that have not closed, for when a member or a person leaves."""

from datetime import date
from typing import Any

from sqlalchemy import Select, exists, select

from govern.accounts.queries import Appointment, valid_on
from govern.accounts.queries.closing import Duty
from govern.elections.models import ContestOption
from govern.elections.rules.contests import Standing
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.votes.models import Vote
from govern.votes.queries.leaving import running_votes


def held_by(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "candidate": one of its people stands."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, valid_on(day))
    return running_votes(
        "candidate", exists().where(ContestOption.vote_id == Vote.id, ContestOption.user_id.in_(people))
    )


def list_candidacies(user_id: int) -> list[Duty]:
    """Return a duty for each election in which the person stands."""
    stands = exists().where(
        ContestOption.vote_id == Vote.id, ContestOption.user_id == user_id, ContestOption.standing != Standing.DECLINED
    )
    votes = db.session.execute(running_votes("candidate", stands).order_by(Vote.id))
    return [Duty(_('Is a candidate in the election "%(title)s".', title=vote.title)) for vote in votes]

"""What stands before every ballot, read with the rest: interests confirmed, nobody recused, who ranks before whom.

A statement that casts takes ``gate_columns`` among its columns and runs ``behind_gates`` around it; rules.check_gates
reads the row.
"""

from typing import Any

from sqlalchemy import ColumnElement, Select

from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.voting.votes.models import Ballot, BallotReceipt, Elector, OptionBallot
from govern.voting.votes.queries.own import is_bound

Cast = type[Ballot] | type[OptionBallot] | type[BallotReceipt]


def gate_columns(cast: Cast, user_id: Any) -> list[ColumnElement[Any]]:
    """The columns that rules.precedence.Gates names."""
    return [
        InterestDuty.asked_at.label("asked_at"),
        InterestConfirmation.valid_until.label("confirmed_until"),
        cast.rank.label("standing_rank"),
        cast.user_id.label("standing_user"),
        is_bound(user_id, Elector.vote_id).label("bound"),
    ]


def behind_gates(statement: Select[*tuple[Any, ...]], user_id: Any) -> Select[*tuple[Any, ...]]:
    """The statement joined with what ``gate_columns`` names."""
    return statement.outerjoin(InterestDuty, InterestDuty.id == 1).outerjoin(
        InterestConfirmation, InterestConfirmation.user_id == user_id
    )

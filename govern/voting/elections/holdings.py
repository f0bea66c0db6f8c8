"""The elections in which people of a leaving member are candidates."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists, select

from govern.holdings import Holding
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import valid_on
from govern.voting.elections.models import ContestOption
from govern.voting.votes.holdings import list_running_votes
from govern.voting.votes.models import Vote


def list_holdings(member_id: int, day: date) -> Iterator[Holding]:
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, valid_on(day))
    has_candidate = exists().where(ContestOption.vote_id == Vote.id, ContestOption.user_id.in_(people))
    return list_running_votes("candidate", has_candidate)

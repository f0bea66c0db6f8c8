"""The votes in which a leaving member has given a proxy, or one of its people carries one."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists, or_, select

from govern.holdings import Holding
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import valid_on
from govern.voting.proxies.queries.proxies import covers_vote, is_in_force
from govern.voting.votes.holdings import list_running_votes
from govern.voting.votes.models import Proxy, Vote


def list_holdings(member_id: int, day: date) -> Iterator[Holding]:
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, valid_on(day))
    gave_or_carries = or_(Proxy.member_id == member_id, Proxy.holder_id.in_(people))
    has_proxy = exists().where(gave_or_carries, is_in_force(), covers_vote(Vote.id))
    return list_running_votes("proxy", has_proxy)

"""How many more seats of a body each organisation may win."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from govern.database import at_this_instant
from govern.extensions import db
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import SOON
from govern.people.members.models import Member
from govern.people.members.rules.periods import last_day
from govern.services.cluster.queries import today_here
from govern.voting.elections.models import Contest, ContestOption, Seating
from govern.voting.elections.queries.tenures import ONE_DAY, Bench, get_bench, list_organisations
from govern.voting.votes.models import Vote


def list_limits(contest: Contest, office_id: int | None, options: Sequence[ContestOption]) -> list[dict[str, Any]]:
    """Return, for each organisation with candidates among ``options``, how many more seats of the body it may win.

    The list is empty if the body sets no limit. Its entries have the form that a ballots file takes.
    """
    if not contest.body_id or not get_body_by_id(contest.body_id).most_seats:
        return []
    bench = get_bench(contest.body_id, today_here())
    sitting = _list_sitting(bench, office_id, contest.seats)
    # A candidate who sits anyway would keep or change the seat, and not take a second one.
    names = {option.user_id: option.label for option in options if option.user_id and option.user_id not in sitting}
    candidates: dict[int, list[str]] = {}
    for user_id, member_ids in list_organisations(names, bench.day).items():
        for member_id in member_ids:
            candidates.setdefault(member_id, []).append(names[user_id])
    members = select(Member.id, Member.name).where(Member.id.in_(candidates)).order_by(Member.code)
    limits = []
    for member_id, name in db.session.execute(members):
        taken = sum(member_id in member_ids for member_ids in sitting.values())
        seats_left = max(bench.body.most_seats - taken, 0)
        limits.append({"name": name, "seats": seats_left, "options": sorted(candidates[member_id])})
    return limits


def _list_sitting(bench: Bench, office_id: int | None, seats: int) -> dict[int, set[int]]:
    """Return, by user id, the organisations of those whose terms overlap the terms that the election gives."""
    begins = _first_day(bench, office_id, seats)
    ends = last_day(begins, bench.body.term_months) or date.max
    # A term that ends soon is no obstacle: the winner waits for its end.
    counts_from = max(begins, bench.day + SOON + ONE_DAY)
    sitting = _list_waiting(bench)
    for tenure in bench.tenures:
        is_replaced = tenure.appointment.seat_id == office_id
        if is_replaced or tenure.ends_before(counts_from) or tenure.appointment.valid_from > ends:
            continue
        sitting.setdefault(tenure.appointment.user_id, set()).update(tenure.members)
    return sitting


def _first_day(bench: Bench, office_id: int | None, seats: int) -> date:
    """Return the day by which all the seats that an election fills have come free."""
    if office_id is not None:
        return bench.free_from(bench.seat(office_id))
    return max(map(bench.free_from, bench.coming_free[:seats]), default=bench.day)


def _list_waiting(bench: Bench) -> dict[int, set[int]]:
    """Return, by user id, the organisations of those who were elected lately and still wait for a seat."""
    statement = (
        select(ContestOption.user_id)
        .join(Seating, Seating.option_id == ContestOption.id)
        .join(Contest, Contest.vote_id == ContestOption.vote_id)
        .join(Vote, Vote.id == Contest.vote_id)
        .where(Contest.body_id == bench.body.id, Seating.seat_id.is_(None), Vote.declared_at > at_this_instant(-SOON))
    )
    return list_organisations([user_id for user_id in db.session.scalars(statement) if user_id], bench.day)

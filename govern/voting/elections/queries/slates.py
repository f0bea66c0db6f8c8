"""Whose terms a slate ends, and whether it can be seated as a whole."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.validity import is_term, lost_by
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import get_seat
from govern.people.bodies.rules import check_share
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import day_here, today_here
from govern.voting.elections.models import SlateTerm
from govern.voting.elections.queries.tenures import get_bench, list_organisations
from govern.voting.elections.rules.slates import Elected


def list_giving_way(slate: Sequence[Elected]) -> dict[Appointment, Elected]:
    """Return the terms that a slate ends, each with the term for which it does.

    These are the terms in its seats, and those of its people in other seats of the same body.
    """
    if not slate:
        return {}
    earliest = min(each.first_day for each in slate)
    is_concerned = or_(
        Appointment.seat_id.in_([each.seat_id for each in slate]),
        Appointment.user_id.in_([each.user_id for each in slate]),
    )
    statement = (
        select(Appointment, Seat.body_id)
        .join(Seat, Seat.id == Appointment.seat_id)
        .options(joinedload(Appointment.user))
        .where(is_concerned, is_term(), ~lost_by(earliest))
        .order_by(Seat.position, Appointment.id)
    )
    seats = db.session.scalars(select(Seat).where(Seat.id.in_([each.seat_id for each in slate])))
    body_ids = {seat.id: seat.body_id for seat in seats}
    giving_way = {}
    for held, body_id in db.session.execute(statement):
        successors = [each for each in slate if each.seat_id == held.seat_id]
        moves = [each for each in slate if each.user_id == held.user_id and body_ids[each.seat_id] == body_id]
        if elected := next((each for each in successors + moves if _overlaps(held, each)), None):
            giving_way[held] = elected
    return giving_way


def _overlaps(held: Appointment, elected: Elected) -> bool:
    if held.valid_to is not None and held.valid_to < elected.first_day:
        return False
    # The day of a handover belongs to both terms.
    if held.ended_at is not None and day_here(held.ended_at) <= elected.first_day:
        return False
    if held.ended_at is not None and day_here(held.ended_at) < held.valid_from:
        return False
    return held.valid_from <= elected.first_day or held.valid_from < (elected.last_day or date.max)


def check_not_begun_since(giving_way: dict[Appointment, Elected]) -> None:
    """Refuse to end a term before it began, if somebody has served in it."""
    for held, elected in giving_way.items():
        if elected.first_day <= held.valid_from <= today_here():
            raise RuleBrokenError(
                _(
                    "%(name)s's term (%(seat)s) did not begin until %(day)s. "
                    "Choose a later start date, or leave that seat and that person out of the election.",
                    name=held.user.name,
                    seat=get_seat(held.seat_id or 0).label,
                    day=held.valid_from,
                )
            )


def check_slate(body_id: int, slate: Sequence[Elected]) -> None:
    """Refuse a slate with one term in one body, unless all of it can be seated once the others have left."""
    giving_way = list_giving_way(slate)
    check_not_begun_since(giving_way)
    day = max(slate[0].first_day, today_here())
    bench = get_bench(body_id, day)
    acts_for = list_organisations([each.user_id for each in slate], day)
    elected_to = {each.seat_id: each.user_id for each in slate}

    seats_of: dict[int, list[str]] = defaultdict(list)
    for seat in bench.seats:
        if seat.id in elected_to or seat.abolished:
            continue
        staying = [tenure for tenure in bench.tenures_in(seat) if tenure.appointment not in giving_way]
        members = {member_id for tenure in staying for member_id in tenure.members}
        for member_id in members or _owner_of(seat):
            seats_of[member_id].append(seat.label)

    for seat_id, user_id in elected_to.items():
        seat = bench.seat(seat_id)
        if seat.abolished:
            raise RuleBrokenError(_("This seat has been abolished. Choose another one."))
        for member_id in acts_for.get(user_id) or _owner_of(seat):
            if 0 < bench.body.most_seats <= len(seats_of[member_id]):
                names = get_member(member_id).name, seats_of[member_id], get_user(user_id).name
                check_share(bench.body.most_seats, *names)
            seats_of[member_id].append(seat.label)


def _owner_of(seat: Seat) -> set[int]:
    return {seat.member_id} if seat.member_id else set()


def is_any_of_slate(appointment_ids: Collection[int]) -> bool:
    return db.session.scalars(select(exists().where(SlateTerm.appointment_id.in_(appointment_ids)))).one()

"""Which seat of the body each elected person takes."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from json import loads

from govern.accounts.queries import list_seat_holders
from govern.accounts.queries.posts import list_members_of
from govern.bodies.queries import Seat, list_seats
from govern.bodies.rules import SOON
from govern.elections.queries.contests import ContestSheet
from govern.elections.rules.contests import Asked
from govern.members.queries import list_colleges
from govern.votes.models import Decision


@dataclass(frozen=True, slots=True)
class Place:
    """An elected person and its seat; ``seat`` is None while none is vacant, ``sits_already`` when it is re-elected.

    ``begins``: the first day there, the one after the last term ends, or the day on which it was seated.
    ``kept``: vacant seats that are not offered, because each belongs to a member for which the person does not act.
    """

    label: str
    college: str
    user_id: int | None
    seat: Seat | None
    sits_already: bool
    begins: date
    kept: tuple[Seat, ...] = ()


def elected_of(decision: Decision, sheet: ContestSheet) -> list[str]:
    """The names of those elected, in order of election; empty when the vote elected nobody to seats."""
    if decision.outcome != "elected" or sheet.contest.asked is not Asked.PERSONS:
        return []
    winners: list[str] = loads(decision.result)["count"]["winners"]
    return winners


def plan_seats(decision: Decision, sheet: ContestSheet, on: date) -> list[Place]:
    """A place for each elected person, in order of election: its own seat, else a vacant one that fits, else any.

    Seats of a college or of a member are given to nobody of another one.
    """
    if sheet.contest.body_id is None:
        return []
    seats = [seat for seat in list_seats(sheet.contest.body_id) if seat.votes]
    held, ends, begun = {}, {}, {}
    for post, user in list_seat_holders([seat.id for seat in seats], on, coming=True):
        held[post.seat_id], ends[post.seat_id] = user.id, post.valid_to or post.term_to
        begun[post.seat_id] = post.valid_from
    ends = {key: last for key, last in ends.items() if last and last <= on + SOON}
    codes = {college.id: college.code for college in list_colleges()}
    options = {option.label: option for option in sheet.options}
    acts_for: dict[int, set[int | None]] = {}
    for user_id, member_id in list_members_of([each.user_id for each in sheet.options if each.user_id], on):
        acts_for.setdefault(user_id, set()).add(member_id)
    elected = elected_of(decision, sheet)
    again = {options[label].user_id for label in elected}
    free = [seat for seat in seats if seat.id not in held or (seat.id in ends and held[seat.id] not in again)]
    vacant = [seat for seat in free if not seat.is_chair]
    places = []
    for label in elected:
        option = options[label]
        own = next((seat for seat in seats if option.user_id and held.get(seat.id) == option.user_id), None)
        open_to = {None, *acts_for.get(option.user_id or 0, ())}
        seat = own or _take(vacant, option.college, codes, open_to)
        kept = () if seat else tuple(each for each in vacant if each.member_id not in open_to)
        last = ends.get(seat.id) if seat else None
        first = last + timedelta(days=1) if last else begun[own.id] if own else on
        sits_already = own is not None and not last
        places.append(Place(label, option.college, option.user_id, seat, sits_already, max(on, first), kept))
    return places


def _take(vacant: list[Seat], college: str, codes: dict[int, str], open_to: Collection[int | None]) -> Seat | None:
    offered = sorted((seat for seat in vacant if seat.member_id in open_to), key=lambda seat: seat.member_id is None)
    fitting = _of(offered, {college} if college else set(), codes) or _of(offered, {""}, codes)
    if not fitting:
        return None
    vacant.remove(fitting[0])
    return fitting[0]


def _of(vacant: Sequence[Seat], wanted: set[str], codes: dict[int, str]) -> list[Seat]:
    return [seat for seat in vacant if codes.get(seat.college_id or 0, "") in wanted]

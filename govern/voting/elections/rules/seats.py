"""How many seats an election adds, until when one can be declined, and which two elections cannot both be open."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from govern.people.bodies.rules import ORDINARY_SEAT, SOON, SeatFacts


def may_decline_seat(declared_at: datetime, now: datetime, *, has_begun: bool) -> bool:
    """Return whether a winner can still decline. Who has sat for weeks resigns instead."""
    return not has_begun or now < declared_at + SOON


def count_seats_to_add(to_fill: int, seats: Sequence[SeatFacts]) -> int:
    """Return how many ordinary seats an election of so many people adds to a body that has these seats."""
    if ORDINARY_SEAT not in seats:
        return to_fill
    # Offices count too: many assemblies elect the whole board, which then shares them out.
    return max(to_fill - sum(seat.votes for seat in seats), 0)


def find_overdrawn(elections: Sequence[tuple[int, Sequence[Mapping[str, Any]]]]) -> str:
    """Return an organisation that could exceed its limit by winning in several elections, or "".

    Each election comes as its number of seats and its limits.
    """
    could_win: dict[str, list[int]] = {}
    seats_left: dict[str, int] = {}
    for seats, limits in elections:
        for limit in limits:
            name = limit["name"]
            if most := min(seats, len(limit["options"]), limit["seats"]):
                could_win.setdefault(name, []).append(most)
                seats_left[name] = min(seats_left.get(name, limit["seats"]), limit["seats"])
    return next((name for name, wins in could_win.items() if sum(wins) > seats_left[name]), "")

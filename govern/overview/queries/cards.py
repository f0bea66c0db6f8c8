"""What stands beside the list of needs on home."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from sqlalchemy import select, true

from govern.extensions import db
from govern.finance.dues.queries.standing import standing_of
from govern.finance.dues.queries.tariffs import weights
from govern.finance.dues.queries.totals import YearTotals, find_year_totals
from govern.finance.dues.rules import may_read_totals
from govern.finance.dues.rules.standing import Standing
from govern.kernel.actor import Actor, Capacity
from govern.meetings.queries.lists import find_next_meeting
from govern.overview.queries.register import newest
from govern.tasks.queries import tasks_late
from govern.voting.votes.queries.participation import turnout_lately

SHOWN = 4
VOTES = 6
"""How many of the last votes the turnout is counted over."""


@dataclass(frozen=True, slots=True)
class Figures:
    """How the cluster does: the dues of the year (None: nothing to be told yet), the tasks, the turnout."""

    dues: YearTotals | None
    late: int
    to_do: int
    took_part: int
    could: int
    votes: int


@dataclass(frozen=True, slots=True)
class Cards:
    """``decisions`` rows of the register, ``effects``: the state of each; ``standing`` only for a member."""

    decisions: Sequence[Any] = ()
    effects: Mapping[int, Any] = field(default_factory=dict)
    meeting: Any = None
    standing: Standing | None = None
    votes: int = 0


def find_figures(actor: Actor, today: date) -> Figures | None:
    """For those who may read totals."""
    if not may_read_totals(actor):
        return None
    tasks, turnout = tasks_late(actor, today).subquery("tasks"), turnout_lately(VOTES).subquery("turnout")
    row = db.session.execute(select(tasks, turnout).join(turnout, true())).one()
    return Figures(find_year_totals(actor, today), *(int(value) for value in row))


def home_cards(actor: Actor, today: date) -> Cards:
    """At most five statements; nothing for somebody without an appointment."""
    if actor.capacity is Capacity.NONE:
        return Cards()
    decisions, effects = newest(actor, SHOWN, today)
    meeting = find_next_meeting(actor)
    if actor.member_id is None:
        return Cards(decisions, effects, meeting)
    standing = standing_of(actor.member_id, today)
    return Cards(decisions, effects, meeting, standing, weights(today.year).get(actor.member_id, 0))

"""The cards and figures that Home shows beside the to-do list."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from sqlalchemy import Select, select, true

from govern.database.statements import build_once, fetch_rows
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.tariffs import weights
from govern.finance.dues.queries.totals import YearTotals, as_read_by, list_running_totals
from govern.finance.dues.rules.access import may_read_ledger, may_read_totals
from govern.finance.dues.rules.standing import Standing
from govern.kernel.actor import Actor, Capacity
from govern.meetings.queries.lists import find_next_meeting
from govern.overview.queries.register import list_newest_with_states
from govern.people.members.queries.register import get_card
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra
from govern.tasks.queries.tasks import tasks_late
from govern.voting.votes.queries.counting import Turnout
from govern.voting.votes.queries.participation import list_open, turnout_lately
from govern.voting.votes.queries.turnouts import list_turnouts

RECENT_DECISIONS = 4
OPEN_VOTES = 2
"""More would push the to-do list off the first screen. That list has the ballots of the others."""
VOTES_IN_TURNOUT = 6


@dataclass(frozen=True, slots=True)
class Figures:
    """How the cluster is doing: the dues of the year, overdue tasks, and the turnout of the last votes."""

    dues: Sequence[YearTotals]
    """This year and the next, as far as they have been invoiced."""
    dues_on: date
    """The day of these sums: an earlier one for whoever may not read the ledger."""
    late_tasks: int
    open_tasks: int
    ballots_cast: int
    ballots_possible: int
    votes: int


@dataclass(frozen=True, slots=True)
class Cards:
    """What the cards of Home show."""

    decisions: Sequence[Any] = ()
    """The newest rows of the register."""
    effects: Mapping[int, Any] = field(default_factory=dict)
    """The state of each of these decisions, by its id."""
    meeting: Any = None
    open_votes: Sequence[Any] = ()
    turnouts: Mapping[int, Turnout] = field(default_factory=dict)
    standing: Standing | None = None
    """What the member owes; None for somebody who does not act for a member."""
    no_vote: str = ""
    """Why the member has no vote, whatever it pays."""
    votes: int = 0
    """How many votes the member has where votes count by dues."""


def find_figures(actor: Actor, today: date) -> Figures | None:
    """Return the figures of the cluster, or None for somebody who may not read totals."""
    roles = [role for role in actor.each_role if may_read_totals(role)]
    if not roles:
        return None
    [(late_tasks, open_tasks, ballots_cast, ballots_possible, votes)] = fetch_rows(_select_figures(actor, today))
    best_role = max(roles, key=may_read_ledger)
    dues_on, _fewest = as_read_by(best_role, today)
    return Figures(
        dues=list_running_totals(best_role, today),
        dues_on=dues_on,
        late_tasks=int(late_tasks),
        open_tasks=int(open_tasks),
        ballots_cast=int(ballots_cast),
        ballots_possible=int(ballots_possible),
        votes=int(votes),
    )


@build_once
def _select_figures(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    tasks = tasks_late(actor, today).subquery("tasks")
    turnout = turnout_lately(VOTES_IN_TURNOUT).subquery("turnout")
    # Each of the two has exactly one row.
    return select(tasks, turnout).join(turnout, true())


def home_cards(actor: Actor, today: date) -> Cards:
    """Return the cards of Home. They are empty for somebody who has no role."""
    if all(role.capacity is Capacity.NONE for role in actor.each_role):
        return Cards()
    decisions, effects = list_newest_with_states(actor, RECENT_DECISIONS, today)
    open_votes = list_open(actor, OPEN_VOTES)
    cards = Cards(
        decisions=decisions,
        effects=effects,
        meeting=find_next_meeting(actor),
        open_votes=open_votes,
        turnouts=list_turnouts({vote.id: vote.rule for vote in open_votes}),
    )
    member_id = next((role.member_id for role in actor.each_role if role.member_id), None)
    if member_id is None:
        return cards

    no_vote = get_card(member_id).no_vote
    votes = 0
    if uses(Extra.WEIGHTS) and not no_vote:
        votes = weights(today.year).get(member_id, 0)
    return replace(cards, standing=standing_of(member_id, today), no_vote=no_vote, votes=votes)

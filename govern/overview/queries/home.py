"""The cards and figures that Home shows beside the to-do list."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from govern.database.statements import build_once, fetch_rows
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.totals import YearTotals, as_read_by, list_running_totals
from govern.finance.dues.rules.access import may_read_ledger
from govern.finance.dues.rules.standing import Standing
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.queries.lists import find_next_meeting
from govern.overview.queries.register import list_newest_with_states
from govern.overview.rules.grants import GrantSummary
from govern.overview.signals import grant_summary
from govern.people.members.queries.register import get_card
from govern.tasks.queries.tasks import tasks_late
from govern.voting.votes.queries.counting import Turnout
from govern.voting.votes.queries.participation import list_open
from govern.voting.votes.queries.turnouts import list_turnouts

RECENT_DECISIONS = 3
OPEN_VOTES = 2
"""More would push the to-do list off the first screen. That list has the ballots of the others."""


@dataclass(frozen=True, slots=True)
class Figures:
    """How the cluster is doing: the dues of the year, and overdue tasks."""

    dues: Sequence[YearTotals]
    """This year and the next, as far as they have been invoiced."""
    dues_on: date
    """The day of these sums: an earlier one for whoever may not read the ledger."""
    late_tasks: int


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


def find_figures(actor: Actor, today: date) -> Figures | None:
    """Return the figures of the cluster for those who answer for them: whoever reads the ledger, and chairs."""
    roles = [role for role in actor.each_role if may_read_ledger(role) or role.has(Role.CHAIR)]
    if not roles:
        return None
    [(late_tasks,)] = fetch_rows(_select_late_tasks(actor, today))
    best_role = max(roles, key=may_read_ledger)
    dues_on, _fewest = as_read_by(best_role, today)
    return Figures(dues=list_running_totals(best_role, today), dues_on=dues_on, late_tasks=late_tasks)


_select_late_tasks = build_once(tasks_late)


def find_grant(actor: Actor, today: date) -> GrantSummary | None:
    """Return the money of the department for which the actor is liaison; None if it has no part in any."""
    department_id = next((role.department_id for role in actor.each_role if role.has(Role.LIAISON)), None)
    summarise = grant_summary.find()
    if department_id is None or summarise is None:
        return None
    return summarise(department_id, today)


def home_cards(actor: Actor, today: date) -> Cards:
    """Return the cards of Home. They are empty for somebody who has no role."""
    if all(role.capacity is Capacity.NONE for role in actor.each_role):
        return Cards()
    open_votes = list_open(actor, OPEN_VOTES)
    cards = Cards(
        meeting=find_next_meeting(actor),
        open_votes=open_votes,
        turnouts=list_turnouts({vote.id: vote.rule for vote in open_votes}),
    )
    # The decisions that concern a department come to its liaison as reviews.
    if not all(role.capacity is Capacity.LIAISON for role in actor.each_role):
        decisions, effects = list_newest_with_states(actor, RECENT_DECISIONS, today)
        cards = replace(cards, decisions=decisions, effects=effects)
    member_id = next((role.member_id for role in actor.each_role if role.member_id), None)
    if member_id is None:
        return cards

    return replace(cards, standing=standing_of(member_id, today), no_vote=get_card(member_id).no_vote)

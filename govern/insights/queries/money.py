"""The lists of the budget by action, and of what was decided and done for each action."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.ledger.queries.periods import closed_through, first_booked_on
from govern.insights.models import LineAction
from govern.insights.queries.activity import GIVEN_UP, in_the_year, read_decisions
from govern.insights.rules.balance import action_of
from govern.insights.rules.figures import Item
from govern.kernel.errors import NotFoundError
from govern.meetings.models import ItemVote
from govern.overview.queries.accounts import list_budget_lines
from govern.overview.rules.costs import Action
from govern.overview.signals import budget_spending
from govern.reviews.models import Review
from govern.services.cluster.queries import today_here
from govern.tasks.models import Task
from govern.voting.votes.models import Decision, Subject, Vote
from govern.voting.votes.rules.figures import BUDGET_LINE


def chosen_actions() -> Mapping[str, Action]:
    """Return the action that the secretariat chose for a budget line, by its code."""
    return {row.code: row.action for row in db.session.scalars(select(LineAction))}


def sum_promotion(years: Collection[int], day: date) -> Mapping[int, int]:
    """Return by year what was booked on the budget lines that serve promotion, in minor units."""
    list_spent = budget_spending.find()
    spent = list_spent(years, day) if list_spent else []
    chosen = chosen_actions() if spent else {}
    promotion: dict[int, int] = defaultdict(int)
    for line in spent:
        if action_of(line.code, line.cost, chosen) is Action.PROMOTION:
            promotion[line.year] += line.minor
    return promotion


def find_budget(day: date) -> tuple[int, Sequence[Any]]:
    """Return the year and the lines of the budget that figures tell of: this year's, the next, or the last."""
    for year in (day.year, day.year + 1, day.year - 1):
        if lines := list_budget_lines(year, day):
            return year, lines
    return day.year, ()


def get_line(code: str) -> str:
    """Return the code of a line of the budget that figures tell of, or raise NotFoundError."""
    _year, lines = find_budget(today_here())
    if not any(line.code == code for line in lines):
        raise NotFoundError
    return code


@dataclass(frozen=True, slots=True)
class OfBudget:
    """A list of the lines of that budget. ``part``: what counts of a line, given the action it serves."""

    part: Callable[[Any, Action | None], int]

    def __call__(self, day: date) -> Sequence[Item]:
        return self.of(*find_budget(day), chosen_actions())

    def of(self, year: int, lines: Sequence[Any], chosen: Mapping[str, Action]) -> Sequence[Item]:
        """Make the list from lines that were read already."""
        return [
            _line(line, year, self.part(line, action_of(line.code, line.cost, chosen)), line.minor) for line in lines
        ]


def spent_on(wanted: Action | None) -> OfBudget:
    """Return the list of the budget in which the lines of one action count, or those that have none."""
    return OfBudget(lambda line, action: line.minor if action is wanted else 0)


own_money = OfBudget(lambda line, _action: line.own_minor)


def list_next_budget(day: date) -> Sequence[Item]:
    """Return the lines that are decided already for next year."""
    return [_line(line, day.year + 1, line.minor, line.minor) for line in list_budget_lines(day.year + 1, day)]


def _line(line: Any, year: int, part: int, whole: int) -> Item:
    return Item(f"{line.code} · {line.title}", part, whole, "line", f"{year}/{line.code}")


def list_closed_years(day: date) -> Sequence[Item]:
    """Return the years that are over since the first entry in the books. Those that are closed count."""
    first = first_booked_on()
    if first is None:
        return []
    closed = closed_through()
    years = []
    for year in range(first.year, day.year):
        is_closed = closed is not None and closed >= date(year, 12, 31)
        years.append(Item(str(year), int(is_closed)))
    return years


def list_decided_for(wanted: Action | None, day: date) -> Sequence[Item]:
    """Return the decisions of the year. Those count that touch a budget line of this action."""
    served = _served()
    return [
        Item(f"{number} · {title}", int(_serves(served, wanted, vote)), 1, "decision", number)
        for vote, number, title in read_decisions(day)
    ]


def list_worked_for(wanted: Action | None, day: date) -> Sequence[Item]:
    """Return the tasks given in the year. Those count that came from a vote on a budget line of this action."""
    served = _served()
    # A task is traced to a vote in one of three ways: through an item of an agenda, a decision, or a review.
    vote_of_item = (
        select(func.max(ItemVote.vote_id))
        .where(Task.source_kind == "agenda_item", ItemVote.item_id == Task.source_id)
        .where(ItemVote.vote_id.in_(list(served)))
        .scalar_subquery()
    )
    from_decision = (Task.source_kind == "decision") & (Decision.id == Task.source_id)
    from_review = (Task.source_kind == "review") & (Review.id == Task.source_id)
    statement = (
        select(Task.id, Task.title, func.coalesce(vote_of_item, Decision.vote_id), Review.subject_code)
        .outerjoin(Review, from_review)
        .outerjoin(Decision, from_decision | (Decision.id == Review.decision_id))
        .where(in_the_year(Task.created_at, day), Task.state.not_in(GIVEN_UP), Task.parent_id.is_(None))
        .order_by(Task.id.desc())
    )
    tasks = []
    for task_id, title, vote_id, code in db.session.execute(statement):
        counts = _serves(served, wanted, vote_id, code)
        tasks.append(Item(title=title, part=int(counts), whole=1, kind="task", key=task_id))
    return tasks


Served = Mapping[int, Mapping[str, Action | None]]


def _served() -> Served:
    """Return for each vote on budget lines the action of each line, by its code."""
    chosen = chosen_actions()
    statement = (
        select(Vote.id, Subject.code, Subject.cost)
        .join(Subject, Subject.motion_id == Vote.motion_id)
        .where(Subject.kind == BUDGET_LINE)
    )
    found: dict[int, dict[str, Action | None]] = defaultdict(dict)
    for vote, code, cost in db.session.execute(statement):
        found[vote][code] = action_of(code, cost, chosen)
    return found


def _serves(served: Served, wanted: Action | None, vote: int | None, code: str | None = None) -> bool:
    """Return whether what came from a vote is for the ``wanted`` action, where None means for no action."""
    if vote is None or vote not in served:
        return wanted is None
    actions_by_line = served[vote]
    # A review is about one line of the vote. Anything else serves the actions of all its lines.
    if code and code in actions_by_line:
        return wanted == actions_by_line[code]
    return wanted in actions_by_line.values()

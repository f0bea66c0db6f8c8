"""What departments hold against the lines of a budget."""

from collections.abc import Iterable

from govern.budgets.queries.motions import find_budget
from govern.budgets.queries.plans import BudgetLine, list_planned
from govern.reviews.models import Review
from govern.reviews.queries.letters import Reservation, list_reservations
from govern.reviews.queries.register import Show, is_in_view
from govern.reviews.queries.reviews import Correspondence, ReviewLine, lines_statement, read_lines
from govern.reviews.rules.letters import LetterKind
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.figures import BUDGET_LINE


def list_objections(year: int) -> list[ReviewLine]:
    """Return the objections to lines of this year that no later decision has replaced, the oldest first."""
    set_by = {line.code: line.number for line in list_planned(year, today_here())}
    if not set_by:
        return []
    statement = lines_statement().where(
        is_in_view(Show.OBJECTED), Review.subject_kind == BUDGET_LINE, Decision.number.in_(set(set_by.values()))
    )
    objections = read_lines(statement.order_by(Review.id))
    return [objection for objection in objections if set_by.get(objection.review.subject_code) == objection.number]


def list_replacements(review: Correspondence) -> dict[str, str]:
    """Return, by the code of each line of a reviewed decision that was set again later, the later number."""
    budget = find_budget(review.first.vote_id)
    if budget is None:
        return {}
    lines = list_planned(budget.year, today_here())
    return {line.code: line.number for line in lines if review.first.number in line.earlier_numbers}


def reservations_on(lines: Iterable[BudgetLine]) -> list[Reservation]:
    """Return the conditions and objections that stand on any of these lines."""
    shared = [line for line in lines if line.payers]
    numbers = set()
    for line in shared:
        numbers |= {line.number, *line.earlier_numbers}
    return [each for each in list_reservations(numbers) if any(stands_on(each, line) for line in shared)]


def stands_on(reservation: Reservation, line: BudgetLine) -> bool:
    """Return whether it is about this line. A condition outlasts any new amount."""
    reviewed = reservation.line
    if reviewed.review.subject_code != line.code:
        return False
    if reviewed.number == line.number:
        return True
    if reservation.letter.kind is LetterKind.CONDITIONS:
        return reviewed.number in line.earlier_numbers
    # An objection to the old amount stands until the new one takes effect.
    old = line.applied or line.blocked
    return old is not None and reviewed.number == old.number

"""The lines of a budget that an objection still blocks."""

from govern.budgets.queries.plans import list_planned
from govern.reviews.models import Review
from govern.reviews.queries.register import Show, is_in_view
from govern.reviews.queries.reviews import ReviewLine, lines_statement, read_lines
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

"""A first draft of the budget that breaks an agreement, and the second one."""

from govern.budgets.queries.motions import find_draft
from govern.demo.budget import LINES, draft_budget, note_limits
from govern.demo.record import Record
from govern.kernel.errors import NotFoundError
from govern.voting.votes.models import Motion

FIRST_DRAFT = LINES | {"L2": LINES["L2"]._replace(own=15000, tourism=45000)}
"""What Tourism offered at first: more than its own agreement allows."""


def plan(record: Record) -> None:
    line = record.world.timeline
    line.add_on(-310, 10, lambda: note_limits(record))
    line.add_on(-52, 16, lambda: draft_budget(record, _year(record), FIRST_DRAFT))
    line.add_on(-49, 11, lambda: draft_budget(record, _year(record), LINES))


def find_budget(record: Record) -> Motion:
    """The draft as it is put to the vote."""
    motion = find_draft(_year(record))
    if motion is None:
        raise NotFoundError
    return motion


def _year(record: Record) -> int:
    return record.world.timeline.budget_year

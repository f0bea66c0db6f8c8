"""What the story of the demo has decided so far."""

from dataclasses import dataclass, field

from govern.demo.founding import World
from govern.meetings.models import Meeting
from govern.reviews.models import Review
from govern.reviews.queries.reviews import reviews_of
from govern.tasks.models import Task
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Vote


@dataclass
class Record:
    """Votes and decisions by their names in the story, meetings by body, and tasks by owner."""

    world: World
    profiles: dict[str, RuleProfile] = field(default_factory=dict)
    votes: dict[str, Vote] = field(default_factory=dict)
    decisions: dict[str, Decision] = field(default_factory=dict)
    meetings: dict[str, Meeting] = field(default_factory=dict)
    tasks: dict[str, Task] = field(default_factory=dict)

    def review(self, vote: str, department: str, line: str) -> Review:
        """The clock of ``department`` over ``line`` of the decision of ``vote``."""
        wanted = (self.world.departments[department].id, line)
        found = reviews_of(self.decisions[vote].id)
        return next(review for review in found if (review.department_id, review.subject_code) == wanted)

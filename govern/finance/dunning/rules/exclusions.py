"""What is known of a member whose exclusion is proposed. Pure."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Exclusion:
    """A member late enough for its exclusion to be proposed; ``instalment_id`` is what is late longest."""

    member_id: int
    name: str
    instalment_id: int
    days_late: int
    overdue_minor: int

"""Apply a declared decision to the application that it is about."""

from collections.abc import Sequence
from typing import Any

from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.applications import conclude_by_vote
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import get_cluster


def decide_application(decision: Any, vote: Any, _profile: object, subjects: Sequence[Any]) -> None:
    """Receive the signal ``settled`` of votes, and admit or refuse each applicant among the vote's subjects.

    The types of the arguments belong to the package of votes, which lies above this one.
    """
    _conclude(decision, vote, subjects, str(decision.outcome))


def release_application(decision: Any, vote: Any, subjects: Sequence[Any]) -> None:
    """Receive the signal ``advised``: the application is undecided, and can be put to the vote again."""
    _conclude(decision, vote, subjects, "advice")


def _conclude(decision: Any, vote: Any, subjects: Sequence[Any], outcome: str) -> None:
    on = clock.local_day(decision.decided_at, get_cluster().zone)
    for subject in subjects:
        if subject.kind == SUBJECT:
            conclude_by_vote(
                SYSTEM,
                subject.code,
                vote_id=vote.id,
                outcome=outcome,
                decision=decision.number,
                on=on,
            )

"""How the pages of members read dues, and what a decision does to an application."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.people.members.actions.applications import conclude_by_vote
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import get_cluster


@dataclass(frozen=True, slots=True)
class DuesReader:
    """Readers of dues: a member's standing on a day, who is late on a day, the invoices and payments an actor may see.

    A standing is a ``govern.finance.dues.rules.standing.Standing``; who is late has one too.
    """

    standing_of: Callable[[int, date], Any]
    list_late: Callable[[date], Mapping[int, Any]]
    list_invoices: Callable[[Actor, int], Sequence[Any]]
    list_payments: Callable[[Actor, int], Sequence[Any]]


def decide_application(decision: Any, vote: Any, _profile: object, subjects: Sequence[Any]) -> None:
    """For votes' signal declared: a declared decision on a subject of kind admission admits or refuses the applicant.

    ``decision`` has number, outcome, decided_at and vote_id, a subject kind and code, as the area of votes declares.
    """
    on = clock.local_day(decision.decided_at, get_cluster().zone)
    for subject in subjects:
        if subject.kind == SUBJECT:
            conclude_by_vote(
                SYSTEM,
                subject.code,
                vote_id=vote.id,
                outcome=str(decision.outcome),
                decision=decision.number,
                on=on,
            )

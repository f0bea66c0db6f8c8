"""The lines of a year's budget as they were adopted."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import select

from govern.budgets.models import Budget
from govern.extensions import db
from govern.reviews.queries import states_of
from govern.reviews.rules import TICK, Effect, EffectState, SubjectEffect
from govern.voting.votes.models import Decision, Subject, SubjectShare, Vote
from govern.voting.votes.queries.register import untouched

BUDGET_LINE = "budget_line"


@dataclass(frozen=True, slots=True)
class Line:
    """A line with its shares in minor units, by department; ``effect``: whether reviews leave it free to be used.

    ``number``: the decision that set it.
    """

    code: str
    title: str
    cost: str
    own_minor: int
    shares: Mapping[int, int]
    number: str
    effect: SubjectEffect

    @property
    def minor(self) -> int:
        """All shares together."""
        return self.own_minor + sum(self.shares.values())

    @property
    def held_until(self) -> datetime | None:
        """The last instant of the review that holds it, where one does and its end is known."""
        under_review = self.effect.state is EffectState.UNDER_REVIEW
        return self.effect.at - TICK if under_review and self.effect.at else None


def list_lines(year: int, day: date) -> list[Line]:
    """The lines adopted for ``year`` by ``day``; of a line decided twice the later."""
    return read_years({year}, day)[year]


def list_planned(year: int, day: date) -> list[Line]:
    """The same lines whatever reviews say of them."""
    return read_years({year}, day, reviewed=False)[year]


def read_years(years: Collection[int], day: date, *, reviewed: bool = True) -> dict[int, list[Line]]:
    """The lines of each of these years, see list_lines. ``reviewed``: ask reviews too, or else take all as free."""
    statement = (
        select(Budget.year, Subject, SubjectShare.department_id, SubjectShare.minor, Decision.id, Decision.number)
        .join(Budget, Budget.motion_id == Subject.motion_id)
        .join(Vote, Vote.motion_id == Subject.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .where(Budget.year.in_(years), Subject.kind == BUDGET_LINE, untouched(day))
        .order_by(Decision.id, Subject.id, SubjectShare.department_id)
    )
    found: dict[tuple[int, str], tuple[Subject, dict[int, int], int, str]] = {}
    for year, subject, department, minor, decision_id, number in db.session.execute(statement):
        place = (year, subject.code)
        if place not in found or found[place][2] != decision_id:
            found[place] = (subject, {}, decision_id, number)
        if department is not None:
            found[place][1][department] = minor
    decisions = {decision_id for _subject, _shares, decision_id, _number in found.values()}
    effects = states_of(decisions) if reviewed else dict.fromkeys(decisions, Effect())
    lines: dict[int, list[Line]] = {year: [] for year in years}
    for (year, code), (one, shares, decision_id, number) in found.items():
        effect = effects[decision_id].of(code)
        lines[year].append(Line(code, one.title, one.cost, one.own_minor, shares, number, effect))
    return lines

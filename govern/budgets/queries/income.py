"""What the cluster can expect to take in, and how far that covers a budget."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import Select, func, select

from govern.budgets.models import Budget
from govern.budgets.queries.plans import LAST_DECLARED_FIRST, holds_for_its_year, list_planned, paid_of
from govern.budgets.rules.income import (
    BEGINNINGS,
    STATES_INCOME,
    STATES_SOURCE,
    Cover,
    Income,
    Share,
    cover_costs,
    split_income,
)
from govern.budgets.rules.limits import Costed, total
from govern.extensions import db
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.years import get_year
from govern.kernel.currency import grouped
from govern.kernel.messages import gettext as _
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, Vote
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.rules import figures


class Dues(NamedTuple):
    """The dues of all members for a year, in minor units."""

    year: int
    minor: int


def find_adopted_income(year: int) -> Income | None:
    """Return the income that the last decision on a year's budget expects which names one, or None."""
    statement = (
        select(Vote.text)
        .join(Budget, Budget.motion_id == Vote.motion_id)
        .join(Decision, Decision.vote_id == Vote.id)
        .where(Budget.year == year, holds_for_its_year(today_here()))
        .order_by(*LAST_DECLARED_FIRST)
    )
    for text in db.session.scalars(statement).all():
        income = split_income(text, get_cluster().currency).income
        if income is not None:
            return income
    return None


def cover_lines(lines: Sequence[Costed], income: Income | None, payers: Sequence[Department]) -> Cover | None:
    """Return how far an income covers the lines of a whole year, or None where none is expected."""
    if income is None:
        return None
    shares = {payer.code: Share(payer.name, minor) for payer, minor in paid_of(lines, payers) if minor}
    return cover_costs(sum(map(total, lines)), shares, income)


def list_doubted_payers(year: int) -> list[str]:
    """Return the names of the payers whose grant an adopted budget may hold twice: as income, and as shares."""
    income = find_adopted_income(year)
    if income is None:
        return []
    cover = cover_lines(list_planned(year, today_here()), income, list_payers(ended=True))
    return cover.in_doubt if cover else []


def list_unchecked_years() -> list[int]:
    return sorted(db.session.scalars(select_unchecked_years()))


def select_unchecked_years() -> Select[int]:
    """Select the years with an expected income and a decision that nobody has checked for a grant counted twice."""
    adopted = select(Budget.year).join(Vote, Vote.motion_id == Budget.motion_id)
    adopted = adopted.join(Decision, Decision.vote_id == Vote.id).where(took_effect()).correlate(None)
    with_income = adopted.where(Vote.text.contains(STATES_INCOME) | Vote.text.contains(STATES_SOURCE))
    with_shares = adopted.join(Subject, Subject.motion_id == Budget.motion_id).join(SubjectShare)
    with_shares = with_shares.where(SubjectShare.minor > 0)
    unchecked = adopted.where(Budget.income_checked.is_not(True))
    return unchecked.where(Budget.year.in_(with_income), Budget.year.in_(with_shares)).distinct()


def find_income_faults(motion: Motion) -> list[str]:
    """Return a fault for each row of income that an amendment has made unreadable, so that it would not count."""
    if STATES_SOURCE not in motion.text:
        return []
    currency = get_cluster().currency
    rows = split_income(motion.text, currency).text.split("\n")
    example = f"{currency} {grouped(2_000_000, currency)}"
    return [
        _(
            "This income row cannot be read: %(row)s. Keep the original wording, and enter amounts in the format "
            "%(value)s.",
            row=row,
            value=example,
        )
        for row in rows
        if row.startswith(BEGINNINGS) and figures.split(motion.text).lines
    ]


def find_dues(year: int) -> Dues | None:
    """Return the dues last assessed up to a year; before the first, what the tariff gives. None where neither tells."""
    statement = (
        select(Assessment.year, func.sum(Assessment.amount_minor))
        .where(Assessment.year <= year)
        .group_by(Assessment.year)
        .order_by(Assessment.year.desc())
        .limit(1)
    )
    if assessed := db.session.execute(statement).first():
        assessed_year, minor = assessed
        return Dues(assessed_year, int(minor))
    coming = get_year(year)
    # The dues of only some members would be taken for those of all.
    if coming.faults or coming.missing or not coming.projected_minor:
        return None
    return Dues(year, coming.projected_minor)

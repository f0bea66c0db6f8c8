"""The departments that review a whole budget, because their grant is in its income and in none of its lines. Pure.

Such a grant pays for every line alike. So each line of the motion gets a share of 0 for the department, which puts
it before that department as any other share does. Whatever adds up money leaves these shares out.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import Protocol

from govern.budgets.rules.columns import mentions, speaks_of
from govern.budgets.rules.income import Income
from govern.budgets.rules.limits import Costed
from govern.kernel.texts import plain_words
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.words import words_of


class Payer(Protocol):
    @property
    def id(self) -> int: ...
    @property
    def code(self) -> str: ...
    @property
    def name(self) -> str: ...
    @property
    def takes_new_reviews(self) -> bool: ...


def list_without_share[P: Payer](payers: Iterable[P], year_lines: Sequence[Costed]) -> list[P]:
    """Return the reviewing departments that pay a share of none of the year's lines."""
    sharing = {payer_id for line in year_lines for payer_id, minor in line.shares.items() if minor}
    return [payer for payer in payers if payer.takes_new_reviews and payer.id not in sharing]


def list_general_funders[P: Payer](income: Income | None, payers: Iterable[P], year_lines: Sequence[Costed]) -> list[P]:
    """Return the departments that review every line."""
    if income is None:
        return []
    granting = {code for source in income.sources if source.minor for code in source.payers}
    return [payer for payer in list_without_share(payers, year_lines) if payer.code in granting]


def with_reviewers(line: SubjectDraft, department_ids: Collection[int]) -> SubjectDraft:
    return replace(line, shares=dict.fromkeys(department_ids, 0) | dict(line.shares))


def without_reviewers(line: SubjectDraft) -> SubjectDraft:
    return replace(line, shares={payer_id: minor for payer_id, minor in line.shares.items() if minor})


def names_any_ministry(name: str) -> bool:
    """Return whether a row says that it is a ministry's grant and not whose, as "Ministry grant 2027" does."""
    vocabulary = words_of("budget_rows")
    general = vocabulary["ministries"] | vocabulary["grants"] | vocabulary["filler"] | vocabulary["from"]
    return speaks_of("ministries", name) and all(word in general or word.isdecimal() for word in plain_words(name))


def list_rows_of_unknown_ministries(income: Income | None, payers: Sequence[Payer]) -> list[str]:
    """Return the names of the rows that speak of a ministry, and belong to no payer that Govern knows."""
    if income is None:
        return []
    # While a department has yet to be asked about, the row may be its grant.
    if any(payer.takes_new_reviews and income.leaves_open(payer.code) for payer in payers):
        return []
    names = [source.name for source in income.unclaimed if speaks_of("ministries", source.name)]
    return [name for name in names if not any(mentions(name, payer.name) for payer in payers)]

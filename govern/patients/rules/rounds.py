"""When a round may open, take answers and show its result."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold

MOST_MARKETS = 12
LONGEST_MARKET = 60
YEARS_BACK = 10


@dataclass(frozen=True, slots=True)
class Question:
    """What a round asks, of which categories of members (by id), and until when."""

    patient_categories: frozenset[int]
    night_categories: frozenset[int]
    markets: tuple[str, ...]
    closes_on: date


def earliest_result_on(year: int) -> date:
    """Three months after the year's end. Competitors may share what is past, not how business is going now."""
    return date(year + 1, 4, 1)


def may_ask_about(year: int | None, today: date) -> bool:
    return year in range(today.year - YEARS_BACK, today.year)


def check_year(year: int, taken: Collection[int], today: date) -> None:
    if year >= today.year:
        raise InputError(_("You can only request figures for a year that has ended."))
    if not may_ask_about(year, today):
        raise InputError(_("Choose one of the last ten years."))
    # Two sums of one year would give away whoever answered only once.
    if year in taken:
        raise RuleBrokenError(_("Members have already been asked for their %(year)s figures.", year=str(year)))


def check_question(question: Question, today: date) -> None:
    if not question.patient_categories:
        raise InputError(_("Choose the categories of members that treat patients."))
    if question.closes_on < today:
        raise InputError(_("The deadline for responses cannot be in the past."))
    if len(question.markets) > MOST_MARKETS:
        raise InputError(
            _(
                "List no more than %(most)s markets. Leave out small markets, as their figures cannot be shown.",
                most=MOST_MARKETS,
            )
        )
    seen = set()
    for market in question.markets:
        if len(market) > LONGEST_MARKET:
            raise InputError(
                _("Enter one market per line, with no more than %(most)s characters on each line.", most=LONGEST_MARKET)
            )
        if fold(market) in seen:
            raise InputError(_("%(name)s appears twice. List each market only once.", name=market))
        seen.add(fold(market))


def check_change_after_answers(before: Question, after: Question) -> None:
    """Refuse a change that would make the answers so far mean something else."""
    if after.markets != before.markets:
        raise RuleBrokenError(_("The markets cannot be changed once a member has answered."))
    keeps_patients = before.patient_categories <= after.patient_categories
    keeps_nights = before.night_categories <= after.night_categories
    if not (keeps_patients and keeps_nights):
        raise RuleBrokenError(_("Once a member has answered, you can add categories but not remove them."))


def first_day_of_result(year: int, closes_on: date) -> date:
    """Return the first day on which the result may appear."""
    day_after_closing = date.fromordinal(closes_on.toordinal() + 1)
    return max(day_after_closing, earliest_result_on(year))

"""Where minutes contradict themselves. These are hints for whoever circulates them, never an obstacle."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from enum import StrEnum
from functools import cache
from typing import NamedTuple

from babel import Locale

from govern.kernel.texts import fold

LANGUAGES = ("en", "de", "es", "fr", "pt", "tr")
"""Languages whose names of months are understood in a day that is written out."""
OPENING_PARAGRAPHS = 12
_YEAR_FIRST = r"\b(?P<y>\d{4})-(?P<m>\d{1,2})-(?P<d>\d{1,2})\b"

_DAY_FIRST = r"\b(?P<D>\d{1,2})[./](?P<M>\d{1,2})[./](?P<Y>\d{4})\b"

_NUMBERS = re.compile(f"{_YEAR_FIRST}|{_DAY_FIRST}")
_WORDS = re.compile(r"\b(\d{1,2})\.?(?:st|nd|rd|th)?\s+(?:de\s+|of\s+)?([^\W\d_]{3,})\s+(?:de\s+)?(\d{4})\b")


class Doubt(StrEnum):
    """The kinds of contradiction."""

    SILENT = "silent"
    VOTED_AWAY = "voted_away"
    NAMED_AWAY = "named_away"
    OTHER_DAY = "other_day"
    NO_CHAIR = "no_chair"


class Hint(NamedTuple):
    """One contradiction. ``item`` is the number of the agenda item, 0 for the attendance; ``who`` holds names or a
    day.
    """

    doubt: Doubt
    item: int
    who: str


class ListedPerson(NamedTuple):
    """Somebody on the attendance list. ``key`` is the member or seat whose vote they cast."""

    name: str
    key: int | None
    came: bool
    presides: bool


class MinutedItem(NamedTuple):
    """An item with its minutes and the days on which the tasks agreed under it are due.

    ``voters`` maps the key of each member or seat to its name and whether it voted, for votes held during the
    meeting.
    """

    position: int
    minute: str
    due: Sequence[date]
    voters: Mapping[int, tuple[str, bool]]


def find_hints(people: Sequence[ListedPerson], items: Sequence[MinutedItem]) -> list[Hint]:
    """Return everything that a reader of the minutes would stumble over, in the order of the agenda."""
    hints = []
    if not any(person.presides for person in people):
        # This hint is about the attendance list, so it names no item and nobody.
        hints.append(Hint(Doubt.NO_CHAIR, item=0, who=""))

    absent_people = [person for person in people if not person.came]
    present_keys = {person.key for person in people if person.came}
    # A member whose delegate stayed away is still present if its deputy came.
    absent_keys = {person.key for person in absent_people} - present_keys
    for item in items:
        hints += _find_vote_hints(item, present_keys, absent_keys)
        for person in absent_people:
            if re.search(rf"\b{re.escape(_surname(person.name))}\b", item.minute):
                hints.append(Hint(Doubt.NAMED_AWAY, item.position, person.name))
        days = set(days_in(item.minute))
        # The text names days, but none on which a task of the item is due, so one of them may be mistyped.
        if days and item.due and days.isdisjoint(item.due):
            hints.append(Hint(Doubt.OTHER_DAY, item.position, min(days).isoformat()))
    return hints


def _find_vote_hints(item: MinutedItem, came: Collection[int | None], away: Collection[int | None]) -> Iterator[Hint]:
    """Yield a hint for those who came and did not vote, and one for each who voted although recorded as absent."""
    silent = [name for key, (name, voted) in item.voters.items() if key in came and not voted]
    if silent:
        yield Hint(Doubt.SILENT, item.position, ", ".join(silent))
    for key, (name, voted) in item.voters.items():
        if voted and key in away:
            yield Hint(Doubt.VOTED_AWAY, item.position, name)


def _surname(name: str) -> str:
    words = name.split()
    return words[-1] if words else name


def find_other_day(paragraphs: Sequence[str], held_on: date) -> date | None:
    """Return the first day that the opening of a document names, unless it names the day of the meeting too."""
    opening = paragraphs[:OPENING_PARAGRAPHS]
    days = [day for paragraph in opening for day in days_in(paragraph)]
    # 2/12/2027 may have its month first.
    is_named = any(day.year == held_on.year and {day.month, day.day} == {held_on.month, held_on.day} for day in days)
    if not days or is_named or any(_may_spell_out(paragraph, held_on) for paragraph in opening):
        return None
    return days[0]


def _may_spell_out(text: str, day: date) -> bool:
    """Return whether a text names the month of ``day`` outside any date in figures.

    Formal minutes begin "aos oito dias do mês de fevereiro de dois mil e vinte e sete".
    """
    # Short names such as "mar" and "set" are ordinary words too.
    words = re.findall(r"\w{4,}", fold(_WORDS.sub("", text)))
    return any(_month_numbers().get(word) == day.month for word in words)


def days_in(text: str) -> Iterator[date]:
    """Yield the days that a text names with their year: 2027-01-31, 31.1.2027, 31 de janeiro de 2027."""
    for numbers in _NUMBERS.finditer(text):
        year = numbers["y"] or numbers["Y"]
        month = numbers["m"] or numbers["M"]
        day = numbers["d"] or numbers["D"]
        # Figures such as 31.2.2027 only look like a day.
        with suppress(ValueError):
            yield date(int(year), int(month), int(day))
    for day, month_name, year in _WORDS.findall(text):
        if month := _month_numbers().get(fold(month_name)):
            with suppress(ValueError):
                yield date(int(year), month, int(day))


@cache
def _month_numbers() -> dict[str, int]:
    """Return the number of each month by its name. The locale data takes 8 MB, so it is loaded on first use."""
    numbers = {}
    for language in LANGUAGES:
        for width in ("wide", "abbreviated"):
            for number, name in Locale(language).months["format"][width].items():
                numbers[fold(name.rstrip("."))] = number
    return numbers

"""What headings say: the words are data, in ``govern.words``."""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import lru_cache
from typing import Any

import govern.words
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words

Words = Mapping[str, Collection[str]]
"""Field -> its headings."""
Understood = Callable[[Sequence[str]], int]
"""How many headings of a row are understood."""
SETTINGS = (
    "own_accounts",
    "date_order",
    "decimal",
    "delimiter",
    "encoding",
    "skip",
    "money_in",
    "money_out",
    "directions",
    "country",
    "account_currency",
)
"""What a map of columns may say of the whole file; the last two hold only where the file does not tell."""


class UndecidedError(InputError):
    """A table leaves open what a map can say: its columns, the order of its days, its decimal mark."""


def words_of(kind: str) -> dict[str, frozenset[str]]:
    """Return the known headings of each field, for one kind of table."""
    return govern.words.words_of(kind)


@lru_cache(maxsize=4096)
def key_of(heading: str) -> str:
    """Return a heading as it is compared: plain letters and digits, with one blank between words."""
    return " ".join(plain_words(heading))


def understood_by(words: Words) -> Understood:
    """Return a function that counts the headings of a row that are among these words."""
    known: set[str] = set()
    for headings in words.values():
        known.update(map(key_of, headings))
    return lambda cells: len([cell for cell in cells if key_of(cell) in known])


def said_columns(headers: Sequence[str], fields: Collection[str], given: Mapping[str, Any]) -> dict[int, str]:
    """Return the field of each column that a map names, as heading -> field or field -> heading or number.

    The field "" leaves a column out. Raise InputError for a column or a field that does not exist.
    """
    places = {f"column {place}": place - 1 for place in range(1, len(headers) + 1)}
    # Read backwards, so that of two equal headings the first one stays.
    places |= {key_of(heading): place for place, heading in reversed(list(enumerate(headers)))}
    found: dict[int, str] = {}
    faults = []
    for left, right in given.items():
        if left in SETTINGS or (right == "" and key_of(left) not in places):
            continue
        if isinstance(right, int) and left in fields and 0 < right <= len(headers):
            found[right - 1] = left
        elif (right in fields or right == "") and key_of(left) in places:
            found[places[key_of(left)]] = right
        elif left in fields and key_of(str(right)) in places:
            found[places[key_of(str(right))]] = left
        elif left in fields or right in fields:
            heading = right if left in fields else left
            faults.append(_("The mapping refers to a column '%(heading)s' that is not in the file.", heading=heading))
        else:
            faults.append(
                _(
                    "The mapping pairs '%(left)s' with '%(right)s', but neither is a known field. "
                    "The available fields are %(fields)s.",
                    left=left,
                    right=right,
                    fields=", ".join(fields),
                )
            )
    if faults:
        raise InputError(faults)
    return found


def check_map(given: Mapping[str, str], fields: Collection[str], many: Collection[str] = ()) -> None:
    """Refuse a map of heading -> field that gives one field to two columns, unless it is one of ``many``."""
    named = [name for heading, name in given.items() if name and heading not in SETTINGS]
    twice = sorted({name for name in named if named.count(name) > 1} - set(many))
    if twice or not set(named) <= set(fields):
        faults = [
            _("Two columns are marked as containing the %(name)s. Choose one of them.", name=name) for name in twice
        ]
        raise InputError(faults or _("A column is assigned to a field that this type of table does not have."))


def columns_by(headers: Sequence[str], words: Words, given: Mapping[str, Any]) -> dict[int, str]:
    """Return the field of each column: as a map says, and for every other field the first column with its heading."""
    fields = said_columns(headers, words.keys(), given)
    for place, heading in enumerate(headers):
        if place in fields:
            continue
        for name, headings in words.items():
            if key_of(heading) in headings and name not in fields.values():
                fields[place] = name
                break
    # A column that the map leaves out has kept its place until now, so that its heading could not claim a field.
    return {place: name for place, name in fields.items() if name}

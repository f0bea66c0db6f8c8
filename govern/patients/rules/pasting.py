"""Read cells pasted from a spreadsheet into the fields of an answer. The member checks them before sending."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.patients.rules.figures import read_count

_SEPARATOR = re.compile(r"[\t;]")
NAME_AND_NUMBER = 2


class Pasted(NamedTuple):
    numbers: Mapping[str, int]
    """By the name of the field."""
    unused: Sequence[str]
    """The names of the rows that fit no field."""


def read_pasted(text: str, labels: Mapping[str, Sequence[str]]) -> Pasted:
    """Read names with one number each, in rows or in columns. ``labels``: for each field, the names that mean it."""
    fields = {}
    for field_name, names in labels.items():
        for name in names:
            fields[_key(name)] = field_name

    numbers: dict[str, int] = {}
    unused = []
    for name, cell in _list_pairs(text):
        field = fields.get(_key(name))
        if field is None:
            unused.append(name)
            continue
        number = read_count(cell)
        if number is None:
            raise InputError(_("%(name)s has no whole number beside it. Enter 0 if you had none.", name=name))
        if field in numbers:
            raise InputError(_("%(name)s appears twice. Paste each row only once.", name=name))
        numbers[field] = number
    if not numbers:
        raise InputError(
            _("None of the pasted names matches a field on this form. Use the names above, or type the numbers.")
        )
    return Pasted(numbers, unused)


def _list_pairs(text: str) -> list[tuple[str, str]]:
    rows = []
    for line in text.splitlines():
        if line.strip():
            rows.append([cell.strip() for cell in _SEPARATOR.split(line.rstrip())])

    # One row of names above one row of numbers.
    if len(rows) == NAME_AND_NUMBER and len(rows[0]) == len(rows[1]):
        names, cells = rows
        if all(read_count(cell) is not None for cell in cells):
            return list(zip(names, cells, strict=True))

    # With two columns of numbers, such as two years, taking either would be a guess.
    if any(len(row) > NAME_AND_NUMBER for row in rows) or all(len(row) == 1 for row in rows):
        raise InputError(_("Paste two columns: the names, and one number beside each."))
    pairs = []
    for name, *cells in rows:
        pairs.append((name, "".join(cells)))
    return pairs


def _key(name: str) -> str:
    return " ".join(plain_words(name))

"""What the headings of banks' CSV exports mean, in the languages they come in."""

import re
from collections.abc import Collection, Mapping, Sequence

from govern.bankfiles.currencies import SIGNS, currency_in
from govern.tables.headings import key_of, words_of

HEADINGS = words_of("bank")
FIELDS = tuple(HEADINGS)
CELLS = words_of("bank_cells")
"""Words that tell what a row is; ``totals`` stand in rows that are no movements but balances and sums."""
MANY = {"reference", "kind", "status"}
"""Fields that may stand in several columns; their texts are joined."""


def meaning(heading: str) -> str | None:
    """The field a heading means, or None."""
    key = re.sub(r"( en| in)? euros?$", "", key_of(heading))
    for text in (key, _without_currency(heading, key), re.sub(r"( zeile)? ?\d{1,2}$", "", key)):
        for name, words in HEADINGS.items():
            if text and text in words:
                return name
    return None


def _without_currency(heading: str, key: str) -> str:
    code = currency_in(heading)
    if code is None:
        return key
    signs = {key_of(sign) for sign, meant in SIGNS.items() if meant == code}
    return " ".join(word for word in key.split() if word not in {code.lower(), "in", "w", *signs})


def meanings(headings: Sequence[str]) -> dict[int, str]:
    """Column -> field. Of several columns for one field the first counts, unless texts of it are joined."""
    found: dict[int, str] = {}
    for place, heading in enumerate(headings):
        name = meaning(heading)
        if name == "account" and "iban" in key_of(heading):
            # Banks that give the account a number of their own as well are recognised by its IBAN.
            found = {other: field for other, field in found.items() if field != name}
        if name is not None and (name in MANY or name not in found.values()):
            found[place] = name
    found |= _paid_and_left(headings, found)
    values = set(found.values())
    if "date" not in values and "value_date" in values:
        place = next(place for place, name in found.items() if name == "value_date")
        found[place] = "date"
    return found


def _paid_and_left(headings: Sequence[str], found: Mapping[int, str]) -> dict[int, str]:
    """Payment services state the amount paid, their fee, and the net amount, which is what the account received."""
    places = [place for place, heading in enumerate(headings) if meaning(heading) == "amount"]
    net = [place for place in places if _without_currency(headings[place], key_of(headings[place])) in CELLS["net"]]
    paid = [place for place in places if place not in net]
    return {net[0]: "amount", paid[0]: "gross"} if net and paid and "fee" in found.values() else {}


def enough(fields: Collection[str]) -> bool:
    """Whether columns of these fields make a statement: a date and an amount."""
    return "date" in fields and ("amount" in fields or "debit" in fields or "credit" in fields)

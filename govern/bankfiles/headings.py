"""What the headings of banks' CSV exports mean, in the languages they come in."""

import re
from collections.abc import Collection, Mapping, Sequence
from functools import lru_cache

from govern.bankfiles.currencies import SIGNS, currency_in
from govern.tables.headings import key_of
from govern.words import words_of

HEADINGS = words_of("bank")
FIELDS = tuple(HEADINGS)
CELLS = words_of("bank_cells")
"""Words that tell what a row is; ``totals`` stand in rows that are no movements but balances and sums."""
MANY = {"reference", "kind", "status"}
"""Fields that may stand in several columns; their texts are joined."""

LETTERS = words_of("bank_letters")
"""The letters for money in and money out, such as "h s", with the headings under which they mean that."""


def direction_of(mark: str, heading: str) -> int:
    """Return 1 for a mark that says money in, -1 for money out, or 0. It is a guess unless ``is_plain_direction``."""
    key = _key_of_mark(mark)
    if direction := _direction_of_letter(key, heading):
        return direction
    if key in CELLS["credit"]:
        return 1
    if key in CELLS["debit"]:
        return -1
    return 0


def is_plain_direction(mark: str, heading: str) -> bool:
    """Return whether a mark can mean one direction only: a known word or sign, or a letter of the heading's language.

    A is money in under "Borç/Alacak" and money out under "Af/Bij".
    """
    key = _key_of_mark(mark)
    if len(key) == 1 and key.isalpha():
        return _direction_of_letter(key, heading) != 0
    return direction_of(mark, heading) != 0


def _key_of_mark(mark: str) -> str:
    sign = mark.strip()
    # ``key_of`` keeps only letters and digits, and would lose a bare sign.
    if sign in {"+", "-"}:
        return sign
    return key_of(mark)


@lru_cache(maxsize=256)
def _direction_of_letter(letter: str, heading: str) -> int:
    key = _without_currency(heading, key_of(heading))
    for letters, headings in LETTERS.items():
        if key in headings:
            money_in, money_out = letters.split()
            return {money_in: 1, money_out: -1}.get(letter, 0)
    return 0


def meaning(heading: str) -> str | None:
    """Return the field that a heading means, or None."""
    key = re.sub(r"( en| in)? euros?$", "", key_of(heading))
    # Banks spread a long text over columns that they number.
    without_number = re.sub(r"( zeile)? ?\d{1,2}$", "", key)
    for text in (key, _without_currency(heading, key), without_number):
        for name, words in HEADINGS.items():
            if text and text in words:
                return name
    return None


def _without_currency(heading: str, key: str) -> str:
    """Return the key of a heading without the currency that it names: "betrag" for "Betrag in EUR"."""
    code = currency_in(heading)
    if code is None:
        return key
    signs = {key_of(sign) for sign, meant in SIGNS.items() if meant == code}
    return " ".join(word for word in key.split() if word not in {code.lower(), "in", "w", *signs})


def meanings(headings: Sequence[str]) -> dict[int, str]:
    """Return the field of each column. Of several columns for one field the first counts, except for MANY."""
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
        # Some banks state only the day of value, which then has to serve as the day of booking.
        found[place] = "date"
    return found


def _paid_and_left(headings: Sequence[str], found: Mapping[int, str]) -> dict[int, str]:
    """Return the columns of the net and the gross amount, in a table that has both and a fee; or else {}.

    Payment services state all three, and the net amount is what the account received.
    """
    places = [place for place, heading in enumerate(headings) if meaning(heading) == "amount"]
    net = [place for place in places if _without_currency(headings[place], key_of(headings[place])) in CELLS["net"]]
    paid = [place for place in places if place not in net]
    if net and paid and "fee" in found.values():
        return {net[0]: "amount", paid[0]: "gross"}
    return {}


def enough(fields: Collection[str]) -> bool:
    """Return whether columns of these fields make a statement: a date and an amount."""
    return "date" in fields and ("amount" in fields or "debit" in fields or "credit" in fields)

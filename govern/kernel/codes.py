"""Short codes that Govern makes from names, so that nobody has to invent one."""

from collections.abc import Iterable
from textwrap import wrap

from govern.kernel.texts import plain_words

LONGEST_STEM = 16
"""Leaves room for a number within the 20 characters of a code."""


def make_code(name: str, taken: Iterable[str]) -> str:
    """Return a code such as BOARD, or BOARD-2 where that is ``taken`` in capitals or small letters."""
    words = " ".join(word for word in plain_words(name) if word.isascii())
    # A name in another script leaves no word.
    first_words = wrap(words or "code", LONGEST_STEM)[0]
    stem = "-".join(first_words.upper().split())
    used = {code.upper() for code in taken}
    code = stem
    number = 1
    while code in used:
        number += 1
        code = f"{stem}-{number}"
    return code

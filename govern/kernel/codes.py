"""Short codes that Govern makes from names, so that nobody has to invent one."""

from collections.abc import Iterable
from textwrap import wrap

from govern.kernel.texts import plain_words

ROOM_FOR_NUMBER = 4


def make_code(name: str, taken: Iterable[str], *, longest: int = 20) -> str:
    """Return a code such as BOARD, or BOARD-2 where that is ``taken`` in capitals or small letters."""
    words = " ".join(word for word in plain_words(name) if word.isascii())
    # A name in another script leaves no word.
    first_words = wrap(words or "code", longest - ROOM_FOR_NUMBER)[0]
    stem = "-".join(first_words.upper().split())
    used = {code.upper() for code in taken}
    code = stem
    number = 1
    while code in used:
        number += 1
        code = f"{stem}-{number}"
    return code

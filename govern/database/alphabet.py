"""Names in the order of the reader's alphabet, in Python and in SQL.

This is for lists that people look through. What is stored, hashed or built once uses ``fold`` and ``Folded``, which are
the same for every reader.
"""

from typing import Any

from flask_babel import get_locale
from sqlalchemy import func

from govern.database.columns import Folded
from govern.kernel.texts import fold

OWN_LETTERS = {
    "es": {"ñÑ": "n"},
    "tr": {"çÇ": "c", "ğĞ": "g", "ıI": "h", "öÖ": "o", "şŞ": "s", "üÜ": "u"},
}
"""By language, the letters that have a place of their own, and the letter that each follows."""


def _replacements() -> dict[str, str]:
    own_letters = OWN_LETTERS.get(get_locale().language, {})
    replacements: dict[str, str] = {}
    for letters, follows in own_letters.items():
        # The tilde sorts after z, so "c~" comes between every c and d.
        replacements |= dict.fromkeys(letters, f"{follows}~")
    return replacements


def sort_key(name: str) -> str:
    for letter, replacement in _replacements().items():
        name = name.replace(letter, replacement)
    return fold(name)


def alphabetical(column: Any) -> Folded:
    for letter, replacement in _replacements().items():
        column = func.replace(column, letter, replacement)
    return Folded(column)

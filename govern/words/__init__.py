"""The words that Govern looks for in what people upload or type, with one file for each language. Pure.

Nobody is asked which language a file is in, so the words of all languages count together. How they combine into a
heading, a date or a sentence is grammar, and stays with the code that reads it.
"""

import re
import tomllib
from collections.abc import Iterable
from functools import cache
from importlib.resources import files

_ACCENTED = {"a": "áàâãä", "c": "ç", "e": "éèê", "g": "ğ", "i": "íîı", "n": "ñ", "o": "óôõö", "s": "ş", "u": "úûü"}


@cache
def read_languages() -> dict[str, dict[str, dict[str, str]]]:
    """Return the tables of each file by its language. English comes first, and so sets the order of the keys."""
    languages: dict[str, dict[str, dict[str, str]]] = {"en": {}}
    for file in sorted(files(__name__).iterdir(), key=lambda file: file.name):
        if file.name.endswith(".toml"):
            languages[file.name.removesuffix(".toml")] = tomllib.loads(file.read_text(encoding="utf-8"))
    return languages


def split_entries(listed: str) -> list[str]:
    return " ".join(listed.split()).split(", ")


@cache
def words_of(kind: str) -> dict[str, frozenset[str]]:
    """Return the entries of each key of one table, from all languages. Raise KeyError if there is no such table."""
    found: dict[str, frozenset[str]] = {}
    for tables in read_languages().values():
        for key, listed in tables.get(kind, {}).items():
            found[key] = found.get(key, frozenset()).union(split_entries(listed))
    if not found:
        raise KeyError(kind)
    return found


def words_in(language: str, kind: str, key: str) -> list[str]:
    """Return the entries of one language in their order, or the English ones if it has no file."""
    languages = read_languages()
    return split_entries(languages.get(language, languages["en"])[kind][key])


def pattern_of(kind: str, key: str) -> re.Pattern[str]:
    """Return a pattern that finds the entries of one key as whole words."""
    return re.compile(rf"\b{any_of(words_of(kind)[key])}\b")


def any_of(entries: Iterable[str]) -> str:
    """Return a regular expression for any of these entries, whatever their capitals and accents.

    It captures nothing, and the caller says where words begin and end. A star stands for any letters.
    """
    longest_first = sorted(entries, key=lambda entry: (-len(entry), entry))
    patterns = ["".join(map(_pattern_of_sign, entry)) for entry in longest_first]
    return f"(?i:{'|'.join(patterns)})"


def _pattern_of_sign(sign: str) -> str:
    if sign == "*":
        # No word is longer, and without a limit a run of letters would be tried again from each of them.
        return r"\w{0,60}"
    if sign == " ":
        return r"\s+"
    if sign in _ACCENTED:
        return f"[{sign}{_ACCENTED[sign]}]"
    return re.escape(sign)

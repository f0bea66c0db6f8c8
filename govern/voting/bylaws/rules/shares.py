"""Shares as by-laws print them, read into exact fractions. Pure."""

import re
from fractions import Fraction
from math import floor
from unicodedata import decomposition, normalize

from govern.counting.numbers import MOST_DIGITS, NumberFormatError, share_words, shorten

_DIGITS = rf"([0-9]{{1,{MOST_DIGITS}}})"
_DECIMAL = re.compile(rf"{_DIGITS}(?:[.,]{_DIGITS})? ?(%|per ?cent)?")
_FRACTION = re.compile(rf"{_DIGITS} ?/ ?{_DIGITS}")
_MIXED = re.compile(rf"{_DIGITS} {_DIGITS} ?/ ?{_DIGITS} ?(?:%|per ?cent)")
_THIRDS = (Fraction(1, 3), Fraction(2, 3))
_SAID = {share_words(each): each for each in (*_THIRDS, Fraction(1, 2), Fraction(1, 4), Fraction(3, 4), Fraction(1))}


def read_share(text: str) -> Fraction:
    """The fraction that ``75 %``, ``2 / 3``, ``⅔``, ``66 2/3 %``, ``0,5`` or ``two thirds`` stands for.

    It may be above 1. Raises NumberFormatError for what is no share.
    """
    plain = _plain(text)
    if found := _DECIMAL.fullmatch(plain):
        whole, decimals, percent = found.groups()
        return Fraction(f"{whole}.{decimals or 0}") / (100 if percent else 1)
    if (found := _FRACTION.fullmatch(plain)) and int(found[2]):
        return Fraction(int(found[1]), int(found[2]))
    if (found := _MIXED.fullmatch(plain)) and int(found[3]):
        return (int(found[1]) + Fraction(int(found[2]), int(found[3]))) / 100
    if (said := plain.replace("-", " ")) in _SAID:
        return _SAID[said]
    raise NumberFormatError(f"is {shorten(text)}, not a share such as 2/3 or 75 %")


def third_meant(text: str) -> Fraction | None:
    """The third that a rounded or cut number such as ``66.67 %`` or ``0,33`` may stand for; None for all else."""
    found = _DECIMAL.fullmatch(_plain(text))
    if found is None:
        return None
    places = len(found[2] or "") + (2 if found[3] else 0)
    if places < 2:  # noqa: PLR2004 - 0.7 is seven tenths
        return None
    typed, scale = read_share(text) * 10**places, 10**places
    return next((third for third in _THIRDS if typed in {floor(third * scale), round(third * scale)}), None)


def _plain(text: str) -> str:
    """Signs such as ⅔ or a narrow space in the characters of a keyboard."""
    apart = "".join(f" {each} " if decomposition(each).startswith("<fraction>") else each for each in text)
    typed = normalize("NFKC", apart).replace("\N{FRACTION SLASH}", "/").replace("\N{DIVISION SLASH}", "/")
    return " ".join(typed.casefold().split())

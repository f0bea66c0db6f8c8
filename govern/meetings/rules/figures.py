"""The figures in a text, compared by their value: "2,000", "2 000" and "2000.00" are the same."""

import re

FIGURE = re.compile(r"\d+(?:[.,]\d+|[ \u00a0\u202f]\d{3}(?!\d))*")
_THOUSANDS = re.compile(r"[., \u00a0\u202f](?=\d{3}(?!\d))")
_NO_CENTS = re.compile(r"[.,]00?$")
_YEAR = re.compile(r"(?:19|20)\d\d")
AMOUNT_DIGITS = 3
"""Shorter figures are often days, counts or the numbers of items, which turn up all over minutes."""


def plain_figure(figure: str) -> str:
    return _NO_CENTS.sub("", _THOUSANDS.sub("", figure)).replace(",", ".")


def read_figures(text: str) -> set[str]:
    return {plain_figure(figure) for figure in FIGURE.findall(text)}


def read_amounts(text: str) -> set[str]:
    """Return the figures that are long enough not to be equal by chance, except for what is written as a year."""
    figures = {plain_figure(figure) for figure in FIGURE.findall(text) if not _YEAR.fullmatch(figure)}
    return {figure for figure in figures if len(figure) >= AMOUNT_DIGITS}


def list_replaced_amounts(old: str, new: str, words: str) -> set[str]:
    """Return the amounts of ``words`` that ``old`` states, and in whose place ``new`` has another figure."""
    if read_figures(new) <= read_figures(old):
        return set()
    return (read_amounts(old) & read_figures(words)) - read_figures(new)

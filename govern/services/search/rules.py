"""Words asked for, and the place where they stand. Pure."""

import re

from govern.kernel.texts import fold, plain_words

LONGEST_QUERY = 200
MOST_WORDS = 8
AROUND = 70


def words_of(query: str) -> list[str]:
    """The folded words of what was typed, the first eight; everything else separates words."""
    return plain_words(query[:LONGEST_QUERY])[:MOST_WORDS]


def excerpt(text: str, words: list[str]) -> str:
    """A line of ``text`` around the first of ``words``; its beginning when none stands in it."""
    flat = " ".join(text.split())
    # Folding one letter at a time keeps places comparable.
    folded = "".join(fold(letter)[:1] or " " for letter in flat)
    places = [found.start() for word in words if (found := re.search(rf"\b{re.escape(word)}", folded))]
    start = max(0, min(places, default=0) - AROUND)
    end = min(len(flat), start + 2 * AROUND + 20)
    start = flat.find(" ", start, start + 20) + 1 if start else 0
    shown = flat[start:end].strip()
    return f"{'… ' if start else ''}{shown}{' …' if end < len(flat) else ''}"

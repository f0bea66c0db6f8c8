"""The words of a search, and the line of a text in which they occur."""

import re

from govern.kernel.texts import fold, plain_words

LONGEST_QUERY = 200
MOST_WORDS = 8
AROUND = 70
_UNSPACED = re.compile(r"[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3]")
"""Thai, Lao, Burmese, Khmer, Japanese and Chinese; and Korean, which joins its compounds."""


def is_unspaced(word: str) -> bool:
    """Return whether a word is in a script that does not show where words begin."""
    return _UNSPACED.search(word) is not None


def words_of(query: str) -> list[str]:
    """Return the first eight words of what was typed, folded. Every other character only separates words."""
    return plain_words(query[:LONGEST_QUERY])[:MOST_WORDS]


def excerpt(text: str, words: list[str]) -> str:
    """Return one line of ``text`` around the first place where one of ``words`` occurs; its beginning if none does."""
    flat = " ".join(text.split())
    # Folded one letter at a time, so that a position in the folded text is the same position in the original.
    folded = "".join(fold(letter)[:1] or " " for letter in flat)
    positions = []
    for word in words:
        boundary = "" if is_unspaced(word) else r"\b"
        match = re.search(boundary + re.escape(word), folded)
        if match:
            positions.append(match.start())
    start = max(0, min(positions, default=0) - AROUND)
    end = min(len(flat), start + 2 * AROUND + 20)
    # Begin with a whole word, unless none begins nearby, as within a long address.
    next_space = flat.find(" ", start, start + 20)
    if start and next_space >= 0:
        start = next_space + 1
    line = flat[start:end].strip()
    if start:
        line = f"… {line}"
    if end < len(flat):
        line = f"{line} …"
    return line

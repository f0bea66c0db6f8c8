"""What has become of a paragraph or a figure in the next version of minutes."""

import re
from collections.abc import Collection
from difflib import SequenceMatcher

_FIGURE = re.compile(r"\d+(?:[.,]\d+)*")
SAME_PARAGRAPH = 0.5
"""The share of its words that a paragraph keeps at least, to be known again in the next version."""


def follow_paragraph(paragraph: str, new_paragraphs: Collection[str]) -> str:
    """Return the one among the new paragraphs that this one has become, or "" if it has gone."""
    words = paragraph.split()
    likeness = {other: SequenceMatcher(None, words, other.split()).ratio() for other in new_paragraphs}
    closest = max(sorted(likeness), key=likeness.__getitem__, default="")
    return closest if likeness.get(closest, 0) >= SAME_PARAGRAPH else ""


def list_lines_with_lost_figures(old: str, new: str, words: str) -> list[str]:
    """Return the lines of ``old`` with a figure that ``words`` state too, and that ``new`` no longer has."""
    lost = set(_FIGURE.findall(words)) - set(_FIGURE.findall(new))
    return [line for line in old.splitlines() if not lost.isdisjoint(_FIGURE.findall(line))]

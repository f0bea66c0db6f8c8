"""The words in which two versions of a text differ, each change with a few words around it."""

from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from govern.texts import Part, diff_words

WORDS_AROUND = 6


class Difference(NamedTuple):
    """One passage that changed, as parts that are "same", "removed" or "added"."""

    parts: Sequence[Part]

    @property
    def before(self) -> str:
        return self._without("added")

    @property
    def after(self) -> str:
        return self._without("removed")

    def _without(self, left_out: str) -> str:
        return "".join(words for kind, words in self.parts if kind != left_out).strip()


def list_differences(old: str, new: str) -> list[Difference]:
    """Compare line by line and then word by word, so that a long text with few changes is quick."""
    old_lines = _list_lines(old)
    new_lines = _list_lines(new)
    differences = []
    for change, old_start, old_end, new_start, new_end in SequenceMatcher(None, old_lines, new_lines).get_opcodes():
        before = "\n".join(old_lines[old_start:old_end])
        after = "\n".join(new_lines[new_start:new_end])
        if change != "equal" and before.split() != after.split():
            differences.append(Difference([shorten_part(part) for part in diff_words(before, after)]))
    return differences


def _list_lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


def shorten_part(part: Part, words_around: int = WORDS_AROUND) -> Part:
    """Leave out the middle of a long run of words that have not changed."""
    kind, text = part
    words = text.split(" ")
    if kind != "same" or len(words) <= 3 * words_around:
        return part
    return kind, " ".join([*words[:words_around], "…", *words[-words_around:]])

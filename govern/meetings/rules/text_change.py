"""Which paragraphs of minutes bear on a decision or task, told by what a new version takes away."""

import re
from collections.abc import Sequence
from difflib import SequenceMatcher

from govern.kernel.texts import fold
from govern.meetings.rules.document_cues import states_other_outcome
from govern.meetings.rules.figures import list_replaced_amounts, read_amounts, read_figures

_LONG_WORD = re.compile(r"[^\W\d]{4,}")


class TextChange:
    """The step from one version of minutes to the next, each as its paragraphs."""

    def __init__(self, old: Sequence[str], new: Sequence[str]) -> None:
        self.new_text = "\n".join(new)
        self.new_figures = read_figures(self.new_text)
        # Each run of paragraphs that goes, with the text that takes its place.
        self.replaced: list[tuple[Sequence[str], str]] = []
        for change, start, end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
            if change in {"replace", "delete"}:
                self.replaced.append((old[start:end], "\n".join(new[new_start:new_end])))

    def list_losing_figures(self, words: str) -> list[str]:
        """Return the old paragraphs with a figure of ``words`` that has gone, or with an amount that is replaced."""
        gone = read_figures(words) - self.new_figures
        found = []
        for paragraphs, successor in self.replaced:
            lost = gone | list_replaced_amounts("\n".join(paragraphs), successor, words)
            found += [paragraph for paragraph in paragraphs if lost & read_figures(paragraph)]
        return found

    def list_losing_amounts(self, words: str) -> list[str]:
        figures = read_figures(words)
        return [paragraph for paragraph in self.list_losing_figures(words) if figures & read_amounts(paragraph)]

    def list_losing_words(self, words: str) -> list[str]:
        """Return the old paragraphs with one of these words that has gone, such as the name of a supplier."""
        gone = _read_words(words) - _read_words(self.new_text)
        old = [paragraph for paragraphs, _successor in self.replaced for paragraph in paragraphs]
        return [paragraph for paragraph in old if gone & _read_words(paragraph)]

    def list_turning_outcome(self) -> list[str]:
        """Return the old paragraphs whose successors say "rejected" for "approved", or the other way round."""
        found: list[str] = []
        for paragraphs, successor in self.replaced:
            found += [paragraph for paragraph in paragraphs if states_other_outcome(paragraph, successor)]
        return found


def _read_words(text: str) -> set[str]:
    return set(_LONG_WORD.findall(fold(text)))

"""The terms that a text defines, and the clauses that use one whose meaning changes. It is only ever proposed. Pure."""

import re
from collections import defaultdict
from collections.abc import Sequence

from govern import texts
from govern.kernel.texts import fold
from govern.standards.rules.blocks import Block, Kind
from govern.texts.markers import without_marker
from govern.words import any_of, words_of

_WORDS = r"[^\W\d][\w-]*(?: [\w-]+){0,5}?"
_MEANS = any_of(words_of("texts")["means"])
_DEFINITION = re.compile(
    r"""(?:\w+ ){0,3}["“«\u2018']([^"”»\u2019']{2,60})["”»\u2019']"""
    rf"|({_WORDS})(?: \([^()]*\))?(?: ?: |\.- | [\u2013—] | (?:shall mean|{_MEANS})\b)"
)
"""How a line begins that defines a term: in quotation marks, or before a colon, a dash or "means"."""
_LONGEST_ENDING = 6
"""Letters that a plural or a case may add to a term."""
_SHORTEST_STEM = 4


class ChangedTerms:
    """The terms whose definition is new, gone or different in the later of two texts."""

    def __init__(self, old: Sequence[Block], new: Sequence[Block]) -> None:
        before = _read_definitions(old)
        after = _read_definitions(new)
        changed = [term for term in before | after if before.get(term) != after.get(term)]
        self.terms = {" ".join(_split(term)): term for term in changed}
        self.lengths = sorted({len(_split(term)) for term in changed} - {0}, reverse=True)

    def find_in(self, words: str) -> str:
        """Return a changed term that these words use, or ""."""
        tokens = _split(words) if self.terms else []
        for length in self.lengths:
            for start in range(len(tokens) - length + 1):
                if term := self._match(" ".join(tokens[start : start + length])):
                    return term
        return ""

    def _match(self, phrase: str) -> str:
        shortest = max(len(phrase) - _LONGEST_ENDING, _SHORTEST_STEM)
        stems = [phrase, *(phrase[:end] for end in range(shortest, len(phrase)))]
        return next((self.terms[stem] for stem in stems if stem in self.terms), "")


def _split(words: str) -> list[str]:
    return re.findall(r"\w+", fold(words))


def _read_definitions(blocks: Sequence[Block]) -> dict[str, list[str]]:
    """Return the words of each definition by its term. One paragraph may list many."""
    definitions: defaultdict[str, list[str]] = defaultdict(list)
    for block in blocks:
        if block.kind is Kind.HEADING:
            continue
        term = ""
        for line in texts.plain(block.text).splitlines():
            words = without_marker(line.strip())
            if found := _DEFINITION.match(words):
                term = found[1] or found[2]
            if term:
                definitions[term] += _split(words)
    return definitions

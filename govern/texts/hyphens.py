"""Words that were broken at the end of a line. Pure.

The hyphen of "hos-/pital" goes, and that of "step-/free" stays. The text itself is the dictionary, so this works in any
language. Where it does not settle a word, the guess is named beside the text.
"""

import re

from govern.texts.asides import Aside, Why

BREAK = "\ufffe"
"""Stands for a hyphen at the end of a line, as in PDFium."""
SHORT_TEXT = 150
"""Different words. A text with fewer cannot be expected to repeat one that it breaks."""
SHORTEST_PART = 4
"""Letters. Shorter words, such as "in" and "for", are syllables too."""
_WORD = re.compile(rf"\w+(?:[-{BREAK}]+\w+)*")
_BEGINS_COMPOUND = frozenset({"self", "non", "well", "cross", "half", "post", "vice", "pós", "pré", "não"})
_ENDS_COMPOUND = frozenset({"free", "based", "related", "up", "term", "se", "lhe", "lhes"})
_CONJUNCTIONS = frozenset({"and", "e", "ou", "und", "oder"})


class Hyphens:
    """Mends the broken words of one text, and collects its guesses in ``asides``."""

    def __init__(self, text: str) -> None:
        self.words = {word.lower() for word in _WORD.findall(text)}
        joined = {word.replace(BREAK, "") for word in self.words if BREAK in word}
        # Most word processors break a word only at a hyphen that it has anyway.
        self.breaks_syllables = bool(joined & self.words) or len(self.words) < SHORT_TEXT
        self.asides: list[Aside] = []

    def mend(self, passage: str) -> str:
        if BREAK not in passage:
            return passage
        return _WORD.sub(self._mend_word, passage).replace(BREAK, "-")

    def _mend_word(self, found: re.Match[str]) -> str:
        word = found[0]
        if BREAK not in word:
            return word
        # Portuguese repeats a true hyphen on the next line.
        if f"{BREAK}-" in word:
            return word.replace(BREAK, "")
        for spelling in (word.replace(BREAK, "-"), word.replace(BREAK, "")):
            if spelling.lower() in self.words:
                return spelling
        head, _break, tail = word.partition(BREAK)
        guess = word.replace(BREAK, self._guess_link(head, tail))
        self.asides.append(Aside(Why.HYPHEN, guess))
        return guess

    def _guess_link(self, head: str, tail: str) -> str:
        """Return what stands between the halves of a word that the text has nowhere else."""
        # As in "pre- and aftercare".
        if tail in _CONJUNCTIONS:
            return "- "
        is_one_word = (head + tail).isalpha() and head[-1].isupper() == tail[0].isupper()
        has_known_part = head.lower() in _BEGINS_COMPOUND or tail.lower() in _ENDS_COMPOUND
        are_words = all(len(part) >= SHORTEST_PART and part.lower() in self.words for part in (head, tail))
        if self.breaks_syllables and is_one_word and not has_known_part and not are_words:
            return ""
        return "-"

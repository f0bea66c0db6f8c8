"""Which members the sender's name or the text of a bank line means. Pure.

Banks of many countries have one column of text, which holds the sender too: ``TRF CLINIC NORTH QUOTA 2026``. A name
that stands there in full goes before any that is only similar.
"""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from difflib import SequenceMatcher

from govern.kernel.texts import plain_words

ALIKE_PERCENT = 85
MANY_ALIKE = 25
RAREST = 3
LEAST_LETTERS = 4
COMMON = frozenset(["the", "and", "und", "of", "de", "la", "le", "des", "du", "der", "die", "das"]) | frozenset(
    ["ltd", "gmbh", "inc", "plc", "sa", "ag"]
)


def plain_name(name: str) -> str:
    """A name as it is compared: small letters without accents and without what every company is called."""
    return " ".join(word for word in plain_words(name) if word not in COMMON)


@dataclass(slots=True)
class Names:
    """Names of members, found in what banks write."""

    _names: dict[int, str] = field(default_factory=dict)
    _by_name: dict[str, set[int]] = field(default_factory=lambda: defaultdict(set))
    _by_word: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    _longest: int = 0

    def add(self, member_id: int, name: str) -> None:
        """One more member; one whose name is nothing but common words is never found by it."""
        plain = plain_name(name)
        words = plain.split()
        if not words:
            return
        self._names[member_id] = plain
        self._by_name[plain].add(member_id)
        self._longest = max(self._longest, len(words))
        for word in set(words):
            self._by_word[word].append(member_id)

    def find(self, sender: str, text: str) -> tuple[set[int], set[int]]:
        """Members named by the sender and by the text; similar names only where neither holds one in full."""
        one, other = plain_name(sender).split(), plain_name(text).split()
        senders = self._by_name.get(" ".join(one), set()) or self._inside(one)
        named = self._inside(other)
        return (senders, named) if senders or named else (self._similar(one), self._similar_inside(other))

    def _inside(self, words: list[str]) -> set[int]:
        """Members whose whole name stands among the words, the longest name from each place on."""
        found: set[int] = set()
        start = 0
        while start < len(words):
            ends = range(min(len(words), start + self._longest), start, -1)
            names = ((end, " ".join(words[start:end])) for end in ends)
            end, name = next((one for one in names if one[1] in self._by_name), (start + 1, ""))
            if len(name) >= LEAST_LETTERS:
                found |= self._by_name[name]
            start = end
        return found

    def _similar(self, words: list[str]) -> set[int]:
        """Members whose name is close to the words; compared only with those that share a rare one."""
        known = sorted((w for w in set(words) if w in self._by_word), key=lambda w: (len(self._by_word[w]), w))
        near = {member for word in known[:RAREST] for member in self._sharing(word)}
        return {member for member in near if _is_alike(" ".join(words), self._names[member])}

    def _similar_inside(self, words: list[str]) -> set[int]:
        """Members whose name is close to the words around one that it shares."""
        found: set[int] = set()
        for place, word in enumerate(words):
            for member in self._sharing(word):
                name = self._names[member].split()
                start = max(place - name.index(word), 0)
                if _is_alike(" ".join(words[start : start + len(name)]), self._names[member]):
                    found.add(member)
        return found

    def _sharing(self, word: str) -> list[int]:
        members = self._by_word.get(word, [])
        return members if len(members) <= MANY_ALIKE else []


def _is_alike(one: str, other: str) -> bool:
    """At least 85 of 100 letters in the same order."""
    total = (len(one) + len(other)) * ALIKE_PERCENT
    shared = sum((Counter(one) & Counter(other)).values())
    if 200 * shared < total:
        return False
    same = sum(block.size for block in SequenceMatcher(None, one, other, autojunk=False).get_matching_blocks())
    return 200 * same >= total

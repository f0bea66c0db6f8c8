"""Finding the names of members and people in what banks write."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from itertools import pairwise

from govern.kernel.texts import plain_words

ALIKE_PERCENT = 85
MANY_ALIKE = 25
"""A word in the names of more members, such as "clinic", is no lead to any of them."""
RAREST = 3
LEAST_LETTERS = 4
COMMON = frozenset(["the", "and", "und", "of", "de", "la", "le", "des", "du", "der", "die", "das"]) | frozenset(
    ["ltd", "gmbh", "inc", "plc", "sa", "ag"]
)


def plain_name(name: str) -> str:
    """Return a name in small letters, without accents and without words such as "the" or "Ltd"."""
    return " ".join(word for word in plain_words(name) if word not in COMMON)


def names_person(text: str, person: str) -> bool:
    """Return whether a text has two of a person's names, or one of them beside the initial of another."""
    names = {word for word in plain_name(person).split() if len(word) > 1}
    words = plain_name(text).split()
    found = names.intersection(words)
    if len(found) > 1 or (found and found == names):
        return True
    initials = {name[0] for name in names - found}
    return any(found & set(pair) and initials & set(pair) for pair in pairwise(words))


@dataclass(slots=True)
class Names:
    """An index of the members' names."""

    _names: dict[int, str] = field(default_factory=dict)
    _by_name: dict[str, set[int]] = field(default_factory=lambda: defaultdict(set))
    _by_word: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    _longest: int = 0

    def add(self, member_id: int, name: str) -> None:
        """Index a member. One whose name has only common words is never found by it."""
        plain = plain_name(name)
        words = plain.split()
        if not words:
            return
        self._names[member_id] = plain
        self._by_name[plain].add(member_id)
        self._longest = max(self._longest, len(words))
        for word in set(words):
            self._by_word[word].append(member_id)

    def add_other(self, member_id: int, name: str) -> None:
        """Add a further name, such as that of the group that pays for the member. It counts only in full."""
        if plain := plain_name(name):
            self._by_name[plain].add(member_id)
            self._longest = max(self._longest, len(plain.split()))

    def find(self, sender: str, text: str) -> tuple[set[int], set[int]]:
        """Return the members named by the sender, and those named by the text.

        Similar names count only where neither holds a name in full.
        """
        sender_words = plain_name(sender).split()
        text_words = plain_name(text).split()
        in_sender = self._by_name.get(" ".join(sender_words), set()) or self._inside(sender_words)
        in_text = self._inside(text_words)
        if in_sender or in_text:
            return in_sender, in_text
        return self._similar(sender_words), self._similar_inside(text_words)

    def _inside(self, words: list[str]) -> set[int]:
        """Return the members whose whole name is among the words."""
        members: set[int] = set()
        start = 0
        while start < len(words):
            name = self._longest_name_at(words, start)
            if len(name) >= LEAST_LETTERS:
                members |= self._by_name[name]
            # The words of a name are used up, so "Clinic North Annex" does not also name "North Annex".
            start += len(name.split()) or 1
        return members

    def _longest_name_at(self, words: list[str], start: int) -> str:
        """Return the longest name of a member that begins at this word, or ""."""
        for end in range(min(len(words), start + self._longest), start, -1):
            name = " ".join(words[start:end])
            if name in self._by_name:
                return name
        return ""

    def _similar(self, words: list[str]) -> set[int]:
        """Return the members whose name is close to the words."""
        # Comparing is slow, so only members that share one of the rarest words are compared.
        known = [word for word in set(words) if word in self._by_word]
        known.sort(key=lambda word: (len(self._by_word[word]), word))
        candidates: set[int] = set()
        for word in known[:RAREST]:
            candidates.update(self._sharing(word))
        return {member for member in candidates if _is_alike(" ".join(words), self._names[member])}

    def _similar_inside(self, words: list[str]) -> set[int]:
        """Return the members whose name is close to the words around one that it shares."""
        found: set[int] = set()
        for place, word in enumerate(words):
            for member in self._sharing(word):
                if len(self._names[member]) < LEAST_LETTERS:
                    # So short a name is also an ordinary word of a text, as in "spa weekend".
                    continue
                name = self._names[member].split()
                start = max(place - name.index(word), 0)
                if _is_alike(" ".join(words[start : start + len(name)]), self._names[member]):
                    found.add(member)
        return found

    def _sharing(self, word: str) -> list[int]:
        members = self._by_word.get(word, [])
        return members if len(members) <= MANY_ALIKE else []


def _is_alike(one: str, other: str) -> bool:
    """Return whether two names have at least ALIKE_PERCENT of their letters in the same order."""
    # Each common letter counts in both names, hence 200 for 100 percent.
    needed = (len(one) + len(other)) * ALIKE_PERCENT
    # Counting the common letters in any order is much faster, and rules out most names.
    in_any_order = sum((Counter(one) & Counter(other)).values())
    if 200 * in_any_order < needed:
        return False
    blocks = SequenceMatcher(None, one, other, autojunk=False).get_matching_blocks()
    in_order = sum(block.size for block in blocks)
    return 200 * in_order >= needed

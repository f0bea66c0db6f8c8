"""Two texts side by side, passage by passage. Pure.

Passages are found again by their words, then by their code, then by how much they share: another number or place is no
other text, and layout is no change.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.texts.changes import Part, diff_words
from govern.texts.passages import Passage, read
from govern.texts.words import laid_out, seen

LONGEST = 1_000_000
"""Signs of one text: a book of 400 pages."""
MOST_SHARED = 1_000_000
"""Passages of one text times words of the other, above which what is left over is paired by number alone."""
MOSTLY = 500
"""Thousandths of their words that two passages share when one is shown as the other, changed."""
Key = Callable[[Passage], Hashable | None]


@dataclass(frozen=True, slots=True)
class Change:
    """A passage of the earlier text beside the same one of the later; None where it is new or gone.

    ``parts``: word by word. ``moved``: it says the same, under another heading.
    """

    old: Passage | None
    new: Passage | None
    parts: tuple[Part, ...]
    moved: bool = False

    @property
    def changed(self) -> bool:
        """Whether any word differs; another number is no other word."""
        return self.old is None or self.new is None or self.old.words != self.new.words

    @property
    def renumbered(self) -> str:
        """The number it had, if it has another one now, and otherwise ""."""
        if self.old and self.new and self.old.marker != self.new.marker:
            return self.old.marker.strip()
        return ""

    @property
    def is_place(self) -> bool:
        """Whether it is a heading without a number that is new or gone. That shows in the passages below it."""
        if self.old is not None and self.new is not None:
            return False
        passage = self.new or self.old
        return passage is not None and _is_heading(passage) and not passage.code


def compare(old: str, new: str) -> list[Change]:
    """Return every passage of both texts, in the order of the later one. What is gone is listed where it was."""
    if max(len(old), len(new)) > LONGEST:
        raise InputError(
            _(
                "Govern can only compare texts of up to %(most)s characters. Compare one chapter at a time.",
                most=LONGEST,
            )
        )
    earlier = read(old)
    later = read(new)
    pairs = _pair_passages(earlier, later)
    # A passage below a heading that was only reworded has not moved.
    new_headings = {}
    predecessors = {}
    for old_index, new_index in pairs.items():
        predecessors[new_index] = earlier[old_index]
        if _is_heading(earlier[old_index]):
            new_headings[earlier[old_index].heading] = later[new_index].heading
    # A passage that is gone follows the last one before it that is still there, or None at the top.
    gone_after: dict[int | None, list[Change]] = defaultdict(list)
    last_paired = None
    for index, passage in enumerate(earlier):
        if index in pairs:
            last_paired = pairs[index]
        else:
            gone_after[last_paired].append(Change(passage, None, (("removed", passage.shown),)))
    changes = gone_after[None]
    for index, passage in enumerate(later):
        changes.append(_change(predecessors.get(index), passage, new_headings))
        changes += gone_after[index]
    return changes


def _change(old: Passage | None, new: Passage, headings: Mapping[str, str]) -> Change:
    """Return how a passage of the later text differs from its predecessor. ``headings`` maps old ones to new."""
    if old is None:
        return Change(None, new, (("added", new.shown),))
    if old.words != new.words:
        return Change(old, new, _parts(old, new))
    moved = new.kind not in {"heading", "title"} and headings.get(old.heading, old.heading) != new.heading
    return Change(old, new, (("same", new.shown),), moved)


def _parts(old: Passage, new: Passage) -> tuple[Part, ...]:
    """Compare two passages word by word. Another marker, or capitals all through a heading, is no change."""
    before = laid_out(old.text)
    after = laid_out(new.text)
    if new.kind == "heading" and before.isupper() != after.isupper():
        before = before.upper()
        after = after.upper()
    return tuple((op, seen(words)) for op, words in diff_words(before, after))


def _pair_passages(left: Sequence[Passage], right: Sequence[Passage]) -> dict[int, int]:
    """Return, by index of a passage in the earlier text ``left``, its index in the later one. Surest matches first."""
    pairs: dict[int, int] = {}
    for key in (_words_there, _words, _own_code):
        _match(left, right, pairs, key)
    for is_heading in (True, False):
        _match_alike(left, right, pairs, is_heading=is_heading)
    # The number of a point says least, because it changes with every insertion.
    _match(left, right, pairs, _code)
    return pairs


def _match(left: Sequence[Passage], right: Sequence[Passage], pairs: dict[int, int], key: Key) -> None:
    """Add to ``pairs`` the passages left over that have the same key, in their order. None is no key."""
    taken = set(pairs.values())
    waiting: dict[Hashable, deque[int]] = defaultdict(deque)
    for index, passage in enumerate(right):
        if index not in taken:
            waiting[key(passage)].append(index)
    for index, passage in enumerate(left):
        if index in pairs:
            continue
        wanted = key(passage)
        if wanted is not None and waiting[wanted]:
            pairs[index] = waiting[wanted].popleft()


def _is_heading(passage: Passage) -> bool:
    return passage.kind == "heading"


def _words_there(passage: Passage) -> Hashable:
    """Return a key that is equal for passages with the same words below the same heading."""
    return _is_heading(passage), passage.heading, passage.words


def _words(passage: Passage) -> Hashable:
    return _is_heading(passage), passage.words


def _own_code(passage: Passage) -> Hashable | None:
    """Return the name that a passage keeps for life, such as ``C-05`` or the term it defines, or None without one."""
    if passage.kind == "title":
        return "title"
    if _is_heading(passage):
        return None
    code = passage.code or ""
    if passage.kind == "definition" or code[:1].isupper():
        return code.casefold()
    return None


def _code(passage: Passage) -> Hashable | None:
    if not passage.code:
        return None
    return passage.kind, passage.code.casefold()


def _match_alike(left: Sequence[Passage], right: Sequence[Passage], pairs: dict[int, int], *, is_heading: bool) -> None:
    """Add to ``pairs`` the headings, or the other passages, left over that say mostly the same, the closest first."""
    taken = set(pairs.values())
    old_words = _count_words(left, without=pairs, is_heading=is_heading)
    new_words = _count_words(right, without=taken, is_heading=is_heading)
    old_size = sum(len(words) for words in old_words.values())
    new_size = sum(len(words) for words in new_words.values())
    if len(old_words) * new_size + len(new_words) * old_size > MOST_SHARED:
        return
    candidates = []
    for old_index, before in old_words.items():
        for new_index, after in new_words.items():
            # A word that both have counts in each of them.
            shared = 2 * (before & after).total()
            thousandths = 1000 * shared // max(1, before.total() + after.total())
            if thousandths >= MOSTLY:
                # Of equally close pairs, the one that has moved least comes first.
                candidates.append((thousandths, -abs(old_index - new_index), old_index, new_index))
    for _thousandths, _nearness, old_index, new_index in sorted(candidates, reverse=True):
        if old_index not in pairs and new_index not in taken:
            pairs[old_index] = new_index
            taken.add(new_index)


def _count_words(passages: Sequence[Passage], *, without: Collection[int], is_heading: bool) -> dict[int, Counter[str]]:
    """Return, by index, how often each word occurs in the headings, or in the other passages, that are left over."""
    counts = {}
    for index, passage in enumerate(passages):
        if index not in without and _is_heading(passage) == is_heading:
            counts[index] = Counter(passage.words.casefold().split())
    return counts


def report(changes: Sequence[Change]) -> dict[str, Any]:
    """Return what ``govern compare --json`` prints."""
    result: dict[str, Any] = {"unchanged": 0, "changed": [], "moved": [], "added": [], "removed": []}
    for change in changes:
        passage = change.new or change.old
        if passage is None or change.is_place:
            continue
        if change.old and change.new and change.changed:
            result["changed"].append({"code": passage.code, "old": change.old.shown, "new": change.new.shown})
        elif change.moved:
            result["moved"].append({"code": passage.code, "text": passage.shown})
        elif change.old is None:
            result["added"].append({"code": passage.code, "text": passage.shown})
        elif change.new is None:
            result["removed"].append({"code": passage.code, "text": passage.shown})
        else:
            result["unchanged"] += 1
    return result

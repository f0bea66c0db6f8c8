"""What changed between two texts, and changes taken over into another version. Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Literal, NamedTuple

from govern.texts.clauses import Clause, marker_of
from govern.texts.words import HIDDEN

Op = Literal["same", "added", "removed"]
Part = tuple[Op, str]
MOST_PAIRS = 40_000
"""Words of one passage times words of the other, above which the passage is compared sentence by sentence."""
BETWEEN = f"{HIDDEN[0]}-{HIDDEN[-1]}\\s"
_AROUND = "".join(chr(code) for code in range(0x3001) if chr(code).isspace()) + HIDDEN
_WORDS = re.compile(rf"(?:\d[\d.,]*\d|\w+|[^\w{BETWEEN}])[{BETWEEN}]*|[{BETWEEN}]+")
"""Words with what stands behind them: spaces, and markers that ``words.laid_out`` hid there."""
_PIECES = re.compile(r"\s+|\d[\d.,]*\d|\w+|[^\w\s]")
_SENTENCES = re.compile(r".+?(?:[.;:!?]\s+|\n+|$)", re.DOTALL)


def follow(old: Sequence[Clause], new: Sequence[Clause], rewritten: Clause | None = None) -> Mapping[str, Clause]:
    """Return, by the key of each clause of a text, the same clause in its next version. What is gone is missing.

    A clause is recognised by its words, whether or not it has moved. ``rewritten`` is the clause of ``old`` that was
    given other words in its place; of several that are there now, it becomes the one closest to it.
    """
    old_hashes = [clause.hash for clause in old]
    new_hashes = [clause.hash for clause in new]
    successors: dict[str, Clause] = {}
    matcher = SequenceMatcher(None, old_hashes, new_hashes, autojunk=False)
    for old_start, new_start, size in matcher.get_matching_blocks():
        for offset in range(size):
            successors[old[old_start + offset].key] = new[new_start + offset]
    matched_keys = {clause.key for clause in successors.values()}
    unmatched = [clause for clause in new if clause.key not in matched_keys]
    for clause in old:
        if clause.key in successors:
            continue
        # A clause that has moved is followed only if its words are unique, so that it cannot be mistaken.
        alike = [other for other in unmatched if other.hash == clause.hash]
        if len(alike) == 1 and old_hashes.count(clause.hash) == 1:
            successors[clause.key] = alike[0]
    if rewritten is not None and rewritten.key not in successors:
        # Its new words lie between where it began and the next clause that is still there.
        in_its_place = [clause for clause in unmatched if clause.start >= rewritten.start]
        later = [
            successors[clause.key] for clause in old if clause.start > rewritten.start and clause.key in successors
        ]
        if later:
            in_its_place = [clause for clause in in_its_place if clause.start < later[0].start]
        if in_its_place:
            successors[rewritten.key] = min(in_its_place, key=lambda clause: size_of(rewritten.words, clause.words))
    return successors


def diff_words(old: str, new: str) -> list[Part]:
    """Return what is the same, removed and added, word by word. A difference in spaces alone is none.

    Neighbouring words of one kind are joined, and what is removed comes before what is added in its place.
    """
    return list(_joined(_compare(_WORDS.findall(old), _WORDS.findall(new))))


def _compare(old: Sequence[str], new: Sequence[str]) -> Iterator[Part]:
    """Compare two lists of words. What they share at both ends is cut off first, since matching the rest is slow."""
    old_bare = _bare(old)
    new_bare = _bare(new)
    shortest = min(len(old), len(new))
    head = 0
    while head < shortest and old_bare[head] == new_bare[head]:
        head += 1
    tail = 0
    while head + tail < shortest and old_bare[-1 - tail] == new_bare[-1 - tail]:
        tail += 1
    old_end = len(old) - tail
    new_end = len(new) - tail
    yield "same", _same(old[:head], new[:head])
    yield from _middle(old[head:old_end], new[head:new_end])
    yield "same", _same(old[old_end:], new[new_end:])


def _bare(words: Sequence[str]) -> list[str]:
    """Return the words without the spaces and hidden markers that follow them."""
    return [word.strip(_AROUND) for word in words]


def _same(old: Sequence[str], new: Sequence[str]) -> str:
    """Return the text of words that both versions have, which may differ in the spaces and markers after them."""
    words = []
    for old_word, new_word in zip(old, new, strict=True):
        is_followed_by_marker = new_word.endswith(" ") and new_word.strip() != new_word.strip(_AROUND)
        if is_followed_by_marker:
            words.append(new_word)
        else:
            # The last word of one version has no space after it, but needs one if the other version goes on.
            words.append(max(old_word, new_word, key=len))
    return "".join(words)


def _middle(old: Sequence[str], new: Sequence[str]) -> Iterator[Part]:
    """Compare two lists of words, word by word or, if that would take too long, by sentences first."""
    if len(old) * len(new) > MOST_PAIRS:
        yield from _by_sentences("".join(old), "".join(new))
        return
    matcher = SequenceMatcher(None, _bare(old), _bare(new), autojunk=False)
    for op, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if op == "equal":
            yield "same", _same(old[old_start:old_end], new[new_start:new_end])
        else:
            yield "removed", "".join(old[old_start:old_end])
            yield "added", "".join(new[new_start:new_end])


def _by_sentences(old: str, new: str) -> Iterator[Part]:
    """Compare sentences first, then the words of those that changed. What is still too long is shown as replaced."""
    old_sentences = _SENTENCES.findall(old)
    new_sentences = _SENTENCES.findall(new)
    matcher = SequenceMatcher(None, old_sentences, new_sentences, autojunk=False)
    for op, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        before = "".join(old_sentences[old_start:old_end])
        if op == "equal":
            yield "same", before
            continue
        after = "".join(new_sentences[new_start:new_end])
        old_words = _WORDS.findall(before)
        new_words = _WORDS.findall(after)
        if len(old_words) * len(new_words) <= MOST_PAIRS:
            yield from _middle(old_words, new_words)
        else:
            yield "removed", before
            yield "added", after


def _joined(parts: Iterator[Part]) -> Iterator[Part]:
    """Join neighbouring parts, so that between two unchanged ones there is at most one removed and one added."""
    pending: dict[Op, str] = {"same": "", "removed": "", "added": ""}
    for op, text in parts:
        if not text:
            continue
        if op == "same" and (pending["removed"] or pending["added"]):
            yield from _not_empty(pending)
            pending = {"same": "", "removed": "", "added": ""}
        pending[op] += text
    yield from _not_empty(pending)


def _not_empty(texts: Mapping[Op, str]) -> list[Part]:
    return [(op, text) for op, text in texts.items() if text]


class _Edit(NamedTuple):
    """Words ``start`` to ``end`` of a passage give way to ``words``."""

    start: int
    end: int
    words: tuple[str, ...]


def _edits(base: Sequence[str], changed: Sequence[str]) -> list[_Edit]:
    """Return the edits that turn the words ``base`` into ``changed``."""
    # In a long passage, frequent words are not used as anchors, which is much faster.
    is_long = len(base) * len(changed) > MOST_PAIRS
    edits = []
    for op, start, end, new_start, new_end in SequenceMatcher(None, base, changed, autojunk=is_long).get_opcodes():
        if op != "equal":
            edits.append(_Edit(start, end, tuple(changed[new_start:new_end])))
    return edits


def size_of(old: str, new: str) -> int:
    """Return how many words a change takes out and puts in."""
    parts = diff_words(old, new)
    return sum(len(re.findall(r"\w+", text)) for op, text in parts if op != "same")


def merge(base: str, first: str, second: str) -> str | None:
    """Return a passage with two changes to it combined, or None if they touch the same words or the same spot."""
    words = _PIECES.findall(base)
    first_edits = _edits(words, _PIECES.findall(first))
    second_edits = _edits(words, _PIECES.findall(second))
    for edit in first_edits:
        if any(_collide(edit, other) for other in second_edits):
            return None
    # They are applied from the end, so that the positions of the others stay right. An edit that both make counts once.
    for edit in sorted({*first_edits, *second_edits}, reverse=True):
        words[edit.start : edit.end] = edit.words
    return "".join(words)


def carry(base: str, first: str, second: str) -> str | None:
    """Merge two changes to a clause, apart from its number: that is the one of ``second``, if it changed the number."""
    base_marker = marker_of(base)
    first_marker = marker_of(first)
    second_marker = marker_of(second)
    words = merge(base.removeprefix(base_marker), first.removeprefix(first_marker), second.removeprefix(second_marker))
    # A clause that is struck loses its number too.
    if not words:
        return words
    if second_marker != base_marker:
        return second_marker + words
    return first_marker + words


def _collide(first: _Edit, second: _Edit) -> bool:
    """Return whether two different edits overlap or touch each other."""
    return first != second and first.start <= second.end and second.start <= first.end

"""Finding the paragraphs of one text again in another, however they were renumbered or reworded. Pure."""

import re
from collections import defaultdict, deque
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache

from govern import texts
from govern.standards.rules.blocks import Block, Kind, read_block, read_blocks
from govern.standards.rules.clauses import Clause

MOST_PAIRS = 40_000
"""Paragraphs left over in one edition times those in the other, above which like words are not looked for."""
LEAST_SHARED_WORDS = 0.5
SAME_CODE_BONUS = 0.25
"""What having the same code adds to the share of words, when the closest of several like paragraphs is chosen."""


def pair(old: Sequence[Block], new: Sequence[Block]) -> dict[int, int]:
    """Return, by index in the later text, the index of the earlier paragraph that has the same or similar words."""
    pairs: dict[int, int] = {}
    _pair_by(old, new, pairs, lambda block: (_is_heading(block), code_of_block(block), block.words))
    _pair_by(old, new, pairs, lambda block: (_is_heading(block), block.words))
    _pair_similar(old, new, pairs)
    return pairs


def _pair_similar(old: Sequence[Block], new: Sequence[Block], pairs: dict[int, int]) -> None:
    """Add to ``pairs`` the paragraphs left over that share at least half of their words, the closest first."""
    taken = set(pairs.values())
    old_words = {index: _word_set(block.words) for index, block in enumerate(old) if index not in taken}
    new_words = {index: _word_set(block.words) for index, block in enumerate(new) if index not in pairs}
    if len(old_words) * len(new_words) > MOST_PAIRS:
        return
    closeness = {}
    for old_index, before in old_words.items():
        for new_index, after in new_words.items():
            if _is_heading(old[old_index]) != _is_heading(new[new_index]):
                continue
            share = _share(before, after)
            if share < LEAST_SHARED_WORDS:
                continue
            if code_of_block(old[old_index]) == code_of_block(new[new_index]):
                share += SAME_CODE_BONUS
            closeness[old_index, new_index] = share
    for old_index, new_index in sorted(closeness, key=lambda indexes: closeness[indexes], reverse=True):
        if old_index not in taken and new_index not in pairs:
            pairs[new_index] = old_index
            taken.add(old_index)


def _word_set(words: str) -> set[str]:
    return set(re.findall(r"\w+", words.casefold()))


def _share(before: set[str], after: set[str]) -> float:
    return len(before & after) / max(len(before | after), 1)


def is_similar(old_words: str, new_words: str) -> bool:
    return _share(_word_set(old_words), _word_set(new_words)) >= LEAST_SHARED_WORDS


def code_of_block(block: Block) -> str:
    return block.point.code if block.point else ""


def _is_heading(block: Block) -> bool:
    return block.kind is Kind.HEADING


def _pair_by(old: Sequence[Block], new: Sequence[Block], pairs: dict[int, int], key: Callable[[Block], object]) -> None:
    """Add to ``pairs`` the paragraphs left over that have the same key, in their order. An empty key pairs nothing."""
    taken = set(pairs.values())
    waiting: defaultdict[object, deque[int]] = defaultdict(deque)
    for index, block in enumerate(old):
        if index not in taken and key(block):
            waiting[key(block)].append(index)
    for index, block in enumerate(new):
        if index not in pairs and waiting.get(key(block)):
            pairs[index] = waiting[key(block)].popleft()


def pair_with_codes(old: Sequence[Block], new: Sequence[Block]) -> dict[int, int]:
    """Pair by words, and then take a clause that was rewritten completely for the one that had its code."""
    pairs = pair(old, new)
    _pair_by(old, new, pairs, code_of_block)
    return pairs


def clauses_by_code(blocks: Sequence[Block]) -> dict[str, Clause]:
    return {block.clause.code: block.clause for block in blocks if block.clause}


def pair_clauses(old: Sequence[Block], new: Sequence[Block]) -> dict[str, Clause]:
    """Return, by its code in the later text, each clause as the earlier one seems to have it."""
    old = [block for block in old if block.clause]
    new = [block for block in new if block.clause]
    pairs = pair_with_codes(old, new)
    return {code_of_block(new[at]): clause for at, place in pairs.items() if (clause := old[place].clause)}


@lru_cache(maxsize=64)
def follow_clauses(text: str, other_text: str) -> Mapping[str, Clause]:
    """Return the same for two editions that do not say how their clauses belong together."""
    return pair_clauses(read_blocks(other_text), read_blocks(text))


def follow_passages(old_text: str, new_text: str) -> dict[str, texts.Clause]:
    """Return, by the key of each stored passage, the same one in the next version, for its comments to move with it."""
    old = texts.split(old_text)
    new = texts.split(new_text)
    pairs = pair([read_block(each.text) for each in old], [read_block(each.text) for each in new])
    return {old[place].key: new[at] for at, place in pairs.items()}

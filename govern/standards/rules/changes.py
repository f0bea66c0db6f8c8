"""What a new edition changes, paragraph by paragraph."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from govern.standards.rules.blocks import Block, Kind, read_blocks
from govern.standards.rules.clauses import Clause

MOST_PAIRS = 40_000
"""Paragraphs left over in one edition times those in the other, above which like words are not looked for."""
LEAST_SHARED_WORDS = 0.5
_WORD_FOR_CLAUSE = r"(?i:clauses?|sections?|points?|rules?|articles?|cláusulas?|pontos?|artigos?|n\.?º|números?)\s+"


@dataclass(frozen=True, slots=True)
class Change:
    """A paragraph of the earlier edition beside the same one of the later; None where it is new or gone."""

    old: Block | None
    new: Block | None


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
    old_words = {index: set(block.words.casefold().split()) for index, block in enumerate(old) if index not in taken}
    new_words = {index: set(block.words.casefold().split()) for index, block in enumerate(new) if index not in pairs}
    if len(old_words) * len(new_words) > MOST_PAIRS:
        return
    closeness = {}
    for old_index, before in old_words.items():
        for new_index, after in new_words.items():
            if _is_heading(old[old_index]) != _is_heading(new[new_index]):
                continue
            share = len(before & after) / max(len(before | after), 1)
            if share < LEAST_SHARED_WORDS:
                continue
            if code_of_block(old[old_index]) == code_of_block(new[new_index]):
                share += SAME_CODE_BONUS
            closeness[old_index, new_index] = share
    for old_index, new_index in sorted(closeness, key=lambda indexes: closeness[indexes], reverse=True):
        if old_index not in taken and new_index not in pairs:
            pairs[new_index] = old_index
            taken.add(old_index)


def code_of_block(block: Block) -> str:
    return block.point.code if block.point else ""


def _is_heading(block: Block) -> bool:
    return block.kind is Kind.HEADING


def _pair_by(old: Sequence[Block], new: Sequence[Block], pairs: dict[int, int], key: Callable[[Block], object]) -> None:
    """Add to ``pairs`` the paragraphs left over that have the same key, in their order. An empty key pairs nothing."""
    taken = set(pairs.values())
    waiting: dict[object, list[int]] = {}
    for index, block in enumerate(old):
        if index not in taken and key(block):
            waiting.setdefault(key(block), []).append(index)
    for index, block in enumerate(new):
        if index not in pairs and waiting.get(key(block)):
            pairs[index] = waiting[key(block)].pop(0)


@lru_cache(maxsize=32)
def list_changes(old_text: str, new_text: str) -> tuple[Change, ...]:
    """Return what is new or differs, in the order of the later text, and then what is gone. Layout is no change."""
    old = _without_leads(read_blocks(old_text))
    new = _without_leads(read_blocks(new_text))
    pairs = pair(old, new)
    # A clause that was rewritten completely is still shown beside the one that had its code.
    _pair_by(old, new, pairs, code_of_block)
    changes = []
    for index, block in enumerate(new):
        if index not in pairs:
            changes.append(Change(None, block))
        elif _substance(old[pairs[index]]) != _substance(block):
            changes.append(Change(old[pairs[index]], block))
    paired = set(pairs.values())
    for index, block in enumerate(old):
        if index not in paired:
            changes.append(Change(block, None))
    return tuple(changes)


@lru_cache(maxsize=64)
def follow_clauses(text: str, other_text: str) -> Mapping[str, Clause]:
    """Return, by its code in one edition, each clause as another edition has it, however reworded or renumbered."""
    own = [block for block in read_blocks(text) if block.clause]
    others = [block for block in read_blocks(other_text) if block.clause]
    pairs = pair(others, own)
    _pair_by(others, own, pairs, code_of_block)
    return {code_of_block(own[at]): clause for at, place in pairs.items() if (clause := others[place].clause)}


def _without_leads(blocks: Sequence[Block]) -> list[Block]:
    """Return the paragraphs without those that lead to clauses, since a change in those shows in the clauses."""
    leads = {block.lead for block in blocks}
    return [block for block in blocks if block.kind is not Kind.EXPLANATION or block.text.strip() not in leads]


def _substance(block: Block) -> Clause | str:
    """Return what a paragraph says, without its place and its layout."""
    if block.clause:
        return replace(block.clause, section="", written="", lead="")
    return block.words


def lost_references(changes: Sequence[Change], new_text: str) -> Iterator[tuple[Block, str]]:
    """Yield (paragraph, code) wherever the new text refers to a clause that is gone or has another code now."""
    blocks = read_blocks(new_text)
    old_codes = {code_of_block(change.old) for change in changes if change.old}
    new_codes = {code_of_block(block) for block in blocks}
    for code in sorted(old_codes - new_codes - {""}):
        # A code of digits could be any number, so it counts only after a word such as "clause".
        before = r"(?<![\w.-])" if code[0].isalpha() else _WORD_FOR_CLAUSE
        reference = re.compile(rf"{before}{re.escape(code)}(?![\w-]|\.\w)")
        for block in blocks:
            if block.kind is not Kind.HEADING and reference.search(block.stored):
                yield block, code

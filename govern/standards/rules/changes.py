"""What a new edition changes. Pure."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from govern.standards.rules.blocks import Block, Kind, read_blocks

MOST_PAIRS = 40_000
"""Paragraphs left over in one edition times those in the other, above which like words are not looked for."""
MOSTLY = 0.5
_NAMED = r"(?i:clauses?|sections?|points?|rules?|articles?|cláusulas?|pontos?|artigos?|n\.?º|números?)\s+"


@dataclass(frozen=True, slots=True)
class Change:
    """A paragraph of the earlier edition beside the same one of the later; None where it is new or gone."""

    old: Block | None
    new: Block | None


def pair(old: Sequence[Block], new: Sequence[Block]) -> dict[int, int]:
    """Return for each place in the later text the place in the earlier: with the same or like words."""
    found: dict[int, int] = {}
    _pair_by(old, new, found, lambda block: (block.kind, _code(block), block.words))
    _pair_by(old, new, found, lambda block: (block.kind, block.words))
    taken = set(found.values())
    left = {at: set(block.words.casefold().split()) for at, block in enumerate(old) if at not in taken}
    right = {at: set(block.words.casefold().split()) for at, block in enumerate(new) if at not in found}
    if len(left) * len(right) <= MOST_PAIRS:
        shares = [
            (_code(old[a]) == _code(new[b]), share, a, b)
            for a, one in left.items()
            for b, two in right.items()
            if old[a].kind is new[b].kind and (share := len(one & two) / max(len(one | two), 1)) >= MOSTLY
        ]
        for _same_code, _share, a, b in sorted(shares, key=lambda each: each[1] + each[0] / 4, reverse=True):
            if a not in taken and b not in found:
                found[b] = a
                taken.add(a)
    return found


def _code(block: Block) -> str:
    return block.clause.code if block.clause else ""


def _pair_by(old: Sequence[Block], new: Sequence[Block], found: dict[int, int], key: Callable[[Block], object]) -> None:
    taken, waiting = set(found.values()), dict[object, list[int]]()
    for at, block in enumerate(old):
        if at not in taken and key(block):
            waiting.setdefault(key(block), []).append(at)
    for at, block in enumerate(new):
        if at not in found and waiting.get(key(block)):
            found[at] = waiting[key(block)].pop(0)


@lru_cache(maxsize=32)
def list_changes(old_text: str, new_text: str) -> tuple[Change, ...]:
    """Return what is new or differs in the order of the later text, then what is gone. Layout is no change."""
    old, new = _own(read_blocks(old_text)), _own(read_blocks(new_text))
    found = pair(old, new)
    _pair_by(old, new, found, _code)
    both = [Change(old[found[at]] if at in found else None, block) for at, block in enumerate(new)]
    gone = [Change(old[at], None) for at in sorted({*range(len(old))} - {*found.values()})]
    return (*(each for each in both if _said(each.old) != _said(each.new)), *gone)


def _own(blocks: Sequence[Block]) -> list[Block]:
    """Without the words that lead to clauses: a change of these shows in the clauses."""
    leads = {block.clause.lead for block in blocks if block.clause}
    return [block for block in blocks if block.kind is not Kind.EXPLANATION or block.text.strip() not in leads]


def _said(block: Block | None) -> object:
    if block and block.clause:
        return replace(block.clause, section="", written="", lead="")
    return block and block.words


def lost_references(changes: Sequence[Change], new_text: str) -> Iterator[tuple[Block, str]]:
    """Yield each paragraph that names a clause which is gone or has another code now, with the code that it names."""
    blocks = read_blocks(new_text)
    gone = {_code(each.old) for each in changes if each.old} - {_code(block) for block in blocks} - {""}
    for code in sorted(gone):
        before = r"(?<![\w.-])" if code[0].isalpha() else _NAMED
        named = re.compile(rf"{before}{re.escape(code)}(?![\w-]|\.\w)")
        yield from ((block, code) for block in blocks if block.kind is not Kind.HEADING and named.search(block.stored))

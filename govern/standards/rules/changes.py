"""What a text changes against an earlier one, paragraph by paragraph. Pure."""

import re
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from govern import texts
from govern.standards.rules.blocks import Block, Kind, read_blocks
from govern.standards.rules.marks import WORD_FOR_CLAUSE
from govern.standards.rules.pairing import code_of_block, pair, pair_with_codes
from govern.standards.rules.revision_notes import Origin, read_notes
from govern.texts.markers import read_marker

_LINK = re.compile(r"\[([^\[\]]*)\]\(([^()#\s][^()\s]*)\)")


@dataclass(frozen=True, slots=True)
class Change:
    """A paragraph of the earlier text beside the same one of the later, with their indexes; None if new or gone.

    ``origin`` is what the later text says of its clause, if it says anything.
    """

    old: Block | None
    new: Block | None
    old_at: int | None
    new_at: int | None
    origin: Origin | None = None
    is_moved: bool = False

    @property
    def block(self) -> Block:
        """The paragraph as it is now, or as it was if it is gone."""
        return next(block for block in (self.new, self.old) if block)

    @property
    def code(self) -> str:
        return code_of_block(self.block)

    @property
    def is_reworded(self) -> bool:
        """Whether more than its number or place differs."""
        return self.old is None or self.new is None or _substance(self.old) != _substance(self.new)

    @property
    def rewords_explanation(self) -> bool:
        """Whether words outside the clauses change, which may give a clause another meaning."""
        return self.is_reworded and any(side and side.kind is Kind.EXPLANATION for side in (self.old, self.new))

    @property
    def numbers(self) -> tuple[str, str] | None:
        """Its earlier and its new number, if they differ."""
        if self.old is None or self.new is None:
            return None
        for number_of in (code_of_block, _own_number, _number_of_lead):
            before = number_of(self.old)
            after = number_of(self.new)
            if before and after and before != after:
                return before, after
        return None

    @property
    def is_asked_again(self) -> bool:
        clause = self.new.clause if self.new else None
        return bool(clause and clause.level.is_answered and self.origin and not self.origin.keeps_answers)

    @property
    def is_only_renumbered(self) -> bool:
        return bool(self.numbers) and not (self.is_reworded or self.is_moved or self.is_asked_again)


@lru_cache(maxsize=32)
def list_changes(old_text: str, new_text: str, old_label: str = "") -> tuple[Change, ...]:
    """Compare two stored texts. If the later one follows the edition ``old_label``, its own pairing holds."""
    notes = read_notes(new_text)
    origins = notes.origins if old_label and notes.follows == old_label else None
    return compare_blocks(read_blocks(old_text), read_blocks(new_text), origins)


def compare_blocks(
    old: Sequence[Block], new: Sequence[Block], origins: Mapping[str, Origin] | None = None
) -> tuple[Change, ...]:
    """Return what is new or differs, in the order of the later text, and then what is gone. Layout is no change."""
    old_places = _without_leads(old)
    new_places = _without_leads(new)
    pairs = _pair_places(old_places, new_places, origins)
    unmoved = _longest_in_order([pairs[at] for at in sorted(pairs)])
    changes = []
    for at, block in new_places.items():
        origin = origins.get(code_of_block(block)) if origins else None
        if at not in pairs:
            changes.append(Change(None, block, None, at, origin))
            continue
        change = Change(old[pairs[at]], block, pairs[at], at, origin, is_moved=pairs[at] not in unmoved)
        if change.is_reworded or change.numbers or change.is_moved or change.is_asked_again:
            changes.append(change)
    for at in sorted(old_places.keys() - pairs.values()):
        changes.append(Change(old[at], None, at, None))
    return tuple(changes)


def _pair_places(
    old: Mapping[int, Block], new: Mapping[int, Block], origins: Mapping[str, Origin] | None
) -> dict[int, int]:
    """Pair clauses as ``origins`` says, and all other paragraphs by their words."""
    old_clauses = {block.clause.code: at for at, block in old.items() if block.clause}
    pairs = {}
    for at, block in new.items():
        origin = origins.get(code_of_block(block)) if origins else None
        if origin and origin.was in old_clauses:
            pairs[at] = old_clauses.pop(origin.was)
    old_rest = sorted(old.keys() - pairs.values())
    new_rest = sorted(new.keys() - pairs.keys())
    guess = pair_with_codes if origins is None else pair
    for new_index, old_index in guess([old[at] for at in old_rest], [new[at] for at in new_rest]).items():
        old_at = old_rest[old_index]
        new_at = new_rest[new_index]
        if origins is None or not (old[old_at].clause and new[new_at].clause):
            pairs[new_at] = old_at
    return pairs


def _longest_in_order(numbers: Sequence[int]) -> set[int]:
    """Return a longest increasing subsequence of distinct numbers."""
    tails: list[int] = []
    before: dict[int, int | None] = {}
    for number in numbers:
        length = bisect_left(tails, number)
        before[number] = tails[length - 1] if length else None
        tails[length : length + 1] = [number]
    found = set()
    last = tails[-1] if tails else None
    while last is not None:
        found.add(last)
        last = before[last]
    return found


def _without_leads(blocks: Sequence[Block]) -> dict[int, Block]:
    """Return the paragraphs by index, but for those that lead to clauses, since a change in those shows there."""
    leads = {block.lead for block in blocks}
    return {
        at: block
        for at, block in enumerate(blocks)
        if block.kind is not Kind.EXPLANATION or block.text.strip() not in leads
    }


def _substance(block: Block) -> tuple[object, list[str]]:
    """Return what a paragraph says and where its links lead, without its code, its place and its layout."""
    addresses = [address for _words, address in _LINK.findall(f"{block.lead} {block.text}")]
    if block.clause:
        return replace(block.clause, code="", section="", written="", lead=""), addresses
    return block.words, addresses


def spell_links(words: str) -> str:
    """Return Markdown with the address of each link after its words, so that a comparison shows another one."""
    return _LINK.sub(r"\1 (\2)", words)


def _own_number(block: Block) -> str:
    return _number_in(block.text)


def _number_of_lead(block: Block) -> str:
    return _number_in(block.lead)


def _number_in(words: str) -> str:
    marker = read_marker(texts.plain(words).strip())
    return marker.label if marker else ""


def lost_references(changes: Sequence[Change], blocks: Sequence[Block]) -> Iterator[tuple[Block, str]]:
    """Yield (paragraph, code) wherever the new text refers to a clause that is gone or has another code now."""
    gone = {code_of_block(change.old) for change in changes if change.old} - {""}
    for block in blocks:
        # "Section 4" is still there as long as a heading or a clause 4.1 is.
        parts = (code_of_block(block) or _own_number(block)).split(".")
        gone -= {".".join(parts[:end]) for end in range(1, len(parts) + 1)}
    # A code of digits could be any number, so it counts only after a word such as "clause".
    reference = re.compile(rf"{WORD_FOR_CLAUSE}(\d+(?:\.\w+)*)|(?<![\w.-])([A-Z]{{1,3}}-?\d+)(?![\w-]|\.\w)")
    for block in blocks:
        if gone and block.kind is not Kind.HEADING:
            named = {number or code for number, code in reference.findall(block.stored)}
            yield from ((block, code) for code in sorted(named & gone))

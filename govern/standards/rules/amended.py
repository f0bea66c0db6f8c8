"""Whether a revised text still has what an adopted amendment changed, and how to put that back. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

from govern import texts
from govern.standards.rules.blocks import Block, Kind, clause_block, explanation, heading, read_blocks
from govern.standards.rules.changes import Change, list_changes, spell_links
from govern.standards.rules.codes import free_code
from govern.standards.rules.pairing import code_of_block, pair
from govern.texts.markers import without_marker

_DETAILS = ("level", "binds", "bases", "why", "judged", "proof", "partner", "partner_categories")


class Amended:
    """What an amendment did, told by the whole text ``before`` and ``after`` it."""

    def __init__(self, before: str, after: str) -> None:
        self.before = read_blocks(before)
        self.after = read_blocks(after)
        self.texts = (before, after)

    @cached_property
    def changes(self) -> Sequence[Change]:
        return list_changes(*self.texts)

    def is_kept_in(self, blocks: Sequence[Block]) -> bool:
        return all(_keeps(change, self.find_paragraph(change, blocks)) for change in self.changes)

    def is_undone_by(self, revised: Sequence[Block], current: Sequence[Block]) -> bool:
        """Return whether the revision loses it. That a later amendment has overruled it is not the revision's doing."""
        if self.is_kept_in(revised):
            return False
        return self.is_kept_in(current) or self._list_words(current) != self._list_words(revised)

    def _list_words(self, blocks: Sequence[Block]) -> list[str]:
        paragraphs = [self.find_paragraph(change, blocks) for change in self.changes]
        return [paragraph.words for paragraph in paragraphs if paragraph]

    def find_paragraph(self, change: Change, blocks: Sequence[Block]) -> Block | None:
        at = self._locate(change, blocks)
        return None if at is None else blocks[at]

    def _locate(self, change: Change, blocks: Sequence[Block]) -> int | None:
        """Return where the changed paragraph is in another text, which may have its new words or its old ones."""
        for version, place in ((self.after, change.new_at), (self.before, change.old_at)):
            for at, paired in pair(version, blocks).items():
                if paired == place:
                    return at
        # Its number proves nothing: restoring it there could overwrite another clause.
        return None

    def restore(self, revised: Sequence[Block], current: Sequence[Block]) -> list[Block]:
        """Return the revised paragraphs with the amendment, as the ``current`` text has it."""
        result = list(revised)
        for change in self.changes:
            at = self._locate(change, result)
            current_at = self._locate(change, current)
            if at is None:
                if change.new and current_at is not None:
                    _insert(result, current, current_at)
            elif current_at is None:
                del result[at]
            elif not _keeps(change, result[at]):
                result[at] = _combine(change, current[current_at], result[at])
        return result


def _keeps(change: Change, block: Block | None) -> bool:
    """Return whether a paragraph has this change, whatever else has changed in it."""
    if change.new is None or block is None:
        return change.new is None and block is None
    if bool(block.point) != bool(change.new.point):
        return False
    if any(getattr(block.point, name) != getattr(change.new.point, name) for name in _list_details(change)):
        return False
    words = _words(block)
    if change.old is None:
        return words == _words(change.new)
    return words == texts.merge(_words(change.old), _words(change.new), words)


def _words(block: Block) -> str:
    parts = [without_marker(texts.plain(spell_links(part)).strip()) for part in (block.lead, block.text)]
    return " ".join(" ".join(parts).split())


def _list_details(change: Change) -> list[str]:
    """Return the names of what was changed beside the words."""
    old = change.old.clause if change.old else None
    new = change.new.clause if change.new else None
    if old is None or new is None:
        return []
    return [name for name in _DETAILS if getattr(old, name) != getattr(new, name)]


def _combine(change: Change, current: Block, revised: Block) -> Block:
    """Return the revised paragraph with the amendment. If both change the same words, the current ones stay whole."""
    if change.old and change.new and _keeps(change, current):
        words = texts.carry(change.old.text, change.new.text, revised.text)
        lead = texts.carry(change.old.lead, change.new.lead, revised.lead)
        if words and lead is not None and revised.kind is current.kind:
            combined = _reworded(revised, words, lead)
            if combined.clause:
                details = {name: getattr(current.clause, name) for name in _list_details(change)}
                combined = clause_block(replace(combined.clause, **details))
            if _keeps(change, combined):
                return combined
    number = revised.text.removesuffix(without_marker(revised.text))
    kept = _reworded(current, number + without_marker(current.text), current.lead)
    if kept.clause and code_of_block(revised):
        return clause_block(replace(kept.clause, code=code_of_block(revised)))
    return kept


def _reworded(block: Block, words: str, lead: str) -> Block:
    if block.clause:
        return clause_block(block.clause.worded(words, lead))
    if block.kind is Kind.HEADING:
        return heading(words, block.rank)
    return explanation(words, confirmed=True)


def _insert(revised: list[Block], current: Sequence[Block], current_at: int) -> None:
    """Put a paragraph back after the nearest one before it that both texts have."""
    block = current[current_at]
    taken = {code_of_block(other) for other in revised}
    if block.clause and block.clause.code in taken:
        unnumbered = block.clause.worded(without_marker(block.text), block.lead)
        block = clause_block(replace(unnumbered, code=free_code(taken | set(map(code_of_block, current)))))
    before = [(paired, at) for at, paired in pair(current, revised).items() if paired < current_at]
    _paired, at = max(before, default=(0, -1))
    revised.insert(at + 1, block)

"""What a drafter has corrected in the way a text was read. Pure.

A draft keeps its corrections beside its text, so that each can be undone, and made again in the next file.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from enum import StrEnum

from govern import texts
from govern.standards.rules.blocks import Block, Kind, read_asides, read_block, read_blocks, write_blocks
from govern.texts.asides import Aside, Why

WHOLE = -1
"""In the place of the index of a line: all of its paragraph."""


class Action(StrEnum):
    HEADING = "heading"
    TEXT = "text"
    JOIN = "join"
    SPLIT = "split"
    LEAVE_OUT = "leave"


@dataclass(frozen=True, slots=True)
class LineCorrection:
    """``before``: the paragraph as it was, or one ``line`` of the paragraph above. ``led``: the points it led to.

    ``at``: how many paragraphs of the draft stand above the correction. ``rank_above``: that of the heading to which
    it was joined, or 0.
    """

    action: Action
    before: Block
    line: int = WHOLE
    led: int = 0
    at: int = 0
    rank_above: int = 0

    @property
    def words(self) -> str:
        return " ".join(texts.plain(self.before.text).split())

    @property
    def is_listed(self) -> bool:
        """Whether it is undone from a list. The others are undone by the opposite correction, where they stand."""
        return self.action in {Action.JOIN, Action.LEAVE_OUT}

    @property
    def aside(self) -> Aside:
        head = f"{self.action} {self.line} {self.led} {self.at} {self.rank_above}"
        return Aside(Why.CORRECTED, f"{head}\n{self.before.stored}")


def single_line(words: str) -> Block:
    """Return one line of a paragraph, with its indentation, in the form in which a correction keeps it."""
    return Block(Kind.EXPLANATION, words, words)


def read_corrections(text: str) -> list[LineCorrection]:
    """Return the corrections of a draft, in the order of its text."""
    corrections = []
    for why, words in read_asides(text):
        if why is Why.CORRECTED:
            head, _break, stored = words.partition("\n")
            action, *numbers = head.split()
            line, led, at, rank_above = map(int, numbers)
            before = read_block(stored) if line == WHOLE else single_line(stored)
            corrections.append(LineCorrection(Action(action), before, line, led, at, rank_above))
    return corrections


def read_file_asides(text: str) -> list[Aside]:
    """Return what was set aside in reading the file of a draft."""
    return [aside for aside in read_asides(text) if aside.why is not Why.CORRECTED]


def follow(corrections: Sequence[LineCorrection], old: Sequence[Block], new: Sequence[Block]) -> list[Aside]:
    """Return the corrections to store where paragraphs were added or deleted, each still above the same paragraph."""
    if not corrections:
        return []
    # Storing may repeat a lead-in, which is then one more paragraph.
    new = read_blocks(write_blocks(new))
    if len(old) == len(new):
        return [correction.aside for correction in corrections]
    places = {len(old): len(new)}
    matcher = SequenceMatcher(a=[block.text for block in old], b=[block.text for block in new])
    for _tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        for at in range(old_start, old_end):
            places[at] = min(new_start + at - old_start, new_end)
    return [replace(correction, at=places.get(correction.at, len(new))).aside for correction in corrections]


def with_blocks(text: str, blocks: Sequence[Block]) -> str:
    """Return the text of a draft with other paragraphs, and all that it keeps beside them."""
    corrections = follow(read_corrections(text), read_blocks(text), blocks)
    return write_blocks(blocks, [*read_file_asides(text), *corrections])

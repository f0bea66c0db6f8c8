"""The lines of a draft: which corrections each one offers, and which lines are alike. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from govern import texts
from govern.kernel.texts import plain_words
from govern.standards.rules.blocks import Block
from govern.standards.rules.corrections import WHOLE, Action, LineCorrection
from govern.standards.rules.levels import levels_in
from govern.texts.markers import read_marker, without_marker
from govern.texts.outline import LONGEST_HEADING, MOST_WORDS_OF_PLAIN_HEADING

STOPS = (".", ":", ";", "!", "?")


class Line(NamedTuple):
    """The paragraph at index ``at``, or one line of it, and what can be done with it."""

    at: int
    number: int
    text: str
    actions: tuple[Action, ...]

    @property
    def name(self) -> str:
        return f"{self.at} {self.number}"

    @property
    def words(self) -> str:
        return " ".join(texts.plain(self.text).split())


class Look(NamedTuple):
    """What a person sees of a line without reading it."""

    numbering: str
    is_bold: bool
    is_capitals: bool
    begins_small: bool
    stop: str


def look_of(text: str) -> Look:
    words = texts.plain(text).strip()
    marker = read_marker(words)
    return Look(
        numbering=marker.style + "." * marker.label.count(".") if marker else "",
        is_bold=text.lstrip().startswith("**"),
        is_capitals=words.isupper(),
        begins_small=without_marker(words)[:1].islower(),
        stop=words[-1] if words.endswith(STOPS) else "",
    )


def fits_heading(text: str) -> bool:
    """Return whether a line is short enough for a heading. One that ends like a sentence has to be shorter."""
    words = texts.plain(text).strip()
    longest = LONGEST_HEADING if words.endswith(STOPS) else 2 * LONGEST_HEADING
    return "\n" not in text and 0 < len(words) <= longest


def list_lines(block: Block, at: int) -> list[Line]:
    """Return a paragraph as a whole, and then those of its lines that can be corrected singly."""
    actions = []
    if block.rank:
        actions.append(Action.TEXT)
    elif fits_heading(block.text):
        actions.append(Action.HEADING)
    if at:
        actions.append(Action.JOIN)
    lines = [Line(at, WHOLE, block.text, (*actions, Action.LEAVE_OUT))]
    # A table is no table without one of its lines.
    if "\n" not in block.text or re.search(r"(?m)^[^\S\n]*\|", block.text):
        return lines
    own_lines = block.text.split("\n")
    numberings = [look_of(text).numbering for text in own_lines]
    counts = Counter(filter(None, numberings[1:]))
    for number, text in enumerate(own_lines):
        # As a heading, one point of a list would cut the others off from their lead-in.
        is_in_list = number > 0 and counts[numberings[number]] > 1
        actions = [Action.HEADING] if fits_heading(text) and not is_in_list else []
        if number:
            actions += [Action.JOIN, Action.SPLIT]
        # Without its first line, the rest of a point would have two lead-ins to keep.
        if text.strip() and (number or not block.lead):
            lines.append(Line(at, number, text, (*actions, Action.LEAVE_OUT)))
    return lines


def all_lines(blocks: Sequence[Block]) -> Iterator[Line]:
    for at, block in enumerate(blocks):
        yield from list_lines(block, at)


def without_figures(text: str) -> str:
    """Return the words by which a header is known again on another page."""
    return " ".join(word for word in plain_words(texts.plain(text)) if not word.isdecimal())


def list_like(blocks: Sequence[Block], done: LineCorrection) -> list[Line]:
    """Return the lines that seem to need the correction that was just made."""
    offered = [line for line in all_lines(blocks) if done.action in line.actions]
    if done.action is Action.LEAVE_OUT:
        return _list_like_left_out(offered, done.before.text)
    look = look_of(done.before.text)
    offered = [line for line in offered if blocks[line.at].rank == done.before.rank]
    if done.action is Action.JOIN:
        return [line for line in offered if _is_like_joined(blocks, line, done)]
    alike = [line for line in offered if look_of(line.text) == look]
    if done.action is Action.HEADING:
        return [line for line in alike if _may_be_title(line, look)]
    # Most headings look alike, and so do most points. What sets this one apart can only be its words.
    opening = without_figures(done.before.text).split()[:1]
    return [line for line in alike if without_figures(line.text).split()[:1] == opening]


def is_safe_to_repeat(done: LineCorrection) -> bool:
    """Return whether the lines like this one come ticked. Looks alone say little of where a paragraph ends."""
    if done.action is Action.JOIN:
        return bool(done.rank_above) or look_of(done.before.text).begins_small
    return done.action in {Action.HEADING, Action.LEAVE_OUT}


def _list_like_left_out(lines: Sequence[Line], model: str) -> list[Line]:
    """Return the lines with the same words. Those of a table of contents only have a number at the end in common."""
    words = without_figures(model)
    same = [line for line in lines if without_figures(line.text) == words]
    if same or not _ends_in_page_number(model):
        return same
    return [line for line in lines if _ends_in_page_number(line.text)]


def _ends_in_page_number(text: str) -> bool:
    title = without_marker(texts.plain(text).strip())
    return fits_heading(text) and re.search(r"\D[ .\t]\d{1,3}$", title) is not None


def _may_be_title(line: Line, look: Look) -> bool:
    is_point = line.number > 0 and bool(look.numbering)
    is_wordy = bool(look.stop) and len(without_marker(line.words).split()) > MOST_WORDS_OF_PLAIN_HEADING
    return not (is_point or is_wordy or levels_in(line.words))


def _is_like_joined(blocks: Sequence[Block], line: Line, done: LineCorrection) -> bool:
    """Return whether a line begins like the one that was joined, and the line above it is unfinished."""
    if line.number == WHOLE:
        above = blocks[line.at - 1]
        text_above = above.text
    else:
        above = blocks[line.at]
        text_above = above.text.split("\n")[line.number - 1]
    if above.rank != blocks[done.at - 1].rank or look_of(text_above).stop:
        return False
    look = look_of(line.text)
    model = look_of(done.before.text)
    if above.rank:
        return look == model and fits_heading(line.text)
    is_point = line.number > 0 and bool(look.numbering)
    # The last point of a list often has no full stop.
    follows_list = "\n" in text_above and not look.begins_small
    return not is_point and not follows_list and look._replace(stop=model.stop) == model

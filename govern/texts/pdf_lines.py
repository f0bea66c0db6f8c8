"""The lines of a PDF as paragraphs: by its tags where it has them, and else by gaps, size and bold type. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from unicodedata import normalize

from govern.texts.markers import read_marker
from govern.texts.outline import LONGEST_HEADING

SMALLER = 0.92
LARGER = 1.12
"""Shares of the usual size of type, beyond which a line is in small print or stands out."""
GAP = 1.25
"""How much wider than between lines the space between paragraphs is, at least."""
MOST_LINES = 500
"""A page with more is a table or a drawing, and keeps its order."""
_NOTE_MARK = re.compile(r"(?:(?<=[^\W\d]{3})|(?<=[.,;:)”]))[⁰¹²³⁴⁵⁶⁷⁸⁹]+")
"""A raised number after a word. After a unit, as in "m²", it is a power."""
_RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_NOTE = re.compile(r"(\d{1,3})(?:\s+|$|(?=[^\W\d]))")
OWN_BULLET = re.compile(r"[\ue000-\uf8ff]\s+|o\s+(?=[A-Z])")
"""Word's bullets from fonts of symbols, and its small circle."""


@dataclass(frozen=True, slots=True)
class Line:
    """``top`` and ``bottom``: the heights of its first and last sign. ``block``, ``role``, ``depth``: from its tags."""

    words: str
    top: float
    bottom: float
    size: float
    is_bold: bool
    block: int
    role: str
    depth: int


def usual_size(pages: Sequence[Sequence[Line]]) -> float:
    """Return the size of type in which most of the words are printed."""
    signs: Counter[float] = Counter()
    for lines in pages:
        for line in lines:
            signs[line.size] += len(line.words)
    return max(signs, key=signs.__getitem__, default=0)


def in_reading_order(lines: Sequence[Line]) -> list[Line]:
    """Move the lines that were drawn later, as headings in frames are, into the gaps where they stand on the page."""
    if len(lines) > MOST_LINES:
        return list(lines)
    ordered: list[Line] = []
    for run in _runs_downwards(lines):
        # What stands beside other lines is a second column or the cell of a table.
        if any(abs(line.top - other.top) <= max(line.size, other.size) for line in run for other in ordered):
            ordered += run
            continue
        place = 0
        for line in run:
            while place < len(ordered) and ordered[place].top > line.top:
                place += 1
            ordered.insert(place, line)
            place += 1
    return ordered


def _runs_downwards(lines: Sequence[Line]) -> Iterator[list[Line]]:
    run = list(lines[:1])
    for before, line in pairwise(lines):
        if line.top > before.bottom + max(before.size, line.size):
            yield run
            run = []
        run.append(line)
    yield run


def cut_footnotes(lines: list[Line], size: float) -> tuple[list[Line], dict[str, str]]:
    """Return the lines of a page without its footnotes, and those by their numbers. ``size`` is the usual one."""
    start = len(lines)
    while start and (lines[start - 1].size < SMALLER * size or lines[start - 1].role.endswith("Note")):
        start -= 1
    # Small print is a footnote only from a number on, which is no "1." of a list, and only below some text.
    while start < len(lines) and not (start and _begins_note(lines[start], lines[start - 1])):
        start += 1
    notes: dict[str, str] = {}
    number = ""
    for line in lines[start:]:
        words = line.words
        found = _NOTE.match(words)
        if found and (not number or int(found[1]) == int(number) + 1):
            number = found[1]
            words = words[found.end() :]
        notes[number] = f"{notes.get(number, '')} {words}".strip()
    return lines[:start], notes


def _begins_note(line: Line, before: Line) -> bool:
    return bool(_NOTE.match(line.words)) and not read_marker(line.words) and not _is_level(before, line)


def _is_level(before: Line, line: Line) -> bool:
    """Return whether a line only goes on with the one before it, at about the same height."""
    return abs(before.bottom - line.top) < 0.6 * max(before.size, line.size)


def with_raised_signs(lines: Sequence[Line], notes: dict[str, str]) -> list[Line]:
    """Join the pieces of a line again. A raised sign, as in "2º" or the mark of a footnote, comes as one of its own."""
    joined: list[Line] = []
    for line in lines:
        if not joined or not _is_level(joined[-1], line):
            joined.append(line)
            continue
        before = joined[-1]
        words = line.words
        is_raised = line.top > before.bottom and line.size < before.size
        if is_raised and words in notes:
            words = f" [{words}]"
        elif is_raised and words.isdecimal():
            words = words.translate(_RAISED)
        elif not (is_raised or words[0] in ".,:;)"):
            words = f" {words}"
        # What is raised says nothing of where the line stands.
        bottom = before.bottom if is_raised else line.bottom
        longer = max(before, line, key=lambda piece: len(piece.words))
        joined[-1] = replace(longer, words=before.words + words, top=before.top, bottom=bottom)
    return joined


def with_note_marks(line: Line, notes: dict[str, str]) -> Line:
    """Return a line with the marks of these footnotes set apart from their words."""

    def write_mark(found: re.Match[str]) -> str:
        number = normalize("NFKC", found[0])
        return f" [{number}]" if number in notes else found[0]

    return replace(line, words=_NOTE_MARK.sub(write_mark, line.words))


def write_pages(pages: Sequence[Sequence[Line]], size: float) -> str:
    """Return the lines as Markdown, with an empty line wherever a paragraph is known to end."""
    pitch = usual_pitch(pages, size)
    written = []
    for lines in pages:
        is_tagged = has_useful_tags(lines)
        paragraphs = [_write(paragraph, size, is_tagged=is_tagged) for paragraph in group_lines(lines, pitch)]
        # Without tags, the end of a page says nothing. A paragraph may go on at the top of the next.
        written.append("\n\n".join(paragraphs) + ("\n" if is_tagged else ""))
    return "\n".join(page for page in written if page).strip()


def has_useful_tags(lines: Sequence[Line]) -> bool:
    """Return whether the tags of a page tell its paragraphs apart. Some programs tag each line, or the whole page."""
    blocks = {line.block for line in lines if line.block}
    broken = [1 for line, after in pairwise(lines) if line.block != after.block and _runs_on(line, after)]
    return len(blocks) > 1 and 4 * len(broken) < len(blocks)


def _runs_on(line: Line, after: Line) -> bool:
    return line.words[-1].isalpha() and after.words[0].islower() and not after.depth and not read_marker(after.words)


def usual_pitch(pages: Sequence[Sequence[Line]], size: float) -> float:
    """Return the usual distance between two lines of one paragraph, or infinity if no sentence runs over two."""
    pitches: Counter[int] = Counter()
    for lines in pages:
        for line, after in pairwise(lines):
            if line.size == size and _runs_on(line, after):
                pitches[round(line.bottom - after.top)] += 1
    return max(pitches, key=pitches.__getitem__, default=float("inf"))


def group_lines(lines: Sequence[Line], pitch: float) -> Iterator[list[Line]]:
    """Yield the lines of a page in groups, between which a paragraph surely ends."""
    is_tagged = has_useful_tags(lines)
    group = list(lines[:1])
    for before, line in pairwise(lines):
        if is_tagged and before.block and line.block:
            is_apart = before.block != line.block and not _runs_on(before, line)
        else:
            has_gap = before.bottom - line.top > max(GAP * pitch, 1.6 * line.size)
            is_apart = has_gap or abs(before.size - line.size) > 1 or before.is_bold != line.is_bold
        if is_apart:
            yield group
            group = []
        group.append(line)
    if group:
        yield group


def _write(lines: Sequence[Line], size: float, *, is_tagged: bool) -> str:
    """Return a group of lines as a heading, a point or plain text."""
    first = lines[0]
    words = " ".join(line.words for line in lines)
    is_title = len(words) <= 2 * LONGEST_HEADING and not words.endswith((".", ":", ";", ","))
    # Bold words in the middle of a sentence may happen to fill a line.
    is_bold_line = first.is_bold and len(lines) == 1 and not words[0].islower()
    is_single = not any(read_marker(line.words) for line in lines[1:])
    rank = re.fullmatch(r"H(\d?)|Title", first.role)
    if is_tagged and rank and first.role == lines[-1].role:
        return f"{'#' * min(int(rank[1] or 0) + 1, 6)} {words}"
    if is_title and is_single and first.size > LARGER * size:
        return f"\n## {words}\n"
    if is_title and is_bold_line and not read_marker(words):
        return f"\n**{words}**\n"
    text = OWN_BULLET.sub("- ", first.words, count=1) if OWN_BULLET.match(first.words) else first.words
    for before, line in pairwise(lines):
        begins_point = before.words.endswith((".", ":", ";")) and (read_marker(line.words) or _is_bullet(line))
        is_broken = not is_tagged or not line.block or begins_point
        # A word that is still in two halves is mended where lines are joined.
        splits_word = before.words.endswith("-") and line.words[0].islower()
        text += "\n" if is_broken or splits_word else " "
        text += OWN_BULLET.sub("- ", line.words, count=1) if _is_bullet(line) else line.words
    if is_tagged and first.role == "LI":
        # Some programs draw the bullet, so that it is not among the words.
        bullet = "" if read_marker(text) else "- "
        return "    " * (first.depth - 1) + bullet + text
    return text


def _is_bullet(line: Line) -> bool:
    """Return whether a line begins with a bullet from a font of symbols."""
    return bool(OWN_BULLET.match(line.words)) and not line.words.startswith("o")

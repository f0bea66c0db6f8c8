"""The sections of a text, and the codes that paragraphs get from their place. Pure.

Point b of section 3.2 is 3.2.b. The only paragraph of section 5 is 5. Several without a number are 5.1, 5.2 and so on,
unless the author has such numbers. A number that stands in the text is never given to another paragraph.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from govern import texts
from govern.kernel.texts import fold
from govern.standards.rules.blocks import Block, clause_block, leads_at, open_block
from govern.standards.rules.codes import free_code, is_code, next_code
from govern.texts.markers import (
    ARTICLE,
    BULLET,
    CHAPTER,
    DOTTED,
    Marker,
    read_heading_marker,
    read_marker,
    without_marker,
)

_FOOTNOTE = re.compile(r"\[\d+\] ")
_INSERTED = re.compile(r"\D*+[\d.]+ ?[º°]?(?:[-/]([A-Z])| (?i:(bis|ter)))\b")
"""What tells an article that was inserted later, as "3-A" or "3 Bis", from the one before it."""


def list_headings_above(blocks: Sequence[Block]) -> list[tuple[int, ...]]:
    """Return for each paragraph and heading the indexes of the headings that it stands under, the outermost first."""
    found = []
    above: tuple[int, ...] = ()
    for at, block in enumerate(blocks):
        if block.rank:
            above = tuple(place for place in above if blocks[place].rank < block.rank)
        found.append(above)
        if block.rank:
            above = (*above, at)
    return found


def with_codes(blocks: Sequence[Block]) -> list[Block]:
    """Return the paragraphs with the code of its place given to each open one that has none."""
    result = list(blocks)
    taken = {block.point.code for block in blocks if block.point}
    for at, code in codes_by_place(blocks).items():
        pending = blocks[at].pending
        if pending and not pending.code and code not in taken:
            result[at] = open_block(replace(pending, code=code), blocks[at].suggested)
    return result


def renumber(before: Sequence[Block], after: Sequence[Block], taken: set[str]) -> list[Block]:
    """Return the paragraphs after a correction, with the codes of their new places. A code that was typed stays."""
    old_codes = codes_by_place(before)
    typed = set()
    for at, block in enumerate(before):
        code = block.point.code if block.point else ""
        is_stopgap = at not in old_codes and code.startswith("C-")
        if code and code != old_codes.get(at) and not is_stopgap:
            typed.add(code)
    new_codes = codes_by_place(after)
    free = free_code(taken | {block.point.code for block in after if block.point})
    given = set()
    result = list(after)
    for at, block in enumerate(after):
        if block.point is None:
            continue
        code = "" if block.point.code in given else block.point.code
        if code not in typed and at in new_codes and new_codes[at] not in typed:
            code = new_codes[at]
        elif code not in typed and code[:1].isdigit():
            code = ""
        if block.clause and not code:
            code = free
            free = next_code([free])
        given.add(code)
        if block.pending:
            result[at] = open_block(replace(block.pending, code=code), block.suggested)
        elif code != block.point.code:
            result[at] = clause_block(replace(block.point, code=code))
    return result


def codes_by_place(blocks: Sequence[Block]) -> dict[int, str]:
    """Return a code by index for each paragraph whose number or section gives it one that no other has."""
    sections = list(_list_sections(blocks))
    written = _list_written_numbers(blocks)
    divided = {number.rpartition(".")[0] for number in written}
    own: dict[int, str] = {}
    of_heading = {}
    counted: dict[int, str] = {}
    for number, places in sections:
        codes = _numbered_codes(blocks, number, places)
        prose = [at for at in places if at not in codes and not leads_at(blocks, at)]
        # Footnotes follow the last section, but are no part of it.
        prose = [at for at in prose if not _FOOTNOTE.match(blocks[at].text)]
        has_numbers = number in divided or any(code[-1].isdigit() and code != number for code in codes.values())
        is_in_article = number in codes.values()
        for at, code in codes.items():
            # Point 1 of section 2 is 2.1, unless the author calls something else so.
            if code not in written or _label_of(blocks[at]) == code:
                own[at] = code
        if not has_numbers and (is_in_article or len(prose) > 1):
            # The line of an article is its first paragraph.
            start = 2 if is_in_article else 1
            counted |= {at: f"{number}.{count}" for count, at in enumerate(prose, start)}
        elif prose:
            of_heading[prose[0]] = number
    # Of two claims to one code, a paragraph's own number goes before its heading's, and a counted one comes last.
    first_places: dict[str, int] = {}
    for at, code in (own | of_heading | counted).items():
        if is_code(code):
            first_places.setdefault(code, at)
    return {at: code for code, at in first_places.items()}


def _list_written_numbers(blocks: Sequence[Block]) -> set[str]:
    """Return the numbers of all headings and articles, and those such as 3.1 wherever they begin a line."""
    numbers = set()
    for block in blocks:
        if block.rank:
            numbers.add(_label_of(block))
        for line in texts.plain(block.text).split("\n"):
            # The number may stand behind a bullet, or alone on its line.
            marker = read_heading_marker(_without_bullet(line.strip()))
            if marker and marker.style in {ARTICLE, DOTTED}:
                numbers.add(marker.label)
    return numbers


def _without_bullet(line: str) -> str:
    marker = read_marker(line)
    if marker and marker.style == BULLET:
        return line[marker.end :]
    return line


def _label_of(block: Block) -> str:
    """Return the number by which the author refers to a heading or paragraph from anywhere in the text, or ""."""
    marker = _marker(block)
    if marker and (block.rank or marker.style in {ARTICLE, DOTTED}):
        return marker.label
    return ""


def _numbered_codes(blocks: Sequence[Block], number: str, places: range) -> dict[int, str]:
    """Return the codes of those paragraphs of section ``number`` that have a number or letter of their own."""
    codes = {}
    ones_in_a_row = 0
    for at in places:
        marker = _marker(blocks[at])
        if marker is None:
            continue
        label = marker.label
        # Markdown lets every point of a list say "1.", and counts them itself.
        ones_in_a_row = ones_in_a_row + 1 if label == "1" else 0
        if marker.style in {ARTICLE, DOTTED}:
            codes[at] = label
            # What is counted from here on is counted within it.
            number = label
            ones_in_a_row = 0
        else:
            codes[at] = f"{number}.{ones_in_a_row or label}".lstrip(".")
    # In "Article 4 (1) ...", the first paragraph stands on the line of its article.
    first = places.start
    if first in codes and f"{codes[first]}.2" in codes.values() and f"{codes[first]}.1" not in codes.values():
        inner = read_marker(without_marker(texts.plain(blocks[first].text).strip()))
        if inner and inner.label == "1":
            codes[first] += ".1"
    return codes


def _list_sections(blocks: Sequence[Block]) -> Iterator[tuple[str, range]]:
    """Yield the number of each section, or "", and the indexes of its paragraphs up to the next heading or article."""
    number = ""
    start = 0
    for at, block in enumerate(blocks):
        marker = _marker(block)
        if not block.rank and not (marker and marker.style == ARTICLE):
            continue
        yield number, range(start, at)
        is_subtitle = start == at and read_marker(block.words) is None
        if marker and marker.label[0].isdigit():
            number = marker.label
        elif not is_subtitle:
            number = ""
        start = at + 1 if block.rank else at
    yield number, range(start, len(blocks))


def _marker(block: Block) -> Marker | None:
    """Return the author's number or letter of a paragraph, or None for a chapter, a bullet and prose."""
    words = texts.plain(block.text).strip()
    marker = read_heading_marker(words) if block.rank else read_marker(words)
    if marker is None or marker.style == CHAPTER or not marker.label:
        return None
    if marker.style == ARTICLE and (inserted := _INSERTED.match(words)):
        return marker._replace(label=f"{marker.label}.{inserted[1] or inserted[2]}".lower())
    # A code has no accents, but the Turkish point ç must not become c.
    if len(marker.label) > 1:
        return marker._replace(label=fold(marker.label))
    return marker

"""The outline of a text, divided into headings and the paragraphs that can be clauses. Pure.

A paragraph stays whole with its list, so that its own words say what is demanded or forbidden. Only rules that the
author has numbered one by one are taken singly, and each then keeps the words that lead to it.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from govern import texts
from govern.standards.rules import blocks
from govern.standards.rules.blocks import Block
from govern.standards.rules.clauses import CODES, Clause
from govern.standards.rules.faults import turned_round
from govern.standards.rules.levels import Level, levels_in, propose_level
from govern.standards.rules.sections import with_codes
from govern.standards.rules.suggestions import is_sentence
from govern.texts.markers import ARTICLE, BULLET, CHAPTER, DOTTED, without_marker
from govern.texts.outline import Paragraph, read_outline
from govern.words import any_of, words_of

_WORDS = words_of("texts")
_ALTERNATIVES = re.compile(rf"\b{any_of(_WORDS['alternatives'])}\b")
_QUALIFIES = re.compile(
    rf"{any_of(_WORDS['exception'])}\b|(?:\w+, )?{any_of(_WORDS['this'])}[^.]{{0,60}}?{any_of(_WORDS['limits'])}"
)
"""How a paragraph begins that narrows the clause above it."""


def divide(outline: Sequence[Paragraph], *, is_exported: bool) -> list[Block]:
    """Return the blocks of an outline. ``is_exported`` says that Govern wrote it, with all its clauses marked."""
    paragraphs = list(outline) if is_exported else _join_dependants(outline)
    found: list[Block] = []
    heading_lead = ""
    articles_lead = ""
    for at, paragraph in enumerate(paragraphs):
        following = (paragraphs[later] for later in range(at + 1, len(paragraphs)))
        if not paragraph.marker:
            heading_lead = ""
        if paragraph.rank:
            found.append(blocks.heading(paragraph.text, paragraph.rank))
            articles_lead = ""
            heading_lead = _lead_of_heading(paragraph, following)
        elif _is_notation(paragraph):
            found.append(read_stored(paragraph.text))
        elif is_exported and not blocks.sounds_binding(_whole(paragraph)):
            found.append(blocks.explanation(_whole(paragraph)))
        elif (after := next(following, None)) and paragraph.leads_to_article(after):
            found.append(blocks.explanation(paragraph.text))
            articles_lead = paragraph.text
        elif paragraph.marker:
            found += _read_paragraph(paragraph, articles_lead or heading_lead)
        else:
            found += _read_paragraph(paragraph, "")
    return with_codes(found)


def _lead_of_heading(heading: Paragraph, following: Iterable[Paragraph]) -> str:
    """Return a heading if it leads to the list below it. A title and the name of an article only say what it is on."""
    is_name = heading.rank == 1 or (heading.marker and heading.marker.style in {ARTICLE, CHAPTER})
    if is_name and not levels_in(heading.text):
        return ""
    points = takewhile(lambda point: point.marker and not point.rank, following)
    return blocks.lead_of_heading(heading.text, [point.text for point in points])


def _whole(paragraph: Paragraph) -> str:
    return "\n".join(paragraph.lines()).strip()


def _is_notation(paragraph: Paragraph) -> bool:
    return paragraph.is_stored or paragraph.text.startswith(CODES)


def _join_dependants(paragraphs: Iterable[Paragraph]) -> list[Paragraph]:
    """Put each paragraph that cannot be understood by itself into the one above it."""
    joined: list[Paragraph] = []
    for paragraph in paragraphs:
        if joined and _depends_on(paragraph, joined[-1]):
            joined[-1].points.append(paragraph)
        else:
            joined.append(replace(paragraph, points=list(paragraph.points)))
    return joined


def _depends_on(paragraph: Paragraph, above: Paragraph) -> bool:
    """Return whether a paragraph is an exception to the one above, is announced by it, or is a point of its list."""
    if any(part.rank or _is_notation(part) for part in (paragraph, above)) or above.leads_to_article(paragraph):
        return False
    words = without_marker(texts.plain(paragraph.text))
    if _QUALIFIES.match(words) and not levels_in(words):
        return True
    last = above
    while last.points:
        last = last.points[-1]
    if blocks.ends_in_colon(last.text):
        return True
    if paragraph.marker is None:
        return False
    if words[:1].islower() and above.leads and not without_marker(above.text)[:1].islower():
        return True
    # The end of a page may have cut a list, and lost its indentation.
    if paragraph.marker.style == BULLET and _is_numbered(above):
        return last.marker is not None and last.marker.style == BULLET
    return above.marker is None and not above.is_table and not _is_numbered(paragraph)


def _is_numbered(paragraph: Paragraph) -> bool:
    return paragraph.marker is not None and paragraph.marker.label[:1].isdigit()


def _read_paragraph(paragraph: Paragraph, lead: str) -> Iterator[Block]:
    """Yield a paragraph as one open block, or as several if it only holds rules of their own."""
    if paragraph.is_table and not paragraph.points and _is_table_of_rules(paragraph.text):
        rows, _asides = read_outline(_table_as_paragraphs(paragraph.text), lambda _words: True)
        # The head of the table only names its columns.
        if rows and " · " in rows[0].text and not rows[0].marker and not levels_in(_whole(rows[0])):
            yield blocks.explanation(_whole(rows.pop(0)), confirmed=True)
        yield from (_open(_whole(row), lead) for row in rows)
        return
    if lead or not _holds_rules(paragraph):
        yield _open(_whole(paragraph), lead)
        return
    if paragraph.leads:
        lead = paragraph.text
        yield blocks.explanation(lead)
    else:
        yield _open(paragraph.text, "")
    for point in _join_dependants(paragraph.points):
        yield from _read_paragraph(point, lead)


def _open(written: str, lead: str) -> Block:
    return blocks.ask_about(Clause("", Level.AS_WORDED, "").worded(written, lead))


def _holds_rules(paragraph: Paragraph) -> bool:
    """Return whether its points are numbered rules of their own, as those below "The members agree as follows:" are."""
    points = paragraph.points
    if not points or not _is_numbered(points[0]) or _QUALIFIES.match(without_marker(points[0].text)):
        return False
    if paragraph.leads and (levels_in(paragraph.text) or _ALTERNATIVES.search(paragraph.text)):
        return False
    if points[0].marker and points[0].marker.style == DOTTED:
        return True
    # The points of a point spell it out, or make exceptions to it.
    if paragraph.marker and paragraph.marker.style != ARTICLE:
        return False
    rules = [point for point in points if is_sentence(point.text)]
    return 2 * len(rules) > len(points)


def _is_table_of_rules(table: str) -> bool:
    has_one_column = all("|" not in row.strip("|") for row in table.split("\n"))
    return has_one_column or bool(levels_in(table))


def _table_as_paragraphs(table: str) -> str:
    """Return a Markdown table of duties as a text with a paragraph for each row."""
    paragraphs = []
    for line in table.split("\n"):
        # This also drops the line of dashes below the head.
        cells = [cell.strip() for cell in re.split(r"(?<!\\)\|", line) if cell.strip(" :-")]
        if not cells:
            continue
        first, *others = cells
        if others and first[0].isdigit():
            # A number in the first column becomes the number of the paragraph.
            paragraphs.append(f"{first} {' · '.join(others)}")
        else:
            paragraphs.append(" · ".join(cells))
    return "\n\n".join(paragraphs)


def read_stored(passage: str) -> Block:
    """Read a passage that is written in the notation. SHALL becomes MUST, and a duty that is worded as a ban, a ban."""
    block = blocks.read_block(re.sub(r"^(\S+\s+)SHALL\b", r"\1MUST", passage))
    clause = block.clause
    # The present notation knows bans, so its level is as it was chosen. If that looks wrong, the draft asks.
    if not clause or clause.written or not turned_round([block]):
        return block
    words = block.text
    if re.match(r"(?i)not\b|never\b", clause.words):
        # In "C-05 MUST not ...", the level belongs to the words.
        _code, level_as_written, *_rest = passage.split()
        words = f"{level_as_written} {clause.words}"
    level = propose_level(words, clause.lead) or clause.level
    return blocks.clause_block(replace(clause, level=level).worded(words, clause.lead))

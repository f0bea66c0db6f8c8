"""The text of a PDF in paragraphs, for search and marking. Readers see its pages, so its looks are not rebuilt."""

from collections.abc import Iterable, Iterator
from itertools import pairwise

from govern.kernel.texts import printable
from govern.texts import markers
from govern.texts._findings import Unseen
from govern.texts.hyphens import Hyphens
from govern.texts.layout import BULLET, LONGEST_BOLD_HEADING, Layout, Paragraph, Run
from govern.texts.layout_building import check_paragraphs
from govern.texts.pdf import read_lines
from govern.texts.pdf_lines import (
    LARGER,
    OWN_BULLET,
    Line,
    group_lines,
    has_useful_tags,
    usual_pitch,
    usual_size,
    with_raised_signs,
)

SHORT_LINE = 0.7
"""The share of a full line below which a line was ended by its author."""


def read_pdf_layout(content: bytes, longest: int, without: Iterable[Unseen] = ()) -> Layout:
    pages = [with_raised_signs(lines, {}) for lines in read_lines(content, longest, without)]
    size = usual_size(pages)
    pitch = min(usual_pitch(pages, size), 2 * size)
    hyphens = Hyphens("\n".join(line.words for lines in pages for line in lines))
    paragraphs = []
    for number, lines in enumerate(pages, 1):
        for group in _paragraphs(lines, pitch):
            words = printable(hyphens.mend(" ".join(line.words for line in group)))
            paragraphs.append(_paragraph(words, group, size, number))
        check_paragraphs(len(paragraphs))
    return Layout(tuple(paragraphs), pages=len(pages))


def _paragraphs(lines: list[Line], pitch: float) -> Iterator[list[Line]]:
    """Yield the lines of each paragraph of a page. Where neither tags nor gaps divide them, the words do."""
    if not lines:
        return
    is_tagged = has_useful_tags(lines)
    lengths = sorted(len(line.words) for line in lines)
    full_line = lengths[len(lengths) * 9 // 10]
    for group in group_lines(lines, pitch):
        paragraph = group[:1]
        for before, line in pairwise(group):
            if not (is_tagged and line.block) and _begins_paragraph(before.words, line.words, full_line):
                yield paragraph
                paragraph = []
            paragraph.append(line)
        yield paragraph


def _begins_paragraph(before: str, words: str, full_line: int) -> bool:
    if markers.read_marker(words) or OWN_BULLET.match(words):
        return True
    if words[0].islower() or before.endswith(","):
        return False
    first_word = words.split(maxsplit=1)[0]
    is_labelled = first_word.endswith(":") and before.endswith(".")
    return is_labelled or len(before) + len(first_word) < SHORT_LINE * full_line


def _paragraph(words: str, lines: list[Line], size: float, page: int) -> Paragraph:
    marker = ""
    found = markers.read_marker(words)
    if bullet := OWN_BULLET.match(words):
        marker = BULLET
        words = words[bullet.end() :]
    elif found and found.style in {markers.BULLET, markers.DOTTED, "number", "letter", "roman"}:
        marker = BULLET if found.style == markers.BULLET else words[: found.end].strip()
        words = words[found.end :]
    stands_out = lines[0].role.startswith(("H", "Title")) or lines[0].size > LARGER * size
    rank = 1 if stands_out and len(words) <= LONGEST_BOLD_HEADING else 0
    marks = ("bold",) if all(line.is_bold for line in lines) else ()
    return Paragraph((Run(words, marks),), marker, rank=rank, page=page)

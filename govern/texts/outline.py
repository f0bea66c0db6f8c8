"""The paragraphs of a text as people paste it, with its headings found and its lists nested. Pure.

No word is changed or moved. Lines that were broken at the edge of a page are joined, and the feet of pages set aside.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import groupby, pairwise

from govern.texts.asides import Aside, Why
from govern.texts.clauses import is_coded
from govern.texts.markers import ARTICLE, BULLET, CHAPTER, DOTTED, Marker, read_marker, without_marker
from govern.texts.words import plain

LONGEST_HEADING = 90
DEEPEST = 8
"""Lists within lists; what is nested deeper stands beside the deepest."""
_HEADING = re.compile(r"(#{1,6})\s+(?=\S)")
_FOOT = re.compile(
    r"(?i)(?:.{0,90}\b)?(?:page|página|pág\.) \d+ ?(?:of|de|/) ?\d+\W{0,3}|\W{0,3}(?:page|página) \d+\W{0,3}"
)
_DRAWN = re.compile(r"(?:\\?[_*=-]\s*){3,}")
_BOLD = re.compile(r"\*\*([^*]+)\*\*|__([^_]+)__")
_STORED = re.compile(r"[A-Z]{1,3}-?\d{1,3}\s+SHALL\b")
_FOLLOWING = re.compile(r"(?i)\b(?:following|follows|below|seguintes?|abaixo)\b[^.]{0,60}\.$")
_GOES_ON = (",", " and", " or", " e", " ou")
_STOPS = (".", ":", ";", "!", "?")


@dataclass(slots=True)
class Paragraph:
    """``rank``: of a heading, from 1 on; 0 for all else. ``is_stored``: written in Govern's own notation."""

    text: str
    line: int
    indent: int = 0
    rank: int = 0
    is_stored: bool = False
    marker: Marker | None = None
    points: list["Paragraph"] = field(default_factory=list)

    @property
    def is_table(self) -> bool:
        return self.text.startswith("|")

    @property
    def leads(self) -> bool:
        """Whether its sentence goes on in the points below it."""
        said = plain(self.text).rstrip()
        return not self.is_table and (not said.endswith((".", "!", "?", ";")) or bool(_FOLLOWING.search(said)))

    def lines(self, depth: int = 0) -> Iterator[str]:
        yield f"\n{self.text}\n" if self.is_table else "    " * depth + self.text
        for point in self.points:
            yield from point.lines(depth + 1)


def read_outline(text: str, is_sentence: Callable[[str], object]) -> tuple[list[Paragraph], list[Aside]]:
    """Return the paragraphs that are nested in no other, and what was set aside.

    ``is_sentence``: whether a short line says something, and so is neither a heading nor the foot of a page.
    """
    lines, asides = [], []
    for number, line in enumerate(text.split("\n"), 1):
        if _FOOT.fullmatch(line.strip()) and not is_sentence(line):
            asides.append(Aside(Why.MARGIN, line.strip()))
        else:
            lines.append((number, "" if _DRAWN.fullmatch(line.strip()) else line.rstrip()))
    paragraphs = _paragraphs(list(_with_tables(lines)), is_sentence)
    return _nest(_with_headings(paragraphs, is_sentence), is_sentence), asides


def _with_tables(lines: list[tuple[int, str]]) -> Iterator[tuple[int, str]]:
    """Make a table of lines with tabs, as a word processor gives one."""
    for has_cells, group in groupby(lines, lambda each: "\t" in without_marker(each[1].strip())):
        rows = list(group)
        if not has_cells or len(rows) == 1 or any(row.lstrip().startswith(("|", ">")) for _number, row in rows):
            yield from rows
            continue
        cells = [row.strip(" ").replace("|", "\\|").split("\t") for _number, row in rows]
        width = max(map(len, cells))
        cells[:1] = [cells[0] + [""] * (width - len(cells[0])), ["---"] * width]
        yield from ((rows[0][0], f"| {' | '.join(row)} |") for row in cells)


def _is_title(words: str) -> bool:
    said = without_marker(plain(words).strip())
    return len(said) <= LONGEST_HEADING and not said.endswith((*_STOPS, *_GOES_ON)) and not said[:1].islower()


def _full_line(lines: list[str]) -> float:
    """From which length on a line was broken for want of room; infinite where each paragraph is one line."""
    broken = sorted(
        len(one)
        for one, two in pairwise(lines)
        if one and not one.endswith(_STOPS) and two[:1].islower() and not read_marker(two)
    )
    return max(0.75 * broken[len(broken) // 2], 30) if 20 * len(broken) > sum(map(bool, lines)) else float("inf")


def _paragraphs(lines: list[tuple[int, str]], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    found: list[Paragraph] = []
    stripped = [line.strip() for _number, line in lines]
    full, before, apart = _full_line(stripped), "", True
    for (number, line), words, after in zip(lines, stripped, [*stripped[1:], ""], strict=False):
        if not words:
            apart = True
            continue
        new, last = _begin(words, number, len(line.expandtabs(4)) - len(line.expandtabs(4).lstrip())), None
        new.is_stored |= words == "NOTE" and after.startswith(">")
        if found and not new.rank and not found[-1].rank:
            last = found[-1]
        begins = before.endswith(_STOPS) and _begins_anew(words, after, last, is_sentence)
        if last and not apart and (last.is_stored or last.is_table) and _belongs(new, last):
            last.text += f"\n{line if last.is_stored else words}"
        elif last and _goes_on(last, new, is_sentence, is_broken=len(before) >= full and not begins, apart=apart):
            last.text += ("\n" if before.endswith((":", ";")) and len(before) < full else " ") + words
        else:
            found.append(new)
        before, apart = words, False
    return found


def _begin(words: str, line: int, indent: int) -> Paragraph:
    signs = _HEADING.match(words)
    if signs:
        words = words[signs.end() :].removesuffix(" " + signs[1])
    is_stored = not signs and (is_coded(words) or bool(_STORED.match(words)))
    marker = read_marker(words.replace("**", "") if words.startswith("**") else words)
    return Paragraph(words, line, indent, len(signs[1]) if signs else 0, is_stored, marker)


def _begins_anew(words: str, after: str, last: Paragraph | None, is_sentence: Callable[[str], object]) -> bool:
    """Whether a line below the end of a sentence is a heading, or a new sentence below a list, however full that is."""
    if is_sentence(words) or words.endswith(":"):
        return last is not None and last.marker is not None and last.marker.style not in {ARTICLE, DOTTED}
    return _is_title(words) and not after[:1].islower()


def _belongs(new: Paragraph, last: Paragraph) -> bool:
    if last.is_table:
        return new.is_table
    return bool(new.indent) or not (new.is_stored or new.marker)


def _goes_on(
    last: Paragraph, new: Paragraph, is_sentence: Callable[[str], object], *, is_broken: bool, apart: bool
) -> bool:
    """Whether a line continues the paragraph before it. ``is_broken``: the line before it is full."""
    if new.marker or any(each.is_stored or each.is_table for each in (last, new)):
        return False
    is_open, first = not last.text.endswith((".", "!", "?")), new.text[0]
    in_sentence = first.islower() or (
        first.isdigit() and is_open and (is_broken or bool(is_sentence(last.text[-200:])))
    )
    if apart:
        return is_open and in_sentence
    return in_sentence or is_broken or (bool(last.marker) and new.indent > last.indent)


def _with_headings(paragraphs: list[Paragraph], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    """Mark the headings that have no signs; "Artigo 2.º" and the title below it are one."""
    has_signs = any(each.rank for each in paragraphs)
    titles = [
        not (each.is_stored or each.is_table) and _is_title(each.text) and not is_sentence(each.text)
        for each in paragraphs
    ]
    found: list[Paragraph] = []
    for at, each in enumerate(paragraphs):
        if each.rank and plain(each.text).endswith((".", ":")) and is_sentence(each.text):
            each.rank = 0  # clauses are often numbered by the style of a heading
        last = found[-1] if found else None
        if last and last.rank and last.marker and not without_marker(last.text) and titles[at] and not each.marker:
            last.text += f" \u2013 {each.text}"
            continue
        if not each.rank and titles[at] and not (last and not last.rank and last.text.endswith((":", ";", *_GOES_ON))):
            near = [other for step in (-1, 1) if 0 <= (other := at + step) < len(titles) and titles[other]]
            is_listed = any(_style(paragraphs[other]) == _style(each) for other in near)
            each.rank = _rank(each, is_first=not at, is_listed=is_listed, has_signs=has_signs)
        found.append(each)
    return found


def _rank(title: Paragraph, *, is_first: bool, is_listed: bool, has_signs: bool) -> int:
    """``is_listed``: a short line of the same kind stands beside it."""
    style = title.marker.style if title.marker else ""
    if style in {CHAPTER, ARTICLE}:
        return 2 if style == CHAPTER else 3
    if title.marker:
        is_chapter = style in {"number", DOTTED, "capital roman"} and not (is_listed or title.indent)
        return 3 + title.marker.label.count(".") if is_chapter else 0
    if not title.text.lstrip("*_")[:1].isalpha():
        return 0
    is_chapter = bool(_BOLD.fullmatch(title.text)) or title.text.isupper() or not (has_signs or is_listed)
    return 1 if is_first else 3 if is_chapter else 0


def _style(paragraph: Paragraph) -> str:
    marker = paragraph.marker
    return marker.style + "." * marker.label.count(".") if marker else ""


def _nest(paragraphs: list[Paragraph], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    roots: list[Paragraph] = []
    above: list[Paragraph] = []
    for each in paragraphs:
        if each.rank or each.is_stored:
            above = []
        elif each.marker:
            above = _above_point(each, each.marker, above)[:DEEPEST]
        else:
            is_announced = above and above[-1].text.endswith(":") and not each.text.endswith(":")
            is_announced = is_announced and not (above[-1].points and is_sentence(each.text))
            above = above if is_announced else [one for one in above if one.marker and one.indent < each.indent]
        (above[-1].points if above else roots).append(each)
        leads = each.text.endswith(":") if above else each.leads
        if not each.rank and not each.is_stored and (each.marker or leads):
            above.append(each)
    return roots


def _above_point(point: Paragraph, marker: Marker, above: list[Paragraph]) -> list[Paragraph]:
    """Return the paragraphs in which a point is nested, out of those that are open."""
    letters = [each.marker for each in above if each.marker and each.marker.style.endswith("letter")]
    if "roman" in marker.style and letters and chr(ord(letters[-1].label[0]) + 1) == marker.label:
        marker = point.marker = marker._replace(style=letters[-1].style)  # "i." after "h."
    if marker.style in {ARTICLE, CHAPTER}:
        return []
    for depth, each in reversed(list(enumerate(above))):
        if _style(each) == _style(point) and point.indent < each.indent + 2:
            if each.indent < point.indent + 2:
                return above[:depth]
        elif each.marker and marker.style == DOTTED and marker.label.startswith(f"{each.marker.label}."):
            return above[: depth + 1]
    if marker.style in {DOTTED, "section sign"}:
        is_announced = above and above[-1].text.endswith(":")
        return above if is_announced else [each for each in above[:1] if _style(each).startswith(ARTICLE)]
    is_awaited = bool(above) and above[-1].leads and not above[-1].points
    goes_on = without_marker(point.text)[:1].islower()
    has_bullet = marker.style == BULLET or (bool(above) and _style(above[-1]) == BULLET)
    begins = is_awaited or (marker.label in {"", "1", "a", "i"} and (goes_on or not has_bullet))
    return [each for each in above if each.indent < point.indent or (begins and each.indent == point.indent)]

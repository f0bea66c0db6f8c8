"""A text in passages, as people quote it: "3.2.1.b", "C-05", or the term that is defined. Pure.

Below a numbered heading each point is a passage, with whatever is nested in it; below any other heading the whole text
is one. Passages with a code of their own and definitions stand alone everywhere, and so does each paragraph of a text
that has no headings yet. What stands before the first heading and is no sentence is the title block.
"""

import re
from collections.abc import Iterator
from typing import Literal, NamedTuple

from govern.texts.words import BEGINNINGS, BULLETS, heard, place_of, plain

Kind = Literal["title", "heading", "point", "definition", "text"]
_HEADING = re.compile(r"\s{0,3}(?P<signs>#{1,6})(?>\s+(?=.))(?P<title>.+?)(?:(?<!\s)\s+)?(?:(?<!#)#+)?")
_NUMBER = re.compile(r"(?P<number>\d{1,3}(?:\.\d{1,3})*)(?P<end>[.)]?)\s*(?=\S)")
_BOLD = re.compile(r"\s*(?:\*\*[^*]+[^*:]\*\*|__[^_]+[^_:]__)\s*")
_DRAWN = re.compile(r"\s*(?:\\?[_*=-]\s*){3,}")
_CODED = re.compile(
    r"\s{0,3}(?P<code>[A-Z]{1,3}-?\d{1,3}(?=\s+\()"
    r"|(?:[A-Z]{1,3}-?\d{1,3}|\d{1,3}(?:\.\d{1,3})*(?:\.[a-z]{1,5})?)(?=\s+(?:MUST|SHALL|SHOULD|MAY|BINDS)\b))\s+"
)
_ARTICLE = re.compile(r"\s{0,3}(?P<code>\d{1,3}(?:\.\d{1,2})+)\.?\s+(?=[^\W\d_a-z]|[*_\"(])(?![A-Z]{3}\b)")
"""``3.1 The clinic``, and neither "1.5 million" nor "12.50 EUR"."""
_CHAPTER = re.compile(r"(?P<number>\d{1,2})[.)]?\s+(?=[^\W\d_a-z]).{1,80}(?<![.,;:!?])")
_FIRST = re.compile(r"\s{0,3}(\d{1,2})\.1\.?\s")
_LABEL = r"\d{1,3}|[ivx]+|[A-Za-z]"
_POINT = re.compile(rf"(?P<indent>\s*)(?:(?P<label>{_LABEL})[.)]|\((?P<inner>{_LABEL})\)|[{BULLETS}])\s+(?=\S)")
_TERM = re.compile(r"\s{0,3}(\*\*|__)(?P<term>[^*_]+?)(?:(?<!\s)\s+)?(?::\s*\1|\1\s*:|\1(?=\s+means\b))\s*(?=\S)")
TAB = 4
_GAP = re.compile(r"(?<=\S)[^\S\n]+")
MOST_LEFT_OUT = 3
"""Points that may be missing from a list before the next one counts as another list."""


class Passage(NamedTuple):
    """One passage. ``marker``: the number it begins with; ``line``: where it begins, from 1 on.

    ``words``: what it says, without any layout; headings may be written in capitals.
    """

    kind: Kind
    code: str | None
    heading: str
    marker: str
    text: str
    line: int
    words: str = ""

    def ended(self, more: list[str]) -> Passage:
        """Return the whole passage, now that ``more``, its further lines, are read."""
        text = "\n".join([self.text, *more]).rstrip()
        words = heard(text)
        if self.kind in {"heading", "title"}:
            words = words.casefold()
        return self._replace(text=text, words=words)

    @property
    def shown(self) -> str:
        """Its text for people, without signs of emphasis and addresses of links."""
        return _GAP.sub(" ", plain(self.text)).replace(" \n", "\n").strip()

    @property
    def is_coded(self) -> bool:
        """Whether it begins with a code for life, as in "C-05 MUST"."""
        return self.kind == "point" and _CODED.match(self.source) is not None

    @property
    def is_article(self) -> bool:
        """Whether it begins with its whole number, as in "3.1 The clinic"; lists below it belong to it."""
        return self.kind == "point" and _ARTICLE.match(self.source) is not None

    @property
    def source(self) -> str:
        return f"{'## ' if self.kind == 'heading' else ''}{self.marker}{self.text}"


def _with_signs(lines: list[str]) -> list[str]:
    """Put "## " before the chapters of a text that has no signs of headings, as when a word processor gives it.

    "2. Rooms" begins a chapter only in a text that also has points such as "2.1 Each room".
    """
    if any(_HEADING.fullmatch(line) for line in lines):
        return lines
    marked = []
    line_before = ""
    number = 0
    for line in lines:
        chapter = _CHAPTER.fullmatch(line.strip())
        is_next = chapter and int(chapter["number"]) == number + 1
        # Directly after the number before it, it is the next point of a list.
        if is_next and not re.match(rf"{number}[.)]?\s", line_before):
            marked.append(f"## {line.strip()}")
            number += 1
        else:
            marked.append(line)
        line_before = line.strip() or line_before
    for line in lines:
        first_point = _FIRST.match(line)
        if first_point and int(first_point[1]) <= number:
            return marked
    return lines


class _List(NamedTuple):
    """The list directly below a heading: its first label ("1", "a", "i" or "-"), its indent, and its points so far."""

    first_label: str
    indent: int
    points: int


def _passage(kind: Kind, code: str | None, heading: str, line: str, number: int, *, words_from: int = 0) -> Passage:  # noqa: PLR0913 - the fields of a passage
    """Return a passage of its first line, in which the marker ends at ``words_from``."""
    return Passage(kind=kind, code=code, heading=heading, marker=line[:words_from], text=line[words_from:], line=number)


class _Reader:
    """Goes through the lines of a text once, and cuts them into passages.

    In its methods, ``at`` is the number of the line, ``begun`` the passage that is being read, and ``apart`` says that
    an empty line comes before this one.
    """

    def __init__(self, lines: list[str]) -> None:
        self.lines = lines
        self.heading = ""
        self.heading_number = ""
        self.has_headings = False
        self.open_list: _List | None = None

    def read(self) -> Iterator[Passage]:
        begun: Passage | None = None
        further_lines: list[str] = []
        apart = True
        for at, line in enumerate(self.lines, 1):
            if not line.strip() or _DRAWN.fullmatch(line):
                further_lines.append("")
                apart = True
                continue
            new = self._begin_heading(line, at, begun, apart=apart) or self._begin(line, at, begun, apart=apart)
            apart = False
            if new is None:
                further_lines.append(line)
                continue
            if begun:
                yield begun.ended(further_lines)
            begun = new
            further_lines = []
        if begun:
            yield begun.ended(further_lines)

    def _begin_heading(self, line: str, at: int, begun: Passage | None, *, apart: bool) -> Passage | None:
        """Return the heading or title block that begins here, or None. A line in bold by itself is one too."""
        if with_signs := _HEADING.fullmatch(line):
            title = with_signs["title"]
        else:
            line_after = "".join(self.lines[at : at + 1])
            if not (apart and _BOLD.fullmatch(line) and not line_after.strip()):
                return None
            # Lines in bold at the very top make up the title block.
            if not self.has_headings and begun is None:
                return _passage("title", None, "", line, at)
            if not self.has_headings and begun is not None and begun.kind == "title":
                return None
            title = plain(line).strip()
        self.heading_number = ""
        words_from = 0
        numbered = _NUMBER.match(title)
        # The figure in "24 hours a day" is no number of a chapter.
        if numbered and (numbered["end"] or title[numbered.end()].isupper()):
            self.heading_number = numbered["number"]
            words_from = numbered.end()
        self.heading = heard(title[words_from:]).casefold()
        self.has_headings = True
        self.open_list = None
        return _passage("heading", self.heading_number or None, self.heading, title, at, words_from=words_from)

    def _begin(self, line: str, at: int, begun: Passage | None, *, apart: bool) -> Passage | None:
        """Return the passage that begins with this line, or None if the line belongs to the one before."""
        if begun and _continues(begun, line, apart=apart):
            return None
        is_first = begun is None or begun.kind in {"heading", "title"} or (begun.is_coded and apart)
        begins_paragraph = apart or is_first
        in_article = begun is not None and begun.is_article
        coded = _CODED.match(line) if begins_paragraph else None
        # Articles such as 3.1 and 3.2 may follow each other without an empty line.
        if not coded and (begins_paragraph or in_article):
            coded = _ARTICLE.match(line)
        if coded:
            return _passage("point", coded["code"], self.heading, line, at, words_from=coded.end())
        term = _TERM.match(line) if begins_paragraph else None
        # Lists and paragraphs below an article belong to it.
        if in_article and not term:
            return None
        after = "" if is_first or begun is None else begun.kind
        if point := self._begin_point(line, at, after, apart=apart):
            return point
        if term:
            return _passage("definition", term["term"].strip(), self.heading, line, at)
        return self._begin_text(line, at, after, apart=apart)

    def _begin_point(self, line: str, at: int, after: str, *, apart: bool) -> Passage | None:
        """Return the point that begins here, or None. ``after`` is the kind of the passage before it, "" for none."""
        point = _POINT.match(line)
        begins_list = after in {"", "text"} or (apart and not self.has_headings and not line[0].isspace())
        if not point or not self._is_next(point, begins_list=begins_list):
            return None
        code = None
        if label := point["label"] or point["inner"]:
            code = f"{self.heading_number}.{label}".strip(".")
        return _passage("point", code, self.heading, line, at, words_from=point.end())

    def _begin_text(self, line: str, at: int, after: str, *, apart: bool) -> Passage | None:
        """Return the plain text that begins here, or None if the line goes on with the passage before."""
        if not after:
            # Directly below a heading, it is quoted by the heading's number.
            return _passage("text", self.heading_number or None, self.heading, line, at)
        is_new_paragraph = apart and not line[0].isspace()
        follows_list = bool(self.heading_number) and after == "point"
        if is_new_paragraph and (follows_list or not self.has_headings):
            return _passage("text", None, self.heading, line, at)
        return None

    def _is_next(self, point: re.Match[str], *, begins_list: bool) -> bool:
        """Return whether this point is in the list directly below the heading and not nested, and if so count it."""
        # Below a heading without a number, points cannot be quoted, and so are no passages.
        if self.has_headings and not self.heading_number:
            return False
        indent = len(point["indent"].expandtabs(TAB))
        label = (point["label"] or point["inner"] or "-").lower()
        if self.open_list is None or begins_list:
            first_label = _first_label_of(label)
            self.open_list = _List(first_label, indent, 1 + (place_of(label, first_label) or 0))
            return True
        place = place_of(label, self.open_list.first_label)
        if indent > self.open_list.indent or place is None:
            return False
        # So "i." is the next point after "h.", but begins a nested list after "b.". Markdown may repeat "1." for all.
        expected = self.open_list.points
        if place != 0 and not expected <= place <= expected + MOST_LEFT_OUT:
            return False
        self.open_list = self.open_list._replace(points=place + 1)
        return True


def _continues(begun: Passage, line: str, *, apart: bool) -> bool:
    """Return whether a line belongs to the title block, or the clause with a code, that is being read."""
    if begun.is_coded:
        return line[0].isspace()
    if begun.kind == "title":
        return not apart or _BOLD.fullmatch(line) is not None
    return False


def _first_label_of(label: str) -> str:
    """Return the first label of the kind of list that has this one: "1", "a", "i" or "-"."""
    if label in BEGINNINGS:
        return label
    for first_label in BEGINNINGS:
        if place_of(label, first_label) is not None:
            return first_label
    return "1"


def read(text: str) -> list[Passage]:
    """Return the passages of a Markdown text in their order, however its lines end."""
    lines = text.lstrip("\ufeff").replace("\r\n", "\n").replace("\r", "\n").split("\n")
    end = _find_end_of_front_matter(lines)
    if end is None:
        return list(_Reader(_with_signs(lines)).read())
    title = _passage("title", None, "", "\n".join(lines[1:end]), 1).ended([])
    # Empty lines take the place of the front matter, so that the others keep their numbers.
    body = [""] * (end + 1) + lines[end + 1 :]
    return [title, *_Reader(_with_signs(body)).read()]


def _find_end_of_front_matter(lines: list[str]) -> int | None:
    """Return the index of the line that closes the block between "---" at the top of a file, or None without one."""
    if lines[0].strip() != "---":
        return None
    for index, line in enumerate(lines[1:100], 1):
        if line.strip() in {"---", "..."}:
            return index
    return None

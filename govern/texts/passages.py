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
_HEADING = re.compile(r"\s{0,3}(?P<signs>#{1,6})\s+(?P<title>.+?)\s*#*")
_NUMBER = re.compile(r"(?P<number>\d{1,3}(?:\.\d{1,3})*)(?P<end>[.)]?)\s*(?=\S)")
_BOLD = re.compile(r"\s*(?:\*\*[^*]+[^*:]\*\*|__[^_]+[^_:]__)\s*")
_DRAWN = re.compile(r"\s*(?:\\?[_*=-]\s*){3,}")
_CODED = re.compile(
    r"\s{0,3}(?P<code>[A-Z]{1,3}-?\d{1,3}(?=\s+\()"
    r"|(?:[A-Z]{1,3}-?\d{1,3}|\d{1,3}(?:\.\d{1,3})*(?:\.[a-z]{1,5})?)(?=\s+(?:MUST|SHALL|SHOULD|MAY)\b))\s+"
)
_ARTICLE = re.compile(r"\s{0,3}(?P<code>\d{1,3}(?:\.\d{1,2})+)\.?\s+(?=[^\W\d_a-z]|[*_\"(])(?![A-Z]{3}\b)")
"""``3.1 The clinic``, and neither "1.5 million" nor "12.50 EUR"."""
_CHAPTER = re.compile(r"(?P<number>\d{1,2})[.)]?\s+(?=[^\W\d_a-z]).{1,80}(?<![.,;:!?])")
_FIRST = re.compile(r"\s{0,3}(\d{1,2})\.1\.?\s")
_LABEL = r"\d{1,3}|[ivx]+|[A-Za-z]"
_POINT = re.compile(rf"(?P<indent>\s*)(?:(?P<label>{_LABEL})[.)]|\((?P<inner>{_LABEL})\)|[{BULLETS}])\s+(?=\S)")
_TERM = re.compile(r"\s{0,3}(\*\*|__)(?P<term>[^*_]+?)\s*(?::\s*\1|\1\s*:|\1(?=\s+means\b))\s*(?=\S)")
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

    def ended(self, more: list[str]) -> "Passage":
        """The whole passage, now that its last line is read."""
        text = "\n".join([self.text, *more]).rstrip()
        said = heard(text)
        return self._replace(text=text, words=said.casefold() if self.kind in {"heading", "title"} else said)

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
    """The lines of a text without signs of headings, as word processors give it, with "## " before its chapters.

    "2. Rooms" begins one in a text that also has "2.1 Each room"; a list within a chapter has points of its own.
    """
    if any(map(_HEADING.fullmatch, lines)):
        return lines
    found, before, number = dict[int, str](), "", 0
    for at, line in enumerate(lines):
        chapter = _CHAPTER.fullmatch(line.strip())
        if chapter and int(chapter["number"]) == number + 1 and not re.match(rf"{number}[.)]?\s", before):
            found[at], number = f"## {line.strip()}", number + 1
        before = line.strip() or before
    firsts = (_FIRST.match(line) for line in lines)
    is_numbered = any(first and int(first[1]) <= number for first in firsts)
    return [found.get(at, line) for at, line in enumerate(lines)] if is_numbered else lines


class _Reader:
    """Goes through the lines once.

    ``base``: how the points directly below this heading are counted, how far they are indented, and how many there are.
    """

    def __init__(self, lines: list[str]) -> None:
        self.lines = lines
        self.heading, self.number = "", ""
        self.is_headed = False
        self.base: tuple[str, int, int] | None = None

    def read(self) -> Iterator[Passage]:
        begun: Passage | None = None
        held: list[str] = []
        apart = True
        for at, line in enumerate(self.lines, 1):
            if not line.strip() or _DRAWN.fullmatch(line):
                held.append("")
                apart = True
                continue
            next_one = self._begin_heading(line, at, begun, apart=apart) or self._begin(line, at, begun, apart=apart)
            apart = False
            if next_one is None:
                held.append(line)
                continue
            if begun:
                yield begun.ended(held)
            begun, held = next_one, []
        if begun:
            yield begun.ended(held)

    def _begin_heading(self, line: str, at: int, begun: Passage | None, *, apart: bool) -> Passage | None:
        """The heading or title block that begins here; a line in bold alone is one too."""
        found = _HEADING.fullmatch(line)
        alone = apart and _BOLD.fullmatch(line) and not "".join(self.lines[at : at + 1]).strip()
        if not found and not alone:
            return None
        if not found and not self.is_headed and (begun is None or begun.kind == "title"):
            return Passage("title", None, "", "", line, at) if begun is None else None
        title = found["title"] if found else plain(line).strip()
        numbered = _NUMBER.match(title)
        begins = numbered.end() if numbered and (numbered["end"] or title[numbered.end()].isupper()) else 0
        self.number = numbered["number"] if numbered and begins else ""
        self.heading, self.is_headed, self.base = heard(title[begins:]).casefold(), True, None
        return Passage("heading", self.number or None, self.heading, title[:begins], title[begins:], at)

    def _begin(self, line: str, at: int, begun: Passage | None, *, apart: bool) -> Passage | None:
        """The passage that begins with this line; None where it goes on with the one before."""
        goes_on = line[0].isspace() if begun and begun.is_coded else not apart or _BOLD.fullmatch(line)
        if begun and goes_on and (begun.kind == "title" or begun.is_coded):
            return None
        is_first = begun is None or begun.kind in {"heading", "title"} or (begun.is_coded and apart)
        in_article = begun is not None and begun.is_article
        found = (_CODED.match(line) if apart or is_first else None) or (
            _ARTICLE.match(line) if apart or is_first or in_article else None
        )
        if found:
            return Passage("point", found["code"], self.heading, line[: found.end()], line[found.end() :], at)
        term = _TERM.match(line) if apart or is_first else None
        if in_article and not term:
            return None
        after = "" if is_first or begun is None else begun.kind
        return self._begin_point(line, at, after, apart=apart) or (
            Passage("definition", term["term"].strip(), self.heading, "", line, at)
            if term
            else self._begin_text(line, at, after, apart=apart)
        )

    def _begin_point(self, line: str, at: int, after: str, *, apart: bool) -> Passage | None:
        """``after``: what kind of passage stands before it below the same heading, "" for none."""
        point = _POINT.match(line)
        begins_list = after in {"", "text"} or (apart and not self.is_headed and not line[0].isspace())
        if not point or not self._is_next(point, begins_list=begins_list):
            return None
        label = point["label"] or point["inner"]
        code = f"{self.number}.{label}".strip(".") if label else None
        return Passage("point", code, self.heading, line[: point.end()], line[point.end() :], at)

    def _begin_text(self, line: str, at: int, after: str, *, apart: bool) -> Passage | None:
        """Below a heading, or behind a list that has ended; each paragraph where there are no headings."""
        is_alone = apart and not line[0].isspace() and (not self.is_headed or (bool(self.number) and after == "point"))
        if after and not is_alone:
            return None
        return Passage("text", None if after else self.number or None, self.heading, "", line, at)

    def _is_next(self, point: re.Match[str], *, begins_list: bool) -> bool:
        """Whether this point stands directly below the heading, not in another point: "i." after "h." does."""
        if self.is_headed and not self.number:
            return False
        indent = len(point["indent"].expandtabs(TAB))
        label = (point["label"] or point["inner"] or "-").lower()
        if self.base is None or begins_list:
            kinds = (label if label in BEGINNINGS else each for each in BEGINNINGS if place_of(label, each) is not None)
            begun = next(kinds, "1")
            self.base = begun, indent, 1 + (place_of(label, begun) or 0)
            return True
        begun, level, count = self.base
        place = place_of(label, begun)
        if indent > level or place is None or not (place == 0 or count <= place <= count + MOST_LEFT_OUT):
            return False
        self.base = begun, level, place + 1
        return True


def read(text: str) -> list[Passage]:
    """The passages of a Markdown text in their order, however its lines end."""
    lines = text.lstrip("\ufeff").replace("\r\n", "\n").replace("\r", "\n").split("\n")
    end = next((at for at, line in enumerate(lines[1:100], 1) if line.strip() in {"---", "..."}), 0)
    if lines[0].strip() != "---" or not end:
        return list(_Reader(_with_signs(lines)).read())
    title = Passage("title", None, "", "", "\n".join(lines[1:end]), 1).ended([])
    return [title, *_Reader(_with_signs([*[""] * (end + 1), *lines[end + 1 :]])).read()]

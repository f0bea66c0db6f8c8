"""A text as clauses. Pure.

A clause is a heading, a numbered or dashed point, or a paragraph of the Markdown text. Its key says where it stands
(the section, then the point's own number or the place among the section's paragraphs); its hash says what it says.
Number and marker are no part of its words: a clause that is numbered anew, or moved, is the same clause, and another
one at its place is not.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from govern.kernel.canonical import sha256_hex

Kind = Literal["heading", "point", "paragraph"]
_HEADING = re.compile(r"#{1,6}(?>\s+(?=.))(.+?)(?:(?<!\s)\s+)?(?:(?<!#)#+)?$")
_ROMAN = r"(?=[ivx])x{0,3}(?:ix|iv|v?i{0,3})"
_MARKER = re.compile(
    r"\s{0,3}(?:(?P<code>[A-Z]{1,3}-?\d{1,3}|\d{1,3}(?:\.\d{1,3})*(?:\.[a-z]{1,5})?)(?=\s+(?:MUST|SHOULD|MAY|BINDS)\b)"
    rf"|(?P<name>\d{{1,4}}(?:\.\d{{1,3}})*|{_ROMAN}|[A-Za-z]{{1,2}})[.)]"
    rf"|\((?P<inner>\d{{1,4}}|{_ROMAN}|[A-Za-z])\)"
    r"|(?P<level>\d{1,3}(?:\.\d{1,3})+)"
    r"|[-*+•])\s+(?=\S)"
)
"""``C-05`` before MUST or the like, ``3.``, ``3.1.``, ``a)``, ``iii.``, ``(2)``, ``3.1`` or a bullet."""
_SIGNS = re.compile(r"#{1,6}\s+")


class Clause(NamedTuple):
    """One passage. ``start`` and ``end`` cut it out of the text; ``name``: the heading, the point's or place's number.

    ``section``: the heading it stands under, "" before the first one.
    """

    key: str
    kind: Kind
    name: str
    section: str
    text: str
    start: int
    end: int

    @property
    def marker(self) -> str:
        """Its number or bullet as written, with the space behind it; "" without one."""
        return marker_of(self.text)

    @property
    def words(self) -> str:
        """What it says, without its marker."""
        return self.text[len(self.marker) :]

    @property
    def hash(self) -> str:
        """SHA-256 of the words, however they are numbered and spaced."""
        return hash_of(self.text)

    def says(self, wanted: str) -> bool:
        """Return whether its words have this hash. Older stored hashes include the marker, and are accepted too."""
        whole = " ".join(self.text.split())
        return wanted in {self.hash, sha256_hex(tidy(self.text).encode()), sha256_hex(whole.encode())}


def marker_of(text: str) -> str:
    """Return the number, bullet or heading signs with which a passage begins, or "" for a plain paragraph."""
    end = 0
    if signs := _SIGNS.match(text):
        end = signs.end()
    if marker := _marked(text[end:]):
        end += marker.end()
    return text[:end]


def _marked(text: str) -> re.Match[str] | None:
    """Return the match of the number, code or bullet with which the text begins, or None."""
    found = _MARKER.match(text)
    # "1.5 million" is an amount, "1.5 The clinic" a point.
    if found and found["level"] and text[found.end()].islower():
        return None
    return found


def is_coded(text: str) -> bool:
    """Return whether the passage begins with a code that it keeps for life, as in "C-05 MUST"."""
    found = _marked(text)
    return found is not None and found["code"] is not None


def hash_of(text: str) -> str:
    """Return the SHA-256 of a passage's words, whatever its marker, spaces and line ends."""
    words = text.strip()
    return sha256_hex(" ".join(words[len(marker_of(words)) :].split()).encode())


def tidy(text: str) -> str:
    """Return a passage as it is stored: with one kind of line end, and no space around it."""
    return text.replace("\r\n", "\n").strip()


def split(text: str) -> list[Clause]:
    """Return the clauses of a text in their order. Every word belongs to exactly one."""
    clauses = []
    times_used: dict[str, int] = {}
    section = ""
    slug = ""
    paragraphs = 0
    kind: Kind
    for start, end in _passages(text):
        words = text[start:end]
        heading = _HEADING.fullmatch(words)
        point = _marked(words)
        if heading:
            section = heading[1]
            slug = "-".join(re.findall(r"\w+", section.casefold()))
            paragraphs = 0
            kind = "heading"
            name = section
            key = f"{slug}/h"
        elif point and point["code"]:
            # A code is for life, so its key does not depend on the section.
            kind = "point"
            name = point["code"]
            key = name.casefold()
        elif point and (number := point["name"] or point["inner"] or point["level"]):
            kind = "point"
            name = number
            key = f"{slug}/{name.casefold()}"
        else:
            # A bullet has no number, so it is counted among the paragraphs.
            paragraphs += 1
            kind = "paragraph"
            name = str(paragraphs)
            key = f"{slug}/p{paragraphs}"
        # Two lists in one section may both have a point 1.
        times_used[key] = times_used.get(key, 0) + 1
        if times_used[key] > 1:
            key = f"{key}~{times_used[key]}"
        above = "" if heading else section
        clauses.append(Clause(key=key, kind=kind, name=name, section=above, text=words, start=start, end=end))
    return clauses


def _passages(text: str) -> Iterator[tuple[int, int]]:
    """Yield where each passage begins and ends. Empty lines, headings and lines that begin a point divide them."""
    start = 0
    end = 0
    position = 0
    in_passage = False
    has_code = False
    for line in text.splitlines(keepends=True):
        words = line.strip()
        point = _marked(line)
        # Points that are indented below one with a code, such as "C-05 MUST", belong to it.
        is_nested = has_code and line[0].isspace()
        begins_passage = (point and not is_nested) or _HEADING.fullmatch(words)
        # A heading is always a single line.
        if in_passage and (not words or begins_passage or _HEADING.fullmatch(text[start:end])):
            yield start, end
            in_passage = False
        if words:
            if not in_passage:
                indent = len(line) - len(line.lstrip())
                start = position + indent
                in_passage = True
                has_code = bool(point and point["code"])
            end = position + len(line.rstrip())
        position += len(line)
    if in_passage:
        yield start, end


def find_clause(clauses: Sequence[Clause], key: str, wanted: str = "") -> Clause | None:
    """Return the clause whose words have the hash ``wanted``, looking at ``key`` first, or None if none has.

    Another clause that is at ``key`` now is not it. Without ``wanted``, return whichever clause is at ``key``.
    """
    here = next((clause for clause in clauses if clause.key == key), None)
    if not wanted or (here is not None and here.says(wanted)):
        return here
    return next((clause for clause in clauses if clause.says(wanted)), None)


def put(text: str, clause: Clause, words: str) -> str:
    """Return the text with other words in place of a clause. Without words, the clause goes with its empty lines."""
    before = text[: clause.start]
    after = text[clause.end :]
    if words.strip():
        return f"{before}{tidy(words)}{after}"
    if not before.strip():
        return after.lstrip()
    return f"{before.rstrip()}\n\n{after.lstrip()}".strip()

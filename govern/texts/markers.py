"""The numbers with which people begin a paragraph: "3.1", "b)", "2 -", "Artigo 4.º", a bullet. Pure."""

import re
from typing import NamedTuple

from govern.texts.words import BULLETS
from govern.words import any_of, words_of

ARTICLE = "article"
CHAPTER = "chapter"
DOTTED = "dotted"
BULLET = "bullet"
_DASH = r"[-\u2013\u2014]"
_ORDINAL = r"(?:\.?\s?[º°ª]|o\b)?"
_AFTER_NAME = rf"(?:\s*(?:[.:]|{_DASH})+(?:\s+|$)|(?:\s+|(?<=[º°ª]))(?=[A-ZÀ-ÝİŞ(])|$)"
_ROMAN = r"(?=[ivxl])(?:xl|l?x{0,3})(?:ix|iv|v?i{0,3})"
_SPANISH_ORDINALS = ("primer", "segund", "tercer", "cuart", "quint", "sext", "séptim", "octav", "noven", "décim")
"""Without their endings: minutes count "PRIMERO.-", and contracts "PRIMERA.-"."""
_PATTERNS = {
    ARTICLE: rf"{any_of(words_of('texts')['article'])}\s*"
    rf"(\d{{1,3}}(?:\.\d{{1,3}})*){_ORDINAL}(?:[-/][A-Z]\b| (?:bis|ter)\b)?{_AFTER_NAME}",
    CHAPTER: rf"{any_of(words_of('texts')['chapter'])}"
    rf"\s+(\d{{1,3}}|[IVXL]+|[A-Z]){_AFTER_NAME}",
    "section sign": rf"(?i:parágrafo|§)\s*(\d{{1,3}}|(?i:único)){_ORDINAL}{_AFTER_NAME}",
    DOTTED: rf"(\d{{1,3}}(?:\.\d{{1,2}}){{1,20}})(?:[.)]?\s+{_DASH}\s+|[.)]\s+|\t\s*|\s+(?![a-zà-ÿ\d%€]|EUR\b|USD\b))",
    "number": rf"\(?(\d{{1,3}})(?:[.)]\s+|º?\.-\s*(?=[^\d\s])|\s?{_DASH}\s+(?!\d)|\s{_DASH}(?=[A-ZÀ-Ý])|\t\s*)",
    "ordinal": rf"(?i:({'|'.join(_SPANISH_ORDINALS)})[oa])\.-\s*",
    "roman": rf"\(?({_ROMAN})[.)]\s+",
    "capital roman": rf"\(?({_ROMAN.upper()})(?:[.)]|\s{_DASH})\s+",
    "letter": r"\(?([a-zçğıñöşü]|aa|bb|cc)[.)]\s+",
    "capital letter": r"\(?([A-Z])[.)]\s+",
    BULLET: rf"[{BULLETS}\u2013\u2014\u25e6\u25cf]\s+()",
}
_NUMBER_OF_HEADING = re.compile(r"(\d{1,3}(?:\.\d{1,3})*)[.)]?(?:$|\s+(?=[A-ZÀ-ÝİŞ]))")
_MARKERS = {style: re.compile(pattern) for style, pattern in _PATTERNS.items()}


class Marker(NamedTuple):
    """``style``: how its list counts; ``label``: the number alone; ``end``: where the words begin."""

    style: str
    label: str
    end: int


def read_marker(line: str) -> Marker | None:
    """Return the marker with which the line begins. "1.5 million" and "Article 5 of the Act" have none."""
    for style, pattern in _MARKERS.items():
        if found := pattern.match(line):
            label = found[1].lower()
            if label in _SPANISH_ORDINALS:
                label = str(_SPANISH_ORDINALS.index(label) + 1)
            return Marker(style, label, found.end())
    return None


def read_heading_marker(heading: str) -> Marker | None:
    """Return the marker of a heading, which may be a number and nothing else, or have no dot after it."""
    marker = read_marker(heading)
    if marker is None and (found := _NUMBER_OF_HEADING.match(heading)):
        return Marker(DOTTED if "." in found[1] else "number", found[1], found.end())
    return marker


def without_marker(text: str) -> str:
    marker = read_marker(text)
    return text[marker.end :] if marker else text

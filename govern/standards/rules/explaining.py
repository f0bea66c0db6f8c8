"""Which paragraphs plainly explain, and so are proposed to bind nobody. In doubt, a paragraph binds. Pure."""

import re
from collections.abc import Sequence

from govern import texts
from govern.kernel.texts import plain_words
from govern.standards.rules.blocks import Block, Kind, ends_in_colon, sounds_binding
from govern.standards.rules.levels import Level, levels_in
from govern.texts.markers import ARTICLE, read_marker, without_marker
from govern.texts.outline import LONGEST_HEADING
from govern.words import any_of, words_of

_WORDS = words_of("texts")
_SUBJECT = any_of(_WORDS["explaining"] | _WORDS["glossary"])
_CONTENTS = re.compile(any_of(_WORDS["contents"]))
_HEADING = re.compile(rf"(?:\d+ )?(?:(?:d[oa]s?|del) )?{_SUBJECT}(?:(?: {any_of(_WORDS['and'])})? {_SUBJECT}){{0,3}}")
_OWN_TITLE = re.compile(r"\(?([^.:)]{1,60})[.:)]")
_REMARK = re.compile(
    rf"(?i){any_of(_WORDS['remark'])}(?: \d+)?:|\[\d+\] |©|copyright\b"
    rf"|{any_of(_WORDS['edition'] | _WORDS['dated'])}\b[^.]{{0,90}}\d.{{0,40}}$"
    # Markdown lists the addresses of its links like this.
    r"|\[[^\]]{1,80}\]: https?:"
)
_DEFINES = re.compile(r"(?i)\bshall mean\b|^.{0,300}\bto be interpreted as described\b")
_GLOSSARY = re.compile(rf"\b{any_of(_WORDS['glossary'])}\b")
_MEANS = rf"{any_of(_WORDS['means'])}\b"
_ENTRY = re.compile(rf"(?P<term>[^.:]{{1,80}}?)(?::| [-\u2013\u2014] | {_MEANS})")
_MARKED_TERM = re.compile(rf"[*_\"“«]+[^*_\"”»]{{1,80}}[*_\"”»]+ {_MEANS}")


def is_explanation(block: Block, heading: str) -> bool:
    """Return whether a paragraph is a preface, a definition, a note, a date or a label, and asks nothing of anybody."""
    words, definitions = _DEFINES.subn("", block.words)
    if (definitions or _is_definition(block, heading)) and not sounds_binding(words):
        return True
    if any(level is not Level.MAY for level in levels_in(words)):
        return False
    if any(_HEADING.fullmatch(" ".join(plain_words(title))) for title in (heading, _own_title(block))):
        return True
    # A table of contents has no sentences. The text that follows it may have no heading of its own.
    if _CONTENTS.fullmatch(" ".join(plain_words(heading))) and not words.endswith((".", ";")):
        return True
    is_label = ends_in_colon(words) and "\n" not in block.text
    return is_label or bool(_REMARK.match(words)) or not any(sign.isalpha() for sign in words)


def _own_title(block: Block) -> str:
    """Return the words with which an article begins, as in "Article 1. Purpose. This code ...", or ""."""
    words = texts.plain(block.text).strip()
    marker = read_marker(words)
    if marker is None or marker.style != ARTICLE:
        return ""
    found = _OWN_TITLE.match(words, marker.end)
    return found[1] if found else ""


def _is_definition(block: Block, heading: str) -> bool:
    """Return whether a paragraph begins with a term and says what it means. A "should" in that advises nobody."""
    if _MARKED_TERM.match(without_marker(block.text.strip())):
        return True
    entry = _ENTRY.match(block.words)
    if entry is None or levels_in(entry["term"]):
        return False
    return _GLOSSARY.search(" ".join(plain_words(heading))) is not None


def find_start(blocks: Sequence[Block]) -> int:
    """Return the index of the first sentence or point. The names, dates and addresses above it are a title page."""
    for at, block in enumerate(blocks):
        if block.kind is Kind.HEADING:
            continue
        is_point = read_marker(texts.plain(block.text).strip()) is not None or "\n" in block.text
        if is_point or block.words.endswith((".", ";", ":", "!")) or levels_in(block.words):
            return at
        if len(block.words) > LONGEST_HEADING:
            return at
    return 0

"""Which paragraphs plainly explain, and so are proposed to bind nobody. In doubt, a paragraph binds. Pure."""

import re
from collections.abc import Sequence

from govern import texts
from govern.kernel.texts import plain_words
from govern.standards.rules.blocks import Block, Kind, ends_in_colon, sounds_binding
from govern.standards.rules.levels import Level, levels_in
from govern.texts.markers import read_marker, without_marker
from govern.texts.outline import LONGEST_HEADING

_SUBJECTS = (
    r"preamble|preface|foreword|introduction|background|overview|purpose|scope|about(?: this \w+)?|definitions|glossary"
    r"|references|acknowledge?ments?|attribution|credits|(?:table of )?contents|(?:version|revision|document) history"
    r"|signatures?|signatories"
    r"|preambulo|prefacio|introducao|apresentacao|objec?to|objec?tivos?|ambito(?: de aplicacao)?|definicoes|glossario"
    r"|referencias|indice|sumario|assinaturas|preambule|praambel|introduccion|table des matieres"
    r"|definiciones|ambito de aplicacion|amac|kapsam|tanimlar"
)
_HEADING = re.compile(rf"(?:\d+ )?(?:d[oa]s? )?(?:{_SUBJECTS})(?: (?:and|e|y|ve) (?:{_SUBJECTS}))?")
_REMARK = re.compile(
    r"(?i)(?:notes?|notas?|examples?|exemplos?|comment|commentary)(?: \d+)?:|\[\d+\] |©|copyright\b"
    r"|(?:version|edition|versão|edição|last (?:updated|revised)|adopted|approved|aprovado|effective|dated?)\b"
    r"[^.]{0,90}\d.{0,40}$"
)
_DEFINES = re.compile(r"(?i)\bshall mean\b|^.{0,300}\bto be interpreted as described\b")
_GLOSSARY = re.compile(r"\b(?:definitions|glossary|definicoes|glossario|definiciones|tanimlar)\b")
_MEANS = r"(?:means|refers to|significa)\b"
_ENTRY = re.compile(rf"(?P<term>[^.:]{{1,80}}?)(?::| [-\u2013\u2014] | {_MEANS})")
_MARKED_TERM = re.compile(rf"[*_\"“«]+[^*_\"”»]{{1,80}}[*_\"”»]+ {_MEANS}")


def is_explanation(block: Block, heading: str) -> bool:
    """Return whether a paragraph is a preface, a definition, a note, a date or a label, and asks nothing of anybody."""
    words, definitions = _DEFINES.subn("", block.words)
    if (definitions or _is_definition(block, heading)) and not sounds_binding(words):
        return True
    if any(level is not Level.MAY for level in levels_in(words)):
        return False
    if _HEADING.fullmatch(" ".join(plain_words(heading))):
        return True
    is_label = ends_in_colon(words) and "\n" not in block.text
    return is_label or bool(_REMARK.match(words)) or not any(sign.isalpha() for sign in words)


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

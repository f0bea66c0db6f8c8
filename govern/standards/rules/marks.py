"""Whether a changed clause may keep its answers. Pure."""

import re
from enum import StrEnum
from functools import lru_cache
from itertools import pairwise

from govern.kernel.texts import fold
from govern.standards.rules.clauses import Clause
from govern.standards.rules.levels import levels_in
from govern.standards.rules.suggestions import count_negations
from govern.texts.markers import without_marker

WORD_FOR_CLAUSE = (
    r"(?i:clauses?|sections?|points?|rules?|articles?|cláusulas?|pontos?|artigos?|artículos?|apartados?|madde"
    r"|n\.?º|números?)\s+"
)
_REFERENCE = re.compile(rf"\b{WORD_FOR_CLAUSE}\d[\w.]*|\b[A-Z]-\d+")
_TOKEN = re.compile(r"\d+(?:[.,]\d+)*|[^\W\d]+|[%€$£₺<>≤≥]")
_NUMBER = re.compile(
    r"\d.*|zero|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen(?:th)?|half|twice|hundred"
    r"|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|thousand|[mb]illion|first|second|third"
    r"|(?:four|fif|six|seven|eigh|nin|ten)th"
    r"|dois|duas|tres|[qc]uatro|cinco|seis|si?ete|oito|ocho|nove|nueve|di?ez|onze|do[zc]e|tre[zc]e|cator[zc]e"
    r"|quin[zc]e|ve?int[ei]\w*|tre?inta|(?:[qc]uar|cin[qc]u|sess?|set|oit|och|nov)enta|cem|cien|mil|mil[lh]o\w+|milhao"
    r"|\w*(?:[cz]i?ent|quin[hi]ent)[oa]s|metade|mitad|primei?r[oa]?|segund[oa]|tercei?r[oa]?|[qc]uart[oa]|quint[oa]"
    r"|(?:on)?(?:iki|uc|dort|bes|alti|yedi|sekiz|dokuz)|yirmi|otuz|kirk|elli|altmis|yetmis|seksen|doksan|yuz|milyon"
    r"|(?:bir|ik|uc|dord|bes)[iu]nc[iu]"
)
_NUMBER_BEFORE_UNIT = frozenset({"un", "una", "um", "uma", "dos", "once", "bir", "on", "bin"})
"""These are also everyday words in one of the languages."""
_UNIT = re.compile(
    r"[%€$£₺<>≤≥]|eur|usd|gbp|mxn|brl|cop|tl|euros?|dollars?|pesos?|lira|[mk]g|ml|[ckm]m"
    r"|(?:minute|hour|day|week|month|year)s?|(?:hour|dai|week|month|quarter|year)ly|annual(?:ly)?"
    r"|(?:minuto|hora|dia|semana|ano)s?|mes(?:es)?|(?:diari[oa]|semanal|mensu?al|[a-z]{2,3}mestral|anual)(?:mente)?"
    r"|(?:dakika|saat|gun|hafta|ay|yil)(?:[dt][ae]n?|l[iu]k)?"
    r"|working|calendar|habiles|uteis|least|most|m(?:in|ax)im(?:um|[oa])|asgari|azami"
)


class Substantial(StrEnum):
    """What can never change as wording only."""

    LEVEL = "level"
    FIGURE = "figure"
    PROOF = "proof"
    PARTNER = "partner"


def find_substantial(old: Clause, new: Clause) -> Substantial | None:
    """Return why the change of a clause cannot be wording only, or None if that is for the drafter to say."""
    if (old.partner, set(old.partner_categories)) != (new.partner, set(new.partner_categories)):
        return Substantial.PARTNER
    if (old.proof, old.judged) != (new.proof, new.judged):
        return Substantial.PROOF
    if _force_of(old) != _force_of(new):
        return Substantial.LEVEL
    if _list_figures(old) != _list_figures(new):
        return Substantial.FIGURE
    return None


def _force_of(clause: Clause) -> tuple[object, ...]:
    """Return its label, and what its words say of how far it binds, since most clauses have no label."""
    return clause.nearest_level, levels_in(clause.words), count_negations(clause.words)


def _list_figures(clause: Clause) -> list[str]:
    """Return the numbers and units in their order. References and the numbers of its points are none."""
    first, *points = clause.quotation.splitlines() or [""]
    words = " ".join([first, *(without_marker(point.strip()) for point in points)])
    tokens = _TOKEN.findall(fold(_REFERENCE.sub("", words)))
    figures = []
    for token, following in pairwise([*tokens, ""]):
        counts_unit = token in _NUMBER_BEFORE_UNIT and _UNIT.fullmatch(following)
        if counts_unit or _NUMBER.fullmatch(token) or _UNIT.fullmatch(token):
            figures.append(token)
    return figures


@lru_cache(maxsize=10_000)
def substance_of(clause: Clause) -> tuple[object, ...]:
    """Return what a clause asks, whichever stops end its sentences and points. A comma within it can matter."""
    words = re.sub(r"[.;](?=\s)", ".", clause.words).rstrip(".;,")
    return clause.nearest_level, words, clause.judged, clause.proof, clause.partner


def asks_the_same(old: Clause, new: Clause) -> bool:
    return substance_of(old) == substance_of(new) and set(old.partner_categories) == set(new.partner_categories)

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
from govern.words import any_of, words_of

_WORDS = words_of("clauses")
WORD_FOR_CLAUSE = rf"(?i:{any_of(_WORDS['reference'])}|n\.?º)\s+"
_REFERENCE = re.compile(rf"\b{WORD_FOR_CLAUSE}\d[\w.]*|\b[A-Z]-\d+")
_TOKEN = re.compile(r"\d+(?:[.,]\d+)*|[^\W\d]+|[%€$£₺<>≤≥]")
_NUMBER = re.compile(rf"\d.*|{any_of(_WORDS['number'])}")
_NUMBER_BEFORE_UNIT = _WORDS["number_before_unit"]
"""These are also everyday words in one of the languages."""
_UNIT = re.compile(rf"[%€$£₺<>≤≥]|{any_of(_WORDS['unit'])}(?:[dt][ae]n?|l[iu]k)?")
"""With the endings that Turkish adds."""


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

"""How far a clause binds, and how that is recognised in its words."""

import re
from enum import StrEnum
from functools import lru_cache

from govern import texts
from govern.kernel.texts import fold
from govern.texts.markers import without_marker


class Level(StrEnum):
    """The optional label that says how far a clause binds, the strictest first."""

    MUST_NOT = "MUST NOT"
    MUST = "MUST"
    SHOULD_NOT = "SHOULD NOT"
    SHOULD = "SHOULD"
    MAY = "MAY"
    AS_WORDED = "BINDS"
    """The clause has no label. It binds, and its own words say whether it demands or forbids."""

    @property
    def is_binding(self) -> bool:
        return self in {Level.MUST, Level.MUST_NOT, Level.AS_WORDED}

    @property
    def is_answered(self) -> bool:
        return self is not Level.MAY

    @property
    def is_negative(self) -> bool:
        return self in {Level.MUST_NOT, Level.SHOULD_NOT}


_NOT = (
    r"(?:n't|(?:,[^,.]{1,60},|[:,])? (?:also |therefore |however )?"
    r"(?:not(?! only)|never|neither|no longer|(?:under|in|at|on|by) no))"
)
_NOBODY = (
    r"(?:no(?! (?:later|earlier|less|fewer|matter|\d))|nobody|none|neither|nothing|nor|never)(?=[ -])"
    r"(?:(?! (?:and|but) (?:it|they|the|each)\b)[^.;:]){0,120}?"
)
_BEGINS = (
    r"(?:^|(?<=[.;:,)] )|(?<= and )|(?<= but )|(?<=\bunder )|(?<=\bin )|(?<=\bat )|(?<=\bon )|(?<=\bby )|(?<= that ))"
)
_IS = r"(?:is|are|be|remains?)(?: \w+ly)?"
_DEVE = r"dev(?:e|em|era|erao)"
_PODE = r"pod(?:e|em|era|erao)"
_NAO = r"(?:nao|nunca|jamais|nem)(?: (?:se|[oa]s?|lhes?))?"
_NINGUEM = r"(?:nenhuma?|ninguem|nada|nem|em (?:caso|circunstancia) alguma?)\b[^.;:]{0,120}?"
_E = r"(?:e|sao|sera|serao|esta|estao|fica|ficam)"
_DEBE = r"deb(?:en?|eran?)"
_PUEDE = r"(?:pueden?|podran?)"
WORDS = (
    (
        Level.MAY,
        rf"(?:shall not be|{_IS} not) (?:required|obliged|obligated|mandatory|prohibited|forbidden)|need not"
        r"|(?:do|does) not have to",
        rf"nao {_E} (?:obrigad|obrigatori|proibid|vedad)\w+|nao (?:tem|tera|terao) (?:de|que)",
    ),
    (
        Level.MUST_NOT,
        rf"(?:must|shall|may){_NOT}|shan't|can ?not|{_BEGINS}{_NOBODY} (?:must|shall|may|{_IS} (?:allowed|permitted))"
        rf"|{_IS} (?:prohibited|forbidden|banned)|(?:prohibited|forbidden)(?: \w+)?(?=:|$)"
        r"|(?:not|never) (?:be )?(?:allowed|permitted)",
        rf"{_NAO} (?:{_DEVE}|{_PODE})|{_DEVE}:? (?:nao(?! so)|nunca)|{_NINGUEM} (?:{_DEVE}|{_PODE})"
        rf"|(?:proibid|vedad|interdit)[oa]s?|proibe|proibicoes|{_NAO} (?:{_E} )?(?:permit|admit|autoriz)\w+",
        rf"(?:no|nunca)(?: se)? (?:{_DEBE}|{_PUEDE})|(?:ningun[oa]?|nadie)\b[^.;:]{{0,120}}? (?:{_DEBE}|{_PUEDE})"
        r"|(?<!no )(?:(?:estan?|quedan?) prohibid[oa]s?|se prohiben?)",
        r"yasaktir|\w{2,}(?:mamalidir|memelidir|amaz|emez)(?:l[ae]r)?",
    ),
    (
        Level.SHOULD_NOT,
        rf"(?:should|ought){_NOT}|{_BEGINS}{_NOBODY} should|not recommended|{_IS} discouraged"
        r"|(?:recommended|advised) (?:not to|against)",
        rf"{_NAO} (?:deveriam?|convem|(?:{_E} )?(?:recomend|aconselh)\w+)|{_NINGUEM} deveriam?|desaconselh\w+"
        r"|recomenda-se (?:que )?nao",
        r"(?:no|nunca)(?: se)? (?:deberian?|recomiendan?|aconsejan?)|se desaconsejan?|se recomienda no"
        r"|(?:ningun[oa]?|nadie)\b[^.;:]{0,120}? deberian?|no es (?:recomendable|aconsejable)",
        r"onerilmez|tavsiye edilmez",
    ),
    (
        Level.MUST,
        rf"must|shall|may only|{_IS} (?:required|obliged|obligated|mandatory)|(?:has|have|undertakes?) to",
        rf"{_DEVE}|(?:so|apenas) {_PODE}|(?:tem|tera|terao) (?:de|que)|(?:obrigam?|comprometem?)-se|obrigad[oa]s? a"
        r"|obrigatori\w+|(?:e|constitui) (?:dever|obrigacao)"
        r"|(?:sao|constituem) (?:ainda )?(?:deveres|obrigacoes)",
        rf"{_DEBE}|(?:solo|solamente|unicamente)(?: se)? {_PUEDE}"
        r"|se (?:obligan?|comprometen) a|(?<!no )(?:estan? obligad[oa]s? a|es obligatori[oa])",
        r"(?:zorunludur|zorundadir|yukumludur|\w{2,}m[ae]lidir)(?:l[ae]r)?",
    ),
    (
        Level.SHOULD,
        rf"should|ought to|{_IS} (?:recommended|encouraged|advised)",
        rf"deveriam?|convem|(?:recomenda|aconselha)m?-se|{_E} (?:recomend|aconselh)\w+",
        r"deberian?|se (?:recomiendan?|aconsejan?)|es (?:recomendable|aconsejable)",
        r"onerilir|tavsiye (?:edilir|olunur)",
    ),
    (
        Level.MAY,
        rf"may|{_IS} (?:allowed|permitted|optional)",
        rf"{_PODE}|{_E} (?:permitid|facultad)[oa]s?",
        _PUEDE,
        # Within a sentence, the same ending makes an adjective.
        r"\w+[ae]bilir(?:ler)?(?=[.;:]|$)",
    ),
)
"""Level, English, Portuguese, Spanish and Turkish, in small letters without accents.

Negations come first, and use their words up.
"""
_PATTERNS = [(level, re.compile(rf"\b(?:{'|'.join(words)})\b")) for level, *words in WORDS]
_ATTRIBUTE = re.compile(
    r"\b(?:(?:prohibited|forbidden)(?= \w+$)|proibicoes)\b|(?<=\w )(?:(?:proibid|vedad|interdit)[oa]s?|obrigatori\w+)\b"
)
_COPULA = re.compile(rf"\b(?:{_IS}|{_E}|ser|estar)\b")
_MONTH = re.compile(r"(?<=[\w,][ -])May\b(?! [Nn](?:ot|ever))|(?i:\bmay[ -]\d)")


def levels_in(words: str) -> list[Level]:
    """Return every level that the words speak of, the strictest first."""
    levels, _rest = find_levels(words)
    return list(levels)


@lru_cache(maxsize=20_000)
def find_levels(words: str) -> tuple[tuple[Level, ...], str]:
    """Return the levels, the strictest first, and the words in small letters with "_" in the place of each level."""
    text = " ".join(texts.plain(words).replace("_", " ").split())
    # The month of May grants no permission.
    text = _MONTH.sub("", text)
    text = fold(text).replace("\u2019", "'")
    found = set()
    for level, pattern in _PATTERNS:
        # What a pattern has matched is blanked out, so that "must not" is not found again as "must".
        text, matches = pattern.subn("_", text)
        if matches:
            found.add(level)
    return tuple(level for level in Level if level in found), text


def is_name(words: str) -> bool:
    """Return whether words only name a subject, as "Prohibited conduct" does. They have no verb that binds."""
    title = fold(without_marker(texts.plain(words).strip()))
    if not title[-1:].isalpha() or not _ATTRIBUTE.search(title):
        return False
    before_level = _ATTRIBUTE.split(title)[0]
    return not _COPULA.search(before_level) and not levels_in(_ATTRIBUTE.sub("", title))


def states_level(words: str) -> bool:
    """Return whether words say how far something binds, and so are no heading."""
    return bool(levels_in(words)) and not is_name(words)


def propose_level(words: str, lead: str = "") -> Level | None:
    """Return the strictest level that the words speak of, or None. ``lead`` are the words that lead to a point."""
    levels = levels_in(f"{lead} {words}")
    # Below "Members must not:", a point is a ban whatever its own words say.
    if lead and is_denial(lead):
        levels = [level for level in levels if level.is_negative]
    return levels[0] if levels else None


def is_denial(words: str) -> bool:
    """Return whether the strictest level of these words is a ban, or advice against something."""
    levels = levels_in(words)
    return bool(levels) and levels[0].is_negative

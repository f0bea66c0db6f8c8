"""How far a clause binds, and the words of each language that propose it. Pure."""

import re
from enum import StrEnum

from govern import texts
from govern.kernel.texts import fold


class Level(StrEnum):
    """How far a clause binds, the strictest first."""

    MUST_NOT = "MUST NOT"
    MUST = "MUST"
    SHOULD_NOT = "SHOULD NOT"
    SHOULD = "SHOULD"
    MAY = "MAY"

    @property
    def is_binding(self) -> bool:
        return self in {Level.MUST, Level.MUST_NOT}

    @property
    def is_answered(self) -> bool:
        """Whether members say that they keep it."""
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
_DEVE, _PODE = r"dev(?:e|em|era|erao)", r"pod(?:e|em|era|erao)"
_NAO = r"(?:nao|nunca|jamais|nem)(?: (?:se|[oa]s?|lhes?))?"
_NINGUEM = r"(?:nenhuma?|ninguem|nada|nem|em (?:caso|circunstancia) alguma?)\b[^.;:]{0,120}?"
_E = r"(?:e|sao|sera|serao|esta|estao|fica|ficam)"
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
    ),
    (
        Level.SHOULD_NOT,
        rf"(?:should|ought){_NOT}|{_BEGINS}{_NOBODY} should|not recommended|{_IS} discouraged"
        r"|(?:recommended|advised) (?:not to|against)",
        rf"{_NAO} (?:deveriam?|convem|(?:{_E} )?(?:recomend|aconselh)\w+)|{_NINGUEM} deveriam?|desaconselh\w+"
        r"|recomenda-se (?:que )?nao",
    ),
    (
        Level.MUST,
        rf"must|shall|may only|{_IS} (?:required|obliged|obligated|mandatory)|(?:has|have|undertakes?) to",
        rf"{_DEVE}|(?:so|apenas) {_PODE}|(?:tem|tera|terao) (?:de|que)|(?:obrigam?|comprometem?)-se|obrigad[oa]s? a"
        r"|obrigatori\w+|(?:e|constitui) (?:dever|obrigacao)"
        r"|(?:sao|constituem) (?:ainda )?(?:deveres|obrigacoes)",
    ),
    (
        Level.SHOULD,
        rf"should|ought to|{_IS} (?:recommended|encouraged|advised)",
        rf"deveriam?|convem|(?:recomenda|aconselha)m?-se|{_E} (?:recomend|aconselh)\w+",
    ),
    (Level.MAY, rf"may|{_IS} (?:allowed|permitted|optional)", rf"{_PODE}|{_E} (?:permitid|facultad)[oa]s?"),
)
"""Level, English and Portuguese, in small letters without accents. Negations come first, and use their words up."""
_PATTERNS = [(level, re.compile(rf"\b(?:{'|'.join(words)})\b")) for level, *words in WORDS]
_MONTH = re.compile(r"(?<=[\w,][ -])May\b(?! [Nn](?:ot|ever))|(?i:\bmay[ -]\d)")


def levels_in(words: str) -> list[Level]:
    """Return every level that the words speak of, the strictest first."""
    said = fold(_MONTH.sub("", " ".join(texts.plain(words).split()))).replace("\u2019", "'")
    found = set()
    for level, pattern in _PATTERNS:
        said, times = pattern.subn("_", said)
        if times:
            found.add(level)
    return [level for level in Level if level in found]


def propose_level(words: str, lead: str = "") -> Level | None:
    """Return the strictest level of the words and their lead; a lead that says no is never turned round."""
    found = levels_in(f"{lead} {words}")
    if lead and any(level.is_negative for level in levels_in(lead)[:1]):
        found = [level for level in found if level.is_negative]
    return next(iter(found), None)

"""Which level the words of a paragraph suggest. Pure.

A clause binds as it is worded, so a word that is missing here makes nothing weaker. The words serve to propose a label
for advice and permissions, and to notice a label that contradicts them.
"""

import re

from govern import texts
from govern.kernel.texts import plain_words
from govern.standards.rules.levels import Level, find_levels, is_name, levels_in
from govern.texts.markers import read_marker, without_marker

# These patterns look at a text from find_levels, which has "_" in the place of the words of each level.
_NEGATION = re.compile(
    r"\b(?:not(?! only)|never|neither|nor|nao(?! so\b)|nunca|nem|jamais|refrain|abstain|avoid|abster|evitar)\b|n't\b"
)
_IN_SIDE_CLAUSE = re.compile(
    r"[^_]*\b(?:that|who|which|if|que)(?: (?:they|you|it|he|she|we))? _[^_]*|[^_]*\w (?:they|you) _[^_]*"
)
_EXCEPTS = re.compile(r"\b(?:except|unless|exce[pt]+o|salvo)\b")
_WHOM = r" (?:aos?|as|a(?! \w+[aei]r\b)|d[oa]s?|for)(?: (?:todos os|qualquer|cada|all|any|a|the))? \w+"
"""Who is bound, as in "É vedado ao associado". "A" before a verb begins what is to be done instead."""
_ENDS_IN_LEVEL = re.compile(rf"_(?: (?:also|ainda|tambem))?(?:{_WHOM}){{0,3}}(?: (?:to|a|from))?\W*$")
_COLON = re.compile(r":[*_]*\s+")
_BRACKETS = re.compile(r"\([^()]*\)")
_SENTENCE_END = re.compile(r"(?<=[a-z)]{3})[.!?]\s+(?=\S)")
_CONDITION = re.compile(
    r"(?i)\b(?:only|if|unless|except|provided|providing|subject to|long as|after|once|when|with|but|up to|at most"
    r"|só|apenas|somente|se|salvo|desde que|após|mediante|com|mas|até"
    r"|terms|conditions?|condiç\w+|condici\w+"
    r"|s[oó]lo|solamente|únicamente|si|siempre que|excepto|previ[oa]|tras|cuando|con|pero|hasta|máximo"
    r"|yaln\wz(?:ca)?|sadece|ancak|h[aâ]linde|durumunda|takdirde|sonra|kadar|en (?:fazla|çok)|ile)\b"
)
_POSSIBILITY = re.compile(
    r"(?i)\b(?:may|pode\w*|pueden?|podrán?) (?:also )?"
    r"(?:be|result|lead|include|have|face|ser|resultar|l?levar|dar lugar)\b|\b(?:ol|aç)abilir\b"
)
# Spanish and Turkish rules give orders in the plain future or present, and Turkish puts conditions into endings.
_SPANISH = re.compile(r"(?i)\b(?:pueden?|podrán?|deberían?|recomiendan?|aconsejan?|recomendable|aconsejable)\b")
_SPANISH_DOUBT = re.compile(r"(?i)\b(?:(?!podrá)\w+rán?|no|ni|tampoco|jamás|han? de|tienen? que)\b|;")
_NEGATED_ADVICE = re.compile(r"(?i)\bno (?=debería|se recomienda|se aconseja|es recomendable)")
_TURKISH = re.compile(r"(?i)[ae]bilir|önerilir|önerilmez|tavsiye")
_TURKISH_DOUBT = re.compile(r"(?i)\w(?<!l[ae])[rz](?:l[ae]r)?(?:,| ve\b)|\w(?:[rzy]s[ae]|l[ae]|[ae]r[ae]k)\b|;")
_POINT_AS_SENTENCE = re.compile(r"(?m)^[^\S\n]*\S+\s+[A-Z][a-z].*\.$")
_SHOULD_AS_IF = re.compile(r"(?i)(?:^|[.,;] )should\b|\bshould (?:an?|the|any|you|they|it|there|this)\b")


def suggest_label(words: str, lead: str = "") -> Level | None:
    """Return advice or permission if the whole paragraph plainly is that. Any other binds as it is worded."""
    level = suggest_level(words, lead)
    if level is None and not lead:
        level = _level_above_list(words)
    if level is None or level.is_binding:
        return None
    whole = f"{without_marker(lead)} {without_marker(words)}".strip()
    # A permission with a condition forbids something, and "may result in" permits nothing.
    if level is Level.MAY and (_CONDITION.search(whole) or _POSSIBILITY.search(whole)):
        return None
    if _SHOULD_AS_IF.search(whole):
        return None
    # A sentence without "should" or "may" can be an order, unless it is a point of "Members should:".
    first_line, _break, _points = whole.partition("\n")
    _levels, marked = find_levels(first_line if first_line.endswith(":") else whole)
    return level if all("_" in sentence for sentence in _SENTENCE_END.split(marked)) else None


def _level_above_list(words: str) -> Level | None:
    """Return the level of a sentence that its list only completes, as in "Members may use software, such as:"."""
    first_line, _break, points = words.partition("\n")
    # Points that are sentences of their own may be orders.
    if not first_line.endswith(":") or _POINT_AS_SENTENCE.search(points):
        return None
    if levels_in(words) != levels_in(first_line) or is_two_sided(words):
        return None
    return suggest_level(first_line)


def suggest_level(words: str, lead: str = "") -> Level | None:
    """Return the level that a paragraph names beyond doubt, or None. ``lead`` are the words that lead to it."""
    whole = without_marker(words)
    if lead:
        # A heading leads to its points as if it ended in a colon.
        whole = f"{without_marker(lead).removesuffix(':')}: {whole}"
    levels, rest = find_levels(whole)
    if not levels or is_two_sided(whole) or _may_hide_order(whole):
        return None
    strictest = levels[0]
    if levels_in(lead):
        return strictest if level_of_lead(lead) else None
    if is_name(whole) or _has_doubtful_lead(whole):
        return None
    # In "Telling guests that they must pay", the duty is not that of the paragraph.
    if _IN_SIDE_CLAUSE.fullmatch(rest):
        return None
    # A "may" or "cannot" in passing says nothing of the sentences around it, which may be orders.
    named_in = ["_" in sentence for sentence in _SENTENCE_END.split(_BRACKETS.sub("", rest))]
    if strictest is Level.MAY:
        return strictest if all(named_in) else None
    return strictest if strictest is Level.MUST or named_in[0] else None


def _may_hide_order(words: str) -> bool:
    """Return whether Spanish or Turkish advice or permission has words beside it that may demand or forbid."""
    if any(level.is_binding for level in levels_in(words)):
        return False
    if _SPANISH.search(words):
        return _SPANISH_DOUBT.search(_NEGATED_ADVICE.sub("", words)) is not None
    return bool(_TURKISH.search(words) and _TURKISH_DOUBT.search(words))


def _has_doubtful_lead(words: str) -> bool:
    """Return whether a paragraph holds a list, and words before it whose level may not be that of the points."""
    for colon in _COLON.finditer(words):
        if read_marker(words[colon.end() :]):
            lead = words[: colon.start()]
            return bool(levels_in(lead)) and not level_of_lead(lead)
    return False


def is_two_sided(words: str) -> bool:
    """Return whether the words hold both a negation, and a duty, advice or permission."""
    levels, rest = find_levels(words)
    if all(level.is_negative for level in levels):
        return False
    return any(level.is_negative for level in levels) or bool(_NEGATION.search(rest))


def level_of_lead(lead: str) -> Level | None:
    """Return the level that a lead-in hands on to its points, or None if that is in doubt."""
    levels, rest = find_levels(without_marker(lead))
    if len(levels) != 1 or is_two_sided(lead) or _EXCEPTS.search(rest):
        return None
    # Any verb between the level and the points may turn it round: "Members shall steer clear of:" leads to bans.
    if not _ENDS_IN_LEVEL.search(rest):
        return None
    return levels[0]


def is_sentence(point: str) -> bool:
    """Return whether a point says by itself how far it binds, and needs no words that lead to it."""
    words = texts.plain(without_marker(point.strip()))
    first_sentence, _stop, _rest = words.partition(". ")
    return words[:1].isupper() and bool(levels_in(first_sentence))


def signs_of_level(words: str, lead: str) -> tuple[object, ...]:
    """Return what must stay the same for a label to outlast a rewording: the lead-in, and the words that show it."""
    suggested = suggest_level(words, lead)
    if suggested is None:
        # Nothing here can tell whether other words say the opposite.
        return lead.split(), plain_words(words)
    return lead.split(), suggest_label(words, lead), levels_in(without_marker(words)), count_negations(words)


def count_negations(words: str) -> int:
    """Return how many negations stand outside the words of a level."""
    _levels, rest = find_levels(without_marker(words))
    return len(_NEGATION.findall(rest))

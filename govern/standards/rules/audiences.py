"""Whom a paragraph binds, and what its words say about that. Pure.

Words only propose. Where they name a category exactly, that is proposed. Where they come near one, the drafter is
asked.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import pairwise

from govern.kernel.texts import plain_words
from govern.standards.rules.clauses import Clause
from govern.standards.rules.levels import find_levels
from govern.words import any_of, pattern_of, words_in, words_of


@dataclass(frozen=True, slots=True)
class Audience:
    """``categories``: their codes, and none for every member. ``doubt``: the words about which somebody is asked."""

    categories: frozenset[str] = frozenset()
    is_nobody: bool = False
    doubt: str = ""


EVERY_MEMBER = Audience()
NOBODY = Audience(is_nobody=True)
UNSAID = Audience(doubt="the whole text")
"""That of the paragraphs that name nobody, in a text whose other paragraphs do."""

_WORDS = {key: any_of(entries) for key, entries in words_of("clauses").items()}
_FILLERS = re.compile(rf"{_WORDS['filler']}|{_WORDS['member']}|\d+|[a-z]")
_MEMBER = pattern_of("clauses", "member")
_KINDS_OF_MEMBER = " ".join(words_of("clauses")["kind_of_member"])
_PLURALS = (
    ("ies", "y"),
    ("ais", "al"),
    ("eis", "el"),
    ("oes", "ao"),
    ("ores", "or"),
    ("ens", "em"),
    ("ales", "al"),
    ("eles", "el"),
    ("dades", "dad"),
    ("s", ""),
)
_TURKISH_PLURAL = re.compile(r"(?<=\w{4})l[ae]r(?:in?|[ae]|e?s)?$")
_OPENING = re.compile(rf"^{_WORDS['opening']}\b.*?, (?!(?:it|they)$)")
"""What comes before the subject, as in "After a stay in hospital, the hotel must"."""
_QUALIFIER = re.compile(r" (?:that|which|who|whose|que)\b(?!.* (?:and|e) ).*")
_AGENT = re.compile(r"(?i)\b(?:be|ser)\b[^.;]{0,120}?\b(?:by|pel[oa]s?|por) ((?:[\w-]+ ?){1,3})")
"""Who acts in a passive sentence."""
_SCOPE = re.compile(rf"\b{_WORDS['applies_to']} ([^.;]{{1,120}})")
_SCOPE_BEFORE_VERB = re.compile(rf" {_WORDS['applies_to']}\.")
_PARTNER = re.compile(rf"\b{_WORDS['agreement']}(?: \w+){{0,2}} {_WORDS['with']} ((?:[\w-]+,? ?){{1,8}})")
_PARTNER_BEFORE_AGREEMENT = re.compile(
    rf"\b(\w+) {any_of(words_in('tr', 'clauses', 'with'))}(?: \w+){{0,2}} {_WORDS['agreement']}"
)
LONGEST_SUBJECT = 200
FIRST_WORDS = 3
"""Where a sentence has no "must" or the like, its subject is looked for in so many words."""


def _singular(word: str) -> str:
    # A word such as "traveller" loses its ending too, but so it does wherever it stands.
    word = _TURKISH_PLURAL.sub("", word)
    for plural, singular in _PLURALS:
        if word.endswith(plural):
            return word.removesuffix(plural) + singular
    return word


def _stem(word: str) -> str:
    """Return what "insurer" and "insurance" share."""
    return re.sub(r"(?:ance|er)$", "", word)


def key_words(phrase: str) -> frozenset[str]:
    """Return the words by which "A recovery hotel" and "Duties of recovery hotels" name the same."""
    return frozenset(_singular(word) for word in plain_words(phrase) if not _FILLERS.fullmatch(word))


def list_subjects(words: str) -> list[str]:
    """Return what stands before "must" or the like in each sentence. Without any such word, return the first words."""
    _levels, marked = find_levels(words)
    subjects = []
    for sentence in re.split(r"[.;:]\s", marked):
        before, mark, _after = sentence.partition("_")
        if mark and before.strip():
            subject = _OPENING.sub("", before.strip())
            subjects.append(_QUALIFIER.sub("", subject[:LONGEST_SUBJECT]))
    if subjects:
        return subjects
    # In "No hospital shall" and "É vedado aos hospitais", the subject is within or behind the words of the level.
    count = 2 * FIRST_WORDS if "_" in marked else FIRST_WORDS
    return [" ".join(plain_words(words)[:count])]


def _doubt_about(words: Iterable[str]) -> Audience:
    return Audience(doubt=" ".join(sorted(words)))


class CategoryNames:
    """Finds the cluster's categories in headings and sentences. ``names`` has them by code."""

    def __init__(self, names: Mapping[str, str]) -> None:
        # Where there is one category, it is every member.
        if len(names) == 1:
            names = {}
        self.words = {code: key_words(name) for code, name in names.items() if key_words(name)}
        self.stems = {_stem(word) for words in self.words.values() for word in words}
        if names:
            self.stems |= {_stem(word) for word in key_words(_KINDS_OF_MEMBER)}

    def read_phrase(self, phrase: str) -> Audience | None:
        """Return the categories of which a phrase consists, a doubt if it only comes near some, and else None."""
        words = key_words(phrase)
        named = {code: name for code, name in self.words.items() if name <= words}
        # "Dental clinics" does not name the category "Clinics" as well.
        named = {code: name for code, name in named.items() if not any(name < other for other in named.values())}
        if named and words == frozenset().union(*named.values()):
            is_ambiguous = any(words < name for name in self.words.values())
            if not is_ambiguous:
                return Audience(frozenset(named))
        if not self._near(words):
            return None
        if len(words) <= FIRST_WORDS:
            return _doubt_about(words)
        # Of a long phrase, only the words that come near count, each with the one before it.
        pairs = [
            f"{before} {word}" for before, word in pairwise(["", *plain_words(phrase)]) if self._near(key_words(word))
        ]
        return _doubt_about(key_words(" ".join(pairs)))

    def _near(self, words: Iterable[str]) -> set[str]:
        return {_stem(word) for word in words} & self.stems

    def read_paragraph(self, words: str) -> Audience | None:
        """Return whom the sentences of a paragraph address, or None if they do not say."""
        found = []
        subjects = list_subjects(words) + _AGENT.findall(words)
        for subject in subjects:
            if audience := self.read_phrase(subject):
                found.append(audience)
            elif _MEMBER.search(subject) and not key_words(subject):
                found.append(EVERY_MEMBER)
        if len(set(found)) > 1:
            return _doubt_about(key_words(" ".join(subjects)))
        return found[0] if found else None

    def limits_scope(self, words: str) -> bool:
        """Return whether a paragraph says to which kinds of member something applies."""
        phrases = _SCOPE.findall(words) + _SCOPE_BEFORE_VERB.split(words)[:-1]
        return any(self.read_phrase(phrase) for phrase in phrases)

    def read_partners(self, words: str) -> set[str]:
        """Return the words for kinds of member with which a paragraph asks for an agreement."""
        phrases = _PARTNER.findall(words) + _PARTNER_BEFORE_AGREEMENT.findall(words)
        return self._near(key_words(" ".join(phrases)))

    def lacks_partner(self, clause: Clause) -> bool:
        """Return whether a clause asks for an agreement with a kind of member that it is not set to need."""
        named = self.read_partners(clause.words)
        if not named or not clause.level.is_answered:
            return False
        if not clause.partner_categories:
            return True
        # A word that no category has, such as "hotel" beside "Recovery places", speaks against none.
        meant = {code for code, words in self.words.items() if self._near(words) & named}
        return bool(meant) and meant.isdisjoint(clause.partner_categories)

    def names_others(self, before: Clause, after: Clause) -> bool:
        """Return whether new words speak of other members, while the categories were left as they were."""
        said = self.read_paragraph(after.words)
        is_new = after.binds == before.binds and said != self.read_paragraph(before.words)
        if said and is_new and not self.agrees(said, Audience(frozenset(after.binds))):
            return True
        if not after.partner_categories or after.partner_categories != before.partner_categories:
            return False
        return self.read_partners(after.words) != self.read_partners(before.words)

    def agrees(self, said: Audience, given: Audience) -> bool:
        """Return whether what a paragraph says fits what its heading, or its earlier edition, gives it."""
        if not said.doubt or said == given:
            return said == given
        if given.doubt:
            return set(said.doubt.split()) <= set(given.doubt.split())
        words: set[str] = set()
        for code in given.categories:
            words |= self.words.get(code, set())
        return self._near(said.doubt.split()) <= self._near(words)

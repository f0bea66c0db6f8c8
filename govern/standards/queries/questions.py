"""What the standards ask of members. A question is a clause's words, test and proof, whatever its code."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache

from govern.kernel.canonical import canonical_text, sha256_hex
from govern.standards.queries.editions import Held, in_force, list_courses, list_held
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.commitments import Asked


@dataclass(frozen=True, slots=True)
class Question:
    """``key``: what answers and evidence name. ``since``: its first day for these members, without a break.

    ``earlier``: the keys of what was asked before under this code or in these words.
    """

    held: Held
    clause: Clause
    key: str
    since: date
    earlier: frozenset[str]


@dataclass(frozen=True, slots=True)
class Questionnaire:
    """All that one edition asks, in its order; what is merely allowed asks nothing."""

    held: Held
    questions: Sequence[Question]
    _asked: dict[str, Asked] = field(default_factory=dict)

    def of(self, category: str) -> list[Question]:
        """The questions for members of this category."""
        return [each for each in self.questions if each.clause.binds_category(category)]

    def asked_of(self, category: str) -> Asked:
        if category not in self._asked:
            found = self.of(category)
            self._asked[category] = Asked(
                self.held.standard.id,
                frozenset(each.key for each in found),
                frozenset(each.key for each in found if each.clause.proof),
                frozenset(each.key for each in found if each.clause.partner),
            )
        return self._asked[category]


@dataclass(frozen=True, slots=True)
class Catalogue:
    """``current``: what is asked on ``day``. ``keys``: code to key, for the editions that evidence can name."""

    day: date
    current: Sequence[Questionnaire]
    keys: Mapping[tuple[int, int | None], Sequence[Mapping[str, str]]]

    def keys_of(self, standard_id: int, edition_id: int | None, codes: str) -> frozenset[str]:
        """What was asked under these codes (one a line), as ``EvidenceClause`` names them."""
        editions = self.keys.get((standard_id, edition_id), ())
        return frozenset().union(*(filter(None, map(each.get, codes.split("\n"))) for each in editions))


def get_catalogue(day: date) -> Catalogue:
    """Follow every clause through the editions of its standard."""
    courses = list_courses(day)
    everything = list_held(courses)
    old = [held.text for held in everything if held.edition.asks_by_words]
    answered_as = {whole: words for text in old for _clause, words, whole in _hashed(text)}
    newest: dict[int, Sequence[Question]] = {}
    by_edition: dict[int, Questionnaire] = {}
    keys: defaultdict[tuple[int, int | None], list[Mapping[str, str]]] = defaultdict(list)
    for held in everything:
        questions = newest[held.standard.id] = _ask(held, newest.get(held.standard.id, ()), answered_as)
        by_edition[held.edition.id] = Questionnaire(held, questions)
        by_code = {each.clause.code: each.key for each in questions}
        keys[held.standard.id, held.edition.id].append(by_code)
        if held.edition.asks_by_words:
            keys[held.standard.id, None].append(by_code)
    return Catalogue(day, [by_edition[held.edition.id] for held in in_force(day, courses)], keys)


def _ask(held: Held, before: Sequence[Question], answered_as: Mapping[str, str]) -> list[Question]:
    since = {(each.key, each.clause.binds): each.since for each in before}
    by_code, by_words = {each.clause.code: each for each in before}, {each.clause.words: each for each in before}
    found = []
    for clause, _words, whole in _hashed(held.text):
        key = answered_as.get(whole, whole)
        last = by_words.get(clause.words) or by_code.get(clause.code)
        earlier = (last.earlier | {last.key}) - {key} if last else frozenset()
        found.append(Question(held, clause, key, since.get((key, clause.binds), held.since), earlier))
    return found


@lru_cache(maxsize=64)
def _hashed(text: str) -> tuple[tuple[Clause, str, str], ...]:
    """Each clause that is answered, with the hash of its words, and that of words, test and proof."""
    return tuple(
        (each, each.hash, sha256_hex(canonical_text([each.hash, each.judged, each.proof, each.partner]).encode()))
        for each in read_clauses(text)
        if each.level.is_answered
    )

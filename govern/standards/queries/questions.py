"""What the standards ask of members. A question lasts, whatever its code, until an edition says to answer again."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from govern.kernel.canonical import canonical_text, sha256_hex
from govern.standards.queries.editions import (
    AdoptedEdition,
    Course,
    find_followed,
    in_force,
    list_adopted,
    list_courses,
)
from govern.standards.rules.changes import Change
from govern.standards.rules.clause_changes import compare_clause, list_changed_meanings
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.commitments import RequiredKeys
from govern.standards.rules.document import is_whole
from govern.standards.rules.marks import substance_of
from govern.standards.rules.pairing import follow_clauses
from govern.standards.rules.revision_notes import Origin, read_notes


class Difference(NamedTuple):
    """What has changed for one clause since an ``earlier`` edition."""

    earlier: AdoptedEdition
    changes: Sequence[Change]


@dataclass(frozen=True, slots=True)
class Question:
    """A clause as members answer it. Answers and evidence name it by ``key``.

    ``since`` is the day from which it has bound these members without a break. ``earlier`` has the keys of what was
    asked before in earlier wordings of it. ``before`` is the same clause in the edition that this one follows.
    """

    adopted: AdoptedEdition
    clause: Clause
    key: str
    since: date
    earlier: frozenset[str]
    before: Question | None = field(compare=False, repr=False)

    @property
    def address(self) -> tuple[int, str]:
        """The id of its standard and its key, by which answers name it."""
        return self.adopted.standard.id, self.key

    @property
    def name(self) -> str:
        """Its code and words or, where a document is answered as a whole, the title of the standard."""
        if is_whole(self.adopted.text):
            return self.adopted.standard.title
        return f"{self.clause.code} {self.clause.words}"

    @property
    def adopted_on(self) -> date:
        """The day on which it was first adopted. Nobody can have answered it before."""
        if self.before and self.before.key == self.key:
            return self.before.adopted_on
        return min(self.adopted.adopted_on, self.adopted.since)

    def find_difference(self, keys: Collection[str]) -> Difference | None:
        """Compare it with the last of its earlier forms that has one of these keys, or return None if none has."""
        old = self.before
        while old and (old.key == self.key or old.key not in keys):
            old = old.before
        if old is None:
            return None
        meanings = list_changed_meanings(
            old.clause, self.clause, old.adopted.text, self.adopted.text, is_asked_again=True
        )
        return Difference(old.adopted, compare_clause(old.clause, self.clause) + meanings)


@dataclass(frozen=True, slots=True)
class Questionnaire:
    """All that one edition asks, in its order; what is merely allowed asks nothing."""

    adopted: AdoptedEdition
    questions: Sequence[Question]

    _required: dict[str, RequiredKeys] = field(default_factory=dict)
    _binding: dict[str, dict[str, str]] = field(default_factory=dict)

    def of(self, category: str) -> list[Question]:
        """Return the questions for members of this category."""
        return [question for question in self.questions if question.clause.binds_category(category)]

    def asked_of(self, category: str) -> RequiredKeys:
        """Return the keys of the questions for this category. They are cached, as the matrix asks for each member."""
        if category not in self._required:
            questions = self.of(category)
            self._required[category] = RequiredKeys(
                standard_id=self.adopted.standard.id,
                keys=frozenset(question.key for question in questions),
                with_proof=frozenset(question.key for question in questions if question.clause.proof),
                with_partner=[(question.key, question.clause) for question in questions if question.clause.partner],
                category=category,
            )
        return self._required[category]

    def binding_for(self, category: str) -> Mapping[str, str]:
        """Return the codes of this category's binding clauses, by the keys of their questions. These are cached too."""
        if category not in self._binding:
            binding = [question for question in self.of(category) if question.clause.level.is_binding]
            self._binding[category] = {question.key: question.clause.code for question in binding}
        return self._binding[category]


@dataclass(frozen=True, slots=True)
class Catalogue:
    """``current``: what is asked on ``day``. ``keys``: code to key, for the editions that evidence can name."""

    day: date
    current: Sequence[Questionnaire]
    keys: Mapping[tuple[int, int | None], Sequence[Mapping[str, str]]]
    by_edition: Mapping[int, Questionnaire]

    def keys_of(self, standard_id: int, edition_id: int | None, codes: str) -> frozenset[str]:
        """Return the keys of the questions that had these codes (one a line) in the edition that evidence names."""
        wanted = codes.split("\n")
        keys: set[str] = set()
        for by_code in self.keys.get((standard_id, edition_id), ()):
            keys.update(by_code[code] for code in wanted if code in by_code)
        return frozenset(keys)


def get_catalogue(day: date, courses: Sequence[Course] | None = None) -> Catalogue:
    """Return what the standards in force on ``day`` ask, with each clause followed through the earlier editions."""
    if courses is None:
        courses = list_courses(day)
    editions = list_adopted(courses)
    # Answers once named a question by its words alone. Such a question keeps that key, so that they stay valid.
    old_keys = {}
    for adopted in editions:
        if adopted.edition.asks_by_words:
            for _clause, words_hash, full_hash in _hash_clauses(adopted.text):
                old_keys[full_hash] = words_hash
    latest_questions: dict[int, Sequence[Question]] = {}
    by_edition: dict[int, Questionnaire] = {}
    keys: defaultdict[tuple[int, int | None], list[Mapping[str, str]]] = defaultdict(list)
    for adopted in _followed_first(editions):
        standard_id = adopted.standard.id
        followed = find_followed(editions, adopted.edition, adopted.text)
        if followed and followed.edition.id in by_edition:
            questions = _list_marked_questions(adopted, by_edition[followed.edition.id].questions)
        else:
            questions = _list_questions(adopted, latest_questions.get(standard_id, ()), old_keys)
        latest_questions[standard_id] = questions
        by_edition[adopted.edition.id] = Questionnaire(adopted, questions)
        by_code = {question.clause.code: question.key for question in questions}
        keys[standard_id, adopted.edition.id].append(by_code)
        # Evidence of that time names no edition.
        if adopted.edition.asks_by_words:
            keys[standard_id, None].append(by_code)
    current = [by_edition[adopted.edition.id] for adopted in in_force(day, courses)]
    return Catalogue(day, current, keys, by_edition)


def _followed_first(editions: Sequence[AdoptedEdition]) -> list[AdoptedEdition]:
    """Keep the order of first days, but let no edition come before the one that it follows, which may begin later."""
    starts: dict[int, date] = {}
    places = []
    for adopted in sorted(editions, key=lambda each: (each.adopted_on, each.decision_id or 0)):
        start = adopted.since
        followed = find_followed(editions, adopted.edition, adopted.text)
        if followed and followed.edition.id in starts:
            start = max(start, starts[followed.edition.id] + timedelta(days=1))
        starts[adopted.edition.id] = start
        places.append(((start, adopted.edition.id), adopted))
    return [adopted for _place, adopted in sorted(places, key=lambda each: each[0])]


def _list_marked_questions(adopted: AdoptedEdition, before: Sequence[Question]) -> list[Question]:
    """Return the questions of an edition whose notes say which of those ``before`` go on."""
    origins = read_notes(adopted.text).origins
    by_code = {question.clause.code: question for question in before}
    questions = []
    for clause, _words_hash, full_hash in _hash_clauses(adopted.text):
        origin = origins.get(clause.code, Origin())
        old = by_code.get(origin.was)
        # The same words may have been answered before, when they meant something else.
        key = sha256_hex(f"{full_hash} {adopted.edition.label}".encode())
        since = adopted.asked_from
        if old and origin.keeps_answers:
            key = old.key
            if set(old.clause.binds) == set(clause.binds):
                since = min(old.since, since)
        earlier_keys = (old.earlier | {old.key}) - {key} if old else frozenset()
        questions.append(Question(adopted, clause, key=key, since=since, earlier=earlier_keys, before=old))
    return questions


def _list_questions(adopted: AdoptedEdition, before: Sequence[Question], old_keys: Mapping[str, str]) -> list[Question]:
    """Return the questions of an edition without notes. Only their words link them to those ``before``."""
    # A question that goes on unchanged, for the same categories, keeps its first day.
    first_days = {(question.key, question.clause.binds): question.since for question in before}
    by_code = {question.clause.code: question for question in before}
    earlier_clauses = follow_clauses(adopted.text, before[0].adopted.text) if before else {}
    by_substance = {substance_of(question.clause): question.key for question in before}
    keys_before = {question.key for question in before}
    questions = []
    for clause, _words_hash, full_hash in _hash_clauses(adopted.text):
        key = old_keys.get(full_hash, full_hash)
        if before and adopted.edition.keeps_answers and key not in keys_before:
            key = by_substance.get(substance_of(clause), key)
        since = first_days.get((key, clause.binds), adopted.asked_from)
        earlier_keys: frozenset[str] = frozenset()
        earlier = earlier_clauses.get(clause.code)
        predecessor = by_code.get(earlier.code) if earlier else None
        if predecessor:
            earlier_keys = (predecessor.earlier | {predecessor.key}) - {key}
        questions.append(Question(adopted, clause, key=key, since=since, earlier=earlier_keys, before=predecessor))
    return questions


@lru_cache(maxsize=64)
def _hash_clauses(text: str) -> tuple[tuple[Clause, str, str], ...]:
    """Return (clause, hash of its words, hash of its words, test and proof) for each clause that needs an answer."""
    hashed = []
    for clause in read_clauses(text):
        if clause.level.is_answered:
            # The partner's categories are left out, so that an edition which names them keeps the agreements that fit.
            question = canonical_text([clause.hash, clause.judged, clause.proof, clause.partner])
            hashed.append((clause, clause.hash, sha256_hex(question.encode())))
    return tuple(hashed)

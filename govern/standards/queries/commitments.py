"""Where members stand with the clauses that bind them."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, func, select

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.people.members.models import Member
from govern.people.members.queries.register import member_card, on_the_roll
from govern.standards.models import Answer, Evidence, Waiting
from govern.standards.queries.editions import Held
from govern.standards.queries.evidence import concerns, in_effect, is_newest, list_proofs, serves
from govern.standards.queries.questions import Catalogue, Question, Questionnaire, get_catalogue
from govern.standards.rules.clauses import Clause
from govern.standards.rules.commitments import (
    ANSWERED_IN,
    TOLD,
    WAITING,
    Choice,
    Proof,
    State,
    Told,
    last_proof,
    sort_by_state,
)

Pair = tuple[int, int]
"""Member and standard."""
Party = Row[*tuple[Any, ...]]
"""A member as lists show it, with the code of its category."""


@dataclass(frozen=True, slots=True)
class CommitmentLine:
    """One question for one member. ``objection``: its last answer, unless that is "we comply".

    ``changed``: it answered what was asked before. ``last_proof``: after it nothing proves the clause.
    """

    question: Question
    state: State
    objection: Answer | None
    changed: bool
    proofs: Sequence[Proof]
    last_proof: Proof | None

    @property
    def clause(self) -> Clause:
        return self.question.clause

    @property
    def address(self) -> tuple[int, str]:
        """Standard and code."""
        return self.question.held.standard.id, self.clause.code

    @property
    def waits(self) -> bool:
        return self.state in WAITING

    @property
    def ends_on(self) -> date | None:
        """The last day of its exception, or of all that proves it; None where there is none."""
        if self.state is State.EXCEPTION and self.objection is not None:
            return self.objection.until
        return self.last_proof.last if self.state in {State.SHOWN, State.SUBMITTED} and self.last_proof else None

    def due_on(self, joined: date | None) -> date:
        """By when the member answers: counted from the question's first day, its joining, or its request's end."""
        days = [self.question.since, joined]
        if (said := self.objection) is not None:
            days.append(said.checked_at.date() if self.state is State.REFUSED and said.checked_at else said.until)
        return max(filter(None, days)) + ANSWERED_IN


class Book(NamedTuple):
    """What is asked on a day, and what members said and handed in."""

    catalogue: Catalogue
    kept: Mapping[Pair, frozenset[str]]
    objections: Mapping[Pair, Mapping[str, Answer]]
    proofs: Mapping[Pair, Sequence[Proof]]

    def states_of(self, member: Party, asking: Questionnaire) -> dict[State, set[str]]:
        pair = member.id, asking.held.standard.id
        said = self.kept.get(pair, frozenset()), self.objections.get(pair, {})
        return sort_by_state(
            asking.asked_of(member.category_code), *said, self.proofs.get(pair, ()), self.catalogue.day
        )

    def lines_of(self, member: Party) -> list[CommitmentLine]:
        """The questions of all standards for the member, in their order."""
        found = []
        for asking in self.catalogue.current:
            pair = member.id, asking.held.standard.id
            states = {key: state for state, keys in self.states_of(member, asking).items() for key in keys}
            objections = self.objections.get(pair, {})
            answered = self.kept.get(pair, frozenset()).union(objections)
            for each in asking.of(member.category_code):
                proofs = [proof for proof in self.proofs.get(pair, ()) if each.key in proof.serves[pair[1]]]
                last = last_proof([one for one in proofs if one.partner or not each.clause.partner], self.catalogue.day)
                changed = states[each.key] is State.OPEN and not answered.isdisjoint(each.earlier)
                found.append(CommitmentLine(each, states[each.key], objections.get(each.key), changed, proofs, last))
        return found

    def with_us(self, member_id: int) -> list[Proof]:
        """What others have agreed on with this member, the oldest first."""
        found = {each.id: each for proofs in self.proofs.values() for each in proofs if each.partner_id == member_id}
        return [found[key] for key in sorted(found) if not found[key].ended]


def find_party(member_id: int) -> Party:
    """The member, or NotFoundError."""
    found = db.session.execute(select(member_card).where(member_card.c.id == member_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_parties(day: date, *wanted: ColumnElement[bool]) -> Sequence[Party]:
    statement = select(member_card).join(Member, Member.id == member_card.c.id).where(on_the_roll(day), *wanted)
    return db.session.execute(statement.order_by(Member.code)).all()


def open_book(day: date, *member_ids: int) -> Book:
    return _read(get_catalogue(day), Answer.member_id.in_(member_ids), concerns(*member_ids))


def _read(catalogue: Catalogue, answers: ColumnElement[bool], *evidence: ColumnElement[bool]) -> Book:
    """Nearly all answers are "we comply", so those come as one row for each member and standard."""
    pair = Answer.standard_id, Answer.member_id
    joined = select(*pair, func.aggregate_strings(Answer.words_hash, " ")).where(answers, Answer.choice == Choice.KEPT)
    read = cache(lambda keys: frozenset(keys.split(" ")))  # and most members answered the same clauses
    kept = {(member, standard): read(keys) for standard, member, keys in db.session.execute(joined.group_by(*pair))}
    objections: defaultdict[Pair, dict[str, Answer]] = defaultdict(dict)
    others = Answer.choice.in_([choice for choice in Choice if choice is not Choice.KEPT])
    for each in db.session.scalars(select(Answer).where(answers, others, is_newest())):
        objections[each.member_id, each.standard_id][each.words_hash] = each
    proofs: defaultdict[Pair, list[Proof]] = defaultdict(list)
    for proof in list_proofs(catalogue, *evidence):
        for standard_id in proof.serves:
            proofs[proof.member_id, standard_id].append(proof)
            if proof.partner_id is not None and proof.confirmed:  # an agreement proves the same for both sides
                proofs[proof.partner_id, standard_id].append(proof)
    return Book(catalogue, kept, objections, proofs)


Counts = dict[int, tuple[date, int]]
"""By standard: the first day on which an answer is due, and how many clauses wait."""


def count_waiting(member: Party, lines: Sequence[CommitmentLine]) -> Counts:
    days: defaultdict[int, list[date]] = defaultdict(list)
    for line in lines:
        if line.waits:
            days[line.address[0]].append(line.due_on(member.joined_on))
    return {standard_id: (min(due), len(due)) for standard_id, due in days.items()}


def list_waiting(member_ids: Sequence[int]) -> dict[int, Counts]:
    """What was counted last, by member."""
    found: dict[int, Counts] = {key: {} for key in member_ids}
    for each in db.session.scalars(select(Waiting).where(Waiting.member_id.in_(member_ids))):
        found[each.member_id][each.standard_id] = each.due_on, each.clauses
    return found


def list_answers(member_id: int, question: Question) -> Sequence[Answer]:
    """All that the member answered to this question and to those before it, the newest first."""
    own = select(Answer).where(Answer.member_id == member_id, Answer.standard_id == question.held.standard.id)
    found = own.where(Answer.words_hash.in_({question.key, *question.earlier}))
    return db.session.scalars(found.order_by(Answer.id.desc())).all()


# --- All members side by side.


class Standing(NamedTuple):
    """A member's row in the matrix."""

    member: Party
    states: Mapping[State, set[str]]
    totals: Counter[Told]

    def state_of(self, question: Question) -> State | None:
        """None where the clause does not bind the member."""
        return next((state for state, keys in self.states.items() if question.key in keys), None)


class Matrix(NamedTuple):
    """Members and questions of one standard, those with the most gaps first; ``totals``: members by key."""

    rows: Sequence[Standing]
    questions: Sequence[Question]
    totals: Mapping[Told, Counter[str]]


def get_matrix(catalogue: Catalogue, asking: Questionnaire) -> Matrix:
    """Compare all members of the day."""
    standard_id, day = asking.held.standard.id, catalogue.day
    book = _read(catalogue, Answer.standard_id == standard_id, in_effect(day), serves(standard_id))
    totals: dict[Told, Counter[str]] = {told: Counter() for told in Told}
    rows = []
    for member in list_parties(day):
        row = Standing(member, book.states_of(member, asking), Counter())
        for state, keys in row.states.items():
            if keys:
                row.totals[TOLD[state]] += len(keys)
                totals[TOLD[state]].update(keys)
        if row.totals:
            rows.append(row)
    rows.sort(key=lambda row: (-row.totals[Told.NOT_YET], -row.totals[Told.SAYS_SO]))
    asked = [each for each in asking.questions if any(each.key in counted for counted in totals.values())]
    asked.sort(key=lambda each: (-totals[Told.NOT_YET][each.key], -totals[Told.SAYS_SO][each.key]))
    return Matrix(rows, asked, totals)


def list_network(day: date) -> list[tuple[Clause, list[tuple[str, list[str]]]]]:
    """Each clause that asks for an agreement, with the members it binds and their partners; who has none first."""
    catalogue, members = get_catalogue(day), list_parties(day)
    book = _read(catalogue, Answer.choice == Choice.EXEMPT, Evidence.partner_id.is_not(None), in_effect(day))
    found = []
    for asking in catalogue.current:
        standard_id = asking.held.standard.id
        asked_not_to = (member for member in members if (member.id, standard_id) in book.objections)
        exempt = {(one.id, key) for one in asked_not_to for key in book.states_of(one, asking)[State.EXEMPT]}
        for question in (each for each in asking.questions if each.clause.partner):
            rows = []
            for member in members:
                if question.clause.binds_category(member.category_code) and (member.id, question.key) not in exempt:
                    own = book.proofs.get((member.id, standard_id), ())
                    agreed = [each for each in own if question.key in each.serves[standard_id] and each.counts_on(day)]
                    others = {each.partner if each.member_id == member.id else each.owner for each in agreed}
                    rows.append((member.name, sorted(others, key=fold)))
            found.append((question.clause, sorted(rows, key=lambda row: bool(row[1]))))
    return found


class Shown(NamedTuple):
    """A standard in force, and the keys of the members that it binds and of those that have shown to keep it."""

    held: Held
    bound: frozenset[int]
    shown: frozenset[int]


def list_shown(day: date, members: Sequence[Party]) -> list[Shown]:
    """Shown: the member complies with every duty and ban, each proof they ask for is accepted, and there is one."""
    book, found = open_book(day, *(member.id for member in members)), []
    for asking in book.catalogue.current:
        binding = {each.key for each in asking.questions if each.clause.level.is_binding}
        bound, shown = set(), set()
        for member in members:
            states = {state for state, keys in book.states_of(member, asking).items() if keys & binding}
            if states - {State.EXEMPT}:
                bound.add(member.id)
            if State.SHOWN in states and states <= {State.SHOWN, State.KEPT, State.EXEMPT}:
                shown.add(member.id)
        found.append(Shown(asking.held, frozenset(bound), frozenset(shown)))
    return found

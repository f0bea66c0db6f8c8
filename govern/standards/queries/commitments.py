"""Where members stand with the clauses that bind them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, func, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Member
from govern.people.members.queries.register import member_card, on_the_roll
from govern.services.cluster.queries import day_here
from govern.standards.models import Answer, Waiting
from govern.standards.queries.evidence import concerns, is_newest, list_proofs
from govern.standards.queries.questions import Catalogue, Difference, Question, Questionnaire, get_catalogue
from govern.standards.rules.clauses import Clause
from govern.standards.rules.commitments import ANSWER_PERIOD, WAITING, Choice, Proof, State, last_proof, sort_by_state

Pair = tuple[int, int]
"""Member and standard."""
Party = Row[*tuple[Any, ...]]
"""A member as lists show it, with the code of its category."""


@dataclass(frozen=True, slots=True)
class CommitmentLine:
    """One question for one member. ``objection``: its last answer, unless that is "we comply".

    ``answered``: the keys of all that it has answered. ``last_proof``: after it nothing proves the clause.
    ``offers``: what it handed in for the clause in an earlier edition, and can offer again.
    """

    question: Question
    state: State
    objection: Answer | None
    answered: frozenset[str]
    proofs: Sequence[Proof]
    last_proof: Proof | None
    offers: Sequence[Proof]

    @property
    def clause(self) -> Clause:
        return self.question.clause

    @property
    def standard_id(self) -> int:
        return self.question.adopted.standard.id

    @property
    def address(self) -> tuple[int, str]:
        """The id of its standard and the code of its clause, by which URLs name it."""
        return self.standard_id, self.clause.code

    @property
    def waits(self) -> bool:
        return self.state in WAITING

    @property
    def changed(self) -> bool:
        """Whether the member has only answered what was asked before."""
        return self.state is State.OPEN and not self.answered.isdisjoint(self.question.earlier)

    @property
    def difference(self) -> Difference | None:
        """What has changed since the answer that it must give again, or the evidence that it can offer again."""
        if self.offers:
            return self.question.find_difference(self.offers[0].serves[self.standard_id])
        return self.question.find_difference(self.answered) if self.changed else None

    @property
    def ends_on(self) -> date | None:
        """The last day of its exception, or of all that proves it, or None if nothing ends."""
        if self.state is State.EXCEPTION and self.objection is not None:
            return self.objection.until
        if self.state in {State.SHOWN, State.SUBMITTED} and self.last_proof:
            return self.last_proof.last
        return None

    def due_on(self, joined: date | None) -> date:
        """Return by when a member that ``joined`` on this day must answer.

        The period runs from the latest of the question's first day, the joining, and the end of the member's request.
        """
        starts = [self.question.since, joined]
        if request := self.objection:
            if self.state is State.REFUSED and request.checked_at:
                starts.append(day_here(request.checked_at))
            else:
                starts.append(request.until)
        return max(day for day in starts if day) + ANSWER_PERIOD


class CommitmentBook(NamedTuple):
    """What is asked on a day, and what members answered and handed in, each by (member id, standard id).

    ``complies_with`` has the keys of the questions answered with "we comply", and ``objections`` the other answers.
    """

    catalogue: Catalogue
    complies_with: Mapping[Pair, frozenset[str]]
    objections: Mapping[Pair, Mapping[str, Answer]]
    proofs: Mapping[Pair, Sequence[Proof]]

    def states_of(self, member: Party, questionnaire: Questionnaire) -> dict[State, set[str]]:
        """Return the keys of the questions that one standard asks of the member, by their state."""
        pair = (member.id, questionnaire.adopted.standard.id)
        return sort_by_state(
            required=questionnaire.asked_of(member.category_code),
            complies_with=self.complies_with.get(pair, frozenset()),
            objections=self.objections.get(pair, {}),
            proofs=self.proofs.get(pair, ()),
            day=self.catalogue.day,
        )

    def lines_of(self, member: Party) -> list[CommitmentLine]:
        """Return a line for each question that any standard asks of the member, in their order."""
        lines = []
        for questionnaire in self.catalogue.current:
            lines += self.lines_of_standard(member, questionnaire)
        return lines

    def lines_of_standard(self, member: Party, questionnaire: Questionnaire) -> list[CommitmentLine]:
        """Return a line for each question that one standard asks of the member, with its state and proofs."""
        standard_id = questionnaire.adopted.standard.id
        pair = (member.id, standard_id)
        states: dict[str, State] = {}
        for state, keys in self.states_of(member, questionnaire).items():
            states |= dict.fromkeys(keys, state)
        objections = self.objections.get(pair, {})
        answered = self.complies_with.get(pair, frozenset()).union(objections)
        lines = []
        for question in questionnaire.of(member.category_code):
            state = states[question.key]
            proofs = self.proofs_of(member, question)
            # Where the clause asks for an agreement, papers and other partners are listed but do not count.
            counting = [proof for proof in proofs if proof.fits(question.clause, member.category_code)]
            if question.clause.partner and state is State.SHOWN:
                counting = [proof for proof in counting if proof.verdict]
            line = CommitmentLine(
                question=question,
                state=state,
                objection=objections.get(question.key),
                answered=answered,
                proofs=proofs,
                last_proof=last_proof(counting, self.catalogue.day),
                offers=self._list_offers(member, question),
            )
            lines.append(line)
        return lines

    def proofs_of(self, member: Party, question: Question) -> list[Proof]:
        """Return what was handed in for a member's question, whether or not it counts."""
        standard_id = question.adopted.standard.id
        proofs = self.proofs.get((member.id, standard_id), ())
        return [proof for proof in proofs if question.key in proof.serves[standard_id]]

    def _list_offers(self, member: Party, question: Question) -> list[Proof]:
        left = self._list_left_behind(member, question)
        return [proof for proof in left if proof.fits(question.clause, member.category_code)]

    def _list_left_behind(self, member: Party, question: Question) -> list[Proof]:
        """Return the running evidence that serves a clause only as earlier editions asked it."""
        if not question.earlier:
            return []
        standard_id = question.adopted.standard.id
        # Of evidence that was offered before, the last verdict counts.
        latest = {}
        for proof in self.proofs.get((member.id, standard_id), ()):
            if question.earlier & proof.serves[standard_id]:
                latest[proof.original_id] = proof
        for proof in self.proofs_of(member, question):
            latest.pop(proof.original_id, None)
        return [proof for proof in latest.values() if proof.counts_from(self.catalogue.day)]

    def list_lost_evidence(self, member: Party, questionnaire: Questionnaire) -> list[Proof]:
        """Return the member's running evidence and agreements that do not count for a clause as this edition has it."""
        own = self.proofs.get((member.id, questionnaire.adopted.standard.id), ())
        in_use = {proof.original_id for proof in own if not proof.outdated}
        lost = [proof for proof in own if proof.original_id not in in_use]
        for question in questionnaire.of(member.category_code):
            lost += self._list_left_behind(member, question)
            serving = self.proofs_of(member, question)
            # Papers never counted for a clause that needs an agreement, so they are not lost now.
            agreements = [proof for proof in serving if proof.partner_id]
            lost += [proof for proof in agreements if not proof.fits(question.clause, member.category_code)]
        running = [proof for proof in lost if proof.counts_from(self.catalogue.day)]
        return list({proof.original_id: proof for proof in running}.values())

    def with_us(self, member_id: int) -> list[Proof]:
        """Return the agreements with this member that others have handed in and nobody has ended, oldest first."""
        # An agreement is listed under both sides, and under each standard that it serves. Its last offer is shown.
        by_id = {}
        for proofs in self.proofs.values():
            for proof in proofs:
                if proof.partner_id == member_id and not proof.ended:
                    by_id[proof.original_id] = proof
        return [by_id[proof_id] for proof_id in sorted(by_id)]


def find_party(member_id: int) -> Party:
    """Return the member with the code of its category, or raise NotFoundError."""
    found = db.session.execute(select(member_card).where(member_card.c.id == member_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def list_parties(day: date, *wanted: ColumnElement[bool]) -> Sequence[Party]:
    statement = select(member_card).join(Member, Member.id == member_card.c.id).where(on_the_roll(day), *wanted)
    return db.session.execute(statement.order_by(Member.code)).all()


def open_book(day: date, *member_ids: int) -> CommitmentBook:
    return read_book(get_catalogue(day), Answer.member_id.in_(member_ids), concerns(*member_ids))


def read_book(catalogue: Catalogue, answers: ColumnElement[bool], *evidence: ColumnElement[bool]) -> CommitmentBook:
    """Read the answers and the evidence that meet these conditions."""
    # Nearly all answers are "we comply", so those are read as one row for each member and standard.
    group = (Answer.standard_id, Answer.member_id)
    complying = (
        select(*group, func.aggregate_strings(Answer.words_hash, " "))
        .where(answers, Answer.choice == Choice.KEPT)
        .group_by(*group)
    )
    # Most members answered the same clauses, and can share one set.
    split_keys = cache(lambda keys: frozenset(keys.split(" ")))
    complies_with = {}
    for standard_id, member_id, keys in db.session.execute(complying):
        complies_with[member_id, standard_id] = split_keys(keys)
    objections: defaultdict[Pair, dict[str, Answer]] = defaultdict(dict)
    is_objection = Answer.choice.in_([choice for choice in Choice if choice is not Choice.KEPT])
    for answer in db.session.scalars(select(Answer).where(answers, is_objection, is_newest())):
        objections[answer.member_id, answer.standard_id][answer.words_hash] = answer
    proofs: defaultdict[Pair, list[Proof]] = defaultdict(list)
    for proof in list_proofs(catalogue, *evidence):
        for standard_id in proof.serves:
            proofs[proof.member_id, standard_id].append(proof)
            # An agreement proves the same for both sides.
            if proof.partner_id is not None and proof.confirmed:
                proofs[proof.partner_id, standard_id].append(proof)
    return CommitmentBook(catalogue=catalogue, complies_with=complies_with, objections=objections, proofs=proofs)


Counts = dict[int, tuple[date, int]]
"""By standard: the first day on which an answer is due, and how many clauses wait."""


def count_waiting(member: Party, lines: Sequence[CommitmentLine]) -> Counts:
    """Return, by standard id, when the first of a member's missing answers is due, and how many are missing."""
    days: defaultdict[int, list[date]] = defaultdict(list)
    for line in lines:
        if line.waits:
            days[line.standard_id].append(line.due_on(member.joined_on))
    return {standard_id: (min(due), len(due)) for standard_id, due in days.items()}


def list_waiting(member_ids: Sequence[int]) -> dict[int, Counts]:
    """Return, by member id, the counts of missing answers as they were stored last."""
    found: dict[int, Counts] = {key: {} for key in member_ids}
    for waiting in db.session.scalars(select(Waiting).where(Waiting.member_id.in_(member_ids))):
        found[waiting.member_id][waiting.standard_id] = waiting.due_on, waiting.clauses
    return found


def list_answers(member_id: int, question: Question) -> Sequence[Answer]:
    """Return all that the member answered to this question and to its predecessors, newest first."""
    own = select(Answer).where(Answer.member_id == member_id, Answer.standard_id == question.adopted.standard.id)
    found = own.where(Answer.words_hash.in_({question.key, *question.earlier}))
    return db.session.scalars(found.options(joinedload(Answer.letter)).order_by(Answer.id.desc())).all()

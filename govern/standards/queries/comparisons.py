"""All members side by side: who complies with what, and who has an agreement with whom."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from govern.kernel.texts import fold
from govern.standards.models import Answer, Evidence
from govern.standards.queries.commitments import CommitmentBook, Party, list_parties, open_book, read_book
from govern.standards.queries.editions import AdoptedEdition
from govern.standards.queries.evidence import in_effect, serves
from govern.standards.queries.questions import Catalogue, Question, Questionnaire, get_catalogue
from govern.standards.rules.clauses import Clause
from govern.standards.rules.commitments import PUBLIC_STATES, Choice, PublicState, State


class MatrixRow(NamedTuple):
    """A member's row in the matrix."""

    member: Party
    states: Mapping[State, set[str]]
    totals: Counter[PublicState]

    def states_with(self, questions: Sequence[Question]) -> list[State | None]:
        """Return the member's state with each question; None where its clause does not bind the member."""
        by_key = {key: state for state, keys in self.states.items() for key in keys}
        return [by_key.get(question.key) for question in questions]


class Matrix(NamedTuple):
    """Members and questions of one standard, those with the most gaps first; ``totals``: members by key."""

    rows: Sequence[MatrixRow]
    questions: Sequence[Question]
    totals: Mapping[PublicState, Counter[str]]


def get_matrix(catalogue: Catalogue, questionnaire: Questionnaire) -> Matrix:
    """Return the state of every member with every question of one standard, those with the most gaps first."""
    standard_id = questionnaire.adopted.standard.id
    book = read_book(catalogue, Answer.standard_id == standard_id, in_effect(catalogue.day), serves(standard_id))
    totals: dict[PublicState, Counter[str]] = {public_state: Counter() for public_state in PublicState}
    rows = []
    for member in list_parties(catalogue.day):
        row = MatrixRow(member, book.states_of(member, questionnaire), Counter())
        for state, keys in row.states.items():
            if keys:
                row.totals[PUBLIC_STATES[state]] += len(keys)
                totals[PUBLIC_STATES[state]].update(keys)
        # A member that no clause binds gets no row, and a clause that binds no member no column.
        if row.totals:
            rows.append(row)
    binding_somebody = set().union(*totals.values())
    questions = [question for question in questionnaire.questions if question.key in binding_somebody]
    not_yet = totals[PublicState.NOT_YET]
    says_so = totals[PublicState.SAYS_SO]
    questions.sort(key=lambda question: (-not_yet[question.key], -says_so[question.key]))
    rows.sort(key=lambda row: (-row.totals[PublicState.NOT_YET], -row.totals[PublicState.SAYS_SO]))
    return Matrix(rows, questions, totals)


class MemberPartners(NamedTuple):
    """The name of a member, and the names of those with whom it has an agreement under one clause."""

    name: str
    partners: list[str]


def list_network(day: date) -> list[tuple[Clause, list[MemberPartners]]]:
    """Return each clause that asks for an agreement, with the members that it binds, those without a partner first."""
    catalogue = get_catalogue(day)
    members = list_parties(day)
    book = read_book(catalogue, Answer.choice == Choice.EXEMPT, Evidence.partner_id.is_not(None), in_effect(day))
    network = []
    for questionnaire in catalogue.current:
        standard_id = questionnaire.adopted.standard.id
        exempt_from = {}
        for member in members:
            # Working out the states is costly, and only a member that has asked for it can be exempt.
            if (member.id, standard_id) in book.objections:
                exempt_from[member.id] = book.states_of(member, questionnaire)[State.EXEMPT]
        for question in questionnaire.questions:
            if not question.clause.partner:
                continue
            rows = []
            for member in members:
                is_exempt = question.key in exempt_from.get(member.id, ())
                if question.clause.binds_category(member.category_code) and not is_exempt:
                    rows.append(MemberPartners(member.name, _list_partners(book, member.id, question)))
            rows.sort(key=lambda row: bool(row.partners))
            network.append((question.clause, rows))
    return network


def _list_partners(book: CommitmentBook, member_id: int, question: Question) -> list[str]:
    """Return the names of those with whom the member has an agreement that counts for this question."""
    standard_id = question.adopted.standard.id
    names = set()
    for proof in book.proofs.get((member_id, standard_id), ()):
        if question.key in proof.serves[standard_id] and proof.counts_on(book.catalogue.day):
            # Either side may have handed it in.
            names.add(proof.partner if proof.member_id == member_id else proof.owner)
    return sorted(names, key=fold)


class Compliance(NamedTuple):
    """A standard in force, with the ids of the members that it binds and of those that have shown they comply."""

    adopted: AdoptedEdition
    bound: frozenset[int]
    shown: frozenset[int]


def list_compliance(day: date, members: Sequence[Party]) -> list[Compliance]:
    """Return, for each standard in force, which of these members it binds, and which have shown that they comply.

    A member has shown it if it complies with every duty and ban, and every proof that they ask for is accepted. There
    must be at least one such proof: its own word alone shows nothing.
    """
    book = open_book(day, *(member.id for member in members))
    compliance = []
    for questionnaire in book.catalogue.current:
        binding = {question.key for question in questionnaire.questions if question.clause.level.is_binding}
        bound = set()
        shown = set()
        for member in members:
            states = {state for state, keys in book.states_of(member, questionnaire).items() if keys & binding}
            if states - {State.EXEMPT}:
                bound.add(member.id)
            if State.SHOWN in states and states <= {State.SHOWN, State.KEPT, State.EXEMPT}:
                shown.add(member.id)
        compliance.append(Compliance(questionnaire.adopted, frozenset(bound), frozenset(shown)))
    return compliance

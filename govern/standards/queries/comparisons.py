"""All members side by side: who complies with what."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from govern.standards.models import Answer
from govern.standards.queries.commitments import CommitmentBook, Party, list_parties, open_book, read_book
from govern.standards.queries.editions import AdoptedEdition
from govern.standards.queries.evidence import in_effect, serves
from govern.standards.queries.questions import Catalogue, Question, Questionnaire
from govern.standards.rules.commitments import PUBLIC_STATES, PublicState, State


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


class Standing(NamedTuple):
    """What everybody may know of a member under a whole standard. ``lacking``: the codes of its "not yet"."""

    state: PublicState
    lacking: tuple[str, ...] = ()


def standing_of(book: CommitmentBook, member: Party, questionnaire: Questionnaire) -> Standing:
    """Return a member's public state under the binding clauses of a standard.

    It has shown that it complies if it says so of each, and every proof that they ask for is accepted. There must be
    at least one such proof: its own word alone shows nothing.
    """
    binding = questionnaire.binding_for(member.category_code)
    states = set()
    lacking: set[str] = set()
    for state, keys in book.states_of(member, questionnaire).items():
        if keys and state is not State.EXEMPT and not keys.isdisjoint(binding):
            states.add(state)
            if PUBLIC_STATES[state] is PublicState.NOT_YET:
                lacking |= keys
    if not states:
        return Standing(PublicState.EXEMPT)
    if lacking:
        return Standing(PublicState.NOT_YET, tuple(code for key, code in binding.items() if key in lacking))
    if State.SHOWN in states and states <= {State.SHOWN, State.KEPT}:
        return Standing(PublicState.SHOWN)
    return Standing(PublicState.SAYS_SO)


class Compliance(NamedTuple):
    """A standard in force, with the ids of the members that it binds and of those that have shown they comply."""

    adopted: AdoptedEdition
    bound: frozenset[int]
    shown: frozenset[int]


def list_compliance(day: date, members: Sequence[Party]) -> list[Compliance]:
    """Return, for each standard in force, which of these members it binds, and which have shown that they comply."""
    book = open_book(day, *(member.id for member in members))
    compliance = []
    for questionnaire in book.catalogue.current:
        states = {member.id: standing_of(book, member, questionnaire).state for member in members}
        bound = {member_id for member_id, state in states.items() if state is not PublicState.EXEMPT}
        shown = {member_id for member_id, state in states.items() if state is PublicState.SHOWN}
        compliance.append(Compliance(questionnaire.adopted, frozenset(bound), frozenset(shown)))
    return compliance

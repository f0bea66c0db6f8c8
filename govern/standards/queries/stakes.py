"""The answers, evidence and agreements that a new edition would end. Only the secretariat is shown them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from govern.services.cluster.queries import today_here
from govern.standards.models import Answer
from govern.standards.queries.commitments import list_parties, read_book
from govern.standards.queries.editions import AdoptedEdition
from govern.standards.queries.evidence import in_effect, serves
from govern.standards.queries.questions import Catalogue
from govern.standards.rules.clauses import Clause


@dataclass(slots=True)
class Stake:
    """A count of answers, and the ids of evidence and agreements, each of which may serve several clauses."""

    answers: int = 0
    evidence: set[int] = field(default_factory=set)
    agreements: set[int] = field(default_factory=set)

    def __bool__(self) -> bool:
        return bool(self.answers or self.evidence or self.agreements)

    def add(self, other: Stake) -> None:
        self.answers += other.answers
        self.evidence |= other.evidence
        self.agreements |= other.agreements


@dataclass(frozen=True, slots=True)
class Stakes:
    """What rests on each clause of an edition, by code, and how much of it all would end.

    ``lost``: member and title of each piece of evidence and agreement among that.
    """

    by_code: Mapping[str, Stake]
    ending: Stake
    lost: Sequence[tuple[str, str]]


def count_stakes(catalogue: Catalogue, earlier: AdoptedEdition, heirs: Mapping[str, Clause]) -> Stakes:
    """Count what rests on the ``earlier`` edition. ``heirs`` has, by earlier code, the clauses that keep answers."""
    today = today_here()
    standard_id = earlier.standard.id
    book = read_book(catalogue, Answer.standard_id == standard_id, in_effect(today), serves(standard_id))
    by_code: defaultdict[str, Stake] = defaultdict(Stake)
    ending = Stake()
    names = {}
    for member in list_parties(today):
        pair = (member.id, standard_id)
        answered = book.complies_with.get(pair, frozenset()).union(book.objections.get(pair, {}))
        for question in catalogue.by_edition[earlier.edition.id].of(member.category_code):
            stake = Stake(answers=int(question.key in answered))
            for proof in book.proofs_of(member, question):
                pieces = stake.evidence if proof.partner_id is None else stake.agreements
                pieces.add(proof.original_id)
                names[proof.original_id] = (proof.owner, proof.title)
            by_code[question.clause.code].add(stake)
            heir = heirs.get(question.clause.code)
            if heir is None or not heir.binds_category(member.category_code):
                ending.add(stake)
    return Stakes(by_code, ending, sorted(names[key] for key in ending.evidence | ending.agreements))

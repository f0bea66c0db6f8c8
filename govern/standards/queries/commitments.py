"""What members said and showed."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Date,
    Row,
    Select,
    String,
    cast,
    func,
    literal,
    null,
    or_,
    select,
    true,
    union_all,
)
from sqlalchemy.orm import joinedload, selectinload

from govern.database import Instant
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.queries.signed_in import has_left
from govern.people.members.models import Member
from govern.people.members.queries.register import LICENCES, member_card
from govern.services.cluster.queries import today_here
from govern.standards.models import (
    Answer,
    Evidence,
    Instrument,
    SourceChange,
    Waiting,
)
from govern.standards.queries.editions import NAME, UNSETTLED, Held, binds, in_force, list_courses, list_held
from govern.standards.rules.clauses import Clause, Level
from govern.standards.rules.commitments import ANSWERED_IN, WAITING, Proof, State, Told, last_proof, state_of, told_of
from govern.tasks.rules import answers_for

# --- What members showed to prove that they keep clauses.


def get_proof(evidence_id: int) -> Proof:
    """The piece of evidence, or NotFoundError."""
    found = list_proofs(Evidence.id == evidence_id)
    if not found:
        raise NotFoundError
    return found[0]


def lock_evidence(evidence_id: int) -> Evidence:
    """The row, kept from others until we are done, or NotFoundError."""
    found = db.session.scalar(select(Evidence).where(Evidence.id == evidence_id).with_for_update())
    if found is None:
        raise NotFoundError
    return found


def list_proofs(wanted: ColumnElement[bool]) -> list[Proof]:
    """Proofs of all members that fulfil this condition, the oldest first; they end when a side leaves the cluster."""
    today = today_here()
    gone = or_(has_left(Evidence.member_id, today), has_left(Evidence.partner_id, today))
    statement = (
        select(Evidence, LICENCES, gone.label("gone"))
        .outerjoin(LICENCES, LICENCES.c.id == Evidence.licence_id)
        .options(joinedload(Evidence.member), joinedload(Evidence.partner), selectinload(Evidence.clauses))
        .where(wanted)
    )
    return [_proof(row) for row in db.session.execute(statement.order_by(Evidence.id))]


def _proof(row: Row[*tuple[Any, ...]]) -> Proof:
    """A licence has days of its own."""
    piece = row.Evidence
    licensed = piece.licence_id is not None
    return Proof(
        id=piece.id,
        member_id=piece.member_id,
        owner=piece.member.name,
        title=piece.title,
        first=(row.valid_from if licensed else None) or piece.covers_from,
        last=row.valid_to if licensed else piece.covers_to,
        licensed=licensed,
        partner_id=piece.partner_id,
        partner=piece.partner.name if piece.partner else "",
        confirmed=piece.partner_id is None or piece.confirmed_at is not None,
        ended=piece.ended_at is not None or bool(row.gone),
        serves=frozenset((each.standard_id, each.code) for each in piece.clauses),
    )


# --- Where members stand with the clauses that bind them.

Key = tuple[int, int, str]
"""Member, standard, code of a clause."""
Party = Row[*tuple[Any, ...]]
"""A member as lists show it, with the code of its category."""


@dataclass(frozen=True, slots=True)
class Line:
    """One clause for one member. ``answer``: the one that counts; ``earlier``: all it gave to it, oldest first.

    ``since``: the first day on which an edition asked this of the same members.
    """

    held: Held
    clause: Clause
    since: date
    state: State
    answer: Answer | None
    earlier: Sequence[Answer]
    proofs: Sequence[Proof]
    last_proof: Proof | None = None

    @property
    def ends_on(self) -> date | None:
        """The last day of its exception, or of all that proves it; None where there is none."""
        if self.state is State.EXCEPTION and self.answer is not None:
            return self.answer.until
        return self.last_proof.last if self.state is State.PROVEN and self.last_proof is not None else None

    @property
    def key(self) -> tuple[int, str]:
        """Standard and code."""
        return self.held.standard.id, self.clause.code

    @property
    def waits(self) -> bool:
        """Whether the member has to answer."""
        return self.state in WAITING

    @property
    def told(self) -> Told:
        """What others are told."""
        return told_of(self.clause, self.state)

    def due_on(self, joined: date | None) -> date:
        """By when the member answers: counted from when the words came into force, it joined, or an exception ended."""
        ended = self.answer.until if self.answer is not None else None
        return max(self.since, joined or self.since, ended or self.since) + ANSWERED_IN


class Book(NamedTuple):
    """What is in force on ``day``, and all that members said and showed."""

    day: date
    held: Sequence[Held]
    since: Mapping[Any, date]
    answers: Mapping[Key, Sequence[Answer]]
    proofs: Mapping[Key, Sequence[Proof]]

    def lines_of(self, member_id: int, category: str) -> list[Line]:
        """The clauses that bind a member of this category, in their order."""
        return [
            self._line(held, clause, (member_id, held.standard.id, clause.code))
            for held, clause in binding(self.held, category)
        ]

    def with_us(self, member_id: int) -> list[Proof]:
        """What others have agreed on with this member, the oldest first."""
        found = {each.id: each for proofs in self.proofs.values() for each in proofs if each.partner_id == member_id}
        return [found[key] for key in sorted(found) if not found[key].ended]

    def _line(self, held: Held, clause: Clause, key: Key) -> Line:
        answers, proofs = self.answers.get(key, ()), self.proofs.get(key, ())
        # The newest that was given to these words, also when others stood there since.
        words = clause.hash if answers else ""
        said = next((each for each in reversed(answers) if each.words_hash == words), None)
        state = State.CHANGED if answers else State.OPEN
        if said is not None:
            state = state_of(clause, said.choice, said.until, proofs, self.day)
        since = self.since[_asked(held, clause)]
        return Line(held, clause, since, state, said, answers, proofs, last_proof(clause, proofs, self.day))


def find_party(member_id: int) -> Party:
    """The member, or NotFoundError."""
    found = db.session.execute(select(member_card).where(member_card.c.id == member_id)).one_or_none()
    if found is None:
        raise NotFoundError
    return found


def binding(held: Iterable[Held], category: str) -> Iterator[tuple[Held, Clause]]:
    """The clauses that members of this category answer to, in their order; what is merely allowed binds nobody."""
    for each in held:
        for clause in each.clauses:
            if clause.level is not Level.MAY and clause.binds_category(category):
                yield each, clause


def open_book(day: date, member_id: int | None = None) -> Book:
    """Read the answers and proofs of one member, or of all."""
    answers, sides = select(Answer).order_by(Answer.id), (Evidence.member_id, Evidence.partner_id)
    if member_id is not None:
        answers = answers.where(Answer.member_id == member_id)
    proofs = list_proofs(or_(*(side == member_id for side in sides)) if member_id is not None else true())
    said: defaultdict[Key, list[Answer]] = defaultdict(list)
    for each in db.session.scalars(answers):
        said[each.member_id, each.standard_id, each.code].append(each)
    shown: defaultdict[Key, list[Proof]] = defaultdict(list)
    for proof in proofs:
        for standard_id, code in proof.serves:
            shown[proof.member_id, standard_id, code].append(proof)
            if proof.partner_id is not None and proof.confirmed:  # an agreement proves the same for both sides
                shown[proof.partner_id, standard_id, code].append(proof)
    courses = list_courses(day)
    since = {_asked(held, clause): held.since for held in reversed(list_held(courses)) for clause in held.clauses}
    return Book(day, in_force(day, courses), since, said, shown)


def _asked(held: Held, clause: Clause) -> tuple[int, str, tuple[str, ...]]:
    """What is asked of whom, whichever edition says it."""
    return held.standard.id, clause.hash, clause.binds


# --- What standards ask of people.


def pending_items(actor: Actor) -> Select[Any] | None:
    """ "commitments": clauses wait for the member's answer; "agreement": another one claims one; "law": one changes."""
    own = answers_for(actor).member_id
    if own is None:
        return None
    due_on, open_clauses = func.min(Waiting.due_on, type_=Date), cast(func.sum(Waiting.clauses), String)
    waiting = _need("commitments", Waiting.member_id, open_clauses, literal(""), due_on).group_by(Waiting.member_id)
    asked = _need("agreement", Evidence.id, Member.name, Evidence.title, cast(null(), Date))
    unanswered = (Evidence.partner_id == own, Evidence.confirmed_at.is_(None), Evidence.ended_at.is_(None))
    asked = asked.join(Evidence.member).where(*unanswered)
    law = _need("law", SourceChange.id, NAME, SourceChange.note, SourceChange.from_on).join(Instrument)
    law = law.where(UNSETTLED, binds(own))
    return select(union_all(waiting.where(Waiting.member_id == own), asked, law).subquery("standard_needs"))


def _need(kind: str, key: Any, title: Any, detail: Any, due_on: Any) -> Select[Any]:
    return select(
        cast(literal(kind), String).label("kind"),
        key.label("object_id"),
        title.label("title"),
        cast(detail, String).label("detail"),
        cast(null(), Instant).label("due_at"),
        due_on.label("due_on"),
    )

"""Editions, their clauses, and the laws that they come from."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import lru_cache
from itertools import groupby
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    exists,
    or_,
    select,
)

from govern import texts
from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.clock import local_day
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.people.members.queries.register import list_categories, member_card
from govern.reviews.queries import states_of
from govern.reviews.rules import Effect, EffectState
from govern.services.audit.queries import compare_with_entries, read_afterwards
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.models import (
    Edition,
    Instrument,
    SourceChange,
    Standard,
    StandardReviewer,
)
from govern.standards.rules.blocks import faults_in_blocks, read_blocks, turned_round
from govern.standards.rules.clauses import Clause, faults_in, read_clauses, starts_on
from govern.tasks.queries import STATES
from govern.tasks.rules import TO_DO
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.decisions import stands
from govern.voting.votes.queries.votes import get_motion, subjects_of
from govern.voting.votes.rules.decisions import PRECEDENCE, TAKES_EFFECT
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.lifecycle import VoteState, state_of

# --- Every edition with what became of it, derived from votes, reviews, the register and the clock.


@dataclass(frozen=True, slots=True)
class Held:
    """An edition that was adopted. ``since``: its first day in force; ``until``: the day on which it was annulled.

    ``text``: as adopted; ``number``: of the decision, "" for one adopted on paper; ``decision_id``: its key.
    ``ended``: an act of the register takes it away on the day that was asked for.
    """

    standard: Standard
    edition: Edition
    text: str
    adopted_on: date
    since: date
    until: date | None = None
    number: str = ""
    decision_id: int | None = None
    ended: bool = False

    @property
    def clauses(self) -> tuple[Clause, ...]:
        return read_clauses(self.text)


def get_by_code(code: str) -> Standard:
    """The standard that has this code in every address, or NotFoundError."""
    found = db.session.scalar(select(Standard).where(Standard.code == code))
    if found is None:
        raise NotFoundError
    return found


@dataclass(frozen=True, slots=True)
class Draft:
    """An edition whose text can still change. ``motion``: once it is moved; then only the secretariat changes it."""

    standard: Standard
    edition: Edition
    motion: Motion | None = None

    @property
    def body_id(self) -> int | None:
        return None if self.motion else self.standard.body_id

    @property
    def text(self) -> str:
        return split(self.motion.text)[0] if self.motion else self.edition.text


def get_draft(edition_id: int) -> Draft:
    """Return the edition until a vote on it opens, or raise NotFoundError."""
    edition = fetch(Edition, edition_id)
    if edition.motion_id is None and edition.adopted_on is None:
        return Draft(edition.standard, edition)
    course = next(each for each in list_courses(today_here()) if each.edition.id == edition_id)
    if course.vote is None or not course.is_editable:
        raise NotFoundError
    return Draft(edition.standard, edition, get_motion(course.vote.motion_id))


@dataclass(frozen=True, slots=True)
class Course:
    """An edition with the newest vote on it. ``held``: the times it is or was in force, the last one last."""

    standard: Standard
    edition: Edition
    vote: Vote | None
    decision: Decision | None
    held: Sequence[Held]

    @property
    def is_draft(self) -> bool:
        """Whether only those who draft it have seen it."""
        vote = self.vote
        return not self.held and (vote is None or (vote.announced_at or vote.opens_at or vote.withdrawn_at) is None)

    @property
    def is_editable(self) -> bool:
        """Whether it was moved, and the vote on it is only prepared."""
        return not self.held and self.vote is not None and state_of(self.vote, clock.now()) is VoteState.PREPARED

    @property
    def is_ahead(self) -> bool:
        """Whether it is being decided on, or adopted and not in force yet."""
        if self.held:
            return self.held[-1].until is None and not self.held[-1].ended and self.held[-1].since > today_here()
        vote, decision = self.vote, self.decision
        if vote is None or vote.withdrawn_at or vote.annulled_at or not (vote.announced_at or vote.opens_at):
            return False
        return decision is None or decision.outcome in TAKES_EFFECT


def list_courses(day: date) -> list[Course]:
    """Every edition in the order in which they were drafted, by standard; the register as of ``day``."""
    rows = db.session.execute(_votes(day)).all()
    effects = states_of([row.Decision.id for row in rows if row.Decision is not None])
    found: list[Course] = []
    for _edition, votes in groupby(rows, key=lambda row: row.Edition.id):
        held: list[Held] = []
        for row in votes:
            # What follows a motion after its text has come into force is about the edition, and no other text of it.
            if not held or held[-1].until is not None:
                held += filter(None, [_held(row, effects)])
        found.append(Course(row.Standard, row.Edition, row.Vote, row.Decision, held))
    return found


def list_held(courses: Sequence[Course]) -> list[Held]:
    """Every edition that is or was in force, or will be, by standard and first day."""
    found = [held for course in courses for held in course.held]
    return sorted(found, key=lambda held: (held.standard.code, held.since, held.edition.id))


def find_course(courses: Sequence[Course], motion_id: int) -> Course | None:
    moved = (each for each in courses if motion_id in {each.edition.motion_id, each.vote and each.vote.motion_id})
    return next(moved, None)


def find_earlier(courses: Sequence[Course], edition: Edition) -> Held | None:
    """Return the edition that this one replaces: the last that was adopted before it."""
    own = [held for held in list_held(courses) if held.standard.id == edition.standard_id]
    adopted = next(((held.adopted_on, edition.id) for held in own if held.edition.id == edition.id), (date.max, 0))
    standing = [held for held in own if not held.ended and (held.until is None or held.until > adopted[0])]
    before = (held for held in standing if (held.adopted_on, held.edition.id) < adopted)
    return max(before, key=lambda held: (held.adopted_on, held.edition.id), default=None)


def list_reviewer_ids(standard: Standard) -> Sequence[int]:
    own = select(StandardReviewer.department_id).where(StandardReviewer.standard_id == standard.id)
    return db.session.scalars(own.order_by(StandardReviewer.department_id)).all()


def is_unused(standard: Standard) -> bool:
    """Return whether no edition was ever moved or adopted."""
    used = or_(Edition.motion_id.is_not(None), Edition.adopted_on.is_not(None))
    return db.session.scalar(select(Edition.id).where(Edition.standard_id == standard.id, used).limit(1)) is None


@lru_cache(maxsize=2)
def _votes(day: date) -> Any:
    """Each edition with the votes on its motion and on those that took it up again, oldest first."""
    first = select(Edition.id.label("edition_id"), Edition.motion_id).where(Edition.motion_id.is_not(None))
    chain = first.cte("edition_motion", recursive=True)
    others = select(Edition.motion_id).where(Edition.motion_id.is_not(None))
    again = select(chain.c.edition_id, Motion.id).join(Motion, Motion.follows_id == chain.c.motion_id)
    chain = chain.union_all(again.where(Motion.id.not_in(others)))
    ended = or_(*(stands(kind, day) for kind in PRECEDENCE)).label("ended")
    return (
        select(Standard, Edition, Motion, Vote, Decision, ended)
        .join(Edition, Edition.standard_id == Standard.id)
        .outerjoin(chain, chain.c.edition_id == Edition.id)
        .outerjoin(Motion, Motion.id == chain.c.motion_id)
        .outerjoin(Vote, Vote.motion_id == Motion.id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .order_by(Standard.code, Edition.id, Motion.id, Vote.id)
    )


def _held(row: Row[*tuple[Any, ...]], effects: Mapping[int, Effect]) -> Held | None:
    """None where it never came into force: not adopted, held up by a review, annulled before its first day."""
    edition, decision, zone = row.Edition, row.Decision, get_cluster().zone
    told = {"from_on": edition.from_on, "months": edition.months}
    if edition.adopted_on is not None:
        return Held(
            row.Standard, edition, edition.text, edition.adopted_on, starts_on(edition.adopted_on, None, **told)
        )
    if decision is None or decision.outcome not in TAKES_EFFECT:
        return None
    reviewed = effects[decision.id].overall
    if reviewed.state is not EffectState.EFFECTIVE:
        return None
    adopted_on = local_day(decision.declared_at, zone)
    since = starts_on(adopted_on, local_day(reviewed.at, zone) if reviewed.at else None, **told)
    until = local_day(row.Vote.annulled_at, zone) if row.Vote.annulled_at else None
    if until is not None and until <= since:
        return None
    words, _figures = split(row.Motion.text)
    return Held(row.Standard, edition, words, adopted_on, since, until, decision.number, decision.id, row.ended)


def in_force(day: date, courses: Sequence[Course] | None = None) -> Sequence[Held]:
    """The edition of each standard in force on ``day``, by the code of the standard. ``courses``: as read for it."""
    held = list_held(list_courses(day) if courses is None else courses)
    found: dict[int, Held] = {}
    for each in sorted(held, key=lambda one: (one.standard.code, one.adopted_on, one.edition.id)):
        if each.since <= day and (each.until is None or day < each.until) and not each.ended:
            found[each.standard.id] = each
    return list(found.values())


# --- What duties come from, and what changes there.

CHANGED = "source_change"
"""What tasks call a change of law they come from."""
NAME = Instrument.code + " " + SourceChange.article
UNSETTLED = exists().where(
    STATES.c.source_kind == CHANGED, STATES.c.source_id == SourceChange.id, STATES.c.state.in_(TO_DO)
)
"""Condition on SourceChange: a committee still has to decide."""


def list_instruments() -> Mapping[str, Instrument]:
    found = db.session.scalars(select(Instrument).order_by(Instrument.code))
    return {instrument.code: instrument for instrument in found}


def list_changes() -> Sequence[Row[*tuple[Any, ...]]]:
    """The changes that no committee has settled yet, each with its source as in ``FLR art. 22``, by day."""
    statement = select(NAME, SourceChange).join(Instrument).where(UNSETTLED)
    return db.session.execute(statement.order_by(SourceChange.from_on, SourceChange.id)).all()


def reviews_standards(department_id: int | None) -> bool:
    own = select(StandardReviewer.standard_id).where(StandardReviewer.department_id == department_id)
    return db.session.scalar(own.limit(1)) is not None


def binds(member_id: int) -> ColumnElement[bool]:
    """Condition on SourceChange: clauses that come from it bind the member."""
    bound = SourceChange.binds.contains("," + member_card.c.category_code + ",")
    return exists().where(member_card.c.id == member_id, or_(SourceChange.binds == "", bound))


# --- What must be put right in a text before notice of it is given, and what ``govern check`` verifies of texts.


def inspect(motion: Motion) -> Sequence[str]:
    """The faults of a motion on a standard; nothing is asked of any other text."""
    subject = next((each for each in subjects_of(motion.id) if each.kind == "standard"), None)
    if subject is None:
        return []
    is_drafted = db.session.scalar(select(Edition.id).where(Edition.motion_id == motion.id)) is not None
    if not is_drafted and not read_clauses(motion.text):
        return []
    return faults_of(
        split(motion.text)[0], subject.code.partition("-")[0], list_instruments(), list_courses(today_here())
    )


def faults_of(text: str, standard_code: str, instruments: Collection[str], courses: Sequence[Course]) -> list[str]:
    clauses = read_clauses(text)
    held = [each for each in list_held(courses) if each.standard.code == standard_code]
    newest = max((each for each in held if each.until is None), key=lambda each: each.adopted_on, default=None)
    now = {clause.code for clause in newest.clauses} if newest else set()
    said = {clause.code: clause.hash for each in held for clause in each.clauses if clause.code not in now}
    categories = [each.code for each in list_categories()]
    faults = faults_in(clauses, instruments=instruments, categories=categories, retired=said)
    return [*faults_in_blocks(read_blocks(text)), *faults]


def check_editions() -> Finding:
    """Every edition has the text that was last saved."""
    rows = db.session.execute(db.select(Edition.id, Edition.text))
    stored = {key: {"text_hash": sha256_hex(text.encode())} for key, text in rows}
    deleted: dict[int, dict[str, str]] = {int(key): {} for key, _after in read_afterwards(["edition.deleted"])}
    faults = compare_with_entries("Edition", deleted | stored, "edition.drafted", "edition.revised")
    notes = [
        f"{held.standard.code} {held.edition.label}, clause {clause.code} is adopted as {clause.level}, but its words "
        "may mean a ban. Only a vote on a new edition corrects it."
        for held in (in_force(today_here()) if stored else ())
        for clause in turned_round(read_blocks(held.text))
    ]
    return Finding("standards: texts as in the audit log", len(stored), faults, notes)


# --- One clause through the editions of its standard.


@dataclass(frozen=True, slots=True)
class Saying:
    """What an edition says under a code. ``parts``: word by word against the one before it; ``holds``: today."""

    held: Held
    clause: Clause
    parts: Sequence[texts.Part]
    holds: bool

    @property
    def changed(self) -> bool:
        """Whether the edition before it said something else, or nothing."""
        return any(op != "same" for op, _words in self.parts)


def history_of(courses: Sequence[Course], code: str) -> list[Saying]:
    """What each edition that came or will come into force says in the clause with this code, the oldest first.

    It is the clause that has the code today, or had it last; it is followed under its other codes too.
    """
    now, held = {each.edition.id for each in in_force(today_here(), courses)}, list_held(courses)
    named = {at: one for at, each in enumerate(held) for one in each.clauses if one.code == code}
    if not named:
        return []
    start = max(named, key=lambda at: (held[at].edition.id in now, at))
    clauses = {start: named[start]}
    for others in (range(start - 1, -1, -1), range(start + 1, len(held))):
        last = start
        for at in others:
            if same := _same_clause(clauses[last], held[last].clauses, held[at].clauses):
                clauses[at], last = same, at
    found: list[Saying] = []
    for at, clause in sorted(clauses.items()):
        parts = texts.diff_words(found[-1].clause.words if found else "", clause.words)
        found.append(Saying(held[at], clause, parts, held[at].edition.id in now))
    return found


def _same_clause(clause: Clause, beside: Sequence[Clause], others: Sequence[Clause]) -> Clause | None:
    """The one with its words; else the one with its code, unless that only moved there."""
    worded = [each for each in others if each.words == clause.words]
    moved = {each.words for each in beside}
    coded = [each for each in others if each.code == clause.code and (each in worded or each.words not in moved)]
    return next(iter([each for each in coded if each in worded] or worded or coded), None)


def list_proposed(courses: Sequence[Course], clause: Clause) -> list[Course]:
    """Return the editions on their way to a decision that change this clause or leave it out."""
    return [
        each
        for each in courses
        if each.vote and each.is_ahead and not each.held
        if replace(clause, section="")
        not in (replace(one, section="") for one in read_clauses(get_motion(each.vote.motion_id).text))
    ]

"""Every edition and what became of it, derived from votes, reviews, the register of decisions and the clock."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from itertools import groupby
from typing import Any

from sqlalchemy import Row, or_, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.clock import local_day
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import caseless
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.reviews import Correspondence
from govern.reviews.rules.effects import Effect
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.models import Edition, Standard, StandardReviewer
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.editions import starts_on
from govern.standards.rules.revision_notes import read_notes
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.attempts import has_settled_nothing
from govern.voting.votes.queries.register import has_act_in_force
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.decisions import PRECEDENCE, ActKind
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.lifecycle import VoteState, state_of


@dataclass(frozen=True, slots=True)
class AdoptedEdition:
    """An edition that was adopted. ``since``: its first day in force; ``until``: the day on which it was annulled.

    ``text``: as adopted; ``number``: of the decision, "" for one adopted on paper; ``decision_id``: its key.
    ``ended``: an act of the register or an objection takes it away on the day that was asked for.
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
    recorded_on: date | None = None
    """Where it was decided outside Govern, the day on which that was confirmed."""
    is_suspended: bool = False
    """A department's objection holds it today."""
    is_stayed: bool = False
    """The register suspends its decision on the day that was asked for."""
    resumed_on: date | None = None
    """The day on which its last suspension was lifted. Nobody could answer until then."""

    @property
    def is_on_hold(self) -> bool:
        """Whether it is suspended, by an objection or in the register, and so may come back."""
        return self.is_suspended or self.is_stayed

    @property
    def asked_from(self) -> date:
        """The day from which members' time to answer runs. Nobody is late for the years before Govern had the text."""
        return max(self.since, self.recorded_on or self.since, self.resumed_on or self.since)

    @property
    def clauses(self) -> tuple[Clause, ...]:
        return read_clauses(self.text)

    def clauses_binding(self, category_code: str) -> list[Clause]:
        return [clause for clause in self.clauses if clause.binds_category(category_code)]


def get_by_code(code: str) -> Standard:
    """Return the standard with this code, or raise NotFoundError."""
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
    is_fixed: bool = False
    """It is no draft any more, and is only asked for so that its address can lead on."""
    courses: Sequence[Course] | None = None
    """All editions, where they had to be read to find it."""

    @property
    def body_id(self) -> int | None:
        """The committee that may draft it. Once it is moved there is none, and only the secretariat may."""
        return None if self.motion else self.standard.body_id

    @property
    def is_waiting(self) -> bool:
        """Whether its text is a revision that the motion does not have yet."""
        return bool(self.motion and self.edition.revision)

    @property
    def text(self) -> str:
        if self.motion and self.edition.revision:
            return self.edition.revision.text
        if self.motion:
            return split(self.motion.text).words
        return self.edition.text


def get_draft(edition_id: int) -> Draft:
    """Return the edition until a vote on it opens, or raise NotFoundError."""
    edition = fetch(Edition, edition_id)
    if edition.motion_id is None and edition.adopted_on is None:
        return Draft(edition.standard, edition)
    courses = list_courses(today_here())
    course = next(course for course in courses if course.edition.id == edition_id)
    if course.vote is None or not course.is_editable:
        raise NotFoundError
    return Draft(course.standard, course.edition, get_motion(course.vote.motion_id), courses=courses)


def get_draft_to_show(edition_id: int) -> Draft:
    """Return the same, and also an edition whose vote has opened or ended, so that its address can lead on."""
    edition = fetch(Edition, edition_id)
    try:
        return get_draft(edition_id)
    except NotFoundError:
        return Draft(edition.standard, edition, is_fixed=True)


@dataclass(frozen=True, slots=True)
class Course:
    """An edition with the newest vote on it. ``adoptions`` are the times it is or was in force, the latest last."""

    standard: Standard
    edition: Edition
    vote: Vote | None
    decision: Decision | None
    adoptions: Sequence[AdoptedEdition]
    motion_ids: Sequence[int]
    """Its first motion and those that took it up again."""

    @property
    def is_draft(self) -> bool:
        """Whether only those who draft it have seen it."""
        if self.adoptions:
            return False
        vote = self.vote
        return vote is None or not (vote.announced_at or vote.opens_at or vote.withdrawn_at)

    @property
    def can_be_recorded(self) -> bool:
        """Whether its adoption on paper can be entered: nobody has ever had notice of a vote on it."""
        had_notice = self.vote is not None and self.vote.lapsed_notice_at is not None
        return self.is_draft and not had_notice and len(self.motion_ids) <= 1

    @property
    def is_editable(self) -> bool:
        """Whether it was moved, and the vote on it is only prepared."""
        return not self.adoptions and self.vote is not None and state_of(self.vote, clock.now()) is VoteState.PREPARED

    @property
    def is_at_the_vote(self) -> bool:
        return self.vote is not None and state_of(self.vote, clock.now()) is VoteState.OPEN

    @property
    def is_given_up(self) -> bool:
        """Whether the vote on it was withdrawn, lost or only advice."""
        if self.decision and self.decision.takes_effect:
            return False
        return not (self.adoptions or self.is_draft or self.is_ahead)

    @property
    def is_left_undecided(self) -> bool:
        """Whether it was given up without being rejected, or a department has not let it pass."""
        if self.decision and self.decision.takes_effect:
            return not self.adoptions
        return self.is_given_up and self.vote is not None and has_settled_nothing(self.vote, self.decision)

    @property
    def is_ahead(self) -> bool:
        """Whether it is being decided on, or is adopted and not in force yet."""
        if self.adoptions:
            latest = self.adoptions[-1]
            return latest.until is None and not latest.ended and latest.since > today_here()
        vote = self.vote
        if vote is None or vote.withdrawn_at or vote.annulled_at:
            return False
        if not (vote.announced_at or vote.opens_at):
            return False
        # An edition that was adopted is not among the adoptions while its reviews are running.
        return self.decision is None or self.decision.takes_effect


def list_courses(day: date) -> list[Course]:
    """Return every edition with what became of it, by standard and in the order of drafting, as of ``day``."""
    rows = db.session.execute(_select_editions_with_votes(day)).all()
    effects = states_of([row.Decision.id for row in rows if row.Decision is not None])
    courses = []
    for _edition_id, votes in groupby(rows, key=lambda row: row.Edition.id):
        adoptions: list[AdoptedEdition] = []
        motion_ids = []
        for row in votes:
            if row.Motion:
                motion_ids.append(row.Motion.id)
            # Once the text has come into force, a later motion is about the edition and not another text of it,
            # unless that adoption was annulled or is suspended.
            can_be_adopted = not adoptions or adoptions[-1].until is not None or adoptions[-1].is_suspended
            if can_be_adopted and (adopted := _find_adoption(row, effects, day)):
                adoptions.append(adopted)
        # The last row has the newest vote.
        course = Course(
            standard=row.Standard,
            edition=row.Edition,
            vote=row.Vote,
            decision=row.Decision,
            adoptions=adoptions,
            motion_ids=motion_ids,
        )
        courses.append(course)
    return courses


def list_adopted(courses: Sequence[Course]) -> list[AdoptedEdition]:
    """Return every edition that is, was or will be in force, by standard and first day."""
    editions: list[AdoptedEdition] = []
    for course in courses:
        editions += course.adoptions
    return sorted(editions, key=lambda adopted: (adopted.standard.code, adopted.since, adopted.edition.id))


def list_stranded(courses: Sequence[Course]) -> list[Course]:
    """Return the last edition of each standard of which all editions were given up."""
    alive = {course.standard.id for course in courses if not course.is_given_up}
    last = {course.standard.id: course for course in courses if course.standard.id not in alive}
    return list(last.values())


def list_suspended(courses: Sequence[Course]) -> list[Course]:
    """Return the editions that are on hold, unless they were annulled or a later one has been adopted."""
    last = {course.standard.id: course for course in courses if course.adoptions and course.adoptions[-1].until is None}
    return [course for course in last.values() if course.adoptions[-1].is_on_hold]


def find_course(courses: Sequence[Course], motion_id: int) -> Course | None:
    """Return the edition that this motion moved or took up again, or None."""
    return next((course for course in courses if motion_id in course.motion_ids), None)


def list_attempts(courses: Sequence[Course], edition: Edition) -> list[int]:
    """Return the ids of an edition's motions, after those of the editions that were left undecided just before it."""
    attempts: list[int] = []
    for course in courses:
        if course.standard.id != edition.standard_id or course.edition.id > edition.id:
            continue
        if course.edition.id == edition.id or course.is_left_undecided:
            attempts += course.motion_ids
        elif course.adoptions or course.decision:
            attempts = []
    return attempts


def find_followed(editions: Sequence[AdoptedEdition], edition: Edition, text: str) -> AdoptedEdition | None:
    """Return the edition to which the notes of a text refer, or None if it has none."""
    wanted = (edition.standard_id, read_notes(text).follows)
    return next((each for each in reversed(editions) if (each.standard.id, each.edition.label) == wanted), None)


def find_earlier(courses: Sequence[Course], edition: Edition) -> AdoptedEdition | None:
    """Return the edition that this one replaces: the last adopted before it that was not ended or annulled by then."""
    of_standard = [adopted for adopted in list_adopted(courses) if adopted.standard.id == edition.standard_id]
    own = next((adopted for adopted in of_standard if adopted.edition.id == edition.id), None)
    # An edition that is not adopted yet comes after all that are.
    adopted_on = own.adopted_on if own else date.max
    candidates = []
    for adopted in of_standard:
        was_annulled = adopted.until is not None and adopted.until <= adopted_on
        if not adopted.ended and not was_annulled and _adoption_order(adopted) < (adopted_on, edition.id):
            candidates.append(adopted)
    return max(candidates, key=_adoption_order, default=None)


def _adoption_order(adopted: AdoptedEdition) -> tuple[date, int]:
    return adopted.adopted_on, adopted.edition.id


def list_reviewer_ids(standard: Standard) -> Sequence[int]:
    own = select(StandardReviewer.department_id).where(StandardReviewer.standard_id == standard.id)
    return db.session.scalars(own.order_by(StandardReviewer.department_id)).all()


def is_unused(standard: Standard) -> bool:
    """Return whether no edition was ever moved or adopted."""
    used = or_(Edition.motion_id.is_not(None), Edition.adopted_on.is_not(None))
    return db.session.scalar(select(Edition.id).where(Edition.standard_id == standard.id, used).limit(1)) is None


@lru_cache(maxsize=2)
def _select_editions_with_votes(day: date) -> Any:
    """Select each edition once for every vote on its motion, or on one that took it up again, oldest first."""
    first = select(Edition.id.label("edition_id"), Edition.motion_id).where(Edition.motion_id.is_not(None))
    chain = first.cte(recursive=True)
    others = select(Edition.motion_id).where(Edition.motion_id.is_not(None))
    again = select(chain.c.edition_id, Motion.id).join(Motion, Motion.follows_id == chain.c.motion_id)
    chain = chain.union_all(again.where(Motion.id.not_in(others)))
    ended = or_(*(has_act_in_force(kind, day) for kind in PRECEDENCE)).label("ended")
    is_stayed = has_act_in_force(ActKind.STAYED, day).label("is_stayed")
    return (
        select(Standard, Edition, Motion, Vote, Decision, ended, is_stayed)
        .join(Edition, Edition.standard_id == Standard.id)
        .outerjoin(chain, chain.c.edition_id == Edition.id)
        .outerjoin(Motion, Motion.id == chain.c.motion_id)
        .outerjoin(Vote, Vote.motion_id == Motion.id)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .order_by(Standard.code, Edition.id, Motion.id, Vote.id)
    )


def _find_adoption(row: Row[*tuple[Any, ...]], effects: Mapping[int, Effect], day: date) -> AdoptedEdition | None:
    """Return the adoption that a row of an edition and one vote on it amounts to.

    Return None if it never came into force by this vote: not adopted, held up by a review, or annulled too early.
    """
    edition = row.Edition
    decision = row.Decision
    zone = get_cluster().zone
    if edition.adopted_on is not None:
        # Demos of earlier releases hold such editions, without a decision.
        since = starts_on(edition.adopted_on, None, from_on=edition.from_on, months=edition.months)
        return AdoptedEdition(
            standard=row.Standard, edition=edition, text=edition.text, adopted_on=edition.adopted_on, since=since
        )
    if decision is None or not decision.takes_effect:
        return None
    reviewed = effects[decision.id].subjects.values()
    passed_at = [subject.since for subject in reviewed if subject.since]
    if len(passed_at) < len(reviewed):
        return None
    adopted_on = local_day(decision.decided_at, zone)
    declared_on = local_day(decision.declared_at, zone)
    recorded_on = declared_on if decision.recorded else None
    reviewed_on = local_day(max(passed_at), zone) if passed_at else None
    since = starts_on(adopted_on, reviewed_on, from_on=edition.from_on, months=edition.months)
    if not decision.recorded:
        # Nobody is bound before the result is known.
        since = max(since, declared_on)
    lifted_at = []
    for subject in reviewed:
        lifted_at += [end for _start, end in subject.suspensions if end]
    annulled_on = None
    if row.Vote.annulled_at:
        annulled_on = local_day(row.Vote.annulled_at, zone)
        if annulled_on <= since:
            return None
    return AdoptedEdition(
        standard=row.Standard,
        edition=edition,
        # The motion's text counts, since amendments may have changed the draft.
        text=split(row.Motion.text).words,
        adopted_on=adopted_on,
        since=since,
        until=annulled_on,
        number=decision.number,
        decision_id=decision.id,
        ended=row.ended or any(subject.is_suspended_on(day, zone) for subject in reviewed),
        is_suspended=any(subject.is_suspended for subject in reviewed),
        is_stayed=row.is_stayed,
        resumed_on=local_day(max(lifted_at), zone) if lifted_at else None,
        recorded_on=recorded_on,
    )


def in_force(day: date, courses: Sequence[Course] | None = None) -> Sequence[AdoptedEdition]:
    """Return the edition of each standard that is in force on ``day``, by code. Pass ``courses`` if they are read."""
    if courses is None:
        courses = list_courses(day)
    editions = sorted(list_adopted(courses), key=lambda adopted: (adopted.standard.code, _adoption_order(adopted)))
    by_standard: dict[int, AdoptedEdition] = {}
    for adopted in editions:
        is_annulled = adopted.until is not None and adopted.until <= day
        if adopted.since <= day and not is_annulled and not adopted.ended:
            # Of those that have begun, the one adopted last wins, even if an older one began later.
            by_standard[adopted.standard.id] = adopted
    return list(by_standard.values())


def list_replaced(day: date) -> dict[int, str]:
    """Return, by the key of each decision whose edition has made way by ``day``, the number of the later decision."""
    courses = list_courses(day)
    current = {adopted.standard.id: adopted for adopted in in_force(day, courses)}
    replaced = {}
    for adopted in list_adopted(courses):
        later = current.get(adopted.standard.id)
        if adopted.decision_id and later and _adoption_order(adopted) < _adoption_order(later):
            replaced[adopted.decision_id] = later.number
    return replaced


def list_replacements(review: Correspondence) -> dict[str, str]:
    """Return, by the code of a reviewed edition, the number of a decision that has adopted a later one."""
    codes = [line.review.subject_code for line in review.lines if line.review.subject_kind == "standard"]
    if not codes:
        return {}
    courses = list_courses(today_here())
    own = find_course(courses, get_vote(review.first.vote_id).motion_id)
    for course in courses:
        if own is None or course.standard is not own.standard or course.decision is None or course.vote is None:
            continue
        if course.decision.id > review.decision_id and course.decision.takes_effect and not course.vote.annulled_at:
            return dict.fromkeys(codes, course.decision.number)
    return {}


def has_namesake(standard: Standard, title: str) -> bool:
    """Return whether a standard besides this one has this title, in whatever letter case."""
    others = db.session.scalars(db.select(Standard.title).where(Standard.id != standard.id))
    return any(caseless(other) == caseless(title) for other in others)


def is_free_label(standard_id: int, label: str, besides: int = 0) -> bool:
    """Return whether this can be the number of an edition, and none of the standard but ``besides`` has it."""
    taken = select(Edition.id).where(Edition.standard_id == standard_id, Edition.label == label, Edition.id != besides)
    return bool(re.fullmatch(r"[\w.-]+", label)) and db.session.scalar(taken) is None

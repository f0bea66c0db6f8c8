"""Objections that a new vote takes up again."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, and_, or_, select

from govern.extensions import db
from govern.reviews import signals
from govern.reviews.models import Review
from govern.reviews.queries.letters import list_lines_being_freed
from govern.reviews.queries.reviews import Correspondence, ReviewLine, get_correspondence, lines_statement, read_lines
from govern.reviews.rules.clock import Answer, ReviewState
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.motions import text_of, votes_taken_up
from govern.voting.votes.queries.register import statuses_of, took_effect
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.subjects import SubjectDraft

BUDGET_LINE = "budget_line"


def list_taken_up(motion_id: int, subjects: Sequence[SubjectDraft]) -> list[ReviewLine]:
    """Return the objections to these subjects in the decisions that the motion takes up again, newest first."""
    if not subjects:
        return []
    return read_lines(_only_taken_up(lines_statement(), motion_id, subjects))


def list_earlier(motion_id: int, review: Correspondence) -> list[tuple[ReviewLine, ReviewLine, str]]:
    """Return (line, its department's last objection that the motion takes up, the text of then) where there is one."""
    subjects = [SubjectDraft(line.review.subject_kind, line.review.subject_code, "") for line in review.lines]
    with_text = lines_statement().add_columns(text_of(Decision.vote_id))
    statement = _only_taken_up(with_text, motion_id, subjects).where(Review.department_id == review.department_id)
    objections = [(ReviewLine(*columns), text) for *columns, text in db.session.execute(statement)]
    found = []
    for line in review.lines:
        for earlier, text in objections:
            if _subject_of(earlier.review) == _subject_of(line.review):
                found.append((line, earlier, text))
                break
    return found


def _subject_of(review: Review) -> tuple[str, str]:
    return review.subject_kind, review.subject_code if review.subject_kind == BUDGET_LINE else ""


def list_replaced(review: Correspondence) -> dict[str, str]:
    """Return, by the code of each blocked subject that was decided again, the number of the later decision."""
    blocked = {line.review.subject_code for line in review.lines_in(ReviewState.OBJECTED)}
    if not blocked:
        return {}
    replaced: dict[str, str] = {}
    for of_feature in signals.replacements.send(review):
        replaced |= of_feature
    follow_ups = (
        select(Motion.id, Decision.number)
        .join_from(Decision, Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Decision.id > review.decision_id, Motion.follows_id.is_not(None), took_effect())
    )
    for motion_id, number in db.session.execute(follow_ups).all():
        for line in list_taken_up(motion_id, subjects_of(motion_id)):
            if line.review.decision_id == review.decision_id:
                replaced[line.review.subject_code] = number
    entry = statuses_of([review.decision_id], today_here())[review.decision_id].act
    if entry is not None and entry.kind is ActKind.SUPERSEDED and entry.by_id is not None:
        replaced |= dict.fromkeys(blocked, db.session.get_one(Decision, entry.by_id).number)
    return {code: number for code, number in replaced.items() if code in blocked}


def list_unmet(review: Correspondence) -> list[ReviewLine]:
    """Return the blocked lines that no later decision has replaced."""
    replaced = list_replaced(review)
    return [line for line in review.lines_in(ReviewState.OBJECTED) if line.review.subject_code not in replaced]


def is_being_lifted(review_id: int) -> bool:
    """Tell whether entries that wait for a second person would leave no objection in this review to answer."""
    review = get_correspondence(review_id)
    being_freed = list_lines_being_freed(review.id)
    return bool(being_freed) and all(line.id in being_freed for line in list_unmet(review))


def _only_taken_up(
    statement: Select[*tuple[Any, ...]], motion_id: int, subjects: Sequence[SubjectDraft]
) -> Select[*tuple[Any, ...]]:
    """Narrow a statement to the objections to these subjects that the motion takes up again, newest first."""
    # A budget has many lines, so a line is matched by its code. Any other subject is matched by its kind alone.
    kinds = {subject.kind for subject in subjects if subject.kind != BUDGET_LINE}
    line_codes = {subject.code for subject in subjects if subject.kind == BUDGET_LINE}
    is_same_line = and_(Review.subject_kind == BUDGET_LINE, Review.subject_code.in_(line_codes))
    return statement.where(
        or_(Review.subject_kind.in_(kinds), is_same_line),
        Review.answer == Answer.OBJECTED,
        Decision.vote_id.in_(votes_taken_up(motion_id)),
    ).order_by(Review.id.desc())

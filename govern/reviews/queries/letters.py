"""The letters of reviews, and which of them stand."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.reviews.models import Letter, LetterPart, Review
from govern.reviews.queries.reviews import ReviewLine, lines_statement
from govern.reviews.rules.letters import ANSWERS, COUNTED, DECIDING, HOLDING, LetterEffect, LetterKind
from govern.services.cluster.queries import day_here
from govern.voting.votes.models import Decision

AWAITS_SECOND_PERSON = Letter.undo_asked_by_id.is_not(None) | Letter.parts.any(LetterPart.effect == LetterEffect.WAITS)


def day_of(letter: Letter) -> date:
    return letter.dated_on or day_here(letter.at)


def order_of(letter: Letter) -> tuple[date, int]:
    """Return the key by which one letter is later than another: its date, and then the order of entry."""
    return day_of(letter), letter.id


def get_letter(letter_id: int) -> Letter:
    """Return a letter with its parts, or raise NotFoundError."""
    found = _load(Letter.id == letter_id)
    if not found:
        raise NotFoundError
    return found[0]


def list_letters(*review_ids: int) -> Sequence[Letter]:
    """Return the letters of these correspondences with their parts, in the order of entry."""
    return _load(Letter.review_id.in_(review_ids))


def list_waiting_letters() -> Sequence[Letter]:
    return _load(AWAITS_SECOND_PERSON)


def list_unconfirmed_lines(review_id: int) -> set[int]:
    """Return the ids of a correspondence's lines of which a letter speaks that waits for a second person."""
    line_ids = set()
    for letter in list_letters(review_id):
        if letter.waits:
            line_ids |= {part.review_id for part in letter.parts}
    return line_ids


def list_lines_being_freed(review_id: int) -> set[int]:
    """Return the ids of a correspondence's lines that only a second person's confirmation keeps from being free."""
    line_ids = set()
    for letter in list_letters(review_id):
        for part in letter.parts:
            is_being_undone = letter.undo_asked_by_id is not None and part.effect in HOLDING
            if part.effect is LetterEffect.WAITS or is_being_undone:
                line_ids.add(part.review_id)
    return line_ids


def _load(which: ColumnElement[bool]) -> Sequence[Letter]:
    statement = select(Letter).where(which).options(joinedload(Letter.parts)).order_by(Letter.id)
    # What was read before the review was locked may have been confirmed since.
    return db.session.scalars(statement.execution_options(populate_existing=True)).unique().all()


def find_answer(letters: Iterable[Letter], line_id: int) -> Letter | None:
    """Return the letter to which a line owes its state, or None if it has no answer."""
    deciding = []
    for letter in letters:
        for part in letter.parts:
            if part.review_id == line_id and part.effect in DECIDING:
                deciding.append((part.named, order_of(letter), letter))
    if not deciding:
        return None
    # A letter that names the line outweighs one that only left it out.
    _named, _order, answer = max(deciding)
    return answer


class Reservation(NamedTuple):
    """A condition or an objection that stands on a line."""

    line: ReviewLine
    letter: Letter
    effect: LetterEffect


def list_reservations(numbers: Collection[str]) -> list[Reservation]:
    """Return what stands on the lines of the decisions with these numbers, oldest first."""
    if not numbers:
        return []
    _lines, reservations = read_with_reservations(numbers)
    return reservations


def read_with_reservations(numbers: Collection[str]) -> tuple[list[ReviewLine], list[Reservation]]:
    """Return all lines of these decisions, and what stands on them, with one statement."""
    statement = (
        lines_statement()
        .add_columns(Letter, LetterPart.effect)
        .outerjoin(LetterPart, (LetterPart.review_id == Review.id) & LetterPart.named)
        .outerjoin(Letter, (Letter.id == LetterPart.letter_id) & Letter.kind.in_(ANSWERS))
        .where(Decision.number.in_(numbers))
        .order_by(Review.id)
    )
    lines = {}
    answers = []
    for *columns, letter, effect in db.session.execute(statement):
        line = ReviewLine(*columns)
        lines[line.id] = line
        if letter is not None:
            answers.append(Reservation(line, letter, effect))
    return list(lines.values()), _keep_standing(answers)


def _keep_standing(answers: list[Reservation]) -> list[Reservation]:
    """Conditions add up until the department agrees without any. An objection stands until its next answer."""
    answers.sort(key=lambda answer: (order_of(answer.letter), answer.line.id))
    conditions: dict[int, list[Reservation]] = {}
    objections: dict[int, Reservation] = {}
    for answer in answers:
        line_id = answer.line.id
        kind = answer.letter.kind
        # The days may run out while a letter waits for its second person, so its conditions show at once.
        if kind is LetterKind.CONDITIONS and answer.effect not in {LetterEffect.REFUSED, LetterEffect.UNDONE}:
            conditions.setdefault(line_id, []).append(answer)
        if answer.effect not in COUNTED:
            continue
        # A letter that changed no state leaves a blocking objection as it is.
        is_blocked = line_id in objections and objections[line_id].effect in HOLDING
        if is_blocked and answer.effect is LetterEffect.NOTED:
            continue
        if kind is LetterKind.OBJECTS:
            objections[line_id] = answer
        else:
            objections.pop(line_id, None)
        if kind is LetterKind.AGREES:
            conditions.pop(line_id, None)
    standing = list(objections.values())
    for of_line in conditions.values():
        standing += of_line
    return sorted(standing, key=lambda answer: (order_of(answer.letter), answer.line.id))

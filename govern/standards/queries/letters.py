"""Members' letters, and what the secretariat has entered from them."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, select

from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.services.attachments.queries import list_versions
from govern.standards.models import Answer, Evidence, MemberLetter
from govern.standards.queries.evidence import is_newest

LETTER_PLACE = "standard_letter"
RECENT = 5
"""So many of a member's letters are offered for a further entry."""


def lock_letter(letter_id: int) -> MemberLetter:
    """Return the letter, locked until this transaction ends, or raise NotFoundError."""
    found = db.session.scalar(select(MemberLetter).where(MemberLetter.id == letter_id).with_for_update())
    if found is None:
        raise NotFoundError
    return found


def list_recent_letters(member_id: int, entered_by: str) -> Sequence[MemberLetter]:
    """Return the member's last letters that one person entered. All that comes from a letter bears that one name."""
    statement = select(MemberLetter).filter_by(member_id=member_id, entered_by=entered_by)
    return db.session.scalars(statement.order_by(MemberLetter.id.desc()).limit(RECENT)).all()


def list_answer_letters(member_id: int) -> dict[tuple[int, str], int | None]:
    """Return, by standard and question, the letter of the member's latest answer; None if it was given in Govern."""
    statement = select(Answer.standard_id, Answer.words_hash, Answer.letter_id)
    rows = db.session.execute(statement.where(Answer.member_id == member_id, is_newest()))
    return {(standard_id, key): letter_id for standard_id, key, letter_id in rows}


def list_answered_in_govern(member_id: int) -> set[tuple[int, str]]:
    """Return the standard and the key of each question that the member has answered itself. No letter changes those."""
    return {question for question, letter_id in list_answer_letters(member_id).items() if letter_id is None}


class Entry(NamedTuple):
    """What was entered from a letter. ``staying``: the evidence and confirmations on which something else rests."""

    answers: Sequence[Answer]
    evidence: Sequence[Evidence]
    confirmations: Sequence[Evidence]
    staying: Sequence[Evidence]

    @property
    def can_be_undone(self) -> bool:
        return bool(self.answers or self.evidence or self.confirmations)


def get_entry(letter: MemberLetter) -> Entry:
    """Return what undoing the entry of a letter would remove, and what would stay."""
    answers = db.session.scalars(select(Answer).where(Answer.letter_id == letter.id).order_by(Answer.id)).all()
    evidence = []
    confirmations = []
    staying = []
    for piece in _list_evidence(Evidence.letter_id == letter.id):
        is_confirmed = piece.original_id is None and piece.confirmed_at is not None
        has_members_files = any(paper.by != piece.added_by for paper in list_versions("evidence", piece.id))
        if is_confirmed or has_members_files or _was_offered_again(piece):
            staying.append(piece)
        else:
            evidence.append(piece)
    for piece in _list_evidence(Evidence.confirmation_letter_id == letter.id, Evidence.original_id.is_(None)):
        if _was_offered_again(piece):
            staying.append(piece)
        else:
            confirmations.append(piece)
    return Entry(answers, evidence, confirmations, staying)


def _list_evidence(*wanted: ColumnElement[bool]) -> Sequence[Evidence]:
    return db.session.scalars(select(Evidence).where(*wanted).order_by(Evidence.id)).all()


def _was_offered_again(piece: Evidence) -> bool:
    return has_rows(select(Evidence.id).where(Evidence.original_id == piece.id))

"""What a revised text would do to the amendments that members have made to it."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.standards.models import Edition
from govern.standards.queries.editions import Course, list_attempts
from govern.standards.rules.amended import Amended
from govern.standards.rules.blocks import Block, read_blocks
from govern.standards.rules.document import is_checklist, is_whole
from govern.standards.rules.pairing import follow_passages
from govern.standards.rules.revision_notes import OfMotion, read_notes
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import list_stranded_by
from govern.voting.discussion.rules.amendments import AmendmentState
from govern.voting.votes.models import Motion, TextVersion
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.main_document import document_of


class AdoptedAmendment(NamedTuple):
    amendment: Amendment
    amended: Amended

    @property
    def name(self) -> OfMotion:
        return OfMotion(self.amendment.number, self.amendment.motion_id)


def list_adopted_amendments(motion_ids: Sequence[int]) -> list[AdoptedAmendment]:
    """Return the amendments that went into these motions, in that order."""
    if not motion_ids:
        return []
    before = aliased(TextVersion)
    after = aliased(TextVersion)
    statement = (
        select(Amendment, before.text, after.text)
        .join(before, (before.motion_id == Amendment.motion_id) & (before.number == Amendment.version))
        .join(after, (after.motion_id == Amendment.motion_id) & (after.number == Amendment.version + 1))
        .where(Amendment.motion_id.in_(motion_ids), Amendment.state == AmendmentState.ADOPTED)
        .order_by(Amendment.motion_id, Amendment.version)
    )
    return [
        AdoptedAmendment(amendment, Amended(split(old).words, split(new).words))
        for amendment, old, new in db.session.execute(statement)
    ]


def list_undone(courses: Sequence[Course], edition: Edition, text: str) -> list[AdoptedAmendment]:
    """Return the amendments of which the text says that it undoes them."""
    undone = read_notes(text).undone
    if not undone:
        return []
    return [each for each in list_adopted_amendments(list_attempts(courses, edition)) if each.name in undone]


def list_threatened(courses: Sequence[Course], edition: Edition, text: str) -> list[AdoptedAmendment]:
    """Return the adopted amendments that a typed text would undo without saying so. No document can undo one."""
    return [] if document_of(text) else _list_missing(courses, edition, text)


def list_missing_from_checklist(courses: Sequence[Course], edition: Edition, text: str) -> list[AdoptedAmendment]:
    """Return the amendments to clauses that a checklist has lost, because it was read from a file without them."""
    if not is_checklist(text):
        return []
    return [each for each in _list_missing(courses, edition, text) if not any(map(is_whole, each.amended.texts))]


def _list_missing(courses: Sequence[Course], edition: Edition, text: str) -> list[AdoptedAmendment]:
    adopted = list_adopted_amendments(list_attempts(courses, edition))
    if not adopted:
        return []
    current = read_last_moved(courses, edition)
    revised = read_blocks(text)
    undone = read_notes(text).undone
    return [each for each in adopted if each.name not in undone and each.amended.is_undone_by(revised, current)]


def read_last_moved(courses: Sequence[Course], edition: Edition) -> Sequence[Block]:
    motion = get_motion(list_attempts(courses, edition)[-1])
    return read_blocks(split(motion.text).words)


def list_lapsing(motion: Motion | None, text: str) -> list[Amendment]:
    """Return the undecided amendments that would no longer fit if the motion got this text."""
    if motion is None:
        return []
    return list_stranded_by(motion, follow_passages(split(motion.text).words, text))

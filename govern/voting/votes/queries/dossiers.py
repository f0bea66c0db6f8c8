"""Everything that lay on the table when a decision was taken."""

from collections.abc import Sequence
from dataclasses import dataclass
from json import loads
from typing import Any

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.voting.votes.models import Annulment, Ballot, BallotReceipt, Decision, Elector, OptionBallot
from govern.voting.votes.queries.own import own
from govern.voting.votes.queries.records import SubjectLine, VoteDetail, list_subject_lines
from govern.voting.votes.queries.texts import Version, list_versions_of
from govern.voting.votes.rules.contents import Content
from govern.voting.votes.rules.course import Choice


@dataclass(frozen=True, slots=True)
class RollEntry:
    """An elector with what the record says of its ballot: choice, content, or the commitment of a secret one.

    ``cast_by``: who cast it, minus the key of the proxy where it was cast under one; None where there is none.
    """

    elector: Elector
    choice: Choice | None = None
    content: Content | None = None
    commitment: str = ""
    cast_by: int | None = None


@dataclass(frozen=True, slots=True)
class Papers:
    """``own``: the reader's line on the roll; ``roll``: the first electors by code; ``more``: there are others.

    ``motion_id``: the motion whose discussion stands with them; None where the reader may not know it.
    """

    motion_id: int | None = None
    subjects: Sequence[SubjectLine] = ()
    versions: Sequence[Version] = ()
    own: RollEntry | None = None
    roll: Sequence[RollEntry] = ()
    more: bool = False
    annulment: Annulment | None = None


def read_papers(actor: Actor, sheet: VoteDetail, decision: Decision, *, electors: int) -> Papers:
    """The papers of a declared decision with at most ``electors`` lines of its roll, and the actor's own."""
    cast_by = func.coalesce(Ballot.user_id, OptionBallot.user_id, BallotReceipt.user_id).label("cast_by")
    entries = select(Elector, Ballot.choice, OptionBallot.content, BallotReceipt.commitment, cast_by)
    for table in (Ballot, OptionBallot, BallotReceipt):
        entries = entries.outerjoin(table, table.elector_id == Elector.id)
    entries = entries.where(Elector.vote_id == sheet.vote.id).order_by(Elector.code)
    roll = [_entry(row) for row in db.session.execute(entries.limit(electors + 1))]
    return Papers(
        motion_id=sheet.motion.id,
        subjects=list_subject_lines(sheet.motion.id),
        versions=list_versions_of(sheet.motion),
        own=next(map(_entry, db.session.execute(entries.where(own(actor)))), None),
        roll=roll[:electors],
        more=len(roll) > electors,
        annulment=db.session.scalar(select(Annulment).filter_by(decision_id=decision.id)),
    )


def _entry(row: Any) -> RollEntry:
    return RollEntry(
        row.Elector, row.choice, loads(row.content) if row.content else None, row.commitment or "", row.cast_by
    )

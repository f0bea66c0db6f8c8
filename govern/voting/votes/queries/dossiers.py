"""The papers and the roll that a decision's dossier shows."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Select, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.voting.votes.models import Annulment, Ballot, BallotReceipt, Decision, Elector, OptionBallot, TextVersion
from govern.voting.votes.queries.ballots import ballots_of, voter_in_seat
from govern.voting.votes.queries.documents import MotionDocument, list_documents
from govern.voting.votes.queries.electors import is_own_elector
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.subjects import SubjectLine, list_subject_lines
from govern.voting.votes.queries.votes import VoteDetail, find_annulment
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.lifecycle import Choice


@dataclass(frozen=True, slots=True)
class RollEntry:
    """An elector with what the record says of its ballot: choice, content, or the commitment of a secret one."""

    elector: Elector
    ballot: Ballot | OptionBallot | BallotReceipt | None
    voter: str | None

    @property
    def choice(self) -> Choice | None:
        return self.ballot.choice if isinstance(self.ballot, Ballot) else None

    @property
    def content(self) -> Content | None:
        return loads(self.ballot.content) if isinstance(self.ballot, OptionBallot) else None

    @property
    def commitment(self) -> str:
        return self.ballot.commitment if isinstance(self.ballot, BallotReceipt) else ""


@dataclass(frozen=True, slots=True)
class DossierContents:
    """``own``: the reader's line on the roll; ``roll``: the first electors by code; ``more``: there are others.

    ``motion_id``: the motion whose discussion stands with them; None where the reader may not know it.
    """

    motion_id: int | None = None
    subjects: Sequence[SubjectLine] = ()
    versions: Sequence[TextVersion] = ()
    documents: Sequence[MotionDocument] = ()
    own: RollEntry | None = None
    roll: Sequence[RollEntry] = ()
    more: bool = False
    annulment: Annulment | None = None


def read_dossier_contents(actor: Actor, detail: VoteDetail, decision: Decision, *, electors: int) -> DossierContents:
    """Read the papers of a declared decision with at most ``electors`` lines of its roll, and the actor's own line."""
    table = ballots_of(detail.vote)
    of_vote = Elector.vote_id == detail.vote.id
    # One line more than is shown tells whether there are others.
    first_lines = select(Elector.id).where(of_vote).order_by(Elector.code).limit(electors + 1).correlate(None)
    statement: Select[Elector, Any, bool, str] = (
        select(Elector, table, is_own_elector(actor), voter_in_seat(table))
        .outerjoin(table, table.elector_id == Elector.id)
        .where(of_vote, or_(Elector.id.in_(first_lines), is_own_elector(actor)))
        .order_by(Elector.code)
    )
    roll = []
    own_entry = None
    for elector, ballot, is_own, voter in db.session.execute(statement):
        entry = RollEntry(elector, ballot, voter)
        roll.append(entry)
        if is_own and own_entry is None:
            own_entry = entry
    return DossierContents(
        motion_id=detail.motion.id,
        subjects=list_subject_lines(detail.motion.id),
        versions=list_versions_of(detail.motion),
        # What is attached to a recorded decision is its proof, which the page lists apart.
        documents=() if decision.recorded and not detail.vote.minuted else list_documents(detail.motion.id),
        own=own_entry,
        roll=roll[:electors],
        more=len(roll) > electors,
        annulment=find_annulment(decision.id) if detail.vote.annulled_at else None,
    )


class DossierSection(NamedTuple):
    """What a feature adds to a dossier about the time before the vote."""

    page: str
    """The template for the decision's page."""
    paper: str
    """The template for its PDF."""
    shown: Callable[[DossierContents], dict[str, Any]]
    """Returns the values that both templates need."""

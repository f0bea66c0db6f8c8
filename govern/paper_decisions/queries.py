"""The entries of paper votes, who may read them, and what rests on them."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import fields
from datetime import datetime

from sqlalchemy import Row, exists, func, or_, select, union_all

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.models import AgendaItem, ItemDecision, Meeting
from govern.meetings.queries.matters import list_waiting_matters
from govern.paper_decisions.rules import NewDecision, Numbers
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.reviews.models import Review
from govern.services.attachments.models import Attachment
from govern.tasks.models import Task
from govern.voting.bylaws.actions.paper_votes import MINUTES
from govern.voting.bylaws.models import PaperVote
from govern.voting.votes.models import Decision, Motion, PaperDecision, RegisterAct, Subject, Vote
from govern.voting.votes.queries.lists import is_outside_body
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.matters import (
    PREPARED,
    Drafts,
    MatterKey,
    MatterKind,
    Wording,
    check_recordable,
    get_drafts,
    list_drafts,
    list_kinds,
)
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.main_document import document_of
from govern.voting.votes.signals import matter_kinds

_WAITS = PaperVote.settled_at.is_(None)
_later = Attachment.__table__.alias()
_HAS_MINUTES = exists().where(
    Attachment.on_kind == MINUTES,
    Attachment.on_id == PaperVote.id,
    Attachment.taken_at.is_(None),
    ~exists().where(_later.c.earlier_id == Attachment.id),
)
LACKS_MINUTES = _WAITS & ~PaperVote.earlier & ~_HAS_MINUTES
READY_TO_CONFIRM = _WAITS & (PaperVote.earlier | _HAS_MINUTES)


def find_entry_document(entry: PaperDecision) -> Attachment | None:
    """Return the file that an entry adopts: that of its motion or, until it is confirmed, that of its draft."""
    if document_of(entry.text) is None:
        return None
    if entry.paper_vote.confirmed:
        return find_main_paper(entry.motion_id or 0, entry.text)
    if entry.paper_vote.settled_at is not None:
        return None
    if entry.draft_kind == PREPARED:
        vote = db.session.get(Vote, entry.draft_id)
        return find_main_paper(vote.motion_id, entry.text) if vote else None
    drafts = _find_drafts(entry)
    return drafts.find_document(entry.draft_id, entry.text) if drafts else None


def _find_drafts(entry: PaperDecision) -> Drafts | None:
    kind = matter_kinds.find(entry.draft_kind)
    return kind.drafts if kind else None


def describe_matter(matter: MatterKey) -> Wording:
    """Return the words that a decision on a matter has; refuse one that no longer waits."""
    if matter.kind != PREPARED:
        return get_drafts(matter.kind).describe(matter.id)
    vote = get_vote(matter.id)
    check_recordable(vote)
    motion = get_motion(vote.motion_id)
    return Wording(motion.shown_title, motion.text)


def list_kinds_of(matter: MatterKey) -> list[MatterKind]:
    if matter.kind != PREPARED:
        return [matter_kinds.get(matter.kind)]
    vote = get_vote(matter.id)
    return list_kinds(vote, subjects_of(vote.motion_id))


def list_drafts_of(matter: MatterKey) -> list[tuple[Drafts, int]]:
    if matter.kind != PREPARED:
        return [(get_drafts(matter.kind), matter.id)]
    vote = get_vote(matter.id)
    return list_drafts(vote, subjects_of(vote.motion_id))


def find_prepared_for(kind: str, draft_id: int) -> MatterKey | None:
    """Return the vote that was prepared for a draft and never announced. The decision on paper settles that."""
    for waiting in list_waiting_matters():
        is_candidate = waiting.key.kind == PREPARED and waiting.purpose == kind
        if is_candidate and any(found_id == draft_id for _drafts, found_id in list_drafts_of(waiting.key)):
            return waiting.key
    return None


def is_on_budget(entry: PaperDecision) -> bool:
    if entry.draft_kind != PREPARED:
        return entry.draft_kind == "budget"
    lines = select(Subject.id).join(Vote, Vote.motion_id == Subject.motion_id).where(Subject.kind == BUDGET_LINE)
    return db.session.scalar(lines.where(Vote.id == entry.draft_id).limit(1)) is not None


def get_entry(entry_id: int) -> PaperDecision:
    return fetch(PaperDecision, entry_id)


def list_entries(paper_vote: PaperVote) -> Sequence[PaperDecision]:
    """Return the decisions of a paper vote, oldest first."""
    statement = select(PaperDecision).where(PaperDecision.paper_vote_id == paper_vote.id)
    return db.session.scalars(statement.order_by(PaperDecision.decided_on, PaperDecision.id)).all()


def list_elected_by(paper_vote: PaperVote) -> frozenset[int]:
    """Return the accounts that confirming a paper vote would put in office."""
    elected: set[int] = set()
    for entry in list_entries(paper_vote):
        if drafts := _find_drafts(entry):
            elected |= drafts.list_elected(entry.draft_id)
    return frozenset(elected)


def list_waiting() -> Sequence[PaperVote]:
    """Return the paper votes that no second person has dealt with yet, oldest first."""
    return db.session.scalars(select(PaperVote).where(_WAITS).order_by(PaperVote.id)).all()


def find_waiting_for(kind: str, draft_id: int) -> PaperVote | None:
    """Return the unconfirmed paper vote that would put this draft in force."""
    is_of_draft = (PaperDecision.draft_kind == kind) & (PaperDecision.draft_id == draft_id)
    return db.session.scalar(select(PaperVote).join(PaperDecision).where(_WAITS, is_of_draft))


def load_numbers() -> Numbers:
    """Return the numbers of the register, and of the entries that wait to go into it."""
    columns = [getattr(PaperDecision, field.name) for field in fields(NewDecision)]
    # An annulled decision keeps its number, but no longer stands for anything.
    undone = select(Decision.id).join(Vote).where(Vote.annulled_at.is_not(None))
    is_registered = PaperDecision.decision_id.is_not(None) & PaperDecision.decision_id.not_in(undone)
    entered = select(*columns).join(PaperVote).where(_WAITS | is_registered)
    counted = select(Decision.number).where((Decision.sequence > 0) | Decision.id.in_(undone.correlate(None)))
    return Numbers([NewDecision(*row) for row in db.session.execute(entered)], db.session.scalars(counted))


def list_closed_entries(actor: Actor, paper_vote: PaperVote) -> set[int]:
    """Return the ids of the entries that stay with a body to which the actor does not belong."""
    statement = select(PaperDecision.id).where(
        PaperDecision.paper_vote_id == paper_vote.id,
        PaperDecision.confidential,
        is_outside_body(actor, PaperDecision.body_id),
    )
    return set(db.session.scalars(statement))


def find_keeping_body(paper_vote: PaperVote) -> Body | None:
    """Return the body that keeps this decision from the members, or None if they may read it."""
    statement = select(Body).join(PaperDecision).where(PaperDecision.paper_vote_id == paper_vote.id)
    return db.session.scalar(statement.where(PaperDecision.confidential, Body.kind != BodyKind.ASSEMBLY).limit(1))


def find_relied_on(paper_vote: PaperVote, *, to_annul: bool) -> str | None:
    """Return the number of one of its decisions that a review, a task, a later motion or the register refers to.

    ``to_annul``: the decision is to stay in the register, where its reviews and tasks end with it.
    """
    references = [
        exists().where(RegisterAct.decision_id == Decision.id),
        exists().where(RegisterAct.by_id == Decision.id),
        exists().where(Motion.follows_id == PaperDecision.motion_id),
    ]
    if not to_annul:
        references.append(exists().where(Task.source_kind == "decision", Task.source_id == Decision.id))
    statement = select(Decision.number).join(PaperDecision).where(PaperDecision.paper_vote_id == paper_vote.id)
    return db.session.scalar(statement.where(or_(*references)).limit(1))


def must_stay_in_register(entry: PaperDecision) -> bool:
    """Return whether undoing annuls the decision: a department was asked, or its matter cannot be a draft again."""
    if db.session.scalar(select(exists().where(Review.decision_id == entry.decision_id))):
        return True
    if not entry.draft_kind:
        return False
    return entry.draft_kind == PREPARED or get_drafts(entry.draft_kind).release is None


def find_entry_of(kind: str, draft_id: int) -> PaperDecision | None:
    """Return the entry in the register that put this draft in force."""
    statement = select(PaperDecision).filter_by(draft_kind=kind, draft_id=draft_id)
    return db.session.scalar(statement.where(PaperDecision.decision_id.is_not(None)))


def count_earlier() -> tuple[Counter[str], Counter[str]]:
    """Count the earlier decisions in the register, and those that wait, by the kind of draft that they put in force."""
    statement = (
        select(PaperDecision.draft_kind, func.count(PaperDecision.decision_id), func.count().filter(_WAITS))
        .join(PaperVote)
        .where(PaperVote.earlier)
        .group_by(PaperDecision.draft_kind)
    )
    recorded: Counter[str] = Counter()
    waiting: Counter[str] = Counter()
    for kind, in_register, unconfirmed in db.session.execute(statement):
        recorded[kind] = in_register
        waiting[kind] = unconfirmed
    return recorded, waiting


_recorded = union_all(
    select(Meeting.body_id, ItemDecision.written_at).select_from(ItemDecision).join(AgendaItem).join(Meeting),
    select(PaperDecision.body_id, PaperVote.entered_at).join(PaperVote).where(~PaperVote.earlier),
).subquery()
LAST_RECORDED = (
    select(_recorded.c.body_id, func.max(_recorded.c.written_at).label("written_at"))
    .group_by(_recorded.c.body_id)
    .subquery()
)
"""For each body, when its last decision was written, in minutes or on paper."""


def list_last_recorded() -> Sequence[Row[Body, datetime]]:
    statement = select(Body, LAST_RECORDED.c.written_at).join(LAST_RECORDED, LAST_RECORDED.c.body_id == Body.id)
    return db.session.execute(statement).all()

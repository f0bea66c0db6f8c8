"""What waits for a decision: the drafts, applications and prepared motions that a recorded decision can settle."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Integer,
    Select,
    String,
    Subquery,
    bindparam,
    case,
    cast,
    exists,
    literal,
    null,
    select,
    union_all,
)

from govern.database.statements import build_once, fetch_rows
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.decided import IS_SETTLED
from govern.meetings.queries.votes import select_taken, select_votes
from govern.people.bodies.models import Body
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.bylaws.queries.profiles import list_in_force
from govern.voting.votes.models import Motion, PaperDecision, Subject, Vote, VoteCall
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.matters import PREPARED, MatterKey, get_drafts
from govern.voting.votes.queries.rule_choice import MOVABLE, find_rule_for_matter
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState
from govern.voting.votes.signals import matter_kinds


@dataclass(frozen=True, slots=True)
class WaitingMatter:
    key: MatterKey
    title: str
    purpose: str | None
    """Any body that has a rule for this may decide it."""
    body_id: int | None
    """The body for which its vote is prepared."""
    item_id: int | None
    """The item of the meeting that holds that vote."""
    made_at: datetime | None
    """None where it needs no reminder."""
    is_application: bool

    def waits_for(self, body: Body, rules: Sequence[RuleProfile]) -> bool:
        """``rules``: all that are in force."""
        if self.body_id == body.id:
            return True
        return self.purpose is not None and find_rule_for_matter(self.purpose, body, rules) is not None


def list_matters_of(meeting: Meeting) -> list[WaitingMatter]:
    """Return what is on a meeting's agenda, or else waits for its body."""
    matters = list_waiting_matters(meeting.id)
    rules = list_in_force(today_here()) if any(matter.purpose for matter in matters) else []
    return [matter for matter in matters if matter.waits_for(meeting.body, rules)]


def list_waiting_matters(meeting_id: int = 0) -> list[WaitingMatter]:
    """Return what waits for any body, and is on no agenda but that of this meeting."""
    kinds = tuple(matter_kinds.all())
    matters = []
    for row in fetch_rows(_select_matters(kinds), meeting_id=meeting_id):
        title = row.name if row.kind == PREPARED else str(get_drafts(row.kind).title(row.name))
        key = MatterKey(row.kind, row.id)
        is_application = SUBJECT in {row.kind, row.subject_kind}
        matters.append(WaitingMatter(key, title, row.purpose, row.body_id, row.item_id, row.made_at, is_application))
    return matters


def may_be_passed_over(recorded: Subquery) -> ColumnElement[bool]:
    """Return the condition that something which needs a reminder is older than a decision that might have named it.

    ``recorded`` has the ``body_id`` and ``written_at`` of the decisions.
    """
    matters = _select_matters(tuple(matter_kinds.all())).order_by(None).subquery()
    may_decide = matters.c.purpose.is_not(None) | (matters.c.body_id == recorded.c.body_id)
    return exists().where(matters.c.made_at <= recorded.c.written_at, may_decide)


@build_once
def _select_matters(kinds: tuple[str, ...]) -> Select[*tuple[Any, ...]]:
    parts = [_select_prepared()]
    no_key = cast(null(), Integer)
    no_vote = no_key.label("body_id"), no_key.label("item_id"), cast(null(), String).label("subject_kind")
    for name in kinds:
        drafts = matter_kinds.get(name).drafts
        if drafts is not None and drafts.waiting is not None:
            parts.append(drafts.waiting.add_columns(literal(name, String), *no_vote))
    matters = union_all(*parts).subquery()
    is_entered_on_paper = exists().where(
        PaperDecision.draft_kind == matters.c.kind,
        PaperDecision.draft_id == matters.c.id,
        PaperVote.id == PaperDecision.paper_vote_id,
        PaperVote.settled_at.is_(None),
    )
    return select(matters).where(~is_entered_on_paper).order_by(matters.c.kind, matters.c.id)


def _select_prepared() -> Select[*tuple[Any, ...]]:
    """Select the prepared motions, with the columns of ``select_waiting`` and then kind, body, item and subject."""
    on_agenda = select_votes().where(AgendaItem.meeting_id == bindparam("meeting_id", 0)).order_by(None)
    held = on_agenda.with_only_columns(Vote.id.label("vote_id"), AgendaItem.id.label("item_id")).subquery()
    is_free = Vote.id.not_in(select_taken()) & Vote.id.not_in(select(VoteCall.vote_id))
    is_unannounced = Vote.announced_at.is_(None)
    purpose = select(case(MOVABLE, value=Subject.kind)).where(Subject.motion_id == Motion.id, Subject.kind.in_(MOVABLE))
    subject_kind = select(Subject.kind).where(Subject.motion_id == Motion.id).order_by(Subject.id)
    return (
        select(
            Vote.id,
            Motion.shown_title.label("name"),
            case((is_unannounced, purpose.limit(1).scalar_subquery())).label("purpose"),
            case((is_unannounced, Vote.created_at)).label("made_at"),
            literal(PREPARED, String).label("kind"),
            Vote.body_id,
            held.c.item_id,
            subject_kind.limit(1).scalar_subquery().label("subject_kind"),
        )
        .join(Motion, Motion.id == Vote.motion_id)
        .outerjoin(held, held.c.vote_id == Vote.id)
        .where(Vote.kind == VoteKind.MOTION, in_state(VoteState.PREPARED), Vote.amends_id.is_(None), ~IS_SETTLED)
        .where(held.c.item_id.is_not(None) | is_free)
    )

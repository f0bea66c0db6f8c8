"""To-do items about meetings: one that begins soon, its minutes, and items for its agenda."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, bindparam, cast, exists, false, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.models import (
    AgendaItem,
    Attendance,
    Correction,
    ItemConflict,
    ItemDecision,
    Meeting,
    MinutedSeat,
    MinutesDocument,
    Proposal,
)
from govern.meetings.queries.access import is_attended_by, is_of_own_body
from govern.meetings.queries.approval import is_still_in_body
from govern.meetings.queries.confirmers import list_approval_confirmers
from govern.meetings.queries.conflicts import AWAITS_RULING, may_rule_on_conflict
from govern.meetings.queries.lists import is_called
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.reach import MEETING_TOPIC, judge_notice, meeting_topic, was_posted_in_time
from govern.meetings.rules.access import CORRECTING_ROLES, may_manage_meetings, may_propose_items, may_release_items
from govern.meetings.rules.lifecycle import SOON_DAYS, Duty, MeetingState, MinutesState
from govern.pending import PendingItem, PendingKind, RareItems, Timing
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import NoticeParty
from govern.services.notifications.queries import list_tellings
from govern.voting.votes.models import Decision, Vote

MEETING = PendingKind(
    name="meeting",
    menu_entry="meetings",
    icon="calendar",
    action=_("See the meeting"),
    headline_for_many=lambda num: ngettext("%(num)s meeting is coming up", "%(num)s meetings are coming up", num),
)
MINUTES_TO_WRITE = PendingKind(
    name="minutes_to_write", menu_entry="meetings", icon="upload", action=_("See the meeting")
)
# Some meetings never get their minutes in Govern, and must not stay on Home for ever.
MINUTES_ASKED_FOR = timedelta(days=60)
MINUTES_TO_READ = PendingKind(
    name="minutes",
    menu_entry="meetings",
    icon="file-text",
    action=_("Read the minutes"),
    headline_for_many=lambda num: ngettext("%(num)s set of minutes to read", "%(num)s sets of minutes to read", num),
)
MINUTES_TO_APPROVE = PendingKind(
    name="approval",
    menu_entry="meetings",
    icon="stamp",
    action=_("Read the minutes"),
    headline_for_many=lambda num: ngettext(
        "%(num)s set of minutes to approve", "%(num)s sets of minutes to approve", num
    ),
)
MINUTES_TO_SIGN = PendingKind(
    name="signature",
    menu_entry="meetings",
    icon="stamp",
    action=_("Sign the minutes"),
    headline_for_many=lambda num: ngettext("%(num)s set of minutes to sign", "%(num)s sets of minutes to sign", num),
    personal=True,
)
PROPOSAL = PendingKind(
    name="proposal",
    menu_entry="meetings",
    icon="message-square",
    action=_("Add to the agenda"),
    headline_for_many=lambda num: ngettext(
        "%(num)s item has been proposed for an agenda", "%(num)s items have been proposed for an agenda", num
    ),
)
ITEM_ON_HOLD = PendingKind(
    name="held",
    menu_entry="meetings",
    icon="shield-alert",
    action=_("See why"),
    headline_for_many=lambda num: ngettext("%(num)s agenda item is on hold", "%(num)s agenda items are on hold", num),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the actor's to-do items about meetings. People without a role and observers have nothing to do."""
    if actor.capacity is Capacity.NONE or actor.has(Role.OBSERVER):
        return
    yield from _coming_meetings(actor)
    if actor.is_staff:
        yield from _unfinished_minutes(today)
        yield from _proposals()
    elif actor.has(*CORRECTING_ROLES):
        for meeting in fetch_rows(_select_open_for_corrections(actor, today)):
            if _waits_for_confirmation(actor, meeting):
                yield PendingItem(
                    MINUTES_TO_APPROVE,
                    headline=_("Confirm the corrected minutes: %(title)s", title=meeting.title),
                    link=link_to("meetings.minutes", meeting_id=meeting.id),
                    detail=meeting.body_name,
                )
            elif meeting.corrections_until >= today:
                yield _minutes_to_read(meeting)
    if actor.capacity in {Capacity.STAFF, Capacity.SEAT, Capacity.MEMBER}:
        yield from _minutes_to_sign(actor, today)
    if may_release_items(actor):
        yield from _items_on_hold()


def _coming_meetings(actor: Actor) -> Iterator[PendingItem]:
    """Yield a to-do item for each called meeting that the actor attends and that begins soon."""
    for meeting in fetch_rows(_select_coming(actor)):
        yield PendingItem(
            MEETING,
            headline=_("Meeting: %(title)s", title=meeting.title),
            link=link_to("meetings.show", meeting_id=meeting.id),
            detail=meeting.body_name,
            due_at=meeting.starts_at,
            timing=Timing.BEGINS,
        )


@build_once
def _select_coming(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Select the called meetings that the actor attends and that begin within the next ``SOON_DAYS`` days."""
    return _select_meetings().where(
        is_attended_by(actor),
        *is_called(),
        Meeting.starts_at > at_this_instant(),
        Meeting.starts_at <= at_this_instant(timedelta(days=SOON_DAYS)),
    )


def _unfinished_minutes(today: date) -> Iterator[PendingItem]:
    """Ask the secretariat for the minutes, to answer and send corrections, and to approve once their time is over."""
    for meeting in fetch_rows(_select_unfinished()):
        if meeting.minutes_state is MinutesState.DRAFT:
            yield PendingItem(
                MINUTES_TO_WRITE,
                headline=_("Write or upload the minutes: %(title)s", title=meeting.title),
                link=link_to("meetings.show", meeting_id=meeting.id),
                detail=meeting.body_name,
            )
        elif meeting.is_withheld:
            yield PendingItem(
                MINUTES_TO_READ,
                headline=_("Check who can read the minutes: %(title)s", title=meeting.title),
                link=link_to("meetings.preview_minutes", meeting_id=meeting.id),
                detail=meeting.body_name,
            )
        elif meeting.has_open_correction:
            yield PendingItem(
                MINUTES_TO_READ,
                headline=_("Answer the correction request: %(title)s", title=meeting.title),
                link=link_to("meetings.minutes", meeting_id=meeting.id),
                detail=meeting.body_name,
                due_on=meeting.corrections_until,
            )
        elif meeting.has_unsent_changes:
            yield PendingItem(
                MINUTES_TO_READ,
                headline=_("Send out the corrected minutes: %(title)s", title=meeting.title),
                link=link_to("meetings.minutes", meeting_id=meeting.id),
                detail=meeting.body_name,
            )
        elif meeting.corrections_until is not None and meeting.corrections_until < today:
            yield PendingItem(
                MINUTES_TO_APPROVE,
                headline=_("Approve the minutes: %(title)s", title=meeting.title),
                link=link_to("meetings.minutes", meeting_id=meeting.id),
                detail=meeting.body_name,
            )


@build_once
def _select_unfinished() -> Select[*tuple[Any, ...]]:
    """Select the meetings whose minutes are due or circulated, each with whether a correction or a document waits."""
    has_open_correction = exists().where(Correction.meeting_id == Meeting.id, Correction.answered_at.is_(None))
    sent = select(MinutesDocument.in_doubt).where(
        MinutesDocument.meeting_id == Meeting.id,
        MinutesDocument.item_id.is_(None),
        MinutesDocument.sent_at.is_not(None),
    )
    is_withheld = sent.order_by(MinutesDocument.id.desc()).limit(1).scalar_subquery()
    ended_at = func.coalesce(Meeting.ended_at, Meeting.ends_at)
    is_due = and_(
        *is_called(),
        Meeting.minutes_state == MinutesState.DRAFT,
        ended_at.between(at_this_instant(-MINUTES_ASKED_FOR), at_this_instant()),
    )
    return (
        _select_meetings()
        .add_columns(Meeting.minutes_state, Meeting.has_unsent_changes)
        .add_columns(has_open_correction.label("has_open_correction"), is_withheld.label("is_withheld"))
        .where(or_(is_due, Meeting.minutes_state == MinutesState.CIRCULATED))
    )


@build_once
def _select_open_for_corrections(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    """Select the meetings of the actor's body whose circulated minutes are new, or wait to be confirmed."""
    return _select_meetings().where(
        Meeting.minutes_state == MinutesState.CIRCULATED,
        or_(Meeting.corrections_until >= today, Meeting.corrected_for_id.is_not(None)),
        is_of_own_body(actor),
    )


def _waits_for_confirmation(actor: Actor, meeting: Row[*tuple[Any, ...]]) -> bool:
    if meeting.corrected_for_id is None:
        return False
    confirmers = list_approval_confirmers(get_meeting(meeting.id), get_meeting(meeting.corrected_for_id))
    return any(user.id == actor.user_id for user, _role in confirmers)


def _minutes_to_read(meeting: Row[*tuple[Any, ...]]) -> PendingItem:
    """Return the to-do item that asks for circulated minutes to be read by the last day for corrections."""
    return PendingItem(
        MINUTES_TO_READ,
        headline=_("Minutes: %(title)s", title=meeting.title),
        link=link_to("meetings.minutes", meeting_id=meeting.id),
        detail=meeting.body_name,
        due_on=meeting.corrections_until,
    )


def _minutes_to_sign(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for the approved minutes that wait for the actor, as their chair or their writer."""
    # Everybody in the same role shares the statement.
    role = Actor(0, "", actor.capacity, roles=actor.roles, body_id=actor.body_id)
    for meeting in fetch_rows(_select_unsigned(role, today), user_id=actor.user_id):
        yield PendingItem(
            MINUTES_TO_SIGN,
            headline=_("Sign the minutes: %(title)s", title=meeting.title),
            link=link_to("meetings.minutes", meeting_id=meeting.id),
            detail=meeting.body_name,
        )


@build_once
def _select_unsigned(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    """Select the approved minutes that the person has still to sign: as writer, chair, or that chair's successor."""
    approved = _select_meetings().where(Meeting.minutes_state == MinutesState.APPROVED)
    waits_for_writer = and_(Meeting.writer_id == bindparam("user_id"), Meeting.writer_signed_at.is_(None))
    if actor.is_staff:
        return approved.where(waits_for_writer)
    presided = exists().where(Attendance.meeting_id == Meeting.id, Attendance.duty == Duty.CHAIR)
    presided = presided.correlate_except(Attendance)
    signs_as_chair: list[ColumnElement[bool]] = []
    if actor.has(*VOTING_ROLES):
        signs_as_chair.append(presided.where(Attendance.user_id == bindparam("user_id")))
    if actor.has(Role.CHAIR):
        chair_has_left = presided.where(Attendance.user_id.is_not(None), ~is_still_in_body(today))
        # A new chair does not inherit what earlier ones left unsigned over the years.
        is_recent = Meeting.approved_at > at_this_instant(-MINUTES_ASKED_FOR)
        board = aliased(Body)
        chairs_board = exists().where(board.id == actor.body_id, board.kind == BodyKind.BOARD)
        signs_as_chair.append(and_(chair_has_left, is_recent, or_(Meeting.body_id == actor.body_id, chairs_board)))
    waits_for_chair = and_(Meeting.signed_at.is_(None), or_(false(), *signs_as_chair))
    return approved.where(is_of_own_body(actor), or_(waits_for_chair, waits_for_writer))


def _proposals() -> Iterator[PendingItem]:
    """Yield a to-do item for each proposed agenda item that the secretariat has not answered."""
    for proposal in fetch_rows(_select_proposals()):
        yield PendingItem(
            PROPOSAL,
            headline=_("Proposed for an agenda: %(title)s", title=proposal.title),
            link=link_to("meetings.proposals"),
            detail=proposal.by,
        )


@build_once
def _select_proposals() -> Select[*tuple[Any, ...]]:
    return select(Proposal.title, Proposal.by).where(Proposal.answered_at.is_(None)).order_by(Proposal.id)


def _items_on_hold() -> Iterator[PendingItem]:
    """List the agenda items that the competition guard holds back until somebody releases them."""
    for item in fetch_rows(_select_items_on_hold()):
        yield PendingItem(
            ITEM_ON_HOLD,
            headline=_("Agenda item on hold: %(title)s", title=item.title),
            link=link_to("meetings.release", agenda_item_id=item.id),
            detail=item.meeting_title,
            due_at=item.starts_at,
        )


@build_once
def _select_items_on_hold() -> Select[*tuple[Any, ...]]:
    """Select the items of coming meetings that need a release because they mention competitors' prices or the like."""
    return (
        select(
            AgendaItem.id,
            AgendaItem.shown_title.label("title"),
            Meeting.shown_title.label("meeting_title"),
            Meeting.starts_at,
        )
        .join_from(AgendaItem, Meeting, Meeting.id == AgendaItem.meeting_id)
        .where(AgendaItem.held, Meeting.cancelled_at.is_(None), Meeting.ends_at > at_this_instant())
        .order_by(AgendaItem.id)
    )


def _select_meetings() -> Select[*tuple[Any, ...]]:
    """Select the columns of meetings that their to-do items show; callers add the conditions."""
    return (
        select(
            Meeting.id,
            Meeting.shown_title.label("title"),
            Meeting.starts_at,
            Meeting.corrections_until,
            Meeting.corrected_for_id,
            Body.name.label("body_name"),
        )
        .join_from(Meeting, Body, Body.id == Meeting.body_id)
        .order_by(Meeting.id)
    )


OBJECTION = PendingKind(
    name="item_objection", menu_entry="meetings", icon="gavel", action=_("See the conflict of interest")
)


def _list_objections(actor: Actor, _today: date) -> Iterator[PendingItem]:
    for conflict in db.session.scalars(select(ItemConflict).where(AWAITS_RULING).order_by(ItemConflict.id)).all():
        if may_rule_on_conflict(actor, conflict) and conflict.item.state is not MeetingState.CANCELLED:
            yield PendingItem(
                OBJECTION,
                headline=_("Rule on the objection from %(name)s", name=conflict.name),
                link=link_to("meetings.item_conflicts", agenda_item_id=conflict.item_id),
                detail=conflict.item.meeting.shown_title,
            )


OBJECTIONS_TO_RULE_ON = RareItems(may_propose_items, exists().where(AWAITS_RULING), _list_objections)


NOTICE_HELD_UP = PendingKind(name="notice_held_up", menu_entry="meetings", icon="mail", action=_("See the meeting"))
_HAS_RUNNING_NOTICE = and_(
    Meeting.cancelled_at.is_(None),
    Meeting.starts_at > at_this_instant(),
    exists().where(NoticeParty.topic == MEETING_TOPIC + cast(Meeting.id, String)),
)


def _notices_held_up(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    """Yield an item for each coming meeting whose notice is stuck or left late, while it can still be moved."""
    meetings = db.session.scalars(select(Meeting).where(_HAS_RUNNING_NOTICE).order_by(Meeting.starts_at)).all()
    tellings = list_tellings([meeting_topic(meeting.id) for meeting in meetings])
    for meeting in meetings:
        reach = judge_notice(meeting, tellings[meeting_topic(meeting.id)])
        # The secretariat heard at the call of those who have no address.
        if any(telling.mails for telling in reach.missed) and not was_posted_in_time(meeting):
            yield PendingItem(
                NOTICE_HELD_UP,
                headline=_("Not everybody was notified in time: %(title)s", title=meeting.shown_title),
                link=link_to("meetings.show", meeting_id=meeting.id),
                due_at=meeting.starts_at,
                timing=Timing.BEGINS,
            )


NOTICES_HELD_UP = RareItems(
    may_manage_meetings, select(Meeting.id).where(_HAS_RUNNING_NOTICE).exists(), _notices_held_up
)


SEATS_TO_CHECK = PendingKind(name="minuted_election", menu_entry="bodies", icon="landmark", action=_("Answer"))
_REPLACEMENT = aliased(ItemDecision)
_UNCHECKED_ELECTIONS = (
    select(ItemDecision)
    .join(ItemDecision.vote)
    .join(ItemDecision.decision)
    .where(ItemDecision.seats_unchecked, Vote.annulled_at.is_(None))
    .where(~exists().where(_REPLACEMENT.replaces_number == Decision.number, MinutedSeat.decided_id == _REPLACEMENT.id))
)


def _minuted_elections(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for decided in db.session.scalars(_UNCHECKED_ELECTIONS.order_by(ItemDecision.id)):
        if decision := decided.decision:
            yield PendingItem(
                SEATS_TO_CHECK,
                headline=_("Does decision %(number)s change who holds any seat?", number=decision.number),
                link=link_to("meetings.check_seats", decided_id=decided.id),
                detail=decision.shown_title,
            )


MINUTED_ELECTIONS = RareItems(may_manage_meetings, _UNCHECKED_ELECTIONS.exists(), _minuted_elections)

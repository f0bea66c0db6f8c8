"""Meetings, agenda, attendance, minutes."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.kernel import clock
from govern.meetings.rules.lifecycle import (
    CAME,
    Answer,
    Duty,
    ItemKind,
    MeetingState,
    MinutesState,
    Mode,
    Outcome,
    Presence,
    runs,
    state_of,
)
from govern.meetings.rules.minutes import without_access
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.audit.models import certified


@certified(without=("changes", "current_item_id", "dial_in"))
class Meeting(Model):
    """A meeting of a body. Its agenda is fixed once it is called, its minutes once they are approved.

    ``short_notice``: why it was called later than the notice period allows, empty otherwise. ``corrections_until``: the
    last day, in the cluster's zone, on which corrections to the circulated minutes are taken. ``minutes_hash``: of the
    approved minutes' canonical content. ``ended_at``: when it really ended. ``changes``: how often the room
    has changed, and ``current_item_id``: where the meeting is, both for open pages.
    ``recorded``: entered after it was held, so no notice went out; ``called_at`` then says when it was entered.
    ``moves``: how often it moved after the call.
    As they stood at the call: ``notice_days`` asked for, members ``unreached`` (a name on each line), and
    ``second_call_after``: minutes from the start until a second call, 0 for none. ``second_call_at``: when it opened.
    ``sealed_facts``: what approved minutes of version 2 say beside the rows (queries.seal); None in version 1.
    ``statement``: the competition statement as it stood at the call; ``statement_read_at``: when it was read out.
    ``approved_in_id``: the later meeting that approved the minutes, none where silence did. ``signed_by``: by whom the
    approved minutes are signed. ``minuted_place``: the place as they were approved with it; older ones have ``place``.
    ``late_notices``: how often somebody got the notice after the call, for calendars.
    ``dial_in``: link and password of a video call, for invitations alone: neither minutes nor the log hold it.
    """

    __tablename__ = "meeting"
    __table_args__ = (
        CheckConstraint("ends_at > starts_at", name="period"),
        Index("ix_meeting_body", "body_id", "starts_at"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    title: Mapped[str]
    place: Mapped[str] = mapped_column(default="")
    dial_in: Mapped[str] = mapped_column(default="", server_default="")
    mode: Mapped[Mode] = mapped_column(choice_type(Mode), default=Mode.HYBRID)
    starts_at: Mapped[datetime] = mapped_column(Instant, index=True)
    ends_at: Mapped[datetime] = mapped_column(Instant)
    ended_at: Mapped[datetime | None] = mapped_column(Instant)
    created_at: Mapped[datetime] = mapped_column(Instant)
    called_at: Mapped[datetime | None] = mapped_column(Instant)
    called_by: Mapped[str] = mapped_column(default="")
    short_notice: Mapped[str] = mapped_column(default="")
    recorded: Mapped[bool] = mapped_column(default=False, server_default=false())
    moves: Mapped[int] = mapped_column(default=0, server_default="0")
    statement: Mapped[str] = mapped_column(default="", server_default="")
    statement_read_at: Mapped[datetime | None] = mapped_column(Instant)
    cancelled_at: Mapped[datetime | None] = mapped_column(Instant)
    cancel_reason: Mapped[str] = mapped_column(default="")
    minutes_state: Mapped[MinutesState] = mapped_column(choice_type(MinutesState), default=MinutesState.DRAFT)
    circulated_at: Mapped[datetime | None] = mapped_column(Instant)
    corrections_until: Mapped[date | None]
    approved_at: Mapped[datetime | None] = mapped_column(Instant)
    approved_by: Mapped[str] = mapped_column(default="")
    approved_in_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"))
    signed_by: Mapped[str] = mapped_column(default="", server_default="")
    signed_at: Mapped[datetime | None] = mapped_column(Instant)
    minutes_hash: Mapped[str] = mapped_column(default="")
    changes: Mapped[int] = mapped_column(default=0, server_default="0")
    minuted_place: Mapped[str | None]
    late_notices: Mapped[int] = mapped_column(default=0, server_default="0")
    notice_days: Mapped[int | None]
    unreached: Mapped[str] = mapped_column(default="", server_default="")
    second_call_after: Mapped[int | None]
    second_call_at: Mapped[datetime | None] = mapped_column(Instant)
    current_item_id: Mapped[int | None]
    sealed_facts: Mapped[str | None]

    body: Mapped[Body] = relationship(viewonly=True)
    approved_in: Mapped["Meeting | None"] = relationship(remote_side="Meeting.id", viewonly=True)

    @property
    def state(self) -> MeetingState:
        return state_of(self, clock.now())

    @property
    def called(self) -> bool:
        return self.called_at is not None

    @property
    def body_kind(self) -> BodyKind:
        return self.body.kind

    @property
    def is_over(self) -> bool:
        return self.state is MeetingState.CANCELLED or (self.state is MeetingState.HELD and not runs(self, clock.now()))

    @property
    def minutes_version(self) -> int:
        """1 for minutes that were sealed without the words of their decisions, otherwise 2."""
        return 1 if self.minutes_state is MinutesState.APPROVED and self.sealed_facts is None else 2

    @property
    def place_in_minutes(self) -> str:
        """The room, if people met in one; approved minutes say what they said then.

        ``without_access`` is for a link that was typed as the place, as it had to be in earlier versions.
        """
        if self.minutes_state is not MinutesState.APPROVED:
            return "" if self.mode is Mode.ONLINE else without_access(self.place)
        return self.place if self.minuted_place is None else self.minuted_place

    @property
    def shown_place(self) -> str:
        """The place on pages and in invitations: with the way into the call, until the minutes are out."""
        if self.minutes_state is MinutesState.DRAFT:
            return ", ".join(filter(None, (self.place, self.dial_in)))
        return self.place_in_minutes


@certified()
class AgendaItem(Model):
    """Numbered business, with its votes in ItemVote. ``vote_id`` is read by minutes of version 1 alone.

    ``agreed_by``: who agreed to take a late item, added in the meeting itself; "" for those of the notice.
    ``held``: its words wait for a release (``rules.held_words`` says which). ``released_at``: when somebody released
    them, and why; other words wait anew. ``released_words``: the sentences of its votes that were, one a line.
    ``confidential``: pages say "closed": it stays with the body. ``earlier_vote_id``: the last vote on the matter
    before its own, whose conflicts of interest hold until one of its own has opened.
    """

    __tablename__ = "agenda_item"
    __table_args__ = (UniqueConstraint("meeting_id", "position"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"))
    position: Mapped[int]
    title: Mapped[str]
    purpose: Mapped[str] = mapped_column(default="")
    kind: Mapped[ItemKind] = mapped_column(choice_type(ItemKind))
    minutes_planned: Mapped[int] = mapped_column(default=10)
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"), index=True)
    minute: Mapped[str] = mapped_column(default="")
    outcome: Mapped[Outcome | None] = mapped_column(choice_type(Outcome))
    agreed_by: Mapped[str] = mapped_column(default="", server_default="")
    held: Mapped[bool] = mapped_column(default=False, server_default=false())
    released_at: Mapped[datetime | None] = mapped_column(Instant)
    released_by: Mapped[str] = mapped_column(default="", server_default="")
    release_reason: Mapped[str] = mapped_column(default="", server_default="")
    released_words: Mapped[str] = mapped_column(default="", server_default="")
    confidential: Mapped[bool] = mapped_column(default=False, server_default=false())
    earlier_vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))

    meeting: Mapped[Meeting] = relationship(viewonly=True)

    # What the rules of access ask of a meeting (rules.lifecycle.Head), they may ask of its items.
    @property
    def body_id(self) -> int:
        return self.meeting.body_id

    @property
    def body_kind(self) -> BodyKind:
        return self.meeting.body_kind

    @property
    def state(self) -> MeetingState:
        return self.meeting.state

    @property
    def called(self) -> bool:
        return self.meeting.called

    @property
    def minutes_state(self) -> MinutesState:
        return self.meeting.minutes_state


@certified()
class ItemVote(Model):
    """A vote under an agenda item. ``moved``: a later agenda has taken it up, so this meeting does not hold it."""

    __tablename__ = "item_vote"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    position: Mapped[int]
    moved: Mapped[bool] = mapped_column(default=False)

    item: Mapped[AgendaItem] = relationship(viewonly=True)


@certified()
class Proposal(Model):
    """An item that somebody of the body proposes. Waits until ``answered_at``.

    ``item_id``: where it went on an agenda; otherwise ``answer`` says why it did not.
    ``demands``: it asks for an assembly to be called for it; the members who do stand in Demand.
    """

    __tablename__ = "item_proposal"

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"), index=True)
    title: Mapped[str]
    purpose: Mapped[str]
    by: Mapped[str]
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"))
    at: Mapped[datetime] = mapped_column(Instant)
    item_id: Mapped[int | None] = mapped_column(ForeignKey("agenda_item.id"))
    answer: Mapped[str] = mapped_column(default="")
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    demands: Mapped[bool] = mapped_column(default=False, server_default=false())


@certified()
class Demand(Model):
    """A member demands an assembly for a proposed item. ``by``: who signed for it."""

    __tablename__ = "demand"

    proposal_id: Mapped[int] = mapped_column(ForeignKey("item_proposal.id"), primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    by: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)


@certified()
class Objection(Model):
    """Somebody who attends objected to what was said under an item, as competition law advises. ``by``: as signed."""

    __tablename__ = "objection"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    by: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)


@certified()
class MinuteVersion(Model):
    """What once stood under an item, by whom and until when it was written; nothing that was typed is lost."""

    __tablename__ = "minute_version"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    text: Mapped[str]
    by: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)


@certified()
class Attendance(Model):
    """Who was invited or came, and for which organisation. Filled from the participants when the meeting is called.

    ``member_id`` (in the assembly) or ``seat_id`` (elsewhere) says whose vote this person stands for; a guest has
    none. ``duty``: who presides, and who takes the minutes.
    ``by_post``: on the list because of what it is appointed to, so that it leaves the list with its post.
    ``answer``: whether it comes, as it said; ``instead_of``: the line of whoever sends it.
    ``presence`` is how it attended on the whole; when it went and came back stands in Movement.
    """

    __tablename__ = "attendance"
    __table_args__ = (
        UniqueConstraint("meeting_id", "name", "organisation"),
        Index("ix_attendance_member", "member_id", "meeting_id"),
        Index("ix_attendance_seat", "seat_id", "meeting_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"))
    name: Mapped[str]
    organisation: Mapped[str] = mapped_column(default="")
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    seat_id: Mapped[int | None] = mapped_column(ForeignKey("seat.id"))
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    presence: Mapped[Presence] = mapped_column(choice_type(Presence), default=Presence.INVITED)
    duty: Mapped[Duty | None] = mapped_column(choice_type(Duty))
    by_post: Mapped[bool] = mapped_column(default=False, server_default=false())
    answer: Mapped[Answer | None] = mapped_column(choice_type(Answer))
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    instead_of: Mapped[int | None] = mapped_column(ForeignKey("attendance.id"))

    meeting: Mapped[Meeting] = relationship(viewonly=True)
    movements: Mapped[list["Movement"]] = relationship(order_by="Movement.at, Movement.id", lazy="raise", viewonly=True)

    @property
    def out_since(self) -> datetime | None:
        """When it left, while it is away."""
        return self.movements[-1].at if self.movements and not self.movements[-1].here else None

    @property
    def here(self) -> bool:
        """In the room or online now."""
        return self.presence in CAME and self.out_since is None


@certified()
class Movement(Model):
    """Somebody came into the room (``here``) or left it during the meeting."""

    __tablename__ = "movement"

    id: Mapped[int] = mapped_column(primary_key=True)
    attendance_id: Mapped[int] = mapped_column(ForeignKey("attendance.id"), index=True)
    at: Mapped[datetime] = mapped_column(Instant)
    here: Mapped[bool]


@certified()
class ActionItem(Model):
    """What was agreed under an item: the task as it stood when it was minuted, whatever becomes of it later.

    ``owner``: the member's name, empty for the secretariat.
    """

    __tablename__ = "action_item"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), unique=True)
    title: Mapped[str]
    owner: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date]

    item: Mapped[AgendaItem] = relationship(viewonly=True)


@certified()
class Correction(Model):
    """A correction asked for while minutes are circulated. When accepted, it holds the item's text before and after.

    An ``addendum`` was written beside the sealed text after its approval; nobody answers it.

    Without an item it is about the attendance. ``user_id`` asked in the role ``role`` and hears how it was answered.
    """

    __tablename__ = "correction"

    id: Mapped[int] = mapped_column(primary_key=True)
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    item_id: Mapped[int | None] = mapped_column(ForeignKey("agenda_item.id"))
    by: Mapped[str]
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    role: Mapped[str] = mapped_column(default="", server_default="")
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    text: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)
    accepted: Mapped[bool | None]
    answer: Mapped[str] = mapped_column(default="")
    answered_by: Mapped[str] = mapped_column(default="")
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    text_before: Mapped[str] = mapped_column(default="")
    text_after: Mapped[str] = mapped_column(default="")
    addendum: Mapped[bool] = mapped_column(default=False, server_default=false())

    meeting: Mapped[Meeting] = relationship(viewonly=True)
    item: Mapped[AgendaItem | None] = relationship(viewonly=True)

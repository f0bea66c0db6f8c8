"""Meetings, agenda, attendance, minutes."""

from datetime import date, datetime
from functools import cached_property
from json import loads

from sqlalchemy import CheckConstraint, ForeignKey, Index, UniqueConstraint, false
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.orm import Mapped, mapped_column, relationship, validates

from govern.database import Instant, choice_type
from govern.database.titles import CorrectableTitle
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
    is_running,
    state_of,
)
from govern.meetings.rules.minutes import repeats_title
from govern.meetings.rules.old_minutes import Readers
from govern.meetings.rules.place import without_access
from govern.people.accounts.models import User
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.services.audit.models import certified
from govern.services.files.models import StoredFile
from govern.texts.layout import Layout
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult, read_stated_result


@certified(without=("changes", "current_item_id", "dial_in"))
class Meeting(CorrectableTitle, Model):
    """A meeting of a body. Its agenda is fixed once it is called, and its minutes once they are approved."""

    __tablename__ = "meeting"
    __table_args__ = (
        CheckConstraint("ends_at > starts_at", name="period"),
        Index("ix_meeting_body", "body_id", "starts_at"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    title: Mapped[str]
    place: Mapped[str] = mapped_column(default="")
    # Link and password of a video call. Invitations have them; the minutes and the log never do.
    dial_in: Mapped[str] = mapped_column(default="", server_default="")
    mode: Mapped[Mode] = mapped_column(choice_type(Mode), default=Mode.HYBRID)
    starts_at: Mapped[datetime] = mapped_column(Instant, index=True)
    ends_at: Mapped[datetime] = mapped_column(Instant)
    # When it really opened and ended, if somebody has said so; ``starts_at`` and ``ends_at`` are the plan.
    opened_at: Mapped[datetime | None] = mapped_column(Instant)
    ended_at: Mapped[datetime | None] = mapped_column(Instant)
    # The last day on which one of these two was changed in circulated minutes.
    times_corrected_on: Mapped[date | None]
    created_at: Mapped[datetime] = mapped_column(Instant)
    called_at: Mapped[datetime | None] = mapped_column(Instant)
    called_by: Mapped[str] = mapped_column(default="")
    # Why it was called later than the notice period allows.
    short_notice: Mapped[str] = mapped_column(default="")
    # The secretariat's statement that notice was given outside Govern, such as by post or publication: when,
    # how, and whether with the words of the votes that were prepared at the call.
    posted_on: Mapped[date | None]
    posted_how: Mapped[str] = mapped_column(default="", server_default="")
    posted_with_votes: Mapped[bool] = mapped_column(default=False, server_default=false())
    # It was entered after it was held, so no notice went out, and ``called_at`` says when it was entered.
    recorded: Mapped[bool] = mapped_column(default=False, server_default=false())
    # How often it was moved after the call.
    moves: Mapped[int] = mapped_column(default=0, server_default="0")
    # How many of those moves left it on its day, so that its days of notice still hold.
    same_day_moves: Mapped[int] = mapped_column(default=0, server_default="0")
    # The competition statement as it read at the call.
    statement: Mapped[str] = mapped_column(default="", server_default="")
    statement_read_at: Mapped[datetime | None] = mapped_column(Instant)
    # Who confirmed, on calling it, that its agenda has nothing that competitors must decide alone.
    competition_confirmed_by: Mapped[str | None]
    cancelled_at: Mapped[datetime | None] = mapped_column(Instant)
    cancel_reason: Mapped[str] = mapped_column(default="")
    minutes_state: Mapped[MinutesState] = mapped_column(choice_type(MinutesState), default=MinutesState.DRAFT)
    circulated_at: Mapped[datetime | None] = mapped_column(Instant)
    # After this day, in the cluster's time zone, silence approves the minutes. Sending corrections moves it.
    corrections_until: Mapped[date | None]
    approved_at: Mapped[datetime | None] = mapped_column(Instant)
    approved_by: Mapped[str] = mapped_column(default="")
    # The later meeting that approved the minutes; None where silence did.
    approved_in_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"))
    signed_by: Mapped[str] = mapped_column(default="", server_default="")
    signed_at: Mapped[datetime | None] = mapped_column(Instant)
    # The account of whoever wrote the minutes (``queries.approval.find_writer``), who signs beside the chair.
    writer_id: Mapped[int | None]
    writer_signed_at: Mapped[datetime | None] = mapped_column(Instant)
    minutes_hash: Mapped[str] = mapped_column(default="")
    # Counts the changes in the room. Open pages poll it, and ``current_item_id`` tells them where the meeting is.
    changes: Mapped[int] = mapped_column(default=0, server_default="0")
    # The place as the minutes were approved with it. Minutes approved before this column existed use ``place``.
    minuted_place: Mapped[str | None]
    # How often somebody got the notice after the call, for the sequence number of calendar entries.
    late_notices: Mapped[int] = mapped_column(default=0, server_default="0")
    # Fixed at the call: the days of notice required, the members without an address (one name a line), and the
    # minutes from the start until a second call (0 for none).
    notice_days: Mapped[int | None]
    unreached: Mapped[str] = mapped_column(default="", server_default="")
    second_call_after: Mapped[int | None]
    second_call_at: Mapped[datetime | None] = mapped_column(Instant)
    # The whole meeting is a second call, because one on an earlier day had no quorum.
    reconvened: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Fixed at the call: the notice said so.
    called_as_second: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Fixed at the call: the body still had Govern's default rule, or one with a second call on another day.
    takes_late_second_call: Mapped[bool] = mapped_column(default=False, server_default=false())
    current_item_id: Mapped[int | None]
    # What approved minutes of version 2 say beside the rows (``queries.seal.facts_of``); None in version 1.
    sealed_facts: Mapped[str | None]
    # What a document that was taken apart by its headings says outside the items; None for all other minutes.
    other_text: Mapped[str | None]
    # Its minutes are a ``MinutesDocument``. This stays when a circulated one is removed, until another replaces it.
    has_document: Mapped[bool] = mapped_column(default=False, server_default=false())
    # How often changes to the circulated minutes were sent, when the last was made or sent, and (JSON) who made any.
    revision: Mapped[int] = mapped_column(default=0, server_default="0")
    revised_at: Mapped[datetime | None] = mapped_column(Instant)
    revisers: Mapped[str] = mapped_column(default="[]", server_default="[]")
    # The circulated minutes have changed since their readers were last told.
    has_unsent_changes: Mapped[bool] = mapped_column(default=False, server_default=false())
    # The later meeting that approved them "as corrected". Until ``approved_at`` its chair has yet to confirm that.
    corrected_for_id: Mapped[int | None]

    body: Mapped[Body] = relationship(viewonly=True)
    approved_in: Mapped[Meeting | None] = relationship(remote_side="Meeting.id", viewonly=True)

    @property
    def state(self) -> MeetingState:
        return state_of(self, clock.now())

    @property
    def called(self) -> bool:
        return self.called_at is not None

    @property
    def has_passed_uncalled(self) -> bool:
        return self.state is MeetingState.PREPARED and self.ends_at <= clock.now()

    @property
    def opening_time(self) -> datetime:
        """When it was opened: at the time for which it was called, unless somebody has stated another."""
        return self.opened_at or self.starts_at

    @property
    def was_approved_before(self) -> bool:
        """Whether its minutes were approved outside Govern. Then ``approved_at`` is only when they were recorded."""
        if not self.recorded or self.circulated_at is None or self.corrections_until is None:
            return False
        # Such minutes get no time for corrections, where all others get ten days. Their last day is the cluster's
        # yesterday, which in no zone is later than the day in UTC.
        return self.corrections_until <= self.circulated_at.date()

    @property
    def numbers_its_items(self) -> bool:
        """False where the items were made from a document in any order. Their numbers would contradict its own."""
        return not (self.recorded and self.has_document)

    @property
    def reviser_ids(self) -> list[int]:
        return list(loads(self.revisers))

    @property
    def body_kind(self) -> BodyKind:
        return self.body.kind

    @property
    def second_call_unannounced(self) -> bool:
        """Whether it was held on a second call of which Govern's notice said nothing."""
        if self.second_call_after != 0 or self.called_as_second:
            return False
        return self.reconvened or self.second_call_at is not None

    @property
    def is_over(self) -> bool:
        return self.state is MeetingState.CANCELLED or (
            self.state is MeetingState.HELD and not is_running(self, clock.now())
        )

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


UNLISTED = 0
"""The position of the one item that only holds the tasks for which a document names no item.

A task's source decides who reads it. This item has no title, and is in no agenda, no minutes and no seal.
"""


@certified()
class AgendaItem(CorrectableTitle, Model):
    """Numbered business, with its votes in ItemVote. ``vote_id`` is read by minutes of version 1 alone.

    ``agreed_by``: who agreed to take a late item, added in the meeting itself; "" for those of the notice.
    ``held``: its words wait for a release (see ``rules.competition``).
    ``released_at``: when somebody released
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
    # The notice lacked it, and it was added with the minutes, so Govern does not know who agreed to take it up.
    unannounced: Mapped[bool] = mapped_column(default=False, server_default=false())

    meeting: Mapped[Meeting] = relationship(viewonly=True)

    @hybrid_property
    def is_listed(self) -> bool:
        return self.position != UNLISTED

    @property
    def number_label(self) -> str:
        """What stands before its title, such as "3. "."""
        return f"{self.position}. " if self.meeting.numbers_its_items else ""

    @property
    def is_late(self) -> bool:
        """Whether the notice went out without it."""
        return bool(self.agreed_by) or self.unannounced

    @property
    def shown_minute(self) -> str:
        """What is printed below the title. A heading such as "Adjourned" is its own text, and is said once."""
        return "" if repeats_title(self.minute, self.shown_title) else self.minute

    # What the rules of access ask of a meeting (rules.lifecycle.MeetingHead), they may ask of its items.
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
class ItemConflict(Model):
    """A person, a member with all its people, or both have a conflict of interest in an agenda item.

    ``lifted`` is the chair's ruling on the ``objection``, and None until there is one.
    """

    __tablename__ = "item_conflict"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    name: Mapped[str]
    ground: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)
    objection: Mapped[str] = mapped_column(default="")
    lifted: Mapped[bool | None]
    ruling: Mapped[str] = mapped_column(default="")

    item: Mapped[AgendaItem] = relationship(viewonly=True)

    @property
    def awaits_ruling(self) -> bool:
        return bool(self.objection) and self.lifted is None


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


# Each vote stores who was in the room for it, so no record rests on the voting seat.
@certified(without=["voting_seat_id"])
class Attendance(Model):
    """Who was invited or came, and for which organisation. Filled from the participants when the meeting is called.

    ``member_id`` (in the assembly) or ``seat_id`` (elsewhere) says whose vote this person stands for; a guest has
    none. ``duty``: who presides, and who takes the minutes.
    ``voting_seat_id``: the seat for the next vote in the room. It differs after a handover during the meeting.
    ``by_post``: on the list because of what it is appointed to, so that it leaves the list when that ends.
    ``answer``: whether it comes, as it said; ``instead_of``: the line of whoever it stands in for.
    ``presence`` is how it attended on the whole; when it went and came back stands in Movement.
    """

    __tablename__ = "attendance"
    __table_args__ = (
        UniqueConstraint("meeting_id", "name", "organisation"),
        Index("ix_attendance_member", "member_id", "meeting_id"),
        Index("ix_attendance_seat", "seat_id", "meeting_id"),
        Index("ix_attendance_voting_seat", "voting_seat_id", "meeting_id"),
        Index("ix_attendance_user", "user_id", "meeting_id"),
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
    voting_seat_id: Mapped[int | None]

    meeting: Mapped[Meeting] = relationship(viewonly=True)
    movements: Mapped[list[Movement]] = relationship(order_by="Movement.at, Movement.id", lazy="raise", viewonly=True)

    @validates("seat_id")
    def _vote_in_that_seat(self, _key: str, seat_id: int | None) -> int | None:
        self.voting_seat_id = seat_id
        return seat_id

    @property
    def name_with_organisation(self) -> str:
        return f"{self.name} ({self.organisation})" if self.organisation else self.name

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
class RollCall(Model):
    """Who could vote when a meeting opened (``call`` 1) or went to its second call (2)."""

    __tablename__ = "roll_call"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), primary_key=True, autoincrement=False)
    call: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    taken_at: Mapped[datetime] = mapped_column(Instant)
    # When the row was first written. Proxies entered by then count, whatever time of opening is stated.
    open_until: Mapped[datetime] = mapped_column(Instant)
    # JSON: a ``rules.roll_calls.Electorate``, and the keys of the attendance lines that were ticked off at the second
    # call. Who was there at the opening follows from its time, which can be corrected.
    electorate: Mapped[str]
    present: Mapped[str]


@certified()
class SecrecyDemand(Model):
    """A member or seat (``voter_key``) asks that a vote under an agenda item be secret."""

    __tablename__ = "secrecy_demand"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    voter_key: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    organisation: Mapped[str]


@certified(without=("paragraphs",))
class ActionItem(Model):
    """What was agreed under an item: the task as it stood when it was minuted, whatever becomes of it later.

    ``owner``: the member's name, empty for the secretariat. Minutes with a document get a ``DocumentTask`` instead.
    """

    __tablename__ = "action_item"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), unique=True)
    title: Mapped[str]
    owner: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date | None]
    # The paragraph that left the item's text to become this, where a document was taken apart.
    source: Mapped[str | None]
    # The paragraphs of the minutes that stated it, one a line.
    paragraphs: Mapped[str] = mapped_column(default="", server_default="")

    item: Mapped[AgendaItem] = relationship(viewonly=True)


class DocumentTask(Model):
    """A task that the secretary's document states. The minutes do not repeat it, so changing it corrects nothing."""

    __tablename__ = "document_task"

    task_id: Mapped[int] = mapped_column(ForeignKey("task.id"), primary_key=True, autoincrement=False)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    # The words that she marked, or "" if she added it without any.
    paragraph: Mapped[str]


@certified(without=("asked", "paragraphs", "seats_unchecked", "prepared_vote"))
class ItemDecision(Model):
    """A decision as it is written under an item: a draft until it is confirmed, and has its ``decision``."""

    __tablename__ = "item_decision"

    id: Mapped[int] = mapped_column(primary_key=True)
    item_id: Mapped[int] = mapped_column(ForeignKey("agenda_item.id"), index=True)
    title: Mapped[str]
    text: Mapped[str]
    mover: Mapped[str]
    # The paragraph that left the item's text to become this, where a document was taken apart.
    source: Mapped[str | None]
    # The paragraphs of the minutes that stated it, one a line.
    paragraphs: Mapped[str] = mapped_column(default="", server_default="")
    # JSON: a ``StatedResult``.
    stated: Mapped[str]
    # The writer says that the quorum was lacking at that point, whoever attended on the whole.
    inquorate: Mapped[bool]
    profile_id: Mapped[int] = mapped_column(ForeignKey("rule_profile.id"))
    # The prepared vote that it settles or, once it is confirmed, the vote behind its decision.
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"), unique=True)
    # That vote was prepared for this draft, and goes again if the choice was a slip.
    prepared_vote: Mapped[bool] = mapped_column(default=False, server_default=false())
    # JSON: the accounts of all who typed or edited it. The next three columns are about the last of them.
    writers: Mapped[str]
    written_by_id: Mapped[int]
    written_by: Mapped[str]
    written_at: Mapped[datetime] = mapped_column(Instant)
    decision_id: Mapped[int | None] = mapped_column(ForeignKey("decision.id"), index=True)
    # JSON: the accounts that were last asked to confirm it. This is for Home, and gives no right.
    asked: Mapped[str] = mapped_column(default="[]")
    # JSON: the lines of the attendance list that counted as present when it was confirmed.
    attended: Mapped[str] = mapped_column(default="[]")
    # The wrongly minuted decision of the same meeting that this one replaces, as its writer says.
    replaces_number: Mapped[str | None]
    # It reads like an election, and the secretariat has yet to say that the seats are right.
    seats_unchecked: Mapped[bool] = mapped_column(default=False, server_default=false())

    item: Mapped[AgendaItem] = relationship(viewonly=True)
    vote: Mapped[Vote | None] = relationship(lazy="joined", viewonly=True)
    decision: Mapped[Decision | None] = relationship(lazy="joined", viewonly=True)

    @property
    def motion_id(self) -> int | None:
        return self.vote.motion_id if self.vote else None

    @property
    def result(self) -> StatedResult:
        return read_stated_result(self.stated)

    @property
    def is_election(self) -> bool:
        """Whether it names people for seats, in its ``MinutedSeat`` rows."""
        return self.result.outcome is StatedOutcome.ELECTED

    def restate(self, result: StatedResult) -> None:
        """Change the result in the minutes and the register together."""
        self.stated = result.to_text()
        if self.decision is not None:
            self.decision.result = self.stated

    @property
    def writer_ids(self) -> list[int]:
        return list(loads(self.writers))

    @property
    def asked_ids(self) -> list[int]:
        return list(loads(self.asked))

    @property
    def annulled_at(self) -> datetime | None:
        return self.vote.annulled_at if self.vote and self.decision else None


@certified()
class MinutedSeat(Model):
    """Somebody whom a written election elects to a seat. ``appointment_id``: the term that confirming it gave."""

    __tablename__ = "minuted_seat"

    id: Mapped[int] = mapped_column(primary_key=True)
    decided_id: Mapped[int] = mapped_column(ForeignKey("item_decision.id"), index=True)
    seat_id: Mapped[int] = mapped_column(ForeignKey("seat.id"))
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"))
    first_day: Mapped[date]
    last_day: Mapped[date | None]
    appointment_id: Mapped[int | None] = mapped_column(ForeignKey("appointment.id"))
    # The seat was added for this election, and goes again with its draft.
    adds_seat: Mapped[bool] = mapped_column(default=False, server_default=false())

    seat: Mapped[Seat] = relationship(lazy="joined", viewonly=True)
    user: Mapped[User] = relationship(lazy="joined", viewonly=True)


@certified()
class SettledElection(Model):
    """An election that was prepared in Govern and held outside it, with a written election that gives its result."""

    __tablename__ = "settled_election"

    id: Mapped[int] = mapped_column(primary_key=True)
    decided_id: Mapped[int] = mapped_column(ForeignKey("item_decision.id"), index=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)


@certified()
class Correction(Model):
    """A correction asked for while minutes are circulated. When accepted, it holds the item's text before and after.

    An ``addendum`` was written beside the sealed text after its approval; nobody answers it.

    Without an item it is about the attendance, unless it is ``of_document``. ``user_id`` asked in the role ``role`` and
    hears how it was answered. ``revision``: the one of the meeting with which the change is sent.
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
    of_document: Mapped[bool] = mapped_column(default=False, server_default=false())
    revision: Mapped[int | None]
    # Earlier releases sent each change as it was made, and left this empty.
    sent_at: Mapped[datetime | None] = mapped_column(Instant)

    meeting: Mapped[Meeting] = relationship(viewonly=True)
    item: Mapped[AgendaItem | None] = relationship(viewonly=True)


@certified()
class OldMinutes(Model):
    """The minutes of a meeting before Govern, with their file attached.

    It is no ``Meeting``, because only the day is known: no hours, no attendance, and nothing about an approval.
    """

    __tablename__ = "old_minutes"

    id: Mapped[int] = mapped_column(primary_key=True)
    body_id: Mapped[int] = mapped_column(ForeignKey("body.id"))
    held_on: Mapped[date]
    readers: Mapped[Readers] = mapped_column(choice_type(Readers))

    body: Mapped[Body] = relationship(viewonly=True)


# A wrong upload must leave none of its words behind, so the log holds only the hash of the rendering.
@certified(without=("rendering", "touched"))
class MinutesDocument(Model):
    """One version of the secretary's own document: of the minutes, or of one item that fewer people may read.

    ``sent_at``: when she said that all its readers may read it, and sent it out with the meeting's ``revision``.
    """

    __tablename__ = "minutes_document"

    id: Mapped[int] = mapped_column(primary_key=True)
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    item_id: Mapped[int | None] = mapped_column(ForeignKey("agenda_item.id"))
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))
    # JSON: the ``Layout`` that was read at the upload. A later release may read the file differently.
    rendering: Mapped[str]
    rendering_sha256: Mapped[str]
    uploaded_at: Mapped[datetime] = mapped_column(Instant)
    sent_at: Mapped[datetime | None] = mapped_column(Instant)
    revision: Mapped[int | None]
    # The decisions and tasks whose paragraph it no longer had when it was sent, one a line.
    touched: Mapped[str] = mapped_column(default="")
    # An item has lost readers since it was sent. It may have that item's words, so it is only for whoever reads all.
    in_doubt: Mapped[bool] = mapped_column(default=False, server_default=false())

    meeting: Mapped[Meeting] = relationship(viewonly=True)
    item: Mapped[AgendaItem | None] = relationship(viewonly=True)
    file: Mapped[StoredFile] = relationship(lazy="joined", viewonly=True)

    @cached_property
    def layout(self) -> Layout:
        return Layout.from_text(self.rendering)

    @cached_property
    def paragraphs(self) -> list[str]:
        """The words of each piece that can be marked."""
        return [piece.words for piece in self.layout.pieces]


@certified()
class MinutesPage(Model):
    """One picture of a document: a page of a PDF, or one that is embedded in a Word or OpenDocument file."""

    __tablename__ = "minutes_page"

    document_id: Mapped[int] = mapped_column(ForeignKey("minutes_document.id"), primary_key=True, autoincrement=False)
    number: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))


class MinutesNotes(Model):
    """What the secretary has entered beside her document and not yet sent. JSON: a ``rules.marks.Notes``."""

    __tablename__ = "minutes_notes"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), primary_key=True, autoincrement=False)
    content: Mapped[str]


class MinutesUpload(Model):
    """A text that an earlier release left waiting in its preview. ``content`` is None if pasted."""

    __tablename__ = "minutes_upload"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), primary_key=True, autoincrement=False)
    text: Mapped[str]
    asides: Mapped[str] = mapped_column(default="")
    file_name: Mapped[str] = mapped_column(default="")
    content: Mapped[bytes | None] = mapped_column(deferred=True)

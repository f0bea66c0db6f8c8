"""What a member may do and how that changed: classes, dated changes of status, restrictions, successions."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.members.rules import MemberStatus


@certified()
class MembershipClass(Model):
    """A kind of membership with its rights: full, guest, supporting. ``guest_months`` 0: without end."""

    __tablename__ = "membership_class"
    __table_args__ = (CheckConstraint("guest_months >= 0", name="months"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    votes: Mapped[bool] = mapped_column(default=True)
    fee_exempt: Mapped[bool] = mapped_column(default=False)
    guest_months: Mapped[int] = mapped_column(default=0)
    note: Mapped[str] = mapped_column(default="")


@certified()
class ClassAssignment(Model):
    """The class of a member from a day on, until the next one begins; without any, a member has every right.

    ``until``: the last day a guest was promised; a new class is due then, rights do not change by themselves.
    """

    __tablename__ = "class_assignment"
    __table_args__ = (Index("ix_class_assignment_member", "member_id", "valid_from"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    class_id: Mapped[int] = mapped_column(ForeignKey("membership_class.id"))
    valid_from: Mapped[date]
    until: Mapped[date | None]
    reason: Mapped[str] = mapped_column(default="")
    document: Mapped[str] = mapped_column(default="")


@certified()
class StatusChange(Model):
    """One step of a member's status, from a day on. Never edited or deleted; the newest that has begun holds."""

    __tablename__ = "status_change"
    __table_args__ = (Index("ix_status_change_member", "member_id", "valid_from"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    before: Mapped[MemberStatus] = mapped_column(choice_type(MemberStatus))
    status: Mapped[MemberStatus] = mapped_column(choice_type(MemberStatus))
    valid_from: Mapped[date]
    notice_on: Mapped[date | None]
    reason: Mapped[str]
    document: Mapped[str] = mapped_column(default="")
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[int]


@certified()
class Restriction(Model):
    """A member keeps its status but not its vote for a while, by a decision; ``lifted_on``: it ended earlier."""

    __tablename__ = "restriction"
    __table_args__ = (Index("ix_restriction_member", "member_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    valid_from: Mapped[date]
    valid_to: Mapped[date | None]
    reason: Mapped[str]
    document: Mapped[str]
    lifted_on: Mapped[date | None]


@certified()
class Succession(Model):
    """One member was merged into another on a day; the history of both stays, open dues are the successor's."""

    __tablename__ = "succession"

    id: Mapped[int] = mapped_column(primary_key=True)
    from_id: Mapped[int] = mapped_column(ForeignKey("member.id"), unique=True)
    to_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    on: Mapped[date]
    reason: Mapped[str]
    document: Mapped[str]


@certified()
class MembershipRules(Model):
    """The by-laws' figures about membership (row 1); the defaults of the columns hold before anybody sets them.

    ``contact_months`` None: what holds before anybody sets it.
    """

    __tablename__ = "membership_rules"
    __table_args__ = (CheckConstraint("id = 1", name="one_row"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    decision_months: Mapped[int] = mapped_column(default=3)
    appeal_days: Mapped[int] = mapped_column(default=30)
    notice_months: Mapped[int] = mapped_column(default=0)
    change_days: Mapped[int] = mapped_column(default=15)
    inside_percent: Mapped[int] = mapped_column(default=80)
    open_to_public: Mapped[bool] = mapped_column(default=True)
    contact_months: Mapped[int | None]

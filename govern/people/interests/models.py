"""Declarations of interests, who confirmed last, and from when confirmations are asked for."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.people.accounts.models import User
from govern.people.interests.rules import Counterparty, InterestKind, is_unaccepted
from govern.people.members.models import Member
from govern.services.audit.models import certified


@certified()
class Interest(Model):
    """A tie of a member or of a person to a counterparty. Days are the cluster's; ``until`` is the last one.

    ``name``: the counterparty in words; ``code``: in lower case, where it is a subject of motions.
    ``accepted_at``: when the secretariat entered or accepted common ownership. Without it the entry makes no group.
    """

    __tablename__ = "interest"
    __table_args__ = (
        CheckConstraint("(member_id IS NULL) <> (user_id IS NULL)", name="whose"),
        CheckConstraint('until IS NULL OR until >= "since"', name="period"),
        Index("ix_interest_member", "member_id"),
        Index("ix_interest_user", "user_id"),
        Index("ix_interest_code", "code"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    kind: Mapped[InterestKind] = mapped_column(choice_type(InterestKind))
    counterparty: Mapped[Counterparty] = mapped_column(choice_type(Counterparty))
    with_member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    with_department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    code: Mapped[str] = mapped_column(default="")
    name: Mapped[str]
    note: Mapped[str] = mapped_column(default="")
    since: Mapped[date]
    until: Mapped[date | None]
    declared_at: Mapped[datetime] = mapped_column(Instant)
    declared_by: Mapped[str]
    accepted_at: Mapped[datetime | None] = mapped_column(Instant)
    ended_at: Mapped[datetime | None] = mapped_column(Instant)

    member: Mapped[Member | None] = relationship(foreign_keys=member_id, viewonly=True)
    user: Mapped[User | None] = relationship(viewonly=True)

    @property
    def holder(self) -> str:
        holder = self.member or self.user
        return holder.name if holder else ""

    @property
    def is_unaccepted(self) -> bool:
        return is_unaccepted(self)

    @property
    def with_whom(self) -> str:
        """Return the counterparty as people read it: its name, and for a subject its code before that."""
        if self.counterparty is Counterparty.SUBJECT:
            return f"{self.code.upper()} {self.name}".strip()
        return self.name


@certified()
class InterestConfirmation(Model):
    """Until when a person's last confirmation counts; the log keeps the earlier ones."""

    __tablename__ = "interest_confirmation"

    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), primary_key=True, autoincrement=False)
    confirmed_at: Mapped[datetime] = mapped_column(Instant)
    valid_until: Mapped[datetime] = mapped_column(Instant)


@certified()
class InterestDuty(Model):
    """From when the cluster asks for yearly confirmations: one row, or none while it does not."""

    __tablename__ = "interest_duty"
    __table_args__ = (CheckConstraint("id = 1", name="one"),)

    id: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    asked_at: Mapped[datetime] = mapped_column(Instant)

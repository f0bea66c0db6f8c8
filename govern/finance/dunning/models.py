"""Terms, texts, exceptions, and what was sent. Amounts are minor units of the cluster's currency."""

from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.people.members.models import Member
from govern.services.audit.models import certified


@certified()
class DunningTerms(Model):
    """How members are reminded; a change adds a row, the newest holds. ``levels``: JSON of [days late, fee]."""

    __tablename__ = "dunning_terms"

    id: Mapped[int] = mapped_column(primary_key=True)
    levels: Mapped[str]
    tolerance_minor: Mapped[int] = mapped_column(BigInteger)
    bank_days: Mapped[int | None]
    gap_days: Mapped[int]
    user_id: Mapped[int]
    recorded_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class DunningText(Model):
    __tablename__ = "dunning_text"
    __table_args__ = (UniqueConstraint("level", "language"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    level: Mapped[int]
    language: Mapped[str]
    subject: Mapped[str]
    body: Mapped[str]


@certified()
class DunningOverride(Model):
    __tablename__ = "dunning_override"
    __table_args__ = (CheckConstraint("extra_days >= 0", name="not_negative"),)

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    extra_days: Mapped[int]
    language: Mapped[str] = mapped_column(default="")
    no_fee: Mapped[bool] = mapped_column(default=False)


@certified()
class DunningHold(Model):
    """No notice to the member up to and including ``until_on``, unless it is lifted before."""

    __tablename__ = "dunning_hold"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    until_on: Mapped[date]
    reason: Mapped[str]
    set_at: Mapped[datetime] = mapped_column(Instant)
    set_by_id: Mapped[int]
    set_by: Mapped[str]
    lifted_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class DunningRun(Model):
    """One sending, asked for on a page and done by the worker."""

    __tablename__ = "dunning_run"

    id: Mapped[int] = mapped_column(primary_key=True)
    asked_at: Mapped[datetime] = mapped_column(Instant)
    asked_by_id: Mapped[int]
    asked_by: Mapped[str]
    bank_day: Mapped[date | None]
    ended_at: Mapped[datetime | None] = mapped_column(Instant)
    notices: Mapped[int] = mapped_column(default=0)
    outcome: Mapped[str] = mapped_column(default="")


@certified(without=("sent_to",))
class DunningNotice(Model):
    """A reminder as it was sent. It stays as it is; ``address``: where its letter goes, a line each."""

    __tablename__ = "dunning_notice"

    id: Mapped[int] = mapped_column(primary_key=True)
    run_id: Mapped[int] = mapped_column(ForeignKey("dunning_run.id"), index=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    level: Mapped[int]
    language: Mapped[str]
    sent_to: Mapped[str]
    address: Mapped[str] = mapped_column(default="", server_default="")
    subject: Mapped[str]
    body: Mapped[str]
    total_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    sent_on: Mapped[date]
    sent_at: Mapped[datetime] = mapped_column(Instant)
    fee_invoice_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"))

    member: Mapped[Member] = relationship(viewonly=True)


@certified()
class DunningLetter(Model):
    """A reminder that was printed and posted."""

    __tablename__ = "dunning_letter"

    notice_id: Mapped[int] = mapped_column(ForeignKey("dunning_notice.id"), primary_key=True, autoincrement=False)
    posted_on: Mapped[date]
    posted_by_id: Mapped[int]
    posted_by: Mapped[str]


@certified()
class DunningItem(Model):
    """An instalment a notice reminded of at a level; the database lets each level be sent once."""

    __tablename__ = "dunning_item"
    __table_args__ = (UniqueConstraint("instalment_id", "level"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    notice_id: Mapped[int] = mapped_column(ForeignKey("dunning_notice.id"), index=True)
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"))
    level: Mapped[int]
    open_minor: Mapped[int] = mapped_column(BigInteger)


@certified()
class DunningMention(Model):
    """An instalment that a notice names without taking it to the next level."""

    __tablename__ = "dunning_mention"

    notice_id: Mapped[int] = mapped_column(ForeignKey("dunning_notice.id"), primary_key=True)
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"), primary_key=True)


@certified()
class ExclusionProposal(Model):
    """A member late enough for its exclusion to be proposed, once for what is late longest."""

    __tablename__ = "exclusion_proposal"

    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"), primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    days_late: Mapped[int]
    proposed_at: Mapped[datetime] = mapped_column(Instant)

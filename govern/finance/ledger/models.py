"""Double-entry books: accounts, funds, entries, legs, periods. Integer minor units; triggers keep them unchanged."""

from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified


@certified()
class Voucher(Model):
    """What stands behind an entry written by hand: the document it books, and who wrote it. Never changed.

    ``dated_on``: the document's own day, where a closed period has kept the entry from it.
    ``deposit_minor``: the part of a bill that the entry leaves out, because it is a cost of an earlier year.
    """

    __tablename__ = "voucher"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True)
    document: Mapped[str]
    file_id: Mapped[int | None] = mapped_column(ForeignKey("stored_file.id"))
    written_by_id: Mapped[int]
    written_by: Mapped[str]
    dated_on: Mapped[date | None]
    deposit_minor: Mapped[int | None] = mapped_column(BigInteger)


@certified()
class Scan(Model):
    """A file added to a posted entry. The newest takes the place of earlier ones, and of the voucher's."""

    __tablename__ = "entry_scan"

    id: Mapped[int] = mapped_column(primary_key=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), index=True)
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))


@certified()
class Closing(Model):
    """A period whose books are closed, until two persons reopen it. ``digest``: of its balances when it was closed.

    Every day up to ``last_on`` is closed while ``reopened_at`` is empty.
    """

    __tablename__ = "closing"
    __table_args__ = (
        CheckConstraint("first_on <= last_on", name="period"),
        CheckConstraint(
            "reopened_at IS NULL OR (reopened_by_id IS NOT NULL AND asked_by_id IS NOT NULL "
            "AND reopened_by_id <> asked_by_id AND reason <> '')",
            name="two_persons",
        ),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    first_on: Mapped[date]
    last_on: Mapped[date]
    entries: Mapped[int]
    digest: Mapped[str]
    closed_at: Mapped[datetime] = mapped_column(Instant)
    closed_by_id: Mapped[int]
    closed_by: Mapped[str]
    remarks: Mapped[str] = mapped_column(default="")
    asked_at: Mapped[datetime | None] = mapped_column(Instant)
    asked_by_id: Mapped[int | None]
    asked_by: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    reopened_at: Mapped[datetime | None] = mapped_column(Instant)
    reopened_by_id: Mapped[int | None]
    reopened_by: Mapped[str] = mapped_column(default="")


@certified()
class Promise(Model):
    """One instalment of a grant or of help in kind (``amount_minor`` 0), and when it came.

    ``document``: where it was promised; ``proof``: what shows that it came. Money is booked in ``fund_code``.
    """

    __tablename__ = "promise"
    __table_args__ = (CheckConstraint("amount_minor >= 0", name="not_negative"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), index=True)
    fund_code: Mapped[str] = mapped_column(ForeignKey("fund.code"))
    what: Mapped[str]
    document: Mapped[str]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    promised_on: Mapped[date]
    delivered_on: Mapped[date | None]
    proof: Mapped[str] = mapped_column(default="")


@certified()
class Account(Model):
    """An account of the chart. ``kind``: asset, liability, income, expense, equity; ``cash``: money that can be spent.

    Its code never changes, its kind not once it was booked on, its name not once it stands in a closed period.
    """

    __tablename__ = "account"

    code: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    kind: Mapped[str]
    cash: Mapped[bool] = mapped_column(default=False)
    closed_on: Mapped[date | None]


@certified()
class Fund(Model):
    """Money kept apart by purpose: dues, a department's grant, a joint campaign. Every fund balances for itself."""

    __tablename__ = "fund"

    code: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    kind: Mapped[str]
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    closed_on: Mapped[date | None]


@certified(without=("text_wording", "source_wording"))
class Entry(Model):
    """A booking: at least two legs whose sum is 0. Never changed; a mistake is reversed by another entry."""

    __tablename__ = "entry"

    id: Mapped[int] = mapped_column(primary_key=True)
    booked_on: Mapped[date] = mapped_column(index=True)
    text: Mapped[str]
    source: Mapped[str]
    reverses_id: Mapped[int | None] = mapped_column(ForeignKey("entry.id"), unique=True)
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    posted: Mapped[bool] = mapped_column(default=False)
    # The kind and values of text and source (see ledger.rules.booking_texts); None in rows of earlier versions.
    # They need no certificate: a wording is shown only while it says the same as its certified text.
    text_wording: Mapped[str | None]
    source_wording: Mapped[str | None]


@certified()
class Leg(Model):
    """One side of an entry: debit positive, credit negative, in minor units of ``currency``, in one fund."""

    __tablename__ = "leg"
    __table_args__ = (
        CheckConstraint("minor <> 0", name="not_zero"),
        Index("ix_leg_account_member", "account_code", "member_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), index=True)
    account_code: Mapped[str] = mapped_column(ForeignKey("account.code"))
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    fund_code: Mapped[str] = mapped_column(ForeignKey("fund.code"), default="dues")


@certified()
class EntryCorrection(Model):
    """An entry that was a mistake, the entry that cancels it, and the one that replaces it, if any.

    A payment that the bank returned has none: that money did move, twice.
    """

    __tablename__ = "entry_correction"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True, autoincrement=False)
    reversal_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), unique=True)
    replacement_id: Mapped[int | None] = mapped_column(ForeignKey("entry.id"), index=True)


@certified()
class Settlement(Model):
    """The unpaid cost that a leg on payables belongs to: one that it settles, or the one that it books itself.

    It counts while the leg's entry stands. Legs of earlier versions have no row.
    """

    __tablename__ = "settlement"

    leg_id: Mapped[int] = mapped_column(ForeignKey("leg.id"), primary_key=True, autoincrement=False)
    debt_id: Mapped[int] = mapped_column(ForeignKey("leg.id"), index=True)


@certified()
class Deposit(Model):
    """A cost that the bill of a later year has taken off its amount.

    A bill that its deposits cover wholly has no entry, and the first of them stands for it.
    """

    __tablename__ = "deposit"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True, autoincrement=False)
    bill_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), index=True)

"""Bank accounts, imported statements, their movements and lines, and what these were booked as."""

import json
from datetime import date, datetime
from typing import Any

from sqlalchemy import BigInteger, ForeignKey, Index, LargeBinary, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.finance.dues.models import Payment
from govern.services.audit.models import certified

# Amounts are signed minor units, credits positive.


@certified()
class BankAccount(Model):
    """An account of the cluster at a bank. ``number``: its IBAN, or what the bank calls it, without blanks.

    One that was split off books its lines up to ``shared_until`` on ``shared_account``, whenever they are booked.
    """

    __tablename__ = "bank_account"

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    number: Mapped[str] = mapped_column(unique=True)
    currency: Mapped[str]
    ledger_account: Mapped[str] = mapped_column(ForeignKey("account.code"))
    closed_on: Mapped[date | None]
    shared_account: Mapped[str | None]
    shared_until: Mapped[date | None]

    def ledger_account_on(self, day: date) -> str:
        """Return the ledger account of its lines of a day."""
        if self.shared_account and self.shared_until and day <= self.shared_until:
            return self.shared_account
        return self.ledger_account


@certified()
class BankImport(Model):
    """One bank file: ``content`` waits between preview and confirmation and is dropped then.

    ``format`` as the reader names it, "" for files imported before it was kept.
    """

    __tablename__ = "bank_import"

    id: Mapped[int] = mapped_column(primary_key=True)
    file_name: Mapped[str]
    file_hash: Mapped[str] = mapped_column(index=True)
    mapping: Mapped[str] = mapped_column(default="{}")
    content: Mapped[bytes | None] = mapped_column(LargeBinary)
    at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int]
    imported_at: Mapped[datetime | None] = mapped_column(Instant)
    undone_at: Mapped[datetime | None] = mapped_column(Instant)
    format: Mapped[str] = mapped_column(default="", server_default="")
    new_movements: Mapped[int] = mapped_column(default=0)
    known_movements: Mapped[int] = mapped_column(default=0)
    warnings: Mapped[str] = mapped_column(default="[]")


@certified()
class BankStatement(Model):
    """A statement inside an import. ``chain_ok``: opening + entries = closing, None where it cannot be said."""

    __tablename__ = "bank_statement"

    id: Mapped[int] = mapped_column(primary_key=True)
    import_id: Mapped[int] = mapped_column(ForeignKey("bank_import.id"), index=True)
    account_id: Mapped[int] = mapped_column(ForeignKey("bank_account.id"), index=True)
    number: Mapped[str] = mapped_column(default="")
    opening_minor: Mapped[int | None] = mapped_column(BigInteger)
    closing_minor: Mapped[int | None] = mapped_column(BigInteger)
    first_day: Mapped[date | None]
    last_day: Mapped[date | None]
    chain_ok: Mapped[bool | None]


@certified()
class BankMovement(Model):
    """What the bank booked, once: its three keys tell it from others, ``occurrence`` from its equals in one file."""

    __tablename__ = "bank_movement"
    __table_args__ = (
        UniqueConstraint("account_id", "content_key", "bank_key", "sender_key", "occurrence"),
        Index("ix_bank_movement_account_day", "account_id", "booked_on"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    import_id: Mapped[int] = mapped_column(ForeignKey("bank_import.id"), index=True)
    account_id: Mapped[int] = mapped_column(ForeignKey("bank_account.id"))
    booked_on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    reversal: Mapped[bool]
    bank_reference: Mapped[str]
    bank_key: Mapped[str]
    sender_key: Mapped[str]
    content_key: Mapped[str]
    occurrence: Mapped[int] = mapped_column(default=0)


@certified()
class BankLine(Model):
    """A payment inside a movement. ``charge``: what the bank took for it."""

    __tablename__ = "bank_line"

    id: Mapped[int] = mapped_column(primary_key=True)
    movement_id: Mapped[int] = mapped_column(ForeignKey("bank_movement.id"), index=True)
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    reference: Mapped[str] = mapped_column(default="")
    counterparty: Mapped[str] = mapped_column(default="")
    counter_account: Mapped[str] = mapped_column(default="")
    end_to_end_id: Mapped[str] = mapped_column(default="")
    charge: Mapped[bool] = mapped_column(default=False)


@certified()
class LineBooking(Model):
    """What (a part of) a line was booked as, until ``undone_at``. See ``rules.bookings.BookingKind``."""

    __tablename__ = "line_booking"
    __table_args__ = (Index("ix_line_booking_line", "line_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    line_id: Mapped[int] = mapped_column(ForeignKey("bank_line.id"))
    kind: Mapped[str]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("payment.id"), index=True)
    entry_id: Mapped[int | None] = mapped_column(ForeignKey("entry.id"))
    reason: Mapped[str] = mapped_column(default="")
    at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int]
    undone_at: Mapped[datetime | None] = mapped_column(Instant)

    payment: Mapped[Payment | None] = relationship(viewonly=True)


@certified()
class Clearing(Model):
    """So much of what an entry moves on a ledger account is confirmed by a line, while its booking is not undone.

    The clearings of a line add up to the line on its own ledger account, and to 0 on any other.
    """

    __tablename__ = "clearing"

    id: Mapped[int] = mapped_column(primary_key=True)
    booking_id: Mapped[int] = mapped_column(ForeignKey("line_booking.id"), index=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), index=True)
    account_code: Mapped[str] = mapped_column(ForeignKey("account.code"))
    amount_minor: Mapped[int] = mapped_column(BigInteger)


@certified()
class EarlierBooks(Model):
    """How far the books reached under a version that stored no clearings. Books begun since have no such row.

    What no line confirmed up to ``closed_through`` is brought forward as one figure.
    ``is_linked``: the upgrade has derived their clearings and corrections.
    """

    __tablename__ = "earlier_books"

    last_entry_id: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    last_booked_at: Mapped[datetime | None] = mapped_column(Instant)
    closed_through: Mapped[date | None]
    is_linked: Mapped[bool]


class AccountMemory(Model):
    """A member's money came from this account before; several members may share one."""

    __tablename__ = "account_memory"
    __table_args__ = (UniqueConstraint("account", "member_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    account: Mapped[str]
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    learned_at: Mapped[datetime] = mapped_column(Instant)


@certified(without=("refused_rows",))
class PastImport(Model):
    """One import of past payments from a table: ``content`` waits to be checked and is dropped when it is recorded."""

    __tablename__ = "past_import"

    id: Mapped[int] = mapped_column(primary_key=True)
    file_name: Mapped[str]
    file_hash: Mapped[str]
    mapping: Mapped[str] = mapped_column(default="{}")
    content: Mapped[bytes | None] = mapped_column(LargeBinary)
    at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int]
    recorded_at: Mapped[datetime | None] = mapped_column(Instant)
    payments: Mapped[int] = mapped_column(default=0)
    refused_rows: Mapped[str] = mapped_column(default="[]", server_default="[]")
    undone_at: Mapped[datetime | None] = mapped_column(Instant)

    @property
    def given(self) -> dict[str, Any]:
        return dict(json.loads(self.mapping))

    @property
    def imported_at(self) -> datetime | None:
        return self.recorded_at

    @property
    def row_count(self) -> int:
        return self.payments


@certified()
class PastPayment(Model):
    """A payment an import of past payments made; ``identity`` and ``occurrence`` keep a second run from doubling it."""

    __tablename__ = "past_payment"
    __table_args__ = (Index("ix_past_payment_identity", "identity"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    past_import_id: Mapped[int] = mapped_column(ForeignKey("past_import.id"), index=True)
    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), unique=True)
    identity: Mapped[str]
    occurrence: Mapped[int]
    undone_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class QuietAccount(Model):
    """Somebody has confirmed that up to this day nothing came into the account that Govern does not have."""

    __tablename__ = "quiet_account"

    account_id: Mapped[int] = mapped_column(ForeignKey("bank_account.id"), primary_key=True)
    until_on: Mapped[date]

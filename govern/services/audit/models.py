"""The audit log: entries, their places in the tree, signed heads. Triggers refuse update and delete on all three."""

from collections.abc import Callable, Collection
from datetime import datetime
from typing import Any

from sqlalchemy import Column, Index, LargeBinary, Table
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model


def certified[Row: Model](*, without: Collection[str] = ()) -> Callable[[type[Row]], type[Row]]:
    """Declare the columns of a table as facts that ``govern check`` compares with the log, each under its name.

    Leave ``without`` what is secret, what a person can have erased, and what is written past the session.
    """

    def declare(model: type[Row]) -> type[Row]:
        table = Model.metadata.tables[model.__tablename__]
        left_out = {table.c[name] for name in without}
        table.info["facts"] = tuple(column for column in table.c if column not in left_out and not column.primary_key)
        return model

    return declare


def facts_of(table: Table) -> tuple[Column[Any], ...]:
    """Return the certified columns of a certified table; of one that has only its key, the rows alone are facts."""
    return tuple(table.info["facts"])


def certified_tables() -> list[Table]:
    """Return all certified tables, by name."""
    return [table for _, table in sorted(Model.metadata.tables.items()) if "facts" in table.info]


class AuditEntry(Model):
    """One thing that happened. ``payload`` is the canonical JSON that is hashed; other columns repeat it for lists.

    ``hat``: the key of the role in which the user acted. ``mac``: the keyed code of the payload.
    """

    __tablename__ = "audit_entry"
    __table_args__ = (Index("ix_audit_entry_object", "object_kind", "object_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int]
    hat: Mapped[str]
    actor_name: Mapped[str]
    action: Mapped[str] = mapped_column(index=True)
    object_kind: Mapped[str]
    object_id: Mapped[str]
    payload: Mapped[bytes] = mapped_column(LargeBinary)
    mac: Mapped[bytes] = mapped_column(LargeBinary)


class AuditSeal(Model):
    """The place of an entry in the RFC 6962 tree: leaf ``position`` (from 0) with its hash.

    No two leaves are equal (each payload carries its own salt), so a copy of a sealed entry cannot be sealed again.
    """

    __tablename__ = "audit_seal"

    position: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    entry_id: Mapped[int] = mapped_column(unique=True)
    leaf_hash: Mapped[bytes] = mapped_column(LargeBinary, unique=True)


class AuditHead(Model):
    """A tree head: ``size`` leaves have this ``root``, signed with Ed25519 at an instant.

    ``peaks`` are the roots of the complete subtrees, largest first, 32 bytes each: what the next seal goes on from.
    """

    __tablename__ = "audit_head"

    size: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    root: Mapped[bytes] = mapped_column(LargeBinary)
    signed_at: Mapped[datetime] = mapped_column(Instant)
    key_id: Mapped[str]
    public_key: Mapped[bytes] = mapped_column(LargeBinary)
    peaks: Mapped[bytes] = mapped_column(LargeBinary)
    signature: Mapped[bytes] = mapped_column(LargeBinary)


class AuditKey(Model):
    """A key that the log is written with (``name``: audit or signing), known by its ``keys.key_digest``."""

    __tablename__ = "audit_key"

    name: Mapped[str] = mapped_column(primary_key=True)
    digest: Mapped[str]


class Cosignature(Model):
    """The signature ``line`` of the witness with this ``key`` for the checkpoint ``note``. It outlives the witness."""

    __tablename__ = "cosignature"

    key: Mapped[str] = mapped_column(primary_key=True)
    size: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    note: Mapped[str]
    line: Mapped[str]
    signed_at: Mapped[datetime] = mapped_column(Instant)

    @property
    def name(self) -> str:
        return self.key.partition("+")[0]

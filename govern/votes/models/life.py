"""What stands beside votes: further calls, extensions, mandates, certificates, annulments."""

from datetime import datetime

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import Instant
from govern.extensions import Model


@certified()
class VoteCall(Model):
    """A further call after a first one without quorum. ``call``: 2 for the second; ``opens_at``: when it opens."""

    __tablename__ = "vote_call"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    earlier_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), unique=True)
    call: Mapped[int]
    text_hash: Mapped[str]
    opens_at: Mapped[datetime] = mapped_column(Instant)
    trouble: Mapped[str] = mapped_column(default="")


@certified()
class VoteExtension(Model):
    """A later closing, with its reason; the electors are told."""

    __tablename__ = "vote_extension"

    id: Mapped[int] = mapped_column(primary_key=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    closed_at: Mapped[datetime] = mapped_column(Instant)
    closes_at: Mapped[datetime] = mapped_column(Instant)
    reason: Mapped[str]
    extended_at: Mapped[datetime] = mapped_column(Instant)
    extended_by: Mapped[str]


@certified(without=("number",))
class BallotMandate(Model):
    """An elector whose own organ must resolve first, on a roll whose rule asks for the number of that resolution."""

    __tablename__ = "ballot_mandate"

    elector_id: Mapped[int] = mapped_column(ForeignKey("elector.id"), primary_key=True, autoincrement=False)
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    number: Mapped[str] = mapped_column(default="")


@certified()
class Certificate(Model):
    """What the declaring officer certified: the canonical document, and the signature of the audit key over it."""

    __tablename__ = "certificate"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)
    certified_by: Mapped[str]
    certified_at: Mapped[datetime] = mapped_column(Instant)
    document: Mapped[str]
    document_hash: Mapped[str]
    public_key: Mapped[str]
    signature: Mapped[str]


@certified()
class Annulment(Model):
    """A declared result taken away with a reason; its number stays in the register. ``effects``: lines of text."""

    __tablename__ = "annulment"

    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"), primary_key=True, autoincrement=False)
    annulled_at: Mapped[datetime] = mapped_column(Instant)
    annulled_by: Mapped[str]
    reason: Mapped[str]
    effects: Mapped[str] = mapped_column(default="")

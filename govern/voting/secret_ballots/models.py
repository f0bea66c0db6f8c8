"""Secret votes: the key and its holders, who took part, sealed ballots, and contents nobody can be linked to."""

from datetime import datetime

from sqlalchemy import CheckConstraint, ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.people.accounts.models import User
from govern.services.audit.models import certified


@certified()
class BallotBox(Model):
    """Where the ballots of a secret vote go. ``public_key`` (hex) is there from opening on; ``needed``: of the holders.

    ``size``: bytes of every padded content. ``opened_at``: when the ballots were opened; ``invalid``: sealed ballots
    that could not be read then; ``contents_hash``: of all contents together; ``destroyed_at``: when what was deleted
    had also left the files of the database.
    """

    __tablename__ = "ballot_box"
    __table_args__ = (CheckConstraint("needed > 0", name="needed"),)

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    needed: Mapped[int] = mapped_column(default=1)
    public_key: Mapped[str] = mapped_column(default="")
    size: Mapped[int] = mapped_column(default=0)
    opened_at: Mapped[datetime | None] = mapped_column(Instant)
    opened_by: Mapped[str] = mapped_column(default="")
    invalid: Mapped[int] = mapped_column(default=0)
    contents_hash: Mapped[str] = mapped_column(default="")
    destroyed_at: Mapped[datetime | None] = mapped_column(Instant)


@certified(without=("share", "given"))
class KeyHolder(Model):
    """Somebody who holds the key of a box, or a share of it, behind a passphrase that is stored nowhere.

    ``salt`` and ``public_key`` (hex) come from the passphrase; ``share`` is sealed to them at opening, ``given`` is the
    share itself once its holder gave it after closing. All four are emptied when the ballots are opened.
    """

    __tablename__ = "key_holder"
    __table_args__ = (UniqueConstraint("vote_id", "user_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("ballot_box.vote_id"))
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    salt: Mapped[str] = mapped_column(default="")
    public_key: Mapped[str] = mapped_column(default="")
    ready_at: Mapped[datetime | None] = mapped_column(Instant)
    share: Mapped[str] = mapped_column(default="")
    given: Mapped[str] = mapped_column(default="")
    given_at: Mapped[datetime | None] = mapped_column(Instant)

    user: Mapped[User] = relationship(viewonly=True)


class SealedBallot(Model):
    """The sealed ballot behind a receipt, replaceable until closing; deleted when the ballots are opened."""

    __tablename__ = "sealed_ballot"

    elector_id: Mapped[int] = mapped_column(
        ForeignKey("ballot_receipt.elector_id"), primary_key=True, autoincrement=False
    )
    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), index=True)
    sealed: Mapped[bytes]


class OpenedBallot(Model):
    """What one ballot of a secret vote says. ``position`` is drawn by lot: no elector, no time, no order of casting."""

    __tablename__ = "opened_ballot"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    position: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    content: Mapped[str]

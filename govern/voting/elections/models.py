"""Votes between options: the contest beside its vote, what can be chosen, reserved seats, and the ballots."""

from datetime import datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.voting.elections.rules.contests import Method, OptionKind, Order, Standing


@certified()
class Contest(Model):
    """What a vote of kind ``options`` asks, and by which method. From opening on ``frozen`` says it all.

    ``frozen``: canonical JSON, by which ballots are read and counted; ``seed``, ``tie_order`` and ``shown_order`` (JSON
    lists of option numbers) are drawn at opening. ``budget_minor``: minor units of the cluster's currency.
    ``follows``: of a further ballot, the conditions that the ballot before left to it (JSON). ``counted``: hands or
    papers added up in the room (JSON, as in the ballots file).
    """

    __tablename__ = "contest"

    vote_id: Mapped[int] = mapped_column(ForeignKey("vote.id"), primary_key=True, autoincrement=False)
    asked: Mapped[OptionKind] = mapped_column(choice_type(OptionKind))
    method: Mapped[Method] = mapped_column(choice_type(Method))
    seats: Mapped[int]
    most: Mapped[int | None]
    top: Mapped[int] = mapped_column(default=0)
    order_rule: Mapped[Order] = mapped_column(choice_type(Order))
    budget_minor: Mapped[int] = mapped_column(BigInteger, default=0)
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    public_input: Mapped[str] = mapped_column(default="")
    roll_hash: Mapped[str] = mapped_column(default="")
    frozen: Mapped[str] = mapped_column(default="")
    frozen_hash: Mapped[str] = mapped_column(default="")
    seed: Mapped[str] = mapped_column(default="")
    tie_order: Mapped[str] = mapped_column(default="[]")
    shown_order: Mapped[str] = mapped_column(default="[]")
    follows: Mapped[str] = mapped_column(default="", server_default="")
    counted: Mapped[str] = mapped_column(default="", server_default="")


@certified()
class ContestOffice(Model):
    """The one seat that an election fills. Without this row it fills ordinary seats of its body."""

    __tablename__ = "contest_office"

    vote_id: Mapped[int] = mapped_column(ForeignKey("contest.vote_id"), primary_key=True, autoincrement=False)
    seat_id: Mapped[int] = mapped_column(ForeignKey("seat.id"))


@certified(without=("email",))
class ContestOption(Model):
    """A person, proposal or project that can be chosen. ``number`` is given at opening to those that stand.

    ``barred``: why a candidate could not stand when the vote opened, and the way out; the by-law asks it.
    ``declined_at``: when it declined the seat it was elected to; ``successor``: who moved up for it.
    ``email``: where a candidate without an account is invited if elected; deleted soon after the election has ended.
    """

    __tablename__ = "contest_option"
    __table_args__ = (UniqueConstraint("vote_id", "label"), UniqueConstraint("vote_id", "user_id"))

    id: Mapped[int] = mapped_column(primary_key=True)
    vote_id: Mapped[int] = mapped_column(ForeignKey("contest.vote_id"))
    number: Mapped[int | None]
    label: Mapped[str]
    detail: Mapped[str] = mapped_column(default="")
    sponsor: Mapped[str] = mapped_column(default="")
    college: Mapped[str] = mapped_column(default="")
    cost_minor: Mapped[int] = mapped_column(BigInteger, default=0)
    user_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"), index=True)
    standing: Mapped[Standing] = mapped_column(choice_type(Standing))
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    barred: Mapped[str] = mapped_column(default="", server_default="")
    declined_at: Mapped[datetime | None] = mapped_column(Instant)
    successor: Mapped[str] = mapped_column(default="", server_default="")
    email: Mapped[str] = mapped_column(default="", server_default="")
    from_floor: Mapped[bool] = mapped_column(default=False, server_default=false())


@certified()
class Seating(Model):
    """A winner who has not declined, with the seat and the appointment to it. Both are empty while the winner waits.

    ``gave_way``: the terms that ended for this one, as they were before (JSON); "" if no appointment had to be made.
    """

    __tablename__ = "seating"

    option_id: Mapped[int] = mapped_column(ForeignKey("contest_option.id"), primary_key=True, autoincrement=False)
    seat_id: Mapped[int | None] = mapped_column(ForeignKey("seat.id"))
    appointment_id: Mapped[int | None] = mapped_column(ForeignKey("appointment.id"))
    gave_way: Mapped[str] = mapped_column(default="")


@certified()
class SlateTerm(Model):
    """An appointment that an election outside Govern gave. ``gave_way``: as of a Seating."""

    __tablename__ = "slate_term"

    appointment_id: Mapped[int] = mapped_column(ForeignKey("appointment.id"), primary_key=True, autoincrement=False)
    gave_way: Mapped[str]


@certified()
class ContestReserve(Model):
    """Seats of a contest that only candidates of one college may fill."""

    __tablename__ = "contest_reserve"
    __table_args__ = (CheckConstraint("seats > 0", name="seats"),)

    vote_id: Mapped[int] = mapped_column(ForeignKey("contest.vote_id"), primary_key=True, autoincrement=False)
    college: Mapped[str] = mapped_column(primary_key=True)
    seats: Mapped[int]

"""People, what they may act as, and how they sign in."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey, Index, false
from sqlalchemy.orm import Mapped, declared_attr, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.rules.appointments import Awaits, Ending
from govern.people.accounts.rules.term_dates import TermDates
from govern.services.audit.models import certified


@certified(
    without=(
        "email",
        "name",
        "asked_name",
        "phone",
        "password_hash",
        "totp_secret",
        "totp_last_step",
        "loss_reported_at",
        "locale",
        "theme",
    )
)
class User(Model):
    """A person. Rights never hang here: they come from appointments.

    Several may share a mailbox; address and name together are one person's. ``asked_name``: what it wants to be called
    instead, until the secretariat has confirmed that.
    ``loss_reported_at``: when they reported phone and recovery codes as lost, while that waits for somebody to act.
    """

    __tablename__ = "user"
    __table_args__ = (Index("ix_user_email", "email", "name", unique=True),)

    id: Mapped[int] = mapped_column(primary_key=True)
    email: Mapped[str]
    name: Mapped[str]
    asked_name: Mapped[str] = mapped_column(default="", server_default="")
    phone: Mapped[str] = mapped_column(default="", server_default="")
    password_hash: Mapped[str | None]
    totp_secret: Mapped[str | None]
    totp_last_step: Mapped[int] = mapped_column(default=0)
    loss_reported_at: Mapped[datetime | None] = mapped_column(Instant)
    locale: Mapped[str] = mapped_column(default="")
    theme: Mapped[str] = mapped_column(default="auto")
    active: Mapped[bool] = mapped_column(default=True)
    created_at: Mapped[datetime] = mapped_column(Instant)


@certified(without=("document",))
class Appointment(Model):
    """What a person may act as, from when to when, and on which document.

    ``kind`` says which of member, seat, department is filled. Days are the cluster's; ``valid_to`` is the last day.
    ``term_to``: the last day of a term of office after which the person stays until somebody follows.
    ``resigned``: ``valid_to`` is the day on which the holder leaves a seat. ``full_valid_to`` and ``full_term_to``
    then keep the term's own last days.
    ``awaits``: who has yet to agree; it gives no right before. A liaison with a ``rank`` is a deputy.
    ``role``: for a seat, always the one that the seat gives (``Seat.role``), unless the seat is still unchecked.
    ``relieves_id``: the appointment of the last secretary or administrator, which lasts until this one can act.
    ``inherits``: JSON of what she then gives up too: the ``keys`` of belongings, and whether her account ``closes``.
    ``seatless``: the secretariat has said that no seat carries the role of this treasurer.
    """

    __tablename__ = "appointment"
    __table_args__ = (
        CheckConstraint(
            "(kind = 'member') = (member_id IS NOT NULL) AND (kind = 'seat') = (seat_id IS NOT NULL) "
            "AND (kind = 'liaison') = (department_id IS NOT NULL)",
            name="target",
        ),
        CheckConstraint("valid_to IS NULL OR valid_to >= valid_from", name="period"),
        Index("ix_appointment_member", "member_id", "role"),
        Index("ix_appointment_seat", "seat_id"),
        Index("ix_appointment_user", "user_id"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"))
    kind: Mapped[Capacity] = mapped_column(choice_type(Capacity))
    role: Mapped[Role] = mapped_column(choice_type(Role))
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    seat_id: Mapped[int | None] = mapped_column(ForeignKey("seat.id"))
    department_id: Mapped[int | None] = mapped_column(ForeignKey("department.id"))
    rank: Mapped[int] = mapped_column(default=0)
    title: Mapped[str] = mapped_column(default="")
    valid_from: Mapped[date]
    valid_to: Mapped[date | None]
    term_to: Mapped[date | None]
    resigned: Mapped[bool] = mapped_column(default=False, server_default=false())
    full_valid_to: Mapped[date | None]
    full_term_to: Mapped[date | None]
    ended_at: Mapped[datetime | None] = mapped_column(Instant)
    ending: Mapped[Ending | None] = mapped_column(choice_type(Ending))
    relieves_id: Mapped[int | None]
    inherits: Mapped[str] = mapped_column(default="", server_default="")
    seatless: Mapped[bool] = mapped_column(default=False, server_default=false())
    document: Mapped[str] = mapped_column(default="")
    awaits: Mapped[Awaits | None] = mapped_column(choice_type(Awaits))
    recorded_at: Mapped[datetime] = mapped_column(Instant)

    user: Mapped[User] = relationship(viewonly=True)

    @property
    def target_id(self) -> int | None:
        return self.member_id or self.seat_id or self.department_id

    @property
    def full_term(self) -> tuple[date | None, date | None]:
        """``valid_to`` and ``term_to`` as they were before any resignation."""
        if self.resigned:
            return self.full_valid_to, self.full_term_to
        return self.valid_to, self.term_to


class SignInSession(Model):
    """One browser signed in. The cookie holds a random token, the table only its hash."""

    __tablename__ = "sign_in_session"

    id: Mapped[int] = mapped_column(primary_key=True)
    token_hash: Mapped[str] = mapped_column(unique=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    hat_key: Mapped[str] = mapped_column(default="")
    created_at: Mapped[datetime] = mapped_column(Instant)
    expires_at: Mapped[datetime] = mapped_column(Instant)
    revoked_at: Mapped[datetime | None] = mapped_column(Instant)
    address: Mapped[str] = mapped_column(default="")
    browser: Mapped[str] = mapped_column(default="")
    method: Mapped[str] = mapped_column(default="")


class SignInLink(Model):
    """A one-time link sent by e-mail (sign-in, invitation, ballot); consumed by POST only.

    ``hat_key``: as what the person acts then; "" leaves that as it was. ``appointment_id``: what using it
    accepts. A ballot link that was made while its vote was open lasts as long as the vote, whatever ``expires_at`` is.
    """

    __tablename__ = "sign_in_link"

    id: Mapped[int] = mapped_column(primary_key=True)
    token_hash: Mapped[str] = mapped_column(unique=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    purpose: Mapped[str]
    next_url: Mapped[str] = mapped_column(default="")
    hat_key: Mapped[str] = mapped_column(default="", server_default="")
    appointment_id: Mapped[int | None]
    created_at: Mapped[datetime] = mapped_column(Instant)
    expires_at: Mapped[datetime] = mapped_column(Instant)
    used_at: Mapped[datetime | None] = mapped_column(Instant)

    user: Mapped[User] = relationship(viewonly=True)


class RecoveryCode(Model):
    """A one-time code for a lost authenticator; only its hash is kept."""

    __tablename__ = "recovery_code"

    id: Mapped[int] = mapped_column(primary_key=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    code_hash: Mapped[str]
    used_at: Mapped[datetime | None] = mapped_column(Instant)


class RateWindow(Model):
    """Attempts counted under a key since the start of its window; survives refused requests."""

    __tablename__ = "rate_window"

    key: Mapped[str] = mapped_column(primary_key=True)
    started_at: Mapped[datetime] = mapped_column(Instant)
    hits: Mapped[int]


class ByTwo:
    """What is done to a person only when one of the secretariat asks for it and another one confirms."""

    id: Mapped[int] = mapped_column(primary_key=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"))
    reason: Mapped[str]
    asked_by: Mapped[int]
    asked_at: Mapped[datetime] = mapped_column(Instant)
    confirmed_by: Mapped[int | None]
    done_at: Mapped[datetime | None] = mapped_column(Instant)
    refused_at: Mapped[datetime | None] = mapped_column(Instant)

    @declared_attr
    def user(self) -> Mapped[User]:
        return relationship(User, viewonly=True)

    @declared_attr
    @classmethod
    def asker(cls) -> Mapped[User | None]:
        return relationship(User, primaryjoin=f"foreign({cls.__name__}.asked_by) == User.id", viewonly=True)

    @property
    def asker_name(self) -> str:
        return self.asker.name if self.asker else ""


@certified(without=("reason",))
class Erasure(ByTwo, Model):
    """Somebody's data is to be erased; ``done_at``: when the second person confirmed, and it was."""

    __tablename__ = "erasure"
    __table_args__ = (Index("ix_erasure_user", "user_id"),)


class Rescue(ByTwo, Model):
    """Somebody has lost the authenticator and the recovery codes: the second step is to be taken away.

    From ``due_at`` on, a day after the second person confirmed, the next sign-in does it; ``done_at``: when it did.
    With a ``new_email`` it is the mailbox that is lost: the address is to be replaced, and the second step stays.
    """

    __tablename__ = "rescue"
    __table_args__ = (Index("ix_rescue_user", "user_id"),)

    due_at: Mapped[datetime | None] = mapped_column(Instant)
    new_email: Mapped[str] = mapped_column(default="", server_default="")


@certified(without=("reason",))
class TermRequest(Model):
    """Other dates for an elected term, while they wait for a second person. Afterwards only the log has them.

    ``term_was``: the ``mark`` of the term's dates when this was asked.
    """

    __tablename__ = "term_request"

    appointment_id: Mapped[int] = mapped_column(ForeignKey("appointment.id"), primary_key=True, autoincrement=False)
    term_was: Mapped[str]
    first_day: Mapped[date]
    last_day: Mapped[date | None]
    reason: Mapped[str]
    asked_by_id: Mapped[int] = mapped_column(ForeignKey("user.id"))

    appointment: Mapped[Appointment] = relationship(viewonly=True)
    asker: Mapped[User] = relationship(viewonly=True)

    @property
    def dates(self) -> TermDates:
        return TermDates(self.first_day, self.last_day)

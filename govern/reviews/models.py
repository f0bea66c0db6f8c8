"""The lines of reviews, one for each department and subject of a decision, and the letters about them."""

from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, UniqueConstraint, false, true
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.reviews.rules.clock import Answer, Ground
from govern.reviews.rules.letters import LetterEffect, LetterKind
from govern.services.audit.models import certified


@certified()
class Review(Model):
    """A department's clock over one subject of a decision. ``days`` calendar days from the day of ``notified_at``.

    ``minor``: the department's share in minor units of the cluster's currency, 0 for a standard. ``ends_at`` is the
    first instant that is too late; a reply or an extension moves it. It and ``notified_at`` are None until the
    department is told. ``answer`` is the one that stands. ``deeming_recorded_at`` only says when the worker
    wrote the deeming down: the state itself follows from the clock. ``reminded_at``: when a mail last named the end
    again, or said again that a question waits. ``withdrawn_at``: there is nothing to review any more, because the
    decision was annulled while the clock ran.
    """

    __tablename__ = "review"
    __table_args__ = (
        UniqueConstraint("decision_id", "department_id", "subject_code"),
        Index("ix_review_department", "department_id", "ends_at"),
        CheckConstraint("days > 0", name="days"),
        CheckConstraint("(answer IS NULL) = (answered_at IS NULL)", name="answered"),
        CheckConstraint("answer <> 'objected' OR remedy <> ''", name="remedy"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    decision_id: Mapped[int] = mapped_column(ForeignKey("decision.id"))
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"))
    subject_kind: Mapped[str]
    subject_code: Mapped[str]
    subject_title: Mapped[str]
    minor: Mapped[int] = mapped_column(BigInteger, default=0)
    days: Mapped[int]
    notified_at: Mapped[datetime | None] = mapped_column(Instant)
    ends_at: Mapped[datetime | None] = mapped_column(Instant, index=True)
    answer: Mapped[Answer | None] = mapped_column(choice_type(Answer))
    ground: Mapped[Ground | None] = mapped_column(choice_type(Ground))
    remark: Mapped[str] = mapped_column(default="")
    remedy: Mapped[str] = mapped_column(default="")
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    answered_by: Mapped[str] = mapped_column(default="")
    reminded_at: Mapped[datetime | None] = mapped_column(Instant)
    deeming_recorded_at: Mapped[datetime | None] = mapped_column(Instant)
    withdrawn_at: Mapped[datetime | None] = mapped_column(Instant)
    withdrawn_why: Mapped[str] = mapped_column(default="", server_default="")
    told_to: Mapped[str] = mapped_column(default="", server_default="")
    """The liaison who was emailed, or the secretariat's words on its letter. Releases before 0.6.0 kept neither."""
    told_by: Mapped[str] = mapped_column(default="", server_default="")
    """Who stated that a letter was sent; empty for an email."""
    silence_agrees: Mapped[bool] = mapped_column(default=True, server_default=true())
    extra_days: Mapped[int] = mapped_column(default=0, server_default="0")
    effective_at: Mapped[datetime | None] = mapped_column(Instant)
    """When all departments had first let the subject pass. It is stored before any letter could change that."""
    certified_up_to: Mapped[int | None]
    """On a first line: the id of the last letter that its certificate prints, or 0 for none."""
    has_own_certificate: Mapped[bool] = mapped_column(default=False, server_default=false())
    """Releases before 0.6.0 issued one for each line."""

    pauses: Mapped[list[ReviewPause]] = relationship(order_by="ReviewPause.id", lazy="raise", viewonly=True)
    late: Mapped[list[LateReaction]] = relationship(order_by="LateReaction.id", lazy="raise", viewonly=True)


@certified()
class ReviewPause(Model):
    """A written request for information stops the clock until it is answered; the secretariat does so by ``due_on``."""

    __tablename__ = "review_pause"

    id: Mapped[int] = mapped_column(primary_key=True)
    review_id: Mapped[int] = mapped_column(ForeignKey("review.id"), index=True)
    asked_at: Mapped[datetime] = mapped_column(Instant)
    asked_by: Mapped[str]
    question: Mapped[str]
    due_on: Mapped[date | None]
    answered_at: Mapped[datetime | None] = mapped_column(Instant)
    answered_by: Mapped[str] = mapped_column(default="")
    reply: Mapped[str] = mapped_column(default="")
    reply_id: Mapped[int | None] = mapped_column(ForeignKey("review_letter.id"))
    """The letter that replies. The three columns above are filled once the department has been told of it."""


@certified()
class LateReaction(Model):
    """An answer that came after a line was free, and left it so. Exports list these; pages show the letters."""

    __tablename__ = "late_reaction"

    id: Mapped[int] = mapped_column(primary_key=True)
    review_id: Mapped[int] = mapped_column(ForeignKey("review.id"), index=True)
    at: Mapped[datetime] = mapped_column(Instant)
    by: Mapped[str]
    answer: Mapped[Answer] = mapped_column(choice_type(Answer))
    ground: Mapped[Ground | None] = mapped_column(choice_type(Ground))
    remark: Mapped[str] = mapped_column(default="")


@certified()
class Suspension(Model):
    """The time for which an objection, or an undone agreement, held a subject that had already taken effect."""

    __tablename__ = "review_suspension"

    id: Mapped[int] = mapped_column(primary_key=True)
    review_id: Mapped[int] = mapped_column(ForeignKey("review.id"), index=True)
    from_at: Mapped[datetime] = mapped_column(Instant)
    lifted_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class Letter(Model):
    """What one side wrote. ``review_id`` is the first line of its review; ``by`` put it into Govern ``at`` a time."""

    __tablename__ = "review_letter"

    id: Mapped[int] = mapped_column(primary_key=True)
    review_id: Mapped[int] = mapped_column(ForeignKey("review.id"), index=True)
    kind: Mapped[LetterKind] = mapped_column(choice_type(LetterKind))
    text: Mapped[str]
    ground: Mapped[Ground | None] = mapped_column(choice_type(Ground))
    reference: Mapped[str] = mapped_column(default="", server_default="")
    dated_on: Mapped[date | None]
    """The date on a department's letter that the secretariat entered; None for one written in Govern."""
    at: Mapped[datetime] = mapped_column(Instant)
    by: Mapped[str]
    by_id: Mapped[int | None]
    """None for an answer from before 0.6.0, which the log holds only line by line."""
    checked_at: Mapped[datetime | None] = mapped_column(Instant)
    checked_by: Mapped[str] = mapped_column(default="", server_default="")
    """Who confirmed or turned down the part that waited for a second person."""
    undo_asked_by_id: Mapped[int | None]
    """Set only while a second person has yet to agree that it was entered by mistake."""
    undo_asked_by: Mapped[str] = mapped_column(default="", server_default="")
    undone_at: Mapped[datetime | None] = mapped_column(Instant)
    undone_by: Mapped[str] = mapped_column(default="", server_default="")

    parts: Mapped[list[LetterPart]] = relationship(order_by="LetterPart.review_id", lazy="raise")

    @property
    def is_entered(self) -> bool:
        return self.dated_on is not None

    @property
    def waits(self) -> bool:
        """Whether a second person has yet to confirm its entry, or the undoing of that."""
        return self.undo_asked_by_id is not None or any(part.effect is LetterEffect.WAITS for part in self.parts)

    @property
    def undoable_parts(self) -> list[LetterPart]:
        """What the secretariat's entry of a letter has done. What a liaison wrote is changed only by another letter."""
        idle = {LetterEffect.WAITS, LetterEffect.REFUSED, LetterEffect.UNDONE}
        return [part for part in self.parts if self.is_entered and part.effect not in idle]

    @property
    def is_confirmed(self) -> bool:
        return self.checked_at is not None and all(part.effect is not LetterEffect.REFUSED for part in self.parts)


@certified()
class LetterPart(Model):
    """What a letter did to one line. A line that it has not ``named`` is among "the others", which are agreed."""

    __tablename__ = "review_letter_part"

    letter_id: Mapped[int] = mapped_column(ForeignKey("review_letter.id"), primary_key=True)
    review_id: Mapped[int] = mapped_column(ForeignKey("review.id"), primary_key=True, index=True)
    named: Mapped[bool]
    effect: Mapped[LetterEffect] = mapped_column(choice_type(LetterEffect))

"""Tables of standards."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Index, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.people.members.models import Member
from govern.services.audit.models import certified
from govern.standards.rules.commitments import Choice

# --- What members answer to clauses, and what proves it.


@certified()
class Answer(Model):
    """A member's word on a clause, only added to. The newest counts among those given to the words that stand there."""

    __tablename__ = "standard_answer"
    __table_args__ = (Index("ix_standard_answer_member", "member_id", "standard_id", "code"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"))
    code: Mapped[str]
    words_hash: Mapped[str]
    choice: Mapped[Choice] = mapped_column(choice_type(Choice))
    until: Mapped[date | None]
    reason: Mapped[str] = mapped_column(default="")
    given_at: Mapped[datetime] = mapped_column(Instant)
    given_by: Mapped[str]


@certified()
class Evidence(Model):
    """What proves that a member keeps clauses: papers that hang on it, a licence, or another member that confirms.

    It covers a time, and ends on its own day; a licence has its own. ``ended_at`` without ``confirmed_at``: the other
    member said no, or was not asked any more.
    """

    __tablename__ = "evidence"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    title: Mapped[str]
    licence_id: Mapped[int | None] = mapped_column(ForeignKey("licence.id"))
    partner_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"), index=True)
    confirmed_at: Mapped[datetime | None] = mapped_column(Instant)
    covers_from: Mapped[date]
    covers_to: Mapped[date | None]
    ended_at: Mapped[datetime | None] = mapped_column(Instant)
    ended_by: Mapped[str] = mapped_column(default="")
    added_at: Mapped[datetime] = mapped_column(Instant)
    added_by: Mapped[str]

    member: Mapped[Member] = relationship(foreign_keys=member_id, viewonly=True)
    partner: Mapped[Member | None] = relationship(foreign_keys=partner_id, viewonly=True)
    clauses: Mapped[list["EvidenceClause"]] = relationship(viewonly=True)


@certified()
class EvidenceClause(Model):
    """A clause that a piece of evidence serves; one may serve several, of several standards."""

    __tablename__ = "evidence_clause"

    evidence_id: Mapped[int] = mapped_column(ForeignKey("evidence.id"), primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    code: Mapped[str] = mapped_column(primary_key=True)


class Waiting(Model):
    """So many clauses of a standard wait for the member's answer, the first of them until ``due_on``.

    Clauses are no rows, so this is counted with each answer and every day: Home and the reminders read it.
    """

    __tablename__ = "standard_waiting"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    due_on: Mapped[date]
    clauses: Mapped[int]


# --- Standards, their editions, and what they come from.


@certified()
class Standard(Model):
    """What members keep to. ``body_id``: the committee that drafts it beside the secretariat."""

    __tablename__ = "standard"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    title: Mapped[str]
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))


@certified()
class StandardReviewer(Model):
    """A department whose licences the standard touches: it reviews every edition."""

    __tablename__ = "standard_reviewer"

    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    department_id: Mapped[int] = mapped_column(ForeignKey("department.id"), primary_key=True)


@certified()
class Edition(Model):
    """One text of a standard. Once a motion carries it, the motion's text counts and ``text`` is the first draft.

    In force from ``from_on``, ``months`` after adoption, or at once where neither is given. ``adopted_on`` and
    ``adopted_by`` (the document): of one that was adopted on paper, without a motion here.
    """

    __tablename__ = "standard_edition"
    __table_args__ = (UniqueConstraint("standard_id", "label"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"))
    label: Mapped[str]
    text: Mapped[str]
    motion_id: Mapped[int | None] = mapped_column(ForeignKey("motion.id"), unique=True)
    from_on: Mapped[date | None]
    months: Mapped[int | None]
    adopted_on: Mapped[date | None]
    adopted_by: Mapped[str] = mapped_column(default="")
    made_at: Mapped[datetime] = mapped_column(Instant)
    made_by: Mapped[str]

    standard: Mapped[Standard] = relationship(viewonly=True)


@certified()
class Instrument(Model):
    """A law, decree or regulation that duties come from. ``level``: national, regional, city."""

    __tablename__ = "instrument"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    title: Mapped[str]
    level: Mapped[str]
    link: Mapped[str] = mapped_column(default="")


@certified()
class SourceChange(Model):
    """An article that says something else from a day on; clauses that come from it are marked until its task is done.

    ``binds``: the categories that such clauses bound when it was recorded, as in ",HOS,CLI,"; "" for everybody.
    """

    __tablename__ = "source_change"

    id: Mapped[int] = mapped_column(primary_key=True)
    instrument_id: Mapped[int] = mapped_column(ForeignKey("instrument.id"), index=True)
    article: Mapped[str]
    from_on: Mapped[date]
    note: Mapped[str]
    binds: Mapped[str]
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[str]

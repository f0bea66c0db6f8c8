"""Tables of standards."""

from datetime import date, datetime

from sqlalchemy import ForeignKey, Index, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.people.members.models import Licence, Member
from govern.services.audit.models import certified
from govern.standards.rules.commitments import Choice, Verdict


class Checked:
    """What a checker said last; ``check_note`` says why it was returned."""

    verdict: Mapped[Verdict | None] = mapped_column(choice_type(Verdict))
    checked_at: Mapped[datetime | None] = mapped_column(Instant)
    checked_by: Mapped[str] = mapped_column(default="", server_default="")
    check_note: Mapped[str] = mapped_column(default="", server_default="")


@certified()
class MemberLetter(Model):
    """A member's letter from which the secretariat entered answers, evidence or a confirmation. Its scan is a paper."""

    __tablename__ = "standard_letter"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    dated_on: Mapped[date]
    entered_at: Mapped[datetime] = mapped_column(Instant)
    entered_by: Mapped[str]

    member: Mapped[Member] = relationship(viewonly=True)


@certified()
class Answer(Checked, Model):
    """A member's word on a clause. ``words_hash`` names the question; the newest to it counts.

    With ``letter_id``, ``given_by`` is who entered it. Only such an answer is ever deleted, when its entry is undone.
    """

    __tablename__ = "standard_answer"
    __table_args__ = (
        Index("ix_standard_answer_question", "choice", "standard_id", "member_id", "words_hash"),
        Index("ix_standard_answer_member", "member_id", "standard_id", "words_hash"),
    )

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
    letter_id: Mapped[int | None] = mapped_column(ForeignKey("standard_letter.id"))

    letter: Mapped[MemberLetter | None] = relationship(viewonly=True)
    member: Mapped[Member] = relationship(viewonly=True)
    standard: Mapped[Standard] = relationship(viewonly=True)


@certified()
class Evidence(Checked, Model):
    """What proves that a member keeps clauses: papers that hang on it, a licence, or another member that confirms.

    It covers a time, and ends on its own day; a licence has its own. ``ended_at`` without ``confirmed_at``: the other
    member said no, or was not asked any more. ``lapse_told_to``: the side of an agreement that has heard that the
    other one is out of the network.

    Evidence that is offered again gets a row, and so a verdict, of its own; ``original_id`` names its first row.
    ``member_ends_on`` and ``partner_ends_on``: the last day that each side has set by ending it, and can take back.
    ``letter_id`` and ``confirmation_letter_id``: the letters from which it, and its confirmation, were entered.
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
    lapse_told_to: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    original_id: Mapped[int | None] = mapped_column(ForeignKey("evidence.id"))
    member_ends_on: Mapped[date | None]
    partner_ends_on: Mapped[date | None]
    letter_id: Mapped[int | None] = mapped_column(ForeignKey("standard_letter.id"))
    confirmation_letter_id: Mapped[int | None] = mapped_column(ForeignKey("standard_letter.id"))

    letter: Mapped[MemberLetter | None] = relationship(foreign_keys=letter_id, viewonly=True)
    confirmation_letter: Mapped[MemberLetter | None] = relationship(foreign_keys=confirmation_letter_id, viewonly=True)
    member: Mapped[Member] = relationship(foreign_keys=member_id, viewonly=True)
    licence: Mapped[Licence | None] = relationship(viewonly=True)
    partner: Mapped[Member | None] = relationship(foreign_keys=partner_id, viewonly=True)

    def last_day_set_by(self, member_id: int | None) -> date | None:
        return self.member_ends_on if member_id == self.member_id else self.partner_ends_on


@certified()
class EvidenceClause(Model):
    """A clause that a piece of evidence serves; one may serve several, of several standards.

    ``edition_id``: in which the clause had this code; None for the editions that have ``asks_by_words``.
    """

    __tablename__ = "evidence_clause"

    evidence_id: Mapped[int] = mapped_column(ForeignKey("evidence.id"), primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    code: Mapped[str] = mapped_column(primary_key=True)
    edition_id: Mapped[int | None] = mapped_column(ForeignKey("standard_edition.id"))


class Waiting(Model):
    """So many clauses of a standard wait for the member's answer, the first of them until ``due_on``.

    Clauses are no rows, so this is counted with each answer and every day: Home and the reminders read it.
    """

    __tablename__ = "standard_waiting"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    due_on: Mapped[date]
    clauses: Mapped[int]


class Gap(Model):
    """The member has lacked the agreement that a clause needs ``since`` a day, or will lack it from that day on.

    Like ``Waiting``, this is worked out after each change and every day, for Home and the reminders to read.
    ``awaits_confirmation``: it has handed one in, which the other side has not confirmed.
    """

    __tablename__ = "standard_gap"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"), primary_key=True)
    code: Mapped[str] = mapped_column(primary_key=True)
    since: Mapped[date]
    awaits_confirmation: Mapped[bool] = mapped_column(default=False, server_default=false())


class Announcement(Model):
    """An adoption of an edition of which the members have been told. One more row has the day on which that began."""

    __tablename__ = "standard_announcement"

    key: Mapped[str] = mapped_column(primary_key=True)
    made_on: Mapped[date]


@certified()
class Standard(Model):
    """What members keep to. ``body_id``: the committee that drafts it beside the secretariat.

    ``checker_id``: whom the committee has named to check evidence and requests, beside the secretariat.
    ``review_assigned_for``: the last ``review_on`` that has become a task.
    """

    __tablename__ = "standard"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    title: Mapped[str]
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"))
    checker_id: Mapped[int | None] = mapped_column(ForeignKey("user.id"))
    review_on: Mapped[date | None]
    review_assigned_for: Mapped[date | None]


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

    ``asks_by_words``: it is from the time when answers named the words of a clause, without its test and its proof.
    ``keeps_answers``: a clause of it that only differs from the edition before in its stops is not asked again.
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
    asks_by_words: Mapped[bool] = mapped_column(default=False, server_default=false())
    keeps_answers: Mapped[bool] = mapped_column(default=True, server_default=false())

    standard: Mapped[Standard] = relationship(viewonly=True)
    revision: Mapped[Revision | None] = relationship(cascade="all, delete-orphan")
    undo_point: Mapped[UndoPoint | None] = relationship(cascade="all, delete-orphan")


class Revision(Model):
    """The next text of an edition that is a motion already, until the secretariat confirms or discards it."""

    __tablename__ = "standard_revision"

    edition_id: Mapped[int] = mapped_column(ForeignKey("standard_edition.id"), primary_key=True)
    text: Mapped[str]


class UndoPoint(Model):
    """A draft before it was last corrected or replaced. It counts only while the draft has the hash ``hash_after``."""

    __tablename__ = "standard_undo"

    edition_id: Mapped[int] = mapped_column(ForeignKey("standard_edition.id"), primary_key=True)
    text_before: Mapped[str]
    hash_after: Mapped[str]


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

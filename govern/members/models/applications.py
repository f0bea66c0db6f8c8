"""Applications for membership and the criteria they are measured by."""

from datetime import date

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.database import choice_type
from govern.extensions import Model
from govern.members.rules.admission import Finding


@certified()
class Criterion(Model):
    """One published question an applicant must answer with evidence; ``category_id`` None: every category.

    ``retired_on``: not asked from that day on; what was answered before keeps it.
    """

    __tablename__ = "criterion"

    id: Mapped[int] = mapped_column(primary_key=True)
    category_id: Mapped[int | None] = mapped_column(ForeignKey("category.id"))
    position: Mapped[int]
    question: Mapped[str]
    evidence: Mapped[str] = mapped_column(default="")
    retired_on: Mapped[date | None]


@certified(without=("contact", "email", "address"))
class Application(Model):
    """Somebody asks to become a member. Its state follows from the dates and outcomes (rules.admission.state_of).

    ``answer_on``: the last day to answer, by the rule that held when it came in. ``vote_id`` and ``appeal_vote_id`` are
    votes of the area above; ``decision`` and ``appeal_decision`` their numbers.
    """

    __tablename__ = "application"

    id: Mapped[int] = mapped_column(primary_key=True)
    number: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    contact: Mapped[str]
    email: Mapped[str]
    address: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="")
    website: Mapped[str] = mapped_column(default="")
    licence: Mapped[str] = mapped_column(default="")
    units: Mapped[int | None]
    inside_territory: Mapped[bool] = mapped_column(default=True)
    statement: Mapped[str] = mapped_column(default="")
    received_on: Mapped[date]
    answer_on: Mapped[date]
    completed_on: Mapped[date | None]
    vote_id: Mapped[int | None]
    proposed_on: Mapped[date | None]
    outcome: Mapped[str] = mapped_column(default="")
    decision: Mapped[str] = mapped_column(default="")
    decided_on: Mapped[date | None]
    reasons: Mapped[str] = mapped_column(default="")
    told_on: Mapped[date | None]
    appealed_on: Mapped[date | None]
    appeal_grounds: Mapped[str] = mapped_column(default="")
    appeal_vote_id: Mapped[int | None]
    appeal_outcome: Mapped[str] = mapped_column(default="")
    appeal_decision: Mapped[str] = mapped_column(default="")
    appeal_decided_on: Mapped[date | None]
    withdrawn_on: Mapped[date | None]
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))


@certified()
class ApplicationAnswer(Model):
    """What the applicant says to one criterion, and what the secretariat found."""

    __tablename__ = "application_answer"
    __table_args__ = (UniqueConstraint("application_id", "criterion_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    application_id: Mapped[int] = mapped_column(ForeignKey("application.id"))
    criterion_id: Mapped[int] = mapped_column(ForeignKey("criterion.id"))
    evidence: Mapped[str] = mapped_column(default="")
    finding: Mapped[Finding] = mapped_column(choice_type(Finding), default=Finding.OPEN)
    reason: Mapped[str] = mapped_column(default="")

"""Tables of cases.

They are not ``@certified()``: whoever reads the log could find a party by trying its key against the hash of a column.
The log has one hash of the whole case instead, with a salt that stays in the case (``queries.check_cases``).
"""

from datetime import date

from sqlalchemy import CheckConstraint, ForeignKey, LargeBinary
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.conduct.rules import Circle, Exclusion, Outcome, Promise, Report, Side, Source, Stance, State, Step
from govern.database import choice_type
from govern.extensions import Model
from govern.people.members.models import Member
from govern.services.audit.models import certified

_OWNED = "all, delete-orphan"


@certified()
class ConductRules(Model):
    """The by-laws' figures about complaints (row 1), once somebody has set them."""

    __tablename__ = "conduct_rules"
    __table_args__ = (CheckConstraint("id = 1", name="one_row"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    complain_months: Mapped[int]
    admit_days: Mapped[int]
    talks_days: Mapped[int]
    patient_days: Mapped[int]
    answer_days: Mapped[int]
    panel_days: Mapped[int]
    appeal_days: Mapped[int]
    hearing_days: Mapped[int]
    report_days: Mapped[int]
    preview_days: Mapped[int]
    highest_rung: Mapped[int]


class Case(Model):
    """A complaint about ``member``, or its appeal against a status or a restriction.

    ``token``, ``name``, ``email``, ``locale``: of a complainant without an account. ``told``: the member knows of it.
    ``clause`` to ``few_bound``: as it was admitted; ``question``: the key of the clause's words. ``rung``: what is
    final. ``waits_for``: whose turn it is, kept for Home; "nobody" where all of the office have a conflict.
    """

    __tablename__ = "conduct_case"

    id: Mapped[int] = mapped_column(primary_key=True)
    number: Mapped[str] = mapped_column(unique=True)
    salt: Mapped[str]
    source: Mapped[Source] = mapped_column(choice_type(Source))
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    complainant_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    status_change_id: Mapped[int | None] = mapped_column(ForeignKey("status_change.id"))
    restriction_id: Mapped[int | None] = mapped_column(ForeignKey("restriction.id"))
    token: Mapped[str | None] = mapped_column(unique=True)
    name: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    locale: Mapped[str] = mapped_column(default="")
    name_shown: Mapped[bool] = mapped_column(default=False)
    tried: Mapped[bool] = mapped_column(default=False)
    happened_on: Mapped[date]
    received_on: Mapped[date]
    told: Mapped[bool] = mapped_column(default=False)
    standard_id: Mapped[int | None] = mapped_column(ForeignKey("standard.id"))
    clause: Mapped[str] = mapped_column(default="")
    edition: Mapped[str] = mapped_column(default="")
    words: Mapped[str] = mapped_column(default="")
    question: Mapped[str] = mapped_column(default="")
    promise: Mapped[Promise | None] = mapped_column(choice_type(Promise))
    few_bound: Mapped[bool] = mapped_column(default=False)
    state: Mapped[State] = mapped_column(choice_type(State))
    round: Mapped[int] = mapped_column(default=0)
    due_on: Mapped[date | None]
    appeal_by: Mapped[date | None]
    paused_on: Mapped[date | None]
    member_says: Mapped[Stance | None] = mapped_column(choice_type(Stance))
    complainant_says: Mapped[Stance | None] = mapped_column(choice_type(Stance))
    answered: Mapped[bool] = mapped_column(default=False)
    proved: Mapped[bool] = mapped_column(default=False)
    rung: Mapped[int | None]
    final_on: Mapped[date | None]
    outcome: Mapped[Outcome | None] = mapped_column(choice_type(Outcome))
    closed_on: Mapped[date | None]
    report: Mapped[Report] = mapped_column(choice_type(Report), default=Report.NONE)
    report_text: Mapped[str] = mapped_column(default="")
    preview_by: Mapped[date | None]
    published_on: Mapped[date | None]
    exclusion: Mapped[Exclusion] = mapped_column(choice_type(Exclusion), default=Exclusion.NONE)
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))
    erased_on: Mapped[date | None]
    waits_for: Mapped[str] = mapped_column(default="", index=True)

    member: Mapped[Member] = relationship(foreign_keys=member_id, viewonly=True)
    complainant: Mapped[Member | None] = relationship(foreign_keys=complainant_id, viewonly=True)
    entries: Mapped[list["CaseEntry"]] = relationship(order_by="CaseEntry.id", cascade=_OWNED)
    sitters: Mapped[list["Sitter"]] = relationship(order_by="Sitter.id", cascade=_OWNED)
    rulings: Mapped[list["Ruling"]] = relationship(order_by="Ruling.id", cascade=_OWNED)

    @property
    def draft(self) -> "Ruling | None":
        return next((each for each in self.rulings if each.told_on is None), None)

    @property
    def told_rulings(self) -> list["Ruling"]:
        """The oldest first."""
        return [each for each in self.rulings if each.told_on is not None]


class CaseEntry(Model):
    """A step that was taken. ``side`` None: by the clock. ``about``: the names or the clause that it concerns.

    ``day``: the last day that it set.
    """

    __tablename__ = "conduct_entry"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    step: Mapped[Step] = mapped_column(choice_type(Step))
    side: Mapped[Side | None] = mapped_column(choice_type(Side))
    circle: Mapped[Circle] = mapped_column(choice_type(Circle))
    on: Mapped[date]
    by: Mapped[str] = mapped_column(default="")
    about: Mapped[str] = mapped_column(default="")
    day: Mapped[date | None]
    text: Mapped[str] = mapped_column(default="")

    files: Mapped[list["CaseFile"]] = relationship(order_by="CaseFile.id", cascade=_OWNED, lazy="selectin")


class CaseFile(Model):
    """A file of an entry. Its name is not kept, since it may tell who sent it."""

    __tablename__ = "conduct_file"

    id: Mapped[int] = mapped_column(primary_key=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("conduct_entry.id"), index=True)
    media_type: Mapped[str]
    sha256: Mapped[str]
    content: Mapped[bytes] = mapped_column(LargeBinary, deferred=True)


class Sitter(Model):
    """Somebody of a bench, or of the office who worked on the case. ``agrees``: with the present draft."""

    __tablename__ = "conduct_sitter"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    side: Mapped[Side] = mapped_column(choice_type(Side))
    out: Mapped[bool] = mapped_column(default=False)
    agrees: Mapped[bool | None]


class Ruling(Model):
    """``rules.Terms`` of a bench; a draft until ``told_on``. ``unanswered``: it rests on the papers alone."""

    __tablename__ = "conduct_ruling"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    side: Mapped[Side] = mapped_column(choice_type(Side))
    round: Mapped[int]
    rung: Mapped[int]
    reasons: Mapped[str]
    remedy: Mapped[str]
    remedy_by: Mapped[date | None]
    months: Mapped[int | None]
    departure: Mapped[str]
    stop: Mapped[str]
    claimed: Mapped[bool]
    unanswered: Mapped[bool] = mapped_column(default=False)
    signed_by: Mapped[str] = mapped_column(default="")
    told_on: Mapped[date | None]
    final_on: Mapped[date | None]
    kept_on: Mapped[date | None]
    restriction_id: Mapped[int | None] = mapped_column(ForeignKey("restriction.id"))

"""Tables of cases.

They are not ``@certified()``: whoever reads the log could find a party by trying its key against the hash of a column.
The log has one hash of the whole case instead, with a salt that stays in the case (``queries.check_cases``).
A new column is NULL in the rows that are there, so that their hashes hold.
"""

from datetime import date
from operator import attrgetter
from typing import NamedTuple

from sqlalchemy import CheckConstraint, ForeignKey, LargeBinary
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.conduct.rules.terms import (
    UNTOLD,
    WITH_DAYS,
    Circle,
    Exclusion,
    Occasion,
    Outcome,
    Promise,
    Reach,
    Report,
    Side,
    Source,
    Stance,
    State,
    Step,
    list_parties,
)
from govern.database import choice_type
from govern.extensions import Model
from govern.people.members.models import Member, Restriction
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


class Charge(NamedTuple):
    """A clause that a case is about, as it was admitted. ``question`` is the key of its words."""

    standard_id: int | None
    clause: str
    edition: str
    words: str
    question: str
    promise: Promise | None
    few_bound: bool

    @property
    def label(self) -> str:
        """What tells it from the other clauses of the case, on one line."""
        return " ".join(f"{self.clause} ({self.edition})".split())

    @property
    def shields(self) -> bool:
        return self.promise is not None and self.promise.shields


class ReportColumns:
    """The report on a final ruling. It outlives the ruling, which is erased with the papers.

    ``report_number``: under which it appears, if not that of the case. ``notice_on``: Govern itself published the
    result, because ``publish_by`` had passed or to correct a report that gave the ``former_rung``. ``revised_on``:
    what the public reads last changed. ``withdrawn_as`` and ``withdrawn_notice_on``: what a withdrawal took away.
    """

    report: Mapped[Report] = mapped_column(choice_type(Report), default=Report.NONE)
    report_text: Mapped[str] = mapped_column(default="")
    preview_by: Mapped[date | None]
    published_on: Mapped[date | None]
    publish_by: Mapped[date | None]
    notice_on: Mapped[date | None]
    former_rung: Mapped[int | None]
    revised_on: Mapped[date | None]
    report_number: Mapped[str | None]
    withdrawn_as: Mapped[Report | None] = mapped_column(choice_type(Report))
    withdrawn_notice_on: Mapped[date | None]

    @property
    def is_withdrawn(self) -> bool:
        """Whether it was public until it was kept back, and can return as it was."""
        return self.report is Report.KEPT_BACK and self.withdrawn_as is not None

    @property
    def is_public(self) -> bool:
        """Whether anybody can read the report, or at least its result."""
        return self.report is Report.PUBLISHED or self.notice_on is not None


class Case(ReportColumns, Model):
    """A complaint about ``member``, or its appeal against a status or a restriction.

    ``token``, ``name``, ``email``, ``postal_address``, ``locale``: of a complainant without an account.
    ``told``: the member may read it.
    ``clause`` to ``few_bound``: the first of its ``charges``. ``rung`` and ``cleared``: what is
    final. ``waits_for``: whose turn it is, kept for Home; "nobody" where all of the office have a conflict.
    ``successor``: the member that was made the party after a merger. ``matter``: what linked cases share.
    ``awaited``: the parties for whose answer the bench waits; ``silent``: those who let their days for it pass.
    ``covered``: the words that member and benches do not read, one a line. ``forgotten_on``: the complainant's data
    were erased on request. ``asked_step`` to ``asked_with``: what waits for a second person, with its fields as JSON.
    The report in its row is that on the complaint; ``first_rung`` is its measure once ``later_reports`` have others.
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
    exclusion: Mapped[Exclusion] = mapped_column(choice_type(Exclusion), default=Exclusion.NONE)
    vote_id: Mapped[int | None] = mapped_column(ForeignKey("vote.id"))
    erased_on: Mapped[date | None]
    waits_for: Mapped[str] = mapped_column(default="", index=True)
    successor_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    matter: Mapped[str | None] = mapped_column(index=True)
    awaited: Mapped[str | None]
    silent: Mapped[str | None]
    cleared: Mapped[str | None]
    covered: Mapped[str | None]
    forgotten_on: Mapped[date | None]
    asked_step: Mapped[Step | None] = mapped_column(choice_type(Step))
    asked_by: Mapped[int | None]
    asked_with: Mapped[str | None]
    first_rung: Mapped[int | None]
    postal_address: Mapped[str | None]

    member: Mapped[Member] = relationship(foreign_keys=member_id, viewonly=True)
    complainant: Mapped[Member | None] = relationship(foreign_keys=complainant_id, viewonly=True)
    successor: Mapped[Member | None] = relationship(foreign_keys=successor_id, viewonly=True)
    further_clauses: Mapped[list[FurtherClause]] = relationship(order_by="FurtherClause.id", cascade=_OWNED)
    later_reports: Mapped[list[LaterReport]] = relationship(order_by="LaterReport.id", cascade=_OWNED)
    entries: Mapped[list[CaseEntry]] = relationship(order_by="CaseEntry.id", cascade=_OWNED)
    sitters: Mapped[list[Sitter]] = relationship(order_by="Sitter.id", cascade=_OWNED)
    rulings: Mapped[list[Ruling]] = relationship(order_by="Ruling.id", cascade=_OWNED)

    @property
    def is_withheld(self) -> bool:
        """Whether member and benches must not learn who complained."""
        return self.token is not None and not self.name_shown

    @property
    def hides_scans(self) -> bool:
        """Whether the complainant's letters are held back at first, because a letter is signed with the name."""
        return self.is_withheld and bool(self.name)

    @property
    def is_complaint(self) -> bool:
        return self.source is not Source.SANCTION

    @property
    def parties(self) -> frozenset[Side]:
        return list_parties(self.source, is_forgotten=self.forgotten_on is not None)

    def can_post_to(self, side: Side) -> bool:
        """Return whether the secretariat can write to this party: to any member, and to a person whose postal
        address or letter it has.
        """
        if side is Side.MEMBER or self.source is Source.MEMBER or self.postal_address:
            return True
        letters = [entry for entry in self.entries if entry.is_letter and not entry.is_undone]
        return any(letter.is_complainants for letter in letters)

    @property
    def notices(self) -> list[CaseNotice]:
        """The oldest first."""
        return [notice for entry in self.entries for notice in entry.notices]

    @property
    def days_wait(self) -> bool:
        """Whether the member has days that do not run, because it has yet to be told."""
        return any(notice.occasion in WITH_DAYS for notice in self.list_untold(Side.MEMBER))

    @property
    def waiting_ruling(self) -> Ruling | None:
        """The ruling on an appeal whose measure and periods have not begun, because the member has yet to be told."""
        is_untold = any(notice.occasion is Occasion.RESULT for notice in self.list_untold(Side.MEMBER))
        if not (is_untold and self.is_complaint and self.told_rulings):
            return None
        return self.told_rulings[-1]

    def find_day_member_was_told(self, ruling: Ruling) -> date | None:
        """Return the day on which the member was told of a ruling, or None if it has yet to be."""
        announcements = [entry for entry in self.entries if entry.step is Step.RULE]
        for notice in announcements[self.told_rulings.index(ruling)].notices:
            if notice.side is Side.MEMBER:
                return notice.told_on
        # Older versions kept no notices.
        return ruling.told_on

    @property
    def entered_letters(self) -> list[CaseEntry]:
        """Those whose entry can be undone. A complaint that was entered by mistake is refused instead."""
        letters = [entry for entry in self.entries[1:] if entry.entered_by is not None]
        return [letter for letter in letters if not letter.is_undone]

    def list_untold(self, side: Side | None = None) -> list[CaseNotice]:
        """Return the notices that have yet to reach this party, or any."""
        return [notice for notice in self.notices if notice.is_untold and side in {None, notice.side}]

    @property
    def covered_words(self) -> list[str]:
        return (self.covered or "").splitlines()

    @property
    def reports(self) -> list[Reported]:
        """The report on the complaint, then one for each broken undertaking."""
        # Most cases have one round, and need no statement for this.
        return [self, *self.later_reports] if self.round else [self]

    @property
    def newest_report(self) -> Reported:
        """The one that is written, shown to the parties and published."""
        return self.reports[-1]

    @property
    def measure(self) -> int:
        """That of the report on the complaint."""
        return self.first_rung or self.rung or 0

    def number_of(self, reported: Reported) -> str:
        """Return the number by which outsiders know this report and its measure."""
        return reported.report_number or self.number

    @property
    def sanction_number(self) -> str:
        """The number by which outsiders know its gravest measure."""
        return self.number_of(max(reversed(self.reports), key=attrgetter("measure")))

    @property
    def request(self) -> CaseEntry | None:
        """The entry of what waits for a second person."""
        if self.asked_step is None:
            return None
        return [entry for entry in self.entries if entry.step is Step.REQUEST][-1]

    @property
    def party(self) -> Member:
        """The member that a measure falls on."""
        return self.successor or self.member

    @property
    def charges(self) -> list[Charge]:
        """All its clauses; none until it is admitted."""
        if not self.clause:
            return []
        rows = [self, *self.further_clauses]
        return [Charge(*attrgetter(*Charge._fields)(row)) for row in rows]

    @property
    def needs_findings(self) -> bool:
        """Whether a ruling must say which clauses were broken. A later round is only about the undertaking."""
        return bool(self.further_clauses) and not self.round

    def list_broken(self, ruling: Ruling | None = None) -> list[Charge]:
        """Return the clauses that this ruling finds broken; without one, those of which that is final."""
        finding = ruling or self
        if not finding.rung:
            return []
        cleared = (finding.cleared or "").splitlines()
        return [charge for charge in self.charges if charge.label not in cleared]

    @property
    def draft(self) -> Ruling | None:
        return next((each for each in self.rulings if each.told_on is None), None)

    @property
    def told_rulings(self) -> list[Ruling]:
        """The oldest first."""
        return [each for each in self.rulings if each.told_on is not None]

    @property
    def undertaking(self) -> Ruling:
        """The ruling that says what the member must do now. Finding an undertaking not broken leaves that one."""
        last_by_round = {ruling.round: ruling for ruling in self.told_rulings}
        return [ruling for ruling in last_by_round.values() if ruling.rung or not ruling.round][-1]

    def find_appealed(self, ruling: Ruling) -> Ruling | None:
        """Return the first panel's ruling that this one, or this draft, decides the appeal against."""
        same_round = (each for each in self.told_rulings if each.round == ruling.round)
        return next((each for each in same_round if each.side is Side.PANEL and each is not ruling), None)

    @property
    def appealed(self) -> Ruling | None:
        """The ruling that the appeal panel has before it. A sanction that was decided elsewhere has none."""
        if self.state is not State.APPEAL or not self.told_rulings:
            return None
        return self.told_rulings[-1]


class LaterReport(ReportColumns, Model):
    """The report on a broken undertaking. The first stays in the case's own row, where the log's hashes expect it."""

    __tablename__ = "conduct_report"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    round: Mapped[int]
    measure: Mapped[int]


Reported = Case | LaterReport


class FurtherClause(Model):
    """A ``Charge`` after the first. That one stays in the case's own row, where the hashes in the log expect it."""

    __tablename__ = "conduct_clause"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    standard_id: Mapped[int] = mapped_column(ForeignKey("standard.id"))
    clause: Mapped[str]
    edition: Mapped[str]
    words: Mapped[str]
    question: Mapped[str]
    promise: Mapped[Promise] = mapped_column(choice_type(Promise))
    few_bound: Mapped[bool]


class CaseEntry(Model):
    """A step that was taken. ``side`` None: by the clock. ``about``: the names or the clause that it concerns.

    ``day``: the last day that it set. ``held``: the secretariat has yet to pass it on. ``ended_link``: the hash of
    the private link that it ended. ``entered_by``: who of the secretariat entered it as its side's letter,
    ``dated_on`` that day. ``for_complainant``: such a letter as older versions stored it, under the secretariat's side.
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
    held: Mapped[bool | None]
    for_complainant: Mapped[bool | None]
    ended_link: Mapped[str | None] = mapped_column(index=True)
    entered_by: Mapped[str | None]
    dated_on: Mapped[date | None]

    files: Mapped[list[CaseFile]] = relationship(order_by="CaseFile.id", cascade=_OWNED, lazy="selectin")
    notices: Mapped[list[CaseNotice]] = relationship(
        order_by="CaseNotice.id", cascade=_OWNED, lazy="joined", back_populates="entry"
    )

    @property
    def is_letter(self) -> bool:
        return self.entered_by is not None or self.step is Step.LETTER

    @property
    def is_appeal_dated_in_time(self) -> bool:
        if self.step is not Step.APPEAL or self.is_undone or self.dated_on is None or self.day is None:
            return False
        return self.dated_on <= self.day

    @property
    def is_undone(self) -> bool:
        return self.is_letter and self.circle is Circle.OFFICE

    @property
    def is_complainants(self) -> bool:
        return self.side is Side.COMPLAINANT or bool(self.for_complainant)


class CaseNotice(Model):
    """That a party must be told of an entry, and when and how it was. Entries of older versions have none."""

    __tablename__ = "conduct_notice"

    id: Mapped[int] = mapped_column(primary_key=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("conduct_entry.id"), index=True)
    side: Mapped[Side] = mapped_column(choice_type(Side))
    occasion: Mapped[Occasion] = mapped_column(choice_type(Occasion))
    reach: Mapped[Reach] = mapped_column(choice_type(Reach))
    told_on: Mapped[date | None]

    entry: Mapped[CaseEntry] = relationship(back_populates="notices")

    @property
    def is_untold(self) -> bool:
        return self.reach in UNTOLD

    @property
    def is_routine(self) -> bool:
        return self.occasion is Occasion.NEWS and self.reach in {Reach.SENDING, Reach.EMAIL, Reach.OWN}


class CaseFile(Model):
    """A file of an entry. Its name is not kept, since it may tell who sent it.

    ``held_back``: from member and benches.
    """

    __tablename__ = "conduct_file"

    id: Mapped[int] = mapped_column(primary_key=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("conduct_entry.id"), index=True)
    media_type: Mapped[str]
    sha256: Mapped[str]
    held_back: Mapped[bool | None]
    content: Mapped[bytes] = mapped_column(LargeBinary, deferred=True)


class Sitter(Model):
    """Somebody of a bench, or of the office who worked on the case. ``agrees``: with the present draft.

    When they were appointed, a ``stand_in`` held no seat on a body for this bench, and one ``of_member`` acted for
    a member.
    """

    __tablename__ = "conduct_sitter"

    id: Mapped[int] = mapped_column(primary_key=True)
    case_id: Mapped[int] = mapped_column(ForeignKey("conduct_case.id"), index=True)
    user_id: Mapped[int] = mapped_column(ForeignKey("user.id"), index=True)
    side: Mapped[Side] = mapped_column(choice_type(Side))
    out: Mapped[bool] = mapped_column(default=False)
    agrees: Mapped[bool | None]
    stand_in: Mapped[bool | None]
    of_member: Mapped[bool | None]


class Ruling(Model):
    """``rules.Terms`` of a bench; a draft until ``told_on``. ``unanswered``: it rests on the papers alone.

    ``cleared``: the labels of the clauses that were not broken, one a line. ``silent``: who did not answer the appeal.
    ``told_how``: for each party that it calls silent, a line with the side, the ``Reach`` and the day of its notice.
    ``days_served``: how long its suspension had run when an appeal turned out to be in time, and stopped it.
    """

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
    cleared: Mapped[str | None]
    silent: Mapped[str | None]
    told_how: Mapped[str | None]
    days_served: Mapped[int | None]
    restriction_id: Mapped[int | None] = mapped_column(ForeignKey("restriction.id"))

    restriction: Mapped[Restriction | None] = relationship(viewonly=True)

    @property
    def tellings(self) -> list[tuple[Side, Reach, date]]:
        lines = [line.split() for line in (self.told_how or "").splitlines()]
        return [(Side(side), Reach(reach), date.fromisoformat(day)) for side, reach, day in lines]

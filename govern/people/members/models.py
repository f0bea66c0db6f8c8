"""The tables of members: the register itself, changes of membership, applications, and imports."""

import json
from datetime import date, datetime
from typing import Any

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, Integer, LargeBinary, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.kernel.actor import Role
from govern.people.members.rules.addresses import PostalAddress
from govern.people.members.rules.admission import Finding
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.models import certified

FIGURE = BigInteger().with_variant(Integer(), "sqlite")
"""A declared count, or a turnover."""


@certified()
class College(Model):
    """A voting chamber."""

    __tablename__ = "college"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]


@certified()
class Category(Model):
    """A kind of member; without a college its members have no vote until somebody assigns one."""

    __tablename__ = "category"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    unit: Mapped[str] = mapped_column(default="")
    college_id: Mapped[int | None] = mapped_column(ForeignKey("college.id"))

    college: Mapped[College | None] = relationship(viewonly=True)


@certified(without=("notes",))
class Member(Model):
    """A member organisation, never a person.

    ``status`` is that of today; ``StatusChange`` has that of any day. ``left_on``: its first day outside the cluster.
    ``needs_mandate``: it votes only with a resolution of its own council. ``address``: one text that was never split
    into street, postcode and town; read ``postal``. ``tax_exemption``: why its dues bear no tax, "" if they do.
    ``notes``: the secretariat's own. They may name people and must be erasable, so the log never holds them.
    """

    __tablename__ = "member"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str] = mapped_column(index=True)
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True)
    status: Mapped[MemberStatus] = mapped_column(choice_type(MemberStatus), default=MemberStatus.ACTIVE)
    joined_on: Mapped[date | None]
    left_on: Mapped[date | None] = mapped_column(index=True)
    start_up: Mapped[bool] = mapped_column(default=False)
    public_body: Mapped[bool] = mapped_column(default=False)
    needs_mandate: Mapped[bool] = mapped_column(default=False)
    website: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    address: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="")
    buyer_reference: Mapped[str] = mapped_column(default="")
    street: Mapped[str] = mapped_column(default="", server_default="")
    postcode: Mapped[str] = mapped_column(default="", server_default="")
    town: Mapped[str] = mapped_column(default="", server_default="")
    tax_number: Mapped[str] = mapped_column(default="", server_default="")
    tax_exemption: Mapped[str] = mapped_column(default="", server_default="")
    notes: Mapped[str] = mapped_column(default="", server_default="")
    # To whom its invoices are made out. Each that is empty means the member's own.
    billing_name: Mapped[str] = mapped_column(default="", server_default="")
    billing_address: Mapped[str] = mapped_column(default="", server_default="")
    billing_country: Mapped[str] = mapped_column(default="", server_default="")
    billing_tax_number: Mapped[str] = mapped_column(default="", server_default="")

    licences: Mapped[list[Licence]] = relationship(order_by="Licence.number, Licence.id", viewonly=True)
    sites: Mapped[list[Site]] = relationship(order_by="Site.name, Site.id", viewonly=True)
    unit_reports: Mapped[list[UnitReport]] = relationship(order_by="UnitReport.year.desc()", viewonly=True)
    contacts: Mapped[list[Contact]] = relationship(order_by="Contact.name, Contact.id", viewonly=True)
    category: Mapped[Category] = relationship(viewonly=True)

    @property
    def billed_name(self) -> str:
        return self.billing_name or self.name

    @property
    def billed_tax_number(self) -> str:
        return self.billing_tax_number or self.tax_number

    @property
    def billed_postal(self) -> PostalAddress:
        """Where its invoices and reminders go."""
        if not self.billing_address:
            return self.postal
        return PostalAddress(country=self.billing_country or self.country, typed=self.billing_address)

    @property
    def postal(self) -> PostalAddress:
        return PostalAddress(self.street, self.postcode, self.town, self.country, typed=self.address)


@certified()
class Site(Model):
    """A place where a member works. ``jurisdiction``: the authority whose licences and ordinances apply there."""

    __tablename__ = "site"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    name: Mapped[str]
    address: Mapped[str] = mapped_column(default="")
    inside_territory: Mapped[bool] = mapped_column(default=True)
    jurisdiction: Mapped[str] = mapped_column(default="")
    valid_from: Mapped[date | None]
    valid_to: Mapped[date | None]

    def is_open_on(self, day: date) -> bool:
        has_opened = self.valid_from is None or self.valid_from <= day
        has_closed = self.valid_to is not None and self.valid_to < day
        return has_opened and not has_closed


@certified()
class Licence(Model):
    """A licence or accreditation of a member. ``not_renewed``: the reason why no renewal is expected, if so."""

    __tablename__ = "licence"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    number: Mapped[str]
    issuer: Mapped[str] = mapped_column(default="")
    scope: Mapped[str] = mapped_column(default="")
    kind: Mapped[str] = mapped_column(default="")
    document: Mapped[str] = mapped_column(default="")
    valid_from: Mapped[date | None]
    valid_to: Mapped[date | None]
    not_renewed: Mapped[str] = mapped_column(default="", server_default="")


@certified()
class LicenceRenewal(Model):
    """A licence that takes the place of an earlier one."""

    __tablename__ = "licence_renewal"

    licence_id: Mapped[int] = mapped_column(ForeignKey("licence.id"), primary_key=True)
    renews_id: Mapped[int] = mapped_column(ForeignKey("licence.id"), unique=True)


@certified()
class UnitReport(Model):
    """Declared units of a member (beds, rooms, staff) for a year; the tariff reads them.

    ``former_count``: what it counts, if the member has since moved to a category that counts something else.
    """

    __tablename__ = "unit_report"
    __table_args__ = (UniqueConstraint("member_id", "year"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    year: Mapped[int]
    units: Mapped[int] = mapped_column(FIGURE)
    former_count: Mapped[str] = mapped_column(default="", server_default="")
    evidence: Mapped[str] = mapped_column(default="")
    reported_on: Mapped[date]


class Contact(Model):
    """A person whom a member list names and who has no account or rights yet.

    ``role``: the role the list gives the person; None for a mere contact person. The row is deleted once the person is
    appointed, or when the import that brought it is undone.
    """

    __tablename__ = "contact"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    run_id: Mapped[int] = mapped_column(ForeignKey("import_run.id"), index=True)
    name: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    role: Mapped[Role | None] = mapped_column(choice_type(Role))

    member: Mapped[Member] = relationship(viewonly=True)
    run: Mapped[ImportRun] = relationship(viewonly=True)


@certified()
class MembershipClass(Model):
    """A kind of membership with its rights: full, guest, supporting. ``guest_months`` 0: without end."""

    __tablename__ = "membership_class"
    __table_args__ = (CheckConstraint("guest_months >= 0", name="months"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    votes: Mapped[bool] = mapped_column(default=True)
    fee_exempt: Mapped[bool] = mapped_column(default=False)
    guest_months: Mapped[int] = mapped_column(default=0)
    note: Mapped[str] = mapped_column(default="")


@certified()
class ClassAssignment(Model):
    """The class of a member from a day on, until the next one begins; without any, a member has every right.

    ``until``: the last day a guest was promised; a new class is due then, rights do not change by themselves.
    """

    __tablename__ = "class_assignment"
    __table_args__ = (Index("ix_class_assignment_member", "member_id", "valid_from"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    class_id: Mapped[int] = mapped_column(ForeignKey("membership_class.id"))
    valid_from: Mapped[date]
    until: Mapped[date | None]
    reason: Mapped[str] = mapped_column(default="")
    document: Mapped[str] = mapped_column(default="")


@certified()
class CategoryAssignment(Model):
    """The category of a member from a day on, until the next one begins. The first holds from ``date.min``.

    Only a member whose category has changed from a day has any. Its own row holds the category of today.
    """

    __tablename__ = "category_assignment"
    __table_args__ = (Index("ix_category_assignment_member", "member_id", "valid_from", unique=True),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    valid_from: Mapped[date]

    category: Mapped[Category] = relationship(lazy="joined", innerjoin=True, viewonly=True)


@certified()
class StatusChange(Model):
    """One change of a member's status. The newest that has begun applies. A corrected resignation is replaced."""

    __tablename__ = "status_change"
    __table_args__ = (Index("ix_status_change_member", "member_id", "valid_from"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    before: Mapped[MemberStatus] = mapped_column(choice_type(MemberStatus))
    status: Mapped[MemberStatus] = mapped_column(choice_type(MemberStatus))
    valid_from: Mapped[date]
    notice_on: Mapped[date | None]
    reason: Mapped[str]
    document: Mapped[str] = mapped_column(default="")
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    recorded_by: Mapped[int]


@certified()
class Restriction(Model):
    """A member keeps its status but not its vote for a while, by a decision; ``lifted_on``: it ended earlier."""

    __tablename__ = "restriction"
    __table_args__ = (Index("ix_restriction_member", "member_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    valid_from: Mapped[date]
    valid_to: Mapped[date | None]
    reason: Mapped[str]
    document: Mapped[str]
    lifted_on: Mapped[date | None]


@certified()
class Succession(Model):
    """One member was merged into another on a day; the history of both stays, open dues are the successor's."""

    __tablename__ = "succession"

    id: Mapped[int] = mapped_column(primary_key=True)
    from_id: Mapped[int] = mapped_column(ForeignKey("member.id"), unique=True)
    to_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    on: Mapped[date]
    reason: Mapped[str]
    document: Mapped[str]

    absorbed: Mapped[Member] = relationship(foreign_keys=from_id, viewonly=True)
    successor: Mapped[Member] = relationship(foreign_keys=to_id, viewonly=True)


@certified()
class MembershipRules(Model):
    """The by-laws' figures about membership, in one row. Until it exists, the defaults of ``ByLaws`` apply.

    ``contact_months`` is None in a row that was saved without it, and then has its default too.
    """

    __tablename__ = "membership_rules"
    __table_args__ = (CheckConstraint("id = 1", name="one_row"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    decision_months: Mapped[int] = mapped_column(default=3)
    appeal_days: Mapped[int] = mapped_column(default=30)
    notice_months: Mapped[int] = mapped_column(default=0)
    change_days: Mapped[int] = mapped_column(default=15)
    inside_percent: Mapped[int] = mapped_column(default=80)
    open_to_public: Mapped[bool] = mapped_column(default=True)
    contact_months: Mapped[int | None]


@certified()
class CompositionMinimum(Model):
    """At least so many members of a category, if ``scope`` is given only those with a valid licence of that scope."""

    __tablename__ = "composition_minimum"
    __table_args__ = (CheckConstraint("least > 0", name="positive"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    label: Mapped[str]
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    scope: Mapped[str] = mapped_column(default="")
    least: Mapped[int]


@certified()
class CompositionAlert(Model):
    """A minimum has not been met since a day, which was announced once. ``ended_on``: it is met again."""

    __tablename__ = "composition_alert"
    __table_args__ = (UniqueConstraint("minimum_id", "since"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    minimum_id: Mapped[int] = mapped_column(ForeignKey("composition_minimum.id"))
    since: Mapped[date]
    found: Mapped[int]
    cause: Mapped[str] = mapped_column(default="")
    ended_on: Mapped[date | None]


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


@certified(without=("contact", "email", "address", "street", "postcode", "town", "tax_number"))
class Application(Model):
    """An organisation's request to become a member. Its state is derived by ``rules.admission.state_of``.

    ``answer_on``: the last day to answer, under the rule in force when it came in. ``appeal_on``: the last day to
    appeal, as the applicant was told. ``vote_id`` and ``appeal_vote_id`` refer to the package of votes; ``decision``
    and ``appeal_decision`` are the numbers of their decisions.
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
    units: Mapped[int | None] = mapped_column(FIGURE)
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
    appeal_on: Mapped[date | None]
    appealed_on: Mapped[date | None]
    appeal_grounds: Mapped[str] = mapped_column(default="")
    appeal_vote_id: Mapped[int | None]
    appeal_outcome: Mapped[str] = mapped_column(default="")
    appeal_decision: Mapped[str] = mapped_column(default="")
    appeal_decided_on: Mapped[date | None]
    withdrawn_on: Mapped[date | None]
    member_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    street: Mapped[str] = mapped_column(default="", server_default="")
    postcode: Mapped[str] = mapped_column(default="", server_default="")
    town: Mapped[str] = mapped_column(default="", server_default="")
    tax_number: Mapped[str] = mapped_column(default="", server_default="")

    category: Mapped[Category] = relationship(viewonly=True)

    @property
    def postal(self) -> PostalAddress:
        return PostalAddress(self.street, self.postcode, self.town, self.country, typed=self.address)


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

    criterion: Mapped[Criterion] = relationship(viewonly=True)


@certified(without=("content", "refused_rows"))
class ImportRun(Model):
    """One import of a member file: uploaded to be checked, then applied; an applied one can be undone as a whole.

    ``content`` waits here between check and application and is dropped then; ``mapping`` is the map given with it.
    ``refused_rows``: [row, field, why] of what was left out, as stored messages.
    ``fees``: by code of category, the amount that the file gave all its members; the first fee scale proposes it.
    """

    __tablename__ = "import_run"

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    file_name: Mapped[str]
    file_hash: Mapped[str]
    at: Mapped[datetime] = mapped_column(Instant)
    user_id: Mapped[int]
    mapping: Mapped[str] = mapped_column(default="{}")
    content: Mapped[bytes | None] = mapped_column(LargeBinary)
    created: Mapped[int] = mapped_column(default=0)
    changed: Mapped[int] = mapped_column(default=0)
    unchanged: Mapped[int] = mapped_column(default=0)
    refused: Mapped[int] = mapped_column(default=0)
    refused_rows: Mapped[str] = mapped_column(default="[]", server_default="[]")
    fees: Mapped[str] = mapped_column(default="{}", server_default="{}")
    applied_at: Mapped[datetime | None] = mapped_column(Instant)
    undone_at: Mapped[datetime | None] = mapped_column(Instant)

    @property
    def given(self) -> dict[str, Any]:
        return dict(json.loads(self.mapping))

    @property
    def imported_at(self) -> datetime | None:
        return self.applied_at

    @property
    def row_count(self) -> int:
        return self.created + self.changed


class ImportChange(Model):
    """What one row of an import did, so that it can be undone: ``before`` is empty for a created member."""

    __tablename__ = "import_change"
    __table_args__ = (Index("ix_import_change_run", "run_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    run_id: Mapped[int] = mapped_column(ForeignKey("import_run.id"))
    object_kind: Mapped[str]
    object_id: Mapped[int]
    before: Mapped[str] = mapped_column(default="")
    after: Mapped[str]


class ImportProgress(Model):
    """How far the worker is with an import it applies; ``fault``: why nothing was written."""

    __tablename__ = "import_progress"

    run_id: Mapped[int] = mapped_column(ForeignKey("import_run.id"), primary_key=True)
    skip_refused: Mapped[bool] = mapped_column(default=False)
    done: Mapped[int] = mapped_column(default=0)
    total: Mapped[int] = mapped_column(default=0)
    fault: Mapped[str] = mapped_column(default="")
    finished: Mapped[bool] = mapped_column(default=False)


class SavedMapping(Model):
    """Which column of a file holds which field, kept for files with the same headings."""

    __tablename__ = "saved_mapping"
    __table_args__ = (UniqueConstraint("kind", "name"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    name: Mapped[str]
    mapping: Mapped[str]

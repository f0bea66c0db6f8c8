"""Tariffs, assessments, payments, reliefs. Amounts are minor units of the cluster's currency."""

import json
from collections.abc import Mapping
from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ColumnElement, ForeignKey, Index, UniqueConstraint, false, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.declarations import DeclarationState, ReliefKind, RequestState
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.models import Instalment, Invoice
from govern.kernel.canonical import canonical_text
from govern.kernel.messages import packed, unpacked
from govern.people.members.models import Member
from govern.services.audit.models import certified


@certified()
class Tariff(Model):
    """A version of the dues scale, adopted by a decision and valid from a fiscal year on.

    ``half_after_month`` 0: who joins during the year pays it in full. ``category_cap`` is a fraction, "" for none.
    """

    __tablename__ = "tariff"
    __table_args__ = (UniqueConstraint("from_year", "version", name="uq_tariff_version"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    from_year: Mapped[int]
    # Above 1 for a correction, which stands beside the tariff that it corrects and may have the same first year.
    version: Mapped[int] = mapped_column(default=1, server_default="1")
    currency: Mapped[str]
    adopted_by: Mapped[str] = mapped_column(default="")
    due_month: Mapped[int] = mapped_column(default=2)
    due_day: Mapped[int] = mapped_column(default=28)
    start_up_years: Mapped[int] = mapped_column(default=3)
    reminder_days: Mapped[str] = mapped_column(default="15,45,75")
    suspend_after_days: Mapped[int] = mapped_column(default=90)
    exclude_after_days: Mapped[int] = mapped_column(default=180)
    category_cap: Mapped[str] = mapped_column(default="1/3")
    half_after_month: Mapped[int] = mapped_column(default=7)
    half_after_day: Mapped[int] = mapped_column(default=1)
    joining_fees: Mapped[int] = mapped_column(default=1)


NEWEST_TARIFF_FIRST = (Tariff.from_year.desc(), Tariff.version.desc())


@certified()
class TariffRule(Model):
    """What members of one category pay: fixed + units x per unit, at most the cap (0 = no cap)."""

    __tablename__ = "tariff_rule"
    __table_args__ = (
        UniqueConstraint("tariff_id", "category_id"),
        CheckConstraint("fixed_minor >= 0 AND per_unit_minor >= 0 AND cap_minor >= 0", name="not_negative"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    tariff_id: Mapped[int] = mapped_column(ForeignKey("tariff.id"))
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    unit: Mapped[str] = mapped_column(default="")
    fixed_minor: Mapped[int] = mapped_column(BigInteger)
    per_unit_minor: Mapped[int] = mapped_column(BigInteger)
    cap_minor: Mapped[int] = mapped_column(BigInteger, default=0)


@certified()
class WeightBand(Model):
    """Votes by yearly dues: a member whose dues are below the limit has ``votes``; an empty limit is the top band."""

    __tablename__ = "weight_band"

    id: Mapped[int] = mapped_column(primary_key=True)
    tariff_id: Mapped[int] = mapped_column(ForeignKey("tariff.id"), index=True)
    below_minor: Mapped[int | None] = mapped_column(BigInteger)
    votes: Mapped[int]


@certified()
class Assessment(Model):
    """What a member owes for a year, with the computation as it was made (canonical JSON).

    ``relieved_minor``: what it would owe more without its reliefs.
    """

    __tablename__ = "assessment"
    __table_args__ = (UniqueConstraint("member_id", "year"), CheckConstraint("amount_minor >= 0", name="not_negative"))

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    year: Mapped[int] = mapped_column(index=True)
    tariff_id: Mapped[int] = mapped_column(ForeignKey("tariff.id"))
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    relieved_minor: Mapped[int] = mapped_column(BigInteger, default=0, server_default="0")
    computation: Mapped[str]
    assessed_at: Mapped[datetime] = mapped_column(Instant)
    # The day from which releases up to 0.6.0 charged a new member. Their register has the day on which it paid.
    joined_on: Mapped[date | None]
    # Of dues by the month, quarter or half-year: canonical JSON, a list of [period, minor units].
    prices: Mapped[str | None]

    @property
    def period_prices(self) -> dict[int, int]:
        return dict(json.loads(self.prices or "[]"))

    @period_prices.setter
    def period_prices(self, prices: Mapping[int, int]) -> None:
        self.prices = canonical_text(list(prices.items())) if prices else None


@certified(without=("reference_wording",))
class Payment(Model):
    """Money received from or for a member. Which invoices it settles is derived; see ``NamedInvoice``.

    One that was returned by the bank or recorded wrongly is taken back from ``reversed_on`` by a reversing entry.
    """

    __tablename__ = "payment"
    __table_args__ = (Index("ix_payment_member", "member_id"), CheckConstraint("amount_minor > 0", name="positive"))

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    received_on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    reference: Mapped[str] = mapped_column(default="")
    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"))
    reversed_on: Mapped[date | None]
    reversal_entry_id: Mapped[int | None] = mapped_column(ForeignKey("entry.id"))
    # The kind and values of the reference (see ledger.rules.booking_texts); None in rows of earlier versions.
    reference_wording: Mapped[str | None]

    member: Mapped[Member] = relationship(viewonly=True)

    # Set where this is no money, but the credit of a discount for paying early.
    discount: Mapped[EarlyDiscount | None] = relationship(viewonly=True)


@certified()
class AccountMovement(Model):
    """What else moves a member's account. It never changes: a counter-movement of the opposite amount undoes it.

    ``amount_minor``: what the member owes more, or below 0 less; of a deferral what it is asked less until ``last_on``.
    A write-off and a recovery name the invoice, a move the successor, on whose account it counts the other way round.
    """

    __tablename__ = "account_movement"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    kind: Mapped[MovementKind] = mapped_column(choice_type(MovementKind))
    on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    text: Mapped[str]
    last_on: Mapped[date | None]
    invoice_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), index=True)
    successor_id: Mapped[int | None] = mapped_column(ForeignKey("member.id"))
    relief_id: Mapped[int | None] = mapped_column(ForeignKey("relief.id"))
    entry_id: Mapped[int | None] = mapped_column(ForeignKey("entry.id"))
    reverses_id: Mapped[int | None] = mapped_column(ForeignKey("account_movement.id"), unique=True)

    counter: Mapped[AccountMovement | None] = relationship(viewonly=True, uselist=False)

    @property
    def can_be_reversed(self) -> bool:
        """Moves follow their merger, and a refund that is asked back its invoice."""
        follows = self.kind in (MovementKind.MOVE, MovementKind.RECLAIMED)
        return not follows and self.reverses_id is None and self.counter is None


@certified()
class Recovery(Model):
    """The payment and the write-off that a movement of kind recovery stands on. It is undone with either."""

    __tablename__ = "recovery"

    movement_id: Mapped[int] = mapped_column(ForeignKey("account_movement.id"), primary_key=True)
    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), index=True)
    write_off_id: Mapped[int] = mapped_column(ForeignKey("account_movement.id"), index=True)


@certified()
class NamedInvoice(Model):
    """The invoice that the money of an entry pays before any other. It books nothing, and can be changed."""

    __tablename__ = "named_invoice"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), index=True)


@certified()
class Deduction(Model):
    """The bank fee or withheld tax by which a payment came short. It stands and falls with the payment.

    A fee that needs a second person has a relief, and no movement until that is approved.
    """

    __tablename__ = "deduction"

    id: Mapped[int] = mapped_column(primary_key=True)
    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), unique=True)
    movement_id: Mapped[int | None] = mapped_column(ForeignKey("account_movement.id"))
    relief_id: Mapped[int | None] = mapped_column(ForeignKey("relief.id"))


@certified()
class SmallAmount(Model):
    """Arrears of no more than this have no consequences, from ``valid_from`` on. A change adds a row.

    Without that day it is only proposed: with the first tariff (``draft_id``), or else to a second person.
    """

    __tablename__ = "small_amount"

    id: Mapped[int] = mapped_column(primary_key=True)
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    valid_from: Mapped[date | None]
    draft_id: Mapped[int | None] = mapped_column(ForeignKey("tariff_draft.id"), unique=True)
    asked_by_id: Mapped[int]
    asked_by: Mapped[str]
    refused_on: Mapped[date | None]


class OpenItem(Model):
    """A ``rules.account.Item`` from ``first_on`` until the day before ``until_on``, kept so that lists can be sorted.

    Only ``actions.accounts`` writes it, from the facts; ``govern check`` reckons it again. ``member_id``: who owes it.
    """

    __tablename__ = "open_item"
    __table_args__ = (
        Index(
            "ix_open_item_due",
            "due_on",
            "invoice_id",
            "until_on",
            "first_on",
            "open_minor",
            "asked_minor",
            "to_pay_minor",
        ),
        Index("ix_open_item_instalment", "instalment_id"),
        Index("ix_open_item_invoice", "invoice_id", "until_on"),
    )

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    first_on: Mapped[date] = mapped_column(primary_key=True)
    until_on: Mapped[date]
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"), primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"))
    due_on: Mapped[date]
    open_minor: Mapped[int] = mapped_column(BigInteger)
    asked_minor: Mapped[int] = mapped_column(BigInteger)
    to_pay_minor: Mapped[int] = mapped_column(BigInteger)
    deferred_until: Mapped[date | None]
    collect_on: Mapped[date | None]
    held: Mapped[bool]

    member: Mapped[Member] = relationship(lazy="joined", innerjoin=True)
    invoice: Mapped[Invoice] = relationship(lazy="joined", innerjoin=True)
    instalment: Mapped[Instalment] = relationship(lazy="joined", innerjoin=True)


class Credit(Model):
    """What a member had paid beyond its invoices; kept as ``OpenItem`` is."""

    __tablename__ = "member_credit"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    first_on: Mapped[date] = mapped_column(primary_key=True)
    until_on: Mapped[date]
    minor: Mapped[int] = mapped_column(BigInteger)


class AccountNotice(Model):
    """A change of an account that its member was told of, kept so that the email can be worded again as it leaves.

    ``words``: subject and text as messages (JSON). ``had_vote``: dues let the member vote before the change.
    """

    __tablename__ = "account_notice"
    __table_args__ = (UniqueConstraint("cause", "member_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    cause: Mapped[str | None]
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    on: Mapped[date]
    had_vote: Mapped[bool]
    words: Mapped[str]

    def say(self, subject: str, text: str) -> None:
        self.words = json.dumps({"subject": packed(subject), "text": packed(text)})

    @property
    def subject(self) -> str:
        subject: str = unpacked(json.loads(self.words)["subject"])
        return subject

    @property
    def text(self) -> str:
        # Releases up to 0.5.0 stored this promise, which an email without its file would break.
        words = self.words.replace("Bill %(number)s is attached.", "This is bill %(number)s.")
        text: str = unpacked(json.loads(words)["text"])
        return text


class ToldVote(Model):
    """Whether dues let a member vote, as it was last told or first seen.

    ``announced_vote``: what a notice that was dated ahead has said of ``announced_on``.
    """

    __tablename__ = "told_vote"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    has_vote: Mapped[bool]
    announced_on: Mapped[date | None]
    announced_vote: Mapped[bool | None]

    def known_on(self, day: date) -> bool:
        """Whether the member has reason to think that it can vote on ``day``."""
        if self.announced_on is not None and self.announced_on <= day:
            return bool(self.announced_vote)
        return self.has_vote


class ReminderRuleStart(Model):
    """The day from which a debt needs a reminder to cost the vote. A cluster that always had this rule has no row.

    The migration leaves the day empty, and the upgrade fills it in.
    """

    __tablename__ = "reminder_rule_start"

    id: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    first_on: Mapped[date | None]


class ToldSuspension(Model):
    """A debt for which a member had been told of its suspension before that day. It counts as reminded."""

    __tablename__ = "told_suspension"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"), primary_key=True)
    reminded_on: Mapped[date]


@certified()
class EarlyDiscount(Model):
    """The credit for paying early: kept as a payment that came from no bank, so that it settles like one."""

    __tablename__ = "early_discount"

    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), primary_key=True)
    offer_id: Mapped[int] = mapped_column(ForeignKey("early_offer.id"), index=True)


@certified()
class Reminder(Model):
    """A reminder sent for an instalment at a level (1, 2, 3)."""

    __tablename__ = "reminder"
    __table_args__ = (UniqueConstraint("instalment_id", "level"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"))
    level: Mapped[int]
    sent_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class TariffDraft(Model):
    """A tariff being written (govern-tariff/1): in force once ``tariff_id`` is set, by the decision it names there.

    ``proposed_at``: when it was first put to a vote; it never changes after that.
    """

    __tablename__ = "tariff_draft"

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    from_year: Mapped[int]
    document: Mapped[str]
    author_id: Mapped[int]
    drafted_at: Mapped[datetime] = mapped_column(Instant)
    discarded_at: Mapped[datetime | None] = mapped_column(Instant)
    tariff_id: Mapped[int | None] = mapped_column(ForeignKey("tariff.id"), unique=True)
    proposed_at: Mapped[datetime | None] = mapped_column(Instant)


@certified()
class TariffCorrection(Model):
    """A request to put a draft in force for a year that is billed already. It takes a second person."""

    __tablename__ = "tariff_correction"

    id: Mapped[int] = mapped_column(primary_key=True)
    draft_id: Mapped[int] = mapped_column(ForeignKey("tariff_draft.id"), index=True)
    adopted_by: Mapped[str]
    reason: Mapped[str]
    asked_by_id: Mapped[int]
    asked_by: Mapped[str]
    closed_at: Mapped[datetime | None] = mapped_column(Instant)
    agreed_by: Mapped[str] = mapped_column(default="")

    draft: Mapped[TariffDraft] = relationship(lazy="joined", innerjoin=True)


@certified()
class KeptInvoice(Model):
    """An invoice that is to stay as it is, for as long as the tariff gives this other amount and first due day."""

    __tablename__ = "kept_invoice"

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), primary_key=True)
    calculated_minor: Mapped[int] = mapped_column(BigInteger)
    due_on: Mapped[date]


class YearToCorrect(Model):
    """A year in which invoices differ from the tariff, kept so that Home need not calculate everybody's dues."""

    __tablename__ = "year_to_correct"

    year: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)


@certified()
class TariffDocument(Model):
    """The whole text of an adopted tariff; what it is computed from. It never changes."""

    __tablename__ = "tariff_document"

    tariff_id: Mapped[int] = mapped_column(ForeignKey("tariff.id"), primary_key=True)
    document: Mapped[str]
    valid_to: Mapped[date | None]


@certified()
class AssessmentVotes(Model):
    __tablename__ = "assessment_votes"
    __table_args__ = (CheckConstraint("votes >= 0", name="not_negative"),)

    assessment_id: Mapped[int] = mapped_column(ForeignKey("assessment.id"), primary_key=True)
    votes: Mapped[int]
    # Where they change during the year: canonical JSON, a list of [day of a change, votes before it], oldest first.
    earlier: Mapped[str | None]


@certified()
class UnitDeclaration(Model):
    """A figure or fact a member declares for a year (``unit``: its name in the tariff); only approved ones bill.

    ``lasts``: a fact such as the country or the day of founding, which holds for later years too until it changes.
    ``label``: what people called it when it was given; "" in rows that are older than labels.
    """

    __tablename__ = "unit_declaration"
    __table_args__ = (
        Index("ix_unit_declaration_member", "member_id", "year"),
        Index(
            "uq_unit_declaration_approved",
            "member_id",
            "year",
            "unit",
            unique=True,
            sqlite_where=text("state = 'approved'"),
            postgresql_where=text("state = 'approved'"),
        ),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    year: Mapped[int]
    unit: Mapped[str]
    label: Mapped[str] = mapped_column(default="", server_default="")
    value: Mapped[str]
    lasts: Mapped[bool] = mapped_column(default=False, server_default=false())
    evidence: Mapped[str] = mapped_column(default="")
    declared_on: Mapped[date]
    declared_by_id: Mapped[int]
    declared_by: Mapped[str]
    state: Mapped[DeclarationState] = mapped_column(choice_type(DeclarationState))
    decided_by_id: Mapped[int | None]
    decided_by: Mapped[str] = mapped_column(default="")
    decided_on: Mapped[date | None]
    remark: Mapped[str] = mapped_column(default="")
    # The day of ``year`` from which it holds; None for all of it.
    valid_from: Mapped[date | None]

    member: Mapped[Member] = relationship(viewonly=True)


FORMER_CLASS = "class of membership"
"""The ``unit`` under which a member's class is kept among its former figures. No figure has spaces in its name."""


@certified()
class FormerFigure(Model):
    """What a figure was before it changed on ``until_on``, back to the change before or to the start of that year."""

    __tablename__ = "former_figure"

    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    unit: Mapped[str] = mapped_column(primary_key=True)
    until_on: Mapped[date] = mapped_column(primary_key=True)
    value: Mapped[str]

    @classmethod
    def is_of(cls, year: int) -> ColumnElement[bool]:
        return cls.until_on.between(date(year, 1, 1), date(year, 12, 31))


@certified()
class Relief(Model):
    """Less to pay, or more time, for one member until it ends by itself; in force once a second person approved it.

    ``percent`` or ``amount_minor`` says how much where the kind has a size; the other is 0. A plan has so many monthly
    ``parts`` from ``valid_from`` on, and the sum it spreads.
    """

    __tablename__ = "relief"
    __table_args__ = (
        Index("ix_relief_member", "member_id"),
        CheckConstraint("percent BETWEEN 0 AND 100 AND amount_minor >= 0", name="size"),
        CheckConstraint("valid_to >= valid_from", name="period"),
        CheckConstraint("approved_by_id IS NULL OR approved_by_id <> proposed_by_id", name="two_persons"),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    kind: Mapped[ReliefKind] = mapped_column(choice_type(ReliefKind))
    percent: Mapped[int] = mapped_column(default=0)
    amount_minor: Mapped[int] = mapped_column(BigInteger, default=0)
    parts: Mapped[int] = mapped_column(default=0, server_default="0")
    valid_from: Mapped[date]
    valid_to: Mapped[date]
    reason: Mapped[str]
    proposed_by_id: Mapped[int]
    proposed_by: Mapped[str]
    proposed_at: Mapped[datetime] = mapped_column(Instant)
    approved_by_id: Mapped[int | None]
    approved_by: Mapped[str] = mapped_column(default="")
    approved_at: Mapped[datetime | None] = mapped_column(Instant)
    refused_at: Mapped[datetime | None] = mapped_column(Instant)

    member: Mapped[Member] = relationship()


@certified()
class ReductionRequest(Model):
    """Why a relief of kind write-off is asked for, and of which bill. Those of releases up to 0.5.0 have no row.

    ``was_due``: all of the amount had fallen due when it was asked for.
    """

    __tablename__ = "reduction_request"

    relief_id: Mapped[int] = mapped_column(ForeignKey("relief.id"), primary_key=True, autoincrement=False)
    cause: Mapped[Cause] = mapped_column(choice_type(Cause))
    invoice_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"))
    was_due: Mapped[bool]


@certified()
class ForgivenAlone(Model):
    """An entry by which one person lowered a member's debt, with what was true on that day.

    ``restored_vote`` and ``is_own_member`` are None for entries of releases up to 0.5.0. ``relief_id``: the request
    that nobody was left to answer.
    """

    __tablename__ = "forgiven_alone"

    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"), primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    cause: Mapped[Cause] = mapped_column(choice_type(Cause))
    on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    reason: Mapped[str]
    forgiven_by: Mapped[str]
    restored_vote: Mapped[bool | None]
    is_own_member: Mapped[bool | None]
    relief_id: Mapped[int | None] = mapped_column(ForeignKey("relief.id"))


@certified()
class InvoicePlan(Model):
    """The instalments of one invoice that a relief of kind plan proposes; once approved they are its own.

    ``parts``: canonical JSON, a list of [due day, minor units].
    """

    __tablename__ = "invoice_plan"

    relief_id: Mapped[int] = mapped_column(ForeignKey("relief.id"), primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), index=True)
    parts: Mapped[str]

    @property
    def instalments(self) -> list[tuple[date, int]]:
        """(due day, minor units) of each part."""
        return [(date.fromisoformat(day), minor) for day, minor in json.loads(self.parts)]


@certified()
class DuesRequest(Model):
    """What a member in arrears asks for: to pay in monthly parts, or not all of it for a time.

    The first person of two makes a relief of it (``relief_id``); ``closed_at``: declined with a remark, or withdrawn.
    """

    __tablename__ = "dues_request"
    __table_args__ = (Index("ix_dues_request_member", "member_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    kind: Mapped[ReliefKind] = mapped_column(choice_type(ReliefKind))
    parts: Mapped[int] = mapped_column(default=0)
    percent: Mapped[int] = mapped_column(default=0)
    valid_from: Mapped[date]
    valid_to: Mapped[date]
    reason: Mapped[str]
    asked_by_id: Mapped[int]
    asked_by: Mapped[str]
    asked_at: Mapped[datetime] = mapped_column(Instant)
    relief_id: Mapped[int | None] = mapped_column(ForeignKey("relief.id"), unique=True)
    closed_at: Mapped[datetime | None] = mapped_column(Instant)
    closed_by: Mapped[str] = mapped_column(default="")
    remark: Mapped[str] = mapped_column(default="")

    member: Mapped[Member] = relationship(viewonly=True)
    relief: Mapped[Relief | None] = relationship()

    @property
    def state(self) -> RequestState:
        """Where the member's request stands. Once a relief is proposed for it, it follows the answer to that."""
        if self.closed_at is not None:
            # The secretariat must give a reason for declining; a member withdraws without one.
            return RequestState.DECLINED if self.remark else RequestState.WITHDRAWN
        if self.relief is None:
            return RequestState.ASKED
        if self.relief.approved_at is not None:
            return RequestState.GRANTED
        return RequestState.PROPOSED if self.relief.refused_at is None else RequestState.DECLINED


@certified()
class EarlierBilling(Model):
    """The member was invoiced for this year before Govern. Its dues can be calculated, but are not asked for again."""

    __tablename__ = "earlier_billing"

    year: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True)
    # Where only the first periods were invoiced, the first day of those that Govern asks for.
    resumes_on: Mapped[date | None]

"""SEPA direct debit: mandates, and the batches that collect with them."""

from datetime import date, datetime

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.finance.direct_debits.rules.bank_file import postal_address
from govern.finance.direct_debits.rules.batches import BatchState
from govern.finance.direct_debits.rules.countries import is_in_sepa, lacks_bic
from govern.finance.direct_debits.rules.mandates import Scheme, is_spent
from govern.finance.invoices.models import Invoice
from govern.people.members.models import Member
from govern.services.audit.models import certified


@certified()
class Mandate(Model):
    """A member's signed permission to collect from its account, until ``ended_on``.

    ``collected_before_on``: its last collection before the cluster used Govern.
    """

    __tablename__ = "mandate"

    id: Mapped[int] = mapped_column(primary_key=True)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), index=True)
    reference: Mapped[str] = mapped_column(unique=True)
    scheme: Mapped[Scheme] = mapped_column(choice_type(Scheme))
    one_off: Mapped[bool] = mapped_column(default=False)
    holder: Mapped[str]
    iban: Mapped[str]
    bic: Mapped[str] = mapped_column(default="")
    signed_on: Mapped[date]
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    ended_on: Mapped[date | None]
    end_reason: Mapped[str] = mapped_column(default="")
    collected_before_on: Mapped[date | None]
    collected_before_noted_at: Mapped[datetime | None] = mapped_column(Instant)

    member: Mapped[Member] = relationship()

    @property
    def is_outside_sepa(self) -> bool:
        """Earlier versions took such accounts, and those that lack a BIC."""
        return not is_in_sepa(self.iban)

    @property
    def lacks_bic(self) -> bool:
        return is_in_sepa(self.iban) and lacks_bic(self.iban, self.bic)

    def lacks_address(self, creditor_iban: str) -> bool:
        """Return whether banks ask for the member's address, and its fields are not filled in."""
        return (
            is_in_sepa(self.iban) and postal_address(self.iban, self.member.postal, creditor_iban=creditor_iban) is None
        )

    def has_lapsed(self, on: date, last_used: date | None, *, used: bool, known_at: datetime | None = None) -> bool:
        """Return whether it has lapsed by a day. ``last_used`` and ``used`` tell of the debits made in Govern.

        ``known_at``: go by what was recorded at that moment, as an issued invoice does.
        """
        collected_before_on = self.collected_before_on
        noted_at = self.collected_before_noted_at
        if known_at is not None and noted_at is not None and noted_at > known_at:
            collected_before_on = None
        collections = [day for day in (last_used, collected_before_on) if day is not None]
        return is_spent(self.signed_on, max(collections, default=None), on, one_off=self.one_off, used=used)


@certified()
class DebitBatch(Model):
    """Collections of one scheme and day, handed to the bank as one file. State: prepared -> sent -> booked, derived.

    It can be withdrawn until something of it is booked.
    """

    __tablename__ = "debit_batch"

    id: Mapped[int] = mapped_column(primary_key=True)
    message: Mapped[str] = mapped_column(unique=True)
    scheme: Mapped[Scheme] = mapped_column(choice_type(Scheme))
    collect_on: Mapped[date]
    currency: Mapped[str]
    version: Mapped[str]
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))
    prepared_at: Mapped[datetime] = mapped_column(Instant)
    sent_on: Mapped[date | None]
    booked_on: Mapped[date | None]
    withdrawn_on: Mapped[date | None]

    @property
    def state(self) -> BatchState:
        if self.withdrawn_on is not None:
            return BatchState.WITHDRAWN
        if self.booked_on is not None:
            return BatchState.BOOKED
        if self.sent_on is not None:
            return BatchState.SENT
        return BatchState.PREPARED


@certified()
class Debit(Model):
    """One instalment, or what is open of it, in a batch.

    ``ended_on``: returned by the bank (it has a payment), refused by it (it has none), or the batch withdrawn. Only one
    debit of an instalment runs at a time; the database holds that.
    """

    __tablename__ = "debit"
    __table_args__ = (
        UniqueConstraint("batch_id", "position"),
        CheckConstraint("amount_minor > 0 AND charges_minor >= 0", name="amounts"),
        Index(
            "uq_debit_running",
            "instalment_id",
            unique=True,
            sqlite_where=text("ended_on IS NULL"),
            postgresql_where=text("ended_on IS NULL"),
        ),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    batch_id: Mapped[int] = mapped_column(ForeignKey("debit_batch.id"))
    position: Mapped[int]
    instalment_id: Mapped[int] = mapped_column(ForeignKey("instalment.id"))
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"))
    mandate_id: Mapped[int] = mapped_column(ForeignKey("mandate.id"))
    sequence: Mapped[str]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("payment.id"))
    ended_on: Mapped[date | None]
    end_reason: Mapped[str] = mapped_column(default="")
    charges_minor: Mapped[int] = mapped_column(BigInteger, default=0)

    batch: Mapped[DebitBatch] = relationship()
    invoice: Mapped[Invoice] = relationship()
    mandate: Mapped[Mandate] = relationship()

    @property
    def is_refused(self) -> bool:
        return self.ended_on is not None and self.payment_id is None and self.batch.withdrawn_on is None

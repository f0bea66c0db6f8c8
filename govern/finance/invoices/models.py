"""Invoices and credit notes, their instalments, and who billed whom. Amounts are minor units."""

from datetime import date, datetime

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    ColumnElement,
    ForeignKey,
    Index,
    UniqueConstraint,
    case,
    false,
    func,
    text,
)
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.orm import Mapped, mapped_column, relationship

from govern.database import Instant
from govern.extensions import Model
from govern.finance.invoices.rules.claims import OPENING, name_of
from govern.finance.invoices.rules.references import is_a_number
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.periods import Period, period_between
from govern.people.members.rules.addresses import PostalAddress
from govern.services.audit.models import certified

_DRAWN = text("sequence > 0")


@certified(without=("text_wording",))
class Invoice(Model):
    """A numbered claim on a member, or a note that answers one; never edited.

    A note ``cancels`` all that is left of an invoice or of another note, and ``corrects`` an invoice that goes on.
    ``amount_minor`` includes ``tax_minor``; ``tax_rate`` is in hundredths of a per cent. ``computation`` keeps the
    lines as they stood when it was issued. One that keeps its number of earlier books has a ``sequence`` below 0.
    Once its import is undone, another invoice can have the same number.
    """

    __tablename__ = "invoice"
    __table_args__ = (
        UniqueConstraint("year", "sequence"),
        Index("ix_invoice_member", "member_id"),
        Index("uq_invoice_drawn", "number", unique=True, sqlite_where=_DRAWN, postgresql_where=_DRAWN),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    number: Mapped[str] = mapped_column(index=True)
    year: Mapped[int]
    sequence: Mapped[int]
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"))
    fiscal_year: Mapped[int] = mapped_column(index=True)
    kind: Mapped[str]
    text: Mapped[str]
    issued_on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    computation: Mapped[str] = mapped_column(default="[]")
    cancels_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), unique=True)
    entry_id: Mapped[int] = mapped_column(ForeignKey("entry.id"))
    corrects_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), index=True)
    tax_minor: Mapped[int] = mapped_column(BigInteger, default=0, server_default="0")
    tax_rate: Mapped[int] = mapped_column(default=0, server_default="0")
    # The kind and values of the text (see ledger.rules.booking_texts); None in rows of earlier versions.
    text_wording: Mapped[str | None]
    # The date of an imported invoice, or of the note that undoes it. Their ``issued_on`` says from when they count.
    dated_on: Mapped[date | None]
    # It was issued as a payment notice, or as the correction of one, and so is no tax document.
    is_notice: Mapped[bool] = mapped_column(default=False, server_default=false())

    corrects: Mapped[Invoice | None] = relationship(foreign_keys=corrects_id, remote_side=id, viewonly=True)

    @hybrid_property
    def known_date(self) -> date | None:
        """The date of the invoice; None for an imported one that came without."""
        if self.kind == OPENING:
            return self.dated_on
        return self.dated_on or self.issued_on

    @known_date.inplace.expression
    @classmethod
    def _known_date_in_sql(cls) -> ColumnElement[date | None]:
        return case((cls.kind == OPENING, cls.dated_on), else_=func.coalesce(cls.dated_on, cls.issued_on))

    @property
    def undoes_import(self) -> bool:
        """Whether this is the note that makes an imported invoice void. No other note is outside our series."""
        return self.cancels_id is not None and self.sequence < 0

    @property
    def document_name(self) -> str:
        """What the document calls itself, with its number: "Payment notice 2026-0001"."""
        return name_of(self.kind, self.number, is_notice=self.is_notice)

    @property
    def title(self) -> str:
        """What the invoice is for, in the reader's language."""
        return read_text(self.text, self.text_wording)

    @property
    def old_number(self) -> str:
        """The number that an imported invoice had in earlier books, where it could not keep it; or else ""."""
        return self.old_reference if is_a_number(self.old_reference) else ""

    @property
    def old_reference(self) -> str:
        """The same, also where it is words such as "Dues 2025"."""
        if self.kind != OPENING:
            return ""
        # The stored text is "Opening balance, R-17" in every version and language. Old rows have nothing else.
        _title, _comma, reference = self.text.partition(", ")
        return reference


@certified()
class Replacement(Model):
    """The invoice that takes the place of a cancelled one, with its payments."""

    __tablename__ = "invoice_replacement"

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), primary_key=True)
    replaced_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), unique=True)
    # Earlier credit notes that its amount already allows for, without tax.
    credited_minor: Mapped[int] = mapped_column(BigInteger, default=0, server_default="0")


@certified()
class AccountantNumber(Model):
    """The number of the tax invoice that was issued elsewhere for a payment notice; "" once it is removed."""

    __tablename__ = "accountant_number"

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), primary_key=True)
    number: Mapped[str]


@certified()
class Instalment(Model):
    """A part of an invoice with its own due day; every invoice has at least one.

    A payment plan agreed later replaces the whole set: the old parts hold before ``replaced_on``, the new ones (of the
    next ``plan``) from ``agreed_on`` on, so that standing on an earlier day stays what it was.
    """

    __tablename__ = "instalment"
    __table_args__ = (UniqueConstraint("invoice_id", "plan", "position"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"))
    plan: Mapped[int] = mapped_column(default=1, index=True)
    position: Mapped[int]
    agreed_on: Mapped[date]
    replaced_on: Mapped[date | None]
    due_on: Mapped[date]
    amount_minor: Mapped[int] = mapped_column(BigInteger)
    # In a replacement, the instalment that first asked for this debt. Its reminders count for this one too.
    original_id: Mapped[int | None]
    # The month, quarter or half-year that it is for. Yearly dues and payment plans have none.
    period_start: Mapped[date | None]
    period_end: Mapped[date | None]

    @property
    def period(self) -> Period | None:
        return period_between(self.period_start, self.period_end)


@certified()
class EarlyOffer(Model):
    """``minor`` less for an invoice when everything is paid by ``until_on``; as it was issued. It lapses by itself."""

    __tablename__ = "early_offer"
    __table_args__ = (UniqueConstraint("invoice_id", "until_on"), CheckConstraint("minor > 0", name="positive"))

    id: Mapped[int] = mapped_column(primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"))
    until_on: Mapped[date]
    minor: Mapped[int] = mapped_column(BigInteger)


@certified()
class AppliedCredit(Model):
    """What the member's credit paid of an invoice on its day of issue, as its paper states it; no row for nothing."""

    __tablename__ = "applied_credit"

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), primary_key=True)
    minor: Mapped[int] = mapped_column(BigInteger)


@certified()
class Billing(Model):
    """What stands on invoices about the cluster itself, from a day on; a change adds a row.

    ``tax_category``: O (dues are outside the scope of VAT) or E (exempt), with the reason in words; S bears
    ``tax_rate``, in hundredths of a per cent. ``account``: the account to pay to where it has no IBAN.
    """

    __tablename__ = "billing"
    __table_args__ = (CheckConstraint("tax_category IN ('O', 'E', 'S')", name="tax_category"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    valid_from: Mapped[date] = mapped_column(unique=True)
    seller: Mapped[str]
    address: Mapped[str]
    country: Mapped[str]
    registration: Mapped[str] = mapped_column(default="")
    vat_id: Mapped[str] = mapped_column(default="")
    tax_category: Mapped[str] = mapped_column(default="O")
    exemption: Mapped[str]
    iban: Mapped[str] = mapped_column(default="")
    bic: Mapped[str] = mapped_column(default="")
    creditor_id: Mapped[str] = mapped_column(default="")
    terms: Mapped[str] = mapped_column(default="")
    recorded_at: Mapped[datetime] = mapped_column(Instant)
    tax_name: Mapped[str] = mapped_column(default="", server_default="")
    tax_rate: Mapped[int] = mapped_column(default=0, server_default="0")
    account: Mapped[str] = mapped_column(default="", server_default="")
    payment_link: Mapped[str] = mapped_column(default="", server_default="")
    # "notices" or "invoices". Until somebody has chosen it is empty, and invoices are issued.
    issues: Mapped[str] = mapped_column(default="", server_default="")


@certified()
class InvoiceParty(Model):
    """To whom an invoice went, as it stood on the day of issue: a member that moves later changes no old invoice.

    Only the payer's ``purchase_order`` may be told later. ``tax_exemption``: the member's own reason why this invoice
    bears no tax; a note has that of the invoice it answers.
    """

    __tablename__ = "invoice_party"

    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), primary_key=True)
    name: Mapped[str]
    address: Mapped[str] = mapped_column(default="")
    country: Mapped[str] = mapped_column(default="")
    buyer_reference: Mapped[str] = mapped_column(default="")
    purchase_order: Mapped[str] = mapped_column(default="")
    street: Mapped[str] = mapped_column(default="", server_default="")
    postcode: Mapped[str] = mapped_column(default="", server_default="")
    town: Mapped[str] = mapped_column(default="", server_default="")
    tax_number: Mapped[str] = mapped_column(default="", server_default="")
    tax_exemption: Mapped[str] = mapped_column(default="", server_default="")

    @property
    def postal(self) -> PostalAddress:
        return PostalAddress(self.street, self.postcode, self.town, self.country, typed=self.address)


@certified(without=("sent_to",))
class InvoiceSending(Model):
    """An invoice was mailed to these addresses; each time is a row."""

    __tablename__ = "invoice_sending"

    id: Mapped[int] = mapped_column(primary_key=True)
    invoice_id: Mapped[int] = mapped_column(ForeignKey("invoice.id"), index=True)
    sent_to: Mapped[str]
    sent_at: Mapped[datetime] = mapped_column(Instant)
    sent_by: Mapped[str]
    by_post: Mapped[bool] = mapped_column(default=False, server_default=false())

"""What every reader returns, and its JSON (the interface of ``govern bank``)."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date as Day  # noqa: N812 - an entry has a field named date
from datetime import timedelta
from typing import Any

from govern.kernel.currency import grouped
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


class UnclearTableError(InputError):
    """A table that a person can help to read, by saying what its columns hold."""


class FaultyTableError(UnclearTableError):
    """A table that leaves nothing open and has a row that cannot be trusted."""


@dataclass(frozen=True, slots=True)
class Detail:
    """One payment inside an entry. ``amount_minor`` signed like the entry's, in ``currency``; "" where unknown.

    ``bank_reference``: what the bank itself calls this movement, if it says so.
    """

    amount_minor: int
    currency: str | None = None
    reference: str = ""
    counterparty: str = ""
    account: str = ""
    end_to_end_id: str = ""
    bank_reference: str = ""
    mandate: str = ""
    charge: bool = False

    def charge_of(self, minor: int) -> Detail:
        """Return what the bank took or gave back with this payment, as a part of its own."""
        return replace(self, amount_minor=minor, charge=True)

    def as_json(self) -> dict[str, Any]:
        """Return the five fields that ``govern bank --json`` prints."""
        return {
            "amount_minor": self.amount_minor,
            "reference": self.reference,
            "counterparty": self.counterparty,
            "account": self.account,
            "end_to_end_id": self.end_to_end_id,
        }


@dataclass(frozen=True, slots=True)
class Entry:
    """A booked movement of the account: ``amount_minor`` signed, credits positive, in the statement's currency."""

    date: Day
    amount_minor: int
    details: tuple[Detail, ...]
    value_date: Day | None = None
    reversal: bool = False
    bank_reference: str = ""
    place: str = ""

    @property
    def charges_minor(self) -> int:
        """Return what the bank kept or added as charges. It is in the amount already."""
        return -sum(detail.amount_minor for detail in self.details if detail.charge)

    def as_json(self) -> dict[str, Any]:
        return {
            "date": self.date.isoformat(),
            "value_date": self.value_date.isoformat() if self.value_date else None,
            "amount_minor": self.amount_minor,
            "details": [detail.as_json() for detail in self.details],
            "reversal": self.reversal,
        }


@dataclass(frozen=True, slots=True)
class Statement:
    """One account over a period. Balances are signed minor units of ``currency``, None where the file has none."""

    account: str
    currency: str | None
    opening_minor: int | None
    closing_minor: int | None
    entries: tuple[Entry, ...]
    chain_ok: bool | None
    warnings: tuple[str, ...] = ()
    number: str = ""
    closed_on: Day | None = None
    opened_on: Day | None = None

    @property
    def first_day(self) -> Day | None:
        """Return the first day that surely follows the opening balance. Many banks date that the evening before."""
        if self.opened_on is None or self.last_day is None or self.opened_on >= self.last_day:
            return None
        return self.opened_on + timedelta(days=1)

    @property
    def credits_minor(self) -> int:
        return sum(entry.amount_minor for entry in self.entries if entry.amount_minor > 0)

    @property
    def debits_minor(self) -> int:
        """Return the sum of what went out, as a positive amount."""
        return -sum(entry.amount_minor for entry in self.entries if entry.amount_minor < 0)

    @property
    def last_day(self) -> Day | None:
        """Return the last day that the statement speaks of, by its closing balance or its newest entry."""
        days = [entry.date for entry in self.entries]
        if self.closed_on:
            days.append(self.closed_on)
        return max(days, default=None)

    def as_json(self) -> dict[str, Any]:
        return {
            "account": self.account,
            "currency": self.currency,
            "opening_minor": self.opening_minor,
            "closing_minor": self.closing_minor,
            "entries": [entry.as_json() for entry in self.entries],
            "credits_minor": self.credits_minor,
            "debits_minor": self.debits_minor,
            "chain_ok": self.chain_ok,
            "warnings": list(self.warnings),
        }


@dataclass(frozen=True, slots=True)
class Example:
    """A real row of a table, shown with a question. Its amount has no sign."""

    line: int
    day: Day
    amount_minor: int
    currency: str | None
    text: str


@dataclass(frozen=True, slots=True)
class Question:
    """Whether the ``count`` rows marked ``label`` are money in (1) or out (-1); ``answer`` is 0 until somebody says.

    ``key`` is the same in every file of one account and layout, so that an answer holds for the next.
    """

    key: str
    label: str
    count: int
    examples: tuple[Example, ...]
    guess: int
    answer: int
    is_proved: bool = False
    """The file proves ``guess``, and the question only lets a person overrule it."""
    habit_key: str = ""
    """Where to keep the answer for later files in which no amount has a sign."""

    @property
    def is_said_by_person(self) -> bool:
        """Whether the rows are read as somebody said, and not as the file proves."""
        return self.answer != 0 and not (self.is_proved and self.answer == self.guess)


@dataclass(frozen=True, slots=True)
class BankFile:
    """``format``: the full name of the camt message, "mt940", "ofx" or "csv".

    ``questions``: what a table does not prove of the direction of its money. ``proved``: what it does.
    ``left_out``: the headings of a table's columns that hold something and were not read.
    """

    format: str
    statements: tuple[Statement, ...]
    questions: tuple[Question, ...] = ()
    proved: tuple[Question, ...] = ()
    left_out: tuple[str, ...] = ()

    def as_json(self) -> dict[str, Any]:
        """Return the object that ``govern bank --json`` prints."""
        return {"format": self.format, "statements": [statement.as_json() for statement in self.statements]}


@dataclass(slots=True)
class Draft:
    """A statement being read."""

    account: str = ""
    currency: str | None = None
    opening: int | None = None
    closing: int | None = None
    entries: list[Entry] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    number: str = ""
    closed_on: Day | None = None
    chainable: bool = True
    listed_until: Day | None = None
    """The end of the period whose entries were asked for, where the file states it apart from its balance."""
    opened_on: Day | None = None

    def warn(self, text: str) -> None:
        """Note something doubtful, once."""
        if text not in self.warnings:
            self.warnings.append(text)

    def said(self, minor: int) -> str:
        """Return an amount in the statement's currency as a warning writes it."""
        return grouped(minor, self.currency or "EUR")

    def finish(self) -> Statement:
        """Return the statement, with a warning if its entries do not lead from the opening to the closing balance."""
        chain_ok = None
        if self.chainable:
            chain_ok = chain_of(self.opening, self.entries, self.closing)
        if chain_ok is False and self.opening is not None and self.closing is not None:
            total = sum(entry.amount_minor for entry in self.entries)
            self.warn(
                _(
                    "The balances do not add up: the opening balance of %(opening)s and entries of %(total)s "
                    "come to %(value)s, but the closing balance is %(closing)s.",
                    opening=self.said(self.opening),
                    total=self.said(total),
                    value=self.said(self.opening + total),
                    closing=self.said(self.closing),
                )
            )
        return Statement(
            account=self.account,
            currency=self.currency,
            opening_minor=self.opening,
            closing_minor=self.closing,
            entries=tuple(self.entries),
            chain_ok=chain_ok,
            warnings=tuple(self.warnings),
            number=self.number,
            closed_on=self.closed_on,
            opened_on=self.opened_on,
        )


def chain_of(opening: int | None, entries: Sequence[Entry], closing: int | None) -> bool | None:
    """Return whether opening + entries = closing, or None when a balance is missing."""
    if opening is None or closing is None:
        return None
    return opening + sum(entry.amount_minor for entry in entries) == closing

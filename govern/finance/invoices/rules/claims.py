"""What an invoice asks for and why: its kind, its lines and its instalments. Pure; amounts in minor units."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.kernel.canonical import canonical_text
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import Message, packed, pgettext, unpacked
from govern.kernel.messages import gettext as _
from govern.kernel.periods import Period

DUES = "dues"
JOINING = "joining"
CHARGE = "charge"
OPENING = "opening"
CREDIT_NOTE = "credit_note"
DEBIT_NOTE = "debit_note"
"""Kinds of invoices. What was taken over from earlier books is an opening balance."""
NOTES = (CREDIT_NOTE, DEBIT_NOTE)
"""The kinds that answer an invoice, and are no claim by themselves. A debit note takes a credit note back."""
DOCUMENT = "invoice"
"""The kind of issued document under which invoices and notes are stored."""
Parts = Sequence[tuple[date, int]]
"""(due day, minor units) of each instalment."""


@dataclass(frozen=True, slots=True)
class Line:
    """One step of a computation: a sentence, and the amount it contributes (None when it only explains)."""

    text: str
    minor: int | None


@dataclass(frozen=True, slots=True)
class InvoiceDraft:
    """What an invoice will say; its number is drawn when it is issued.

    ``offers``: (last day, minor units less) for who pays everything early. ``amount_minor`` includes the tax.
    """

    member_id: int
    kind: str
    fiscal_year: int
    text: str
    currency: str
    amount_minor: int
    lines: Sequence[Line]
    offers: Parts = ()
    tax_minor: int = 0
    tax_rate: int = 0
    tax_exemption: str = ""
    credited_minor: int = 0
    """Of a replacement: the earlier credit notes that its amount allows for, without tax."""
    periods: Sequence[Period] = ()
    """Of dues by the month, quarter or half-year: what each instalment is for."""


IDLE = re.compile(
    r"Cap .* not reached|No cap in this category|No rounding needed|Halves of a minor unit are rounded up"
)
"""What older versions said where nothing changed."""


def name_of(kind: str, number: str, *, is_notice: bool = False) -> str:
    """Return what an invoice or a note is called, with its number."""
    if is_notice and kind in NOTES:
        return _("Correction %(number)s", number=number)
    if is_notice:
        return _("Payment notice %(number)s", number=number)
    if kind == OPENING:
        # It was issued elsewhere, and nobody has said as what.
        return _("Invoice %(number)s", number=number)
    if kind == CREDIT_NOTE:
        return pgettext("tax invoice", "Credit note %(number)s", number=number)
    if kind == DEBIT_NOTE:
        return _("Debit note %(number)s", number=number)
    return pgettext("tax invoice", "Invoice %(number)s", number=number)


def lines_of(computation: str) -> list[Line]:
    """Read back what ``lines_text`` has stored."""
    lines = []
    for stored in json.loads(computation):
        # Older versions also stored steps that changed nothing, such as a cap that was not reached.
        if stored["minor"] is None and IDLE.fullmatch(stored["text"]):
            continue
        text = unpacked(stored.get("message", stored["text"]))
        lines.append(Line(text, stored["minor"]))
    return lines


def lines_text(lines: Iterable[Line]) -> str:
    """Return lines as they are stored: canonical JSON with the English text, the amount and the message of each."""
    return canonical_text([_pack_line(line) for line in lines])


def _pack_line(line: Line) -> dict[str, Any]:
    # ``str()`` would give a message in the language of whoever is signed in.
    packed_line: dict[str, Any] = {"text": str.__str__(line.text), "minor": line.minor}
    if isinstance(line.text, Message):
        packed_line["message"] = packed(line.text)
    return packed_line


def parts_left(parts: Parts, paid_minor: int) -> list[tuple[date, int]]:
    """Return what each instalment still asks for once so much is paid, the earliest first; 0 for one that is paid."""
    left = []
    for day, minor in parts:
        taken = min(minor, paid_minor)
        paid_minor -= taken
        left.append((day, minor - taken))
    return left


def sum_by_day(parts: Parts) -> list[tuple[date, int]]:
    """Return what falls due on each day, in order, without days that ask for nothing."""
    by_day = Counter[date]()
    for day, minor in parts:
        by_day[day] += minor
    return sorted((day, minor) for day, minor in by_day.items() if minor)


def check_instalments(parts: Parts, amount_minor: int, currency: str, issued_on: date) -> None:
    """Refuse instalments unless they are above 0, in order, not due before the issue, and add up to the invoice."""
    if not parts or any(minor <= 0 for _day, minor in parts):
        raise RuleBrokenError(_("Each instalment must be more than 0."))
    days = [day for day, _minor in parts]
    if days != sorted(days):
        raise RuleBrokenError(_("List the instalments in order of due date, starting with the earliest."))
    if days[0] < issued_on:
        raise RuleBrokenError(
            _("An instalment cannot be due before the date of the agreement, %(issued_on)s.", issued_on=issued_on)
        )
    total = sum(minor for _day, minor in parts)
    if total != amount_minor:
        raise RuleBrokenError(
            _(
                "The instalments add up to %(sum)s, but the invoice is for %(amount)s.",
                sum=Money(total, currency),
                amount=Money(amount_minor, currency),
            )
        )

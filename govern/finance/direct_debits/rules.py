"""What may be collected when, and which line of the bank is its money. Pure."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import StrEnum
from xml.etree import ElementTree as ET

from govern.finance.banking.rules.matching import CERTAIN, ProposedBooking, Received
from govern.finance.dues.rules.references import BATCH
from govern.finance.invoices.rules import Sender
from govern.kernel.countries import country_code
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

# --- SEPA direct debit: schemes, mandates, what may be collected when. Pure.
#
# Source: SEPA Core and B2B Direct Debit Scheme Rulebooks of the European Payments Council (pre-notification 14 days
# unless agreed otherwise; a mandate unused for 36 months lapses).

MANDATE = re.compile(r"(?!/)(?!.*//)[A-Za-z0-9+?/:().,'-]{1,35}(?<!/)")
NOTICE = timedelta(days=14)
"""How long before the day of collection the debtor is told."""
UNUSED = timedelta(days=3 * 365 + 1)
EARLIEST = timedelta(days=14)
"""How long before the day of collection banks take the file."""
SATURDAY = 5
VERSIONS = ("pain.008.001.08", "pain.008.001.02")

Address = Mapping[str, str | Sequence[str]]
"""As the file has it: postcode, town, country, lines before them."""


class Scheme(StrEnum):
    """The two schemes; a B2B debit cannot be taken back by the debtor, and only businesses may agree to it."""

    CORE = "CORE"
    B2B = "B2B"


class BatchState(StrEnum):
    """State of a batch, derived from its days."""

    PREPARED = "prepared"
    SENT = "sent"
    BOOKED = "booked"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True)
class Collection:
    """One debit as the file for the bank names it. ``sequence``: RCUR or OOFF."""

    name: str
    iban: str
    bic: str
    amount_minor: int
    sequence: str
    mandate: str
    signed_on: date
    end_to_end: str
    text: str
    address: Address


def sequence_of(*, one_off: bool) -> str:
    """OOFF for a single collection, otherwise RCUR.

    Also for the first of many: FRST has been optional since November 2016, and would split the file into two blocks.
    """
    return "OOFF" if one_off else "RCUR"


def check_mandate(reference: str, signed_on: date, today: date) -> None:
    """InputError for a reference no bank takes or a day of signing in the future."""
    faults = []
    if not MANDATE.fullmatch(reference):
        faults.append(
            _(
                "A mandate's reference has up to 35 plain letters, digits and + ? / - : ( ) . , ' "
                "and neither begins nor ends with / nor holds //."
            )
        )
    if signed_on > today:
        faults.append(_("A mandate is signed before it is recorded."))
    if faults:
        raise InputError(faults)


def is_spent(signed_on: date, last_used: date | None, on: date, *, one_off: bool, used: bool) -> bool:
    """A mandate for one collection ends with it, and one that was not used for 36 months must be signed again."""
    return (one_off and used) or on > max(signed_on, last_used or signed_on) + UNUSED


def check_collection_day(collect_on: date, today: date) -> None:
    """RuleBrokenError when members could not be told in time."""
    if collect_on < today + NOTICE:
        raise RuleBrokenError(
            _(
                "Members must know %(days)s days before. Choose %(first)s or later.",
                days=NOTICE.days,
                first=today + NOTICE,
            )
        )


def hand_in_days(collect_on: date) -> tuple[date, date]:
    """The first and the last day on which banks take the file: 14 days before, and the working day before."""
    last = collect_on - timedelta(days=1)
    while last.weekday() >= SATURDAY:
        last -= timedelta(days=1)
    return collect_on - EARLIEST, last


NOT_THERE = {
    BatchState.PREPARED: _("This batch was already sent or withdrawn."),
    BatchState.SENT: _("Only a batch that was sent to the bank can be booked, and only once."),
}


def check_state(state: BatchState, expected: BatchState) -> None:
    """RuleBrokenError when the batch is not where this action needs it."""
    if state is not expected:
        raise RuleBrokenError(NOT_THERE[expected])


# --- Which line of a statement is the money of our own direct debits: one credit for a batch, or one a debit.
#
# Banks credit what they collect in one sum, with nothing but the name of our file, or not even that; some split it by
# the sequence of the mandates, as the file is; some list every debit with its own reference.

DAYS = 5
"""A credit that names nothing is that of a batch when it comes so soon after its day, in exactly its sum."""


@dataclass(frozen=True, slots=True)
class Collected:
    """A debit at the bank whose money no line was booked as yet."""

    id: int
    message: str
    position: int
    sequence: str
    collect_on: date
    member_id: int
    number: str
    amount_minor: int


@dataclass(slots=True)
class _Waiting:
    debits: Sequence[Collected]
    taken: set[int] = field(default_factory=set)

    def sets(self) -> dict[tuple[str, str], list[Collected]]:
        """What a credit can be the sum of: each batch, and its debits of one sequence."""
        found: dict[tuple[str, str], list[Collected]] = {}
        for debit in self.debits:
            if debit.id not in self.taken:
                found.setdefault((debit.message, ""), []).append(debit)
                found.setdefault((debit.message, debit.sequence), []).append(debit)
        return found


def propose_collections(
    lines: Iterable[tuple[Received, date]], debits: Sequence[Collected], others: Mapping[int, ProposedBooking]
) -> dict[int, ProposedBooking]:
    """Proposals, by line, for the lines (with their booking day) that are money of our debits; each debit once.

    ``others``: what the lines are otherwise; a certain one stands unless the line names our file.
    """
    waiting = _Waiting(debits)
    found: dict[int, ProposedBooking] = {}
    for line, day in lines:
        if line.amount_minor <= 0:
            continue
        chosen, reason, score = _named(waiting, line)
        other = others.get(line.line_id)
        if not chosen and not (other is not None and other.certain):
            chosen, reason, score = _by_sum(waiting, line, day)
        if chosen:
            waiting.taken |= {debit.id for debit in chosen}
            found[line.line_id] = _proposal(line, chosen, reason, score)
    return found


def debit_named(text: str) -> tuple[str, int] | None:
    """File and place of the one debit of ours that a text names by its end-to-end reference, or None."""
    said = BATCH.search(text.upper())
    return (f"DD{said[1]}-{said[2]}", int(said[3])) if said and said[3] else None


def _named(waiting: _Waiting, line: Received) -> tuple[list[Collected], str, int]:
    said = BATCH.search(line.text.upper())
    if said is None:
        return [], "", 0
    message = f"DD{said[1]}-{said[2]}"
    for (name, _sequence), debits in waiting.sets().items():
        one = [debit for debit in debits if said[3] and debit.position == int(said[3])]
        chosen = one or debits
        if name == message and sum(debit.amount_minor for debit in chosen) == line.amount_minor:
            return chosen, _("exactly the sum of our direct debit %(batch)s, which the text names", batch=message), 100
    return [], "", 0


def _by_sum(waiting: _Waiting, line: Received, day: date) -> tuple[list[Collected], str, int]:
    fitting = {
        tuple(debit.id for debit in debits): debits
        for debits in waiting.sets().values()
        if 0 <= (day - debits[0].collect_on).days <= DAYS
        and sum(debit.amount_minor for debit in debits) == line.amount_minor
    }
    if not fitting:
        return [], "", 0
    chosen = next(iter(fitting.values()))
    # One debit is the amount of one invoice, which its member may have paid by hand.
    sure = len(fitting) == 1 and len(chosen) > 1
    reason = _(
        "exactly the sum of our direct debit %(batch)s of %(day)s", batch=chosen[0].message, day=chosen[0].collect_on
    )
    return chosen, reason, CERTAIN + 5 if sure else CERTAIN - 20


def _proposal(line: Received, chosen: Sequence[Collected], reason: str, score: int) -> ProposedBooking:
    parts: dict[int, int] = {}
    for debit in chosen:
        parts[debit.member_id] = parts.get(debit.member_id, 0) + debit.amount_minor
    numbers = tuple(debit.number for debit in chosen)
    return ProposedBooking(
        line.line_id, tuple(parts.items()), numbers, score, (reason,), tuple(debit.id for debit in chosen)
    )


# --- The file with which a bank is asked to collect: ISO 20022 pain.008. Pure.
#
# Sources: EPC217-08 and the German banks' rules for the letters; Regulation (EU) 2015/847 for the debtor's address.

WITHDRAWN = "withdrawn"
"""The reason with which the debits of a withdrawn batch end."""
EURO = "EUR"
LONGEST_NAME, LONGEST_TEXT = 70, 140
LONGEST_CODE, LONGEST_TOWN, MOST_LINES = 16, 35, 2
_INSTEAD = str.maketrans(
    {"&": "+", "_": "-", ";": ",", '"': "'", "@": "(at)"} | dict.fromkeys("[{<", "(") | dict.fromkeys("]}>", ")")
)
_REFUSED = re.compile(r"[^a-zA-Z0-9/?:().,'+ -]+")
_EEA = frozenset(
    (
        *("AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE"),
        *("IS", "IT", "LI", "LT", "LU", "LV", "MT", "NL", "NO", "PL", "PT", "RO", "SE", "SI", "SK"),
    )
)


def bank_letters(text: str) -> str:
    """``text`` in the letters that every bank takes: "Müller & Söhne #2" is "Muller + Sohne 2"."""
    from text_unidecode import unidecode  # noqa: PLC0415 - a server that collects nothing does without

    return " ".join(_REFUSED.sub(" ", unidecode(text).translate(_INSTEAD)).split())


def postal_address(iban: str, address: str, country: str) -> Address | None:
    """The debtor's address for an account outside the EEA, {} for one inside; None when it is needed and not known.

    Its last line is the town, with or without a post code.
    """
    if iban[:2] in _EEA:
        return {}
    lines = [bank_letters(line) for line in re.split(r"[\r\n,]", address)]
    lines = [line for line in lines if line and country_code(line) != country_code(country)]
    if not lines or not country_code(country):
        return None
    words = lines.pop().split()
    code = [word for word in words if any(letter.isdigit() for letter in word)]
    town = [word for word in words if word not in code]
    return {
        "postcode": " ".join(code)[:LONGEST_CODE],
        "town": " ".join(town)[:LONGEST_TOWN],
        "country": country_code(country),
        "lines": [line[:LONGEST_NAME] for line in lines[:MOST_LINES]],
    }


def write_pain(  # noqa: PLR0913 - what the file says
    sender: Sender, collections: Sequence[Collection], *, scheme: Scheme, collect_on: date, message: str, version: str
) -> bytes:
    """The file for the bank. Its statement names the collection by ``message``, as the file does."""
    from sepaxml import SepaDD  # noqa: PLC0415 - a server that collects nothing does without

    config = {
        "name": bank_letters(sender.seller)[:LONGEST_NAME],
        "IBAN": sender.iban,
        "batch": True,
        "creditor_id": sender.creditor_id,
        "currency": EURO,
        "instrument": scheme.value,
    }
    file = SepaDD(config | ({"BIC": sender.bic} if sender.bic else {}), schema=version, clean=False)
    for one in collections:
        payment = {
            "name": bank_letters(one.name)[:LONGEST_NAME],
            "IBAN": one.iban,
            "amount": one.amount_minor,
            "type": one.sequence,
            "collection_date": collect_on,
            "mandate_id": one.mandate,
            "mandate_date": one.signed_on,
            "description": bank_letters(one.text)[:LONGEST_TEXT],
            "endtoend_id": one.end_to_end,
            "address": one.address,
        }
        file.add_payment(payment | ({"BIC": one.bic} if one.bic else {}))
    return _under_our_name(file.export(validate=False), message)


def _under_our_name(made: bytes, message: str) -> bytes:
    """The file under our own name; the library gives names by chance."""
    root = ET.fromstring(made)  # noqa: S314 - written a line ago
    for name in root.iterfind("*/{*}GrpHdr/{*}MsgId"):
        name.text = message
    for part in root.iterfind("*/{*}PmtInf"):
        for name in part.iterfind("{*}PmtInfId"):
            name.text = f"{message}-{part.findtext('{*}PmtTpInf/{*}SeqTp')}"
    named: bytes = ET.tostring(root, encoding="UTF-8", xml_declaration=True)
    return named

"""Whose money a bank line is: by reference, by the account it came from, by amount, by name. Pure.

Everything is looked up in indexes made once, so that 10,000 lines against 10,000 invoices take seconds. A match is
certain when two independent facts say the same, or a reference with check digits does.

Banks of many countries have one column of text, which holds the sender too: ``TRF CLINIC NORTH QUOTA 2026``. A name
that stands there in full goes before any that is only similar.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from difflib import SequenceMatcher
from itertools import combinations

from govern.finance.dues.rules.references import numbers_in
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words

ALIKE_PERCENT = 85
MANY_ALIKE = 25
RAREST = 3
LEAST_LETTERS = 4
COMMON = frozenset(["the", "and", "und", "of", "de", "la", "le", "des", "du", "der", "die", "das"]) | frozenset(
    ["ltd", "gmbh", "inc", "plc", "sa", "ag"]
)


def plain_name(name: str) -> str:
    """A name as it is compared: small letters without accents and without what every company is called."""
    return " ".join(word for word in plain_words(name) if word not in COMMON)


@dataclass(slots=True)
class Names:
    """Names of members, found in what banks write."""

    _names: dict[int, str] = field(default_factory=dict)
    _by_name: dict[str, set[int]] = field(default_factory=lambda: defaultdict(set))
    _by_word: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    _longest: int = 0

    def add(self, member_id: int, name: str) -> None:
        """One more member; one whose name is nothing but common words is never found by it."""
        plain = plain_name(name)
        words = plain.split()
        if not words:
            return
        self._names[member_id] = plain
        self._by_name[plain].add(member_id)
        self._longest = max(self._longest, len(words))
        for word in set(words):
            self._by_word[word].append(member_id)

    def find(self, sender: str, text: str) -> tuple[set[int], set[int]]:
        """Members named by the sender and by the text; similar names only where neither holds one in full."""
        one, other = plain_name(sender).split(), plain_name(text).split()
        senders = self._by_name.get(" ".join(one), set()) or self._inside(one)
        named = self._inside(other)
        return (senders, named) if senders or named else (self._similar(one), self._similar_inside(other))

    def _inside(self, words: list[str]) -> set[int]:
        """Members whose whole name stands among the words, the longest name from each place on."""
        found: set[int] = set()
        start = 0
        while start < len(words):
            ends = range(min(len(words), start + self._longest), start, -1)
            names = ((end, " ".join(words[start:end])) for end in ends)
            end, name = next((one for one in names if one[1] in self._by_name), (start + 1, ""))
            if len(name) >= LEAST_LETTERS:
                found |= self._by_name[name]
            start = end
        return found

    def _similar(self, words: list[str]) -> set[int]:
        """Members whose name is close to the words; compared only with those that share a rare one."""
        known = sorted((w for w in set(words) if w in self._by_word), key=lambda w: (len(self._by_word[w]), w))
        near = {member for word in known[:RAREST] for member in self._sharing(word)}
        return {member for member in near if _is_alike(" ".join(words), self._names[member])}

    def _similar_inside(self, words: list[str]) -> set[int]:
        """Members whose name is close to the words around one that it shares."""
        found: set[int] = set()
        for place, word in enumerate(words):
            for member in self._sharing(word):
                name = self._names[member].split()
                start = max(place - name.index(word), 0)
                if _is_alike(" ".join(words[start : start + len(name)]), self._names[member]):
                    found.add(member)
        return found

    def _sharing(self, word: str) -> list[int]:
        members = self._by_word.get(word, [])
        return members if len(members) <= MANY_ALIKE else []


def _is_alike(one: str, other: str) -> bool:
    """At least 85 of 100 letters in the same order."""
    total = (len(one) + len(other)) * ALIKE_PERCENT
    shared = sum((Counter(one) & Counter(other)).values())
    if 200 * shared < total:
        return False
    same = sum(block.size for block in SequenceMatcher(None, one, other, autojunk=False).get_matching_blocks())
    return 200 * same >= total


CERTAIN = 90
BY_REFERENCE, BY_NUMBER, BY_ACCOUNT, BY_CODE, BY_NAME, BY_AMOUNT = 60, 50, 55, 35, 35, 30
EQUAL_AMOUNT = 40
LIKELY = BY_NAME + EQUAL_AMOUNT
HINTS = (
    ("account", BY_ACCOUNT, _("the member paid from this account before")),
    ("code", BY_CODE, _("the text contains the member's code")),
    ("name", BY_NAME, _("the sender has the member's name")),
    ("text", BY_NAME, _("the text contains the member's name")),
)
LARGEST_SET = 10
_CODE = re.compile(r"[A-Z]{1,4}-?\d{1,5}")


@dataclass(frozen=True, slots=True)
class OpenInvoice:
    """What is still asked of an invoice, in minor units; 0 for one that a line may name although it is settled."""

    number: str
    member_id: int
    open_minor: int
    due_on: date


@dataclass(frozen=True, slots=True)
class Known:
    """A member as senders write it."""

    member_id: int
    code: str
    name: str


@dataclass(frozen=True, slots=True)
class Sender:
    """An account from which a member paid before, or a mandate names."""

    account: str
    member_id: int


@dataclass(frozen=True, slots=True)
class Received:
    """A line: ``text`` is everything the sender wrote."""

    line_id: int
    amount_minor: int
    text: str
    name: str = ""
    account: str = ""


@dataclass(frozen=True, slots=True)
class ProposedBooking:
    """``parts``: (member id, minor units), together the line; ``invoices`` named; ``reasons`` in plain words.

    ``debits``: the direct debits of ours that the line is the money of, if it is that. ``known``: it is a
    payment that was recorded by hand.
    """

    line_id: int
    parts: tuple[tuple[int, int], ...]
    invoices: tuple[str, ...]
    score: int
    reasons: tuple[str, ...]
    debits: tuple[int, ...] = ()
    known: bool = False

    @property
    def certain(self) -> bool:
        """Sure enough to be booked without a look."""
        return self.score >= CERTAIN

    @property
    def likely(self) -> bool:
        """Sure enough to be booked after a look: the name is the member's, and the amount what it owes."""
        return self.score >= LIKELY

    @property
    def key(self) -> str:
        """Whose money it says this is, to be told from another proposal for the line."""
        return ",".join(f"{member_id}={minor}" for member_id, minor in self.parts) + (",known" if self.known else "")


@dataclass(slots=True)
class _Index:
    by_number: dict[str, OpenInvoice] = field(default_factory=dict)
    by_member: dict[int, list[OpenInvoice]] = field(default_factory=lambda: defaultdict(list))
    by_amount: dict[int, list[OpenInvoice]] = field(default_factory=lambda: defaultdict(list))
    by_account: dict[str, set[int]] = field(default_factory=lambda: defaultdict(set))
    by_code: dict[str, int] = field(default_factory=dict)
    names: Names = field(default_factory=Names)
    sums: dict[int, dict[int, tuple[str, ...]]] = field(default_factory=dict)


def propose(
    lines: Iterable[Received],
    invoices: Sequence[OpenInvoice],
    members: Sequence[Known],
    senders: Sequence[Sender],
) -> dict[int, ProposedBooking]:
    """The best proposal of each line that has one, by line."""
    index = _index(invoices, members, senders)
    found: dict[int, ProposedBooking] = {}
    for line in lines:
        proposal = _propose(index, line) if line.amount_minor > 0 else None
        if proposal is not None:
            found[line.line_id] = proposal
    return found


def recognise(
    proposal: ProposedBooking | None, line: Received, recorded: Sequence[tuple[int, date]]
) -> ProposedBooking | None:
    """Return that the line is one of the payments ``recorded`` by hand, (member, day) of its amount, if it can be.

    It is the one of the member that the line names; a line that names nobody is proposed for a look.
    """
    named = proposal.parts[0][0] if proposal and len(proposal.parts) == 1 and proposal.score > BY_AMOUNT else None
    fitting = [one for one in recorded if one[0] == named or proposal is None or proposal.score <= BY_AMOUNT]
    if not fitting:
        return None
    member_id, day = fitting[0]
    reasons = (_("this is the payment recorded on %(day)s", day=day), *(proposal.reasons if proposal and named else ()))
    score = min(100, proposal.score + EQUAL_AMOUNT) if proposal and named else BY_AMOUNT
    return ProposedBooking(line.line_id, ((member_id, line.amount_minor),), (), score, reasons, known=True)


def _index(invoices: Sequence[OpenInvoice], members: Sequence[Known], senders: Sequence[Sender]) -> _Index:
    index = _Index()
    for invoice in sorted(invoices, key=lambda one: (one.due_on, one.number)):
        index.by_number[invoice.number] = invoice
        if invoice.open_minor:
            index.by_member[invoice.member_id].append(invoice)
            index.by_amount[invoice.open_minor].append(invoice)
    for member in members:
        index.by_code[member.code.upper()] = member.member_id
        index.names.add(member.member_id, member.name)
    for sender in senders:
        index.by_account[sender.account].add(sender.member_id)
    return index


def _propose(index: _Index, line: Received) -> ProposedBooking | None:
    named, checked = _named(index, line.text)
    if len({invoice.member_id for invoice in named}) > 1:
        return _several(line, named)
    best: ProposedBooking | None = None
    hints = _hints(index, line)
    for member_id in _candidates(index, line, named, hints):
        proposal = _score(index, line, member_id, named, hints, checked=checked)
        if best is None or proposal.score > best.score:
            best = proposal
        elif proposal.score == best.score:
            # Two members fit equally: neither is likely.
            reasons = (*best.reasons, _("another member fits as well"))
            best = ProposedBooking(best.line_id, best.parts, best.invoices, min(best.score, LIKELY - 1), reasons)
    return best


def _named(index: _Index, text: str) -> tuple[list[OpenInvoice], bool]:
    """Open invoices the text names, and whether by a reference with check digits."""
    known = {number: checked for number, checked in numbers_in(text).items() if number in index.by_number}
    return [index.by_number[number] for number in known], any(known.values())


def _several(line: Received, named: list[OpenInvoice]) -> ProposedBooking:
    """One transfer for the invoices of several members: certain when it is exactly their sum."""
    total = sum(invoice.open_minor for invoice in named)
    parts: dict[int, int] = defaultdict(int)
    for invoice in named:
        parts[invoice.member_id] += invoice.open_minor
    numbers = tuple(invoice.number for invoice in named)
    if total == line.amount_minor:
        reason = _("exactly the sum of %(invoices)s, of %(num)s members", invoices=numbers, num=len(parts))
        return ProposedBooking(line.line_id, tuple(parts.items()), numbers, BY_NUMBER + EQUAL_AMOUNT, (reason,))
    reason = _("names %(invoices)s, of %(num)s members, but the sum is different", invoices=numbers, num=len(parts))
    return ProposedBooking(line.line_id, ((named[0].member_id, line.amount_minor),), numbers, BY_NUMBER, (reason,))


def _hints(index: _Index, line: Received) -> dict[str, set[int]]:
    """Members whose account, code or name the line shows; a name counts once, wherever it stands."""
    senders, named = index.names.find(line.name, line.text)
    return {
        "account": index.by_account.get(line.account, set()) if line.account else set(),
        "code": set(_codes(index, line.text)),
        "name": senders,
        "text": named - senders,
    }


def _candidates(index: _Index, line: Received, named: list[OpenInvoice], hints: dict[str, set[int]]) -> list[int]:
    found = {invoice.member_id for invoice in named}.union(*hints.values())
    if not found:
        owners = {invoice.member_id for invoice in index.by_amount.get(line.amount_minor, ())}
        found = owners if len(owners) == 1 else set()
    return sorted(found)


def _codes(index: _Index, text: str) -> list[int]:
    words = {word.replace("-", "") for word in _CODE.findall(text.upper())} | set(_CODE.findall(text.upper()))
    return sorted({index.by_code[word] for word in words if word in index.by_code})


def _score(  # noqa: PLR0913 - what a line and a member have in common
    index: _Index,
    line: Received,
    member_id: int,
    named: list[OpenInvoice],
    hints: dict[str, set[int]],
    *,
    checked: bool,
) -> ProposedBooking:
    mine = [invoice for invoice in named if invoice.member_id == member_id]
    numbers = tuple(invoice.number for invoice in mine)
    score, reasons = 0, []
    if mine:
        # A reference with check digits is nobody's slip, whatever the amount.
        score += BY_REFERENCE + EQUAL_AMOUNT if checked else BY_NUMBER
        reasons.append(
            _("the payment reference is that of %(invoices)s", invoices=numbers)
            if checked
            else _("the text names %(invoices)s", invoices=numbers)
        )
    for hint, points, reason in HINTS:
        if member_id in hints[hint]:
            score += points
            reasons.append(reason)
    equal = _equal(index, line.amount_minor, member_id, mine)
    if equal:
        score += EQUAL_AMOUNT if score else BY_AMOUNT
        reasons.append(_("the amount is what is open on %(invoices)s", invoices=equal))
    score = _two_facts(score, len(reasons))
    return ProposedBooking(
        line.line_id, ((member_id, line.amount_minor),), numbers or equal, min(score, 100), tuple(reasons)
    )


def _two_facts(score: int, facts: int) -> int:
    """Name or code with the amount are not yet proof: such a pair stays below certain."""
    return score if facts > 1 or score >= BY_REFERENCE + EQUAL_AMOUNT else min(score, CERTAIN - 1)


def _equal(index: _Index, amount: int, member_id: int, named: list[OpenInvoice]) -> tuple[str, ...]:
    """The member's open invoices that this amount is: those named, one, all, the oldest ones, or a set of few."""
    if named and sum(invoice.open_minor for invoice in named) == amount:
        return tuple(invoice.number for invoice in named)
    if member_id not in index.sums:
        index.sums[member_id] = _sums(index.by_member.get(member_id, []))
    return index.sums[member_id].get(amount, ())


def _sums(open_ones: list[OpenInvoice]) -> dict[int, tuple[str, ...]]:
    """Every amount that some of these invoices make, with the smallest and oldest set that does."""
    found: dict[int, tuple[str, ...]] = {}
    few = open_ones[:LARGEST_SET]
    for size in range(1, len(few) + 1):
        for chosen in combinations(few, size):
            found.setdefault(sum(one.open_minor for one in chosen), tuple(one.number for one in chosen))
    if len(open_ones) > LARGEST_SET:
        found.setdefault(sum(one.open_minor for one in open_ones), tuple(one.number for one in open_ones))
    return found

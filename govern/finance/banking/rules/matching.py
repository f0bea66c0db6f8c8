"""Whose money a bank line is: by reference, by the account it came from, by amount, by name. Pure.

Everything is looked up in indexes made once, so that 10,000 lines against 10,000 invoices take seconds. A match is
certain when two independent facts say the same, or a reference with check digits does.

Banks of many countries have one column of text, which holds the sender too: ``TRF CLINIC NORTH QUOTA 2026``. A name
that stands there in full goes before any that is only similar.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import accumulate, combinations

from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.banking.rules.names import Names
from govern.finance.banking.rules.parts import AccountPart, SettlingPart
from govern.finance.banking.rules.ticks import Answer
from govern.finance.dues.rules.differences import Difference, ask_about_difference
from govern.finance.dues.rules.naming import OpenPart, find_named
from govern.finance.dues.rules.references import keys_in
from govern.finance.invoices.rules.references import key_of_number, place_in_series
from govern.kernel.messages import gettext as _
from govern.words import pattern_of

CERTAIN = 90
"""The score from which a line may be booked without a look. The points below add up to a score of at most 100."""
BY_REFERENCE = 60
BY_NUMBER = 50
BY_OLD_NUMBER = 35
"""A number of earlier books can look like a month or a room, so with the amount alone it is not certain."""
BY_ACCOUNT = 55
BY_CODE = 35
BY_NAME = 35
BY_AMOUNT = 30
EQUAL_AMOUNT = 40
"""Points for an amount that is open, where something else points to the member too."""
LIKELY = BY_NAME + EQUAL_AMOUNT
HINTS = (
    ("account", BY_ACCOUNT, _("the member has paid from this account before")),
    ("code", BY_CODE, _("the description contains the member's code")),
    ("order", BY_CODE, _("the description contains the purchase order number")),
    ("name", BY_NAME, _("the sender's name matches the member's")),
    ("text", BY_NAME, _("the description contains the member's name")),
)
LARGEST_SET = 10
_GIFT = pattern_of("payment_texts", "gift")
_CODE = re.compile(r"[A-Z]{1,4}-?\d{1,5}")


@dataclass(frozen=True, slots=True)
class OpenInvoice:
    """What is still asked of an invoice, in minor units; 0 for one that a line may name although it is settled."""

    number: str
    member_id: int
    open_minor: int
    due_on: date
    old_number: str = ""
    """The accountant's number, or what it was called in earlier books where it could not keep that."""
    instalments: tuple[int, ...] = ()
    """What is open of each of them, the oldest first."""
    keys: frozenset[str] = frozenset()
    """Of all the numbers that mean it, such as those of the invoices that it replaces."""
    order: str = ""
    """The key of its purchase order."""


@dataclass(frozen=True, slots=True)
class Known:
    """A member with the code and the name by which senders may call it."""

    member_id: int
    code: str
    name: str
    billing_name: str = ""


@dataclass(frozen=True, slots=True)
class Sender:
    """An account from which a member paid before, or a mandate names."""

    account: str
    member_id: int


@dataclass(frozen=True, slots=True)
class Received:
    """A line of a statement. ``text`` is everything that the sender wrote."""

    line_id: int
    amount_minor: int
    text: str
    name: str = ""
    account: str = ""


@dataclass(frozen=True, slots=True)
class ProposedBooking:
    """Whose money a line is. ``parts`` are (member id, minor units), and add up to the line.

    ``debits``: the direct debits of ours that the line is the money of, if it is that. ``known``: the entry that it
    confirms; without a member it then has no parts. ``is_doubted``: something in the line speaks against it, so it is
    never certain. ``may_be_entered``: an unconfirmed entry may be the same money, and a person has to look.
    """

    line_id: int
    parts: tuple[tuple[int, int], ...]
    invoices: tuple[str, ...]
    score: int
    reasons: tuple[str, ...]
    debits: tuple[int, ...] = ()
    known: Unconfirmed | None = None
    is_doubted: bool = False
    may_be_entered: bool = False
    account: AccountPart | None = None
    """In the place of ``parts``, where the line is no member's money."""
    account_label: str = ""
    settles: tuple[SettlingPart, ...] = ()
    """In the place of ``parts``, where the line pays costs that are in the books."""
    short_minor: int = 0
    """What is missing of the amount that was asked for. A person says whether that is a fee, tax or still owed."""
    difference: Difference = Difference.OWED
    tick: Unconfirmed | None = None
    """An equal payment of the member that was recorded by hand. A person says whether the line is that money."""

    @property
    def certain(self) -> bool:
        """Return whether it is sure enough to be booked without a look."""
        return self.score >= CERTAIN and not self.is_doubted

    @property
    def likely(self) -> bool:
        """Return whether it is sure enough to be booked after a look, as with the member's name and what it owes."""
        return self.score >= LIKELY

    @property
    def key(self) -> str:
        """Return a short text that differs between two proposals which would book the line differently."""
        if part := self.account:
            return ",".join(part.place)
        if self.settles:
            return ",".join(f"debt-{part.debt_id}={part.minor}" for part in self.settles)
        key = ",".join(f"{member_id}={minor}" for member_id, minor in self.parts)
        if self.known:
            key += f",entry={self.known.entry_id}"
        if self.tick:
            key += f",tick={self.tick.entry_id}"
        if self.short_minor:
            key += f",short={self.short_minor}"
        return key

    @property
    def named_members(self) -> list[int]:
        """The members that the line points to by more than its amount."""
        return [member_id for member_id, _minor in self.parts if self.score > BY_AMOUNT]

    @property
    def first_member_id(self) -> int:
        member_id, _minor = self.parts[0]
        return member_id


@dataclass(frozen=True, slots=True)
class _Named:
    """The invoices that a text names. ``is_ambiguous``: one of its numbers fits two of them."""

    invoices: list[OpenInvoice]
    is_checked: bool
    is_ambiguous: bool
    has_our_shape: bool


@dataclass(slots=True)
class _Index:
    by_key: dict[str, list[OpenInvoice]] = field(default_factory=dict)
    by_member: dict[int, list[OpenInvoice]] = field(default_factory=lambda: defaultdict(list))
    by_amount: dict[int, list[OpenInvoice]] = field(default_factory=lambda: defaultdict(list))
    by_order: dict[str, list[OpenInvoice]] = field(default_factory=dict)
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
    """Return the best proposal for each line of money in that has one, by line."""
    index = _build_index(invoices, members, senders)
    proposals = {}
    for line in lines:
        if line.amount_minor <= 0:
            continue
        proposal = _propose(index, line)
        if proposal is not None:
            proposals[line.line_id] = proposal
    return proposals


def as_confirming(proposal: ProposedBooking | None, line_id: int, entry: Unconfirmed) -> ProposedBooking:
    """Propose that a line confirms an entry of its amount. ``proposal`` is what the line would be otherwise."""
    reason = _("already recorded: %(text)s, %(day)s", text=entry.text, day=entry.on)
    if proposal is None or not proposal.named_members:
        return ProposedBooking(line_id, parts=(), invoices=(), score=LIKELY, reasons=(reason,), known=entry)
    score = proposal.score if proposal.is_doubted else min(100, proposal.score + EQUAL_AMOUNT)
    return replace(proposal, score=score, reasons=(reason, *proposal.reasons), known=entry)


def with_shortfall(proposal: ProposedBooking, short_minor: int, currency: str) -> ProposedBooking:
    """Leave a payment that is short to a person, with the question why."""
    if not short_minor or proposal.known or proposal.debits or proposal.may_be_entered or len(proposal.parts) > 1:
        return proposal
    question = ask_about_difference(short_minor, currency)
    return _doubt(replace(proposal, short_minor=short_minor), question, most=LIKELY - 1)


def with_older_debts(
    proposal: ProposedBooking, debts: Mapping[int, Sequence[OpenPart]], text: str, day: date
) -> ProposedBooking:
    """Say so where the money will pay older invoices before those that the proposal names.

    ``debts``: by member, the oldest first. ``text`` and ``day`` are the line's.
    """
    if proposal.known or proposal.debits:
        return proposal
    older: list[str] = []
    for member_id, minor in proposal.parts:
        ahead = list(debts.get(member_id, ()))
        if find_named(ahead, text, minor, day):
            continue
        while ahead and ahead[-1].number not in proposal.invoices:
            ahead.pop()
        left_minor = minor
        for debt in ahead:
            if left_minor > 0 and debt.number not in (*proposal.invoices, *older):
                older.append(debt.number)
            left_minor -= debt.open_minor
    if not older:
        return proposal
    reason = _(
        "but the payment does not identify one specific unpaid invoice, so it will go towards %(invoices)s first",
        invoices=older,
    )
    return replace(proposal, reasons=(*proposal.reasons, reason))


def opening_day_of(member_id: int, opening_days: Mapping[int, date]) -> date:
    """Return the day before which a member's payments belong to the earlier books, if there were any."""
    if member_id in opening_days:
        return opening_days[member_id]
    # A member that had paid everything has no row among the opening balances, but its account began with them too.
    return min(opening_days.values(), default=date.min)


def with_opening_days(proposal: ProposedBooking, day: date, opening_days: Mapping[int, date]) -> ProposedBooking:
    """Doubt a payment from before its member's opening balance: a first statement often reaches back further."""
    if proposal.known or proposal.debits:
        return proposal
    opened_on = max((opening_day_of(member_id, opening_days) for member_id, _minor in proposal.parts), default=day)
    if opened_on <= day:
        return proposal
    reason = _(
        "but the payment was made before the date of the opening balance (%(day)s), so it may be counted twice",
        day=opened_on,
    )
    return _doubt(proposal, reason, most=LIKELY - 1)


def with_unconfirmed(proposal: ProposedBooking | None, line_id: int, entry: Unconfirmed) -> ProposedBooking:
    """Leave a line to a person, because an unconfirmed entry may be the same money."""
    proposal = proposal or ProposedBooking(line_id, parts=(), invoices=(), score=0, reasons=())
    reason = _("this payment may already have been recorded: %(text)s, %(day)s", text=entry.text, day=entry.on)
    return _doubt(replace(proposal, may_be_entered=True), reason, most=LIKELY - 1)


def with_question(proposal: ProposedBooking, tick: Unconfirmed) -> ProposedBooking:
    """Ask whether a line is the money of a tick or a new payment."""
    reason = _("the same amount was ticked on %(day)s", day=tick.on)
    return _doubt(replace(proposal, may_be_entered=True, tick=tick), reason, most=LIKELY - 1)


def with_answer(proposal: ProposedBooking, answer: Answer) -> ProposedBooking:
    """Propose a line as a person has answered the question about its tick."""
    if answer is Answer.SAME:
        return replace(proposal, known=proposal.tick, may_be_entered=False)
    return replace(proposal, may_be_entered=False)


def with_other_period(proposal: ProposedBooking, ticked_on: date) -> ProposedBooking:
    """Leave new money for a look if an equal tick is only days away: the payer may have named the wrong month."""
    reason = _("the payment ticked on %(day)s was for another period", day=ticked_on)
    return replace(proposal, score=min(proposal.score, CERTAIN - 1), reasons=(*proposal.reasons, reason))


def with_paid_invoices(
    proposal: ProposedBooking, payable: Collection[str], debts: Sequence[OpenPart] = ()
) -> ProposedBooking:
    """Doubt new money that names only paid invoices. ``payable``: those that are open or written off.

    ``debts``: the member's, the oldest first.
    """
    if proposal.known or proposal.debits or proposal.is_doubted or not proposal.invoices:
        return proposal
    if any(number in payable for number in proposal.invoices):
        return proposal
    if debts and proposal.parts == ((proposal.first_member_id, debts[0].open_minor),):
        # A standing order goes on quoting last year's invoice.
        return proposal
    return _doubt(proposal, _("but that invoice has already been paid"), most=LIKELY - 1)


def with_purpose_in_doubt(proposal: ProposedBooking, owed_minor: int) -> ProposedBooking:
    """Doubt money that fits no invoice. Account and name prove who paid, but it may be a gift, or pay for a sale."""
    if proposal.known or proposal.debits:
        return proposal
    if not owed_minor:
        return _doubt(
            proposal, _("but the member owes nothing, so the payment would be held as credit"), most=LIKELY - 1
        )
    if sum(minor for _member_id, minor in proposal.parts) > owed_minor:
        return _doubt(
            proposal,
            _("but the member owes less than this amount, so the rest would be held as credit"),
            most=LIKELY - 1,
        )
    if proposal.is_doubted or proposal.invoices:
        return proposal
    return _doubt(
        proposal, _("but the payment does not match any invoice, so check that it is for dues"), most=CERTAIN - 1
    )


def _build_index(invoices: Sequence[OpenInvoice], members: Sequence[Known], senders: Sequence[Sender]) -> _Index:
    """Index the invoices, members and accounts once, so that each line costs only look-ups."""
    index = _Index()
    # An invoice can be listed twice, as paid and as written off. It is still one.
    by_number = {invoice.number: invoice for invoice in invoices}
    # The number of a replaced invoice means its replacement alone.
    taken_over = {(invoice.member_id, key) for invoice in invoices for key in invoice.keys}
    for invoice in sorted(by_number.values(), key=lambda invoice: (invoice.due_on, invoice.number)):
        keys = {key_of_number(invoice.number), key_of_number(invoice.old_number), *invoice.keys} - {""}
        if not invoice.open_minor and (invoice.member_id, key_of_number(invoice.number)) in taken_over:
            continue
        if invoice.order:
            index.by_order.setdefault(invoice.order, []).append(invoice)
        for key in keys:
            index.by_key.setdefault(key, []).append(invoice)
        # A settled invoice can be named by a line, but it explains no amount.
        if invoice.open_minor:
            index.by_member[invoice.member_id].append(invoice)
            index.by_amount[invoice.open_minor].append(invoice)
    for member in members:
        index.by_code[member.code.upper()] = member.member_id
        index.names.add(member.member_id, member.name)
        index.names.add_other(member.member_id, member.billing_name)
    for sender in senders:
        index.by_account[sender.account].add(sender.member_id)
    return index


def _propose(index: _Index, line: Received) -> ProposedBooking | None:
    """Propose whose money a line is, with less confidence where something in it speaks against that."""
    named = _find_named_invoices(index, line.text)
    hints = _find_hints(index, line)
    if len({invoice.member_id for invoice in named.invoices}) > 1 and not named.is_ambiguous:
        proposal: ProposedBooking | None = _propose_for_several(line, named.invoices)
    else:
        proposal = _propose_for_one(index, line, named, hints)
    if proposal is None:
        return None
    if named.is_ambiguous:
        proposal = _doubt(proposal, _("the number quoted matches two invoices"), most=CERTAIN - 1)
    # The word may also be part of the sender's name.
    if _GIFT.search(line.text) and not _GIFT.search(line.name) and not named.invoices:
        proposal = _doubt(proposal, _("but the description mentions a donation"), most=LIKELY - 1)
    payers = hints["name"] or hints["text"]
    if payers and payers.isdisjoint(member_id for member_id, _minor in proposal.parts):
        # One member may pay for another, but it may also have quoted a wrong number. Only a person can find out.
        proposal = _doubt(proposal, _("the sender's name matches another member's"), most=LIKELY - 1)
    return proposal


def _doubt(proposal: ProposedBooking, reason: str, *, most: int) -> ProposedBooking:
    return replace(proposal, score=min(proposal.score, most), reasons=(*proposal.reasons, reason), is_doubted=True)


def _propose_for_one(
    index: _Index, line: Received, named: _Named, hints: dict[str, set[int]]
) -> ProposedBooking | None:
    """Propose the member that fits the line best."""
    proposals = []
    for member_id in _candidates(index, line, named.invoices, hints):
        proposals.append(_score(index, line, member_id, named, hints))
    if not proposals:
        return None
    best = max(proposals, key=lambda proposal: proposal.score)
    equally_good = [proposal for proposal in proposals if proposal.score == best.score]
    if len(equally_good) == 1:
        return best
    # Members that fit equally, such as companies that share an account, leave the choice to a person.
    reasons = (*best.reasons, _("another member also matches"))
    return replace(best, score=min(best.score, LIKELY - 1), reasons=reasons)


def _find_named_invoices(index: _Index, text: str) -> _Named:
    """Return the invoices that a text names, by their number or by the one they had in earlier books."""
    keys = keys_in(text, index.by_key)
    invoices: list[OpenInvoice] = []
    is_ambiguous = False
    for key, is_checked in keys.items():
        fitting = index.by_key[key]
        if is_checked:
            # Check digits come from our own papers, which name an invoice by the number that it has here.
            fitting = [invoice for invoice in fitting if key_of_number(invoice.number) == key] or fitting
        is_ambiguous = is_ambiguous or len(fitting) > 1
        invoices += [invoice for invoice in fitting if invoice not in invoices]
    return _Named(
        invoices=invoices,
        is_checked=any(keys.values()),
        is_ambiguous=is_ambiguous,
        has_our_shape=any(place_in_series(key) for key in keys),
    )


def _propose_for_several(line: Received, named: list[OpenInvoice]) -> ProposedBooking:
    """Propose one transfer for the invoices of several members. It is certain when it is exactly their sum."""
    open_by_member: dict[int, int] = defaultdict(int)
    for invoice in named:
        open_by_member[invoice.member_id] += invoice.open_minor
    members = len(open_by_member)
    numbers = tuple(invoice.number for invoice in named)
    if sum(open_by_member.values()) == line.amount_minor:
        # A member whose named invoice is already paid gets no part: a part of 0 cannot be booked.
        parts = tuple((member_id, minor) for member_id, minor in open_by_member.items() if minor)
        reason = _(
            "the amount matches the total for the invoices of %(num)s members (%(invoices)s)",
            invoices=numbers,
            num=members,
        )
        return ProposedBooking(line.line_id, parts, numbers, BY_NUMBER + EQUAL_AMOUNT, (reason,))
    reason = _(
        "the payment refers to the invoices of %(num)s members (%(invoices)s), but the amount does not match their "
        "total",
        invoices=numbers,
        num=members,
    )
    return ProposedBooking(line.line_id, ((named[0].member_id, line.amount_minor),), numbers, BY_NUMBER, (reason,))


def _find_hints(index: _Index, line: Received) -> dict[str, set[int]]:
    """Return for each of HINTS the members that it points to."""
    in_sender, in_text = index.names.find(line.name, line.text)
    by_account: set[int] = set()
    if line.account:
        by_account = index.by_account.get(line.account, set())
    ordered = []
    if index.by_order:
        ordered = [invoice for key in keys_in(line.text, index.by_order) for invoice in index.by_order[key]]
    return {
        "account": by_account,
        "order": {
            invoice.member_id
            for invoice in ordered
            if line.amount_minor in (invoice.open_minor, *invoice.instalments[:1])
        },
        "code": _find_codes(index, line.text),
        "name": in_sender,
        # A name is one fact, even if the bank writes it in both places.
        "text": in_text - in_sender,
    }


def _candidates(index: _Index, line: Received, named: list[OpenInvoice], hints: dict[str, set[int]]) -> list[int]:
    """Return the members that anything in the line points to."""
    members = {invoice.member_id for invoice in named}.union(*hints.values())
    if members:
        return sorted(members)
    # Many members owe the same dues, so the amount alone is a lead only where one member owes it.
    owing = {invoice.member_id for invoice in index.by_amount.get(line.amount_minor, ())}
    return list(owing) if len(owing) == 1 else []


def _find_codes(index: _Index, text: str) -> set[int]:
    """Return the members whose code is in the text. "M-05" also finds the code "M05"."""
    words = set(_CODE.findall(text.upper()))
    words |= {word.replace("-", "") for word in words}
    return {index.by_code[word] for word in words if word in index.by_code}


def _score(index: _Index, line: Received, member_id: int, named: _Named, hints: dict[str, set[int]]) -> ProposedBooking:
    """Propose the line as one member's payment, with points and a reason for each fact that speaks for it."""
    own_invoices = [invoice for invoice in named.invoices if invoice.member_id == member_id]
    numbers = tuple(invoice.number for invoice in own_invoices)
    score = 0
    reasons = []
    if own_invoices and named.is_checked:
        # Nobody types a reference with check digits by accident, so it is certain whatever the amount.
        score += BY_REFERENCE + EQUAL_AMOUNT
        reasons.append(_("the payment reference matches %(invoices)s", invoices=numbers))
    elif own_invoices:
        score += BY_NUMBER if named.has_our_shape else BY_OLD_NUMBER
        reasons.append(_("the description refers to %(invoices)s", invoices=numbers))
    for hint, points, reason in HINTS:
        if member_id in hints[hint]:
            score += points
            reasons.append(reason)
    of_amount = _find_invoices_of_amount(index, line.amount_minor, member_id, own_invoices)
    if of_amount:
        # An amount that confirms another fact weighs more than an amount alone.
        score += EQUAL_AMOUNT if score else BY_AMOUNT
        reasons.append(_("the amount matches what is outstanding on %(invoices)s", invoices=of_amount))
    elif of_amount := _find_instalment(line.amount_minor, own_invoices or index.by_member.get(member_id, [])):
        score += EQUAL_AMOUNT
        reasons.append(_("the amount matches an instalment of %(invoices)s", invoices=of_amount))
    return ProposedBooking(
        line_id=line.line_id,
        parts=((member_id, line.amount_minor),),
        invoices=numbers or of_amount,
        score=min(_two_facts(score, len(reasons)), 100),
        reasons=tuple(reasons),
    )


def _two_facts(score: int, facts: int) -> int:
    """Keep a score below certain that rests on a single fact, unless that is a reference with check digits."""
    if facts > 1 or score >= BY_REFERENCE + EQUAL_AMOUNT:
        return score
    return min(score, CERTAIN - 1)


def _find_invoices_of_amount(index: _Index, amount: int, member_id: int, named: list[OpenInvoice]) -> tuple[str, ...]:
    """Return the member's invoices that add up to the amount, preferably those that the line names."""
    if named and sum(invoice.open_minor for invoice in named) == amount:
        return tuple(invoice.number for invoice in named)
    if member_id not in index.sums:
        index.sums[member_id] = _index_sums(index.by_member.get(member_id, []))
    return index.sums[member_id].get(amount, ())


def _find_instalment(amount: int, invoices: Sequence[OpenInvoice]) -> tuple[str, ...]:
    """Return the oldest invoice of which the amount is one open instalment, or the next few together."""
    for invoice in invoices:
        if amount in invoice.instalments or amount in accumulate(invoice.instalments):
            return (invoice.number,)
    return ()


def _index_sums(invoices: list[OpenInvoice]) -> dict[int, tuple[str, ...]]:
    """Return every sum of some of these invoices, with the numbers of the smallest and oldest set that makes it."""
    # Each further invoice doubles the sets. Of a member with many, only the oldest are combined, and all together.
    oldest = invoices[:LARGEST_SET]
    sets: list[Sequence[OpenInvoice]] = []
    for size in range(1, len(oldest) + 1):
        sets += combinations(oldest, size)
    if len(invoices) > LARGEST_SET:
        sets.append(invoices)
    numbers_by_sum: dict[int, tuple[str, ...]] = {}
    for chosen in sets:
        total = sum(invoice.open_minor for invoice in chosen)
        numbers_by_sum.setdefault(total, tuple(invoice.number for invoice in chosen))
    return numbers_by_sum

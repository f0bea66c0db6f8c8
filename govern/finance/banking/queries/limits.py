"""What the treasurer leaves to the secretariat: members' money, and payments to themselves or their own member.

The pages ask the same questions as the action that refuses, so that they offer nothing in vain.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine
from govern.finance.banking.queries.lines import LineRow, get_collector
from govern.finance.banking.queries.offers import Offer
from govern.finance.banking.queries.proposals import parts_of, propose_bookings
from govern.finance.banking.queries.returns import find_possible_returns
from govern.finance.banking.queries.unconfirmed import select_member_of
from govern.finance.banking.rules.access import has_treasurers_limits, may_match_bank
from govern.finance.banking.rules.matching import ProposedBooking
from govern.finance.banking.rules.names import Names, names_person
from govern.finance.banking.rules.parts import (
    AccountPart,
    DebitPart,
    EntryPart,
    MemberPart,
    Part,
    ReturnPart,
    SettlingPart,
    WithheldPart,
)
from govern.finance.dues.queries.accounts import list_mergers, with_relatives
from govern.finance.ledger.models import Entry, Leg, Voucher
from govern.finance.ledger.queries.costs import select_bills
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra

MEMBERS_MONEY = _("This may be a payment from a member, so the secretariat must match it.")
OWN_PAYMENT = _("This may be a payment to you or your organisation, so the secretariat must match it.")


OfEntry = EntryPart | SettlingPart


class Limits:
    """Says why the treasurer may not book something, or answers with an empty text.

    It also tells whether a payment goes to whoever of the secretariat books it.
    """

    def __init__(self, person: Actor) -> None:
        self.person = person

    def judge_lines(self, rows: Sequence[LineRow], proposals: Mapping[int, ProposedBooking]) -> dict[int, str]:
        """Return the lines that are refused whatever they are booked as, each with the reason."""
        returns = find_possible_returns([row.line.id for row in rows if row.line.amount_minor < 0])
        refused: dict[int, str] = {}
        for row in rows:
            line = row.line
            proposal = proposals.get(line.id)
            if self.is_own_payment(line):
                refused[line.id] = OWN_PAYMENT
            elif proposal and (proposal.named_members or proposal.debits):
                refused[line.id] = MEMBERS_MONEY
            elif line.amount_minor < 0:
                # A member can also be a supplier, so its name alone says nothing here.
                if row.movement.reversal or returns.get(line.id):
                    refused[line.id] = MEMBERS_MONEY
            elif not uses(Extra.BOOKS) or self._find_members(_name_in(line), line.counter_account):
                # Without the books there are no grants, and money that comes in is dues or is set aside.
                refused[line.id] = MEMBERS_MONEY
        return refused

    def is_own_payment(self, line: BankLine) -> bool:
        return line.amount_minor < 0 and self._is_own(_name_in(line), line.counter_account)

    def is_own_entry(self, entry: Entry, legs: Sequence[LegDraft]) -> bool:
        """Return whether a typed entry names the person or their member as its payee, or pays a cost that does."""
        debts = select(Leg.entry_id).where(Leg.id.in_([leg.settles for leg in legs if leg.settles is not None]))
        _of_members, own = self._sort_entries({entry.id, *db.session.scalars(debts)})
        return bool(own) or self._is_own(entry.text)

    def judge_parts(self, parts: Collection[Part]) -> dict[Part, str]:
        """Return the parts that are refused on any line, each with the reason."""
        of_members, own = self._sort_entries({part.entry_id for part in parts if isinstance(part, OfEntry)})
        refused: dict[Part, str] = {}
        for part in parts:
            entry_id = part.entry_id if isinstance(part, OfEntry) else None
            supplier = part.use.supplier if isinstance(part, AccountPart) and part.use else ""
            if isinstance(part, MemberPart | ReturnPart | DebitPart | WithheldPart) or entry_id in of_members:
                refused[part] = MEMBERS_MONEY
            elif part.minor < 0 and (entry_id in own or self._is_own(supplier)):
                refused[part] = OWN_PAYMENT
        return refused

    def _sort_entries(self, entry_ids: Collection[int]) -> tuple[set[int], set[int]]:
        """Return those entries that are a member's money, and those that name the treasurer or their member."""
        if not entry_ids:
            return set(), set()
        bills = select_bills()
        statement = select(Entry.id, select_member_of(Entry.id), Entry.text, Voucher.document, bills.c.supplier)
        statement = statement.outerjoin(Voucher).outerjoin(bills, bills.c.entry_id == Entry.id)
        statement = statement.where(Entry.id.in_(entry_ids))
        of_members = set()
        own = set()
        for entry_id, member_id, text, document, supplier in db.session.execute(statement):
            # Only a cost with a budget line has a supplier. Any other says in its words who is paid.
            payees = [supplier] if supplier else [text, document or ""]
            if member_id is not None:
                of_members.add(entry_id)
            elif any(self._is_own(payee) for payee in payees):
                own.add(entry_id)
        return of_members, own

    def _is_own(self, name: str, account: str = "") -> bool:
        if names_person(name, self.person.name):
            return True
        if not self.person.members or not (name or account):
            return False
        members = self._find_members(name, account)
        if not members.isdisjoint(self.person.members):
            return True
        return bool(members) and not members.isdisjoint(self._family)

    def _find_members(self, name: str, account: str) -> set[int]:
        names, by_account = self._members
        named, _in_text = names.find(name, "")
        return named | by_account.get(account, set())

    @cached_property
    def _members(self) -> tuple[Names, dict[str, set[int]]]:
        """The names of all members, and the members that each known account belongs to."""
        accounts = select(AccountMemory.account, AccountMemory.member_id).union(get_collector().accounts()).subquery()
        statement = select(Member.id, Member.name, Member.billing_name, accounts.c.account)
        statement = statement.outerjoin(accounts, accounts.c.member_id == Member.id)
        members = {}
        by_account: dict[str, set[int]] = defaultdict(set)
        for member_id, name, billing_name, account in db.session.execute(statement):
            members[member_id] = (name, billing_name)
            if account:
                by_account[account].add(member_id)
        names = Names()
        for member_id, (name, billing_name) in members.items():
            names.add(member_id, name)
            names.add_other(member_id, billing_name)
        return names, by_account

    @cached_property
    def _family(self) -> set[int]:
        """The treasurer's members, and all that mergers join to them."""
        return with_relatives(self.person.members, list_mergers())


def _name_in(line: BankLine) -> str:
    # Banks with one column of text have the name there.
    return line.counterparty or line.reference


def may_set_aside(actor: Actor, row: LineRow) -> bool:
    """Return whether a line that somebody may book may be set aside too. Members also pay under other names."""
    return not has_treasurers_limits(actor) or row.line.amount_minor < 0


def check_limits(actor: Actor, row: LineRow, parts: Sequence[Part]) -> None:
    """Refuse what the treasurer must leave to the secretariat. Without parts, the line is being set aside."""
    if not has_treasurers_limits(actor):
        return
    limits = Limits(actor)
    reasons = [*limits.judge_lines([row], propose_bookings([row])).values(), *limits.judge_parts(parts).values()]
    if not parts and not may_set_aside(actor, row):
        reasons.append(MEMBERS_MONEY)
    if reasons:
        raise RuleBrokenError(reasons[0])


def check_not_own(actor: Actor, line: BankLine) -> None:
    """Refuse a correction in the books by which the treasurer would match or reopen their own payment."""
    if has_treasurers_limits(actor) and Limits(actor).is_own_payment(line):
        raise RuleBrokenError(OWN_PAYMENT)


class Allowed(NamedTuple):
    """What a page shows to one person. ``barred``: the lines that they cannot book, with the reason if there is one."""

    proposals: Mapping[int, ProposedBooking]
    barred: Mapping[int, str]
    offers: Sequence[Offer]


def keep_allowed(
    actor: Actor, rows: Sequence[LineRow], proposals: Mapping[int, ProposedBooking], offers: Sequence[Offer] = ()
) -> Allowed:
    """Leave out the proposals and offers that would be refused to this person."""
    if not may_match_bank(actor):
        return Allowed({}, {row.line.id: "" for row in rows}, [])
    if not has_treasurers_limits(actor):
        return Allowed(proposals, {}, offers)
    limits = Limits(actor)
    barred = limits.judge_lines(rows, proposals)
    proposed = {line_id: parts_of(proposal) for line_id, proposal in proposals.items() if line_id not in barred}
    refused = limits.judge_parts(_join([*proposed.values(), *(offer.parts for offer in offers)])).keys()
    return Allowed(
        {line_id: proposals[line_id] for line_id, parts in proposed.items() if refused.isdisjoint(parts)},
        barred,
        [offer for offer in offers if refused.isdisjoint(offer.parts)],
    )


def _join(groups: Iterable[Sequence[Part]]) -> list[Part]:
    return [part for parts in groups for part in parts]

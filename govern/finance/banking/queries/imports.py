"""Imports of bank files and of past payments, and what a file would add."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby, islice
from operator import itemgetter
from typing import Any

from sqlalchemy import select

from govern.bankfiles.archive import Part, is_archive
from govern.bankfiles.currencies import same_currency
from govern.bankfiles.model import Entry, Statement
from govern.bankfiles.reading import is_table, read_each
from govern.bankfiles.table import Table, read_table
from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankImport, BankLine, BankMovement, PastImport, PastPayment
from govern.finance.banking.queries.accounts import find_among, list_accounts, read_statements
from govern.finance.banking.queries.invariants import Misread, list_misread
from govern.finance.banking.rules.identity import Found, Keys, Told, sort_out, told_by, words_of
from govern.finance.banking.rules.past import Books, PastPlan, plan_past, understood
from govern.finance.dues.models import Recovery
from govern.finance.dues.queries.recoveries import list_recoveries
from govern.finance.invoices.models import Invoice
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.imports import fitting_mapping, list_mappings
from govern.people.members.queries.register import list_names
from govern.people.members.rules import by_text
from govern.services.cluster.queries import country_here, get_cluster, today_here, written_here
from govern.tables.decoding import reread
from govern.tables.sheet import Sheet, read_sheet

SHOWN = 20


def get_import(import_id: int) -> BankImport:
    """The import, or NotFoundError."""
    return fetch(BankImport, import_id)


def list_imports() -> Sequence[BankImport]:
    return db.session.scalars(select(BankImport).order_by(BankImport.id.desc()).limit(SHOWN)).all()


MAPS = "bank"
"""Under what maps of columns of bank files are kept."""
Ends = set[tuple[int, date | None, int | None]]
"""(account, last day, closing balance) of the statements that are here."""


@dataclass(frozen=True, slots=True)
class PreviewStatement:
    """A statement with its account here; ``entries``: (entry, its keys, whether it is here already).

    ``file``: the name of the file among several, "" where there is one.
    """

    account: BankAccount
    statement: Statement
    entries: tuple[tuple[Entry, Keys, Found], ...]
    file: str = ""


@dataclass(frozen=True, slots=True)
class Preview:
    """What importing would do; ``refused``: the files among several of which nothing is taken, each with why."""

    format: str
    statements: tuple[PreviewStatement, ...]
    refused: tuple[str, ...] = ()

    @property
    def new(self) -> int:
        return self._count(Found.NEW)

    @property
    def known(self) -> int:
        return self._count(Found.KNOWN)

    @property
    def alike(self) -> int:
        return self._count(Found.ALIKE)

    def _count(self, state: Found) -> int:
        return sum(each is state for found in self.statements for _entry, _keys, each in found.entries)

    @property
    def accounts(self) -> list[list[PreviewStatement]]:
        """The statements of each account, in order."""
        found: dict[int, list[PreviewStatement]] = {}
        for each in self.statements:
            found.setdefault(each.account.id, []).append(each)
        return list(found.values())

    @property
    def warnings(self) -> list[str]:
        """What is doubtful, each once."""
        said = [(found.file, text) for found in self.statements for text in found.statement.warnings]
        told = (_("%(file)s: %(warning)s", file=file, warning=text) if file else text for file, text in said)
        return list(dict.fromkeys(told))


def table_of(content: bytes, given: Mapping[str, Any]) -> Table:
    """The table in a bank's file; InputError when it cannot be read at all."""
    return read_table(content, _for_reader(given))


def _for_reader(given: Mapping[str, Any]) -> dict[str, Any]:
    columns = {name: value for name, value in given.items() if name != "account_id"}
    return {"country": country_here()} | columns


def _currency_of(given: Mapping[str, Any]) -> str:
    """What a file that names no currency is in: that of the account chosen, or of all accounts, or of the cluster."""
    currencies = {one.currency for one in list_accounts() if given.get("account_id") in {None, one.id}}
    return currencies.pop() if len(currencies) == 1 else get_cluster().currency


def kept_map(content: bytes) -> dict[str, Any]:
    """The saved map whose columns a bank's table has, {} for none and for other files."""
    return _fitting(content, list_mappings(MAPS)) if is_table(content) else {}


def _fitting(content: bytes, maps: Mapping[str, dict[str, Any]]) -> dict[str, Any]:
    if not maps or not is_table(content):
        return {}
    headless = table_of(content, {}).headings[0] == "column 1"

    def columns(given: Mapping[str, Any]) -> object:
        if not headless and any(isinstance(value, int) for value in given.values()):
            raise InputError(_("This table has headings. Name the columns by their headings."))
        return table_of(content, given)

    return fitting_mapping(maps, columns)


def preview_of(content: bytes, given: Mapping[str, Any]) -> Preview:
    """What a bank file would add now. ``given``: a map of columns, and "account_id" for a file that names no account.

    InputError when nothing can be trusted, or is of an account or currency that is not ours. Of several files each is
    taken or refused on its own, and a movement that stands in two of them comes in once.
    """
    return preview_for(read_parts(content, given), given)


def read_parts(content: bytes, given: Mapping[str, Any]) -> list[Part]:
    """The file, or each in a ZIP, read with the maps of columns that fit; InputError when nothing can be trusted."""
    columns = _for_reader(given) | {"account_currency": _currency_of(given)}
    maps = list_mappings(MAPS) if is_archive(content) else {}
    return read_each(content, lambda part: _fitting(part, maps) | columns)


def preview_for(parts: Sequence[Part], given: Mapping[str, Any]) -> Preview:
    """``preview_of`` for files that are read already."""
    statements = read_statements()
    accounts = list({account.id: account for account, _day, _closing in statements}.values())
    chosen = next((account for account in accounts if account.id == given.get("account_id")), None)
    owned, refused = [], []
    for part in parts:
        try:
            owned.append((part, _by_account(part, accounts, chosen)))
        except InputError as fault:
            if not part.name:
                raise
            refused.append(f"{part.name}: {' '.join(map(str, fault.faults))}")
    if not owned:
        raise InputError(refused)
    known = _known([entry for _part, found in owned for _account, one in found for entry in one.entries])
    ends = {(account.id, day, closing) for account, day, closing in statements}
    misread = list_misread()
    previews = [_with_misread(row, misread) for part, found in owned for row in _sorted_out(part, found, known, ends)]
    formats = dict.fromkeys(part.file.format for part, _found in owned if part.file)
    return Preview(", ".join(formats), tuple(previews), tuple(refused))


def _by_account(
    part: Part, accounts: Sequence[BankAccount], chosen: BankAccount | None
) -> list[tuple[BankAccount, Statement]]:
    if part.file is None:
        raise InputError(list(part.faults))
    last = max((entry.date for statement in part.file.statements for entry in statement.entries), default=date.min)
    if last > today_here():
        raise InputError(_("The file has a transaction of %(day)s, a day that has not come yet.", day=last))
    return [(_account_of(statement, accounts, chosen), statement) for statement in part.file.statements]


def _account_of(statement: Statement, accounts: Sequence[BankAccount], chosen: BankAccount | None) -> BankAccount:
    only = accounts[0] if len(accounts) == 1 else None
    account = (find_among(accounts, statement.account) if statement.account else only) or chosen
    if account is None:
        if not statement.account:
            raise InputError(_("The file names no account. Choose one of yours."))
        raise InputError(
            _(
                "The file is from account %(account)s. Add that account first, or choose one of yours.",
                account=statement.account,
            )
        )
    if not same_currency(statement.currency, account.currency):
        raise InputError(
            _(
                "The file is in %(currency)s, the account %(name)s in %(currency2)s.",
                currency=statement.currency,
                name=account.name,
                currency2=account.currency,
            )
        )
    return account


def _sorted_out(
    part: Part, found: Sequence[tuple[BankAccount, Statement]], known: dict[int, list[Told]], ends: Ends
) -> list[PreviewStatement]:
    """The statements of one file, each entry compared with what is here and with the files before it."""
    format_name = part.file.format if part.file else ""
    rows: list[PreviewStatement] = []
    for account in dict.fromkeys(account for account, _statement in found):
        statements = [statement for one, statement in found if one is account]
        entries = [entry for statement in statements for entry in statement.entries]
        new = [told_by(account.number, entry, format_name) for entry in entries]
        here = known[account.id]
        found_states = sort_out(new, here)
        states = iter(zip(entries, new, found_states, strict=True))
        for statement in statements:
            covered = _is_covered(account, statement, here, ends)
            each = islice(states, len(statement.entries))
            said = tuple((entry, one.keys, Found.KNOWN if covered else state) for entry, one, state in each)
            rows.append(PreviewStatement(account, _after_a_gap(account, statement, ends), said, part.name))
        # What stands in the next file too comes in once.
        fresh = [one for one, state in zip(new, found_states, strict=True) if state is not Found.KNOWN]
        known[account.id] = here + fresh
    ends |= {(account.id, statement.last_day, statement.closing_minor) for account, statement in found}
    return rows


def _with_misread(found: PreviewStatement, misread: Sequence[Misread]) -> PreviewStatement:
    """What an earlier version read wrongly of this statement is here already, and is told."""
    here = [one for one in misread if one.movement.account_id == found.account.id]
    if not here:
        return found
    places = [place for place, (_entry, _keys, state) in enumerate(found.entries) if state is not Found.KNOWN]
    new = [told_by(found.account.number, found.entries[place][0], "") for place in places]
    entries, again = list(found.entries), set()
    for place, one, state in zip(places, new, sort_out(new, [one.meant for one in here]), strict=True):
        if state is not Found.NEW:
            entries[place] = (*entries[place][:2], Found.KNOWN)
            again.add((one.day, one.amount_minor))
    told = [one.warning for one in here if (one.meant.day, one.meant.amount_minor) in again]
    statement = replace(found.statement, warnings=(*found.statement.warnings, *told))
    return replace(found, statement=statement, entries=tuple(entries))


def _after_a_gap(account: BankAccount, statement: Statement, ends: Ends) -> Statement:
    """The statement, with a warning where it does not begin with the balance that the one before ended with."""
    first = min((entry.date for entry in statement.entries), default=date.min)
    if any(key == account.id and day and day >= first for key, day, _closing in ends):
        return statement  # what lies before a later file was told when that one came
    before = [
        (day, closing)
        for key, day, closing in ends
        if key == account.id and day and closing is not None and day < first
    ]
    last = max((day for day, _closing in before), default=None)
    balances = {closing for day, closing in before if day == last}
    if last is None or statement.opening_minor is None or statement.opening_minor in balances:
        return statement
    told = _(
        "The balance was %(was)s on %(last)s, and is %(now)s before %(first)s. "
        "A file of the days between may be missing.",
        was=Money(max(balances), account.currency),
        now=Money(statement.opening_minor, account.currency),
        last=last,
        first=first,
    )
    return replace(statement, warnings=(*statement.warnings, told))


def _is_covered(account: BankAccount, statement: Statement, known: Sequence[Told], ends: Ends) -> bool:
    """Whether what is here of these days led to the same balance, with the same sums that came in and went out.

    Then it is the same money, however the bank words or groups it.
    """
    days = [entry.date for entry in statement.entries]
    if not days or statement.closing_minor is None:
        return False
    balances = {closing for key, day, closing in ends if key == account.id and day and day >= max(days)}
    amounts = [one.amount_minor for one in known if min(days) <= one.day <= max(days)]
    came, went = (sum(amount for amount in amounts if amount * way > 0) for way in (1, -1))
    return statement.closing_minor in balances and (came, -went) == (statement.credits_minor, statement.debits_minor)


def _known(entries: Sequence[Entry]) -> dict[int, list[Told]]:
    found: dict[int, list[Told]] = defaultdict(list)
    if not entries:
        return found
    days = [entry.date for entry in entries]
    statement = (
        select(BankMovement, BankImport.format, BankLine.counter_account, BankLine.counterparty, BankLine.reference)
        .join(BankImport, BankImport.id == BankMovement.import_id)
        .outerjoin(BankLine, BankLine.movement_id == BankMovement.id)
        .where(BankMovement.booked_on.between(min(days), max(days)))
        .order_by(BankMovement.id)
    )
    country = country_here()
    for movement, group in groupby(db.session.execute(statement), key=itemgetter(0)):
        lines = list(group)
        keys = Keys(movement.bank_key, movement.sender_key, movement.content_key)
        texts = [text for line in lines for text in (line.counterparty, line.reference) if text]
        texts += [meant for text in texts for meant in reread(text, country)]  # earlier versions garbled them
        accounts = frozenset(line.counter_account for line in lines if line.counter_account)
        said = (lines[0].format, accounts, words_of(texts))
        found[movement.account_id].append(Told(keys, movement.booked_on, movement.amount_minor, *said))
    return found


def plan_of(content: bytes, given: Mapping[str, str], *, today: date) -> PastPlan:
    """What recording the payments of a CSV or XLSX table would do; InputError when it cannot be read as a whole."""
    return plan_for(read_sheet(content, understood, written_here(given)), given, today=today)


def plan_for(sheet: Sheet, given: Mapping[str, str], *, today: date) -> PastPlan:
    members = list_names()
    numbers = db.session.execute(select(Invoice.number, Invoice.member_id))
    recorded = select(PastPayment.identity).where(PastPayment.undone_at.is_(None))
    books = Books(
        {member.id: member.code for member in members},
        by_text(members),
        {row.number: row.member_id for row in numbers},
        get_cluster().currency,
        Counter(db.session.scalars(recorded)),
    )
    return plan_past(sheet, given, books, today)


def get_past_import(import_id: int) -> PastImport:
    """The import, or NotFoundError."""
    return fetch(PastImport, import_id)


def last_past_import() -> PastImport:
    """The newest import that stands; RuleBrokenError when there is none to undo."""
    found = db.session.scalar(
        select(PastImport)
        .where(PastImport.recorded_at.is_not(None), PastImport.undone_at.is_(None))
        .order_by(PastImport.id.desc())
        .limit(1)
    )
    if found is None:
        raise RuleBrokenError(_("There is no import to undo."))
    return found


def list_past_imports() -> Sequence[PastImport]:
    return db.session.scalars(select(PastImport).order_by(PastImport.id.desc()).limit(SHOWN)).all()


def sum_recovered(run: PastImport) -> int:
    """Return how much of the payments of an import was for debts that were written off."""
    payments = select(PastPayment.payment_id).where(PastPayment.past_import_id == run.id)
    return sum(one.amount_minor for one in list_recoveries(Recovery.payment_id.in_(payments)))

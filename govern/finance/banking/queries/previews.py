"""What a bank file would add: each of its entries is compared with what was imported before."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

from sqlalchemy import select

from govern.bankfiles.archive import Part
from govern.bankfiles.currencies import same_currency
from govern.bankfiles.model import Entry, Question, Statement
from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankImport, BankLine, BankMovement
from govern.finance.banking.queries.accounts import find_among, read_statements
from govern.finance.banking.queries.imports import read_parts
from govern.finance.banking.queries.misread import Misread, list_misread
from govern.finance.banking.queries.stretches import load_stretches, stretch_of
from govern.finance.banking.rules.identity import (
    Fingerprint,
    Found,
    Keys,
    find_turned,
    fingerprint_of,
    sort_out,
    without_neighbours,
    words_of,
)
from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import country_here, today_here
from govern.tables.decoding import reread


class StatementEnd(NamedTuple):
    """Where a statement that is imported, or comes earlier in this upload, leaves its account."""

    account_id: int
    last_day: date | None
    closing_minor: int | None


class PreviewEntry(NamedTuple):
    """An entry of a file with its keys, and whether it was imported before."""

    entry: Entry
    keys: Keys
    state: Found


@dataclass(frozen=True, slots=True)
class PreviewStatement:
    """A statement with our account that it is of. ``file`` names its file where several were uploaded."""

    account: BankAccount
    statement: Statement
    entries: tuple[PreviewEntry, ...]
    file: str = ""


@dataclass(frozen=True, slots=True)
class Preview:
    """What importing would do; ``refused``: the files among several of which nothing is taken, each with why."""

    format: str
    statements: tuple[PreviewStatement, ...]
    refused: tuple[str, ...] = ()
    questions: tuple[Question, ...] = ()
    left_out: tuple[str, ...] = ()
    """Columns of tables that were not read."""

    @property
    def open_questions(self) -> list[Question]:
        """Return the questions about money in and out that nobody has answered. Until then the entries are guesses."""
        return [question for question in self.questions if not question.answer]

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
        count = 0
        for previewed in self.statements:
            count += sum(1 for row in previewed.entries if row.state is state)
        return count

    @property
    def accounts(self) -> list[list[PreviewStatement]]:
        """Return the statements grouped by account, in order."""
        by_account: dict[int, list[PreviewStatement]] = {}
        for previewed in self.statements:
            by_account.setdefault(previewed.account.id, []).append(previewed)
        return list(by_account.values())

    @property
    def warnings(self) -> list[str]:
        """Return each warning once, with the name of its file where there are several."""
        warnings: list[str] = []
        for previewed in self.statements:
            for text in previewed.statement.warnings:
                if previewed.file:
                    warnings.append(_("%(label)s: %(text)s", label=previewed.file, text=text))
                else:
                    warnings.append(text)
        return list(dict.fromkeys(warnings))


def preview_of(content: bytes, given: Mapping[str, Any]) -> Preview:
    """Return what a bank file would add. ``given`` is a map of columns, and may choose an "account_id".

    InputError when nothing can be trusted, or is of an account or currency that is not ours. Of several files each is
    taken or refused on its own, and a movement that stands in two of them comes in once.
    """
    return preview_for(read_parts(content, given), given)


def preview_for(parts: Sequence[Part], given: Mapping[str, Any]) -> Preview:
    """Return what files that are read already would add. Of several files, each is taken or refused on its own."""
    stored = read_statements()
    accounts = {account.id: account for account, _day, _closing in stored}
    chosen = accounts.get(given.get("account_id", 0))
    accepted = []
    refused = []
    for part in parts:
        try:
            accepted.append((part, _pair_with_accounts(part, list(accounts.values()), chosen)))
        except InputError as fault:
            # Only files in an archive have a name. A single file is refused as a whole.
            if not part.name:
                raise
            refused.append(f"{part.name}: {' '.join(map(str, fault.faults))}")
    if not accepted:
        raise InputError(refused)
    entries: list[Entry] = []
    for _part, pairs in accepted:
        for _account, statement in pairs:
            entries += statement.entries
    known = load_known(entries)
    ends = {StatementEnd(account.id, day, closing) for account, day, closing in stored}
    misread = list_misread()
    previews = []
    for part, pairs in accepted:
        for previewed in _compare_with_known(part, pairs, known, ends):
            warned = _warn_of_other_accounts(previewed, list(accounts.values()), known)
            previews.append(_mark_misread(warned, misread))
    files = [part.file for part, _pairs in accepted if part.file]
    formats = dict.fromkeys(file.format for file in files)
    left_out = dict.fromkeys(heading for file in files for heading in file.left_out)
    questions = _list_questions([part for part, _pairs in accepted])
    return Preview(", ".join(formats), tuple(previews), tuple(refused), questions, tuple(left_out))


def _list_questions(parts: Sequence[Part]) -> tuple[Question, ...]:
    """Return each question of these files once, with the number of rows in all of them that it is about."""
    by_key: dict[str, Question] = {}
    for part in parts:
        if part.file is None:
            continue
        for question in (*part.file.questions, *part.file.proved):
            before = by_key.get(question.key)
            by_key[question.key] = replace(before, count=before.count + question.count) if before else question
    return tuple(by_key.values())


def _pair_with_accounts(
    part: Part, accounts: Sequence[BankAccount], chosen: BankAccount | None
) -> list[tuple[BankAccount, Statement]]:
    """Return each statement of a file with our account. Refuse a file that is unreadable or reaches past today."""
    if part.file is None:
        raise InputError(list(part.faults))
    last = date.min
    for statement in part.file.statements:
        for entry in statement.entries:
            last = max(last, entry.date)
    if last > today_here():
        raise InputError(_("The file contains a transaction dated %(day)s, which is in the future.", day=last))
    return [(_account_of(statement, accounts, chosen), statement) for statement in part.file.statements]


def _account_of(statement: Statement, accounts: Sequence[BankAccount], chosen: BankAccount | None) -> BankAccount:
    """Return our account that a statement is of, or else the ``chosen`` one. Refuse another currency."""
    account = chosen
    if statement.account:
        account = find_among(accounts, statement.account) or chosen
    elif len(accounts) == 1:
        account = accounts[0]
    if account is None:
        if not statement.account:
            raise InputError(_("The file does not say which bank account it is for. Choose one of your accounts."))
        raise InputError(
            _(
                "The file is for account %(account)s. Add that account first, or choose one of your existing accounts.",
                account=statement.account,
            )
        )
    if not same_currency(statement.currency, account.currency):
        raise InputError(
            _(
                "The file is in %(currency)s, but the account %(name)s is in %(currency2)s.",
                currency=statement.currency,
                name=account.name,
                currency2=account.currency,
            )
        )
    return account


def _compare_with_known(
    part: Part,
    pairs: Sequence[tuple[BankAccount, Statement]],
    known: dict[int, list[Fingerprint]],
    ends: set[StatementEnd],
) -> list[PreviewStatement]:
    """Say of each entry of one file whether it was imported before.

    The file is then added to ``known`` and ``ends``, so that a movement that is in the next file too comes in once.
    """
    format_name = part.file.format if part.file else ""
    previews = []
    for account in dict.fromkeys(account for account, _statement in pairs):
        statements = [statement for owner, statement in pairs if owner is account]
        prints = []
        for statement in statements:
            prints += [fingerprint_of(account.number, entry, format_name) for entry in statement.entries]
        stretch = stretch_of(statements)
        known_before = without_neighbours(stretch, prints, known[account.id])
        # The statements of an account are compared together, because each known movement answers for one entry only.
        states = sort_out(prints, known_before)
        turned = {}
        if known_before and Found.NEW in states:
            all_entries = [entry for statement in statements for entry in statement.entries]
            turned = find_turned(account.number, all_entries, prints, known_before)
        for place, state in turned.items():
            states[place] = state
        compared = list(zip(prints, states, strict=True))
        remaining = iter(enumerate(compared))
        for statement in statements:
            is_covered = _is_covered(account, statement, known_before, ends)
            entries = []
            warnings = list(statement.warnings)
            for entry in statement.entries:
                place, (fingerprint, state) = next(remaining)
                if is_covered:
                    state = Found.KNOWN
                if place in turned:
                    warnings.append(_warning_of_turned(account, entry))
                entries.append(PreviewEntry(entry, fingerprint.keys, state))
            warned = _warn_of_gap(account, replace(statement, warnings=tuple(warnings)), ends)
            previews.append(PreviewStatement(account=account, statement=warned, entries=tuple(entries), file=part.name))
        fresh = [fingerprint for fingerprint, state in compared if state is not Found.KNOWN]
        known[account.id] += [replace(fingerprint, came_with=stretch) for fingerprint in fresh]
    for account, statement in pairs:
        ends.add(StatementEnd(account.id, statement.last_day, statement.closing_minor))
    return previews


def _warn_of_other_accounts(
    previewed: PreviewStatement, accounts: Sequence[BankAccount], known: Mapping[int, Sequence[Fingerprint]]
) -> PreviewStatement:
    """Warn if another account has most of what would be added. Two accounts can well have the same monthly fee."""
    new = [row.entry for row in previewed.entries if row.state is Found.NEW]
    warnings = list(previewed.statement.warnings)
    for other in accounts:
        if other is previewed.account or not known.get(other.id):
            continue
        states = sort_out([fingerprint_of(other.number, entry, "") for entry in new], known[other.id])
        if 2 * states.count(Found.KNOWN) > len(new):
            warning = _(
                "These transactions have already been imported into %(name)s. If that was the wrong account, cancel "
                "this import, then open the earlier import and move it to the right account.",
                name=other.name,
            )
            warnings.append(warning)
    return replace(previewed, statement=replace(previewed.statement, warnings=tuple(warnings)))


def _warning_of_turned(account: BankAccount, entry: Entry) -> str:
    """Name an entry that an earlier table brought in with the opposite sign."""
    payment = entry.details[0]
    return _(
        "The transaction of %(meant)s on %(day)s (%(text)s) was previously imported as %(stored)s and will not be "
        "added again. If this file is correct, reverse the earlier entry, undo the earlier import, then import this "
        "file again.",
        meant=Money(entry.amount_minor, account.currency),
        day=entry.date,
        text=(payment.counterparty or payment.reference or entry.place)[:60],
        stored=Money(-entry.amount_minor, account.currency),
    )


def _mark_misread(previewed: PreviewStatement, all_misread: Sequence[Misread]) -> PreviewStatement:
    """Mark as known, with a warning, the entries that an earlier version stored with a wrong amount or year.

    They look new, because their keys differ, and the same money would be added twice.
    """
    of_account = [misread for misread in all_misread if misread.movement.account_id == previewed.account.id]
    if not of_account:
        return previewed
    entries = list(previewed.entries)
    places = [place for place, row in enumerate(entries) if row.state is not Found.KNOWN]
    prints = [fingerprint_of(previewed.account.number, entries[place].entry, "") for place in places]
    states = sort_out(prints, [misread.meant for misread in of_account])
    met = set()
    for place, fingerprint, state in zip(places, prints, states, strict=True):
        if state is not Found.NEW:
            entries[place] = entries[place]._replace(state=Found.KNOWN)
            met.add((fingerprint.day, fingerprint.amount_minor))
    warnings = [misread.warning for misread in of_account if (misread.meant.day, misread.meant.amount_minor) in met]
    statement = replace(previewed.statement, warnings=(*previewed.statement.warnings, *warnings))
    return replace(previewed, statement=statement, entries=tuple(entries))


def _warn_of_gap(account: BankAccount, statement: Statement, ends: set[StatementEnd]) -> Statement:
    """Return the statement, with a warning if it does not begin with the balance that the one before ended with."""
    first = min((entry.date for entry in statement.entries), default=date.min)
    balances_by_day: dict[date, set[int]] = defaultdict(set)
    for end in ends:
        if end.account_id != account.id or end.last_day is None:
            continue
        if end.last_day >= first:
            # A gap before a later statement was reported when that one came.
            return statement
        if end.closing_minor is not None:
            balances_by_day[end.last_day].add(end.closing_minor)
    if not balances_by_day or statement.opening_minor is None:
        return statement
    last = max(balances_by_day)
    if statement.opening_minor in balances_by_day[last]:
        return statement
    warning = _(
        "The balance was %(was)s on %(last)s, but the opening balance on %(first)s is %(now)s. "
        "A file for the days in between may be missing.",
        was=Money(max(balances_by_day[last]), account.currency),
        now=Money(statement.opening_minor, account.currency),
        last=last,
        first=first,
    )
    return replace(statement, warnings=(*statement.warnings, warning))


def _is_covered(
    account: BankAccount, statement: Statement, known: Sequence[Fingerprint], ends: set[StatementEnd]
) -> bool:
    """Return whether the known movements of a statement's days have its sums in and out, and led to its balance.

    Then it is the same money, however the bank words or groups it.
    """
    days = [entry.date for entry in statement.entries]
    if not days or statement.closing_minor is None:
        return False
    first = min(days)
    last = max(days)
    later_ends = [end for end in ends if end.account_id == account.id and end.last_day and end.last_day >= last]
    if not any(end.closing_minor == statement.closing_minor for end in later_ends):
        return False
    amounts = [movement.amount_minor for movement in known if first <= movement.day <= last]
    came_in = sum(amount for amount in amounts if amount > 0)
    went_out = -sum(amount for amount in amounts if amount < 0)
    return came_in == statement.credits_minor and went_out == statement.debits_minor


def load_known(entries: Sequence[Entry]) -> dict[int, list[Fingerprint]]:
    """Return by account the stored movements from the first to the last day of these entries."""
    known: dict[int, list[Fingerprint]] = defaultdict(list)
    if not entries:
        return known
    days = [entry.date for entry in entries]
    statement = (
        select(BankMovement, BankImport.format, BankLine.counter_account, BankLine.counterparty, BankLine.reference)
        .join(BankImport, BankImport.id == BankMovement.import_id)
        .outerjoin(BankLine, BankLine.movement_id == BankMovement.id)
        .where(BankMovement.booked_on.between(min(days), max(days)))
        .order_by(BankMovement.id)
    )
    country = country_here()
    rows = db.session.execute(statement).all()
    stretches = load_stretches({row.BankMovement.import_id for row in rows})
    for movement, group in groupby(rows, key=itemgetter(0)):
        lines = list(group)
        texts = []
        for line in lines:
            for text in filter(None, (line.counterparty, line.reference)):
                # The same file may have been read in another encoding when it was imported.
                texts += [text, *reread(text, country)]
        fingerprint = Fingerprint(
            keys=Keys(movement.bank_key, movement.sender_key, movement.content_key),
            day=movement.booked_on,
            amount_minor=movement.amount_minor,
            format=lines[0].format,
            accounts=frozenset(line.counter_account for line in lines if line.counter_account),
            words=words_of(texts),
            came_with=stretches.get((movement.import_id, movement.account_id)),
        )
        known[movement.account_id].append(fingerprint)
    return known

"""``govern bank`` without the terminal: texts in, exit status and texts out."""

import json
from pathlib import Path
from typing import Any

from govern.bankfiles.model import BankFile, FaultyTableError, Statement, UnclearTableError
from govern.bankfiles.reading import read_bank_file
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError

BY_MAP = (
    "Name the columns with --map FILE, by heading or by number: "
    '{"date": "Day", "amount": 4, "currency": "EUR", "date_order": "dmy", "decimal": ","}.'
)
WIDTHS = (10, 16, 28, 40)


def run(file: str, map_file: str | None, *, as_json: bool) -> tuple[int, str, str]:
    """Read a bank file, and return the exit status, the standard output and the standard error."""
    try:
        given = read_map(Path(map_file)) if map_file else {}
        bank_file = read_bank_file(read_bytes(Path(file)), given)
    except InputError as error:
        faults = list(error.faults)
        # A map helps where the columns are unclear, but not with a faulty row.
        if isinstance(error, UnclearTableError) and not isinstance(error, FaultyTableError):
            faults.append(BY_MAP)
        return 1, "", "".join(f"{file}: {fault}\n" for fault in faults)
    if as_json:
        return 0, json.dumps(bank_file.as_json(), ensure_ascii=False) + "\n", ""
    warnings = []
    for number, statement in enumerate(bank_file.statements, 1):
        warnings += [f"{file}: statement {number}: {warning}\n" for warning in statement.warnings]
    return 0, as_table(bank_file), "".join(warnings)


def read_bytes(path: Path) -> bytes:
    """Return the bytes of a file, or raise InputError."""
    try:
        return path.read_bytes()
    except OSError as error:
        raise InputError(f"{error.strerror}.") from None


def read_map(path: Path) -> dict[str, Any]:
    """Return a map of columns, which is one JSON object of texts and whole numbers; or raise InputError."""
    try:
        given: Any = json.loads(read_bytes(path))
    except ValueError:
        given = None
    if not isinstance(given, dict) or not all(
        isinstance(value, (str, int)) and not isinstance(value, bool) for value in given.values()
    ):
        raise InputError(
            f'{path}: a map must be one JSON object of strings and numbers, such as {{"date": "Day", "amount": 4}}.'
        )
    return given


def as_table(found: BankFile) -> str:
    """Return the statements as text for people: one line an entry, with the sums and balances beneath."""
    count = len(found.statements)
    noun = "statement" if count == 1 else "statements"
    lines = [f"{found.format}, {count} {noun}"]
    for statement in found.statements:
        lines += _statement(statement)
    return "\n".join(lines) + "\n"


def _statement(statement: Statement) -> list[str]:
    """Return the printed lines of one statement."""
    currency = statement.currency or "EUR"
    currency_name = statement.currency or "(no currency)"
    day_width, amount_width, name_width, text_width = WIDTHS

    def money(minor: int | None) -> str:
        return "-" if minor is None else major_text(minor, currency)

    lines = ["", f"Account {statement.account or '(not named)'}, {currency_name}, {len(statement.entries)} entries"]
    for entry in statement.entries:
        first, *others = entry.details
        text = first.reference
        if entry.reversal:
            text = f"returned {text}"
        if others:
            text += f" (+{len(others)} more)"
        day = entry.date.isoformat().ljust(day_width)
        amount = money(entry.amount_minor)[: amount_width * 2].rjust(amount_width)
        name = first.counterparty[:name_width].ljust(name_width)
        lines.append(f"  {day} {amount}  {name}  {text[: text_width * 2]}".rstrip())
    chain = {True: "the balances add up", False: "THE BALANCES DO NOT ADD UP", None: "no balances to check"}
    lines.append(
        f"  opening {money(statement.opening_minor)}, credits {money(statement.credits_minor)}, "
        f"debits {money(statement.debits_minor)}, closing {money(statement.closing_minor)}: {chain[statement.chain_ok]}"
    )
    return lines

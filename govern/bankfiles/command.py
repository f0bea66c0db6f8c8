"""``govern bank`` without the terminal: texts in, exit status and texts out."""

import json
from pathlib import Path
from typing import Any

from govern.bankfiles.model import BankFile, FaultyTableError, Statement, UnclearTableError
from govern.bankfiles.reading import read_bank_file
from govern.kernel.currency import major_text
from govern.kernel.errors import InputError

BY_MAP = (
    "Say it with --map FILE, by heading or by number: "
    '{"date": "Day", "amount": 4, "currency": "EUR", "date_order": "dmy", "decimal": ","}.'
)
WIDTHS = (10, 16, 28, 40)


def run(file: str, map_file: str | None, *, as_json: bool) -> tuple[int, str, str]:
    """Exit status, standard output and standard error of reading ``file``."""
    try:
        given = read_map(Path(map_file)) if map_file else {}
        found = read_bank_file(read_bytes(Path(file)), given)
    except InputError as error:
        by_map = isinstance(error, UnclearTableError) and not isinstance(error, FaultyTableError)
        faults = [*error.faults, *([BY_MAP] if by_map else [])]
        return 1, "", "".join(f"{file}: {fault}\n" for fault in faults)
    if as_json:
        return 0, json.dumps(found.as_json(), ensure_ascii=False) + "\n", ""
    warnings = [
        f"{file}: statement {number}: {warning}\n"
        for number, statement in enumerate(found.statements, 1)
        for warning in statement.warnings
    ]
    return 0, as_table(found), "".join(warnings)


def read_bytes(path: Path) -> bytes:
    """The bytes of a file; InputError when it cannot be read."""
    try:
        return path.read_bytes()
    except OSError as error:
        raise InputError(f"{error.strerror}.") from None


def read_map(path: Path) -> dict[str, Any]:
    """A map of columns: one JSON object of texts and whole numbers; InputError otherwise."""
    try:
        given: Any = json.loads(read_bytes(path))
    except ValueError:
        given = None
    if not isinstance(given, dict) or not all(
        isinstance(value, (str, int)) and not isinstance(value, bool) for value in given.values()
    ):
        raise InputError(
            f'{path}: a map is one JSON object of texts and numbers, such as {{"date": "Day", "amount": 4}}.'
        )
    return given


def as_table(found: BankFile) -> str:
    """The statements for people: one line an entry, with the sums and balances beneath."""
    lines = [f"{found.format}, {len(found.statements)} statement{'s' if len(found.statements) != 1 else ''}"]
    for statement in found.statements:
        lines += _statement(statement)
    return "\n".join(lines) + "\n"


def _statement(statement: Statement) -> list[str]:
    currency = statement.currency or "EUR"
    shown = statement.currency or "(no currency)"

    def money(minor: int | None) -> str:
        return "-" if minor is None else major_text(minor, currency)

    lines = ["", f"Account {statement.account or '(not named)'}, {shown}, {len(statement.entries)} entries"]
    for entry in statement.entries:
        first = entry.details[0]
        many = f" (+{len(entry.details) - 1} more)" if len(entry.details) > 1 else ""
        mark = "returned " if entry.reversal else ""
        cells = (entry.date.isoformat(), money(entry.amount_minor), first.counterparty, mark + first.reference + many)
        day, amount, name, text = (cell[: width * 2] for cell, width in zip(cells, WIDTHS, strict=True))
        lines.append(f"  {day:<{WIDTHS[0]}} {amount:>{WIDTHS[1]}}  {name[: WIDTHS[2]]:<{WIDTHS[2]}}  {text}".rstrip())
    chain = {True: "the balances chain", False: "THE BALANCES DO NOT CHAIN", None: "no chain to check"}
    lines.append(
        f"  opening {money(statement.opening_minor)}, credits {money(statement.credits_minor)}, "
        f"debits {money(statement.debits_minor)}, closing {money(statement.closing_minor)}: {chain[statement.chain_ok]}"
    )
    return lines

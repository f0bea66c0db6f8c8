"""Read a table of bands that was copied from a spreadsheet, a document or a web page. Pure.

A line has the limits of a band and then its amount, in cells or with only blanks between them.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import takewhile

from govern.bankfiles.currencies import SIGNS, currency_of, same_currency
from govern.finance.dues.rules.bands import (
    BOTH_ENDS,
    TIMES_WORD,
    WORDS,
    BandError,
    End,
    Limits,
    ReadNumber,
    check_separators,
    directions_in,
    not_a_number,
    number_pattern,
    read_limits,
    times_of,
    upper_ends,
    value_of,
)
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.words import any_of, pattern_of

MOST_ROWS = 100
LONGEST_ROW = 300
PERIODS = ("half_year", "quarter", "month", "year")
CURRENCY_SIGN = re.compile(rf"(?<![^\W\d]){any_of(SIGNS)}(?![^\W\d])|[€£$]")
DASHES = "-\u2013\u2014"
LARGE = re.compile(rf"\b{TIMES_WORD}\b(?<!\b\w)|\b[kM](?=€)")
"""A letter alone means thousands or millions only before a currency."""
EMPTY_CELL = re.compile(r"\d[^\t\d]*\t[^\t\d]*\t[^\t\d]*\d")
"""A cell without a number between two that have one."""
YEAR = re.compile(r"\b20\d\d\b")


@dataclass(frozen=True, slots=True)
class Terms:
    """What the scale says that a table must not contradict, and how its numbers are read."""

    currency: str
    period: str
    read: ReadNumber


@dataclass(frozen=True, slots=True)
class _Row:
    """``number``: its line in the pasted text. ``written``: its amount as it stands there, in ``column``."""

    number: int
    limits: Limits
    amount: Fraction
    written: str
    column: int


def read_table(text: str, terms: Terms) -> list[tuple[End | None, Fraction]]:
    """Return (upper end, amount) of each band, the lowest first. Raise InputError that names each faulty row."""
    lines = _lines_of(text)
    if len(lines) > MOST_ROWS or any(len(line) > LONGEST_ROW for line in lines.values()):
        raise InputError(_("Paste only the table of bands, with at most %(most)s rows.", most=MOST_ROWS))
    heading = dict(takewhile(lambda line: _is_heading(line[1]), lines.items()))
    times = _read_heading(heading, terms)
    bands = _in_pairs({number: line for number, line in lines.items() if number not in heading})
    if not bands:
        raise InputError(_no_amount())
    rows = _read_rows(bands, terms, times)
    if _is_falling(rows):
        rows.reverse()
    _open_last_band(rows, bands[rows[-1].number])
    try:
        check_separators([row.written for row in rows])
        ends = upper_ends([row.limits for row in rows])
    except BandError as fault:
        number = rows[fault.index].number
        raise InputError(_in_row(number, bands[number], fault.faults[0])) from None
    return [(end, row.amount) for end, row in zip(ends, rows, strict=True)]


def _lines_of(text: str) -> dict[int, str]:
    """Return the lines that say anything by their number, with a tab between cells."""
    lines = {}
    for number, line in enumerate(text.splitlines(), 1):
        if any(sign.isalnum() for sign in line):
            lines[number] = re.sub(r"[|;]", "\t", line.strip(" ").removeprefix("|"))
    return lines


def _in_row(number: int, line: str, fault: str) -> str:
    return _("Row %(number)s (%(text)s): %(fault)s", number=number, text=" ".join(line.split())[:60], fault=fault)


def _in_pairs(lines: dict[int, str]) -> dict[int, str]:
    """Join the lines two by two if each has one cell, as some pages and PDFs give a table."""
    numbers = list(lines)
    if len(numbers) % 2 or any("\t" in line for line in lines.values()):
        return lines
    has_amounts = all(len(number_pattern(with_blanks=True).findall(lines[number])) == 1 for number in numbers[1::2])
    # "10 500" may be a whole row. A line with one plain number cannot be.
    has_half_row = any(len(number_pattern(with_blanks=False).findall(line)) == 1 for line in lines.values())
    if not (has_amounts and has_half_row):
        return lines
    return {
        first: f"{lines[first]}\t{lines[second]}" for first, second in zip(numbers[::2], numbers[1::2], strict=True)
    }


def _read_rows(bands: dict[int, str], terms: Terms, times: int) -> list[_Row]:
    """Read every band, and refuse all faulty ones at once."""
    faults = {}
    rows: list[_Row] = []
    for number, line in _without_numbering(bands).items():
        try:
            rows.append(_read_row(number, line, terms, times))
        except InputError as fault:
            faults[number] = fault.faults[0]
    # Where the cell of the amount is empty, the upper limit has been taken for it.
    last_column = max((row.column for row in rows), default=0)
    for row in rows:
        has_that_cell = bands[row.number].count("\t") >= last_column
        if row.column < last_column and (has_that_cell or row.limits.low is None):
            faults[row.number] = _no_amount()
    if faults:
        raise InputError([_in_row(number, bands[number], faults[number]) for number in sorted(faults)])
    return rows


def _no_amount() -> str:
    return _("Each row must contain a limit followed by an amount.")


def _is_heading(line: str) -> bool:
    """Whether a line has no amount and no limit. It may name a year, but "up to 2000" is none."""
    if pattern_of("bands", "free").search(line):
        return False
    text = line if directions_in(line) else YEAR.sub("", line, count=1)
    return not number_pattern(with_blanks=False).search(text)


def _read_heading(heading: dict[int, str], terms: Terms) -> int:
    """Return what a heading multiplies the limits by, as in "Turnover (millions)". Refuse one that changes amounts."""
    cells = [cell for line in heading.values() for cell in line.split("\t") if cell.strip()]
    if not cells:
        return 1
    *limits, amount = cells
    if not limits:
        # Without cells, the heading of the limits can be told only by a bracket at its end.
        before, bracket, after = amount.partition(")")
        limits, amount = ([before], after) if bracket and after.strip() else ([], amount)
    times = LARGE.search(" ".join(limits))
    unclear = amount if times else " ".join(cells)
    number = max(heading)
    if LARGE.search(unclear) or pattern_of("budget_units", "large").search(unclear):
        fault = _("Write the amounts in full in each row, not in thousands or millions, and delete this heading.")
        raise InputError(_in_row(number, heading[number], fault))
    if limits and (other_period := _other_period(amount, terms)):
        raise InputError(_in_row(number, heading[number], other_period))
    return times_of(times[0]) if times else 1


def _other_period(text: str, terms: Terms) -> str:
    """Return a fault if the words about an amount name another period than the scale's, or else ""."""
    stated = next((period for period in PERIODS if pattern_of("bands", period).search(text)), terms.period)
    return (
        ""
        if stated == terms.period
        else _("The period stated here is different from the one you chose above the table.")
    )


def _without_numbering(lines: dict[int, str]) -> dict[int, str]:
    """Drop the first number of each line if it only counts the rows, as in "Group 1", "Group 2"."""
    pattern = number_pattern(with_blanks=False)
    shortened = {}
    for count, (number, line) in enumerate(lines.items(), 1):
        found = list(pattern.finditer(line))
        has_spare_number = len(found) > BOTH_ENDS
        if not has_spare_number or found[0][0] != str(count):
            return lines
        shortened[number] = line[found[0].end() :]
    return shortened if len(lines) > 1 else lines


def _read_row(number: int, line: str, terms: Terms, times: int) -> _Row:
    """Read one band, whose amount is the last number of the line."""
    has_cells = "\t" in line
    line = pattern_of("bands", "free").sub("0", line)
    found = list(number_pattern(with_blanks=has_cells).finditer(line))
    if len(found) <= 1:
        raise InputError(_no_amount())
    amount = found[-1]
    limits = line[: amount.start()]
    beside = line[amount.end() :]
    if has_cells:
        limits, _tab, before = limits.rpartition("\t")
        if not limits.strip():
            raise InputError(_no_amount())
        if before.strip().endswith(tuple(DASHES)):
            raise not_a_number(before + amount[0])
        beside = f"{before} {beside}"
    elif _is_range(line, found):
        raise InputError(_no_amount())
    _check_beside_amount(beside, terms)
    return _Row(
        number=number,
        limits=read_limits(limits, terms.read, with_blanks=has_cells, times=times),
        amount=value_of(amount, terms.read),
        written=amount["digits"],
        column=line.count("\t", 0, amount.start()),
    )


def _is_range(line: str, found: Sequence[re.Match[str]]) -> bool:
    """Whether the last two numbers are the ends of a band, as in "11 to 50", so that its amount is missing."""
    between = fold(line[found[-2].end() : found[-1].start()].strip())
    if between in WORDS["between"]:
        return True
    is_dash = len(between) == 1 and between in DASHES
    return is_dash and len(found) == BOTH_ENDS and not directions_in(line) - {"from"}


def _check_beside_amount(text: str, terms: Terms) -> None:
    """Refuse words that make an amount something else than the band's whole fee, such as "per employee" or "%"."""
    if fault := _other_period(text, terms):
        raise InputError(fault)
    rest = text
    for key in (*PERIODS, "beside_amount"):
        rest = pattern_of("bands", key).sub(" ", rest)
    words = [*CURRENCY_SIGN.findall(rest), *re.findall(r"\w+|[%\u2030]", CURRENCY_SIGN.sub(" ", rest))]
    for word in words:
        currency = currency_of(word)
        if currency is None or not same_currency(currency, terms.currency):
            raise InputError(
                _(
                    "“%(word)s” cannot appear next to an amount in %(currency)s. "
                    "If this is a price per unit, type in the bands instead of pasting them.",
                    word=word,
                    currency=terms.currency,
                )
            )


def _open_last_band(rows: list[_Row], line: str) -> None:
    """Leave the last band open where its only number cannot be an upper end. ``line`` is its text."""
    if len(rows) == 1:
        return
    before, last = rows[-2:]
    high = last.limits.high
    if last.limits.low is not None or high is None or not high.is_included:
        return
    if high == before.limits.high:
        # It says "more than" in some language.
        rows[-1] = replace(last, limits=Limits())
    elif before.limits.low is not None and EMPTY_CELL.search(line) and not directions_in(line):
        # The table has columns for "from" and "to", and the second is empty.
        rows[-1] = replace(last, limits=Limits(low=high))


def _is_falling(rows: Sequence[_Row]) -> bool:
    """Whether the largest band is written first, as many tables are printed."""
    first = rows[0].limits.high or rows[0].limits.low
    last = rows[-1].limits.high or rows[-1].limits.low
    if first is None or last is None:
        return False
    # Two bands may share their one limit: "more than 10", then "up to 10".
    is_open_first = rows[0].limits.high is None and rows[-1].limits.low is None
    return first.number > last.number or is_open_first

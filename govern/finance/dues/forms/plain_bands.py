"""Bands as a table of "up to and including" and "amount", typed or pasted."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from govern.finance.dues.forms.numbers import read_fraction, read_plain_amount
from govern.finance.dues.forms.prices import Price, price_text, read_price
from govern.finance.dues.rules.bands import BandError, End, Limits, check_separators, read_limits, upper_ends
from govern.finance.dues.rules.pasted_bands import Terms, read_table
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster
from govern.tariffs import editing
from govern.tariffs.editing.shape import block_keys
from govern.tariffs.places import Faults, read_formula
from govern.tariffs.rounding import plain
from govern.web.amounts import number_for_form

CELLS = ("limit", "amount", "rate")
LEAST_ROWS = 5
SPARE_ROWS = 3


def is_plain(part: editing.Node) -> bool:
    """Whether a part of a fee is bands of one count, each with only an upper limit, an amount and a rate."""
    if "bands" not in part or not _filled(part) <= {"bands", "steps", "mode", editing.OPENED, *block_keys(part)}:
        return False
    is_one_count = not part["bands"] or part["bands"].isidentifier()
    return is_one_count and all(_filled(step) <= {"end", *CELLS} for step in part["steps"])


def _filled(row: editing.Node) -> set[str]:
    """Return the keys that say anything. An object, such as a rounding, is there even when its fields are empty."""
    filled = set()
    for name, value in row.items():
        values = value.values() if isinstance(value, dict) else [value]
        if any(values):
            filled.add(name)
    return filled


def count_used(steps: list[editing.Node]) -> int:
    """Return the number of the last row that is not empty, or 0."""
    return max((number for number, step in enumerate(steps, 1) if any(map(step.get, CELLS))), default=0)


def has_rates(part: editing.Node) -> bool:
    """Whether the table has a column for a price for each unit, because it was asked for or is filled in."""
    return bool(part.get(editing.OPENED) or part.get("mode") or any(step.get("rate") for step in part["steps"]))


def add_spare_rows(steps: list[editing.Node]) -> None:
    """Leave empty rows at the end, so that a band needs no press."""
    wanted = max(LEAST_ROWS, count_used(steps) + SPARE_ROWS)
    steps += [_step(None, {}) for _spare in range(len(steps), wanted)]


def limit_text(step: editing.Node) -> str:
    """Return a band's limit as its cell shows it: "< 10" where 10 is not included."""
    limit = number_for_form(step.get("limit", ""))
    return f"< {limit}" if limit and step.get("end") == "below" else limit


def rate_of(step: editing.Node, part: editing.Node) -> Price:
    return Price(step.get("rate", ""), part.get("per", ""))


def take_bands(part: editing.Node, path: str, sent: Mapping[str, str], period: str) -> dict[str, list[str]]:
    """Write the typed or pasted bands into ``part``. Or leave it as it is, and return the faults by field."""
    pasted = sent.get(f"{path}-pasted", "")
    if not pasted.strip():
        return _take_rows(part, f"{path}-steps", sent) or _check_rates(part, path)
    try:
        bands = read_table(pasted, Terms(get_cluster().currency, period, read_fraction))
    except InputError as unread:
        return {f"{path}-pasted": list(unread.faults)}
    part["steps"] = [_step(end, {"amount": plain(amount)}) for end, amount in bands]
    part |= {"mode": "", "per": "", "count": ""}
    return {}


def _take_rows(part: editing.Node, path: str, sent: Mapping[str, str]) -> dict[str, list[str]]:
    steps = part["steps"]
    faults: dict[str, list[str]] = {}
    rows: dict[int, dict[str, Any]] = {}
    changed_amounts = {}
    for number, step in enumerate(steps, 1):
        shown = {
            "limit": limit_text(step),
            "amount": number_for_form(step.get("amount", "")),
            "rate": price_text(rate_of(step, part)),
        }
        typed = {cell: sent.get(f"{path}-{number}-{cell}", shown[cell]).strip() for cell in CELLS}
        if not any(typed.values()):
            continue
        rows[number] = {}
        for cell in CELLS:
            try:
                rows[number][cell] = _read_cell(cell, typed, step, part)
            except InputError as unread:
                faults[f"{path}-{number}-{cell}"] = [_in_row(number, unread)]
        changed_amounts[number] = typed["amount"] if typed["amount"] != shown["amount"] else ""
    if faults:
        return faults
    numbers = list(rows)
    limits = [row.pop("limit") for row in rows.values()]
    try:
        block = _find_block([row["rate"] for row in rows.values()])
        check_separators(list(changed_amounts.values()))
        ends = upper_ends(limits)
    except BandError as unfit:
        number = numbers[unfit.index]
        return {f"{path}-{number}-{unfit.cell}": [_in_row(number, unfit)]}
    # Each band stays in its row, because the page may come back with what was typed there.
    steps[:] = [_step(None, {}) for _step_before in steps]
    for number, end in zip(numbers, ends, strict=True):
        steps[number - 1] = _step(end, rows[number] | {"rate": rows[number]["rate"].amount})
    part |= {"per": block, "count": part.get("count", "") if block else ""}
    return {}


def _find_block(rates: Sequence[Price]) -> str:
    """Return the number of units that the rates are for, or "" for one. The format has one for all bands."""
    block = next((rate.per for rate in rates if rate.amount), "")
    for index, rate in enumerate(rates):
        if rate.amount and rate.per != block:
            raise BandError(index, _("Give the price of every band for the same number of units."), cell="rate")
    return block


def _check_rates(part: editing.Node, path: str) -> dict[str, list[str]]:
    """Return the faults, by field, of prices for each unit that leave open what is charged."""
    if not any(step.get("rate") for step in part["steps"]):
        return {}
    if not part.get("mode"):
        return {f"{path}-mode": [_("Choose which units the amount per unit applies to.")]}
    if part["mode"] != "excess":
        return {}
    # Each band's amount stands for all below it. With a lower one, a member would pay less for one room more.
    highest = Fraction(0)
    for number, step in enumerate(part["steps"], 1):
        amount = read_formula(step.get("amount") or "0", "", Faults()).number or Fraction(0)
        if step.get("rate") and amount < highest:
            fault = _(
                "A larger member would pay less than a smaller one. Raise this amount, or clear it and choose "
                "“Band by band”."
            )
            return {f"{path}-steps-{number}-amount": [_in_row(number, InputError(fault))]}
        highest = max(highest, amount)
    return {}


def _read_cell(cell: str, typed: Mapping[str, str], step: editing.Node, part: editing.Node) -> Limits | Price | str:
    """Return the limits of a typed row, or its amount or rate as documents write it."""
    text = typed[cell]
    if cell == "limit":
        return _read_limit(text, step)
    if cell == "rate":
        return read_price(text, rate_of(step, part))
    if not text and not typed["rate"]:
        raise InputError(_("Enter the amount."))
    stored: str = step.get(cell, "")
    if text == number_for_form(stored):
        return stored
    if not text:
        return ""
    return read_plain_amount(text)


def _read_limit(typed: str, step: editing.Node) -> Limits:
    if not typed:
        return Limits()
    # What nobody touched is written as documents write it, whatever the reader's language.
    stored = read_formula(step.get("limit", ""), "", Faults()).number if typed == limit_text(step) else None
    if stored is not None:
        return Limits(high=End(stored, is_included=step.get("end") == "to"))
    return read_limits(typed, read_fraction)


def _in_row(number: int, fault: InputError) -> str:
    return _("Band %(number)s: %(fault)s", number=number, fault=fault.faults[0])


def _step(end: End | None, prices: Mapping[str, str]) -> editing.Node:
    if end is None:
        return {"end": "to", "limit": "", **prices}
    return {"end": "to" if end.is_included else "below", "limit": plain(end.number), **prices}

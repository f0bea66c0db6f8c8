"""The hidden cell in which a row of a draft carries its deductions, so that they follow it when it is renamed."""

import json
from collections.abc import Sequence
from typing import NamedTuple

from flask_babel import gettext as _

from govern.budgets.rules.lowered import Deduction, Lowered
from govern.services.cluster.queries import get_cluster
from govern.web import formats


class Carried(NamedTuple):
    """``left``: the amount that the deductions left, in minor units. They explain no other amount."""

    left: int = 0
    deductions: Sequence[Deduction] = ()


def write_cell(left: int, deductions: Sequence[Deduction]) -> str:
    return json.dumps([left, deductions]) if deductions else ""


def read_cell(cell: str) -> Carried:
    """Return what a cell carries; nothing if it is empty or was not written by ``write_cell``."""
    try:
        left, rows = json.loads(cell)
        deductions = [Deduction(" ".join(name.split()), int(minor), int(whole)) for name, minor, whole in rows]
        return Carried(int(left), deductions)
    except ValueError, TypeError, AttributeError, OverflowError:
        return Carried()


def follow_cell(cell: str, side: str, line: str, minor: int) -> tuple[list[Lowered], list[str]]:
    """Return the deductions of a row that now has this amount or, where it was typed over them, only their names."""
    carried = read_cell(cell)
    if minor != carried.left:
        return [], [deduction.name for deduction in carried.deductions]
    return [Lowered(side, line, deduction) for deduction in carried.deductions], []


def describe_deduction(deduction: Deduction) -> str:
    """Return a negative row as it is shown at the line that it has lowered."""
    currency = get_cluster().currency
    money = formats.current().money
    whole = money(-deduction.whole, currency)
    if deduction.minor == deduction.whole:
        return str(_("Includes “%(row)s”: %(amount)s", row=deduction.name, amount=whole))
    part = money(-deduction.minor, currency)
    return str(_("Includes part of “%(row)s”: %(part)s of %(amount)s", row=deduction.name, part=part, amount=whole))


def describe_cell(cell: str) -> list[str]:
    return [describe_deduction(deduction) for deduction in read_cell(cell).deductions]

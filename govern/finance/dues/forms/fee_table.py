"""The rows of the editor's table: one for each category and one for all others. An empty row is no rule."""

from collections.abc import Sequence
from copy import deepcopy
from typing import Any

from govern.finance.dues.forms.count_labels import Labels, used_units
from govern.finance.dues.forms.plain_bands import count_used, has_rates, is_plain
from govern.kernel.texts import caseless
from govern.people.members.queries.categories import is_no_category
from govern.tariffs import editing
from govern.tariffs.editing.shape import open_row

OFFERED = "_offered"
"""Marks a row that the scale did not have. It is last in the form's list, so that stored rows keep their numbers."""


def lay_out(node: editing.Node, categories: Sequence[Any]) -> editing.Node:
    """Add the empty rows that a scale lacks, and propose to each row what its category counts."""
    rules = node["rules"]
    if not any(_has_condition(rule) for rule in rules):
        rules += _missing_rows(rules, categories)
    labels = Labels(node, categories, with_figures=())
    for rule in rules:
        counted = {category.unit for category in categories if not rule["category"] or _names(rule, category)}
        label = counted.pop() if len(counted) == 1 else ""
        if label:
            set_count(rule, labels.propose(count_of(rule), label))
        bands = plain_bands_of(rule)
        if bands and has_rates(bands):
            bands.setdefault("mode", "whole")
        # An amount says by itself that a joining fee is asked.
        if rule["joining_fee"].get("asked") == "yes":
            del rule["joining_fee"]["asked"]
    node["joining_fee"].pop("asked", None)
    return node


def _missing_rows(rules: list[editing.Node], categories: Sequence[Any]) -> list[editing.Node]:
    rows = []
    has_others = any(is_for_all(rule) for rule in rules)
    # An only category is all members: it needs one row, under either name.
    is_alone = len(categories) == 1
    for category in categories:
        is_covered = any(_names(rule, category) for rule in rules) or (is_alone and has_others)
        if not is_covered and not (is_alone and is_no_category(category)):
            rows.append(open_row({"name": category.name, "for": {"category": [category.code]}}, "rule"))
    if not has_others and not (is_alone and (rules or rows)):
        rows.append(open_row({}, "rule"))
    return [row | {OFFERED: True} for row in rows]


def _names(rule: editing.Node, category: Any) -> bool:
    return not {caseless(category.code), caseless(category.name)}.isdisjoint(map(caseless, rule["category"]))


def _has_condition(rule: editing.Node) -> bool:
    return bool(rule.get("when") or any(other.get("name") for other in rule["others"]))


def is_for_all(rule: editing.Node) -> bool:
    return not rule["category"] and not _has_condition(rule)


def plain_bands_of(rule: editing.Node) -> editing.Node | None:
    """Return the part of a rule that the table shows as its bands, or None."""
    for part in rule["components"]:
        # The row has one label, so a price for each and bands must count the same.
        counts_same = not rule.get("each") or part.get("bands") in ("", rule.get("unit"))
        if is_plain(part) and counts_same:
            bands: editing.Node = part
            return bands
    return None


def count_of(rule: editing.Node) -> str:
    """Return what a row counts: a key, a formula or ""."""
    bands = plain_bands_of(rule) or {}
    key: str = bands.get("bands") or rule.get("unit", "")
    return key


def set_count(rule: editing.Node, key: str) -> None:
    if bands := plain_bands_of(rule):
        bands["bands"] = key
    rule["unit"] = key


def in_order(rules: list[editing.Node]) -> list[int]:
    """Return the numbers of the rows as they are shown and saved. The first that fits holds, so "all" is last."""
    numbers = range(1, len(rules) + 1)
    offered = [number for number in numbers if rules[number - 1].get(OFFERED) and rules[number - 1]["category"]]
    others = [number for number in numbers if number not in offered]
    place = next((place for place, number in enumerate(others) if is_for_all(rules[number - 1])), len(others))
    return [*others[:place], *offered, *others[place:]]


def _is_filled(rule: editing.Node) -> bool:
    has_amount = any(rule.get(name) for name in ("fixed", "each", "floor", "cap")) or rule["joining_fee"].get("amount")
    has_terms = rule["after_cap"] or rule["exempt"].get("as") or rule["proration"].get("by")
    return bool(has_amount or _filled_parts(rule) or has_terms)


def _filled_parts(rule: editing.Node) -> list[editing.Node]:
    """Return the parts of a rule, without a table of bands that was opened and left empty."""
    return [part for part in rule["components"] if not is_plain(part) or count_used(part["steps"])]


def to_save(node: editing.Node) -> tuple[editing.Node, list[int]]:
    """Return the node without all that only the page needs, and for each of its rules the number of its row."""
    saved = deepcopy(node)
    rules = saved["rules"]
    numbers = [number for number in in_order(rules) if _is_filled(rules[number - 1])]
    if rules and not numbers:
        # An empty table is saved as a draft in which nobody pays, to be filled in later.
        numbers = in_order(rules)[-1:]
        rules[numbers[0] - 1]["fixed"] = "0"
    saved["rules"] = [rules[number - 1] for number in numbers]
    for rule in saved["rules"]:
        rule.pop(OFFERED, None)
        rule["components"] = _filled_parts(rule)
    # The field for the joining fee takes a percentage too.
    joining = saved["joining_fee"]
    if joining.get("amount", "").endswith("%") and not joining.get("percent"):
        joining["percent"] = joining.pop("amount").removesuffix("%")
    saved["units"] = used_units(saved)
    return saved, numbers

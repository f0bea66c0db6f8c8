"""Rows of a form that come and go, and the field a fault belongs to. Pure."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from govern.kernel.texts import caseless
from govern.tariffs.aliases import Node
from govern.tariffs.editing.shape import OPENED, open_row, usual_parts
from govern.tariffs.places import slug

NEW_PART: dict[str, Node] = {"bands": {"steps": [{}, {}]}, "table": {"amounts": {"": "", " ": ""}}}
"""What a new part of a fee shows at once, beside its own field."""
LISTS = {"rules": "rule", "reliefs": "relief", "steps": "step", "bands": "band", "proration-steps": "share_from"}
PLACE = re.compile(r"[\w. -]+(?:\[\d+\][\w.\[\]]*)?")
PART = re.compile(r"rules\[(\d+)\]\.components\[(\d+)\]")
PARTS_OF_RULE = re.compile(r"(rules-\d+)-components")


def field_of(place: str) -> str:
    """Return the name of the field for a place: ``rules-1-cap`` for ``rules[1].cap``."""
    return re.sub(r"\[(\d+)\]", r"-\1", place).replace(".", "-")


def changed(node: Node, command: str, counts: Mapping[str, str] | None = None) -> str:
    """Change the form as a button says, and return the name of the row that was added or opened, or "".

    A command is ``add rules``, ``add rules-1-components per_unit``, ``remove rules-2``, ``up rules-2``, or
    ``more rules-2`` to show all its fields. One for a row that no longer exists does nothing. ``counts`` says what
    each category counts, by its code and by its name. Without it nothing is proposed: a new row is blank.
    """
    verb, name, kind, *_rest = [*command.split(), "", ""]
    if verb == "add":
        rows = at(node, name)
        if not isinstance(rows, list):
            return ""
        row = _new(_list_name(name), kind)
        if counts is not None:
            _propose(row, node, name, kind, counts)
        rows.append(row)
        return f"{name}-{len(rows)}"
    if verb == "more":
        holder = at(node, name)
        if isinstance(holder, dict):
            holder[OPENED] = "yes"
        else:
            # A section of the page is no object of the tariff, so it is noted at the top.
            node[OPENED] = f"{node.get(OPENED, '')} {name}"
        return name
    parent, _dash, number = name.rpartition("-")
    rows = at(node, parent)
    if isinstance(rows, list) and _is_row_of(rows, number):
        index = int(number) - 1
        row = rows.pop(index)
        if verb == "up":
            rows.insert(max(0, index - 1), row)
    return ""


def _propose(row: Node, node: Node, name: str, kind: str, counts: Mapping[str, str]) -> None:
    """Fit a new row of the list called ``name`` to what the form already says."""
    rows = at(node, name)
    if rows and "end" in row:
        row["end"] = rows[-1].get("end", row["end"])
    if name == "reliefs":
        # The first that still lasts counts, so a second one is for the year after.
        row |= {"annual_fees": str(len(rows) + 1), "apply": "after_cap"}
    if kind == "bands" and "steps" in row:
        # Further bands are added one by one, so that each ends like the one before.
        del row["steps"][1:]
    if kind in ("bands", "per_unit") and (place := PARTS_OF_RULE.fullmatch(name)):
        rule = at(node, place[1])
        row[kind] = rule.get("unit") or _counted_by(rule, counts)
        _clear_zeros(rule)


def _counted_by(rule: Node, counts: Mapping[str, str]) -> str:
    """Return the one thing that all members under a rule count, or ""."""
    chosen = {caseless(category) for category in rule["category"]}
    units = {slug(unit) for category, unit in counts.items() if not chosen or caseless(category) in chosen}
    return units.pop() if len(units) == 1 else ""


def _clear_zeros(rule: Node) -> None:
    """Empty the fields that still hold the 0 of a blank tariff, so that members do not vote on "0.00 + 0.00"."""
    for name in ("fixed", "each"):
        if rule.get(name) == "0":
            rule[name] = ""


def _is_row_of(rows: list[Any], number: str) -> bool:
    return number.isdigit() and 1 <= int(number) <= len(rows)


def _list_name(field: str) -> str:
    """Return the name of a list as LISTS has it: "steps" for ``rules-1-components-2-steps``."""
    words = field.split("-")
    if "proration" in field:
        # The steps of a first year are another kind of row than those of bands.
        return "-".join(words[-2:])
    return words[-1]


def _new(name: str, kind: str) -> Node:
    """Return an empty row for the list called ``name``. ``kind`` says which part of a fee it is, if it is one."""
    if name in ("components", "after_cap"):
        kind = kind or "fixed"
        return open_row({kind: ""} | NEW_PART.get(kind, {}), f"part.{kind}")
    if name not in LISTS:
        return {}
    row = open_row({}, LISTS[name])
    if name == "rules":
        # The first thing to say of a new rule is whom it is for.
        row[OPENED] = "whom"
    return row


def at(node: Any, name: str) -> Any:
    """Return what is at a place such as ``rules-1-components``, or None."""
    if not name:
        return node
    for part in name.split("-"):
        if isinstance(node, list) and _is_row_of(node, part):
            node = node[int(part) - 1]
        elif isinstance(node, dict):
            node = node.get(part)
        else:
            return None
    return node


def sorted_faults(faults: Iterable[str], node: Mapping[str, Any], names: Iterable[str]) -> list[tuple[str, str]]:
    """Return (field, message) for each fault of reading, with the field nearest to its place, or ""."""
    known = list(names)
    found = []
    for fault in faults:
        place, _colon, message = fault.partition(": ")
        if not message or not PLACE.fullmatch(place):
            found.append(("", fault))
            continue
        found.append((_nearest(_indexed(place, node), known), message))
    return found


def _indexed(place: str, node: Mapping[str, Any]) -> str:
    """Return the name of the form's field for a place in the document, where the two are shaped differently."""
    if part := PART.match(place):
        # The usual parts of a fee come first in the document, but in the form they are fields of their rule.
        rule_number, part_number = part.groups()
        usual = usual_parts(at(node, f"rules-{rule_number}") or {})
        nth = int(part_number)
        if nth <= len(usual):
            own = usual[nth - 1]
        else:
            own = f"components[{nth - len(usual)}]"
        place = f"rules[{rule_number}].{own}{place[part.end() :]}"
    # Units, attributes and the amounts of a table have names in the document, and numbered rows in the form.
    head, dot, rest = place.partition(".")
    if head in ("units", "attributes") and dot:
        name, *inner = rest.split(".")
        names = [slug(row.get("name", "")) for row in node[head]]
        return "-".join([head, str(_number_in(names, slug(name))), *inner])
    if ".amounts." in place:
        before, _middle, value = place.partition(".amounts.")
        values = [row.get("value") for row in at(node, f"{field_of(before)}-amounts") or []]
        return f"{field_of(before)}-amounts-{_number_in(values, value)}-amount"
    return field_of(place)


def _number_in(values: list[Any], wanted: str) -> int:
    """Return the place of a value counted from 1, or 0 when it is not there."""
    return values.index(wanted) + 1 if wanted in values else 0


def _nearest(name: str, known: list[str]) -> str:
    """Return the field of that name, or else the first inside it, or else the same for what holds it; or ""."""
    while name:
        if name in known:
            return name
        for field in known:
            if field.startswith(f"{name}-"):
                return field
        name, _dash, _last = name.rpartition("-")
    return ""

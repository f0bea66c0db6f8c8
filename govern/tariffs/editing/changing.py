"""Rows of a form that come and go, and the field a fault belongs to. Pure."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from govern.tariffs.aliases import Node
from govern.tariffs.editing.shape import OPENED, open_row, usual_parts
from govern.tariffs.places import slug

NEW_PART: dict[str, Node] = {"bands": {"steps": [{}, {}]}, "table": {"amounts": {"": "", " ": ""}}}
"""What a new part of a fee shows at once, beside its own field."""
LISTS = {"rules": "rule", "reliefs": "relief", "steps": "step", "bands": "band", "proration-steps": "share_from"}
PLACE = re.compile(r"[\w. -]+(?:\[\d+\][\w.\[\]]*)?")
PART = re.compile(r"rules\[(\d+)\]\.components\[(\d+)\]")


def field_of(place: str) -> str:
    """``rules[1].cap`` -> ``rules-1-cap``."""
    return re.sub(r"\[(\d+)\]", r"-\1", place).replace(".", "-")


def changed(node: Node, command: str) -> str:
    """Do what a button says: ``add rules``, ``add rules-1-components per_unit``, ``remove rules-2``, ``up rules-2``,
    ``more rules-2`` for all its fields (or those of a section of the page).

    Returns the name of the row that was added, else an empty text. What does not exist any more is left alone.
    """
    words = [*command.split(), "", ""]
    verb, name, kind = words[0], words[1], words[2]
    if verb == "add":
        rows = at(node, name)
        if not isinstance(rows, list):
            return ""
        rows.append(_new("-".join(name.rsplit("-", 2)[-1 if "proration" not in name else -2 :]), kind))
        return f"{name}-{len(rows)}"
    if verb == "more":
        holder = at(node, name)
        if isinstance(holder, dict):
            holder[OPENED] = "yes"
        else:
            node[OPENED] = f"{node.get(OPENED, '')} {name}"
        return name
    parent, _dash, last = name.rpartition("-")
    rows = at(node, parent)
    if isinstance(rows, list) and last.isdigit() and 1 <= int(last) <= len(rows):
        row = rows.pop(int(last) - 1)
        if verb == "up":
            rows.insert(max(0, int(last) - 2), row)
    return ""


def _new(name: str, kind: str) -> Node:
    """An empty row of the list called ``name``."""
    if name in ("components", "after_cap"):
        return open_row({kind or "fixed": ""} | NEW_PART.get(kind, {}), f"part.{kind or 'fixed'}")
    row = open_row({}, LISTS[name]) if name in LISTS else {}
    return row | {OPENED: "whom"} if name == "rules" else row


def at(node: Any, name: str) -> Any:
    """What stands at the place ``rules-1-components``; None when there is nothing."""
    for part in name.split("-") if name else ():
        if isinstance(node, list):
            node = node[int(part) - 1] if part.isdigit() and 1 <= int(part) <= len(node) else None
        else:
            node = node.get(part) if isinstance(node, dict) else None
    return node


def sorted_faults(faults: Iterable[str], node: Mapping[str, Any], names: Iterable[str]) -> list[tuple[str, str]]:
    """(field, message) of each fault of reading; the field nearest to its place, empty when there is none."""
    known, found = list(names), []
    for fault in faults:
        place, _colon, message = fault.partition(": ")
        if not message or not PLACE.fullmatch(place):
            found.append(("", fault))
            continue
        found.append((_nearest(_indexed(place, node), known), message))
    return found


def _indexed(place: str, node: Mapping[str, Any]) -> str:
    """Units, attributes and amounts of a table are rows in the form; the usual parts are fields of their rule."""
    if part := PART.match(place):
        usual, nth = usual_parts(at(node, f"rules-{part[1]}") or {}), int(part[2])
        own = usual[nth - 1] if nth <= len(usual) else f"components[{nth - len(usual)}]"
        place = f"rules[{part[1]}].{own}{place[part.end() :]}"
    head, dot, rest = place.partition(".")
    if head in ("units", "attributes") and dot:
        name = rest.split(".")[0]
        number = next((at for at, row in enumerate(node[head], 1) if slug(row.get("name", "")) == slug(name)), 0)
        return f"{head}-{number}{rest[len(name) :].replace('.', '-')}"
    if ".amounts." in place:
        before, _middle, value = place.partition(".amounts.")
        rows = at(node, f"{field_of(before)}-amounts") or []
        number = next((at for at, row in enumerate(rows, 1) if row.get("value") == value), 0)
        return f"{field_of(before)}-amounts-{number}-amount"
    return field_of(place)


def _nearest(name: str, known: list[str]) -> str:
    while name:
        if name in known:
            return name
        if inside := next((one for one in known if one.startswith(f"{name}-")), ""):
            return inside
        name = name.rpartition("-")[0]
    return ""

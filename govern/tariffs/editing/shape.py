"""A tariff document in the shape of a form, and back. Pure.

What a key means is declared in `aliases`; here is only where a form differs: names and limits are fields, too, and the
usual parts of a fee are fields of their rule: ``fixed``, and ``each`` per ``unit`` or for a block of them.
"""

import json
from collections.abc import Callable, Mapping
from fractions import Fraction
from itertools import pairwise
from typing import Any

from govern.tariffs.aliases import KEYS, WORDS, Node, kind_of, strict
from govern.tariffs.model import YEAR
from govern.tariffs.rounding import plain

OPENED = "_opened"
"""Says in the form which fields of an object are shown: ``yes`` for all, ``whom`` for whom it is. In no document."""
NUMBERS = ("formula", "number", "percent")


def opened(document: Mapping[str, Any]) -> Node:
    """Return a document, as ``places.load`` gives it, in the shape of the form."""
    found: Node = open_row(strict(_texts(document)), "tariff")
    found["reliefs"] += found.pop("start_up")
    if found.get("period") == YEAR:
        del found["period"]
    return found


def _texts(value: Any) -> Any:
    """Return a document with its decimals as texts, because a page cannot carry fractions."""
    if isinstance(value, Mapping):
        return {key: _texts(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [_texts(inner) for inner in value]
    return plain(value) if isinstance(value, Fraction) else value


def closed(node: Mapping[str, Any]) -> Node:
    """Return the document of a form, without what was left empty."""
    made: Node = _close_row(node, "tariff")
    return made


def document_text(node: Mapping[str, Any]) -> str:
    """Return the document of a form as JSON to be stored and read."""
    return json.dumps(closed(node), indent=1, ensure_ascii=False)


def open_row(value: Mapping[str, Any], kind: str) -> Node:
    """Return an object of the strict form as fields. Every list and object in it is there, if only empty."""
    known = KEYS[kind]
    # Keys that no form shows, such as comments, are carried along.
    fields = {key: inner for key, inner in value.items() if key not in known}
    for name in known:
        inner_kind = _kind_of_key(kind, name)
        if inner_kind in KEYS or inner_kind.startswith(("[", "{")):
            fields[name] = _open(value.get(name), inner_kind)
        elif name in value:
            fields[name] = _text(value[name])
    if "count" in known and fields.get("per"):
        # The format counts every started block unless it says otherwise. The form has no such default.
        fields.setdefault("count", "started")
    if kind in OPEN:
        return OPEN[kind](fields)
    return fields


def _kind_of_key(kind: str, name: str) -> str:
    inner_kind, *_other_names = KEYS[kind][name].split()
    return inner_kind


def _open(value: Any, kind: str) -> Any:
    """Return a list, names with values, or an object as the form holds it. ``kind`` is as in KEYS."""
    if kind in ("[step]", "[band]"):
        return _open_bands(value or [], kind[1:-1])
    if kind.startswith("["):
        return [_open(row, kind[1:-1]) for row in value or []]
    if kind == "{number}":
        return {key: _text(inner) for key, inner in (value or {}).items()}
    # Names that a person types cannot be keys in a form, so they become fields of rows.
    if kind == "{formula}":
        return [{"value": key, "amount": _text(inner)} for key, inner in (value or {}).items()]
    if kind.startswith("{"):
        return [{"name": key} | open_row(inner, kind[1:-1]) for key, inner in (value or {}).items()]
    if kind == "component":
        kind = f"part.{kind_of(value)}"
    if value is False:
        # A joining fee that is switched off differs from one that is left to the tariff.
        return {"asked": "no"}
    return open_row(value or {}, kind)


def _text(value: Any) -> Any:
    """Return a single value as it is typed."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, int | Fraction):
        return plain(Fraction(value))
    return value


def _close_row(node: Mapping[str, Any], kind: str) -> Any:
    """Return the fields of an object as the document writes them, without the empty ones."""
    fields: Any = node
    if kind in CLOSE:
        fields = CLOSE[kind](dict(node))
    if fields is False:
        return False
    row = {}
    for name, inner in fields.items():
        if name == OPENED:
            continue
        value = inner
        if name in KEYS[kind]:
            value = _close(inner, _kind_of_key(kind, name))
        # The key that names a part of a fee stays even when it is empty, or nothing would tell the part's kind.
        if value not in ("", None, [], {}) or name == kind.removeprefix("part."):
            row[name] = value
    return row


def _close(value: Any, kind: str) -> Any:
    """Return a value of the form as the document writes it. Rows that were left empty or unnamed are dropped."""
    if kind.startswith("["):
        rows = [_close(row, kind[1:-1]) for row in value]
        return [row for row in rows if row]
    if kind == "{formula}":
        return {row["value"]: _close(row.get("amount", ""), "formula") for row in value if row.get("value")}
    if kind.startswith("{") and isinstance(value, list):
        return {row["name"]: _close_row(_without(row, "name"), kind[1:-1]) for row in value if row.get("name")}
    if kind == "component":
        kind = f"part.{kind_of(value)}"
    if kind in KEYS:
        return _close_row(value, kind)
    if not isinstance(value, str):
        return value
    # A kind such as "1-100" is a range of whole numbers.
    takes_number = kind in NUMBERS or kind[0].isdigit()
    if takes_number and value.isascii() and value.isdigit():
        return int(value)
    if kind == "flag":
        return WORDS["flag"].get(value, value)
    return value or None


def _without(row: Mapping[str, Any], *names: str) -> Node:
    return {name: value for name, value in row.items() if name not in names}


def _open_whom(row: Node) -> Node:
    """Split ``for`` into a field for the categories, and a row for each other attribute."""
    whom = row.pop("for", None) or {}
    others = [{"name": name, "values": ", ".join(words)} for name, words in whom.items() if name != "category"]
    return row | {"category": whom.get("category", []), "others": others}


def _close_whom(row: Node) -> Node:
    """Join the fields for the categories and for other attributes into ``for``."""
    whom = {}
    if categories := row.pop("category"):
        whom["category"] = categories
    for attribute in row.pop("others"):
        if attribute.get("name"):
            words = [word.strip() for word in attribute.get("values", "").split(",")]
            whom[attribute["name"]] = [word for word in words if word]
    return row | {"for": whom}


def _open_rule(row: Node) -> Node:
    """Make a fixed part and a price per unit fields of their rule, if they come first and have no other terms."""
    parts = list(row["components"])
    usual = {"fixed": "", "each": "", "unit": ""}
    if parts and _filled(parts[0]) <= {"fixed"}:
        usual["fixed"] = parts.pop(0)["fixed"]
    if parts and {"per_unit"} <= _filled(parts[0]) <= {"per_unit", "amount", *block_keys(parts[0])}:
        part = parts.pop(0)
        usual |= {"each": part.get("amount", ""), "unit": part["per_unit"]}
        usual |= {f"each_{key}": part[key] for key in block_keys(part)}
    return _open_whom(row) | usual | {"components": parts}


def block_keys(part: Node) -> tuple[str, ...]:
    """Return the keys with which a part prices a whole number of units at once; none if it does not."""
    return ("per", "count") if str(part.get("per", "")).isdecimal() else ()


def _filled(part: Node) -> set[str]:
    return {name for name, value in part.items() if value or name == kind_of(part)}


def usual_parts(row: Mapping[str, Any]) -> list[str]:
    """Return the fields of a rule that are parts of its fee in the document, in their order."""
    filled = [name for name in ("fixed", "each") if row.get(name)]
    if not filled and not row.get("components"):
        # A rule without any part gets an empty fixed one, so that the fault points to a field that is shown.
        return ["fixed"]
    return filled


def _close_rule(row: Node) -> Node:
    """Turn the usual fields of a rule back into the first parts of its fee."""
    usual = usual_parts(row)
    row = _close_whom(row)
    fixed = row.pop("fixed", "")
    price = row.pop("each", "")
    unit = row.pop("unit", "") or "units"
    block = {key: row.pop(f"each_{key}", "") for key in ("per", "count")}
    # The form has fields for both an exemption and a fee. A rule may have only one of them.
    if row["exempt"].get("as"):
        return row | {"components": [], "after_cap": []}
    parts = {"fixed": {"fixed": fixed}, "each": {"per_unit": unit, "amount": price}}
    if block["per"]:
        parts["each"] |= block
    components = [*(parts[name] for name in usual), *row["components"]]
    sites = row["sites"] if row["sites"].get("count") else {}
    return row | {"exempt": {}, "sites": sites, "components": components}


def _close_relief(row: Node) -> Node:
    row = _close_whom(row)
    is_limited = row["for"] or any(row.get(name) for name in ("when", "annual_fees", "months"))
    # The reader refuses a relief that says neither for whom nor for how long it is.
    return row if is_limited else row | {"for": "all"}


def _open_bands(rows: list[Any], kind: str) -> list[Node]:
    """Return bands as fields. One without a limit is ready to end in the same way as the one before."""
    bands = [_open(row, kind) for row in rows]
    for before, band in pairwise(bands):
        if not band["limit"]:
            band["end"] = before["end"]
    return bands


def _open_band(row: Node) -> Node:
    """Give a band the fields ``end``, which is "below" or "to", and ``limit``, its number."""
    end = "to" if "to" in row else "below"
    return {"end": end, "limit": row.get(end, "")} | _without(row, end)


def _close_band(row: Node) -> Node:
    end = row.pop("end", "below")
    limit = row.pop("limit", "")
    return row | ({end: limit} if limit else {})


def _open_share(row: Node) -> Node:
    edge = "from" if "from" in row else "after"
    return {"edge": edge, "day": row.get(edge, ""), "share": row.get("share", "1/2")}


def _close_share(row: Node) -> Node:
    if not row.get("day"):
        return {}
    edge = row.get("edge") or "after"
    return {edge: row["day"], "share": row.get("share", "")}


def _close_joining(row: Node) -> Any:
    return False if row.pop("asked", "") == "no" else row


def _close_proration(row: Node) -> Node:
    """Drop a first year's terms where no way of sharing it is chosen, and its steps where another way is."""
    if not row.get("by"):
        return {}
    if row["by"] != "steps":
        return row | {"steps": []}
    return row


def _close_votes(row: Node) -> Node:
    """Drop the terms of votes where there is neither a formula nor a band."""
    if row.get("formula") or _close(row.get("bands", []), "[band]"):
        return row
    return {}


def _close_rounding(row: Node) -> Node:
    return row if row.get("mode") else {}


OPEN: dict[str, Callable[[Node], Node]] = {
    "rule": _open_rule,
    "relief": _open_whom,
    "start_up": _open_whom,
    "step": _open_band,
    "band": _open_band,
    "share_from": _open_share,
    "joining": lambda row: {"asked": "yes"} | row if any(row.values()) else row,
}
CLOSE: dict[str, Callable[[Node], Any]] = {
    "rule": _close_rule,
    "relief": _close_relief,
    "step": _close_band,
    "band": _close_band,
    "share_from": _close_share,
    "joining": _close_joining,
    "proration": _close_proration,
    "votes": _close_votes,
    "rounding": _close_rounding,
}

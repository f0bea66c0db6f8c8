"""Every way in which a tariff file may be written, brought into the one strict form that `reading` takes. Pure.

`KEYS` declares the format, object by object: what the value of a key is, and the other names under which it is taken.
"""

from calendar import month_name, monthrange
from collections.abc import Callable, Mapping
from difflib import get_close_matches
from typing import Any

from govern.kernel.messages import gettext as _
from govern.tables.days import find_month
from govern.tariffs.places import ZERO, Faults, read_formula, short, slug

Node = dict[str, Any]
TERMS = {
    "joining_fee": "joining joining entry_fee",
    "proration": "proration prorate",
    "rounding": "rounding round",
}
WHOM = {"for": "match applies_to who", "when": "formula if"}
LIMITS = {"cap": "formula max maximum", "floor": "formula min minimum"}
PART = LIMITS | {
    "when": "formula if",
    "label": "text name text",
    "times": "formula multiply_by",
    "rounding": "rounding round",
    "part": "part",
    "indexed": "flag",
    "prorated": "flag",
}
EACH = {"per": "number every", "count": "count started"}
PERCENT = {"of": "formula by"}
PARTS = {
    "fixed": {"fixed": "formula"},
    "per_unit": {
        "per_unit": "formula unit by of",
        "amount": "formula price rate fee",
        "free": "formula first_free",
        "most_units": "formula max_units units_at_most",
        **EACH,
    },
    "bands": {"bands": "formula by unit of", "steps": "[step] rows", "mode": "mode", **EACH},
    "table": {"table": "text by attribute of", "amounts": "{formula} rows values", "otherwise": "formula default else"},
    "percent": {"percent": "percent rate amount", **PERCENT},
    "discount": {"discount": "percent rate amount", **PERCENT},
    "surcharge": {"surcharge": "percent rate amount", **PERCENT},
    "share_of": {"share_of": "formula total amount", "by": "formula unit"},
    "formula": {"formula": "formula"},
}
"""The parts of a fee: each has the key that names it, its own keys, and those of ``PART``."""
BAND = {
    "from": "number at_least min",
    "above": "number over more_than",
    "to": "number up_to upto at_most max",
    "below": "number under less_than",
    "rate": "formula per_unit",
    "label": "text name",
}
RELIEF = WHOM | {
    "name": "text label",
    "annual_fees": "1-100 years",
    "months": "1-1200",
    "until": "formula",
    "share": "share pays",
    "fixed": "share fixed_part",
    "variable": "share variable_part",
    "free": "flag",
    "apply": "order",
    "amount": "formula",
    "joining_fee": TERMS["joining_fee"],
    "votes": "formula",
    "reason": "text",
}
KEYS: dict[str, dict[str, str]] = {
    "tariff": TERMS
    | {
        "format": "text schema version",
        "name": "text title",
        "source": "text",
        "adopted_by": "text decision",
        "currency": "text",
        "valid_from": "date from",
        "valid_to": "date to until",
        "year_start": "day year_starts fiscal_year_start",
        "period": "fee_period per",
        "units": "{unit}",
        "attributes": "{attribute}",
        "rules": "[rule]",
        "reliefs": "[relief]",
        "start_up": "[start_up]",
        "indexation": "indexation indexed",
        "due": "day due_day due_on",
        "instalments": "instalments installments",
        "early_payment": "[early] discount_for_early_payment",
        "votes": "votes weights",
        "vote_suspended_after": "1-3650",
        "exclusion_after": "1-3650",
    },
    "unit": {
        "label": "text singular",
        "plural": "text",
        "fractions": "flag decimals",
        "least": "number min minimum",
        "most": "number max maximum",
        "default": "text",
    },
    "attribute": {"default": "text", "label": "text"},
    "rule": TERMS
    | WHOM
    | LIMITS
    | {
        "name": "text label title",
        "components": "[component] fee amount",
        "after_cap": "[component] adjustments",
        "sites": "sites",
        "exempt": "exempt exemption",
        "votes": "formula",
        "source": "text",
    },
    "relief": RELIEF,
    "start_up": RELIEF,
    "step": BAND | {"amount": "formula fee price"},
    "band": BAND | {"votes": "formula weight"},
    "sites": {"count": "formula unit by", "first": "share", "others": "share each_other"},
    "exempt": {"as": "exemption kind pays", "reason": "text why", "approved_by": "text approver"},
    "joining": {
        "annual_fees": "number times_annual_fee",
        "percent": "number percent_of_fee",
        "amount": "formula fixed",
        "components": "[component]",
    },
    "proration": {
        "by": "period",
        "steps": "[share_from]",
        "apply": "order order applied",
        "rounding": "rounding round",
        "started": "flag count_started",
        "until_day": "0-31",
        "on_leaving": "flag",
    },
    "share_from": {"after": "day", "from": "day", "share": "share pays"},
    "rounding": {"mode": "rounded direction", "to": "number step unit nearest"},
    "indexation": {"rises": "[rise] steps", "of": "risen", "caps": "flag", "rounding": "rounding round"},
    "rise": {
        "from_year": "1900-2200 from year",
        "percent": "number",
        "factor": "number",
        "every_year": "flag yearly",
        "table": "{number} index",
        "base": "1900-2200 base_year",
    },
    "instalments": {"parts": "[instalment] steps", "from_amount": "number above"},
    "instalment": {"share": "share", "due": "day on"},
    "early": {"until": "day by", "days": "1-366 within_days", "percent": "number", "amount": "number"},
    "votes": {
        "bands": "[band]",
        "formula": "formula votes each",
        "member_cap": "1-1000000000",
        "category_cap": "share",
    },
} | {f"part.{kind}": PART | own for kind, own in PARTS.items()}
SAME = {
    kind: {other: name for name, words in keys.items() for other in (name, *words.split()[1:])}
    for kind, keys in KEYS.items()
}
"""Object, then any name of a key -> the name it has in the strict form."""
WORDS: dict[str, dict[str, Any]] = {
    "flag": {"yes": True, "true": True, "no": False, "false": False},
    "share": {"half": "1/2", "quarter": "1/4", "none": "0", "full": "1"},
    "part": {"fixed": "fixed", "variable": "variable"},
    "count": {"up": "started", "true": "started", "down": "completed", "false": "exact"}
    | {word: word for word in ("started", "completed", "exact")},
    "mode": {"whole": "whole", "excess": "excess", "sliced": "sliced", "marginal": "sliced"},
    "order": {"before_cap": "before_cap", "after_cap": "after_cap"},
    "risen": {"amounts": "amounts", "fee": "fee"},
    "exemption": {"zero": "zero", "none": "zero", "free": "zero", "in_kind": "in_kind", "kind": "in_kind"},
    "rounded": {"nearest": "half_up", "half": "half_up", "bankers": "half_even", "ceil": "up", "floor": "down"}
    | {word: word for word in ("half_up", "half_even", "half_down", "up", "down")},
    "fee_period": {word: word for word in ("year", "half_year", "quarter", "month")}
    | {"yearly": "year", "half_yearly": "half_year", "quarterly": "quarter", "monthly": "month"},
    "period": {
        **{word: word for word in ("none", "day", "month", "quarter", "half_year", "steps")},
        "no": "none",
        "full": "none",
        "daily": "day",
        "days": "day",
        "monthly": "month",
        "months": "month",
        "quarterly": "quarter",
        "half": "half_year",
    },
}
"""What may stand where one of a few words is expected, and what it means."""
MONTHS = {name[:3].lower(): number for number, name in enumerate(month_name) if name}
LEAP_YEAR = 2000
EVERYBODY = ("all", "everybody", "*")


def kind_of(component: Mapping[str, Any]) -> str:
    """Return which of ``PARTS`` a part of a fee is, or ""."""
    return next((kind for kind in PARTS if kind in component), "")


def strict(value: Any, kind: str = "tariff", place: str = "", faults: Faults | None = None) -> Any:
    """Return a value in the strict form. What nobody knows stays as it is, with a fault that says so.

    ``kind`` is as in KEYS: an object such as "rule", a list "[rule]", names with values "{unit}", or a single value.
    """
    faults = faults or Faults()
    if kind.startswith(("[", "{")):
        return _many(value, kind, place, faults)
    if kind == "match":
        return _match(value, place, faults)
    if kind == "component":
        value, kind = _component(value, place, faults)
    if kind in KEYS:
        return _object(value, kind, place, faults)
    return _word(value, kind)


def _many(value: Any, kind: str, place: str, faults: Faults) -> Any:
    """Return a list ("[kind]"), or an object whose keys are names ("{kind}"), with each value in the strict form."""
    inner_kind = kind[1:-1]
    if kind.startswith("["):
        rows = _as_list(value)
        return [strict(row, inner_kind, f"{place}[{number}]", faults) for number, row in enumerate(rows, 1)]
    if isinstance(value, list) and inner_kind in KEYS:
        # Units and attributes that need no description may be listed by name alone.
        value = {str(name): {} for name in value}
    pairs = _pairs(value, place, faults)
    return {name: strict(inner, inner_kind, f"{place}.{name}", faults) for name, inner in pairs.items()}


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _pairs(value: Any, place: str, faults: Faults) -> Mapping[str, Any]:
    if isinstance(value, Mapping):
        return value
    faults.add(place, _("an object in braces is expected, not %(value)s", value=short(value)))
    return {}


def _object(value: Any, kind: str, place: str, faults: Faults) -> Any:
    """Return an object of KEYS in the strict form, or False where the file switches it off."""
    if kind in SINGLE and not isinstance(value, Mapping):
        value = SINGLE[kind](value)
    if value is False and kind in ("joining", "exempt"):
        return False
    if kind in BEFORE:
        value = BEFORE[kind](value)
    row = _named(_pairs(value, place, faults), kind, place, faults)
    if kind.startswith("part."):
        # The key that names a part is how its kind is told later, so it stays even without a value.
        row.setdefault(kind.removeprefix("part."), None)
    if kind in AFTER:
        return AFTER[kind](row, place, faults)
    return row


def _named(value: Mapping[str, Any], kind: str, place: str, faults: Faults) -> Node:
    """Return an object under the strict names of its keys. A key that is unknown, or says a thing twice, is a fault."""
    row: Node = {}
    written_as: dict[str, str] = {}
    for key, inner in value.items():
        name = SAME[kind].get(slug(key), "")
        if not name:
            row[key] = inner
            # JSON has no comments, so people write them as keys.
            is_comment = key.startswith("_") or slug(key).startswith(("comment", "note"))
            if not is_comment:
                faults.add(place, _unknown(key, kind))
        elif name in written_as:
            same = _("%(one)s and %(two)s say the same thing; keep one of them", one=written_as[name], two=key)
            faults.add(place, same)
        elif inner is not None or name == "joining_fee":
            # Null is like a missing key, except for the joining fee: there it says that none is asked.
            written_as[name] = key
            inner_place = f"{place}.{name}" if place else name
            inner_kind, *_other_names = KEYS[kind][name].split()
            row[name] = strict(inner, inner_kind, inner_place, faults)
    return row


def _unknown(key: str, kind: str) -> str:
    near = get_close_matches(slug(key), SAME[kind], 1, 0.6)
    if near:
        return _("%(key)s is not recognised; did you mean %(near)s?", key=repr(key), near=repr(near[0]))
    return _(
        "%(key)s is not recognised; the options are: %(names)s", key=repr(key), names=", ".join(sorted(KEYS[kind]))
    )


def _word(value: Any, kind: str) -> Any:
    """Return a single value in the strict form: the usual word for it, a number for digits, a day in numbers."""
    if not isinstance(value, str):
        return value
    if kind in WORDS:
        return WORDS[kind].get(slug(value), value)
    # A kind such as "1-100" is a range of whole numbers, and a date may be a year alone.
    takes_number = kind[0].isdigit() or kind == "date"
    if takes_number and value.strip().isascii() and value.strip().isdigit():
        return int(value)
    if kind == "percent":
        return value.rstrip().removesuffix("%")
    if kind == "day":
        return month_and_day(value)
    return value


def month_and_day(text: str) -> str:
    """Return ``1 July``, ``1 de julio`` or ``end of February`` as "MM-DD". Any other text is left to the reader."""
    words = text.strip().lower().replace(".", " ").split()
    months = [MONTHS[word[:3]] for word in words if word[:3] in MONTHS]
    if not months:
        months = [month for month in map(find_month, words) if month]
    days = [int(word) for word in words if word.isdigit()]
    if words[:2] == ["end", "of"] and len(months) == 1:
        # 29 February stands for the last day of February in every year.
        _weekday, last = monthrange(LEAP_YEAR, months[0])
        days = [last]
    if len(months) == len(days) == 1:
        return f"{months[0]:02}-{days[0]:02}"
    # ISO 8601 writes a day without a year as --07-01.
    return text.strip().removeprefix("--")


def _component(value: Any, place: str, faults: Faults) -> tuple[Any, str]:
    """Return a part of a fee as one flat object, and its kind in KEYS, such as "part.bands"."""
    if not isinstance(value, Mapping):
        # A bare value is the fixed part: a number, or a formula.
        if isinstance(value, str) and read_formula(value, place, Faults()).number is None:
            return {"formula": value, "part": "fixed"}, "part.formula"
        return {"fixed": value}, "part.fixed"
    written_as = {slug(key): key for key in value}
    kinds = [kind for kind in PARTS if kind in written_as]
    if len(kinds) != 1:
        fault = _("one of %(kinds)s is expected, not %(found)s", kinds=", ".join(PARTS), found=kinds or short(value))
        faults.add(place, fault)
        return {"fixed": ZERO.text}, "part.fixed"
    [kind] = kinds
    terms = dict(value)
    own = terms.pop(written_as[kind])
    if isinstance(own, Mapping) and kind != "fixed":
        # The terms may be written inside the key that names the part, instead of beside it.
        terms |= own
    elif isinstance(own, list) and kind == "bands":
        terms["steps"] = own
    else:
        terms[kind] = own
    return terms, f"part.{kind}"


def _match(value: Any, place: str, faults: Faults) -> Node:
    """Return whom something is for: each attribute with a list of texts, and perhaps a condition under "when"."""
    if value in EVERYBODY:
        return {}
    if not isinstance(value, Mapping):
        value = {"category": value}
    match: Node = {}
    for key, wanted in value.items():
        name = {"membership_class": "class", "if": "when"}.get(slug(key), slug(key))
        listed = _as_list(wanted)
        if not listed or not all(isinstance(item, str | int) for item in listed):
            faults.add(f"{place}.{key}", _("a string or a list of strings is expected"))
        if name == "when":
            match[name] = wanted
        else:
            match[name] = [str(_truth_as_word(item)).strip() for item in listed]
    return match


def _truth_as_word(value: Any) -> Any:
    """Return true and false as the "yes" and "no" that members declare; any other value as it is."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    return value


def _condition(row: Node, place: str, faults: Faults) -> Node:
    """Move a ``when`` that is written inside ``for`` to beside it."""
    if "when" in row.get("for", {}):
        if "when" in row:
            faults.add(place, _('"when" appears twice'))
        row["when"] = row["for"].pop("when")
    return row


def _relief(row: Node, place: str, faults: Faults) -> Node:
    # A "free" that is neither true nor false stays, so that the reader refuses it.
    if isinstance(row.get("free"), bool):
        is_free = row.pop("free")
        if is_free:
            row.setdefault("share", "0")
    return _condition(row, place, faults)


def _start_up(row: Node, place: str, faults: Faults) -> Node:
    """Return a relief that is for start-ups, unless it says itself whom it is for."""
    row = {"name": "Start-up relief"} | _relief(row, place, faults)
    if not row.get("for") and "when" not in row:
        row["when"] = "start_up"
    return row


def _proration(value: Mapping[str, Any]) -> Node:
    """Move a single step that is written beside ``by``, such as "after": "1 July", into a list of steps."""
    names = {slug(key) for key in value}
    if "steps" in names or not names & {"after", "from"}:
        return dict(value)
    step = {key: inner for key, inner in value.items() if slug(key) in SAME["share_from"]}
    rest = {key: inner for key, inner in value.items() if key not in step}
    return rest | {"steps": [step]}


def _periods(row: Node, _place: str, _faults: Faults) -> Node:
    """Fill in ``by``: half years unless it is said. Steps that are named replace the half years."""
    by = row.get("by", "half_year")
    if by == "half_year" and row.get("steps"):
        by = "steps"
    return row | {"by": by}


def _indexation(value: Any) -> Node:
    """Return an indexation with a list of "rises", whether it is written so, as a bare list, or as a single rise."""
    rises = value
    common = {}
    if isinstance(value, Mapping):
        list_keys = [key for key in value if slug(key) in ("rises", "steps")]
        if list_keys:
            rises = value[list_keys[0]]
            common = {key: inner for key, inner in value.items() if key not in list_keys}
    rows = []
    for rise in _as_list(rises):
        if not isinstance(rise, Mapping):
            rows.append(rise)
            continue
        # These terms hold for all rises, even when they are written inside one. The first mention wins.
        of_all = {key: inner for key, inner in rise.items() if slug(key) in ("of", "caps", "rounding", "round")}
        common = of_all | common
        rows.append({key: inner for key, inner in rise.items() if key not in of_all})
    return {**common, "rises": rows}


def _joining(value: Any) -> Any:
    """Read a joining fee that is written as one value: its amount, or False where none is asked."""
    if value in (None, False, "no"):
        return False
    return {"amount": value}


def _rounding(value: Any) -> Node:
    """Read a rounding that is written as one text, such as "up" or "half up to 5"."""
    mode, _middle, to = str(value).rpartition(" to ")
    return {"mode": mode, "to": to} if mode else {"mode": to}


SINGLE: dict[str, Callable[[Any], Any]] = {
    "unit": lambda value: {"label": value},
    "attribute": lambda value: {"default": _truth_as_word(value)},
    "joining": _joining,
    "proration": lambda value: {"by": value},
    "sites": lambda value: {"count": value},
    "rounding": _rounding,
    "instalments": lambda value: {"parts": value},
    "votes": lambda value: {"formula": value},
}
"""What a single value means where an object is expected."""
BEFORE: dict[str, Callable[[Any], Any]] = {"proration": _proration, "indexation": _indexation}
AFTER: dict[str, Callable[[Node, str, Faults], Node]] = {
    "rule": _condition,
    "relief": _relief,
    "start_up": _start_up,
    "proration": _periods,
    "exempt": lambda row, _place, _faults: {"as": "zero"} | row,
}

"""The objects of a tariff file made of their values, with what contradicts itself refused. Pure."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import partial
from itertools import pairwise
from typing import Any

from govern.kernel.messages import gettext as _
from govern.tariffs.language import names_of
from govern.tariffs.model import (
    ONE,
    SHARE,
    Component,
    Early,
    Exempt,
    Formula,
    Index,
    Indexation,
    Joining,
    Match,
    Part,
    Proration,
    Relief,
    Rule,
    Share,
    Sites,
    Step,
    Tariff,
    Votes,
    YearDay,
    components_of,
)
from govern.tariffs.places import ZERO, Faults, read_formula, slug
from govern.tariffs.rounding import Rounding

Row = dict[str, Any]
MOST_RULES = 200
MOST_STEPS = 500
NONE = Fraction(0)


def _pop_required(row: Row, name: str, place: str, faults: Faults) -> Formula:
    """Take out of ``row`` a value that a part of a fee cannot be without, or note a fault and return 0."""
    found: Formula | None = row.pop(name, None)
    # Older versions took a fixed part of null as 0, and a tariff that is adopted must stay readable.
    if found is None and not (faults.adopted and name == "fixed"):
        faults.add(place, _("%(key)s is missing", key=repr(name)))
    return found or ZERO


def _component(kind: str, row: Row, place: str, faults: Faults) -> Component:
    """Return a part of a fee. The builder of its kind takes its own keys out of ``row``; the rest are common terms."""
    row.setdefault("part", "fixed" if kind in ("fixed", "table") else "variable")
    own = OWN[kind](kind, row, place, faults)
    # A discount and a surcharge are percentages with a sign.
    stored_kind = "percent" if kind in PERCENT else kind
    return Component(stored_kind, row.pop("label", ""), **own, **row)


def _amount(kind: str, row: Row, place: str, faults: Faults) -> Row:
    return {"amount": _pop_required(row, kind, place, faults)}


def _per_unit(kind: str, row: Row, place: str, faults: Faults) -> Row:
    amount = _pop_required(row, "amount", place, faults)
    return _counted(kind, row, place, faults) | {"amount": amount, "most": row.pop("most_units", None)}


def _counted(kind: str, row: Row, place: str, faults: Faults) -> Row:
    """Return what a part counts, and whether a started ``per`` of it is charged."""
    # "Per 100 beds" means every started hundred, unless the tariff says otherwise.
    usual = "started" if "per" in row else "exact"
    started = row.pop("count", usual)
    if row.get("per", ONE) <= 0:
        faults.add(place, _('"per" must be a number above 0'))
        row.pop("per")
    return {"by": _pop_required(row, kind, place, faults), "started": started}


def _percent(kind: str, row: Row, place: str, faults: Faults) -> Row:
    number = row.pop(kind, None)
    if number is None:
        faults.add(place, _("%(key)s is missing", key=repr(kind)))
    share = (number or NONE) / 100
    if kind == "discount":
        share = -share
    # Indexation raises prices, not percentages.
    row.setdefault("indexed", False)
    return {"amount": read_formula(share, place, faults), "by": row.pop("of", None)}


def _share(kind: str, row: Row, place: str, faults: Faults) -> Row:
    """Return the total of a part that members share, and note the terms that such a part cannot have."""
    total = _pop_required(row, kind, place, faults)
    if names_of(total.tree) - {"year"}:
        faults.add(place, _("a total must be the same for all members: a number, or a formula based on the year"))
    if {"times", "cap", "floor", "rounding"} & set(row):
        faults.add(place, _("the parts must add up to the total, so a part cannot have its own rounding, cap or floor"))
    return {"amount": total}


def _table(kind: str, row: Row, place: str, faults: Faults) -> Row:
    """Return the attribute and the amounts of a table, whose values are compared without case."""
    by = slug(row.pop(kind, ""))
    rows = row.pop("amounts", {})
    if not rows or not by:
        faults.add(
            place, _('a table needs "table", the name of an attribute, and "amounts", with an amount for each value')
        )
    return {
        "by": read_formula(by or "0", place, faults),
        "rows": {str(key).strip().casefold(): amount or ZERO for key, amount in rows.items()},
    }


def _bands(kind: str, row: Row, place: str, faults: Faults) -> Row:
    steps = _join_bands(row.pop("steps", ()), f"{place}.steps", faults, slices=row.get("mode", "whole") != "whole")
    return _counted(kind, row, place, faults) | {"steps": steps}


PERCENT = ("percent", "discount", "surcharge")
OWN: Mapping[str, Callable[[str, Row, str, Faults], Row]] = {
    "fixed": _amount,
    "formula": _amount,
    "per_unit": _per_unit,
    "bands": _bands,
    "table": _table,
    SHARE: _share,
} | dict.fromkeys(PERCENT, _percent)


def _step(row: Row, place: str, faults: Faults) -> Step:
    """Return a band. ``below`` and ``above`` leave their number out of it, ``to`` and ``from`` include it."""
    amount = row.get("amount", row.get("votes"))
    rate = row.get("rate")
    if amount is None and rate is None:
        faults.add(place, _("%(key)s is missing", key=repr("amount")))
    if {"from", "above"} <= set(row) or {"to", "below"} <= set(row):
        faults.add(place, _("a band can have only one lower and one upper limit"))
    return Step(
        low=row.get("from", row.get("above")),
        low_in="from" in row,
        high=row.get("to", row.get("below")),
        high_in="to" in row,
        amount=amount or ZERO,
        rate=rate,
    )


def _join_bands(written: Sequence[Step], place: str, faults: Faults, *, slices: bool = False) -> tuple[Step, ...]:
    """Return the bands in rising order with both their ends, and note a fault where they overlap.

    ``slices`` says that what lies above the band before is counted, so ``from`` 21 after ``to`` 20 begins at 20.
    """
    if not 1 <= len(written) <= MOST_STEPS:
        faults.add(place, _("between 1 and %(most)s bands are expected", most=MOST_STEPS))
        return ()
    bands = list(written)
    places = [f"{place}[{number}]" for number in range(1, len(bands) + 1)]
    if _is_falling(bands):
        bands.reverse()
        places.reverse()
    if slices:
        bands = [_slice_after(band, before) for before, band in zip([None, *bands], bands, strict=False)]
    bands = _fill_in_ends(bands)
    for band_place, (lower, upper) in zip(places[1:], pairwise(bands), strict=True):
        if not _follows(lower, upper):
            faults.add(
                band_place, _("bands must be in ascending order, and each must begin where the previous one ends")
            )
    for band_place, band in zip(places, bands, strict=True):
        if band.low is not None and band.high is not None and band.low > band.high:
            faults.add(band_place, _("the band ends before it begins"))
    return tuple(bands)


def _fill_in_ends(written: Sequence[Step]) -> list[Step]:
    """Return rising bands with their missing ends taken from their neighbours. An end belongs to one of the two."""
    bands: list[Step] = []
    for band, following in zip(written, [*written[1:], None], strict=True):
        complete = band
        if band.low is None and bands and bands[-1].high is not None:
            complete = replace(complete, low=bands[-1].high, low_in=not bands[-1].high_in)
        if following is not None and following.low is not None:
            # With "to 9" and then "from 10", a count of 9.5 belongs to the lower band.
            if band.high is None or _leaves_gap_of_one(band, following):
                complete = replace(complete, high=following.low, high_in=not following.low_in)
        bands.append(complete)
    return bands


def _leaves_gap_of_one(lower: Step, upper: Step) -> bool:
    """Return whether two bands are written for whole numbers, as in ``to`` 9 and then ``from`` 10."""
    return lower.high_in and upper.low_in and lower.high is not None and upper.low == lower.high + 1


def _is_falling(bands: Sequence[Step]) -> bool:
    """Return whether the largest band is written first, with its lower end, as many tables are printed."""
    if len(bands) == 1 or bands[0].low is None:
        return False
    first_end = _outer_end(bands[0])
    second_end = _outer_end(bands[1])
    return first_end is not None and second_end is not None and first_end > second_end


def _outer_end(band: Step) -> Fraction | None:
    return band.low if band.high is None else band.high


def _slice_after(band: Step, before: Step | None) -> Step:
    """Return a slice that is written "from 1", or "from 21" after "to 20", as beginning above the number before.

    Otherwise its first unit would be charged in no slice.
    """
    if before is None:
        counts_whole_units = band.low_in and band.low == 1
    else:
        counts_whole_units = _leaves_gap_of_one(before, band)
    if counts_whole_units:
        return replace(band, low=(band.low or ONE) - 1, low_in=False)
    return band


def _follows(lower: Step, upper: Step) -> bool:
    """Return whether one band lies above another without a number in both."""
    if lower.high is None or upper.low is None or upper.low < lower.high:
        return False
    return upper.low > lower.high or not (lower.high_in and upper.low_in)


def _rule(row: Row, place: str, faults: Faults) -> Rule:
    row.pop("source", "")
    rule = Rule(row.pop("name", ""), _whom(row), joining=row.pop("joining_fee", None), **row)
    if bool(rule.components) == bool(rule.exempt):
        faults.add(place, _('a rule must have either "components" or "exempt"'))
    # Only plain numbers can be checked here. What a formula gives depends on the member.
    cap = rule.cap.number if rule.cap else None
    floor = rule.floor.number if rule.floor else None
    if cap is not None and floor is not None and cap < floor:
        faults.add(f"{place}.cap", _("the cap is below the floor"))
    for name, limit in (("cap", cap), ("floor", floor)):
        if limit is not None and limit < 0:
            faults.add(f"{place}.{name}", _("an amount cannot be negative"))
    return rule


def _whom(row: Row) -> Match:
    return Match(row.pop("for", {}), row.pop("when", None))


USUAL = {"Relief": _("Relief"), "Start-up relief": _("Start-up relief")}
"""Names that Govern itself gives to reliefs."""


def _relief(row: Row, place: str, faults: Faults) -> Relief:
    """Return a relief. Its "share" holds for the fixed and the variable part, unless they have their own."""
    if not {"for", "when", "annual_fees", "months"} & set(row):
        faults.add(place, _('a relief must say who it is for, with "for" or "when", or how long it lasts'))
    row.pop("reason", "")
    share = row.pop("share", ONE)
    parts = {name: row.pop(name, share) for name in ("fixed", "variable")}
    is_of_whole = row.pop("apply", "") == "after_cap"
    if is_of_whole and parts["fixed"] != parts["variable"]:
        faults.add(place, _('a concession of the whole fee takes "share", not "fixed" and "variable"'))
    # A member that pays nothing, or an amount instead, need not declare its figures.
    row["after_cap"] = is_of_whole and bool(parts["fixed"]) and "amount" not in row
    name: str = row.pop("name", "Relief")
    return Relief(USUAL.get(name, name), _whom(row), joining=row.pop("joining_fee", None), **parts, **row)


def _exempt(row: Row, place: str, faults: Faults) -> Exempt:
    if not row.get("reason") or not row.get("approved_by"):
        faults.add(place, _('an exemption needs a "reason" and "approved_by"'))
    return Exempt(row.get("as", "zero"), row.get("reason", ""), row.get("approved_by", ""))


def _joining(row: Row, place: str, faults: Faults) -> Joining:
    fees = row.get("annual_fees", NONE) + row.get("percent", NONE) / 100
    if fees < 0:
        faults.add(place, _("a joining fee cannot be negative"))
    return Joining(fees, row.get("amount"), row.get("components", ()))


def _proration(row: Row, place: str, faults: Faults) -> Proration:
    if row.get("by") == "steps" and not row.get("steps"):
        faults.add(place, _('steps need "after" or "from" and a "share"'))
    before = row.pop("apply", "before_cap") == "before_cap"
    row["until_day"] = row.get("until_day") or 31
    return Proration(before_cap=before, **row)


def _share_from(row: Row, place: str, faults: Faults) -> Share:
    if not {"after", "from"} & set(row):
        faults.add(place, _('"after" or "from" is missing'))
    return Share(row.get("from") or row.get("after") or YearDay(1, 1), "from" in row, row.get("share", Fraction(1, 2)))


def _rise(row: Row, place: str, faults: Faults) -> Index:
    """Return one rise of an indexation: by a percentage, by a factor, or by a table of index figures."""
    if "table" in row:
        return _rise_by_table(row, place, faults)
    year = row.get("from_year")
    percent = row.get("percent")
    factor = row.get("factor")
    if year is None or (percent is None) == (factor is None):
        faults.add(place, _('a rise must have "from_year" and either "percent" or "factor", or a "table"'))
    if factor is None:
        factor = 1 + (percent or NONE) / 100
    if factor <= 0:
        faults.add(place, _("a rise cannot reduce amounts to 0 or less"))
    return Index(year or 1900, factor, row.get("every_year", False))


def _rise_by_table(row: Row, place: str, faults: Faults) -> Index:
    figures = {}
    for year, figure in row["table"].items():
        if year.isdigit() and figure is not None and figure > 0:
            figures[int(year)] = figure
    base_year = row.get("base", min(figures, default=None))
    if len(figures) < len(row["table"]) or base_year not in figures:
        fault = _("the table must give an index figure above 0 for each year, including the base year")
        faults.add(f"{place}.table", fault)
        # Reading goes on with a stand-in, so that all faults of the file are reported at once.
        return Index(1900, ONE)
    return Index(min(figures), ONE, table=figures, base=figures[base_year])


def _indexation(row: Row, _place: str, _faults: Faults) -> Indexation:
    return Indexation(row.get("rises", ()), row.get("of") == "fee", row.get("caps", True), row.get("rounding"))


def _instalments(row: Row, place: str, faults: Faults) -> tuple[tuple[Part, ...], Fraction]:
    """Return the instalments, and the least fee that is paid in them."""
    rows = row.get("parts", ())
    parts = []
    for number, instalment in enumerate(rows, 1):
        if "due" not in instalment:
            faults.add(f"{place}[{number}]", _("%(key)s is missing", key=repr("due")))
        # Instalments that name no share are equal.
        share = instalment.get("share", Fraction(1, len(rows)))
        parts.append(Part(share, instalment.get("due", YearDay(1, 1))))
    if parts and sum(part.share for part in parts) != 1:
        faults.add(place, _("the shares of the instalments must sum to 1"))
    return tuple(parts), row.get("from_amount", NONE)


def _early(row: Row, place: str, faults: Faults) -> Early:
    """Return a discount for paying early: until a day or within some days, as a percentage or an amount."""
    if ("until" in row) == ("days" in row):
        faults.add(place, _('either "until", a day of the year, or "days" after the issue is expected'))
    share = row.get("percent", NONE) / 100
    amount = row.get("amount", NONE)
    if ("percent" in row) == ("amount" in row) or not 0 <= share < 1 or amount < 0:
        faults.add(place, _('either "percent", below 100, or an "amount" is expected'))
    return Early(row.get("until"), row.get("days"), share, amount)


def _votes(row: Row, place: str, faults: Faults) -> Votes:
    """Return how fees become votes: by bands, or by a formula."""
    if ("bands" in row) == ("formula" in row):
        faults.add(place, _('"bands" or a "formula" is expected'))
    bands: tuple[Step, ...] = ()
    if "bands" in row:
        bands = _join_bands(row["bands"], f"{place}.bands", faults)
    return Votes(bands, row.get("formula"), row.get("member_cap"), row.get("category_cap") or None)


def _sites(row: Row, place: str, faults: Faults) -> Sites:
    return Sites(row.pop("count", None) or read_formula("sites", place, faults), **row)


BUILD: Mapping[str, Callable[[Row, str, Faults], Any]] = {
    "rule": _rule,
    "relief": _relief,
    "start_up": _relief,
    "step": _step,
    "band": _step,
    "sites": _sites,
    "exempt": _exempt,
    "joining": _joining,
    "proration": _proration,
    "share_from": _share_from,
    "indexation": _indexation,
    "rise": _rise,
    "instalments": _instalments,
    "early": _early,
    "votes": _votes,
} | {f"part.{kind}": partial(_component, kind) for kind in OWN}
"""Kind of an object -> what makes it of its values."""


def tariff_of(row: Row, minor: Rounding, faults: Faults) -> Tariff:
    """Return the tariff with these values. ``minor`` rounds half up to the minor unit, and is its default."""
    if not 1 <= len(row.get("rules", ())) <= MOST_RULES:
        faults.add("rules", _("between 1 and %(most)s rules are expected", most=MOST_RULES))
    row.pop("format", "")
    parts, from_amount = row.pop("instalments", ((), NONE))
    made = Tariff(
        name=row.pop("name", "Tariff"),
        rules=row.pop("rules", ()),
        minor=minor,
        rounding=row.pop("rounding", minor),
        reliefs=(*row.pop("reliefs", ()), *row.pop("start_up", ())),
        joining=row.pop("joining_fee", None),
        instalments=parts,
        instalments_from=from_amount,
        early=row.pop("early_payment", ()),
        suspend_after=row.pop("vote_suspended_after", None),
        exclude_after=row.pop("exclusion_after", None),
        **row,
    )
    if made.valid_from and made.valid_to and made.valid_to < made.valid_from:
        faults.add("valid_to", _("the fee scale ends before it begins"))
    _check_shares(made, faults)
    _check_periods(made, faults)
    return made


def _check_periods(tariff: Tariff, faults: Faults) -> None:
    """Note the terms with which a member would not pay the same amount for each of its periods."""
    if tariff.is_yearly:
        return
    places = []
    if tariff.instalments:
        places.append("instalments")
    if tariff.early:
        places.append("early_payment")
    if tariff.proration.by != "none":
        places.append("proration.by")
    for number, rule in enumerate(tariff.rules, 1):
        if rule.proration is not None:
            places.append(f"rules[{number}].proration.by")
    for number, relief in enumerate(tariff.reliefs, 1):
        if relief.months is not None and not relief.is_free:
            places.append(f"reliefs[{number}].months")
    if any(component.kind == SHARE for component in components_of(tariff)):
        places.append(SHARE)
    for place in places:
        faults.add(place, _("only a fee scale by the year can have this; remove it, or choose a year as the period"))


def _check_shares(tariff: Tariff, faults: Faults) -> None:
    """Note the faults of totals that members share: a label has one total, and it is part of the annual fee."""
    elsewhere: list[Component] = []
    for rule in tariff.rules:
        elsewhere += rule.after_cap
    for joining in [tariff.joining, *(rule.joining for rule in tariff.rules)]:
        if joining:
            elsewhere += joining.components
    if any(component.kind == SHARE for component in elsewhere):
        faults.add("rules", _('%(key)s is only allowed in the "components" of a rule', key=repr(SHARE)))
    totals_by_label: dict[str, str] = {}
    for number, rule in enumerate(tariff.rules, 1):
        for nth, component in enumerate(rule.components, 1):
            if component.kind != SHARE or component.amount is None:
                continue
            place = f"rules[{number}].components[{nth}]"
            # Rules share the same total by giving it the same label.
            total = totals_by_label.setdefault(component.label.casefold(), component.amount.text)
            if total != component.amount.text:
                label = repr(component.label)
                faults.add(
                    place,
                    _("%(label)s must have one total, and it is given as %(amount)s above", label=label, amount=total),
                )
            _check_share(tariff, rule, component, place, faults)


def _check_share(tariff: Tariff, rule: Rule, component: Component, place: str, faults: Faults) -> None:
    """Note the terms of a rule with which the members' parts of a shared total would not add up to it."""
    if rule.sites is not None:
        faults.add(place, _('a total can only be shared once: count the sites in "by"'))
    if not (rule.proration or tariff.proration).before_cap:
        faults.add(place, _("with a shared total, the first year must be prorated before the cap"))
    # Votes that follow from the fee cannot also decide the fee.
    has_fixed_votes = rule.votes is not None and not names_of(rule.votes.tree) & {"paid", "fee", "dues", "amount"}
    if component.by is not None and "votes" in names_of(component.by.tree) and not has_fixed_votes:
        faults.add(
            place, _('sharing by votes requires a fixed number of votes; set it in the rule, for example "votes": 1')
        )

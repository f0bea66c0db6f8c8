"""A tariff as people read it: who pays what, for how long less, and what it gives. Pure."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext, shown
from govern.tariffs._periods import due_day_in, in_months
from govern.tariffs.aliases import LEAP_YEAR
from govern.tariffs.components import labelled, money, span
from govern.tariffs.computing import share_words
from govern.tariffs.model import (
    SHARE,
    Component,
    Early,
    Formula,
    Index,
    Joining,
    Match,
    Proration,
    Relief,
    Rule,
    Step,
    Tariff,
    YearDay,
    worth_showing,
)
from govern.tariffs.places import slug
from govern.tariffs.reading import unit_of
from govern.tariffs.rounding import figure

PERIODS = {
    "day": _("by the day"),
    "month": _("by the month"),
    "quarter": _("by the quarter"),
    "half_year": _("by half years"),
}


@dataclass(frozen=True, slots=True)
class PartWords:
    """A part of a fee, and below it a line for each of its bands or values."""

    text: str
    lines: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class RuleWords:
    """Who pays, the parts of the fee one by one, and what limits it.

    ``parts`` are all of them as running text, for a motion. ``outline`` is for pages.
    """

    who: str
    name: str
    parts: tuple[str, ...]
    limits: str
    outline: tuple[PartWords, ...] = ()


def rules_in_words(tariff: Tariff, names: Mapping[str, str]) -> list[RuleWords]:
    """Return every rule in words. ``names`` says how each category is called, by its name in small letters."""
    rules = []
    for rule in tariff.rules:
        parts = tuple(part.text for part in _rule(rule, tariff, _in_one_line))
        without_blanks = replace(rule, components=tuple(worth_showing(rule.components)))
        outline = tuple(_rule(without_blanks, tariff, _in_lines))
        who = _who(rule.match, names)
        if len(tariff.rules) == 1 and rule.match == Match({}):
            who = _("All members")
        rules.append(RuleWords(who, rule.name, parts, _limits(rule, tariff), outline))
    return rules


def _who(match: Match, names: Mapping[str, str]) -> str:
    """Return whom a rule or a relief is for. ``names`` says how each category is called."""
    terms = []
    for key, values in match.values.items():
        if key == "category":
            terms.append(", ".join(names.get(value, value) for value in sorted(values)))
        else:
            attribute = key.replace("_", " ").capitalize()
            terms.append(f"{attribute}: {', '.join(sorted(values))}")
    if match.when is not None and match.when.text == "start_up":
        terms.append(_("Start-ups"))
    elif match.when is not None:
        terms.append(_("When %(condition)s", condition=match.when.text.replace("_", " ")))
    return "; ".join(map(str, terms)) or _("Everybody else")


def _amount_words(formula: Formula | None, tariff: Tariff) -> Decimal | str:
    if formula is None:
        return ""
    if formula.number is None:
        return formula.text
    return money(formula.number, tariff)


def _rule(rule: Rule, tariff: Tariff, write: Callable[[Component, Tariff], PartWords]) -> Iterator[PartWords]:
    """Yield what a rule charges, one phrase for each part, in the order in which they are worked out."""
    if rule.exempt is not None:
        values = {"reason": rule.exempt.reason, "by": rule.exempt.approved_by}
        if rule.exempt.kind == "in_kind":
            yield PartWords(_("a contribution in kind: %(reason)s, approved by %(by)s", **values))
        else:
            yield PartWords(_("nothing: %(reason)s, approved by %(by)s", **values))
    yield from (write(component, tariff) for component in rule.components)
    if rule.sites is not None:
        sites = {"sites": rule.sites.count.text, "share": figure(rule.sites.others * 100)}
        yield PartWords(_("for each of its %(sites)s, those after the first at %(share)s %%", **sites))
    for component in rule.after_cap:
        part = write(component, tariff)
        yield replace(part, text=_("%(part)s, after the cap", part=part.text))


def _limits(rule: Rule, tariff: Tariff) -> str:
    least = _("at least %(amount)s", amount=_amount_words(rule.floor, tariff))
    most = _("at most %(amount)s", amount=_amount_words(rule.cap, tariff))
    if rule.floor and rule.cap:
        return _("%(least)s, %(most)s", least=least, most=most)
    if rule.floor:
        return least
    return most if rule.cap else ""


def _in_one_line(component: Component, tariff: Tariff) -> PartWords:
    text = KINDS[component.kind](component, tariff)
    return PartWords(_with_terms(text, component, tariff))


def _in_lines(component: Component, tariff: Tariff) -> PartWords:
    if component.kind == "bands":
        unit = _unit(component.by, tariff)
        lines = [labelled(upper(step), shown(_band_price(component, step, tariff))) for step in component.steps]
    elif component.kind == "table":
        unit = _attribute(component)
        lines = _table_rows(component, tariff)
    else:
        return _in_one_line(component, tariff)
    heading = _("depending on %(unit)s", unit=unit)
    return PartWords(_with_terms(heading, component, tariff), tuple(lines))


def _with_terms(text: str, component: Component, tariff: Tariff) -> str:
    """Add to the words for a part of a fee its multiplier, its limits, its condition and its label."""
    if component.times is not None:
        text = _("%(part)s, times %(count)s", part=text, count=component.times.text)
    if component.floor is not None:
        text = _("%(part)s, at least %(amount)s", part=text, amount=_amount_words(component.floor, tariff))
    if component.cap is not None:
        text = _("%(part)s, at most %(amount)s", part=text, amount=_amount_words(component.cap, tariff))
    if component.when is not None:
        text = _("%(part)s, when %(condition)s", part=text, condition=component.when.text)
    return labelled(component.label, text)


def _unit(by: Formula | None, tariff: Tariff, count: int = 2) -> str:
    """Return what a part counts: a unit by its name, a formula by its text, or the fee so far."""
    if by is None:
        return _("the fee")
    if by.tree.kind != "name":
        return by.text
    name = slug(str(by.tree.value))
    unit = unit_of(tariff, name)
    return unit.label if count == 1 else unit.plural


def _fixed(component: Component, tariff: Tariff) -> str:
    return shown(_amount_words(component.amount, tariff))


def _per_unit(part: Component, tariff: Tariff) -> str:
    if part.per == 1:
        unit = _unit(part.by, tariff, count=1)
    else:
        unit = _batch_words(part, tariff)
    text = _("%(amount)s per %(unit)s", amount=_amount_words(part.amount, tariff), unit=unit)
    if part.per == 1 and _has_one_label(part.by, tariff):
        text = _("%(parts)s x %(price)s", parts=unit, price=_amount_words(part.amount, tariff))
    if part.free:
        text = _("%(part)s after the first %(count)s", part=text, count=_count(part.free))
    if part.most:
        text = _("%(part)s, %(count)s at most", part=text, count=_count(part.most))
    return text


def _has_one_label(by: Formula | None, tariff: Tariff) -> bool:
    """Whether the tariff gives a count no singular, so that "per" cannot stand before it."""
    unit = tariff.units.get(slug(by.text)) if by else None
    return unit is not None and unit.label == unit.plural


def _count(formula: Formula) -> Decimal | str:
    if formula.number is None:
        return formula.text
    return figure(formula.number)


def _batch_words(part: Component, tariff: Tariff) -> str:
    """Return the units that one price is for, such as ``started 100 beds``."""
    values = {"count": figure(part.per), "unit": _unit(part.by, tariff)}
    if part.started == "exact":
        return _("%(count)s %(unit)s", **values)
    if part.started == "started":
        return _("started %(count)s %(unit)s", **values)
    return _("completed %(count)s %(unit)s", **values)


def _bands(component: Component, tariff: Tariff) -> str:
    rows = "; ".join(str(_band(component, step, tariff)) for step in component.steps)
    return _("by %(unit)s: %(bands)s", unit=_unit(component.by, tariff), bands=rows)


def _band(part: Component, step: Step, tariff: Tariff) -> str:
    return _("%(band)s %(amount)s", band=upper(step), amount=_band_price(part, step, tariff))


def _band_price(part: Component, step: Step, tariff: Tariff) -> Decimal | str:
    """Return a band's flat amount, its rate, or both."""
    flat = _amount_words(step.amount, tariff)
    if step.rate is None:
        return flat
    rate = _amount_words(step.rate, tariff)
    if part.per == 1:
        price = _("%(amount)s each", amount=rate)
    else:
        price = _("%(amount)s per %(unit)s", amount=rate, unit=_batch_words(part, tariff))
    if part.mode == "excess":
        price = _("%(amount)s above the band before", amount=price)
    elif part.mode == "sliced":
        price = _("%(amount)s in the slice", amount=price)
    if step.amount.number != 0:
        price = _("%(one)s + %(two)s", one=flat, two=price)
    return price


def upper(step: Step) -> str:
    """Return a band by its upper end, as ``below 200`` or ``up to 200``; the last one by its lower end."""
    if step.high is None:
        return span(step)
    return span(replace(step, low=None))


def _table(component: Component, tariff: Tariff) -> str:
    rows = "; ".join(_table_rows(component, tariff))
    return _("by %(unit)s: %(bands)s", unit=_attribute(component), bands=rows)


def _attribute(table: Component) -> str:
    return table.by.text.replace("_", " ") if table.by else ""


def _table_rows(component: Component, tariff: Tariff) -> list[str]:
    rows = [f"{value} {shown(_amount_words(amount, tariff))}" for value, amount in component.rows.items()]
    if component.otherwise is not None:
        rows.append(str(_("all others %(amount)s", amount=_amount_words(component.otherwise, tariff))))
    return rows


def _percent(part: Component, tariff: Tariff) -> str:
    share = Fraction(0)
    if part.amount is not None and part.amount.number is not None:
        share = part.amount.number
    rate = figure(abs(share) * 100)
    if part.by is not None:
        return _("%(share)s %% of %(unit)s", share=rate, unit=_unit(part.by, tariff))
    if share < 0:
        return _("%(share)s %% off", share=rate)
    return _("%(share)s %% on top", share=rate)


def _share(component: Component, tariff: Tariff) -> str:
    if component.by is None:
        return _("a part of %(total)s, shared alike by all members", total=_amount_words(component.amount, tariff))
    return _(
        "a part of %(total)s, shared by %(unit)s",
        total=_amount_words(component.amount, tariff),
        unit=_unit(component.by, tariff),
    )


KINDS = {
    "fixed": _fixed,
    "formula": _fixed,
    "per_unit": _per_unit,
    "bands": _bands,
    "table": _table,
    "percent": _percent,
    SHARE: _share,
}


def relief_in_words(relief: Relief, tariff: Tariff) -> str:
    """Return a relief in words: what it leaves of the fee, for how long, and for whom."""
    what = share_words(relief)
    if relief.amount:
        what = _("%(amount)s instead", amount=_amount_words(relief.amount, tariff))
    if relief.annual_fees:
        fees = ngettext("%(num)s annual fee", "%(num)s annual fees", relief.annual_fees)
        what = _("%(what)s, for %(time)s", what=what, time=fees)
    elif relief.months:
        what = _("%(what)s, for %(time)s", what=what, time=ngettext("%(num)s month", "%(num)s months", relief.months))
    if relief.until:
        what = _("%(what)s, until %(condition)s", what=what, condition=relief.until.text)
    who = _who(relief.match, {})
    if relief.match == Match({}) and (relief.annual_fees or relief.months):
        who = _("New members")
    return _("%(what)s (%(who)s)", what=what, who=who)


def joining_in_words(joining: Joining | None, tariff: Tariff) -> str:
    """Return a joining fee in words, such as ``1 annual fee``; "" when none is asked."""
    if joining is None:
        return ""
    terms: list[str] = []
    if joining.annual_fees == 1:
        terms.append(_("1 annual fee"))
    elif joining.annual_fees and (months := in_months(joining.annual_fees)):
        terms.append(_("the dues for %(months)s", months=months))
    elif joining.annual_fees:
        terms.append(_("%(fees)s annual fees", fees=figure(joining.annual_fees)))
    if joining.amount:
        terms.append(shown(_amount_words(joining.amount, tariff)))
    terms += [_in_one_line(component, tariff).text for component in joining.components]
    return " + ".join(map(str, terms))


def rise_in_words(rise: Index) -> str:
    """Return a rise in words, such as ``2 % from 2027, again each year``."""
    if rise.table:
        return _("by a table of index figures")
    values = {"share": figure((rise.factor - 1) * 100), "year": rise.from_year}
    if rise.every_year:
        return _("%(share)s %% from %(year)s, again each year", **values)
    return _("%(share)s %% from %(year)s", **values)


def early_in_words(one: Early, tariff: Tariff) -> str:
    """Return a discount for paying early in words."""
    less = money(one.amount, tariff)
    if one.share:
        less = part_in_words(one.share)
    if one.until is None:
        return _("%(less)s less for who pays everything within %(days)s days of the invoice", less=less, days=one.days)
    return _("%(less)s less for who pays everything by %(day)s", less=less, day=one.until.words)


def part_in_words(share: Fraction) -> str:
    """Return a share as ``50 %``, or as ``1/3`` where its percentage would have no end."""
    percent = figure(share * 100)
    if "/" in str(percent):
        return str(share)
    return _("%(share)s %%", share=percent)


def due_in_words(tariff: Tariff) -> str:
    """Return when the periods of a tariff that is not yearly are due, such as ``10 January, then every month``."""
    first = due_day_in(tariff, LEAP_YEAR, 0)
    # Not the day of ``first``, which a short month may have changed.
    day = YearDay(first.month, (tariff.due or tariff.year_start).day).words
    if tariff.period == "month":
        return _("%(day)s, then every month", day=day)
    if tariff.period == "quarter":
        return _("%(day)s, then every quarter", day=day)
    return _("%(day)s, then every half-year", day=day)


def amounts_in_words(tariff: Tariff) -> str:
    """Return what the amounts of a tariff are for, such as ``monthly amounts in EUR``."""
    return {
        "year": _("annual amounts in %(currency)s", currency=tariff.currency),
        "half_year": _("half-yearly amounts in %(currency)s", currency=tariff.currency),
        "quarter": _("quarterly amounts in %(currency)s", currency=tariff.currency),
        "month": _("monthly amounts in %(currency)s", currency=tariff.currency),
    }[tariff.period]


def first_year_in_words(rule: Proration) -> str:
    """Return how the first year is shared, such as ``by the month``; "" when the whole year is paid."""
    if rule.by != "steps":
        return PERIODS.get(rule.by, "")
    terms = []
    for step in rule.steps:
        values = {"share": part_in_words(step.share), "day": step.day.words}
        if step.inclusive:
            terms.append(_("%(share)s for who joins from %(day)s", **values))
        else:
            terms.append(_("%(share)s for who joins after %(day)s", **values))
    return "; ".join(map(str, terms))

"""A tariff as people read it: who pays what, for how long less, and what it gives. Pure."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext, shown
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
)
from govern.tariffs.places import slug
from govern.tariffs.reading import unit_called
from govern.tariffs.rounding import figure

PERIODS = {
    "day": _("by the day"),
    "month": _("by the month"),
    "quarter": _("by the quarter"),
    "half_year": _("by half years"),
}


@dataclass(frozen=True, slots=True)
class RuleWords:
    """Who pays, the parts of the fee one by one, and what limits it."""

    who: str
    name: str
    parts: tuple[str, ...]
    limits: str


def rules_in_words(tariff: Tariff, names: Mapping[str, str]) -> list[RuleWords]:
    """Every rule; ``names``: category as the rules name it, in small letters, to how it is called."""
    return [
        RuleWords(_who(rule.match, names), rule.name, tuple(_rule(rule, tariff)), _limits(rule, tariff))
        for rule in tariff.rules
    ]


def _who(match: Match, names: Mapping[str, str]) -> str:
    said: list[Any] = [
        ", ".join(names.get(value, value) for value in sorted(values))
        if key == "category"
        else f"{key.replace('_', ' ').capitalize()}: {', '.join(sorted(values))}"
        for key, values in match.values.items()
    ]
    if match.when is not None and match.when.text == "start_up":
        said.append(_("Start-ups"))
    elif match.when is not None:
        said.append(_("When %(condition)s", condition=match.when.text.replace("_", " ")))
    return "; ".join(map(str, said)) or _("Everybody else")


def _sum(formula: Formula | None, tariff: Tariff) -> Decimal | str:
    if formula is None:
        return ""
    return formula.text if formula.number is None else money(formula.number, tariff)


def _rule(rule: Rule, tariff: Tariff) -> Iterator[str]:
    if rule.exempt is not None:
        values = {"reason": rule.exempt.reason, "by": rule.exempt.approved_by}
        if rule.exempt.kind == "in_kind":
            yield _("a contribution in kind: %(reason)s, approved by %(by)s", **values)
        else:
            yield _("nothing: %(reason)s, approved by %(by)s", **values)
    yield from (_part(one, tariff) for one in rule.components)
    if rule.sites is not None:
        others = figure(rule.sites.others * 100)
        yield _(
            "for each of its %(sites)s, those after the first at %(share)s %%",
            sites=rule.sites.count.text,
            share=others,
        )
    yield from (_("%(part)s, after the cap", part=_part(one, tariff)) for one in rule.after_cap)


def _limits(rule: Rule, tariff: Tariff) -> str:
    least = _("at least %(amount)s", amount=_sum(rule.floor, tariff)) if rule.floor else ""
    most = _("at most %(amount)s", amount=_sum(rule.cap, tariff)) if rule.cap else ""
    return _("%(least)s, %(most)s", least=least, most=most) if least and most else least or most


def _part(one: Component, tariff: Tariff) -> str:
    said = KINDS[one.kind](one, tariff)
    if one.times is not None:
        said = _("%(part)s, times %(count)s", part=said, count=one.times.text)
    if one.floor is not None:
        said = _("%(part)s, at least %(amount)s", part=said, amount=_sum(one.floor, tariff))
    if one.cap is not None:
        said = _("%(part)s, at most %(amount)s", part=said, amount=_sum(one.cap, tariff))
    if one.when is not None:
        said = _("%(part)s, when %(condition)s", part=said, condition=one.when.text)
    return labelled(one.label, said)


def _unit(by: Formula | None, tariff: Tariff, count: int = 2) -> str:
    if by is None:
        return _("the fee")
    if by.tree.kind != "name":
        return by.text
    name = slug(str(by.tree.value))
    unit = tariff.units.get(name) or unit_called(name)
    return unit.label if count == 1 else unit.plural


def _fixed(one: Component, tariff: Tariff) -> str:
    return shown(_sum(one.amount, tariff))


def _per_unit(one: Component, tariff: Tariff) -> str:
    each = _unit(one.by, tariff, 1) if one.per == 1 else _several(one, tariff)
    said = _("%(amount)s per %(unit)s", amount=_sum(one.amount, tariff), unit=each)
    if one.free:
        said = _("%(part)s after the first %(count)s", part=said, count=_count(one.free))
    return _("%(part)s, %(count)s at most", part=said, count=_count(one.most)) if one.most else said


def _count(formula: Formula) -> Decimal | str:
    return formula.text if formula.number is None else figure(formula.number)


def _several(one: Component, tariff: Tariff) -> str:
    values = {"count": figure(one.per), "unit": _unit(one.by, tariff)}
    if one.started == "exact":
        return _("%(count)s %(unit)s", **values)
    started = one.started == "started"
    return _("started %(count)s %(unit)s", **values) if started else _("completed %(count)s %(unit)s", **values)


def _bands(one: Component, tariff: Tariff) -> str:
    rows = "; ".join(str(_band(one, step, tariff)) for step in one.steps)
    return _("by %(unit)s: %(bands)s", unit=_unit(one.by, tariff), bands=rows)


def _band(one: Component, step: Step, tariff: Tariff) -> str:
    flat = _sum(step.amount, tariff) if step.amount.number != 0 or not step.rate else ""
    if step.rate is None:
        return _("%(band)s %(amount)s", band=upper(step), amount=flat)
    values = {"amount": _sum(step.rate, tariff)}
    rate = (
        _("%(amount)s each", **values)
        if one.per == 1
        else _("%(amount)s per %(unit)s", unit=_several(one, tariff), **values)
    )
    if one.mode == "excess":
        rate = _("%(amount)s above the band before", amount=rate)
    elif one.mode == "sliced":
        rate = _("%(amount)s in the slice", amount=rate)
    return _(
        "%(band)s %(amount)s", band=upper(step), amount=_("%(one)s + %(two)s", one=flat, two=rate) if flat else rate
    )


def upper(step: Step) -> str:
    """``below 200``, ``up to 200``, ``above 500``, ``from 500``: a band by its upper end, where it has one."""
    return span(step if step.high is None else replace(step, low=None))


def _table(one: Component, tariff: Tariff) -> str:
    rows = [f"{value} {shown(_sum(amount, tariff))}" for value, amount in one.rows.items()]
    if one.otherwise is not None:
        rows.append(str(_("all others %(amount)s", amount=_sum(one.otherwise, tariff))))
    what = (one.by.text if one.by else "").replace("_", " ")
    return _("by %(unit)s: %(bands)s", unit=what, bands="; ".join(rows))


def _percent(one: Component, tariff: Tariff) -> str:
    share = (one.amount.number if one.amount else None) or Fraction(0)
    rate = figure(abs(share) * 100)
    if one.by is not None:
        return _("%(share)s %% of %(unit)s", share=rate, unit=_unit(one.by, tariff))
    return _("%(share)s %% off", share=rate) if share < 0 else _("%(share)s %% on top", share=rate)


def _share(one: Component, tariff: Tariff) -> str:
    if one.by is None:
        return _("a part of %(total)s, shared alike by all members", total=_sum(one.amount, tariff))
    return _("a part of %(total)s, shared by %(unit)s", total=_sum(one.amount, tariff), unit=_unit(one.by, tariff))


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
    """``half of the fixed part, nothing of the variable part, for 3 annual fees``."""
    what = _("%(amount)s instead", amount=_sum(relief.amount, tariff)) if relief.amount else share_words(relief)
    if relief.annual_fees:
        fees = ngettext("%(num)s annual fee", "%(num)s annual fees", relief.annual_fees)
        what = _("%(what)s, for %(time)s", what=what, time=fees)
    elif relief.months:
        what = _("%(what)s, for %(time)s", what=what, time=ngettext("%(num)s month", "%(num)s months", relief.months))
    if relief.until:
        what = _("%(what)s, until %(condition)s", what=what, condition=relief.until.text)
    return _("%(what)s (%(who)s)", what=what, who=_who(relief.match, {}))


def joining_in_words(joining: Joining | None, tariff: Tariff) -> str:
    """``1 annual fee``; empty when none is asked."""
    if joining is None:
        return ""
    fees = joining.annual_fees
    said: list[Any] = [_("1 annual fee") if fees == 1 else _("%(fees)s annual fees", fees=figure(fees))] if fees else []
    said += [shown(_sum(joining.amount, tariff))] if joining.amount else []
    return " + ".join(map(str, [*said, *(_part(one, tariff) for one in joining.components)]))


def rise_in_words(rise: Index) -> str:
    """``2 % from 2027, again each year``."""
    if rise.table:
        return _("by a table of index figures")
    values = {"share": figure((rise.factor - 1) * 100), "year": rise.from_year}
    again = _("%(share)s %% from %(year)s, again each year", **values)
    return again if rise.every_year else _("%(share)s %% from %(year)s", **values)


def early_in_words(one: Early, tariff: Tariff) -> str:
    """``5 % less for who pays everything by 31 January``."""
    less = part_in_words(one.share) if one.share else money(one.amount, tariff)
    if one.until is None:
        return _("%(less)s less for who pays everything within %(days)s days of the invoice", less=less, days=one.days)
    return _("%(less)s less for who pays everything by %(day)s", less=less, day=one.until.words)


def part_in_words(share: Fraction) -> str:
    """``50 %``; ``1/3`` where a percentage has no end."""
    percent = figure(share * 100)
    return str(share) if "/" in str(percent) else _("%(share)s %%", share=percent)


def first_year_in_words(rule: Proration) -> str:
    """``50 % for who joins after 1 July``; empty when the whole year is paid."""
    if rule.by != "steps":
        return PERIODS.get(rule.by, "")
    said = []
    for step in rule.steps:
        values = {"share": part_in_words(step.share), "day": step.day.words}
        on = _("%(share)s for who joins from %(day)s", **values)
        said.append(on if step.inclusive else _("%(share)s for who joins after %(day)s", **values))
    return "; ".join(map(str, said))

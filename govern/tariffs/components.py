"""One component of a fee worked out for one member, in words and as an exact fraction of major units. Pure."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import reduce
from math import ceil, floor

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs import exact
from govern.tariffs.language import counts_of
from govern.tariffs.model import Component, Formula, Step, Tariff
from govern.tariffs.payers import Facts
from govern.tariffs.places import slug
from govern.tariffs.rounding import figure

LONG_NUMBER = 30


def money(amount: Fraction, tariff: Tariff) -> Decimal | str:
    """``2160`` EUR -> ``2160.00`` for a sentence; more places where the amount has them."""
    step = tariff.minor.step
    found = figure(amount, len(str(step.denominator)) - 1)
    return found if len(str(found)) < LONG_NUMBER else money(tariff.minor.apply(amount), tariff)


@dataclass(frozen=True, slots=True)
class Worked:
    """A component's sentence and amount."""

    text: str
    amount: Fraction
    component: Component


class Worker:
    """Works out formulas and components for one member in one year."""

    def __init__(self, tariff: Tariff, facts: Facts, rise: Fraction) -> None:
        """``rise``: what indexed amounts are multiplied by."""
        self.tariff, self.facts, self.rise = tariff, facts, rise

    def number(self, formula: Formula | None) -> Fraction:
        """What a formula gives; a root that is no fraction is rounded to the minor unit."""
        if formula is None:
            return Fraction(0)
        return exact.amount(formula.tree, self.facts, self.tariff.minor) if formula.number is None else formula.number

    def holds(self, formula: Formula | None) -> bool:
        """Whether a condition holds; no condition always does."""
        return formula is None or exact.condition(formula.tree, self.facts)

    def price(self, formula: Formula | None, *, indexed: bool = True) -> Fraction:
        """An amount in the prices of the year."""
        return self.indexed(self.number(formula)) if indexed else self.number(formula)

    def indexed(self, amount: Fraction) -> Fraction:
        """``amount`` times the rise, rounded as the indexation says."""
        rules = self.tariff.indexation
        if self.rise == 1 or rules.fee:
            return amount
        return rules.rounding.apply(amount * self.rise) if rules.rounding else amount * self.rise

    def counted(self, formula: Formula | None) -> Fraction:
        """A count by which a component charges: not negative, and every unit in it possible."""
        if formula is None:
            return Fraction(0)
        for name in counts_of(formula.tree):
            self.facts.counted(slug(name))
        count = self.number(formula)
        if count < 0:
            values = {"count": figure(count), "unit": formula.text}
            raise InputError(_("%(count)s %(unit)s is not possible. Correct it, then try again.", **values))
        return count

    def unit_words(self, formula: Formula | None, count: Fraction) -> str:
        """``beds``: what a count is called; a formula is called by its text."""
        if formula is None or formula.tree.kind != "name":
            return formula.text if formula else ""
        unit = self.facts.unit(slug(str(formula.tree.value)))
        return unit.label if count == 1 else unit.plural

    def unit_count(self, formula: Formula | None, count: Fraction) -> str:
        """``40 beds``."""
        return _("%(count)s %(unit)s", count=figure(count), unit=self.unit_words(formula, count))

    def component(self, one: Component, so_far: Fraction) -> Worked | None:
        """The component's sentence and amount; None when its condition does not hold."""
        self.facts.extra["fee"] = so_far
        if not self.holds(one.when):
            return None
        text, amount = KINDS[one.kind](self, one, so_far)
        if one.times is not None:
            times = self.counted(one.times)
            amount *= times
            total = money(amount, self.tariff)
            text = _("%(step)s, times %(times)s = %(amount)s", step=text, times=figure(times), amount=total)
        text, amount = self.limited(one, text, amount)
        if one.rounding is not None and one.rounding.apply(amount) != amount:
            amount = one.rounding.apply(amount)
            how, total = one.rounding.words(), money(amount, self.tariff)
            text = _("%(step)s, %(rounded)s: %(amount)s", step=text, rounded=how, amount=total)
        return Worked(labelled(one.label, text), amount, one)

    def limited(self, one: Component, text: str, amount: Fraction) -> tuple[str, Fraction]:
        """The component within its own floor and cap."""
        if one.floor is not None and amount < (least := self.price(one.floor)):
            text = _("%(step)s, at least %(amount)s", step=text, amount=money(least, self.tariff))
            amount = least
        if one.cap is not None and amount > (most := self.price(one.cap)):
            text = _("%(step)s, at most %(amount)s", step=text, amount=money(most, self.tariff))
            amount = most
        return text, amount


def labelled(label: str, text: str) -> str:
    return _("%(label)s: %(step)s", label=label, step=text) if label else text


def _fixed(worker: Worker, one: Component, _so_far: Fraction) -> tuple[str, Fraction]:
    amount = worker.price(one.amount, indexed=one.indexed)
    return _("Fixed part %(amount)s", amount=money(amount, worker.tariff)), amount


def _formula(worker: Worker, one: Component, _so_far: Fraction) -> tuple[str, Fraction]:
    amount = worker.price(one.amount, indexed=one.indexed)
    text = one.amount.text if one.amount else ""
    return _("%(step)s = %(amount)s", step=text, amount=money(amount, worker.tariff)), amount


def _per_unit(worker: Worker, one: Component, _so_far: Fraction) -> tuple[str, Fraction]:
    count, price = worker.counted(one.by), worker.price(one.amount, indexed=one.indexed)
    free, tariff = worker.number(one.free), worker.tariff
    charged, said = max(Fraction(0), count - free), worker.unit_count(one.by, count)
    if free:
        said = _("%(count)s, %(free)s of them free", count=said, free=figure(free))
    if one.most is not None and charged > (most := worker.number(one.most)):
        charged = most
        said = _("%(count)s, at most %(most)s charged", count=said, most=figure(most))
    parts = _parts_of(charged, one)
    if one.per != 1:
        values = {"count": said, "parts": figure(parts), "per": figure(one.per)}
        started = one.started == "started"
        said = (
            _("%(count)s: %(parts)s times %(per)s (started ones count)", **values)
            if started
            else _("%(count)s: %(parts)s times %(per)s", **values)
        )
    elif free:
        said = _("%(count)s: %(charged)s", count=said, charged=figure(charged))
    amount = parts * price
    values = {"count": said, "price": money(price, tariff), "amount": money(amount, tariff)}
    return _("%(count)s x %(price)s = %(amount)s", **values), amount


def _bands(worker: Worker, one: Component, _so_far: Fraction) -> tuple[str, Fraction]:
    count = worker.counted(one.by)
    said, tariff = worker.unit_count(one.by, count), worker.tariff
    if one.mode == "sliced":
        return _sliced(worker, one, count)
    step = next((step for step in one.steps if step.holds(count)), None)
    if step is None:
        raise InputError(_("%(count)s lie in no band of the tariff. Add one, or correct the count.", count=said))
    amount = worker.price(step.amount, indexed=one.indexed)
    if step.rate is None:
        values = {"count": said, "band": span(step), "amount": money(amount, tariff)}
        return _("%(count)s, band %(band)s: %(amount)s", **values), amount
    over = step.low or Fraction(0) if one.mode == "excess" else Fraction(0)
    rated, more = _rated(worker, one, step.rate, count - over)
    if over:
        rated = _("%(step)s above %(count)s", step=rated, count=figure(over))
    sums = _plus([money(amount, tariff), rated] if amount else [rated])
    total = money(amount + more, tariff)
    text = _("%(count)s, band %(band)s: %(sum)s = %(amount)s", count=said, band=span(step), sum=sums, amount=total)
    return text, amount + more


def _rated(worker: Worker, one: Component, rate: Formula, count: Fraction) -> tuple[str, Fraction]:
    """``count`` at a rate for every ``per`` of it."""
    price, parts = worker.price(rate, indexed=one.indexed), _parts_of(count, one)
    values = {"parts": figure(parts), "price": money(price, worker.tariff)}
    if one.per == 1:
        return _("%(parts)s x %(price)s", **values), parts * price
    return _("%(parts)s times %(per)s x %(price)s", per=figure(one.per), **values), parts * price


def _parts_of(count: Fraction, one: Component) -> Fraction:
    """How often ``count`` is charged: every started ``per``, every completed one, or exactly."""
    parts = count / one.per
    if one.started == "exact":
        return parts
    return Fraction(ceil(parts) if one.started == "started" else floor(parts))


def _plus(parts: Sequence[Decimal | str]) -> Decimal | str:
    """``1,000.00 + 3 x 5.00``."""
    return reduce(lambda one, two: _("%(one)s + %(two)s", one=one, two=two), parts)


def span(step: Step) -> str:
    """``below 200``, ``up to 200``, ``100 to 250``, ``above 500``, ``from 500``."""
    low, high = (None if end is None else figure(end) for end in (step.low, step.high))
    if low is not None and high is not None:
        return _("%(low)s to %(high)s", low=low, high=high)
    if high is not None:
        return _("up to %(count)s", count=high) if step.high_in else _("below %(count)s", count=high)
    if low is None:
        return _("any")
    return _("from %(count)s", count=low) if step.low_in else _("above %(count)s", count=low)


def _sliced(worker: Worker, one: Component, count: Fraction) -> tuple[str, Fraction]:
    total, said = Fraction(0), list[Decimal | str]()
    for step in one.steps:
        low = step.low or Fraction(0)
        if count <= low and not (step.low is None and count == 0):
            break
        inside = (count if step.high is None else min(count, step.high)) - low
        amount = worker.price(step.amount, indexed=one.indexed)
        total += amount
        said += [money(amount, worker.tariff)] if amount or step.rate is None else []
        if step.rate is not None:
            text, more = _rated(worker, one, step.rate, inside)
            total, said = total + more, [*said, text]
    values = {"count": worker.unit_count(one.by, count), "amount": money(total, worker.tariff)}
    return _("%(count)s in slices: %(sum)s = %(amount)s", sum=_plus(said or ["0"]), **values), total


def _table(worker: Worker, one: Component, _so_far: Fraction) -> tuple[str, Fraction]:
    name = one.by.text if one.by else ""
    key, words = slug(name), name.replace("_", " ")
    raw = worker.facts.calculated(key) if key in ("category", "class") else worker.facts.payer.facts.get(key, "")
    value = str(raw).strip() or worker.tariff.attributes.get(key, "")
    row = one.rows.get(value.casefold(), one.otherwise)
    if key == "category":
        row = next(
            (one.rows[word.casefold()] for word in worker.facts.payer.category if word.casefold() in one.rows), row
        )
    if row is None:
        text = _("%(what)s %(value)s is not in the table of the tariff (%(known)s). Record it, then try again.",
            what=words, value=repr(value), known=", ".join(one.rows))  # fmt: skip
        raise InputError(text)
    amount = worker.price(row, indexed=one.indexed)
    values = {"what": words, "value": value or _("not stated"), "amount": money(amount, worker.tariff)}
    return _("%(what)s %(value)s: %(amount)s", **values), amount


def _percent(worker: Worker, one: Component, so_far: Fraction) -> tuple[str, Fraction]:
    share = worker.number(one.amount)
    base = worker.counted(one.by) if one.by is not None else so_far
    amount = base * share
    values = {
        "share": figure(abs(share) * 100),
        "of": worker.unit_count(one.by, base) if one.by is not None else money(so_far, worker.tariff),
        "amount": money(amount, worker.tariff),
    }
    if share < 0:
        return _("Discount of %(share)s %% of %(of)s = %(amount)s", **values), amount
    return _("%(share)s %% of %(of)s = %(amount)s", **values), amount


KINDS: dict[str, Callable[[Worker, Component, Fraction], tuple[str, Fraction]]] = {
    "fixed": _fixed,
    "formula": _formula,
    "per_unit": _per_unit,
    "bands": _bands,
    "table": _table,
    "percent": _percent,
}

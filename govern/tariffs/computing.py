"""What a member owes for a year, step by step; all members at once or nobody. Pure, exact; results in minor units.

Order (docs/reference/tariff.md): parts, each shared for relief and a first year and then rounded;
sites; floor and cap; what comes after the cap; indexation of the whole; sharing of the whole; rounding; the cap again;
times the periods.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs._periods import WHOLE_YEAR, count_in_words, days_of, in_months, own_periods
from govern.tariffs.cases import Case, Pot, belongs, case_of
from govern.tariffs.components import Worked, labelled, money
from govern.tariffs.model import SHARE, Component, Exempt, Formula, Joining, Relief, Rule, Sites, Tariff, worth_showing
from govern.tariffs.payers import Payer, first_day
from govern.tariffs.rounding import figure
from govern.tariffs.sharing import portion, pots_of
from govern.tariffs.years import IN_A_YEAR, first_share, last_day

ONE = Fraction(1)
NONE = Fraction(0)


@dataclass(frozen=True, slots=True)
class Step:
    """A sentence, and what it adds in minor units (None when it only explains)."""

    text: str
    minor: int | None


@dataclass(frozen=True, slots=True)
class Fee:
    """What a member owes: the amount and its steps, the joining fee and its steps, the rule and relief that held.

    ``votes``: those that the rule or the relief gives whatever is paid.
    """

    payer: Payer
    rule: str
    amount_minor: int
    steps: tuple[Step, ...]
    joining_minor: int = 0
    joining_steps: tuple[Step, ...] = ()
    relief: str = ""
    exempt: Exempt | None = None
    votes: Formula | None = None
    periods: tuple[int, ...] = WHOLE_YEAR
    """The periods that the amount is for, counted from 0."""
    prices: tuple[int, ...] = ()
    """What each of them costs, where a change during the year makes them differ."""


class _Steps:
    """Collects sentences with amounts; what they say in minor units always sums to the fee."""

    def __init__(self, tariff: Tariff) -> None:
        self.tariff = tariff
        self.rows = list[Step]()
        self.total = Fraction(0)

    def minor(self, amount: Fraction) -> int:
        return self.tariff.minor.count_steps(amount)

    def add(self, text: str, amount: Fraction | None = None) -> None:
        """Add a sentence, and the amount in major units by which it changes the fee, if it does."""
        if amount is None:
            self.rows.append(Step(text, None))
            return
        # A step shows how far the rounded total moves. Amounts that were rounded one by one would not add up to it.
        before = self.minor(self.total)
        self.total += amount
        self.rows.append(Step(text, self.minor(self.total) - before))


def compute_all(
    tariff: Tariff, payers: Iterable[Payer], year: int, on: date | None = None, among: Sequence[Payer] | None = None
) -> tuple[list[Fee], list[str]]:
    """Return the fee of every member that has one in ``year``, and a fault for each whose data allow none.

    A caller that writes anything stops when there are faults. ``on``: when ages are reckoned, the first day of the year
    (or the day of joining in it) unless said otherwise. ``among``: who shares a total with them, all ``payers`` unless
    said otherwise; while the data of one are missing, nobody has a share.
    """
    payers = list(payers)
    pots, faults = pots_of(tariff, payers if among is None else among, year, on)
    fees = []
    for payer in payers:
        if not belongs(tariff, payer, year):
            continue
        try:
            fees.append(compute_fee(tariff, payer, year, on, pots))
        except InputError as fault:
            faults += [f"{payer.who}: {message}" for message in fault.faults[:1]]
    return fees, list(dict.fromkeys(faults))


def compute_fee(
    tariff: Tariff, payer: Payer, year: int, on: date | None = None, pots: Mapping[str, Pot] | None = None
) -> Fee:
    """Return the fee of one member, or raise InputError when its data allow none. ``pots`` are the shared totals."""
    case = case_of(tariff, payer, year, on)
    if pots:
        case = replace(case, pots=pots)
    if tariff.is_yearly or not payer.earlier:
        return _fee_of(case)
    fees = []
    for as_then, periods in _list_stretches(case):
        own = replace(case_of(tariff, as_then, year, on), pots=case.pots)
        fees.append(_fee_of(replace(own, periods=tuple(period for period in own.periods if period in periods))))
    return _join_fees(payer, fees) if fees else _fee_of(case)


def _list_stretches(case: Case) -> list[tuple[Payer, list[int]]]:
    """Return the member as it was in each run of its periods. A period goes by its first day, or by that of joining."""
    payer = case.payer
    stretches: list[tuple[Payer, list[int]]] = []
    for period in own_periods(case.tariff, case.year, payer, payer.joined_on):
        first, _last = days_of(case.tariff, case.year, [period])
        as_then = payer.as_on(max(first, payer.joined_on or first))
        if not stretches or stretches[-1][0] != as_then:
            stretches.append((as_then, []))
        stretches[-1][1].append(period)
    return stretches


def _join_fees(payer: Payer, fees: Sequence[Fee]) -> Fee:
    """Return the fee of a year from those of its runs of periods. The joining fee goes by the first of them."""
    prices = []
    for fee in fees:
        prices += [fee.amount_minor // len(fee.periods) for _period in fee.periods]
    return replace(
        fees[-1],
        payer=payer,
        amount_minor=sum(fee.amount_minor for fee in fees),
        steps=tuple(step for fee in fees for step in fee.steps),
        joining_minor=fees[0].joining_minor,
        joining_steps=fees[0].joining_steps,
        periods=tuple(period for fee in fees for period in fee.periods),
        prices=tuple(prices),
    )


def _fee_of(case: Case) -> Fee:
    if case.rule.exempt is not None:
        return _exempted(case, case.rule.exempt)
    steps = _work_out(case)
    # A relief of free months changes no amount, only the day from which the member pays.
    is_part_year = case.share != 1 or 0 not in case.periods
    if case.named is not None and case.relief is None and is_part_year:
        values = {"relief": case.named.name, "months": case.named.months, "day": case.joined}
        steps.add(_("%(relief)s: the first %(months)s months are free, it pays from %(day)s", **values))
    joining_minor, joining_steps = _joining_if_due(case)
    return Fee(
        payer=case.payer,
        rule=_name_of(case.rule),
        amount_minor=steps.minor(steps.total),
        steps=tuple(steps.rows),
        joining_minor=joining_minor,
        joining_steps=joining_steps,
        relief=case.named.name if case.named else "",
        votes=case.votes,
        periods=case.periods,
    )


def spared_fee(tariff: Tariff, payer: Payer, year: int) -> Fee:
    """Return a fee of 0 for a member that is spared from declaring its figures. The votes of its rule stay."""
    votes = None
    with suppress(InputError):
        votes = case_of(tariff, payer, year).votes
    return Fee(payer, "", 0, (), votes=votes)


def _name_of(rule: Rule) -> str:
    """Return the name of a rule, or else the values that it is for."""
    whom = sorted(value for values in rule.match.values.values() for value in values)
    return rule.name or ", ".join(whom) or _("everybody")


def _exempted(case: Case, exempt: Exempt) -> Fee:
    values = {"reason": exempt.reason, "by": exempt.approved_by}
    if exempt.kind == "in_kind":
        sentence = _("Contribution in kind instead of dues: %(reason)s, approved by %(by)s", **values)
    else:
        sentence = _("Nothing to pay: %(reason)s, approved by %(by)s", **values)
    step = Step(sentence, None)
    return Fee(case.payer, _name_of(case.rule), 0, (step,), exempt=exempt, votes=case.votes, periods=case.periods)


def _work_out(case: Case) -> _Steps:
    """Return the steps of an annual fee, in the order that the format of tariffs lays down."""
    rule = case.rule
    steps = _Steps(case.tariff)
    _add_parts(case, steps, case.components, case.early)
    relief = case.relief
    if relief is not None and not relief.after_cap:
        steps.add(_explain_relief(case, relief))
    if case.early != 1:
        steps.add(_explain_part_year(case))
    if rule.sites is not None:
        _multiply_for_sites(case, steps, rule.sites)
    _apply_limits(case, steps)
    _add_parts(case, steps, rule.after_cap, ONE, after=True)
    if relief is not None and relief.after_cap:
        steps.add(_explain_relief(case, relief), case.tariff.minor.apply(steps.total * relief.fixed) - steps.total)
    if case.tariff.indexation.fee and case.worker.rise != 1:
        _apply_index(case, steps)
    if case.share != 1 and not case.proration.before_cap:
        _prorate_whole(case, steps)
    _round(case, steps)
    if case.tariff.is_yearly:
        return steps
    return _multiply_for_periods(case, steps)


def _multiply_for_periods(case: Case, one_period: _Steps) -> _Steps:
    """Return the steps of the year's sum. Those of one period only explain it, so that no amount counts twice."""
    tariff = case.tariff
    steps = _Steps(tariff)
    for step in one_period.rows:
        steps.add(step.text)
    amount = one_period.total * len(case.periods)
    text = _(
        "%(count)s x %(price)s = %(amount)s",
        count=count_in_words(tariff, len(case.periods)),
        price=money(one_period.total, tariff),
        amount=money(amount, tariff),
    )
    if case.periods:
        first, last = days_of(tariff, case.year, case.periods)
        text = _("From %(first)s to %(last)s: %(step)s", first=first, last=last, step=text)
    steps.add(text, amount)
    return steps


def _add_parts(
    case: Case, steps: _Steps, components: Sequence[Component], year_share: Fraction, *, after: bool = False
) -> None:
    """Add each part of the fee, reduced by the relief and to ``year_share``. ``after`` the cap no relief holds."""
    shown = worth_showing(components)
    for component in components:
        share = ONE if after else case.relieved(component)
        if share == 0:
            # It is not worked out at all, so the member need not declare the figures for it.
            continue
        if component.prorated:
            share *= year_share
        if component.kind == SHARE:
            if case.worker.holds(component.when):
                steps.add(*portion(case, component, share))
            continue
        worked = case.worker.component(component, steps.total)
        if worked is not None and component in shown:
            steps.add(*_reduced(case, worked, share))


def _reduced(case: Case, worked: Worked, share: Fraction) -> tuple[str, Fraction]:
    """Return the sentence and the amount of a part of which only ``share`` is paid."""
    # A percentage of the fee so far is reduced already, because that fee is.
    is_of_fee = worked.component.kind == "percent" and worked.component.by is None
    if share == 1 or is_of_fee:
        return worked.text, worked.amount
    rounding = case.proration.rounding or case.tariff.minor
    amount = rounding.apply(worked.amount * share)
    values = {"step": worked.text, "share": share, "amount": money(amount, case.tariff)}
    return _("%(step)s, of which %(share)s = %(amount)s", **values), amount


def _explain_relief(case: Case, relief: Relief) -> str:
    """Return the sentence that says which relief holds."""
    if relief.amount is not None:
        what: str = _("%(amount)s instead", amount=money(case.worker.price(relief.amount), case.tariff))
    else:
        what = share_words(relief)
    if relief.annual_fees:
        nth = str(case.worker.facts.calculated("nth"))
        values = {"relief": relief.name, "nth": nth, "all": relief.annual_fees, "what": what}
        return _("%(relief)s, annual fee %(nth)s of %(all)s: %(what)s", **values)
    return labelled(relief.name, what)


def share_words(relief: Relief) -> str:
    """Return what a relief leaves, such as ``half of the fixed part, nothing of the variable part``."""
    if relief.fixed == relief.variable == 0:
        return _("nothing to pay")
    if relief.fixed == relief.variable:
        return _("%(share)s of the fee", share=relief.fixed)
    fixed = _fraction_words(relief.fixed)
    variable = _fraction_words(relief.variable)
    return _("%(fixed)s of the fixed part, %(variable)s of the variable part", fixed=fixed, variable=variable)


def _fraction_words(share: Fraction) -> str:
    return {NONE: _("nothing"), Fraction(1, 2): _("half"), ONE: _("the whole")}.get(share, str(share))


def _explain_part_year(case: Case) -> str:
    """Return the sentence that says why each part is paid for only some of the year."""
    payer = case.payer
    share = _fraction_words(case.share)
    if case.joined is None or first_share(case.tariff, case.proration, case.year, case.joined) == 1:
        return _("Left on %(day)s: %(share)s of each part for the last year", day=payer.left_on, share=share)
    return _("Joined on %(day)s: %(share)s of each part for the first year", day=payer.joined_on, share=share)


def _multiply_for_sites(case: Case, steps: _Steps, sites: Sites) -> None:
    """Multiply the fee so far for a member with several sites."""
    count = case.worker.counted(sites.count)
    if count < 1:
        raise InputError(_("%(count)s sites are not possible. Correct it, then try again.", count=figure(count)))
    times = sites.first + (count - 1) * sites.others
    if times != 1:
        values = {"count": figure(count), "first": figure(sites.first * 100), "others": figure(sites.others * 100)}
        text = _("%(count)s sites: the first at %(first)s %%, each other at %(others)s %%", **values)
        steps.add(text, steps.total * times - steps.total)


def _apply_limits(case: Case, steps: _Steps) -> None:
    """Raise the fee to the rule's floor, and lower it to its cap."""
    tariff = case.tariff
    are_indexed = tariff.indexation.caps
    if case.rule.floor is not None:
        floor = case.worker.price(case.rule.floor, indexed=are_indexed)
        # A relief may go below the floor, which would otherwise undo it.
        if steps.total < floor and (case.relief is None or case.relief.after_cap):
            steps.add(_("At least %(amount)s", amount=money(floor, tariff)), floor - steps.total)
    if case.rule.cap is not None:
        cap = case.worker.price(case.rule.cap, indexed=are_indexed)
        if steps.total > cap:
            steps.add(_("At most %(amount)s", amount=money(cap, tariff)), cap - steps.total)


def _apply_index(case: Case, steps: _Steps) -> None:
    rise = case.worker.rise
    amount = steps.total * rise
    if rounding := case.tariff.indexation.rounding:
        amount = rounding.apply(amount)
    text = _("Times the index %(rise)s: %(amount)s", rise=figure(rise), amount=money(amount, case.tariff))
    steps.add(text, amount - steps.total)


def _prorate_whole(case: Case, steps: _Steps) -> None:
    """Reduce the whole fee to the share of the year in which the member belonged."""
    rounding = case.proration.rounding or case.tariff.minor
    amount = rounding.apply(steps.total * case.share)
    joined = first_share(case.tariff, case.proration, case.year, case.joined) != 1
    values = {"share": case.share, "amount": money(amount, case.tariff)}
    if joined:
        text = _("Joined on %(day)s: %(share)s of the fee = %(amount)s", day=case.payer.joined_on, **values)
    else:
        text = _("Left on %(day)s: %(share)s of the fee = %(amount)s", day=case.payer.left_on, **values)
    steps.add(text, amount - steps.total)


def _round(case: Case, steps: _Steps) -> None:
    """Round the fee for the last time. Discounts never take it below 0."""
    tariff = case.tariff
    rule = case.rule
    rounding = rule.rounding or tariff.rounding
    if steps.total < 0:
        steps.add(_("Dues are not below 0"), -steps.total)
    amount = rounding.apply(steps.total)
    # Rounding up must not break the cap. Parts after the cap and an index of the whole fee may rightly exceed it.
    if rule.cap is not None and not rule.after_cap and not tariff.indexation.fee:
        cap = case.worker.price(rule.cap, indexed=tariff.indexation.caps)
        amount = min(amount, tariff.minor.apply(cap))
    if amount != steps.total:
        text = _("The sum %(rounded)s: %(amount)s", rounded=rounding.words(), amount=money(amount, tariff))
        steps.add(text, amount - steps.total)


def _joining_if_due(case: Case) -> tuple[int, tuple[Step, ...]]:
    """Return the joining fee and its steps in the year in which the member joined, and nothing in any other."""
    joined = case.payer.joined_on
    if joined is None or not first_day(case.tariff, case.year) <= joined <= last_day(case.tariff, case.year):
        return 0, ()
    return joining_of(case)


def joining_of(case: Case) -> tuple[int, tuple[Step, ...]]:
    """Return the joining fee in minor units and its steps: that of the relief, or else the rule's or the tariff's."""
    own = case.named.joining if case.named else None
    joining: Joining | None = own or case.rule.joining or case.tariff.joining
    if joining is None:
        return 0, ()
    steps = _Steps(case.tariff)
    if joining.annual_fees:
        # It counts full annual fees, on whatever day the member joined.
        _add_annual_fees(steps, _work_out(case.whole()), joining.annual_fees)
    if joining.amount is not None:
        amount = case.worker.price(joining.amount)
        steps.add(_("Joining fee %(amount)s", amount=money(amount, case.tariff)), amount)
    _add_parts(case, steps, joining.components, ONE, after=True)
    return max(0, steps.minor(steps.total)), tuple(steps.rows)


def _add_annual_fees(steps: _Steps, whole: _Steps, fees: Fraction) -> None:
    """Begin the steps of a joining fee with so many times the ``whole`` annual fee."""
    amount = steps.tariff.minor.apply(whole.total * fees)
    annual = money(whole.total, steps.tariff)
    text = _("%(fees)s annual fees of %(amount)s", fees=figure(fees), amount=annual)
    if fees < 1:
        # The lines of a whole year would need a negative one after them, which reads like a discount.
        if months := in_months(fees):
            text = _("%(months)s of annual dues of %(amount)s", months=months, amount=annual)
        if months and steps.tariff.period == "month":
            values = {"price": money(whole.total / IN_A_YEAR, steps.tariff), "amount": money(amount, steps.tariff)}
            text = _("%(count)s x %(price)s = %(amount)s", count=months, **values)
        steps.add(text, amount)
        return
    steps.rows += whole.rows
    steps.total = whole.total
    if fees != 1:
        steps.add(text, amount - whole.total)


def joining_fee(tariff: Tariff, payer: Payer, year: int, among: Sequence[Payer] = ()) -> tuple[int, tuple[Step, ...]]:
    """Return the joining fee of a member and its steps, whenever it joined. ``among`` is as in ``compute_all``."""
    if payer.joined_on and not tariff.is_yearly:
        payer = payer.as_on(payer.joined_on)
    case = case_of(tariff, payer, year)
    if case.rule.exempt is not None:
        return 0, ()
    pots, faults = pots_of(tariff, among, year)
    if faults:
        raise InputError(faults)
    return joining_of(replace(case, pots=pots))

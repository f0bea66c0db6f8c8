"""What a member owes for a year, step by step; all members at once or nobody. Pure, exact; results in minor units.

Order (docs/reference/tariff.md): parts, each shared for relief and a first year and then rounded;
sites; floor and cap; what comes after the cap; indexation of the whole; sharing of the whole; rounding; the cap again.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.cases import Case, Pot, belongs, case_of
from govern.tariffs.components import Worked, labelled, money
from govern.tariffs.model import SHARE, Component, Exempt, Formula, Joining, Relief, Rule, Sites, Tariff
from govern.tariffs.payers import Payer, first_day
from govern.tariffs.rounding import figure
from govern.tariffs.sharing import portion, pots_of
from govern.tariffs.years import first_share, last_day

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


class _Steps:
    """Collects sentences with amounts; what they say in minor units always sums to the fee."""

    def __init__(self, tariff: Tariff) -> None:
        self.tariff, self.rows, self.total = tariff, list[Step](), Fraction(0)

    def minor(self, amount: Fraction) -> int:
        return int(self.tariff.minor.apply(amount) / self.tariff.minor.step)

    def add(self, text: str, amount: Fraction | None = None) -> None:
        before = self.minor(self.total)
        self.total += amount or 0
        self.rows.append(Step(text, None if amount is None else self.minor(self.total) - before))


def compute_all(
    tariff: Tariff, payers: Iterable[Payer], year: int, on: date | None = None, among: Sequence[Payer] | None = None
) -> tuple[list[Fee], list[str]]:
    """The fee of every member that has one in ``year``, and a fault for each whose data allow none.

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
    """The fee of one member; InputError when its data allow none. ``pots``: the totals that members share."""
    case = replace(case_of(tariff, payer, year, on), pots=pots or {})
    rule, named = case.rule, case.named
    if rule.exempt is not None:
        return _exempted(case, rule.exempt)
    steps = _fee(case)
    if named is not None and case.relief is None and case.share != 1:
        values = {"relief": named.name, "months": named.months, "day": case.joined}
        steps.add(_("%(relief)s: the first %(months)s months are free, it pays from %(day)s", **values))
    charged, asked = _joining(case)
    return Fee(
        payer,
        _name_of(rule),
        steps.minor(steps.total),
        tuple(steps.rows),
        charged,
        asked,
        named.name if named else "",
        votes=case.votes,
    )


def spared_fee(tariff: Tariff, payer: Payer, year: int) -> Fee:
    """Nothing, of a member that need not declare what its dues would be computed from; the votes of its rule stay."""
    votes = None
    with suppress(InputError):
        votes = case_of(tariff, payer, year).votes
    return Fee(payer, "", 0, (), votes=votes)


def _name_of(rule: Rule) -> str:
    whom = sorted(value for values in rule.match.values.values() for value in values)
    return rule.name or ", ".join(whom) or _("everybody")


def _exempted(case: Case, exempt: Exempt) -> Fee:
    values = {"reason": exempt.reason, "by": exempt.approved_by}
    if exempt.kind == "in_kind":
        said = _("Contribution in kind instead of dues: %(reason)s, approved by %(by)s", **values)
    else:
        said = _("Nothing to pay: %(reason)s, approved by %(by)s", **values)
    step = Step(said, None)
    return Fee(case.payer, _name_of(case.rule), 0, (step,), exempt=exempt, votes=case.votes)


def _fee(case: Case) -> _Steps:
    tariff, rule, worker = case.tariff, case.rule, case.worker
    steps = _Steps(tariff)
    _parts(case, steps, case.components, case.early)
    _relief_words(case, steps)
    if case.early != 1:
        steps.add(_late_words(case))
    if rule.sites is not None:
        _sites(case, steps, rule.sites)
    _limits(case, steps)
    _parts(case, steps, rule.after_cap, ONE, after=True)
    if tariff.indexation.fee and worker.rise != 1:
        _index(case, steps)
    if case.share != 1 and not case.proration.before_cap:
        _share_whole(case, steps)
    _round(case, steps)
    return steps


def _parts(case: Case, steps: _Steps, components: Iterable[Component], early: Fraction, *, after: bool = False) -> None:
    """Add every part that the relief leaves, shared for a first year."""
    for one in components:
        share = ONE if after else case.relieved(one)
        if share == 0:
            continue
        share *= early if one.prorated else ONE
        if one.kind == SHARE:
            if case.worker.holds(one.when):
                steps.add(*portion(case, one, share))
            continue
        worked = case.worker.component(one, steps.total)
        if worked is not None:
            steps.add(*_shared(case, worked, share))


def _shared(case: Case, worked: Worked, share: Fraction) -> tuple[str, Fraction]:
    if share == 1 or (worked.component.kind == "percent" and worked.component.by is None):
        return worked.text, worked.amount
    rounding = case.proration.rounding or case.tariff.minor
    amount = rounding.apply(worked.amount * share)
    values = {"step": worked.text, "share": share, "amount": money(amount, case.tariff)}
    return _("%(step)s, of which %(share)s = %(amount)s", **values), amount


def _relief_words(case: Case, steps: _Steps) -> None:
    relief = case.relief
    if relief is None:
        return
    if relief.amount is not None:
        what: str = _("%(amount)s instead", amount=money(case.worker.price(relief.amount), case.tariff))
    else:
        what = share_words(relief)
    if relief.annual_fees:
        nth = str(case.worker.facts.calculated("nth"))
        values = {"relief": relief.name, "nth": nth, "all": relief.annual_fees, "what": what}
        steps.add(_("%(relief)s, annual fee %(nth)s of %(all)s: %(what)s", **values))
    else:
        steps.add(labelled(relief.name, what))


def share_words(relief: Relief) -> str:
    """What a relief leaves of the parts: ``half the fixed part, no variable part``."""
    if relief.fixed == relief.variable:
        return _("nothing to pay") if relief.fixed == 0 else _("%(share)s of the fee", share=relief.fixed)
    fixed, variable = _share(relief.fixed), _share(relief.variable)
    return _("%(fixed)s of the fixed part, %(variable)s of the variable part", fixed=fixed, variable=variable)


def _share(share: Fraction) -> str:
    return {NONE: _("nothing"), Fraction(1, 2): _("half"), ONE: _("the whole")}.get(share, str(share))


def _late_words(case: Case) -> str:
    payer, share = case.payer, _share(case.share)
    if case.joined is None or first_share(case.tariff, case.proration, case.year, case.joined) == 1:
        return _("Left on %(day)s: %(share)s of each part for the last year", day=payer.left_on, share=share)
    return _("Joined on %(day)s: %(share)s of each part for the first year", day=payer.joined_on, share=share)


def _sites(case: Case, steps: _Steps, sites: Sites) -> None:
    count = case.worker.counted(sites.count)
    if count < 1:
        raise InputError(_("%(count)s sites are not possible. Correct it, then try again.", count=figure(count)))
    times = sites.first + (count - 1) * sites.others
    if times != 1:
        values = {"count": figure(count), "first": figure(sites.first * 100), "others": figure(sites.others * 100)}
        text = _("%(count)s sites: the first at %(first)s %%, each other at %(others)s %%", **values)
        steps.add(text, steps.total * times - steps.total)


def _limits(case: Case, steps: _Steps) -> None:
    tariff, rule, worker = case.tariff, case.rule, case.worker
    capped = tariff.indexation.caps
    if rule.floor is not None:
        floor = worker.price(rule.floor, indexed=capped)
        if steps.total < floor and case.relief is None:  # a relief goes below it
            steps.add(_("At least %(amount)s", amount=money(floor, tariff)), floor - steps.total)
    if rule.cap is not None and steps.total > (cap := worker.price(rule.cap, indexed=capped)):
        steps.add(_("At most %(amount)s", amount=money(cap, tariff)), cap - steps.total)


def _index(case: Case, steps: _Steps) -> None:
    rules, rise = case.tariff.indexation, case.worker.rise
    amount = rules.rounding.apply(steps.total * rise) if rules.rounding else steps.total * rise
    text = _("Times the index %(rise)s: %(amount)s", rise=figure(rise), amount=money(amount, case.tariff))
    steps.add(text, amount - steps.total)


def _share_whole(case: Case, steps: _Steps) -> None:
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
    """The last rounding; the cap still holds after it, and nobody is paid for being a member."""
    tariff, rule = case.tariff, case.rule
    rounding = rule.rounding or tariff.rounding
    if steps.total < 0:
        steps.add(_("Dues are not below 0"), -steps.total)
    amount = rounding.apply(steps.total)
    if rule.cap is not None and not rule.after_cap and not tariff.indexation.fee:
        amount = min(amount, tariff.minor.apply(case.worker.price(rule.cap, indexed=tariff.indexation.caps)))
    if amount != steps.total:
        text = _("The sum %(rounded)s: %(amount)s", rounded=rounding.words(), amount=money(amount, tariff))
        steps.add(text, amount - steps.total)


def _joining(case: Case) -> tuple[int, tuple[Step, ...]]:
    """What is asked once, in the year of joining: full annual fees, whatever the day."""
    joined = case.payer.joined_on
    start, last = first_day(case.tariff, case.year), last_day(case.tariff, case.year)
    if joined is None or not start <= joined <= last:
        return 0, ()
    return joining_of(case)


def joining_of(case: Case) -> tuple[int, tuple[Step, ...]]:
    """The joining fee in minor units and its steps."""
    own = case.named.joining if case.named else None
    joining: Joining | None = own or case.rule.joining or case.tariff.joining
    if joining is None:
        return 0, ()
    steps = _Steps(case.tariff)
    if joining.annual_fees:
        whole = _fee(case.whole())
        steps.rows += whole.rows
        steps.total = whole.total
        if joining.annual_fees != 1:
            amount = case.tariff.minor.apply(whole.total * joining.annual_fees)
            values = {"fees": figure(joining.annual_fees), "amount": money(whole.total, case.tariff)}
            text = _("%(fees)s annual fees of %(amount)s", **values)
            steps.add(text, amount - whole.total)
    if joining.amount is not None:
        amount = case.worker.price(joining.amount)
        steps.add(_("Joining fee %(amount)s", amount=money(amount, case.tariff)), amount)
    _parts(case, steps, joining.components, ONE, after=True)
    return max(0, steps.minor(steps.total)), tuple(steps.rows)


def joining_fee(tariff: Tariff, payer: Payer, year: int, among: Sequence[Payer] = ()) -> tuple[int, tuple[Step, ...]]:
    """The joining fee of a member in minor units and its steps, whenever it joined; ``among`` as in ``compute_all``."""
    case = case_of(tariff, payer, year)
    if case.rule.exempt is not None:
        return 0, ()
    pots, faults = pots_of(tariff, among, year)
    if faults:
        raise InputError(faults)
    return joining_of(replace(case, pots=pots))

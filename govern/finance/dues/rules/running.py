"""A year's run: every member's dues and votes under a tariff, with the reliefs granted to it. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from govern.finance.dues.rules.assessment import Computation
from govern.finance.dues.rules.declarations import Granted, ReliefKind, relieved
from govern.finance.invoices.rules import Line
from govern.kernel.errors import InputError
from govern.tariffs import Fee, Payer, Step, Tariff, compute_all, spared_fee, votes_of


@dataclass(frozen=True, slots=True)
class Assessed:
    """What a member owes and why, and the votes it gives."""

    payer: Payer
    computation: Computation
    votes: int


def assess_all(
    tariff: Tariff,
    payers: Sequence[Payer],
    year: int,
    granted: Mapping[int, Sequence[Granted]],
    among: Sequence[Payer] | None = None,
) -> tuple[list[Assessed], list[str]]:
    """Every member's dues that can be computed, and a fault for every member whose data do not allow it.

    ``granted``: reliefs in force by member id. Votes follow from what remains. ``among``: who shares a total with them,
    all ``payers`` unless said otherwise; who owes nothing by a relief of its own does not.
    """
    spared: list[Payer] = []
    rest: list[Payer] = []
    for payer in payers:
        (spared if is_spared(granted.get(payer.member_id, ())) else rest).append(payer)
    sharing = [payer for payer in among or payers if not is_spared(granted.get(payer.member_id, ()))]
    fees, faults = compute_all(tariff, rest, year, among=sharing)
    for payer in spared:
        # Who owes nothing by a relief is not asked for figures; they are shown where they are known.
        known, missing = compute_all(tariff, [payer], year, among=sharing)
        fees += known or ([spared_fee(tariff, payer, year)] if missing else [])
    fees.sort(key=lambda fee: fee.payer.code)
    done = []
    for fee in fees:
        try:
            done.append(_assessed(tariff, fee, year, granted.get(fee.payer.member_id, ())))
        except InputError as fault:
            faults += [
                message if fee.payer.who in message else f"{fee.payer.who}: {message}" for message in fault.faults[:1]
            ]
    return done, faults


def is_spared(granted: Sequence[Granted]) -> bool:
    """Whether a relief takes all dues off, whatever the member counts."""
    return any(one.kind in (ReliefKind.ZERO, ReliefKind.IN_KIND) for one in granted)


def _assessed(tariff: Tariff, fee: Fee, year: int, granted: Sequence[Granted]) -> Assessed:
    amount, lines = relieved(fee.amount_minor, granted, tariff.currency)
    votes = votes_of(tariff, fee, year, amount)
    computed = Computation((*lines_of_steps(fee.steps), *lines), amount, fee.amount_minor - amount)
    return Assessed(fee.payer, computed, votes)


def lines_of_steps(steps: Iterable[Step]) -> tuple[Line, ...]:
    """Steps of the engine as the lines an assessment keeps."""
    return tuple(Line(step.text, step.minor) for step in steps)


def with_least_units(tariff: Tariff) -> Tariff:
    """The tariff as if every unit not declared yet were its least count: to judge a table before all declared."""
    units = {key: replace(unit, default=unit.default or str(unit.least)) for key, unit in tariff.units.items()}
    return replace(tariff, units=units)

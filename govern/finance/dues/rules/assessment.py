"""How dues are computed from a tariff, and what is missing if members leave or cannot pay. Pure; minor units.

The budget's side of a shock (a grant that is cut) belongs to budgets.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Any

from govern.finance.dues.rules.declarations import Granted, ReliefKind, relieved
from govern.finance.invoices.rules import Line
from govern.kernel.currency import major_text, round_half_up
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs import FORMAT, Fee, Payer, Step, Tariff, compute_all, slug, spared_fee, votes_of


@dataclass(frozen=True, slots=True)
class Scale:
    """What members of one category pay: fixed part + units x price, at most the cap (0 = no cap)."""

    unit: str
    fixed_minor: int
    per_unit_minor: int
    cap_minor: int


@dataclass(frozen=True, slots=True)
class Terms:
    """What a tariff says beside its scales.

    ``half_after``: (month, day); who joins later in its first year pays half. None: everybody pays the whole year.
    ``start_up_years``: how many annual fees have start-up relief.
    """

    currency: str
    half_after: tuple[int, int] | None = (7, 1)
    start_up_years: int = 3


@dataclass(frozen=True, slots=True)
class Computation:
    """The lines that explain ``amount_minor``; ``relieved_minor``: what reliefs took off."""

    lines: tuple[Line, ...]
    amount_minor: int
    relieved_minor: int = 0


@dataclass(frozen=True, slots=True)
class Band:
    """Dues below ``below_minor`` give ``votes``; None is the top band."""

    below_minor: int | None
    votes: int


def plural(unit: str, count: int) -> str:
    """``licensed room or chair``, 8 -> ``licensed rooms or chairs``."""
    return unit if count == 1 or not unit else " or ".join(f"{part}s" for part in unit.split(" or "))


def check_scale(scale: Scale) -> None:
    """Amounts of a scale are not negative, and a cap does not lie below the fixed part."""
    if min(scale.fixed_minor, scale.per_unit_minor, scale.cap_minor) < 0:
        raise RuleBrokenError(_("Amounts of a tariff are not negative."))
    if scale.cap_minor and scale.cap_minor < scale.fixed_minor:
        raise RuleBrokenError(_("A cap below the fixed part would make every member pay the cap. Raise the cap."))


def check_bands(bands: Sequence[Band]) -> None:
    """Bands rise, in limit and in votes, and end in one open top band."""
    limits = [band.below_minor for band in bands]
    if not bands or limits[-1] is not None or None in limits[:-1]:
        raise RuleBrokenError(_("In the table of votes, only the last band has no limit."))
    known = [limit for limit in limits if limit is not None]
    if known != sorted(set(known)) or any(limit <= 0 for limit in known):
        raise RuleBrokenError(_("In the table of votes, each limit is higher than the one before."))
    votes = [band.votes for band in bands]
    if votes != sorted(votes) or min(votes) < 0:
        raise RuleBrokenError(_("Higher dues cannot give fewer votes."))


def votes_for(amount_minor: int, bands: Sequence[Band]) -> int:
    """Votes of a member whose yearly dues are ``amount_minor`` (``bands`` rising, as ``check_bands`` wants them)."""
    return next(band.votes for band in bands if band.below_minor is None or amount_minor < band.below_minor)


MOST_UNITS = 1_000_000


def document_of_scales(  # noqa: PLR0913 - the parts of a plain tariff
    name: str,
    scales: Mapping[str, Scale],
    bands: Sequence[Band],
    terms: Terms,
    *,
    category_cap: Fraction | None,
    joining_fees: int,
    due: tuple[int, int],
) -> dict[str, Any]:
    """The document; ``scales`` by code of the category. Start-ups pay half the fixed part."""
    currency = terms.currency
    document: dict[str, Any] = {
        "format": FORMAT,
        "name": name,
        "currency": currency,
        "units": {slug(scale.unit): _unit(scale.unit) for scale in scales.values() if scale.unit},
        "rules": [_rule(code, scale, currency) for code, scale in scales.items()],
        "reliefs": [
            {
                "name": "Start-up relief",
                "when": "start_up",
                "annual_fees": terms.start_up_years,
                "fixed": "1/2",
                "variable": "none",
            }
        ]
        if terms.start_up_years
        else [],
        "joining_fee": {"annual_fees": joining_fees},
        "proration": {"by": "half_year", "after": f"{terms.half_after[0]:02}-{terms.half_after[1]:02}"}
        if terms.half_after
        else "none",
        "due": f"{due[0]:02}-{due[1]:02}",
    }
    if bands:
        document["votes"] = {"bands": [_band(band, currency) for band in bands]}
        if category_cap is not None:
            document["votes"]["category_cap"] = str(category_cap)
    return document


def _unit(unit: str) -> dict[str, Any]:
    return {"label": unit, "plural": plural(unit, 2), "least": 1, "most": MOST_UNITS}


def _rule(code: str, scale: Scale, currency: str) -> dict[str, Any]:
    parts: list[dict[str, Any]] = [{"fixed": major_text(scale.fixed_minor, currency)}]
    if scale.per_unit_minor:
        parts.append({"per_unit": slug(scale.unit) or "units", "amount": major_text(scale.per_unit_minor, currency)})
    rule: dict[str, Any] = {"name": code, "for": {"category": code}, "components": parts}
    if scale.cap_minor:
        rule["cap"] = major_text(scale.cap_minor, currency)
    return rule


def _band(band: Band, currency: str) -> dict[str, Any]:
    limit = {} if band.below_minor is None else {"below": major_text(band.below_minor, currency)}
    return {**limit, "votes": band.votes}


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
    return tuple(Line(step.text, step.minor) for step in steps)


def with_least_units(tariff: Tariff) -> Tariff:
    """The tariff as if every unit not declared yet were its least count: to judge a table before all declared."""
    units = {key: replace(unit, default=unit.default or str(unit.least)) for key, unit in tariff.units.items()}
    return replace(tariff, units=units)


@dataclass(frozen=True, slots=True)
class Shock:
    """``gone``, ``hard``: names or codes of members or categories, in small letters.

    ``percent``: what the latter cannot pay.
    """

    gone: Collection[str] = ()
    hard: Collection[str] = ()
    percent: int = 50


@dataclass(frozen=True, slots=True)
class Hit:
    """A member whose dues change: what it pays now and then."""

    code: str
    name: str
    category: str
    before_minor: int
    after_minor: int


@dataclass(frozen=True, slots=True)
class Aftermath:
    """Sums before and after, and every member that pays something else."""

    members: int
    before_minor: int
    after_minor: int
    hits: Sequence[Hit]
    votes: Sequence[tuple[str, int]]

    @property
    def missing_minor(self) -> int:
        """What no longer comes in; negative when more does."""
        return self.before_minor - self.after_minor

    @property
    def rise(self) -> Fraction | None:
        """By which share what is left would have to rise to make up for it; None when nothing is left or missing."""
        return Fraction(self.missing_minor, self.after_minor) if self.missing_minor > 0 < self.after_minor else None


def words_of(one: Assessed) -> set[str]:
    """What names a member or its category, in small letters."""
    return {word.casefold() for word in (one.payer.code, one.payer.name, *one.payer.category)}


def named_in(text: str, now: Iterable[Assessed]) -> set[str]:
    """What a text names: whole names between commas, or else codes with blanks between them."""
    known = set[str]().union(*(words_of(one) for one in now))
    parts = [" ".join(part.split()).casefold() for part in text.split(",")]
    return {word for part in parts if part for word in (part.split() if known & {*part.split()} else [part])}


def unknown_in(wanted: Iterable[str], now: Iterable[Assessed]) -> list[str]:
    """Words that name no member and no category."""
    known = set[str]().union(*(words_of(one) for one in now))
    return sorted(set(wanted) - known)


def strike(now: Sequence[Assessed], then: Sequence[Assessed], shock: Shock) -> Aftermath:
    """``now``: everybody's dues as they are; ``then``: the same members under the tariff that would hold."""
    after = {one.payer.code: one for one in then}
    hits, votes, total = [], [], 0
    for one in now:
        named, new = words_of(one), after.get(one.payer.code)
        left = 0 if new is None or named & set(shock.gone) else new.computation.amount_minor
        if named & set(shock.hard):
            left -= round_half_up(Fraction(left * shock.percent, 100))
        if new is not None and not named & set(shock.gone):
            votes.append((one.payer.category[-1] if one.payer.category else "", new.votes))
        total += left
        if left != (before := one.computation.amount_minor):
            hits.append(Hit(one.payer.code, one.payer.name, one.payer.category[-1], before, left))
    return Aftermath(len(votes), sum(one.computation.amount_minor for one in now), total, hits, votes)

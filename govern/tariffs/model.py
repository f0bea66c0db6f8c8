"""A tariff as it is read from its file: who pays, what for, how much, when. Plain data; amounts in major units.

The file format is docs/reference/tariff.md (govern-tariff/1). It holds what published tariffs differ.
"""

from calendar import monthrange
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction

from govern.kernel.messages import gettext as _
from govern.tariffs.language import Node
from govern.tariffs.rounding import Rounding

FORMAT = "govern-tariff/1"
SHARE = "share_of"
"""The kind of a component that is a part of a total which members share."""
ONE = Fraction(1)
YEAR = "year"
"""The period of a tariff that names none."""
DAYS = (
    _("%(day)s January"),
    _("%(day)s February"),
    _("%(day)s March"),
    _("%(day)s April"),
    _("%(day)s May"),
    _("%(day)s June"),
    _("%(day)s July"),
    _("%(day)s August"),
    _("%(day)s September"),
    _("%(day)s October"),
    _("%(day)s November"),
    _("%(day)s December"),
)


@dataclass(frozen=True, slots=True)
class Formula:
    """An amount, a count or a condition: its text, its tree, and its value where it is a plain number."""

    text: str
    tree: Node
    number: Fraction | None = None


@dataclass(frozen=True, slots=True)
class YearDay:
    """A day of every year; a day the month does not have in a year is its last one."""

    month: int
    day: int

    @property
    def words(self) -> str:
        """Return the day in words, such as ``1 July``."""
        return _(DAYS[self.month - 1].one, day=self.day)

    def in_year(self, year: int) -> date:
        """Return the day in a calendar year."""
        _weekday, days_in_month = monthrange(year, self.month)
        return date(year, self.month, min(self.day, days_in_month))


@dataclass(frozen=True, slots=True)
class Unit:
    """Something members count. Values outside ``least``..``most``, and fractions of a whole unit, are impossible."""

    name: str
    label: str
    plural: str
    fractions: bool = False
    least: Fraction = Fraction(0)
    most: Fraction = Fraction(10**13)
    default: str | None = None
    is_amount: bool = False
    """Whether it is written and read like money."""


@dataclass(frozen=True, slots=True)
class Step:
    """A band: from ``low`` (``low_in``: that number itself too) to ``high``; what it costs, and per unit."""

    low: Fraction | None
    low_in: bool
    high: Fraction | None
    high_in: bool
    amount: Formula
    rate: Formula | None = None

    def holds(self, count: Fraction) -> bool:
        """Return whether a count lies in the band."""
        above = self.low is None or count > self.low or (self.low_in and count == self.low)
        below = self.high is None or count < self.high or (self.high_in and count == self.high)
        return above and below


@dataclass(frozen=True, slots=True)
class Component:
    """One part of a fee. ``kind``: fixed, per_unit, bands, table, percent, formula, share_of; only its own fields are
    filled: ``amount`` of a share is the total.

    ``part``: fixed or variable, which reliefs treat differently. ``started``: every started ``per`` counts, every
    completed one, or exact. ``mode`` of bands: whole (the rate of the band times the whole count), excess (times what
    lies above the band's beginning) or sliced (each slice of the count at its own band).
    """

    kind: str
    label: str
    part: str
    amount: Formula | None = None
    by: Formula | None = None
    when: Formula | None = None
    times: Formula | None = None
    free: Formula | None = None
    per: Fraction = ONE
    started: str = "exact"
    most: Formula | None = None
    steps: tuple[Step, ...] = ()
    mode: str = "whole"
    rows: Mapping[str, Formula] = field(default_factory=dict)
    otherwise: Formula | None = None
    cap: Formula | None = None
    floor: Formula | None = None
    rounding: Rounding | None = None
    indexed: bool = True
    prorated: bool = True

    @property
    def is_blank(self) -> bool:
        """Whether it is a price that was left at 0. One with a label is meant to be read."""
        is_zero = self.amount is not None and self.amount.number == 0
        return self.kind in ("fixed", "per_unit") and is_zero and not (self.label or self.floor or self.cap)


def worth_showing(components: Sequence[Component]) -> Sequence[Component]:
    """Return the parts of a fee without the blank ones. Where all are blank, the first says that nothing is paid."""
    return [component for component in components if not component.is_blank] or components[:1]


@dataclass(frozen=True, slots=True)
class Match:
    """Whom a rule or a relief is for: every named attribute has one of its values, and the condition holds."""

    values: Mapping[str, frozenset[str]]
    when: Formula | None = None


@dataclass(frozen=True, slots=True)
class Joining:
    """What is asked once on joining: annual fees (a share of one), and an amount, or components of its own."""

    annual_fees: Fraction = Fraction(0)
    amount: Formula | None = None
    components: tuple[Component, ...] = ()


@dataclass(frozen=True, slots=True)
class Share:
    """Who joins after ``day`` (``inclusive``: on it too) pays ``share`` of the first year."""

    day: YearDay
    inclusive: bool
    share: Fraction


@dataclass(frozen=True, slots=True)
class Proration:
    """How the first year is shared. ``by``: none, day, month, quarter, half_year, steps.

    ``before_cap``: each part is shared and rounded before the cap; else the whole fee is.
    ``until_day``: who joins in a month up to that day still pays that month.
    """

    by: str = "none"
    steps: tuple[Share, ...] = ()
    before_cap: bool = True
    rounding: Rounding | None = None
    started: bool = True
    until_day: int = 31
    on_leaving: bool = False


@dataclass(frozen=True, slots=True)
class Index:
    """A rise of amounts from a year on: once, every year, or by a table of index figures against ``base``."""

    from_year: int
    factor: Fraction
    every_year: bool = False
    table: Mapping[int, Fraction] = field(default_factory=dict)
    base: Fraction = ONE


@dataclass(frozen=True, slots=True)
class Indexation:
    """All rises, what they apply to (``fee``: the whole fee, else every amount) and how the result is rounded."""

    rises: tuple[Index, ...] = ()
    fee: bool = False
    caps: bool = True
    rounding: Rounding | None = None


@dataclass(frozen=True, slots=True)
class Relief:
    """A lower fee for a time: shares of the parts, or an amount instead of them; for so many annual fees or months.

    ``after_cap``: its one share is of the whole fee, between floor and cap, and not of each part.
    """

    name: str
    match: Match
    annual_fees: int | None = None
    months: int | None = None
    until: Formula | None = None
    fixed: Fraction = ONE
    variable: Fraction = ONE
    amount: Formula | None = None
    joining: Joining | None = None
    votes: Formula | None = None
    after_cap: bool = False

    @property
    def is_free(self) -> bool:
        """Whether it leaves nothing to pay."""
        return self.amount is None and self.fixed == self.variable == 0


@dataclass(frozen=True, slots=True)
class Exempt:
    """Nothing to pay, or a contribution in kind: only with a reason and who approved it."""

    kind: str
    reason: str
    approved_by: str


@dataclass(frozen=True, slots=True)
class Sites:
    """Members of several sites: the first pays ``first`` of the fee, each other one ``others``."""

    count: Formula
    first: Fraction = ONE
    others: Fraction = ONE


@dataclass(frozen=True, slots=True)
class Rule:
    """What one kind of member pays. The first rule of a tariff that matches a member holds."""

    name: str
    match: Match
    components: tuple[Component, ...] = ()
    after_cap: tuple[Component, ...] = ()
    cap: Formula | None = None
    floor: Formula | None = None
    rounding: Rounding | None = None
    proration: Proration | None = None
    joining: Joining | None = None
    exempt: Exempt | None = None
    sites: Sites | None = None
    votes: Formula | None = None


@dataclass(frozen=True, slots=True)
class Votes:
    """How a fee becomes votes: bands, or a formula; at most ``member_cap``, no category above ``category_cap``."""

    bands: tuple[Step, ...] = ()
    formula: Formula | None = None
    member_cap: int | None = None
    category_cap: Fraction | None = None


@dataclass(frozen=True, slots=True)
class Part:
    """One instalment: which share of the fee, due when."""

    share: Fraction
    due: YearDay


@dataclass(frozen=True, slots=True)
class Early:
    """Less for who pays everything by ``until``, or within ``days`` of the issue: a share of the fee, or an amount."""

    until: YearDay | None
    days: int | None
    share: Fraction = Fraction(0)
    amount: Fraction = Fraction(0)


@dataclass(frozen=True, slots=True)
class Tariff:
    """A whole tariff; see docs/reference/tariff.md. ``suspend_after``, ``exclude_after``: days late, if it says so."""

    name: str
    currency: str
    rules: tuple[Rule, ...]
    units: Mapping[str, Unit]
    minor: Rounding
    rounding: Rounding
    valid_from: date | None = None
    valid_to: date | None = None
    adopted_by: str = ""
    source: str = ""
    year_start: YearDay = YearDay(1, 1)
    attributes: Mapping[str, str] = field(default_factory=dict)
    reliefs: tuple[Relief, ...] = ()
    joining: Joining | None = None
    proration: Proration = Proration()
    indexation: Indexation = Indexation()
    due: YearDay | None = None
    instalments: tuple[Part, ...] = ()
    instalments_from: Fraction = Fraction(0)
    early: tuple[Early, ...] = ()
    votes: Votes | None = None
    suspend_after: int | None = None
    exclude_after: int | None = None
    limits: Mapping[str, Fraction] = field(default_factory=dict)
    """By figure, the highest number that the rules compare it with."""
    period: str = YEAR
    """What the amounts of a fee are for: a year, half_year, quarter or month."""

    @property
    def is_yearly(self) -> bool:
        return self.period == YEAR


def components_of(tariff: Tariff) -> Iterator[Component]:
    for rule in tariff.rules:
        yield from rule.components
        yield from rule.after_cap


def formulas_of(tariff: Tariff) -> list[Formula]:
    """Return every formula from which an annual fee is computed."""
    formulas: list[Formula | None] = []
    for part in components_of(tariff):
        formulas += [part.amount, part.by, part.when, part.times, part.free, part.most]
        formulas += [part.cap, part.floor, part.otherwise, *part.rows.values()]
        for step in part.steps:
            formulas += [step.amount, step.rate]
    for rule in tariff.rules:
        formulas += [rule.cap, rule.floor, rule.match.when]
        if rule.sites:
            formulas.append(rule.sites.count)
    for relief in tariff.reliefs:
        formulas += [relief.amount, relief.until, relief.match.when]
    return [formula for formula in formulas if formula is not None]

"""The income that a budget expects, as it stands in the words of its motion. Pure.

    - Source of income, Dues: EUR 55,000.00
    - Source of income, Grants: EUR 41,000.00; includes the shares of health, tourism
    - Shares on top of this income: payer-1

So it is announced, fingerprinted and frozen with them. Payers have their codes here, which last. One amount without a
name is the cluster's own, without the shares of payers:

    - Expected income: EUR 102,000.00
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from govern.budgets.rules.columns import Label, label_of
from govern.kernel.currency import exponent, grouped
from govern.kernel.money import parse_major
from govern.kernel.texts import plain_words
from govern.words import words_of

STATES_INCOME = "- Expected income:"
STATES_SOURCE = "- Source of income"
STATES_ON_TOP = "- Shares on top of this income:"
BEGINNINGS = (STATES_INCOME, STATES_SOURCE, STATES_ON_TOP)
INCLUDES = "; includes the shares of"
_CODES = r"(?P<codes>[a-z0-9-]+(?:, [a-z0-9-]+)*)"


@dataclass(frozen=True, slots=True)
class Source:
    """A row of income in minor units. ``payers``: the codes of those whose grant it is, or includes."""

    name: str
    minor: int
    payers: frozenset[str] = frozenset()

    @property
    def is_dues(self) -> bool:
        words = {word for word in plain_words(self.name) if not word.isdecimal()} - words_of("budget_rows")["filler"]
        return bool(words) and words <= words_of("budget_rows")["dues"]

    @property
    def is_grant(self) -> bool:
        """Return whether it is tied to a payer, and is not simply all the income in one row."""
        return bool(self.payers and self.name) and label_of(self.name) is Label.LINE


@dataclass(frozen=True, slots=True)
class Income:
    """``on_top``: the codes of the payers whose money is said to be in none of the ``sources``."""

    sources: tuple[Source, ...]
    on_top: frozenset[str] = frozenset()

    @property
    def minor(self) -> int:
        return sum(source.minor for source in self.sources)

    @property
    def is_plain(self) -> bool:
        """Return whether it is one amount and says nothing else, as in every budget before version 0.4.0."""
        return self == Income((Source("", self.minor),))

    @property
    def may_hold_grants(self) -> bool:
        return any(source.minor and not source.is_dues for source in self.sources)

    @property
    def unclaimed(self) -> list[Source]:
        """Return the sources that may be a grant, and are tied to no payer."""
        return [source for source in self.sources if source.minor and not source.is_dues and not source.payers]

    def leaves_open(self, payer: str) -> bool:
        """Return whether a source may be this payer's grant, and nobody has said."""
        is_said = payer in self.on_top or any(payer in source.payers for source in self.sources)
        return self.may_hold_grants and not is_said


class Words(NamedTuple):
    """The words of a motion without their rows on income, and that income if they have any."""

    text: str
    income: Income | None


class Share(NamedTuple):
    """What a payer pays of all lines of a year, in minor units."""

    name: str
    minor: int


@dataclass(frozen=True, slots=True)
class Cover:
    """All income beside all costs, in minor units. Each grant counts once.

    ``own``: what is left of each source without the shares that it includes. ``shares``: by the payer's code.
    ``beyond``: by how much a payer's shares exceed the source that is its grant.
    ``unused``: what is left of each grant, in a budget that says who pays its lines.
    """

    stated: Income
    own: tuple[Source, ...]
    shares: Mapping[str, Share]
    beyond: tuple[Share, ...]
    costs: int
    unused: tuple[Source, ...]

    @property
    def shared(self) -> int:
        return sum(share.minor for share in self.shares.values())

    @property
    def income(self) -> int:
        return sum(source.minor for source in self.own) + self.shared

    @property
    def gap(self) -> int:
        """Return by how much the costs are above the income; below 0 where money is left."""
        return self.costs - self.income

    @property
    def in_doubt(self) -> list[str]:
        """Return the names of the payers whose money may be counted twice."""
        return [share.name for code, share in self.shares.items() if self.stated.leaves_open(code)]


def cover_costs(costs: int, shares: Mapping[str, Share], income: Income) -> Cover:
    """Return how far an income and the payers' shares cover the costs of a whole year."""
    unplaced = {code: share.minor for code, share in shares.items()}
    left = [source.minor for source in income.sources]
    # A source of one payer is used up before a source that it has in common with others.
    for place, source in sorted(enumerate(income.sources), key=lambda pair: len(pair[1].payers)):
        for code in sorted(source.payers.intersection(shares)):
            included = min(left[place], unplaced[code])
            left[place] -= included
            unplaced[code] -= included
    own = []
    unused = []
    for source, minor in zip(income.sources, left, strict=True):
        if minor:
            own.append(Source(source.name, minor, source.payers.intersection(shares)))
        if minor and shares and source.is_grant:
            unused.append(Source(source.name, minor))
    with_grant = {code for source in income.sources for code in source.payers}
    beyond = [Share(shares[code].name, minor) for code, minor in unplaced.items() if minor and code in with_grant]
    return Cover(income, tuple(own), shares, tuple(beyond), costs, tuple(unused))


def write_income(text: str, income: Income | None, currency: str) -> str:
    """Return the words of a motion with the expected income below them."""
    if income is None:
        return text
    rows = [_write_source(source, currency) for source in income.sources]
    if income.on_top:
        rows.append(f"{STATES_ON_TOP} {', '.join(sorted(income.on_top))}")
    return "\n".join([text, "", *rows])


def _write_source(source: Source, currency: str) -> str:
    amount = f"{currency} {grouped(source.minor, currency)}"
    if source.payers:
        amount += f"{INCLUDES} {', '.join(sorted(source.payers))}"
    if source.name:
        return f"{STATES_SOURCE}, {source.name}: {amount}"
    if source.payers:
        return f"{STATES_SOURCE}: {amount}"
    return f"{STATES_INCOME} {amount}"


def read_income(row: str, currency: str) -> Income | None:
    """Return what one row of a motion says about the income, or None for any other row."""
    row = row.strip()
    if on_top := re.fullmatch(f"{STATES_ON_TOP} {_CODES}", row):
        return Income((), frozenset(on_top["codes"].split(", ")))
    decimals = rf"(?:\.\d{{{exponent(currency)}}})?"
    amount = rf"{currency} (?P<amount>\d{{1,3}}(?:,\d{{3}}){{0,4}}{decimals})"
    stated = re.fullmatch(f"{STATES_INCOME} {amount}", row)
    stated = stated or re.fullmatch(f"{STATES_SOURCE}(?:, (?P<name>.+))?: {amount}(?:{INCLUDES} {_CODES})?", row)
    if stated is None:
        return None
    parts = stated.groupdict("")
    minor = parse_major(parts["amount"].replace(",", ""), currency)
    payers = frozenset(parts.get("codes", "").replace(",", "").split())
    return Income((Source(parts.get("name", ""), minor, payers),))


def split_income(words: str, currency: str) -> Words:
    """Take the income out of the words of a motion. With none, or several amounts without a name, they stay whole."""
    other_rows = []
    sources: list[Source] = []
    on_top: set[str] = set()
    for row in words.split("\n"):
        if stated := read_income(row, currency):
            sources += stated.sources
            on_top |= stated.on_top
        else:
            other_rows.append(row)
    nameless = [source for source in sources if not source.name]
    if not sources or len(nameless) > 1:
        return Words(words, None)
    return Words("\n".join(other_rows).strip(), Income(tuple(sources), frozenset(on_top)))

"""What funds allow a budget: a share, a ceiling or both, of a line or of all lines together. Exact, and pure."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Protocol

from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown
from govern.kernel.texts import with_percent_last
from govern.overview.rules.costs import ACTION_NAMES, Action, action_named, cost_key, percent

HUNDRED = 100
_SHARE = re.compile(r"(\d{1,3}(?:\.\d{1,6})?)(?: ?%|/(\d{1,3}))?")


class Costed(Protocol):
    """A line with its kind of cost and everybody's share in minor units, by department."""

    @property
    def code(self) -> str: ...
    @property
    def title(self) -> str: ...
    @property
    def cost(self) -> str: ...
    @property
    def own_minor(self) -> int: ...
    @property
    def shares(self) -> Mapping[int, int]: ...


@dataclass(frozen=True, slots=True)
class AgreedLimit:
    """What the department ``payer`` may pay, or all of them together where there is none.

    ``cost``: of lines of this kind, "" for every line; ``on_total``: of all of them together, not of each.
    ``share`` and ``ceiling_minor`` both hold where both are given. All departments together are limited on a line only
    where several pay it: a line that one pays alone is between that one and its agreement. ``private``: the payers
    whose money is not public, and so no part of all together.
    """

    id: int
    payer: int | None
    name: str
    cost: str
    on_total: bool
    share: Fraction | None
    ceiling_minor: int | None
    document: str
    private: Collection[int] = ()

    def paid(self, line: Costed) -> int:
        """Return what the limit counts of a line, in minor units."""
        if self.payer is not None:
            return line.shares.get(self.payer, 0)
        return sum(minor for payer, minor in line.shares.items() if payer not in self.private)

    def allows(self, whole: int) -> int:
        """Return the most that may be paid of ``whole``, in minor units: the lower of the share and the ceiling."""
        bounds = []
        if self.share is not None:
            bounds.append(int(self.share * whole))
        if self.ceiling_minor is not None:
            bounds.append(self.ceiling_minor)
        return min(bounds, default=whole)

    def terms(self, currency: str) -> str:
        """Return the words that follow "at most", such as ``50 % and at most EUR 200,000.00``."""
        share = "" if self.share is None else percent(self.share)
        if self.ceiling_minor is None:
            return share
        ceiling = Money(self.ceiling_minor, currency)
        if not share:
            return shown(ceiling)
        return _("%(share)s or %(amount)s, whichever is lower", share=share, amount=ceiling)


@dataclass(frozen=True, slots=True)
class Use:
    """A limit beside what is paid: ``paid`` of ``whole``, in minor units. ``code``: the line, "" for all together.

    ``unsorted``: the lines that count only because they have no known kind of cost; ``beside``: the open votes that
    were taken as adopted.
    """

    limit: AgreedLimit
    code: str
    paid: int
    whole: int
    unsorted: Sequence[str] = ()
    beside: Sequence[str] = ()

    @property
    def excess(self) -> int:
        """Return how much more is paid than the limit allows."""
        return self.paid - self.limit.allows(self.whole)

    @property
    def is_broken(self) -> bool:
        return self.excess > 0

    def say(self, currency: str) -> str:
        """Return a sentence with what is paid and what is allowed."""
        sentence = self._figures(currency)
        if self.unsorted:
            values = {"said": sentence, "codes": ", ".join(self.unsorted), "cost": name_of_kind(self.limit.cost)}
            sentence = _(
                "%(said)s Spending on %(codes)s is treated as %(cost)s because no type of expense has been chosen "
                "from the list.",
                **values,
            )
        if self.beside:
            titles = ", ".join(self.beside)
            sentence = _(
                "%(said)s This assumes that the motions in these open votes also pass: %(titles)s.",
                said=sentence,
                titles=titles,
            )
        return sentence

    def _figures(self, currency: str) -> str:
        limit = self.limit
        if self.code:
            lines = _("line %(code)s", code=self.code)
        elif limit.cost:
            lines = _("all budget lines of type “%(cost)s”", cost=name_of_kind(limit.cost))
        else:
            lines = _("all lines")
        return _(
            "Share paid by %(payer)s: %(share)s of %(lines)s (%(paid)s out of %(whole)s). "
            "The maximum under %(document)s is %(most)s, which in this case is %(allowed)s.",
            payer=limit.name,
            share=percent(Fraction(self.paid, self.whole)),
            lines=lines,
            paid=Money(self.paid, currency),
            whole=Money(self.whole, currency),
            most=limit.terms(currency),
            allowed=Money(limit.allows(self.whole), currency),
            document=limit.document,
        )


def find_breaches(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> list[Use]:
    return [use for use in measure(lines, limits) if use.is_broken]


def measure(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> Iterator[Use]:
    """Yield each limit beside what is paid of each line, or of all lines, that it holds for."""
    kinds = list_kinds(limits)
    unsorted = [line for line in lines if kind_of(line.cost, kinds) not in kinds]
    for limit in limits:
        covered = [line for line in lines if not limit.cost or same_cost(line.cost, limit.cost)]
        # A line must not escape a limit by having no known kind of cost. It counts wherever that is the stricter.
        doubtful = [line for line in unsorted if limit.cost and limit.paid(line)]
        if limit.on_total:
            without_doubtful = _use(limit, "", covered)
            with_doubtful = _use(limit, "", covered, doubtful)
            uses = [max(without_doubtful, with_doubtful, key=lambda use: use.excess)]
        else:
            if not limit.payer:
                # A line that one payer bears alone is a matter for that payer's own agreement.
                covered = [line for line in covered if _has_several_payers(line)]
                doubtful = [line for line in doubtful if _has_several_payers(line)]
            uses = [_use(limit, line.code, [line]) for line in covered]
            uses += [_use(limit, line.code, [], [line]) for line in doubtful]
        yield from (use for use in uses if use.paid)


def _use(limit: AgreedLimit, code: str, covered: Sequence[Costed], doubtful: Sequence[Costed] = ()) -> Use:
    """Return a limit beside what is paid of these lines. The ``doubtful`` ones have no known kind of cost."""
    lines = [*covered, *doubtful]
    return Use(
        limit=limit,
        code=code,
        paid=sum(limit.paid(line) for line in lines),
        whole=sum(total(line) for line in lines),
        unsorted=[line.code for line in doubtful],
    )


def list_kinds(limits: Iterable[AgreedLimit]) -> list[str]:
    """Return the kinds of cost to choose from: the five concerted actions, and those that agreements name."""
    kinds = [action.value for action in Action]
    for limit in limits:
        if limit.cost and kind_of(limit.cost, kinds) not in kinds:
            kinds.append(limit.cost)
    return kinds


def kind_of(cost: str, kinds: Iterable[str] = ()) -> str:
    """Return a kind of cost as the list spells it. What is not in the list stays as it is."""
    if action := action_named(cost):
        return action.value
    for kind in kinds:
        if cost_key(kind) == cost_key(cost):
            return kind
    return cost


def name_of_kind(cost: str) -> str:
    """Return a kind of cost in the reader's language."""
    action = action_named(cost)
    return ACTION_NAMES[action] if action else cost


def same_cost(one: str, two: str) -> bool:
    return cost_key(kind_of(one)) == cost_key(kind_of(two))


def total(line: Costed) -> int:
    """Return what a line costs: all shares together."""
    return line.own_minor + sum(line.shares.values())


def _has_several_payers(line: Costed) -> bool:
    """Return whether more than one pays for a line. The cluster's own share counts as a payer."""
    paying = [minor for minor in (line.own_minor, *line.shares.values()) if minor > 0]
    return len(paying) > 1


def read_share(text: str) -> Fraction:
    """Return ``50``, ``33.33 %``, ``33,33`` or ``1/3`` as a fraction. Refuse what is not above 0 and at most 1."""
    share = Fraction(0)
    if match := _SHARE.fullmatch(with_percent_last(text).replace(",", ".")):
        numerator, denominator = match.groups()
        divisor = int(denominator or HUNDRED)
        if divisor:
            share = Fraction(numerator) / divisor
    if not 0 < share <= 1:
        raise InputError(
            _(
                "“%(value)s” is not a valid share. Enter a percentage, such as 50, or a fraction, such as 1/3.",
                value=text.strip()[:40],
            )
        )
    return share

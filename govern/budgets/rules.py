"""Who may do what with budgets, and what the limits allow. Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Any, Protocol

from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.currency import Money, round_half_up
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown

# --- Who may do what with budgets.


def may_read(actor: Actor, *_: object) -> bool:
    """Everybody who acts for somebody may read the budget; observers may not."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_manage(actor: Actor, *_: object) -> bool:
    """The secretariat and the treasurer may draft budgets, record limits and order."""
    return actor.is_staff or actor.has(Role.TREASURER)


# --- What funds allow a budget: a share, a ceiling or both, of a line or of all lines together. Exact, and pure.

HUNDRED = 100
DECIMALS = 100
_SHARE = re.compile(r"(\d{1,3}(?:\.\d{1,6})?)(?: ?%|/(\d{1,3}))?")


class Costed(Protocol):
    """A line with its kind of cost and everybody's share in minor units, by department."""

    @property
    def code(self) -> str: ...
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
    where several pay it: a line that one pays alone is between that one and its agreement.
    """

    id: int
    payer: int | None
    name: str
    cost: str
    on_total: bool
    share: Fraction | None
    ceiling_minor: int | None
    document: str

    def allows(self, whole: int) -> int:
        """The most that may be paid of ``whole``, in minor units."""
        parts = [] if self.share is None else [int(self.share * whole)]
        return min([*parts, *([] if self.ceiling_minor is None else [self.ceiling_minor])], default=whole)

    def terms(self, currency: str) -> str:
        """What stands after "at most": ``50 % and at most EUR 200,000.00``."""
        share = "" if self.share is None else percent(self.share)
        if self.ceiling_minor is None:
            return share
        ceiling = Money(self.ceiling_minor, currency)
        return _("%(share)s and at most %(amount)s", share=share, amount=ceiling) if share else shown(ceiling)


@dataclass(frozen=True, slots=True)
class Use:
    """A limit beside what is paid: ``paid`` of ``whole``, in minor units. ``code``: the line, "" for all together."""

    limit: AgreedLimit
    code: str
    paid: int
    whole: int

    @property
    def is_broken(self) -> bool:
        """Whether more is paid than the limit allows."""
        return self.paid > self.limit.allows(self.whole)

    def say(self, currency: str) -> str:
        """What is paid and what is allowed, with the figures."""
        limit = self.limit
        where = _("all lines for %(cost)s", cost=limit.cost) if limit.cost else _("all lines")
        return _(
            "%(payer)s: %(share)s of %(lines)s (%(paid)s of %(whole)s). "
            "At most %(most)s is allowed, here %(allowed)s: %(document)s.",
            payer=limit.name,
            share=percent(Fraction(self.paid, self.whole)),
            lines=_("line %(code)s", code=self.code) if self.code else where,
            paid=Money(self.paid, currency),
            whole=Money(self.whole, currency),
            most=limit.terms(currency),
            allowed=Money(limit.allows(self.whole), currency),
            document=limit.document,
        )


def find_breaches(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> list[Use]:
    """Every limit that these lines of a year break."""
    return [use for use in measure(lines, limits) if use.is_broken]


def measure(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> Iterator[Use]:
    """Every limit beside what is paid of each line, or of all lines, that it holds for."""
    for limit in limits:
        held = [line for line in lines if not limit.cost or same_cost(line.cost, limit.cost)]
        parts = (
            [("", held)] if limit.on_total else [(line.code, [line]) for line in held if limit.payer or _several(line)]
        )
        for code, part in parts:
            paid, whole = sum(_paid(line, limit.payer) for line in part), sum(map(total, part))
            if paid:
                yield Use(limit, code, paid, whole)


def same_cost(one: str, two: str) -> bool:
    """Whether both name the same kind of cost."""
    return one.strip().casefold() == two.strip().casefold()


def total(line: Costed) -> int:
    """What a line costs: all shares together."""
    return line.own_minor + sum(line.shares.values())


def _paid(line: Costed, payer: int | None) -> int:
    return sum(line.shares.values()) if payer is None else line.shares.get(payer, 0)


def _several(line: Costed) -> bool:
    return sum(minor > 0 for minor in (line.own_minor, *line.shares.values())) > 1


def percent(share: Fraction) -> str:
    """``52.13 %``: two decimals at most, half up."""
    whole, rest = divmod(round_half_up(share * HUNDRED * DECIMALS), DECIMALS)
    return shown(Decimal(f"{whole}.{rest:02}".rstrip("0").rstrip("."))) + " %"


def read_share(text: str) -> Fraction:
    """``50``, ``33.33 %``, ``33,33`` or ``1/3`` as a fraction; InputError for what is no share."""
    found = _SHARE.fullmatch(text.replace(",", ".").strip())
    whole = int(found[2] or HUNDRED) if found else 0
    share = Fraction(found[1]) / whole if found and whole else Fraction(0)
    if not 0 < share <= 1:
        raise InputError(
            _(
                '"%(value)s" is no share. Write percent, such as 50, or a fraction, such as 1/3.',
                value=text.strip()[:40],
            )
        )
    return share


# --- What is left of a line, whose money a cost is, and which papers prove it. Pure.

PROOFS = ("invoice", "payment", "advert")
"""What an agreement can ask for beside a cost: the bill, what shows that it was paid, the advert itself."""
USUAL = frozenset({"invoice", "payment"})
"""What is asked for where the agreement says nothing."""
PLACES = 10
"""Keys of papers: so many kinds of proof a cost has room for."""


@dataclass(frozen=True, slots=True)
class Usage:
    """A line in minor units. ``ordered``: promised to suppliers and not billed yet; ``spent``: booked."""

    planned: int
    ordered: int = 0
    spent: int = 0

    @property
    def left(self) -> int:
        """What can still be ordered; below 0 where more was paid than planned."""
        return self.planned - self.ordered - self.spent


def part_of(total: int, planned: int, share: int) -> int:
    """What a department with ``share`` in a line bears of ``total`` spent on it, in whole minor units.

    Never more than its share; what does not divide, and what is spent beyond the plan, is the cluster's own.
    """
    return max(0, min(total, planned)) * share // planned if planned else 0


def proof_key(leg_id: int, proof: str) -> int:
    """Where the papers of a proof hang."""
    return leg_id * PLACES + PROOFS.index(proof)


def may_read_held(actor: Actor, held: Any) -> bool:
    """The secretariat, the treasurer, auditors and the liaisons told of it may read of a payment on a held line."""
    return may_read_books(actor) or (actor.has(Role.LIAISON) and actor.department_id in held.told)


def may_read_account(actor: Actor, owned: Any) -> bool:
    """The secretariat, the treasurer, auditors and a department's own liaisons may read what became of its money."""
    return may_read_books(actor) or (actor.has(Role.LIAISON) and actor.department_id == owned.department_id)

"""The computation of an assessment, plain scales, and how dues become votes. Pure; amounts in minor units."""

from collections.abc import Sequence
from dataclasses import dataclass

from govern.finance.invoices.rules import Line
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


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

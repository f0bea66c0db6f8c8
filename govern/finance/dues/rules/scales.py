"""A plain tariff, with one scale for each category, and the tariff document that is made from it. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from govern.kernel.currency import major_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs import FORMAT, slug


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
class Band:
    """Dues below ``below_minor`` give ``votes``; None is the top band."""

    below_minor: int | None
    votes: int


def plural(unit: str, count: int) -> str:
    """Return the English name of so many units: "licensed room or chair" becomes "licensed rooms or chairs"."""
    if count == 1 or not unit:
        return unit
    return " or ".join(f"{part}s" for part in unit.split(" or "))


def check_scale(scale: Scale) -> None:
    """Refuse a scale with a negative amount, or with a cap below its fixed part."""
    if min(scale.fixed_minor, scale.per_unit_minor, scale.cap_minor) < 0:
        raise RuleBrokenError(_("Amounts in a fee scale cannot be negative."))
    if scale.cap_minor and scale.cap_minor < scale.fixed_minor:
        raise RuleBrokenError(
            _(
                "The cap is lower than the fixed part of the fee, so every member would pay the same amount. "
                "Raise the cap."
            )
        )


def check_bands(bands: Sequence[Band]) -> None:
    """Refuse a table of votes unless its limits rise, its votes never fall, and only its last band has no limit."""
    limits = [band.below_minor for band in bands]
    if not bands or limits[-1] is not None or None in limits[:-1]:
        raise RuleBrokenError(
            _("In the table of votes, every band except the last must have a limit. Leave the last limit empty.")
        )
    upper_limits = [limit for limit in limits if limit is not None]
    rise_strictly = upper_limits == sorted(set(upper_limits))
    if not rise_strictly or any(limit <= 0 for limit in upper_limits):
        raise RuleBrokenError(_("In the table of votes, each limit must be higher than the one before."))
    votes = [band.votes for band in bands]
    if votes != sorted(votes) or min(votes) < 0:
        raise RuleBrokenError(_("A member that pays higher dues cannot have fewer votes."))


def votes_for(amount_minor: int, bands: Sequence[Band]) -> int:
    """Return the votes that yearly dues of this amount give. ``bands`` have passed ``check_bands``."""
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
    """Return a plain tariff as a tariff document. ``scales`` are by code of the category; ``due`` is (month, day)."""
    currency = terms.currency
    reliefs = []
    if terms.start_up_years:
        # In a plain tariff, start-ups pay half the fixed part and nothing for their units.
        start_up_relief = {
            "name": "Start-up relief",
            "when": "start_up",
            "annual_fees": terms.start_up_years,
            "fixed": "1/2",
            "variable": "none",
        }
        reliefs.append(start_up_relief)
    proration: str | dict[str, str] = "none"
    if terms.half_after:
        proration = {"by": "half_year", "after": _month_and_day(*terms.half_after)}

    document: dict[str, Any] = {
        "format": FORMAT,
        "name": name,
        "currency": currency,
        "units": {slug(scale.unit): _unit(scale.unit) for scale in scales.values() if scale.unit},
        "rules": [_rule(code, scale, currency) for code, scale in scales.items()],
        "reliefs": reliefs,
        "joining_fee": {"annual_fees": joining_fees},
        "proration": proration,
        "due": _month_and_day(*due),
    }
    if bands:
        document["votes"] = {"bands": [_band(band, currency) for band in bands]}
        if category_cap is not None:
            document["votes"]["category_cap"] = str(category_cap)
    return document


def _month_and_day(month: int, day: int) -> str:
    return f"{month:02}-{day:02}"


def _unit(unit: str) -> dict[str, Any]:
    return {"label": unit, "plural": plural(unit, 2), "least": 1, "most": MOST_UNITS}


def _rule(code: str, scale: Scale, currency: str) -> dict[str, Any]:
    """Return the rule of a tariff document for the plain scale of the category ``code``."""
    parts: list[dict[str, Any]] = [{"fixed": major_text(scale.fixed_minor, currency)}]
    if scale.per_unit_minor:
        parts.append({"per_unit": slug(scale.unit) or "units", "amount": major_text(scale.per_unit_minor, currency)})
    rule: dict[str, Any] = {"name": code, "for": {"category": code}, "components": parts}
    if scale.cap_minor:
        rule["cap"] = major_text(scale.cap_minor, currency)
    return rule


def _band(band: Band, currency: str) -> dict[str, Any]:
    if band.below_minor is None:
        return {"votes": band.votes}
    return {"below": major_text(band.below_minor, currency), "votes": band.votes}

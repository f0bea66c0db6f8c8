"""A plain scale per category (fixed + units x price, cap) and its terms as a document (govern-tariff/1). Pure."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from govern.finance.dues.rules.assessment import Band, Scale, Terms, plural
from govern.kernel.currency import major_text
from govern.tariffs import FORMAT, slug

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

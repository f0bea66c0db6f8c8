"""Which discounts for paying early are earned, from the claims on a member and what came in. Pure; minor units.

A discount is earned when everything invoiced up to its invoice is paid by its last day, the discount counted. That
follows from the facts alone, so it does not matter in which order payments are recorded.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date


@dataclass(frozen=True, slots=True)
class Offer:
    """So much less when all is paid by a day."""

    key: int
    until_on: date
    minor: int


@dataclass(frozen=True, slots=True)
class Claim:
    """A live invoice and what it offers."""

    issued_on: date
    minor: int
    offers: Sequence[Offer] = ()


def earned(claims: Sequence[Claim], received: Sequence[tuple[date, int]]) -> Mapping[int, date]:
    """Offer -> the day it was earned; at most one of each claim. ``claims`` in the order of their issue."""
    found: dict[int, date] = {}
    asked = 0
    for claim in claims:
        asked += claim.minor
        for offer in sorted(claim.offers, key=lambda one: one.until_on):
            day = _paid_on(asked - offer.minor, received)
            if day is not None and day <= offer.until_on and offer.minor < claim.minor:
                found[offer.key] = max(day, claim.issued_on)
                asked -= offer.minor
                break
    return found


def _paid_on(minor: int, received: Sequence[tuple[date, int]]) -> date | None:
    """Return the day since which so much has come in, refunds taken off; None while it has not."""
    since = None
    for day, amount in sorted(received):
        minor -= amount
        since = since or day if minor <= 0 else None
    return since

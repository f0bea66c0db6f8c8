"""Which figures a tariff still needs of its members before a year can be computed. Pure."""

from collections.abc import Container, Iterable, Iterator
from dataclasses import dataclass, replace

from govern.kernel.errors import InputError
from govern.tariffs.cases import belongs
from govern.tariffs.computing import compute_fee
from govern.tariffs.model import Tariff
from govern.tariffs.payers import FOUNDED, MissingFigureError, Payer
from govern.tariffs.reading import unit_of
from govern.tariffs.sharing import shares_totals, weights_of
from govern.tariffs.weights import votes_of


@dataclass(frozen=True, slots=True)
class Gap:
    """A figure or fact that ``payer`` has not declared: its name, how it is called, and the sentence that says so."""

    payer: Payer
    key: str
    words: str
    fault: str
    is_amount: bool = False


def gaps_of(tariff: Tariff, payers: Iterable[Payer], year: int) -> list[Gap]:
    """Return everything that the fees and votes of these members need in a year, and that nobody has declared."""
    gaps: list[Gap] = []
    for payer in payers:
        gaps += [_describe(tariff, payer, missing) for missing in _find_missing(tariff, payer, year)]
    return gaps


def lacks_any(tariff: Tariff, payer: Payer, year: int, keys: Container[str]) -> bool:
    """Return whether one of ``keys`` is among the member's gaps. Unlike ``gaps_of``, it stops at the first that is."""
    return any(missing.key in keys for missing in _find_missing(tariff, payer, year))


def _find_missing(tariff: Tariff, payer: Payer, year: int) -> Iterator[MissingFigureError]:
    """Yield what one member has not declared.

    Computing stops at the first missing figure, so each is filled in with a stand-in to find the next.
    """
    if not belongs(tariff, payer, year):
        return
    reported: set[str] = set()
    while True:
        missing = _first(tariff, payer, year)
        if missing is None or missing.key in reported:
            return
        reported.add(missing.key)
        yield missing
        if _is_fact(tariff, missing.key):
            # A fact chooses the rule, so what else is needed cannot be guessed.
            return
        stand_in = str(unit_of(tariff, missing.key).least or 1)
        payer = replace(payer, facts={**payer.facts, missing.key: stand_in})


def _is_fact(tariff: Tariff, key: str) -> bool:
    return key in tariff.attributes or key == FOUNDED


def _describe(tariff: Tariff, payer: Payer, missing: MissingFigureError) -> Gap:
    fault = f"{payer.who}: {missing.faults[0]}"
    if _is_fact(tariff, missing.key):
        return Gap(payer=payer, key=missing.key, words=missing.key.replace("_", " "), fault=fault)
    unit = unit_of(tariff, missing.key)
    return Gap(payer=payer, key=missing.key, words=unit.plural, fault=fault, is_amount=unit.is_amount)


def _first(tariff: Tariff, payer: Payer, year: int) -> MissingFigureError | None:
    """Return the first figure that the member's fee or votes lack, or None, also where something else is wrong."""
    try:
        if shares_totals(tariff):
            list(weights_of(tariff, payer, year, None))
        votes_of(tariff, compute_fee(tariff, payer, year), year)
    except MissingFigureError as gap:
        return gap
    except InputError:
        return None
    return None

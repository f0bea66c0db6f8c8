"""Which figures a tariff still needs of its members before a year can be computed. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from govern.kernel.errors import InputError
from govern.tariffs.cases import belongs
from govern.tariffs.computing import compute_fee
from govern.tariffs.model import Tariff
from govern.tariffs.payers import FOUNDED, MissingFigureError, Payer
from govern.tariffs.reading import unit_of
from govern.tariffs.sharing import weights_of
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
        if belongs(tariff, payer, year):
            gaps += _gaps(tariff, payer, year)
    return gaps


def _gaps(tariff: Tariff, payer: Payer, year: int) -> Iterator[Gap]:
    """Yield what one member has not declared.

    Computing stops at the first missing figure, so each is filled in with a stand-in to find the next.
    """
    facts = dict(payer.facts)
    reported: set[str] = set()
    while True:
        missing = _first(tariff, replace(payer, facts=facts), year)
        if missing is None or missing.key in reported:
            return
        reported.add(missing.key)
        fault = f"{payer.who}: {missing.faults[0]}"
        if missing.key in tariff.attributes or missing.key == FOUNDED:
            yield Gap(payer=payer, key=missing.key, words=missing.key.replace("_", " "), fault=fault)
            # A fact chooses the rule, so what else is needed cannot be guessed.
            return
        unit = unit_of(tariff, missing.key)
        yield Gap(payer=payer, key=missing.key, words=unit.plural, fault=fault, is_amount=unit.is_amount)
        facts[missing.key] = str(unit.least or 1)


def _first(tariff: Tariff, payer: Payer, year: int) -> MissingFigureError | None:
    """Return the first figure that the member's fee or votes lack, or None, also where something else is wrong."""
    try:
        list(weights_of(tariff, payer, year, None))
        votes_of(tariff, compute_fee(tariff, payer, year), year)
    except MissingFigureError as gap:
        return gap
    except InputError:
        return None
    return None

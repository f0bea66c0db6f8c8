"""Read what is typed about members for their dues: a figure like any amount, and a fact as it is."""

from collections.abc import Sequence

from govern import tariffs as engine
from govern.finance.dues.queries.declarations import find_document_asking
from govern.finance.dues.queries.tariffs import engine_of, find_tariff
from govern.finance.dues.queries.years import Missing
from govern.kernel.errors import InputError
from govern.people.members.forms.figures import read_figure


def read_declared(text: str, name: str, year: int) -> str:
    key = engine.slug(name)
    document = find_document_asking(key, year)
    return text if document and key in engine.facts_read(document) else read_figure(text)


def read_missing(typed: Sequence[tuple[Missing, str]], year: int) -> list[tuple[Missing, str]]:
    """Read the figures of many members. Raise one InputError that names each member whose figure is unclear."""
    facts = _list_facts(year)
    values = []
    faults = []
    for figure, text in typed:
        # A figure that was left as proposed is never unclear, though "760.000" would be if it were typed.
        if text in (figure.proposed, figure.last):
            values.append((figure, figure.last))
            continue
        if figure.gap.key in facts:
            values.append((figure, text))
            continue
        try:
            values.append((figure, read_figure(text)))
        except InputError as unclear:
            faults.append(f"{figure.gap.payer.who}: {unclear}")
    if faults:
        raise InputError(faults)
    return values


def _list_facts(year: int) -> list[str]:
    tariff = find_tariff(year)
    return engine.facts_read(engine_of(tariff)) if tariff else []

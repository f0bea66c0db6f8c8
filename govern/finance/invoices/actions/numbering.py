"""Let the numbers of invoices go on from those of earlier books."""

from collections.abc import Iterable

from govern.finance.invoices.queries.numbering import step_of_last_invoice, step_of_numbering, step_of_paper_invoices
from govern.finance.invoices.queries.numbers import SERIES, find_highest_in_use
from govern.finance.invoices.rules.references import place_in_series
from govern.kernel.actor import Actor
from govern.services.cluster.actions import continue_numbering, note_setup
from govern.services.cluster.queries import last_number


def note_paper_invoices(year: int) -> None:
    """Note that invoices of ``year`` were issued outside Govern. None is issued here until ``confirm_numbering``."""
    note_setup(step_of_paper_invoices(year))


def confirm_numbering(actor: Actor, year: int, last: int, *, invoices_only: bool = False) -> None:
    """Take ``last`` as the last invoice number of ``year``, or 0 for none, and let invoices be issued."""
    continue_invoices(actor, year, last)
    note_setup(step_of_last_invoice(year) if invoices_only else step_of_numbering(year))


def continue_invoices(actor: Actor, year: int, last: int) -> None:
    """Let the next invoice of ``year`` follow the number ``last``. Refuse one below a number that is in use."""
    continue_numbering(actor, SERIES, year, last, find_highest=lambda: find_highest_in_use(year))


def pass_numbers(actor: Actor, numbers: Iterable[str]) -> None:
    """Move the series past those of these imported numbers that look like ours, so that none is drawn again."""
    highest: dict[int, int] = {}
    for number in numbers:
        if place := place_in_series(number):
            year, sequence = place
            highest[year] = max(sequence, highest.get(year, 0))
    for year, sequence in sorted(highest.items()):
        if sequence > last_number(SERIES, year):
            continue_invoices(actor, year, sequence)
